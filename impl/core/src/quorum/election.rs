//! Elections: the transitions between roles, their timeouts, and the requests Vote, BeginQuorumEpoch and EndQuorumEpoch.

use std::cmp::Reverse;

use bellwether_trace::QuorumRole::{self, Candidate, Follower, Leader, Prospective, Resigned, Unattached};
use bellwether_trace::{
    Election, Event, IntoMap as _, NodeId, QuorumEpoch, QuorumLearn, QuorumVote, QuorumWin, ReplicaKey, Rule,
};
use bellwether_wire::ResponseError;

use super::QuorumEffect::Trace;
use super::{Channel, Effects, Leadership, Quorum, QuorumReply, QuorumResponse, Round};
use crate::Millis;

/// The last epoch in which a node stands for election: it needs one to lead, and one to retire to.
const LAST_EPOCH: i32 = i32::MAX - 3;
/// A request raises the epoch by at most this much, so that a garbled one cannot use up the epochs.
const LONGEST_JUMP: i32 = 1 << 16;

impl Quorum {
    /// Handles a role's timeout, if it has passed.
    pub fn tick(&mut self, now: Millis, fx: &mut Effects) {
        if now < self.deadline() {
            return;
        }
        match self.role {
            Leader => self.resign(now, fx),
            Prospective => {
                self.give_up(now, fx);
                self.round.searching = true;
            }
            _ if self.may_stand() => self.prospect(now, false, fx),
            Resigned => self.retire(now, fx),
            Unattached | Candidate | Follower => {
                self.enter(now, self.role);
                self.round.searching = true;
            }
        }
    }

    /// Vote. FENCED_LEADER_EPOCH for an earlier epoch, INVALID_VOTER_KEY if it is meant for another node or disk.
    pub fn vote(&mut self, now: Millis, request: &QuorumVote, fx: &mut Effects) -> QuorumResponse {
        let granted = self.decide_vote(now, request, fx);
        self.response(granted.map(QuorumReply::Vote))
    }

    /// BeginQuorumEpoch.
    pub fn begin_epoch(&mut self, now: Millis, of: &Leadership, voter: ReplicaKey, fx: &mut Effects) -> QuorumResponse {
        let outcome = self.check_sender(of.leader.unwrap_or(-1), of.epoch).and_then(|()| {
            self.learn(now, of, fx);
            if self.role == Prospective {
                self.give_up(now, fx);
            }
            self.check_addressee(voter)
        });
        self.response(outcome.map(|()| QuorumReply::Done))
    }

    /// EndQuorumEpoch: the first successor stands at once, and the others wait longer the later they are named.
    pub fn end_epoch(
        &mut self,
        now: Millis,
        of: &Leadership,
        successors: &[ReplicaKey],
        fx: &mut Effects,
    ) -> QuorumResponse {
        let outcome = self.check_sender(of.leader.unwrap_or(-1), of.epoch);
        if outcome.is_ok() {
            self.learn(now, of, fx);
        }
        if outcome.is_ok() && self.role == Follower && self.election.leader == of.leader {
            let backoff = match successors.iter().position(|successor| self.matches(*successor, self.config.me)) {
                Some(0) => 0,
                Some(place) => self.config.election_backoff >> (successors.len() - place).min(32),
                None => self.config.election_backoff,
            };
            // A new round, so that it grants pre-votes (KAFKA-20895).
            let deadline = self.round.deadline.min(now + backoff);
            self.enter(now, Follower);
            self.round.deadline = deadline;
        }
        self.response(outcome.map(|()| QuorumReply::Done))
    }

    fn check_sender(&self, sender: NodeId, epoch: i32) -> Result<(), ResponseError> {
        if epoch < self.election.epoch {
            Err(ResponseError::FencedLeaderEpoch)
        } else if sender < 0 || epoch > LAST_EPOCH.min(self.election.epoch.saturating_add(LONGEST_JUMP)) {
            Err(ResponseError::InvalidRequest)
        } else if epoch > self.election.epoch && self.is_alone() && self.voters_are_committed() {
            // The sender takes itself for a voter by mistake. Following it could replace committed records.
            Err(ResponseError::InconsistentVoterSet)
        } else {
            Ok(())
        }
    }

    fn check_addressee(&self, voter: ReplicaKey) -> Result<(), ResponseError> {
        if self.matches(voter, self.config.me) { Ok(()) } else { Err(ResponseError::InvalidVoterKey) }
    }

