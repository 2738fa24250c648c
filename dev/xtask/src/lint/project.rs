//! Checks of the project's own set-up: the licences and sources of its dependencies, its workflows, and its book.

use std::path::{Path, PathBuf};

use super::Findings;
use super::tools::{Tools, judge};
use crate::packages::Run as _;

const CARGO_DENY: &str = "0.19.0";
const ACTIONLINT: &str = "1.7.12";
const MDBOOK: &str = "0.5.2";

/// Security advisories are not checked: they change without a commit, so they would fail the gate at random.
pub(super) fn cargo_deny(tools: &Tools) -> Findings {
    let program = rust_program(tools, "cargo-deny", CARGO_DENY)?;
    // cargo-deny reads the manifests of every platform's crates. Fetch them first, so that a failed download does not
    // look like a finding.
    tools.command("", "cargo", "fetch --locked --quiet").run()?;
    Ok(Vec::from_iter(judge(&mut tools.command("", program, "--locked check licenses sources"))?))
}

pub(super) fn actionlint(tools: &Tools, files: &[&str]) -> Findings {
    let program = match tools.prebuilt("actionlint", ACTIONLINT) {
        Some(program) => program,
        None => {
            let install = format!("install github.com/rhysd/actionlint/cmd/actionlint@v{ACTIONLINT}");
            let build = |folder: &Path| tools.command(folder, "go", &install).env("GOBIN", folder).run();
            tools.install("actionlint", ACTIONLINT, build)?.join("actionlint")
        }
    };
    let mut actionlint = tools.command("", program, "-shellcheck");
    Ok(Vec::from_iter(judge(actionlint.arg(super::native::install_shellcheck(tools)?).args(files))?))
}

/// Builds the book in `target/book`, and follows its links.
pub(super) fn book(tools: &Tools) -> Findings {
    let failure = match judge(&mut tools.command("", rust_program(tools, "mdbook", MDBOOK)?, "build"))? {
        None => judge(&mut tools.command("", "python3", "dev/book/check_links.py"))?,
        failure => failure,
    };
    Ok(Vec::from_iter(failure))
}

/// A program that is written in Rust: conda-forge's build, or else one from source, which takes minutes.
fn rust_program(tools: &Tools, name: &str, version: &str) -> Result<PathBuf, String> {
    if let Some(program) = tools.prebuilt(name, version) {
        return Ok(program);
    }
    let install = format!("install --quiet --locked --debug {name}@{version} --root");
    let folder = tools.install(name, version, |folder| tools.command("", "cargo", &install).arg(folder).run())?;
    Ok(folder.join("bin").join(name))
}
