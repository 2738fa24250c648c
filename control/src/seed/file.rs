//! Reads a seed file, which is YAML or JSON. Each error names its line.

use std::collections::BTreeMap;
use std::path::Path;

use bellwether_java::text::{self, Malformed};
use bellwether_registry::{Decoder, Draft};
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use serde_saphyr::Spanned;

use super::json_text::{self, Tree, spelling};
use super::record::{self, FORMS, Record};
use super::{Seed, SeededOffset, SeededTopic};
use crate::admin::{NewTopic, Position};
use crate::fields::MAX_PARTITIONS;
use crate::spelling::{printable, quote};

const MAX_BYTES: u64 = 256 << 20;

type Data = record::Data<Tree>;
type Records = Vec<Spanned<Record<Spanned<Data>>>>;

#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields, default)]
struct File {
    schemas: Vec<Spanned<Schema>>,
    topics: Vec<Spanned<Topic>>,
    offsets: Vec<Spanned<Offset>>,
    /// The rest comes from `GET /records`, whose response is a seed with one topic.
    topic: Option<Spanned<String>>,
    partitions: Option<i32>,
    records: Records,
    truncated: bool,
    #[serde(rename = "partition")]
    _partition: Option<IgnoredAny>,
    #[serde(rename = "log_start")]
    _log_start: Option<IgnoredAny>,
    #[serde(rename = "high_watermark")]
    _high_watermark: Option<IgnoredAny>,
}

/// The aliases and the ignored fields come from the registry's `GET /schemas`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Schema {
    subject: String,
    #[serde(rename = "type", alias = "schemaType")]
    kind: Option<String>,
    schema: Option<Tree>,
    file: Option<String>,
    references: Option<Value>,
    metadata: Option<Value>,
    #[serde(rename = "ruleSet")]
    rule_set: Option<Value>,
    compatibility: Option<String>,
    id: Option<std::num::NonZeroU32>,
    version: Option<i32>,
    #[serde(rename = "guid")]
    _guid: Option<IgnoredAny>,
    #[serde(rename = "ts")]
    _ts: Option<IgnoredAny>,
    #[serde(rename = "deleted")]
    _deleted: Option<IgnoredAny>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Topic {
    #[serde(alias = "topic")]
    name: String,
    partitions: Option<i32>,
    replicas: Option<i16>,
    #[serde(default)]
    configs: BTreeMap<String, Spanned<Data>>,
    #[serde(default)]
    records: Records,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Offset {
    group: String,
    topic: String,
    partition: Option<i32>,
    offset: Spanned<Data>,
}

pub(super) fn read(path: &Path) -> Result<Seed, String> {
    let name = path.display().to_string();
    let text = read_text(path).map_err(|why| format!("{name}: {why}"))?;
    let reader = Reader { text: &text, folder: path.parent().unwrap_or(Path::new("")) };
    let seed = reader.seed().map_err(|(line, why)| format!("{name}:{line}: {:.500}", printable(&why)))?;
    Ok(Seed { name, ..seed })
}

fn read_text(path: &Path) -> Result<String, String> {
    let unreadable = |error| format!("it cannot be read: {error}");
    if std::fs::metadata(path).map_err(unreadable)?.len() > MAX_BYTES {
        return Err(format!("it is larger than {} MiB", MAX_BYTES >> 20));
    }
    let bytes = std::fs::read(path).map_err(unreadable)?;
    let text = text::decode_whole(&bytes).ok_or("it is not valid UTF-8: save the file as UTF-8")?;
    text::check_file(&text).map_err(|(_, why)| why)?;
    Ok(text.into_owned())
}

fn line_of<T>(item: &Spanned<T>) -> usize {
    item.referenced.line() as usize
}

struct Reader<'a> {
    text: &'a str,
    /// The paths of schemas' files start here.
    folder: &'a Path,
}

