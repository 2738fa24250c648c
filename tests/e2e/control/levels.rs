//! An injected error appears at the level of the response where Kafka puts it. This holds for every API and version,
//! inside a broker and in a proxy.

use std::collections::BTreeSet;

use bellwether_wire::ResponseError::{self, *};
use bellwether_wire::messages::add_partitions_to_txn_request::AddPartitionsToTxnTopic;
use bellwether_wire::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use bellwether_wire::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};
use bellwether_wire::messages::share_acknowledge_request::AcknowledgeTopic;
use bellwether_wire::messages::share_fetch_request::FetchTopic;
use bellwether_wire::messages::{AddPartitionsToTxnRequest, GroupId, OffsetCommitRequest, OffsetFetchRequest};
use bellwether_wire::messages::{ShareAcknowledgeRequest, ShareFetchRequest};
use bellwether_wire::sample::{self, SampleRng};
use bellwether_wire::tree::{self, RequestTree, Role};
use bellwether_wire::{ApiKey, RequestKind, SUPPORTED, decode_request, decode_response, encode_request, served};
use bytes::Bytes;
use serde_json::json;

use super::client::{Client, by_partition, fetch, metadata, name};
use super::requests::both;

const TOP: &str = "";
const PARTITIONS: &str = "topics.partitions";

/// Errors that are tried on every API: one of a coordinator, and one of a partition.
const COMMON: [ResponseError; 2] = [NotCoordinator, UnknownTopicOrPartition];

/// Errors that are tried on one API.
fn special(api: ApiKey) -> &'static [ResponseError] {
    match api {
        ApiKey::Fetch => &[FetchSessionIdNotFound, InvalidFetchSessionEpoch, FetchSessionTopicIdError],
        ApiKey::Metadata => &[RebootstrapRequired, LeaderNotAvailable, ListenerNotFound, ReplicaNotAvailable],
        ApiKey::OffsetFetch => &[UnstableOffsetCommit, TopicAuthorizationFailed, GroupAuthorizationFailed],
        ApiKey::OffsetDelete => &[GroupSubscribedToTopic, TopicAuthorizationFailed, NonEmptyGroup],
        ApiKey::LeaveGroup => &[UnknownMemberId, FencedInstanceId],
        ApiKey::AddPartitionsToTxn | ApiKey::DescribeLogDirs => &[ClusterAuthorizationFailed],
        ApiKey::ElectLeaders => &[ElectionNotNeeded, PreferredLeaderNotAvailable, EligibleLeadersNotAvailable],
        ApiKey::AlterPartitionReassignments => {
            &[NoReassignmentInProgress, InvalidReplicaAssignment, InvalidReplicationFactor]
        }
        ApiKey::ShareFetch | ApiKey::ShareAcknowledge => &[ShareSessionNotFound, InvalidShareSessionEpoch],
        ApiKey::DescribeQuorum => &[NotLeaderOrFollower],
        ApiKey::DescribeUserScramCredentials => &[ResourceNotFound, DuplicateResource],
        _ => &[],
    }
}

