//! The sweep: runs a passing test again with each fault that Kafka could cause at each of its requests.
//!
//! The [`Planner`] decides which [`Schedule`] comes next, and does no IO. A [`Run`] carries one out on a cluster. Whoever
//! runs the test only loops over the two: the command line directly, and a package through the control address.

mod cause;
mod fault;
mod leaders;
mod planner;
mod report;
mod run;
mod schedule;
mod session;

pub use cause::Cause;
pub use planner::{Expectation, Next, Options, Planner, Trial};
pub use report::{Failure, Report, ScheduleResult, Tried};
pub use run::{Crash, Observed, Run};
pub use schedule::Schedule;
pub(crate) use session::Session;
