//! Ends the timers that a run would otherwise wait for: the sessions and transactions of clients that are gone.

use std::sync::Weak;
use std::time::Duration;

use tokio::time::sleep;

use super::Run;
use crate::service::ControlService;

/// How often a run looks for clients that have vanished.
const LOOK_EVERY: Duration = Duration::from_millis(10);
/// A client without a connection has vanished if it has been silent for this long.
const SILENCE: Duration = Duration::from_secs(1);

pub(super) async fn end_timers(run: Weak<Run>) {
    while let Some((run, service)) = run.upgrade().and_then(|run| run.service.upgrade().map(|service| (run, service))) {
        let mut members = service.verdicts.application.lock().members.blocking(SILENCE);
        let groups = service.verdicts.application.lock().members.with_orphans();
        for group in groups {
            let Ok(view) = service.admin.group(&group).await else { continue };
            let listed = view.members.into_iter().map(|member| member.id).collect();
            let ids = service.verdicts.application.lock().members.take_orphans(&group, listed);
            members.extend(ids.into_iter().map(|id| (group.clone(), id)));
        }
        run.end_sessions(&service, members, "vanished").await;
        let fencing = run.fencing.lock().await;
        // A producer that may only be slow keeps its transaction unless the whole run is halfway to a stall.
        let halfway = run.stall_limit().map(|limit| limit / 2).filter(|halfway| run.silence() >= *halfway);
        let ids = service.verdicts.application.lock().members.abandoned(SILENCE, halfway.unwrap_or(Duration::MAX));
        run.end_transactions(&service, ids, "vanished").await;
        drop(fencing);
        drop((run, service));
        sleep(LOOK_EVERY).await;
    }
}

impl Run {
    /// Removes members, given by group and id. `state` is an adjective for their client.
    pub(super) async fn end_sessions(&self, service: &ControlService, members: Vec<(String, String)>, state: &str) {
        for (group, member) in members {
            if service.admin.remove_member(&group, &member).await.is_ok() {
                self.timer_ended(format!("the session of a {state} member of group {group} ends"));
            }
            service.verdicts.application.lock().members.forget(&group, &member);
        }
    }

    pub(super) async fn end_transactions(&self, service: &ControlService, ids: Vec<String>, state: &str) {
        for id in ids {
            if service.admin.fence(&id).await.is_ok() {
                self.timer_ended(format!("the transaction of the {state} producer {id} is aborted"));
            }
            service.verdicts.application.lock().members.abort(&id);
        }
    }

    /// The first such event is progress. If it were each time, an application that keeps crashing would never stall.
    fn timer_ended(&self, event: String) {
        self.note(&event);
        let progress = &mut self.state.lock().progress;
        if progress.is_new(&event) {
            progress.interrupt(event);
        }
    }
}
