//! The page of the manual: what each test covers, and which clients had which result. Equal results share a line.

use crate::franz_tests;
use crate::table::{Summary, item};

/// The result of a client in one case of a test, such as a compression type.
pub(crate) struct Entry {
    client: String,
    case: String,
    result: String,
}

impl Entry {
    pub(crate) fn new(client: &str, case: &str, result: &str) -> Entry {
        Entry { client: client.into(), case: case.into(), result: result.into() }
    }

    pub(crate) fn judged(client: &str, case: &str, passed: bool) -> Entry {
        Entry::new(client, case, if passed { "ok" } else { "**FAILED**" })
    }
}

/// The parameters and the results of all tests. A test without entries did not run.
#[derive(Default)]
pub(crate) struct Page {
    pub(crate) records: usize,
    pub(crate) kills: usize,
    /// The version of Apache Kafka with which logins were compared.
    pub(crate) kafka: Option<&'static str>,
    pub(crate) steady: Vec<Entry>,
    pub(crate) killed: Vec<Entry>,
    pub(crate) groups: Vec<Entry>,
    pub(crate) transactions: Vec<Entry>,
    pub(crate) shares: Vec<Entry>,
    pub(crate) logins: Vec<Entry>,
    pub(crate) franz: Vec<Entry>,
    pub(crate) runs: Vec<Summary>,
}

impl Page {
    pub(crate) fn markdown(&self) -> String {
        let Page { records, kills, .. } = self;
        let steady = format!(
            "Each client writes {records} records of 1 KiB with each compression type, with acks=all and without idempotence.\n\
             The records read must be complete, identical, and in order within each partition."
        );
        let killed = "A leader is killed and restarted while the client writes and reads. A client is idempotent unless it is\n\
                      marked *at least once*; *twice* counts its duplicates.";
        let groups = "Members and the coordinator are killed, and every record must be processed at least once. A *changing*\n\
                      group switches from the consumer protocol to the classic protocol and back.\n\
                      A group reads 12,000 records (4,500 with `--ci`).";
        let transactions = format!(
            "Members, leaders and coordinators are killed {kills} times, and every input must count exactly once. A member\n\
             that exits with a fatal error, as some clients do in a failover, is replaced."
        );
        let shares = format!(
            "Members, leaders and coordinators are killed {kills} times, and every record must be accepted. A member\n\
             that exits is replaced."
        );
        let compared = self.kafka.map_or("Apache Kafka was not run.".into(), |version| {
            format!(
                "Unless a case has failed, Apache Kafka {version} gave the same results and the same error messages."
            )
        });
        let logins = format!(
            "Each client logs in to one node, writes and reads. *Denials* are attempts with a wrong password or scope, an\n\
             expired certificate or a missing permission. *refused* means that the right password fails, because that\n\
             version of librdkafka repeats its own nonce in SCRAM's last message.\n{compared}"
        );
        let franz = format!("These run with `KGO_TEST_RECORDS={}`, and all subtests must pass.", franz_tests::RECORDS);
        [
            section("Without faults", &steady, &self.steady),
            section("A leader is killed", killed, &self.killed),
            section("Groups", groups, &self.groups),
            section("Transactions", &transactions, &self.transactions),
            section("Share groups", &shares, &self.shares),
            section("Logins over TLS", &logins, &self.logins),
            section("franz-go's own tests", &franz, &self.franz),
            self.versions_and_traces(),
        ]
        .concat()
    }

    fn versions_and_traces(&self) -> String {
        let traces: Vec<_> = self.runs.iter().filter_map(|run| run.trace.as_ref()).collect();
        let accepted = traces.iter().filter(|trace| trace.is_ok()).count();
        let mut text = format!(
            "## Versions and traces\n\n\
             The brokers' traces were checked in {} of {} runs, and the model accepted {accepted}.\n\n",
            traces.len(),
            self.runs.len(),
        );
        let versions = self.runs.iter().filter(|run| !run.versions.is_empty()).map(|run| (&run.versions, ()));
        text.extend(grouped(versions).into_iter().map(|(versions, _)| item(versions)));
        text
    }
}

fn section(title: &str, about: &str, entries: &[Entry]) -> String {
    if entries.is_empty() {
        return String::new();
    }
    let clients = grouped(entries.iter().map(|entry| (entry.client.as_str(), entry)));
    let results = grouped(clients.into_iter().map(|(client, entries)| (described(&entries), client)));
    let lines = results.into_iter().map(|(result, clients)| item(&format!("{}: {result}", clients.join(", "))));
    format!("## {title}\n\n{about}\n\n{}\n", lines.collect::<String>())
}

/// Each result of one client, followed by its cases.
fn described(entries: &[&Entry]) -> String {
    let results = grouped(entries.iter().map(|entry| (&entry.result, entry.case.as_str())));
    let parts = results.into_iter().map(|(result, cases)| match cases[..] {
        [""] => result.clone(),
        _ => format!("{result} ({})", cases.join(", ")),
    });
    parts.collect::<Vec<_>>().join("; ")
}

/// The values of each key, in the order in which the keys first appear.
fn grouped<K: PartialEq, V>(pairs: impl Iterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut groups: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in pairs {
        match groups.iter_mut().find(|(known, _)| *known == key) {
            Some((_, values)) => values.push(value),
            None => groups.push((key, vec![value])),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_share_a_line_only_if_all_their_results_are_equal() {
        let cases = |(client, passed)| [Entry::judged(client, "none", true), Entry::judged(client, "gzip", passed)];
        let steady = [("a", true), ("b", false), ("c", true)].into_iter().flat_map(cases).collect();
        let text = Page { steady, ..Page::default() }.markdown();
        assert!(text.contains("\n- a, c: ok (none, gzip)\n- b: ok (none); **FAILED** (gzip)\n"), "{text}");
        assert!(!text.contains("## Groups"), "{text}");
    }

    #[test]
    fn rejected_and_unchecked_traces_do_not_count_as_accepted() {
        let run = |trace| Summary { name: "a".into(), versions: "a 1".into(), failure: None, trace, seconds: 0.0 };
        let runs = [Some(Ok(7)), Some(Err("no".into())), None].map(run).into();
        let text = Page { runs, ..Page::default() }.markdown();
        assert!(text.ends_with("checked in 2 of 3 runs, and the model accepted 1.\n\n- a 1\n"), "{text}");
    }
}
