//! Plays the scripts to our broker in simulated time, where no step has to wait and none depends on the machine.

use std::collections::BTreeSet;
use std::io;
use std::sync::mpsc;
use std::time::Duration;

use anyhow::ensure;
use bellwether_client::host_and_port;
use bellwether_client::raw::{framed, is_closed};
use bellwether_env::net::{OwnedReadHalf, OwnedWriteHalf, TcpStream};
use bellwether_env::time;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use crate::cluster::{self, TestCluster, Topology};
use crate::host::{self, Call, CallResult, Channel, Queued};
use crate::normal::Kept;
use crate::play::play_on;
use crate::recording::{Comparison, judge};
use crate::{OURS, REFERENCE, archive, restarts};

const PORT: u16 = 9092;
const CONTROLLER_PORT: u16 = 9093;
/// On each node's host, this port must accept connections and never respond.
pub const SILENT_PORT: u16 = 9094;
const SECOND_PORT: u16 = 9095;
const LOGS: &str = "/logs";
const SNAPSHOT_BYTES: &str = "metadata.log.max.record.bytes.between.snapshots";

/// The name prefixes of the scripts that are about records.
const ABOUT_RECORDS: [&str; 11] = [
    "one/compaction",
    "one/delete_records",
    "one/describe_producers",
    "one/fetch",
    "one/list_offsets",
    "one/offset_for_leader_epoch",
    "one/produce_sequences",
    "one/produce_times",
    "one/retention",
    "one/txn_compaction",
    "one/txn_read",
];
/// This script leaves the broker unregistered.
const UNREGISTERS: &str = "one/unregister_broker";

/// The nodes of a simulation.
#[expect(async_fn_in_trait, reason = "a simulation has one thread")]
pub trait Nodes {
    /// The name of a node's host.
    fn host(&self, node: i32) -> String;

    /// Starts a node with the text of a configuration file.
    fn start(&mut self, node: i32, configuration: &str) -> io::Result<()>;

    /// Carries out `stop`, `kill`, `pause` or `resume`.
    async fn act(&mut self, what: &str, node: i32);
}

/// The names of the scripts, such as `one/fetch_limits`. The script `one/secured_networks` is left out, because its
/// client must be at 127.0.0.1.
pub fn scripts() -> Vec<&'static str> {
    archive::names(".yaml").filter(|name| *name != "one/secured_networks").collect()
}

/// Where a broker keeps its records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Storage {
    /// In files. A single broker is restarted after the script, and must still have the state that the script has left.
    Files,
    /// In memory.
    Memory,
}

impl Storage {
    /// The kinds of storage to play a script with. For scripts about records, the responses must be the same with both.
    pub fn all_for(name: &str) -> &'static [Storage] {
        let is_about_records = ABOUT_RECORDS.iter().any(|start| name.starts_with(start));
        if is_about_records { &[Storage::Files, Storage::Memory] } else { &[Storage::Files] }
    }
}

/// The player's view of the nodes.
struct Simulated {
    /// None for a controller without brokers.
    topology: Option<Topology>,
    addresses: Vec<(i32, String)>,
    running: BTreeSet<i32>,
}

impl TestCluster for Simulated {
    fn initial_values(&self) -> anyhow::Result<Kept> {
        Ok(if self.topology.is_none() { cluster::kept_ports((CONTROLLER_PORT, SILENT_PORT)) } else { Kept::new() })
    }

    fn address(&self, node: i32) -> String {
        self.addresses.iter().find(|(own, _)| *own == node).map(|(_, address)| address.clone()).unwrap_or_default()
    }

    fn running(&self) -> Vec<i32> {
        self.topology
            .unwrap_or(Topology::One)
            .brokers()
            .iter()
            .copied()
            .filter(|node| self.running.contains(node))
            .collect()
    }

    fn pause_after_changes(&self) -> Duration {
        Duration::ZERO
    }

    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        host::call(|| Call::Node(what.to_owned(), node)).transpose()?;
        match what {
            "start" | "resume" => self.running.insert(node),
            _ => self.running.remove(&node),
        };
        if what == "start" { self.settle() } else { Ok(()) }
    }
}

impl Simulated {
    fn settle(&self) -> anyhow::Result<()> {
        let (began, running) = (host::now(), self.running());
        let is_ready = |node: &i32| match self.topology {
            Some(_) => cluster::knows_all(&self.address(*node), &running),
            None => cluster::responds(&self.address(*node)),
        };
        while !running.iter().all(is_ready) {
            ensure!(host::now() - began < Duration::from_secs(60), "the nodes did not become ready");
            host::sleep(Duration::from_millis(10))?;
        }
        Ok(())
    }

    fn play(&mut self, name: &str, storage: Storage) -> Result<Comparison, String> {
        let script = archive::script(name)?;
        let responses = self.settle().and_then(|()| play_on(&script, self)).map_err(|error| format!("{error:#}"))?;
        let mut comparison =
            judge(&script, &responses, &archive::recording(REFERENCE, name)?, &archive::recording(OURS, name)?);
        // The logger belongs to a process, which a simulated node does not have.
        comparison.wrong.retain(|wrong| !wrong.contains("root logger"));
        if (self.topology, storage) == (Some(Topology::One), Storage::Files) && name != UNREGISTERS {
            comparison.wrong.extend(restarts::survives_restarts(self).err().map(|error| format!("{name}: {error:#}")));
        }
        Ok(comparison)
    }
}