/// The lists whose elements have the error in Kafka's response.
fn in_kafka(api: ApiKey, version: i16, error: ResponseError) -> &'static [&'static str] {
    use ApiKey::*;
    let is_common = COMMON.contains(&error);
    let of_partition = !matches!(error, NotCoordinator | GroupAuthorizationFailed | NonEmptyGroup);
    match (api, version) {
        (Produce, _) => &["responses.partition_responses"],
        (Fetch, 7..) if !is_common => &[TOP],
        (Fetch, _) => &["responses.partitions"],
        (Metadata, 13..) if error == RebootstrapRequired => &[TOP, "topics"],
        (Metadata, _) if !is_common && error != RebootstrapRequired => &[PARTITIONS],
        (Metadata | DescribeTopicPartitions | CreateTopics, _) => &["topics"],
        (OffsetFetch, 8..) if of_partition => &["groups.topics.partitions"],
        (OffsetFetch, 8..) | (DescribeGroups | ConsumerGroupDescribe | ShareGroupDescribe, _) => &["groups"],
        (ShareFetch | ShareAcknowledge, _) if is_common => &["responses.partitions"],
        (DescribeShareGroupOffsets, _) if of_partition => &["groups.topics.partitions"],
        (DescribeShareGroupOffsets, _) => &["groups"],
        (AlterShareGroupOffsets, _) if of_partition => &["responses.partitions"],
        (DeleteShareGroupOffsets, _) if of_partition => &["responses"],
        (InitializeShareGroupState | ReadShareGroupState | WriteShareGroupState, _) => &["results.partitions"],
        (DeleteShareGroupState | ReadShareGroupStateSummary, _) => &["results.partitions"],
        (OffsetFetch, 1) => &[PARTITIONS],
        (OffsetFetch | OffsetDelete | DescribeQuorum, _) if of_partition => &[PARTITIONS],
        (ListOffsets | OffsetCommit | TxnOffsetCommit | OffsetForLeaderEpoch, _) => &[PARTITIONS],
        (DeleteRecords | DescribeProducers, _) => &[PARTITIONS],
        (LeaveGroup, 3..) if !is_common => &["members"],
        (FindCoordinator, 4..) => &["coordinators"],
        (AddPartitionsToTxn, ..4) => &["results_by_topic_v3_and_below.results_by_partition"],
        (AddPartitionsToTxn, _) if is_common => &["results_by_transaction.topic_results.results_by_partition"],
        (WriteTxnMarkers, _) => &["markers.topics.partitions"],
        (DescribeTransactions, _) => &["transaction_states"],
        (ElectLeaders, 1..) if !of_partition => &[TOP, "replica_election_results.partition_result"],
        (ElectLeaders, _) => &["replica_election_results.partition_result"],
        (AlterPartitionReassignments, _) if of_partition => &["responses.partitions"],
        (AlterPartitionReassignments, _) => &[TOP, "responses.partitions"],
        (AlterReplicaLogDirs, _) => &["results.partitions"],
        // These versions report it by listing no directory.
        (DescribeLogDirs, ..3) if !is_common => &[],
        (DescribeLogDirs, _) if is_common => &["results"],
        (DescribeUserScramCredentials, _) if is_common => &[TOP, "results"],
        (DescribeUserScramCredentials | AlterUserScramCredentials, _) => &["results"],
        (DeleteGroups | CreatePartitions | DescribeConfigs | CreateAcls, _) => &["results"],
        (DeleteTopics | AlterConfigs | IncrementalAlterConfigs, _) => &["responses"],
        (DeleteAcls, _) => &["filter_results"],
        (AlterClientQuotas, _) => &["entries"],
        _ => &[TOP],
    }
}

/// Builds a request in which no list is empty. If the request reaches the broker despite the injected error, it must be
/// valid.
fn request(api: ApiKey, version: i16, client: &mut Client) -> Bytes {
    let written: RequestKind = match api {
        ApiKey::Fetch => fetch(client.topic_id("t"), &[0, 1]).into(),
        ApiKey::Metadata => metadata(&["t"]).into(),
        ApiKey::ShareFetch => opening(client).into(),
        ApiKey::ShareAcknowledge => {
            let topic = AcknowledgeTopic::default().with_topic_id(client.topic_id("t"));
            ShareAcknowledgeRequest::default()
                .with_group_id(opening(client).group_id)
                .with_member_id(Some("m".into()))
                .with_share_session_epoch(1)
                .with_topics(vec![topic.with_partitions(vec![Default::default()])])
                .into()
        }
        _ => {
            let frames = (0..100_000).map(|seed| sample::request(api, version, &mut SampleRng::new(seed)).unwrap());
            return frames.map(Bytes::from).find(is_full).unwrap_or_else(|| panic!("no sample of {api:?} {version}"));
        }
    };
    encode_request(api, version, 1, None, None, &written).unwrap().slice(4..)
}

/// A ShareFetch that opens a session.
fn opening(client: &mut Client) -> ShareFetchRequest {
    let topic = FetchTopic::default().with_topic_id(client.topic_id("t")).with_partitions(vec![Default::default()]);
    let request = ShareFetchRequest::default().with_group_id(Some(GroupId("workers".into())));
    request.with_member_id(Some("m".into())).with_topics(vec![topic])
}

