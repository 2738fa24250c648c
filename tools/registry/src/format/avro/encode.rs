//! Turns JSON into Avro's binary encoding. It takes what `decode` shows, and Avro's own JSON encoding.

use bellwether_wire::varint::put_i64;

use super::defaults::is_special_float;
use super::{Field, Id, Kind, Schema};
use crate::json::Json;

/// A record's default may leave out a field, whose own default then applies. That can go on forever.
const MAX_DEPTH: usize = 200;
/// Unions of records can take exponentially many steps.
const MAX_STEPS: usize = 10_000_000;

struct Encoder<'a> {
    schema: &'a Schema,
    out: &'a mut Vec<u8>,
    steps: usize,
}

pub(super) fn encode(schema: &Schema, value: &Json, out: &mut Vec<u8>) -> Result<(), String> {
    let mut encoder = Encoder { schema, out, steps: 0 };
    // Confluent's serializers write a value of the schema "bytes" without its length.
    if matches!(schema.get(schema.root).kind, Kind::Primitive("bytes")) {
        let bytes = encoder.bytes(schema.root, value).ok_or_else(|| encoder.misfit(schema.root, value))?;
        encoder.out.extend(bytes);
        return Ok(());
    }
    encoder.value(schema.root, value, 0)
}

impl Encoder<'_> {
    fn value(&mut self, id: Id, value: &Json, depth: usize) -> Result<(), String> {
        self.steps += 1;
        if depth > MAX_DEPTH || self.steps > MAX_STEPS {
            return Err("the value is too deep or too large".to_owned());
        }
        match (&self.schema.get(id).kind, value) {
            (Kind::Union(branches), _) => return self.union(branches, value, depth),
            (Kind::Record { fields, positions, .. }, Json::Object(members)) => {
                if let Some((name, _)) = members.iter().find(|(name, _)| !positions.contains_key(name)) {
                    return Err(format!("{} has no field '{name}'", self.schema.get(id).name));
                }
                for Field { name, type_id, default, .. } in fields {
                    let member =
                        value.get(name).or(default.as_ref()).ok_or_else(|| format!("the field '{name}' is missing"))?;
                    self.value(*type_id, member, depth + 1).map_err(|why| format!("{name}: {why}"))?;
                }
            }
            (Kind::Array(inner), Json::Array(items)) => {
                self.block(items, |encoder, item| encoder.value(*inner, item, depth + 1))?;
            }
            (Kind::Map(inner), Json::Object(entries)) => self.block(entries, |encoder, (key, value)| {
                encoder.with_length(key.as_bytes());
                encoder.value(*inner, value, depth + 1).map_err(|why| format!("{key}: {why}"))
            })?,
            _ => self.scalar(id, value).ok_or_else(|| self.misfit(id, value))?,
        }
        Ok(())
    }

    /// Takes the first branch that fits, or the one that a wrapper such as `{"string": "tea"}` names.
    fn union(&mut self, branches: &[Id], value: &Json, depth: usize) -> Result<(), String> {
        let (start, schema, mut errors) = (self.out.len(), self.schema, Vec::new());
        let wrapped = branches.iter().enumerate().filter_map(|(index, id)| match value.as_object()? {
            [(label, inner)] if label == schema.get(*id).label() => Some((index, *id, inner)),
            _ => None,
        });
        for (index, id, value) in wrapped.chain(branches.iter().enumerate().map(|(index, id)| (index, *id, value))) {
            put_i64(self.out, index as i64);
            match self.value(id, value, depth + 1) {
                Ok(()) => return Ok(()),
                Err(why) if schema.get(id).label() != "null" => errors.push(why),
                Err(_) => {}
            }
            self.out.truncate(start);
        }
        Err(errors.into_iter().next().unwrap_or_else(|| "only null fits here".to_owned()))
    }

    fn block<T>(
        &mut self,
        items: &[T],
        mut write: impl FnMut(&mut Self, &T) -> Result<(), String>,
    ) -> Result<(), String> {
        if !items.is_empty() {
            put_i64(self.out, items.len() as i64);
        }
        items.iter().try_for_each(|item| write(self, item))?;
        self.out.push(0);
        Ok(())
    }

    /// `None` if the value does not fit.
    fn scalar(&mut self, id: Id, value: &Json) -> Option<()> {
        let own = self.schema.get(id);
        match &own.kind {
            Kind::Primitive("null") if *value == Json::Null => {}
            Kind::Primitive("boolean") => self.out.push(value.as_bool()?.into()),
            Kind::Primitive(name @ ("int" | "long")) => {
                let number = value.as_i64().or_else(|| own.logical?.read_number(value.as_str()?))?;
                (*name == "long" || i32::try_from(number).is_ok()).then(|| put_i64(self.out, number))?;
            }
            Kind::Primitive("float") => self.out.extend(number_text(value)?.parse::<f32>().ok()?.to_le_bytes()),
            Kind::Primitive("double") => self.out.extend(number_text(value)?.parse::<f64>().ok()?.to_le_bytes()),
            Kind::Primitive("string") => self.with_length(value.as_str()?.as_bytes()),
            Kind::Primitive("bytes") => self.with_length(&self.bytes(id, value)?),
            Kind::Fixed(size) => self.out.extend(self.bytes(id, value).filter(|bytes| bytes.len() == *size)?),
            Kind::Enum { symbols, .. } => {
                put_i64(
                    self.out,
                    symbols.list.iter().position(|symbol| Some(symbol.as_str()) == value.as_str())? as i64,
                );
            }
            _ => return None,
        }
        Some(())
    }

    /// Without a logical type, each character is one byte, as in Avro's JSON encoding.
    fn bytes(&self, id: Id, value: &Json) -> Option<Vec<u8>> {
        let own = self.schema.get(id);
        let size = if let Kind::Fixed(size) = own.kind { Some(size) } else { None };
        let text = value.as_str().map(str::to_owned).or_else(|| own.logical.and(number_text(value)))?;
        match own.logical {
            Some(logical) if logical.looks_like(&text) => logical.read_bytes(&text, size),
            _ => value.as_str()?.chars().map(|c| u8::try_from(c).ok()).collect(),
        }
    }

    fn with_length(&mut self, bytes: &[u8]) {
        put_i64(self.out, bytes.len() as i64);
        self.out.extend(bytes);
    }

    fn misfit(&self, id: Id, value: &Json) -> String {
        let own = self.schema.get(id);
        let logical = own.properties.iter().find(|(name, _)| name == "logicalType").and_then(|(_, name)| name.as_str());
        format!("{:.60} is no value of the type {}", value.to_string(), logical.unwrap_or(own.label()))
    }
}

