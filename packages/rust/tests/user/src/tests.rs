//! The calls of the crate.

use std::io::{self, Write as _};
use std::net::TcpStream;
use std::pin::pin;
use std::process::Command;
use std::sync::Arc;
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;
use std::{env, fs, process, thread};

use bellwether_testing::{Broker, Error, Fault, Filter, NewRecord, Sweep, Topic, Until, point};

const LONG: Duration = Duration::from_secs(60);
/// Of 127.0.0.0/8, macOS has only the first address. Containers often lack IPv6.
const OTHER_HOST: &str = if cfg!(target_os = "macos") { "[::1]" } else { "127.0.0.2" };
const PYTHON: &str = if cfg!(windows) { "../venv/Scripts/python.exe" } else { "../venv/bin/python" };
/// Writes a record without idempotence.
const WRITE: &str = "import sys, confluent_kafka as k
p = k.Producer({'bootstrap.servers': sys.argv[1], 'log_level': 0}); p.produce('orders', b'one'); p.flush()";
/// Writes a record with the settings in its arguments.
const WRITE_WITH: &str = "import sys, confluent_kafka as k
p = k.Producer(dict(a.split('=', 1) for a in sys.argv[1:])); p.produce('orders', b'one'); p.flush(20)";

/// Uses librdkafka through Python, since building it for Rust takes minutes.
pub(crate) fn write_and_read(address: &str, value: &str) -> String {
    let output = Command::new(PYTHON).args(["client.py", address, value]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

#[test]
fn three_nodes_replicate_and_fail_over() -> Result<(), Error> {
    let kafka = Broker::builder().nodes(3).topic("orders").start()?;
    kafka.wait(Until::in_sync("orders").replicas(3).within(LONG))?;
    let kill = kafka.fault(Fault::kill().topic("orders"))?;
    kafka.wait(Until::leader("orders").within(LONG))?;
    kafka.clear(&kill)?;
    kafka.wait(Until::ready().node(kill.node.unwrap()).within(LONG))
}

#[test]
fn faults_apply_behind_the_proxy() -> Result<(), Error> {
    let real = Broker::builder().topic("orders").start()?;
    let kafka = Broker::builder().proxy(real.address()).start()?;
    kafka.fault(Fault::drop().api("Produce").after().times(1))?;
    assert_eq!(write_and_read(kafka.address(), "one"), "one");
    assert_eq!(kafka.faults()?[0].struck, 1);
    kafka.clear_all()?;
    assert_eq!(kafka.faults()?, []);
    Ok(())
}

#[test]
fn a_wait_does_not_block_other_threads() -> Result<(), Error> {
    let kafka = Broker::start()?;
    thread::scope(|scope| {
        let waiting = scope.spawn(|| kafka.wait(Until::topic("late").within(LONG)));
        let early = kafka.wait(Until::topic("late").within(Duration::from_millis(50)));
        assert!(matches!(early, Err(Error::Control { status: 504, .. })), "{early:?}");
        kafka.topic(Topic::new("late", 2).replicas(1).config("retention.ms", 1000))?;
        waiting.join().unwrap()
    })?;
    kafka.reset(&["orders"])?;
    assert_eq!(kafka.state()?["topics"][0]["name"], "orders");
    Ok(())
}

#[test]
fn an_async_wait_lets_its_thread_go_on() -> Result<(), Error> {
    struct Unpark(thread::Thread);
    impl Wake for Unpark {
        fn wake(self: Arc<Self>) {
            self.0.unpark();
        }
    }
    let (kafka, waker) = (Broker::start()?, Waker::from(Arc::new(Unpark(thread::current()))));
    let (mut wait, context) =
        (pin!(kafka.wait_async(Until::topic("late").within(LONG))), &mut Context::from_waker(&waker));
    assert!(wait.as_mut().poll(context).is_pending());
    kafka.topic(Topic::new("late", 1))?;
    loop {
        match wait.as_mut().poll(context) {
            Poll::Ready(result) => return result,
            Poll::Pending => thread::park(),
        }
    }
}

#[test]
fn records_are_written_and_read_without_a_client() -> Result<(), Error> {
    let kafka = Broker::builder().topic("orders:2").verify().start()?;
    let keyed = NewRecord::default().key([255, 0]).partition(1).header("via", [255]).header("via", "b");
    kafka.produce("orders", ["é".into(), keyed])?;
    let headers = [("via".into(), Some(vec![255])), ("via".into(), Some("b".into()))];
    assert_eq!(kafka.records("orders", 2, LONG)?[1].headers, headers);
    let found =
        kafka.records("orders", 2, LONG)?.into_iter().map(|record| (record.partition, record.key, record.value));
    assert_eq!(Vec::from_iter(found), [(0, None, Some("é".into())), (1, Some(vec![255, 0]), None)]);
    assert_eq!((kafka.requests()?, kafka.application()?, kafka.timeline()?), (vec![], vec![], vec![]));
    Ok(())
}

#[test]
fn seeded_records_are_found_by_key_and_text() -> Result<(), Box<dyn std::error::Error>> {
    let seed = env::temp_dir().join(format!("bellwether-seed-{}.yaml", process::id()));
    let records = "[{key: a&b, value: paid in full}, {key: a&b, value: open}, {key: a&bc, value: paid in full}]";
    fs::write(&seed, format!("topics: [{{name: orders, records: {records}}}]"))?;
    let started = Broker::builder().seed_file(&seed).start();
    fs::remove_file(seed)?;
    let found = started?.records_matching("orders", Filter::default().key("a&b").contains("d in f"), 1, LONG)?;
    assert_eq!(Vec::from_iter(found.iter().map(|record| record.offset)), [0]);
    Ok(())
}

#[test]
fn a_clients_settings_name_the_listener_that_fits() -> Result<(), Error> {
    let two_listeners = |first_protocol: &str| {
        Broker::builder()
            .config("listeners", "FIRST://127.0.0.1:0,SECOND://127.0.0.1:0")
            .config("listener.security.protocol.map", format!("FIRST:{first_protocol},SECOND:SASL_PLAINTEXT"))
            .config("inter.broker.listener.name", "FIRST")
    };
    let kafka = two_listeners("PLAINTEXT").sasl("PLAIN").user("app", "secret").start()?;
    assert_eq!(kafka.client_config()?[0].1, kafka.listeners()["SECOND"]);
    let unfit = two_listeners("SSL").tls().sasl("PLAIN").user("app", "secret").start()?;
    fails(unfit.client_config(), "imply SASL_SSL, but no listener has that protocol: FIRST has");
    Ok(())
}

#[test]
fn a_sweep_fails_only_the_test_that_a_fault_breaks() -> Result<(), Error> {
    let sweep = |most: usize| {
        let (stamped, mut runs) = (Sweep::default().exactly_once("stamps").ignore("run"), 0);
        Broker::builder().topic("orders").topic("stamps").sweep(stamped, |kafka| {
            runs += 1;
            kafka.produce("stamps", [format!(r#"{{"run": {runs}}}"#).as_str()])?;
            Command::new(PYTHON).args(["-c", WRITE, kafka.address()]).status().unwrap();
            assert!(kafka.records("orders", 0, LONG)?.len() <= most, "too many");
            Ok::<_, Error>(())
        })
    };
    fails(sweep(1), "its response was lost:\n    too many");
    sweep(2)
}

#[test]
fn a_sweep_that_only_writes_input_fails() {
    let write = |kafka: &Broker| Command::new(PYTHON).args(["-c", WRITE, kafka.address()]).status().map(drop);
    let result = Broker::builder().topic("orders").sweep(Sweep::default().input("orders"), write);
    assert!(matches!(result, Err(Error::Sweep(_))), "{result:?}");
}

#[test]
fn errors_say_why() {
    fails(Broker::start().unwrap().fault(Fault::count().with("topik", "orders")), "topic");
    fails(Broker::builder().config("num.partitons", 2).start(), "num.partitions");
    fails(Broker::builder().binary("./missing").start(), "cannot run");
}

#[test]
fn a_bad_verdict_fails_reset_stop_and_drop() -> Result<(), Error> {
    let broken = Broker::builder().binary(env::var_os("STAND_IN").unwrap()).verify();
    let (stopped, dropped) = (broken.start()?, broken.start()?);
    assert!(stopped.log().contains("noise"));
    assert_eq!(stopped.verdict()?.not_guaranteed[0].topic.as_deref(), Some("orders"));
    assert_eq!(stopped.verdict()?.lost[0].records, 3);
    fails(stopped.reset(&[]), "\"é\" was lost");
    fails(stopped.stop(), "\"é\" was lost");
    assert!(std::panic::catch_unwind(|| drop(dropped)).is_err());
    Ok(())
}

#[test]
fn a_binary_of_another_version_is_refused() {
    let stand_in = Broker::builder().binary(env::var_os("STAND_IN").unwrap());
    fails(stand_in.clone().arg("--version-field=version=0.1.0").start(), "is version 0.1.0;");
    fails(stand_in.arg("--version-field=").start(), "is an older build;");
}

#[test]
fn the_users_addresses_win() -> Result<(), Error> {
    let builder = Broker::builder().nodes(2).config("listeners", format!("PLAINTEXT://{OTHER_HOST}:0"));
    let kafka = builder.arg(format!("--control={OTHER_HOST}:0")).arg("--test-timeouts").start()?;
    assert_eq!(kafka.address().matches(OTHER_HOST).count(), 2);
    assert!(kafka.control().starts_with(OTHER_HOST));
    Ok(())
}

/// Runs itself in a new process, to read its standard error.
#[test]
fn what_checks_nothing_warns_once() -> Result<(), Error> {
    if env::var_os("MAKE_MISTAKES").is_none() {
        let mut again = Command::new(env::current_exe().unwrap());
        let output = again.arg("what_checks_nothing_warns_once").env("MAKE_MISTAKES", "1").output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        let words = ["--listen overrides", "'nobody'", "'cleared'", "'judged'", "'reset'", "'stopped'"];
        assert!(output.status.success() && stderr.lines().count() == words.len(), "{stderr}");
        assert!(stderr.lines().zip(words).all(|(line, word)| line.contains(word)), "{stderr}");
        return Ok(());
    }
    let builder = Broker::builder().topic("orders").verify().config("listeners", format!("PLAINTEXT://{OTHER_HOST}:0"));
    let kafka = builder.arg("--listen=127.0.0.1:0").start()?;
    kafka.wait(Until::consumed("nobody", "orders"))?;
    kafka.clear(&kafka.fault(Fault::drop().topic("cleared"))?)?;
    kafka.fault(Fault::drop().topic("judged"))?;
    kafka.verdict()?;
    kafka.fault(Fault::drop().topic("reset"))?;
    kafka.reset(&[])?;
    kafka.fault(Fault::drop().topic("stopped")).map(drop)
}

#[test]
fn a_client_logs_in_over_tls() -> Result<(), Error> {
    let builder = Broker::builder().topic("orders").tls().sasl("SCRAM-SHA-512");
    let builder = builder.user("app", r#"secret: "1"\"#).user("other", "secret2");
    let kafka = builder.start()?;
    let fault = kafka.fault(Fault::withdraw_permission().user("other").topic("orders").operation("Write"))?;
    for config in [kafka.client_config()?, kafka.client_config_for("other")?] {
        let settings = config.iter().map(|(name, value)| format!("{name}={value}"));
        Command::new(PYTHON).args(["-c", WRITE_WITH]).args(settings).status().unwrap();
    }
    kafka.wait(Until::struck(&fault, 1))?;
    assert_eq!(kafka.records("orders", 1, LONG)?.len(), 1);
    assert!(kafka.acls()?.iter().any(|acl| acl.principal == "User:app" && acl.operation == "Write"));
    fails(kafka.client_config_for("nobody"), "no user 'nobody'");
    assert!(!format!("{builder:?} {kafka:?}").contains("secret"));
    let certificates = kafka.certificates().unwrap().to_owned();
    kafka.stop()?;
    assert!(!certificates.exists());
    Ok(())
}

#[test]
fn a_proxy_with_a_login_gets_a_token() -> Result<(), Box<dyn std::error::Error>> {
    let real = Broker::builder().sasl("PLAIN").user("app", "secret").start()?;
    let login = env::temp_dir().join(format!("bellwether-login-{}.properties", process::id()));
    let settings = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=app\nsasl.password=secret\n";
    fs::write(&login, settings)?;
    let started = Broker::builder().proxy(real.address()).arg(format!("--command-config={}", login.display())).start();
    fs::remove_file(login)?;
    let kafka = started?;
    assert_eq!(kafka.faults()?, []);
    let mut stranger = TcpStream::connect(kafka.control())?;
    stranger.write_all(b"GET /state HTTP/1.0\r\n\r\n")?;
    assert!(io::read_to_string(stranger)?.contains(" 401 "));
    Ok(())
}

/// Runs itself in a new process, to set a variable.
#[test]
fn calls_carry_the_control_token() -> Result<(), Box<dyn std::error::Error>> {
    if env::var_os("BELLWETHER_CONTROL_TOKEN").is_none() {
        let mut again = Command::new(env::current_exe()?);
        let output =
            again.arg("calls_carry_the_control_token").env("BELLWETHER_CONTROL_TOKEN", " secret\n").output()?;
        assert!(output.status.success(), "{output:?}");
        return Ok(());
    }
    let kafka = Broker::start()?;
    assert_eq!(kafka.faults()?, []);
    let mut stranger = TcpStream::connect(kafka.control())?;
    stranger.write_all(b"GET /faults HTTP/1.0\r\n\r\n")?;
    assert!(io::read_to_string(stranger)?.contains(" 401 "));
    assert_eq!(kafka.client_config()?, [("bootstrap.servers".into(), kafka.address().into())]);
    Ok(())
}

/// Runs itself in new processes, to set variables: first the token, for a broker, and then that broker's address.
#[test]
fn a_point_goes_to_the_control_address_with_the_token() -> Result<(), Box<dyn std::error::Error>> {
    let again = |step: &str, variable: &str, value: &str| {
        let mut again = Command::new(env::current_exe().unwrap());
        again.arg("a_point_goes_to_the_control_address").env("STEP", step).env_remove("BELLWETHER_CONTROL");
        let output = again.env(variable, value).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    };
    match env::var("STEP").as_deref() {
        Ok("broker") => {
            point("")?;
            let kafka = Broker::start()?;
            let control = kafka.control().to_owned();
            again("running", "BELLWETHER_CONTROL", &control);
            kafka.stop()?;
            again("stopped", "BELLWETHER_CONTROL", &control);
        }
        Ok("running") => {
            point(r#""stored" é"#)?;
            fails(point(""), "name");
        }
        Ok("stopped") => fails(point("stored"), "did not respond"),
        _ => again("broker", "BELLWETHER_CONTROL_TOKEN", " secret\n"),
    }
    Ok(())
}

#[track_caller]
fn fails(result: Result<impl std::fmt::Debug, Error>, text: &str) {
    let error = result.unwrap_err().to_string();
    assert!(error.contains(text), "{error}");
}