fn is_full(frame: &Bytes) -> bool {
    let request = RequestTree::read(frame).unwrap();
    let (api, body) = (request.exchange.api, &request.body);
    let names_enough = |part: &tree::Part| match api {
        ApiKey::FindCoordinator => part.text(Role::Group).is_some(),
        // With a second topic, the broker would return its own error for the group, which hides all other errors.
        ApiKey::OffsetFetch if part.text(Role::Topic) != request.parts()[0].text(Role::Topic) => false,
        _ if tree::can_name(api, Role::Partition) => part.partition().is_some(),
        ApiKey::DescribeConfigs | ApiKey::AlterConfigs | ApiKey::IncrementalAlterConfigs => {
            *part != tree::Part::default()
        }
        _ if tree::can_name(api, Role::Topic) => part.text(Role::Topic).is_some_and(|name| !name.is_empty()),
        ApiKey::DescribeTransactions => part.text(Role::TransactionalId).is_some(),
        _ => !tree::can_name(api, Role::Group) || part.text(Role::Group).is_some(),
    };
    let list = match (api, request.exchange.version) {
        (ApiKey::LeaveGroup, 3..) => Some("members"),
        (ApiKey::DescribeUserScramCredentials, _) => Some("users"),
        (ApiKey::AlterUserScramCredentials, _) => Some("deletions"),
        (ApiKey::CreateAcls, _) => Some("creations"),
        (ApiKey::DeleteAcls, _) => Some("filters"),
        (ApiKey::AlterClientQuotas, _) => Some("entries"),
        _ => None,
    };
    let has_list = list.is_none_or(|list| body.structs(list).next().is_some());
    has_list
        && request.expects_response()
        && request.parts().iter().all(names_enough)
        && decode_request(frame.clone()).is_ok()
}

/// The lists whose elements have this error, read from the indented form of the decoded response.
fn places(response: &str, code: i16) -> BTreeSet<String> {
    let (mut lists, mut places) = (Vec::<(usize, &str)>::new(), BTreeSet::new());
    for line in response.lines() {
        let depth = line.len() - line.trim_start().len();
        lists.retain(|(outer, _)| *outer < depth);
        if let Some(list) = line.trim_start().strip_suffix(": [") {
            lists.push((depth, list));
        } else if line.ends_with(&format!("error_code: {code},")) {
            places.insert(lists.iter().map(|(_, list)| *list).collect::<Vec<_>>().join("."));
        }
    }
    places
}

