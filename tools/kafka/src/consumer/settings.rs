//! Makes a consumer from the properties of Kafka's, and gives its errors Java's names.

use bellwether_client::topic_consumer::{ConsumeError, FetchConfig, Source, TopicConsumer, TopicConsumerConfig};
use bellwether_client::{Assignor, EARLIEST, LATEST, MemberConfig, Protocol};
use bellwether_java::duration;
use bellwether_wire::ResponseError;

use crate::admin::Admin;
use crate::failure::{Exception, KAFKA, Outcome, unsupported, warn};
use crate::java::{self, join};
use crate::properties::Properties;

/// The package of the consumer's classes.
const PACKAGE: &str = "org.apache.kafka.clients.consumer.";
/// The assignors that the client has, in the order of Kafka's default.
const ASSIGNORS: [(&str, Assignor); 2] =
    [("RangeAssignor", Assignor::Range), ("CooperativeStickyAssignor", Assignor::CooperativeSticky)];

pub async fn consumer(servers: &str, source: Source, properties: &Properties) -> Outcome<TopicConsumer> {
    properties.refuse(&["interceptor.classes", "group.remote.assignor"])?;
    let (assignors, reset) = (assignors(properties)?, reset(properties)?);
    let fetch = FetchConfig {
        read_committed: properties.choice(
            "isolation.level",
            "read_uncommitted",
            &["read_committed", "read_uncommitted"],
        )? == 0,
        max_wait: properties.duration("fetch.max.wait.ms", 500)?,
        min_bytes: properties.number("fetch.min.bytes", 1)?,
        max_bytes: properties.number("fetch.max.bytes", 50 << 20)?,
        partition_bytes: properties.number("max.partition.fetch.bytes", 1 << 20)?,
    };
    let member = member(properties)?;
    let admin = Admin::new(servers, properties, ("console-consumer", "Failed to construct kafka consumer")).await?;
    let backoff = admin.client.config().backoff;
    let commit_interval = properties.duration("auto.commit.interval.ms", 5000)?.max(backoff);
    let config = TopicConsumerConfig {
        creates_topics: properties.flag("allow.auto.create.topics", true)?,
        skips_internal: properties.flag("exclude.internal.topics", true)?,
        max_age: properties.duration("metadata.max.age.ms", 300_000)?.max(backoff),
        commit_interval: properties.flag("enable.auto.commit", true)?.then_some(commit_interval),
        commit_timeout: admin.timeout,
        member,
        assignors,
        reset,
        fetch,
        warn,
    };
    Ok(TopicConsumer::new(&admin.client, source, config))
}

/// The assignors to offer. Those that the client lacks are left out, as long as one remains.
fn assignors(properties: &Properties) -> Outcome<Vec<Assignor>> {
    let Some(classes) = properties.get("partition.assignment.strategy") else {
        return Ok(ASSIGNORS.map(|(_, assignor)| assignor).to_vec());
    };
    let known = |class: &str| ASSIGNORS.iter().find(|(name, _)| class.trim().ends_with(&format!(".{name}")));
    match Vec::from_iter(classes.split(',').filter_map(known).map(|(_, assignor)| *assignor)) {
        none if none.is_empty() => {
            unsupported("a partition.assignment.strategy without RangeAssignor or CooperativeStickyAssignor")
        }
        some => Ok(some),
    }
}

/// `auto.offset.reset`, as a time.
fn reset(properties: &Properties) -> Outcome<Option<i64>> {
    match properties.get("auto.offset.reset").unwrap_or_default() {
        "earliest" => Ok(Some(EARLIEST)),
        "latest" => Ok(Some(LATEST)),
        "none" => Ok(None),
        other => match other.strip_prefix("by_duration:").and_then(duration::millis) {
            Some(duration @ 0..) => Ok(Some((java::now() - duration).max(0))),
            _ => {
                let why = format!(
                    "Invalid value `{other}` for configuration auto.offset.reset. The value must be either 'earliest', \
                     'latest', 'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'."
                );
                properties.invalid("auto.offset.reset", &why)
            }
        },
    }
}

fn member(properties: &Properties) -> Outcome<MemberConfig> {
    let protocol = match properties.get("group.protocol").unwrap_or("classic").to_ascii_lowercase().as_str() {
        "classic" => Protocol::Classic,
        "consumer" => Protocol::Consumer,
        _ => {
            return properties.invalid("group.protocol", "String must be one of (case insensitive): CLASSIC, CONSUMER");
        }
    };
    Ok(MemberConfig {
        group: properties.get("group.id").unwrap_or_default().to_owned(),
        topic: String::new(),
        protocol,
        instance: properties.get("group.instance.id").map(str::to_owned),
        session_timeout: properties.duration("session.timeout.ms", 45_000)?,
        rebalance_timeout: properties.duration("max.poll.interval.ms", 300_000)?,
        heartbeat: properties.duration("heartbeat.interval.ms", 3000)?,
    })
}

/// What Kafka's consumer would throw.
pub fn exception(error: ConsumeError, properties: &Properties) -> Exception {
    match error {
        ConsumeError::Client(error) => match Exception::from(error) {
            error if error.is(ResponseError::GroupAuthorizationFailed) => error
                .saying(format!("Not authorized to access group: {}", properties.get("group.id").unwrap_or_default())),
            error => error,
        },
        ConsumeError::Topic(topic, error) => Exception::of(error).about_topic(&topic),
        ConsumeError::NoOffset(partitions) => Exception::new(
            &format!("{PACKAGE}NoOffsetForPartitionException"),
            format!("Undefined offset with no reset policy for partitions: [{}]", join(partitions, ", ")),
        ),
        ConsumeError::Truncated(partition, offset) => Exception::new(
            &format!("{PACKAGE}LogTruncationException"),
            format!("The log of {partition} was truncated to offset {offset}, and there is no reset policy"),
        ),
        ConsumeError::Corrupt(partition, why) => {
            Exception::new(KAFKA, format!("Record batch for partition {partition} is invalid, cause: {why}"))
        }
    }
}
