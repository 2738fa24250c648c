//! The losses that only Apache Kafka's protocol allows, on our broker without the rule that Kafka lacks.

use std::path::Path;

use serde_json::{Value, json};

use super::super::application::LONG;
use super::{A, B, C, Scenario, answer, eventually, librdkafka, line_of};

/// Waits until the trace has an event with all these fields.
#[track_caller]
fn wait_for(trace: &Path, fields: &Value) {
    let is_it = |event: Value| fields.as_object().unwrap().iter().all(|(name, value)| event[name] == *value);
    let has_it = || std::fs::read_to_string(trace).unwrap().lines().flat_map(serde_json::from_str).any(is_it);
    eventually(|| json!([has_it(), fields]), |seen| seen[0] == true);
}

#[test]
fn a_leader_that_is_elected_again_acknowledges_what_only_it_remembers() {
    let dir = tempfile::tempdir().unwrap();
    let trace = dir.path().join("trace.ndjson");
    let flags = format!("-c min.insync.replicas=2 --mutant leader.forgets-followers --trace {}", trace.display());
    let scenario = Scenario::new(LONG, &flags);
    // With several requests in flight, the answer would name librdkafka's own way to lose a record.
    let [idempotent, one_in_flight] = ["enable.idempotence=true", "max.in.flight=1"];
    let result = answer(&scenario.kafka.bootstrap, &format!("{idempotent}\n{one_in_flight}"), "--as kafka-4.4");
    assert_eq!((&result["answer"], &result["finding"]["rule"]), (&json!("may"), &json!("leader.forgets-followers")));
    let epoch = scenario.partition()["leader_epoch"].as_i64().unwrap();
    let elect = |replicas: [i32; 3], epoch: i64, told: i32| {
        scenario.prefer(replicas);
        scenario.elect(replicas[0]);
        wait_for(&trace, &json!({"e": "apply", "n": told, "leader": replicas[0], "leader_epoch": epoch}));
    };

    // A learns that B has the record. C lacks it, so the producer waits.
    let from_c = scenario.cut(A, &[C]);
    let producer = librdkafka(&scenario.kafka.bootstrap, &["--write", "record", idempotent, one_in_flight]);
    wait_for(&trace, &json!({"e": "receive", "n": A, "follower": B, "fetch_offset": 1}));

    // A misses the epoch in which C leads. In that epoch, B truncates the record.
    let from_controllers = scenario.cut(A, &[1, 2, 3]);
    scenario.cut(A, &[B]);
    elect([C, A, B], epoch + 1, B);
    wait_for(&trace, &json!({"e": "fetched", "n": B, "effect": "truncated"}));
    elect([A, B, C], epoch + 2, C);

    scenario.kafka.clear(&from_controllers);
    scenario.kafka.clear(&from_c);
    assert_eq!(line_of(producer), "acknowledged");

    elect([B, A, C], epoch + 3, C);
    assert_eq!(scenario.heal(), "last");
}

/// This test must act before a session ends, so it needs a machine that is not overloaded.
mod deep {
    use std::io::{Read as _, Write as _};
    use std::net::{Shutdown, TcpListener, TcpStream};
    use std::process::Command;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::sync::{Arc, OnceLock};

    use bellwether_client::{Client, ClientConfig};
    use bellwether_wire::ApiKey;
    use bellwether_workload::ports::Ports;

    use super::super::{read_to_the_end, write};
    use super::*;
    use crate::support::{BELLWETHER, ready, spawn};

    /// A network between a broker and its controller. Until it is repaired, it delivers no AlterPartition request, and
    /// saves a copy of the first.
    #[derive(Default)]
    struct Network {
        kept: OnceLock<Vec<u8>>,
        is_repaired: AtomicBool,
    }

    impl Network {
        fn carry(&self, mut broker: &TcpStream, mut controller: &TcpStream) -> std::io::Result<()> {
            loop {
                let mut frame = vec![0; 4];
                broker.read_exact(&mut frame)?;
                frame.resize(4 + u32::from_be_bytes(frame[..].try_into().unwrap()) as usize, 0);
                broker.read_exact(&mut frame[4..])?;
                if frame[4..6] == (ApiKey::AlterPartition as i16).to_be_bytes()
                    && !self.is_repaired.load(Ordering::SeqCst)
                {
                    self.kept.get_or_init(|| frame);
                    return Ok(());
                }
                controller.write_all(&frame)?;
            }
        }

