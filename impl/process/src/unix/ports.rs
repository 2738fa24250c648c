//! Finds the local TCP ports of a process group, to tell which group a connection comes from.

use std::collections::HashSet;
use std::process::Command;
use std::{fs, io};

/// On Linux, a descriptor names the inode of its socket, and a table gives each inode's address (proc(5)).
pub(super) fn in_proc(group: u32) -> io::Result<Vec<u16>> {
    let mut inodes = HashSet::new();
    for process in fs::read_dir("/proc")?.flatten().map(|entry| entry.path()) {
        // After the program's name come the state, the parent and the group.
        let stat = fs::read_to_string(process.join("stat")).unwrap_or_default();
        if stat.rsplit(')').next().and_then(|rest| rest.split_whitespace().nth(2)?.parse().ok()) != Some(group) {
            continue;
        }
        let descriptors = fs::read_dir(process.join("fd")).into_iter().flatten().flatten();
        inodes.extend(descriptors.filter_map(|descriptor| {
            let target = fs::read_link(descriptor.path()).ok()?;
            Some(target.to_str()?.strip_prefix("socket:[")?.strip_suffix(']')?.to_owned())
        }));
    }
    // The tables are slow to read, since they list the sockets of all processes.
    if inodes.is_empty() {
        return Ok(Vec::new());
    }
    // The second table is missing without IPv6.
    let tables = fs::read_to_string("/proc/net/tcp")? + &fs::read_to_string("/proc/net/tcp6").unwrap_or_default();
    let port = |line: &str| {
        let mut columns = line.split_whitespace();
        let (local, inode) = (columns.nth(1)?, columns.nth(7)?);
        u16::from_str_radix(local.rsplit(':').next()?, 16).ok().filter(|_| inodes.contains(inode))
    };
    Ok(tables.lines().filter_map(port).collect())
}

/// `lsof` prints each connection as a line such as `n127.0.0.1:50000->127.0.0.1:9092`.
pub(super) fn by_lsof(group: u32) -> io::Result<Vec<u16>> {
    let output = Command::new("lsof").args(["-nP", "-Fn", "-a", "-iTCP", "-g", &group.to_string()]).output()?;
    let port = |line: &str| line.strip_prefix('n')?.split("->").next()?.rsplit(':').next()?.parse().ok();
    Ok(String::from_utf8_lossy(&output.stdout).lines().filter_map(port).collect())
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, TcpStream};
    use std::os::fd::OwnedFd;

    use crate::{Group, shell};

    #[test]
    fn a_group_has_the_ports_of_its_own_connections() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let [given, _kept] = [(); 2].map(|()| TcpStream::connect(listener.local_addr().unwrap()).unwrap());
        let (port, mut command) = (given.local_addr().unwrap().port(), shell("sleep 600"));
        command.stdout(OwnedFd::from(given));
        assert_eq!(Group::start(command).unwrap().ports().unwrap(), [port]);
    }
}
