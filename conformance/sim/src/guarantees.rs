//! Runs the suite's checks of Kafka's guarantees on a simulated cluster. In simulated time, they can wait for any
//! timer.

use std::time::Duration;

use bellwether_broker::Rules;
use bellwether_client::{Client, ClientConfig};
use bellwether_suite::{CheckStatus, Nodes, Options, Suite};

use crate::cluster::{BROKERS, ClusterConfig};
use crate::quorum::Quorum;
use crate::run::{Observed, RunResult, simulate};

const TIMERS: [(&str, &str); 3] =
    [("log.cleaner.backoff.ms", "500"), ("log.initial.task.delay.ms", "0"), ("log.retention.check.interval.ms", "500")];

/// Checks all guarantees. Each check that does not pass is a finding. With an even seed, the brokers keep their records
/// in memory.
pub fn guarantees(seed: u64, rules: Rules) -> RunResult {
    let setup = ClusterConfig {
        settings: TIMERS.into(),
        in_memory: seed.is_multiple_of(2),
        ..ClusterConfig::new(Quorum::default(), rules)
    };
    simulate(("the guarantees", seed), setup, async |cluster| {
        let options = Options {
            only: vec!["guarantees".into()],
            duration: Duration::from_secs(60),
            ..Options::new(cluster.bootstrap())
        };
        let connect = async {
            Client::connect(&options.bootstrap, ClientConfig::default())
                .await?
                .wait_for_brokers(BROKERS as usize)
                .await?;
            Suite::connect(options.clone()).await
        };
        let mut findings = match connect.await {
            Ok(suite) => {
                let checks = suite.run(Nodes::new(&mut *cluster, Vec::new()), |_| {}).await.checks.into_iter();
                let not_passed = checks.filter(|check| check.outcome != CheckStatus::Passed);
                not_passed.map(|check| format!("{}: {}", check.name(), check.why.unwrap_or_default())).collect()
            }
            Err(error) => vec![format!("no broker responds: {error}")],
        };
        findings.extend(cluster.shut_down_all().await);
        Observed::of(findings)
    })
}