        /// Returns the address at which the broker reaches the controller.
        fn serve(self: Arc<Network>, controller: String) -> String {
            let listener = TcpListener::bind("127.0.0.1:0").unwrap();
            let address = listener.local_addr().unwrap().to_string();
            std::thread::spawn(move || {
                for broker in listener.incoming().flatten() {
                    let (Ok(controller), network) = (TcpStream::connect(&controller), self.clone()) else { continue };
                    std::thread::spawn(move || {
                        std::thread::scope(|scope| {
                            scope.spawn(|| std::io::copy(&mut &controller, &mut &broker));
                            let _ = network.carry(&broker, &controller);
                            let _ = [&broker, &controller].map(|stream| stream.shutdown(Shutdown::Both));
                        });
                    });
                }
            });
            address
        }
    }

    #[test]
    #[ignore = "needs an idle machine"]
    fn a_late_copy_of_a_refused_request_lets_a_replica_lead_that_lacks_a_record() {
        let ports = Ports::reserve(1).unwrap();
        let controller = format!("127.0.0.1:{}", ports.numbers().next().unwrap());
        let network = Arc::new(Network::default());
        let node = |id: i32, role: &str, controller: &str| {
            let listen = if role == "controller" { controller } else { "127.0.0.1:0" };
            let flags = format!(
                "broker --node-id {id} --roles {role} --voters 100@{controller} --listen {listen} \
                 --mutant alter-partition.refused-epoch -c broker.session.timeout.ms=5000 -c broker.heartbeat.interval.ms=100"
            );
            spawn(Command::new(BELLWETHER).args(flags.split_whitespace()))
        };
        let _controller = node(100, "controller", &controller);
        let mut leader = ready(node(A, "broker", &network.clone().serve(controller.clone())));
        let (runtime, address) = (tokio::runtime::Runtime::new().unwrap(), leader.bootstrap().to_owned());
        let connect =
            |address: &str| runtime.block_on(Client::connect(&[address.to_owned()], ClientConfig::default())).unwrap();
        let client = connect(&address);
        let wait_until = |client: &Client, holds: &dyn Fn(&[i32], &[i32]) -> bool| {
            let look = || {
                let metadata = runtime.block_on(client.refresh(&["t"])).unwrap();
                let isr = metadata.topics.get("t").map(|topic| topic.partitions[&0].isr.clone()).unwrap_or_default();
                json!(holds(&metadata.brokers.keys().copied().collect::<Vec<_>>(), &isr))
            };
            eventually(look, |held| *held == true);
        };
        write(&address, "first", "acks=all");
        let mut follower = ready(node(B, "broker", &controller));

        // The leader asks to add its new replica to the ISR. That request is held up, and the retry is refused.
        runtime.block_on(client.reassign("t", 0, Some(&[A, B]))).unwrap();
        eventually(|| json!(network.kept.get().is_some()), |is_kept| *is_kept == true);
        let result = answer(&address, "acks=all", "--as kafka-4.4 --crashes-with-data-loss 0");
        // The answer names the shortest way to a loss with two replicas, which is not this one.
        assert_eq!((&result["answer"], &result["finding"]["rule"]), (&json!("may"), &json!("isr.keeps-proposal")));
        let of_follower = connect(follower.bootstrap());
        follower.pause().unwrap();
        let client = connect(&address);
        wait_until(&client, &|brokers, _| brokers == [A]);
        network.is_repaired.store(true, Ordering::SeqCst);
        write(&address, "record", "acks=all");

        leader.kill();
        follower.resume().unwrap();
        wait_until(&of_follower, &|_, isr| {
            let mut late = TcpStream::connect(&controller).unwrap();
            late.write_all(network.kept.get().unwrap()).and_then(|()| late.read_exact(&mut [0; 4])).unwrap();
            isr.contains(&B)
        });
        assert_eq!(read_to_the_end(follower.bootstrap()), "first last");
    }
}
