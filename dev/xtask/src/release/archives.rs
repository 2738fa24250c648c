//! An archive of each binary, and their checksums.

use std::path::{Path, PathBuf};

use super::{Part, Rehearsal, Release, digests};
use crate::packages::archive::{put, tar_gz, zip};
use crate::packages::job::Job;
use crate::packages::platform::Binary;
use crate::packages::{Run as _, VERSION};

pub(super) const PART: Part = Part {
    name: "archives",
    needs: &["python3 --version"],
    pack,
    rehearsal: Some(Rehearsal { tool: |_| Ok(PathBuf::new()), run: rehearse }),
};

/// Checks a list of checksums as `sha256sum --check` does, which macOS and Windows lack, and prints the files' names.
const CHECK: &str = "import hashlib
for line in open('SHA256SUMS', newline=''):
    digest, name = line.rstrip('\\n').split('  ')
    assert hashlib.sha256(open(name, 'rb').read()).hexdigest() == digest, name
    print(name)";

fn pack(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let mut sums = String::new();
    for binary in &release.binaries {
        let (inner, path) = (inner(binary), folder.join(file(binary)));
        let write = if is_zip(binary) { zip } else { tar_gz };
        write(&path, &[job.licence(&inner)?, binary.entry(&inner)])?;
        sums += &format!("{}  {}\n", digests(job, "sha256", &[path])?.concat(), file(binary));
    }
    put(&folder.join("SHA256SUMS"), sums)
}

fn rehearse(job: &Job, release: &Release, folder: &Path, _: &Path) -> Result<(), String> {
    let checked = job.command("python3", "-c").arg(CHECK).current_dir(folder).printed()?;
    if !checked.lines().eq(release.binaries.iter().map(file)) {
        return Err(format!("SHA256SUMS lists only:\n{checked}"));
    }
    for binary in &release.binaries {
        let archive = folder.join(file(binary));
        match is_zip(binary) {
            true => job.command("python3", "-m zipfile -e").arg(archive).arg("..").run()?,
            false => job.unpack(archive)?,
        }
        let program = job.folder.join(inner(binary)).join(binary.platform.program());
        binary.compare(&program)?;
        if binary.platform.is_this_machine() {
            // The broker ends at once, because its input is closed.
            let printed = job.command(program, "broker --embedded").printed()?;
            if !printed.starts_with("ready ") {
                return Err(format!("the archive's broker did not become ready: {printed}"));
            }
        }
    }
    Ok(())
}

fn is_zip(binary: &Binary) -> bool {
    binary.platform.os() == "windows"
}

/// The folder in the archive.
fn inner(binary: &Binary) -> String {
    format!("bellwether-{VERSION}-{}", binary.platform.name)
}

fn file(binary: &Binary) -> String {
    format!("{}.{}", inner(binary), if is_zip(binary) { "zip" } else { "tar.gz" })
}
