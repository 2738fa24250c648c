//! Records the corpus trace from a real broker: three nodes in one process, a few produces and reads. `cargo run -p
//! bellwether-model-tests --example record_one PROGRAM FILE`.

use std::process::Command;
use std::time::Duration;

use bellwether_client::{Acks, Client, ClientConfig, Producer, ProducerConfig};
use bellwether_workload::launcher::Process;
use bytes::Bytes;

const TIMEOUT: Duration = Duration::from_secs(60);

fn main() -> anyhow::Result<()> {
    let mut args = std::env::args().skip(1);
    let (program, file) = args.next().zip(args.next()).ok_or(anyhow::anyhow!("PROGRAM FILE"))?;
    let flags = ["broker", "--nodes", "3", "--listen", "127.0.0.1:0", "--test-timeouts", "--trace", &file];
    let mut broker = Process::spawn(Command::new(program).args(flags))?;
    broker.wait_ready(TIMEOUT).map_err(|e| anyhow::anyhow!("no ready line: {e}\n{}", broker.tail()))?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    runtime.block_on(talk(&broker.addresses()))?;
    // Stop cleanly, so that the trace has its `end`.
    broker.stop(TIMEOUT)?;
    Ok(())
}

async fn talk(bootstrap: &[String]) -> anyhow::Result<()> {
    let client = Client::connect(bootstrap, ClientConfig::default()).await?;
    client.create_topic("recorded", 2, 3, &[("min.insync.replicas", "2")]).await?;
    let idempotent = ProducerConfig { repeat_every: 3, ..ProducerConfig::idempotent() };
    let configs = [idempotent, ProducerConfig::plain(Acks::One), ProducerConfig::plain(Acks::Zero)];
    for config in configs {
        let mut producer = Producer::new(&client, config);
        for i in 0..6 {
            let records = (0..=i % 3).map(|_| Bytes::from_static(b"record")).collect();
            let delivery = producer.send("recorded", i % 2, records).await;
            delivery.outcome().await?;
        }
    }
    tokio::time::sleep(Duration::from_millis(200)).await;
    for partition in 0..2 {
        client.read_all("recorded", partition).await?;
    }
    Ok(())
}
