//! Reads version 3 of PostgreSQL's protocol, and follows its prepared statements and portals.

use std::collections::HashMap;

use super::frames::{Frames, take};
use super::sql::{self, Dialect};
use super::{Action, ENTRIES, KEPT, Ledger, Reader, Reply, Statement, hash};

/// Enough of a reply for the tag of a command.
const KEPT_OF_REPLY: usize = 64;

#[derive(Default)]
pub(super) struct Postgres {
    requests: Frames,
    replies: Frames,
    /// Messages have a byte for their type only after the start-up message.
    has_started: bool,
    asks_for_encryption: bool,
    awaits_sync: bool,
    /// Whether the last message was a Flush, which gets replies but ends no transaction.
    is_flushed: bool,
    has_failed: bool,
    /// How many ReadyForQuery messages, and how many results of Execute messages, the server owes.
    batches: usize,
    executions: usize,
    /// Whether a COPY FROM STDIN is under way.
    is_copying: bool,
    /// By `S` for a statement or `P` for a portal, and the hash of its name.
    known: HashMap<(u8, u64), Statement>,
}

fn untyped_length(start: &[u8]) -> Option<usize> {
    Some(u32::from_be_bytes(*start.first_chunk()?) as usize)
}

fn typed_length(start: &[u8]) -> Option<usize> {
    Some(untyped_length(start.get(1..)?)?.saturating_add(1))
}

impl Postgres {
    fn remember(&mut self, kind: u8, name: &[u8], statement: Statement) {
        // Portals also end with their transactions, so they are the first to go.
        if self.known.len() >= 2 * ENTRIES {
            self.known.retain(|(kind, _), _| *kind == b'S');
            if self.known.len() >= ENTRIES {
                self.known.clear();
            }
        }
        self.known.insert((kind, hash(name)), statement);
    }

    fn recall(&self, kind: u8, name: &[u8]) -> Statement {
        self.known.get(&(kind, hash(name))).cloned().unwrap_or_else(Statement::unread)
    }

    fn count_reply(&mut self, kind: u8) {
        match kind {
            b'C' | b'I' | b's' => self.executions = self.executions.saturating_sub(1),
            // After an error, the server skips the rest of the batch.
            b'E' => self.executions = 0,
            b'G' => (self.batches, self.is_copying) = (0, true),
            b'Z' => (self.batches, self.is_copying) = (self.batches.saturating_sub(1), false),
            _ => {}
        }
    }

    fn message(&mut self, message: &[u8], ledger: &mut Ledger) -> Option<()> {
        let (kind, mut strings) = (*message.first()?, message.get(5..)?.split(|byte| *byte == 0));
        let (first, second) = (strings.next()?, strings.next().unwrap_or_default());
        let statements = |text| sql::statements(text, Dialect::Postgres, message.len() >= KEPT);
        self.awaits_sync = b"PBEDC".contains(&kind);
        self.is_flushed = kind == b'H';
        self.batches += usize::from(b"QSF".contains(&kind));
        self.executions += usize::from(kind == b'E');
        match kind {
            b'Q' => {
                statements(first).into_iter().for_each(|statement| ledger.send(statement));
                ledger.end_batch();
            }
            b'P' => {
                let statement = statements(second).into_iter().next()?;
                ledger.name(&statement.preparation());
                self.remember(b'S', first, statement);
            }
            b'B' => {
                // With large parameters, the request needs its name before its Execute has come.
                let statement = self.recall(b'S', second);
                ledger.name(&statement);
                self.remember(b'P', first, statement);
            }
            b'E' => ledger.send(self.recall(b'P', first)),
            b'C' => {
                let (kind, name) = first.split_first()?;
                self.known.remove(&(*kind, hash(name)));
                ledger.step("close");
            }
            b'S' | b'F' => {
                ledger.step(if kind == b'S' { "sync" } else { "function" });
                ledger.end_batch();
            }
            b'D' => ledger.step("describe"),
            b'c' | b'f' => ledger.step("end-copy"),
            b'p' => ledger.step("authenticate"),
            b'X' => ledger.step(super::DISCONNECT),
            b'd' | b'H' => {}
            _ => return None,
        }
        Some(())
    }
}

impl Reader for Postgres {
    fn request(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        while !self.has_started {
            let Some(message) = self.requests.next(&mut bytes, 8, untyped_length) else { return Some(()) };
            let code = u32::from_be_bytes(*message.get(4..)?.first_chunk()?);
            let name;
            (name, self.has_started, self.asks_for_encryption) = match (code >> 16, code & 0xffff) {
                (3, _) => ("connect", true, false),
                (1234, 5678) => ("cancel", false, false),
                (1234, 5679 | 5680) => ("negotiate", false, true),
                _ => return None,
            };
            ledger.step(name);
        }
        while let Some(message) = self.requests.next(&mut bytes, KEPT, typed_length) {
            self.message(&message, ledger)?;
        }
        Some(())
    }

    fn reply(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        if std::mem::take(&mut self.asks_for_encryption) && take(&mut bytes, 1) != b"N" {
            return None;
        }
        while let Some(message) = self.replies.next(&mut bytes, KEPT_OF_REPLY, typed_length) {
            self.count_reply(*message.first()?);
            match (message.first()?, message.get(5..)?) {
                // The COMMIT of a transaction that has failed gets this tag too.
                (b'C', b"ROLLBACK\0") => match ledger.answered() {
                    Some(statement) if statement.action == Action::RollbackToSavepoint => ledger.forget(),
                    _ => ledger.roll_back(),
                },
                (b'C', b"PREPARE TRANSACTION\0") => {
                    ledger.answered();
                    ledger.forget();
                }
                (b'C', tag) => {
                    let tag = String::from_utf8_lossy(tag);
                    ledger.succeed(tag.trim_end_matches('\0').rsplit(' ').next()?.parse().unwrap_or(0));
                }
                // An empty query, or a portal that has more rows.
                (b'I' | b's', _) => drop(ledger.answered()),
                (b'E', _) => {
                    self.has_failed = true;
                    ledger.fail();
                }
                (b'Z', status) => {
                    ledger.skip_batch();
                    match (status, std::mem::take(&mut self.has_failed)) {
                        (b"I", false) => ledger.commit(),
                        (b"I", true) => ledger.roll_back(),
                        _ => {}
                    }
                }
                // The server ignores a Sync during COPY FROM STDIN, so this batch may get no ReadyForQuery.
                (b'G', _) => ledger.skip_batch(),
                _ => {}
            }
        }
        Some(())
    }

    fn is_partial(&self) -> bool {
        self.requests.is_partial() || self.awaits_sync
    }

    fn progress(&self) -> Reply {
        match self.batches + self.executions {
            _ if self.is_copying => Reply::Prompt,
            0 if !self.is_partial() && !self.replies.is_partial() => {
                if self.is_flushed {
                    Reply::Open
                } else {
                    Reply::Complete
                }
            }
            _ => Reply::Pending,
        }
    }
}
