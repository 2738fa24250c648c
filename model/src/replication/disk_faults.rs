//! Lists the faults of storage that are possible in a state: what a crash can keep, lost logs, and a rack's outage.

use super::action::{Kept, LogLoss};
use super::step::{flushed_end, is_rack};
use super::{Action, BrokerId, BrokerSet, Log, Offset, Packed, Replication};

impl Replication {
    /// The offsets at which a broker's log can end after a crash that loses records.
    pub(super) fn shorter_ends(&self, state: &Packed, broker: BrokerId) -> impl Iterator<Item = Offset> {
        let log = &state.brokers[usize::from(broker)].log;
        (flushed_end(state, broker, &self.config)..log.end()).filter(|end| state.ends_batch(log, *end))
    }

    pub(super) fn log_losses(&self, state: &Packed, broker: BrokerId, out: &mut Vec<Action>) {
        let (budget, used) = (&self.config.budget, &state.used);
        let is_running = state.brokers[usize::from(broker)].alive;
        if used.empty_disks < budget.empty_disks {
            out.push(Action::LoseLog { broker, cause: LogLoss::EmptyDisk });
        }
        if is_running && used.failed_dirs < budget.failed_dirs {
            out.push(Action::LoseLog { broker, cause: LogLoss::FailedDirectory });
        }
        if !is_running && used.missing_logs < budget.missing_logs {
            out.push(Action::LoseLog { broker, cause: LogLoss::MissingLog });
        }
    }

    /// Lists the outages of the racks that `is_wanted` accepts, with everything that their brokers can keep.
    pub(super) fn outages(&self, state: &Packed, is_wanted: impl Fn(BrokerSet) -> bool, out: &mut Vec<Action>) {
        if !self.bound.rack_outage || state.used.powered_off > 0 {
            return;
        }
        let sets = (1..=BrokerSet::all(state.brokers.len()).0).map(BrokerSet);
        for rack in sets.filter(|rack| is_wanted(*rack) && is_rack(state, *rack, &self.config)) {
            let mut choices = vec![Kept::default()];
            for broker in rack.iter() {
                let whole = state.brokers[usize::from(broker)].log.end();
                let ends = self.shorter_ends(state, broker).chain([whole]);
                choices = ends.flat_map(|end| choices.iter().map(move |kept| kept.with(broker, end))).collect();
            }
            out.extend(choices.into_iter().map(|kept| Action::CutPower { rack, kept }));
        }
    }
}

/// The brokers that are down.
pub(super) fn down(state: &Packed) -> BrokerSet {
    state.ids().filter(|id| !state.brokers[usize::from(*id)].alive).collect()
}
