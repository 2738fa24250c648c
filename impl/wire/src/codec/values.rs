//! The types that fields have, other than structs.

use bytes::Bytes;
use kafka_protocol::messages::{BrokerId, GroupId, ProducerId, TopicName, TransactionalId};
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use super::{Input, Output, Value, Written};

macro_rules! numbers {
    ($($number:ty),*) => {$(
        impl Value for $number {
            fn put(&self, out: &mut Output<'_>) -> Written {
                out.bytes.extend_from_slice(&self.to_be_bytes());
                Ok(())
            }

            fn take(from: &mut Input) -> Option<Self> {
                from.fixed().map(<$number>::from_be_bytes)
            }
        }
    )*};
}

numbers!(i8, i16, u16, i32, i64, u128);

/// Types that are encoded as another type.
macro_rules! converted {
    ($($ours:ty: $plain:ty = $to:expr, $from:expr;)*) => {$(
        impl Value for $ours {
            fn put(&self, out: &mut Output<'_>) -> Written {
                <$plain>::put(&$to(*self), out)
            }

            fn take(from: &mut Input) -> Option<Self> {
                <$plain>::take(from).map($from)
            }
        }
    )*};
}

converted! {
    bool: i8 = i8::from, |byte| byte != 0;
    Uuid: u128 = |id: Uuid| id.as_u128(), Uuid::from_u128;
    BrokerId: i32 = i32::from, BrokerId;
    ProducerId: i64 = i64::from, ProducerId;
}

/// A type that begins with its length, which can also say that it is null.
trait Nullable: Sized {
    fn put_nullable(value: Option<&Self>, out: &mut Output<'_>) -> Written;
    fn take_nullable(from: &mut Input) -> Option<Option<Self>>;
}

impl<T: Nullable> Value for T {
    fn put(&self, out: &mut Output<'_>) -> Written {
        T::put_nullable(Some(self), out)
    }

    fn take(from: &mut Input) -> Option<Self> {
        T::take_nullable(from)?
    }
}

impl<T: Nullable> Value for Option<T> {
    fn put(&self, out: &mut Output<'_>) -> Written {
        T::put_nullable(self.as_ref(), out)
    }

    fn take(from: &mut Input) -> Option<Self> {
        T::take_nullable(from)
    }
}

macro_rules! strings {
    ($($string:ty),*) => {$(
        impl Nullable for $string {
            fn put_nullable(value: Option<&Self>, out: &mut Output<'_>) -> Written {
                put_text(value.map(|text| text.as_str()), out)
            }

            fn take_nullable(from: &mut Input) -> Option<Option<Self>> {
                Some(take_text(from)?.map(Self::from))
            }
        }
    )*};
}

strings!(StrBytes, GroupId, TopicName, TransactionalId);

fn put_text(text: Option<&str>, out: &mut Output<'_>) -> Written {
    out.length::<i16>(text.map(str::len))?;
    out.bytes.extend_from_slice(text.unwrap_or_default().as_bytes());
    Ok(())
}

fn take_text(from: &mut Input) -> Option<Option<StrBytes>> {
    let Some(length) = from.length::<i16>()? else { return Some(None) };
    StrBytes::from_utf8(from.bytes(length)?).ok().map(Some)
}

/// Records.
impl Nullable for Bytes {
    fn put_nullable(value: Option<&Self>, out: &mut Output<'_>) -> Written {
        if let Some(pieces) = out.records.next() {
            out.length::<i32>(Some(pieces.iter().map(Bytes::len).sum()))?;
            out.cuts.extend((!pieces.is_empty()).then_some((out.bytes.len(), &pieces[..])));
        } else {
            out.length::<i32>(value.map(Bytes::len))?;
            out.bytes.extend_from_slice(value.map_or(&[], |bytes| bytes));
        }
        Ok(())
    }

    fn take_nullable(from: &mut Input) -> Option<Option<Self>> {
        let Some(length) = from.length::<i32>()? else { return Some(None) };
        from.bytes(length).map(Some)
    }
}

impl<T: Value> Nullable for Vec<T> {
    fn put_nullable(value: Option<&Self>, out: &mut Output<'_>) -> Written {
        out.length::<i32>(value.map(Vec::len))?;
        value.into_iter().flatten().try_for_each(|element| element.put(out))
    }

    fn take_nullable(from: &mut Input) -> Option<Option<Self>> {
        let Some(count) = from.length::<i32>()? else { return Some(None) };
        // Each element takes at least a byte.
        let mut elements = Vec::with_capacity(count.min(from.rest.len()));
        for _ in 0..count {
            elements.push(T::take(from)?);
        }
        Some(Some(elements))
    }
}
