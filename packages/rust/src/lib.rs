//! A Kafka broker for your tests, which fails when you tell it to.
//!
//! [`Broker::start`] runs it in a child process, which ends with the value or with this process. All calls block: in
//! async code, move [`Broker::wait`] to a thread if the client under test needs the runtime meanwhile.

mod answers;
mod broker;
mod child;
mod requests;

pub use answers::{Error, Finding, Injected, Loss, Verdict};
pub use broker::{Broker, Builder};
pub use requests::{Fault, Topic, Until};
