//! What a command writes to the terminal: its output, its error, and its progress.

use std::io::{IsTerminal as _, Write as _};
use std::process::ExitCode;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::Format;

/// Where no progress bar can be seen, long work writes a line this often.
const LINE_EVERY: Duration = Duration::from_secs(60);

/// The exit code of a command. If the command has failed, prints its error.
pub fn exit_code(outcome: anyhow::Result<ExitCode>) -> ExitCode {
    outcome.unwrap_or_else(|error| {
        // The error may be that the terminal is gone.
        let _ = writeln!(std::io::stderr(), "error: {error:#}");
        ExitCode::from(2)
    })
}

/// Writes to standard output. Its reader may close the pipe early, as `head` does.
pub fn print(text: &str) -> anyhow::Result<()> {
    match std::io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => Err(error.into()),
        _ => Ok(()),
    }
}

/// A spinner for work of unknown length. It is shown only on a terminal, and never with JSON output.
pub fn progress_bar(human: bool) -> ProgressBar {
    let shown = human && std::io::stderr().is_terminal();
    let target = if shown { ProgressDrawTarget::stderr() } else { ProgressDrawTarget::hidden() };
    let bar = ProgressBar::with_draw_target(None, target);
    if let Ok(style) = ProgressStyle::with_template("{spinner} {elapsed} {msg}") {
        bar.set_style(style);
    }
    bar
}

/// Stands in for a bar that is hidden, as in a pipe or the log of a CI job. Says at once what the command will do,
/// unless its output is JSON. Then writes the bar's state once a minute, until the bar is finished.
pub fn announce(bar: &ProgressBar, format: Format, plan: &str) {
    if !bar.is_hidden() {
        return;
    }
    if format == Format::Human {
        let _ = writeln!(std::io::stderr(), "{plan}");
    }
    let bar = bar.downgrade();
    // One step of the work may take minutes, so the lines have their own thread. Without one, they are left out.
    let _ = std::thread::Builder::new().spawn(move || {
        loop {
            std::thread::sleep(LINE_EVERY);
            let Some(bar) = bar.upgrade().filter(|bar| !bar.is_finished()) else { return };
            let _ = writeln!(std::io::stderr(), "{}", state_of(&bar));
        }
    });
}

fn state_of(bar: &ProgressBar) -> String {
    let mut line = format!("still running after {} s", bar.elapsed().as_secs());
    line.extend(bar.length().map(|all| format!(", {} of {all} done", bar.position())));
    line.extend(Some(bar.message()).filter(|message| !message.is_empty()).map(|message| format!(": {message}")));
    line
}
