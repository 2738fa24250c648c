//! What the calls return.

use std::fmt;

use serde_json::Value;

/// Why a call failed.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Error {
    /// The broker did not start. The text ends with its log.
    Start(String),
    /// The broker did not respond as it should. The text ends with its log.
    NoResponse(String),
    /// The broker refused the call.
    Control {
        /// The HTTP status: 504 if a wait timed out.
        status: u16,
        /// The broker's own text.
        message: String,
    },
    /// The broker violated a guarantee, or the check was incomplete.
    Verdict(Verdict),
    /// A sweep found a failure, or could not run. The text is its report.
    Sweep(String),
    /// A client's settings need a user that the builder lacks: the one with this name, or any.
    UnknownUser(Option<String>),
    /// No listener has the protocol of a client's settings. The text lists the listeners.
    NoListener(String),
}

/// A fault at the time of the call that returned it.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Injected {
    /// Its id at the control address.
    pub id: u64,
    /// Its kind, such as "kill".
    pub kind: String,
    /// The node that it applies to, if any.
    pub node: Option<i32>,
    /// How often it has been applied to a request.
    pub struck: u64,
    /// Whether it is still in effect.
    pub active: bool,
}

/// Whether the broker kept its guarantees.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Verdict {
    /// Whether the check is complete and found no violation.
    pub ok: bool,
    /// Whether every event was checked.
    pub complete: bool,
    /// The number of events that were checked.
    pub events: u64,
    /// The guarantees that were violated.
    pub violations: Vec<Finding>,
    /// The guarantees that do not apply to this configuration.
    pub not_guaranteed: Vec<Finding>,
    /// Lost records. A loss that the configuration allows leaves the verdict ok.
    pub lost: Vec<Loss>,
    /// The verdict in words.
    pub summary: String,
}

/// Something that went wrong for a client, such as a record that its retry appended twice.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Problem {
    /// Its kind, such as "appended-twice".
    pub kind: String,
    /// The client's id.
    pub client_id: String,
    /// The topic.
    pub topic: Option<String>,
    /// The partition.
    pub partition: Option<i32>,
    /// The offset of the first record that it concerns.
    pub offset: Option<i64>,
    /// That record's key.
    pub key: Option<String>,
    /// The problem as a sentence.
    pub why: String,
}

/// An ACL that a principal has needed.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Acl {
    /// The principal, such as "User:app".
    pub principal: String,
    /// The type of the resource, such as "Topic".
    pub resource_type: String,
    /// The name of the resource.
    pub name: String,
    /// The operation, such as "Write".
    pub operation: String,
    /// The API of a request that needed it.
    pub api: String,
    /// How often it was denied.
    pub denied: u64,
    /// The options of `kafka-acls.sh` that add it.
    pub options: String,
}

/// A guarantee that was violated or does not apply.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// The id that `bellwether spec` explains.
    pub id: Option<String>,
    /// The topic that it concerns.
    pub topic: Option<String>,
    /// The reason.
    pub why: String,
}

/// Acknowledged records that a partition's leader lacks.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Loss {
    /// The topic.
    pub topic: String,
    /// The partition.
    pub partition: i32,
    /// The number of records.
    pub records: u64,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::Start(message) | Error::NoResponse(message) | Error::Control { message, .. } => f.write_str(message),
            Error::Sweep(text) | Error::NoListener(text) => f.write_str(text),
            Error::UnknownUser(Some(name)) => write!(f, "the options have no user '{name}'"),
            Error::UnknownUser(None) => f.write_str("the options have no user"),
            Error::Verdict(verdict) => {
                f.write_str(&verdict.summary)?;
                verdict.violations.iter().try_for_each(|violation| write!(f, "\n{}", violation.why))
            }
        }
    }
}

/// Failed tests print this form, and a log is hard to read with its line ends escaped.
impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl std::error::Error for Error {}

pub(crate) fn injected(json: &Value) -> Option<Injected> {
    Some(Injected {
        id: json["id"].as_u64()?,
        kind: text(&json["kind"])?,
        node: json["node"].as_i64().and_then(|node| node.try_into().ok()),
        struck: json["struck"].as_u64()?,
        active: json["active"].as_bool()?,
    })
}

pub(crate) fn verdict(json: &Value) -> Option<Verdict> {
    Some(Verdict {
        ok: json["ok"].as_bool()?,
        complete: json["complete"].as_bool()?,
        events: json["events"].as_u64()?,
        violations: list(&json["violations"], finding)?,
        not_guaranteed: list(&json["not_guaranteed"], finding)?,
        lost: list(&json["lost"], loss)?,
        summary: text(&json["summary"])?,
    })
}

pub(crate) fn problem(json: &Value) -> Option<Problem> {
    Some(Problem {
        kind: text(&json["kind"])?,
        client_id: text(&json["client_id"])?,
        topic: text(&json["topic"]),
        partition: json["partition"].as_i64().and_then(|partition| partition.try_into().ok()),
        offset: json["offset"].as_i64(),
        key: text(&json["key"]),
        why: text(&json["why"])?,
    })
}

pub(crate) fn acl(json: &Value) -> Option<Acl> {
    Some(Acl {
        principal: text(&json["principal"])?,
        resource_type: text(&json["resource_type"])?,
        name: text(&json["name"])?,
        operation: text(&json["operation"])?,
        api: text(&json["api"])?,
        denied: json["denied"].as_u64()?,
        options: text(&json["options"])?,
    })
}

pub(crate) fn list<T>(json: &Value, item: fn(&Value) -> Option<T>) -> Option<Vec<T>> {
    json.as_array()?.iter().map(item).collect()
}

fn finding(json: &Value) -> Option<Finding> {
    Some(Finding { id: text(&json["id"]), topic: text(&json["topic"]), why: text(&json["why"])? })
}

fn loss(json: &Value) -> Option<Loss> {
    let partition = json["partition"].as_i64()?.try_into().ok()?;
    Some(Loss { topic: text(&json["topic"])?, partition, records: json["records"].as_u64()? })
}

pub(crate) fn text(json: &Value) -> Option<String> {
    json.as_str().map(str::to_owned)
}
