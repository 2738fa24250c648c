//! Bounds: the number of inputs, and of each kind of fault.

use bellwether_trace::{Invariant, Kind};

use super::action::{Config, Rules};
use super::ids::Epochs;
use super::state::{INPUTS, LATE};
use crate::bound::declare_bound;

declare_bound! {
    /// The limits of an exploration. Recovery steps are never limited: requests, markers, and the start of a process
    /// when none is running.
    pub struct Bound;
    /// The minimal bound: one input, and nothing goes wrong.
    pub const NOTHING;

    "older" older: bool = false, "the protocol before KIP-890",
        settings(&["transaction.version"]), on_off(&["0", "1"], &["2"]);
    "inputs" inputs: u32 = 1, "input records, each processed in its own transaction: 1 to 3";
    "overlaps" overlaps: u32 = 0, "processes that start while another one is running", fault("zombies");
    "crashes" crashes: u32 = 0, "processes that stop without notice", fault("crashes");
    "aborts" aborts: u32 = 0, "transactions that their producer aborts", fault("aborts");
    "timeouts" timeouts: u32 = 0, "transactions that the coordinator aborts because they take too long",
        fault("timeouts");
    "failovers" failovers: u32 = 0, "times that the coordinator moves to another broker",
        fault("coordinator failovers");
    "late" late: u32 = 0, "messages that arrive after their sender has stopped waiting", fault("late messages");
    "expiries" expiries: u32 = 0, "times that a partition forgets the producer", fault("forgotten producers");
    "reads" reads: bool = false, "a consumer with read_committed reads the output";
    "bumps" bumps: u32 = 0, "times that a producer gives up its transaction and asks for a new epoch (KIP-360)",
        fault("epoch bumps");
    "max-epoch" max_epoch: u32 = 0, "the largest epoch of a producer id: 2 or 3, or 0 if epochs never run out",
        fault("exhausted epochs");
    "deposed" deposed: u32 = 0,
        "how many of the first failovers may interrupt an append, or leave the old coordinator running",
        fault("deposed coordinators"), needs("failovers");
    "offset-commits" offset_commits: u32 = 0,
        "offset commits in a transaction, whose late copies are appended too: 1 or 2, or 0 if copies are dropped",
        fault("copies of offset commits"), needs("late");
}

impl Bound {
    /// The full protocol with these limits.
    pub fn config(&self) -> Config {
        Config {
            older: self.older,
            inputs: self.inputs,
            epochs: self.epochs(),
            offset_commits: self.offset_commits,
            rules: Rules::ALL,
        }
    }

    fn epochs(&self) -> Epochs {
        Epochs { max: self.max_epoch as u8, bumps: self.bumps > 0 }
    }

    /// Checks that every state within the bound fits its packed form.
    pub fn check(&self) -> Result<(), String> {
        if self.inputs == 0 || self.inputs as usize > INPUTS {
            Err(format!("inputs: 1 to {INPUTS}"))
        } else if self.late as usize > LATE {
            Err(format!("late: at most {LATE}"))
        } else if self.failovers > 14 || self.expiries > 14 {
            Err("failovers, expiries: at most 14".to_owned())
        } else if self.transaction_epochs() > 14 {
            Err(format!(
                "1 + inputs + aborts + 2 (overlaps + crashes + timeouts + late) may reach {} epochs, more than the 14 \
                 that fit",
                self.transaction_epochs()
            ))
        } else if !matches!(self.max_epoch, 0 | 2 | 3) {
            Err("max-epoch: 0, 2 or 3".to_owned())
        } else if self.offset_commits > 2 {
            Err("offset-commits: at most 2".to_owned())
        } else if self.most_epochs() > 14 {
            Err(format!(
                "with bumps, deposed and max-epoch, the bound may reach {} epochs, more than the 14 that fit",
                self.most_epochs()
            ))
        } else {
            Ok(())
        }
    }

    /// Each new process and each end of a transaction raise the epoch.
    fn transaction_epochs(&self) -> u32 {
        1 + self.inputs + self.aborts + 2 * (self.overlaps + self.crashes + self.timeouts + self.late)
    }

    /// The largest epoch within the bound. This is only an estimate: if a search reaches an epoch that does not fit,
    /// txn.epoch-forward fails, so no state is left out silently.
    fn most_epochs(&self) -> u32 {
        // An InitProducerId that a failover interrupts can take effect, and is sent again.
        let interrupted = self.deposed.min(self.failovers);
        let raised = self.transaction_epochs() + 2 * self.bumps + interrupted;
        // Each producer id that runs out also uses up its largest epoch.
        let exhausted_ids = (raised - 1).checked_div(self.max_epoch).unwrap_or(0);
        raised + exhausted_ids
    }

    /// The properties that are meaningful within this bound: every `always`, and each `sometimes` that can be expected.
    pub fn properties(&self) -> Vec<Invariant> {
        let applies = |i: &Invariant| match i {
            Invariant::TxnNoDirtyRead => self.reads,
            Invariant::TxnNoFalseFencing => self.epochs().bump_or_run_out(),
            _ if i.kind() == Kind::Always => true,
            Invariant::TxnZombieExists => self.overlaps > 0,
            Invariant::TxnLateTears => self.older && self.late > 0 && self.aborts > 0,
            _ => false,
        };
        let mut all = Vec::from_iter(Invariant::ALL.iter().copied().filter(|i| i.model() == super::NAME && applies(i)));
        // Reports and recorded runs list this one last.
        all.sort_by_key(|i| *i == Invariant::TxnNoFalseFencing);
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bound::Value;

    #[test]
    fn every_key_can_be_set_and_read_and_invalid_bounds_are_rejected() {
        let mut bound = NOTHING;
        for key in Bound::KEYS {
            let value = if matches!(NOTHING.values()[key], Value::Switch(_)) { "true" } else { "2" };
            bound.set(key, value).unwrap();
            assert_ne!(bound.values()[key], NOTHING.values()[key], "{key}");
        }
        assert_eq!(NOTHING.check(), Ok(()));
        for wrong in [
            Bound { inputs: 0, ..NOTHING },
            Bound { inputs: 4, ..NOTHING },
            Bound { late: 3, ..NOTHING },
            Bound { failovers: 15, ..NOTHING },
            Bound { crashes: 7, ..NOTHING },
        ] {
            assert!(wrong.check().is_err(), "{wrong:?}");
        }
        for (bumps, max_epoch, fits) in [(0, 1, false), (0, 4, false), (4, 2, true), (5, 2, false), (7, 0, false)] {
            assert_eq!(Bound { bumps, max_epoch, ..NOTHING }.check().is_ok(), fits, "{bumps} {max_epoch}");
        }
    }
}
