//! An archive of each binary, and their checksums.

use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::Stdio;

use super::{Part, Rehearsal, Release, digests};
use crate::dist::at;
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
            start(job, &program)?;
        }
    }
    Ok(())
}

/// Starts a broker, waits until it is ready, and stops it.
fn start(job: &Job, program: &Path) -> Result<(), String> {
    let mut command = job.command(program, "broker --embedded");
    let mut broker = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().map_err(at(program))?;
    let lines = broker.stdout.as_mut().into_iter().flat_map(|out| BufReader::new(out).lines());
    let is_ready = lines.map_while(Result::ok).any(|line| line.starts_with("ready "));
    // `wait` closes the broker's input, which stops it.
    match (is_ready, broker.wait().map_err(at(program))?) {
        (true, status) if status.success() => Ok(()),
        (true, status) => Err(format!("the archive's broker did not stop cleanly ({status})")),
        (false, status) => Err(format!("the archive's broker did not become ready ({status})")),
    }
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

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::packages::archive::Entry;
    use crate::packages::job::read;

    #[test]
    fn the_github_action_starts_the_binary_of_an_archive() {
        let folder = tempfile::tempdir().unwrap();
        let step = |program: &str| {
            let script = "#!/bin/sh\necho ready bootstrap=host:1 ms=0 control=host:2\nexec sleep 600\n";
            tar_gz(&folder.path().join("archive"), &[Entry::new(format!("bellwether-1-linux/{program}"), script)])?;
            let mut bash = Command::new("bash");
            bash.arg(crate::root().join("packages/github/start.sh")).current_dir(&folder);
            bash.envs(["INPUT_SHA256", "INPUT_LISTEN", "INPUT_ARGS", "RUNNER_OS"].map(|name| (name, "")));
            bash.envs(["GITHUB_PATH", "GITHUB_ENV", "GITHUB_OUTPUT"].map(|name| (name, name)));
            bash.env("INPUT_BINARY", "archive").env("RUNNER_TEMP", folder.path()).run()
        };
        assert!(step("bellwether.exe").unwrap_err().contains("is it the one for this platform?"));
        step("bellwether").unwrap();
        let outputs = read(&folder.path().join("GITHUB_OUTPUT")).unwrap();
        let pid = outputs.lines().find_map(|line| line.strip_prefix("pid=")).unwrap();
        Command::new("bash").args(["-c", "kill $0", pid]).run().unwrap();
        assert!(outputs.starts_with("bootstrap=host:1\ncontrol=host:2\n"), "{outputs}");
    }
}
