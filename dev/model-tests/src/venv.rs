//! Python environments with pinned packages, created in the target directory on first use.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Why an environment could not be created.
#[derive(Debug, thiserror::Error)]
pub enum VenvError {
    /// Creating a file or a process failed.
    #[error("{}: {source}", path.display())]
    Io {
        /// Its path.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// Python or pip failed, for instance without a network.
    #[error("{command} failed:\n{stderr}")]
    Failed {
        /// The command.
        command: String,
        /// The end of its standard error.
        stderr: String,
    },
}

/// Returns the `python` of an environment in `folder` that has exactly the packages in `requirements` (the path of a
/// requirements.txt). Creates the environment, or recreates it if the requirements have changed.
pub fn python(folder: &Path, requirements: &Path) -> Result<PathBuf, VenvError> {
    let io = |path: &Path| {
        let path = path.to_path_buf();
        move |source| VenvError::Io { path, source }
    };
    let python = folder.join("bin").join("python");
    let wanted = fs::read(requirements).map_err(io(requirements))?;
    if let Some(parent) = folder.parent() {
        fs::create_dir_all(parent).map_err(io(parent))?;
    }
    let lock = folder.with_extension("lock");
    let file = fs::File::create(&lock).map_err(io(&lock))?;
    // Several threads and processes may need it at the same time. Closing the file releases the lock.
    file.lock().map_err(io(&lock))?;
    let made = folder.join("made-for.txt");
    if fs::read(&made).ok().as_ref() != Some(&wanted) {
        if folder.exists() {
            // Remove a partly built or outdated environment.
            fs::remove_dir_all(folder).map_err(io(folder))?;
        }
        let install = |pip: &mut Command| {
            run(pip.args(["install", "--quiet", "--only-binary", ":all:", "--requirement"]).arg(requirements))
        };
        run(Command::new("python3").args(["-m", "venv", "--without-pip"]).arg(folder))?;
        // Installing pip takes seconds, so the system's is tried first. It may be missing, or too old for `--python`.
        install(Command::new("python3").args(["-m", "pip", "--python"]).arg(&python)).or_else(|_| {
            run(Command::new("python3").args(["-m", "venv"]).arg(folder))?;
            install(Command::new(&python).args(["-m", "pip"]))
        })?;
        fs::write(&made, wanted).map_err(io(&made))?;
    }
    Ok(python)
}

fn run(command: &mut Command) -> Result<(), VenvError> {
    let shown = format!("{command:?}");
    let path = PathBuf::from(command.get_program());
    let output = command.output().map_err(|source| VenvError::Io { path, source })?;
    if output.status.success() {
        return Ok(());
    }
    let stderr = String::from_utf8_lossy(&output.stderr);
    let lines: Vec<&str> = stderr.lines().collect();
    Err(VenvError::Failed { command: shown, stderr: lines[lines.len().saturating_sub(15)..].join("\n") })
}
