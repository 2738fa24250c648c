//! Topic configuration changes.

use super::*;
use crate::ConfigResource;
use crate::controller::configs::check_value;

fn set(name: &str, value: &str) -> (String, ConfigChange) {
    (name.to_owned(), ConfigChange::Set(value.to_owned()))
}

fn alter(fixture: &mut Fixture, changes: &[(String, ConfigChange)]) -> Vec<Event> {
    let decision = fixture.run(|c, _| c.alter_configs("orders", changes, false));
    assert_eq!(decision.reply, Ok(()));
    decision.events
}

fn error(fixture: &mut Fixture, topic: &str, changes: &[(String, ConfigChange)]) -> Option<ResponseError> {
    let decision = fixture.run(|c, _| c.alter_configs(topic, changes, false));
    assert!(decision.records.is_empty() || decision.reply.is_ok());
    decision.reply.err().map(|refused| refused.error)
}

fn configs(fixture: &Fixture) -> BTreeMap<String, String> {
    fixture.controller.image().topic(TOPIC).unwrap().configs.clone()
}

fn propose(fixture: &mut Fixture, isr: &[NodeId]) {
    let request = fixture.alter(isr);
    fixture.run(|c, _| c.alter_partition(request)).reply.unwrap();
}

#[test]
fn a_new_min_isr_raises_the_partition_epoch_and_recomputes_the_elr() {
    let mut fixture = Fixture::new(Rules::all());
    propose(&mut fixture, &[1]);
    let stale = fixture.alter(&[1, 2]);
    let events = alter(&mut fixture, &[set("min.insync.replicas", "3")]);
    let metadata_offset = fixture.controller.image().offset();
    let changes = vec![Change { tp: TP, state: fixture.state().clone() }];
    assert_eq!(events, vec![Event::Configure { topic: TOPIC, min_isr: 3, unclean: false, metadata_offset, changes }]);
    assert_eq!((fixture.state().elr.clone(), fixture.state().partition_epoch), (vec![2, 3], 2));
    assert_eq!(
        fixture.controller.image().delta(TP).map(|d| (d.min_isr, d.metadata_offset)),
        Some((3, metadata_offset))
    );
    let refused = fixture.run(|c, _| c.alter_partition(stale)).reply;
    assert_eq!(refused, Err(bellwether_trace::ErrorCode::InvalidUpdateVersion));
    alter(&mut fixture, &[("min.insync.replicas".to_owned(), ConfigChange::Delete)]);
    assert_eq!((fixture.state().elr.clone(), fixture.state().partition_epoch), (vec![], 3), "the default is 1");
    let events = alter(&mut fixture, &[set("min.insync.replicas", "1")]);
    assert!(events.is_empty(), "it is already 1: {events:?}");
    assert_eq!(configs(&fixture).get("min.insync.replicas").map(String::as_str), Some("1"));
}

#[test]
fn the_last_known_leader_survives_a_new_min_isr() {
    let mut fixture = Fixture::new(Rules::all());
    for broker in [3, 2, 1] {
        fixture.restart(broker, 2, false).reply.unwrap();
    }
    assert_eq!(fixture.candidates(), (None, vec![], vec![], Some(1)));
    alter(&mut fixture, &[set("min.insync.replicas", "3")]);
    assert_eq!(fixture.candidates(), (None, vec![], vec![], Some(1)));
}

#[test]
fn enabling_unclean_elections_elects_missing_leaders() {
    let mut fixture = Fixture::new(Rules::all());
    propose(&mut fixture, &[1, 2]);
    let _ = fixture.fence(2);
    let _ = fixture.fence(1);
    assert_eq!(fixture.candidates(), (None, vec![], vec![1, 2], Some(1)));
    assert!(fixture.controller.elect_orphans().is_empty());
    let events = alter(&mut fixture, &[set("unclean.leader.election.enable", "TRUE")]);
    assert!(matches!(events.as_slice(), [Event::Configure { unclean: true, changes, .. }] if changes.is_empty()));
    assert_eq!(fixture.state().leader, None, "the election is a separate step");
    let decisions = fixture.controller.elect_orphans();
    let events: Vec<_> = decisions.into_iter().flat_map(|d| d.events).collect();
    assert!(
        matches!(events.as_slice(), [Event::Elect { unclean: false, change, .. }] if change.state.leader == Some(3))
    );
    assert_eq!(fixture.candidates(), (Some(3), vec![3], vec![], None));
}

