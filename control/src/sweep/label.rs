//! Names the requests of one connection to a service, and reads from the replies what became of its writes.
//!
//! The first bytes tell the protocol. Its reader turns requests into [`Statement`]s, and reports their outcomes to a
//! [`Ledger`]. A reader keeps only the start of each message. If it meets bytes that it cannot read, as under TLS, it
//! gives up for the rest of the connection.
//!
//! A name is a verb with its table, path or key prefix. Values never get into a name, because they may be secret or
//! differ from run to run.

mod frames;
mod http;
mod ledger;
mod mysql;
mod postgres;
mod redis;
mod sql;
#[cfg(test)]
pub(super) mod tests;

use std::hash::{DefaultHasher, Hash, Hasher as _};

pub(super) use ledger::Event;
use ledger::Ledger;

/// Characters that are kept of a table, a path or a key prefix.
const LONGEST: usize = 40;
/// The bytes that are read of one message of a client.
const KEPT: usize = 64 << 10;
/// The bytes at the start of a request of an unknown protocol in which a verb is looked for.
const SEARCHED: usize = 1024;
/// The most entries in each list of a connection.
const ENTRIES: usize = 4096;

/// The name of the request that ends a connection. It gets no reply.
pub(super) const DISCONNECT: &str = "disconnect";

/// What a statement does to the service's data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(super) enum Action {
    /// Nothing that is known: a query, or a part of the protocol.
    #[default]
    Other,
    Begin,
    Commit,
    Rollback,
    RollbackToSavepoint,
    /// Each success adds something, as a plain INSERT does.
    Add,
    /// A second success may leave the same data, as with an UPDATE or an upsert.
    Change,
    Remove,
    /// It may write, but its reply does not say what, as with a procedure or a script.
    Opaque,
}

/// A statement of SQL, a command of Redis, or a request of HTTP. Without a verb, it is unnamed.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
pub(super) struct Statement {
    pub verb: String,
    pub object: String,
    pub action: Action,
    /// A hash of its words without its values, which tells statements with the same name apart.
    pub shape: u64,
    pub is_sql: bool,
    /// Whether it selects by time, or sets an expiry.
    pub has_timer: bool,
}

impl Statement {
    fn new(verb: &str, object: &str, action: Action) -> Statement {
        let object = object.chars().take(LONGEST).collect();
        Statement { verb: verb.to_owned(), object, action, ..Statement::default() }
    }

    /// One that could not be read, and so may do anything.
    fn unread() -> Statement {
        Statement::new("", "", Action::Opaque)
    }

    /// The request that only prepares this statement.
    fn preparation(&self) -> Statement {
        // Drivers test a connection with an empty statement, which they prepare and execute at once.
        if self.verb == "ping" {
            return self.clone();
        }
        Statement { verb: "prepare".into(), object: self.name(), ..Statement::default() }
    }

    pub fn name(&self) -> String {
        if self.object.is_empty() { self.verb.clone() } else { format!("{}-{}", self.verb, self.object) }
    }

    pub fn writes(&self) -> bool {
        matches!(self.action, Action::Add | Action::Change | Action::Remove | Action::Opaque)
    }
}

/// Reads both directions of a connection, in pieces of any size. `None` means that it gives up.
trait Reader: Send {
    fn request(&mut self, bytes: &[u8], ledger: &mut Ledger) -> Option<()>;
    fn reply(&mut self, bytes: &[u8], ledger: &mut Ledger) -> Option<()>;
    /// Whether the client has to send more before it can expect a reply.
    fn is_partial(&self) -> bool;
    /// How far the service has answered all that the client has sent.
    fn progress(&self) -> Reply;
}

/// How far a reply has come. A long request gets its first bytes well before it has taken effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Reply {
    /// More is to come.
    Pending,
    /// The service asks the client for the rest of the request.
    Prompt,
    /// All is answered, but the client has begun something that it may finish without waiting for a reply.
    Open,
    Complete,
    /// The protocol cannot be read.
    Unknown,
}

