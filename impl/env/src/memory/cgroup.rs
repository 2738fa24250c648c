//! The memory limit of this process's control group, in versions 1 and 2.

use std::path::{Path, PathBuf};

/// Reads a text file, if it exists.
type Read<'a> = &'a dyn Fn(&Path) -> Option<String>;

/// The lowest limit of the group and of the groups above it, in bytes. Version 1 has a huge number for "no limit".
pub(super) fn limit(read: Read<'_>) -> Option<u64> {
    let (groups, mounts) = (read("/proc/self/cgroup".as_ref())?, read("/proc/self/mountinfo".as_ref())?);
    let limits = |(top, own): (PathBuf, PathBuf)| {
        let visible = own.ancestors().take_while(|folder| folder.starts_with(&top));
        visible.filter_map(|folder| limit_in(folder, read)).min()
    };
    mounts.lines().filter_map(|mount| folders(mount, &groups)).filter_map(limits).min()
}

/// The mount point and the folder of this process's group, if this line of `mountinfo` is a hierarchy that limits
/// memory.
fn folders(mount: &str, groups: &str) -> Option<(PathBuf, PathBuf)> {
    let has_memory = |list: &str| list.split(',').any(|name| name == "memory");
    let (place, system) = mount.split_once(" - ")?;
    let is_unified = match system.split(' ').collect::<Vec<_>>()[..] {
        ["cgroup2", ..] => true,
        ["cgroup", _, options] if has_memory(options) => false,
        _ => return None,
    };
    let group = groups.lines().find_map(|line| {
        let (controllers, path) = line.split_once(':')?.1.split_once(':')?;
        (if is_unified { controllers.is_empty() } else { has_memory(controllers) }).then_some(Path::new(path))
    })?;
    let mut fields = place.split(' ').skip(3).map(Path::new);
    let (root, top) = (fields.next()?, fields.next()?);
    // A container may have only its own group mounted, at a path that differs from the one in `/proc/self/cgroup`.
    Some((top.to_owned(), top.join(group.strip_prefix(root).unwrap_or(Path::new("")))))
}

fn limit_in(folder: &Path, read: Read<'_>) -> Option<u64> {
    let version_2 = || read(&folder.join("memory.max"));
    // Unlike `memory.limit_in_bytes`, the hierarchical limit includes ancestor groups that are not mounted.
    let inherited = || {
        let statistics = read(&folder.join("memory.stat"))?;
        statistics.lines().find_map(|line| line.strip_prefix("hierarchical_memory_limit ")).map(str::to_owned)
    };
    let version_1 = || read(&folder.join("memory.limit_in_bytes"));
    version_2().or_else(inherited).or_else(version_1)?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const UNIFIED: &str = "30 23 0:26 / /cg rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate";

    fn limit_with(groups: &str, mounts: &str, files: &[(&str, &str)]) -> Option<u64> {
        let own = [("/proc/self/cgroup", groups), ("/proc/self/mountinfo", mounts)];
        limit(&|path| own.iter().chain(files).find(|(name, _)| path == Path::new(name)).map(|(_, t)| t.to_string()))
    }

    #[test]
    fn version_2_has_the_lowest_limit_up_to_the_mount_point() {
        let files = [("/cg/a/b/memory.max", "max\n"), ("/cg/a/memory.max", "300\n"), ("/memory.max", "1\n")];
        assert_eq!(limit_with("0::/a/b\n", UNIFIED, &files), Some(300));
        assert_eq!(limit_with("0::/c\n", UNIFIED, &files), None);
        assert_eq!(limit_with("0::/\n", UNIFIED, &[("/cg/memory.max", "500\n")]), Some(500), "in a container");
    }

    #[test]
    fn version_1_is_found_beside_other_hierarchies() {
        let groups = "5:cpu,cpuacct:/other\n4:memory:/docker/x\n0::/\n";
        let mounts = |root: &str| {
            let cpu = "31 23 0:27 / /cpu rw - cgroup cgroup rw,cpu,cpuacct";
            format!("{UNIFIED}\n{cpu}\n32 23 0:28 {root} /mem ro - cgroup cgroup rw,memory\n")
        };
        let files = [("/mem/docker/x/memory.limit_in_bytes", "700\n"), ("/mem/memory.limit_in_bytes", "900\n")];
        assert_eq!(limit_with(groups, &mounts("/"), &files), Some(700));
        assert_eq!(limit_with(groups, &mounts("/docker/x"), &files), Some(900), "in a container");
        let files = [files[1], ("/mem/memory.stat", "cache 1\nhierarchical_memory_limit 800\n")];
        assert_eq!(limit_with(groups, &mounts("/docker/x"), &files), Some(800), "a group above is not mounted");
    }

    #[test]
    fn a_system_without_control_groups_has_no_limit() {
        assert_eq!(limit(&|_| None), None);
        assert_eq!(limit_with("", "22 1 8:1 / / rw - ext4 /dev/vda rw\nnonsense", &[]), None);
    }
}
