//! The tests that link the models, the oracle and the core. The binary does not link this crate.
//!
//! - [`model_based`]: paths of a model, which the oracle must accept as traces, and which the core must follow.
//! - [`scenarios`]: scripted runs of the core, whose traces the oracle must accept, or reject for a given rule.
//! - [`mutate`]: small changes to a valid trace, which the oracle must reject.
//!
//! The end-to-end tests also use [`disk`], which checks a partition's files, and [`venv`], which installs Python clients.

pub mod disk;
pub mod model_based;
pub mod mutate;
pub mod scenarios;
pub mod venv;

/// Makes the program in `docs/library.md` a doctest.
#[cfg(doctest)]
#[doc = include_str!("../../../docs/library.md")]
struct Manual;
