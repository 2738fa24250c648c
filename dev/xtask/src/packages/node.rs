//! The npm package.

use std::path::Path;
use std::process::Command;

use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package =
    Package { name: "node", file: |platform| format!("bellwether-{VERSION}-{}.tgz", platform.name()), build, test };

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    compile(job)?;
    let (os, cpu) = (binary.platform.os, binary.platform.npm_cpu());
    // Here the command is the binary itself, so no launcher has to pass signals on.
    npm(job, &format!("pkg set bin.bellwether=bin/bellwether os[0]={os} cpu[0]={cpu}")).run()?;
    npm(job, "pkg delete scripts devDependencies").run()?;
    for name in ["package.json", "dist"] {
        copy(&job.project.join(name), &job.folder.join("package").join(name))?;
    }
    job.pack("package", Some(binary), file)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    for name in ["package.json", "package-lock.json"] {
        copy(&job.root.join("tests/clients/kafkajs").join(name), &job.project.join(name))?;
    }
    match source {
        Source::File(archive) => npm(job, "install --ignore-scripts").arg(archive).run()?,
        Source::Git(url) => {
            let package = job.clone_packages(url)?.join("node");
            npm(job, "ci").current_dir(&package).run()?;
            npm(job, "install").arg(package).run()?;
        }
    }
    let user = |arguments| job.as_user(job.command("node", arguments), binary, source);
    user("--test --test-reporter=spec example.test.mjs broker.test.mjs command.test.mjs sweep.test.mjs").run()?;
    Ok(Installed { parent: user("parent.cjs"), cost: None })
}

fn compile(job: &Job) -> Result<(), String> {
    job.stage(".")?;
    npm(job, "ci --include=dev --ignore-scripts").run()?;
    npm(job, "run prepare").run()
}

fn npm(job: &Job, arguments: &str) -> Command {
    job.command("npm", &format!("--no-audit --no-fund --prefer-offline --loglevel=error {arguments}"))
}
