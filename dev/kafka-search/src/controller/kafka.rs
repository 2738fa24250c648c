//! The messages to and from `ControllerDriver.java`.

use anyhow::anyhow;
use bellwether_core::MetadataImage;
use bellwether_trace::{IsrMember, NodeId, TopicId, TopicPartition};
use bellwether_wire::batch;
use bytes::{Buf as _, Bytes};
use serde::Serialize;

use crate::fields;
use crate::jvm::Jvm;

pub const MIN_ISR: &str = "min.insync.replicas";
pub const UNCLEAN: &str = "unclean.leader.election.enable";

/// A request or a timer. Its response has the error code, and without an error the fields that are named here.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "name", rename_all = "kebab-case")]
pub enum Request {
    /// Begins a new log.
    Format { elr: bool },
    /// The reply has the snapshot's records.
    Snapshot,
    /// The reply has a failure for each part of the state that loads differently.
    FailOver,
    /// Lets the session of this broker time out.
    Silence { broker: NodeId },
    /// The timer that fences one such broker.
    Fence,
    /// The timer for preferred elections.
    Balance,
    /// The timer for unclean elections.
    ElectUnclean,
    /// Response: whether the last shutdown counts as clean, and the broker epoch.
    Register { broker: NodeId, incarnation: u16, previous_epoch: i64 },
    /// Response: whether the broker has caught up, is fenced, and may shut down.
    Heartbeat { broker: NodeId, broker_epoch: i64, metadata_offset: i64, want_fence: bool, want_shut_down: bool },
    /// Response: the leader epoch, the partition epoch, and the ISR.
    AlterPartition(Proposal),
    /// CreateTopics.
    Create { topic: TopicId, replicas: Vec<Vec<NodeId>>, configs: Vec<(String, Option<String>)> },
    /// ElectLeaders.
    Elect { tp: TopicPartition, unclean: bool },
    /// AlterPartitionReassignments.
    Reassign { tp: TopicPartition, target: Option<Vec<NodeId>>, same_factor: bool },
    /// IncrementalAlterConfigs.
    Configure { topic: Option<TopicId>, key: &'static str, value: Option<String> },
}

#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Proposal {
    pub tp: TopicPartition,
    pub broker: NodeId,
    pub broker_epoch: i64,
    pub leader_epoch: i32,
    pub partition_epoch: i32,
    pub isr: Vec<IsrMember>,
}

pub struct Reply {
    /// Empty if Kafka has thrown an exception.
    pub response: Vec<i64>,
    pub records: Vec<Bytes>,
    /// The kind and the detail of each.
    pub failures: Vec<(String, String)>,
}

/// What a controller has done for a request.
pub struct Decided<'a> {
    pub request: &'a Request,
    pub response: &'a [i64],
    pub before: &'a MetadataImage,
    pub after: &'a MetadataImage,
}

impl Request {
    pub fn name(&self) -> String {
        serde_json::json!(self)["name"].as_str().unwrap_or_default().to_owned()
    }

    /// If the write `fails`, the reply has the records that were lost.
    pub fn send(&self, jvm: &mut Jvm, fails: bool) -> anyhow::Result<Reply> {
        let mut message = vec![fails.into()];
        fields::put(&mut message, serde_json::to_vec(self)?);
        let reply = &mut jvm.call(&message)?;
        Ok(Reply {
            response: list(reply, |reply| Ok(reply.try_get_i64()?))?,
            records: list(reply, fields::bytes)?,
            failures: list(reply, |reply| Ok((fields::text(reply)?, fields::text(reply)?)))?,
        })
    }
}

fn list<T>(reply: &mut Bytes, item: impl Fn(&mut Bytes) -> anyhow::Result<T>) -> anyhow::Result<Vec<T>> {
    (0..reply.try_get_i32()?).map(|_| item(reply)).collect()
}

/// The image after a batch with these records.
pub fn replayed(image: &MetadataImage, records: &[Bytes]) -> anyhow::Result<MetadataImage> {
    let mut image = image.clone();
    if !records.is_empty() {
        let records: Vec<_> = records.iter().map(|value| (None, Some(value.clone()), 0)).collect();
        let mut batch = batch::split(&batch::build(&records, -1, -1, -1), false)?.remove(0);
        batch.header.base_offset = image.offset() + 1;
        image.replay(&batch).map_err(|why| anyhow!(why))?;
    }
    Ok(image)
}
