//! Notes the requests that get no response, and the batches that cannot be read.
//!
//! Retries hide both: the caller sees only the last error, or no progress at all. A check asks its monitor which request
//! is to blame.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bellwether_env::time::{self, Instant};
use bellwether_wire::{ApiKey, BatchError, RequestKind, batch};
use bytes::Bytes;

/// A longer pause between two attempts is the client's choice, so it does not count as waiting.
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

/// What a client and its siblings have seen. Clones share it.
#[derive(Clone, Default)]
pub struct Monitor {
    state: Arc<Mutex<State>>,
    /// Each client has its own number, so that the responses to one client do not hide that another gets none.
    client: u64,
}

#[derive(Default)]
struct State {
    clients: u64,
    /// By client and API key.
    unanswered: BTreeMap<(u64, i16), Unanswered>,
    unreadable: Option<Unreadable>,
}

/// The requests of one API that a client has sent since its last response in that API.
#[derive(Clone, Debug)]
pub struct Unanswered {
    /// The API.
    pub api: ApiKey,
    /// The version of the last attempt.
    pub version: i16,
    /// The receiver of the last attempt.
    pub address: String,
    /// What happened instead of a response, if the broker did anything.
    pub error: Option<String>,
    /// When the client gave up its last attempt. None while it waits.
    pub ended: Option<Instant>,
    since: Instant,
}

impl Unanswered {
    /// How long the client has waited after `from`, in all attempts.
    pub fn waited(&self, from: Instant) -> Duration {
        self.ended.unwrap_or_else(time::now).saturating_duration_since(self.since.max(from))
    }
}

/// A fetched batch that cannot be read.
#[derive(Clone, Debug)]
pub struct Unreadable {
    /// Which batch it is, such as "the batch at offset 3 of orders-0".
    pub batch: String,
    /// What is wrong with it.
    pub error: BatchError,
}

impl Monitor {
    /// The requests that have had no response.
    pub fn unanswered(&self) -> Vec<Unanswered> {
        self.state().unanswered.values().cloned().collect()
    }

    /// The first batch that could not be read.
    pub fn unreadable(&self) -> Option<Unreadable> {
        self.state().unreadable.clone()
    }

    pub(super) fn for_new_client(&self) -> Monitor {
        let mut state = self.state();
        state.clients += 1;
        Monitor { state: self.state.clone(), client: state.clients }
    }

    /// Notes a request. The broker may hold it for `allowed`.
    pub(super) fn sent(&self, api: ApiKey, version: i16, address: &str, allowed: Duration) {
        let (now, key, mut state) = (time::now(), (self.client, api as i16), self.state());
        let (since, error) = match state.unanswered.remove(&key) {
            Some(Unanswered { since, ended, error, .. }) => {
                let pause = now.saturating_duration_since(ended.unwrap_or(now));
                (since + pause.saturating_sub(LONGEST_PAUSE), error)
            }
            None => (now + allowed, None),
        };
        state
            .unanswered
            .insert(key, Unanswered { api, version, address: address.to_owned(), error, ended: None, since });
    }

    /// Notes that a request has got its response, or is not to blame for getting none.
    pub(super) fn forget(&self, api: ApiKey) {
        self.state().unanswered.remove(&(self.client, api as i16));
    }

    /// Notes that a request will get no response. `error` is None if the client has given up.
    pub(super) fn failed(&self, api: ApiKey, error: Option<String>) {
        if let Some(request) = self.state().unanswered.get_mut(&(self.client, api as i16)) {
            (request.ended, request.error) = (Some(time::now()), error.or(request.error.take()));
        }
    }

    /// Notes the first of these fetched batches that cannot be read.
    pub(super) fn cannot_read(&self, topic: &str, partition: i32, records: &Bytes, error: &BatchError) {
        let (mut rest, mut which) = (records.clone(), "a batch".to_owned());
        while let Some(header) = batch::parse_header(&rest).ok().filter(|header| header.size() <= rest.len()) {
            let batches = batch::split_fetched(&rest.split_to(header.size()));
            if !batches.is_ok_and(|batches| batches.iter().all(|one| batch::records(one).is_ok())) {
                let kind = if header.is_control() { "transaction marker" } else { "batch" };
                which = format!("the {kind} at offset {}", header.base_offset);
                break;
            }
        }
        let found = Unreadable { batch: format!("{which} of {topic}-{partition}"), error: *error };
        self.state().unreadable.get_or_insert(found);
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// How long a request lets the broker wait for records.
pub(super) fn allowed_wait(request: &RequestKind) -> Duration {
    let ms = match request {
        RequestKind::Fetch(fetch) => fetch.max_wait_ms,
        RequestKind::ShareFetch(fetch) => fetch.max_wait_ms,
        _ => 0,
    };
    Duration::from_millis(ms.try_into().unwrap_or_default())
}
