//! Translates between the quorum's messages and Kafka's requests and responses.

mod requests;
mod responses;

use std::time::Duration;

use bellwether_trace::TopicPartition;
use bellwether_wire::messages::TopicName;
use bellwether_wire::{StrBytes, Uuid};

use crate::config::Config;
use crate::replica::METADATA_NAME;
pub(crate) use requests::{decode_request, encode_request};
pub(crate) use responses::{decode_response, encode_change, encode_fetched, encode_refusal, encode_response};

/// The id of `__cluster_metadata`, as in Kafka (Uuid.METADATA_TOPIC_ID).
const TOPIC_ID: Uuid = Uuid::from_u128(TopicPartition::METADATA.topic.0);
/// The longest that a fetch waits for records (`KafkaRaftClient.MAX_FETCH_WAIT_MS`).
const MAX_WAIT: Duration = Duration::from_millis(500);

/// What a node adds to its requests.
pub(crate) struct Sender {
    /// The sender's cluster id, once it is known.
    pub(crate) cluster: Option<StrBytes>,
    /// The name of the controllers' listener.
    listener: StrBytes,
    /// How long a fetch may wait for records. deviation[broker.metadata-fetch-wait]
    wait: Duration,
    /// How long the sender waits for a response.
    pub(crate) timeout: Duration,
}

impl Sender {
    pub(crate) fn new(config: &Config, cluster: Option<String>) -> Sender {
        let timeout = config.duration("controller.quorum.request.timeout.ms");
        Sender {
            cluster: cluster.map(StrBytes::from),
            listener: config.controller_listener().map_or(StrBytes::from_static_str("CONTROLLER"), StrBytes::from),
            wait: MAX_WAIT.min(timeout.min(config.duration("controller.quorum.fetch.timeout.ms")) / 3),
            timeout,
        }
    }

    /// The sender for a broker. Its fetches may wait longer than a controller's, since no election depends on them.
    pub(crate) fn of_broker(config: &Config, cluster: Option<String>) -> Sender {
        let sender = Sender::new(config, cluster);
        Sender { wait: MAX_WAIT.min(sender.timeout * 3 / 4), ..sender }
    }
}

fn topic_name() -> TopicName {
    StrBytes::from_static_str(METADATA_NAME).into()
}

/// The only element of a list.
fn only<T>(list: &[T]) -> Option<&T> {
    list.first().filter(|_| list.len() == 1)
}
