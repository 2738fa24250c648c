//! A Kafka client that sends exactly the requests that a test writes.

use std::io::Write;

use bellwether_client::ClientSecurity;
use bellwether_client::raw::{RawConnection, framed};
use bellwether_wire::messages::fetch_request::{FetchPartition, FetchTopic};
use bellwether_wire::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use bellwether_wire::messages::metadata_request::MetadataRequestTopic;
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{FetchRequest, ListOffsetsRequest, MetadataRequest, ProduceRequest, TopicName};
use bellwether_wire::tree::{Exchange, RequestTree, ResponseTree, Struct};
use bellwether_wire::{RequestKind, Uuid, batch, decode_response, encode_request};

use super::TIMEOUT;

pub struct Client {
    pub stream: RawConnection,
    sent: i32,
}

impl Client {
    /// Connects to the first of these addresses, with the client id "app".
    pub fn connect(bootstrap: &str) -> Client {
        Client::secured(bootstrap, &ClientSecurity::default()).unwrap()
    }

    pub fn secured(bootstrap: &str, security: &ClientSecurity) -> std::io::Result<Client> {
        let stream = RawConnection::secured(bootstrap.split(',').next().unwrap(), security, TIMEOUT)?;
        Ok(Client { stream, sent: 0 })
    }

    pub fn send(&mut self, version: i16, request: impl Into<RequestKind>) -> Exchange {
        let request = request.into();
        self.sent += 1;
        let frame = encode_request(request.api_key(), version, self.sent, Some("app"), None, &request).unwrap();
        // A closed connection shows when the response is read.
        let _ = self.stream.write_all(&frame);
        RequestTree::read(&frame.slice(4..)).unwrap().exchange
    }

    /// The next response, which must be the one to this request.
    pub fn receive(&mut self, exchange: Exchange) -> Struct {
        let frame = self.stream.read_frame().unwrap().expect("the connection was closed");
        decode_response(exchange.api, exchange.version, frame.clone()).unwrap();
        ResponseTree::read(exchange, &[framed(&frame)]).unwrap().body
    }

    pub fn call(&mut self, version: i16, request: impl Into<RequestKind>) -> Struct {
        let exchange = self.send(version, request);
        self.receive(exchange)
    }

    /// Whether the connection ends without another response.
    pub fn is_closed(&mut self) -> bool {
        self.stream.read_frame().unwrap().is_none()
    }

    /// Whether the connection is open, and nothing has arrived so far.
    pub fn is_silent(&self) -> bool {
        self.stream.is_silent().unwrap()
    }

    pub fn topic_id(&mut self, topic: &str) -> Uuid {
        self.call(12, metadata(&[topic])).structs("topics").next().unwrap().id("topic_id").unwrap()
    }

    /// The end offset of a partition of the topic "t".
    pub fn end(&mut self, partition: i32) -> i64 {
        let partition = ListOffsetsPartition::default().with_partition_index(partition).with_timestamp(-1);
        let topic = ListOffsetsTopic::default().with_name(name("t")).with_partitions(vec![partition]);
        let response =
            self.call(7, ListOffsetsRequest::default().with_replica_id((-1).into()).with_topics(vec![topic]));
        by_partition(&response, "offset")[0].1
    }
}

/// The index and this field of each partition in a response, sorted.
pub fn by_partition(response: &Struct, field: &str) -> Vec<(i64, i64)> {
    let topics = response.structs("responses").chain(response.structs("topics"));
    let partitions = topics.flat_map(|topic| topic.structs("partitions").chain(topic.structs("partition_responses")));
    let row = |one: &Struct| (one.int("index").or(one.int("partition_index")).unwrap(), one.int(field).unwrap());
    let mut rows: Vec<_> = partitions.map(row).collect();
    rows.sort_unstable();
    rows
}

pub fn name(topic: &str) -> TopicName {
    TopicName(topic.to_owned().into())
}

pub fn metadata(topics: &[&str]) -> MetadataRequest {
    let topics = topics.iter().map(|topic| MetadataRequestTopic::default().with_name(Some(name(topic))));
    MetadataRequest::default().with_topics(Some(topics.collect()))
}

/// One record for each of these partitions of the topic "t".
pub fn produce(partitions: &[i32]) -> ProduceRequest {
    let records = batch::build(&[(None, Some("value".into()), -1)], -1, -1, -1);
    let partition =
        |index: &i32| PartitionProduceData::default().with_index(*index).with_records(Some(records.clone()));
    let topic = TopicProduceData::default()
        .with_name(name("t"))
        .with_partition_data(partitions.iter().map(partition).collect());
    ProduceRequest::default().with_acks(-1).with_timeout_ms(60_000).with_topic_data(vec![topic])
}

/// Reads these partitions of the topic "t" from their start.
pub fn fetch(id: Uuid, partitions: &[i32]) -> FetchRequest {
    let partition = |index: &i32| FetchPartition::default().with_partition(*index).with_partition_max_bytes(1 << 20);
    let topic = FetchTopic::default().with_topic(name("t")).with_topic_id(id);
    FetchRequest::default().with_topics(vec![topic.with_partitions(partitions.iter().map(partition).collect())])
}
