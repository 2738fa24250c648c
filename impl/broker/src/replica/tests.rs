//! Tests of replicas, on a broker whose background tasks do not run.

use bellwether_core::IncomingFetch;
use bellwether_wire::batch;

use super::*;
use crate::clock::clients_ms;
use crate::config::Config;
use crate::testing::{TestBroker, one_batch};

fn fetch_at(broker: &TestBroker, follower: NodeId, fetch_offset: i64) -> FollowerFetch {
    let last_fetched_epoch = if fetch_offset == 0 { -1 } else { 0 };
    let broker_epoch = broker.epoch_of(follower);
    let fetch = IncomingFetch {
        token: 0,
        follower,
        leader_epoch: 0,
        fetch_offset,
        last_fetched_epoch,
        broker_epoch,
        log_start: 0,
    };
    FollowerFetch { fetch, high_watermark: 0, report: None, max_bytes: 1 << 20 }
}

#[tokio::test(flavor = "multi_thread")]
async fn acks_all_waits_for_the_followers() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1, 2]);
    let (replica, call) = (broker.replica(tp), Arc::new(ProduceCall::default()));
    assert!(
        replica
            .produce(0, 1, one_batch("a"), BatchSender::default(), &call, 0)
            .is_some_and(|placed| placed.unwrap().base_offset == 0)
    );
    assert!(replica.produce(0, -1, one_batch("b"), BatchSender::default(), &call, 1).is_none());
    let (throttle, watch) = (&broker.parts.api.replicas.throttles.leader, Arc::default());
    for offset in [0, 1] {
        assert_eq!(replica.receive(0, &fetch_at(&broker, 2, offset), throttle, &watch).unwrap().due, Due::Now);
        assert!(!call.is_complete(), "the follower asks for offset {offset}");
    }
    assert_eq!(replica.receive(0, &fetch_at(&broker, 2, 2), throttle, &watch).unwrap().due, Due::NextResponse);
    assert!(matches!(call.take(1), Some(Ok(Placed { base_offset: 1, .. }))));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_waiting_follower_is_caught_up_while_the_last_request_of_its_session_waits() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1, 2]);
    let (replica, watch) = (broker.replica(tp), Arc::new(Watch::default()));
    let throttle = &broker.parts.api.replicas.throttles.leader;
    assert_eq!(replica.receive(0, &fetch_at(&broker, 2, 0), throttle, &watch).unwrap().due, Due::NotYet);
    let write = |now| {
        assert!(replica.produce(now, 1, one_batch("a"), BatchSender::default(), &Arc::default(), 0).unwrap().is_ok())
    };
    let shrinks = |now| {
        replica.tick(now, 1_000);
        replica.ask(-1, true, |partition, _| Ok(partition.alter_in_flight())).unwrap()
    };
    watch.requested_at(60_000, 500);
    write(60_100);
    assert_eq!(watch.take_changed(), [tp]);
    assert!(!shrinks(61_100));
    // Requests do not keep a follower in the ISR while its fetch is behind the end of the log.
    watch.requested_at(61_100, 500);
    write(61_100);
    assert!(shrinks(61_101));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_write_makes_the_checkpoints_due_and_periodic_checks_do_not() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1]);
    let replica = broker.replica(tp);
    let is_due = || replica.outbox.touched.swap(false, Ordering::SeqCst);
    assert!(is_due());
    assert_eq!((replica.checkpoint().high_watermark, replica.dirtiness()), (0, None));
    replica.clean(0, true);
    assert!(!replica.flush_is_due(0) && !is_due());
    assert!(replica.produce(0, 1, one_batch("a"), BatchSender::default(), &Arc::default(), 0).unwrap().is_ok());
    assert!(is_due());
}

#[tokio::test(flavor = "multi_thread")]
async fn records_without_timestamps_age_from_the_first_retention_check() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1]);
    let replica = broker.replica(tp);
    let bytes = batch::build(&[(None, Some("a".into()), -1)], -1, -1, -1);
    let undated = Batch { header: batch::parse_header(&bytes).unwrap(), bytes };
    assert!(replica.produce(0, 1, undated, BatchSender::default(), &Arc::default(), 0).unwrap().is_ok());
    let log_start_after = |days: i64| {
        replica.clean(clients_ms() + days * 86_400_000, false);
        replica.ask(-1, true, |partition, _| Ok(partition.log_start())).unwrap()
    };
    assert_eq!([0, 6, 8].map(log_start_after), [0, 0, 1]);
}

