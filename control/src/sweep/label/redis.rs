//! Reads the commands of Redis and their replies, in RESP2 and RESP3.

use super::frames::{take, take_line};
use super::{Action, KEPT, Ledger, Reader, Reply, Statement, is_word};

/// The parts that are kept of a message, and the bytes of each part.
const PARTS: usize = 8;
const KEPT_OF_PART: usize = 64;

/// Commands whose first argument is a key. The arguments of other commands may be passwords.
const KEYED: [(Action, &str); 4] = [
    (Action::Add, "APPEND LPUSH RPUSH XADD"),
    (
        Action::Change,
        "SET SETNX SETEX PSETEX MSET MSETNX HSET HSETNX HMSET SADD ZADD ZINCRBY INCR INCRBY INCRBYFLOAT DECR DECRBY \
         HINCRBY HINCRBYFLOAT",
    ),
    (Action::Remove, "DEL UNLINK GETDEL HDEL SREM ZREM LREM LPOP RPOP BLPOP BRPOP XACK XDEL"),
    (
        Action::Other,
        "GET MGET GETEX GETSET EXISTS TTL PTTL EXPIRE PEXPIRE WATCH HGET HMGET HGETALL HEXISTS SISMEMBER SMEMBERS LLEN \
         LRANGE ZSCORE ZRANGE ZRANGEBYSCORE XRANGE XCLAIM XAUTOCLAIM PUBLISH",
    ),
];
/// A reply of 0 to these means that the key or the member was there already.
const CONDITIONAL: [&str; 4] = ["SETNX", "MSETNX", "HSETNX", "SADD"];

/// The start of a message: its first line, and its first strings.
#[derive(Default)]
struct Message {
    head: String,
    parts: Vec<Vec<u8>>,
    has_error: bool,
    has_null: bool,
}

/// Splits one direction into messages.
#[derive(Default)]
struct Stream {
    message: Message,
    line: Vec<u8>,
    /// The values that the message still lacks, at any depth.
    values: usize,
    /// The bytes that are left of a string, with the end of its line, and how many of them are to be kept.
    left: usize,
    kept: usize,
}

impl Stream {
    fn read(&mut self, mut bytes: &[u8], each: &mut dyn FnMut(Message)) -> Option<()> {
        while !bytes.is_empty() {
            if self.left > 0 {
                let mut piece = take(&mut bytes, self.left);
                self.left -= piece.len();
                let kept = take(&mut piece, self.kept);
                self.kept -= kept.len();
                self.message.parts.last_mut()?.extend(kept);
            } else if take_line(&mut bytes, &mut self.line) {
                let line = std::mem::take(&mut self.line);
                self.value(String::from_utf8_lossy(&line).trim_end())?;
            } else {
                return (self.line.len() < KEPT).then_some(());
            }
            if self.left == 0 && self.values == 0 {
                each(std::mem::take(&mut self.message));
            }
        }
        Some(())
    }

    fn value(&mut self, line: &str) -> Option<()> {
        if self.values == 0 {
            self.message.head = line.to_owned();
        }
        self.values = self.values.saturating_sub(1);
        let (kind, rest) = line.split_at_checked(1)?;
        let size = rest.parse::<usize>().ok();
        self.message.has_error |= matches!(kind, "-" | "!");
        match (kind, rest) {
            ("$" | "*", "-1") | ("_", _) => self.message.has_null = true,
            ("$" | "=" | "!", _) => {
                self.left = size?.checked_add(2)?;
                if self.message.parts.len() < PARTS {
                    self.message.parts.push(Vec::new());
                    self.kept = size?.min(KEPT_OF_PART);
                }
            }
            ("*" | "~" | ">", _) => self.values = self.values.checked_add(size?)?,
            ("%", _) => self.values = self.values.checked_add(size?.checked_mul(2)?)?,
            ("+" | "-" | ":" | "," | "#" | "(", _) => {}
            _ => return None,
        }
        Some(())
    }
}

