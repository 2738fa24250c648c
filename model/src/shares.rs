//! One partition of a share group (KIP-932): its members, its leaders, and the share coordinator that stores their state.

mod action;
pub(crate) mod bounds;
pub(crate) mod describe;
pub mod guards;
mod model;
pub mod mutants;
mod pack;
pub(crate) mod properties;
pub(crate) mod scopes;
pub mod state;
mod step;
#[cfg(test)]
mod tests;

pub use action::{Acknowledgement, Action};
pub use bounds::Bound;
pub(crate) use model::NAME;
pub use model::Shares;