#[tokio::test(flavor = "multi_thread")]
async fn only_a_leader_whose_follower_is_behind_gets_ticks() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1, 2]);
    broker.create("followed", &[2, 1]);
    let (replica, watch) = (broker.replica(tp), Arc::new(Watch::default()));
    let replicas = broker.parts.api.replicas.clone();
    let ticked = || {
        let due = replica.outbox.take_ticking();
        due.iter().for_each(|replica| replica.tick(0, 1_000));
        due.iter().map(|replica| replica.tp).collect::<Vec<_>>()
    };
    for end in [0, 1] {
        assert_eq!([ticked(), ticked()], [[tp], [tp]]);
        replica.receive(0, &fetch_at(&broker, 2, end), &replicas.throttles.leader, &watch).unwrap();
        assert_eq!([ticked(), ticked()], [vec![tp], vec![]]);
        assert!(replica.produce(0, 1, one_batch("a"), BatchSender::default(), &Arc::default(), 0).unwrap().is_ok());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_waiting_fetch_is_answered_once_its_follower_may_join_the_isr() {
    let mut broker = TestBroker::new(Config::default());
    let tp = broker.create("t", &[1, 2]);
    broker.fence(2);
    let (replica, watch, asked) = (broker.replica(tp), Arc::new(Watch::default()), fetch_at(&broker, 2, 0));
    let replicas = broker.parts.api.replicas.clone();
    assert_eq!(replica.receive(0, &asked, &replicas.throttles.leader, &watch).unwrap().due, Due::NotYet);
    broker.unfence(2);
    assert_eq!(watch.take_changed(), [tp]);
    assert_eq!(replica.review(0, &asked, &replicas.throttles.leader), Due::NextResponse);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_new_log_does_not_inherit_the_checkpoints_of_a_deleted_one() {
    let dir = tempfile::tempdir().unwrap();
    let mut broker = TestBroker::new(Config { log_dir: Some(dir.path().to_path_buf()), ..Config::default() });
    let listed =
        || std::fs::read_to_string(dir.path().join("replication-offset-checkpoint")).unwrap().contains("t 0 1");
    let tp = broker.create("t", &[1]);
    assert!(
        broker.replica(tp).produce(0, 1, one_batch("a"), BatchSender::default(), &Arc::default(), 0).unwrap().is_ok()
    );
    broker.parts.api.replicas.write_checkpoint();
    broker.delete(tp);
    broker.create("other", &[1]);
    assert!(listed(), "neither step needs the checkpoints to be written");
    broker.create("t", &[1]);
    assert!(!listed());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_start_lowers_checkpoints_that_lie_beyond_the_recovered_log() {
    for name in ["replication-offset-checkpoint", "recovery-point-offset-checkpoint"] {
        let dir = tempfile::tempdir().unwrap();
        let config = || Config { log_dir: Some(dir.path().to_path_buf()), ..Config::default() };
        let mut broker = TestBroker::new(config());
        let tp = broker.create("t", &[1, 2]);
        std::fs::write(dir.path().join(name), "0\n1\nt 0 7\n").unwrap();
        broker.restart_after(config(), tp, &[]);
        assert_eq!(std::fs::read_to_string(dir.path().join(name)).unwrap(), "0\n1\nt 0 0\n");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_log_takes_its_replica_offline_and_is_reported_to_the_controller() {
    let dir = tempfile::tempdir().unwrap();
    // Each batch starts a segment, which needs the folder.
    let config = Config { log_dir: Some(dir.path().to_path_buf()), segment_bytes: 100, ..Config::default() };
    let mut broker = TestBroker::new(config);
    let tp = broker.create("t", &[1]);
    let (replica, call) = (broker.replica(tp), Arc::new(ProduceCall::default()));
    assert!(matches!(replica.produce(0, 1, one_batch("a"), BatchSender::default(), &call, 0), Some(Ok(_))));
    std::fs::remove_dir_all(dir.path().join("t-0")).unwrap();
    for acks in [1, -1] {
        let refused = replica.produce(0, acks, one_batch("b"), BatchSender::default(), &call, 0);
        assert!(matches!(refused, Some(Err(ResponseError::KafkaStorageError))));
    }
    let mut told = Vec::new();
    while let Ok(outgoing) = broker.parts.inboxes.replication.try_recv() {
        told.push(matches!(outgoing, Outgoing::Failed(failed) if failed == tp));
    }
    assert_eq!(told, [false, false, true], "two requests to stop fetching, then the failure");
}

#[tokio::test(flavor = "multi_thread")]
async fn only_internal_topics_announce_leadership_changes() {
    let mut broker = TestBroker::new(Config::default());
    broker.create("t", &[1]);
    let inbox = &mut broker.parts.inboxes.leadership;
    assert!(inbox.try_recv().is_err());
    let tp = broker.create(OFFSETS_TOPIC, &[1]);
    let announced = broker.parts.inboxes.leadership.try_recv().unwrap();
    assert_eq!((announced.tp, announced.leading()), (tp, Some(0)));
    while broker.parts.inboxes.leadership.try_recv().is_ok() {}
    broker.delete(tp);
    assert_eq!(broker.parts.inboxes.leadership.try_recv().unwrap().leading(), None);
    assert!(broker.parts.api.replicas.get(tp).is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restart_keeps_the_log_of_the_current_reassignment_and_no_older_one() {
    let dir = tempfile::tempdir().unwrap();
    let config = || Config { log_dir: Some(dir.path().to_path_buf()), ..Config::default() };
    let mut broker = TestBroker::new(config());
    let tp = broker.create("t", &[2, 1]);
    let witness = dir.path().join("t-0").join("witness");
    let mut keeps_log = |targets: &[&[NodeId]]| {
        bellwether_env::fs::write(&witness, "").unwrap();
        broker.restart_after(config(), tp, targets);
        bellwether_env::fs::exists(&witness).unwrap()
    };
    assert!(keeps_log(&[]));
    assert!(!keeps_log(&[&[2], &[2, 1]]));
    assert!(keeps_log(&[]), "it is still being added");
    assert!(keeps_log(&[&[2, 1, 3]]), "another reassignment wants it too");
    assert!(!keeps_log(&[&[2], &[2, 1], &[2, 3], &[2, 1]]), "it is not in `adding`, but was removed");
}
