//! Runs franz-go's own integration tests, unchanged, against a cluster.

use std::fmt::Write as _;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use anyhow::Context as _;
use bellwether_client::{Client as Admin, ClientConfig};
use bellwether_workload::cluster::{Cluster, ClusterSpec};

use crate::security::{Listener, Node, PASSWORD, USER};
use crate::table::Summary;
use crate::traces::judge_traces;

/// The tests to run. Each copies records through a chain of groups whose members join and leave.
pub(crate) const TESTS: [&str; 2] = ["TestTxnEtl", "TestGroupETL"];
/// The tests of share groups that need a cluster. None has subtests.
pub(crate) const SHARES: [&str; 3] = ["TestShareGroupETL", "TestShareGroupAckOnClose", OFFSETS_ADMIN];
/// This test needs a coordinator that is ready: franz-go does not retry AlterShareGroupOffsets after NOT_COORDINATOR.
const OFFSETS_ADMIN: &str = "TestShareGroupOffsetsAdmin";
/// The tests of SASL. None has subtests.
const LOGINS: [&str; 3] = ["TestOAuthAuth", "TestSCRAMAuth", "TestSCRAMAuthBadCredentials"];
pub(crate) const RECORDS: &str = "20000";

/// The compiled tests of the package `kgo`.
pub(crate) struct Suite {
    pub(crate) program: PathBuf,
    pub(crate) version: String,
}

/// The results of a test.
pub(crate) struct Row {
    pub(crate) test: &'static str,
    /// The subtests that passed.
    passed: Vec<String>,
    pub(crate) summary: Summary,
}

impl Suite {
    /// Starts a cluster, runs one test on it, and checks the traces.
    pub(crate) async fn row(&self, test: &'static str, mut spec: ClusterSpec) -> anyhow::Result<Row> {
        let begun = Instant::now();
        let log = spec.dir.join("test.log");
        // The tests expect a cluster without faults, and keep all cores busy: use Kafka's default timeouts.
        for (name, value) in [
            ("broker.session.timeout.ms", "9000"),
            ("replica.lag.time.max.ms", "30000"),
            ("replica.fetch.wait.max.ms", "500"),
            // TestShareGroupETL waits for every record, but its members can release one five times, which archives it.
            ("group.share.delivery.count.limit", "10"),
        ] {
            spec.config.push((name.into(), value.into()));
        }
        let mut cluster = match test {
            OFFSETS_ADMIN => start_with_coordinator(spec).await?,
            _ => Cluster::start(spec).await?,
        };
        let (success, output) = self.run(test, &[("KGO_SEEDS", cluster.bootstrap().join(","))], &log)?;
        let outcome = match SHARES.contains(&test) {
            true => check(test, success, &output).map(|()| vec!["none".into()]),
            false => judge(test, success, &output),
        };
        let trace =
            cluster.stop().await.map_err(|error| error.to_string()).and_then(|()| judge_traces(cluster.traces()));
        let summary = Summary {
            name: format!("franz-go, {test}"),
            versions: format!("franz-go {}", self.version),
            failure: outcome.clone().err(),
            trace: Some(trace),
            seconds: begun.elapsed().as_secs_f64(),
        };
        Ok(Row { test, passed: outcome.unwrap_or_default(), summary })
    }

    /// Runs the tests of SASL against a node.
    pub(crate) fn logins(&self, node: &Node) -> anyhow::Result<Vec<Row>> {
        let variables = [
            ("KGO_SEEDS", node.address(Listener::Plaintext)),
            ("KGO_TEST_SCRAM_SEEDS", node.address(Listener::Clear)),
            ("KGO_TEST_OAUTH_SEEDS", node.address(Listener::Clear)),
            ("KGO_TEST_SCRAM", format!("{USER}:{PASSWORD}")),
        ];
        let row = |test| {
            let begun = Instant::now();
            let (success, output) = self.run(test, &variables, &node.dir.join(format!("{test}.log")))?;
            let summary = Summary {
                name: format!("franz-go, {test}"),
                versions: format!("franz-go {}", self.version),
                failure: check(test, success, &output).err(),
                trace: None,
                seconds: begun.elapsed().as_secs_f64(),
            };
            Ok(Row { test, passed: vec!["none".into()], summary })
        };
        LOGINS.into_iter().map(row).collect()
    }

