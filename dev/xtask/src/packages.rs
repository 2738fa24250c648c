//! `cargo xtask packages`: builds the packages in `packages/`, and tests them as their users install them.

pub(crate) mod archive;
pub(crate) mod go;
pub(crate) mod java;
pub(crate) mod job;
pub(crate) mod node;
mod parent;
pub(crate) mod platform;
pub(crate) mod python;
pub(crate) mod rust;

use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::time::Instant;
use std::{env, fs, thread};

use crate::dist::{self, at};
pub(crate) use java::SPRING_BOOT;
use job::Job;
pub(crate) use job::{Run, copy, symlink};
use platform::Binary;

const USAGE: &str = "\
usage: cargo xtask packages [--binary FILE | --quick] [--test | --git | --lint] [NAME…]

Writes the packages to target/dist/. NAME is python, node, java, go or rust; the default is all.
  --binary FILE  pack this binary, instead of the one from `cargo xtask dist`
  --quick        pack the one from `cargo xtask dist --quick`, and write to target/dist/quick/
  --test         also install each package from its file outside the checkout, and test it
  --git          instead, install the last commit from a git URL, and test that
  --lint         instead, run each language's linters";

pub(crate) const VERSION: &str = env!("CARGO_PKG_VERSION");
/// The version in the manifests that cannot read Cargo.toml, and so of an install from a clone with npm or Maven.
const UNSTAMPED: &str = "0.0.0";
const PACKAGES: [Package; 5] = [python::PACKAGE, node::PACKAGE, java::PACKAGE, go::PACKAGE, rust::PACKAGE];

/// The steps for one language.
struct Package {
    /// Its folder in `packages/`.
    name: &'static str,
    /// The name of the file that users install.
    file: fn(&Binary) -> String,
    /// Writes that file to the given path.
    build: fn(&Job, &Binary, &Path) -> Result<(), String>,
    /// Installs the package in a new project, and runs its tests.
    test: fn(&Job, &Binary, Source) -> Result<Installed, String>,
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
    in_scratch(|scratch| run(root, scratch, &options))
}

/// Does the work in a new folder outside the checkout, and removes the folder afterwards.
pub(crate) fn in_scratch(work: impl FnOnce(&Path) -> Result<bool, String>) -> Result<bool, String> {
    let scratch = env::temp_dir().join(format!("bellwether-packages-{}", std::process::id()));
    fs::create_dir(&scratch).map_err(at(&scratch))?;
    let outcome = work(&scratch);
    // Windows refuses while a program in the folder is still ending. That does not change the outcome.
    if let Err(error) = fs::remove_dir_all(&scratch) {
        eprintln!("cannot remove {}: {error}", scratch.display());
    }
    outcome
}

