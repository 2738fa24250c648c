//! The fault `pause`: an instance stops for longer than its session, another one takes over, and the first returns.
//!
//! The test is paused too. Otherwise it would end as soon as the other instance had done the work, and miss what the
//! first one does on its return.

use std::sync::Arc;
use std::time::{Duration, Instant};

use bellwether_wire::ApiKey;
use tokio::time::sleep;

use super::Run;
use crate::error::Error;

const LOOK_EVERY: Duration = Duration::from_millis(10);
/// An instance has done its work if it makes no progress for as long as the application takes to start, within these
/// bounds. That time grows with the load of the machine.
const QUIET: [Duration; 2] = [Duration::from_millis(500), Duration::from_secs(3)];
/// The limit for taking over, and for each instance's work. It is below the usual `request.timeout.ms`.
const LONGEST_STEP: Duration = Duration::from_secs(10);

impl Run {
    /// Returns when the instance that has a connection with this port runs again.
    pub(super) async fn pause(self: Arc<Self>, port: u16) -> Result<(), Error> {
        let service = self.service.upgrade().ok_or_else(|| Error::Unavailable("the cluster has stopped".into()))?;
        let ports = self.with_app(move |app| app.pause(port)).await.flatten();
        let ports =
            ports.ok_or_else(|| Error::Refused("the request is not from one of two running instances".into()))?;
        self.note("an instance is paused");
        let (members, transactions) = service.verdicts.application.lock().members.on_ports(&ports);
        let (paused, has_members) = (Instant::now(), !members.is_empty());
        self.end_sessions(&service, members, "paused").await;
        self.end_transactions(&service, transactions, "paused").await;
        // A member that gets partitions sends SyncGroup in the classic protocol, and else asks for offsets or reads.
        let has_taken_over = || {
            let history = &self.state.lock().observed.history;
            let signs = [history.last(ApiKey::SyncGroup), history.last(ApiKey::OffsetFetch), history.last_delivery];
            signs.into_iter().max().flatten() > Some(paused)
        };
        until(|| !has_members || has_taken_over()).await;
        self.until_quiet().await;
        self.note("the paused instance goes on");
        self.with_app(|app| app.resume(false)).await;
        let run = self.clone();
        self.state.lock().tasks.spawn(async move {
            run.until_quiet().await;
            run.with_app(|app| app.resume(true)).await;
        });
        Ok(())
    }

    async fn until_quiet(&self) {
        let [least, most] = QUIET;
        let start = self.trial.pace.as_ref().map_or(least, |pace| pace.start);
        let began = Instant::now();
        until(|| began.max(self.state.lock().progress.since()).elapsed() >= start.clamp(least, most)).await;
    }
}

async fn until(holds: impl Fn() -> bool) {
    let began = Instant::now();
    while !holds() && began.elapsed() < LONGEST_STEP {
        sleep(LOOK_EVERY).await;
    }
}
