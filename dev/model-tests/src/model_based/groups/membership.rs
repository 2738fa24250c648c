//! Gives a path's requests and timeouts to a coordinator whose log belongs to another test, that of exactly once.

use bellwether_core::{Caller, GroupCoordinator, GroupEffect, GroupRequest, GroupTimer, StepContext, Token};
use bellwether_model::groups::{Config, MemberId};
use bellwether_wire::messages::OffsetCommitRequest;

use super::exchange::{Exchange, Input, Request};
use super::names::{CLIENT, GROUP, fresh, id};
use super::{Path, messages, script};

/// The consumers of a path.
pub(crate) struct Membership {
    script: Vec<Exchange>,
    config: Config,
    /// Whether they fetch offsets with `require_stable`.
    is_stable: bool,
}

fn caller(member: MemberId, version: i16) -> Caller {
    Caller { client_id: CLIENT.into(), client_host: "/127.0.0.1".into(), version, fresh: fresh(member) }
}

impl Membership {
    pub(crate) fn of(path: &Path, is_stable: bool) -> Self {
        Membership { script: script(path), config: path.model.config, is_stable }
    }

    /// Gives the coordinator the request or the timeout of the step with this index.
    pub(crate) fn give(
        &self,
        step: usize,
        to: &mut GroupCoordinator,
        at: &StepContext<'_>,
        token: Token,
        fx: &mut Vec<GroupEffect>,
    ) {
        for exchange in self.script.iter().filter(|exchange| exchange.step == step && !exchange.is_deposed) {
            let timer = match exchange.input {
                Input::Request { member, request, .. } => match messages::request(member, request, &self.config) {
                    (version, GroupRequest::Fetch(fetch)) if self.is_stable => {
                        return to.fetch_stable(at, token, &caller(member, version), fetch, fx);
                    }
                    (version, request) => return to.request(at, token, &caller(member, version), request, fx),
                },
                Input::SessionEnds { member } => GroupTimer::Session { group: GROUP.into(), member: id(member) },
                Input::RebalanceEnds => GroupTimer::Join { group: GROUP.into() },
                _ => continue,
            };
            to.make_due(timer);
            to.tick(at, fx);
        }
    }

    /// A member's commit of an offset for each partition. 0 stands for none.
    pub(crate) fn commit(&self, member: MemberId, epoch: u8, offsets: &[u8]) -> OffsetCommitRequest {
        let mut all = OffsetCommitRequest::default();
        for (partition, &offset) in (0..).zip(offsets).filter(|(_, offset)| **offset > 0) {
            let request = Request::Commit { epoch: epoch.into(), partition, offset: offset.into() };
            if let (_, GroupRequest::Commit(mut one)) = messages::request(member, request, &self.config) {
                one.topics.append(&mut all.topics);
                all = one;
            }
        }
        all
    }
}
