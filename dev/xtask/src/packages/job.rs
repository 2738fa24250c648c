//! A folder outside the checkout, and the commands that run in it.

use std::ffi::{OsStr, OsString};
#[cfg(unix)]
pub(crate) use std::os::unix::fs::symlink;
#[cfg(windows)]
pub(crate) use std::os::windows::fs::symlink_dir as symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

use super::archive::{Entry, put};
use super::{Binary, Source};
use crate::dist::at;

/// What tools leave beside the sources.
const GENERATED: [&str; 4] = ["target", "dist", "node_modules", "__pycache__"];

/// Programs that have another name on Windows.
const ON_WINDOWS: [(&str, &str); 3] = [("python3", "python"), ("npm", "npm.cmd"), ("mvn", "mvn.cmd")];

pub(crate) struct Job<'a> {
    pub(crate) root: &'a Path,
    /// The package's folder in the checkout.
    pub(crate) sources: PathBuf,
    pub(crate) folder: PathBuf,
    /// The subfolder where commands run.
    pub(crate) project: PathBuf,
    path: OsString,
    proxy: &'a str,
}

impl<'a> Job<'a> {
    pub(crate) fn new(root: &'a Path, name: &str, folder: PathBuf, proxy: &'a str) -> Result<Self, String> {
        let project = folder.join("project");
        fs::create_dir_all(&project).map_err(at(&project))?;
        let mut path = env::var_os("PATH").unwrap_or_default();
        if name != "rust" {
            path = without_rust(&path, &folder).map_err(at(&folder))?;
        }
        Ok(Job { root, sources: root.join("packages").join(name), folder, project, path, proxy })
    }

    /// Copies a folder of the package's sources into the project.
    pub(crate) fn stage(&self, folder: &str) -> Result<(), String> {
        copy(&self.sources.join(folder), &self.project)
    }

    /// A command in the project. Spaces separate the arguments.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>, arguments: &str) -> Command {
        let mut command = Command::new(local_name(program.as_ref()));
        command.args(arguments.split_whitespace()).current_dir(&self.project);
        command.env("PATH", &self.path).env_remove("BELLWETHER_BINARY");
        command
    }

    /// Like [`Job::using`]. A package from git has no binary, so `BELLWETHER_BINARY` names one.
    pub(super) fn as_user(&self, command: Command, binary: &Binary, source: Source) -> Command {
        let mut command = self.using(command);
        if let Source::Git(_) = source {
            command.env("BELLWETHER_BINARY", &binary.path);
        }
        command
    }

    /// Prepares a command that uses the installed package.
    pub(crate) fn using(&self, mut command: Command) -> Command {
        command
            .env("STAND_IN", self.root.join("packages/stand_in.py"))
            .env("XDG_CACHE_HOME", self.folder.join("cache"));
        command
            .env("HTTP_PROXY", self.proxy)
            .env("http_proxy", self.proxy)
            .env_remove("NO_PROXY")
            .env_remove("no_proxy");
        command
    }

    /// Clones the repository, and returns its folder `packages`.
    pub(crate) fn clone_packages(&self, url: &str) -> Result<PathBuf, String> {
        self.command("git", "clone --quiet --depth 1").args([url, "../clone"]).run()?;
        Ok(self.folder.join("clone/packages"))
    }

    /// Unpacks an archive beside the project.
    pub(crate) fn unpack(&self, archive: impl AsRef<OsStr>) -> Result<(), String> {
        self.command("tar", "-xzf").arg(archive).args(["-C", ".."]).run()
    }

    pub(crate) fn add_licence(&self, folder: &Path) -> Result<(), String> {
        copy(&self.root.join("LICENSE"), &folder.join("LICENSE"))
    }

    /// The licence, for a folder of an archive.
    pub(crate) fn licence(&self, folder: &str) -> Result<Entry, String> {
        Ok(Entry::new(format!("{folder}/LICENSE"), read(&self.root.join("LICENSE"))?))
    }
}

fn local_name(program: &OsStr) -> &OsStr {
    let other = ON_WINDOWS.iter().find(|(name, _)| cfg!(windows) && program == *name);
    other.map_or(program, |(_, name)| name.as_ref())
}

pub(crate) fn read(path: &Path) -> Result<String, String> {
    fs::read_to_string(path).map_err(at(path))
}

/// Replaces the first occurrence of a text in a file, which must have it.
pub(crate) fn replace(path: &Path, old: &str, new: &str) -> Result<(), String> {
    let text = read(path)?;
    if !text.contains(old) {
        return Err(format!("{} does not contain {old}", path.display()));
    }
    put(path, text.replacen(old, new, 1))
}

/// Runs a command that must succeed. Several run at once, so the output is shown only as part of an error.
pub(crate) trait Run {
    fn printed(&mut self) -> Result<String, String>;

    fn run(&mut self) -> Result<(), String> {
        self.printed().map(drop)
    }
}

impl Run for Command {
    fn printed(&mut self) -> Result<String, String> {
        let words = std::iter::once(self.get_program()).chain(self.get_args());
        let line = words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ");
        let output = self.output().map_err(|e| format!("{line}: {e}"))?;
        let [out, err] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        if output.status.success() { Ok(out) } else { Err(format!("{line} ({})\n{out}{err}", output.status)) }
    }
}

/// Copies a file, or a folder without its hidden and generated files.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<(), String> {
    if !from.is_dir() {
        to.parent().map_or(Ok(()), fs::create_dir_all).map_err(at(to))?;
        return fs::copy(from, to).map(drop).map_err(at(from));
    }
    for entry in fs::read_dir(from).map_err(at(from))? {
        let name = entry.map_err(at(from))?.file_name();
        if !name.to_string_lossy().starts_with('.') && !GENERATED.iter().any(|generated| name == *generated) {
            copy(&from.join(&name), &to.join(&name))?;
        }
    }
    Ok(())
}

/// A PATH without Rust, and without a `bellwether` that could hide a package's missing binary. A folder with one of
/// these programs is replaced by a folder of links to its other programs.
fn without_rust(path: &OsStr, scratch: &Path) -> io::Result<OsString> {
    const HIDDEN: [&str; 4] = ["cargo", "rustc", "rustup", "bellwether"];
    let mut folders: Vec<PathBuf> = env::split_paths(path).collect();
    for (index, folder) in folders.iter_mut().enumerate() {
        if HIDDEN.iter().any(|name| folder.join(name).with_extension(env::consts::EXE_EXTENSION).exists()) {
            let links = scratch.join(format!("path-{index}"));
            fs::create_dir(&links)?;
            // On Windows a link needs a privilege, so the new folder stays empty.
            for entry in fs::read_dir(&*folder)?.filter(|_| cfg!(unix)) {
                let name = entry?.file_name();
                if !HIDDEN.iter().any(|hidden| name == *hidden) {
                    symlink(folder.join(&name), links.join(name))?;
                }
            }
            *folder = links;
        }
    }
    env::join_paths(folders).map_err(io::Error::other)
}
