//! Runs the rounds in which a coordinator confirms that it has no successor, one at a time.
//!
//! The core's [`Confirmation`] says which replicas to ask, and when the responses are enough. The timers here affect
//! only how long that takes.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Confirmation, ControllerLogEnd, Machine, RoundOutcome};
use bellwether_env::time;
use bellwether_trace::NodeId;
use bellwether_wire::ResponseError;
use tokio::sync::mpsc::{self, UnboundedSender};

use super::{Led, MachineLog as _, Shard};
use crate::config::HostPort;
use crate::warnings;

/// How long a round waits for the replicas before it also asks the controllers.
const REPLICAS_FIRST: Duration = Duration::from_millis(20);
/// The pause before a round asks a node again.
const PAUSE: Duration = Duration::from_millis(50);

/// A node's response, or `None` if it has not responded.
enum Response {
    Replica(NodeId, Option<i16>),
    Controller(HostPort, Option<ControllerLogEnd>),
}

/// Runs a round whenever the machine holds responses. Never returns.
pub(super) async fn run_rounds<M: Machine<Response: Send> + Send + 'static>(shard: &Shard<M, Led>) {
    loop {
        shard.needs_round.notified().await;
        let Some(round) = shard.change(|machine| machine.held()?.begin_round()).flatten() else { continue };
        match time::timeout(shard.log.metadata.probe_timeout(), confirm(&shard.log, shard.epoch)).await {
            Ok(RoundOutcome::Confirmed) => shard.end_round(|held, fx| held.release(round, fx)),
            Ok(_) => shard.end_round(|held, fx| held.refuse(fx)),
            Err(_) => {
                let what = format_args!(
                    "the coordinator in {} refuses requests, because it reaches neither its replicas nor a majority of \
                     the controllers",
                    shard.log.replica.name()
                );
                warnings::deviation("broker.coordinator-confirms", what);
                shard.end_round(|held, fx| held.refuse(fx));
            }
        }
    }
}

/// Warns if a new coordinator cannot commit the log that it has taken over. Never returns.
pub(super) async fn watch_takeover(log: &Led, epoch: i32) {
    if let Some((_, end, high_watermark)) = log.watch(epoch, None)
        && high_watermark < end
    {
        time::sleep(log.metadata.probe_timeout()).await;
        if log.watch(epoch, None).is_some_and(|(_, _, high_watermark)| high_watermark < end) {
            let what = format_args!(
                "the new coordinator in {} refuses requests until enough replicas have the log that it has taken over",
                log.replica.name()
            );
            warnings::deviation("broker.coordinator-reads-wait", what);
        }
    }
    std::future::pending().await
}

/// Asks other nodes until the outcome of a round is known.
async fn confirm(log: &Led, epoch: i32) -> RoundOutcome {
    let Led { metadata, replica, .. } = log;
    let allows_unclean = metadata.image.read().unclean(replica.tp.topic);
    let Some(mut round) = replica.ask_own(epoch, |partition| partition.begin_confirmation(allows_unclean)) else {
        return RoundOutcome::Deposed;
    };
    let (sender, mut responses) = mpsc::unbounded_channel();
    let requests = Requests { log, epoch: round.epoch_to_ask(), responses: sender };
    round.unconfirmed().iter().for_each(|node| requests.ask_replica(*node, Duration::ZERO));
    let mut followed = metadata.followed.subscribe();
    let mut controllers_due = time::now() + REPLICAS_FIRST;
    let mut has_asked_controllers = false;
    loop {
        if let Some(outcome) = outcome(log, &round) {
            return outcome;
        }
        tokio::select! {
            biased;
            Some(response) = responses.recv() => match response {
                Response::Replica(node, code) => {
                    if let Some(code) = code {
                        round.replica_responded(node, ResponseError::try_from_code(code));
                    }
                    if round.unconfirmed().contains(&node) {
                        controllers_due = time::now();
                        requests.ask_replica(node, PAUSE);
                    }
                }
                Response::Controller(address, log_end) => {
                    if let Some(log_end) = log_end {
                        round.controller_responded(log_end);
                    }
                    // The broker may never reach that log end, because the last records may yet be truncated.
                    requests.ask_controller(address, PAUSE);
                }
            },
            () = time::sleep_until(controllers_due), if !has_asked_controllers => {
                has_asked_controllers = true;
                metadata.controllers().into_iter().for_each(|address| requests.ask_controller(address, Duration::ZERO));
            }
            _ = followed.changed(), if has_asked_controllers => {}
        }
    }
}

fn outcome(log: &Led, round: &Confirmation) -> Option<RoundOutcome> {
    // The position is published after its records are in the image, so it must be read before the image.
    let followed = log.metadata.followed.borrow().clone();
    let leader_epoch = log.metadata.image.read().partition(log.replica.tp).map(|state| state.leader_epoch);
    round.outcome(followed.end, &followed.voters, leader_epoch)
}

/// Sends the requests of one round. Each has its own task, which may outlive the round, and so keeps its connection
/// usable. A late response goes to its own round's channel, and cannot count for the next round.
struct Requests<'a> {
    log: &'a Led,
    epoch: i32,
    responses: UnboundedSender<Response>,
}

impl Requests<'_> {
    fn ask_replica(&self, node: NodeId, pause: Duration) {
        let (metadata, replica, epoch) = (Arc::clone(&self.log.metadata), Arc::clone(&self.log.replica), self.epoch);
        self.send(pause, async move { Response::Replica(node, metadata.probe_replica(node, &replica, epoch).await) });
    }

    fn ask_controller(&self, address: HostPort, pause: Duration) {
        let metadata = Arc::clone(&self.log.metadata);
        self.send(pause, async move {
            let log_end = metadata.probe_controller(&address).await;
            Response::Controller(address, log_end)
        });
    }

    fn send(&self, pause: Duration, request: impl Future<Output = Response> + Send + 'static) {
        let responses = self.responses.clone();
        self.log.metadata.runtime.spawn(async move {
            if !pause.is_zero() {
                time::sleep(pause).await;
            }
            if !responses.is_closed() {
                // The round may end in the meantime.
                let _ = responses.send(request.await);
            }
        });
    }
}
