//! The pages of `specs/`, embedded so that the binary needs no other files.

macro_rules! pages {
    ($($path:literal,)* $(elsewhere: $($outside:literal,)*)?) => {
        &[
            $((concat!("specs/", $path), include_str!(concat!("../../specs/", $path))),)*
            $($(($outside, include_str!(concat!("../../", $outside))),)*)?
        ]
    };
}

/// The path and text of the summary, and then of every page that it lists.
pub(super) const PAGES: &[(&str, &str)] = pages![
    "SUMMARY.md",
    "README.md",
    "statements.md",
    "replication.md",
    "acks.md",
    "election.md",
    "reassignment.md",
    "offsets.md",
    "groups.md",
    "transactions.md",
    "quorum.md",
    "shares.md",
    "compaction.md",
    "exactly-once.md",
    "access.md",
    "guarantees.md",
    "witnesses.md",
    "traces.md",
    "trace-fields.md",
    "tla/README.md",
    "deviations.md",
    "findings/README.md",
    "findings/reelected-leader.md",
    "findings/request-twice.md",
    "findings/programs/README.md",
    "findings/clean-stop.md",
    "findings/found-again.md",
    "decisions/0001-events-are-actions.md",
    "decisions/0002-controller-on-any-log.md",
    "decisions/0003-high-watermark-as-its-own-step.md",
    "decisions/0004-metadata-records.md",
    "decisions/0005-leader-forgets-followers.md",
    "decisions/0006-start-is-crash-and-recovery.md",
    "decisions/0007-own-engine.md",
    "decisions/0008-waits-are-one-request-each.md",
    "decisions/0009-producers-without-a-state.md",
    "decisions/0010-oracle-of-groups.md",
    "decisions/0011-oracle-of-transactions.md",
    "decisions/0012-brokers-read-committed-metadata.md",
    "decisions/0013-faults-in-the-environment.md",
    "decisions/0014-recorded-searches.md",
    "decisions/0015-reduction.md",
    "decisions/0016-one-build-and-the-tree.md",
    "decisions/0017-what-fails-lint.md",
    "decisions/0018-the-packages-of-a-release.md",
    "decisions/0019-evidence-in-the-sweep.md",
    "decisions/0020-traces-of-kafka.md",
    "decisions/0021-compaction-is-its-own-model.md",
    "decisions/0022-source-code-as-tokens.md",
    "decisions/0023-the-schema-registry.md",
    "decisions/0024-exactly-once-is-its-own-model.md",
    "decisions/0025-coordinators-confirm.md",
    "kafka.md",
    "findings/dropped-proposal.md",
    "findings/raised-min-isr.md",
    "findings/removed-replica.md",
    "findings/split-fetch.md",
    "findings/share-groups.md",
    "findings/blocked-elections.md",
    "findings/stuck-reassignment.md",
    "findings/transaction-coordinator.md",
    "findings/compaction.md",
    "findings/consumer-groups.md",
    "findings/group-coordinator.md",
    "findings/controller.md",
    "findings/deposed-coordinator.md",
    "findings/fetch-without-epoch.md",
    "findings/failed-disk.md",
    "disks.md",
    "clients.md",
    elsewhere:
    "model/deviations.md",
    "impl/deviations.md",
    "conformance/oracle/deviations.md",
];

/// The pictures that the pages show, except those of mutants, which `spec --html` draws itself.
pub(super) const PICTURES: &[(&str, &str)] = pages![
    "pictures/acks.svg",
    "pictures/acks.one-is-lost.svg",
    "pictures/compaction.svg",
    "pictures/election.svg",
    "pictures/election.unclean-loses.svg",
    "pictures/exactly-once.svg",
    "pictures/groups.svg",
    "pictures/offsets.svg",
    "pictures/offsets.record-skipped.svg",
    "pictures/offsets.zombie-refused.svg",
    "pictures/quorum.svg",
    "pictures/reassignment.svg",
    "pictures/replication.svg",
    "pictures/replication.truncation-happens.svg",
    "pictures/shares.svg",
    "pictures/transactions.svg",
];

/// The path and text of a page, by its path with or without `specs/`. An anchor after the path is ignored.
pub(super) fn find(page: &str) -> Option<(&'static str, &'static str)> {
    let page = page.split_once('#').map_or(page, |(path, _anchor)| path);
    PAGES.iter().copied().find(|(path, _)| *path == page || path.strip_prefix("specs/") == Some(page))
}

/// The pages that the book for users has too. The others are for maintainers.
pub(super) fn of_the_book() -> impl Iterator<Item = (&'static str, &'static str)> {
    let others = ["SUMMARY.md", "decisions/", "findings/programs/", "tla/"];
    let is_in_book = move |page: &str| others.iter().all(|other| !page.starts_with(other));
    PAGES.iter().copied().filter(move |(path, _)| path.strip_prefix("specs/").is_some_and(is_in_book))
}

/// The first paragraph of a page below `specs/`.
pub(crate) fn introduction(page: &str) -> Option<&'static str> {
    find(page)?.1.split("\n\n").nth(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_page_of_the_summary_is_embedded() {
        let listed = PAGES[0].1.split("](").skip(1).filter_map(|rest| rest.split_once(')'));
        let missing = |path: &&str| find(path.trim_start_matches("../")).is_none();
        assert_eq!(listed.map(|(path, _)| path).filter(missing).collect::<Vec<_>>(), [""; 0]);
    }

    #[test]
    fn the_search_has_the_same_pages_as_the_book() {
        let contents = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/SUMMARY.md")).unwrap();
        let listed = PAGES.iter().map(|(path, _)| *path).filter(|path| contents.contains(&format!("/{path})")));
        assert_eq!(Vec::from_iter(of_the_book().map(|(path, _)| path)), Vec::from_iter(listed));
    }

    #[test]
    fn the_address_of_a_finding_names_its_page() {
        assert_eq!(find("findings/controller.md#a-section").unwrap().0, "specs/findings/controller.md");
    }

    #[test]
    fn every_picture_is_embedded_unless_it_shows_a_mutant() {
        for shown in PAGES.iter().flat_map(|(_, page)| page.split("](pictures/").skip(1)) {
            let (name, _) = shown.split_once(".svg").unwrap();
            let is_embedded = PICTURES.iter().any(|(path, _)| *path == format!("specs/pictures/{name}.svg"));
            assert_eq!(is_embedded, name.parse::<bellwether_trace::Rule>().is_err(), "{name}");
        }
    }
}
