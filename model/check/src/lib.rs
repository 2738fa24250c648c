//! `bellwether check`: explores the models, or their mutants, and prints which properties hold.
//!
//! This part of the command line is a crate, so that the program `bellwether-check` builds without the broker. The other
//! commands use its [`options`] and its [`report`] too. Nothing here is an interface for other programs: they use
//! `bellwether_model::check`.

mod command;
pub mod examples;
pub mod options;
pub mod report;

pub use command::{Args, run};
pub use options::{As, BoundArgs, Format, Scope, bytes};
pub use report::progress_bar;

/// What `--version` prints after the program's name.
pub const VERSION: &str = match cfg!(debug_assertions) {
    true => concat!(env!("CARGO_PKG_VERSION"), " (unoptimised build: do not measure it)"),
    false => env!("CARGO_PKG_VERSION"),
};
