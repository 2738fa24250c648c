//! Tests each client with every kind of login over TLS, and with every kind of refusal. Its errors can be compared with
//! those that it gets from Apache Kafka.

mod node;
mod table;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, LazyLock};
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use bellwether_security::sasl::Mechanism;
use bellwether_security::sasl::scram::Hash;
use regex_automata::meta::Regex;

use crate::catalog::Client;
use crate::install::Installed;
use crate::parallel::{block_on, run_parallel};
use crate::program::Program;
use crate::report::{Records, Refusal};
use crate::scenario::{Bench, Cell};
use crate::values::{SIZE, values_of};

pub(crate) use node::{Certificates, Listener, Node, PASSWORD, USER};
pub(crate) use table::{Row, markdown};

/// The version of Apache Kafka to compare with.
pub(crate) const KAFKA: &str = "4.4.0";
const PARTITIONS: i32 = 2;
const RECORDS: usize = 100;
const TRIES: usize = 5;
const TIMEOUT: Duration = Duration::from_secs(90);

/// How a client proves who it is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Login {
    Sasl(Mechanism),
    Certificate,
}

const PLAIN: Login = Login::Sasl(Mechanism::Plain);
const SCRAM_256: Login = Login::Sasl(Mechanism::Scram(Hash::Sha256));
const SCRAM_512: Login = Login::Sasl(Mechanism::Scram(Hash::Sha512));
const BEARER: Login = Login::Sasl(Mechanism::OAuthBearer);
const LOGINS: [Login; 5] = [PLAIN, SCRAM_256, SCRAM_512, BEARER, Login::Certificate];

impl Login {
    fn name(self) -> &'static str {
        match self {
            Login::Sasl(mechanism) => mechanism.name(),
            Login::Certificate => "certificate",
        }
    }

    fn topic(self, client: &Client) -> String {
        format!("{}{}-{}", node::OPEN, client.name, self.name())
    }
}

/// A login with everything right, or with one thing wrong.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Case {
    Valid(Login),
    /// A wrong password, a token without the required scope, or an expired certificate of the client.
    Invalid(Login),
    ExpiredBroker,
    NoPermission,
    ReadOnly,
}

impl Case {
    fn all() -> impl Iterator<Item = Case> {
        let others = [Case::ExpiredBroker, Case::NoPermission, Case::ReadOnly];
        LOGINS.map(Case::Valid).into_iter().chain(LOGINS.map(Case::Invalid)).chain(others)
    }

    fn name(self) -> String {
        match self {
            Case::Valid(login) => login.name().into(),
            Case::Invalid(BEARER) => "token with a wrong scope".into(),
            Case::Invalid(Login::Certificate) => "expired certificate of the client".into(),
            Case::Invalid(login) => format!("wrong password, {}", login.name()),
            Case::ExpiredBroker => "expired certificate of the broker".into(),
            Case::NoPermission => "no permission".into(),
            Case::ReadOnly => "permission only to read".into(),
        }
    }

    fn must_work(self, client: &Client) -> bool {
        match self {
            Case::Valid(Login::Sasl(Mechanism::Scram(_))) => !client.repeats_nonce,
            Case::Valid(_) => true,
            _ => false,
        }
    }

    fn login(self) -> Login {
        match self {
            Case::Valid(login) | Case::Invalid(login) => login,
            _ => PLAIN,
        }
    }

    fn listener(self) -> Listener {
        match (self, self.login()) {
            (Case::ExpiredBroker, _) => Listener::Expired,
            (_, Login::Certificate) => Listener::Mutual,
            _ => Listener::Sasl,
        }
    }

    fn topic(self, client: &Client) -> String {
        match self {
            Case::NoPermission => node::HIDDEN.into(),
            Case::ReadOnly => node::READ_ONLY.into(),
            _ => self.login().topic(client),
        }
    }

