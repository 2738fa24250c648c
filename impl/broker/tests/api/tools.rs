//! Requests of common tools to a cluster without an authorizer, SASL or quotas, in every version.

use std::collections::BTreeMap;

use bellwether_wire::messages::alter_client_quotas_request as quota;
use bellwether_wire::messages::alter_replica_log_dirs_request::{AlterReplicaLogDir, AlterReplicaLogDirTopic};
use bellwether_wire::messages::alter_user_scram_credentials_request::ScramCredentialUpsertion;
use bellwether_wire::messages::create_acls_request::AclCreation;
use bellwether_wire::messages::delete_acls_request::DeleteAclsFilter;
use bellwether_wire::messages::describe_quorum_request as quorum;
use bellwether_wire::messages::update_features_request::FeatureUpdateKey;
use bellwether_wire::messages::*;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind, SUPPORTED, StrBytes};

use crate::common::{Client, config, name, start, until};

fn text(s: &str) -> StrBytes {
    StrBytes::from(s.to_owned())
}

/// Extracts the error codes from a response.
type Errors = fn(&ResponseKind) -> Vec<i16>;

macro_rules! errors {
    ($kind:ident, $answer:ident => $errors:expr) => {{
        let errors: Errors = |answer| match answer {
            ResponseKind::$kind($answer) => $errors,
            other => panic!("{other:?}"),
        };
        errors
    }};
}

