//! The time of a typical small test with a real client, which is the program in `dev/bench/whole_test`.

use std::process::Command;

use anyhow::{Context as _, ensure};

use crate::report::median;
use crate::system::{Places, System};

pub(crate) const TITLE: &str = "A whole test: ms";
pub(crate) const FIRST: &str = "the first, with the start";
pub(crate) const LATER: &str = "each later one";

const TESTS: usize = 50;

/// What Testcontainers and others set, so that a group forms at once.
const SETTINGS: [&str; 3] =
    ["group.initial.rebalance.delay.ms=0", "offsets.topic.num.partitions=1", "offsets.topic.replication.factor=1"];

/// Starts one node and runs the tests. Returns the rows of the table.
pub(crate) fn measure(system: System, places: &Places) -> anyhow::Result<[(&'static str, f64); 2]> {
    let cluster = system.start(places, 1, &SETTINGS.map(String::from))?;
    let mut client = Command::new(places.target.join("whole_test"));
    let output = client.args([&cluster.bootstrap, &TESTS.to_string(), system.name()]).output()?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let ms = |micros: &str| micros.parse().map(|micros: f64| micros / 1e3);
    let mut times: Vec<f64> = String::from_utf8(output.stdout)?.lines().map(ms).collect::<Result<_, _>>()?;
    let (first, later) = times.split_first_mut().context("no test has run")?;
    Ok([(FIRST, cluster.to_metadata.as_secs_f64() * 1e3 + *first), (LATER, median(later))])
}