    fn arguments(self, certificates: &Certificates) -> Vec<String> {
        let valid = !matches!(self, Case::Invalid(_));
        let path = |file: &Path| file.display().to_string();
        let mut named = vec![("ca", path(&certificates.authority))];
        match self.login() {
            Login::Certificate if valid => named.push(("certificate", path(&certificates.client))),
            Login::Certificate => named.push(("certificate", path(&certificates.expired_client))),
            Login::Sasl(mechanism) => {
                let password = match mechanism {
                    Mechanism::OAuthBearer => token(if valid { node::SCOPE } else { "other" }),
                    _ => if valid { PASSWORD } else { "wrong" }.into(),
                };
                named.extend([("mechanism", mechanism.name().into()), ("user", USER.into()), ("password", password)]);
            }
        }
        flags(named)
    }
}

/// An unsigned token that lasts an hour.
fn token(scope: &str) -> String {
    let expiry = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs() + 3600;
    let claims = format!(r#"{{"sub":"{USER}","scope":"{scope}","exp":{expiry}}}"#);
    format!("{}.{}.", BASE64_URL_SAFE_NO_PAD.encode(r#"{"alg":"none"}"#), BASE64_URL_SAFE_NO_PAD.encode(claims))
}

fn flags(named: Vec<(&str, String)>) -> Vec<String> {
    named.into_iter().flat_map(|(name, value)| [format!("--{name}"), value]).collect()
}

/// How a case ended at one broker.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Outcome {
    Worked,
    Refused(Refusal),
    /// A valid login was refused, an invalid one was accepted, or the program failed.
    Failed(String),
}

/// The last outcomes of a case.
struct Results {
    ours: Outcome,
    /// None if Apache Kafka was not run.
    kafka: Option<Outcome>,
    tries: usize,
}

/// The brokers and the files of a run.
pub(crate) struct Run<'a> {
    pub(crate) ours: &'a Node,
    pub(crate) kafka: Option<&'a Node>,
    pub(crate) certificates: &'a Certificates,
    pub(crate) installed: &'a BTreeMap<&'static str, Installed>,
    pub(crate) dir: &'a Path,
}

impl Run<'_> {
    /// Runs all cases of these clients, one client after the other.
    pub(crate) fn rows(&self, clients: &[&'static Client]) -> anyhow::Result<Vec<Row>> {
        let bytes = values_of(RECORDS, SIZE);
        let values = self.dir.join("values");
        std::fs::write(&values, &bytes)?;
        let records = Arc::new(Records::new(&bytes, SIZE, PARTITIONS));
        let topics: Vec<_> = clients.iter().flat_map(|client| LOGINS.map(|login| login.topic(client))).collect();
        for node in [Some(self.ours), self.kafka].into_iter().flatten() {
            block_on(node.prepare(&topics, PARTITIONS))?;
        }
        let row = |client: &'static Client| {
            let begun = Instant::now();
            let mut row = Row { client, versions: String::new(), results: BTreeMap::new(), seconds: 0.0 };
            let run = |case| (case, block_on(self.compare(client, case, &records, &values)));
            for (case, done) in run_parallel(Case::all().collect(), 4, run) {
                let (results, versions) = done?;
                if !versions.is_empty() {
                    row.versions = versions;
                }
                row.results.insert(case, results);
            }
            row.seconds = begun.elapsed().as_secs_f64();
            std::fs::write(self.dir.join(format!("{}.errors", client.name)), row.errors())?;
            let summary = row.summary();
            crate::harness::print_result(&summary.name, summary.good(), &summary.faults(), summary.seconds);
            Ok(row)
        };
        clients.iter().copied().map(row).collect()
    }

    /// Runs a case at each broker, and again if the errors differ: some depend on timing. For example, librdkafka
    /// reports a failed TLS handshake differently if the broker has responded before librdkafka's first read.
    async fn compare(
        &self,
        client: &Client,
        case: Case,
        records: &Arc<Records>,
        values: &Path,
    ) -> anyhow::Result<(Results, String)> {
        let mut tries = 0;
        loop {
            tries += 1;
            let (ours, versions) = self.case(client, case, self.ours, records, values).await?;
            let kafka = match self.kafka {
                Some(kafka) => Some(self.case(client, case, kafka, records, values).await?.0),
                None => None,
            };
            match (&ours, &kafka) {
                (Outcome::Refused(one), Some(Outcome::Refused(other))) if one != other && tries < TRIES => {
                    eprintln!("{}, {}: trying again after {one:?}, Kafka's {other:?}", client.name, case.name());
                }
                _ => return Ok((Results { ours, kafka, tries }, versions)),
            }
        }
    }

    /// Returns the outcome, and the versions that the program has reported.
    async fn case(
        &self,
        client: &Client,
        case: Case,
        node: &Node,
        records: &Arc<Records>,
        values: &Path,
    ) -> anyhow::Result<(Outcome, String)> {
        let installed = self.installed[client.name].clone().with_arguments(case.arguments(self.certificates));
        let (address, topic, logs) = (node.address(case.listener()), case.topic(client), node.dir.join(client.name));
        std::fs::create_dir_all(&logs)?;
        if case.must_work(client) {
            let bench = Bench {
                client,
                writer: &installed,
                reader: &installed,
                compressions: Vec::new(),
                records: records.clone(),
                values,
                size: SIZE,
                logs,
                seconds: 0.0,
                timeout: TIMEOUT,
                victim: 1,
            };
            let outcome = match bench.write_and_read(&address, topic).await {
                Cell::Good { .. } => Outcome::Worked,
                Cell::Bad(why) => Outcome::Failed(why),
            };
            return Ok((outcome, String::new()));
        }
        let partitions = PARTITIONS.to_string();
        let arguments = flags(vec![
            ("mode", "attempt".into()),
            ("bootstrap", address),
            ("topic", topic),
            ("partitions", partitions),
        ]);
        let log = logs.join(format!("{}.log", case.name().replace(',', "").replace(' ', "-")));
        let mut program = Program::start(&installed, &arguments, &log, records, false)?;
        let finished = program.finish(TIMEOUT).await;
        let report = program.report();
        let outcome = match (finished.and_then(|()| report.check_contract()), &report.refusal) {
            (Err(error), _) => Outcome::Failed(format!("{error:#}")),
            (Ok(()), None) => Outcome::Failed("it was not refused".into()),
            (Ok(()), Some(Refusal { kind, message })) => {
                Outcome::Refused(Refusal { kind: kind.clone(), message: without_addresses_and_times(message) })
            }
        };
        Ok((outcome, report.versions.clone()))
    }
}

