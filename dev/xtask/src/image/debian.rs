//! Downloads and unpacks Debian's packages. Installs nothing, and needs no privileges.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::empty_folder;
use crate::dist::{at, output};

/// Returns a folder below `work` that has a folder with the files of each package. Keeps it for later runs.
pub(super) fn unpack(work: &Path, architecture: &str, packages: &[&str]) -> Result<PathBuf, String> {
    let debian = work.join("debian");
    if !packages.iter().all(|package| debian.join(package).exists()) {
        fs::rename(download(work, architecture, packages)?, empty_folder(debian.clone())?).map_err(at(&debian))?;
    }
    Ok(debian)
}

fn download(work: &Path, architecture: &str, packages: &[&str]) -> Result<PathBuf, String> {
    let folder = empty_folder(work.join("download"))?;
    let packages: Vec<_> = packages.iter().map(|package| format!("{package}:{architecture}")).collect();
    let apt = |options: &[String], action: &str| {
        let mut apt = Command::new("apt-get");
        apt.args(options.iter().flat_map(|option| ["-o", option])).args(["-qq", action]).current_dir(&folder);
        apt
    };
    if !apt(&[], "download").args(&packages).stderr(Stdio::null()).status().is_ok_and(|status| status.success()) {
        // The machine's package lists are missing, outdated or for another architecture.
        let lists = work.join("lists");
        empty_folder(lists.join("partial"))?;
        let own = [
            format!("Dir::State::Lists={}", lists.display()),
            format!("Dir::Cache={}", empty_folder(work.join("cache"))?.display()),
            format!("APT::Architecture={architecture}"),
            format!("APT::Architectures={architecture}"),
        ];
        // One unreachable source fails the update, but the others may have the packages.
        apt(&own, "update").status().map_err(|e| format!("apt-get: {e}"))?;
        output(apt(&own, "download").args(&packages))?;
    }
    for entry in fs::read_dir(&folder).map_err(at(&folder))? {
        let file = entry.map_err(at(&folder))?.file_name();
        if let Some((package, _)) = file.to_string_lossy().split_once('_') {
            output(Command::new("dpkg-deb").arg("--raw-extract").arg(&file).arg(package).current_dir(&folder))?;
        }
    }
    Ok(folder)
}
