//! `--kafka-version`, compared with the responses of those releases of Apache Kafka.

use std::collections::BTreeMap;

use bellwether_client::raw::RawConnection;
use bellwether_wire::messages::update_features_request::FeatureUpdateKey;
use bellwether_wire::messages::{
    ApiVersionsRequest, ConsumerGroupHeartbeatRequest, FetchRequest, FindCoordinatorRequest, MetadataRequest,
    ShareFetchRequest, UpdateFeaturesRequest,
};
use bellwether_wire::{ApiKey, RequestKind, ResponseError, ResponseKind, StrBytes, encode_request};
use tempfile::tempdir;

use super::containers::until;
use super::{Broker, refusal};
use crate::support::{PROCESS_TIMEOUT, bellwether, stop};

const RECORDED: [(&str, &str); 6] = [
    ("3.9.1", include_str!("releases/3.9.1.txt")),
    ("4.0", include_str!("releases/4.0.1.txt")),
    ("4.1", include_str!("releases/4.1.2.txt")),
    ("4.2", include_str!("releases/4.2.1.txt")),
    ("4.3", include_str!("releases/4.3.1.txt")),
    ("4.4.0", include_str!("releases/4.4.0.txt")),
];

/// Ranges of versions or feature levels, by names such as `api 3`, `supported group.version` or `finalized
/// group.version`.
type Offer = BTreeMap<String, (i16, i16)>;

fn recorded(text: &str) -> Offer {
    let row = |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        (words[..2].join(" "), (words[2].parse().unwrap(), words.last().unwrap().parse().unwrap()))
    };
    text.lines().filter(|line| !line.starts_with('#')).map(row).collect()
}

fn start(args: &[&str]) -> Broker {
    Broker::start(&[&["--listen", "127.0.0.1:0"], args].concat())
}

impl Broker {
    pub(super) fn offer(&self) -> Offer {
        let mut request = ApiVersionsRequest::default();
        (request.client_software_name, request.client_software_version) = ("test".into(), "1".into());
        let ResponseKind::ApiVersions(response) = self.ask(4, request) else { panic!() };
        let apis = response.api_keys.iter().map(|a| (format!("api {}", a.api_key), (a.min_version, a.max_version)));
        let supported = response.supported_features.iter();
        let supported = supported.map(|f| (format!("supported {}", f.name), (f.min_version, f.max_version)));
        let finalized = response.finalized_features.iter();
        let finalized =
            finalized.map(|f| (format!("finalized {}", f.name), (f.min_version_level, f.max_version_level)));
        apis.chain(supported).chain(finalized).collect()
    }

    fn serves(&self, version: i16, request: impl Into<RequestKind>) -> bool {
        let mut connection = RawConnection::connect(self.address(), PROCESS_TIMEOUT).unwrap();
        connection.call(version, request).unwrap().is_some()
    }

    /// The error message of an upgrade, or nothing if it succeeds.
    fn upgrade(&self, feature: &'static str, level: i16) -> String {
        let update = FeatureUpdateKey::default().with_feature(feature.into()).with_max_version_level(level);
        let request = UpdateFeaturesRequest::default().with_feature_updates(vec![update.with_upgrade_type(1)]);
        let ResponseKind::UpdateFeatures(response) = self.ask(1, request) else { panic!() };
        response.error_message.unwrap_or_default().to_string()
    }
}

#[test]
fn a_release_offers_what_both_we_and_that_kafka_have() {
    let ours = start(&[]).offer();
    for (release, text) in RECORDED {
        let shared = |(name, (least, most)): (String, (i16, i16))| {
            let own = ours.get(&name)?;
            let most = most.min(own.1);
            Some((name, (least.max(own.0).min(most), most)))
        };
        let expected: Offer = recorded(text).into_iter().filter_map(shared).collect();
        assert_eq!(start(&["--kafka-version", release]).offer(), expected, "{release}");
    }
}

#[test]
fn a_version_that_is_too_new_closes_the_connection() {
    for (release, metadata, fetch) in [("3.9", false, false), ("4.0", true, false), ("4.1", true, true)] {
        let broker = start(&["--kafka-version", release]);
        assert!(broker.serves(12, MetadataRequest::default()) && broker.serves(17, FetchRequest::default()));
        assert_eq!(broker.serves(13, MetadataRequest::default()), metadata, "{release}");
        assert_eq!(broker.serves(18, FetchRequest::default()), fetch, "{release}");
    }
}

