//! Tracks the members of groups and the open transactions, each with the connection of its latest request.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use bellwether_wire::{ApiKey, ResponseError};

use super::{FOLLOWED, Finding, FindingKind, LISTED, TopicPartition, key_of, records};
use crate::summary::{ConnectionState, RequestSummary};

/// These errors tell a member that it has been removed from its group.
const REMOVED: [ResponseError; 3] =
    [ResponseError::UnknownMemberId, ResponseError::FencedInstanceId, ResponseError::FencedMemberEpoch];

#[derive(Default)]
pub(crate) struct Members {
    /// By group and member id.
    members: BTreeMap<(String, String), Contact>,
    /// When a member last asked to join each group.
    joined: BTreeMap<String, Instant>,
    /// The number of JoinGroup requests without a member id that wait in each group.
    newcomers: BTreeMap<String, usize>,
    /// When a client last sent such a request, by group and client id.
    started_over: BTreeMap<(String, String), Instant>,
    /// Members whose first JoinGroup got no response, so that no client knows their ids: the group, and the id if the
    /// broker has told it to us.
    orphans: BTreeSet<(String, Option<String>)>,
    /// When the application's process last ended.
    crashed: Option<Instant>,
    /// By transactional id.
    transactions: BTreeMap<String, Transaction>,
}

/// The latest request of a member or a producer.
struct Contact {
    client: String,
    connection_state: ConnectionState,
    at: Instant,
    /// A static member may disconnect without leaving, and keeps its place (KIP-345).
    is_static: bool,
    is_classic: bool,
}

struct Transaction {
    contact: Contact,
    timeout: Option<Duration>,
    is_open: bool,
    /// The partition, offset and key of its first record.
    first: Option<(TopicPartition, i64, Option<String>)>,
}

impl Contact {
    fn of(summary: &RequestSummary) -> Contact {
        Contact {
            client: summary.client.clone(),
            connection_state: summary.connection_state.clone(),
            at: Instant::now(),
            is_static: summary.is_static,
            is_classic: !matches!(summary.api, ApiKey::ConsumerGroupHeartbeat | ApiKey::ShareGroupHeartbeat),
        }
    }
}

impl Members {
    pub(super) fn begin(&mut self, summary: &RequestSummary) {
        let Some(group) = &summary.group else { return };
        if summary.joins && (self.joined.len() < FOLLOWED || self.joined.contains_key(group)) {
            self.joined.insert(group.clone(), Instant::now());
            *self.newcomers.entry(group.clone()).or_default() += usize::from(summary.is_newcomer);
            if summary.is_newcomer && self.started_over.len() < FOLLOWED {
                self.started_over.insert((group.clone(), summary.client.clone()), Instant::now());
            }
        }
        self.note_contact(group, summary);
    }

    fn note_contact(&mut self, group: &str, summary: &RequestSummary) {
        // These APIs carry a member id, but do not use the member's connection to its coordinator.
        let is_own = !matches!(summary.api, ApiKey::TxnOffsetCommit | ApiKey::ShareFetch | ApiKey::ShareAcknowledge);
        for id in summary.members.iter().filter(|_| is_own) {
            let (key, has_room) = ((group.to_owned(), id.clone()), self.members.len() < FOLLOWED);
            match self.members.get_mut(&key) {
                Some(contact) => {
                    (contact.connection_state, contact.at) = (summary.connection_state.clone(), Instant::now())
                }
                None if summary.joins && has_room => drop(self.members.insert(key, Contact::of(summary))),
                None => {}
            }
        }
    }

