//! The generated parts of the specs and their pictures are up to date. `BELLWETHER_REWRITE=1` writes them.

use std::collections::BTreeSet;

use bellwether_trace::Invariant;

use crate::fail_with;
use crate::files::{names_in, read, stale};
use crate::generator::markdown::{MARK, parts};
use crate::generator::pages::{overview, protocol_page};
use crate::generator::pictures::draw;
use crate::generator::predicates::predicate;
use crate::generator::verdicts::Evidence;

const OVERVIEW: &str = "README.md";

#[test]
fn the_pages_say_what_the_models_the_proofs_and_kafkas_traces_show() {
    let evidence = Evidence::gather();
    let mut wrong = Vec::new();
    for name in names_in("specs", ".md") {
        let path = format!("specs/{name}");
        let page = read(&path);
        if name == OVERVIEW {
            wrong.extend(stale(&path, &overview(&page, &evidence)));
        } else if page.contains("\n### rule[") {
            wrong.extend(stale(&path, &protocol_page(&page, &evidence)));
        }
    }
    fail_with(wrong);
}

#[test]
fn a_page_that_hides_a_violation_by_kafka_or_rewords_an_invariant_is_corrected() {
    let page = format!("### invariant[acks.all-is-durable]\n\nAll is well.\n\n*Why.* So.\n\n{MARK}\nKafka keeps it.\n");
    let corrected = protocol_page(&page, &Evidence::gather());
    assert!(corrected.contains("**violated**") && corrected.contains("findings/removed-replica.md"), "{corrected}");
    assert!(corrected.contains("*Why.* So.") && !corrected.contains("well") && !corrected.contains("keeps it"));
}

#[test]
#[should_panic(expected = "does Kafka violate 'No loss'?")]
fn an_overview_that_hides_a_violation_by_kafka_is_refused() {
    overview("# Guarantees\n\n### No loss\n\n- **Invariant:** [acks.all-is-durable](acks.md)\n", &Evidence::gather());
}

#[test]
fn possibilities_have_a_heading_of_their_own_and_say_can() {
    for name in names_in("specs", ".md") {
        let (page, mut chapter) = (read(&format!("specs/{name}")), "");
        for (heading, _) in parts(&page) {
            chapter = heading.strip_prefix("## ").unwrap_or(chapter);
            let Some(id) = heading.strip_prefix("### invariant[") else { continue };
            let invariant: Invariant = id.trim_end_matches(']').parse().unwrap();
            let is_possibility = invariant.kind() == bellwether_trace::Kind::Sometimes;
            assert_eq!(chapter == "What can happen", is_possibility, "{invariant} is under {chapter}");
            assert!(!is_possibility || invariant.statement().contains(" can "), "{invariant}");
        }
    }
}

#[test]
fn a_predicate_shows_more_than_the_name_of_a_function_or_a_flag() {
    assert!(predicate(Invariant::LogMatching).contains("fn log_matching<"));
    assert!(predicate(Invariant::OffsetsByOwner).contains("// stolen: Whether a commit was accepted"));
    assert!(predicate(Invariant::CompactionStaysAborted).contains("fn misjudged("));
    assert!(predicate(Invariant::TxnConvergence).contains("fn settled("));
}

#[test]
fn the_pictures_are_those_that_the_pages_show() {
    let pages: String = names_in("specs", ".md").iter().map(|name| read(&format!("specs/{name}"))).collect();
    let shown: BTreeSet<&str> = pages.split("](pictures/").skip(1).filter_map(|rest| rest.split(')').next()).collect();
    let check = |file: &&str| stale(&format!("specs/pictures/{file}"), &(draw(file.trim_end_matches(".svg")) + "\n"));
    fail_with(shown.iter().filter_map(check).collect());
    assert_eq!(names_in("specs/pictures", ".svg"), Vec::from_iter(shown));
}
