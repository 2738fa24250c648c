//! Successful results have no error message: null, not an empty string. aiokafka and Kafka's own tools check it.

use bellwether_wire::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use bellwether_wire::messages::create_partitions_request::CreatePartitionsTopic;
use bellwether_wire::messages::create_topics_request::CreatableTopic;
use bellwether_wire::messages::elect_leaders_request::TopicPartitions;
use bellwether_wire::messages::{
    AlterPartitionReassignmentsRequest, CreatePartitionsRequest, CreateTopicsRequest, DeleteTopicsRequest,
    ElectLeadersRequest, ListPartitionReassignmentsRequest,
};
use bellwether_wire::{ResponseError, ResponseKind};

use crate::common::{Client, config, name, start};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn successful_results_have_no_message() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for version in 2..=7 {
        let topic = CreatableTopic::default().with_name(name(&format!("t{version}"))).with_num_partitions(1);
        let request = CreateTopicsRequest::default().with_topics(vec![topic.with_replication_factor(1)]);
        let ResponseKind::CreateTopics(created) = client.call(version, request).await else { panic!() };
        assert_eq!((created.topics[0].error_code, &created.topics[0].error_message), (0, &None), "{version}");
    }
    let topic = CreatePartitionsTopic::default().with_name(name("t2")).with_count(2).with_assignments(None);
    let request = CreatePartitionsRequest::default().with_topics(vec![topic]);
    let ResponseKind::CreatePartitions(grown) = client.call(3, request).await else { panic!() };
    assert_eq!((grown.results[0].error_code, &grown.results[0].error_message), (0, &None));

    let partition = ReassignablePartition::default().with_replicas(Some(vec![1.into()]));
    let topic = ReassignableTopic::default().with_name(name("t2")).with_partitions(vec![partition]);
    let request = AlterPartitionReassignmentsRequest::default().with_topics(vec![topic]);
    let ResponseKind::AlterPartitionReassignments(moved) = client.call(0, request).await else { panic!() };
    let partition = &moved.responses[0].partitions[0];
    assert_eq!((moved.error_code, &moved.error_message), (0, &None));
    assert_eq!((partition.error_code, &partition.error_message), (0, &None));

    let request = ListPartitionReassignmentsRequest::default().with_topics(None);
    let ResponseKind::ListPartitionReassignments(listed) = client.call(0, request).await else { panic!() };
    assert_eq!((listed.error_code, &listed.error_message), (0, &None));

    // Errors have a message.
    let topic = TopicPartitions::default().with_topic(name("t2")).with_partitions(vec![0]);
    let request = ElectLeadersRequest::default().with_topic_partitions(Some(vec![topic]));
    let ResponseKind::ElectLeaders(elected) = client.call(2, request).await else { panic!() };
    let partition = &elected.replica_election_results[0].partition_result[0];
    assert_eq!(partition.error_code, ResponseError::ElectionNotNeeded.code());
    assert!(partition.error_message.as_ref().is_some_and(|message| !message.is_empty()));

    let request = DeleteTopicsRequest::default().with_topic_names(vec![name("t2")]);
    let ResponseKind::DeleteTopics(deleted) = client.call(5, request).await else { panic!() };
    assert_eq!((deleted.responses[0].error_code, &deleted.responses[0].error_message), (0, &None));
    cluster.shutdown().await;
}
