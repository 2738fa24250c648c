//! Installs the linters, and the tools that check a release and other platforms, below `target/lint`, and runs them.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Arc, Mutex, OnceLock};

use super::tree::{self, Tree};
use crate::dist::at;
use crate::packages::Run as _;

type Outcome = Result<(), String>;

pub(crate) struct Tools {
    pub(super) tree: Tree,
    pub(super) folder: PathBuf,
    /// Whether to build staticcheck even if a prebuilt one is at hand.
    pub(super) builds_staticcheck: bool,
    done: Mutex<BTreeMap<String, Arc<OnceLock<Outcome>>>>,
    /// Makes a second run wait, because it would stage its files in the same folders.
    _lock: File,
}

impl Tools {
    pub(crate) fn new(root: &Path) -> Result<Tools, String> {
        let folder = root.join("target/lint");
        fs::create_dir_all(&folder).map_err(at(&folder))?;
        let lock = File::create(folder.join("lock")).map_err(at(&folder))?;
        lock.lock().map_err(at(&folder))?;
        let tree = Tree::read(root, &folder)?;
        Ok(Tools { tree, folder, builds_staticcheck: false, done: Mutex::default(), _lock: lock })
    }

    /// A command in a folder of the tree. Spaces separate the arguments.
    pub(crate) fn command(&self, folder: impl AsRef<Path>, program: impl AsRef<OsStr>, arguments: &str) -> Command {
        let mut command = Command::new(program);
        command.args(arguments.split_whitespace()).current_dir(self.tree.root.join(folder));
        command
    }

    /// Does the work once in this run. Linters that need it at the same time wait for its outcome.
    pub(super) fn once(&self, name: &str, work: impl FnOnce() -> Outcome) -> Outcome {
        let cell = Arc::clone(self.done.lock().map_err(|e| e.to_string())?.entry(name.to_owned()).or_default());
        cell.get_or_init(work).clone()
    }

    /// Returns the folder of a tool. `fill` installs it there, unless an earlier run has done so for the same `pins`.
    pub(crate) fn install(
        &self,
        name: &str,
        pins: &str,
        fill: impl FnOnce(&Path) -> Outcome,
    ) -> Result<PathBuf, String> {
        let folder = self.folder.join("tools").join(name);
        // The stamp includes the folder, because some tools depend on the path where they were installed.
        let (stamp, wanted) = (folder.join("made-for.txt"), format!("{}\n{pins}", folder.display()));
        self.once(name, || {
            if fs::read_to_string(&stamp).is_ok_and(|found| found == wanted) {
                return Ok(());
            }
            tree::empty(&folder)?;
            fill(&folder)?;
            fs::write(&stamp, wanted).map_err(at(&stamp))
        })?;
        Ok(folder)
    }

    /// The command that installs packages of conda-forge in the subfolder `env`.
    pub(crate) fn micromamba(&self, folder: &Path) -> Command {
        let mut create = self.command(folder, "micromamba", "create --quiet --yes --override-channels -c conda-forge");
        // micromamba registers each environment in the home folder. So give it a separate home folder, but keep the
        // user's settings.
        create.env("HOME", folder).env("MAMBA_ROOT_PREFIX", self.folder.join("mamba"));
        for (variable, file) in [("CONDARC", ".condarc"), ("MAMBARC", ".mambarc")] {
            let settings = env::home_dir().map(|home| home.join(file)).filter(|path| path.exists());
            create.envs(settings.filter(|_| env::var_os(variable).is_none()).map(|path| (variable, path)));
        }
        create.arg("--prefix").arg(folder.join("env"));
        create
    }

    /// conda-forge's build of a program. None without micromamba, or if there is no such build for this platform.
    pub(crate) fn prebuilt(&self, program: &str, version: &str) -> Option<PathBuf> {
        let installed = self.install(&format!("{program}-prebuilt"), version, |folder| {
            // Skip the dependencies. These programs run without them, and one dependency is a whole Go toolchain.
            self.micromamba(folder).arg("--no-deps").arg(format!("{program}={version}")).run()?;
            self.command(folder, folder.join("env/bin").join(program), "--version").run()
        });
        installed.ok().map(|folder| folder.join("env/bin").join(program))
    }
}

/// Runs a linter, and returns its output if it rejects something. An error means that it could not be started.
pub(super) fn judge(command: &mut Command) -> Result<Option<String>, String> {
    let program = Path::new(command.get_program()).file_name().unwrap_or_default().to_string_lossy().into_owned();
    let output =
        command.output().map_err(|e| format!("cannot run {program}: {e}. Install it, and put it on the PATH"))?;
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    let folder = command.get_current_dir().unwrap_or(Path::new(".")).display();
    Ok((!output.status.success()).then(|| format!("{program} in {folder} ({}):\n{printed}", output.status)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lint::tree::Sample;

    #[test]
    fn a_finding_differs_from_a_missing_tool() {
        let sh = |script| judge(Command::new("sh").args(["-c", script]));
        assert_eq!(sh("echo fine"), Ok(None));
        assert!(sh("echo out; echo err >&2; exit 1").unwrap().unwrap().ends_with("out\nerr\n"));
        assert!(judge(&mut Command::new("no-such-linter")).unwrap_err().starts_with("cannot run no-such-linter"));
    }

    #[test]
    fn a_tool_is_installed_again_for_other_pins_or_after_a_failure() {
        let Sample(tree) = &Sample::new("install", &[]);
        let installs = |pins, outcome: Outcome| {
            let mut called = false;
            let installed = Tools::new(&tree.root).unwrap().install("tool", pins, |_| {
                called = true;
                outcome.clone()
            });
            assert_eq!(installed.map(drop), outcome);
            called
        };
        assert!(installs("1", Ok(())));
        assert!(!installs("1", Ok(())));
        assert!(installs("2", Err("offline".into())));
        assert!(installs("2", Ok(())));
    }
}
