//! Lets a test end the process between two file operations.

use std::io;

/// The process may end here.
#[cfg(not(test))]
pub(crate) fn point() -> io::Result<()> {
    Ok(())
}

#[cfg(test)]
thread_local! {
    /// How many more crash points succeed. After that, every point fails.
    static LEFT: std::cell::Cell<Option<usize>> = const { std::cell::Cell::new(None) };
    static ENDED: std::cell::Cell<bool> = const { std::cell::Cell::new(false) };
}

#[cfg(test)]
pub(crate) fn point() -> io::Result<()> {
    match LEFT.get() {
        None => Ok(()),
        Some(0) => {
            ENDED.set(true);
            Err(io::Error::other("the process has ended"))
        }
        Some(n) => {
            LEFT.set(Some(n - 1));
            Ok(())
        }
    }
}

/// Ends the process after this many points, or never.
#[cfg(test)]
pub(crate) fn crash_after(points: Option<usize>) {
    LEFT.set(points);
    ENDED.set(false);
}

/// Whether the process has ended.
#[cfg(test)]
pub(crate) fn has_crashed() -> bool {
    ENDED.get()
}