#[test]
fn other_configs_emit_no_event_and_unchanged_ones_no_record() {
    let mut fixture = Fixture::new(Rules::all());
    let told = fixture.controller.image().delta(TP).unwrap().metadata_offset;
    assert!(alter(&mut fixture, &[set("retention.ms", " 60000 ")]).is_empty());
    assert_eq!(configs(&fixture).get("retention.ms").map(String::as_str), Some("60000"));
    assert_eq!(fixture.controller.image().delta(TP).unwrap().metadata_offset, told);
    let before = fixture.log.len();
    assert!(alter(&mut fixture, &[set("retention.ms", "60000")]).is_empty());
    assert_eq!(fixture.log.len(), before, "unchanged");
    let decision = fixture.run(|c, _| c.alter_configs("orders", &[set("retention.ms", "1")], true));
    assert_eq!((decision.reply, decision.records), (Ok(()), vec![]), "only validated");
}

#[test]
fn append_and_subtract_change_list_items() {
    let mut fixture = Fixture::new(Rules::all());
    let change =
        |change: fn(String) -> ConfigChange, items: &str| ("cleanup.policy".to_owned(), change(items.to_owned()));
    alter(&mut fixture, &[change(ConfigChange::Append, "compact,delete")]);
    assert_eq!(configs(&fixture)["cleanup.policy"], "delete,compact", "appended to the default");
    alter(&mut fixture, &[change(ConfigChange::Subtract, "delete")]);
    assert_eq!(configs(&fixture)["cleanup.policy"], "compact");
    let append = |name: &str| (name.to_owned(), ConfigChange::Append("1".to_owned()));
    assert_eq!(error(&mut fixture, "orders", &[append("retention.ms")]), Some(ResponseError::InvalidConfig));
    assert_eq!(error(&mut fixture, "orders", &[append("no.such.config")]), Some(ResponseError::InvalidConfig));
}

#[test]
fn alter_configs_unsets_configs_that_it_does_not_name() {
    let mut fixture = Fixture::new(Rules::all());
    let wanted = [("retention.ms".to_owned(), "5".to_owned())];
    let decision = fixture.run(|c, _| c.replace_configs("orders", &wanted, false));
    assert_eq!(decision.reply, Ok(()));
    assert!(matches!(decision.events.as_slice(), [Event::Configure { min_isr: 1, .. }]), "{:?}", decision.events);
    assert_eq!(configs(&fixture).into_iter().collect::<Vec<_>>(), wanted);
}

#[test]
fn changes_that_kafka_refuses_are_refused() {
    let mut fixture = Fixture::new(Rules::all());
    let good = set("retention.ms", "5");
    let twice = [good.clone(), set("retention.ms", "6")];
    for (topic, changes, expected) in [
        ("orders", &twice[..], ResponseError::InvalidRequest),
        ("orders", &[good.clone(), set("min.insync.replicas", "0")], ResponseError::InvalidConfig),
        ("orders", &[set("no.such.config", "0")], ResponseError::InvalidConfig),
        ("orders", &[set("cleanup.policy", &"x".repeat(40_000))], ResponseError::InvalidConfig),
        ("nothing", std::slice::from_ref(&good), ResponseError::UnknownTopicOrPartition),
        ("a/b", std::slice::from_ref(&good), ResponseError::InvalidTopicException),
        ("", std::slice::from_ref(&good), ResponseError::InvalidRequest),
    ] {
        assert_eq!(error(&mut fixture, topic, changes), Some(expected), "{topic} {changes:?}");
    }
    assert!(!configs(&fixture).contains_key("retention.ms"));
}

#[test]
fn every_default_is_valid() {
    for config in TOPIC_CONFIGS {
        assert_eq!(check_value(config.name, config.default).as_deref(), Ok(config.default), "{}", config.name);
    }
    assert!(TOPIC_CONFIGS.is_sorted_by_key(|c| c.name));
}

/// A table that accepts any configuration.
pub(super) struct Anything;

impl ConfigTable for Anything {
    fn list(&self, name: &str) -> Option<String> {
        (name == "list").then(|| "a".to_owned())
    }

    fn check(&self, all: BTreeMap<String, String>) -> Result<BTreeMap<String, String>, TopicError> {
        Ok(all)
    }
}

fn alter_all(fixture: &mut Fixture, changes: &[(String, ConfigChange)]) -> Decision<Result<(), TopicError>> {
    fixture.run(|c, _| c.alter_resource(&ConfigResource::Brokers, changes, &Anything, false))
}

