//! The sweep: runs a passing test again with each fault that Kafka could cause at each of its requests.
//!
//! A *point* is one request, named by its client, API, subject and count, so that it has the same name in every run. A
//! [`Schedule`] puts a fault at one or two points. The first run has no faults, and shows which points there are.
//!
//! The [`Planner`] decides which schedule comes next, and does no IO. A [`Run`] injects one schedule into a cluster.
//! Whoever runs the test only loops over these two: the command line directly, and a package through the control
//! address.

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
