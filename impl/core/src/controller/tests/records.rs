//! The log and the snapshots in Kafka's schemas hold exactly the controller's image.

use bellwether_wire::batch;
use bellwether_wire::metadata::{FeatureLevelRecord, KafkaRecord};
use bytes::Bytes;
use proptest::prelude::*;

use super::configs::Anything;
use super::hosted::{Hosted, batch_at, empty, restored};
use super::*;
use crate::{ConfigResource, FEATURES, Machine};

/// Files that Apache Kafka 4.1.2 wrote. `kafka/README.md` says what they hold.
const BOOTSTRAP: &[u8] = include_bytes!("kafka/bootstrap.checkpoint");
const LOG: &[u8] = include_bytes!("kafka/metadata.segment");
const SNAPSHOT: &[u8] = include_bytes!("kafka/snapshot.checkpoint");

fn values_in(file: &'static [u8]) -> Vec<Bytes> {
    let batches = batch::split(&Bytes::from_static(file), true).unwrap();
    let records = batches.iter().filter(|b| !b.header.is_control()).flat_map(|b| batch::records(b).unwrap());
    records.filter_map(|record| record.value).collect()
}

/// The number of kinds of steps in [`act`].
const KINDS: u8 = 19;

/// A step of this kind, with arguments made from the other values.
fn act(hosted: &mut Hosted, (kind, n, flag, nodes): (u8, NodeId, bool, Vec<NodeId>)) {
    let set = |name: &str, value: String| (name.to_owned(), ConfigChange::Set(value));
    let changes = [
        set("min.insync.replicas", n.to_string()),
        set("segment.ms", (nodes.len() + 1).to_string()),
        set("unclean.leader.election.enable", flag.to_string()),
    ];
    let (epoch, other) = (hosted.epoch(n), TopicId(n as u128));
    match kind {
        0 => hosted.decide(move |c, now| c.register(now, registration(n, nodes.len() as u128))),
        1 | 2 => hosted.heartbeat(n, false),
        3 => hosted.heartbeat(n, true),
        4 => hosted.decide(move |c, _| c.fence(n)),
        5 => hosted.ask(Box::new(move |decisions| {
            let _ = decisions.decide_all(|c| (c.unregister(n).unwrap_or_default(), ()));
        })),
        6 | 7 => {
            let proposals = [hosted.proposal(&[]), hosted.proposal(&nodes), hosted.proposal(&nodes)];
            hosted.ask(Box::new(move |decisions| {
                for proposal in proposals.clone() {
                    let _ = decisions.decide(|c, _| c.alter_partition(proposal));
                }
            }))
        }
        8 => hosted.decide(move |c, _| c.reassign(TP, Some(nodes.clone()).filter(|to| !to.is_empty()), true)),
        9 => hosted.decide(move |c, _| c.alter_configs("orders", &changes, false)),
        10 => hosted.decide(move |c, _| c.alter_resource(&ConfigResource::Brokers, &changes, &Anything, false)),
        11 => {
            let resource = match n {
                1 => ConfigResource::Group("g".into()),
                2 => ConfigResource::Broker(n),
                3 => ConfigResource::ClientMetrics("m".into()),
                _ => ConfigResource::Quota([("user".into(), None)].into()),
            };
            let configs: Vec<_> = nodes.iter().map(|node| (format!("key{node}"), "1.5".to_owned())).collect();
            hosted.decide(move |c, _| c.replace_resource(&resource, &configs, &Anything, false))
        }
        12 if flag => hosted.create(other, format!("t.{n}")),
        12 => hosted.decide(move |c, _| c.delete_topic(other)),
        13 => hosted.decide(move |c, _| c.allocate_producer_ids(n, epoch)),
        14 => {
            let change = [ScramChange {
                user: "u".into(),
                mechanism: 2,
                iterations: flag.then_some(5000),
                has_password: true,
                keys: None,
            }];
            hosted.decide(move |c, _| c.alter_scram(&change))
        }
        15 => {
            let upgrade = Some(if flag { UpgradeType::Upgrade } else { UpgradeType::Downgrade });
            let update = [FeatureUpdate { name: "transaction.version".into(), level: n as i16 - 1, upgrade }];
            hosted.decide(move |c, _| c.update_features(&update, false))
        }
        16 => {
            hosted.pass(TIMEOUT / 2);
            hosted.step(Machine::tick)
        }
        17 => {
            let marker = batch::build_marker(1, 0, batch::Marker { commit: true, coordinator_epoch: 0 }, 0);
            let mut control = batch::split(&marker, true).unwrap().remove(0);
            control.header.base_offset = hosted.replayed.offset() + 1;
            hosted.replayed.replay(&control).unwrap();
            hosted.replayed.set_kraft_version(1);
            hosted.step(|machine, _, _| machine.skip_to(control.header.next_offset(), 1))
        }
        _ => {
            hosted.fail_over();
            false
        }
    };
}

