//! The two verdicts on a cluster: whether its brokers have kept their guarantees, and what went wrong for its clients.
//!
//! The layers below only report what happens. The nodes send their events to a [`Recorder`], which runs the oracle, and
//! the requests of clients reach [`Verdicts`] as their observer.

mod checker;
mod file;
mod guarantees;
mod recorder;
mod report;

use std::sync::Arc;

use bellwether_wire::Uuid;
use bellwether_wire::tree::Struct;
use parking_lot::Mutex;
use serde_json::Value;

use crate::admin::Admin;
use crate::application::{Application, Finding};
use crate::error::Error;
use crate::requests::RequestObserver;
use crate::summary::RequestSummary;
use crate::target::Target;
pub use recorder::Recorder;

/// Collects the evidence for the verdicts on one cluster.
pub struct Verdicts {
    recorder: Option<Arc<Recorder>>,
    pub(crate) application: Mutex<Application>,
}

impl Verdicts {
    /// `recorder` gets the events of our nodes. A proxy has none.
    pub fn new(recorder: Option<Arc<Recorder>>) -> Arc<Verdicts> {
        Arc::new(Verdicts { recorder, application: Mutex::default() })
    }

    /// Follows records and offsets from now on, for the verdict on the application.
    pub fn watch_application(&self) {
        self.application.lock().watch_records();
    }

    /// Whether the cluster has kept its guarantees since its start or the last reset.
    pub async fn on_broker(&self, target: &dyn Target) -> Result<Value, Error> {
        let why = match &self.recorder {
            Some(recorder) if target.is_whole() => return recorder.verdict(target).await,
            Some(_) => "a verdict needs all nodes in one process: start the broker with --nodes",
            None => "the proxy cannot see inside brokers, so it has no verdict: use `bellwether broker` for this",
        };
        Err(Error::Refused(why.into()))
    }

    /// What has gone wrong for the clients since the last reset. `None` unless their records are watched.
    pub(crate) async fn on_application(&self, admin: &Admin) -> Option<Vec<Finding>> {
        let acknowledged = self.application.lock().acknowledged_ends()?;
        let ends = admin.log_ends(acknowledged.keys()).await;
        Some(self.application.lock().findings(&acknowledged, &ends))
    }
}

impl RequestObserver for Verdicts {
    fn begin(&self, summary: &RequestSummary) {
        self.application.lock().begin(summary);
    }

    fn handled(
        &self,
        summary: &RequestSummary,
        request: &Struct,
        response: &Struct,
        topic_name: &dyn Fn(Uuid) -> Option<String>,
    ) {
        self.application.lock().handled(summary, request, response, topic_name);
    }

    fn end(&self, summary: &RequestSummary) {
        self.application.lock().end(summary);
    }

    fn reset(&self) {
        self.application.lock().reset();
    }
}
