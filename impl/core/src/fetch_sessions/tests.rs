//! Valid and invalid uses of fetch sessions.

use bellwether_wire::FetchTopic;
use bytes::Bytes;

use super::*;

fn partition(topic: &str, index: i32, offset: i64) -> SessionPartition {
    let topic = SessionTopic::Name(topic.into());
    SessionPartition { topic, index, leader_epoch: -1, offset, last_fetched_epoch: -1, max_bytes: 10 }
}

fn request(id: i32, epoch: i32, partitions: Vec<SessionPartition>) -> SessionRequest {
    SessionRequest { id, epoch, partitions, ..SessionRequest::default() }
}

/// The response to a fetch: high watermark and records of each partition.
fn reply(fetch: &SessionFetch, found: &[(i64, &str)]) -> FetchReply {
    let place = |(wanted, (high_watermark, records)): (&SessionPartition, &(i64, &str))| FetchTopic {
        partitions: vec![FetchPartition {
            index: wanted.index,
            high_watermark: *high_watermark,
            records: if records.is_empty() { vec![] } else { vec![Bytes::copy_from_slice(records.as_bytes())] },
            ..FetchPartition::default()
        }],
        ..FetchTopic::default()
    };
    FetchReply { topics: fetch.partitions.iter().zip(found).map(place).collect(), ..FetchReply::default() }
}

fn answered(sessions: &mut FetchSessions, fetch: &SessionFetch, found: &[(i64, &str)]) -> (i16, Vec<i32>) {
    let mut reply = reply(fetch, found);
    sessions.respond(fetch, &mut reply);
    (reply.error_code, reply.topics.iter().flat_map(|t| &t.partitions).map(|p| p.index).collect())
}

fn indexes(fetch: &SessionFetch) -> Vec<i32> {
    fetch.partitions.iter().map(|p| p.index).collect()
}

#[test]
fn only_changes_are_sent_and_partitions_with_records_move_to_the_end() {
    let mut sessions = FetchSessions::new(10);
    let all = (0..3).map(|i| partition("t", i, 0)).collect();
    let full = sessions.open(0, request(0, 0, all), 7).unwrap();
    assert_eq!((full.id, indexes(&full)), (7, vec![0, 1, 2]));
    assert_eq!(
        answered(&mut sessions, &full, &[(5, "a"), (5, ""), (5, "")]),
        (0, vec![0, 1, 2]),
        "a full fetch returns everything"
    );
    let next = sessions.open(1, request(7, 1, vec![partition("t", 0, 5)]), 8).unwrap();
    assert_eq!((next.id, next.partitions[0].offset, indexes(&next)), (7, 5, vec![0, 1, 2]));
    assert_eq!(answered(&mut sessions, &next, &[(5, ""), (6, "b"), (5, "")]), (0, vec![1]));
    let next = sessions.open(2, request(7, 2, vec![]), 8).unwrap();
    assert_eq!(indexes(&next), [0, 2, 1]);
    assert_eq!(answered(&mut sessions, &next, &[(5, ""), (6, ""), (6, "")]), (0, vec![2]), "a new high watermark");
    let mut forgets = request(7, 3, vec![partition("t", 9, 0)]);
    forgets.forgotten = vec![(SessionTopic::Name("t".into()), 0)];
    assert_eq!(indexes(&sessions.open(3, forgets, 8).unwrap()), [2, 1, 9]);
    assert_eq!(sessions.size(), (1, 3));
}

#[test]
fn duplicate_partitions_count_once_with_the_last_values() {
    let named = vec![partition("t", 0, 1), partition("u", 0, 2), partition("t", 0, 3), partition("t", 1, 4)];
    let once = request(0, 0, named).without_duplicates().partitions;
    assert_eq!(once, [partition("t", 0, 3), partition("u", 0, 2), partition("t", 1, 4)]);
}

