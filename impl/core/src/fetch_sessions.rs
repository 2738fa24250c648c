//! Fetch sessions (KIP-227): a consumer lists its partitions once, and then gets only changes (`FetchSession.scala`).
//!
//! Without a session, every fetch request and every response lists all of a consumer's partitions, even idle ones. With
//! one, the broker remembers what the consumer wants from each partition, and what it last sent.
//!
//! 1. A full fetch with epoch 0 starts a session, and its response has the session's id.
//! 2. Each later request has the next epoch, and lists only the partitions that are new, changed or to be forgotten.
//!    [`FetchSessions::open`] returns the complete list, which the shell reads.
//! 3. [`FetchSessions::respond`] removes the partitions for which nothing has changed from the response. Partitions
//!    that returned records move to the end of the list, so that the size limit of a response starves none.
//! 4. A full fetch that names the session ends it.
//!
//! After a lost request or response, the two sides may disagree about the session. The next request then has the wrong
//! epoch and is refused, and the consumer starts again with a full fetch. The same happens after an eviction or a
//! restart. A session is only a cache, so losing it loses no data, and it has no rules or trace events.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_wire::{FetchPartition, FetchReply, ResponseError};

use crate::Millis;
use crate::invariants::{CHECKED, first_broken};

/// A session that has been idle for this long may be evicted for any new session. One that was created this long ago
/// may be evicted for a session that is at least as large
/// (`FetchSessionCacheShard.MIN_INCREMENTAL_FETCH_SESSION_EVICTION_MS`).
const EVICTION_MS: Millis = 120_000;

/// The epochs of a full fetch that starts a session, and of one that does not (`FetchMetadata`).
const INITIAL_EPOCH: i32 = 0;
const FINAL_EPOCH: i32 = -1;

/// The maximum number of partitions in all sessions, at some 100 bytes each. Kafka has no such limit.
const MAX_PARTITIONS: usize = 200_000;

/// A topic in a session: by id from version 13 of Fetch on, before that by name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum SessionTopic {
    /// The topic's id.
    Id(u128),
    /// Its name.
    Name(Arc<str>),
}

/// A partition, and what a consumer requests from it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SessionPartition {
    /// The topic.
    pub topic: SessionTopic,
    /// The partition.
    pub index: i32,
    /// The leader epoch that the consumer knows, -1 for none.
    pub leader_epoch: i32,
    /// The offset to fetch from.
    pub offset: i64,
    /// The epoch of the record before it, -1 if not given.
    pub last_fetched_epoch: i32,
    /// The maximum size.
    pub max_bytes: i32,
}

impl SessionPartition {
    fn key(&self) -> Key {
        (self.topic.clone(), self.index)
    }
}

/// The parts of a consumer's fetch that matter to sessions.
#[derive(Clone, Debug, Default)]
pub struct SessionRequest {
    /// The session, 0 for none.
    pub id: i32,
    /// 0: a full fetch that starts a session; -1: one that starts none; otherwise the session's next epoch.
    pub epoch: i32,
    /// Whether topics are named by id.
    pub topic_ids: bool,
    /// New and changed partitions; all of them in a full fetch.
    pub partitions: Vec<SessionPartition>,
    /// Partitions to remove from the session.
    pub forgotten: Vec<(SessionTopic, i32)>,
}

/// The partitions to fetch, and their session.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SessionFetch {
    /// The session id for the response, 0 for none.
    pub id: i32,
    /// The session's epoch when the fetch began, which the next request must have.
    epoch: i32,
    /// The response has only changed partitions.
    incremental: bool,
    /// In the order in which to read them.
    pub partitions: Vec<SessionPartition>,
}

impl SessionFetch {
    /// A full fetch without a session.
    fn full(partitions: Vec<SessionPartition>) -> SessionFetch {
        SessionFetch { id: 0, epoch: 1, incremental: false, partitions }
    }
}

