//! Points outside Kafka: requests to a service, and points that the application declares.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::{each, report_with};

/// Starts an HTTP service that appends a line to a file for each request, and then replies. Returns its address.
fn ledger(file: PathBuf) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            for _ in BufReader::new(&stream).lines().map_while(Result::ok).filter(String::is_empty) {
                writeln!(std::fs::File::options().append(true).open(&file).unwrap(), "charged").unwrap();
                let _ = (&stream).write_all(b"HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n");
            }
        }
    });
    address
}

/// Sends one request until it gets a reply.
const PAYS: &str = r#"python -c '
import os, socket
host, port = os.environ["BELLWETHER_SERVICE_PAY_DESK"].split(":")
while True:
    with socket.create_connection((host, port)) as desk:
        desk.sendall(b"POST /api/charges HTTP/1.1\r\n\r\n")
        if desk.recv(3):
            break
' && touch "$BELLWETHER_DIR/done""#;

const UNTIL_DONE: &str = r#"until [ -e "$BELLWETHER_DIR/done" ]; do sleep 0.02; done"#;

fn results(report: &Value) -> Vec<String> {
    let tried = report["schedules"].as_array().unwrap().iter();
    tried.map(|one| format!("{} {}", one["schedule"].as_str().unwrap(), one["result"].as_str().unwrap())).collect()
}

#[test]
fn each_request_to_a_service_is_a_point() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("ledger");
    let (options, empty) = (format!("--service pay-desk={}", ledger(file.clone())), format!(": > {}", file.display()));
    let test = format!("{UNTIL_DONE}; [ $(wc -l < {}) = 1 ]", file.display());
    let (code, found) = report_with(&options, &["--app", PAYS, "--before-each", &empty], &test);
    let expected = ["lost-answer failed", "kill-before passed", "kill-after failed"];
    assert_eq!(results(&found), expected.map(|end| format!("pay-desk:Request:POST-charges:1:{end}")), "{found}");
    let failure = &found["failures"][0];
    assert_eq!(
        (code, &failure["kind"], &failure["cause"]),
        (1, &json!("repeated"), &json!("retried-request")),
        "{found}"
    );
}

#[test]
fn a_service_without_a_request_is_named() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let address = ledger(file.path().into());
    let only = "--nodes 1 --only pay-desk:Request:POST-charges:1:lost-answer";
    let (_, found) = report_with(&format!("{only} --service pay-desk={address} --service idle={address}"), &[], PAYS);
    assert_eq!((&found["unused_services"], &found["unconfirmed_services"]), (&json!(["idle"]), &json!([])), "{found}");
}

#[test]
fn a_kill_at_a_declared_point_can_end_in_a_stall() {
    // The lock of a killed process keeps its successor waiting.
    let app = r#"cd "$BELLWETHER_DIR"; mkdir lock || sleep 600; bellwether fault point "has lock"; touch done"#;
    let (code, found) = report_with("--stall 5s --only app:Point:has%20lock:1:kill", &["--app", app], UNTIL_DONE);
    assert_eq!((code, each(&found["failures"], "/kind")), (1, json!(["stalled"])), "{found}");
    assert!(found["failures"][0]["why"].as_str().unwrap().contains("nothing new happened for 5.0 s"), "{found}");
}

#[test]
fn only_the_instance_that_reaches_a_point_is_paused_and_it_returns() {
    // The second instance takes over as soon as it sees that the first one is stopped.
    let app = r#"cd "$BELLWETHER_DIR"
        if [ $BELLWETHER_INSTANCE = 1 ]; then
            echo $$ > pid; until [ -e second ]; do sleep 0.02; done
            bellwether fault point write; echo first >> log; touch done
        else
            until [ -s pid ]; do sleep 0.02; done; touch second
            read -r pid < pid
            until read -r _ _ state _ < /proc/$pid/stat && [ $state = T ]; do sleep 0.02; done; echo second >> log
        fi; sleep 600"#;
    let test = format!(r#"{UNTIL_DONE}; cat "$BELLWETHER_DIR/log"; [ "$(cat "$BELLWETHER_DIR/log")" = first ]"#);
    let (code, found) = report_with("--instances 2 --only app:Point:write:1:pause", &["--app", app], &test);
    assert!(code == 1 && found["failures"][0]["output"].as_str().unwrap().ends_with("second\nfirst\n"), "{found}");
}
