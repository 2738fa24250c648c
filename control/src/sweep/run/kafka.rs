//! The points and faults at requests to Kafka.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::ApiKey;
use futures_util::future::BoxFuture;
use tokio::sync::OwnedMutexGuard;
use tokio::time::sleep;

use super::Run;
use crate::admin::Key;
use crate::error::Error;
use crate::requests::{Action, RequestFault, ScheduledFault, Selector};
use crate::service::ControlService;
use crate::summary::{ConnectionState, RequestSummary};
use crate::sweep::fault::{Circumstances, SweepFault};
use crate::sweep::leaders;
use crate::sweep::schedule::Series;
use crate::target::Target as _;

/// The time for a response to reach its client before the node dies, or before a heartbeat reveals a fault.
const HEAD_START: Duration = Duration::from_millis(50);

/// A fault that is being injected at a request.
pub(super) struct DueFault {
    run: Arc<Run>,
    fault: SweepFault,
    context: RequestContext,
    _fetching: Option<OwnedMutexGuard<()>>,
}

/// What a fault needs to know of its request.
#[derive(Clone)]
struct RequestContext {
    node: NodeId,
    api: ApiKey,
    client: String,
    connection: ConnectionState,
    topic: Option<(String, i32)>,
    group: Option<String>,
    members: Vec<String>,
    transaction: Option<String>,
}

impl Run {
    /// Counts a request. If a fault is due, carries out what comes before the request goes on.
    pub(super) async fn due_fault(self: Arc<Self>, node: NodeId, summary: &RequestSummary) -> Option<DueFault> {
        let service = self.service.upgrade()?;
        if let Some(id) = summary.transaction.as_ref().filter(|_| summary.api == ApiKey::InitProducerId) {
            let _fencing = self.fencing.lock().await;
            service.verdicts.application.lock().members.abort(id);
        }
        if matches!(summary.api, ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat)
            && self.fetching.try_lock().is_err()
        {
            drop(self.fetching.lock().await);
            sleep(HEAD_START).await;
        }
        if self.is_spared(&summary.client) {
            return None;
        }
        let (mut due, mut has_input) = (None, false);
        for (subject, context) in contexts(&service, node, summary) {
            if summary.api == ApiKey::Produce && self.trial.options.is_input(&subject) {
                has_input = true;
                continue;
            }
            let is_classic = |group: &String| service.verdicts.application.lock().members.is_classic(group);
            let (is_member, is_classic) = (!context.members.is_empty(), context.group.as_ref().is_some_and(is_classic));
            let faults = SweepFault::all_for(summary, Circumstances { is_member, is_classic, ..self.circumstances });
            let planned = self.count(Series::new(&summary.client, summary.api, &subject), &faults);
            due = due.or(planned.map(|fault| (fault, context)));
        }
        let (fault, context) = due?;
        // Only an error can be confined to one topic of a request.
        if has_input && !matches!(fault.action(summary.api), Some(Action::Error(..))) {
            self.note(&format!("{} is not possible here: the request also writes input", fault.name()));
            return None;
        }
        // During a pause, the other instance needs its heartbeats to take over.
        let holds_heartbeats = context.api == ApiKey::Fetch && fault != SweepFault::Pause;
        let fetching = if holds_heartbeats { Some(self.fetching.clone().lock_owned().await) } else { None };
        let own_context = context.clone();
        let prepare = move |run: Arc<Run>| async move { run.prepare(&service, fault, &own_context).await };
        let is_due = fault == SweepFault::KillAfter || self.inject(fault, prepare).await;
        is_due.then_some(DueFault { run: self, fault, context, _fetching: fetching })
    }

    /// Completes `kill-after` at a fetch. The client's next request shows that it has read the response.
    pub(super) async fn kill_if_doomed(self: Arc<Self>, request: &RequestSummary) {
        let is_next = |(client, _): &mut (String, ConnectionState)| {
            *client == request.client && !matches!(request.api, ApiKey::Heartbeat | ApiKey::ConsumerGroupHeartbeat)
        };
        let doomed = self.state.lock().doomed.take_if(is_next);
        if let Some((_, connection)) = doomed {
            self.inject(SweepFault::KillAfter, |run| run.kill(connection)).await;
        }
    }

