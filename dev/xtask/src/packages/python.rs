//! The wheel.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use super::job::{Job, Run as _, copy};
use super::{Binary, Installed, Package, Source, VERSION};

pub(super) const PACKAGE: Package = Package {
    name: "python",
    file: |platform| format!("bellwether-{VERSION}-py3-none-{}.whl", platform.wheel_tag()),
    build,
    test,
};

fn build(job: &Job, binary: &Binary, file: &Path) -> Result<(), String> {
    job.stage(".")?;
    job.add_licence(&job.project)?;
    let program = job.folder.join("bellwether");
    binary.copy_to(&program)?;
    let mut pip = pip(job, "wheel --no-deps .")?;
    pip.env("BELLWETHER_BINARY", program).env("BELLWETHER_WHEEL_PLATFORM", binary.platform.wheel_tag()).run()?;
    copy(&job.project.join((PACKAGE.file)(binary.platform)), file)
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
pub(super) fn installer(job: &Job, requirements: &Path) -> Result<Command, String> {
    let mut pip = pip(job, "install --no-compile -r")?;
    pip.arg(requirements);
    Ok(pip)
}

/// Installing pip takes seconds, so all environments share one copy.
fn pip(job: &Job, arguments: &str) -> Result<Command, String> {
    static SHARED: OnceLock<Result<String, String>> = OnceLock::new();
    let shared = SHARED.get_or_init(|| {
        job.command("python3", "-m venv ../pip").run()?;
        let mut python = job.command(job.folder.join("pip/bin/python"), "-c");
        python.arg("import pip; print(pip.__path__[0], end='')").printed()
    });
    job.command("python3", "-m venv --without-pip ../venv").run()?;
    let mut pip = python(job, "");
    pip.arg(shared.clone()?).args(["--quiet", "--disable-pip-version-check"]).args(arguments.split(' '));
    Ok(pip)
}

fn python(job: &Job, arguments: &str) -> Command {
    job.command(job.folder.join("venv/bin/python"), arguments)
}
