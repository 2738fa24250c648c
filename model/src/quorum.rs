//! The controller quorum: elections, replication of the metadata log, snapshots and changes of voters.

pub mod action;
pub mod bounds;
mod describe;
pub mod guards;
pub mod log;
mod model;
pub mod mutants;
mod pack;
pub mod properties;
mod recovery;
pub mod scopes;
pub mod standing;
pub mod state;
pub mod step;
mod symmetry;

pub use action::{Action, Call, Delivery};
pub use bounds::Bound;
pub use model::{NAME, Quorum};
pub use state::State;
pub use step::step;
