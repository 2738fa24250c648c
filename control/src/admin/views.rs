//! What a cluster reports about itself. A value is `None` if the node that knows it did not respond.

use bellwether_trace::NodeId;
use serde::Serialize;

use crate::target::NodeState;

/// The state of a cluster.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct State {
    /// Its id.
    pub cluster_id: Option<String>,
    /// The active controller.
    pub controller: Option<NodeId>,
    /// Its brokers, sorted by id.
    pub brokers: Vec<BrokerView>,
    /// Its topics, sorted by name.
    pub topics: Vec<TopicView>,
    /// The groups whose coordinators responded, sorted by id.
    pub groups: Vec<GroupView>,
}

/// A broker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct BrokerView {
    /// Its node.id.
    pub id: NodeId,
    /// Where clients connect to it.
    pub address: String,
    /// Whether it runs.
    pub state: NodeState,
    /// Whether it responded in time.
    pub answers: bool,
    /// Whether the cluster leaves it out of the metadata for clients.
    pub fenced: bool,
    /// Whether it runs in another process, out of the reach of faults.
    pub(crate) in_other_process: bool,
}

/// A topic.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct TopicView {
    /// Its name.
    pub name: String,
    /// Whether it is an internal topic, such as `__consumer_offsets`.
    pub internal: bool,
    /// Its partitions, in order.
    pub partitions: Vec<PartitionView>,
}

/// A partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct PartitionView {
    /// Its number.
    pub partition: i32,
    /// Its leader, if it has one.
    pub leader: Option<NodeId>,
    /// Its leader epoch.
    pub leader_epoch: i32,
    /// Its replicas. The first is the preferred leader.
    pub replicas: Vec<NodeId>,
    /// Its in-sync replicas, sorted.
    pub isr: Vec<NodeId>,
    /// The first offset of the leader's log.
    pub log_start: Option<i64>,
    /// The leader's high watermark.
    pub high_watermark: Option<i64>,
    /// The size of the leader's log in bytes.
    pub size: Option<i64>,
}

/// A group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct GroupView {
    /// Its id.
    pub id: String,
    /// `classic`, `consumer` (KIP-848) or `share` (KIP-932).
    pub protocol: &'static str,
    /// Kafka's name of its state, such as `Stable`.
    pub state: String,
    /// Its coordinator.
    pub coordinator: NodeId,
    /// Its members, sorted by id.
    pub members: Vec<MemberView>,
    /// All partitions of the topics in which it has an assignment or a committed offset, sorted. For a share group, only
    /// the partitions that have one.
    pub offsets: Vec<OffsetView>,
    /// The sum of the lags that are known.
    pub lag: i64,
}

/// A member of a group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct MemberView {
    /// Its member id.
    pub id: String,
    /// The group.instance.id of a static member.
    pub instance_id: Option<String>,
    /// Its client.id.
    pub client_id: String,
    /// Where it connects from.
    pub host: String,
    /// Its partitions, sorted by topic.
    pub assignment: Vec<Assigned>,
}

/// A member's partitions of one topic.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
pub struct Assigned {
    /// The topic.
    pub topic: String,
    /// The partitions, sorted.
    pub partitions: Vec<i32>,
}

/// A group's position in a partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct OffsetView {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The committed offset, if there is one. For a share group, the stored start offset.
    pub committed: Option<i64>,
    /// The distance to the high watermark from the committed offset, or from the log's start if that is later. For a
    /// share group, without the records that are finished.
    pub lag: Option<i64>,
}

/// The last committed records of a partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Records {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The first offset of the log.
    pub log_start: i64,
    /// The high watermark.
    pub high_watermark: i64,
    /// The records, oldest first.
    pub records: Vec<RecordView>,
    /// Whether records are missing because they were too large to read.
    pub truncated: bool,
}

/// A record, or the marker that ends a transaction.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct RecordView {
    /// Its partition.
    pub partition: i32,
    /// Its offset.
    pub offset: i64,
    /// Its time, in milliseconds since 1970.
    pub timestamp: i64,
    /// Its key, unless that is null.
    pub key: Option<Data>,
    /// Its value, unless that is null.
    pub value: Option<Data>,
    /// Its first headers.
    pub headers: Vec<HeaderView>,
    /// For a marker: `commit`, `abort`, or `control` if it is neither.
    pub marker: Option<&'static str>,
    /// Whether its transaction was aborted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub aborted: bool,
}

/// A header of a record.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct HeaderView {
    /// Its key.
    pub key: String,
    /// Its value, unless that is null.
    pub value: Option<Data>,
}

/// The start of a key or value.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Data {
    /// The bytes as text, or in hexadecimal if they are binary.
    pub text: String,
    /// Whether the bytes are not printable UTF-8.
    pub binary: bool,
    /// The full length in bytes.
    pub size: usize,
    /// Whether `text` shows only the start.
    pub truncated: bool,
    /// Present if the bytes or a header name a schema of the Schema Registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) decoded: Option<Box<DecodedData>>,
}

/// A key or value as its schema describes it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct DecodedData {
    pub schema_id: i32,
    pub schema_type: &'static str,
    /// JSON, unless there is an error.
    pub text: Option<String>,
    /// Whether `text` shows only the start.
    pub truncated: bool,
    /// Why the bytes do not fit the schema.
    pub error: Option<String>,
}

impl Data {
    /// What its schema has decoded.
    pub(crate) fn json(&self) -> Option<&str> {
        self.decoded.as_ref()?.text.as_deref()
    }

    /// Whether it is exactly this text, or its schema decodes it to this JSON or this string.
    pub(crate) fn is(&self, text: &str) -> bool {
        let is_string = |json| serde_json::from_str::<String>(json).is_ok_and(|string| string == text);
        let own = if self.binary { &hex::encode(text) } else { text };
        self.text == own || self.json().is_some_and(|json| json == text || is_string(json))
    }

    /// Whether its bytes or its decoded JSON contain this text.
    pub(crate) fn contains(&self, text: &str) -> bool {
        let in_binary = || hex::decode(&self.text).is_ok_and(|bytes| String::from_utf8_lossy(&bytes).contains(text));
        self.json().is_some_and(|json| json.contains(text))
            || if self.binary { in_binary() } else { self.text.contains(text) }
    }
}
