//! Injects the faults of a simulation and runs its commands at their scheduled times, and ends each fault when it is
//! due.

use std::collections::BTreeMap;
use std::time::Duration;

use bellwether_client::Client;
use bellwether_env::task::JoinSet;
use bellwether_env::time::{self, Instant};
use bellwether_trace::NodeId;
use bellwether_workload::load::{self, CommandOutcome, SharedHistory};

use crate::cluster::{BROKERS, Cluster, host};
use crate::isolation::Isolation;
use crate::quorum::Step;
use crate::quorum::operator::Operator;
use crate::simulation::{Fault, Simulation};

/// A scheduled action.
enum Due {
    Begin(Fault),
    Step(Step),
    Start(NodeId),
    /// Check whether the node has stopped, then restart it after this many ms.
    Stopped(NodeId, u64),
    Resume(NodeId),
    /// Repair the disk, and restart the process, which may have stopped using it.
    Repair(NodeId),
    Watch(Watch),
    Isolate(Isolation),
    /// An isolation that waits for events. The fields are those of [`Watch`].
    IsolateAfter {
        isolation: Isolation,
        seen: usize,
        left_ms: u64,
    },
}

/// A crash that waits for an event.
struct Watch {
    event: &'static str,
    /// The number of trace events that have been searched so far.
    seen: usize,
    left_ms: u64,
    back_ms: u64,
}

/// The follow-up of an action, and the delay until it is due, in ms.
type Later = Option<(u64, Due)>;

/// Interval for checking whether a node has stopped, in ms.
const POLL_MS: u64 = 5;
/// How long a fault waits for its event, in ms.
const WATCH_MS: u64 = 1_500;

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

/// Runs all faults and commands. When it returns, every node is running and no fault remains.
pub(crate) async fn carry_out(
    simulation: &Simulation,
    cluster: &mut Cluster,
    client: &Client,
    operator: &mut Operator,
    history: &SharedHistory,
) -> Vec<String> {
    let ends = time::now() + ms(simulation.lasts_ms);
    let mut faults =
        Faults { cluster, client, operator, history, ends, commands: JoinSet::new(), findings: Vec::new() };
    let begins = simulation.faults.iter().map(|(_, fault)| (fault.at_ms, Due::Begin(fault.what.clone())));
    let steps = simulation.quorum.faults.iter().map(|(_, fault)| (fault.at_ms, Due::Step(fault.step)));
    let isolations = simulation.isolations.iter().map(|(_, isolation)| (isolation.at_ms, Due::Isolate(*isolation)));
    let mut due: BTreeMap<_, _> =
        begins.chain(steps).chain(isolations).enumerate().map(|(nth, (at, what))| ((at, nth), what)).collect();
    let (begun, mut number) = (time::now(), due.len());
    while let Some(((at, _), next)) = due.pop_first() {
        time::sleep_until(begun + ms(at)).await;
        let now = u64::try_from(begun.elapsed().as_millis()).unwrap_or(u64::MAX);
        due.extend(faults.run(next).map(|(after, what)| ((now + after, number), what)));
        number += 1;
    }
    for outcome in faults.commands.join_all().await {
        if let CommandOutcome::Wrong(why) = outcome {
            faults.findings.push(why);
        }
    }
    faults.findings
}

struct Faults<'a> {
    cluster: &'a mut Cluster,
    client: &'a Client,
    operator: &'a mut Operator,
    history: &'a SharedHistory,
    /// The end of the load. No isolation outlasts it.
    ends: Instant,
    commands: JoinSet<CommandOutcome>,
    findings: Vec<String>,
}

