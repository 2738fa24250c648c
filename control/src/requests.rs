//! Faults on the requests of clients, and the request log. The same code handles frames inside our nodes and in the
//! proxy.
//!
//! Each connection passes its frames through `connection`. There a request is summarised, offered to the schedule of a
//! sweep and to each [`RequestFault`], and then forwarded, changed or withheld. Its response takes the same way back.
//! When the request ends, `record` adds it to the log, the counters and the time line, and tells the
//! [`RequestObserver`]. Most requests are writes that repeat an earlier one with new records, and `repeat` records these
//! without parsing them again.

mod armed;
mod connection;
mod failure;
mod fault;
mod journal;
mod levels;
mod observer;
mod permissions;
mod record;
mod registry;
mod repeat;
mod results;
mod schedule;
mod timeline;
mod topics;
mod watcher;

use std::sync::Arc;

use bellwether_broker::Watcher;
use bellwether_broker::tap::{ConnectionTap, Tap};
use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::activity::Activity;
use crate::admin::{NewTopic, StartupTopics};
use crate::error::Error;
pub use crate::names::{api_name, apis, error_codes, error_name, parse_api, parse_error};
pub use armed::Armed;
use connection::ConnectionHook;
pub use fault::{Action, LONGEST_DELAY, RequestFault, Selector, When};
use journal::Journal;
pub use journal::{Counters, LoggedPartition, LoggedRequest, Outcome, RequestCounters, TopicCounters};
pub use observer::RequestObserver;
use permissions::Permissions;
pub(crate) use permissions::{NeededAcl, Withdrawal, Withdrawn};
pub(crate) use registry::{RegistryFailure, RegistryFault, RegistryRequest, STORE_ERROR};
pub(crate) use schedule::{FaultSchedule, ScheduledFault};
use topics::Topics;

/// The client id with which a control address calls brokers in other processes. Faults and the request log ignore it.
pub(crate) const CONTROL_CLIENT: &str = "bellwether-control";
/// The id of a sweep's fault, which is not in the list of faults.
const SWEEP_FAULT: u64 = u64::MAX;

/// The request faults of a cluster, and the record of its clients' requests.
///
/// ```
/// use bellwether_control::{Requests, Verdicts};
/// use bellwether_control::requests::{Action, RequestFault, Selector, When, parse_api, parse_error};
///
/// // Fail the next two Produce requests before they take effect.
/// let selector = Selector { api: Some(parse_api("Produce")?), ..Selector::default() };
/// let mut fault = RequestFault::new(selector, Action::Error(parse_error("NOT_ENOUGH_REPLICAS")?, When::Before));
/// fault.times = Some(2);
///
/// let requests = Requests::new(Verdicts::new(None));
/// let armed = requests.add(1, fault)?;
/// assert!(armed.is_active());
/// requests.remove(1);
/// assert!(!armed.is_active());
/// # Ok::<(), bellwether_control::Error>(())
/// ```
pub struct Requests {
    /// Oldest first.
    faults: Mutex<Vec<Arc<Armed>>>,
    registry_faults: Mutex<Vec<(Arc<Armed>, RegistryFault)>>,
    topics: Mutex<Topics>,
    journal: Mutex<Journal>,
    startup_topics: Mutex<StartupTopics>,
    /// Whether the clients' requests wait, because the requested topics do not exist yet.
    are_held: watch::Sender<bool>,
    observer: Arc<dyn RequestObserver>,
    pub(crate) permissions: Permissions,
    /// Set while a sweep runs its test.
    pub(crate) schedule: Mutex<Option<Arc<dyn FaultSchedule>>>,
}

impl Requests {
    /// Starts without faults.
    pub fn new(observer: Arc<dyn RequestObserver>) -> Arc<Requests> {
        Arc::new(Requests {
            faults: Mutex::default(),
            registry_faults: Mutex::default(),
            topics: Mutex::default(),
            journal: Mutex::default(),
            startup_topics: Mutex::default(),
            are_held: watch::Sender::new(false),
            observer,
            permissions: Permissions::default(),
            schedule: Mutex::default(),
        })
    }

