//! Asks `bellwether guarantees` about a producer's settings, on a cluster whose own settings lose nothing.

use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, bail, ensure};
use serde_json::Value;

use super::history::Anomaly;
use super::settings::{Library, Settings};

const CLUSTER: &str = "default.replication.factor=3\nmin.insync.replicas=2\n";

/// What the command says about one anomaly.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Claim {
    Never,
    /// The model allows the anomaly.
    May,
    /// The model rules the anomaly out, but the departure with this id allows it.
    Departure(String),
}

#[derive(Clone, Debug)]
pub(super) struct Answers {
    /// In the order of [`Anomaly::ALL`].
    pub(super) claims: Vec<Claim>,
    /// The settings after each proposed repair.
    pub(super) repaired: Vec<Settings>,
}

/// Returns `None` if the command says that the client would not start. Its input files go into `dir`.
pub(super) fn ask(
    program: &Path,
    dir: &Path,
    library: &Library,
    settings: &Settings,
) -> anyhow::Result<Option<Answers>> {
    let (cluster, producer) = (dir.join("server.properties"), dir.join("producer.properties"));
    std::fs::write(&cluster, CLUSTER)?;
    std::fs::write(&producer, library.spell(settings).join("\n") + "\n")?;
    let mut command = Command::new(program);
    command.args(["guarantees", "--format", "json", "--threads", "1", "--client", library.name]);
    let output = command.arg("--config").arg(cluster).arg("--producer").arg(producer).output()?;
    let errors = String::from_utf8_lossy(&output.stderr);
    if output.status.code() == Some(2) && errors.contains("would not start") {
        return Ok(None);
    }
    let about = || format!("`guarantees` for {}", library.describe(settings));
    ensure!(output.status.success(), "{} ended with {}: {errors}", about(), output.status);
    let json = serde_json::from_slice(&output.stdout).with_context(about)?;
    parse(&json, library, settings).map(Some).with_context(about)
}

fn parse(json: &Value, library: &Library, settings: &Settings) -> anyhow::Result<Answers> {
    let mut answers = Answers { claims: Vec::new(), repaired: Vec::new() };
    for question in Anomaly::ALL.map(Anomaly::name) {
        let found = json["answers"].as_array().into_iter().flatten().find(|answer| answer["question"] == question);
        let answer = found.with_context(|| format!("no answer to '{question}'"))?;
        answers.claims.push(match (answer["answer"].as_str(), answer["departure"]["id"].as_str()) {
            (Some("never"), None) => Claim::Never,
            (Some("may"), None) => Claim::May,
            (Some("may"), Some(id)) => Claim::Departure(id.to_owned()),
            _ => {
                bail!("the answer to '{question}' is {}, with the departure {}", answer["answer"], answer["departure"])
            }
        });
        if let Some(change) = answer["change"].as_array() {
            let change = library.read(change.iter().map(|word| word.as_str().unwrap_or_default()))?;
            answers.repaired.push(settings.clone().into_iter().chain(change).collect());
        }
    }
    Ok(answers)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::settings::LIBRARIES;
    use super::*;

    #[test]
    fn claims_and_repairs_are_read_and_an_undecided_answer_is_an_error() {
        let java = &LIBRARIES[0];
        let settings = java.read(["acks=1", "retries=0"]).unwrap();
        let mut json = json!({"answers": [
            {"question": "reordered", "answer": "may", "departure": {"id": "client.a"}, "change": null},
            {"question": "repeated", "answer": "never", "departure": null},
            {"question": "lost", "answer": "may", "change": ["acks=all"]},
        ]});
        let answers = parse(&json, java, &settings).unwrap();
        assert_eq!(answers.claims, [Claim::May, Claim::Never, Claim::Departure("client.a".into())]);
        assert_eq!(answers.repaired, [java.read(["acks=all", "retries=0"]).unwrap()]);
        json["answers"][1]["answer"] = "undecided".into();
        assert!(parse(&json, java, &settings).is_err());
    }
}
