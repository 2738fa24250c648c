//! Decides whom a broker tells that one of its logs has failed, and for how long.
//!
//! Two parties must learn of it, and each has its own [`FailedLogReport`], so that neither waits for the other:
//!
//! - **The controller** moves the leadership away from the failed replica. It stores the report, so the broker repeats the
//!   report until the controller has acknowledged it.
//! - **The leader** takes a failed follower out of the ISR at once. Otherwise writes with acks=all would wait until the
//!   follower lags. The leader stores nothing, and its proposal may be refused or it may be replaced. So the broker
//!   repeats the report for as long as the metadata shows it as a follower in the ISR.
//!
//! deviation[broker.offline-partition]

use bellwether_trace::{NodeId, PartitionState};

use crate::Millis;

/// The first pause between two attempts, which doubles up to the longest.
const FIRST_PAUSE_MS: Millis = 10;
const LONGEST_PAUSE_MS: Millis = 1_000;

/// Where an attempt goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReportRecipient {
    /// The active controller.
    Controller,
    /// The partition's leader.
    Leader {
        /// Its id.
        leader: NodeId,
        /// The epoch in which it leads.
        leader_epoch: i32,
    },
}

/// What the broker knows of its failed replica before an attempt.
#[derive(Clone, Copy, Debug)]
pub struct FailedReplica<'a> {
    /// This broker.
    pub node: NodeId,
    /// The partition in the broker's metadata. None if its topic is deleted.
    pub partition: Option<&'a PartitionState>,
    /// Whether the broker has a working log of the partition again.
    pub has_working_log: bool,
}

/// The report of one failed log to one party.
#[derive(Clone, Debug)]
pub struct FailedLogReport {
    party: Party,
    pause_ms: Millis,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Party {
    Controller,
    Leader,
}

impl FailedLogReport {
    /// The reports that begin when a log fails.
    pub fn after_failure() -> [FailedLogReport; 2] {
        [Party::Controller, Party::Leader].map(|party| FailedLogReport { party, pause_ms: FIRST_PAUSE_MS })
    }

    /// The recipient of the next attempt. None ends the report.
    pub fn recipient(&self, replica: FailedReplica<'_>) -> Option<ReportRecipient> {
        if self.party == Party::Controller {
            return Some(ReportRecipient::Controller);
        }
        let partition = replica.partition?;
        let leader = partition.leader?;
        let holds_up_writes = leader != replica.node && partition.isr.contains(&replica.node);
        let is_needed = holds_up_writes && !replica.has_working_log;
        is_needed.then_some(ReportRecipient::Leader { leader, leader_epoch: partition.leader_epoch })
    }

    /// Notes that an attempt has ended, and whether the recipient has acknowledged it. Returns the pause before the next
    /// attempt. None ends the report.
    pub fn attempted(&mut self, is_acknowledged: bool) -> Option<Millis> {
        if self.party == Party::Controller && is_acknowledged {
            return None;
        }
        let pause_ms = self.pause_ms;
        self.pause_ms = (pause_ms * 2).min(LONGEST_PAUSE_MS);
        Some(pause_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACKNOWLEDGED: bool = true;
    const LOST: bool = false;

    fn led_by_1(isr: &[NodeId]) -> PartitionState {
        PartitionState { leader: Some(1), leader_epoch: 4, isr: isr.to_vec(), ..PartitionState::default() }
    }

    fn failed(node: NodeId, partition: &PartitionState) -> FailedReplica<'_> {
        FailedReplica { node, partition: Some(partition), has_working_log: false }
    }

    #[test]
    fn the_controller_is_told_with_backoff_until_it_acknowledges() {
        let [mut report, _] = FailedLogReport::after_failure();
        assert_eq!(report.recipient(failed(2, &led_by_1(&[1]))), Some(ReportRecipient::Controller));
        let pauses: Vec<Millis> = (0..9).filter_map(|_| report.attempted(LOST)).collect();
        assert_eq!(pauses, [10, 20, 40, 80, 160, 320, 640, 1000, 1000]);
        assert_eq!(report.attempted(ACKNOWLEDGED), None);
    }

    #[test]
    fn the_leader_is_told_until_the_follower_has_left_the_isr() {
        let [_, mut report] = FailedLogReport::after_failure();
        let leader = ReportRecipient::Leader { leader: 1, leader_epoch: 4 };
        assert_eq!(report.recipient(failed(2, &led_by_1(&[1, 2]))), Some(leader));
        assert_eq!(report.attempted(ACKNOWLEDGED), Some(10));
        assert_eq!(report.recipient(failed(2, &led_by_1(&[1]))), None);
    }

    #[test]
    fn a_leader_does_not_tell_itself() {
        let [_, report] = FailedLogReport::after_failure();
        assert_eq!(report.recipient(failed(1, &led_by_1(&[1, 2]))), None);
    }

    #[test]
    fn a_follower_whose_log_works_again_stays_in_the_isr() {
        let [_, report] = FailedLogReport::after_failure();
        let partition = led_by_1(&[1, 2]);
        assert_eq!(report.recipient(FailedReplica { has_working_log: true, ..failed(2, &partition) }), None);
    }
}
