//! Fetch requests from followers: which session each belongs to, and how long it waits.

use std::collections::BTreeMap;
use std::sync::Arc;

use bellwether_env::time::{self, Instant};
use bellwether_sync::{Parked, Released};
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::FetchRequest;
use parking_lot::Mutex;

use super::Replication;
use super::session::Session;
use crate::net::{FetchResponse, RequestContext, Response};

/// Maximum number of tracked followers: more than any cluster has brokers.
const MAX_FOLLOWERS: usize = 10_000;

/// The first version of Fetch in which a follower says which high watermark it knows (KIP-1166). Sessions rely on that.
pub(super) const SESSION_VERSION: i16 = 18;

/// The leader's state of its followers.
#[derive(Default)]
pub(super) struct Followers(Mutex<BTreeMap<NodeId, Arc<Mutex<Follower>>>>);

/// The state of one follower. It is locked while one of the follower's requests is processed or its response is built.
#[derive(Default)]
struct Follower {
    /// Requests with an earlier Lamport time came over a connection that the follower has abandoned.
    began: u64,
    /// The request that waits for new records.
    parked: Option<Arc<Parked>>,
    session: Option<Session>,
    last_session_id: i32,
}

impl Followers {
    /// The state of a follower. `None` beyond the maximum, when a client claims to be brokers that do not exist.
    fn get(&self, follower: NodeId) -> Option<Arc<Mutex<Follower>>> {
        let mut followers = self.0.lock();
        if followers.len() >= MAX_FOLLOWERS && !followers.contains_key(&follower) {
            return None;
        }
        Some(followers.entry(follower).or_default().clone())
    }
}

impl Follower {
    /// Handles the first request of a connection. That request voids everything that the follower sent over earlier
    /// connections, and its response guarantees that none of it will be processed later. Returns the id of the new
    /// session, or 0 for none.
    fn begin(&mut self, context: &RequestContext) -> i32 {
        self.began = context.lamport.unwrap_or(self.began);
        self.release(Released::Void);
        self.last_session_id = self.last_session_id.checked_add(1).unwrap_or(1);
        self.session = (context.version >= SESSION_VERSION).then(|| Session::new(self.last_session_id));
        self.session.as_ref().map_or(0, |session| session.id)
    }

    fn release(&mut self, how: Released) {
        if let Some(parked) = self.parked.take() {
            parked.release(how);
        }
    }

    /// The session that a request continues.
    fn session(&mut self, version: i16, request: &FetchRequest) -> Result<&mut Session, ResponseError> {
        let session = self.session.as_mut().filter(|s| s.id == request.session_id && version >= SESSION_VERSION);
        let session = session.ok_or(ResponseError::FetchSessionIdNotFound)?;
        if session.epoch == request.session_epoch { Ok(session) } else { Err(ResponseError::InvalidFetchSessionEpoch) }
    }
}

/// Responds to a follower's fetch.
pub(crate) fn follow(
    replication: &Arc<Replication>,
    context: RequestContext,
    follower: NodeId,
    deadline: Instant,
    request: FetchRequest,
) -> Response {
    let Some(follower_lock) = replication.followers.get(follower) else { return Response::Close };
    let mut state = follower_lock.lock();
    if context.lamport.is_some_and(|sent| sent < state.began) {
        return Response::Close;
    }
    let mut response = FetchResponse::new(context);
    let (version, id, incremental) = (response.context.version, request.session_id, request.session_epoch > 0);
    if request.topics.is_empty() && !incremental {
        match request.session_epoch {
            0 => response.reply.session_id = state.begin(&response.context),
            // The follower has more partitions to fetch. It sends one request at a time, so it needs the response to
            // the parked one now.
            _ => state.release(Released::Go),
        }
        return response.into_response();
    }
    // A request without a session gets a temporary one, which ends with the request or with its connection.
    let mut own = (!incremental).then(Session::default);
    let session = match own.as_mut().map_or_else(|| state.session(version, &request), Ok) {
        Ok(session) => session,
        Err(error) => {
            response.reply.error_code = error.code();
            return response.into_response();
        }
    };
    let max_bytes = usize::try_from(request.max_bytes).unwrap_or(0);
    session.receive(&replication.metadata, version, follower, request);
    if session.review(&replication.metadata) || time::now() >= deadline {
        session.respond(replication, &mut response, max_bytes);
        drop(state);
        return response.into_response();
    }
    let (watch, parked) = (session.watch.clone(), Arc::new(Parked::default()));
    state.parked = Some(parked.clone());
    drop(state);
    let replication = replication.clone();
    Response::later(async move {
        loop {
            let notified = async {
                tokio::select! {
                    biased;
                    () = watch.notifier.notified() => {}
                    () = parked.notifier().notified() => {}
                }
            };
            let expired = time::timeout_at(deadline, notified).await.is_err();
            // Hold the lock from the check until the response is built, so that a new connection cannot void the
            // request in between.
            let mut state = follower_lock.lock();
            let released = parked.released();
            let session = own.as_mut().or(state.session.as_mut().filter(|session| session.id == id));
            let session = session.filter(|_| released != Some(Released::Void))?;
            if expired || released.is_some() || session.review(&replication.metadata) {
                session.respond(&replication, &mut response, max_bytes);
                drop(state);
                return response.encode();
            }
        }
    })
}
