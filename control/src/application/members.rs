//! The members of groups and the open transactions, each with the connection on which it was last heard.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use bellwether_wire::{ApiKey, ResponseError};

use super::{FOLLOWED, Finding, LISTED, Mishap, Place, key_of, records};
use crate::requests::{Deed, Presence};

/// After one of these, a member knows that it is none.
const REMOVED: [ResponseError; 3] =
    [ResponseError::UnknownMemberId, ResponseError::FencedInstanceId, ResponseError::FencedMemberEpoch];

#[derive(Default)]
pub(crate) struct Members {
    /// By group and member id.
    members: BTreeMap<(String, String), Heard>,
    /// When a member last asked to join each group.
    joined: BTreeMap<String, Instant>,
    /// By transactional id.
    transactions: BTreeMap<String, Transaction>,
}

struct Heard {
    client: String,
    presence: Presence,
    at: Instant,
    /// It is meant to come back without leaving (KIP-345).
    is_static: bool,
    is_classic: bool,
}

struct Transaction {
    heard: Heard,
    timeout: Option<Duration>,
    is_open: bool,
    /// Its first record.
    first: Option<(Place, i64, Option<String>)>,
}

impl Heard {
    fn of(deed: &Deed) -> Heard {
        Heard {
            client: deed.client.clone(),
            presence: deed.presence.clone(),
            at: Instant::now(),
            is_static: deed.is_static,
            is_classic: !matches!(deed.api, ApiKey::ConsumerGroupHeartbeat | ApiKey::ShareGroupHeartbeat),
        }
    }
}

impl Members {
    pub(super) fn begin(&mut self, deed: &Deed) {
        let Some(group) = &deed.group else { return };
        if deed.joins && (self.joined.len() < FOLLOWED || self.joined.contains_key(group)) {
            self.joined.insert(group.clone(), Instant::now());
        }
        self.hear(group, deed);
    }

    fn hear(&mut self, group: &str, deed: &Deed) {
        // These are sent in a member's name, but on other connections.
        let is_own = !matches!(deed.api, ApiKey::TxnOffsetCommit | ApiKey::ShareFetch | ApiKey::ShareAcknowledge);
        for id in deed.members.iter().filter(|_| is_own) {
            let (key, has_room) = ((group.to_owned(), id.clone()), self.members.len() < FOLLOWED);
            match self.members.get_mut(&key) {
                Some(heard) => (heard.presence, heard.at) = (deed.presence.clone(), Instant::now()),
                None if deed.joins && has_room => drop(self.members.insert(key, Heard::of(deed))),
                None => {}
            }
        }
    }

    pub(super) fn end(&mut self, deed: &Deed) {
        if let Some(group) = &deed.group {
            let is_removed = deed.told.iter().flatten().any(|code| REMOVED.iter().any(|error| error.code() == *code));
            if deed.leaves || is_removed {
                deed.members.iter().for_each(|id| self.forget(group, id));
            } else if deed.joins && deed.told.is_some() {
                self.hear(group, deed);
            }
        }
        let writes = [ApiKey::Produce, ApiKey::AddPartitionsToTxn, ApiKey::AddOffsetsToTxn, ApiKey::TxnOffsetCommit];
        let (opens, ends) = (writes.contains(&deed.api), matches!(deed.api, ApiKey::InitProducerId | ApiKey::EndTxn));
        let Some(id) = deed.transaction.as_ref().filter(|_| opens || ends) else { return };
        if self.transactions.len() >= FOLLOWED && !self.transactions.contains_key(id) {
            return;
        }
        let new = || Transaction { heard: Heard::of(deed), timeout: None, is_open: false, first: None };
        let transaction = self.transactions.entry(id.clone()).or_insert_with(new);
        transaction.heard = Heard::of(deed);
        if !deed.took_effect {
            return;
        }
        let timeout = deed.timeout_ms.and_then(|ms| u64::try_from(ms).ok()).map(Duration::from_millis);
        (transaction.is_open, transaction.timeout) = (opens, timeout.or(transaction.timeout));
        let written = || {
            let row = deed.rows.values().find(|row| !row.batches.is_empty())?;
            let key = records(&row.batches).next().as_ref().and_then(key_of);
            Some(((row.topic.clone(), row.partition), row.stored?.0, key))
        };
        transaction.first = transaction.first.take().filter(|_| opens).or_else(written);
    }

    pub fn forget(&mut self, group: &str, member: &str) {
        self.members.remove(&(group.to_owned(), member.to_owned()));
    }

    /// The transaction was aborted without its producer.
    pub fn abort(&mut self, id: &str) {
        if let Some(transaction) = self.transactions.get_mut(id) {
            (transaction.is_open, transaction.first) = (false, None);
        }
    }

    pub fn timeout_of(&self, id: &str) -> Option<Duration> {
        self.transactions.get(id)?.timeout
    }

    fn of_group<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (&'a String, &'a Heard)> {
        let from = self.members.range((group.to_owned(), String::new())..);
        from.take_while(move |((own, _), _)| own == group).map(|((_, id), heard)| (id, heard))
    }

