//! What the registry needs from each format of schemas.

mod avro;
mod json_schema;
mod protobuf;

use bellwether_java::text;

use crate::json::Json;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Avro,
    Protobuf,
    Json,
}

/// A schema that another one refers to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Import<'a> {
    /// The name in the reference: a type (Avro), an import path (Protobuf) or a `$ref` (JSON Schema).
    pub(crate) name: &'a str,
    pub(crate) text: &'a str,
}

/// A valid schema, with all that it refers to.
pub(crate) enum Parsed {
    Avro(avro::Schema),
    Protobuf(protobuf::Schema),
    Json(json_schema::Schema),
}

impl Format {
    pub(crate) const ALL: [Format; 3] = [Format::Json, Format::Protobuf, Format::Avro];

    /// Its `schemaType`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Format::Avro => "AVRO",
            Format::Protobuf => "PROTOBUF",
            Format::Json => "JSON",
        }
    }

    /// `imports` includes the indirect ones. Each comes once, and after those that it needs.
    pub(crate) fn parse(self, text: &str, imports: &[Import<'_>]) -> Result<Parsed, String> {
        // A client may have read the schema from a file, together with its byte-order mark.
        let text = &*text::decode(text.as_bytes());
        match self {
            Format::Avro => avro::Schema::parse(text, imports).map(Parsed::Avro),
            Format::Protobuf => protobuf::Schema::parse(text, imports).map(Parsed::Protobuf),
            Format::Json => json_schema::Schema::parse(text, imports).map(Parsed::Json),
        }
    }
}

impl Parsed {
    /// The text that is stored, and that decides whether two schemas are the same.
    pub(crate) fn text(&self, normalize: bool) -> String {
        match (self, normalize) {
            (Parsed::Avro(schema), false) => schema.text(),
            (Parsed::Avro(schema), true) => schema.normalized(),
            (Parsed::Protobuf(schema), false) => schema.text(),
            (Parsed::Protobuf(schema), true) => schema.normalized(),
            (Parsed::Json(schema), false) => schema.text(),
            (Parsed::Json(schema), true) => schema.normalized(),
        }
    }

    /// The text for a value of the option `format`, if that value applies to this schema.
    pub(crate) fn text_as(&self, format: &str) -> Option<String> {
        match (self, format) {
            (Parsed::Avro(schema), "resolved") => Some(schema.resolved()),
            (Parsed::Protobuf(schema), "serialized") => Some(schema.serialized()),
            _ => None,
        }
    }

    /// Why a reader with this schema cannot read what `writer` wrote. Empty if it can.
    pub(crate) fn incompatibilities(&self, writer: &Parsed) -> Vec<String> {
        match (self, writer) {
            (Parsed::Avro(reader), Parsed::Avro(writer)) => reader.incompatibilities(writer),
            (Parsed::Protobuf(reader), Parsed::Protobuf(writer)) => reader.incompatibilities(writer),
            (Parsed::Json(reader), Parsed::Json(writer)) => reader.incompatibilities(writer),
            _ => vec!["the reader and the writer have different schema types".to_owned()],
        }
    }

    /// What is wrong with a name that only older registries accept.
    pub(crate) fn invalid_name(&self) -> Option<&str> {
        if let Parsed::Avro(schema) = self { schema.invalid_name.as_deref() } else { None }
    }

    /// The names of the fields at the top level.
    pub(crate) fn field_names(&self) -> Vec<String> {
        match self {
            Parsed::Avro(schema) => schema.field_names(),
            Parsed::Protobuf(schema) => schema.field_names(),
            Parsed::Json(schema) => schema.field_names(),
        }
    }

    /// Decodes the bytes that follow the schema's id in a key or value.
    pub(crate) fn decode(&self, data: &[u8]) -> Result<Json, String> {
        match self {
            Parsed::Avro(schema) => schema.decode(data),
            Parsed::Protobuf(schema) => schema.decode(data),
            Parsed::Json(schema) => schema.decode(data),
        }
    }

    /// Appends the bytes that follow the schema's id. Like Confluent's serializer by default, it does not validate a value
    /// against a JSON Schema.
    pub(crate) fn encode(&self, value: &Json, message: Option<&str>, out: &mut Vec<u8>) -> Result<(), String> {
        match self {
            Parsed::Protobuf(schema) => schema.encode(value, message, out),
            _ if message.is_some() => Err("only a Protobuf schema has messages to choose from".to_owned()),
            Parsed::Avro(schema) => schema.encode(value, out),
            Parsed::Json(_) => {
                out.extend(value.to_string().as_bytes());
                Ok(())
            }
        }
    }
}