    pub(super) fn end(&mut self, summary: &RequestSummary) {
        if let Some(group) = &summary.group {
            let is_removed =
                summary.reported_errors.iter().flatten().any(|code| REMOVED.iter().any(|error| error.code() == *code));
            if summary.leaves || is_removed {
                summary.members.iter().for_each(|id| self.forget(group, id));
            } else if summary.joins && summary.reported_errors.is_some() {
                self.note_contact(group, summary);
            }
            if let Some(waiting) = self.newcomers.get_mut(group).filter(|_| summary.is_newcomer) {
                *waiting = waiting.saturating_sub(1);
                if summary.reported_errors.is_none() && !summary.is_static && self.orphans.len() < FOLLOWED {
                    self.orphans.insert((group.clone(), summary.members.first().cloned()));
                }
            }
        }
        let writes = [ApiKey::Produce, ApiKey::AddPartitionsToTxn, ApiKey::AddOffsetsToTxn, ApiKey::TxnOffsetCommit];
        let (opens, ends) =
            (writes.contains(&summary.api), matches!(summary.api, ApiKey::InitProducerId | ApiKey::EndTxn));
        let Some(id) = summary.transaction.as_ref().filter(|_| opens || ends) else { return };
        if self.transactions.len() >= FOLLOWED && !self.transactions.contains_key(id) {
            return;
        }
        let new = || Transaction { contact: Contact::of(summary), timeout: None, is_open: false, first: None };
        let transaction = self.transactions.entry(id.clone()).or_insert_with(new);
        transaction.contact = Contact::of(summary);
        if !summary.took_effect {
            return;
        }
        let timeout = summary.timeout_ms.and_then(|ms| u64::try_from(ms).ok()).map(Duration::from_millis);
        (transaction.is_open, transaction.timeout) = (opens, timeout.or(transaction.timeout));
        let written = || {
            let row = summary.rows.values().find(|row| !row.batches.is_empty())?;
            let key = records(&row.batches).next().as_ref().and_then(key_of);
            Some(((row.topic.clone(), row.partition), row.stored?.0, key))
        };
        transaction.first = transaction.first.take().filter(|_| opens).or_else(written);
    }

    pub fn forget(&mut self, group: &str, member: &str) {
        self.members.remove(&(group.to_owned(), member.to_owned()));
    }

    /// Notes that somebody other than its producer has aborted the transaction.
    pub fn abort(&mut self, id: &str) {
        if let Some(transaction) = self.transactions.get_mut(id) {
            (transaction.is_open, transaction.first) = (false, None);
        }
    }

    pub fn timeout_of(&self, id: &str) -> Option<Duration> {
        self.transactions.get(id)?.timeout
    }

    fn of_group<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (&'a String, &'a Contact)> {
        let from = self.members.range((group.to_owned(), String::new())..);
        from.take_while(move |((own, _), _)| own == group).map(|((_, id), contact)| (id, contact))
    }

    /// The ids of a client's members in a group.
    pub fn ids_of(&self, group: &str, client: &str) -> Vec<String> {
        self.of_group(group).filter(|(_, contact)| contact.client == client).map(|(id, _)| id.clone()).collect()
    }

    /// The group of a client's members, if they are all in one.
    pub(super) fn only_group_of(&self, client: &str) -> Option<&str> {
        let mut groups =
            self.members.iter().filter(|(_, contact)| contact.client == client).map(|((group, _), _)| group);
        let first = groups.next()?;
        groups.all(|group| group == first).then_some(first)
    }

    pub fn is_classic(&self, group: &str) -> bool {
        self.of_group(group).next().is_some() && self.of_group(group).all(|(_, contact)| contact.is_classic)
    }

    pub(super) fn is_member(&self, client: &str) -> bool {
        self.members.values().any(|contact| contact.client == client)
    }

    /// Notes that the application's process has ended, so that a connection that a fault closed will not come back.
    pub fn crash(&mut self) {
        self.crashed = Some(Instant::now());
    }

    fn has_vanished(&self, Contact { connection_state, at, .. }: &Contact) -> bool {
        connection_state.has_vanished() || (connection_state.is_closed() && self.crashed > Some(*at))
    }

    fn vanished(&self) -> impl Iterator<Item = (&(String, String), &Contact)> {
        self.members.iter().filter(|(_, contact)| contact.connection_state.has_vanished() && !contact.is_static)
    }

