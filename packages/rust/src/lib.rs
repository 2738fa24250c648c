//! A Kafka broker for your tests, which fails when you tell it to.
//!
//! [`Broker::start`] runs it in a child process, which ends with the value or with this process. Calls block, except
//! [`Broker::wait_async`], which works with any runtime.

mod answers;
mod broker;
mod child;
mod records;
mod requests;
mod security;
mod sweep;

pub use answers::{Acl, Error, Finding, Injected, Loss, Mishap, Verdict};
pub use broker::{Broker, Builder};
pub use records::{NewRecord, Record};
pub use requests::{Fault, Topic, Until};
pub use sweep::Sweep;
