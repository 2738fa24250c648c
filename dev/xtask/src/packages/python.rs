//! The wheel.

use std::env::consts::EXE_EXTENSION;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use super::archive::{Entry, put, zip};
use super::job::{Job, Run as _, copy, read, replace};
use super::{Binary, Installed, Package, Source, VERSION};
use crate::dist::at;

pub(super) const PACKAGE: Package = Package { name: "python", file, build, test };

/// The distribution.
pub(crate) const NAME: &str = "bellwether-kafka";
/// [`NAME`] as the names of files spell it.
const STEM: &str = "bellwether_kafka";

/// Prints a wheel's RECORD line, without the name, for the file in its argument.
const RECORD: &str = "import base64, hashlib, sys
content = open(sys.argv[1], 'rb').read()
print(f\"sha256={base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip('=')},{len(content)}\")";

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    pack(job, &compile(job, None)?, binary, file.parent().unwrap_or(file))
}

fn file(binary: &Binary) -> String {
    format!("{STEM}-{VERSION}-py3-none-{}.whl", binary.wheel_tag)
}

/// Builds a wheel as an install from git does, but with an empty binary. Returns the folder where it is unpacked.
pub(crate) fn compile(job: &Job, repository: Option<&str>) -> Result<PathBuf, String> {
    let (package, empty) = (job.project.join("packages/python"), job.folder.join("empty"));
    copy(&job.sources, &package)?;
    copy(&job.root.join("Cargo.toml"), &job.project.join("Cargo.toml"))?;
    job.add_licence(&package)?;
    if let Some(url) = repository {
        let manifest = package.join("pyproject.toml");
        put(&manifest, format!("{}\n[project.urls]\nRepository = \"{url}\"\n", read(&manifest)?))?;
    }
    put(&empty, "")?;
    let mut pip = pip(job, "wheel --no-deps")?;
    pip.arg(package).env("BELLWETHER_BINARY", empty).env("BELLWETHER_WHEEL_PLATFORM", "any").run()?;
    python(job, &format!("-m zipfile -e {STEM}-{VERSION}-py3-none-any.whl ../wheel")).run()?;
    let empty = job.folder.join("wheel/bellwether/bin");
    fs::remove_dir_all(&empty).map_err(at(&empty))?;
    Ok(job.folder.join("wheel"))
}

/// Writes a wheel into the folder, from the compiled files and the binary.
pub(crate) fn pack(job: &Job, files: &Path, binary: &Binary, folder: &Path) -> Result<(), String> {
    let information = format!("{STEM}-{VERSION}.dist-info");
    let digest = |path: &Path| Ok::<_, String>(python(job, "-c").arg(RECORD).arg(path).printed()?.trim().to_owned());
    let mut entries = Entry::read(&files.join("bellwether"), "bellwether")?;
    entries.push(binary.entry("bellwether/bin"));
    let mut record = format!("bellwether/bin/{},{}\n", binary.platform.program(), digest(&binary.path)?);

    let tags: Vec<_> = binary.wheel_tag.split('.').map(|tag| format!("Tag: py3-none-{tag}")).collect();
    let metadata = job.folder.join("metadata");
    copy(&files.join(&information), &metadata)?;
    replace(&metadata.join("WHEEL"), "Tag: py3-none-any", &tags.join("\n"))?;
    record += &format!("{information}/WHEEL,{}\n", digest(&metadata.join("WHEEL"))?);
    let stale = [format!("{information}/WHEEL,"), "bellwether/bin/".into()];
    for line in read(&metadata.join("RECORD"))?.lines().filter(|line| !stale.iter().any(|s| line.starts_with(s))) {
        record += &format!("{line}\n");
    }
    put(&metadata.join("RECORD"), record)?;
    entries.extend(Entry::read(&metadata, &information)?);
    zip(&folder.join(file(binary)), &entries)
}

fn test(job: &Job, binary: &Binary, source: Source) -> Result<Installed, String> {
    job.stage("tests")?;
    let mut pip = installer(job, &job.sources.join("tests/requirements.txt"))?;
    match source {
        Source::File(wheel) => pip.arg(wheel),
        Source::Git(url) => {
            pip.arg(format!("git+{url}#subdirectory=packages/python")).env("BELLWETHER_BINARY", &binary.path)
        }
    };
    pip.run()?;
    python(job, "-m bellwether --version").run()?;
    let user = |arguments| job.as_user(python(job, arguments), binary, source);
    let mut pytest = user("-m pytest -q --strict-markers --basetemp ../pytest");
    pytest.env("README", job.root.join("README.md")).envs(kcat(job)?.map(|root| ("KCAT_ROOT", root))).run()?;
    Ok(Installed { parent: user("parent.py"), cost: Some(user("cost.py")) })
}

/// For the manual's example: the folder where Debian's kcat is unpacked, or None if the system has one.
fn kcat(job: &Job) -> Result<Option<PathBuf>, String> {
    if job.command("kcat", "-V").run().is_ok() {
        return Ok(None);
    }
    // In the gate, `cargo xtask clients` has fetched it.
    let of_clients = job.root.join("target/clients/kcat");
    if of_clients.join("made-for.txt").exists() {
        return Ok(Some(of_clients));
    }
    let fetch = "apt-get download -qq kcat librdkafka1 libyajl2";
    let unpack = "for deb in *.deb; do dpkg-deb -x $deb kcat; done";
    let script = format!("cd ..; {fetch} || (apt-get update -qq && {fetch}); {unpack}");
    job.command("sh", "-ec").arg(script).run()?;
    Ok(Some(job.folder.join("kcat")))
}

/// Creates the virtual environment `venv` beside the project, and returns the command that fills it.
pub(crate) fn installer(job: &Job, requirements: &Path) -> Result<Command, String> {
    let mut pip = pip(job, "install --no-compile -r")?;
    pip.arg(requirements);
    Ok(pip)
}

/// Installing pip takes seconds, so all environments share one copy.
pub(crate) fn pip(job: &Job, arguments: &str) -> Result<Command, String> {
    static SHARED: OnceLock<Result<String, String>> = OnceLock::new();
    let shared = SHARED.get_or_init(|| {
        job.command("python3", "-m venv ../pip").run()?;
        let mut python = job.command(program(&job.folder.join("pip"), "python"), "-c");
        python.arg("import pip; print(pip.__path__[0], end='')").printed()
    });
    if !job.folder.join("venv").exists() {
        job.command("python3", "-m venv --without-pip ../venv").run()?;
    }
    let mut pip = python(job, "");
    pip.arg(shared.clone()?).args(["--quiet", "--disable-pip-version-check"]).args(arguments.split(' '));
    Ok(pip)
}

pub(crate) fn python(job: &Job, arguments: &str) -> Command {
    job.command(program(&job.folder.join("venv"), "python"), arguments)
}

/// A program of a virtual environment.
pub(crate) fn program(environment: &Path, name: &str) -> PathBuf {
    environment.join(if cfg!(windows) { "Scripts" } else { "bin" }).join(name).with_extension(EXE_EXTENSION)
}
