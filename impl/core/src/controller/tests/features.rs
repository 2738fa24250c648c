//! UpdateFeatures and UnregisterBroker.

use super::*;
use crate::{FEATURES, Feature};

fn feature(name: &str) -> &'static Feature {
    FEATURES.iter().find(|feature| feature.name == name).expect(name)
}

fn update(name: &str, level: i16, upgrade: Option<UpgradeType>) -> FeatureUpdate {
    FeatureUpdate { name: name.to_owned(), level, upgrade }
}

#[test]
fn a_changed_feature_level_is_stored_in_the_log() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let down = [update("group.version", 0, Some(UpgradeType::Downgrade))];
    assert_eq!(fixture.run(|c, _| c.update_features(&down, true)).records, []);
    assert!(fixture.controller.image().has_consumer_protocol(), "it was only validated");
    assert_eq!(fixture.run(|c, _| c.update_features(&down, false)).reply, Ok(()));
    let level = |fixture: &Fixture| fixture.controller.image().level_of(feature("group.version"));
    assert_eq!((level(&fixture), fixture.controller.image().has_consumer_protocol()), (0, false));
    // A controller that replays the log has the same level.
    let mut image = MetadataImage::new(TopicDefaults::default());
    image.apply_batch(0, &fixture.log).unwrap();
    assert!(!image.has_consumer_protocol());
    let up = [update("group.version", 1, Some(UpgradeType::Upgrade))];
    assert_eq!(fixture.run(|c, _| c.update_features(&up, false)).reply, Ok(()));
    assert_eq!(level(&fixture), 1);
    assert_eq!(fixture.run(|c, _| c.update_features(&up, false)).records, [], "nothing changes");
}

#[test]
fn kraft_version_is_upgraded_without_a_record_and_never_downgraded() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let up = fixture.run(|c, _| c.update_features(&[update("kraft.version", 1, Some(UpgradeType::Upgrade))], false));
    assert_eq!((up.reply, up.records), (Ok(()), vec![]));
    assert_eq!(fixture.controller.image().level_of(feature("kraft.version")), 0);
    fixture.controller.image.set_kraft_version(1);
    let down = [update("kraft.version", 0, Some(UpgradeType::Downgrade))];
    let refused = fixture.run(|c, _| c.update_features(&down, false)).reply.unwrap_err();
    assert!(refused.message.ends_with("Can't downgrade the version of this feature."), "{refused:?}");
}

#[test]
fn one_invalid_update_fails_the_whole_request() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let (up, down) = (Some(UpgradeType::Upgrade), Some(UpgradeType::Downgrade));
    for (name, level, upgrade, why) in [
        ("group.version", 0, None, "The controller does not support the given upgrade type."),
        ("group.version", -1, up, "A feature version cannot be less than 0."),
        ("group.version", 2, up, "Local controller 0 only supports versions 0-1"),
        ("group.version", 0, up, "Can't downgrade the version of this feature without setting the upgrade type"),
        ("metadata.version", 6, down, "Local controller 0 only supports versions 7-27"),
        ("metadata.version", 26, down, "Refusing to perform the requested downgrade"),
        ("share.version", 3, up, "Local controller 0 only supports versions 0-2"),
        ("nonsense", 1, up, "Local controller 0 does not support this feature."),
        ("nonsense", 0, up, "Feature nonsense not found."),
    ] {
        let updates = [update("group.version", 0, down), update(name, level, upgrade)];
        let decision = fixture.run(|c, _| c.update_features(&updates, false));
        let refused = decision.reply.expect_err(why);
        let expected = format!("Invalid update version {level} for feature {name}. {why}");
        assert!(refused.message.starts_with(&expected), "{}", refused.message);
        assert_eq!((refused.error, decision.records), (ResponseError::InvalidUpdateVersion, vec![]));
    }
}

#[test]
fn setting_a_feature_to_its_current_level_succeeds() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let current = |f: &Feature| update(f.name, fixture.controller.image().level_of(f), Some(UpgradeType::Upgrade));
    let updates: Vec<_> = FEATURES.iter().map(current).collect();
    let decision = fixture.run(|c, _| c.update_features(&updates, false));
    assert_eq!((decision.reply, decision.records), (Ok(()), vec![]));
}

/// Unregisters a broker, and writes all decisions to the log.
fn unregister(fixture: &mut Fixture, broker: NodeId) -> Vec<Event> {
    let decisions = fixture.controller.unregister(broker).unwrap();
    let mut events = Vec::new();
    for decision in decisions {
        events.extend(fixture.run(|_, _| decision).events);
    }
    events
}

#[test]
fn an_unregistered_broker_leads_nothing_and_leaves_the_cluster() {
    let mut fixture = Fixture::new(Rules::all());
    let epoch = fixture.epoch(1);
    let events = unregister(&mut fixture, 1);
    assert!(matches!(events[..], [Event::Fence { broker: 1, .. }, Event::Unregister { broker: 1, .. }]), "{events:?}");
    let image = fixture.controller.image();
    assert_eq!(image.brokers().keys().copied().collect::<Vec<_>>(), [2, 3]);
    assert_eq!(image.partition(TP).map(|p| (p.leader, p.isr.clone())), Some((Some(2), vec![2, 3])));
    // Partitions still see a fenced broker, so fetches from an older incarnation are refused.
    let status = image.statuses().get(&1).copied();
    assert_eq!(status.map(|s| (s.broker_epoch, s.fenced)), Some((epoch, true)));
    let refused = fixture.controller.unregister(1).unwrap_err();
    assert_eq!(refused.error, ResponseError::BrokerIdNotRegistered);
}

#[test]
fn an_unregistered_broker_stays_out_until_it_restarts() {
    let mut fixture = Fixture::new(Rules::all());
    let broker_epoch = fixture.epoch(1);
    unregister(&mut fixture, 1);
    let heartbeat = Heartbeat { broker: 1, broker_epoch, metadata_offset: 99, want_shut_down: false };
    let reply = fixture.run(|c, now| c.heartbeat(now, heartbeat)).reply;
    assert_eq!(reply, Err(ResponseError::BrokerIdNotRegistered));
    // It stopped cleanly, and can prove it.
    let request = Registration { previous_broker_epoch: broker_epoch, ..registration(1, 2) };
    let decision = fixture.run(|c, now| c.register(now, request));
    assert!(matches!(decision.events.as_slice(), [Event::Register { broker: 1, clean: true, .. }]));
    assert!(fixture.heartbeat(1).is_ok());
    assert!(fixture.controller.image().unfenced(1));
}