fn number_text(value: &Json) -> Option<String> {
    match value {
        Json::Number(_) => Some(value.to_string()),
        Json::String(text) if is_special_float(text) => Some(text.clone()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn encoded(schema: &str, value: &str) -> Result<Vec<u8>, String> {
        let mut bytes = Vec::new();
        encode(&Schema::parse(schema, &[]).unwrap(), &Json::parse(value).unwrap(), &mut bytes).map(|()| bytes)
    }

    fn logical(kind: &str, name: &str) -> String {
        format!(r#"{{"type":"{kind}","name":"F","size":4,"logicalType":"{name}","precision":6,"scale":2}}"#)
    }

    #[test]
    fn what_is_decoded_is_encoded_to_the_same_bytes() {
        let record = r#"{"type":"record","name":"R","fields":[{"name":"next","type":["null","R"]}]}"#;
        for (schema, bytes) in [
            (r#""long""#, &[0x81, 0x01][..]),
            (r#""float""#, &0.1_f32.to_le_bytes()),
            (r#""double""#, &f64::NEG_INFINITY.to_le_bytes()),
            (r#""bytes""#, &[0, 0xff]),
            (r#"{"type":"array","items":"boolean"}"#, &[4, 1, 0, 0]),
            (r#"{"type":"map","values":"bytes"}"#, &[2, 2, b'k', 2, 0xe9, 0]),
            (r#"{"type":"enum","name":"E","symbols":["A","B"]}"#, &[2]),
            (record, &[2, 2, 0]),
            (&logical("int", "date"), &[0x01]),
            (&logical("int", "time-millis"), &[0xd2, 0x0f]),
            (&logical("long", "timestamp-micros"), &[0x01]),
            (&logical("long", "local-timestamp-millis"), &[0xd2, 0x0f]),
            (&logical("fixed", "decimal"), &[0xff, 0xff, 0xff, 0x9c]),
            (r#"{"type":"fixed","name":"U","size":16,"logicalType":"uuid"}"#, &[0xab; 16]),
        ] {
            let shown = Schema::parse(schema, &[]).unwrap().decode(bytes).unwrap().to_string();
            assert_eq!(encoded(schema, &shown).as_deref(), Ok(bytes), "{schema} {shown}");
        }
    }

    #[test]
    fn a_wrapper_chooses_the_branch_of_a_union() {
        assert_eq!(encoded(r#"["int","long"]"#, "1"), Ok(vec![0, 2]));
        assert_eq!(encoded(r#"["int","long"]"#, r#"{"long":1}"#), Ok(vec![2, 2]));
    }

    #[test]
    fn a_value_that_would_change_is_refused() {
        let record = r#"{"type":"record","name":"R","fields":[{"name":"a","type":["null","int"]}]}"#;
        for (schema, value, error) in [
            (logical("fixed", "decimal").as_str(), "12345", "12345 is no value of the type decimal"),
            (record, "{}", "the field 'a' is missing"),
            (record, r#"{"a":1,"b":1}"#, "R has no field 'b'"),
            (record, r#"{"a":2147483648}"#, "a: 2147483648 is no value of the type int"),
            (&logical("fixed", "decimal"), r#""1.234""#, r#""1.234" is no value of the type decimal"#),
            (
                &logical("int", "time-millis"),
                r#""00:00:00.0001""#,
                r#""00:00:00.0001" is no value of the type time-millis"#,
            ),
        ] {
            assert_eq!(encoded(schema, value), Err(error.to_owned()));
        }
    }
}
