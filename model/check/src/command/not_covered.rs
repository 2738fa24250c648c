//! The findings about Apache Kafka's coordinators that its model does not reproduce, or only in part.

use bellwether_model::check::Report;
use bellwether_model::kafka::Protocol;
use serde::Serialize;

use super::summary::{List, explored_models};

/// Findings of one page.
#[derive(Serialize)]
pub(super) struct NotCovered {
    /// The models whose results these findings limit.
    #[serde(skip)]
    models: &'static [&'static str],
    /// The page, as `bellwether spec` takes it.
    page: &'static str,
    /// The headings of the findings.
    findings: &'static [&'static str],
}

const ALL: &[NotCovered] = &[
    NotCovered {
        models: &["groups", "exactly-once"],
        page: "findings/consumer-groups.md",
        findings: &["A late JoinGroup"],
    },
    NotCovered {
        models: &["groups", "exactly-once"],
        page: "findings/group-coordinator.md",
        findings: &[
            "An upgrade in the first rebalance",
            "A member without a session",
            "A failover after a downgrade",
            "An upgrade after a downgrade",
            "A static member with other topics",
        ],
    },
    NotCovered {
        models: &["transactions", "exactly-once"],
        page: "findings/transaction-coordinator.md",
        findings: &[
            "A partition without a leader gets no marker",
            "A zombie gets its successor's epoch",
            "The second retry after a new producer id is fenced",
        ],
    },
    NotCovered {
        models: &["shares"],
        page: "findings/share-groups.md",
        findings: &[
            "A full window after a gap stops a partition",
            "A deleted gap stops a partition",
            "A start within an aborted batch fails fetches",
            "The log start passes records in flight",
        ],
    },
    NotCovered {
        models: &["groups", "transactions", "shares", "exactly-once"],
        page: "findings/README.md",
        findings: &["Minor findings", "Withheld findings"],
    },
];

/// The findings that the explored models miss. None unless they are models of Kafka.
pub(super) fn of(found: &Report) -> Vec<&'static NotCovered> {
    let applies = |page: &&NotCovered| explored_models(found).any(|model| page.models.contains(&model));
    ALL.iter().filter(|_| found.protocol != Protocol::Design).filter(applies).collect()
}

pub(super) fn list(found: &Report) -> Option<List> {
    let line = |page: &NotCovered| format!("{}: {}.", page.page, page.findings.join(". "));
    let lines = Vec::from_iter(of(found).into_iter().map(line));
    let title = "Seen on Apache Kafka, but not covered by its model (read them with `bellwether spec PAGE`):";
    (!lines.is_empty()).then(|| List { title: Some(title.to_owned()), lines })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(page: &str) -> String {
        std::fs::read_to_string(format!("{}/../../specs/{page}", env!("CARGO_MANIFEST_DIR"))).unwrap()
    }

    #[test]
    fn a_finding_about_a_coordinator_is_either_a_missing_rule_or_named_as_not_covered() {
        let kafka = read("kafka.md");
        let missing_rules = Vec::from_iter(kafka.lines().filter(|line| line.starts_with("| [")));
        for name in ["consumer-groups", "group-coordinator", "transaction-coordinator", "share-groups"] {
            let page = format!("findings/{name}.md");
            let text = read(&page);
            let headings = text.lines().filter_map(|line| line.strip_prefix("## "));
            for finding in headings.filter(|heading| !["In the model", "Found again in 4.1.0"].contains(heading)) {
                let link = format!("({page}#{})", finding.to_lowercase().replace(' ', "-").replace('\'', ""));
                let is_in_model = missing_rules.iter().any(|row| row.contains(&link));
                let is_named = ALL.iter().any(|named| named.page == page && named.findings.contains(&finding));
                assert_ne!(is_in_model, is_named, "{page}: {finding}");
            }
        }
    }

    #[test]
    fn the_named_findings_exist() {
        for NotCovered { page, findings, .. } in ALL {
            let text = read(page);
            findings.iter().for_each(|finding| assert!(text.contains(&format!("\n## {finding}\n")), "{finding}"));
        }
    }
}
