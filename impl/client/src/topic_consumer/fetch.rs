//! One fetch from one broker, for all partitions that it leads.

use std::collections::BTreeMap;

use bellwether_wire::ApiKey;
use bellwether_wire::messages::fetch_response::PartitionData;

use super::FetchConfig;
use crate::admin::outcome;
use crate::request::{self, Addressed, TopicPartition};
use crate::{Client, ClientError, Position};

/// The first version of Fetch in which the leader compares epochs.
const VALIDATING: i16 = 12;

/// Where to read each partition, and its leader epoch.
pub(super) type Wanted = BTreeMap<TopicPartition, (Position, i32)>;

/// What a broker has returned for a partition, and the position that was asked for.
pub(super) type Part = (TopicPartition, Position, PartitionData);

pub(super) async fn fetch(
    client: &Client,
    config: FetchConfig,
    address: &str,
    wanted: Wanted,
) -> Result<Vec<Part>, ClientError> {
    let validates = client.offers(address, ApiKey::Fetch, VALIDATING).await?;
    let rows = Vec::from_iter(wanted.iter().map(|(partition, &(position, leader_epoch))| {
        // Only a later leader can have another log.
        let from = if validates && position.epoch < leader_epoch { position } else { Position::at(position.offset) };
        (Addressed { leader_epoch, ..Addressed::new(&partition.topic, partition.index) }, from)
    }));
    let request = request::fetch(&rows, config.partition_bytes, config.read_committed)
        .with_max_wait_ms(config.max_wait.as_millis().try_into().unwrap_or(i32::MAX))
        .with_min_bytes(config.min_bytes)
        .with_max_bytes(config.max_bytes);
    let response = client.send(address, request, config.max_wait).await?;
    outcome("Fetch", Some(response.error_code))?;
    let mut parts = Vec::new();
    for topic in response.responses {
        for data in topic.partitions {
            let partition = TopicPartition::new(&topic.topic, data.partition_index);
            parts.extend(wanted.get(&partition).map(|(position, _)| (partition, *position, data)));
        }
    }
    Ok(parts)
}