/// Starts a cluster in the current simulation, plays a script to it, and compares its responses with the recorded ones.
pub async fn check(name: &'static str, storage: Storage, nodes: &mut impl Nodes) -> Result<Comparison, String> {
    let topology = Topology::of(name);
    let own = archive::names(".properties").filter(|start| name.starts_with(start));
    let mut properties: String =
        own.map(|start| archive::text(&format!("scripts/{start}.properties")) + "\n").collect();
    // With frequent snapshots, a restart reads both a snapshot and the records after it.
    if topology == Some(Topology::One) && !archive::text(&format!("scripts/{name}.yaml")).contains(SNAPSHOT_BYTES) {
        properties += &format!("{SNAPSHOT_BYTES}=1000\n");
    }
    let (ids, port) = topology.map_or((&[1][..], CONTROLLER_PORT), |topology| (topology.nodes(), PORT));
    let addresses: Vec<_> = ids.iter().map(|node| (*node, format!("{}:{port}", nodes.host(*node)))).collect();
    let controller = format!("{}:{CONTROLLER_PORT}", nodes.host(ids[0]));
    let second = format!("{}:{SECOND_PORT}", nodes.host(ids[0]));
    let configuration = |node, address: &str| {
        let text = match topology {
            Some(topology) => {
                cluster::configuration(topology, node, (address, &controller, &second), LOGS, &properties)
            }
            None => cluster::controller_configuration((CONTROLLER_PORT, SILENT_PORT), LOGS, &properties),
        };
        if storage == Storage::Memory { text.replace(&format!("log.dirs={LOGS}\n"), "") } else { text }
    };
    for (node, address) in &addresses {
        nodes.start(*node, &configuration(*node, address)).map_err(|error| error.to_string())?;
    }

    let clocks = || (time::now().into_std(), time::wall());
    let ((calls, called), (results, outcomes)) = (mpsc::channel(), mpsc::channel());
    let channel = Channel { calls, queued: Vec::new(), outcomes, clocks: clocks() };
    let mut cluster = Simulated {
        topology,
        addresses: [addresses.clone(), vec![(cluster::SECOND, second.clone())]].concat(),
        running: ids.iter().copied().collect(),
    };
    let player = std::thread::spawn(move || {
        host::enter(channel);
        cluster.play(name, storage)
    });
    let mut connections = Vec::new();
    // The channel closes when the player's thread ends.
    while let Ok((queued, call)) = called.recv() {
        carry_out_queued(queued, &mut connections).await;
        let outcome = match call {
            Call::Node(what, node) if what == "start" => {
                let address = addresses.iter().find(|(own, _)| *own == node).map_or("", |(_, address)| address);
                nodes.start(node, &configuration(node, address)).map(|()| CallResult::default())
            }
            Call::Node(what, node) => {
                nodes.act(&what, node).await;
                Ok(CallResult::default())
            }
            call => carry_out(call, &mut connections).await,
        };
        let _ = results.send((clocks(), outcome));
    }
    player.join().unwrap_or_else(|_| Err("the player has panicked".into()))
}

/// The player's connections by their numbers. `None` stands for a closed one.
type Connections = Vec<Option<(OwnedReadHalf, OwnedWriteHalf)>>;

async fn carry_out_queued(queued: Vec<Queued>, connections: &mut Connections) {
    for action in queued {
        match action {
            Queued::Write(number, contents) => {
                if let Some((_, stream)) = &mut connections[number] {
                    // As on a real network, only the next read shows that the other side has closed.
                    let _ = stream.write_all(&framed(&contents)).await;
                }
            }
            Queued::Close(number) => connections[number] = None,
        }
    }
}

async fn carry_out(call: Call, connections: &mut Connections) -> io::Result<CallResult> {
    let mut outcome = CallResult::default();
    match call {
        Call::Connect(address) => {
            let stream = TcpStream::connect(host_and_port(&address).map_err(io::Error::other)?).await?;
            connections.push(Some(stream.into_split()));
            outcome.connection = connections.len() - 1;
        }
        Call::Read(number, timeout) => {
            let (stream, _) = connections[number].as_mut().ok_or(io::ErrorKind::NotConnected)?;
            let read = async {
                let mut frame = vec![0; stream.read_u32().await? as usize];
                stream.read_exact(&mut frame).await.map(|_| frame)
            };
            outcome.frame = match time::timeout(timeout, read).await.map_err(|_| io::ErrorKind::WouldBlock)? {
                Err(error) if is_closed(&error) => None,
                frame => Some(frame?),
            };
        }
        Call::Sleep(duration) => time::sleep(duration).await,
        Call::Node(..) => {}
    }
    Ok(outcome)
}
