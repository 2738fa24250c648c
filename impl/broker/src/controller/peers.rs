//! Serves the quorum's requests: those of other controllers, and brokers' fetches of the metadata log.

use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{LogFetch, QuorumRequest};
use bellwether_env::time;
use bellwether_wire::{RequestKind, ResponseError, ResponseKind};

use super::ControllerNode;
use crate::net::{RequestContext, Response};
use crate::quorum::wire;

impl ControllerNode {
    /// Responds to a request that names `cluster`. `request` is `None` if it is about another partition.
    pub(super) fn serve_peer(
        self: &Arc<Self>,
        context: RequestContext,
        body: &RequestKind,
        cluster: Option<&str>,
        request: Option<QuorumRequest>,
    ) -> Response {
        let mismatch = cluster.zip(self.store.cluster()).filter(|(given, own)| given != own);
        let mismatch =
            mismatch.map(|(given, own)| format!("The given id \"{given}\" doesn't match the cluster id \"{own}\""));
        let reply = |response: Option<ResponseKind>| response.and_then(|response| context.encode(response)).into();
        let response = match (&request, body) {
            (Some(QuorumRequest::Change(change, _)), _) => return self.change_voters(context, body, change, mismatch),
            _ if mismatch.is_some() => return reply(wire::encode_refusal(body, ResponseError::InconsistentClusterId)),
            (Some(QuorumRequest::Fetch(fetch)), RequestKind::Fetch(body)) => {
                return self.fetch(context, *fetch, body.max_wait_ms);
            }
            (Some(QuorumRequest::Vote(vote)), _) => self.quorum.step(|q, now, fx| q.vote(now, vote, fx)),
            (Some(QuorumRequest::Begin(of, voter)), _) => {
                self.quorum.step(|q, now, fx| q.begin_epoch(now, of, *voter, fx))
            }
            (Some(QuorumRequest::End(of, next)), _) => self.quorum.step(|q, now, fx| q.end_epoch(now, of, next, fx)),
            (Some(QuorumRequest::FetchSnapshot(fetch)), _) => {
                self.quorum.step(|q, now, _| q.fetch_snapshot(now, fetch))
            }
            _ => return reply(wire::encode_refusal(body, ResponseError::InvalidRequest)),
        };
        reply(
            request
                .zip(response)
                .and_then(|(request, response)| wire::encode_response(context.version, &request, &response)),
        )
    }

    /// Responds to a fetch, at once or when there is something new.
    pub(super) fn fetch(&self, context: RequestContext, fetch: LogFetch, max_wait_ms: i32) -> Response {
        let Ok(max_wait_ms) = u64::try_from(max_wait_ms) else {
            let refusal = self.quorum.serve_fetch(&fetch).and_then(|(mut response, committed)| {
                response.answer = Err(ResponseError::InvalidRequest);
                context.encode(wire::encode_fetched(context.version, response, committed))
            });
            return refusal.into();
        };
        let quorum = self.quorum.clone();
        if fetch.is_brokers() {
            self.observed(&fetch);
        } else {
            quorum.step(|machine, now, fx| machine.receive_fetch(now, &fetch, fx));
        }
        let deadline = time::now() + Duration::from_millis(max_wait_ms);
        Response::later(async move {
            let _ = time::timeout_at(deadline, quorum.until(|machine| machine.has_news(&fetch).then_some(()))).await;
            let (response, committed) = quorum.serve_fetch(&fetch)?;
            context.encode(wire::encode_fetched(context.version, response, committed))
        })
    }
}
