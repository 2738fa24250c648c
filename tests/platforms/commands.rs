//! The commands on other platforms.

use std::fs;
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use bellwether_workload::launcher::Process;
use serde_json::Value;

use crate::support::{launch, spawn};
use crate::{TIMEOUT, program};

/// A command line in which spaces separate the arguments.
fn command(platform: &str, line: &str) -> Command {
    let mut command = Command::new(program(platform));
    command.args(line.split(' ')).stdin(Stdio::null());
    command
}

/// Runs a command, which must end with this exit code. Returns all that it prints.
#[track_caller]
fn printed(command: &mut Command, code: i32) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert_eq!(output.status.code(), Some(code), "{command:?}: {text}");
    text
}

fn write(dir: &Path, file: &str, text: &str) {
    fs::create_dir_all(dir.join(file).parent().unwrap()).unwrap();
    fs::write(dir.join(file), text).unwrap();
}

pub fn check_lint_and_guarantees_print_what_they_print_natively(platform: &str) {
    let dir = tempfile::tempdir().unwrap();
    write(
        dir.path(),
        "shop/src/main/resources/application.yml",
        "spring:\r\n  config:\r\n    import: kafka/out.yml\r\n",
    );
    write(dir.path(), "shop/src/main/resources/kafka/out.yml", "spring.kafka.producer.acks: 1\r\n");
    write(dir.path(), "producer.properties", "bootstrap.servers=kafka:9092\nacks=0\n");
    for (line, code) in [
        ("lint . --format json", 1),
        ("lint shop", 1),
        ("guarantees --producer producer.properties", 0),
        ("check --mutant isr.expand-epoch-start --threads 1 --format json", 0),
    ] {
        let [ours, theirs] = ["native", platform].map(|platform| {
            let text = printed(command(platform, line).current_dir(dir.path()), code);
            serde_json::from_str(&text).map_or(text.into(), without_measurements)
        });
        assert_eq!(ours, theirs, "{line}");
    }
}

fn without_measurements(mut value: Value) -> Value {
    match &mut value {
        Value::Object(fields) => {
            fields.retain(|name, _| !["seconds", "bytes", "summary"].iter().any(|unit| name.ends_with(unit)));
            fields.values_mut().for_each(|field| *field = without_measurements(field.take()));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| *item = without_measurements(item.take())),
        _ => {}
    }
    value
}

pub fn faults_apply_to_a_broker_in_memory_and_behind_a_proxy(platform: &str) {
    let server = |line: &str| launch(command(platform, &format!("{line} --embedded")).stdin(Stdio::piped()));
    let broker = server("broker --nodes 3 --topic orders:1:3");
    let proxy = server(&format!("proxy --bootstrap {}", broker.bootstrap()));
    for (server, value) in [(&proxy, "one"), (&broker, "two")] {
        let fault =
            |line| printed(&mut command(platform, &format!("fault {line} --control {}", server.control().unwrap())), 0);
        let is_open = || server.addresses().iter().filter(|address| TcpStream::connect(address).is_ok()).count();
        fault("kill --topic orders".to_owned());
        assert_eq!(is_open(), 2);
        fault("clear".to_owned());
        fault("wait ready".to_owned());
        assert_eq!(is_open(), 3, "the node is back at its port");
        fault(format!("produce --topic orders {value}"));
        assert!(fault("records --topic orders".to_owned()).contains(value));
    }
    for mut server in [proxy, broker] {
        server.close_stdin();
        assert!(server.wait(TIMEOUT).unwrap().success());
    }
}

/// Writes a script for the platform's shell into `dir`, and returns the name by which a user runs it there. In `lines`,
/// `bellwether` is the platform's binary, and `{NAME}` is the variable `BELLWETHER_NAME`.
fn script(platform: &str, dir: &Path, name: &str, lines: &str) -> String {
    let (file, head, binary, [open, close]) = match platform {
        "windows" => (format!("{name}.cmd"), "@echo off", program("bellwether.exe"), ["%BELLWETHER_", "%"]),
        _ => (name.to_owned(), "#!/bin/sh", program(platform), ["${BELLWETHER_", "}"]),
    };
    let binary = if platform == "windows" {
        format!("Z:{}", binary.display()).replace('/', "\\")
    } else {
        binary.display().to_string()
    };
    let lines = lines.replace('}', close).replace('{', open).replace("bellwether", &binary);
    write(dir, &file, &format!("{head}\n{lines}\n"));
    crate::support::run(Command::new("chmod").arg("+x").arg(dir.join(file)));
    if platform == "windows" { name.to_owned() } else { format!("./{name}") }
}

pub fn a_sweep_finds_a_lost_record(platform: &str) {
    let dir = tempfile::tempdir().unwrap();
    write(dir.path(), "order.txt", "one\n");
    let produce = "bellwether tool console-producer --bootstrap-server {BOOTSTRAP} --topic orders";
    let lines = format!(
        "{produce} --request-required-acks 0 <order.txt\nbellwether fault records --topic orders --all --count 1 --timeout 2s"
    );
    let test = script(platform, dir.path(), "test", &lines);
    let report = printed(command(platform, &format!("sweep --topic orders:1 -- {test}")).current_dir(dir.path()), 1);
    assert!(report.contains("Produce"), "{report}");
}

pub fn conform_passes_a_cluster_with_files(platform: &str) {
    let dir = tempfile::tempdir().unwrap();
    let broker = launch(command(platform, "broker --nodes 3 --listen 127.0.0.1:0 --data-dir").arg(dir.path()));
    let line = format!("conform --bootstrap {} --only guarantees", broker.bootstrap());
    printed(&mut command(platform, &line), 0);
}

#[test]
fn on_windows_the_application_ends_with_a_sweep_that_is_killed() {
    let dir = tempfile::tempdir().unwrap();
    let ports = bellwether_workload::ports::Ports::reserve(1).unwrap();
    let address = format!("127.0.0.1:{}", ports.numbers().start);
    let app = script("windows", dir.path(), "app", &format!("bellwether broker --listen {address}"));
    let line = format!("sweep --app {app} -- ping -n 600 127.0.0.1");
    let mut sweep: Process = spawn(command("windows", &line).current_dir(dir.path()));
    let wait_until = |listens: bool| {
        let deadline = Instant::now() + TIMEOUT;
        while TcpStream::connect(&address).is_ok() != listens {
            assert!(Instant::now() < deadline, "the application should listen: {listens}");
            std::thread::sleep(Duration::from_millis(50));
        }
    };
    wait_until(true);
    sweep.kill();
    wait_until(false);
}

#[test]
fn on_windows_verify_runs_its_cluster_and_conform_says_that_it_cannot() {
    assert!(printed(&mut command("windows", "conform --level cluster"), 2).contains("which Windows cannot do"));
    printed(&mut command("windows", "verify"), 0);
}
