//! The one build that the tests and the gate share, with the profile `gate`.
//!
//! Optimising the libraries pays off in the tests, but optimising the test programs too would take a third of the
//! build. A Cargo profile cannot distinguish the two, so this program wraps rustc and lowers the optimisation level of
//! test programs.
//!
//! A profile also cannot separate our debug assertions from those that guard the standard library's unsafe functions.
//! The library's checks are expensive, and we have no unsafe code. So the profile disables all debug assertions, and
//! this program enables ours again.

use std::ffi::OsString;
use std::process::Command;
use std::{env, io};

/// Where the build puts its programs.
pub(crate) const BUILT: &str = "target/gate";

/// Selects the build. Any other packages or features would rebuild the libraries.
const SELECTION: &str = "--workspace --features mutants --profile gate --target-dir target";

/// Set while this program wraps rustc. Its value is the user's own wrapper, or empty.
const WRAPPING: &str = "XTASK_WRAPS_RUSTC";

/// Enables `debug_assert!`, and nothing in the standard library.
const OUR_ASSERTIONS: [&str; 3] = ["--cfg", "debug_assertions", "--allow=explicit_builtin_cfgs_in_flags"];

/// A Cargo command on this build, such as `test --no-run`.
pub(crate) fn cargo(subcommand: &str) -> Result<Command, String> {
    let mut cargo = crate::command(&format!("cargo {subcommand} {SELECTION}"));
    cargo.env(WRAPPING, env::var_os("RUSTC_WRAPPER").unwrap_or_default()).env("RUSTC_WRAPPER", crate::this_program()?);
    Ok(cargo)
}

/// Builds all programs and tests. False if they do not compile.
pub(crate) fn everything() -> Result<bool, String> {
    crate::passes(cargo("build --quiet --bins --tests")?)
}

/// If Cargo started this program in place of rustc, becomes rustc. Returns an error only if that fails.
pub(crate) fn become_rustc_if_asked() -> Result<(), String> {
    let Some(wrapper) = env::var_os(WRAPPING) else { return Ok(()) };
    let mut line = [wrapper].into_iter().filter(|wrapper| !wrapper.is_empty()).chain(lowered(env::args_os().skip(1)));
    let program = line.next().ok_or("no compiler was named")?;
    let ours = env::var_os("CARGO_PRIMARY_PACKAGE").map(|_| OUR_ASSERTIONS).into_iter().flatten();
    Err(format!("{}: {}", program.display(), exec(Command::new(&program).args(line).args(ours))))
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

/// The compiler's command line, with the optimisation lowered by one level for a test program. The model's tests keep
/// some optimisation, because the generic search is compiled as part of them.
fn lowered(line: impl Iterator<Item = OsString>) -> Vec<OsString> {
    let mut line: Vec<OsString> = line.collect();
    if line.iter().any(|word| word == "--test") {
        for word in &mut line {
            match word.to_str() {
                Some("opt-level=s") => *word = "opt-level=0".into(),
                Some("opt-level=2") => *word = "opt-level=s".into(),
                _ => {}
            }
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[should_panic(expected = "it is checked")]
    fn our_assertions_are_on() {
        debug_assert!(env::args().next().is_none(), "it is checked");
    }

    #[test]
    fn only_test_programs_lose_a_level_of_optimisation() {
        for (line, expected) in [
            ("rustc a.rs -C opt-level=s --test", "rustc a.rs -C opt-level=0 --test"),
            ("rustc a.rs -C opt-level=2 --test", "rustc a.rs -C opt-level=s --test"),
            ("rustc a.rs -C opt-level=s", "rustc a.rs -C opt-level=s"),
        ] {
            assert_eq!(lowered(line.split(' ').map(OsString::from)).join(" ".as_ref()), expected);
        }
    }
}