impl SessionRequest {
    /// Returns a full fetch if the request neither names a session nor starts one. Such a fetch does not need
    /// [`FetchSessions`].
    pub fn without_session(self) -> Result<SessionFetch, SessionRequest> {
        match self.id == 0 && self.epoch == FINAL_EPOCH {
            true => Ok(SessionFetch::full(self.partitions)),
            false => Err(self),
        }
    }

    /// Whether it may start a session, and so needs a new session id.
    pub fn begins(&self) -> bool {
        self.epoch == INITIAL_EPOCH
    }

    /// Removes duplicate partitions: a partition keeps its first position and its last values
    /// (`FetchRequest.fetchData`).
    pub fn without_duplicates(mut self) -> SessionRequest {
        if self.partitions.is_sorted_by(|a, b| (&a.topic, a.index) < (&b.topic, b.index)) {
            return self;
        }
        let mut places = BTreeMap::new();
        let mut once: Vec<SessionPartition> = Vec::with_capacity(self.partitions.len());
        for partition in self.partitions {
            let place = *places.entry(partition.key()).or_insert(once.len());
            match once.get_mut(place) {
                Some(before) => *before = partition,
                None => once.push(partition),
            }
        }
        self.partitions = once;
        self
    }
}

type Key = (SessionTopic, i32);

/// A partition with the values last sent to the consumer.
#[derive(Clone, Debug)]
struct Cached {
    wanted: SessionPartition,
    /// The topic's name when the session learned of it, if it is identified by id.
    name: Option<Arc<str>>,
    high_watermark: i64,
    log_start: i64,
}

#[derive(Clone, Debug)]
struct Session {
    epoch: i32,
    topic_ids: bool,
    created: Millis,
    used: Millis,
    /// Partitions in reading order: one that returned records moves to the end, so that none starves.
    queue: BTreeMap<u64, Cached>,
    places: BTreeMap<Key, u64>,
    next_place: u64,
    /// Some partitions may still need their topic names looked up.
    has_unknown_names: bool,
}

impl Session {
    fn put(&mut self, wanted: SessionPartition) {
        match self.places.get(&wanted.key()).and_then(|place| self.queue.get_mut(place)) {
            Some(cached) => cached.wanted = wanted,
            None => {
                self.has_unknown_names |= self.topic_ids;
                self.push(Cached { wanted, name: None, high_watermark: -1, log_start: -1 });
            }
        }
    }

    fn push(&mut self, cached: Cached) {
        self.places.insert(cached.wanted.key(), self.next_place);
        self.queue.insert(self.next_place, cached);
        self.next_place += 1;
    }

    fn take(&mut self, key: &Key) -> Option<Cached> {
        let place = self.places.remove(key)?;
        self.queue.remove(&place)
    }
}

/// A broker's sessions.
#[derive(Clone, Debug)]
pub struct FetchSessions {
    slots: usize,
    sessions: BTreeMap<i32, Session>,
    /// The number of partitions in all sessions.
    partitions: usize,
}

impl FetchSessions {
    /// A cache for this many sessions (`max.incremental.fetch.session.cache.slots`).
    pub fn new(slots: usize) -> FetchSessions {
        FetchSessions { slots, sessions: BTreeMap::new(), partitions: 0 }
    }

    /// The number of sessions, and of partitions in all of them.
    pub fn size(&self) -> (usize, usize) {
        (self.sessions.len(), self.partitions)
    }

