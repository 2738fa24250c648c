//! Checks what a leader does: decisions, batches, changes of voters, fetches and commits.

use std::ops::Bound::{Excluded, Unbounded};

use bellwether_model::quorum::guards::{self, Support};
use bellwether_trace::{Invariant, LogEnd, QuorumAppend, QuorumFetch, QuorumRole, ReplicaKey};

use super::logs::Change;
use super::{Checked, Message, Outcome, Rules, Step, Term, distinct, guard, invariant, is_among, need, rule_to_blame};

impl Step<'_> {
    pub(super) fn activate(&mut self, replayed: LogEnd) -> Outcome {
        self.leads()?;
        let allowed = guards::may_activate(self.rules, replayed.offset, self.epoch_start(), self.me.high_watermark);
        guard(allowed, "the leader has not replayed up to a committed record of its epoch")?;
        self.has(replayed)?;
        self.me.activated = Some(self.me.election_state.epoch);
        Ok("")
    }

    /// Checks a decision whose last record has this offset.
    pub(super) fn decide(&mut self, offset: Option<i64>) -> Checked {
        if self.me.activated.is_none() {
            // Without an activation, the controller decides as if it had replayed nothing.
            let allowed = guards::may_activate(self.rules, 0, self.epoch_start(), self.me.high_watermark);
            guard(allowed, "the node's controller has not been activated")?;
        }
        if !self.me.is_active() {
            // The controller has yet to notice that its epoch is over. No batch will hold this decision.
            return Ok(());
        }
        let offset = offset.unwrap_or(self.me.log.offset);
        need(offset >= self.me.log.offset, "the decision's records must follow the end of the leader's log")?;
        self.me.decided = self.me.decided.max(Some(offset.saturating_add(1)));
        Ok(())
    }

    pub(super) fn append(&mut self, &QuorumAppend { log, ref voters }: &QuorumAppend) -> Outcome {
        self.leads()?;
        need(log.epoch == self.me.election_state.epoch, "the batch must have the leader's epoch")?;
        need(log.offset > self.me.log.offset, "the batch has no records")?;
        need(self.me.decided <= Some(log.offset), "the batch ends before the records of its decisions")?;
        let outcome = match voters {
            Some(voters) => self.check_voters(voters)?,
            None if self.me.decided.is_some() => "decisions",
            None => "plain",
        };
        let change = voters.clone().map(|after| Change { end: log.offset, before: self.voters().to_vec(), after });
        self.all.logs.append(self.me.log, log, change);
        self.me.decided = None;
        self.write(log);
        Ok(outcome)
    }

    /// Checks the voters that a batch names.
    fn check_voters(&self, voters: &[ReplicaKey]) -> Outcome {
        let (before, after) = (distinct(self.voters())?, distinct(voters)?);
        if before == after {
            return Ok("same-voters");
        }
        if before.len() == after.len() && after.iter().all(|voter| is_among(self.rules, self.voters(), *voter)) {
            return Ok("directories");
        }
        need(!after.is_empty(), "the last voter cannot be removed")?;
        let (added, removed) = (after.difference(&before).count(), before.difference(&after).count());
        guard(guards::may_change_at_once(self.rules, added, removed), "a batch may add or remove only one voter")?;
        let last_change = self.all.logs.last_change(self.me.log).map_or(0, |change| change.end);
        let allowed = guards::may_change_voters(self.rules, self.me.high_watermark, self.epoch_start(), last_change);
        guard(allowed, "the voters must not change yet")?;
        Ok(if after.len() > before.len() { "adds" } else { "removes" })
    }

    pub(super) fn fetch(&mut self, &QuorumFetch { replica, epoch, log }: &QuorumFetch) -> Outcome {
        guard(self.me.election_state.serves_fetch(self.rules, epoch), "the node must refuse this fetch")?;
        need(replica.id != self.me.key.id, "a leader does not fetch")?;
        self.receive(Message::Fetch { replica, epoch, log }, "the replica has not had this log in this epoch")?;
        if !self.all.logs.is_inherited(log) {
            let epoch_end = self.all.logs.epoch_end(self.me.log, log.epoch);
            guard(guards::is_prefix(self.rules, log, epoch_end), "the replica has records that the leader lacks")?;
        }
        self.has(log)?;
        let known = self.term().progress.entry(replica).or_default();
        *known = log.offset.max(*known);
        Ok(if is_among(self.rules, self.voters(), replica) { "voter" } else { "observer" })
    }

    pub(super) fn commit(&mut self, log: LogEnd) -> Outcome {
        self.leads()?;
        self.has(log)?;
        need(log.offset > self.me.high_watermark, "the high watermark must rise")?;
        let (epoch, start, flushed) = (self.me.election_state.epoch, self.epoch_start(), self.me.disk.flushed.offset);
        let allowed = |rules| guards::may_commit(rules, log.offset, start, flushed, self.support(rules, log.offset));
        // A majority may be missing because the leader has counted a replica that another rule excludes.
        let blame = |rule| rule_to_blame(self.rules, Some(rule), |rules| allowed(rules).is_ok()).unwrap_or(rule);
        guard(allowed(self.rules).map_err(blame), "the leader must not commit this much")?;
        // A deposed leader may still commit, but only records that all later leaders have.
        let logs = &self.all.logs;
        let mut later = self.all.terms.range((Excluded(epoch), Unbounded));
        let is_kept = later.all(|(epoch, _)| logs.contains(logs.base(*epoch), log));
        invariant(Invariant::QuorumLeaderCompleteness, is_kept, "a later leader lacks these records")?;
        self.me.high_watermark = log.offset;
        self.term().high_watermarks.insert(log.offset);
        self.all.commits.insert(epoch, log);
        Ok("")
    }

    /// The voters that the leader knows to have its log up to an offset.
    fn support(&self, rules: Rules, offset: i64) -> Support {
        let progress = self.all.terms.get(&self.me.election_state.epoch).into_iter().flat_map(|term| &term.progress);
        let holders = progress.filter(|(_, known)| **known >= offset);
        let holds = |voter: &&ReplicaKey| holders.clone().any(|(holder, _)| guards::is_voter(rules, **voter, *holder));
        let followers = self.voters().iter().filter(holds).count();
        Support { voters: self.voters().len(), followers, leader_votes: self.is_voter() }
    }

    fn leads(&self) -> Checked {
        need(self.me.election_state.role == QuorumRole::Leader, "the node is not the leader")?;
        guard(guards::may_send_vote(self.rules, self.is_stored()), "the leader has not stored its election")
    }

    /// The offset of the leader's first record.
    fn epoch_start(&self) -> i64 {
        self.all.logs.base(self.me.election_state.epoch).offset
    }

    pub(super) fn term(&mut self) -> &mut Term {
        self.all.terms.entry(self.me.election_state.epoch).or_default()
    }
}