    fn decide_vote(&mut self, now: Millis, request: &QuorumVote, fx: &mut Effects) -> Result<bool, ResponseError> {
        let QuorumVote { candidate, voter, epoch, log, pre_vote } = *request;
        if log.offset < 0 || log.epoch < 0 || log.epoch > epoch || log.epoch == epoch && !pre_vote {
            return Err(ResponseError::InvalidRequest);
        }
        self.check_sender(candidate.id, epoch)?;
        self.learn(now, &Leadership { epoch, leader: None, endpoint: None }, fx);
        self.check_addressee(voter)?;
        let Election { leader, voted, .. } = self.election;
        // A vote is repeated whatever the node has learned or fetched since.
        let again = !pre_vote && voted == Some(candidate);
        let up_to_date = self.rules.holds(Rule::QuorumVoteUpToDate, again || log >= self.log.end());
        let is_free = if pre_vote {
            self.role != Leader && !self.round.heard
        } else {
            let unused = again || leader.is_none() && voted.is_none();
            matches!(self.role, Unattached | Prospective) && self.rules.holds(Rule::QuorumOneVote, unused)
        };
        let granted = is_free && up_to_date && (self.config.may_found || log.offset > 0);
        if granted {
            if !pre_vote {
                // A follower grants no vote, so returning to a known leader is part of the vote's own event.
                if self.role == Prospective && leader.is_none() {
                    self.give_up(now, fx);
                }
                self.election.voted = Some(candidate);
                self.enter(now, if leader.is_some() { Follower } else { Unattached });
            }
            fx.push(Trace(Event::QuorumVote(request.clone())));
        } else if is_free && pre_vote && (leader.is_some() || voted.is_none()) && self.may_stand() {
            // Neither node has a leader or is electing one, and this one has the better log.
            self.prospect(now, false, fx);
        }
        Ok(granted)
    }

    /// Takes note of a later epoch, or of the leader of this one.
    pub(super) fn learn(&mut self, now: Millis, told: &Leadership, fx: &mut Effects) {
        // A node that hears that it leads has lost its disk since.
        let (epoch, leader) = (told.epoch, told.leader.filter(|leader| *leader != self.config.me.id));
        let is_current = epoch == self.election.epoch;
        if epoch > self.election.epoch || is_current && leader.is_some() && self.election.leader.is_none() {
            // Candidates that cannot win must not keep postponing this node's own election.
            let kept = (leader.is_none() && self.role == Unattached).then_some(self.round.deadline);
            self.election = Election { epoch, leader, voted: self.election.voted.filter(|_| is_current) };
            self.leader_endpoint = None;
            self.enter(now, if leader.is_some() { Follower } else { Unattached });
            self.round.deadline = kept.unwrap_or(self.round.deadline);
            fx.push(Trace(Event::QuorumLearn(QuorumLearn { epoch, leader })));
        }
        if (epoch, leader) == (self.election.epoch, self.election.leader) && told.endpoint.is_some() {
            self.leader_endpoint.clone_from(&told.endpoint);
        }
    }

    /// Handles a voter's response to a request for a vote or a pre-vote.
    pub(super) fn voted(
        &mut self,
        now: Millis,
        voter: NodeId,
        round: u64,
        response: &QuorumResponse,
        fx: &mut Effects,
    ) {
        let granted = response.answer == Ok(QuorumReply::Vote(true));
        let (early, epoch) = (self.round.early, self.election.epoch);
        // A node that grants a pre-vote has lost touch with the leader that it names.
        if !granted {
            self.learn(now, &response.known, fx);
        }
        if early && self.election.epoch > epoch && self.may_stand() {
            return self.prospect(now, true, fx);
        }
        let counts = self.rules.holds(Rule::QuorumVoteRound, round == self.round.number);
        if !counts || !matches!(self.role, Prospective | Candidate) {
            return;
        }
        self.round.votes.insert(voter, granted);
        let (voters, refusals) = (self.log.voters(), self.round.votes.values().filter(|granted| !**granted).count());
        let is_lost = refusals + voters.majority() > voters.count() || !granted && response.known.leader == Some(voter);
        if self.role == Prospective && is_lost { self.give_up(now, fx) } else { self.count_votes(now, fx) }
    }

    pub(super) fn may_stand(&self) -> bool {
        let me = self.config.me;
        // Its log may be the longest, and the remaining voters may need its vote.
        let is_leaving =
            !self.voters_are_committed() && self.is_among(self.log.voters_at(self.log.last_change() - 1), me);
        let is_eligible = self.is_voter(me) || is_leaving && self.rules.on(Rule::QuorumRemovedStands);
        let has_history = self.config.may_found || self.log.end().offset > 0 || self.is_alone();
        is_eligible && has_history && !self.stopping && self.election.epoch < LAST_EPOCH
    }

