//! The connections of one script: sends its requests, reads their responses, and keeps the values that it names.

use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, bail};
use bellwether_client::ClientSecurity;

use crate::codec::{bytes_of, decode, encode, text_of};
use crate::connection::Connection;
use crate::host;
use crate::normal::{Kept, normal};
use crate::script::RequestStep;
use crate::value::Value;

/// If a request allows the broker to wait at least this many ms, the normalised response states whether the broker
/// waited that long.
const LONG_WAIT: i64 = 1_000;

/// A node, and the name of a connection to it.
pub type Link = (i32, String);

/// A step in one of its versions.
#[derive(Clone)]
pub struct Request<'a> {
    pub ask: &'a RequestStep,
    /// The version that the script names.
    pub version: i16,
    /// The version in which the request is sent. It differs from `version` if the cluster lacks that version.
    pub sent_as: i16,
    /// The body, with the kept values.
    pub body: Value,
    /// When the request was first sent.
    pub began: Instant,
    /// The request's index in the script.
    pub place: usize,
}

/// A response.
pub struct Received<'a> {
    pub request: Request<'a>,
    /// The body with all fields.
    pub full: Value,
    /// The body, normalised for recording.
    pub normalised: Value,
    /// Whether the response has the values of the step's `until`.
    pub is_awaited: bool,
    /// An error message, if the response lacks a value that the step wants to keep.
    pub lacks: Option<String>,
}

/// A response that does not have the fields of its version.
#[derive(Debug)]
pub struct Undecodable {
    pub why: String,
    /// All that follows the correlation id.
    pub bytes: String,
}

impl std::fmt::Display for Undecodable {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "cannot decode the response: {}: {}", self.why, self.bytes)
    }
}

impl std::error::Error for Undecodable {}

/// A request whose response has not been read yet.
struct Open<'a> {
    request: Request<'a>,
    id: i32,
    asked: Instant,
}

pub struct Session<'a> {
    connections: BTreeMap<Link, (Connection, VecDeque<Open<'a>>)>,
    pub kept: Kept,
    /// How long to wait for a response.
    timeout: Duration,
    security: ClientSecurity,
}

impl<'a> Session<'a> {
    pub fn new(kept: Kept, security: ClientSecurity, timeout: Duration) -> Session<'a> {
        Session { connections: BTreeMap::new(), kept, timeout, security }
    }

    /// The open connections with this name, whichever node they lead to. `None` selects all connections.
    pub fn links(&self, name: Option<&str>) -> Vec<Link> {
        self.connections.keys().filter(|(_, own)| name.is_none_or(|name| name == own)).cloned().collect()
    }

    /// Closes the connections to a node on which no response is pending.
    pub fn close_idle(&mut self, node: i32) {
        self.connections.retain(|(to, _), (_, pending)| *to != node || !pending.is_empty());
    }

    /// Sends a request. `address` is that of the link's node.
    pub fn send(&mut self, link: &Link, address: &str, mut request: Request<'a>) -> anyhow::Result<()> {
        let Request { sent_as: version, ref body, .. } = request;
        let (key, version, flexible, bytes) = match request.ask.request() {
            Some(message) => {
                (message.key, version, message.flexible.contains(&version), encode(message, version, body))
            }
            None => {
                let number = |name| body.get(name).and_then(Value::int).unwrap_or(0) as i16;
                let bytes = bytes_of(body.get("bytes").and_then(Value::text).unwrap_or_default());
                request.version = number("version");
                (number("key"), request.version, false, bytes)
            }
        };
        let bytes = bytes.map_err(|why| anyhow!("{why}"))?;
        if !self.connections.contains_key(link) {
            self.connections
                .insert(link.clone(), (Connection::open(address, &self.security, self.timeout)?, VecDeque::new()));
        }
        let (connection, waiting) = self.connections.get_mut(link).context("the connection was just opened")?;
        let asked = host::now();
        let id = connection.send(key, version, flexible, &bytes)?;
        waiting.push_back(Open { request, id, asked });
        Ok(())
    }

    /// The oldest request of a connection whose response has not been read.
    pub fn oldest(&self, link: &Link) -> Option<&Request<'a>> {
        Some(&self.connections.get(link)?.1.front()?.request)
    }

    /// Changes how long to wait for the responses on a connection.
    pub fn set_timeout(&mut self, link: &Link, timeout: Duration) -> std::io::Result<()> {
        self.connections.get_mut(link).map_or(Ok(()), |(connection, _)| connection.set_timeout(timeout))
    }

    /// Reads the oldest pending response of a connection, if there is one. `adapt` may change the body before it is
    /// normalised.
    pub fn receive(&mut self, link: &Link, adapt: impl Fn(&mut Value)) -> anyhow::Result<Option<Received<'a>>> {
        let Some((connection, waiting)) = self.connections.get_mut(link) else { return Ok(None) };
        let Some(open) = waiting.pop_front() else { return Ok(None) };
        let ask = open.request.ask;
        // A request with acks=0 has no response; the next request shows whether the connection is still open.
        let silent = ask.api == "Produce" && ask.body.get("acks") == Some(&Value::Int(0));
        let id = if silent { connection.send(18, 0, false, &[])? } else { open.id };
        let frame = match connection.receive() {
            Err(error) if error.kind() == std::io::ErrorKind::WouldBlock => {
                bail!("'{}' gets no response in time", ask.sentence)
            }
            frame => frame?,
        };
        let text = match frame {
            None => {
                self.connections.remove(link);
                "closed".to_owned()
            }
            Some((received_id, _)) if received_id != id => {
                bail!("expected the response to request {id}, but got the response to request {received_id}")
            }
            Some(_) if silent => "nothing".to_owned(),
            Some((_, bytes)) if ask.response().is_none() => text_of(&bytes),
            Some((_, bytes)) => return self.decode(open, &bytes, adapt).map(Some),
        };
        let (full, normalised) = (Value::Text(text.clone()), Value::Text(text));
        Ok(Some(Received { request: open.request, full, normalised, is_awaited: ask.until.is_empty(), lacks: None }))
    }

    fn decode(&mut self, open: Open<'a>, bytes: &[u8], adapt: impl Fn(&mut Value)) -> anyhow::Result<Received<'a>> {
        let Request { ask, version, sent_as, ref body, .. } = open.request;
        let message = ask.response().context("the request has no definition")?;
        let wait = ["maxWaitMs", "timeoutMs"].iter().find_map(|name| body.get(name)?.int());
        let is_over =
            |wait: i64| wait >= LONG_WAIT && host::now() - open.asked >= Duration::from_millis(wait as u64 * 9 / 10);
        let waited = wait.is_some_and(is_over);
        // The ApiVersions response header never has tagged fields (KIP-511), so that clients with unsupported versions
        // can read it.
        let tagged = message.flexible.contains(&sent_as) && ask.api != "ApiVersions";
        let rest = bytes.get(usize::from(tagged)..).unwrap_or_default();
        let decoded = match decode(message, sent_as, rest) {
            // An unsupported version is reported in version 0.
            Err(_) if ask.api == "ApiVersions" => decode(message, 0, rest),
            decoded => decoded,
        };
        let mut full = decoded.map_err(|why| Undecodable { why, bytes: text_of(bytes) })?;
        adapt(&mut full);
        let (mut is_awaited, mut lacks) = (true, None);
        for (path, value) in &ask.until {
            is_awaited &= same(full.at(path), &fill(value, version, &self.kept)?);
        }
        // A response that `until` does not accept may lack the values.
        for (name, path) in ask.keep.iter().filter(|_| is_awaited) {
            let Some(value) = full.at(path) else {
                lacks = Some(format!("no value at {path} in {full}"));
                continue;
            };
            let field = path.rsplit('.').next().unwrap_or_default().to_owned();
            self.kept.insert(name.replace("$v", &version.to_string()), (field, value.clone()));
        }
        let mut normalised = normal(&message.fields, &full, &self.kept);
        if let Value::Map(fields) = &mut normalised
            && waited
        {
            fields.insert(0, ("waited".into(), Value::Bool(true)));
        }
        Ok(Received { request: open.request, full, normalised, is_awaited, lacks })
    }
}

