//! `cargo xtask dist`: the stripped, static binary that the packages and the image carry.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::build::{BUILT, cargo};

/// The flags for linking glibc statically. Only the final crate needs them, so its dependencies can come from any
/// build.
const STATIC_GLIBC: [&str; 3] =
    ["-Ctarget-feature=+crt-static", "-Clink-args=-fPIE -Wl,--wrap=dlsym", "-Clink-arg=dev/xtask/src/dist/glibc.c"];

/// Builds the binary and prints its sizes.
pub(crate) fn dist(root: &Path, options: &[&str]) -> Result<bool, String> {
    let path = match options {
        [] => binary(root)?,
        ["--target", target] => build(root, target)?,
        ["--quick"] => {
            println!("{}", quick(root)?.display());
            return Ok(true);
        }
        _ => return Err("usage: cargo xtask dist [--target TARGET | --quick]".into()),
    };
    let plain = fs::read(&path).map_err(at(&path))?.len();
    let gzip = output(Command::new("gzip").arg("-nc").arg(&path))?.len();
    println!("{}: {:.1} MB, {:.1} MB with gzip", path.display(), plain as f64 / 1e6, gzip as f64 / 1e6);
    Ok(true)
}

/// Builds the binary for this machine, which takes minutes, and returns its path.
pub(crate) fn binary(root: &Path) -> Result<PathBuf, String> {
    build(root, &host()?)
}

fn build(root: &Path, target: &str) -> Result<PathBuf, String> {
    let mut cargo = Command::new("cargo");
    cargo.args("rustc --locked --profile dist --package bellwether --bin bellwether".split(' '));
    cargo.args(["--target-dir", "target/dist/build", "--target", target, "--"]).args(link_flags(target));
    output(cargo.current_dir(root))?;

    let dist = root.join("target/dist");
    let folder = if target == host()? { dist.clone() } else { dist.join(target) };
    let (new, path) = (folder.join("bellwether.new"), folder.join("bellwether"));
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    // A running program can be replaced, but not overwritten.
    fs::copy(dist.join("build").join(target).join("dist/bellwether"), &new).map_err(at(&new))?;
    fs::rename(new, &path).map_err(at(&path))?;
    Ok(path)
}

/// musl targets are static by default, and macOS has no static programs.
fn link_flags(target: &str) -> &'static [&'static str] {
    if target.contains("-linux-gnu") { &STATIC_GLIBC } else { &[] }
}

/// A binary that is linked and stripped like [`binary`], but from the libraries of the tests' build. It is larger and
/// slower, but builds in seconds. This calls rustc directly, because `cargo rustc` would select other features and
/// rebuild all libraries.
pub(crate) fn quick(root: &Path) -> Result<PathBuf, String> {
    // Naming any test selects the features of the tests' build.
    let built = printed_json(cargo("build --quiet --test tidy --message-format json-render-diagnostics")?)?;
    let folder = root.join("target/dist/quick");
    let path = folder.join("bellwether");
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    let inputs = [&format!("{BUILT}/bellwether"), "dev/xtask/src/dist.rs", "dev/xtask/src/dist/glibc.c"];
    if inputs.iter().all(|input| modified(&root.join(input)) < modified(&path)) {
        return Ok(path);
    }

    let metadata = printed_json(crate::command("cargo metadata --no-deps --format-version 1"))?;
    let mut packages = metadata.iter().flat_map(|workspace| items(&workspace["packages"]));
    let package = packages.find(|package| package["name"] == "bellwether").ok_or("no package bellwether")?;
    let mut rustc = Command::new("rustc");
    rustc.args(["src/main.rs", "--crate-name=bellwether", "-Cstrip=symbols", &format!("-Ldependency={BUILT}/deps")]);
    rustc.args(["--edition", package["edition"].as_str().unwrap_or_default()]).args(link_flags(&host()?));
    rustc.env("CARGO_PKG_NAME", "bellwether").env("CARGO_PKG_VERSION", env!("CARGO_PKG_VERSION"));
    for dependency in items(&package["dependencies"]).filter(|dependency| dependency["kind"].is_null()) {
        let name = dependency["name"].as_str().unwrap_or_default().replace('-', "_");
        rustc.arg(format!("--extern={name}={}", library(&built, &name)?));
    }
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    output(rustc.arg("-o").arg(&path).env("CARGO_MANIFEST_DIR", root).current_dir(root))?;
    Ok(path)
}

/// The file of a library, according to Cargo's messages.
fn library<'a>(messages: &'a [Value], name: &str) -> Result<&'a str, String> {
    let files = messages.iter().filter(|m| m["target"]["name"] == name).flat_map(|m| items(&m["filenames"]));
    match files.filter_map(Value::as_str).filter(|file| file.ends_with(".rlib")).collect::<Vec<_>>()[..] {
        [one] => Ok(one),
        ref found => Err(format!("expected one build of {name}, found {found:?}")),
    }
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// Runs Cargo, and returns the JSON values that it prints.
pub(crate) fn printed_json(mut cargo: Command) -> Result<Vec<Value>, String> {
    let printed = output(&mut cargo)?;
    let values = serde_json::Deserializer::from_slice(&printed).into_iter();
    values.collect::<Result<_, _>>().map_err(|e| format!("{cargo:?}: {e}"))
}

fn host() -> Result<String, String> {
    let printed = output(Command::new("rustc").args(["--print", "host-tuple"]))?;
    Ok(String::from_utf8_lossy(&printed).trim().to_owned())
}

/// Runs a command that must succeed, and returns its standard output.
pub(crate) fn output(command: &mut Command) -> Result<Vec<u8>, String> {
    let program = command.get_program().to_string_lossy().into_owned();
    let output = command.stderr(Stdio::inherit()).output().map_err(|e| format!("{program}: {e}"))?;
    if output.status.success() { Ok(output.stdout) } else { Err(format!("{program} failed ({})", output.status)) }
}

/// Adds the path to an error.
pub(crate) fn at(path: &Path) -> impl Fn(std::io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}
