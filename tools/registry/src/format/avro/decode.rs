//! Turns Avro's binary encoding into JSON for people to read.

use super::{Id, Kind, Schema};
use crate::json::{Json, Number};

const MAX_DEPTH: usize = 100;
/// The most memory that a result may take. Nulls and empty records take no input, so the input does not bound it.
const MAX_OUTPUT: usize = 16 << 20;
/// What a value counts towards [`MAX_OUTPUT`], besides its text.
const VALUE_SIZE: usize = 32;
const TRUNCATED: &str = "the data ends before the value does";

struct Decoder<'a> {
    schema: &'a Schema,
    data: &'a [u8],
    output: usize,
}

pub(super) fn decode(schema: &Schema, data: &[u8]) -> Result<Json, String> {
    let mut decoder = Decoder { schema, data, output: 0 };
    // Confluent's serializers write a value of the schema "bytes" without its length.
    if matches!(schema.get(schema.root).kind, Kind::Primitive("bytes")) {
        return decoder.bytes(schema.root, data.len());
    }
    let value = decoder.value(schema.root, 0)?;
    match decoder.data.len() {
        0 => Ok(value),
        left => Err(format!("the value ends after {} of {} bytes", data.len() - left, data.len())),
    }
}

impl<'a> Decoder<'a> {
    fn value(&mut self, id: Id, depth: usize) -> Result<Json, String> {
        if depth > MAX_DEPTH {
            return Err(format!("the value has more than {MAX_DEPTH} levels of nesting"));
        }
        let own = self.schema.get(id);
        Ok(match &own.kind {
            Kind::Primitive("boolean") => match self.array()? {
                [byte @ (0 | 1)] => Json::Bool(byte == 1),
                [byte] => return Err(format!("{byte} is not a boolean")),
            },
            Kind::Primitive(name @ ("int" | "long")) => match self.long()? {
                number if *name == "int" && i32::try_from(number).is_err() => {
                    return Err(format!("{number} is not an int"));
                }
                number => {
                    own.logical.and_then(|logical| logical.show_number(number)).map_or(number.into(), Json::String)
                }
            },
            // A cast would turn 0.1 into 0.10000000149011612.
            Kind::Primitive("float") => {
                float(f32::from_le_bytes(self.array()?).to_string().parse().unwrap_or(f64::NAN))
            }
            Kind::Primitive("double") => float(f64::from_le_bytes(self.array()?)),
            Kind::Primitive("string") => Json::String(self.string()?),
            Kind::Primitive("bytes") => self.length().and_then(|length| self.bytes(id, length))?,
            Kind::Primitive(_) | Kind::Undefined => Json::Null,
            Kind::Fixed(size) => self.bytes(id, *size)?,
            Kind::Enum { symbols, .. } => {
                let symbol = self.choose(&symbols.list, "the enum has no symbol")?;
                self.spend(symbol.len())?;
                symbol.as_str().into()
            }
            Kind::Union(branches) => {
                let branch = self.choose(branches, "the union has no branch")?;
                self.value(*branch, depth)?
            }
            Kind::Array(inner) => {
                let mut items = Vec::new();
                while let count @ 1.. = self.block()? {
                    for _ in 0..count {
                        items.push(self.value(*inner, depth + 1)?);
                    }
                }
                Json::Array(items)
            }
            Kind::Map(inner) => {
                let mut members = Vec::new();
                while let count @ 1.. = self.block()? {
                    for _ in 0..count {
                        members.push((self.string()?, self.value(*inner, depth + 1)?));
                    }
                }
                Json::Object(members)
            }
            Kind::Record { fields, .. } => {
                let mut members = Vec::new();
                for field in fields {
                    self.spend(VALUE_SIZE + field.name.len())?;
                    members.push((field.name.clone(), self.value(field.type_id, depth + 1)?));
                }
                Json::Object(members)
            }
        })
    }

    /// The number of items in the next block of an array or map.
    fn block(&mut self) -> Result<usize, String> {
        let count = self.long()?;
        if count < 0 {
            // The block's size in bytes follows.
            self.length()?;
        }
        let count = usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX);
        self.spend(count.saturating_mul(VALUE_SIZE))?;
        Ok(count)
    }

    fn choose<T>(&mut self, choices: &'a [T], error: &str) -> Result<&'a T, String> {
        let index = self.long()?;
        usize::try_from(index).ok().and_then(|index| choices.get(index)).ok_or_else(|| format!("{error} {index}"))
    }

    /// Without a logical type, each byte becomes one character, as in Avro's JSON encoding.
    fn bytes(&mut self, id: Id, length: usize) -> Result<Json, String> {
        let bytes = self.take(length)?;
        let shown = self.schema.get(id).logical.and_then(|logical| logical.show_bytes(bytes));
        let text = shown.unwrap_or_else(|| bytes.iter().copied().map(char::from).collect());
        self.spend(text.len().saturating_sub(length))?;
        Ok(Json::String(text))
    }

    fn string(&mut self) -> Result<String, String> {
        let length = self.length()?;
        Ok(String::from_utf8_lossy(self.take(length)?).into_owned())
    }

    fn length(&mut self) -> Result<usize, String> {
        let length = self.long()?;
        usize::try_from(length).map_err(|_| format!("{length} is not a length"))
    }

    fn long(&mut self) -> Result<i64, String> {
        let mut zigzag = 0;
        for shift in (0..64).step_by(7) {
            let [byte] = self.array()?;
            zigzag |= u64::from(byte & 0x7f) << shift;
            if byte < if shift == 63 { 2 } else { 0x80 } {
                return Ok((zigzag >> 1).cast_signed() ^ -(zigzag & 1).cast_signed());
            }
        }
        Err("a number has more than 64 bits".to_owned())
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], String> {
        let (bytes, rest) = self.data.split_first_chunk().ok_or(TRUNCATED)?;
        self.data = rest;
        Ok(*bytes)
    }

    fn take(&mut self, length: usize) -> Result<&'a [u8], String> {
        let bytes = self.data.split_off(..length).ok_or(TRUNCATED)?;
        self.spend(length)?;
        Ok(bytes)
    }

    fn spend(&mut self, size: usize) -> Result<(), String> {
        self.output = self.output.saturating_add(size);
        if self.output > MAX_OUTPUT {
            return Err(format!("the decoded value is larger than {} MiB", MAX_OUTPUT >> 20));
        }
        Ok(())
    }
}

fn float(number: f64) -> Json {
    Number::from_f64(number).map_or_else(|| Json::String(number.to_string().replace("inf", "Infinity")), Json::Number)
}