#[derive(Default)]
pub(super) struct Redis {
    requests: Stream,
    replies: Stream,
    /// Whether a MULTI waits for its EXEC.
    is_queueing: bool,
    /// The commands that wait for replies, and whether the last of MULTI, EXEC and DISCARD among all commands was MULTI.
    unanswered: usize,
    has_begun: bool,
}

fn command(message: &Message) -> Statement {
    let part = |at: usize| String::from_utf8_lossy(message.parts.get(at).map_or(&[], Vec::as_slice));
    let verb = part(0).to_ascii_uppercase();
    let keyed = KEYED.iter().find(|(_, verbs)| verbs.split(' ').any(|own| own == verb));
    let (action, key) = match (verb.as_str(), keyed) {
        _ if !verb.to_ascii_lowercase().split('.').all(is_word) => return Statement::unread(),
        (_, Some((action, _))) => (*action, Some(part(1))),
        ("EVAL" | "EVALSHA" | "FCALL", _) => (Action::Opaque, (part(2) != "0").then(|| part(3))),
        ("MULTI", _) => (Action::Begin, None),
        ("EXEC", _) => (Action::Commit, None),
        ("DISCARD", _) => (Action::Rollback, None),
        _ => (Action::Other, None),
    };
    let prefix = key.as_ref().and_then(|key| Some(key.split_once(':')?.0)).filter(|prefix| is_word(prefix));
    let has = |option: &str| verb == "SET" && (3..PARTS).any(|at| part(at).eq_ignore_ascii_case(option));
    let has_timer = has("EX") || has("PX") || matches!(verb.as_str(), "ZRANGEBYSCORE" | "XCLAIM" | "XAUTOCLAIM");
    // With GET, the reply is the old value, and does not show success.
    let action = if has("GET") { Action::Opaque } else { action };
    Statement { has_timer, shape: has("NX").into(), ..Statement::new(&verb, prefix.unwrap_or_default(), action) }
}

impl Reader for Redis {
    fn request(&mut self, bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        self.requests.read(bytes, &mut |message| {
            let command = command(&message);
            self.unanswered += 1;
            if matches!(command.action, Action::Begin | Action::Commit | Action::Rollback) {
                self.has_begun = command.action == Action::Begin;
            }
            ledger.send(command);
        })?;
        // A command with a large value needs its name before its end has come.
        if self.requests.left > KEPT || self.requests.message.parts.len() == PARTS {
            ledger.name(&command(&self.requests.message));
        }
        Some(())
    }

    fn reply(&mut self, bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        self.replies.read(bytes, &mut |Message { head, has_error, has_null, .. }| {
            // A push answers no command, although it confirms a subscription.
            let is_reply = |next: &&Statement| !head.starts_with('>') || next.verb.ends_with("SUBSCRIBE");
            let next = ledger.next_waiting().filter(is_reply);
            self.unanswered = self.unanswered.saturating_sub((next.is_some() || !head.starts_with('>')).into());
            let Some(Statement { action, verb, .. }) = next else { return };
            let (action, is_conditional) = (*action, CONDITIONAL.contains(&verb.as_str()));
            if matches!(action, Action::Begin | Action::Commit | Action::Rollback) {
                self.is_queueing = action == Action::Begin;
            }
            if head == "+QUEUED" && is_conditional {
                ledger.answered();
            } else if has_error || has_null {
                // If only some commands of a transaction have failed, the others have taken effect.
                if action == Action::Commit && head.starts_with('*') && head != "*-1" {
                    ledger.forget();
                }
                ledger.fail();
            } else {
                ledger.succeed((head != ":0" || !(is_conditional || action == Action::Remove)).into());
            }
            if !self.is_queueing {
                ledger.commit();
            }
        })
    }

    fn is_partial(&self) -> bool {
        !self.requests.line.is_empty() || !self.requests.message.head.is_empty()
    }

    fn progress(&self) -> Reply {
        match self.unanswered {
            0 if !self.is_partial() => {
                if self.has_begun {
                    Reply::Open
                } else {
                    Reply::Complete
                }
            }
            _ => Reply::Pending,
        }
    }
}
