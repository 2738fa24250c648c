//! Runs a cluster of Apache Kafka for a script in another language, such as `tests/recipes/apache.py`.

use std::io::{self, Read as _, Write as _};
use std::net::TcpStream;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use bellwether_kafka::{Kafka, Launcher, Software};
use bellwether_workload::ports::Ports;
use clap::Parser;

const START_TIMEOUT: Duration = Duration::from_secs(300);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// An ApiVersions request of version 0, with its length.
const API_VERSIONS: [u8; 14] = [0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 255, 255];

/// Start Apache Kafka on 127.0.0.1, print `ready bootstrap=HOST:PORT,…`, and run until standard input closes.
///
/// Each node is both broker and controller. This needs a JDK, and Maven for the first run.
///
/// Each line of standard input is a command: `pause`, `resume`, `kill` or `start`, and a node's id. The reply is `ok`.
#[derive(Parser)]
#[command(
    max_term_width = 120,
    after_help = "Example: cargo run -p bellwether-kafka -- --version 4.4.0 --dir target/cluster --jvm=-Xmx512M"
)]
struct Args {
    /// The version of Apache Kafka
    #[arg(long)]
    version: String,
    /// The directory for the configuration files and the data
    #[arg(long)]
    dir: PathBuf,
    /// The directory for the downloaded jars
    #[arg(long, value_name = "DIR", default_value = "target/kafka")]
    jars: PathBuf,
    /// The number of nodes
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=9))]
    nodes: u16,
    /// A setting for every node; may be repeated
    #[arg(short = 'c', value_name = "KEY=VALUE")]
    settings: Vec<String>,
    /// A flag for every JVM; may be repeated
    #[arg(long, value_name = "FLAG", allow_hyphen_values = true)]
    jvm: Vec<String>,
}

fn main() -> anyhow::Result<()> {
    let args = Args::parse();
    // Maven would resolve a relative path against the directory of its pom.
    let kafka = Kafka::get(&args.version, &std::path::absolute(&args.jars)?)?;
    let ports = Ports::reserve(2 * usize::from(args.nodes))?;
    let mut launcher = Launcher::new(&Software::Kafka(kafka), &args.jvm, &args.dir);
    let brokers = launcher.configure_combined(args.nodes, ports.numbers().start, |_| args.settings.join("\n"))?;
    for node in 1..=args.nodes {
        launcher.start(node.into())?;
    }
    let deadline = Instant::now() + START_TIMEOUT;
    for (node, address) in (1..).zip(&brokers) {
        launcher.wait_until(node, deadline, || request_api_versions(address).is_ok())?;
    }
    println!("ready bootstrap={}", brokers.join(","));
    for line in io::stdin().lines() {
        let line = line?;
        obey(&mut launcher, &line).with_context(|| format!("the command '{line}' failed"))?;
        println!("ok");
    }
    Ok(())
}

/// Runs a command of standard input. `start` does not wait for the node, which may need the others to become ready.
fn obey(launcher: &mut Launcher, line: &str) -> anyhow::Result<()> {
    let (verb, node) = line.split_once(' ').context("expected a verb and a node's id")?;
    let node = node.parse()?;
    match verb {
        "pause" => Ok(launcher.process(node)?.pause()?),
        "resume" => Ok(launcher.process(node)?.resume()?),
        "kill" => launcher.kill(node),
        "start" => launcher.start(node),
        _ => bail!("expected pause, resume, kill or start"),
    }
}

/// Succeeds if the broker begins to respond.
fn request_api_versions(address: &str) -> io::Result<()> {
    let mut stream = TcpStream::connect(address)?;
    stream.set_read_timeout(Some(RESPONSE_TIMEOUT))?;
    stream.write_all(&API_VERSIONS)?;
    stream.read_exact(&mut [0])
}
