//! Reads the protocol of MySQL and MariaDB, and follows its prepared statements.

use std::collections::{HashMap, VecDeque};

use super::frames::{Frames, take};
use super::sql::{self, Dialect};
use super::{Action, ENTRIES, KEPT, Ledger, Reader, Reply, Statement};

/// Enough of a reply for the counts and the status of an OK packet.
const KEPT_OF_REPLY: usize = 32;
/// The capabilities after which nothing can be read: zlib, TLS and zstd.
const UNREADABLE: u64 = 1 << 5 | 1 << 11 | 1 << 26;
/// MariaDB's id for the statement that was prepared last.
const LATEST: u64 = 0xffff_ffff;
const IN_TRANSACTION: u64 = 1;
const MORE_RESULTS: u64 = 8;
const DEADLOCK: u64 = 1213;

const COM_QUIT: u8 = 0x01;
const COM_INIT_DB: u8 = 0x02;
const COM_QUERY: u8 = 0x03;
const COM_PING: u8 = 0x0e;
const COM_CHANGE_USER: u8 = 0x11;
const COM_STMT_PREPARE: u8 = 0x16;
const COM_STMT_EXECUTE: u8 = 0x17;
const COM_STMT_SEND_LONG_DATA: u8 = 0x18;
const COM_STMT_CLOSE: u8 = 0x19;
const COM_STMT_RESET: u8 = 0x1a;
const COM_SET_OPTION: u8 = 0x1b;
const COM_STMT_FETCH: u8 = 0x1c;
const COM_RESET_CONNECTION: u8 = 0x1f;
const COM_STMT_BULK_EXECUTE: u8 = 0xfa;

#[derive(Default)]
pub(super) struct MySql {
    requests: Frames,
    replies: Frames,
    /// The sequence numbers of each side's latest packet.
    client_sequence: Option<u8>,
    server_sequence: Option<u8>,
    has_commands: bool,
    /// For each command that waits: the sequence number at which its reply begins, and the statement that it prepares.
    waiting: VecDeque<(u8, Option<Statement>)>,
    prepared: HashMap<u64, Statement>,
    next: Next,
}

/// What follows in the reply to a command.
#[derive(Clone, Copy, PartialEq, Default)]
enum Next {
    /// Nothing that matters. The definitions of a prepared statement may follow.
    #[default]
    Nothing,
    /// The result of another statement.
    Result,
    /// Columns or rows.
    Rows,
    /// The rows, if the EOF packet before this has only ended the columns.
    RowsOrNothing,
    /// The client's file, for LOAD DATA LOCAL.
    Upload,
}

impl Next {
    /// What follows this packet. `size` is that of its whole body.
    fn after(self, mut body: &[u8], size: usize) -> Next {
        let is_first = matches!(self, Next::Result | Next::Upload);
        let status = match take(&mut body, 1) {
            _ if self == Next::Nothing => return self,
            [0xff] => return Next::Nothing,
            [0xfb] if is_first => return Next::Upload,
            // An EOF packet has its status after the number of warnings.
            [0xfe] if size == 5 => body.get(2..4),
            [0xfe] if size < 0xff_ffff => status_of_ok(body),
            [0] if is_first => status_of_ok(body),
            _ => return Next::Rows,
        };
        if little_endian(status.unwrap_or_default()) & MORE_RESULTS == 0 { Next::RowsOrNothing } else { Next::Result }
    }
}

/// The status follows the number of rows and the last id.
fn status_of_ok(mut body: &[u8]) -> Option<&[u8]> {
    let _counts = [length_encoded(&mut body), length_encoded(&mut body)];
    body.get(..2)
}

