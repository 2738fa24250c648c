//! A spare file descriptor. When the process has run out of descriptors, short operations borrow the spare: an index
//! lookup, a checkpoint, an fsync. Otherwise a healthy log would have to go offline. Files in memory need no
//! descriptors.

use std::cell::Cell;
use std::fs::File;
use std::io;

use parking_lot::RwLock;

use crate::sim;
use crate::system::{self, Errno, NULL_DEVICE};

/// How many descriptors logs leave free for connections, but at most an eighth of the limit.
const FOR_CONNECTIONS: u64 = 64;

/// Locked for writing while the spare is lent, and for reading while any other descriptor is opened. Without the lock,
/// another thread could take the descriptor that was just freed for the borrower.
static SPARE: RwLock<Option<File>> = RwLock::new(None);

thread_local! {
    static BORROWS: Cell<bool> = const { Cell::new(false) };
}

/// Reserves the descriptor, unless that is already done.
pub fn keep() {
    if sim::disk().is_none() {
        reserve();
    }
}

pub(crate) fn reserve() {
    if SPARE.read().is_none() {
        let spare = &mut *SPARE.write();
        *spare = spare.take().or_else(placeholder);
    }
}

/// Runs `what`. If it fails for lack of descriptors, runs it again with the spare one. `what` must have at most one
/// file open at a time, must close it, and must be safe to repeat.
pub fn with_spare_fd<T>(what: impl Fn() -> io::Result<T>) -> io::Result<T> {
    match what() {
        Err(error) if is_exhausted(&error) => {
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

/// Whether the process or the system has no descriptor left.
pub fn is_exhausted(error: &io::Error) -> bool {
    system::is_out_of_descriptors(error)
}

/// How many descriptors this process may have, if there is a limit.
pub fn limit() -> Option<u64> {
    system::descriptor_limit()
}

/// Raises [`limit`] as far as the system allows.
pub fn raise_limit() -> io::Result<()> {
    system::raise_descriptor_limit()
}

/// Fails with EMFILE if only the last few descriptors are left. Logs leave those to connections, because without a
/// connection no client could delete a topic to free some.
pub fn check_room() -> io::Result<()> {
    if sim::disk().is_some() {
        return Ok(());
    }
    let Some(limit) = limit() else { return Ok(()) };
    match opening(|| File::open(NULL_DEVICE)) {
        Ok(file) if system::descriptor_number(&file) >= Some(limit - (limit / 8).min(FOR_CONNECTIONS)) => {
            Err(Errno::MFILE.into())
        }
        Err(error) if is_exhausted(&error) => Err(error),
        _ => Ok(()),
    }
}

/// Runs an operation that opens a descriptor, while no other thread borrows the spare.
pub(crate) fn opening<T>(open: impl FnOnce() -> T) -> T {
    let _not_lent = (!BORROWS.get()).then(|| SPARE.read());
    open()
}

fn placeholder() -> Option<File> {
    File::open(NULL_DEVICE).ok()
}