/// Each request, a function that extracts the errors from its response, and the errors that Kafka returns.
fn questions() -> Vec<(RequestKind, Errors, Vec<ResponseError>)> {
    use ResponseError::*;
    let everything = DescribeAclsRequest::default().with_resource_type_filter(1).with_pattern_type_filter(1);
    let acl = AclCreation::default().with_resource_type(2).with_operation(3).with_permission_type(3);
    let filter = DeleteAclsFilter::default().with_resource_type_filter(1).with_operation(1).with_permission_type(1);
    let folder = AlterReplicaLogDirTopic::default().with_name(name("nowhere")).with_partitions(vec![0]);
    let folder = AlterReplicaLogDir::default().with_path(text("/nowhere")).with_topics(vec![folder]);
    let directory = bellwether_wire::Uuid::from_u128(7);
    let listener = add_raft_voter_request::Listener::default().with_name("CONTROLLER".into());
    let metadata = quorum::TopicData::default().with_topic_name(name("__cluster_metadata"));
    let metadata = metadata.with_partitions(vec![quorum::PartitionData::default()]);
    let feature = FeatureUpdateKey::default().with_feature(text("nonsense")).with_max_version_level(1);
    vec![
        (
            everything.with_operation(1).with_permission_type(1).into(),
            errors!(DescribeAcls, r => vec![r.error_code]),
            vec![SecurityDisabled],
        ),
        (
            CreateAclsRequest::default().with_creations(vec![acl]).into(),
            errors!(CreateAcls, r => r.results.iter().map(|r| r.error_code).collect()),
            vec![SecurityDisabled],
        ),
        (
            DeleteAclsRequest::default().with_filters(vec![filter]).into(),
            errors!(DeleteAcls, r => r.filter_results.iter().map(|r| r.error_code).collect()),
            vec![SecurityDisabled],
        ),
        (
            SaslHandshakeRequest::default().with_mechanism(text("PLAIN")).into(),
            errors!(SaslHandshake, r => vec![r.error_code]),
            vec![IllegalSaslState],
        ),
        (
            SaslAuthenticateRequest::default().into(),
            errors!(SaslAuthenticate, r => vec![r.error_code]),
            vec![IllegalSaslState],
        ),
        (
            CreateDelegationTokenRequest::default().into(),
            errors!(CreateDelegationToken, r => vec![r.error_code]),
            vec![DelegationTokenRequestNotAllowed],
        ),
        (
            RenewDelegationTokenRequest::default().into(),
            errors!(RenewDelegationToken, r => vec![r.error_code]),
            vec![DelegationTokenRequestNotAllowed],
        ),
        (
            ExpireDelegationTokenRequest::default().into(),
            errors!(ExpireDelegationToken, r => vec![r.error_code]),
            vec![DelegationTokenRequestNotAllowed],
        ),
        (
            DescribeDelegationTokenRequest::default().into(),
            errors!(DescribeDelegationToken, r => vec![r.error_code]),
            vec![DelegationTokenRequestNotAllowed],
        ),
        (
            AlterReplicaLogDirsRequest::default().with_dirs(vec![folder]).into(),
            errors!(AlterReplicaLogDirs, r => {
                r.results.iter().flat_map(|t| &t.partitions).map(|p| p.error_code).collect()
            }),
            vec![LogDirNotFound],
        ),
        (
            DescribeUserScramCredentialsRequest::default().with_users(None).into(),
            errors!(DescribeUserScramCredentials, r => r.results.iter().map(|r| r.error_code).collect()),
            vec![],
        ),
        (
            DescribeClientQuotasRequest::default().into(),
            errors!(DescribeClientQuotas, r => {
                assert_eq!(r.entries.as_deref(), Some(&[][..]), "null is an error to the Java client");
                Vec::new()
            }),
            vec![],
        ),
        (
            DescribeQuorumRequest::default().with_topics(vec![metadata]).into(),
            errors!(DescribeQuorum, r => {
                let [topic] = &r.topics[..] else { panic!("{r:?}") };
                assert_eq!((topic.partitions[0].leader_id.0, topic.partitions[0].current_voters.len()), (1, 1));
                Vec::new()
            }),
            vec![],
        ),
        (
            UpdateFeaturesRequest::default().with_feature_updates(vec![feature]).into(),
            errors!(UpdateFeatures, r => vec![r.error_code]),
            vec![InvalidUpdateVersion],
        ),
        (
            UnregisterBrokerRequest::default().with_broker_id(9.into()).into(),
            errors!(UnregisterBroker, r => vec![r.error_code]),
            vec![BrokerIdNotRegistered],
        ),
        (
            ListTransactionsRequest::default().into(),
            errors!(ListTransactions, r => r.transaction_states.iter().map(|_| r.error_code).collect()),
            vec![],
        ),
        (
            DescribeTransactionsRequest::default().with_transactional_ids(vec![TransactionalId(text("t"))]).into(),
            errors!(DescribeTransactions, r => r.transaction_states.iter().map(|t| t.error_code).collect()),
            vec![NotCoordinator],
        ),
        (
            AddRaftVoterRequest::default()
                .with_cluster_id(None)
                .with_voter_id(2)
                .with_voter_directory_id(directory)
                .with_listeners(vec![listener])
                .into(),
            errors!(AddRaftVoter, r => vec![r.error_code]),
            vec![UnsupportedVersion],
        ),
        (
            RemoveRaftVoterRequest::default()
                .with_cluster_id(None)
                .with_voter_id(1)
                .with_voter_directory_id(directory)
                .into(),
            errors!(RemoveRaftVoter, r => vec![r.error_code]),
            vec![UnsupportedVersion],
        ),
    ]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unconfigured_features_return_empty_lists_or_kafkas_error() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for (question, errors, expected) in questions() {
        let key = question.api_key();
        let range = SUPPORTED.iter().find(|range| range.key == key).expect("it is advertised");
        for version in range.min..=range.max {
            let response = client.call(version, question.clone()).await;
            let errors: Vec<_> = errors(&response).into_iter().filter_map(ResponseError::try_from_code).collect();
            assert_eq!(errors, expected, "{key:?} {version}");
        }
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_resource_type_is_listed() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    assert_eq!(client.create("t", 1, 1).await, 0);
    for (version, expected) in [(0, vec![]), (1, vec![(2, "t"), (4, "1"), (8, "1")])] {
        let response = client.call(version, ListConfigResourcesRequest::default()).await;
        let ResponseKind::ListConfigResources(response) = response else { panic!() };
        let listed: BTreeMap<_, _> =
            response.config_resources.iter().map(|r| (r.resource_type, r.resource_name.as_str())).collect();
        assert_eq!(listed, expected.into_iter().collect(), "version {version}");
    }
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn quotas_and_credentials_survive_a_restart() {
    let dir = tempfile::tempdir().unwrap();
    let config = bellwether_broker::Config { log_dir: Some(dir.path().to_owned()), ..config() };
    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let entity = quota::EntityData::default().with_entity_type(text("user")).with_entity_name(Some(text("a")));
    let op = quota::OpData::default().with_key(text("producer_byte_rate")).with_value(1000.0);
    let entry = quota::EntryData::default().with_entity(vec![entity]).with_ops(vec![op]);
    let response = client.call(1, AlterClientQuotasRequest::default().with_entries(vec![entry])).await;
    let ResponseKind::AlterClientQuotas(response) = response else { panic!() };
    assert_eq!(response.entries[0].error_code, 0);
    let credential = ScramCredentialUpsertion::default().with_name(text("a")).with_mechanism(1).with_iterations(4096);
    let credential = credential.with_salted_password(vec![1; 32].into());
    let response = client.call(0, AlterUserScramCredentialsRequest::default().with_upsertions(vec![credential])).await;
    let ResponseKind::AlterUserScramCredentials(response) = response else { panic!() };
    assert_eq!(response.results[0].error_code, 0);
    cluster.shutdown().await;

    let cluster = start(1, &config).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    let value = until("the quota is there", async || {
        let response = client.call(1, DescribeClientQuotasRequest::default()).await;
        let ResponseKind::DescribeClientQuotas(response) = response else { panic!() };
        response.entries?.first().map(|entry| entry.values[0].value)
    });
    assert_eq!(value.await, 1000.0);
    let response = client.call(0, DescribeUserScramCredentialsRequest::default().with_users(None)).await;
    let ResponseKind::DescribeUserScramCredentials(response) = response else { panic!() };
    assert_eq!((response.results.len(), response.results[0].credential_infos[0].iterations), (1, 4096));
    cluster.shutdown().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clients_must_send_a_valid_software_name() {
    let cluster = start(1, &config()).await;
    let client = Client::connect(cluster.nodes()[0].address()).await;
    for (software, is_one) in [("a.b-c", true), ("7", true), ("", false), ("-a", false), ("a b", false), ("a_b", false)]
    {
        let request = ApiVersionsRequest::default().with_client_software_name(text(software));
        for request in [
            request.clone().with_client_software_version(text("1")),
            request.with_client_software_name(text("a")).with_client_software_version(text(software)),
        ] {
            let ResponseKind::ApiVersions(response) = client.call(3, request).await else { panic!() };
            let refused = response.error_code == ResponseError::InvalidRequest.code();
            assert_eq!((refused, response.api_keys.is_empty()), (!is_one, !is_one), "'{software}'");
        }
    }
    cluster.shutdown().await;
}