    /// The ids of a client's members in a group.
    pub fn ids_of(&self, group: &str, client: &str) -> Vec<String> {
        self.of_group(group).filter(|(_, heard)| heard.client == client).map(|(id, _)| id.clone()).collect()
    }

    pub fn is_classic(&self, group: &str) -> bool {
        self.of_group(group).next().is_some() && self.of_group(group).all(|(_, heard)| heard.is_classic)
    }

    pub(super) fn is_member(&self, client: &str) -> bool {
        self.members.values().any(|heard| heard.client == client)
    }

    fn vanished(&self) -> impl Iterator<Item = (&(String, String), &Heard)> {
        self.members.iter().filter(|(_, heard)| heard.presence.has_vanished() && !heard.is_static)
    }

    /// The groups and ids of the members without a connection, for which others would wait.
    ///
    /// One that has vanished is in the way at once if a member has joined since, and after `silence` if any other is still
    /// there. One whose connection a fault has closed may be back. But some clients return under a new member id, so it
    /// counts after `silence` if another member with its client id has joined since.
    pub fn in_the_way(&self, silence: Duration) -> Vec<(String, String)> {
        let is_in_the_way = |group: &String, heard: &Heard| {
            let has_vanished = heard.presence.has_vanished();
            let is_overtaken = self.joined.get(group).is_some_and(|at| *at > heard.at);
            let replaces = |other: &Heard| is_overtaken && other.client == heard.client;
            let waits = |other: &Heard| !other.presence.is_closed() && (has_vanished || replaces(other));
            (has_vanished && is_overtaken)
                || (heard.at.elapsed() >= silence && self.of_group(group).any(|(_, other)| waits(other)))
        };
        let closed = self.members.iter().filter(|(_, heard)| heard.presence.is_closed() && !heard.is_static);
        closed.filter(|((group, _), heard)| is_in_the_way(group, heard)).map(|(key, _)| key.clone()).collect()
    }

    fn open(&self) -> impl Iterator<Item = (&String, &Transaction)> {
        self.transactions.iter().filter(|(_, transaction)| transaction.is_open)
    }

    /// The ids of the open transactions whose producers have vanished, and been silent for this long.
    pub fn abandoned(&self, silence: Duration) -> Vec<String> {
        let is_gone = |heard: &Heard| heard.presence.has_vanished() && heard.at.elapsed() >= silence;
        self.open().filter(|(_, transaction)| is_gone(&transaction.heard)).map(|(id, _)| id.clone()).collect()
    }

    /// Sentences on what may keep a group or a topic from making progress.
    pub fn obstacles(&self, group: Option<&str>, topic: Option<&str>) -> Vec<String> {
        let members = self.vanished().filter(|((own, _), _)| Some(own.as_str()) == group).map(|(_, heard)| {
            format!(
                "A member with the client id {:?} closed its connection without leaving, so the group keeps its \
                 partitions for it until its session ends.",
                heard.client
            )
        });
        let blocks = |open: &Transaction| open.first.as_ref().is_some_and(|((own, _), ..)| Some(own.as_str()) == topic);
        let open = self.open().filter(|(_, transaction)| blocks(transaction));
        let open = open.map(|(id, _)| format!("The transaction {id:?} is open, and holds back all later records."));
        members.chain(open).take(3).collect()
    }

    pub(super) fn findings(&self) -> impl Iterator<Item = Finding> {
        let open = self.open().map(|(id, Transaction { heard, first, .. })| {
            let why = format!("has left the transaction '{}' open", id.escape_debug());
            let finding = Finding::new(Mishap::OpenTransaction, &heard.client, &why);
            first.iter().fold(finding, |finding, (place, offset, key)| finding.at(place, Some(*offset), key.clone()))
        });
        let vanished = self.vanished().map(|((group, _), heard)| {
            let why = format!("closed its connection without leaving the group '{}'", group.escape_debug());
            Finding::new(Mishap::VanishedMember, &heard.client, &why)
        });
        open.take(LISTED).chain(vanished.take(LISTED))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::requests::Open;

    #[test]
    fn a_member_that_vanishes_after_its_successor_has_joined_is_in_the_way() {
        let (mut members, [old, new]) = (Members::default(), [Open::default(), Open::default()]);
        members.joined.insert("g".into(), Instant::now());
        for (id, open) in [("old", &old), ("new", &new)] {
            let (client, presence) = (id.to_owned(), open.0.clone());
            let heard = Heard { client, presence, at: Instant::now(), is_static: false, is_classic: true };
            members.members.insert(("g".into(), id.into()), heard);
        }
        assert_eq!(members.in_the_way(Duration::ZERO), []);
        drop(old);
        assert_eq!(members.in_the_way(Duration::MAX), []);
        assert_eq!(members.in_the_way(Duration::ZERO), [("g".into(), "old".into())]);
        drop(new);
        assert_eq!(members.in_the_way(Duration::ZERO), []);
    }
}
