//! Generates the lists of `docs/configuration.md`, and tests that the page has them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::path::Path;

use bellwether_core::TOPIC_CONFIGS;

use super::consequences::consequence;
use super::documentation;
use super::dynamic::{RATES, is_dynamic};
use super::group::GROUP_CONFIGS;
use super::keys::{Key, NOT_YET};
use super::listeners::PROTOCOLS;
use super::table::BrokerConfig;
use super::{Config, has_effect, topic_config_of};

/// The page is written by hand up to this line.
const MARK: &str = "<!-- generated from here by impl/broker/src/config/manual.rs -->\n";
const REWRITE: &str = "BELLWETHER_REWRITE";
/// The topic setting that the controller reads only to refuse it.
const TIERED: &str = "remote.storage.enable";
/// Kafka's names for which Kafka's documentation is not enough.
const EXPLAINED: [&str; 6] = [
    "eligible.leader.replicas.version",
    "group.share.enable",
    "offsets.topic.replication.factor",
    "queued.max.request.bytes",
    "share.coordinator.state.topic.replication.factor",
    "transaction.state.log.replication.factor",
];
const COLUMNS: usize = 120;

fn list(names: impl IntoIterator<Item = impl Display>) -> String {
    names.into_iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
}

/// An item of a Markdown list, broken into lines.
fn item(text: &str) -> String {
    let (mut lines, mut line) = (String::new(), "-".to_owned());
    for word in text.split(' ') {
        if line.len() + 1 + word.len() > COLUMNS {
            lines = lines + &line + "\n";
            line = " ".to_owned();
        }
        line = line + " " + word;
    }
    lines + &line + "\n"
}

fn section(title: &str, words: &str, body: &str) -> String {
    format!("\n## {title}\n\n{words}\n\n{body}")
}

fn brokers() -> Vec<&'static BrokerConfig> {
    let mut all: Vec<_> = BrokerConfig::all().collect();
    all.sort_by_key(|row| row.name);
    all
}

fn all_names() -> impl Iterator<Item = &'static str> {
    let names = BrokerConfig::all().map(|row| row.name).chain(TOPIC_CONFIGS.iter().map(|topic| topic.name));
    names.chain(GROUP_CONFIGS.iter().map(|group| group.name))
}

/// The broker's settings that take effect, without its defaults for topics.
fn effective() -> impl Iterator<Item = &'static BrokerConfig> {
    brokers().into_iter().filter(|row| has_effect(row.name) && topic_config_of(row.name).is_none())
}

fn is_explained(name: &str) -> bool {
    name.starts_with("bellwether.") || EXPLAINED.contains(&name)
}

/// Lists the names, with `prefix.*` in place of three or more that are all the settings with that prefix.
fn families(names: impl IntoIterator<Item = &'static str>) -> String {
    let names: BTreeSet<_> = names.into_iter().collect();
    let is_family = |prefix: &&str| {
        let members: BTreeSet<_> = all_names().filter(|name| name.starts_with(prefix)).collect();
        members.len() >= 3 && members.is_subset(&names)
    };
    let shortest = |name: &str| {
        let prefix = name.match_indices('.').map(|(dot, _)| &name[..=dot]).find(is_family);
        prefix.map_or_else(|| name.to_owned(), |prefix| format!("{prefix}*"))
    };
    list(names.iter().copied().map(shortest).collect::<BTreeSet<_>>())
}

fn test_timeouts() -> String {
    let mut config = Config::default();
    config.test_timeouts();
    let changed = |row: &BrokerConfig| Some(format!("{}={}\n", row.name, config.set_value(row.name)?));
    let lines: String = brokers().into_iter().filter_map(changed).collect();
    section(
        "What `--test-timeouts` changes",
        "A killed leader is replaced in well under a second. On an overloaded machine, leaders may also move without a fault.",
        &format!("```properties\n{lines}```\n"),
    )
}

fn explained() -> String {
    let explain = |row: &BrokerConfig| {
        let of_field = Key::named(row.name).and_then(|key| (key.get)(&Config::default()));
        let default = of_field.as_deref().or(row.default).filter(|value| !value.is_empty());
        let default = default.map(|value| format!(" ({value})")).unwrap_or_default();
        item(&format!("`{}`{default}: {}", row.name, documentation::words(row.name).unwrap()))
    };
    let items: String = effective().filter(|row| is_explained(row.name)).map(explain).collect();
    section("Settings that are ours, or differ", "Defaults are in parentheses.", &items)
}

fn when_it_is_set(name: &str) -> &'static str {
    // `check_change` refuses new listeners. At run time only the TLS settings are reloaded, not those of SASL.
    let is_fixed = ["listeners", PROTOCOLS].contains(&name) || name.starts_with("sasl.");
    if RATES.contains(&name) {
        "only at run time"
    } else if is_dynamic(name) && !is_fixed {
        "at the start or at run time"
    } else {
        "only at the start"
    }
}

fn supported() -> String {
    let topics = TOPIC_CONFIGS.iter().map(|topic| topic.name).filter(|name| has_effect(name) && *name != TIERED);
    let groups = GROUP_CONFIGS.iter().map(|group| group.name).filter(|name| has_effect(name));
    let mut items = item(&format!("**Topics**, and their defaults under the broker's names: {}", list(topics)));
    items += &item(&format!("**Groups:** {}", list(groups)));
    let mut by_time: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for row in effective() {
        by_time.entry(when_it_is_set(row.name)).or_default().push(row.name);
    }
    items.extend(by_time.into_iter().map(|(when, names)| item(&format!("**Brokers, {when}:** {}", families(names)))));
    section(
        "Settings that take effect",
        "A topic's settings and their defaults can change at run time. If a default has several names, only the one with the\n\
         highest precedence can change, such as `log.retention.ms`.",
        &items,
    )
}

fn refused() -> String {
    let items: String = NOT_YET.iter().chain(&[TIERED]).map(|name| item(&format!("`{name}`"))).collect();
    section(
        "Settings that must keep their default",
        "Any other value asks for a feature that this broker lacks, and is an error.",
        &items,
    )
}

fn without_effect() -> String {
    let ignored = all_names().filter(|name| consequence(name).is_some() && !NOT_YET.contains(name));
    section(
        "Settings without an effect",
        "These are accepted, so that configurations and tools made for Kafka work. A warning says\n\
         [what happens instead](../impl/broker/src/config/consequences.rs). Those that name Java classes, or another\n\
         way to log in, are [an error where they would take effect](security.md#settings-that-are-refused).",
        &item(&families(ignored)),
    )
}

#[test]
fn every_setting_with_an_effect_has_a_description() {
    for row in effective() {
        assert!(documentation::words(row.name).is_some(), "documentation.rs has no sentence about {}", row.name);
    }
}

#[test]
fn the_page_about_configuration_is_up_to_date() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/configuration.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let (by_hand, _) = page.split_once(MARK).expect("the page has lost its mark");
    let lists = [test_timeouts(), explained(), supported(), refused(), without_effect()].concat();
    let wanted = format!("{by_hand}{MARK}{lists}");
    if std::env::var_os(REWRITE).is_some() {
        std::fs::write(&path, &wanted).unwrap();
        return;
    }
    let stale = "docs/configuration.md is stale. To rewrite it, run:";
    assert!(page == wanted, "{stale}\n{REWRITE}=1 cargo test -p bellwether-broker --lib config::manual");
}
