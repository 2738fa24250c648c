//! Shows that a long run is alive.

use std::io::IsTerminal as _;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use indicatif::ProgressBar;

use crate::report::counted;

pub(super) struct Progress<'a> {
    bar: &'a ProgressBar,
    start: Instant,
    is_terminal: bool,
    /// The minute of the last line on standard error.
    reported: AtomicU64,
}

impl<'a> Progress<'a> {
    pub(super) fn new(bar: &'a ProgressBar) -> Self {
        let is_terminal = std::io::stderr().is_terminal();
        Progress { bar, start: Instant::now(), is_terminal, reported: AtomicU64::new(0) }
    }

    /// Updates the spinner. Without a terminal, prints a line each minute.
    pub(super) fn show(&self, message: String) {
        let minutes = self.start.elapsed().as_secs() / 60;
        if !self.is_terminal && self.reported.fetch_max(minutes, Ordering::Relaxed) < minutes {
            eprintln!("after {}: {message}", counted(minutes, "minute"));
        }
        self.bar.set_message(message);
        self.bar.tick();
    }
}
