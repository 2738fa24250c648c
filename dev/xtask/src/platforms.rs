//! `cargo xtask platforms`: builds the binary for other platforms on Linux for x86-64, and tests what can run here.
//!
//! The toolchain comes from conda-forge, which has the standard library's source and its builds for other targets.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::dist::{self, at};
use crate::lint::Tools;
use crate::packages::Run as _;
use crate::{build, passes};

const USAGE: &str = "\
usage: cargo xtask platforms [STEP…]

The steps, of which all run by default:
  clippy    run clippy for macOS on both processors, and for Windows
  build     build the binaries for Linux on AArch64 and for Windows
  units     run the tests of the crates that call the system, under qemu and wine
  binary    test both binaries from outside. The variable TESTS selects tests by name
  packages  test the five packages under wine";

type Step = fn(&Platforms) -> Result<bool, String>;
const STEPS: [(&str, Step); 5] = [
    ("clippy", Platforms::clippy),
    ("build", Platforms::build),
    ("units", Platforms::test_units),
    ("binary", Platforms::test_binaries),
    ("packages", Platforms::test_packages),
];

const RUST: &str = "1.94.0";
const AARCH64: &str = "aarch64-unknown-linux-gnu";
const WINDOWS: &str = "x86_64-pc-windows-gnu";
/// The targets of a release that cannot be linked here.
const ONLY_CHECKED: [&str; 3] = ["aarch64-apple-darwin", "x86_64-apple-darwin", "x86_64-pc-windows-msvc"];

/// Debian's packages, each with a file that shows that it is installed.
const DEBIAN: [(&str, &str); 6] = [
    ("gcc-aarch64-linux-gnu", "/usr/bin/aarch64-linux-gnu-gcc"),
    ("libc6-dev-arm64-cross", "/usr/aarch64-linux-gnu/lib/libc.a"),
    ("qemu-user-static", "/usr/bin/qemu-aarch64-static"),
    ("gcc-mingw-w64-x86-64", "/usr/bin/x86_64-w64-mingw32-gcc"),
    ("wine64", WINE),
    // Without it, a process now and then fails to start, because Linux has put its heap at an address that wine needs.
    ("wine64-preloader", "/usr/lib/wine/wine64-preloader"),
];
const WINE: &str = "/usr/lib/wine/wine64";
const QEMU: &str = "qemu-aarch64-static -L /usr/aarch64-linux-gnu";

struct Platforms {
    root: PathBuf,
    folder: PathBuf,
    /// The folder of Cargo and rustc.
    rust: PathBuf,
    /// Wine's prefix.
    wine: PathBuf,
}

/// False means that a step failed.
pub(crate) fn platforms(root: &Path, wanted: &[&str]) -> Result<bool, String> {
    if wanted == ["--help"] {
        println!("{USAGE}");
        return Ok(true);
    }
    if let Some(unknown) = wanted.iter().find(|name| !STEPS.iter().any(|(step, _)| step == *name)) {
        return Err(format!("unexpected '{unknown}'\n{USAGE}"));
    }
    let platforms = Platforms::install(root)?;
    let mut all = true;
    for (name, step) in STEPS.iter().filter(|(name, _)| wanted.is_empty() || wanted.contains(name)) {
        let ok = step(&platforms)?;
        println!("platforms: {name}: {}", if ok { "ok" } else { "FAILED" });
        all &= ok;
    }
    Ok(all)
}

impl Platforms {
    fn install(root: &Path) -> Result<Platforms, String> {
        if !DEBIAN.iter().all(|(_, file)| Path::new(file).exists()) {
            return Err(format!(
                "this needs Debian's packages: apt-get install {}",
                DEBIAN.map(|(name, _)| name).join(" ")
            ));
        }
        let tools = Tools::new(root)?;
        let libraries = ONLY_CHECKED.iter().chain([&AARCH64]).map(|target| format!("rust-std-{target}"));
        let rust = ["rust", "rust-src"].map(String::from).into_iter().chain(libraries);
        let rust = Vec::from_iter(rust.map(|package| format!("{package}={RUST}")));
        let rust = tools.install("rust", &rust.join(" "), |folder| tools.micromamba(folder).args(&rust).run())?;
        let random = "tests/platforms/random.c";
        let wine = tools.install("wine", &fs::read_to_string(root.join(random)).map_err(at(root))?, |prefix| {
            with_wine(tools.command("", WINE, "wineboot --init"), prefix).run()?;
            let library = prefix.join("drive_c/windows/system32/bcryptprimitives.dll");
            tools.command("", "x86_64-w64-mingw32-gcc", &format!("-shared {random} -ladvapi32 -o")).arg(library).run()
        })?;
        Ok(Platforms { root: root.to_owned(), folder: root.join("target/platforms"), rust: rust.join("env/bin"), wine })
    }

    fn command(&self, program: impl AsRef<Path>, arguments: &str) -> Command {
        let mut command = Command::new(program.as_ref());
        command.args(arguments.split_whitespace()).current_dir(&self.root);
        with_wine(command, &self.wine)
    }

