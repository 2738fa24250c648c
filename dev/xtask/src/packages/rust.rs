//! The crate bellwether-testing.

use std::path::Path;
use std::process::Command;

use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package = Package {
    name: "rust",
    file: |platform| format!("bellwether-testing-{VERSION}-{}.crate", platform.name()),
    build,
    test,
};

const FOLDER: &str = concat!("bellwether-testing-", env!("CARGO_PKG_VERSION"));

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    cargo(job, "package --no-verify --allow-dirty --exclude-lockfile").current_dir(&job.sources).run()?;
    job.unpack(format!("target/package/{FOLDER}.crate"))?;
    job.pack(FOLDER, Some(binary), file)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    stage(job)?;
    match source {
        Source::File(archive) => {
            job.unpack(archive)?;
            cargo(job, &format!("add --path ../{FOLDER}")).run()?;
        }
        Source::Git(url) => cargo(job, "add bellwether-testing --git").arg(url).run()?,
    }
    copy(&job.root.join("packages/python/tests/client.py"), &job.project.join("client.py"))?;
    super::python::installer(job, &job.root.join("tests/clients/confluent/requirements.txt"))?.run()?;
    cargo(job, "build").run()?;
    job.as_user(cargo(job, "test --offline"), binary, source).run()?;
    let parent = job.as_user(job.command(job.project.join("target/debug/user"), ""), binary, source);
    Ok(Installed { parent, cost: None })
}

/// With the workspace's lock file, the dependencies are those that are already downloaded.
fn stage(job: &Job) -> Result<(), String> {
    job.stage("tests/user")?;
    ["Cargo.lock", "rustfmt.toml"].iter().try_for_each(|name| copy(&job.root.join(name), &job.project.join(name)))
}

fn cargo(job: &Job, arguments: &str) -> Command {
    let mut cargo = job.command("cargo", arguments);
    cargo.env("CARGO_TARGET_DIR", job.project.join("target"));
    cargo
}