impl Reader<'_> {
    fn seed(&self) -> Result<Seed, Malformed> {
        let file = self.parse()?;
        let mut seed = Seed::default();
        for schema in file.schemas {
            let line = line_of(&schema);
            self.register(schema.value, &mut seed.schemas).map_err(|why| (line, why))?;
        }
        let mut topics = Vec::from_iter(file.topics.into_iter().map(|topic| (line_of(&topic), topic.value)));
        match (file.topic, file.records.first()) {
            _ if file.truncated => return Err((1, "records are missing: read them with 'all'".into())),
            (Some(name), _) => {
                let (line, records) = (line_of(&name), file.records);
                topics.push((
                    line,
                    Topic {
                        name: name.value,
                        partitions: file.partitions,
                        replicas: None,
                        configs: BTreeMap::new(),
                        records,
                    },
                ));
            }
            (None, Some(first)) => return Err((line_of(first), "records belong to a topic, below 'topics'".into())),
            (None, None) => {}
        }
        let (schemas, mut lines, mut partitions) = (seed.schemas.decoder(), BTreeMap::new(), 0);
        for (line, topic) in topics {
            // Kafka takes a dot and an underscore for the same.
            if let Some(first) = lines.insert(topic.name.replace('.', "_"), line) {
                return Err((line, format!("the topic {} is already in line {first}", quote(&topic.name))));
            }
            let seeded = self.topic(line, topic, &schemas)?;
            partitions += seeded.topic.partitions as u64;
            if partitions > MAX_PARTITIONS {
                return Err((line, format!("a seed has at most {MAX_PARTITIONS} partitions")));
            }
            seed.topics.push(seeded);
        }
        seed.offsets =
            file.offsets.into_iter().map(|offset| self.offset(offset, &seed.topics)).collect::<Result<_, _>>()?;
        Ok(seed)
    }

    fn parse(&self) -> Result<File, Malformed> {
        // The file's size bounds these. The library's limits on the expansion of aliases and on depth stay.
        let budget = serde_saphyr::budget! {
            max_events: usize::MAX,
            max_nodes: usize::MAX,
            max_aliases: usize::MAX,
            max_total_scalar_bytes: 2 * MAX_BYTES as usize,
            enforce_alias_anchor_ratio: false,
        };
        let options = serde_saphyr::options! {
            budget: budget,
            strict_booleans: true,
            leading_zero_numbers_as_strings: true,
            with_snippet: false,
        };
        let file: Result<Option<File>, _> = serde_saphyr::from_str_with_options(self.text, options);
        file.map(Option::unwrap_or_default).map_err(|error| {
            let why = error.render_with_formatter(&serde_saphyr::UserMessageFormatter);
            let why = why.rsplit_once(" at line ").map_or(&*why, |(why, _)| why);
            // Most fields of this list are only for what `records` prints.
            let why =
                why.split_once(", expected one of `hex`").map_or(why.to_owned(), |(why, _)| format!("{why}: {FORMS}"));
            (error.location().map_or(1, |location| location.line() as usize), why)
        })
    }

    /// A number or a boolean stands for its text, so that `1.50` stays as it is.
    fn data(&self, data: Spanned<Data>) -> Data {
        match data.value {
            Data::Unquoted => spelling(&data, self.text).map_or(Data::Unquoted, |text| Data::Text(text.into())),
            other => other,
        }
    }

    fn word(&self, data: Spanned<Data>) -> Result<String, Malformed> {
        let line = line_of(&data);
        if let Data::Text(text) = self.data(data) {
            Ok(text)
        } else {
            Err((line, "this must be a word or a number".into()))
        }
    }

    fn register(&self, given: Schema, draft: &mut Draft) -> Result<(), String> {
        let text = match (given.schema, &given.file) {
            // A string is the schema's text, and anything else is the schema itself.
            (Some(tree), None) => {
                json_text::print(&tree, self.text).map(|json| serde_json::from_str(&json).unwrap_or(json))?
            }
            (None, Some(file)) => read_text(&self.folder.join(file)).map_err(|why| format!("{file}: {why}"))?,
            _ => return Err("a schema needs either 'schema' or 'file'".into()),
        };
        let is_proto = given.file.is_some_and(|file| file.ends_with(".proto"));
        let kind = given.kind.map_or(if is_proto { "PROTOBUF" } else { "AVRO" }.to_owned(), |kind| kind.to_uppercase());
        if let Some(level) = given.compatibility {
            draft.set_compatibility(&given.subject, &level)?;
        }
        let body = json!({
            "schema": text, "schemaType": kind, "references": given.references, "metadata": given.metadata,
            "ruleSet": given.rule_set, "id": given.id, "version": given.version,
        });
        draft.register(&given.subject, &body)
    }

    fn topic(&self, line: usize, given: Topic, schemas: &Decoder) -> Result<SeededTopic, Malformed> {
        let (mut records, mut lines) = (Vec::new(), Vec::new());
        for record in given.records.into_iter().filter(|record| record.value.is_delivered()) {
            let line = line_of(&record);
            records.push(
                record
                    .value
                    .encode((&given.name, schemas), |data| self.data(data), |tree| json_text::print(&tree, self.text))
                    .map_err(|why| (line, why))?,
            );
            lines.push(line);
        }
        let highest = records.iter().filter_map(|record| record.partition).max().unwrap_or(0).max(0);
        let partitions = given.partitions.unwrap_or(highest.saturating_add(1));
        let mut topic = NewTopic { name: given.name, partitions, replicas: given.replicas, configs: BTreeMap::new() };
        for (name, value) in given.configs {
            let (line, value) = (line_of(&value), self.word(value)?);
            NewTopic::check_config(&name, &value).map_err(|error| (line, error.to_string()))?;
            topic.configs.insert(name, value);
        }
        // The broker would delete records with fixed timestamps as soon as they are a week old.
        if records.iter().any(|record| record.timestamp.is_some()) {
            topic.configs.entry("retention.ms".into()).or_insert("-1".into());
        }
        topic.check().map_err(|error| (line, error.to_string()))?;
        Ok(SeededTopic { line, topic, records, lines })
    }

    fn offset(&self, given: Spanned<Offset>, topics: &[SeededTopic]) -> Result<SeededOffset, Malformed> {
        let (line, Offset { group, topic, partition, offset }) = (line_of(&given), given.value);
        if topics.iter().all(|seeded| seeded.topic.name != topic) {
            return Err((line, format!("the topic {} is not below 'topics'", quote(&topic))));
        }
        let position = Position::parse("offset", &self.word(offset)?).map_err(|error| (line, error.to_string()))?;
        Ok(SeededOffset { line, group, topic, partition, position })
    }
}