    /// The hook for a node's connections.
    pub fn tap(self: &Arc<Self>, node: NodeId) -> Arc<dyn Tap> {
        Arc::new(NodeTap { requests: self.clone(), node })
    }

    /// Sets the topics that other processes are told to create after a reset.
    pub(crate) fn announce(&self, topics: &[NewTopic]) {
        *self.startup_topics.lock() = StartupTopics(topics.to_vec());
    }

    /// Makes the requests of clients wait until the result is dropped. A client that is served before a requested topic
    /// exists would create that topic itself, with the broker's defaults.
    pub fn hold_clients(self: &Arc<Self>) -> HeldClients {
        self.are_held.send_replace(true);
        HeldClients(self.clone())
    }

    /// Whether nothing may hold back or change the requests of this sender: no sweep, no fault and no start-up.
    fn cannot_interfere(&self, node: NodeId, api: ApiKey, client_id: &str) -> bool {
        let may_apply = |armed: &Arc<Armed>| armed.fault.selector.matches_sender(node, api, client_id);
        !*self.are_held.borrow() && self.schedule.lock().is_none() && !self.faults.lock().iter().any(may_apply)
    }

    async fn clients_released(&self) {
        if *self.are_held.borrow() {
            // Cannot fail: the sender lives as long as `self`.
            let _ = self.are_held.subscribe().wait_for(|are_held| !are_held).await;
        }
    }

    /// Puts a fault into effect, under an id that the caller keeps unique. The result counts the requests that the fault is applied to.
    pub fn add(&self, id: u64, fault: RequestFault) -> Result<Arc<Armed>, Error> {
        fault.check()?;
        let armed = Arc::new(Armed::new(id, fault));
        self.faults.lock().push(armed.clone());
        Ok(armed)
    }

    /// Ends a fault, if it exists. Requests that it delays proceed, and connections that it hangs are closed.
    pub fn remove(&self, id: u64) {
        self.permissions.restore(id);
        self.registry_faults.lock().extract_if(.., |(armed, _)| armed.id == id).for_each(|(armed, _)| armed.end());
        self.faults.lock().extract_if(.., |armed| armed.id == id).for_each(|armed| armed.end());
    }

    /// Ends all faults, and clears the log and the counters.
    pub fn reset(&self) {
        self.journal.lock().reset();
        self.observer.reset();
        self.permissions.reset();
        self.registry_faults.lock().drain(..).for_each(|(armed, _)| armed.end());
        self.faults.lock().drain(..).for_each(|armed| armed.end());
    }

    /// The recent requests with a `seq` above `after`, oldest first.
    pub fn log(&self, after: u64) -> Vec<LoggedRequest> {
        self.journal.lock().log(after)
    }

    /// Adds a line to the time line for an event that is not a request, such as a fault.
    pub(crate) fn note(&self, text: String) {
        self.journal.lock().timeline.note(text);
    }

    pub(crate) fn timeline(&self) -> Vec<String> {
        self.journal.lock().timeline.lines()
    }

    /// At most `count` lines of the time line, from this time on.
    pub(crate) fn end_of_timeline(&self, since_ms: u64, count: usize) -> Vec<String> {
        self.journal.lock().timeline.latest(since_ms, count)
    }

    /// Reads or adds to what clients have done. Their requests wait meanwhile.
    pub(crate) fn with_activity<T>(&self, work: impl FnOnce(&mut Activity) -> T) -> T {
        work(&mut self.journal.lock().activity)
    }

    /// The totals since the start or the last reset.
    pub fn counters(&self) -> Counters {
        self.journal.lock().counters.clone()
    }
}

/// Releases the requests of [`Requests::hold_clients`] when it is dropped.
#[must_use = "the clients are released at once"]
pub struct HeldClients(Arc<Requests>);

impl Drop for HeldClients {
    fn drop(&mut self) {
        self.0.are_held.send_replace(false);
    }
}

struct NodeTap {
    requests: Arc<Requests>,
    node: NodeId,
}

impl Tap for NodeTap {
    fn connect(&self, port: u16) -> Box<dyn ConnectionTap> {
        Box::new(ConnectionHook::new(self.requests.clone(), self.node, port))
    }

    fn watcher(&self) -> Option<Arc<dyn Watcher>> {
        Some(self.requests.clone())
    }
}
