//! Collects the results of the selected tests: as tables on the terminal, and as a page.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use anyhow::{Context as _, bail};
use bellwether_kafka::Kafka;

use crate::harness::Harness;
use crate::install::{self, Places, install_all};
use crate::page::{Entry, Page};
use crate::plan::{Args, Plan};
use crate::run_files::RunFiles;
use crate::scenario::Scenario;
use crate::table::{self, GroupRow, Row, Summary, markdown, markdown_of_groups, versions_and_faults};
use crate::{franz_tests, guarantees, security, shares, transactions};

/// Runs the tests that the arguments select, and prints their tables. Returns whether all have passed.
pub(crate) fn check(
    args: &Args,
    program: &Path,
    places: &Places,
    get_kafka: impl FnOnce() -> anyhow::Result<Option<Kafka>>,
) -> anyhow::Result<bool> {
    let begun = Instant::now();
    let plan = Plan::new(args);
    let clients = plan.clients();
    if clients.is_empty() && !plan.franz_tests {
        bail!("nothing to run: these clients have no such tests");
    }
    if args.kafka && plan.security.is_empty() && plan.guarantees.is_empty() {
        bail!("--kafka is for the tests of guarantees and of TLS, SASL and ACLs, and none is selected");
    }
    let installed = install_all(&clients, places)?;
    let needs_suite = plan.franz_tests || plan.franz_shares || plan.franz_logins;
    let suite = needs_suite.then(|| install::franz_tests(places)).transpose()?;
    let kafka = get_kafka()?;
    eprintln!("{} clients are ready after {:.0} s", clients.len(), begun.elapsed().as_secs_f64());

    let files = RunFiles::new(args.keep.as_deref(), &places.build)?;
    let harness = Harness { args, program, installed: &installed, files: &files };
    let has_passed = match &args.departure {
        Some(id) => harness.reproduce(id, kafka.as_ref())?,
        None => run_tables(&harness, plan, suite.as_ref(), kafka.as_ref())?,
    };
    files.end_run(files.dir(), has_passed);
    Ok(has_passed)
}

fn run_tables(
    harness: &Harness<'_>,
    plan: Plan,
    suite: Option<&franz_tests::Suite>,
    kafka: Option<&Kafka>,
) -> anyhow::Result<bool> {
    let args = harness.args;
    let count = if args.ci { 5_000 } else { args.records };
    let rows = if plan.alone.is_empty() { Vec::new() } else { harness.rows(&plan.alone, count)? };
    let groups = if plan.groups.is_empty() { Vec::new() } else { harness.group_rows(plan.groups)? };
    let transactions = harness.transaction_rows(plan.transactions)?;
    let shares = harness.share_rows(plan.shares)?;
    let tests = [(plan.franz_tests, &franz_tests::TESTS[..]), (plan.franz_shares, &franz_tests::SHARES)];
    let tests = tests.into_iter().filter(|(is_wanted, _)| *is_wanted).flat_map(|(_, tests)| tests).copied();
    let mut franz = suite.map_or(Ok(Vec::new()), |suite| harness.franz_rows(suite, tests))?;
    let logins = suite.filter(|_| plan.franz_logins);
    let (secured, logins) = harness.security_rows(&plan.security, kafka, logins)?;
    franz.extend(logins);
    let claims = harness.guarantee_rows(&plan.guarantees, kafka)?;
    let others: Vec<Summary> = transactions
        .iter()
        .map(transactions::Row::summary)
        .chain(shares.iter().map(|row| row.summary.clone()))
        .chain(secured.iter().map(security::Row::summary))
        .chain(franz.iter().map(|row| row.summary.clone()))
        .chain(claims.iter().map(|row| row.summary.clone()))
        .collect();
    let table = markdown(&rows)
        + &markdown_of_groups(&groups)
        + &transactions::markdown(&transactions)
        + &shares::markdown(&shares)
        + &security::markdown(&secured)
        + &franz_tests::markdown(&franz)
        + &guarantees::markdown(&claims)
        + &versions_and_faults(&rows, &groups, &others);
    println!("{table}");
    if let Some(out) = &args.out {
        let page = Page {
            records: count,
            kills: if args.ci { 2 } else { args.kills },
            kafka: kafka.map(|_| security::KAFKA),
            steady: rows.iter().flat_map(|row| row.entries(Scenario::Steady)).collect(),
            killed: rows.iter().flat_map(|row| row.entries(Scenario::Kill)).collect(),
            groups: groups.iter().map(|row| Entry::judged(row.client.name, row.protocol.name(), row.good())).collect(),
            transactions: transactions.iter().map(transactions::Row::entry).collect(),
            shares: shares.into_iter().map(|row| row.entry).collect(),
            logins: secured.iter().flat_map(security::Row::entries).collect(),
            franz: franz.iter().map(|row| Entry::judged(row.test, "", row.summary.good())).collect(),
            runs: table::runs(&rows, &groups, &others),
        };
        let results = guarantees::markdown(&claims) + &page.markdown() + &table::failures(&rows, &groups, &others);
        std::fs::write(out, heading()? + &results).with_context(|| out.display().to_string())?;
    }
    Ok(rows.iter().all(Row::good) && groups.iter().all(GroupRow::good) && others.iter().all(Summary::good))
}

/// The head of the file: the set-up, the command, the date and the machine.
fn heading() -> anyhow::Result<String> {
    let output_of = |program: &str, arguments: &[&str]| -> anyhow::Result<String> {
        let output = Command::new(program).args(arguments).output().with_context(|| program.to_string())?;
        Ok(String::from_utf8_lossy(&output.stdout).trim().to_string())
    };
    let cores = std::thread::available_parallelism().map_or(0, usize::from);
    let mut text = String::from("# Clients\n\n");
    let _ = writeln!(
        text,
        "We test nine clients against our broker, two of them in two versions, and also Kafka Streams. A controller and three\n\
         brokers run as separate processes with their data on disk, and each kill is a SIGKILL. Topics have 6 partitions,\n\
         replication factor 3 and min.insync.replicas=2. [The tests' README](../tests/clients/README.md) has the method.\n\n\
         `cargo xtask clients {}` generated this page on {}, on {} {} with {cores} cores.\n",
        std::env::args().skip(1).collect::<Vec<_>>().join(" "),
        output_of("date", &["-u", "+%Y-%m-%d"])?,
        output_of("uname", &["-s"])?,
        output_of("uname", &["-m"])?,
    );
    Ok(text)
}
