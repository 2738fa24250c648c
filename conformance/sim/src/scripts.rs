//! Replays the request scripts on simulated nodes, and compares the responses with those recorded from Apache Kafka.

use std::collections::BTreeMap;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;
use std::sync::Arc;

use bellwether_broker::{Config, Node, StartError, TraceSink};
use bellwether_env::net::TcpListener;
use bellwether_env::sim::{Latency, World};
use bellwether_env::task::JoinHandle;
use bellwether_responses::simulated::{self, Nodes, SILENT_PORT, Storage};
use tokio::sync::oneshot;

pub use bellwether_responses::simulated::scripts;

use crate::budget::Budget;
use crate::cluster::host;
use crate::expect::Failure;
use crate::inspect::Disk;
use crate::run::describe_panic;

/// The nodes of a script. They write no traces: scripts also send requests that only a broker would send, and the model
/// does not explain those.
struct Hosts {
    world: Arc<World>,
    running: BTreeMap<i32, Running>,
    /// The data directory of each broker that has one.
    dirs: BTreeMap<i32, PathBuf>,
    /// The problems that the inspection of a stopped broker's disk has found.
    wrong: Vec<String>,
}

/// The sender that stops a node, and the node's task.
type Running = (oneshot::Sender<()>, JoinHandle<Result<(), StartError>>);

impl Nodes for Hosts {
    fn host(&self, node: i32) -> String {
        host(node).name()
    }

    fn start(&mut self, node: i32, configuration: &str) -> io::Result<()> {
        let (mut config, (stop, stopped)) = (Config::default(), oneshot::channel());
        config.read_text(configuration).map_err(io::Error::other)?;
        self.dirs.extend(config.log_dir.clone().filter(|_| config.broker).map(|dir| (node, dir)));
        let ended = self.world.start(host(node), async move {
            let _silent = TcpListener::bind_all(SILENT_PORT).await;
            let node = Node::start(config, Arc::new(TraceSink::off())).await?;
            if stopped.await.is_ok() {
                node.shutdown().await;
            }
            Ok(())
        });
        self.running.insert(node, (stop, ended));
        Ok(())
    }

    async fn act(&mut self, what: &str, node: i32) {
        match what {
            "pause" => self.world.pause(host(node)),
            "resume" => self.world.resume(host(node)),
            _ => {
                if let Some((stop, ended)) = self.running.remove(&node).filter(|_| what == "stop") {
                    let _ = stop.send(());
                    let _ = ended.await;
                    let disk = self.dirs.get(&node).map(|dir| Disk { world: &self.world, host: host(node), dir });
                    self.wrong.extend(disk.and_then(|disk| disk.inspect_stopped().err()).map(|Failure(why)| why));
                }
                self.world.kill(host(node));
            }
        }
    }
}

/// Plays one of [`scripts`]. Returns the number of responses, or the first difference from Kafka that is not declared.
pub fn play_script(name: &'static str) -> Result<usize, String> {
    let mut steps = 0;
    for storage in Storage::all_for(name) {
        let place = if *storage == Storage::Memory { "with records in memory, " } else { "" };
        steps = play_with(name, *storage).map_err(|why| format!("{place}{why}"))?;
    }
    Ok(steps)
}

fn play_with(name: &'static str, storage: Storage) -> Result<usize, String> {
    let play = || {
        World::run(1, Latency { at_once: 1_000, most_ms: 1 }, async |world| {
            let _listed = Budget::USUAL.apply(&world, format!("the script {name}"));
            let mut hosts = Hosts { world, running: BTreeMap::new(), dirs: BTreeMap::new(), wrong: Vec::new() };
            let mut verdict = simulated::check(name, storage, &mut hosts).await?;
            verdict.wrong.append(&mut hosts.wrong);
            Ok(verdict)
        })
    };
    let verdict = catch_unwind(AssertUnwindSafe(play)).unwrap_or_else(|panic| Err(describe_panic(&*panic)))?;
    verdict.wrong.into_iter().next().map_or(Ok(verdict.steps), Err)
}
