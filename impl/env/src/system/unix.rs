//! Files and limits on Linux and macOS.

pub(crate) use std::fs::{File, rename};
use std::io;
use std::os::fd::AsRawFd as _;
pub(crate) use std::os::unix::fs::FileExt;
use std::path::Path;

use rustix::fs::FlockOperation;
pub(crate) use rustix::io::Errno;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

use crate::fs::{OpenOptions, TryLockError, Volume};

/// A file that can always be opened.
pub(crate) const NULL_DEVICE: &str = "/dev/null";
/// Whether a bound socket can reserve a port: connections are refused, and a second socket can still listen there.
/// Only Linux allows that.
pub(crate) const SHARES_BOUND_PORTS: bool = cfg!(target_os = "linux");

/// Sets SO_REUSEPORT. If two sockets have it, one can bind the port on which the other listens.
pub(crate) fn set_reuse_port(socket: impl std::os::fd::AsFd, reuse: bool) -> io::Result<()> {
    Ok(rustix::net::sockopt::set_socket_reuseport(socket, reuse)?)
}
/// Whether a listener needs `SO_REUSEADDR` to bind a port that still has connections in TIME_WAIT.
pub(crate) const NEEDS_REUSEADDR: bool = true;

pub(crate) fn open(path: &Path, how: &OpenOptions) -> io::Result<File> {
    how.for_std().open(path)
}

/// Takes both kinds of lock, which do not see each other on Linux. That of `flock` belongs to the handle, so it excludes
/// other nodes of this process too. Java takes that of `fcntl`.
pub(crate) fn try_lock(file: &File) -> Result<(), TryLockError> {
    let lock_as_java = || match rustix::fs::fcntl_lock(file, FlockOperation::NonBlockingLockExclusive) {
        // A handle that cannot write gets only the first kind.
        Ok(()) | Err(Errno::BADF) => Ok(()),
        Err(Errno::AGAIN | Errno::ACCESS) => Err(TryLockError::WouldBlock),
        Err(error) => Err(TryLockError::Error(error.into())),
    };
    file.try_lock()?;
    lock_as_java().or_else(|_| {
        // On NFS and on macOS the two kinds do see each other, so the first lock may be what blocks the second.
        file.unlock().map_err(TryLockError::Error)?;
        lock_as_java()
    })
}

/// Reads from a position on into the spare capacity of `bytes`, as much as one system call returns.
pub(crate) fn read_into_spare(file: &File, bytes: &mut Vec<u8>, from: u64) -> io::Result<()> {
    rustix::io::retry_on_intr(|| rustix::io::pread(file, rustix::buffer::spare_capacity(bytes), from))?;
    Ok(())
}

pub(crate) fn volume(path: &Path) -> io::Result<Volume> {
    let volume = rustix::fs::statvfs(path)?;
    let bytes = |blocks: u64| blocks.saturating_mul(volume.f_frsize);
    Ok(Volume { total: bytes(volume.f_blocks), available: bytes(volume.f_bavail) })
}

pub(crate) fn is_out_of_descriptors(error: &io::Error) -> bool {
    matches!(Errno::from_io_error(error), Some(Errno::MFILE | Errno::NFILE))
}

/// The number of a descriptor. The system hands out the lowest free one.
pub(crate) fn descriptor_number(file: &File) -> Option<u64> {
    Some(file.as_raw_fd().unsigned_abs().into())
}

pub(crate) fn descriptor_limit() -> Option<u64> {
    getrlimit(Resource::Nofile).current
}

pub(crate) fn raise_descriptor_limit() -> io::Result<()> {
    let limit = getrlimit(Resource::Nofile);
    raise(limit, |current| setrlimit(Resource::Nofile, Rlimit { current, ..limit })).map_err(io::Error::from)
}

/// Sets the highest limit that the system accepts. The hard limit of macOS is "unlimited", but it may refuse more than
/// `kern.maxfilesperproc`, or more than 10,240 (`OPEN_MAX`).
fn raise(limit: Rlimit, mut set: impl FnMut(Option<u64>) -> Result<(), Errno>) -> Result<(), Errno> {
    let [current, maximum] = [limit.current, limit.maximum].map(|limit| limit.unwrap_or(u64::MAX));
    let lower = [1 << 20, 1 << 17, 1 << 15, 10_240].into_iter().filter(|lower| (current..maximum).contains(lower));
    lower.fold(set(limit.maximum), |outcome, lower| outcome.or_else(|_| set(Some(lower))))
}

/// `RLIMIT_AS` or `RLIMIT_DATA`, whichever is less.
pub(crate) fn address_space_limit() -> Option<u64> {
    [Resource::As, Resource::Data].into_iter().filter_map(|resource| getrlimit(resource).current).min()
}

pub(crate) fn user_id() -> Option<u32> {
    Some(rustix::process::geteuid().as_raw())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refused_limit_of_descriptors_is_lowered_but_never_below_the_current_one() {
        let raised = |current, accepted| {
            let mut now = current;
            let outcome = raise(Rlimit { current: Some(current), maximum: None }, |wanted| {
                wanted.filter(|wanted| *wanted <= accepted).map(|wanted| now = wanted).ok_or(Errno::INVAL)
            });
            (outcome.is_ok(), now)
        };
        assert_eq!(raised(256, 10_240), (true, 10_240));
        assert_eq!(raised(256, 61_440), (true, 32_768));
        assert_eq!(raised(50_000, 61_440), (false, 50_000));
    }
}
