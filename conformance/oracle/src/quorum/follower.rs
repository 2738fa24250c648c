//! Checks what a follower does with its leader's responses.

use bellwether_model::quorum::guards;
use bellwether_trace::{Invariant, QuorumFetched, QuorumRole};

use super::{Message, Outcome, Reason, Step, Term, guard, invariant, need};

impl Step<'_> {
    pub(super) fn copy(&mut self, &QuorumFetched { epoch, log, high_watermark }: &QuorumFetched) -> Outcome {
        let term = self.accept_response(epoch)?;
        let (logs, before, known) = (&self.all.logs, self.me.log, self.me.high_watermark);
        need((log, high_watermark) != (before, known), "the step changes nothing")?;
        need(logs.contains(logs.tip(epoch), log), "no batch of the leader's log ends there")?;
        invariant(Invariant::QuorumLogMatching, logs.contains(log, before), "the records do not continue this log")?;
        if log != before {
            guard(guards::may_send(self.rules, log.offset, term.flushed), "the leader has not flushed these records")?;
        }
        // Only one of the leader's high watermarks needs checking: the lowest that is not below the follower's. If any
        // of them explains the follower's high watermark, this one does.
        let leaders = term.high_watermarks.range(high_watermark..).next();
        // A follower may keep its high watermark below the new records, because their write can still fail.
        let explains = |leaders: &i64| {
            [before, log]
                .iter()
                .any(|end| guards::follower_high_watermark(known, *leaders, end.offset) == high_watermark)
        };
        if high_watermark != known {
            invariant(Invariant::QuorumCommittedStays, leaders.is_some(), "the leader has not committed this much")?;
            need(leaders.is_some_and(explains), "no high watermark of the leader leads to this one")?;
        }
        self.me.high_watermark = high_watermark;
        if log == before {
            return Ok("high-watermark");
        }
        self.write(log);
        Ok("records")
    }

    pub(super) fn truncate(&mut self, &QuorumFetched { epoch, log, high_watermark }: &QuorumFetched) -> Outcome {
        guard(guards::may_truncate(self.rules, log.offset, self.me.high_watermark), "committed records are cut off")?;
        self.accept_response(epoch)?;
        let (logs, before) = (&self.all.logs, self.me.log);
        self.has(log)?;
        need(log.offset < before.offset, "the log must become shorter")?;
        need(high_watermark == self.me.high_watermark, "a truncation does not change the high watermark")?;
        let diverging = logs.epoch_end(logs.tip(epoch), before.epoch);
        need(guards::is_prefix(self.rules, before, diverging).is_err(), "the leader has all of this log")?;
        let own = logs.epoch_end(before, diverging.epoch);
        // Where an epoch ends inside an inherited log is unknown.
        let is_known = diverging.epoch <= before.epoch && own.epoch <= diverging.epoch;
        let due = guards::truncation(diverging, own);
        need(!is_known || log.offset == due, &format!("the leader's response leads to offset {due}"))?;
        self.cut(log);
        Ok("")
    }

    pub(super) fn install(&mut self, &QuorumFetched { epoch, log, high_watermark }: &QuorumFetched) -> Outcome {
        self.accept_response(epoch)?;
        guard(guards::may_truncate(self.rules, log.offset, self.me.high_watermark), "committed records are dropped")?;
        let (logs, before) = (&self.all.logs, self.me.log);
        need(logs.contains(logs.tip(epoch), log), "no batch of the leader's log ends there")?;
        let snapshot = Message::Snapshot { node: self.me.election_state.leader.unwrap_or(-1), offset: log.offset };
        self.receive(snapshot, "the leader has no such snapshot")?;
        need(high_watermark == log.offset, "the high watermark must be the end of the snapshot")?;
        need(log != before, "the step changes nothing")?;
        // The leader may have counted the follower's records beyond the snapshot towards a commit.
        let is_ahead =
            before.offset > log.offset && !logs.is_inherited(before) && logs.contains(logs.tip(epoch), before);
        invariant(Invariant::QuorumCommittedDurable, !is_ahead, "the node drops records of its leader's log")?;
        self.me.high_watermark = high_watermark;
        self.replace(log);
        Ok("")
    }

    /// Checks that the node accepts a response of this epoch, and returns what the leader of that epoch knew.
    fn accept_response(&self, epoch: i32) -> Result<&Term, Reason> {
        guard(self.me.election_state.accepts_response(self.rules, epoch), "the response is from another epoch")?;
        need(self.me.election_state.role == QuorumRole::Follower, "the node is not a follower")?;
        let fetch = Message::Fetch { replica: self.me.key, epoch, log: self.me.log };
        self.receive(fetch, "the node has not fetched with this log")?;
        self.all.terms.get(&epoch).ok_or_else(|| Reason::new("no node has led this epoch during the run"))
    }
}
