//! Prints a record as the formatter does that the options name.

use bellwether_client::Consumed;
use bytes::Bytes;

use super::commits;
use crate::failure::{Exception, Outcome, unsupported};
use crate::java::decimal;
use crate::options::Options;
use crate::properties::Properties;

/// The fields, in their order. The property `print.FIELD` selects each.
const FIELDS: [&str; 8] = ["timestamp", "partition", "offset", "delivery", "epoch", "headers", "key", "value"];
/// The packages of Kafka's formatters, from release to release.
const PACKAGES: [&str; 2] = ["org.apache.kafka.tools.consumer.", "kafka.tools."];

/// One of Kafka's deserializers: its type, the size of its input, and what it makes of the bits.
type Deserializer = (&'static str, usize, fn(u64) -> String);

const NUMBERS: [Deserializer; 5] = [
    ("Short", 2, |bits| (bits as i16).to_string()),
    ("Integer", 4, |bits| (bits as i32).to_string()),
    ("Long", 8, |bits| (bits as i64).to_string()),
    ("Float", 4, |bits| decimal(f32::from_bits(bits as u32))),
    ("Double", 8, |bits| decimal(f64::from_bits(bits))),
];

#[derive(Clone, Copy)]
enum Decoding {
    Raw,
    Text,
    Number(Deserializer),
}

pub struct Formatter {
    /// Whether it prints commits, instead of the fields of records.
    shows_commits: bool,
    fields: Vec<&'static str>,
    between_fields: String,
    between_headers: String,
    end: String,
    null: String,
    key: Decoding,
    value: Decoding,
    headers: Decoding,
}

impl Formatter {
    pub fn new(options: &Options, pairs: &[&str]) -> Outcome<Formatter> {
        let class = options.one("formatter")?;
        let (prints, shows_commits) =
            match class.map(|class| PACKAGES.iter().find_map(|package| class.strip_prefix(package))) {
                None | Some(Some("DefaultMessageFormatter")) => (true, false),
                Some(Some("NoOpMessageFormatter")) => (false, false),
                Some(Some("OffsetsMessageFormatter")) => (false, true),
                _ => return unsupported(format_args!("--formatter {}", class.unwrap_or_default())),
            };
        let mut properties = Properties::load(options.one("formatter-config")?, |_| true)?;
        properties.set_default("print.value", "true");
        for (option, key) in [("key-deserializer", "key.deserializer"), ("value-deserializer", "value.deserializer")] {
            options
                .one(option)?
                .into_iter()
                .filter(|class| !class.is_empty())
                .for_each(|class| properties.set(key, class));
        }
        let properties = properties.with(pairs);
        properties.refuse(&["key.deserializer.", "value.deserializer.", "headers.deserializer."])?;
        let text = |key, default: &str| properties.raw(key).unwrap_or(default).to_owned();
        let decoding = |key| {
            let Some(class) = properties.raw(key) else { return Ok(Decoding::Raw) };
            let kind = class
                .strip_prefix("org.apache.kafka.common.serialization.")
                .and_then(|it| it.strip_suffix("Deserializer"));
            match NUMBERS.into_iter().find(|number| Some(number.0) == kind) {
                Some(number) => Ok(Decoding::Number(number)),
                None if kind == Some("String") => Ok(Decoding::Text),
                None => unsupported(format_args!("{key}={class}")),
            }
        };
        Ok(Formatter {
            shows_commits,
            fields: FIELDS
                .into_iter()
                .filter(|field| prints && properties.is_true(&format!("print.{field}")))
                .collect(),
            between_fields: text("key.separator", "\t"),
            between_headers: text("headers.separator", ","),
            end: text("line.separator", "\n"),
            null: text("null.literal", "null"),
            key: decoding("key.deserializer")?,
            value: decoding("value.deserializer")?,
            headers: decoding("headers.deserializer")?,
        })
    }

    pub fn write(
        &self,
        out: &mut Vec<u8>,
        partition: i32,
        Consumed { record, has_append_time, .. }: &Consumed,
    ) -> Result<(), Exception> {
        if self.shows_commits {
            out.extend(commits::json(record)?.bytes());
        }
        for (at, field) in self.fields.iter().enumerate() {
            match *field {
                "timestamp" if *has_append_time => out.extend(format!("LogAppendTime:{}", record.timestamp).bytes()),
                "timestamp" => out.extend(format!("CreateTime:{}", record.timestamp).bytes()),
                "partition" => out.extend(format!("Partition:{partition}").bytes()),
                "offset" => out.extend(format!("Offset:{}", record.offset).bytes()),
                // Kafka's tool gives its formatter neither of these.
                "delivery" => out.extend(b"Delivery:NOT_PRESENT"),
                "epoch" => out.extend(b"Epoch:NOT_PRESENT"),
                "headers" if record.headers.is_empty() => out.extend(b"NO_HEADERS"),
                "headers" => {
                    for (at, (key, value)) in record.headers.iter().enumerate() {
                        let separator = if at == 0 { "" } else { &self.between_headers };
                        out.extend(format!("{separator}{}:", String::from_utf8_lossy(key)).bytes());
                        self.decode(out, self.headers, value)?;
                    }
                }
                "key" => self.decode(out, self.key, &record.key)?,
                _ => self.decode(out, self.value, &record.value)?,
            }
            out.extend(if at + 1 == self.fields.len() { &self.end } else { &self.between_fields }.as_bytes());
        }
        Ok(())
    }

    /// As in Kafka, a deserializer gets the text that stands for null, and not null.
    fn decode(&self, out: &mut Vec<u8>, decoding: Decoding, bytes: &Option<Bytes>) -> Result<(), Exception> {
        let bytes = bytes.as_deref().unwrap_or(self.null.as_bytes());
        match decoding {
            Decoding::Raw => out.extend(bytes),
            Decoding::Text => out.extend(String::from_utf8_lossy(bytes).as_bytes()),
            Decoding::Number((_, size, text)) if bytes.len() == size => {
                out.extend(text(bytes.iter().fold(0, |bits, byte| bits << 8 | u64::from(*byte))).bytes());
            }
            Decoding::Number((kind, size, _)) => {
                let kind = if ["Float", "Double"].contains(&kind) { "" } else { kind };
                return Err(Exception::new(
                    "SerializationException",
                    format!("Size of data received by {kind}Deserializer is not {size}"),
                ));
            }
        }
        Ok(())
    }
}
