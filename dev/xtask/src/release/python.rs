//! A wheel for each platform, in a folder that pip can search.

use std::path::{Path, PathBuf};

use super::{Part, Rehearsal, Release, refuses};
use crate::lint::Tools;
use crate::packages::Run as _;
use crate::packages::archive::names_in;
use crate::packages::job::Job;
use crate::packages::platform::PLATFORMS;
use crate::packages::python::{self, NAME, installer, pip, program, python};

pub(super) const PART: Part = Part {
    name: "python",
    needs: &["python3 --version"],
    pack,
    rehearsal: Some(Rehearsal { tool: checkers, run: rehearse }),
};

/// twine checks the metadata, and wheel the digests in RECORD.
const CHECKERS: &str = "twine==7.0.0 wheel==0.45.1";

/// What pip calls some machines of our users, and the platform whose binary each must get. The last has none.
const MACHINES: [(&str, &str); 8] = [
    ("manylinux_2_17_x86_64", "linux-x86_64"),
    ("musllinux_1_1_x86_64", "linux-x86_64"),
    ("manylinux_2_17_aarch64", "linux-aarch64"),
    ("musllinux_1_1_aarch64", "linux-aarch64"),
    ("macosx_15_0_x86_64", "darwin-x86_64"),
    ("macosx_15_0_arm64", "darwin-aarch64"),
    ("win_amd64", "windows-x86_64"),
    ("manylinux_2_17_s390x", ""),
];

fn pack(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let files = python::compile(job, Some(&release.address.url()))?;
    release.binaries.iter().try_for_each(|binary| python::pack(job, &files, binary, folder))
}

/// Returns the Python that has them.
fn checkers(tools: &Tools) -> Result<PathBuf, String> {
    let folder = tools.install("twine", CHECKERS, |folder| {
        tools.command(folder, if cfg!(windows) { "python" } else { "python3" }, "-m venv .").run()?;
        tools.command(folder, program(folder, "python"), &format!("-m pip install --quiet {CHECKERS}")).run()
    })?;
    Ok(program(&folder, "python"))
}

fn rehearse(job: &Job, release: &Release, folder: &Path, checkers: &Path) -> Result<(), String> {
    let wheels: Vec<_> = names_in(folder)?.iter().map(|name| folder.join(name)).collect();
    job.command(checkers, "-m twine check --strict").args(&wheels).run()?;
    for wheel in &wheels {
        job.command(checkers, "-m wheel unpack --dest ../unpacked").arg(wheel).run()?;
    }

    let install = |options: &str| {
        let mut pip = pip(job, &format!("install {NAME} {options}--no-cache-dir --no-index --find-links"))?;
        pip.arg(folder);
        Ok::<_, String>(pip)
    };
    installer(job, &job.sources.join("tests/requirements.txt"))?.run()?;
    install("")?.run()?;
    crate::packages::copy(&job.sources.join("tests/test_example.py"), &job.project.join("test_example.py"))?;
    job.using(python(job, "-m pytest -q")).run()?;
    job.command(program(&job.folder.join("venv"), "bellwether"), "--version").run()?;

    for (machine, name) in MACHINES {
        let mut pip = install(&format!("--platform {machine} --only-binary :all: --target ../{machine} "))?;
        match PLATFORMS.into_iter().find(|platform| platform.name == name).and_then(|found| release.binary(found)) {
            Some(binary) => {
                pip.run()?;
                binary.compare(&job.folder.join(machine).join("bellwether/bin").join(binary.platform.program()))?;
            }
            None => refuses(&mut pip, "No matching distribution")?,
        }
    }
    Ok(())
}
