//! `cargo xtask packages`: builds the packages in `packages/`, and tests them as their users install them.

mod go;
mod java;
mod job;
mod node;
mod parent;
mod platform;
mod python;
mod rust;

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;
use std::{env, fs, thread};

use crate::dist::{self, at};
pub(crate) use java::SPRING_BOOT;
use job::Job;
pub(crate) use job::{Run, copy};
use platform::Platform;

const USAGE: &str = "\
usage: cargo xtask packages [--binary FILE | --quick] [--test | --git | --lint] [NAME…]

Writes the packages to target/dist/. NAME is python, node, java, go or rust; the default is all.
  --binary FILE  pack this binary, instead of the one from `cargo xtask dist`
  --quick        pack the one from `cargo xtask dist --quick`, and write to target/dist/quick/
  --test         also install each package from its file outside the checkout, and test it
  --git          instead, install the last commit from a git URL, and test that
  --lint         instead, run each language's linters";

const VERSION: &str = env!("CARGO_PKG_VERSION");
const PACKAGES: [Package; 5] = [python::PACKAGE, node::PACKAGE, java::PACKAGE, go::PACKAGE, rust::PACKAGE];

/// The steps for one language.
struct Package {
    /// Its folder in `packages/`.
    name: &'static str,
    /// The name of the file that users install.
    file: fn(Platform) -> String,
    /// Writes that file to the given path.
    build: fn(&Job, &Binary, &Path) -> Result<(), String>,
    /// Installs the package in a new project, and runs its tests.
    test: fn(&Job, &Binary, Source) -> Result<Installed, String>,
}

/// The program that the packages carry.
struct Binary {
    path: PathBuf,
    platform: Platform,
}

/// Where a package is installed from.
#[derive(Clone, Copy)]
enum Source<'a> {
    File(&'a Path),
    Git(&'a str),
}

/// Programs that use an installed package. They measure time, so they run when all else has finished.
struct Installed {
    /// See [`parent::check`].
    parent: Command,
    /// Prints a measurement in its last line.
    cost: Option<Command>,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Mode {
    #[default]
    Build,
    Test,
    Git,
    Lint,
}

#[derive(Default)]
struct Options<'a> {
    binary: Option<&'a str>,
    quick: bool,
    mode: Mode,
    names: Vec<&'a str>,
}

pub(crate) fn packages(root: &Path, arguments: &[&str]) -> Result<bool, String> {
    if arguments.contains(&"--help") {
        println!("{USAGE}");
        return Ok(true);
    }
    let options = Options::parse(arguments)?;
    let scratch = env::temp_dir().join(format!("bellwether-packages-{}", std::process::id()));
    fs::create_dir(&scratch).map_err(at(&scratch))?;
    let outcome = run(root, &scratch, &options);
    fs::remove_dir_all(&scratch).map_err(at(&scratch))?;
    outcome
}

fn run(root: &Path, scratch: &Path, options: &Options) -> Result<bool, String> {
    let proxy = refusing_proxy().map_err(|e| format!("cannot listen: {e}"))?;
    let job = |package: &Package, step| Job::new(root, package.name, scratch.join(step).join(package.name), &proxy);
    let chosen = |package: &Package| options.names.is_empty() || options.names.contains(&package.name);
    if options.mode == Mode::Lint {
        let names: Vec<_> = PACKAGES.iter().filter(|package| chosen(package)).map(|package| package.name).collect();
        return crate::lint::packages(root, &names);
    }

    let binary = options.binary(root)?;
    let folder = root.join(if options.quick { "target/dist/quick" } else { "target/dist" });
    let file = |package: &Package| folder.join((package.file)(binary.platform));
    if options.mode != Mode::Git {
        fs::create_dir_all(&folder).map_err(at(&folder))?;
        // The Go module takes its binary from the jar.
        let needed = |package: &Package| chosen(package) || (package.name == "java" && chosen(&go::PACKAGE));
        let build = |package: &Package| (package.build)(&job(package, "build")?, &binary, &file(package));
        if each("build", needed, build).is_none() {
            return Ok(false);
        }
        for path in PACKAGES.iter().filter(|package| needed(package)).map(file) {
            println!("{:>6.2} MB {}", fs::metadata(&path).map_err(at(&path))?.len() as f64 / 1e6, path.display());
        }
    }
    if options.mode == Mode::Build {
        return Ok(true);
    }

    let url = format!("file://{}", root.display());
    let installed = each("test", chosen, |package| {
        let file = file(package);
        let source = if options.mode == Mode::Git { Source::Git(&url) } else { Source::File(&file) };
        Ok((package.name, (package.test)(&job(package, "test")?, &binary, source)?))
    });
    let Some(installed) = installed else { return Ok(false) };
    let mut ok = true;
    for (name, Installed { mut parent, cost }) in installed {
        // With an empty cache, the first start includes unpacking.
        let started = parent::check(parent.env("XDG_CACHE_HOME", scratch.join("cache").join(name)));
        let cost = cost.map(|mut cost| cost.printed().map(|text| text.lines().next_back().unwrap_or("").to_owned()));
        for outcome in std::iter::once(started).chain(cost) {
            ok &= outcome.is_ok();
            println!("{name:<6} {}", outcome.unwrap_or_else(|why| format!("FAILED: {why}")));
        }
    }
    Ok(ok)
}

/// Runs a step for the chosen packages in parallel, and prints each outcome. None if any fails.
fn each<T: Send>(
    step: &str,
    chosen: impl Fn(&Package) -> bool,
    work: impl Fn(&Package) -> Result<T, String> + Sync,
) -> Option<Vec<T>> {
    let began = Instant::now();
    let report = |package: &Package| {
        let outcome = work(package);
        match &outcome {
            Ok(_) => println!("{:<6} {step}: ok after {:.1} s", package.name, began.elapsed().as_secs_f64()),
            Err(why) => println!("{:<6} {step}: FAILED: {why}", package.name),
        }
        outcome.ok()
    };
    thread::scope(|scope| {
        let threads: Vec<_> = PACKAGES.iter().filter(|p| chosen(p)).map(|p| scope.spawn(|| report(p))).collect();
        threads.into_iter().map(|thread| thread.join().ok()?).collect()
    })
}

/// The URL of a server that closes every connection. The tests get it as HTTP_PROXY, which the packages must ignore.
fn refusing_proxy() -> std::io::Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let url = format!("http://{}", listener.local_addr()?);
    thread::spawn(move || listener.incoming().for_each(drop));
    Ok(url)
}

