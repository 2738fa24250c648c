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

use crate::archive;
use crate::host::{self, Call, Line, Outcome};
use crate::nodes::{self, Shape};
use crate::normal::Kept;
use crate::play::{Stage, play_on};
use crate::recording::{Verdict, judge};
use crate::suite::{DECIDES, OURS};

const PORT: u16 = 9092;
const CONTROLLER_PORT: u16 = 9093;

/// The nodes of a world.
#[expect(async_fn_in_trait, reason = "a world has one thread")]
pub trait Nodes {
    /// The name of a node's host.
    fn host(&self, node: i32) -> String;

    /// Starts a node with the text of a configuration file.
    fn start(&mut self, node: i32, configuration: &str) -> io::Result<()>;

    /// Carries out `stop`, `kill`, `pause` or `resume`.
    async fn act(&mut self, what: &str, node: i32);
}

/// The names of the scripts for brokers, such as `one/fetch_limits`.
pub fn scripts() -> Vec<&'static str> {
    archive::names(".yaml").collect()
}

/// The player's view of the nodes.
struct Simulated {
    shape: Shape,
    addresses: Vec<(i32, String)>,
    running: BTreeSet<i32>,
}

impl Stage for Simulated {
    fn given(&self) -> anyhow::Result<Kept> {
        Ok(Kept::new())
    }

    fn address(&self, node: i32) -> String {
        self.addresses.iter().find(|(own, _)| *own == node).map(|(_, address)| address.clone()).unwrap_or_default()
    }

    fn running(&self) -> Vec<i32> {
        self.shape.brokers().iter().copied().filter(|node| self.running.contains(node)).collect()
    }

    fn pause_after_changes(&self) -> Duration {
        Duration::ZERO
    }

    fn act(&mut self, what: &str, node: i32) -> anyhow::Result<()> {
        host::call(|| Call::Act(what.to_owned(), node)).transpose()?;
        match what {
            "start" | "resume" => self.running.insert(node),
            _ => self.running.remove(&node),
        };
        if what == "start" { self.settle() } else { Ok(()) }
    }
}

impl Simulated {
    fn settle(&self) -> anyhow::Result<()> {
        let (began, brokers) = (host::now(), self.running());
        while !brokers.iter().all(|node| nodes::knows_all(&self.address(*node), &brokers)) {
            ensure!(host::now() - began < Duration::from_secs(60), "the nodes did not become ready");
            host::sleep(Duration::from_millis(10))?;
        }
        Ok(())
    }
}

/// Starts a cluster in the current world, plays a script to it, and compares its answers with the recorded ones.
pub async fn check(name: &'static str, nodes: &mut impl Nodes) -> Result<Verdict, String> {
    let shape = Shape::of(name).ok_or_else(|| format!("{name} is not in a known directory"))?;
    let own = archive::names(".properties").filter(|start| name.starts_with(start));
    let properties =
        own.map(|start| archive::text(&format!("scripts/{start}.properties"))).collect::<Vec<_>>().join("\n");
    let addresses: Vec<_> = shape.nodes().iter().map(|node| (*node, format!("{}:{PORT}", nodes.host(*node)))).collect();
    let controller = format!("{}:{CONTROLLER_PORT}", nodes.host(shape.nodes()[0]));
    let configuration =
        |node, address: &str| nodes::configuration(shape, node, (address, &controller), "/logs", &properties);
    for (node, address) in &addresses {
        nodes.start(*node, &configuration(*node, address)).map_err(|error| error.to_string())?;
    }

    let clocks = || (time::now().into_std(), time::wall());
    let ((calls, called), (answer, outcomes)) = (mpsc::channel(), mpsc::channel());
    let line = Line { calls, outcomes, clocks: clocks() };
    let mut stage = Simulated { shape, addresses: addresses.clone(), running: shape.nodes().iter().copied().collect() };
    let player = std::thread::spawn(move || {
        host::enter(line);
        let script = archive::script(name)?;
        let answers =
            stage.settle().and_then(|()| play_on(&script, &mut stage)).map_err(|error| format!("{error:#}"))?;
        let mut verdict =
            judge(&script, &answers, &archive::recording(DECIDES, name)?, &archive::recording(OURS, name)?);
        // The logger belongs to a process, which a simulated node does not have.
        verdict.wrong.retain(|wrong| !wrong.contains("root logger"));
        Ok(verdict)
    });
    let mut connections = Vec::new();
    // The line closes when the player's thread ends.
    while let Ok(call) = called.recv() {
        let outcome = match call {
            Call::Act(what, node) if what == "start" => {
                let address = addresses.iter().find(|(own, _)| *own == node).map_or("", |(_, address)| address);
                nodes.start(node, &configuration(node, address)).map(|()| Outcome::default())
            }
            Call::Act(what, node) => {
                nodes.act(&what, node).await;
                Ok(Outcome::default())
            }
            call => carry_out(call, &mut connections).await,
        };
        let _ = answer.send((clocks(), outcome));
    }
    player.join().unwrap_or_else(|_| Err("the player has panicked".into()))
}

async fn carry_out(call: Call, connections: &mut Vec<Option<(OwnedReadHalf, OwnedWriteHalf)>>) -> io::Result<Outcome> {
    let mut outcome = Outcome::default();
    match call {
        Call::Connect(address) => {
            let stream = TcpStream::connect(host_and_port(&address).map_err(io::Error::other)?).await?;
            connections.push(Some(stream.into_split()));
            outcome.connection = connections.len() - 1;
        }
        Call::Write(number, contents) => {
            let (_, stream) = connections[number].as_mut().ok_or(io::ErrorKind::NotConnected)?;
            // As on a real network, only the next read shows that the other side has closed.
            let _ = stream.write_all(&framed(&contents)).await;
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
        Call::Close(number) => connections[number] = None,
        Call::Sleep(duration) => time::sleep(duration).await,
        Call::Act(..) => {}
    }
    Ok(outcome)
}
