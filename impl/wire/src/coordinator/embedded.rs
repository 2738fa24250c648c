//! The consumer protocol that the classic protocol carries (`ConsumerProtocolSubscription`,
//! `ConsumerProtocolAssignment`). A coordinator must understand it when a group changes its protocol. Each message
//! begins with its version, and a later version only adds to the end, so messages that are newer than this code are
//! read as far as they are known.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::reader::Reader;
use super::writer::Writer;
use super::{GroupRecordError, Result, consumer_protocol};

/// Partitions by topic name.
pub type Partitions = BTreeMap<String, BTreeSet<i32>>;

/// What a consumer tells the leader of its group.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Subscription {
    /// The topics that it subscribes to.
    pub topics: BTreeSet<String>,
    /// The partitions that it owns, from version 1 on.
    pub owned: Partitions,
    /// The last generation that it knows, from version 2 on; -1 for none.
    pub generation_id: i32,
    /// Its rack, from version 3 on.
    pub rack: Option<String>,
}

impl Default for Subscription {
    fn default() -> Self {
        Subscription { topics: BTreeSet::new(), owned: Partitions::new(), generation_id: -1, rack: None }
    }
}

impl Subscription {
    /// Decodes the whole subscription.
    pub fn decode(bytes: &Bytes) -> Result<Subscription> {
        consumer_protocol::read_subscription(&mut versioned(bytes)?)
    }

    /// Decodes only the topics, which come first: some clients encode the rest incorrectly, and leaders tolerate that.
    pub fn topics(bytes: &Bytes) -> Result<BTreeSet<String>> {
        versioned(bytes)?.array(Reader::str)
    }
}

fn versioned(bytes: &Bytes) -> Result<Reader<'_>> {
    let reader = Reader::versioned(bytes)?;
    if reader.version < 0 { Err(GroupRecordError::Malformed("a version")) } else { Ok(reader) }
}

/// The assignment of a consumer.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ConsumerAssignment {
    /// Its partitions.
    pub partitions: Partitions,
    /// Data that the leader's assignor adds for the members' assignors.
    pub user_data: Bytes,
}

impl ConsumerAssignment {
    /// Decodes an assignment. Empty input means no partitions: the consumer has yet to be assigned any.
    pub fn decode(bytes: &Bytes) -> Result<ConsumerAssignment> {
        if bytes.is_empty() {
            return Ok(ConsumerAssignment::default());
        }
        consumer_protocol::read_consumer_assignment(&mut versioned(bytes)?)
    }

    /// Encodes the assignment for a consumer with this subscription, in the same version.
    pub fn encode(&self, subscription: &Bytes) -> Result<Bytes> {
        let mut w = Writer::new(versioned(subscription).map_or(0, |reader| reader.version));
        consumer_protocol::write_consumer_assignment(self, &mut w);
        w.done()
    }
}
