//! The crate. It has no binary, because one would exceed the registry's limit.

use std::path::{Path, PathBuf};
use std::{env, fs};

use super::{Part, Rehearsal, Release};
use crate::dist::at;
use crate::packages::archive::{put, tar_gz};
use crate::packages::job::{Job, replace};
use crate::packages::rust::{self, FOLDER, cargo};
use crate::packages::{Run as _, copy};

pub(super) const PART: Part = Part {
    name: "rust",
    needs: &["cargo --version", "python3 --version"],
    pack,
    rehearsal: Some(Rehearsal { tool: |_| Ok(PathBuf::new()), run: rehearse }),
};

/// The size of the largest crate that crates.io accepts.
const LIMIT: u64 = 10_000_000;

fn pack(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let sources = rust::sources(job)?;
    let note = "This crate starts the program `bellwether`, which must be on the PATH or in `BELLWETHER_BINARY`.";
    put(&sources.join("README.md"), release.readme(note))?;
    let fields = format!("readme = \"README.md\"\nrepository = \"{}\"", release.address.url());
    replace(&sources.join("Cargo.toml"), "readme = false", &fields)?;
    let file = package_again(job, "--no-verify")?;
    if fs::metadata(&file).map_err(at(&file))?.len() > LIMIT {
        return Err(format!("the crate has more than {LIMIT} bytes"));
    }
    copy(&file, &folder.join(format!("{FOLDER}.crate")))
}

/// Packs the unpacked crate. Cargo refuses sources that have the files which it adds itself.
fn package_again(job: &Job, options: &str) -> Result<PathBuf, String> {
    let sources = job.folder.join(FOLDER);
    for path in ["Cargo.toml.orig", ".cargo_vcs_info.json"].map(|name| sources.join(name)) {
        if path.exists() {
            fs::remove_file(&path).map_err(at(&path))?;
        }
    }
    rust::package(job, &sources, options)
}

fn rehearse(job: &Job, release: &Release, folder: &Path, _: &Path) -> Result<(), String> {
    job.unpack(folder.join(format!("{FOLDER}.crate")))?;
    package_again(job, "")?;
    rust::stage_user(job)?;
    cargo(job, &format!("add --path ../{FOLDER}")).run()?;
    cargo(job, "test --no-run").run()?;
    let mut example = job.using(cargo(job, "test --offline -- --exact example::the_producer_retries"));

    // A user puts the binary on the PATH. The copy from an archive is executable even if the original is not.
    let archive = job.folder.join("binary.tar.gz");
    tar_gz(&archive, &[release.own()?.entry("bin")])?;
    job.unpack(archive)?;
    let usual = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths([job.folder.join("bin")].into_iter().chain(env::split_paths(&usual)));
    let printed = example.env("PATH", path.map_err(|e| e.to_string())?).printed()?;
    if printed.contains(" 1 passed") { Ok(()) } else { Err(format!("the example did not run:\n{printed}")) }
}
