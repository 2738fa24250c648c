//! The calls that differ between operating systems. On Windows they imitate POSIX, but cannot flush a directory, or
//! atomically rename one that has open files.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub(crate) use unix::*;
#[cfg(windows)]
pub(crate) use windows::*;

/// The memory of the machine and of this process.
#[cfg(not(target_os = "linux"))]
pub(crate) mod memory {
    use sysinfo::{MemoryRefreshKind, ProcessRefreshKind, ProcessesToUpdate, System};

    pub(crate) fn of_machine() -> Option<u64> {
        let mut system = System::new();
        system.refresh_memory_specifics(MemoryRefreshKind::nothing().with_ram());
        Some(system.total_memory()).filter(|bytes| *bytes > 0)
    }

    pub(crate) fn resident() -> Option<u64> {
        let (mut system, own) = (System::new(), sysinfo::get_current_pid().ok()?);
        let only_memory = ProcessRefreshKind::nothing().with_memory();
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[own]), false, only_memory);
        system.process(own).map(sysinfo::Process::memory)
    }

    pub(crate) fn free_address_space() -> Option<u64> {
        None
    }
}

/// The memory of the machine and of this process.
#[cfg(target_os = "linux")]
pub(crate) mod memory {
    use rustix::process::{Resource, getrlimit};

    use crate::spare::with_spare_fd;

    pub(crate) fn of_machine() -> Option<u64> {
        bytes_of("MemTotal:", &with_spare_fd(|| std::fs::read_to_string("/proc/meminfo")).ok()?)
    }

    pub(crate) fn resident() -> Option<u64> {
        bytes_of("VmRSS:", &std::fs::read_to_string("/proc/self/status").ok()?)
    }

    /// What is left of `RLIMIT_AS` or of `RLIMIT_DATA`, whichever is less.
    pub(crate) fn free_address_space() -> Option<u64> {
        let status = with_spare_fd(|| std::fs::read_to_string("/proc/self/status")).ok()?;
        let free = |(resource, name)| Some(getrlimit(resource).current?.saturating_sub(bytes_of(name, &status)?));
        [(Resource::As, "VmSize:"), (Resource::Data, "VmData:")].into_iter().filter_map(free).min()
    }

    fn bytes_of(name: &str, text: &str) -> Option<u64> {
        let line = text.lines().find_map(|line| line.strip_prefix(name))?;
        line.trim().strip_suffix(" kB")?.parse::<u64>().ok()?.checked_mul(1024)
    }

    #[test]
    fn the_memory_of_the_machine_is_read_in_bytes() {
        assert_eq!(bytes_of("MemTotal:", "MemTotal:        2048 kB\nMemFree:   1 kB\n"), Some(2 << 20));
        assert_eq!(bytes_of("MemTotal:", "MemFree:   1 kB\n"), None);
    }
}

#[test]
fn the_system_reports_its_memory_and_its_disk() {
    let (resident, machine) = (memory::resident().unwrap(), memory::of_machine().unwrap());
    assert!(1 << 20 < resident && resident < machine, "{resident} of {machine}");
    let volume = volume(&std::env::temp_dir()).unwrap();
    assert!(0 < volume.available && volume.available <= volume.total, "{volume:?}");
}