impl<'a> Options<'a> {
    fn parse(arguments: &[&'a str]) -> Result<Self, String> {
        let mut options = Options::default();
        let mut arguments = arguments.iter().copied();
        while let Some(argument) = arguments.next() {
            let (no_binary, no_mode) = (options.binary.is_none() && !options.quick, options.mode == Mode::Build);
            match argument {
                "--binary" if no_binary => options.binary = Some(arguments.next().ok_or("--binary needs a file")?),
                "--quick" if no_binary => options.quick = true,
                "--test" if no_mode => options.mode = Mode::Test,
                "--git" if no_mode => options.mode = Mode::Git,
                "--lint" if no_mode => options.mode = Mode::Lint,
                name if PACKAGES.iter().any(|package| package.name == name) => options.names.push(name),
                _ => return Err(format!("unexpected '{argument}'\n{USAGE}")),
            }
        }
        Ok(options)
    }

    fn binary(&self, root: &Path) -> Result<Binary, String> {
        let path = match self.binary.map(Path::new) {
            Some(path) => fs::canonicalize(path).map_err(at(path))?,
            None if self.quick => dist::quick(root)?,
            None => dist::binary(root)?,
        };
        let platform = Platform::of(&fs::read(&path).map_err(at(&path))?);
        let other = || format!("{} is not a program for Linux or macOS on x86-64 or AArch64", path.display());
        Ok(Binary { platform: platform.ok_or_else(other)?, path })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(path: &str) -> String {
        fs::read_to_string(crate::root().join("packages").join(path)).unwrap()
    }

    #[test]
    fn the_manual_shows_the_examples_that_are_tested() {
        for example in [
            "python/tests/test_example.py",
            "node/tests/example.test.mjs",
            "java/tests/src/test/java/ExampleTest.java",
            "go/tests/example_test.go",
            "rust/tests/user/src/example.rs",
        ] {
            assert!(read("README.md").contains(&format!("\n{}```\n", read(example))), "{example}");
        }
    }

    #[test]
    fn the_manual_shows_the_two_lines_that_differ_between_the_spring_tests() {
        let [before, after] = ["embedded", "replaced"]
            .map(|folder| read(&format!("java/tests/spring-boot/src/test/java/shop/{folder}/OrdersTest.java")));
        assert_eq!(before.lines().count(), after.lines().count());
        let changed = before.lines().zip(after.lines()).filter(|(old, new)| old != new && !old.starts_with("package "));
        let changed: Vec<_> = changed.map(|(old, new)| format!("\n-{old}\n+{new}\n")).collect();
        assert_eq!(changed.len(), 2, "{changed:?}");
        assert!(changed.iter().all(|lines| read("README.md").contains(lines)), "{changed:?}");
    }

    #[test]
    fn the_packages_have_the_version_of_the_workspace() {
        assert!(read("python/pyproject.toml").contains(&format!("\nversion = \"{VERSION}\"")));
        assert!(read("node/package.json").contains(&format!("\"version\": \"{VERSION}\"")));
        assert!(read("java/pom.xml").contains(&format!("\n  <version>{VERSION}</version>")));
    }

    #[test]
    fn unknown_and_conflicting_options_are_refused() {
        assert!(Options::parse(&["go", "--binary", "x", "--test", "node"]).is_ok());
        for bad in [&["ruby"][..], &["--binary"], &["--quick", "--binary", "x"], &["--test", "--lint"]] {
            assert!(Options::parse(bad).is_err(), "{bad:?}");
        }
    }
}