    /// Handles a request. `fresh` is a random number above 0, the id of a new session. After
    /// FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH or FETCH_SESSION_TOPIC_ID_ERROR, the consumer starts
    /// again with a full fetch.
    pub fn open(&mut self, now: Millis, request: SessionRequest, fresh: i32) -> Result<SessionFetch, ResponseError> {
        let SessionRequest { id, epoch, topic_ids, partitions, forgotten } = request;
        if epoch == INITIAL_EPOCH || epoch == FINAL_EPOCH {
            // A full fetch ends any session that it names.
            self.close(id);
            let begins = epoch == INITIAL_EPOCH && self.make_room(now, partitions.len());
            let id = if begins && self.begin(now, fresh, topic_ids, &partitions) { fresh } else { 0 };
            return Ok(SessionFetch { id, ..SessionFetch::full(partitions) });
        }
        let session = self.sessions.get_mut(&id).ok_or(ResponseError::FetchSessionIdNotFound)?;
        if session.epoch != epoch {
            return Err(ResponseError::InvalidFetchSessionEpoch);
        }
        if session.topic_ids != topic_ids {
            return Err(ResponseError::FetchSessionTopicIdError);
        }
        let before = session.queue.len();
        partitions.iter().for_each(|wanted| session.put(wanted.clone()));
        for key in &forgotten {
            session.take(key);
        }
        // The epochs 0 and -1 mark full fetches, so the epoch wraps to 1.
        session.epoch = if epoch == i32::MAX { 1 } else { epoch + 1 };
        session.used = now;
        let (epoch, after) = (session.epoch, session.queue.len());
        let wanted: Vec<_> = session.queue.values().map(|cached| cached.wanted.clone()).collect();
        self.partitions = self.partitions + after - before;
        // A session without partitions ends, and the session id 0 tells the consumer so.
        if after == 0 {
            self.close(id);
            return Ok(SessionFetch { id: 0, epoch, incremental: false, partitions });
        }
        if self.partitions > MAX_PARTITIONS {
            self.close(id);
            return Err(ResponseError::FetchSessionIdNotFound);
        }
        Ok(SessionFetch { id, epoch, incremental: true, partitions: wanted })
    }

    /// Looks up the names of topics that a session knows only by id. A name never changes afterwards, so that a deleted
    /// topic can be distinguished from an unknown one, and from another topic of the same name
    /// (`CachedPartition.maybeResolveUnknownName`).
    pub fn learn_names(&mut self, id: i32, name_of: impl Fn(u128) -> Option<Arc<str>>) {
        let Some(session) = self.sessions.get_mut(&id).filter(|session| session.has_unknown_names) else { return };
        let mut last: Option<(u128, Option<Arc<str>>)> = None;
        session.has_unknown_names = false;
        for cached in session.queue.values_mut().filter(|cached| cached.name.is_none()) {
            let SessionTopic::Id(topic) = cached.wanted.topic else { continue };
            let (_, name) = match last.take().filter(|(of, _)| *of == topic) {
                Some(known) => last.insert(known),
                None => last.insert((topic, name_of(topic))),
            };
            cached.name.clone_from(name);
            session.has_unknown_names |= name.is_none();
        }
    }

    /// The name of a partition's topic when this session learned of it.
    pub fn name(&self, id: i32, partition: &SessionPartition) -> Option<Arc<str>> {
        let session = self.sessions.get(&id)?;
        let place = session.places.get(&partition.key())?;
        session.queue.get(place)?.name.clone()
    }

    /// Removes the partitions that have not changed from the response to an incremental fetch. `reply` must have the
    /// partitions of `fetch`, in the same order. If another request has used the session in the meantime, all
    /// partitions are removed and the error is INVALID_FETCH_SESSION_EPOCH.
    pub fn respond(&mut self, fetch: &SessionFetch, reply: &mut FetchReply) {
        reply.session_id = fetch.id;
        if fetch.id == 0 {
            return;
        }
        let Some(session) = self.sessions.get_mut(&fetch.id).filter(|s| s.epoch == fetch.epoch) else {
            if fetch.incremental {
                reply.topics.clear();
                reply.error_code = ResponseError::InvalidFetchSessionEpoch.code();
            }
            return;
        };
        let mut asked = fetch.partitions.iter();
        for topic in &mut reply.topics {
            topic.partitions.retain(|partition| {
                let Some(wanted) = asked.next() else { return true };
                let key = wanted.key();
                let Some(cached) = session.places.get(&key).and_then(|place| session.queue.get_mut(place)) else {
                    return true;
                };
                let changed = cached.update(partition);
                if fetch.incremental
                    && !partition.records.is_empty()
                    && let Some(cached) = session.take(&key)
                {
                    session.push(cached);
                }
                changed || !fetch.incremental
            });
        }
        reply.topics.retain(|topic| !topic.partitions.is_empty());
    }

