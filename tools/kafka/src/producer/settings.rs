//! Makes a producer from the properties of Kafka's, and gives its errors Java's names.

use bellwether_client::topic_producer::{Partitioner, SendError, TopicProducer, TopicProducerConfig, Unsent};
use bellwether_client::{Acks, ProducerConfig};
use bellwether_wire::ResponseError;
use bellwether_wire::compression::Codec;

use crate::admin::Admin;
use crate::failure::{CONFIG, Exception, Outcome, throw, warn};
use crate::properties::Properties;

const ROUND_ROBIN: &str = "org.apache.kafka.clients.producer.RoundRobinPartitioner";
/// Kafka's default for `max.in.flight.requests.per.connection`.
const IN_FLIGHT: usize = 5;

pub async fn producer(servers: &str, topic: &str, properties: &Properties) -> Outcome<TopicProducer> {
    properties.refuse(&["interceptor.classes", "transactional.id"])?;
    let partitioner = if properties.get("partitioner.class") == Some(ROUND_ROBIN) {
        Partitioner::RoundRobin
    } else {
        properties.refuse(&["partitioner.class"])?;
        if properties.flag("partitioner.ignore.keys", false)? { Partitioner::Sticky } else { Partitioner::ByKey }
    };
    let acks = properties.choice("acks", "-1", &["all", "-1", "0", "1"])?;
    let acks = [Acks::All, Acks::All, Acks::Zero, Acks::One][acks];
    let codec =
        Codec::ALL[properties.choice("compression.type", "none", &["none", "gzip", "snappy", "lz4", "zstd"])?];
    let (retries, wants_idempotence) = (properties.number("retries", 0)?, properties.flag("enable.idempotence", true)?);
    if wants_idempotence && properties.get("enable.idempotence").is_some() {
        if retries == 0 {
            return throw(CONFIG, "Must set retries to non-zero when using the idempotent producer.");
        } else if acks != Acks::All {
            let why = "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee \
                idempotence.";
            return throw(CONFIG, why);
        }
    }
    let connection = properties.client("")?;
    let config = TopicProducerConfig {
        producer: ProducerConfig {
            acks,
            idempotent: wants_idempotence && retries > 0 && acks == Acks::All,
            in_flight: IN_FLIGHT,
            request_timeout: connection.request_timeout,
            delivery_timeout: properties.duration("delivery.timeout.ms", 120_000)?,
            retry_backoff: connection.backoff,
            repeat_every: 0,
        },
        retries: retries.unsigned_abs(),
        batch_size: properties.number("batch.size", 0)? as usize,
        max_request_size: properties.number("max.request.size", 1 << 20)? as usize,
        buffer_memory: properties.number("buffer.memory", 32 << 20)? as usize,
        max_block: properties.duration("max.block.ms", 0)?,
        max_age: properties.duration("metadata.max.age.ms", 0)?,
        codec,
        partitioner,
        warn,
    };
    let admin = Admin::new(servers, properties, ("console-producer", "Failed to construct kafka producer")).await?;
    Ok(TopicProducer::new(&admin.client, topic, config))
}

/// What Kafka's producer would report for these records.
pub fn exception(unsent: &Unsent, topic: &str, config: &TopicProducerConfig) -> Exception {
    let timeout = |message| Exception::new("TimeoutException", message);
    match &unsent.error {
        SendError::Client(error, None) => Exception::from(error.clone()).about_topic(topic),
        SendError::Client(error, Some(message)) => Exception::from(error.clone()).saying(message).about_topic(topic),
        SendError::NoMetadata => {
            timeout(format!("Topic {topic} not present in metadata after {} ms.", config.max_block.as_millis()))
        }
        SendError::TooLarge(size) => Exception::of(ResponseError::MessageTooLarge).saying(format!(
            "The message is {size} bytes when serialized which is larger than {}, which is the value of the \
             max.request.size configuration.",
            config.max_request_size
        )),
        SendError::Expired(partition) => timeout(format!(
            "Expiring {} record(s) for {topic}-{partition}:{} ms has passed since batch creation",
            unsent.records.len(),
            config.producer.delivery_timeout.as_millis()
        )),
    }
}