#[test]
fn errors_are_sent_every_time() {
    let mut sessions = FetchSessions::new(10);
    let full = sessions.open(0, request(0, 0, vec![partition("t", 0, 0)]), 7).unwrap();
    assert_eq!(answered(&mut sessions, &full, &[(5, "")]), (0, vec![0]));
    for epoch in 1..3 {
        let next = sessions.open(1, request(7, epoch, vec![]), 8).unwrap();
        let mut reply = reply(&next, &[(-1, "")]);
        reply.topics[0].partitions[0].error_code = 6;
        sessions.respond(&next, &mut reply);
        assert_eq!(reply.topics.len(), 1);
    }
    let next = sessions.open(1, request(7, 3, vec![]), 8).unwrap();
    assert_eq!(answered(&mut sessions, &next, &[(5, "")]), (0, vec![0]), "the next values after an error are new");
}

#[test]
fn invalid_session_ids_and_epochs_are_refused() {
    let mut sessions = FetchSessions::new(10);
    let all = || vec![partition("t", 0, 0)];
    assert_eq!(sessions.open(0, request(7, 1, vec![]), 7), Err(ResponseError::FetchSessionIdNotFound));
    let full = sessions.open(0, request(0, 0, all()), 7).unwrap();
    for epoch in [2, -2] {
        let by_name = request(7, epoch, vec![]);
        let by_id = SessionRequest { topic_ids: true, ..by_name.clone() };
        for request in [by_name, by_id] {
            assert_eq!(sessions.open(0, request, 8), Err(ResponseError::InvalidFetchSessionEpoch));
        }
    }
    let by_id = SessionRequest { topic_ids: true, ..request(7, 1, vec![]) };
    assert_eq!(sessions.open(0, by_id, 8), Err(ResponseError::FetchSessionTopicIdError));
    // Two requests at once: the response to the first is too late.
    let first = sessions.open(0, request(full.id, 1, vec![]), 8).unwrap();
    let second = sessions.open(0, request(full.id, 2, vec![]), 8).unwrap();
    let stale = ResponseError::InvalidFetchSessionEpoch.code();
    assert_eq!(answered(&mut sessions, &first, &[(5, "a")]), (stale, vec![]));
    assert_eq!(answered(&mut sessions, &second, &[(5, "a")]), (0, vec![0]));
    // A full fetch, whether or not it starts a session, ends the one that it names.
    assert_eq!(sessions.open(0, request(7, -1, all()), 9).unwrap().id, 0);
    assert_eq!(sessions.size(), (0, 0));
    // A fetch that removes all partitions also ends its session.
    sessions.open(0, request(0, 0, all()), 7).unwrap();
    let mut forgets = request(7, 1, vec![]);
    forgets.forgotten = vec![(SessionTopic::Name("t".into()), 0)];
    assert_eq!((sessions.open(0, forgets, 8).unwrap().id, sessions.size()), (0, (0, 0)));
    // The largest epoch is followed by 1.
    sessions.open(0, request(0, 0, all()), 7).unwrap();
    sessions.sessions.get_mut(&7).unwrap().epoch = i32::MAX;
    sessions.open(0, request(7, i32::MAX, vec![]), 8).unwrap();
    assert!(sessions.open(0, request(7, 1, vec![]), 8).is_ok());
}

