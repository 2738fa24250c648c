//! Shows the broker's report for a test that has failed.

use std::fs::OpenOptions;
use std::io::{self, IsTerminal as _, Write as _};
use std::time::{SystemTime, UNIX_EPOCH};
use std::{env, thread};

use crate::{Broker, Error, responses};

/// Prints the report if its thread panics before it is dropped. See [`Broker::explain`].
#[derive(Debug)]
#[must_use = "keep it in a variable until the test ends"]
pub struct Explainer<'a> {
    broker: &'a Broker,
    since: SystemTime,
}

impl Drop for Explainer<'_> {
    fn drop(&mut self) {
        if thread::panicking()
            && let Some(report) = self.broker.print_report(self.since)
        {
            self.broker.keep_if_wanted(&report);
        }
    }
}

impl Broker {
    /// Explains a failed test, with the likely cause first.
    pub fn report(&self) -> Result<String, Error> {
        self.report_since(UNIX_EPOCH)
    }

    /// For a broker that outlives the test, such as one in a `static`. If the test panics while it holds the returned
    /// value, that prints the report on what clients have done since this call.
    pub fn explain(&self) -> Explainer<'_> {
        self.explain_since(SystemTime::now())
    }

    pub(crate) fn explain_since(&self, since: SystemTime) -> Explainer<'_> {
        Explainer { broker: self, since }
    }

    fn report_since(&self, since: SystemTime) -> Result<String, Error> {
        let path = match since.duration_since(UNIX_EPOCH).unwrap_or_default().as_millis() {
            0 => "/timeline".to_owned(),
            ms => format!("/timeline?since_ms={ms}"),
        };
        self.call("GET", &path, None, |json| Some(responses::list(&json["report"], responses::text)?.join("\n")))
    }

    /// Returns the text, or None if the broker does not respond. The harness shows it only if the test fails.
    pub(crate) fn print_report(&self, since: SystemTime) -> Option<String> {
        let report = self.report_since(since).ok()?;
        let text = if report.is_empty() { report } else { format!("Kafka report:\n{report}\n") };
        eprint!("{text}");
        Some(text)
    }

    /// With BELLWETHER_KEEP, shows the report and waits for Ctrl-C.
    pub(crate) fn keep_if_wanted(&self, report: &str) {
        if env::var_os("BELLWETHER_KEEP").is_none_or(|keep| keep.is_empty() || keep == "0") {
            return;
        }
        let (thread, control) = (thread::current(), self.control());
        show_at_once(&format!(
            "\n{} failed.\n{report}BELLWETHER_KEEP: the broker's page is at http://{control}/ until you press Ctrl-C.\n",
            thread.name().unwrap_or("A test"),
        ));
        // Ctrl-C also ends the broker, so this returns even if the code under test handles the signal.
        self.child.wait_for_end();
    }
}

/// Bypasses the harness's capture. The text also goes to the terminal, because nextest captures the whole process.
fn show_at_once(text: &str) {
    let _ = io::stderr().write_all(text.as_bytes());
    if !io::stderr().is_terminal()
        && let Ok(mut terminal) =
            OpenOptions::new().write(true).open(if cfg!(windows) { "CONOUT$" } else { "/dev/tty" })
    {
        let _ = terminal.write_all(text.as_bytes());
    }
}
