//! A seed file: the topics, schemas, records and committed offsets that a cluster has at its start and after each reset.
//!
//! `file` checks all that can be checked without a cluster, and encodes the records once. `record` has the form of a
//! record, which `POST /records` shares.

mod file;
mod json_text;
pub(crate) mod record;

use std::path::Path;

use bellwether_registry::{Draft, Registry};

use crate::admin::{Admin, NewRecord, NewTopic, Position};
use crate::error::Error;

/// What a cluster holds at its start and after each reset. A list of topics converts to a seed without records.
#[derive(Default)]
pub struct Seed {
    /// The topics that exist in any case.
    requested: Vec<NewTopic>,
    /// The file's name, for errors.
    name: String,
    topics: Vec<SeededTopic>,
    schemas: Draft,
    offsets: Vec<SeededOffset>,
}

struct SeededTopic {
    line: usize,
    topic: NewTopic,
    records: Vec<NewRecord>,
    /// The line of each record.
    lines: Vec<usize>,
}

struct SeededOffset {
    line: usize,
    group: String,
    topic: String,
    partition: Option<i32>,
    position: Position,
}

impl From<Vec<NewTopic>> for Seed {
    fn from(requested: Vec<NewTopic>) -> Seed {
        Seed { requested, ..Seed::default() }
    }
}

impl Seed {
    /// Reads a seed file. The topics in `requested` also exist where the file is not applied.
    pub fn read(path: &Path, requested: Vec<NewTopic>) -> Result<Seed, Error> {
        let seed = file::read(path).map_err(Error::Invalid)?;
        Ok(Seed { requested, ..seed })
    }

    pub(crate) fn has_file(&self) -> bool {
        !self.name.is_empty()
    }

    /// The topics that exist even if the file is not applied.
    pub(crate) fn requested(&self) -> &[NewTopic] {
        &self.requested
    }

    /// Adds the file's topics. One that is there already gets what it does not set itself. One partition is the default, and
    /// so counts as not set.
    pub(crate) fn add_topics(&self, topics: &mut Vec<NewTopic>) -> Result<(), Error> {
        for SeededTopic { line, topic: seeded, records, .. } in &self.topics {
            let Some(topic) = topics.iter_mut().find(|topic| topic.name == seeded.name) else {
                topics.push(seeded.clone());
                continue;
            };
            topic.partitions = if topic.partitions == 1 { seeded.partitions } else { topic.partitions };
            topic.replicas = topic.replicas.or(seeded.replicas);
            topic.configs = seeded.configs.clone().into_iter().chain(std::mem::take(&mut topic.configs)).collect();
            let offsets =
                self.offsets.iter().filter(|offset| offset.topic == topic.name).map(|offset| offset.partition);
            let highest = records.iter().map(|record| record.partition).chain(offsets).max().flatten();
            if let Some(highest) = highest.filter(|highest| *highest >= topic.partitions) {
                return Err(self.at(
                    *line,
                    format!("the seed uses partition {highest}, but the topic is to have {}", topic.partitions),
                ));
            }
        }
        Ok(())
    }

    /// Adds the line of the topic that an error names.
    pub(crate) fn locate(&self, error: Error) -> Error {
        let named =
            self.topics.iter().find(|seeded| error.to_string().contains(&format!("topic {:?}", seeded.topic.name)));
        named.map_or(error.clone(), |seeded| self.at(seeded.line, error))
    }

    /// Refuses a topic with more replicas than there are brokers.
    pub(crate) fn check_replicas(&self, brokers: usize) -> Result<(), Error> {
        match self
            .topics
            .iter()
            .find(|seeded| seeded.topic.replicas.is_some_and(|replicas| replicas as usize > brokers))
        {
            Some(seeded) => {
                Err(self.at(seeded.line, format!("the topic has more replicas than the {brokers} broker(s)")))
            }
            None => Ok(()),
        }
    }

    /// Writes the schemas, the records and the offsets. The topics must exist, and be empty.
    pub(crate) async fn write(&self, admin: &Admin, registry: &Registry) -> Result<(), Error> {
        registry.load(&self.schemas).await.map_err(Error::Unavailable)?;
        for SeededTopic { line, topic, records, lines } in
            self.topics.iter().filter(|seeded| !seeded.records.is_empty())
        {
            admin.produce(&topic.name, records).await.map_err(|failure| {
                self.at(*failure.record.and_then(|nth| lines.get(nth)).unwrap_or(line), failure.error)
            })?;
        }
        for SeededOffset { line, group, topic, partition, position } in &self.offsets {
            let committed = admin.reset_offsets((group, false), (topic, *partition), *position).await;
            for (partition, offset) in committed.map_err(|error| self.at(*line, error))? {
                if matches!(position, Position::Offset(wanted) if *wanted != offset) {
                    return Err(self.at(*line, format!("{topic}-{partition} ends at offset {offset}")));
                }
            }
        }
        Ok(())
    }

    fn at(&self, line: usize, why: impl std::fmt::Display) -> Error {
        Error::Invalid(format!("{}:{line}: {why}", self.name))
    }
}
