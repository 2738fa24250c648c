//! Elections: the transitions between roles, their timeouts, and the requests Vote, BeginQuorumEpoch and
//! EndQuorumEpoch.

use std::cmp::Reverse;

use bellwether_trace::QuorumRole::{self, Candidate, Follower, Leader, Prospective, Resigned, Unattached};
use bellwether_trace::{
    Election, Event, IntoMap as _, LogEnd, NodeId, QuorumEpoch, QuorumLearn, QuorumVote, QuorumWin, ReplicaKey, Rule,
};
use bellwether_wire::ResponseError;

use super::QuorumEffect::Trace;
use super::{Channel, Effects, Leadership, Quorum, QuorumReply, QuorumResponse, Round};
use crate::Millis;

/// The last epoch in which a node stands for election: it needs a further epoch to lead, and another after it resigns.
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
            // This node may not stand for election, so it looks for a leader. It also grants pre-votes again, because it
            // may be a voter according to a record that it lacks.
            Unattached | Candidate | Follower => {
                let heard = self.round.heard && !self.rules.on(Rule::QuorumObserverTimesOut);
                self.enter(now, self.role);
                (self.round.searching, self.round.heard) = (true, heard);
            }
        }
    }

    /// Handles a Vote request. FENCED_LEADER_EPOCH for an earlier epoch, INVALID_VOTER_KEY if it is meant for another
    /// node or disk.
    pub fn vote(&mut self, now: Millis, request: &QuorumVote, fx: &mut Effects) -> QuorumResponse {
        let granted = self.decide_vote(now, request, fx);
        self.response(granted.map(QuorumReply::Vote))
    }

    /// Handles BeginQuorumEpoch, with which a leader announces itself.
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

    /// Handles EndQuorumEpoch, with which a leader resigns. The first of its preferred successors starts an election at
    /// once. The others wait longer the later they are in the list, so that they do not split the vote.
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
            let place = successors.iter().position(|successor| self.matches(*successor, self.config.me));
            let backoff = match place.filter(|_| !self.is_disk_full(now)) {
                Some(0) => 0,
                Some(place) => self.config.election_backoff >> (successors.len() - place).min(32),
                None => self.config.election_backoff,
            };
            // Starting a new round clears `heard`, so this follower will grant the successor's pre-vote (KAFKA-20895).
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
            // This node is the only voter, so the sender is wrong to consider itself a voter. Following the sender
            // could replace committed records.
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
        // A candidate has just raised its epoch, so it cannot have a record of that epoch. A prospective has not raised
        // it yet.
        if log.offset < 0 || log.epoch < 0 || log.epoch > epoch || log.epoch == epoch && !pre_vote {
            return Err(ResponseError::InvalidRequest);
        }
        self.check_sender(candidate.id, epoch)?;
        // The node moves to a later epoch even if it then refuses the vote.
        self.learn(now, &Leadership { epoch, leader: None, endpoint: None }, fx);
        self.check_addressee(voter)?;
        let Election { leader, voted, .. } = self.election;
        // The first response may have been lost. The same vote is granted again, even if this node's log has grown
        // since.
        let again = !pre_vote && voted == Some(candidate);
        let up_to_date = self.rules.holds(Rule::QuorumVoteUpToDate, again || log >= self.log.end());
        // A pre-vote binds nobody, so any number may be granted, but not while the leader is known to work. A vote is
        // granted once per epoch, and only until the epoch has a leader.
        let is_free = if pre_vote {
            self.role != Leader && !self.round.heard
        } else {
            let unused = again || leader.is_none() && voted.is_none();
            matches!(self.role, Unattached | Prospective) && self.rules.holds(Rule::QuorumOneVote, unused)
        };
        let granted = is_free && up_to_date && (self.config.may_found || log.offset > 0);
        let may_stand_early = is_free && pre_vote && !self.is_disk_full(now);
        if granted {
            if !pre_vote {
                // A prospective that knows the leader becomes a follower without a `quorum-give-up` event. With that
                // event, the trace would show a follower that votes.
                if self.role == Prospective && leader.is_none() {
                    self.give_up(now, fx);
                }
                self.election.voted = Some(candidate);
                self.enter(now, if leader.is_some() { Follower } else { Unattached });
            }
            fx.push(Trace(Event::QuorumVote(request.clone())));
        } else if may_stand_early && (leader.is_some() || voted.is_none()) && self.may_stand() {
            // Neither node is in contact with a leader or waits for an election, and this node has the more up-to-date
            // log. So it starts an election at once, without waiting for its timeout. deviation[broker.early-elections]
            self.prospect(now, false, fx);
        } else if may_stand_early && self.stands_as_observer(log) {
            self.prospect(now, false, fx);
        }
        Ok(granted)
    }

    /// Takes note of a later epoch, or of the leader of this one.
    pub(super) fn learn(&mut self, now: Millis, told: &Leadership, fx: &mut Effects) {
        // If the message names this node as leader and the node has no record of that, it has lost its disk since it
        // was elected. It cannot follow itself, so the leader is treated as unknown.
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
        // A voter that grants a pre-vote has lost touch with the leader that it names, so this node does not follow
        // that leader. deviation[broker.granted-pre-vote]
        if !granted {
            self.learn(now, &response.known, fx);
        }
        // The node started with an old epoch. It requests pre-votes again in the current epoch, still without waiting
        // for a timeout.
        if early && self.election.epoch > epoch && self.may_stand() {
            return self.prospect(now, true, fx);
        }
        // Pre-votes and votes belong to different rounds, so a late pre-vote is never counted as a vote.
        let counts = self.rules.holds(Rule::QuorumVoteRound, round == self.round.number);
        if !counts || !matches!(self.role, Prospective | Candidate) {
            return;
        }
        self.round.votes.insert(voter, granted);
        let (voters, refusals) = (self.log.voters(), self.round.votes.values().filter(|granted| !**granted).count());
        // A prospective gives up if a majority is out of reach, or if the leader itself has refused.
        let is_lost = refusals + voters.majority() > voters.count() || !granted && response.known.leader == Some(voter);
        if self.role == Prospective && is_lost { self.give_up(now, fx) } else { self.count_votes(now, fx) }
    }

    /// Whether this node may stand for election.
    pub(super) fn may_stand(&self) -> bool {
        self.is_eligible() && self.is_able_to_lead()
    }

    /// Whether the disk has refused an append lately. Such a node stands only after a timeout: it would have to resign at
    /// once, and the voters would hold elections in a busy loop.
    fn is_disk_full(&self, now: Millis) -> bool {
        self.last_refusal.is_some_and(|at| now < at + self.config.fetch_timeout)
    }

    /// Whether this observer stands for election, after it has refused its pre-vote to a node with this log. That node
    /// takes it for a voter, and may be unable to win without it. Once the observer has replicated and committed its
    /// log, it resigns.
    fn stands_as_observer(&self, candidate_log: LogEnd) -> bool {
        let is_idle = !matches!(self.role, Prospective | Resigned);
        let is_needed = is_idle && candidate_log < self.log.end() && self.rules.on(Rule::QuorumObserverStands);
        is_needed && !self.is_voter(self.config.me) && !self.is_leaving() && self.is_able_to_lead()
    }

    fn is_eligible(&self) -> bool {
        // A voter whose removal is not committed may still stand. Its log may be the longest, and it would then refuse
        // the vote that the remaining voters need.
        self.is_voter(self.config.me) || self.is_leaving() && self.rules.on(Rule::QuorumRemovedStands)
    }

    /// Whether this node is a voter, or is being removed. Static voters have no directory ids, so a node with a new
    /// disk seems to be leaving too until it knows that the upgrade to dynamic voters is committed.
    fn has_been_voter(&self) -> bool {
        let is_removed = || self.is_leaving() && self.log.voters_at(self.log.last_change() - 1).is_dynamic();
        self.is_voter(self.config.me) || is_removed()
    }

    fn is_leaving(&self) -> bool {
        !self.voters_are_committed() && self.is_among(self.log.voters_at(self.log.last_change() - 1), self.config.me)
    }

    fn is_able_to_lead(&self) -> bool {
        let has_history = self.config.may_found || self.log.end().offset > 0 || self.is_alone();
        has_history && !self.stopping && self.election.epoch < LAST_EPOCH
    }

    /// Becomes prospective, and so starts to ask for pre-votes.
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

    /// Moves on if a majority has granted: from prospective to candidate, and from candidate to leader.
    fn count_votes(&mut self, now: Millis, fx: &mut Effects) {
        let me = self.config.me;
        if self.is_voter(me) {
            self.round.votes.insert(me.id, true);
        }
        let (votes, voters) = (self.granting(), self.log.voters());
        let has_majority = votes.len() >= voters.majority();
        // A node that requests pre-votes right at startup, with an empty log, needs them from every voter, because one
        // of the voters may have a log.
        let waits = self.round.early && self.log.end().offset == 0 && votes.len() < voters.count();
        if self.role == Prospective && self.rules.holds(Rule::QuorumPreVote, has_majority && !waits) {
            self.election = Election { epoch: self.election.epoch + 1, leader: None, voted: Some(me) };
            self.enter(now, Candidate);
            fx.push(Trace(Event::QuorumStand(QuorumWin { epoch: self.election.epoch, votes })));
            // The only voter has a majority already.
            self.count_votes(now, fx);
        } else if self.role == Candidate && self.rules.holds(Rule::QuorumMajorityElects, has_majority) {
            self.election.leader = Some(me.id);
            self.enter(now, Leader);
            self.round.votes = votes.iter().map(|id| (*id, true)).into_map();
            // If this node has been a voter and is removed later, it must not add itself again.
            self.config.joins &= !self.has_been_voter();
            fx.push(Trace(Event::QuorumLead(QuorumWin { epoch: self.election.epoch, votes })));
        }
    }

    /// Ends a prospective's attempt. The epoch is unchanged, so the node returns to the leader that it knows, if any.
    fn give_up(&mut self, now: Millis, fx: &mut Effects) {
        self.enter(now, if self.election.leader.is_some() { Follower } else { Unattached });
        fx.push(Trace(Event::QuorumGiveUp(self.epoch())));
    }

    /// Gives up the leadership. The preferred successors are the voters with the longest logs.
    pub(super) fn resign(&mut self, now: Millis, fx: &mut Effects) {
        let mut successors: Vec<_> = self.other_voters().collect();
        successors
            .sort_by_key(|voter| Reverse(self.progress_of(*voter).map(|known| (known.log_end, known.last_fetch))));
        self.enter(now, Resigned);
        self.round.successors = successors;
        fx.push(Trace(Event::QuorumResign(self.epoch())));
    }

    /// Moves a resigned leader to the next epoch, in which it may vote and stand again.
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

    /// All followers lose their leader at the same moment. Their timeouts grow with their ids, so that they do not
    /// split the vote.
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
