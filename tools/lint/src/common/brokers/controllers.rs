//! Takes each setting from the node that uses it, in a cluster whose controllers are not brokers.
//!
//! - The controller elects leaders (`ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic`).
//! - With eligible leader replicas, the first controller stores its `min.insync.replicas` for the whole cluster
//!   (`ActivationRecordsGenerator`), and that overrides the files of the brokers.
//! - The controller's `default.replication.factor` applies to topics that clients create (`ControllerServer`), and the
//!   broker's to topics that are created on first use. From 4.3, a broker that does not set it leaves those to the
//!   controller too (`DefaultAutoTopicCreationManager`).

use super::matters;
use super::node::KafkaNode;
use crate::found::Found;
use crate::place::printable;
use crate::server::{KAFKA, MIN_ISR, REPLICAS, UNCLEAN};
use crate::settings::{Entry, Origin};
use crate::version::Version;

/// The settings that a controller may decide, each with Kafka's default and with why the controller's value matters.
const DECIDED: [(&str, &str, &str); 3] = [
    (REPLICAS, "1", "applies to the topics that clients create"),
    (MIN_ISR, "1", "overrides the brokers' from Kafka 4.1 on"),
    (UNCLEAN, "false", "decides elections"),
];

/// Gives each node the settings that are in effect. A node can be blamed only for the settings that it decides.
pub(crate) fn apply(nodes: &mut Vec<KafkaNode>, found: &mut Found) {
    let Some(controller) = nodes.iter().find(|node| !node.is_broker()) else { return };
    // If the version is unknown, both kinds of node must be safe.
    let version = controller.version.as_ref().map(|(version, _)| *version);
    let is_used = |key: &str| key != MIN_ISR || version.is_none_or(|version| version.elr_level() > 0);
    let of_controller = DECIDED.map(|(key, default, _)| inherited(controller, key, default));
    let is_known = !controller.config.is_partial;

    // During a migration, brokers that still use ZooKeeper elect a controller among themselves.
    for broker in nodes.iter_mut().filter(|node| is_known && !node.is_controller() && node.zookeepers().is_empty()) {
        for decided in &of_controller {
            let own = broker.entry(&decided.key);
            let is_replaced = match &*decided.key {
                REPLICAS => own.is_none() && version >= Some(Version(4, 3)),
                MIN_ISR => version.is_some() && is_used(MIN_ISR),
                _ => true,
            };
            if is_replaced {
                if let Some((own, place)) =
                    own.filter(|own| own.word() != decided.word()).zip(own.and_then(Entry::place))
                {
                    let key = printable(own.written_key());
                    let why = format!("{key} has no effect on a broker, because the controllers decide this setting.");
                    found.ignored.push((place.clone(), why));
                }
                broker.config.entries.push(decided.clone());
            }
        }
    }

    let broker = nodes.iter().find(|node| node.is_broker());
    let mut of_broker: Vec<Entry> = broker.map_or(Vec::new(), |broker| {
        let others = broker.config.entries.iter().filter(|entry| matters(&entry.key) && entry.key != MIN_ISR);
        others.map(|entry| inherited(broker, &entry.key, "")).chain([inherited(broker, MIN_ISR, "1")]).collect()
    });
    let has_brokers = broker.is_some();
    let own_keys = || DECIDED.into_iter().filter(|(key, ..)| is_used(key));
    of_broker.retain(|entry| own_keys().all(|(key, ..)| entry.key != key));
    nodes.retain(|node| has_brokers || own_keys().any(|(key, ..)| node.entry(key).is_some()));
    for controller in nodes.iter_mut().filter(|node| !node.is_broker()) {
        let name = if controller.name.is_empty() { "this controller".to_owned() } else { printable(&controller.name) };
        let own = own_keys().map(|(key, value, effect)| {
            let owner = format!("{KAFKA}; {name} does not set it, and a controller's value {effect}");
            controller.entry(key).cloned().unwrap_or_else(|| Entry::default_of(&owner, key, value))
        });
        let roles = controller.entry("process.roles").cloned();
        controller.config.entries = own.chain(roles).chain(of_broker.iter().cloned()).collect();
        controller.config.is_partial |= !has_brokers;
    }
}

/// A node's setting, for use by another node. A finding about a default stands only at the node that has the default.
fn inherited(node: &KafkaNode, key: &str, default: &str) -> Entry {
    let entry = node.entry(key).cloned().unwrap_or_else(|| Entry::default_of(KAFKA, key, default));
    if entry.place().is_some() { entry } else { Entry { origin: Origin::Other(entry.origin.to_string()), ..entry } }
}
