//! The command line, and the runs that it selects.

use std::path::PathBuf;

use crate::catalog::{
    CLIENTS, CLIENTS_GATE, COMPRESSIONS, Client, GATE, Processing, Protocol, SECURITY_GATE, SHARING, TRANSACTIONS_GATE,
    named,
};
use crate::guarantees::{EXAMPLES, LIBRARIES, Library};
use crate::scenario::Scenario;
use crate::schedules;

/// Test every client with records of 1 KiB: acks=all, 6 partitions, replication factor 3, min.insync.replicas 2.
///
/// Each client writes and reads with every compression type that it supports, first undisturbed, then while a leader is
/// killed with SIGKILL. The records read must be those written: complete, equal and in order. Then it runs as the
/// members of a group, in every protocol that it supports, while a member and the coordinator are killed: every record
/// must be processed, and no committed offset may go back. Finally it reads, transforms and writes in transactions,
/// while members, leaders and coordinators are killed: the output must hold each input exactly once. Share
/// consumers go through the same kills, and must accept every record. A client also logs in over TLS with each mechanism, and
/// must be refused with wrong credentials or without permission.
///
/// With --schedules, five of the clients instead work through random schedules of ordinary operations, such as restarts
/// and reassignments. No record may be lost, skipped or repeated, and no client may fail more often than on Apache Kafka.
///
/// Exit codes: 0 all tests pass; 1 a test fails; 2 something is missing; 3 a schedule could not be carried out.
#[derive(clap::Parser)]
#[command(
    name = "cargo xtask clients",
    after_help = "Example: cargo xtask clients --records 5000 --client java --client sarama\n\
                  Example: cargo xtask clients --schedules 20 --seed 1 --kafka"
)]
pub(crate) struct Args {
    /// Number of records per client and compression type. Groups always read 12,000
    #[arg(long, default_value_t = 100_000)]
    pub(crate) records: usize,
    /// Run what CI runs: 5,000 records, 4,500 for groups, 2 kills in transactions and, unless clients are named, only
    /// five clients, only while a leader is killed, some of their groups, one client's transactions and logins, and
    /// a few of the runs of --guarantees
    #[arg(long, conflicts_with_all = ["records", "kills"])]
    pub(crate) ci: bool,
    /// Test only these clients
    #[arg(long = "client", value_name = "NAME", value_parser = CLIENTS.iter().map(|c| c.name).collect::<Vec<_>>())]
    pub(crate) clients: Vec<String>,
    /// Test only groups
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    groups: bool,
    /// Test only transactions
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    transactions: bool,
    /// Test only share groups, with franz-go's own tests of them
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    shares: bool,
    /// Run only franz-go's own tests TestTxnEtl and TestGroupETL. Can be combined with --groups and --transactions
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    franz_tests: bool,
    /// Test only TLS, SASL and ACLs, with franz-go's own tests of SASL
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    security: bool,
    /// Try the answers of `bellwether guarantees` on the six clients that it knows: no "never" may be refuted
    #[arg(long, conflicts_with_all = ["scenarios", "compressions", "records"])]
    guarantees: bool,
    /// Only try the defaults that `bellwether lint` assumes, on old and new versions of the clients
    #[arg(long, conflicts_with_all = [
        "records", "ci", "clients", "groups", "transactions", "shares", "franz_tests", "security", "guarantees",
        "departure", "kafka", "kills", "scenarios", "compressions", "out", "broker_arguments", "keep",
    ])]
    pub(crate) defaults: bool,
    /// Only keep a producer and a member of five clients open over this many resets, and over a restart in memory after
    /// every fourth
    #[arg(long, value_name = "N", conflicts_with_all = [
        "records", "groups", "transactions", "shares", "franz_tests", "security", "guarantees", "defaults",
        "departure", "kafka", "kills", "scenarios", "compressions", "out",
    ])]
    pub(crate) resets: Option<usize>,
    /// Reproduce one section of specs/clients.md, and print what was sent, acknowledged and stored
    #[arg(long, value_name = "ID", value_parser = departures(), conflicts_with_all = ["clients", "ci", "out"])]
    pub(crate) departure: Option<String>,
    /// Run the tests of TLS, SASL and ACLs against Apache Kafka too: each client must get the same errors from both.
    /// With --guarantees or --departure, reproduce the departures on Apache Kafka instead of our broker. With
    /// schedules, repeat each one in which a client fails on both brokers, and shrink it if the fault is ours
    #[arg(long, conflicts_with_all = ["scenarios", "compressions"])]
    pub(crate) kafka: bool,
    /// Number of processes killed in each test of transactions or of a share group
    #[arg(long, default_value_t = 20)]
    pub(crate) kills: usize,
    /// Run only these scenarios, and no groups or transactions
    #[arg(long = "scenario", value_name = "NAME", value_enum)]
    scenarios: Vec<Scenario>,
    /// Use only these compression types, and no groups or transactions
    #[arg(long = "compression", value_name = "NAME", value_parser = COMPRESSIONS.to_vec())]
    pub(crate) compressions: Vec<String>,
    /// Write a summary of the results to this file, with date, machine and versions
    #[arg(long, value_name = "FILE")]
    pub(crate) out: Option<PathBuf>,
    /// The broker program [default: next to this one]
    #[arg(long, value_name = "PROGRAM")]
    pub(crate) program: Option<PathBuf>,
    /// An extra argument for every broker, such as --broker-argument=--mutant
    #[arg(long = "broker-argument", value_name = "ARGUMENT", allow_hyphen_values = true)]
    pub(crate) broker_arguments: Vec<String>,
    /// Keep the data, logs and traces of all runs in this directory. Otherwise only failed runs keep theirs
    #[arg(long, value_name = "DIR")]
    pub(crate) keep: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) schedules: schedules::Options,
}

