//! Zero-copy fetch responses: the frame is a rope of small headers and slices of the log.
//!
//! `kafka-protocol`'s encoder copies every record into its buffer. This one writes the same bytes (a test compares them
//! for every version) and leaves the records where they are; the shell hands the pieces to one vectored write.

use bytes::Bytes;
use kafka_protocol::messages::ApiKey;

use crate::api::served;
use crate::codec::{Output, Value as _};
use crate::frame::{WireError, encode_error, response_header};
use crate::messages::ShareFetchResponse;
use crate::varint::put_u32;

/// The tag in which a follower and its leader agree on what the log cleaner may remove. It is in a partition of a fetch
/// and of its response, and is far above the tags that Kafka uses.
pub const CLEANING_TAG: i32 = 0x4c43;

/// A fetch response. Each version leaves out what it cannot express: topic names from version 13, topic ids before it,
/// and diverging epochs, leaders and endpoints in the older versions.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct FetchReply {
    /// How long the client is being throttled, in ms.
    pub throttle_ms: i32,
    /// Top-level error (such as an unknown session), from version 7.
    pub error_code: i16,
    /// The fetch session (KIP-227), 0 for none.
    pub session_id: i32,
    /// The requested topics, in order.
    pub topics: Vec<FetchTopic>,
    /// Addresses of the leaders named in the partitions (KIP-951), from version 16.
    pub node_endpoints: Vec<NodeEndpoint>,
}

/// A topic of a fetch response.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct FetchTopic {
    /// Its name, used up to version 12.
    pub name: String,
    /// Its id (KIP-516), used from version 13.
    pub id: u128,
    /// Its partitions.
    pub partitions: Vec<FetchPartition>,
}

/// A partition of a fetch response.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct FetchPartition {
    /// The partition.
    pub index: i32,
    /// Kafka's error code, 0 for none.
    pub error_code: i16,
    /// The offset below which everything is committed.
    pub high_watermark: i64,
    /// The offset below which every transaction is decided.
    pub last_stable_offset: i64,
    /// The first offset of the log.
    pub log_start_offset: i64,
    /// The diverging epoch and its end offset (KIP-595), from version 12. It is the leader's largest epoch that is not
    /// above the follower's last fetched epoch.
    pub diverging: Option<(i32, i64)>,
    /// (node id, epoch) of the leader, if the client had the wrong one, from version 12.
    pub current_leader: Option<(i32, i32)>,
    /// The replica that the consumer should read from instead (KIP-392), from version 11.
    pub preferred_read_replica: Option<i32>,
    /// The aborted transactions within the records, for a read-committed fetch; `None` for any other.
    pub aborted: Option<Vec<AbortedTransaction>>,
    /// The records, in the pieces that the log returned.
    pub records: Vec<Bytes>,
    /// The two offsets in [`CLEANING_TAG`], from version 12.
    pub cleaning: Option<(i64, i64)>,
}

/// A transaction that a read-committed consumer must skip.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct AbortedTransaction {
    /// The producer.
    pub producer_id: i64,
    /// Its first offset.
    pub first_offset: i64,
}

/// The address of a node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeEndpoint {
    /// The node.
    pub node_id: i32,
    /// Its host name.
    pub host: String,
    /// Its port.
    pub port: i32,
    /// Its rack, if any.
    pub rack: Option<String>,
}

/// Encodes a fetch response as pieces to write one after another; the first begins with the length prefix. Fails if the
/// version is not served, or a name or the frame is too long.
///
/// The caller may send some of the records itself. Then `gaps` has, for each partition with records, the number of
/// further bytes that the caller sends after them. Each gap that is not 0 appears as an empty piece.
pub fn encode_fetch(
    version: i16,
    correlation_id: i32,
    lamport: Option<u64>,
    reply: &FetchReply,
    gaps: &[usize],
) -> Result<Vec<Bytes>, WireError> {
    if !served(ApiKey::Fetch, version) {
        return Err(encode_error(ApiKey::Fetch, version, "this version is not served".into()));
    }
    let out = response_header(ApiKey::Fetch, version, correlation_id, lamport);
    let mut writer = Writer { version, flexible: version >= 12, out, cuts: Vec::new(), gaps };
    writer.reply(reply)?;
    rope(std::mem::take(&mut writer.out), &writer.cuts, gaps).ok_or_else(|| writer.too_long())
}

/// Like [`encode_fetch`] for ShareFetch. `records` has the records of each partition of the body, in order.
pub fn encode_share_fetch(
    version: i16,
    correlation_id: i32,
    body: &ShareFetchResponse,
    records: &[Vec<Bytes>],
) -> Result<Vec<Bytes>, WireError> {
    let failed = |why| encode_error(ApiKey::ShareFetch, version, why);
    let mut out = Output::new(version, true, response_header(ApiKey::ShareFetch, version, correlation_id, None));
    out.records = records.iter();
    body.put(&mut out).map_err(failed)?;
    rope(out.bytes, &out.cuts, &[]).ok_or_else(|| failed("too long for a frame".into()))
}

/// Puts records at their positions in the rest of a frame, and writes its length. `None` if it is too long.
fn rope(mut out: Vec<u8>, cuts: &[(usize, &[Bytes])], gaps: &[usize]) -> Option<Vec<Bytes>> {
    let records: usize =
        cuts.iter().flat_map(|(_, records)| *records).map(Bytes::len).chain(gaps.iter().copied()).sum();
    *out.first_chunk_mut()? = i32::try_from(out.len() - 4 + records).ok()?.to_be_bytes();
    let head = Bytes::from(out);
    let mut rope = Vec::with_capacity(1 + cuts.iter().map(|(_, r)| r.len() + 1).sum::<usize>());
    let mut from = 0;
    for (nth, (at, records)) in cuts.iter().enumerate() {
        rope.push(head.slice(from..*at));
        rope.extend(records.iter().filter(|r| !r.is_empty()).cloned());
        rope.extend(gaps.get(nth).filter(|gap| **gap > 0).map(|_| Bytes::new()));
        from = *at;
    }
    rope.push(head.slice(from..));
    Some(rope)
}

