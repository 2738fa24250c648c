//! The build that `cargo run`, `cargo test` and the gate share, which is that of Cargo's default profile, and the optimised one.

use std::ffi::OsString;
use std::process::Command;
use std::{env, io};

/// Where the build puts its programs.
pub(crate) const BUILT: &str = "target/debug";
/// Where [`release`] puts the binary.
pub(crate) const RELEASE: &str = "target/release";

/// A Cargo command on this build, such as `test --no-run`.
pub(crate) fn cargo(subcommand: &str) -> Command {
    crate::command(&format!("cargo {subcommand} --target-dir target"))
}

/// Builds the binary and the tools in `dev/`. False if they do not compile.
pub(crate) fn programs() -> Result<bool, String> {
    crate::passes(cargo("build --quiet"))
}

/// Builds the optimised binary, as users do. False if it does not compile.
pub(crate) fn release() -> Result<bool, String> {
    crate::passes(cargo("build --release --package bellwether"))
}

/// Restarts this program without the `CARGO_MANIFEST_*` and `CARGO_PKG_*` variables that `cargo run` sets. The build
/// script of ring watches these variables, so each switch between our Cargo commands and the user's would rebuild
/// everything that depends on ring.
pub(crate) fn forget_own_package() -> Result<(), String> {
    let is_own = |name: &OsString| {
        ["CARGO_MANIFEST_", "CARGO_PKG_"].iter().any(|start| name.to_string_lossy().starts_with(start))
    };
    let own: Vec<OsString> = env::vars_os().map(|(name, _)| name).filter(is_own).collect();
    if own.is_empty() {
        return Ok(());
    }
    let mut again = Command::new(crate::this_program()?);
    for name in own {
        again.env_remove(name);
    }
    Err(format!("cannot start this program again: {}", exec(again.args(env::args_os().skip(1)))))
}

/// Becomes another program, and returns only if that fails.
#[cfg(unix)]
fn exec(command: &mut Command) -> io::Error {
    std::os::unix::process::CommandExt::exec(command)
}

/// Windows cannot replace a process, so this one waits, and passes on the exit code.
#[cfg(windows)]
fn exec(command: &mut Command) -> io::Error {
    match command.status() {
        Ok(status) => std::process::exit(status.code().unwrap_or(2)),
        Err(error) => error,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use crate::command;
    use crate::dist::{output, printed_json};

    /// The crates that Cargo would compile for this selection, each with its features.
    fn crates(selection: &str) -> BTreeSet<String> {
        let mut tree = command(&format!("cargo tree --quiet --locked --prefix none {selection}"));
        let printed = String::from_utf8(output(tree.args(["--format", "{p} [{f}]"])).unwrap()).unwrap();
        printed.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    }

    #[test]
    fn the_tests_and_the_tools_reuse_every_library_of_the_binary() {
        let of_binary = crates("--package bellwether --edges normal,build");
        let of_tests = crates("--workspace --edges normal,build,dev");
        let compiled_again = Vec::from_iter(of_binary.difference(&of_tests));
        assert!(of_binary.len() > 100, "{of_binary:?}");
        assert!(compiled_again.is_empty(), "give these the features that the tests select: {compiled_again:#?}");
    }

    #[test]
    fn the_checker_needs_nothing_of_the_broker() {
        let all = crates("--package bellwether-check --edges normal,build");
        let names = all.iter().filter_map(|line| line.split(' ').next());
        let ours = Vec::from_iter(names.filter(|name| name.starts_with("bellwether")));
        assert_eq!(ours, ["bellwether-check", "bellwether-model", "bellwether-trace"]);
    }

    #[test]
    fn cargo_test_selects_every_crate_of_the_workspace() {
        let metadata = printed_json(command("cargo metadata --no-deps --format-version 1")).unwrap().remove(0);
        let selected = metadata["workspace_default_members"].as_array().unwrap();
        let members = metadata["workspace_members"].as_array().unwrap();
        let left_out = Vec::from_iter(members.iter().filter(|member| !selected.contains(member)));
        assert!(left_out.is_empty(), "add these to default-members: {left_out:?}");
    }
}