fn departures() -> Vec<&'static str> {
    let mut ids: Vec<_> = EXAMPLES.iter().map(|example| example.id).collect();
    ids.dedup();
    ids
}

impl Args {
    /// Whether this is the gate's selection.
    fn is_gate(&self) -> bool {
        self.ci && self.clients.is_empty()
    }

    /// The scenarios of the clients that write and read without a group, in the order in which they run.
    pub(crate) fn scenarios(&self) -> impl Iterator<Item = Scenario> {
        [Scenario::Steady, Scenario::Kill].into_iter().filter(|scenario| match self.scenarios.is_empty() {
            true => !self.is_gate() || *scenario == Scenario::Kill,
            false => self.scenarios.contains(scenario),
        })
    }
}

/// The rows of each table.
#[derive(Default)]
pub(crate) struct Plan {
    /// The clients that write and read without a group.
    pub(crate) alone: Vec<&'static Client>,
    pub(crate) groups: Vec<(&'static Client, Protocol)>,
    pub(crate) transactions: Vec<(&'static Client, Processing)>,
    pub(crate) shares: Vec<&'static Client>,
    pub(crate) franz_tests: bool,
    /// Whether franz-go's own tests of share groups are run.
    pub(crate) franz_shares: bool,
    /// The clients that log in.
    pub(crate) security: Vec<&'static Client>,
    /// Whether franz-go's own tests of SASL are run.
    pub(crate) franz_logins: bool,
    /// The clients on which the answers of `bellwether guarantees` are tried.
    pub(crate) guarantees: Vec<&'static Library>,
}

impl Plan {
    pub(crate) fn new(args: &Args) -> Plan {
        if let Some(id) = &args.departure {
            let has_it = |library: &&Library| library.examples().any(|example| example.id == id);
            return Plan { guarantees: LIBRARIES.iter().filter(has_it).collect(), ..Plan::default() };
        }
        let tables_named =
            args.groups || args.transactions || args.shares || args.franz_tests || args.security || args.guarantees;
        let all_tables = !tables_named && args.scenarios.is_empty() && args.compressions.is_empty();
        let gate = args.is_gate();
        let wanted = |name: &str| args.clients.is_empty() || args.clients.iter().any(|named| named == name);
        let franz_tests = args.franz_tests || (all_tables && !args.ci && wanted("franz-go"));
        let mut plan = Plan { franz_tests, ..Plan::default() };
        for client in
            CLIENTS.iter().filter(|client| wanted(client.name) && (!gate || CLIENTS_GATE.contains(&client.name)))
        {
            if !tables_named && !client.compressions.is_empty() {
                plan.alone.push(client);
            }
            if all_tables || args.groups {
                let protocols = client.groups.iter().filter(|p| !gate || GATE.contains(&(client.name, **p)));
                plan.groups.extend(protocols.map(|protocol| (client, *protocol)));
            }
            if (all_tables || args.transactions) && (!gate || client.name == TRANSACTIONS_GATE) {
                plan.transactions.extend(client.transactions.map(|processing| (client, processing)));
            }
            if (args.shares || all_tables && !gate) && SHARING.contains(&client.name) {
                plan.shares.push(client);
            }
            let logs_in = !client.compressions.is_empty() && (!gate || client.name == SECURITY_GATE);
            if (all_tables || args.security) && logs_in {
                plan.security.push(client);
            }
            if args.guarantees || all_tables && gate {
                plan.guarantees.extend(LIBRARIES.iter().find(|library| library.program == client.name));
            }
        }
        plan.franz_shares = !args.ci && plan.shares.iter().any(|client| client.name == "franz-go");
        plan.franz_logins = !args.ci && plan.security.iter().any(|client| client.name == "franz-go");
        plan
    }

    /// The clients that have a row in any table.
    pub(crate) fn clients(&self) -> Vec<&'static Client> {
        let mut used = self.alone.clone();
        used.extend(self.groups.iter().map(|(client, _)| client));
        used.extend(self.transactions.iter().map(|(client, _)| client));
        used.extend(&self.shares);
        used.extend(&self.security);
        used.extend(self.guarantees.iter().filter_map(|library| named(library.program)));
        CLIENTS.iter().filter(|client| used.iter().any(|other| other.name == client.name)).collect()
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    fn args(flags: &str) -> Args {
        Args::parse_from(std::iter::once("clients").chain(flags.split_whitespace()))
    }

    fn plan(flags: &str) -> Plan {
        Plan::new(&args(flags))
    }

    #[test]
    fn only_the_gate_leaves_out_the_undisturbed_run() {
        for (flags, scenarios) in [
            ("", &[Scenario::Steady, Scenario::Kill][..]),
            ("--ci --client java", &[Scenario::Steady, Scenario::Kill]),
            ("--ci", &[Scenario::Kill]),
            ("--ci --scenario steady", &[Scenario::Steady]),
        ] {
            assert_eq!(Vec::from_iter(args(flags).scenarios()), scenarios, "{flags}");
        }
    }

    #[test]
    fn flags_select_tables_and_rows() {
        for (flags, rows) in [
            ("", (11, 17, 8, true)),
            ("--ci", (5, 5, 1, false)),
            ("--groups", (0, 17, 0, false)),
            ("--scenario kill", (11, 0, 0, false)),
            ("--transactions --franz-tests", (0, 0, 8, true)),
            ("--transactions --client sarama", (0, 0, 1, false)),
            ("--client kafka-streams", (0, 0, 1, false)),
        ] {
            let plan = plan(flags);
            assert_eq!(
                (plan.alone.len(), plan.groups.len(), plan.transactions.len(), plan.franz_tests),
                rows,
                "{flags}"
            );
        }
    }

    #[test]
    fn flags_select_the_clients_that_log_in() {
        for (flags, rows) in [
            ("", (11, true)),
            ("--ci", (1, false)),
            ("--groups", (0, false)),
            ("--security --kafka --client kcat", (1, false)),
        ] {
            let plan = plan(flags);
            assert_eq!((plan.security.len(), plan.franz_logins), rows, "{flags}");
        }
        assert!(plan("--security").alone.is_empty());
    }

    #[test]
    fn flags_select_the_clients_whose_guarantees_are_tried() {
        for (flags, guarantees, others) in [
            ("", 0, true),
            ("--ci", 4, true),
            ("--guarantees", 6, false),
            ("--guarantees --ci", 4, false),
            ("--guarantees --client confluent-kafka", 1, false),
            ("--departure client.kafkajs-idempotence", 1, false),
        ] {
            let plan = plan(flags);
            assert_eq!((plan.guarantees.len(), !plan.groups.is_empty()), (guarantees, others), "{flags}");
        }
    }

    #[test]
    fn ci_does_not_install_kafka_streams() {
        let installs = |flags| plan(flags).clients().iter().any(|client| client.name == "kafka-streams");
        assert!(installs("") && !installs("--ci"));
    }
}
