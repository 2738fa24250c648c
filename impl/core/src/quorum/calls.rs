//! The requests that each role sends, and when it repeats them.

use bellwether_trace::QuorumRole::{Candidate, Follower, Leader, Prospective, Resigned, Unattached};
use bellwether_trace::{QuorumVote, ReplicaKey};

use super::{Channel, Effects, Quorum, QuorumCall, QuorumRequest, QuorumResponse};
use crate::{Endpoint, Millis};

impl Quorum {
    /// The requests to send now.
    pub fn calls(&mut self, now: Millis) -> Vec<QuorumCall> {
        let due: Vec<_> = self.channels().filter(|(_, at)| *at <= now).collect();
        let mut calls = Vec::new();
        for (channel, _) in due {
            let call =
                self.call(channel).map(|(to, request)| QuorumCall { to, request, channel, round: self.round.number });
            self.round.busy.insert(channel, if call.is_some() { Millis::MAX } else { now + self.fetch_timeout() });
            calls.extend(call);
        }
        calls
    }

    /// When [`Quorum::tick`] or [`Quorum::calls`] has work to do.
    pub fn next_timer(&self) -> Option<Millis> {
        self.channels().map(|(_, at)| at).chain([self.deadline()]).min().filter(|at| *at < Millis::MAX)
    }

    /// The outcome of a call: `None` if there was no response in time.
    pub fn on_response(&mut self, now: Millis, call: &QuorumCall, response: Option<&QuorumResponse>, fx: &mut Effects) {
        // A call of an earlier round must not free a channel that the current round is using.
        if call.round == self.round.number {
            let retry = self.config.retry_backoff.max(1);
            let again = match (&call.request, response) {
                (QuorumRequest::Vote(_) | QuorumRequest::End(..), Some(_)) => Millis::MAX,
                (QuorumRequest::Begin(..), Some(_)) => now + retry.max(self.config.fetch_timeout / 2),
                (QuorumRequest::Begin(..) | QuorumRequest::Change(..), _) => now + 5 * retry,
                _ => now + retry,
            };
            self.round.busy.insert(call.channel, again);
        }
        let Some(response) = response else { return };
        match &call.request {
            QuorumRequest::Vote(vote) => self.voted(now, vote.voter.id, call.round, response, fx),
            QuorumRequest::Fetch(_) | QuorumRequest::FetchSnapshot(_) => self.fetched(now, call, response, fx),
            _ => self.learn(now, &response.known, fx),
        }
    }

    pub(super) fn other_voters(&self) -> impl Iterator<Item = ReplicaKey> {
        self.log.voters().keys().filter(|voter| voter.id != self.config.me.id)
    }

    /// The channels that this role uses, each with the time of its next call.
    fn channels(&self) -> impl Iterator<Item = (Channel, Millis)> {
        let fetches = matches!(self.role, Unattached | Follower);
        // A leader announces itself only to voters that do not fetch.
        let silent_from = |voter| self.progress_of(voter).map_or(0, |p| p.last_fetch + self.config.fetch_timeout / 2);
        let voters = self.other_voters().filter(move |_| !fetches).map(move |v| (Channel::Voter(v.id), silent_from(v)));
        let fetch = (fetches && self.may_fetch()).then_some((Channel::Fetch, 0));
        let channels = voters.chain(fetch).chain(self.own_change().map(|_| (Channel::Change, 0)));
        // No request leaves before the election state is on disk. Otherwise a candidate could collect votes, crash, and
        // vote for another node in the same epoch.
        let is_stored = self.unstored().is_none();
        channels
            .filter(move |_| is_stored)
            .map(|(channel, at)| (channel, self.round.busy.get(&channel).map_or(at, |b| at.max(*b))))
    }

    fn call(&mut self, channel: Channel) -> Option<(Endpoint, QuorumRequest)> {
        let (known, epoch) = (self.known(), self.election.epoch);
        match channel {
            Channel::Change => Some((known.endpoint?, QuorumRequest::Change(self.own_change()?, epoch))),
            Channel::Fetch => {
                let to = known.endpoint.filter(|_| !self.round.searching).or_else(|| self.next_to_ask())?;
                Some((to, self.next_fetch()))
            }
            Channel::Voter(id) => {
                let voter = self.log.voters().key(id)?;
                let request = match self.role {
                    Prospective | Candidate => {
                        let (candidate, pre_vote) = (self.config.me, self.role == Prospective);
                        QuorumRequest::Vote(QuorumVote { candidate, voter, epoch, log: self.log.end(), pre_vote })
                    }
                    Leader => QuorumRequest::Begin(known, voter),
                    Resigned => QuorumRequest::End(known, self.round.successors.clone()),
                    Unattached | Follower => return None,
                };
                Some((self.address(id)?, request))
            }
        }
    }

    /// The next address at which to look for the leader. A node tries all known addresses in turn.
    fn next_to_ask(&mut self) -> Option<Endpoint> {
        let unlisted = self.config.configured.keys().map(|voter| voter.id).chain(self.election.leader);
        let unlisted = unlisted.filter(|id| *id != self.config.me.id && self.log.voters().key(*id).is_none());
        let nodes = self.other_voters().map(|voter| voter.id).chain(unlisted).filter_map(|id| self.address(id));
        let all: Vec<_> = nodes.chain(self.config.bootstrap.iter().cloned()).collect();
        let next = all.get(self.searches.checked_rem(all.len())?).cloned();
        self.searches += 1;
        next
    }
}
