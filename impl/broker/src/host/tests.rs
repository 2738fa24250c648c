//! Tests of group coordinators, on a broker without sockets.

use bellwether_core::{Caller, GroupRequest, GroupResponse};
use bellwether_env::random;
use bellwether_wire::messages::HeartbeatRequest;
use bellwether_wire::{Batch, ResponseError, StrBytes, batch};
use bytes::Bytes;

use super::*;
use crate::config::Config;
use crate::replica::OFFSETS_TOPIC;
use crate::testing::TestBroker;

async fn heartbeat(groups: &Groups) -> i16 {
    let request = HeartbeatRequest::default().with_group_id(StrBytes::from_static_str("g").into());
    let caller = Caller { client_id: "c".into(), client_host: "/h".into(), version: 4, fresh: random::uuid() };
    let response = match groups.ask("g", &caller, GroupRequest::Heartbeat(request)) {
        Reply::Now(response) => response,
        Reply::Later(response) => response.await.unwrap(),
    };
    let GroupResponse::Heartbeat(response) = response else { panic!("not a heartbeat response") };
    response.error_code
}

#[tokio::test(flavor = "multi_thread")]
async fn coordinators_start_and_stop_with_the_leadership_of_their_partition() {
    let mut broker = TestBroker::new(Config::default());
    let groups = broker.parts.groups.clone();
    assert_eq!(heartbeat(&groups).await, ResponseError::NotCoordinator.code());
    let tp = broker.create(OFFSETS_TOPIC, &[1]);
    let replica = broker.replica(tp);
    groups.host.update_leadership(&replica);
    // As in Kafka, heartbeats succeed while the coordinator loads its partition.
    while heartbeat(&groups).await == 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(heartbeat(&groups).await, ResponseError::UnknownMemberId.code());
    broker.delete(tp);
    assert_eq!(heartbeat(&groups).await, ResponseError::NotCoordinator.code(), "the replica is no leader");
    groups.host.update_leadership(&replica);
    assert!(groups.host.shards().is_empty());
    broker.parts.api.runtime.shut_down().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_record_that_cannot_be_loaded_is_an_error_but_lost_leadership_is_not() {
    let mut broker = TestBroker::new(Config::default());
    let groups = broker.parts.groups.clone();
    let tp = broker.create(OFFSETS_TOPIC, &[1]);
    let (host, replica) = (&groups.host, broker.replica(tp));
    let epoch = replica.leading().unwrap();
    let shard = || {
        let log = Led { metadata: host.metadata.clone(), replica: replica.clone(), topic: host.topic };
        Shard::new(host.metadata.runtime.clone(), log, epoch, (host.machine)(tp, epoch))
    };
    assert_eq!(shard().load_while_leading().await, Ok(true));
    let bytes = batch::build(&[(Some(Bytes::from_static(&[0])), None, 0)], -1, -1, -1);
    replica.append_own(0, epoch, Batch { header: batch::parse_header(&bytes).unwrap(), bytes }, None, |_| -1).unwrap();
    assert!(shard().load_while_leading().await.is_err());
    broker.delete(tp);
    assert_eq!(shard().load_while_leading().await, Ok(false));
    broker.parts.api.runtime.shut_down().await;
}
