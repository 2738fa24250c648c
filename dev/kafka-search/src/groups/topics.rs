//! The two topics that the group reads. `t` keeps its id, and `u` gets a new one whenever it is created.

use bellwether_model_tests::scenarios::TopicTable;
use bellwether_trace::{Subscribed, TopicId, TopicPartition};
use bellwether_wire::Uuid;
use bellwether_wire::coordinator::{ConsumerAssignment, Partitions, Subscription};
use bytes::Bytes;

pub const T: TopicId = TopicId(10);
pub const FIRST_U: TopicId = TopicId(11);

pub fn name(topic: TopicId) -> &'static str {
    if topic == T { "t" } else { "u" }
}

/// The partitions in the rows of a message, ascending.
pub fn flatten<'a>(rows: impl Iterator<Item = (Uuid, impl IntoIterator<Item = &'a i32>)>) -> Vec<TopicPartition> {
    let mut all = Vec::new();
    for (id, partitions) in rows {
        all.extend(partitions.into_iter().map(|&partition| TopicPartition { topic: TopicId(id.as_u128()), partition }));
    }
    all.sort();
    all
}

#[derive(Default)]
pub struct Topics {
    pub table: TopicTable,
    pub changes: i64,
}

impl Topics {
    pub fn id(&self, name: &str) -> Option<TopicId> {
        self.table.0.get(name).map(|(id, _)| TopicId(id.as_u128()))
    }

    pub fn partitions(&self) -> impl Iterator<Item = TopicPartition> {
        let of = |&(id, count): &(Uuid, i32)| {
            (0..count).map(move |partition| TopicPartition { topic: TopicId(id.as_u128()), partition })
        };
        self.table.0.values().flat_map(of)
    }

    /// The existing partitions in a classic member's assignment, ascending.
    pub fn decode(&self, assignment: &Bytes) -> anyhow::Result<Vec<TopicPartition>> {
        Ok(self.existing(&ConsumerAssignment::decode(assignment)?.partitions))
    }

    /// The existing topics and partitions in a classic member's subscription, ascending.
    pub fn subscribed(&self, Subscription { topics, owned, .. }: &Subscription) -> Subscribed {
        Subscribed { topics: topics.iter().filter_map(|name| self.id(name)).collect(), owned: self.existing(owned) }
    }

    fn existing(&self, named: &Partitions) -> Vec<TopicPartition> {
        self.partitions().filter(|p| named.get(name(p.topic)).is_some_and(|of| of.contains(&p.partition))).collect()
    }
}

impl bellwether_core::Topics for Topics {
    fn topic(&self, name: &str) -> Option<(Uuid, i32)> {
        self.table.topic(name)
    }

    fn name(&self, id: Uuid) -> Option<String> {
        self.table.name(id)
    }

    fn names(&self) -> Vec<String> {
        self.table.names()
    }

    fn offset(&self) -> i64 {
        self.changes
    }
}