    /// The groups and ids of the disconnected members for which their group would wait until their sessions end.
    ///
    /// A member that closed its connection itself blocks the group at once if another member has joined since, and
    /// after `silence` if any other member is still connected. A member whose connection a fault closed may reconnect.
    /// But some clients return under a new member id, so such a member blocks the group at once if its client id has
    /// asked to join without a member id, and after `silence` if a member with that client id has joined since.
    pub fn blocking(&self, silence: Duration) -> Vec<(String, String)> {
        let is_blocking = |group: &String, contact: &Contact| {
            let has_vanished = self.has_vanished(contact);
            let is_overtaken = self.joined.get(group).is_some_and(|at| *at > contact.at);
            let has_started_over = self.started_over.get(&(group.clone(), contact.client.clone())) > Some(&contact.at);
            let replaces = |other: &Contact| is_overtaken && other.client == contact.client;
            let waits = |other: &Contact| !other.connection_state.is_closed() && (has_vanished || replaces(other));
            (has_vanished && is_overtaken)
                || has_started_over
                || (contact.at.elapsed() >= silence && self.of_group(group).any(|(_, other)| waits(other)))
        };
        let closed =
            self.members.iter().filter(|(_, contact)| contact.connection_state.is_closed() && !contact.is_static);
        closed.filter(|((group, _), contact)| is_blocking(group, contact)).map(|(key, _)| key.clone()).collect()
    }

    /// The groups with a member that no client can use.
    pub fn with_orphans(&self) -> BTreeSet<String> {
        self.orphans.iter().map(|(group, _)| group.clone()).collect()
    }

    /// Takes the ids of a group's members that no client can use. `listed` are its members according to the broker. One
    /// that we do not know is such a member, unless a newcomer still waits for its id.
    pub fn take_orphans(&mut self, group: &str, listed: Vec<String>) -> Vec<String> {
        let mut ids = Vec::new();
        self.orphans.retain(|(own, id)| {
            ids.extend(id.clone().filter(|_| own == group));
            own != group || id.is_none()
        });
        if self.newcomers.get(group).is_none_or(|waiting| *waiting == 0) && self.orphans.remove(&(group.into(), None)) {
            ids.extend(listed.into_iter().filter(|id| !self.members.contains_key(&(group.into(), id.clone()))));
        }
        ids
    }

    /// The groups and ids of the members, and the ids of the open transactions, whose connections have these ports.
    pub fn on_ports(&self, ports: &[u16]) -> (Vec<(String, String)>, Vec<String>) {
        let is_there = |contact: &Contact| ports.contains(&contact.connection_state.port);
        let members = self.members.iter().filter(|(_, contact)| is_there(contact)).map(|(key, _)| key.clone());
        let open = self.open().filter(|(_, transaction)| is_there(&transaction.contact)).map(|(id, _)| id.clone());
        (members.collect(), open.collect())
    }

    fn open(&self) -> impl Iterator<Item = (&String, &Transaction)> {
        self.transactions.iter().filter(|(_, transaction)| transaction.is_open)
    }

    /// The ids of the open transactions that only their timeouts would end. Such a producer has disconnected, and has
    /// sent nothing for `silence` or has crashed before a member joined. Or it has sent nothing for `long_silence`, and
    /// a fault has closed its connection or another producer has worked since.
    pub fn abandoned(&self, silence: Duration, long_silence: Duration) -> Vec<String> {
        let rejoined = self.joined.values().max().filter(|at| self.crashed.is_some_and(|crashed| crashed < **at));
        let latest = self.transactions.values().map(|transaction| transaction.contact.at).max();
        let is_gone = |contact @ Contact { connection_state, at, .. }: &Contact| {
            (self.has_vanished(contact) && (at.elapsed() >= silence || rejoined > Some(at)))
                || (at.elapsed() >= long_silence && (connection_state.is_closed() || latest > Some(*at)))
        };
        self.open().filter(|(_, transaction)| is_gone(&transaction.contact)).map(|(id, _)| id.clone()).collect()
    }

    /// Sentences on what may keep a group or a topic from making progress.
    pub fn obstacles(&self, group: Option<&str>, topic: Option<&str>) -> Vec<String> {
        let members = self.vanished().filter(|((own, _), _)| Some(own.as_str()) == group).map(|(_, contact)| {
            format!(
                "A member with the client id {:?} closed its connection without leaving, so the group keeps its \
                 partitions for it until its session ends.",
                contact.client
            )
        });
        let blocks = |open: &Transaction| open.first.as_ref().is_some_and(|((own, _), ..)| Some(own.as_str()) == topic);
        let open = self.open().filter(|(_, transaction)| blocks(transaction));
        let open = open.map(|(id, _)| format!("The transaction {id:?} is open, and holds back all later records."));
        members.chain(open).take(3).collect()
    }