#[test]
fn the_error_decides_its_level_in_every_api_and_version_whatever_chose_the_request() {
    both(|kafka, mut client, _| {
        let mut wrong = Vec::new();
        let all = SUPPORTED.iter().flat_map(|range| (range.min..=range.max).map(|version| (range.key, version)));
        for (api, version) in all.filter(|(api, version)| served(*api, *version)) {
            let frame = request(api, version, &mut client);
            let part = RequestTree::read(&frame).unwrap().parts().remove(0);
            let fields = [("topic", Role::Topic), ("group", Role::Group), ("transactional_id", Role::TransactionalId)];
            let named = fields.map(|(field, role)| Some((field, part.text(role).filter(|name| !name.is_empty())?)));
            let selectors: Vec<_> = std::iter::once(None).chain(named.into_iter().flatten().map(Some)).collect();
            for (error, selector) in
                COMMON.iter().chain(special(api)).flat_map(|e| selectors.iter().map(move |s| (e, s)))
            {
                if api == ApiKey::ShareAcknowledge {
                    let opening = opening(&mut client);
                    client.call(1, opening);
                }
                let mut fault = json!({"kind": "error", "api": format!("{api:?}"), "error": error.code(), "times": 1});
                selector.iter().for_each(|(field, name)| fault[*field] = json!(name));
                let fault = kafka.fault(fault);
                client.stream.write_frame(&frame).unwrap();
                let response =
                    client.stream.read_frame().unwrap().unwrap_or_else(|| panic!("closed: {fault} {version}"));
                let (.., response) = decode_response(api, version, response).unwrap();
                let (found, expected) =
                    (places(&format!("{response:#?}"), error.code()), in_kafka(api, version, *error));
                if !found.iter().eq(expected) || kafka.clear(&fault)["struck"] != 1 {
                    wrong.push(format!("version {version}, {fault}: in {found:?}, not in {expected:?}"));
                    kafka.clear(&fault);
                }
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    });
}

fn commit(group: &'static str) -> OffsetCommitRequest {
    let partitions = [0, 1].map(|index| OffsetCommitRequestPartition::default().with_partition_index(index));
    let topic = OffsetCommitRequestTopic::default().with_name(name("t")).with_partitions(partitions.into());
    OffsetCommitRequest::default().with_group_id(GroupId(group.into())).with_topics(vec![topic])
}

#[test]
fn an_error_fails_as_much_of_a_request_as_it_does_in_kafka() {
    both(|kafka, mut client, _| {
        kafka.fault(json!({"kind": "move-coordinator", "group": "a", "to": 1}));
        let once = |error: ResponseError| {
            kafka.fault(json!({"kind": "error", "partition": 1, "error": error.code(), "times": 1}));
        };
        for (error, expected) in [(NotCoordinator, [(0, 16), (1, 16)]), (OffsetMetadataTooLarge, [(0, 0), (1, 12)])] {
            once(error);
            assert_eq!(by_partition(&client.call(8, commit("a")), "error_code"), expected);
        }

        let topic = AddPartitionsToTxnTopic::default().with_name(name("t")).with_partitions(vec![0, 1]);
        let add = AddPartitionsToTxnRequest::default().with_v3_and_below_topics(vec![topic]);
        for (error, expected) in [(ConcurrentTransactions, [51, 51]), (TopicAuthorizationFailed, [55, 29])] {
            once(error);
            let response = client.call(3, add.clone());
            let results =
                response.structs("results_by_topic_v3_and_below").flat_map(|t| t.structs("results_by_partition"));
            assert_eq!(results.flat_map(|p| p.int("partition_error_code")).collect::<Vec<_>>(), expected);
        }

        // Fetches offsets, and returns the error code of the group and those of its partitions.
        let mut offsets = |topics: Option<Vec<OffsetFetchRequestTopics>>| {
            let group = OffsetFetchRequestGroup::default().with_group_id(GroupId("a".into())).with_topics(topics);
            let response = client.call(8, OffsetFetchRequest::default().with_groups(vec![group]));
            let group = response.structs("groups").next().unwrap();
            (group.int("error_code").unwrap(), by_partition(group, "error_code"))
        };
        let listed = vec![OffsetFetchRequestTopics::default().with_name(name("t")).with_partition_indexes(vec![0, 1])];
        once(NotCoordinator);
        assert_eq!(offsets(Some(listed.clone())), (16, vec![]));
        // The fault is on partition 1, which has no offset. So a request for all offsets has no place for the error.
        once(UnstableOffsetCommit);
        assert_eq!(offsets(None), (0, vec![(0, 0)]));
        assert_eq!(offsets(Some(listed)), (0, vec![(0, 0), (1, 88)]));
        kafka.fault(json!({"kind": "error", "group": "a", "error": "UNSTABLE_OFFSET_COMMIT"}));
        assert_eq!(offsets(None), (0, vec![(0, 88)]));
    });
}

#[test]
fn a_partition_without_a_leader_keeps_its_replicas_and_a_misspelt_topic_gets_no_fault() {
    both(|kafka, mut client, _| {
        let misspelt = kafka.fault(json!({"kind": "error", "topic": "u", "error": "TOPIC_AUTHORIZATION_FAILED"}));
        kafka.fault(json!({"kind": "error", "topic": "t", "error": "LEADER_NOT_AVAILABLE"}));
        for request in [metadata(&["t"]), metadata(&[]).with_topics(None)] {
            let response = client.call(12, request);
            assert_eq!(by_partition(&response, "error_code"), [(0, 5), (1, 5)]);
            assert_eq!(by_partition(&response, "leader_id"), [(0, -1), (1, -1)]);
            let partitions = response.structs("topics").flat_map(|topic| topic.structs("partitions"));
            assert_eq!(partitions.flat_map(|partition| partition.ints("replica_nodes")).collect::<Vec<_>>(), [1, 1]);
        }
        assert_eq!(kafka.clear(&misspelt)["struck"], 0);
    });
}
