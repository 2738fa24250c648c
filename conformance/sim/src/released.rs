//! The released names of items that are renamed. New code uses the new names.

#[doc(hidden)]
#[deprecated = "renamed to `run_simulations`"]
pub use crate::batch::run_simulations as run_days;
#[doc(hidden)]
#[deprecated = "renamed to `differential_test`"]
pub use crate::differential::differential_test as audit;
#[doc(hidden)]
#[deprecated = "renamed to `guarantees`"]
pub use crate::guarantees::guarantees as promises;
#[doc(hidden)]
#[deprecated = "renamed to `QuorumFault`"]
pub use crate::quorum::QuorumFault as QuorumAct;
#[doc(hidden)]
#[deprecated = "renamed to `RunResult`"]
pub use crate::run::RunResult as Outcome;
#[doc(hidden)]
#[deprecated = "renamed to `Fault`"]
pub use crate::simulation::Fault as What;
#[doc(hidden)]
#[deprecated = "renamed to `ScheduledFault`"]
pub use crate::simulation::ScheduledFault as Act;
#[doc(hidden)]
#[deprecated = "renamed to `Simulation`"]
pub use crate::simulation::Simulation as Day;
#[doc(hidden)]
#[deprecated = "renamed to `TIMED_SCENARIOS`"]
pub use crate::timed::TIMED_SCENARIOS as DRILLS;
#[doc(hidden)]
#[deprecated = "renamed to `timed_scenario`"]
pub use crate::timed::timed_scenario as drill;
