//! After which errors Kafka's clients send a request again. Each client has its own list for each request.
//!
//! A broken connection counts as `NetworkException`, and is always retried.

use bellwether_wire::ApiKey;
use bellwether_wire::ResponseError::{self, *};

use crate::{ClientError, KafkaError as _};

/// The errors of a coordinator that has moved, or is not ready.
const OF_COORDINATOR: [ResponseError; 3] = [NotCoordinator, CoordinatorNotAvailable, CoordinatorLoadInProgress];

/// Whether the admin client retries a request of this API.
pub fn admin_retries(api: ApiKey, error: ResponseError) -> bool {
    let is_of_coordinator = OF_COORDINATOR.contains(&error);
    error == NetworkException
        || match api {
            ApiKey::ListOffsets => error.is_retriable() && error != UnknownTopicOrPartition,
            ApiKey::OffsetCommit => is_of_coordinator || error == RebalanceInProgress,
            ApiKey::OffsetFetch => is_of_coordinator || error == UnstableOffsetCommit,
            ApiKey::ConsumerGroupDescribe
            | ApiKey::DeleteGroups
            | ApiKey::DescribeGroups
            | ApiKey::ListGroups
            | ApiKey::OffsetDelete => is_of_coordinator,
            ApiKey::UnregisterBroker => [NotController, RequestTimedOut].contains(&error),
            _ => error == NotController,
        }
}

/// Whether a producer or consumer goes on after this error of a topic in the metadata.
pub(super) fn waits_for_topic(error: ResponseError) -> bool {
    ![InvalidTopicException, TopicAuthorizationFailed].contains(&error)
}

/// Whether a consumer fetches a partition again (`FetchCollector`).
pub(super) fn fetches_again(error: ResponseError) -> bool {
    let of_leader = [NotLeaderOrFollower, ReplicaNotAvailable, KafkaStorageError, OffsetNotAvailable];
    let of_metadata =
        [FencedLeaderEpoch, UnknownLeaderEpoch, UnknownTopicOrPartition, UnknownTopicId, InconsistentTopicId];
    of_leader.contains(&error) || of_metadata.contains(&error) || error == UnknownServerError
}

/// Whether a consumer repeats a commit. The offsets of a deleted topic must not hold up a rebalance (KAFKA-13310).
pub(super) fn commits_again(error: ResponseError) -> bool {
    OF_COORDINATOR.contains(&error) || [NetworkException, RequestTimedOut].contains(&error)
}

/// Whether a producer or consumer goes on after a request for metadata, positions or its group has failed.
pub(super) fn goes_on(failure: &ClientError) -> bool {
    let ClientError::Broker { what, error } = failure else {
        return failure.kafka_error().is_some_and(|error| error.is_retriable());
    };
    match what.split(' ').next().unwrap_or_default() {
        "Metadata" => waits_for_topic(*error),
        "ListOffsets" => *error != TopicAuthorizationFailed,
        // This is the error of a whole response, or one that `fetches_again` has let pass.
        "Fetch" => true,
        "Heartbeat" => *error != FencedInstanceId,
        "JoinGroup" | "SyncGroup" | "ConsumerGroupHeartbeat" => OF_COORDINATOR.contains(error),
        _ => error.is_retriable(),
    }
}
