//! `go vet` with gofmt, and staticcheck.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::Findings;
use super::tools::{Tools, judge};
use super::tree::{argument, folder_of, group};
use crate::packages::Run as _;

/// Building this takes about a minute of processor time.
const SOURCE: &str = "honnef.co/go/tools/cmd/staticcheck@v0.8.2";
/// The version to take from conda-forge, and the version of Go that it was built for.
const PREBUILT: (&str, &str) = ("2026.1", "go1.26");

/// Values of `GOOS`. The first means this machine's.
const SYSTEMS: [&str; 4] = ["", "linux", "darwin", "windows"];
/// Makes `go list` print the files that build constraints exclude.
const EXCLUDED: &str = "{{range .IgnoredGoFiles}}{{$.Dir}}/{{.}}\n{{end}}";

pub(super) fn vet(tools: &Tools, files: &[&str]) -> Findings {
    version(tools)?;
    let mut found = each_package(tools, files, |folder| tools.command(folder, "go", "vet"))?;
    // Read gofmt's output, because its exit code is not reliable in all versions. `go vet` has already reported the
    // files that do not parse.
    let mut gofmt = tools.command("", "gofmt", "-l");
    let listed = gofmt.args(files.iter().map(|file| argument(file, ""))).output().map_err(|e| format!("gofmt: {e}"))?;
    found.extend(String::from_utf8_lossy(&listed.stdout).lines().map(|file| format!("gofmt would change {file}")));
    Ok(found)
}

pub(super) fn staticcheck(tools: &Tools, files: &[&str]) -> Findings {
    let program = install_staticcheck(tools)?;
    each_package(tools, files, |folder| {
        let mut command = tools.command(folder, &program, "");
        // Collecting garbage less often saves a fifth of the time.
        command.env("STATICCHECK_CACHE", tools.folder.join("staticcheck")).env("GOGC", "400");
        command
    })
}

fn version(tools: &Tools) -> Result<String, String> {
    tools.command("", "go", "env GOVERSION").printed().map_err(|why| format!("Go is missing ({why})"))
}

fn install_staticcheck(tools: &Tools) -> Result<PathBuf, String> {
    let go = version(tools)?;
    if !tools.builds_staticcheck
        && go.starts_with(PREBUILT.1)
        && let Some(program) = tools.prebuilt("staticcheck", PREBUILT.0)
    {
        return Ok(program);
    }
    let build = |folder: &Path| tools.command(folder, "go", "install").arg(SOURCE).env("GOBIN", folder).run();
    Ok(tools.install("staticcheck", &format!("{SOURCE} {go}"), build)?.join("staticcheck"))
}

/// Runs a linter on the packages of these files. Go skips some files silently, so this names each folder explicitly,
/// and sets `GOOS` to satisfy each file's build constraints. A file that is excluded on every system is linted alone.
fn each_package(tools: &Tools, files: &[&str], linter: impl Fn(&str) -> Command) -> Findings {
    let mut found = Vec::new();
    let root = tools.tree.root.canonicalize().map_err(|e| e.to_string())?;
    for (module, mut left) in group(files, |file| tools.tree.nearest(file, "go.mod")) {
        let Some(module) = module else {
            for (folder, files) in group(&left, folder_of) {
                let siblings = tools.tree.files().filter(|file| folder_of(file) == folder && file.ends_with(".go"));
                let all: BTreeSet<&str> = siblings.chain(files).collect();
                found.extend(judge(linter(folder).args(all.iter().map(|file| argument(file, folder))))?);
            }
            continue;
        };
        let folders = |files: &[&str]| -> BTreeSet<PathBuf> {
            files.iter().map(|file| argument(folder_of(file), module)).collect()
        };
        for system in SYSTEMS {
            if left.is_empty() {
                break;
            }
            let mut list = tools.command(root.join(module), "go", "list -e -f");
            let excluded = list.arg(EXCLUDED).args(folders(&left)).env("GOOS", system).printed()?;
            let built: Vec<&str>;
            (left, built) =
                left.into_iter().partition(|file| excluded.lines().any(|line| root.join(file) == Path::new(line)));
            if !built.is_empty() {
                found.extend(judge(linter(module).args(folders(&built)).env("GOOS", system))?);
            }
        }
        for file in left {
            found.extend(judge(linter(module).arg(argument(file, module)))?);
        }
    }
    Ok(found)
}