    pub(super) fn findings(&self) -> impl Iterator<Item = Finding> {
        let open = self.open().map(|(id, Transaction { contact, first, .. })| {
            let why = format!("has left the transaction '{}' open", id.escape_debug());
            let finding = Finding::new(FindingKind::OpenTransaction, &contact.client, &why);
            first.iter().fold(finding, |finding, (place, offset, key)| finding.at(place, Some(*offset), key.clone()))
        });
        let vanished = self.vanished().map(|((group, _), contact)| {
            let why = format!("closed its connection without leaving the group '{}'", group.escape_debug());
            Finding::new(FindingKind::VanishedMember, &contact.client, &why)
        });
        open.take(LISTED).chain(vanished.take(LISTED))
    }
}

#[cfg(test)]
mod tests {
    use bellwether_wire::messages::JoinGroupRequest;
    use bellwether_wire::tree::RequestTree;
    use bellwether_wire::{StrBytes, encode_request};

    use super::*;
    use crate::summary::ConnectionGuard;

    /// A JoinGroup of kafka-go, which gets its member id only when the group has formed.
    fn newcomer(connection: &ConnectionGuard) -> RequestSummary {
        let join = JoinGroupRequest::default().with_group_id(StrBytes::from("g").into());
        let frame = encode_request(ApiKey::JoinGroup, 1, 0, Some("reader"), None, &join.into()).unwrap();
        let request = RequestTree::read(&frame.slice(4..)).unwrap();
        let mut summary = RequestSummary::of(&request, &[], connection.0.clone());
        summary.group = Some("g".into());
        summary
    }

    #[test]
    fn a_member_whose_connection_a_fault_closed_is_gone_once_its_client_crashes_or_starts_over() {
        let (mut members, [old, new]) = (Members::default(), [ConnectionGuard::default(), ConnectionGuard::default()]);
        members.members.insert(("g".into(), "old".into()), Contact::of(&newcomer(&old)));
        old.0.cut_by_fault();
        drop(old);
        assert_eq!(members.blocking(Duration::ZERO), []);
        members.begin(&RequestSummary { client: "other".into(), ..newcomer(&new) });
        assert_eq!(members.blocking(Duration::ZERO), []);
        members.crash();
        assert_eq!(members.blocking(Duration::MAX).len(), 1);
        members.crashed = None;
        members.begin(&newcomer(&new));
        assert_eq!(members.blocking(Duration::MAX).len(), 1);
    }

    #[test]
    fn a_member_that_never_learned_its_id_is_found_once_no_newcomer_waits() {
        let (mut members, connection) = (Members::default(), ConnectionGuard::default());
        let (lost, mut next) = (newcomer(&connection), newcomer(&connection));
        let listed = || vec!["lost".to_owned(), "next".to_owned()];
        members.begin(&lost);
        members.end(&lost);
        members.begin(&next);
        assert_eq!(members.take_orphans("g", listed()), [""; 0]);
        (next.members, next.reported_errors) = (vec!["next".into()], Some(Vec::new()));
        members.end(&next);
        assert_eq!(members.take_orphans("g", listed()), ["lost"]);
        assert!(members.with_orphans().is_empty());
    }

    #[test]
    fn a_member_that_vanishes_after_its_successor_has_joined_blocks_the_group() {
        let (mut members, [old, new]) = (Members::default(), [ConnectionGuard::default(), ConnectionGuard::default()]);
        members.joined.insert("g".into(), Instant::now());
        for (id, open) in [("old", &old), ("new", &new)] {
            let (client, connection_state) = (id.to_owned(), open.0.clone());
            let contact = Contact { client, connection_state, at: Instant::now(), is_static: false, is_classic: true };
            members.members.insert(("g".into(), id.into()), contact);
        }
        assert_eq!(members.blocking(Duration::ZERO), []);
        drop(old);
        assert_eq!(members.blocking(Duration::MAX), []);
        assert_eq!(members.blocking(Duration::ZERO), [("g".into(), "old".into())]);
        drop(new);
        assert_eq!(members.blocking(Duration::ZERO), []);
    }
}
