//! A blocking client of a control address, for `bellwether fault`.

use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use serde_json::Value;
use ureq::http::Request;
pub use ureq::http::{Method, StatusCode};

use crate::http::TOKEN_VARIABLE;

/// The environment variable that holds the control address.
pub const ADDRESS_VARIABLE: &str = "BELLWETHER_CONTROL";
/// The control address if neither the caller nor the environment gives one.
pub const DEFAULT_ADDRESS: &str = "127.0.0.1:9090";

const CONNECT_WITHIN: Duration = Duration::from_secs(5);
/// The time for a response, on top of the call's own `timeout_ms`.
const RESPOND_WITHIN: Duration = Duration::from_secs(120);
/// The default `timeout_ms` of a wait.
const READY_WITHIN: Duration = Duration::from_secs(10);
const RECONNECT_AFTER: Duration = Duration::from_millis(20);
const MAX_RESPONSE: u64 = 256 << 20;

/// A request to a control address.
pub struct Call {
    /// The HTTP method.
    pub method: Method,
    /// The path, with its query.
    pub path: String,
    /// The JSON body. `Null` sends none.
    pub body: Value,
}

impl Call {
    /// Sends the request to `HOST:PORT` or `PORT`, by default to the address in the environment. Returns the status and
    /// the JSON of the response, also if the control address refuses the call.
    pub fn send(&self, address: Option<&str>) -> anyhow::Result<(StatusCode, Value)> {
        let address = resolve(address)?;
        let in_query = self.path.split(['?', '&']).find_map(|pair| pair.strip_prefix("timeout_ms=")?.parse().ok());
        let waits = Duration::from_millis(self.timeout_ms().or(in_query).unwrap_or(0));
        // An HTTP proxy from the environment leads to the internet, not to a broker under test.
        let config = ureq::Agent::config_builder().proxy(None).max_redirects(0).http_status_as_error(false);
        let config = config.timeout_connect(Some(CONNECT_WITHIN)).timeout_global(Some(waits + RESPOND_WITHIN));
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
                "no control address responds at {address} (start the broker with --control, and give that address \
                 here with --control or {ADDRESS_VARIABLE})"
            )
        })?;
        let status = response.status();
        let body = response.body_mut().with_config().limit(MAX_RESPONSE).read_to_vec();
        match serde_json::from_slice::<Value>(&body.context("cannot read the response")?) {
            Ok(json)
                if json.is_object() && (status.is_success() || json.get("error").is_some_and(Value::is_string)) =>
            {
                Ok((status, json))
            }
            _ => bail!("{address} is not a control address: it responded with {status}, without the expected JSON"),
        }
    }

    fn timeout_ms(&self) -> Option<u64> {
        self.body.get("timeout_ms")?.as_u64()
    }

    /// `wait ready` retries a refused connection, so that a script can call it right after `broker … &`.
    fn once_listening<T>(&self, send: impl Fn() -> Result<T, ureq::Error>) -> Result<T, ureq::Error> {
        let limit = self.timeout_ms().map_or(READY_WITHIN, Duration::from_millis);
        let retries = self.body.get("until").is_some_and(|until| until == "ready");
        let began = Instant::now();
        loop {
            let outcome = send();
            let refused =
                matches!(&outcome, Err(ureq::Error::Io(e)) if e.kind() == std::io::ErrorKind::ConnectionRefused);
            if !refused || !retries || began.elapsed() >= limit {
                return outcome;
            }
            std::thread::sleep(RECONNECT_AFTER);
        }
    }
}

/// The control address as `host:port`.
fn resolve(given: Option<&str>) -> anyhow::Result<String> {
    let inherited = std::env::var(ADDRESS_VARIABLE).ok().filter(|address| !address.is_empty());
    let given = given.or(inherited.as_deref()).unwrap_or(DEFAULT_ADDRESS);
    let bare = given.strip_prefix("http://").unwrap_or(given).trim_end_matches('/');
    let (host, port) = bare.rsplit_once(':').unwrap_or(("", bare));
    match (host, port.parse::<u16>()) {
        ("" | "0.0.0.0", Ok(port)) => Ok(format!("127.0.0.1:{port}")),
        (_, Ok(port)) if !host.contains(['/', '@', '?', '#', ' ']) => Ok(format!("{host}:{port}")),
        _ => bail!("the control address must be HOST:PORT or PORT, not '{given}'"),
    }
}
