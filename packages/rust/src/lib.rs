//! A Kafka broker for your tests, which fails when you tell it to.
//!
//! [`Broker::start`] runs it in a child process, which ends with the value or with this process. Calls block, except
//! [`Broker::wait_async`], which works with any runtime.
//!
//! This example needs the `bellwether` binary, so it is only compiled:
//!
//! ```no_run
//! use std::time::Duration;
//!
//! use bellwether_testing::{Broker, Fault};
//!
//! let kafka = Broker::builder().nodes(3).topic("orders").verify().start()?;
//! kafka.produce("orders", ["one"])?;
//!
//! // Your application connects to `kafka.address()`. Kill the leader under it.
//! kafka.fault(Fault::kill().topic("orders"))?;
//!
//! // Another replica takes over, and has the record.
//! assert_eq!(kafka.records("orders", 1, Duration::from_secs(30))?.len(), 1);
//! kafka.stop()?;
//! # Ok::<(), bellwether_testing::Error>(())
//! ```

mod broker;
mod child;
mod control;
mod faults;
mod point;
mod records;
mod report;
mod responses;
mod security;
mod sweep;
mod topic;

pub use broker::{Broker, Builder};
pub use faults::{Fault, Until};
pub use point::point;
pub use records::{Decoded, Filter, NewRecord, Record};
pub use report::Explainer;
pub use responses::{Acl, Error, Finding, Injected, Loss, Problem, Verdict};
pub use sweep::Sweep;
pub use topic::Topic;