fn little_endian(bytes: &[u8]) -> u64 {
    bytes.iter().rev().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

fn length(start: &[u8]) -> Option<usize> {
    Some(little_endian(start.get(..3)?) as usize + 4)
}

fn length_encoded(bytes: &mut &[u8]) -> u64 {
    little_endian(match take(bytes, 1) {
        [0xfc] => take(bytes, 2),
        [0xfd] => take(bytes, 3),
        [0xfe] => take(bytes, 8),
        small => small,
    })
}

impl MySql {
    fn command(&mut self, command: u8, body: &[u8], is_cut: bool, ledger: &mut Ledger) {
        let id = little_endian(body.get(..4).unwrap_or_default());
        let statements = |text| sql::statements(text, Dialect::MySql, is_cut).into_iter();
        let mut prepares = None;
        match command {
            // The text may follow an empty list of query attributes.
            COM_QUERY => statements(body.strip_prefix(&[0, 1]).unwrap_or(body)).for_each(|one| ledger.send(one)),
            COM_STMT_PREPARE => {
                let statement = prepares.insert(statements(body).next().unwrap_or_default());
                ledger.name(&statement.preparation());
                self.prepared.insert(LATEST, statement.clone());
            }
            COM_STMT_EXECUTE | COM_STMT_BULK_EXECUTE => {
                ledger.send(self.prepared.get(&id).cloned().unwrap_or_else(Statement::unread));
            }
            // These three get no reply.
            COM_STMT_CLOSE => return drop(self.prepared.remove(&id)),
            COM_STMT_SEND_LONG_DATA => return,
            COM_QUIT => return ledger.step(super::DISCONNECT),
            COM_CHANGE_USER | COM_RESET_CONNECTION => {
                self.prepared.clear();
                self.has_commands = command != COM_CHANGE_USER;
                ledger.send(Statement::new("reset", "", Action::Rollback));
            }
            COM_INIT_DB => ledger.step("USE"),
            COM_PING => ledger.step("ping"),
            COM_STMT_RESET => ledger.step("reset-statement"),
            COM_SET_OPTION => ledger.step("set-option"),
            COM_STMT_FETCH => ledger.step("fetch"),
            _ => ledger.send(Statement::unread()),
        }
        ledger.end_batch();
        self.waiting.push_back((1, prepares));
    }

    /// Reads the first packet of a reply.
    fn outcome(&mut self, mut body: &[u8], prepares: Option<Statement>, ledger: &mut Ledger) {
        match (take(&mut body, 1), prepares) {
            ([0], Some(statement)) => {
                if self.prepared.len() >= ENTRIES {
                    self.prepared.clear();
                }
                self.prepared.insert(little_endian(take(&mut body, 4)), statement);
            }
            ([0], None) => {
                let (rows, _last_id) = (length_encoded(&mut body), length_encoded(&mut body));
                ledger.succeed(rows);
                if little_endian(take(&mut body, 2)) & IN_TRANSACTION == 0 {
                    ledger.commit();
                }
            }
            ([0xff], _) => {
                ledger.fail();
                if little_endian(take(&mut body, 2)) == DEADLOCK {
                    ledger.roll_back();
                }
            }
            _ => drop(ledger.answered()),
        }
        // The results of further statements are not read, and one of them may end the transaction.
        if ledger.answered().is_some() {
            ledger.forget();
        }
        ledger.skip_batch();
    }
}

impl Reader for MySql {
    fn request(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        self.server_sequence?;
        while let Some(packet) = self.requests.next(&mut bytes, KEPT, length) {
            let (sequence, body) = (*packet.get(3)?, packet.get(4..)?);
            match (self.client_sequence.replace(sequence), sequence) {
                (None, _) => {
                    ledger.step("connect");
                    (little_endian(body.get(..4)?) & UNREADABLE == 0).then_some(())?;
                }
                // A command begins at 0, but the numbers of a long upload wrap around.
                (Some(before), 0) if before < u8::MAX => {
                    self.has_commands = true;
                    self.command(*body.first()?, body.get(1..)?, packet.len() >= KEPT, ledger);
                }
                _ if !self.has_commands => ledger.step("authenticate"),
                _ => self.waiting.back_mut().into_iter().for_each(|(first, _)| *first = sequence.wrapping_add(1)),
            }
        }
        (self.waiting.len() < ENTRIES).then_some(())
    }

    fn reply(&mut self, mut bytes: &[u8], ledger: &mut Ledger) -> Option<()> {
        while let Some(packet) = self.replies.next(&mut bytes, KEPT_OF_REPLY, length) {
            let (sequence, body) = (*packet.get(3)?, packet.get(4..)?);
            if self.server_sequence.replace(sequence).is_none() {
                // The greeting begins with the version of the protocol.
                (sequence == 0 && body.first() == Some(&10)).then_some(())?;
            } else if self.waiting.front().is_some_and(|(first, _)| *first == sequence) {
                let (_, prepares) = self.waiting.pop_front()?;
                self.next = if prepares.is_some() || !self.has_commands { Next::Nothing } else { Next::Result };
                self.outcome(body, prepares, ledger);
            } else if sequence == 0 && !self.waiting.is_empty() {
                // The numbers have wrapped around, so the next row would look like the reply to a pipelined command.
                return None;
            }
            self.next = self.next.after(body, length(&packet)? - 4);
        }
        Some(())
    }

    fn is_partial(&self) -> bool {
        self.requests.is_partial()
    }

    fn progress(&self) -> Reply {
        match self.next {
            Next::Upload => Reply::Prompt,
            Next::Result | Next::Rows => Reply::Pending,
            _ if !self.waiting.is_empty() || self.is_partial() || self.replies.is_partial() => Reply::Pending,
            Next::Nothing | Next::RowsOrNothing => Reply::Complete,
        }
    }
}