fn run(root: &Path, scratch: &Path, options: &Options) -> Result<bool, String> {
    let proxy = refusing_proxy()?;
    let job = |package: &Package, step| Job::new(root, package.name, scratch.join(step).join(package.name), &proxy);
    let chosen = |package: &Package| options.names.is_empty() || options.names.contains(&package.name);
    if options.mode == Mode::Lint {
        let names: Vec<_> = PACKAGES.iter().filter(|package| chosen(package)).map(|package| package.name).collect();
        return crate::lint::packages(root, &names);
    }

    let binary = options.binary(root)?;
    let folder = root.join(if options.quick { "target/dist/quick" } else { "target/dist" });
    let file = |package: &Package| folder.join((package.file)(&binary));
    if options.mode != Mode::Git {
        fs::create_dir_all(&folder).map_err(at(&folder))?;
        // This Go module takes its binary from the jar.
        let needed = |package: &Package| chosen(package) || (package.name == "java" && chosen(&go::PACKAGE));
        let build = |package: &Package| (package.build)(&job(package, "build")?, &binary, &file(package));
        if each_package("build", needed, build).is_none() {
            return Ok(false);
        }
        remove_other_versions(&folder)?;
        for path in PACKAGES.iter().filter(|package| needed(package)).map(file) {
            println!("{:>6.2} MB {}", fs::metadata(&path).map_err(at(&path))?.len() as f64 / 1e6, path.display());
        }
    }
    if options.mode == Mode::Build {
        return Ok(true);
    }

    let url = format!("file://{}", root.display());
    let installed = each_package("test", chosen, |package| {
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

/// The manual installs files by patterns such as `bellwether-*.tgz`, which must not match those of an earlier version.
fn remove_other_versions(folder: &Path) -> Result<(), String> {
    let names = archive::names_in(folder)?;
    for (start, end) in names.iter().filter_map(|name| name.split_once(VERSION)) {
        for name in &names {
            let version = name.strip_prefix(start).and_then(|rest| rest.strip_suffix(end));
            if version.is_some_and(|version| version != VERSION && version.starts_with(|c: char| c.is_ascii_digit())) {
                fs::remove_file(folder.join(name)).map_err(at(folder))?;
            }
        }
    }
    Ok(())
}

/// None if the step fails for any of the chosen packages.
fn each_package<T: Send>(
    step: &str,
    chosen: impl Fn(&Package) -> bool,
    work: impl Fn(&Package) -> Result<T, String> + Sync,
) -> Option<Vec<T>> {
    let packages: Vec<_> = PACKAGES.iter().filter(|package| chosen(package)).map(|p| (p.name, p)).collect();
    each(step, &packages, work).into_iter().collect()
}

/// Runs a step for the named items in parallel, and prints each outcome. None stands for a failure.
pub(crate) fn each<I: Sync, T: Send>(
    step: &str,
    items: &[(&str, &I)],
    work: impl Fn(&I) -> Result<T, String> + Sync,
) -> Vec<Option<T>> {
    let began = Instant::now();
    let report = |(name, item): &(&str, &I)| {
        let outcome = work(item);
        match &outcome {
            Ok(_) => println!("{name:<6} {step}: ok after {:.1} s", began.elapsed().as_secs_f64()),
            Err(why) => println!("{name:<6} {step}: FAILED: {why}"),
        }
        outcome.ok()
    };
    thread::scope(|scope| {
        let threads: Vec<_> = items.iter().map(|item| scope.spawn(|| report(item))).collect();
        threads.into_iter().map(|thread| thread.join().ok()?).collect()
    })
}

/// The URL of a server that closes every connection. The tests get it as HTTP_PROXY, which the packages must ignore.
pub(crate) fn refusing_proxy() -> Result<String, String> {
    let cannot = |e| format!("cannot listen: {e}");
    let listener = TcpListener::bind("127.0.0.1:0").map_err(cannot)?;
    let url = format!("http://{}", listener.local_addr().map_err(cannot)?);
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
        Binary::read(&match self.binary {
            Some(path) => path.into(),
            None if self.quick => dist::quick(root)?,
            None => dist::binary(root)?,
        })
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
    fn the_manual_shows_the_files_that_are_added_to_the_existing_suites() {
        for file in [
            "node/tests/jest/jest.config.cjs",
            "node/tests/jest/start-kafka.cjs",
            "node/tests/jest/stop-kafka.cjs",
            "go/tests/suite/main_test.go",
            "java/tests/src/test/java/WithKafka.java",
        ] {
            assert!(read("../docs/ci.md").contains(&format!("\n{}```\n", read(file))), "{file}");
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
    fn neither_the_manifests_nor_the_manual_repeat_the_version() {
        assert!(read("python/pyproject.toml").contains("\ndynamic = [\"version\"]"));
        assert!(read("node/package.json").contains(&format!("\"version\": \"{UNSTAMPED}\"")));
        assert!(read("java/pom.xml").contains(&format!("\n  <version>{UNSTAMPED}</version>")));
        for page in ["README.md", "../docs/installing.md", "../dev/releasing.md"] {
            assert!(!read(page).contains(VERSION), "{page}");
        }
    }

    /// From git, only the crate and the wheel learn their version from `Cargo.toml`, and Python is slow to look it up.
    #[test]
    fn each_package_asks_for_a_binary_of_this_version() {
        for file in [
            "go/child.go",
            "java/src/main/java/bellwether/Child.java",
            "node/src/child.ts",
            "python/src/bellwether/_process.py",
            "stand_in.py",
        ] {
            assert!(
                read(file).contains(&format!(" = \"{VERSION}\"")),
                "set the version in packages/{file} to {VERSION}"
            );
        }
    }

    #[test]
    fn each_pattern_in_the_manual_matches_one_file() {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, [&b"\x7fELF\x02\x01"[..], &[0; 12], &[62], &[0; 45]].concat()).unwrap();
        let binary = Binary::read(file.path()).unwrap();
        let names = PACKAGES.map(|package| (package.file)(&binary));
        let patterns = "bellwether_kafka-*.whl bellwether-*.tgz bellwether-*-linux-x86_64.jar bellwether-go-*.tar.gz \
                        bellwether-testing-*.crate";
        for (start, end) in patterns.split(' ').filter_map(|pattern| pattern.split_once('*')) {
            let matches = names.iter().filter(|name| name.starts_with(start) && name.ends_with(end));
            assert_eq!(matches.count(), 1, "{start}*{end} in {names:?}");
        }
    }

    #[test]
    fn a_new_file_replaces_only_its_own_earlier_versions() {
        let folder = tempfile::tempdir().unwrap();
        let new = format!("bellwether-{VERSION}-linux.tgz");
        let kept = ["bellwether-0.1.0-darwin.tgz", &new, "bellwether-other-0.1.0-linux.tgz"];
        for name in kept.iter().chain(&["bellwether-0.1.0-linux.tgz"]) {
            fs::write(folder.path().join(name), "").unwrap();
        }
        remove_other_versions(folder.path()).unwrap();
        assert_eq!(archive::names_in(folder.path()).unwrap(), kept);
    }

    #[test]
    fn unknown_and_conflicting_options_are_refused() {
        assert!(Options::parse(&["go", "--binary", "x", "--test", "node"]).is_ok());
        for bad in [&["ruby"][..], &["--binary"], &["--quick", "--binary", "x"], &["--test", "--lint"]] {
            assert!(Options::parse(bad).is_err(), "{bad:?}");
        }
    }
}