fn without_addresses_and_times(message: &str) -> String {
    static PATTERNS: LazyLock<Regex> = LazyLock::new(|| {
        // OpenSSL's errors begin with the address of the thread.
        let address = r"127\.0\.0\.1(:|', )[0-9]+|[0-9A-F]{16}";
        let duration = "[0-9]+([.][0-9]+)? ?(ms|secs)";
        let iso_date = "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(Z|[+-][0-9:]{5})";
        let java_date = "[A-Z][a-z]{2} [A-Z][a-z]{2} [0-9]{2} [0-9:]{8} [A-Z]+ [0-9]{4}";
        Regex::new_many(&[address, duration, iso_date, java_date]).expect("the patterns are valid")
    });
    let (mut text, mut copied) = (String::new(), 0);
    for found in PATTERNS.find_iter(message) {
        text += &message[copied..found.start()];
        text += if found.pattern().as_usize() == 0 { "ADDRESS" } else { "TIME" };
        copied = found.end();
    }
    text + &message[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_and_times_are_removed_but_codes_are_kept() {
        for (message, expected) in [
            ("ssl://127.0.0.1:4093/1: alert number 45 (after 12ms)", "ssl://ADDRESS/1: alert number 45 (after TIME)"),
            ("current time 2026-01-02T03:04:05Z is late", "current time TIME is late"),
            ("NotAfter: Fri Jan 02 03:04:05 UTC 2026", "NotAfter: TIME"),
            ("[Error 58] SCRAM-SHA-256", "[Error 58] SCRAM-SHA-256"),
        ] {
            assert_eq!(without_addresses_and_times(message), expected);
        }
    }
}
