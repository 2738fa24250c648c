//! What `model/deviations.md` claims about the controller where the model is simpler.

use bellwether_trace::ErrorCode;

use super::*;

/// A leader that gets STALE_BROKER_EPOCH keeps its proposal until the partition epoch changes. If that never happened,
/// its high watermark could wait for ever. deviation[model.no-retry-alter-partition]
#[test]
fn whatever_ends_a_leaders_broker_epoch_also_ends_its_partition_epoch() {
    let endings: [fn(&mut Fixture); 4] = [
        |fixture| _ = fixture.restart(1, 2, true),
        |fixture| _ = fixture.restart(1, 2, false),
        |fixture| _ = fixture.controller.unregister(1).unwrap(),
        |fixture| {
            // The controller has not yet noticed that the session is over.
            fixture.now += 2 * TIMEOUT;
            fixture.register(1, 2).unwrap();
        },
    ];
    for (nth, end_broker_epoch) in endings.into_iter().enumerate() {
        for fixture_with in [Fixture::with_topic, Fixture::without_elr] {
            for fenced in [&[][..], &[2], &[2, 3]] {
                let mut fixture = fixture_with(Rules::all(), &[("min.insync.replicas", "2")]);
                fenced.iter().for_each(|broker| _ = fixture.fence(*broker));
                let request = fixture.alter(&[1]);
                end_broker_epoch(&mut fixture);
                assert_eq!(fixture.controller.alter_partition(request.clone()).reply, Err(ErrorCode::StaleBrokerEpoch));
                assert!(fixture.state().partition_epoch > request.partition_epoch, "ending {nth}, fenced {fenced:?}");
            }
        }
    }
}

/// deviation[model.no-assignment-order]
#[test]
fn the_order_of_the_replicas_decides_who_leads_but_not_who_may() {
    const ORDERS: [[NodeId; 3]; 6] = [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]];
    for replicas in ORDERS {
        for [first, second, last] in ORDERS {
            let mut fixture = Fixture::with_brokers(Rules::all(), 3);
            let configs = vec![("min.insync.replicas".to_owned(), Some("2".to_owned()))];
            let orders = CreateTopic { assignments: vec![(0, replicas.to_vec())], configs, ..topic("orders") };
            let _ = fixture.run(|c, _| c.create_topics(vec![orders], false));

            let _ = fixture.fence(first);
            assert_eq!(fixture.state().leader, replicas.into_iter().find(|broker| *broker != first));
            let _ = fixture.fence(second);
            assert_eq!(fixture.state().leader, Some(last));
            let _ = fixture.fence(last);
            // The first broker left while the others could still commit records.
            fixture.heartbeat(first).unwrap();
            assert_eq!(fixture.state().leader, None, "replicas {replicas:?}");
            fixture.heartbeat(second).unwrap();
            assert_eq!(fixture.state().leader, Some(second), "replicas {replicas:?}");
        }
    }
}
