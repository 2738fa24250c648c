//! A spare file descriptor. When the process has no other left, short operations use this one: an index lookup, a
//! checkpoint, an fsync. Otherwise a healthy log would have to be taken offline. Files in memory need no descriptors.

use std::cell::Cell;
use std::fs::File;
use std::io;

use parking_lot::RwLock;
use rustix::io::Errno;

use crate::sim;

/// Locked for writing while the spare is lent, and for reading while any other descriptor is opened, because the system
/// gives a free one to whichever thread asks first.
static SPARE: RwLock<Option<File>> = RwLock::new(None);

thread_local! {
    static BORROWS: Cell<bool> = const { Cell::new(false) };
}

/// Reserves the descriptor, unless that is already done.
pub fn keep() {
    if sim::disk().is_none() && SPARE.read().is_none() {
        let spare = &mut *SPARE.write();
        *spare = spare.take().or_else(placeholder);
    }
}

/// Runs `what`, and once more with the spare descriptor if there was no other. `what` must have at most one file open
/// at a time, close it, and be safe to repeat.
pub fn with_spare_fd<T>(what: impl Fn() -> io::Result<T>) -> io::Result<T> {
    match what() {
        Err(error) if matches!(Errno::from_io_error(&error), Some(Errno::MFILE | Errno::NFILE)) => {
            let spare = &mut *SPARE.write();
            *spare = None;
            BORROWS.set(true);
            let done = what();
            BORROWS.set(false);
            *spare = placeholder();
            done
        }
        done => done,
    }
}

/// Runs an operation that opens a descriptor, while no other thread borrows the spare.
pub(crate) fn opening<T>(open: impl FnOnce() -> T) -> T {
    let _not_lent = (!BORROWS.get()).then(|| SPARE.read());
    open()
}

fn placeholder() -> Option<File> {
    File::open("/dev/null").ok()
}
