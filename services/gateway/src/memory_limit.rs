//! Reads the memory limit that a container or a systemd unit gives this process.

use std::fs;
use std::path::{Path, PathBuf};

/// The lowest limit of the process's cgroup and its parents, in bytes.
pub(crate) fn read_memory_limit() -> Option<usize> {
    let memberships = fs::read_to_string("/proc/self/cgroup").ok()?;

    list_limit_files(&memberships)
        .into_iter()
        .filter_map(|path| fs::read_to_string(path).ok()?.trim().parse().ok())
        // Without a limit, version 1 of cgroups states a number near 2^63.
        .filter(|limit| *limit < usize::MAX / 4)
        .min()
}

/// Each line of `memberships` is `ID:CONTROLLERS:PATH`. Version 2 of cgroups names no controllers.
fn list_limit_files(memberships: &str) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for line in memberships.lines() {
        let mut parts = line.splitn(3, ':').skip(1);
        let (root, name) = match parts.next() {
            Some("") => ("/sys/fs/cgroup", "memory.max"),
            Some("memory") => ("/sys/fs/cgroup/memory", "memory.limit_in_bytes"),
            _ => continue,
        };

        let group = Path::new(parts.next().unwrap_or_default().trim_start_matches('/'));
        files.extend(
            group
                .ancestors()
                .map(|group| Path::new(root).join(group).join(name)),
        );
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limits_of_a_unit_its_slice_and_a_container_are_read() {
        let files =
            list_limit_files("5:cpu:/other\n4:memory:/\n0::/system.slice/tongguan.service\n");

        let expected = [
            "memory/memory.limit_in_bytes",
            "system.slice/tongguan.service/memory.max",
            "system.slice/memory.max",
            "memory.max",
        ];
        assert_eq!(
            files,
            expected.map(|name| Path::new("/sys/fs/cgroup").join(name))
        );
    }
}