#[test]
fn a_full_cache_evicts_only_idle_or_smaller_old_sessions() {
    let mut sessions = FetchSessions::new(2);
    let of = |n: i32| (0..n).map(|i| partition("t", i, 0)).collect::<Vec<_>>();
    sessions.open(0, request(0, 0, of(1)), 1).unwrap();
    sessions.open(0, request(0, 0, of(5)), 2).unwrap();
    assert_eq!(sessions.open(1, request(0, 0, of(9)), 3).unwrap().id, 0, "both are too new to evict");
    // Both are in use and old enough: a larger session replaces the smaller one.
    let later = EVICTION_MS + 1;
    sessions.open(later, request(1, 1, vec![]), 9).unwrap();
    sessions.open(later, request(2, 1, vec![]), 9).unwrap();
    assert_eq!(sessions.open(later, request(0, 0, of(3)), 3).unwrap().id, 3);
    assert_eq!(sessions.sessions.keys().copied().collect::<Vec<_>>(), [2, 3]);
    assert_eq!(sessions.open(later, request(0, 0, of(4)), 4).unwrap().id, 0, "2 is larger, 3 is too new");
    // Session 2 has been idle since `later`, so even a smaller session evicts it.
    sessions.open(2 * later, request(3, 1, vec![]), 9).unwrap();
    assert_eq!(sessions.open(2 * later + 1, request(0, 0, of(1)), 4).unwrap().id, 4);
    assert_eq!((sessions.sessions.keys().copied().collect::<Vec<_>>(), sessions.size()), (vec![3, 4], (2, 4)));
    assert_eq!(FetchSessions::new(0).open(0, request(0, 0, of(1)), 1).unwrap().id, 0, "no slots, no sessions");
}

#[test]
fn the_total_number_of_partitions_is_limited() {
    let mut sessions = FetchSessions::new(10);
    let of = |n: usize| (0..n as i32).map(|i| partition("t", i, 0)).collect::<Vec<_>>();
    assert_eq!(sessions.open(0, request(0, 0, of(MAX_PARTITIONS)), 1).unwrap().id, 1);
    assert_eq!(sessions.open(0, request(0, 0, of(1)), 2).unwrap().id, 0);
    let grown = sessions.open(0, request(1, 1, vec![partition("u", 0, 0)]), 2);
    assert_eq!((grown, sessions.size()), (Err(ResponseError::FetchSessionIdNotFound), (0, 0)));
}

#[test]
fn a_session_keeps_each_topics_first_name() {
    let mut sessions = FetchSessions::new(10);
    let of = |id: u128, index| SessionPartition { topic: SessionTopic::Id(id), ..partition("", index, 0) };
    let by_id = |id, epoch, partitions| SessionRequest { topic_ids: true, ..request(id, epoch, partitions) };
    let named = |known: &'static [(u128, &'static str)]| {
        move |id| known.iter().find(|(of, _)| *of == id).map(|(_, name)| Arc::from(*name))
    };
    sessions.open(0, by_id(0, 0, vec![of(1, 0), of(1, 1), of(2, 0)]), 7).unwrap();
    sessions.learn_names(7, named(&[(1, "t")]));
    let name = |sessions: &FetchSessions, id, index| sessions.name(7, &of(id, index)).map(|name| name.to_string());
    assert_eq!((name(&sessions, 1, 1).as_deref(), name(&sessions, 2, 0)), (Some("t"), None));
    // Topic 1 was deleted, and 2 has appeared. New fetch parameters for a partition do not affect the names.
    sessions.open(0, by_id(7, 1, vec![SessionPartition { offset: 5, ..of(1, 0) }, of(1, 2)]), 8).unwrap();
    sessions.learn_names(7, named(&[(2, "u")]));
    assert_eq!((name(&sessions, 1, 0).as_deref(), name(&sessions, 2, 0).as_deref()), (Some("t"), Some("u")));
    assert_eq!(name(&sessions, 1, 2), None, "it was added after the topic was deleted");
    // A partition that is removed and added again gets a new lookup.
    let forgets = SessionRequest { forgotten: vec![(SessionTopic::Id(1), 0)], ..by_id(7, 2, vec![]) };
    sessions.open(0, forgets, 8).unwrap();
    sessions.open(0, by_id(7, 3, vec![of(1, 0)]), 8).unwrap();
    sessions.learn_names(7, named(&[]));
    assert_eq!((name(&sessions, 1, 0), name(&sessions, 1, 1).as_deref()), (None, Some("t")));
    assert_eq!(sessions.name(9, &of(1, 1)), None);
}