    /// Returns whether the test's program succeeded, and its output.
    fn run(&self, test: &str, variables: &[(&str, String)], log: &Path) -> anyhow::Result<(bool, String)> {
        let file = File::create(log).with_context(|| log.display().to_string())?;
        let status = Command::new(&self.program)
            .args(["-test.v", "-test.timeout=10m", &format!("-test.run=^{test}$")])
            .envs(variables.iter().cloned())
            .envs([("KGO_TEST_RECORDS", RECORDS), ("KGO_TEST_RF", "3")])
            .stdout(file.try_clone()?)
            .stderr(file)
            .status()
            .with_context(|| self.program.display().to_string())?;
        Ok((status.success(), String::from_utf8_lossy(&std::fs::read(log)?).into_owned()))
    }
}

/// Starts a cluster in which all groups have the same coordinator, and waits until it answers.
async fn start_with_coordinator(mut spec: ClusterSpec) -> anyhow::Result<Cluster> {
    spec.config.push(("offsets.topic.num.partitions".into(), "1".into()));
    let cluster = Cluster::start(spec).await?;
    let admin = Admin::connect(&cluster.bootstrap(), ClientConfig::default()).await?;
    admin.committed("any-group", "any-topic", 1).await.context("the group coordinator is not ready")?;
    Ok(cluster)
}

/// Checks that a test has passed. Go also reports success for tests that are skipped or do not exist; here, those fail.
fn check(test: &str, success: bool, output: &str) -> Result<(), String> {
    let lines = || output.lines().map(str::trim);
    let is_bad = |line: &&str| ["--- FAIL", "--- SKIP", "panic:"].iter().any(|start| line.starts_with(start));
    let bad: Vec<&str> = lines().filter(is_bad).collect();
    if !success || !bad.is_empty() {
        return Err(format!("it did not pass: {}", bad.join("; ")));
    }
    let passed = format!("--- PASS: {test} ");
    if lines().any(|line| line.starts_with(&passed)) { Ok(()) } else { Err("it did not run".into()) }
}

/// Returns the subtests that passed. There must be some.
fn judge(test: &str, success: bool, output: &str) -> Result<Vec<String>, String> {
    check(test, success, output)?;
    let lines = || output.lines().map(str::trim);
    let prefix = format!("--- PASS: {test}/");
    let mut passed: Vec<String> =
        lines().filter_map(|line| line.strip_prefix(&prefix)?.split(' ').next()).map(String::from).collect();
    passed.sort();
    if passed.is_empty() { Err("no subtest ran".into()) } else { Ok(passed) }
}

/// The table of these tests, if there are any rows.
pub(crate) fn markdown(rows: &[Row]) -> String {
    if rows.is_empty() {
        return String::new();
    }
    let mut text = format!(
        "## franz-go's own tests, with `KGO_TEST_RECORDS={RECORDS}`\n\n| test | result | subtests |\n|---|---|---|\n"
    );
    for row in rows {
        let result = if row.summary.failure.is_none() { "ok" } else { "**FAILED**" };
        let _ = writeln!(text, "| {} | {result} | {} |", row.test, row.passed.join(", "));
    }
    text + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_passes_only_if_all_its_subtests_ran_and_passed() {
        let passed = "--- PASS: T (2s)\n    --- PASS: T/range/848 (1s)\n";
        assert_eq!(judge("T", true, passed).unwrap(), ["range/848"]);
        assert!(judge("T", false, passed).is_err());
        assert!(judge("T", true, &format!("{passed}    --- SKIP: T/static (0s)")).unwrap_err().contains("T/static"));
        assert!(judge("T", false, "panic: test timed out").unwrap_err().contains("timed out"));
        assert_eq!(judge("T", true, "testing: warning: no tests to run\nPASS").unwrap_err(), "it did not run");
        assert_eq!(judge("T", true, "--- PASS: T (2s)").unwrap_err(), "no subtest ran");
    }
}
