//! ShellCheck, and the compilers of C and C++.

use std::path::PathBuf;

use super::Findings;
use super::choice::{CPP, extension};
use super::tools::{Tools, judge};
use super::tree::{argument, folder_of};
use crate::packages::Run as _;

const SHELLCHECK: &str = "0.11.0";

pub(super) fn shellcheck(tools: &Tools, files: &[&str]) -> Findings {
    let mut shellcheck = tools.command("", install_shellcheck(tools)?, "--external-sources --source-path=SCRIPTDIR");
    Ok(Vec::from_iter(judge(shellcheck.args(files.iter().map(|file| argument(file, ""))))?))
}

/// The pinned version from conda-forge, or else the system's, or else Debian's package, which is only unpacked.
pub(super) fn install_shellcheck(tools: &Tools) -> Result<PathBuf, String> {
    if let Some(program) = tools.prebuilt("shellcheck", SHELLCHECK) {
        return Ok(program);
    }
    if tools.command("", "shellcheck", "--version").run().is_ok() {
        return Ok("shellcheck".into());
    }
    let fetch = "apt-get download -qq shellcheck";
    let script = format!("{fetch} || (apt-get update -qq && {fetch}); dpkg-deb -x shellcheck_*.deb .");
    match tools.install("shellcheck", "", |folder| tools.command(folder, "sh", "-ec").arg(script).run()) {
        Ok(folder) => Ok(folder.join("usr/bin/shellcheck")),
        Err(why) => Err(format!("install ShellCheck or micromamba. Debian's package could not be fetched: {why}")),
    }
}

pub(super) fn compiler(tools: &Tools, files: &[&str]) -> Findings {
    let is_cpp = |file: &str| CPP.contains(&extension(file).as_str());
    let mut found = Vec::new();
    for file in files {
        let beside_cpp = || tools.tree.files().any(|other| folder_of(other) == folder_of(file) && is_cpp(other));
        let header = extension(file).starts_with('h');
        let (program, language) = match is_cpp(file) || (header && beside_cpp()) {
            true => ("c++", "-std=c++20 -x c++"),
            false => ("cc", "-x c"),
        };
        // Some warnings come from the optimiser.
        let mut compiler = tools.command("", program, &format!("-Wall -Wextra -Werror -O2 -c {language} -o"));
        compiler.arg(tools.folder.join("discarded.o"));
        // Compiled on its own, a header would be blamed for `#pragma once`.
        let inputs = if header { &["/dev/null", "-include"][..] } else { &[] };
        found.extend(judge(compiler.args(inputs).arg(argument(file, "")))?);
    }
    Ok(found)
}
