//! Runs whole clusters of the real broker in simulated time, under faults that a seed determines.
//!
//! A simulation has three brokers, their controllers and their clients, all in one thread. The clock, the network, the
//! disks and the order of tasks are simulated, so the same seed always gives the same run. Each run is checked twice:
//! the model must explain its trace, and the clients must see no anomaly.
//!
//! ```
//! use bellwether_broker::Rules;
//! use bellwether_sim::{Simulation, Size, run};
//!
//! // One producer and one reader, through one simulated second of faults.
//! let simulation = Simulation::of(7, Size { lasts_ms: 1_000, full: false });
//! let result = run(&simulation, Rules::all());
//! assert_eq!(result.complaint(), None);
//!
//! // The same seed gives the same trace, byte for byte.
//! assert!(result.text() == run(&simulation, Rules::all()).text());
//! ```
//!
//! | to | use |
//! |---|---|
//! | generate the clients and faults of a seed | [`Simulation::of`] |
//! | run one seed | [`run()`] |
//! | run many seeds on threads | [`conform::run`] |
//! | reduce a failure to the few faults that cause it | [`shrink()`] |
//! | check how fast the cluster reacts to one fault | [`timed_scenario`] |
//! | compare every field of every response with a reference log | [`differential_test`] |
//! | check Kafka's guarantees one by one | [`guarantees()`] |
//! | compare responses with those recorded from Apache Kafka | [`play_script`] |

mod activity;
mod batch;
mod budget;
mod cluster;
pub mod conform;
mod diagram;
mod differential;
mod expect;
mod faults;
mod generate;
mod guarantees;
mod inspect;
mod isolation;
mod mutants;
mod parallel;
mod quorum;
mod restarts;
mod run;
mod scripts;
mod shrink;
mod simulation;
mod situations;
mod timed;
mod trace;
mod workloads;

pub use activity::Activity;
pub use batch::ENOUGH_WITH_TRANSACTIONS;
pub use diagram::diagram;
pub use differential::differential_test;
pub use generate::USUAL_MS;
pub use guarantees::guarantees;
pub use isolation::Isolation;
pub use mutants::UNNOTICED;
pub use quorum::{Quorum, QuorumFault};
pub use run::{RunResult, run, verify};
pub use scripts::{play_script, scripts};
pub use shrink::shrink;
pub use simulation::{Fault, ScheduledFault, Simulation, Size};
pub use timed::{TIMED_SCENARIOS, timed_scenario};