    /// An invariant that does not hold, if there is one. It is checked only while there are few sessions.
    pub fn broken_invariant(&self) -> Option<&'static str> {
        let sessions = || Some(self.sessions.values()).filter(|all| all.len() <= CHECKED);
        first_broken([
            (self.sessions.len() <= self.slots, "each fetch session has a slot"),
            (
                sessions().is_none_or(|all| all.map(|session| session.queue.len()).sum::<usize>() == self.partitions),
                "the partitions of all fetch sessions are counted",
            ),
            (
                sessions().is_none_or(|mut all| all.all(|session| session.queue.len() == session.places.len())),
                "each partition of a fetch session has one place",
            ),
        ])
    }

    /// Ends the session with this id, if there is one.
    fn close(&mut self, id: i32) {
        if let Some(session) = self.sessions.remove(&id) {
            self.partitions -= session.queue.len();
        }
    }

    /// Makes room for a session with this many partitions, if possible: evicts an idle session, or else the smallest
    /// session that is old enough, provided that it is no larger than the new session.
    fn make_room(&mut self, now: Millis, partitions: usize) -> bool {
        if partitions > MAX_PARTITIONS {
            return false;
        }
        let full = |s: &Self| s.sessions.len() >= s.slots || s.partitions + partitions > MAX_PARTITIONS;
        while full(self) {
            let long_ago = |at: Millis| now.saturating_sub(at) > EVICTION_MS;
            let oldest = self.sessions.iter().min_by_key(|(_, s)| s.used).filter(|(_, s)| long_ago(s.used));
            let small = || {
                let old = self.sessions.iter().filter(|(_, s)| long_ago(s.created));
                old.min_by_key(|(id, s)| (s.queue.len(), **id)).filter(|(_, s)| s.queue.len() <= partitions)
            };
            let Some(id) = oldest.or_else(small).map(|(id, _)| *id) else { return false };
            self.close(id);
        }
        true
    }

    /// Starts a session. False if the id is taken: the fetch then gets no session.
    fn begin(&mut self, now: Millis, id: i32, topic_ids: bool, partitions: &[SessionPartition]) -> bool {
        if id <= 0 || self.sessions.contains_key(&id) {
            return false;
        }
        let mut session = Session {
            epoch: 1,
            topic_ids,
            created: now,
            used: now,
            queue: BTreeMap::new(),
            places: BTreeMap::new(),
            next_place: 0,
            has_unknown_names: false,
        };
        partitions.iter().for_each(|wanted| session.put(wanted.clone()));
        self.partitions += session.queue.len();
        self.sessions.insert(id, session);
        true
    }
}

impl Cached {
    /// Stores the values that are sent for the partition, and returns whether any is new. An error is always sent, and
    /// the next values after it count as new (`CachedPartition.maybeUpdateResponseData`).
    fn update(&mut self, partition: &FetchPartition) -> bool {
        let failed = partition.error_code != 0;
        let changed = !partition.records.is_empty()
            || failed
            || self.high_watermark != partition.high_watermark
            || self.log_start != partition.log_start_offset
            || partition.preferred_read_replica.is_some()
            || partition.diverging.is_some();
        self.high_watermark = if failed { -1 } else { partition.high_watermark };
        self.log_start = partition.log_start_offset;
        changed
    }
}

#[cfg(test)]
mod tests;
