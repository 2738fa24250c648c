//! Tests of the control address, and what they share: a broker or a proxy that has one.

mod application;
mod client;
mod cluster;
mod command;
mod findings;
mod growth;
mod guards;
mod late;
mod levels;
mod losses;
mod malformed;
mod nodes;
mod overlap;
mod owners;
mod page;
mod processes;
mod proxy;
mod racks;
mod raw;
mod records;
mod registry;
mod repeats;
mod report;
mod requests;
mod resets;
mod security;
mod seed;
mod shares;
mod short_waits;
mod sweep;
mod terminal;
mod verdict;
mod warnings;

use std::process::{Command, Stdio};
use std::time::Duration;

use bellwether_workload::launcher::Process;
use serde_json::Value;

use crate::support::{BELLWETHER, ready, spawn};

/// How long a test waits for what should take a moment.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A process with a control address, killed when dropped.
struct Controlled {
    process: Process,
    agent: ureq::Agent,
    /// `host:port` of every node, separated by commas.
    bootstrap: String,
    /// `host:port` of the control address.
    control: String,
    /// The token that calls carry.
    token: Option<String>,
}

/// A process whose addresses are not known yet.
struct Starting(Process);

impl Starting {
    /// Waits for its ready line.
    fn ready(self) -> Controlled {
        let process = ready(self.0);
        let control = process.control().expect("no control address in the ready line").to_owned();
        let config = ureq::Agent::config_builder().proxy(None).http_status_as_error(false);
        let agent = config.timeout_recv_response(Some(2 * TIMEOUT)).build().into();
        Controlled { bootstrap: process.bootstrap().to_owned(), control, agent, process, token: None }
    }
}

impl Controlled {
    fn broker(flags: &[&str]) -> Controlled {
        Controlled::run(Command::new(BELLWETHER).arg("broker").args(flags))
    }

    fn proxy(bootstrap: &str) -> Controlled {
        Controlled::run(Command::new(BELLWETHER).args(["proxy", "--bootstrap", bootstrap]))
    }

    /// Runs a broker or a proxy on free ports, and waits for its ready line.
    fn run(command: &mut Command) -> Controlled {
        Controlled::spawn(command).ready()
    }

    fn spawn(command: &mut Command) -> Starting {
        if command.get_args().all(|argument| argument != "--listen") {
            command.args(["--listen", "127.0.0.1:0"]);
        }
        command.args(["--control", "127.0.0.1:0", "--until-stdin-closes"]);
        Starting(spawn(command.stdin(Stdio::piped())))
    }

    fn with_token(self, token: &str) -> Controlled {
        Controlled { token: Some(token.to_owned()), ..self }
    }

    /// Closes its standard input, after which it must exit successfully. Returns its standard error.
    #[track_caller]
    fn finish(mut self) -> String {
        self.process.close_stdin();
        let status = self.process.wait(TIMEOUT).expect("it exits");
        assert!(status.success(), "{status}");
        self.process.stderr()
    }

    /// The status and the response. `Value::Null` sends no body; a response that is not JSON becomes a string.
    fn call(&self, method: &str, path: &str, body: Value) -> (u16, Value) {
        let mut request = ureq::http::Request::builder().method(method).uri(format!("http://{}{path}", self.control));
        if let Some(token) = &self.token {
            request = request.header("authorization", format!("Bearer {token}"));
        }
        let response = match body {
            Value::Null => self.agent.run(request.body(()).unwrap()),
            body => self.agent.run(request.body(body.to_string()).unwrap()),
        };
        let mut response = response.unwrap_or_else(|e| panic!("{method} {path}: {e}"));
        let text = response.body_mut().read_to_string().unwrap();
        (response.status().as_u16(), serde_json::from_str(&text).unwrap_or(Value::String(text)))
    }

    #[track_caller]
    fn succeed(&self, method: &str, path: &str, body: Value) -> Value {
        let (status, response) = self.call(method, path, body.clone());
        assert_eq!(status, 200, "{method} {path} {body}: {response}");
        response
    }

    #[track_caller]
    fn get(&self, path: &str) -> Value {
        self.succeed("GET", path, Value::Null)
    }

    #[track_caller]
    fn post(&self, path: &str, body: Value) -> Value {
        self.succeed("POST", path, body)
    }

    #[track_caller]
    fn delete(&self, path: &str) -> Value {
        self.succeed("DELETE", path, Value::Null)
    }

    #[track_caller]
    fn fault(&self, fault: Value) -> Value {
        self.post("/faults", fault)
    }

    /// Clears a fault that [`Controlled::fault`] returned.
    #[track_caller]
    fn clear(&self, fault: &Value) -> Value {
        self.delete(&format!("/faults/{}", fault["id"]))
    }

    /// Waits for a condition, long enough for a busy machine.
    #[track_caller]
    fn wait(&self, mut condition: Value) -> Value {
        condition["timeout_ms"] = (TIMEOUT.as_secs() * 1000).into();
        self.post("/wait", condition)
    }
}
