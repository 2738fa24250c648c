//! `bellwether fault`: one call to a control address.

mod commands;
mod show;

use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use clap::{ArgMatches, Command};
use serde_json::{Value, json};
use ureq::http::{Method, Request, StatusCode};

use crate::check::Format;
use crate::report::print;

const ADDRESS_VARIABLE: &str = "BELLWETHER_CONTROL";
const TOKEN_VARIABLE: &str = "BELLWETHER_CONTROL_TOKEN";
const DEFAULT_ADDRESS: &str = "127.0.0.1:9090";
const CONNECT_WITHIN: Duration = Duration::from_secs(5);
/// Time for an answer, on top of the call's own `timeout_ms`.
const ANSWER_WITHIN: Duration = Duration::from_secs(120);
/// The default `timeout_ms` of a wait.
const READY_WITHIN: Duration = Duration::from_secs(10);
const RECONNECT_AFTER: Duration = Duration::from_millis(20);
const MAX_ANSWER: u64 = 256 << 20;

/// The arguments. They come from the table in `bellwether_control::fields`, so they cannot be derived.
pub(crate) struct Args(ArgMatches);

/// A request, and how to show its answer to people.
struct Call {
    method: Method,
    path: String,
    /// `Null` for none.
    body: Value,
    show: fn(&Value) -> Vec<String>,
}

impl clap::Args for Args {
    fn augment_args(command: Command) -> Command {
        // Deferred, so that a broker's start does not pay for some hundred options.
        command.about("Make a running broker or proxy fail, wait for a state, or reset it").defer(commands::define)
    }

    fn augment_args_for_update(command: Command) -> Command {
        Args::augment_args(command)
    }
}

impl clap::FromArgMatches for Args {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Args, clap::Error> {
        Ok(Args(matches.clone()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0 = matches.clone();
        Ok(())
    }
}

pub(crate) fn run(Args(matches): Args) -> anyhow::Result<ExitCode> {
    let call = commands::call(&matches)?;
    let (code, answer) = match address(&matches).and_then(|address| call.send(&address)) {
        Ok((status, answer)) => {
            (exit_code(&call, status, &answer), if status.is_success() { Ok(answer) } else { Err(answer) })
        }
        Err(error) => (2, Err(json!({"error": format!("{error:#}")}))),
    };
    match &answer {
        Ok(answer) => show::warnings(answer).for_each(|warning| eprintln!("warning: {warning}")),
        Err(failure) => eprintln!("error: {}", show::text(&failure["error"])),
    }
    let lines = match (matches.get_one("format"), answer) {
        (Some(Format::Json), Ok(answer) | Err(answer)) => vec![answer.to_string()],
        (_, Ok(answer)) => (call.show)(&answer),
        (_, Err(_)) => vec![],
    };
    lines.iter().try_for_each(|line| print(&format!("{line}\n")))?;
    Ok(ExitCode::from(code))
}

fn exit_code(call: &Call, status: StatusCode, answer: &Value) -> u8 {
    match status {
        StatusCode::OK if answer["violations"].get(0).is_some() => 1,
        StatusCode::OK if call.path == "/verdict" && answer["ok"] != true => 3,
        StatusCode::OK if call.path == "/acls" && answer["complete"] != true => 3,
        StatusCode::OK => 0,
        StatusCode::GATEWAY_TIMEOUT => 3,
        _ => 2,
    }
}

/// The control address as `host:port`.
fn address(matches: &ArgMatches) -> anyhow::Result<String> {
    let inherited = std::env::var(ADDRESS_VARIABLE).ok().filter(|address| !address.is_empty());
    let given = matches.get_one::<String>("control").or(inherited.as_ref()).map_or(DEFAULT_ADDRESS, String::as_str);
    let bare = given.strip_prefix("http://").unwrap_or(given).trim_end_matches('/');
    let (host, port) = bare.rsplit_once(':').unwrap_or(("", bare));
    match (host, port.parse::<u16>()) {
        ("" | "0.0.0.0", Ok(port)) => Ok(format!("127.0.0.1:{port}")),
        (_, Ok(port)) if !host.contains(['/', '@', '?', '#', ' ']) => Ok(format!("{host}:{port}")),
        _ => bail!("the control address must be HOST:PORT or PORT, not '{given}'"),
    }
}

impl Call {
    /// `wait ready` also waits for the control address, so that a script can call it right after `broker … &`.
    fn once_listening<T>(&self, send: impl Fn() -> Result<T, ureq::Error>) -> Result<T, ureq::Error> {
        let limit = self.body["timeout_ms"].as_u64().map_or(READY_WITHIN, Duration::from_millis);
        let began = Instant::now();
        loop {
            let outcome = send();
            let refused =
                matches!(&outcome, Err(ureq::Error::Io(e)) if e.kind() == std::io::ErrorKind::ConnectionRefused);
            if !refused || self.body["until"] != "ready" || began.elapsed() >= limit {
                return outcome;
            }
            std::thread::sleep(RECONNECT_AFTER);
        }
    }

    fn send(&self, address: &str) -> anyhow::Result<(StatusCode, Value)> {
        let in_query = self.path.split(['?', '&']).find_map(|pair| pair.strip_prefix("timeout_ms=")?.parse().ok());
        let waits = Duration::from_millis(self.body["timeout_ms"].as_u64().or(in_query).unwrap_or(0));
        // A proxy from the environment leads to the internet, not to a broker under test.
        let config = ureq::Agent::config_builder().proxy(None).max_redirects(0).http_status_as_error(false);
        let config = config.timeout_connect(Some(CONNECT_WITHIN)).timeout_global(Some(waits + ANSWER_WITHIN));
        let agent = config.build().new_agent();
        let mut request = Request::builder().method(&self.method).uri(format!("http://{address}{}", self.path));
        if let Some(token) = std::env::var(TOKEN_VARIABLE).ok().filter(|token| !token.trim().is_empty()) {
            request = request.header("authorization", format!("Bearer {}", token.trim()));
        }
        let response = match &self.body {
            Value::Null => agent.run(request.body(())?),
            body => {
                let request = request.header("content-type", "application/json").body(body.to_string())?;
                self.once_listening(|| agent.run(request.clone()))
            }
        };
        let mut response = response.with_context(|| {
            format!(
                "no control address answers at {address} (start the broker with --control, and give that address \
                 here with --control or {ADDRESS_VARIABLE})"
            )
        })?;
        let status = response.status();
        let body = response.body_mut().with_config().limit(MAX_ANSWER).read_to_vec();
        match serde_json::from_slice::<Value>(&body.context("cannot read the answer")?) {
            Ok(answer) if answer.is_object() && (status.is_success() || answer["error"].is_string()) => {
                Ok((status, answer))
            }
            _ => bail!("{address} is not a control address: it answered {status}, without the expected JSON"),
        }
    }
}