#[test]
fn a_new_cluster_default_affects_each_topic_without_its_own_value() {
    let mut fixture = Fixture::with_topic(Rules::all(), &[]);
    let own = CreateTopic { id: TopicId(8), ..topic("own") };
    let own = CreateTopic { configs: vec![("min.insync.replicas".to_owned(), Some("1".to_owned()))], ..own };
    let other = CreateTopic { id: TopicId(9), num_partitions: 2, ..topic("other") };
    let created = fixture.run(|c, _| c.create_topics(vec![own, other], false)).reply;
    assert!(created.iter().all(Result::is_ok), "{created:?}");
    propose(&mut fixture, &[1]);
    let stale = fixture.alter(&[1, 2]);
    let before = fixture.controller.image().offset();

    let decision = alter_all(&mut fixture, &[set("min.insync.replicas", "2")]);
    let told = |event: &Event| match event {
        Event::Configure { topic, min_isr: 2, unclean: false, metadata_offset, changes } => {
            Some((topic.0, metadata_offset - before, changes.len()))
        }
        _ => None,
    };
    // After the cluster-wide record: for each affected topic its own record and its partitions.
    let steps: Vec<_> = decision.events.iter().map(told).collect();
    assert_eq!(steps, [Some((7, 3, 1)), Some((9, 6, 2))]);
    assert_eq!(decision.records.len(), 6);
    assert_eq!(fixture.state().partition_epoch, 2);
    let image = fixture.controller.image();
    assert_eq!([7, 8, 9].map(|id| image.min_isr(TopicId(id))), [2, 1, 2]);
    assert_eq!(image.delta(TP).map(|d| (d.min_isr, d.metadata_offset)), Some((2, before + 6)));
    let refused = fixture.run(|c, _| c.alter_partition(stale)).reply;
    assert_eq!(refused, Err(bellwether_trace::ErrorCode::InvalidUpdateVersion));

    assert!(alter_all(&mut fixture, &[set("min.insync.replicas", "2")]).records.is_empty(), "unchanged");
    let decision = alter_all(&mut fixture, &[set("unclean.leader.election.enable", "true")]);
    assert!(decision.events.iter().all(|e| matches!(e, Event::Configure { changes, .. } if changes.is_empty())));
    assert_eq!(decision.events.len(), 3);
    assert_eq!(fixture.controller.image().delta(TP).unwrap().metadata_offset, before + 10);
    let mut replace = |configs: &[(String, String)]| {
        fixture.run(|c, _| c.replace_resource(&ConfigResource::Brokers, configs, &Anything, false))
    };
    assert!(replace(&[]).reply.is_err_and(|refused| refused.message.contains("cannot be removed")));
    let one = replace(&[("min.insync.replicas".to_owned(), "1".to_owned())]);
    assert_eq!((one.reply, one.events.len()), (Ok(()), 3));
    let image = fixture.controller.image();
    assert_eq!((image.min_isr(TOPIC), image.unclean(TOPIC)), (1, false));
}

#[test]
fn cluster_wide_configs_cannot_be_set_for_one_broker() {
    let mut fixture = Fixture::new(Rules::all());
    let mut one = |name: &str| {
        let (broker, change) = (ConfigResource::Broker(1), [set(name, "2")]);
        fixture
            .run(|c, _| c.alter_resource(&broker, &change, &Anything, false))
            .reply
            .map_err(|refused| refused.message)
    };
    let refused = "Broker-level min.insync.replicas cannot be altered while ELR is enabled.";
    assert_eq!(one("min.insync.replicas"), Err(refused.to_owned()));
    assert!(one("unclean.leader.election.enable").is_ok(), "as in Kafka, where it has no effect either");
    assert_eq!(one("log.segment.bytes"), Ok(()));
    let image = fixture.controller.image();
    assert_eq!(image.configs(&ConfigResource::Broker(1)).map(BTreeMap::len), Some(2));
    assert_eq!(image.configs(&ConfigResource::Broker(2)), None);
}

#[cfg(any(debug_assertions, feature = "mutants"))]
mod mutants {
    use super::*;

    #[test]
    fn without_config_new_partition_epoch_an_isr_from_the_old_value_is_accepted() {
        for (rules, accepted) in [(Rules::all(), false), (Rules::without(Rule::ConfigNewPartitionEpoch), true)] {
            let mut fixture = Fixture::new(rules);
            let stale = fixture.alter(&[1, 2]);
            alter(&mut fixture, &[set("min.insync.replicas", "3")]);
            assert_eq!(fixture.run(|c, _| c.alter_partition(stale)).reply.is_ok(), accepted);
        }
    }

    #[test]
    fn without_config_keeps_elr_the_elr_is_cleared() {
        for (rules, elr) in [(Rules::all(), vec![2, 3]), (Rules::without(Rule::ConfigKeepsElr), vec![])] {
            let mut fixture = Fixture::new(rules);
            propose(&mut fixture, &[1]);
            alter(&mut fixture, &[set("min.insync.replicas", "3")]);
            assert_eq!(fixture.state().elr, elr);
        }
    }
}
