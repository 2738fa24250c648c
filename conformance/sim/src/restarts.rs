//! Simulations in which brokers are killed again and again, in two patterns that random faults seldom produce.

use bellwether_env::sim::Rng;
use bellwether_trace::NodeId;
use bellwether_workload::load::ClientPlan;

use crate::cluster::{BROKERS, CONTROLLER};
use crate::generate::{TEMPORARY, light_load, risky_topic};
use crate::simulation::{Fault, ScheduledFault, Simulation};
use crate::workloads::brokers_from;

/// How long a broker's requests are held back before it is killed: longer than the interval between heartbeats.
const LATE_MS: u64 = 300;
/// The delay of a slow response.
const RESPONSE_MS: u64 = 100;

/// The simulation of a seed, with one of the two patterns.
pub(crate) fn simulation(seed: u64, lasts_ms: u64) -> Simulation {
    let mut rng = Rng::new(seed ^ 0x903);
    let (clients, faults) = match rng.below(2) {
        0 => (light_load(), late_requests(lasts_ms, &mut rng)),
        _ => (risky_load(), unclean_turns(lasts_ms, &mut rng)),
    };
    Simulation::new(seed, lasts_ms, clients, faults)
}

fn broker(rng: &mut Rng) -> NodeId {
    1 + rng.below(BROKERS as u64) as NodeId
}

/// The last fetches and heartbeats of a killed broker arrive after its next process has registered.
///
/// A late fetch matters only if it opens a fetch session, so the broker's connections are reset first. A late heartbeat
/// matters only until the new process has caught up. Slow responses make both windows long enough to hit.
fn late_requests(lasts_ms: u64, rng: &mut Rng) -> Vec<ScheduledFault> {
    let mut faults = Vec::new();
    let mut at_ms = 200 + rng.below(500);
    while at_ms < lasts_ms {
        let [victim, second, third] = brokers_from(broker(rng));
        let late_ms = at_ms + rng.below(2 * RESPONSE_MS);
        for other in [second, third, CONTROLLER] {
            let responses = Fault::SlowLink { from: other, to: victim, extra_ms: RESPONSE_MS, lasts_ms: 1_500 };
            let extra_ms = 600 + rng.below(1_000);
            let requests = Fault::SlowLink { from: victim, to: other, extra_ms, lasts_ms: LATE_MS };
            faults
                .extend([ScheduledFault { at_ms, what: responses }, ScheduledFault { at_ms: late_ms, what: requests }]);
        }
        faults.extend([second, third].map(|other| ScheduledFault { at_ms, what: Fault::Reset { one: victim, other } }));
        faults.push(ScheduledFault {
            at_ms: late_ms + LATE_MS,
            what: Fault::Kill { node: victim, back_ms: 1 + rng.below(50) },
        });
        at_ms += 2_000 + rng.below(500);
    }
    faults
}

fn risky_load() -> Vec<ClientPlan> {
    let topic = || TEMPORARY.to_owned();
    vec![
        ClientPlan::Producer { topic: topic(), acks: -1, idempotent: false, batch: 1, every_ms: 50 },
        ClientPlan::Reader { topic: topic(), partition: 0, rack: None },
        ClientPlan::Reader { topic: topic(), partition: 1, rack: None },
    ]
}

/// Two brokers take turns at being the only live broker. Each turn begins with an unclean election, so their logs
/// diverge.
fn unclean_turns(lasts_ms: u64, rng: &mut Rng) -> Vec<ScheduledFault> {
    let [mut running, mut waiting, absent] = brokers_from(broker(rng));
    let mut at_ms = 500;
    let mut faults = vec![
        ScheduledFault { at_ms: 0, what: Fault::Command(risky_topic()) },
        ScheduledFault { at_ms, what: Fault::Kill { node: absent, back_ms: lasts_ms.saturating_sub(at_ms) } },
    ];
    while at_ms < lasts_ms {
        let back_ms = 1_000 + rng.below(2_000);
        faults.push(ScheduledFault { at_ms, what: Fault::Kill { node: waiting, back_ms } });
        (running, waiting) = (waiting, running);
        at_ms += back_ms;
    }
    faults
}
