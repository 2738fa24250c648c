//! `bellwether fault`, its help and its reference page.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpListener;
use std::process::Command;
use std::sync::mpsc::{Receiver, channel};

use bellwether_control::fields::{self, Form};
use serde_json::{Value, json};

use super::Controlled;
use crate::support::BELLWETHER;

/// The exit code, stdout and stderr.
fn fault(control: &str, arguments: &str) -> (i32, String, String) {
    let mut command = Command::new(BELLWETHER);
    command.arg("fault").args(arguments.split(' ')).env("BELLWETHER_CONTROL", control);
    // Nothing can listen on port 0, so every call would fail if it used these proxies.
    command.envs(["HTTP_PROXY", "http_proxy", "ALL_PROXY"].map(|name| (name, "http://127.0.0.1:0")));
    let output = command.env_remove("NO_PROXY").env_remove("no_proxy").output().unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stdout).unwrap(),
        String::from_utf8(output.stderr).unwrap(),
    )
}

/// Starts a server that sends one fixed response. Returns its address, and a channel for the body of the request.
fn serve_once(reply: &str) -> (String, Receiver<Value>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let reply = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n{reply}", reply.len());
    let (sender, received) = channel();
    std::thread::spawn(move || {
        let mut stream = BufReader::new(listener.accept().unwrap().0);
        let head: Vec<_> = stream.by_ref().lines().map(Result::unwrap).take_while(|line| !line.is_empty()).collect();
        let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        let mut body = vec![0; length.unwrap_or(0)];
        stream.read_exact(&mut body).unwrap();
        sender.send(serde_json::from_slice(&body).unwrap_or_default()).unwrap();
        stream.get_mut().write_all(reply.as_bytes()).unwrap();
    });
    (address, received)
}

/// Runs a command against a server with one fixed response. Returns the exit code and the body that was sent.
fn against(reply: &str, arguments: &str) -> (i32, Value) {
    let (address, received) = serve_once(reply);
    let (code, _, stderr) = fault(&address, arguments);
    (code, received.try_recv().unwrap_or_else(|_| panic!("{arguments}: {stderr}")))
}

/// Every form, with its subcommand.
fn forms() -> impl Iterator<Item = (String, &'static Form)> {
    let direct =
        fields::kinds().chain([&fields::TOPIC, &fields::RESET, &fields::RECORDS, &fields::OFFSETS, &fields::REQUESTS]);
    direct.map(|form| (form.name.into(), form)).chain(fields::waits().map(|form| (format!("wait {}", form.name), form)))
}

#[test]
fn every_subcommand_has_an_example_that_it_accepts() {
    for (command, _) in forms() {
        let (_, help, _) = fault("", &format!("{command} --help"));
        let example = help.split_once("Example: bellwether fault ").unwrap_or_else(|| panic!("{help}")).1;
        let example = example.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(example.starts_with(&command) && help.contains("--format"), "{help}");
        assert_eq!(against("{}", &example).0, 0, "{example}");
    }
}

#[test]
fn the_reference_lists_every_form_and_its_fields_in_one_section() {
    let page = include_str!("../../../docs/faults.md");
    for (command, form) in forms() {
        let has_row = |section: &&str| ["`", " "].iter().any(|end| section.contains(&format!("\n| `{command}{end}")));
        let section = page.split("\n## ").find(has_row).unwrap_or_else(|| panic!("no row for {command}"));
        for field in form.fields() {
            assert!(section.contains(&format!("`{}`", field.name)), "{command} lacks {}", field.name);
        }
    }
}

#[test]
fn options_become_fields() {
    for (arguments, body) in [
        ("jump --ms 8d", json!({"kind": "jump", "ms": 691_200_000})),
        ("kill --lose-unflushed --for 1.5s", json!({"kind": "kill", "lose_unflushed": true, "for_ms": 1500})),
        ("kill", json!({"kind": "kill"})),
        ("cut --from 2,3 --for-ms 70", json!({"kind": "cut", "from": [2, 3], "for_ms": 70})),
        ("error --error -1 --group 7", json!({"kind": "error", "error": "UNKNOWN_SERVER_ERROR", "group": "7"})),
        ("wait ready --timeout 2m", json!({"until": "ready", "timeout_ms": 120_000})),
        ("topic t -c a=b=c --config d=", json!({"name": "t", "configs": {"a": "b=c", "d": ""}})),
    ] {
        assert_eq!(against("{}", arguments), (0, body));
    }
}

