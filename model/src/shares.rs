//! One partition of a share group (KIP-932): its members, its leaders, and the share coordinator that stores their state.

mod action;
pub(crate) mod bounds;
pub(crate) mod describe;
mod guards;
mod model;
pub(crate) mod mutants;
mod pack;
pub(crate) mod properties;
pub(crate) mod scopes;
pub(crate) mod state;
mod step;
#[cfg(test)]
mod tests;

pub(crate) use model::{NAME, Shares};
