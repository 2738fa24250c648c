//! ruff and mypy.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::Findings;
use super::tools::{Tools, judge};
use super::tree::{Tree, argument, folder_of, group};
use crate::packages::Run as _;

const PACKAGE: &str = "packages/python";
/// The script that replaces the broker in the tests of all packages. It is linted by the rules of the Python package.
pub(super) const STAND_IN: &str = "packages/stand_in.py";
/// The linters, and the libraries that typed files import.
const REQUIREMENTS: &str = "packages/python/requirements-lint.txt";

pub(super) fn in_package(file: &str) -> bool {
    Path::new(file).starts_with(PACKAGE) || file == STAND_IN
}

/// Outside the package, each file follows the nearest `ruff.toml`.
pub(super) fn ruff(tools: &Tools, files: &[&str]) -> Findings {
    let ruff = environment(tools)?.join("bin/ruff");
    let mut found = Vec::new();
    for (package, files) in group(files, in_package) {
        if package {
            for verb in ["check", "format --diff"] {
                let mut command = tools.command(PACKAGE, &ruff, &format!("{verb} --no-cache --config pyproject.toml"));
                found.extend(judge(command.args(files.iter().map(|file| tools.tree.root.join(file))))?);
            }
        } else {
            let mut command = tools.command("", &ruff, "check --no-cache");
            found.extend(judge(command.args(files.iter().map(|file| argument(file, ""))))?);
        }
    }
    Ok(found)
}

/// Outside the package each folder is checked alone, because scripts in two folders may share a name.
pub(super) fn mypy(tools: &Tools, files: &[&str]) -> Findings {
    let python = environment(tools)?.join("bin/python");
    let mut found = Vec::new();
    for (folder, files) in group(files, |file| (!in_package(file)).then(|| folder_of(file))) {
        let mut mypy = tools.command(if folder.is_some() { "" } else { PACKAGE }, &python, "-m mypy --cache-dir");
        mypy.arg(tools.folder.join("mypy").join(folder.unwrap_or(PACKAGE))).arg("--scripts-are-modules");
        if folder.is_some() {
            // New scripts may import older ones, which have no types.
            mypy.args(["--config-file=", "--strict", "--follow-imports=silent", "--allow-untyped-calls"]);
        } else {
            mypy.env("MYPYPATH", "src:tests");
        }
        found.extend(judge(mypy.args(files.iter().map(|file| tools.tree.root.join(file))))?);
    }
    Ok(found)
}

fn environment(tools: &Tools) -> Result<PathBuf, String> {
    tools.install("python", &pins(&tools.tree, REQUIREMENTS)?, |folder| {
        let python = folder.join("bin/python");
        let install = |pip: &mut Command| {
            pip.args(["install", "--quiet", "--disable-pip-version-check", "--no-compile", "-r", REQUIREMENTS]).run()
        };
        tools.command(folder, "python3", "-m venv --without-pip .").run()?;
        // Installing pip takes seconds, so the system's is tried first. It may be missing, or too old for `--python`.
        install(tools.command("", "python3", "-m pip --python").arg(&python)).or_else(|_| {
            tools.command(folder, "python3", "-m venv .").run()?;
            install(&mut tools.command("", &python, "-m pip"))
        })
    })
}

/// A file of requirements, followed by those that it includes.
fn pins(tree: &Tree, file: &str) -> Result<String, String> {
    let text = tree.text(file)?;
    let mut included = text.lines().filter_map(|line| line.strip_prefix("-r "));
    included.try_fold(text.clone(), |all, name| Ok(all + &pins(tree, &format!("{}/{}", folder_of(file), name.trim()))?))
}
