//! The clusters of the runs: three nodes of our broker, or of Apache Kafka behind `bellwether proxy`.

use std::net::TcpStream;
use std::path::Path;
use std::time::{Duration, Instant};

use bellwether_kafka::{Kafka, Launcher, Software};
use bellwether_testing::{Broker, Builder};
use bellwether_workload::ports::Ports;

const NODES: u16 = 3;
const JVM: &[&str] = &["-Xmx512M", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"];
const START_TIMEOUT: Duration = Duration::from_secs(180);

/// Timeouts with which a busy machine moves no leader.
const STEADY: [(&str, u32); 5] = [
    ("broker.session.timeout.ms", 30_000),
    ("replica.lag.time.max.ms", 30_000),
    ("controller.quorum.fetch.timeout.ms", 10_000),
    ("controller.quorum.request.timeout.ms", 10_000),
    ("controller.quorum.election.timeout.ms", 2_000),
];

fn ours(program: &Path) -> Builder {
    Broker::builder().binary(program).nodes(NODES)
}

/// A cluster that many runs share, each with a topic of its own.
pub(super) fn shared(program: &Path) -> anyhow::Result<Broker> {
    Ok(STEADY.into_iter().fold(ours(program), |builder, (name, ms)| builder.config(name, ms)).start()?)
}

/// A cluster for one run that kills a node. It fails over in less than a second.
pub(super) fn disposable(program: &Path) -> anyhow::Result<Broker> {
    Ok(ours(program).start()?)
}

/// Running nodes of Apache Kafka. Dropping this kills them.
pub(super) struct Apache {
    _launcher: Launcher,
    _ports: Ports,
    bootstrap: String,
}

impl Apache {
    pub(super) fn start(kafka: &Kafka, dir: &Path) -> anyhow::Result<Apache> {
        let ports = Ports::reserve(2 * usize::from(NODES))?;
        let mut launcher = Launcher::new(&Software::Kafka(kafka.clone()), JVM, dir);
        let steady: String = STEADY.iter().map(|(name, ms)| format!("{name}={ms}\n")).collect();
        let settings = |address: &str| format!("advertised.listeners=PLAINTEXT://{address}\n{steady}");
        let brokers = launcher.configure_combined(NODES, ports.numbers().start, settings)?;
        (1..=NODES).try_for_each(|node| launcher.start(node.into()))?;
        let deadline = Instant::now() + START_TIMEOUT;
        for (node, address) in (1..).zip(&brokers) {
            launcher.wait_until(node, deadline, || TcpStream::connect(address).is_ok())?;
        }
        crate::parallel::block_on(async {
            let client = bellwether_client::Client::connect(&brokers, Default::default()).await?;
            Ok(client.wait_for_brokers(NODES.into()).await?)
        })?;
        Ok(Apache { _launcher: launcher, _ports: ports, bootstrap: brokers.join(",") })
    }

    pub(super) fn proxy(&self, program: &Path) -> anyhow::Result<Broker> {
        Ok(Broker::builder().binary(program).proxy(&self.bootstrap).start()?)
    }
}
