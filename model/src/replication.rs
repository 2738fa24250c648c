//! The replication of one partition: state, actions, steps, properties, and the bounds to explore.

pub mod action;
pub mod bounds;
mod copy;
mod describe;
#[doc(hidden)]
pub mod guards;
#[doc(hidden)]
pub mod kafka;
pub mod log;
mod model;
pub mod mutants;
mod normal;
mod pack;
pub mod producers;
pub mod properties;
mod reduced;
pub mod scopes;
pub mod state;
pub mod step;
mod symmetry;

pub use action::{Acks, Action, Budget, Config, Noted, Refusal, Rules};
pub use bounds::Bound;
pub use describe::{describe, error_name};
pub use log::{Epoch, EpochRuns, Log, Offset, PackedLog, Record};
pub(crate) use model::healing_rank;
pub use model::{NAME, Packed, Replication};
pub use producers::{Batch, Sent, Verdict};
pub use properties::{holds, promised, violations};
pub use state::{
    Alter, AlterStatus, Answer, Broker, BrokerId, BrokerSet, Consumer, Flight, MAX_BROKERS, MetaEntry, Metadata, Phase,
    Remote, Start, State, Used,
};
#[doc(hidden)]
pub use step::switch_elr;
pub use step::{
    Departure, advance, alter_decision, altered, decision, departed, electable, fetch_verdict, fetched_outcome,
    high_watermark_limit, keeps_leader, parked_answer, reassigned, step,
};
