//! The manual lists the requests and versions that the broker serves.

use crate::fail_with;
use crate::files::read;
use crate::sources::source;

/// Differences between the manual's table of requests and the table of the wire crate.
fn wrong_versions(page: &str, wire: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    let table = page.split("| request | versions |").nth(1).and_then(|rest| rest.split("\n\n").next()).unwrap_or("");
    let mut rows = 0;
    for row in table.lines().skip(2) {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let range = cells.get(2).and_then(|versions| versions.split_once('–'));
        let (Some(name), Some((min, max))) = (cells.get(1), range) else {
            wrong.push(format!("docs/broker.md: not a row of requests: {row}"));
            continue;
        };
        rows += 1;
        let entries = [format!("ApiKey::{name},{min},{max}"), format!("ApiKey::{name},min:{min},max:{max}")];
        if !entries.iter().any(|entry| wire.contains(entry)) {
            wrong.push(format!("docs/broker.md: the broker does not serve {name} {min}–{max}"));
        }
    }
    let served = wire.split("SUPPORTED:").nth(1).and_then(|rest| rest.split("];").next()).unwrap_or("");
    let there = served.matches("ApiKey::").count();
    if rows != there {
        wrong.push(format!("docs/broker.md has {rows} requests, the broker serves {there}"));
    }
    wrong
}

#[test]
fn the_manual_lists_the_supported_requests() {
    let page = read("docs/broker.md");
    fail_with(wrong_versions(&page, &source(&["impl/wire/src"])));
}

#[test]
fn wrong_versions_in_the_manual_are_reported() {
    let wire = "SUPPORTED:&[X]=&[range(ApiKey::Fetch,4,17),range(ApiKey::Produce,0,11),];INTERNAL";
    let page = "| request | versions | note |\n|---|---|---|\n| Fetch | 4–17 | |\n| Produce | 0–11 | |\n\nMore.";
    assert_eq!(wrong_versions(page, wire), [""; 0]);
    assert_eq!(wrong_versions(&page.replace("17", "18"), wire).len(), 1);
    assert_eq!(wrong_versions(&page.replace("| Produce | 0–11 | |\n", ""), wire).len(), 1);
}
