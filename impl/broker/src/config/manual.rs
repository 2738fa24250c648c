//! Generates the tables of `docs/configuration.md`, and tests that the page has them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use bellwether_core::{TOPIC_CONFIGS, TopicConfig};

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

fn code(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("`{text}`") }
}

fn list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    names.into_iter().map(code).collect::<Vec<_>>().join(", ")
}

/// A section with a sentence and a table.
fn section<const N: usize>(title: &str, words: &str, head: [&str; N], rows: Vec<[String; N]>) -> String {
    let rows: String = rows.iter().map(|cells| format!("| {} |\n", cells.join(" | "))).collect();
    format!("\n## {title}\n\n{words}\n\n| {} |\n|{}\n{rows}", head.join(" | "), "---|".repeat(N))
}

fn brokers() -> Vec<&'static BrokerConfig> {
    let mut all: Vec<_> = BrokerConfig::all().collect();
    all.sort_by_key(|row| row.name);
    all
}

/// This broker's default, which for its id, roles and listeners is not Kafka's.
fn default_of(row: &BrokerConfig) -> String {
    let of_field = Key::named(row.name).and_then(|key| (key.get)(&Config::default()));
    code(of_field.as_deref().or(row.default).unwrap_or_default())
}

fn test_timeouts() -> String {
    let mut config = Config::default();
    config.test_timeouts();
    let changed = |row: &BrokerConfig| Some([code(row.name), default_of(row), code(&config.set_value(row.name)?)]);
    section(
        "What `--test-timeouts` changes",
        "A killed leader is replaced in well under a second. On an overloaded machine, leaders may also move without a fault.",
        ["setting", "default", "with `--test-timeouts`"],
        brokers().into_iter().filter_map(changed).collect(),
    )
}

fn of_brokers() -> String {
    let cells = |row: &BrokerConfig| {
        let words = documentation::words(row.name);
        let changes = match row.name {
            name if RATES.contains(&name) => "only",
            // `check_change` refuses a new value for these.
            "listeners" | PROTOCOLS => "",
            // At run time only the TLS settings are reloaded, not those of SASL.
            name if name.starts_with("sasl.") => "",
            name if is_dynamic(name) => "yes",
            _ => "",
        };
        let words = words.unwrap_or_else(|| panic!("documentation.rs has no sentence about {}", row.name));
        [code(row.name), default_of(row), changes.to_owned(), words.to_owned()]
    };
    let listed = brokers().into_iter().filter(|row| has_effect(row.name) && topic_config_of(row.name).is_none());
    section(
        "Broker settings",
        "These take effect, and so do the defaults for topics in the next table.",
        ["setting", "default", "at run time", "meaning"],
        listed.map(cells).collect(),
    )
}

fn of_topics() -> String {
    let rows = TOPIC_CONFIGS.iter().filter(|topic| has_effect(topic.name) && topic.name != TIERED).map(|topic| {
        let synonyms = list(topic.synonyms.iter().map(|(name, _)| *name));
        [code(topic.name), code(topic.default), synonyms, topic.documentation.to_owned()]
    });
    section(
        "Topic settings",
        "A change takes effect immediately on every replica. Of several broker settings, the first that is set provides the\n\
         default, and only the first can change at run time.",
        ["setting", "default", "broker setting", "meaning"],
        rows.collect(),
    )
}

fn of_groups() -> String {
    let rows = GROUP_CONFIGS
        .iter()
        .filter(|group| has_effect(group.name))
        .map(|group| [code(group.name), code(group.default), list(group.synonym), group.documentation.to_owned()]);
    section(
        "Group settings",
        "The `consumer.` settings apply to groups of the consumer protocol (KIP-848), and the others to share groups.",
        ["setting", "default", "broker setting", "meaning"],
        rows.collect(),
    )
}

fn refused() -> String {
    let rows = NOT_YET.iter().map(|name| [code(name), default_of(BrokerConfig::named(name).unwrap())]);
    let rows = rows.chain([[code(TIERED), code(TopicConfig::named(TIERED).unwrap().default)]]);
    section(
        "Settings that must keep their default",
        "Any other value asks for a feature that this broker lacks, and is an error.",
        ["setting", "default"],
        rows.collect(),
    )
}

fn without_effect() -> String {
    let names = BrokerConfig::all().map(|row| row.name).chain(TOPIC_CONFIGS.iter().map(|topic| topic.name));
    let mut by_consequence: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
    for name in names.chain(GROUP_CONFIGS.iter().map(|group| group.name)) {
        if let Some(consequence) = consequence(name).filter(|_| !NOT_YET.contains(&name)) {
            by_consequence.entry(consequence).or_default().insert(name);
        }
    }
    section(
        "Settings without an effect",
        "These are accepted with a warning, so that configurations and tools made for Kafka work.",
        ["what happens instead", "settings"],
        by_consequence.into_iter().map(|(consequence, names)| [consequence.to_owned(), list(names)]).collect(),
    )
}

#[test]
fn the_page_about_configuration_is_up_to_date() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/configuration.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let (by_hand, _) = page.split_once(MARK).expect("the page has lost its mark");
    let tables = [test_timeouts(), of_brokers(), of_topics(), of_groups(), refused(), without_effect()].concat();
    let wanted = format!("{by_hand}{MARK}{tables}");
    if std::env::var_os(REWRITE).is_some() {
        std::fs::write(&path, &wanted).unwrap();
        return;
    }
    let stale = "docs/configuration.md is stale. To rewrite it, run:";
    assert!(page == wanted, "{stale}\n{REWRITE}=1 cargo test -p bellwether-broker --lib config::manual");
}