/// What a replica learns from an image.
fn view(image: &MetadataImage, tp: TopicPartition) -> Option<impl PartialEq> {
    let mut delta = image.delta(tp)?;
    delta.state.replicas.sort_unstable();
    let brokers: Vec<_> = delta.state.replicas.iter().map(|id| delta.brokers.get(id).copied()).collect();
    Some((delta.state, delta.min_isr, brokers))
}

fn step() -> impl Strategy<Value = (u8, NodeId, bool, Vec<NodeId>)> {
    (0..KINDS, 1..=4, any::<bool>(), prop::sample::subsequence(vec![1, 2, 3], 0..=3).prop_shuffle())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, ..ProptestConfig::default() })]

    #[test]
    fn log_and_snapshots_hold_the_controllers_image(steps in prop::collection::vec((step(), 0..10), 1..60)) {
        let mut hosted = Hosted::with_topic();
        let mut older = hosted.replayed.clone();
        for (step, luck) in steps {
            hosted.has_room = luck > 0;
            act(&mut hosted, step);
            for record in &hosted.records {
                let KafkaRecord::NoOp(record) = record else { continue };
                let json = &record.json_record;
                prop_assert!(json.is_empty() || json.ends_with(br#""configs":{}}"#), "hidden from Kafka: {json:?}");
            }
            let image = restored(&hosted.replayed);
            prop_assert_eq!(&image, &hosted.replayed);
            prop_assert_eq!(image.changes_since(&hosted.replayed), Default::default());
            let touched = image.changes_since(&older);
            for (tp, _) in image.partitions().chain(older.partitions()) {
                prop_assert!(touched.partitions.contains(&tp) || view(&image, tp) == view(&older, tp), "{tp}");
            }
            let [is, was] = [&image, &older].map(|image| &image.topic(TOPIC).unwrap().configs);
            prop_assert_eq!(touched.topics.contains(&TOPIC), is != was);
            prop_assert_eq!(touched.resources.is_empty(), image.all_configs() == older.all_configs());
            if luck > 6 {
                older = image;
            }
        }
    }

    #[test]
    fn any_json_log_becomes_a_snapshot(records in prop::collection::vec(crate::metadata::tests::record(), 0..10)) {
        let mut image = Hosted::with_topic().replayed;
        for mut record in records {
            if let MetadataRecord::Partition { topic: id, .. } | MetadataRecord::TopicConfigs { id, .. } = &mut record {
                *id = TOPIC;
            }
            let (mut applied, offset) = (image.clone(), image.offset() + 1);
            let replayed = image.replay(&batch_at(offset, &[record.encode()]));
            prop_assert_eq!((replayed.ok(), &image), (applied.apply(offset, &record).ok(), &applied));
        }
        prop_assert_eq!(restored(&image), image);
    }

    #[test]
    fn damaged_records_are_refused_or_give_a_usable_image(at: prop::sample::Index, byte: u8) {
        let mut image = empty();
        for (offset, value) in (0..).zip(values_in(LOG)) {
            let (mut damaged, at) = (value.to_vec(), at.index(value.len()));
            damaged[at] = byte;
            let mut other = image.clone();
            if other.replay(&batch_at(offset, &[damaged.into()])).is_ok() {
                prop_assert_eq!(restored(&other), other);
            }
            prop_assert!(KafkaRecord::decode(&value.slice(..at)).is_err());
            image.replay(&batch_at(offset, &[value])).unwrap();
        }
    }
}

#[test]
fn changes_are_written_as_kafkas_change_records() {
    let mut hosted = Hosted::with_topic();
    use KafkaRecord::*;
    assert!(matches!(hosted.records[..], [Topic(_), Config(_), Config(_), Partition(_)]));
    hosted.decide(|c, _| c.fence(1));
    let [PartitionChange(partition), BrokerRegistrationChange(broker)] = &hosted.records[..] else { panic!() };
    assert_eq!((partition.leader, &partition.isr, &partition.replicas), (2, &Some(vec![2, 3]), &None));
    assert_eq!((broker.fenced, broker.broker_epoch), (1, hosted.epoch(1)));
}

#[test]
fn a_string_that_is_too_long_for_kafka_is_kept() {
    let mut hosted = Hosted::with_topic();
    hosted.decide(|c, now| c.register(now, Registration { rack: Some("r".repeat(40_000)), ..registration(4, 1) }));
    hosted.heartbeat(4, false);
    assert!(hosted.replayed.unfenced(4) && restored(&hosted.replayed) == hosted.replayed);
}

#[test]
fn kafkas_log_gives_the_state_in_kafkas_snapshot() {
    let mut image = empty();
    for batch in batch::split(&Bytes::from_static(LOG), true).unwrap() {
        image.replay(&batch).unwrap();
    }
    let kafkas = MetadataImage::restore(TopicDefaults::default(), image.offset() + 1, &values_in(SNAPSHOT)).unwrap();
    assert_eq!(image.topics().collect::<Vec<_>>(), kafkas.topics().collect::<Vec<_>>());
    assert_eq!((image.brokers(), image.all_configs()), (kafkas.brokers(), kafkas.all_configs()));
    assert_eq!((image.topics().count(), image.all_configs().len()), (3, 6));
    assert!(image.next_producer_id() > 0 && image.next_producer_id() == kafkas.next_producer_id());
    assert_eq!(image.feature_levels(), kafkas.feature_levels());
}

#[test]
fn records_are_encoded_byte_for_byte_as_by_kafka() {
    let mut types = BTreeSet::new();
    for value in [LOG, SNAPSHOT].into_iter().flat_map(values_in) {
        let Ok(record) = KafkaRecord::decode(&value) else { continue };
        let ours = record.encode().unwrap();
        // Kafka writes some records in an older version that only has fewer tagged fields.
        assert_eq!((&ours[..2], &ours[3..]), (&value[..2], &value[3..]), "{record:?}");
        types.insert(value[1]);
    }
    assert_eq!(Vec::from_iter(types), [0, 1, 2, 3, 4, 5, 9, 11, 12, 14, 15, 17, 22, 28]);
}

#[test]
fn a_cluster_whose_first_batch_was_refused_is_founded_by_the_next_step() {
    let mut hosted = Hosted::on_disk(false, 0, empty(), Vec::new());
    hosted.has_room = true;
    hosted.decide(|c, now| c.register(now, registration(1, 1)));
    assert_eq!((hosted.replayed.cluster_id(), hosted.replayed.brokers().len()), ("founded at 0", 1));
}

#[test]
fn a_new_cluster_takes_the_settings_that_it_supports_from_the_bootstrap_file() {
    let level = |name: &str, feature_level| {
        KafkaRecord::FeatureLevel(FeatureLevelRecord { name: name.into(), feature_level }).encode().unwrap()
    };
    let founded = |values: Vec<Bytes>| {
        assert_eq!(check_bootstrap(&values), Ok(()));
        let hosted = Hosted::start(0, empty(), values);
        assert_eq!(hosted.records[0].encode().unwrap(), level("metadata.version", 27));
        assert_eq!(hosted.replayed.snapshot()[0], level("metadata.version", 27));
        hosted.replayed
    };
    let levels = |image: MetadataImage| FEATURES.iter().map(|feature| image.level_of(feature)).collect::<Vec<_>>();
    let image = founded(values_in(BOOTSTRAP));
    assert_eq!(image.configs(&ConfigResource::User("alice".into())).unwrap()["SCRAM-SHA-256"], "8192");
    assert_eq!(levels(image), [1, 0, 0, 27, 0, 2], "formatted with group.version=0");

    let newer = [("metadata.version", 33), ("group.version", 1), ("transaction.version", 3), ("share.version", 3)];
    let newer = newer.map(|(name, wanted)| level(name, wanted)).to_vec();
    let unknown_type = Bytes::from_static(&[1, 99, 0, 0]);
    for values in [vec![], vec![level("metadata.version", 21)], newer, vec![unknown_type]] {
        assert_eq!(levels(founded(values)), levels(empty()));
    }
    let damaged = check_bootstrap(&[level("metadata.version", 27).slice(..9)]);
    assert_eq!(damaged, Err("bootstrap record 0: the record is malformed: truncated".into()));
}
