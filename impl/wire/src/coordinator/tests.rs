//! Tests the codec with bytes that Kafka's own classes wrote, and with hostile input.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use proptest::prelude::*;
use uuid::Uuid;

use super::*;

fn bytes(hex: &str) -> Bytes {
    (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect::<Vec<_>>().into()
}

/// Kafka's key and value under this name.
pub(super) fn golden(name: &str) -> (Bytes, Bytes) {
    let line = include_str!("golden.txt").lines().find(|l| l.split(' ').next() == Some(name)).expect(name);
    let mut words = line.split(' ').skip(1);
    (bytes(words.next().unwrap()), bytes(words.next().unwrap()))
}

fn id() -> Uuid {
    Uuid::from_u128(0x0102_0304_0506_0708_090a_0b0c_0d0e_0f10)
}

fn partitions(ids: &[i32]) -> Assignment {
    BTreeMap::from([(id(), ids.iter().copied().collect::<BTreeSet<_>>())])
}

fn offset(value: OffsetValue) -> GroupRecord {
    GroupRecord::OffsetCommit { group: "g".into(), topic: "t".into(), partition: 3, value: Some(value) }
}

fn plain() -> OffsetValue {
    OffsetValue {
        offset: 42,
        leader_epoch: -1,
        metadata: String::new(),
        commit_timestamp: 1000,
        expire_timestamp: -1,
        topic_id: Uuid::nil(),
    }
}

fn group() -> GroupRecord {
    let member =
        |id: &str, instance: Option<&str>, host: &str, subscription: &'static [u8], assignment: &'static [u8]| {
            ClassicMemberValue {
                member_id: id.into(),
                group_instance_id: instance.map(Into::into),
                client_id: "c".into(),
                client_host: host.into(),
                rebalance_timeout: 300,
                session_timeout: 200,
                subscription: subscription.into(),
                assignment: assignment.into(),
            }
        };
    let value = GroupMetadataValue {
        protocol_type: "consumer".into(),
        generation: 5,
        protocol: Some("range".into()),
        leader: Some("a".into()),
        current_state_timestamp: 1000,
        members: vec![member("a", None, "/127.0.0.1", &[1, 2], &[3]), member("b", Some("i"), "h", &[], &[])],
        latest_generation: None,
    };
    GroupRecord::GroupMetadata { group: "g".into(), value: Some(value) }
}

/// The records that Kafka and we write alike.
fn written() -> Vec<(&'static str, GroupRecord)> {
    let (group_id, member) = (String::from("g"), String::from("m"));
    let empty = GroupMetadataValue { current_state_timestamp: 1000, ..GroupMetadataValue::default() };
    let about = MemberMetadataValue {
        instance_id: Some("i".into()),
        rack_id: None,
        client_id: "c".into(),
        client_host: "h".into(),
        subscribed_topic_names: vec!["a".into(), "b".into()],
        subscribed_topic_regex: None,
        rebalance_timeout_ms: 300,
        server_assignor: Some("uniform".into()),
        classic: None,
    };
    let protocols = vec![("range".into(), Bytes::from_static(&[1, 2])), ("x".into(), Bytes::new())];
    let classic = MemberMetadataValue {
        client_id: "c".into(),
        client_host: "h".into(),
        subscribed_topic_names: vec!["a".into()],
        rebalance_timeout_ms: 300,
        classic: Some(ClassicMemberMetadata { session_timeout_ms: 200, protocols }),
        ..MemberMetadataValue::default()
    };
    let current = CurrentAssignmentValue {
        member_epoch: 4,
        previous_member_epoch: 3,
        state: 1,
        assigned: partitions(&[0]),
        pending_revocation: partitions(&[2]),
    };
    let topics = BTreeSet::from(["a".to_string(), "b".to_string()]);
    vec![
        ("offset", offset(OffsetValue { leader_epoch: 7, metadata: "mé".into(), topic_id: id(), ..plain() })),
        ("offset_plain", offset(plain())),
        ("offset_expires", offset(OffsetValue { metadata: "m".into(), expire_timestamp: 2000, ..plain() })),
        ("group", group()),
        ("group_empty", GroupRecord::GroupMetadata { group: "g".into(), value: Some(empty) }),
        ("epoch", GroupRecord::ConsumerGroupMetadata { group: group_id.clone(), value: Some((9, -3)) }),
        ("epoch_no_hash", GroupRecord::ConsumerGroupMetadata { group: group_id.clone(), value: Some((9, 0)) }),
        ("member", GroupRecord::MemberMetadata { group: group_id.clone(), member: member.clone(), value: Some(about) }),
        (
            "member_classic",
            GroupRecord::MemberMetadata { group: group_id.clone(), member: member.clone(), value: Some(classic) },
        ),
        ("target_epoch", GroupRecord::TargetAssignmentEpoch { group: group_id.clone(), value: Some(4) }),
        (
            "target",
            GroupRecord::TargetAssignment {
                group: group_id.clone(),
                member: member.clone(),
                value: Some(partitions(&[0, 2])),
            },
        ),
        ("current", GroupRecord::CurrentAssignment { group: group_id.clone(), member, value: Some(current) }),
        (
            "regex",
            GroupRecord::RegularExpression { group: group_id, regex: "a.*".into(), value: Some((topics, 3, 1000)) },
        ),
    ]
}

fn of_share_groups() -> Vec<(&'static str, GroupRecord)> {
    let (group, member) = (|| String::from("g"), || String::from("m"));
    let about = ShareMemberValue {
        rack_id: Some("r".into()),
        client_id: "c".into(),
        client_host: "/h".into(),
        subscribed_topic_names: vec!["t".into()],
    };
    let current =
        ShareAssignmentValue { member_epoch: 5, previous_member_epoch: 4, state: 0, assigned: partitions(&[1]) };
    let states = SharePartitionsValue {
        initializing_topics: vec![(id(), "t".into(), [2].into())],
        initialized_topics: vec![(id(), "t".into(), [0, 1].into())],
        deleting_topics: vec![(id(), "u".into())],
    };
    vec![
        ("share_member", GroupRecord::ShareMember { group: group(), member: member(), value: Some(about) }),
        ("share_group", GroupRecord::ShareGroupMetadata { group: group(), value: Some((5, 9)) }),
        ("share_target_epoch", GroupRecord::ShareTargetEpoch { group: group(), value: Some(5) }),
        (
            "share_target",
            GroupRecord::ShareTarget { group: group(), member: member(), value: Some(partitions(&[0, 2])) },
        ),
        ("share_current", GroupRecord::ShareAssignment { group: group(), member: member(), value: Some(current) }),
        ("share_partitions", GroupRecord::SharePartitions { group: group(), value: Some(states) }),
    ]
}

#[test]
fn records_match_kafkas_bytes_and_can_be_read_back() {
    for (name, record) in written().into_iter().chain(of_share_groups()) {
        let (key, value) = golden(name);
        assert_eq!(record.encode(), Ok((key.clone(), Some(value.clone()))), "{name}");
        assert_eq!(GroupRecord::decode(&key, Some(&value)), Ok(record), "{name}");
    }
}

#[test]
fn older_and_newer_versions_are_read() {
    let (key, value) = golden("offset_v3");
    let expected = offset(OffsetValue { leader_epoch: 7, metadata: "m".into(), ..plain() });
    assert_eq!(GroupRecord::decode(&key, Some(&value)), Ok(expected));
    let (key, value) = golden("group_v4");
    assert_eq!(GroupRecord::decode(&key, Some(&value)), Ok(group()));
    // A tombstone, a type that other coordinators write, an unknown version.
    let gone = GroupRecord::GroupMetadata { group: "g".into(), value: None };
    assert_eq!(GroupRecord::decode(&key, None), Ok(gone.clone()));
    assert_eq!(gone.encode(), Ok((key.clone(), None)));
    assert_eq!(GroupRecord::decode(&bytes("0011000167"), None), Ok(GroupRecord::Other(17)));
    assert_eq!(GroupRecord::decode(&key, Some(&bytes("0005"))), Err(GroupRecordError::Version(2, 5)));
}

/// Only `OffsetCommitValue` and `GroupMetadataValue` have several versions. `written` covers the other values.
#[test]
fn every_version_is_read_and_written() {
    let all = OffsetValue { leader_epoch: 7, metadata: "m".into(), expire_timestamp: 2000, topic_id: id(), ..plain() };
    let GroupRecord::GroupMetadata { value: Some(group), .. } = group() else { panic!("another record") };
    for version in 0..=4 {
        let offset = offset(OffsetValue {
            leader_epoch: if version >= 3 { 7 } else { -1 },
            expire_timestamp: if version == 1 { 2000 } else { -1 },
            topic_id: if version >= 4 { id() } else { Uuid::nil() },
            ..all.clone()
        });
        let mut group = group.clone();
        group.current_state_timestamp = if version >= 2 { 1000 } else { -1 };
        for member in &mut group.members {
            member.group_instance_id.take_if(|_| version < 3);
            member.rebalance_timeout = if version >= 1 { 300 } else { -1 };
        }
        let group = GroupRecord::GroupMetadata { group: "g".into(), value: Some(group) };
        for (name, record) in [("offset", offset), ("group", group)] {
            let (key, value) = golden(&format!("{name}_v{version}"));
            assert_eq!(GroupRecord::decode(&key, Some(&value)), Ok(record.clone()), "{name} {version}");
            assert_eq!(record.encode_in(version), Ok((key, Some(value))), "{name} {version}");
        }
    }
    let several: Vec<_> =
        (0..100).filter(|kind| records::versions(*kind).is_some_and(|(newest, _)| newest > 0)).collect();
    assert_eq!((several, records::versions(1), records::versions(2)), (vec![1, 2], Some((4, 4)), Some((4, 4))));
}

#[test]
fn the_older_type_of_an_offset_is_read() {
    let (key, value) = golden("offset_v0");
    let older = Bytes::from([&[0, 0], &key[2..]].concat());
    let read = GroupRecord::decode(&older, Some(&value));
    assert!(matches!(read, Ok(GroupRecord::OffsetCommit { .. })), "{read:?}");
    assert_eq!(read, GroupRecord::decode(&key, Some(&value)));
    assert_eq!(GroupRecord::decode(&older, Some(&bytes("0005"))), Err(GroupRecordError::Version(0, 5)));
}

#[test]
fn a_truncated_record_is_rejected() {
    for (name, record) in written() {
        let (key, value) = record.encode().unwrap();
        let value = value.unwrap();
        for cut in 0..value.len() {
            let read = GroupRecord::decode(&key, Some(&value.slice(..cut)));
            // Tagged fields after the last known field are not required.
            let same = read.as_ref() == Ok(&record) && cut + 1 == value.len();
            assert!(same || read.is_err(), "{name} at {cut}: {read:?}");
        }
        (0..key.len()).for_each(|cut| assert!(GroupRecord::decode(&key.slice(..cut), None).is_err(), "{name} {cut}"));
    }
}

#[test]
fn subscriptions_and_assignments_match_kafkas_bytes() {
    let read = |name: &str| golden(name).1;
    let of = |topics: &[(&str, &[i32])]| -> Partitions {
        topics.iter().map(|(topic, ids)| (topic.to_string(), ids.iter().copied().collect())).collect()
    };
    let all = of(&[("t", &[0, 1]), ("u", &[2])]);
    let newest = Subscription {
        topics: all.keys().cloned().collect(),
        owned: all.clone(),
        generation_id: 5,
        rack: Some("r".into()),
    };
    let older = Subscription { rack: None, ..newest.clone() };
    let second = Subscription { generation_id: -1, ..older.clone() };
    let first = Subscription { owned: Partitions::new(), ..second.clone() };
    let versions = [("subscription_v0", first), ("subscription_v1", second), ("subscription_v2", older)];
    for (name, expected) in versions.into_iter().chain([("subscription_v3", newest.clone())]) {
        let bytes = read(name);
        assert_eq!(Subscription::decode(&bytes), Ok(expected), "{name}");
        for cut in 0..bytes.len() {
            assert!(Subscription::decode(&bytes.slice(..cut)).is_err(), "{name} at {cut}");
        }
    }
    // Additions of later versions are ignored, and the topics can be read even if the rest is invalid.
    let later = Bytes::from([&[0, 9], &read("subscription_v3")[2..], &[1, 2, 3]].concat());
    assert_eq!(Subscription::decode(&later), Ok(newest));
    let cut = read("subscription_v1").slice(..14);
    assert_eq!(Subscription::topics(&cut).map(|topics| topics.len()), Ok(2));
    assert!(Subscription::topics(&bytes("ffff00000000")).is_err());

    let assigned = ConsumerAssignment { partitions: all, user_data: Bytes::new() };
    for version in 0..=3 {
        let bytes = read(&format!("assignment_v{version}"));
        assert_eq!(ConsumerAssignment::decode(&bytes), Ok(assigned.clone()));
        assert_eq!(assigned.encode(&read(&format!("subscription_v{version}"))), Ok(bytes));
    }
    assert_eq!(assigned.encode(&later), Ok(read("assignment_v3")));
    let with_data = ConsumerAssignment { user_data: Bytes::from_static(&[7]), ..ConsumerAssignment::default() };
    assert_eq!(ConsumerAssignment::decode(&read("assignment_userdata")), Ok(with_data.clone()));
    assert_eq!(with_data.encode(&read("subscription_v1")), Ok(read("assignment_userdata")));
    assert_eq!(ConsumerAssignment::decode(&Bytes::new()), Ok(ConsumerAssignment::default()));
}

/// A commit under a truncated name would be acknowledged, but never found again.
#[test]
fn a_string_that_does_not_fit_is_rejected_and_not_truncated() {
    let text = |size: usize| "é".repeat(size / 2) + if size % 2 == 1 { "e" } else { "" };
    let longest = i16::MAX as usize;
    for (size, fits) in [(longest, true), (longest + 1, false)] {
        let in_key = GroupRecord::OffsetCommit { group: text(size), topic: "t".into(), partition: 3, value: None };
        let in_value = offset(OffsetValue { metadata: text(size), ..plain() });
        let old = offset(OffsetValue { metadata: text(size), expire_timestamp: 2000, ..plain() });
        for record in [in_key, in_value, old] {
            match record.encode() {
                Ok((key, value)) if fits => assert_eq!(GroupRecord::decode(&key, value.as_ref()), Ok(record)),
                other => assert_eq!((fits, other), (false, Err(GroupRecordError::TooLong(size)))),
            }
        }
    }
}

proptest! {
    #[test]
    fn decoding_never_panics(kind in 0i16..20, version in 0i16..5, mut key: Vec<u8>, mut value: Vec<u8>) {
        key.splice(0..0, kind.to_be_bytes());
        value.splice(0..0, version.to_be_bytes());
        let value = Bytes::from(value);
        let _ = GroupRecord::decode(&key.into(), Some(&value));
        let _ = (Subscription::decode(&value), ConsumerAssignment::decode(&value));
    }
}
