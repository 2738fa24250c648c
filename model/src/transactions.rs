//! Transactions of one transactional id: its coordinator, the producers that use it, and the partitions they write to.

pub mod action;
pub mod bounds;
pub mod describe;
#[doc(hidden)]
pub mod facts;
#[doc(hidden)]
pub mod guards;
mod model;
pub mod mutants;
mod pack;
pub(crate) mod pipeline;
pub mod properties;
pub mod scopes;
pub mod state;
pub mod step;

pub use action::{Action, Call, Config};
pub use bounds::Bound;
pub use model::{NAME, Transactions};
pub use state::{
    ATTEMPTS, Attempt, Fate, Guard, INPUTS, LATE, Late, Letter, OFFSETS, OUTPUT, PARTITIONS, PRODUCERS, Partition,
    Phase, Producer, Reader, Set, Stage, State, Told, Txn, Used,
};
pub use step::step;
