//! Runs the real broker in simulated time: whole clusters that go through bad days, each generated from a seed.

mod activity;
mod audit;
mod batch;
mod budget;
mod cluster;
mod day;
mod diagram;
mod drill;
mod expect;
mod faults;
mod inspect;
mod mutants;
mod promises;
mod quorum;
mod restarts;
mod run;
mod scenario;
mod scripts;
mod shrink;
mod trace;
mod weather;

pub use activity::Activity;
pub use audit::audit;
pub use batch::{
    ENOUGH, ENOUGH_WITH_TRANSACTIONS, SITUATIONS, missing, missing_in_quorum, missing_in_shares,
    missing_in_transactions, run_all, run_days, run_scenarios,
};
#[doc(hidden)]
pub use bellwether_env::memory::resident;
#[doc(hidden)]
pub use budget::{Running, running};
pub use day::{Act, Day, Size, What};
pub use diagram::diagram;
pub use drill::{DRILLS, drill};
pub use mutants::UNNOTICED;
pub use promises::promises;
pub use quorum::{Quorum, QuorumAct};
pub use run::{Outcome, replay, run, run_scenario, verify};
pub use scenario::Scenario;
pub use scripts::{play_script, scripts};
pub use shrink::{shrink, shrink_freely, shrink_scenario};
pub use weather::USUAL_MS;
