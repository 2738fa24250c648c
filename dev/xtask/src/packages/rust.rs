//! The crate bellwether-testing.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::archive::{Entry, tar_gz};
use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package = Package {
    name: "rust",
    file: |binary| format!("bellwether-testing-{VERSION}-{}.crate", binary.platform.name),
    build,
    test,
};

pub(crate) const FOLDER: &str = concat!("bellwether-testing-", env!("CARGO_PKG_VERSION"));

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    let mut entries = Entry::read(&sources(job)?, FOLDER)?;
    entries.push(binary.entry(&format!("{FOLDER}/bin")));
    tar_gz(file, &entries)
}

/// Returns a folder with the crate and its licence. Its manifest does not depend on the workspace.
pub(crate) fn sources(job: &Job) -> Result<PathBuf, String> {
    job.unpack(package(job, &job.sources, "--no-verify")?)?;
    job.add_licence(&job.folder.join(FOLDER))?;
    Ok(job.folder.join(FOLDER))
}

/// Runs `cargo package` in a folder, and returns the file that it writes.
pub(crate) fn package(job: &Job, folder: &Path, options: &str) -> Result<PathBuf, String> {
    cargo(job, &format!("package --allow-dirty --exclude-lockfile {options}")).current_dir(folder).run()?;
    Ok(job.project.join(format!("target/package/{FOLDER}.crate")))
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    stage_user(job)?;
    match source {
        Source::File(archive) => {
            job.unpack(archive)?;
            cargo(job, &format!("add --path ../{FOLDER}")).run()?;
        }
        Source::Git(url) => cargo(job, "add bellwether-testing --git").arg(url).run()?,
    }
    cargo(job, "build").run()?;
    job.as_user(cargo(job, "test --offline"), binary, source).run()?;
    let parent = job.as_user(job.command(job.project.join("target/debug/user"), ""), binary, source);
    Ok(Installed { parent, cost: None })
}

/// Makes the project a user's, with the tests and their Kafka client.
pub(crate) fn stage_user(job: &Job) -> Result<(), String> {
    job.stage("tests/user")?;
    copy(&job.root.join("packages/python/tests/client.py"), &job.project.join("client.py"))?;
    super::python::installer(job, &job.root.join("tests/clients/confluent/requirements.txt"))?.run()?;
    // With the workspace's lock file, the dependencies are those that are already downloaded.
    ["Cargo.lock", ".rustfmt.toml"].iter().try_for_each(|name| copy(&job.root.join(name), &job.project.join(name)))
}

pub(crate) fn cargo(job: &Job, arguments: &str) -> Command {
    let mut cargo = job.command("cargo", arguments);
    cargo.env("CARGO_TARGET_DIR", job.project.join("target"));
    cargo
}