#[test]
fn a_client_that_is_newer_than_the_release_is_told_which_api_versions_to_send() {
    let broker = start(&["--kafka-version", "4.3"]);
    let mut connection = RawConnection::connect(broker.address(), PROCESS_TIMEOUT).unwrap();
    let request = encode_request(ApiKey::ApiVersions, 5, 7, None, None, &ApiVersionsRequest::default().into());
    connection.write_frame(&request.unwrap()[4..]).unwrap();
    // UNSUPPORTED_VERSION, and one API: 18, from version 0 to 4.
    assert_eq!(connection.read_frame().unwrap().unwrap()[4..], [0, 35, 0, 0, 0, 1, 0, 18, 0, 0, 0, 4]);
}

#[test]
fn a_groups_first_member_gets_the_epoch_that_it_would_in_the_release() {
    for (release, epoch) in [("4.2", 1), ("4.3", 2)] {
        let broker = start(&["--kafka-version", release]);
        let mut join = ConsumerGroupHeartbeatRequest::default().with_group_id(StrBytes::from("g").into());
        (join.rebalance_timeout_ms, join.topic_partitions) = (60_000, Some(Vec::new()));
        join.member_id = "m".into();
        join.subscribed_topic_names = Some(vec![StrBytes::from("t").into()]);
        let joined = || {
            broker.ask(0, FindCoordinatorRequest::default().with_key("g".into()));
            let ResponseKind::ConsumerGroupHeartbeat(response) = broker.ask(0, join.clone()) else { panic!() };
            response
        };
        until("the member joins", || joined().error_code == 0);
        assert_eq!(joined().member_epoch, epoch, "{release}");
    }
}

#[test]
fn a_feature_that_is_too_new_cannot_be_switched_on() {
    let broker = start(&["--kafka-version", "3.9"]);
    assert!(broker.upgrade("transaction.version", 2).ends_with("Local controller 1 does not support this feature."));
    assert!(broker.upgrade("metadata.version", 25).ends_with("only supports versions 7-21"));
    assert_eq!(broker.upgrade("metadata.version", 21), "");
    let elr = "eligible.leader.replicas.version=1";
    assert!(refusal(&["--kafka-version", "3.9", "-c", elr]).contains("this needs Kafka 4.0"));
    let offer = start(&["--kafka-version", "4.0", "-c", elr]).offer();
    assert_eq!(offer["finalized eligible.leader.replicas.version"], (1, 1));
}

#[test]
fn other_releases_are_refused() {
    for release in ["3.8", "4.10", "4", "3.9.", "3.9.x", "latest"] {
        let output = refusal(&["--kafka-version", release]);
        assert!(output.contains(&format!("'{release}' is not one of 3.9, 4.0, 4.1, 4.2, 4.3, 4.4")), "{output}");
    }
}

#[test]
fn a_cluster_keeps_its_feature_levels_when_the_release_changes() {
    let heartbeat = || ConsumerGroupHeartbeatRequest::default().with_group_id(StrBytes::from("g").into());
    let is_off = |broker: &Broker| {
        let ResponseKind::ConsumerGroupHeartbeat(response) = broker.ask(0, heartbeat()) else { panic!() };
        let is_hidden = !broker.offer().contains_key("finalized transaction.version");
        assert_eq!(response.error_code == ResponseError::UnsupportedVersion.code(), is_hidden);
        is_hidden
    };
    for (releases, off) in [(["3.9", "4.1", "3.9"], [true, true, true]), (["4.1", "3.9", "4.1"], [false, true, false])]
    {
        let dir = tempdir().unwrap();
        let found = releases.map(|release| {
            let broker = start(&["--kafka-version", release, "--data-dir", dir.path().to_str().unwrap()]);
            let found = is_off(&broker);
            stop(broker.0);
            found
        });
        assert_eq!(found, off, "{releases:?}");
    }
}

/// Followers and the control address use API versions that the broker refuses to clients.
#[test]
fn nodes_of_an_old_release_replicate_and_serve_the_control_address() {
    let broker = start(&["--kafka-version=3.9", "--nodes=3", "--control=127.0.0.1:0", "--verify", "--topic=t:1:3"]);
    let fault = |words: &[&str]| {
        let done = bellwether([&["fault", "--control", broker.0.control().unwrap()], words].concat());
        assert!(done.status.success(), "{words:?}: {done:?}");
        String::from_utf8(done.stdout).unwrap()
    };
    fault(&["produce", "--topic", "t", "replicated"]);
    assert!(fault(&["records", "--topic", "t"]).contains("replicated"));
    fault(&["verdict"]);
}

#[test]
fn share_groups_have_a_switch_in_kafka_4_1() {
    for (enable, error) in [("false", ResponseError::UnsupportedVersion), ("true", ResponseError::InvalidRequest)] {
        let broker = start(&["--kafka-version", "4.1", "-c", &format!("group.share.enable={enable}")]);
        let ResponseKind::ShareFetch(response) = broker.ask(1, ShareFetchRequest::default().with_group_id(None)) else {
            panic!()
        };
        assert_eq!(response.error_code, error.code(), "{enable}");
    }
}