/// The name of a request.
pub(super) struct Label {
    /// Empty if the request is unnamed.
    pub text: String,
    pub shape: u64,
    /// Whether it is known to write, or to commit a write.
    pub writes: bool,
}

/// Follows one connection.
#[derive(Default)]
pub(super) struct Labeller {
    reader: Option<Box<dyn Reader>>,
    has_begun: bool,
    has_named: bool,
    ledger: Ledger,
    /// The first bytes of the current request.
    start: Vec<u8>,
}

impl Labeller {
    /// Takes the client's next bytes.
    pub fn request(&mut self, bytes: &[u8]) {
        if !std::mem::replace(&mut self.has_begun, true) {
            self.reader = match bytes.first() {
                Some(0) => Some(Box::<postgres::Postgres>::default()),
                Some(b'*') => Some(Box::<redis::Redis>::default()),
                Some(b'A'..=b'Z') => Some(Box::<http::Http>::default()),
                _ => None,
            };
        }
        if self.start.is_empty() {
            self.start.extend(bytes.iter().take(SEARCHED));
        }
        self.reader.take_if(|reader| reader.request(bytes, &mut self.ledger).is_none());
    }

    /// Takes the service's next bytes.
    pub fn reply(&mut self, bytes: &[u8]) {
        // Of these protocols, only MySQL's lets the server speak first.
        if !std::mem::replace(&mut self.has_begun, true) {
            self.reader = Some(Box::<mysql::MySql>::default());
        }
        self.reader.take_if(|reader| reader.reply(bytes, &mut self.ledger).is_none());
    }

    /// The request has its reply, so the client's next bytes begin another.
    pub fn end_request(&mut self) {
        self.start.clear();
        self.ledger.take_name();
    }

    /// Whether the name of the request may depend on bytes that are yet to come.
    pub fn is_partial(&self) -> bool {
        self.reader.as_ref().is_some_and(|reader| reader.is_partial())
    }

    pub fn progress(&self) -> Reply {
        self.reader.as_ref().map_or(Reply::Unknown, |reader| reader.progress())
    }

    /// Names the request. `None` if its bytes only continue an earlier one, or get no reply.
    pub fn label(&mut self) -> Option<Label> {
        let named = self.ledger.take_name();
        self.has_named |= named.is_some();
        // A reader that cannot name the first request has mistaken the protocol.
        self.reader.take_if(|_| !self.has_named);
        if named.is_none() && self.reader.is_some() {
            return None;
        }
        let statement = named.unwrap_or_else(|| {
            self.ledger.events.push((Statement::unread(), Event::Sent));
            // Other databases take SQL too.
            let statement = http::first_line(&self.start).or_else(|| sql::in_unknown_protocol(&self.start));
            self.ledger.name(&statement.unwrap_or_default());
            self.ledger.take_name().unwrap_or_default()
        });
        let commits = statement.action == Action::Commit && !statement.object.is_empty();
        let writes = commits || (statement.writes() && !statement.verb.is_empty());
        Some(Label { text: statement.name(), shape: statement.shape, writes })
    }

    /// What has happened to statements since the last call.
    pub fn events(&mut self) -> Vec<(Statement, Event)> {
        std::mem::take(&mut self.ledger.events)
    }

    /// The request never reaches the service.
    pub fn withdraw(&mut self) {
        self.ledger.withdraw();
    }

    /// The connection has ended.
    pub fn close(&mut self) {
        self.ledger.close();
    }
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Whether a part of a path or a key looks like a programmer's word, and not like an id or a token.
fn is_word(text: &str) -> bool {
    let capitals = text.bytes().filter(u8::is_ascii_uppercase).count();
    (1..=24).contains(&text.len())
        && capitals <= 2
        && text.bytes().all(|byte| byte.is_ascii_alphabetic() || b"_-".contains(&byte))
}
