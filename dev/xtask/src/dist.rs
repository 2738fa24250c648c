//! `cargo xtask dist`: the stripped, static binary that the packages and the image carry.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use serde_json::Value;

use crate::build::{BUILT, cargo};
use crate::packages::archive::gzip;

/// The flags for linking glibc statically. Only the final crate needs them, so its dependencies can come from any
/// build.
const STATIC_GLIBC: [&str; 3] =
    ["-Ctarget-feature=+crt-static", "-Clink-args=-fPIE -Wl,--wrap=dlsym", "-Clink-arg=dev/xtask/src/dist/glibc.c"];

/// The oldest macOS that the binary runs on, and the first for AArch64.
const MACOS: &str = "11.0";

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
    let bytes = fs::read(&path).map_err(at(&path))?;
    let (plain, gzip) = (bytes.len(), gzip(&bytes)?.len());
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
    output(cargo.envs(variables(target, |name| env::var(name).ok())).current_dir(root))?;

    let dist = root.join("target/dist");
    let folder = if target == host()? { dist.clone() } else { dist.join(target) };
    let (new, path) = (folder.join("bellwether.new"), folder.join(program(target)));
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    // A running program can be replaced, but not overwritten.
    fs::copy(dist.join("build").join(target).join("dist").join(program(target)), &new).map_err(at(&new))?;
    fs::rename(new, &path).map_err(at(&path))?;
    Ok(path)
}

fn program(target: &str) -> &'static str {
    if target.contains("-windows-") { "bellwether.exe" } else { "bellwether" }
}

/// Settings that the C code of the dependencies must follow too, so that flags for the final crate would not do.
fn variables(target: &str, own: impl Fn(&str) -> Option<String>) -> Option<(&'static str, String)> {
    let with = |name, value: fn(Option<String>) -> String| Some((name, value(own(name))));
    if target.ends_with("-msvc") {
        // Otherwise the program needs Visual C++'s runtime, which is not part of Windows.
        with("RUSTFLAGS", |own| format!("{} -Ctarget-feature=+crt-static", own.unwrap_or_default()))
    } else if target.ends_with("-darwin") {
        with("MACOSX_DEPLOYMENT_TARGET", |own| own.unwrap_or(MACOS.into()))
    } else {
        None
    }
}

/// The flags for the final crate. musl targets are static by default, and macOS has no static programs.
pub(crate) fn link_flags(target: &str) -> &'static [&'static str] {
    if target.contains("-linux-gnu") { &STATIC_GLIBC } else { &[] }
}

/// A binary that is linked and stripped like [`binary`], but from the libraries of the default profile. It is larger and
/// slower, but builds in seconds. This calls rustc directly, because `cargo rustc` would replace the binary that other
/// steps of the gate are running.
pub(crate) fn quick(root: &Path) -> Result<PathBuf, String> {
    let built = printed_json(cargo("build --quiet --bin bellwether --message-format json-render-diagnostics"))?;
    let folder = root.join("target/dist/quick");
    let host = host()?;
    let path = folder.join(program(&host));
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    let inputs = [&format!("{BUILT}/{}", program(&host)), "dev/xtask/src/dist.rs", "dev/xtask/src/dist/glibc.c"];
    if inputs.iter().all(|input| modified(&root.join(input)) < modified(&path)) {
        return Ok(path);
    }

    let metadata = printed_json(crate::command("cargo metadata --no-deps --format-version 1"))?;
    let mut packages = metadata.iter().flat_map(|workspace| items(&workspace["packages"]));
    let package = packages.find(|package| package["name"] == "bellwether").ok_or("no package bellwether")?;
    let mut rustc = Command::new("rustc");
    rustc.args(["src/main.rs", "--crate-name=bellwether", "-Cstrip=symbols", &format!("-Ldependency={BUILT}/deps")]);
    rustc.args(["--edition", package["edition"].as_str().unwrap_or_default()]).args(link_flags(&host));
    rustc.env("CARGO_PKG_NAME", "bellwether").env("CARGO_PKG_VERSION", env!("CARGO_PKG_VERSION"));
    for dependency in items(&package["dependencies"]).filter(|dependency| dependency["kind"].is_null()) {
        let name = dependency["name"].as_str().unwrap_or_default().replace('-', "_");
        let requirement = dependency["req"].as_str().unwrap_or_default();
        rustc.arg(format!("--extern={name}={}", library(&built, &name, requirement)?));
    }
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    output(rustc.arg("-o").arg(&path).env("CARGO_MANIFEST_DIR", root).current_dir(root))?;
    Ok(path)
}

/// The file of a library, according to Cargo's messages. Other crates may need other major versions of it, so this takes
/// the version requirement too, such as `^0.23`.
fn library<'a>(messages: &'a [Value], name: &str, requirement: &str) -> Result<&'a str, String> {
    let version = requirement.trim_start_matches(['^', '=']);
    let major = Vec::from_iter(version.split('.').take(if version.starts_with("0.") { 2 } else { 1 })).join(".");
    let has_version =
        |m: &&Value| version == "*" || m["package_id"].as_str().is_some_and(|id| id.contains(&format!("@{major}.")));
    let builds = messages.iter().filter(|m| m["target"]["name"] == name).filter(has_version);
    let files = builds.flat_map(|m| items(&m["filenames"]));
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_profile_strips_the_binary() {
        let manifest = fs::read_to_string(crate::root().join("Cargo.toml")).unwrap();
        let profiles = &manifest[manifest.find("\n[profile.").unwrap()..manifest.find("\n[package]").unwrap()];
        // An empty program with the same name and profiles builds at once.
        let folder = tempfile::tempdir().unwrap();
        let package = "[workspace]\n[package]\nname = 'bellwether'\n[[bin]]\nname = 'bellwether'\npath = 'main.rs'";
        fs::write(folder.path().join("Cargo.toml"), format!("{package}{profiles}")).unwrap();
        fs::write(folder.path().join("main.rs"), "fn main() {}").unwrap();
        let mut cargo = crate::command("cargo build --verbose --profile dist --target-dir target");
        let printed = String::from_utf8(cargo.current_dir(&folder).output().unwrap().stderr).unwrap();
        assert!(printed.contains("strip=symbols"), "{printed}");
    }

    #[test]
    fn windows_gets_a_static_runtime_and_macos_a_minimum_version() {
        let set = |target, own: Option<&str>| {
            variables(target, |_| own.map(String::from)).map(|(name, value)| format!("{name}={value}"))
        };
        assert_eq!(set("x86_64-pc-windows-msvc", Some("-g")).unwrap(), "RUSTFLAGS=-g -Ctarget-feature=+crt-static");
        assert_eq!(set("x86_64-apple-darwin", None).unwrap(), "MACOSX_DEPLOYMENT_TARGET=11.0");
        assert_eq!(set("aarch64-apple-darwin", Some("14.0")).unwrap(), "MACOSX_DEPLOYMENT_TARGET=14.0");
        assert_eq!(set("x86_64-unknown-linux-gnu", None), None);
    }
}
