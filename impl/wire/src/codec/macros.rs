//! Gives a generated type the fields, methods and traits that the types of `kafka-protocol` have.

/// A struct. Each field has its name, that of its builder method, its type, its default and its place.
macro_rules! structure {
    ($name:ident { $($field:ident $with:ident: $kind:ty = $default:expr, $place:expr;)* }) => {
        #[doc = concat!("Kafka's `", stringify!($name), "`.")]
        #[derive(Clone, PartialEq, Debug)]
        #[allow(missing_docs, reason = "Kafka's own names")]
        pub struct $name {
            $(pub $field: $kind,)*
            pub unknown_tagged_fields: std::collections::BTreeMap<i32, Bytes>,
        }

        impl Default for $name {
            fn default() -> Self {
                $name { $($field: $default,)* unknown_tagged_fields: unset() }
            }
        }

        #[allow(missing_docs, reason = "each sets the field of its name")]
        impl $name {
            $(
                #[inline]
                pub fn $with(mut self, value: $kind) -> Self {
                    self.$field = value;
                    self
                }
            )*

            #[inline]
            pub fn with_unknown_tagged_fields(mut self, value: std::collections::BTreeMap<i32, Bytes>) -> Self {
                self.unknown_tagged_fields = value;
                self
            }

            #[inline]
            pub fn with_unknown_tagged_field(mut self, key: i32, value: Bytes) -> Self {
                self.unknown_tagged_fields.insert(key, value);
                self
            }
        }

        impl $crate::codec::Value for $name {
            fn put(&self, out: &mut $crate::codec::Output<'_>) -> $crate::codec::Written {
                let mut tagged = unset();
                $(out.field((stringify!($field), $place), &self.$field, || $default, &mut tagged)?;)*
                out.end(tagged, &self.unknown_tagged_fields)
            }

            fn take(from: &mut $crate::codec::Input) -> Option<Self> {
                let mut this = Self::default();
                $(from.plain($place, &mut this.$field)?;)*
                this.unknown_tagged_fields = from.tagged()?;
                $(from.known($place, &mut this.$field, &mut this.unknown_tagged_fields)?;)*
                Some(this)
            }
        }

        impl kafka_protocol::protocol::Message for $name {
            const VERSIONS: kafka_protocol::protocol::VersionRange = VERSIONS;
            const DEPRECATED_VERSIONS: Option<kafka_protocol::protocol::VersionRange> = None;
        }

        impl kafka_protocol::protocol::Encodable for $name {
            fn encode<B: bytes::BufMut>(&self, to: &mut B, version: i16) -> anyhow::Result<()> {
                $crate::codec::encoded(self, (VERSIONS, FLEXIBLE), version).map(|bytes| to.put_slice(&bytes))
            }

            #[inline]
            fn compute_size(&self, version: i16) -> anyhow::Result<usize> {
                $crate::codec::encoded(self, (VERSIONS, FLEXIBLE), version).map(|bytes| bytes.len())
            }
        }

        impl kafka_protocol::protocol::Decodable for $name {
            fn decode<B: kafka_protocol::protocol::buf::ByteBuf>(from: &mut B, version: i16) -> anyhow::Result<Self> {
                $crate::codec::decoded(from, (VERSIONS, FLEXIBLE), version)
            }
        }
    };
}

/// Declares the top-level message of a generated file, with its versions and its first flexible version.
macro_rules! message {
    ($name:ident, $first:literal..=$last:literal, $flexible:expr) => {
        const VERSIONS: kafka_protocol::protocol::VersionRange =
            kafka_protocol::protocol::VersionRange { min: $first, max: $last };
        const FLEXIBLE: i16 = $flexible;

        impl kafka_protocol::protocol::HeaderVersion for $name {
            fn header_version(version: i16) -> i16 {
                kafka_protocol::messages::$name::header_version(version)
            }
        }
    };
}

/// Joins a request to its API and its response.
macro_rules! request {
    ($api:ident, $name:ident, $response:ident) => {
        impl kafka_protocol::protocol::Request for $name {
            const KEY: i16 = kafka_protocol::messages::ApiKey::$api as i16;
            type Response = super::$response;
        }
    };
}

pub(crate) use {message, request, structure};
