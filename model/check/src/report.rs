//! How commands show their results: on the terminal, as a page with sequence diagrams, and for other tools.

pub mod counterexample;
pub mod diagram;
mod files;
pub mod itf;
pub mod page;
mod terminal;
mod words;

pub use files::{check_writable, save};
pub use terminal::{announce, exit_code, print, progress_bar};
pub use words::{counted, listed, thousands};
