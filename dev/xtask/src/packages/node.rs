//! The npm package.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use super::archive::{Entry, tar_gz};
use super::job::{Job, Run as _, copy, read};
use super::platform::Platform;
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package =
    Package { name: "node", file: |binary| format!("bellwether-{VERSION}-{}.tgz", binary.platform.name), build, test };

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    let (mut manifest, mut entries) = compile(job)?;
    // Here the command is the binary itself, so no launcher has to pass signals on.
    manifest["bin"]["bellwether"] = json!(format!("bin/{}", binary.platform.program()));
    restrict(&mut manifest, binary.platform);
    entries.push(binary.entry("package/bin"));
    pack(job, &manifest, entries, file)
}

/// Returns the manifest without what only a build needs, and the compiled files.
pub(crate) fn compile(job: &Job) -> Result<(Value, Vec<Entry>), String> {
    job.stage(".")?;
    npm(job, "ci --include=dev --ignore-scripts").run()?;
    npm(job, "run prepare").run()?;
    let text = read(&job.project.join("package.json"))?;
    let mut manifest: serde_json::Map<_, _> = serde_json::from_str(&text).map_err(|e| format!("package.json: {e}"))?;
    manifest.retain(|key, _| !["scripts", "devDependencies"].contains(&key.as_str()));
    manifest.insert("version".into(), json!(VERSION));
    Ok((manifest.into(), Entry::read(&job.project.join("dist"), "package/dist")?))
}

/// Makes npm install the package only on this platform.
pub(crate) fn restrict(manifest: &mut Value, Platform { node: [os, cpu], .. }: Platform) {
    (manifest["os"], manifest["cpu"]) = (json!([os]), json!([cpu]));
}

pub(crate) fn pack(job: &Job, manifest: &Value, mut entries: Vec<Entry>, file: &Path) -> Result<(), String> {
    entries.splice(..0, [Entry::new("package/package.json", format!("{manifest:#}\n")), job.licence("package")?]);
    tar_gz(file, &entries)
}

/// Makes the project a user's, with the tests and the lock file of their Kafka client.
pub(crate) fn stage_user(job: &Job) -> Result<(), String> {
    job.stage("tests")?;
    let client = job.root.join("tests/clients/kafkajs");
    ["package.json", "package-lock.json"].iter().try_for_each(|name| copy(&client.join(name), &job.project.join(name)))
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    stage_user(job)?;
    match source {
        Source::File(archive) => npm(job, "install --ignore-scripts").arg(archive).run()?,
        Source::Git(url) => {
            let package = job.clone_packages(url)?.join("node");
            npm(job, "ci").current_dir(&package).run()?;
            npm(job, "install").arg(package).run()?;
        }
    }
    let user = |arguments| job.as_user(job.command("node", arguments), binary, source);
    let files = ["example", "broker", "command", "sweep", "registry"].map(|name| format!("{name}.test.mjs"));
    user("--test --test-reporter=spec").args(files).run()?;
    // Installing Jest takes long, so the gate leaves it out. It finds the package and the client in the folder above.
    if let Source::Git(_) = source {
        let suite = job.project.join("jest");
        npm(job, "ci --include=dev --ignore-scripts").current_dir(&suite).run()?;
        user("node_modules/jest/bin/jest.js --no-cache --maxWorkers=2").current_dir(&suite).run()?;
    }
    Ok(Installed { parent: user("parent.cjs"), cost: None })
}

pub(crate) fn npm(job: &Job, arguments: &str) -> Command {
    job.command("npm", &format!("--no-audit --no-fund --prefer-offline --loglevel=error {arguments}"))
}
