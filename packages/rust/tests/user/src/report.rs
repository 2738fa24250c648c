//! What a failed test shows. The ignored tests fail on purpose, and the others run them in a new process.

use std::env;
use std::io::{BufRead as _, BufReader};
use std::net::TcpStream;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use bellwether_testing::{Broker, Fault};

use crate::tests::write_and_read;

#[test]
#[ignore = "fails on purpose"]
fn panics_with_its_own_broker() {
    let kafka = Broker::start().unwrap();
    kafka.fault(Fault::drop().topic("invoices")).unwrap();
    panic!("on purpose");
}

#[test]
#[ignore = "fails on purpose"]
fn panics_with_a_shared_broker() {
    static KAFKA: LazyLock<Broker> = LazyLock::new(|| Broker::builder().topic("orders").start().unwrap());
    let _explainer = KAFKA.explain();
    assert_eq!(write_and_read(KAFKA.address(), "one"), "two");
}

fn run(test: &str, keep: &str) -> Command {
    let mut command = Command::new(env::current_exe().unwrap());
    command.args(["--ignored", test]).env("BELLWETHER_KEEP", keep).env_remove("RUST_TEST_NOCAPTURE");
    command
}

fn report_of(test: &str) -> String {
    let output = String::from_utf8(run(test, "0").output().unwrap().stdout).unwrap();
    output.split_once("Kafka report:\n").expect(&output).1.to_owned()
}

#[test]
fn a_panic_shows_the_report() {
    assert!(report_of("panics_with_its_own_broker").contains("fault 1: drop"));
}

#[test]
fn a_panic_shows_the_report_of_a_shared_broker() {
    assert!(report_of("panics_with_a_shared_broker").contains("orders"));
}

#[test]
fn the_variable_keeps_the_broker_after_a_panic() {
    let mut test = run("panics_with_its_own_broker", "1").stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(test.stderr.take().unwrap()).lines().map_while(Result::ok);
    let has_report = lines.any(|line| line == "Kafka report:");
    let control = lines.find_map(|line| Some(line.split_once("http://")?.1.split_once('/')?.0.to_owned()));
    let is_kept = control.is_some_and(|control| TcpStream::connect(control).is_ok());
    test.kill().unwrap();
    test.wait().unwrap();
    assert_eq!((has_report, is_kept), (true, true));
}