/// Replaces the names of kept values by the values, and `$v` by the version.
pub fn fill(value: &Value, version: i16, kept: &Kept) -> anyhow::Result<Value> {
    Ok(match value {
        Value::Text(text) if text.contains('$') => {
            let text = text.replace("$v", &version.to_string());
            if let Some((_, value)) = text.strip_prefix('$').and_then(|name| kept.get(name)) {
                return Ok(value.clone());
            }
            // Try longer names first, since one may be a prefix of another.
            let mut names: Vec<_> = kept.keys().collect();
            names.sort_by_key(|name| std::cmp::Reverse(name.len()));
            let put = |text: String, name: &&String| match &kept[*name].1 {
                Value::Text(value) => text.replace(&format!("${name}"), value),
                value => text.replace(&format!("${name}"), &value.to_string()),
            };
            let text = names.iter().fold(text, put);
            if text.contains('$') {
                bail!("no value was kept for '{text}'");
            }
            text.parse().map_or(Value::Text(text), Value::Int)
        }
        Value::List(items) => {
            Value::List(items.iter().map(|item| fill(item, version, kept)).collect::<Result<_, _>>()?)
        }
        Value::Map(fields) => {
            let field = |(name, value): &(String, Value)| Ok((name.clone(), fill(value, version, kept)?));
            Value::Map(fields.iter().map(field).collect::<anyhow::Result<_>>()?)
        }
        value => value.clone(),
    })
}

/// The error codes in a response, each with its list depth.
pub fn codes(response: &Value) -> Vec<(usize, i64)> {
    fn walk(value: &Value, depth: usize, found: &mut Vec<(usize, i64)>) {
        match value {
            Value::List(items) => items.iter().for_each(|item| walk(item, depth + 1, found)),
            Value::Map(fields) => {
                let own = value.get("errorCode").or_else(|| value.get("partitionErrorCode"));
                found.extend(own.and_then(Value::int).map(|code| (depth, code)));
                fields.iter().for_each(|(_, value)| walk(value, depth, found));
            }
            _ => {}
        }
    }
    let mut found = Vec::new();
    walk(response, 0, &mut found);
    found
}

/// Whether any part of a response succeeded. Only the most deeply nested error codes count, so the codes of single
/// items override the code of the whole request.
pub fn has_succeeded(response: &Value) -> bool {
    let found = codes(response);
    let deepest = found.iter().map(|(depth, _)| *depth).max();
    found.iter().any(|(depth, code)| Some(*depth) == deepest && *code == 0)
}

/// Compares two values, ignoring the order of plain lists: the order of an ISR means nothing. A missing value is null.
fn same(actual: Option<&Value>, wanted: &Value) -> bool {
    match (actual, wanted) {
        (Some(Value::List(a)), Value::List(b)) => a.len() == b.len() && b.iter().all(|item| a.contains(item)),
        (actual, wanted) => actual.unwrap_or(&Value::Null) == wanted,
    }
}