    pub(super) fn prospect(&mut self, now: Millis, early: bool, fx: &mut Effects) {
        if self.role == Resigned {
            self.retire(now, fx);
        }
        self.enter(now, Prospective);
        self.round.early = early;
        fx.push(Trace(Event::QuorumProspect(self.epoch())));
        self.count_votes(now, fx);
    }

    /// The voters that have granted this round's vote.
    pub(super) fn granting(&self) -> Vec<NodeId> {
        self.log.voters().keys().map(|voter| voter.id).filter(|id| self.round.votes.get(id) == Some(&true)).collect()
    }

    fn count_votes(&mut self, now: Millis, fx: &mut Effects) {
        let me = self.config.me;
        if self.is_voter(me) {
            self.round.votes.insert(me.id, true);
        }
        let (votes, voters) = (self.granting(), self.log.voters());
        let has_majority = votes.len() >= voters.majority();
        // Before it founds a cluster without a timeout, it hears every voter: one of them may have a log.
        let waits = self.round.early && self.log.end().offset == 0 && votes.len() < voters.count();
        if self.role == Prospective && self.rules.holds(Rule::QuorumPreVote, has_majority && !waits) {
            self.election = Election { epoch: self.election.epoch + 1, leader: None, voted: Some(me) };
            self.enter(now, Candidate);
            fx.push(Trace(Event::QuorumStand(QuorumWin { epoch: self.election.epoch, votes })));
            self.count_votes(now, fx);
        } else if self.role == Candidate && self.rules.holds(Rule::QuorumMajorityElects, has_majority) {
            self.election.leader = Some(me.id);
            self.enter(now, Leader);
            self.round.votes = votes.iter().map(|id| (*id, true)).into_map();
            self.config.joins = false;
            fx.push(Trace(Event::QuorumLead(QuorumWin { epoch: self.election.epoch, votes })));
        }
    }

    fn give_up(&mut self, now: Millis, fx: &mut Effects) {
        self.enter(now, if self.election.leader.is_some() { Follower } else { Unattached });
        fx.push(Trace(Event::QuorumGiveUp(self.epoch())));
    }

    pub(super) fn resign(&mut self, now: Millis, fx: &mut Effects) {
        let mut successors: Vec<_> = self.other_voters().collect();
        successors
            .sort_by_key(|voter| Reverse(self.progress_of(*voter).map(|known| (known.log_end, known.last_fetch))));
        self.enter(now, Resigned);
        self.round.successors = successors;
        fx.push(Trace(Event::QuorumResign(self.epoch())));
    }

    fn retire(&mut self, now: Millis, fx: &mut Effects) {
        self.election = Election { epoch: self.election.epoch.saturating_add(1), leader: None, voted: None };
        self.enter(now, Unattached);
        fx.push(Trace(Event::QuorumRetire(self.epoch())));
    }

    /// Begins a round in this role.
    pub(super) fn enter(&mut self, now: Millis, role: QuorumRole) {
        let deadline = now + if role == Follower { self.fetch_timeout() } else { self.election_timeout() };
        let (number, start) = (self.round.number + 1, self.log.end().offset);
        (self.role, self.round) = (role, Round { number, deadline, since: now, start, ..Round::default() });
        if role == Unattached && self.may_stand() {
            // A new leader announces itself to voters, so they rarely need to search.
            self.round.busy.insert(Channel::Fetch, now + self.config.retry_backoff);
        }
    }

    pub(super) fn deadline(&self) -> Millis {
        if self.role == Leader { self.majority_lasts_until() } else { self.round.deadline }
    }

    /// Followers lose a leader at the same moment. They time out one after the other, so as not to split the vote.
    pub(super) fn fetch_timeout(&self) -> Millis {
        self.config.fetch_timeout.max(1) + self.rank() * self.config.election_timeout / 10
    }

    /// A random time between one and two election timeouts, from Knuth's linear congruential generator.
    fn election_timeout(&mut self) -> Millis {
        let (seed, timeout) = (&mut self.config.seed, self.config.election_timeout.max(1));
        *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        timeout + (*seed >> 32) % timeout
    }

    fn epoch(&self) -> QuorumEpoch {
        QuorumEpoch { epoch: self.election.epoch }
    }
}
