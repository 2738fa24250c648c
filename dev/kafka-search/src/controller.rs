//! The replication logic of Kafka's controller. `dev/kafka-search/README.md` describes the search.
//!
//! | module | holds |
//! |---|---|
//! | [`steps`], [`histories`] | the steps, and their two sources |
//! | [`cluster`] | takes the steps: the brokers' processes, the operator and the network |
//! | [`replicas`] | the trace, and the replicas, which take the model's steps |
//! | [`kafka`], [`events`] | Kafka's decisions, and their events |
//! | [`ours`] | our controller's decision in the same state |
//! | [`differences`], [`causes`] | the kinds of failure |

mod causes;
mod cluster;
mod differences;
mod events;
mod histories;
mod kafka;
mod ours;
mod replicas;
mod steps;

use bellwether_trace::Rule;

use self::cluster::Cluster;
use self::steps::Step;
use crate::coordinator::{Coordinator, Known};
use crate::jvm::Jvm;
use crate::outcome::Outcome;

const MODEL: &str = "model/deviations.md";
const DEVIATIONS: &str = "impl/deviations.md";
const UNCLEAN_AT_ONCE: &str = "specs/deviations.md#deviationbrokerunclean-at-once";
const KAFKA: &str = "specs/kafka.md";
const FINDINGS: &str = "specs/findings/controller.md";
const REMOVED: &str = "specs/findings/removed-replica.md";
const STUCK: &str = "specs/findings/stuck-reassignment.md";
const RAISED: &str = "specs/findings/raised-min-isr.md";
const TWICE: &str = "specs/findings/request-twice.md";

pub struct Controller;

impl Coordinator for Controller {
    const NAME: &'static str = "controller";
    const DRIVER: &'static str = "bellwether.search.controller.ControllerDriver";
    const MODEL: &'static str = bellwether_model::replication::NAME;
    const CLASSES: &'static [&'static str] = &[
        "org.apache.kafka.controller.Broker",
        "org.apache.kafka.controller.ClusterControlManager",
        "org.apache.kafka.controller.ConfigurationControlManager",
        "org.apache.kafka.controller.Partition",
        "org.apache.kafka.controller.ReplicationControlManager",
    ];
    const KNOWN: &'static [Known] = &[
        Known { kind: "differs: a broker must catch up with the controller's snapshot", page: DEVIATIONS },
        Known { kind: "differs: a heartbeat asks to be fenced", page: DEVIATIONS },
        Known { kind: "differs: a new controller forgets what a controlled shutdown waits for", page: DEVIATIONS },
        Known { kind: "differs: a new order starts a partition epoch", page: DEVIATIONS },
        Known { kind: "differs: a second reassignment has its own list of added replicas", page: DEVIATIONS },
        Known { kind: "differs: an unclean election comes at another time", page: UNCLEAN_AT_ONCE },
        Known { kind: "differs: a reassignment completes without a replica that stays", page: MODEL },
        Known { kind: "violated: a reassignment completes without a replica that stays", page: MODEL },
        Known { kind: "differs: a reassignment is cancelled without a replica in the ISR", page: MODEL },
        Known { kind: "rejected: a reassignment is cancelled without a replica in the ISR", page: MODEL },
        Known { kind: "differs: only the epochs of a partition", page: KAFKA },
        Known { kind: "differs: min.insync.replicas clears the ELR", page: FINDINGS },
        Known { kind: "violated: min.insync.replicas clears the ELR", page: FINDINGS },
        Known { kind: "violated: the last known leader is elected after the ELR was cleared", page: FINDINGS },
        Known {
            kind: "violated: acks.all-is-durable, because the last known leader is elected after the ELR was cleared",
            page: FINDINGS,
        },
        Known { kind: "differs: an unchanged min.insync.replicas clears the ELR", page: FINDINGS },
        Known { kind: "differs: a reassignment removes a replica of its target", page: FINDINGS },
        Known { kind: "differs: the ELR goes by the replicas of partition 0", page: FINDINGS },
        Known { kind: "rejected: the ELR goes by the replicas of partition 0", page: FINDINGS },
        Known { kind: "differs: a broker that has shut down is unfenced", page: FINDINGS },
        Known { kind: "rejected: a broker that has shut down is unfenced", page: FINDINGS },
        Known { kind: "differs: a reassignment completes only after its election", page: FINDINGS },
        Known { kind: "differs: a removed replica is eligible", page: REMOVED },
        Known { kind: "violated: a removed replica is eligible", page: REMOVED },
        Known { kind: "violated: acks.all-is-durable, because a removed replica is eligible", page: REMOVED },
        Known { kind: "differs: a removed replica that is eligible cannot be added", page: FINDINGS },
        Known { kind: "rejected: any change drops a removed replica from the ELR", page: MODEL },
        Known { kind: "differs: a replica is both added and removed", page: STUCK },
        Known { kind: "differs: min.insync.replicas starts no partition epoch", page: RAISED },
        Known { kind: "violated: a leader has a lower min.insync.replicas", page: RAISED },
        Known { kind: "violated: acks.all-is-durable, because a leader has a lower min.insync.replicas", page: RAISED },
        Known { kind: "differs: a refused ISR starts no partition epoch", page: TWICE },
        Known { kind: "violated: a refused ISR is accepted later", page: TWICE },
        Known { kind: "violated: acks.all-is-durable, because a refused ISR is accepted later", page: TWICE },
    ];
    const MISTAKES: &'static [&'static str] = &["election.in-sync", "elr.unclean-leaves"];

    type Step = Step;

    fn history(seed: u64) -> Vec<Step> {
        if seed.is_multiple_of(8) { histories::of_model(seed) } else { histories::random(seed) }
    }

    fn run(jvm: &mut Jvm, steps: &[Step], outcome: &mut Outcome) -> anyhow::Result<()> {
        // We play the brokers, so a history says nothing about their rules.
        outcome
            .wanted
            .retain(|rule| [Rule::ConfigNewPartitionEpoch, Rule::ConfigKeepsElr, Rule::ElrAssigned].contains(rule));
        Cluster::run(jvm, steps, outcome)
    }
}