impl Faults<'_> {
    fn run(&mut self, due: Due) -> Later {
        let cluster = &mut *self.cluster;
        match due {
            Due::Begin(mut what) => {
                what.nodes_mut().into_iter().for_each(|node| *node = cluster.resolve(*node));
                return self.begin(what);
            }
            Due::Step(step) => return self.step(step),
            Due::Watch(watch) => return self.watch(watch),
            Due::Isolate(isolation) => {
                let seen = cluster.trace.lines().len();
                return Some((0, Due::IsolateAfter { isolation, seen, left_ms: WATCH_MS }));
            }
            Due::IsolateAfter { mut isolation, seen, left_ms } => {
                let limit = self.ends.checked_duration_since(time::now())?;
                if left_ms > 0 && !isolation.is_due(cluster, seen) {
                    let seen = cluster.trace.lines().len();
                    return Some((1, Due::IsolateAfter { isolation, seen, left_ms: left_ms - 1 }));
                }
                isolation.begin(cluster, limit);
            }
            Due::Start(node) => cluster.start(node),
            Due::Resume(node) => cluster.world.resume(host(node)),
            Due::Repair(node) => {
                cluster.world.heal_disk(host(node));
                cluster.world.free_disk(host(node));
                cluster.kill(node);
                cluster.start(node);
            }
            Due::Stopped(node, back_ms) => {
                let Some(ended) = cluster.stopped(node) else { return Some((POLL_MS, due)) };
                self.findings.extend(ended.err());
                return Some((back_ms, Due::Start(node)));
            }
        }
        None
    }

    fn begin(&mut self, what: Fault) -> Later {
        let (world, cluster) = (self.cluster.world.clone(), &mut *self.cluster);
        // Skip faults on a node that is already down, and between a broker and the controller in its own process.
        let is_skipped = match what {
            Fault::Pause { node, .. } => !cluster.serves(node),
            Fault::Cut { from, to, .. } | Fault::SlowLink { from, to, .. } => from == to,
            _ => what.takes_down().is_some_and(|node| !cluster.serves(node)),
        };
        if is_skipped {
            return None;
        }
        if let Some((counted, node, lasts_ms)) = what.summary() {
            cluster.count_fault(counted, node, lasts_ms, || format!("has a fault: {what}"));
        }
        match what {
            Fault::Kill { node, back_ms } => {
                cluster.kill(node);
                return Some((back_ms, Due::Start(node)));
            }
            Fault::PowerCut { node, back_ms } => {
                cluster.cut_power(node);
                return Some((back_ms, Due::Start(node)));
            }
            Fault::LostDisk { node, back_ms } => {
                cluster.lose_disk(node);
                return Some((back_ms, Due::Start(node)));
            }
            Fault::ShutDown { node, back_ms } => {
                cluster.stop(node);
                return Some((POLL_MS, Due::Stopped(node, back_ms)));
            }
            Fault::Pause { node, lasts_ms } => {
                world.pause(host(node));
                return Some((lasts_ms, Due::Resume(node)));
            }
            Fault::Cut { from, to, lasts_ms } => world.cut(host(from), host(to), ms(lasts_ms)),
            Fault::SlowLink { from, to, extra_ms, lasts_ms } => {
                world.slow_down(host(from), host(to), ms(extra_ms), ms(lasts_ms));
            }
            Fault::Reset { one, other } => world.reset(host(one), host(other)),
            Fault::SlowDisk { node, each_ms, lasts_ms } => world.slow_disk(host(node), ms(each_ms), ms(lasts_ms)),
            Fault::FullDisk { node, left, lasts_ms } => {
                world.fill_disk(host(node), left);
                cluster.mark_disk_failed(node);
                return Some((lasts_ms, Due::Repair(node)));
            }
            Fault::BrokenDisk { node, lasts_ms } => {
                world.fail_disk(host(node), "", Duration::MAX);
                cluster.mark_disk_failed(node);
                return Some((lasts_ms, Due::Repair(node)));
            }
            Fault::Command(command) => {
                let (client, history) = (self.client.clone(), self.history.clone());
                self.commands.spawn(async move { load::carry_out(&client, &history, &command).await });
            }
            Fault::Clock { node, off_by_ms } => world.set_clock(host(node), off_by_ms * 1000),
        }
        None
    }

    fn step(&mut self, step: Step) -> Later {
        let cluster = &mut *self.cluster;
        match step {
            Step::Isolate { node, sends, receives, lasts_ms } => {
                let node = cluster.resolve(node);
                cluster.count_fault("isolated controllers", node, lasts_ms, || {
                    "is cut off from the other controllers".into()
                });
                for other in cluster.controllers().iter().filter(|other| **other != node) {
                    if !sends {
                        cluster.world.cut(host(node), host(*other), ms(lasts_ms));
                    }
                    if !receives {
                        cluster.world.cut(host(*other), host(node), ms(lasts_ms));
                    }
                }
            }
            Step::CrashAfter { event, back_ms } => {
                let seen = cluster.trace.lines().len();
                return self.watch(Watch { event, seen, left_ms: WATCH_MS, back_ms });
            }
            Step::ReplaceDisk { node, back_ms } => {
                let restart = self.begin(Fault::Kill { node, back_ms })?;
                self.cluster.replace_disk(node);
                self.cluster.count_fault("replaced disks", node, 0, || "gets an empty disk".into());
                return Some(restart);
            }
            Step::CreateTopic => self.operator.create_topic(),
            Step::Upgrade => self.operator.upgrade(),
            Step::RemoveVoter { node, back_ms } => {
                self.operator.remove_voter(cluster.trace.replica(cluster.resolve(node)), ms(back_ms));
            }
        }
        None
    }

    fn watch(&mut self, watch: Watch) -> Later {
        let (found, seen) = {
            let lines = self.cluster.trace.lines();
            (lines[watch.seen..].iter().find(|line| line.event.name() == watch.event).map(|line| line.n), lines.len())
        };
        match found {
            // A node that is also a broker is only killed: a power cut could lose acknowledged records.
            Some(node) if node <= BROKERS => self.begin(Fault::Kill { node, back_ms: watch.back_ms }),
            Some(node) => self.begin(Fault::PowerCut { node, back_ms: watch.back_ms }),
            None => Some((1, Due::Watch(Watch { seen, left_ms: watch.left_ms.checked_sub(1)?, ..watch }))),
        }
    }
}