struct Writer<'a> {
    version: i16,
    flexible: bool,
    /// Everything but the records.
    out: Vec<u8>,
    /// Positions in `out`, and the records that belong there.
    cuts: Vec<(usize, &'a [Bytes])>,
    gaps: &'a [usize],
}

impl<'a> Writer<'a> {
    fn reply(&mut self, reply: &'a FetchReply) -> Result<(), WireError> {
        self.i32(reply.throttle_ms);
        if self.version >= 7 {
            self.i16(reply.error_code);
            self.i32(reply.session_id);
        }
        self.count(reply.topics.len())?;
        for topic in &reply.topics {
            if self.version <= 12 {
                self.string(&topic.name)?;
            } else {
                self.out.extend_from_slice(&topic.id.to_be_bytes());
            }
            self.count(topic.partitions.len())?;
            for partition in &topic.partitions {
                self.partition(partition)?;
            }
            self.no_tags();
        }
        if self.version >= 16 && !reply.node_endpoints.is_empty() {
            self.out.push(1);
            self.endpoints(&reply.node_endpoints)
        } else {
            self.no_tags();
            Ok(())
        }
    }

    fn partition(&mut self, partition: &'a FetchPartition) -> Result<(), WireError> {
        self.i32(partition.index);
        self.i16(partition.error_code);
        self.i64(partition.high_watermark);
        self.i64(partition.last_stable_offset);
        if self.version >= 5 {
            self.i64(partition.log_start_offset);
        }
        match &partition.aborted {
            None if self.flexible => self.out.push(0),
            None => self.i32(-1),
            Some(aborted) => {
                self.count(aborted.len())?;
                for transaction in aborted {
                    self.i64(transaction.producer_id);
                    self.i64(transaction.first_offset);
                    self.no_tags();
                }
            }
        }
        if self.version >= 11 {
            self.i32(partition.preferred_read_replica.unwrap_or(-1));
        }
        let size: usize = partition.records.iter().map(Bytes::len).sum();
        self.count(size + self.gaps.get(self.cuts.len()).filter(|_| size > 0).unwrap_or(&0))?;
        if size > 0 {
            self.cuts.push((self.out.len(), &partition.records));
        }
        if self.flexible {
            self.partition_tags(partition);
        }
        Ok(())
    }

    fn partition_tags(&mut self, partition: &FetchPartition) {
        // Like every Kafka encoder, leave out tagged fields with their default value.
        let diverging = partition.diverging.filter(|d| *d != (-1, -1));
        let leader = partition.current_leader.filter(|l| *l != (-1, -1));
        self.out
            .push(u8::from(diverging.is_some()) + u8::from(leader.is_some()) + u8::from(partition.cleaning.is_some()));
        if let Some((epoch, end_offset)) = diverging {
            self.out.extend_from_slice(&[0, 13]);
            self.i32(epoch);
            self.i64(end_offset);
            self.no_tags();
        }
        if let Some((id, epoch)) = leader {
            self.out.extend_from_slice(&[1, 9]);
            self.i32(id);
            self.i32(epoch);
            self.no_tags();
        }
        if let Some((bound, committed)) = partition.cleaning {
            put_u32(&mut self.out, CLEANING_TAG.unsigned_abs());
            self.out.push(16);
            self.i64(bound);
            self.i64(committed);
        }
    }

    /// Tag 0 of the body. Its size comes before it, so it is first written to a separate buffer.
    fn endpoints(&mut self, endpoints: &[NodeEndpoint]) -> Result<(), WireError> {
        let outer = std::mem::take(&mut self.out);
        self.count(endpoints.len())?;
        for endpoint in endpoints {
            self.i32(endpoint.node_id);
            self.string(&endpoint.host)?;
            self.i32(endpoint.port);
            match &endpoint.rack {
                None => self.out.push(0),
                Some(rack) => self.string(rack)?,
            }
            self.no_tags();
        }
        let inner = std::mem::replace(&mut self.out, outer);
        self.out.push(0);
        put_u32(&mut self.out, inner.len() as u32);
        self.out.extend_from_slice(&inner);
        Ok(())
    }

    fn i16(&mut self, value: i16) {
        self.out.extend_from_slice(&value.to_be_bytes());
    }

    fn i32(&mut self, value: i32) {
        self.out.extend_from_slice(&value.to_be_bytes());
    }

    fn i64(&mut self, value: i64) {
        self.out.extend_from_slice(&value.to_be_bytes());
    }

    /// The length of an array or of bytes.
    fn count(&mut self, count: usize) -> Result<(), WireError> {
        let count = i32::try_from(count).ok().filter(|c| *c < i32::MAX).ok_or_else(|| self.too_long())?;
        if self.flexible {
            put_u32(&mut self.out, count as u32 + 1);
        } else {
            self.i32(count);
        }
        Ok(())
    }

    fn string(&mut self, text: &str) -> Result<(), WireError> {
        let size = i16::try_from(text.len()).map_err(|_| self.too_long())?;
        if self.flexible {
            put_u32(&mut self.out, size as u32 + 1);
        } else {
            self.i16(size);
        }
        self.out.extend_from_slice(text.as_bytes());
        Ok(())
    }

    fn no_tags(&mut self) {
        if self.flexible {
            self.out.push(0);
        }
    }

    fn too_long(&self) -> WireError {
        encode_error(ApiKey::Fetch, self.version, "a name, a count or the frame is too long".into())
    }
}
