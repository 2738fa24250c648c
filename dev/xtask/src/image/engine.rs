//! `cargo xtask image --engine`: unpacks Debian's Docker engine, and runs the tests of packages/image/tests/engine.

use std::path::Path;
use std::process::Command;

use super::debian;
use crate::dist::{at, output};

/// The engine, and those of its libraries that a small system lacks. Its name server needs iptables in each container.
const PACKAGES: &str = "docker.io containerd runc iptables libdevmapper1.02.1 libip4tc2 libip6tc2 libmnl0 \
    libnetfilter-conntrack3 libnfnetlink0 libnftnl11 libxtables12";

/// False means that a test failed, and an error that the tests could not run.
pub(super) fn test(root: &Path, archive: &Path) -> Result<bool, String> {
    let folder = root.join("target/image/engine");
    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?;
    let packages: Vec<_> = PACKAGES.split(' ').collect();
    debian::unpack(&folder, String::from_utf8_lossy(&architecture).trim(), &packages)?;
    let script = root.join("packages/image/tests/engine/run");
    let status = Command::new(&script).arg(archive).arg(folder).status();
    match status.map_err(at(&script))?.code() {
        Some(0) => Ok(true),
        Some(1) => Ok(false),
        _ => Err("the image was not tested under an engine".into()),
    }
}