#[test]
fn a_verdict_decides_the_exit_code() {
    for (verdict, code) in [
        (r#"{"ok":true,"complete":true,"violations":[]}"#, 0),
        (r#"{"ok":false,"complete":false,"violations":[{"id":"a","why":"b"}]}"#, 1),
        ("<html>", 2),
        (r#"{"ok":false,"complete":false,"violations":[]}"#, 3),
        ("{}", 3),
    ] {
        assert_eq!(against(verdict, "verdict").0, code, "{verdict}");
    }
}

#[test]
fn a_verdict_lists_what_is_not_guaranteed_or_says_that_it_cannot() {
    let listed = json!({"ok": true, "not_guaranteed": [{"topic": "orders", "id": "a", "why": "one replica"}]});
    let (_, stdout, _) = fault(&serve_once(&listed.to_string()).0, "verdict");
    assert_eq!(stdout, "not guaranteed for orders: a: one replica\n");

    let (_, stdout, _) = fault(&serve_once(r#"{"ok":true}"#).0, "verdict");
    assert!(stdout.contains("this broker is of another version"), "{stdout}");
}

#[test]
fn a_verdict_and_a_state_open_with_what_is_wrong() {
    let finding = json!([{"kind": "appended-twice", "why": "x"}]);
    let partitions = json!([{"leader": null}, {"leader": 1, "isr": [1], "replicas": [1, 2]}]);
    for (arguments, response, start) in [
        ("verdict", json!({"ok": true, "summary": "Kept.", "application": finding}), "appended-twice: x\nKept.\n"),
        ("verdict", json!({"ok": false, "summary": "Violated.", "application": finding}), "Violated.\nappended-twice"),
        ("state", json!({"brokers": [{"id": 1, "state": "running"}]}), "NODE"),
        (
            "state",
            json!({"brokers": [{"id": 2, "state": "down"}], "topics": [{"partitions": partitions}]}),
            "Node 2 is down.\nPartitions without a leader: 1.\nPartitions under-replicated: 1.\n\nNODE",
        ),
    ] {
        let (_, stdout, _) = fault(&serve_once(&response.to_string()).0, arguments);
        assert!(stdout.starts_with(start), "{stdout}");
    }
}

#[test]
fn commands_reach_a_broker_and_print_plain_text() {
    let broker = Controlled::broker(&["--topic", "standing"]);
    let says = |arguments: &str| {
        let (code, stdout, stderr) = fault(&broker.control, arguments);
        assert_eq!((code, stderr.as_str()), (0, ""), "{arguments}");
        stdout
    };
    assert_eq!(says("topic orders --partitions 2"), "topic orders: partitions=2 replicas=1\n");
    assert_eq!(says("pause --topic orders"), "fault 1: pause node=1 topic=orders (active)\n");
    assert!(says("state").contains("paused"));
    assert_eq!(says("health"), "ok\n");
    assert_eq!(says("clear 1"), "fault 1: pause node=1 topic=orders (done)\n");
    assert_eq!(says("count --client-id \u{1b}[2J\n"), "fault 2: count client_id=\\u{1b}[2J\\n (active)\n");
    for arguments in ["list --format json", "--format json list"] {
        assert_eq!(serde_json::from_str::<Value>(&says(arguments)).unwrap(), broker.get("/faults"));
    }
    for (arguments, code, words) in [
        ("wait struck --timeout 1ms", 3, "applied 0 of 1"),
        ("kil", 2, "'kill'"),
        ("kill --nod 1", 2, "'--node'"),
        ("kill --node 9", 2, "no node 9"),
        ("jump --ms 3weeks", 2, "8d"),
        ("verdict", 2, "--verify"),
        ("list --control nowhere", 2, "HOST:PORT"),
        ("list --control :0", 2, "no control address responds"),
    ] {
        let outcome = fault(&broker.control, arguments);
        assert!(outcome.0 == code && outcome.1.is_empty() && outcome.2.contains(words), "{arguments}: {outcome:?}");
    }
    let warning = "warning: Fault 2 (count client_id='\\u{1b}[2J\\n') was never applied: no request matched it.\n";
    assert_eq!(fault(&broker.control, "reset --topic fresh:2"), (0, "ok\n".into(), warning.into()));
    let state = says("state");
    assert_eq!(["standing", "fresh", "orders"].map(|topic| state.matches(topic).count()), [1, 2, 0], "{state}");
    assert_eq!(says("list"), "no faults\n");
}