    /// What a fault does to the cluster or the application before its request goes on.
    async fn prepare(
        self: Arc<Self>,
        service: &ControlService,
        fault: SweepFault,
        context: &RequestContext,
    ) -> Result<(), Error> {
        let (group, id) =
            (context.group.as_deref().unwrap_or_default(), context.transaction.as_deref().unwrap_or_default());
        match (fault, &context.topic) {
            (SweepFault::SessionEnds, _) => {
                for member in &context.members {
                    service.admin.remove_member(group, member).await?;
                }
            }
            (SweepFault::LockExpires, _) => service.faults.jump(service.admin.lock_duration(group).await?).await?,
            (SweepFault::Rebalance, _) => service.admin.rebalance(group).await?,
            (SweepFault::Fenced, _) => service.admin.fence(id).await?,
            (SweepFault::TransactionTimesOut, _) => {
                let timeout = service.verdicts.application.lock().members.timeout_of(id);
                let timeout = timeout.ok_or_else(|| Error::Refused("the producer's timeout is not known".into()))?;
                if self.circumstances.is_local {
                    service.faults.jump(timeout + Duration::from_millis(1)).await?;
                } else {
                    service.admin.until_aborted(id, timeout + leaders::RECOVERS).await?;
                }
            }
            (SweepFault::LeaderMoves, Some((topic, partition))) => {
                service.admin.elect(topic, *partition, None, false).await?;
            }
            (SweepFault::CoordinatorMoves, _) => {
                let key =
                    if context.api == ApiKey::EndTxn { Key::Transaction(id.into()) } else { Key::Group(group.into()) };
                service.admin.move_coordinator(&key, None).await?;
            }
            (SweepFault::LeaderDies, Some(partition)) => leaders::cut_off(service, context.node, partition).await?,
            (SweepFault::UncleanElection, Some(partition)) => {
                leaders::stop_follower(service, context.node, partition).await?
            }
            (SweepFault::KillBefore, _) => self.kill(context.connection.clone()).await?,
            (SweepFault::Pause, _) => self.pause(context.connection.port).await?,
            _ => {}
        }
        if matches!(fault, SweepFault::Fenced | SweepFault::TransactionTimesOut) {
            service.verdicts.application.lock().members.abort(id);
        }
        Ok(())
    }
}

/// The series that a request counts in: one for each topic that it writes or reads, or else that of its group or
/// producer.
fn contexts(service: &ControlService, node: NodeId, summary: &RequestSummary) -> Vec<(String, RequestContext)> {
    let (api, transaction) = (summary.api, summary.transaction.clone());
    let context = RequestContext {
        node,
        api,
        client: summary.client.clone(),
        connection: summary.connection_state.clone(),
        topic: None,
        group: summary.group.clone(),
        members: summary.members.clone(),
        transaction,
    };
    if !matches!(api, ApiKey::Produce | ApiKey::Fetch) {
        return vec![(summary.group.clone().or(summary.transaction.clone()).unwrap_or_default(), context)];
    }
    let rows = summary.rows.values().rev().filter(|row| !row.batches.is_empty());
    let topics: BTreeMap<&String, i32> = rows.map(|row| (&row.topic, row.partition)).collect();
    let application = service.verdicts.application.lock();
    let of_topic = |(topic, partition): (&String, i32)| {
        let group = application.group_of(&summary.client, topic).filter(|_| api == ApiKey::Fetch);
        let members = group.iter().flat_map(|group| application.members.ids_of(group, &summary.client)).collect();
        (topic.clone(), RequestContext { topic: Some((topic.clone(), partition)), group, members, ..context.clone() })
    };
    topics.into_iter().map(of_topic).collect()
}

impl ScheduledFault for DueFault {
    fn name(&self) -> &'static str {
        self.fault.name()
    }

    fn kills(&self) -> bool {
        self.fault.kills()
    }

    fn loses_response(&self) -> bool {
        matches!(self.fault, SweepFault::LostResponse | SweepFault::KillBefore)
    }

    fn on_request(&self) -> Option<RequestFault> {
        let selector =
            Selector { topic: self.context.topic.as_ref().map(|(topic, _)| topic.clone()), ..Selector::default() };
        self.fault.action(self.context.api).map(|action| RequestFault::new(selector, action))
    }

    fn after_effect(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            match (self.fault, self.run.service.upgrade(), self.context.topic.clone()) {
                (SweepFault::KillAfter, ..) if self.context.api == ApiKey::Fetch => {
                    self.run.state.lock().doomed = Some((self.context.client.clone(), self.context.connection.clone()));
                }
                (SweepFault::KillAfter, ..) => {
                    self.run.inject(self.fault, |run| run.kill(self.context.connection.clone())).await;
                }
                (SweepFault::LeaderDies | SweepFault::UncleanElection, Some(service), Some(partition)) => {
                    let (run, node, fault) = (self.run.clone(), self.context.node, self.fault);
                    let replaces = async move {
                        sleep(HEAD_START).await;
                        let outcome = match fault {
                            SweepFault::LeaderDies => leaders::replace(&service, node, &partition).await,
                            _ => leaders::elect_stopped(&service, &partition).await,
                        };
                        outcome.unwrap_or_else(|error| run.note(&format!("the leader was not replaced: {error}")));
                    };
                    self.run.state.lock().elections.spawn_on(replaces, &self.run.runtime);
                }
                _ => {}
            }
        })
    }
}
