//! Faults for the requests of clients. One engine works on frames, inside our nodes and in the proxy.

mod armed;
mod connection;
mod failure;
mod fault;
mod journal;
mod levels;
mod permissions;
mod record;
mod results;
mod schedule;
mod timeline;
mod topics;

use std::sync::Arc;

use bellwether_broker::Watcher;
use bellwether_broker::tap::{ConnectionTap, Tap};
use bellwether_trace::NodeId;
use parking_lot::Mutex;

use crate::admin::{NewTopic, StartupTopics};
use crate::application::Application;
use crate::error::Error;
pub use crate::names::{api_name, apis, error_codes, error_name, parse_api, parse_error};
pub use armed::Armed;
use connection::Connection;
pub use fault::{Action, LONGEST_DELAY, RequestFault, Selector, When};
use journal::Journal;
pub use journal::{Counters, LoggedPartition, LoggedRequest, Outcome, RequestCounters, TopicCounters};
use permissions::Permissions;
pub(crate) use permissions::{NeededAcl, Withdrawal, Withdrawn};
pub(crate) use schedule::{FaultSchedule, ScheduledFault};
use topics::Topics;

/// The client id with which a control address asks brokers in other processes. Their faults and logs leave it out.
pub(crate) const CONTROL_CLIENT: &str = "bellwether-control";
/// Stands for the fault of a sweep, which is not listed.
const SWEEP_FAULT: u64 = u64::MAX;

/// The request faults of a cluster, and the record of its clients' requests.
#[derive(Default)]
pub struct Requests {
    /// Oldest first.
    faults: Mutex<Vec<Arc<Armed>>>,
    topics: Mutex<Topics>,
    journal: Mutex<Journal>,
    startup_topics: Mutex<StartupTopics>,
    pub(crate) application: Mutex<Application>,
    pub(crate) permissions: Arc<Permissions>,
    /// Set while a sweep runs its test.
    pub(crate) schedule: Mutex<Option<Arc<dyn FaultSchedule>>>,
}

impl Requests {
    /// Starts without faults.
    pub fn new() -> Arc<Requests> {
        Arc::default()
    }

    /// The hook for a node's connections.
    pub fn tap(self: &Arc<Self>, node: NodeId) -> Arc<dyn Tap> {
        Arc::new(NodeTap { requests: self.clone(), node })
    }

    /// Sets the topics that other processes are told to create after a reset.
    pub(crate) fn announce(&self, topics: &[NewTopic]) {
        *self.startup_topics.lock() = StartupTopics(topics.to_vec());
    }

    /// Puts a fault into effect, under an id that the caller keeps unique. The result counts its strikes.
    pub fn add(&self, id: u64, fault: RequestFault) -> Result<Arc<Armed>, Error> {
        fault.check()?;
        let armed = Arc::new(Armed::new(id, fault));
        self.faults.lock().push(armed.clone());
        Ok(armed)
    }

    /// Ends a fault, if it exists. Requests that it delays proceed, and connections that it hangs are closed.
    pub fn remove(&self, id: u64) {
        self.permissions.restore(id);
        self.faults.lock().extract_if(.., |armed| armed.id == id).for_each(|armed| armed.end());
    }

    /// Ends all faults, and clears the log and the counters.
    pub fn reset(&self) {
        self.journal.lock().reset();
        self.application.lock().reset();
        self.permissions.reset();
        self.faults.lock().drain(..).for_each(|armed| armed.end());
    }

    /// The recent requests with a `seq` above `after`, oldest first.
    pub fn log(&self, after: u64) -> Vec<LoggedRequest> {
        let journal = self.journal.lock();
        journal.older_with_fault.iter().chain(&journal.log).filter(|request| request.seq > after).cloned().collect()
    }

    /// Follows records and offsets from now on, for the verdict on the application.
    pub fn watch_application(&self) {
        self.application.lock().watch_records();
    }

    /// Adds something that no client did to the time line.
    pub(crate) fn note(&self, text: String) {
        self.journal.lock().timeline.note(text);
    }

    pub(crate) fn timeline(&self) -> Vec<String> {
        self.journal.lock().timeline.lines()
    }

    /// The totals since the start or the last reset.
    pub fn counters(&self) -> Counters {
        self.journal.lock().counters.clone()
    }
}

struct NodeTap {
    requests: Arc<Requests>,
    node: NodeId,
}

impl Tap for NodeTap {
    fn connect(&self) -> Box<dyn ConnectionTap> {
        Box::new(Connection::new(self.requests.clone(), self.node))
    }

    fn watcher(&self) -> Option<Arc<dyn Watcher>> {
        Some(self.requests.permissions.clone())
    }
}
