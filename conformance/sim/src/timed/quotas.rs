//! A timed scenario for client quotas (KIP-13, KIP-219, KIP-599). Rates are measured over 11 windows of a second.

use std::time::Duration;

use bellwether_client::{Acks, Client, ClientConfig, LATEST, ResponseError, host_and_port};
use bellwether_env::net::TcpStream;
use bellwether_env::time;
use bellwether_wire::batch;
use bellwether_wire::messages::alter_client_quotas_request::{EntityData, EntryData, OpData};
use bellwether_wire::messages::create_partitions_request::CreatePartitionsTopic;
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::produce_request::{PartitionProduceData, TopicProduceData};
use bellwether_wire::messages::{
    AlterClientQuotasRequest, CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest, ProduceRequest,
    TopicName,
};
use tokio::io::AsyncReadExt as _;

use super::{TIMEOUT, TOPIC, TimedScenario};
use crate::expect::{Checked, call, expect, now_ms, promptly, takes, within};

/// An entity type and a name. Without a name, it means the default for that type.
type Entity = (&'static str, Option<&'static str>);

impl TimedScenario<'_> {
    pub(super) async fn enforce_quotas(&mut self) -> Checked {
        self.set_quota(("client-id", Some("limited")), "producer_byte_rate", 1_000.0).await?;
        self.set_quota(("client-id", None), "producer_byte_rate", 2_000.0).await?;
        // A new client has ten seconds of credit, and each client id has its own default quota.
        for (id, delay) in [("limited", 15_000), ("other", 2_500), ("third", 2_500)] {
            let client = self.client_named(id).await?;
            within(format_args!("the delay of '{id}'"), produce(&client, 25_000).await?, delay..=delay + 200)?;
            let muted = delay as u128;
            takes("the throttled client's next request", muted - 20..=muted + 220, produce(&client, 1)).await?;
        }
        let (client, began) = (self.client_named("limited").await?, time::now());
        for _ in 0..60 {
            produce(&client, 870).await?;
        }
        within("the time in s for 60 kB at 1 kB a second", began.elapsed().as_secs(), 44..=56)?;

        self.set_quota(("client-id", Some("limited")), "consumer_byte_rate", 10_000.0).await?;
        self.set_quota(("client-id", None), "producer_byte_rate", 1e9).await?;
        promptly("a write without a limit", self.write(TOPIC, Acks::All, 25_000)).await?;
        let (began, mut served, last) = (time::now(), 0, self.client.list_offset(TOPIC, 0, LATEST).await? - 1);
        // A fetch above the quota gets an empty response, which does not count as served.
        while served < 16 && began.elapsed() < TIMEOUT {
            served += self.fetch(&client, TOPIC, last, 0).await?.iter().count();
        }
        within("the time in s for 400 kB at 10 kB a second", began.elapsed().as_secs(), 30..=45)?;
        self.limit_mutations(&self.client_named("limited").await?).await?;
        self.limit_connections().await
    }

    /// An address has credit for ten connections. Each further connection is held for at most a second, and then closed
    /// (KIP-612).
    async fn limit_connections(&self) -> Checked {
        self.set_quota(("ip", None), "connection_creation_rate", 1.0).await?;
        let mut streams = Vec::new();
        for _ in 0..13 {
            streams.push(TcpStream::connect(host_and_port(&self.cluster.bootstrap()[0])?).await?.into_split());
        }
        time::sleep(Duration::from_millis(1_100)).await;
        let mut closed = 0;
        for (stream, _) in &mut streams {
            closed += usize::from(time::timeout(Duration::from_millis(1), stream.read_u8()).await.is_ok());
        }
        expect("the number of closed connections", closed, 3)
    }

    /// The token bucket holds 11 partition mutations, and gains one a second. Requests are refused while its balance is
    /// negative.
    async fn limit_mutations(&self, client: &Client) -> Checked {
        self.set_quota(("client-id", Some("limited")), "controller_mutation_rate", 1.0).await?;
        let name = |name: &'static str| TopicName(name.into());
        let create = async |topic, partitions| {
            let topic = CreatableTopic::default().with_name(name(topic)).with_num_partitions(partitions);
            let request = CreateTopicsRequest::default().with_topics(vec![topic.with_replication_factor(1)]);
            let response = call!(client, 1, CreateTopics, request);
            Checked::Ok((response.topics.first().map(|topic| topic.error_code), response.throttle_time_ms))
        };
        let expect_debt = async |what: &str, seconds: i32| {
            let (error, delay) = create("refused", 1).await?;
            expect(format_args!("the error after {what}"), error, Some(ResponseError::ThrottlingQuotaExceeded.code()))?;
            within(format_args!("the delay after {what}"), delay, seconds * 1_000 - 200..=seconds * 1_000)?;
            time::sleep(Duration::from_secs(30)).await;
            Checked::Ok(())
        };
        expect("the response to a first topic", create("first", 5).await?, (Some(0), 0))?;
        expect("the response to a second topic", create("second", 8).await?, (Some(0), 0))?;
        expect_debt("new topics", 2).await?;
        let grown = CreatePartitionsTopic::default().with_name(name("first")).with_count(19).with_assignments(None);
        client.call_broker(1, CreatePartitionsRequest::default().with_topics(vec![grown])).await?;
        expect_debt("new partitions", 3).await?;
        client.call_broker(1, DeleteTopicsRequest::default().with_topic_names(vec![name("first")])).await?;
        expect_debt("a deletion", 8).await
    }

    pub(super) async fn set_quota(&self, (kind, id): Entity, quota: &'static str, value: f64) -> Checked {
        let entity = EntityData::default().with_entity_type(kind.into()).with_entity_name(id.map(Into::into));
        let change = OpData::default().with_key(quota.into()).with_value(value);
        let entry = EntryData::default().with_entity(vec![entity]).with_ops(vec![change]);
        self.client.call_broker(1, AlterClientQuotasRequest::default().with_entries(vec![entry])).await?;
        time::sleep(Duration::from_millis(100)).await;
        Ok(())
    }

    /// A client that waits long for each response.
    pub(super) async fn client_named(&self, id: &str) -> Checked<Client> {
        let config = ClientConfig { client_id: id.to_owned(), request_timeout: TIMEOUT, ..ClientConfig::default() };
        let client = Client::connect(&self.cluster.bootstrap(), config).await?;
        client.refresh(&[TOPIC]).await?;
        Ok(client)
    }
}

/// Writes a record, and returns the throttle time in ms.
async fn produce(client: &Client, bytes: usize) -> Checked<i32> {
    let records = batch::build(&[(None, Some(vec![0; bytes].into()), now_ms())], -1, -1, -1);
    let id = client.metadata().topics.get(TOPIC).map(|topic| topic.id).unwrap_or_default();
    let topic = TopicProduceData::default().with_name(TopicName(TOPIC.into())).with_topic_id(id);
    let topic = topic.with_partition_data(vec![PartitionProduceData::default().with_records(Some(records))]);
    Ok(call!(client, 1, Produce, ProduceRequest::default().with_acks(1).with_topic_data(vec![topic])).throttle_time_ms)
}