    /// `after` is what follows `--`.
    fn cargo(&self, subcommand: &str, target: &str, after: &[&str]) -> Result<Command, String> {
        let mut cargo = self.command(self.rust.join("cargo"), &format!("{subcommand} --locked --target {target}"));
        let own = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths([self.rust.clone()].into_iter().chain(env::split_paths(&own)));
        cargo.env("PATH", path.map_err(|e| e.to_string())?).env("CARGO", self.rust.join("cargo"));
        cargo.env("CARGO_TARGET_DIR", self.folder.join("build"));
        cargo.env("CARGO_TARGET_AARCH64_UNKNOWN_LINUX_GNU_LINKER", "aarch64-linux-gnu-gcc");
        cargo.env("CARGO_TARGET_AARCH64_UNKNOWN_LINUX_GNU_RUNNER", QEMU);
        cargo.env("CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER", WINE);
        // conda-forge has no standard library for MinGW, and building one is an unstable feature of Cargo.
        cargo.env("RUSTC_BOOTSTRAP", "1").args((target == WINDOWS).then_some("-Zbuild-std=std,panic_unwind"));
        // Files are slow under wine.
        cargo.env("PROPTEST_CASES", "8").arg("--").args(after);
        Ok(cargo)
    }

    fn run_cargo(&self, subcommand: &str, target: &str, after: &[&str]) -> Result<bool, String> {
        passes(self.cargo(subcommand, target, after)?)
    }

    fn clippy(&self) -> Result<bool, String> {
        ONLY_CHECKED.iter().try_fold(true, |all, target| {
            let line = "clippy --quiet --package bellwether --package bellwether-testing --package xtask";
            let mut clippy = self.cargo(line, target, &["-D", "warnings"])?;
            // The dependencies' C code needs the system's headers. Nothing is linked, so it need not be compiled.
            clippy.envs(
                ["CC", "AR"].map(|tool| (format!("{tool}_{target}"), self.root.join("tests/platforms/no-compiler"))),
            );
            Ok(all & passes(clippy)?)
        })
    }

    fn windows_binary(&self) -> PathBuf {
        self.folder.join("bellwether.exe")
    }

    /// Also writes a script for each platform that runs its binary.
    fn build(&self) -> Result<bool, String> {
        let line = "rustc --quiet --release --package bellwether --bin bellwether";
        let flags = [dist::link_flags(AARCH64), &["-Cstrip=symbols"]].concat();
        if !(self.run_cargo(line, AARCH64, &flags)? && self.run_cargo(line, WINDOWS, &["-Cstrip=symbols"])?) {
            return Ok(false);
        }
        let built = self.folder.join("build");
        crate::packages::copy(&built.join(WINDOWS).join("release/bellwether.exe"), &self.windows_binary())?;
        let sigterm = self.folder.join("sigterm.so");
        self.command("cc", "-shared -fPIC tests/platforms/sigterm.c -o").arg(&sigterm).run()?;
        for (name, runner, binary) in [
            ("aarch64", QEMU.to_owned(), built.join(AARCH64).join("release/bellwether")),
            ("windows", format!("env LD_PRELOAD='{}' {WINE}", sigterm.display()), self.windows_binary()),
        ] {
            let script = self.folder.join(name);
            fs::write(&script, format!("#!/bin/sh\nexec {runner} '{}' \"$@\"\n", binary.display()))
                .map_err(at(&script))?;
            self.command("chmod", "+x").arg(script).run()?;
        }
        Ok(true)
    }

    fn test_units(&self) -> Result<bool, String> {
        let test = "test --quiet --no-fail-fast --lib --tests --package bellwether-env --package bellwether-log";
        // The code for processes and for paths is the same on both processors.
        let more = "--package bellwether-process --package bellwether-workload --package bellwether-lint";
        Ok(self.run_cargo(test, AARCH64, &[])? & self.run_cargo(&format!("{test} {more}"), WINDOWS, &[])?)
    }

    fn test_binaries(&self) -> Result<bool, String> {
        let mut test = with_wine(build::cargo("test --quiet --test platforms"), &self.wine);
        // One at a time: an emulated cluster needs the cores.
        test.args(["--", "--nocapture", "--test-threads=1"]).args(env::var_os("TESTS"));
        test.env("BELLWETHER_PLATFORMS", &self.folder);
        Ok(self.build()? && passes(test)?)
    }

    fn test_packages(&self) -> Result<bool, String> {
        let binary = self.windows_binary().display().to_string();
        let mut test = self.command("python3", "-B tests/platforms/packages/run.py --packages target/dist --work");
        test.arg(self.folder.join("packages")).env("WINDOWS_CARGO", self.rust.join("cargo"));
        Ok(self.build()? && crate::packages::packages(&self.root, &["--binary", &binary])? && passes(test)?)
    }
}

fn with_wine(mut command: Command, prefix: &Path) -> Command {
    command.env("WINE", WINE).env("WINEPREFIX", prefix).env("WINEDEBUG", "-all");
    // Otherwise wine offers to download .NET and a browser.
    command.env("WINEDLLOVERRIDES", "mscoree=;mshtml=");
    command
}
