//! Decides whether the keys that a template adds may be settings that matter.

use std::sync::LazyLock;

use regex_automata::meta::Regex;

use crate::found::Found;
use crate::place::{Place, Unread};
use crate::repository::words;
use crate::server;
use crate::settings::Entry;
use crate::source::Document;
use crate::values::Gap;

const ADDS: &str = "A template adds settings here, which cannot be resolved from the files.";
const DECIDES: &str = "A template decides whether this setting applies.";

static SETTINGS: LazyLock<Regex> =
    LazyLock::new(|| words(r"acks|idempoten|replication.?factor|in.?sync|unclean|auto.?commit|offset.?reset"));
/// The keys whose values are mappings of settings.
static MAPPINGS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(^|\.) (spring|cloud|kafka|(kafka-)?streams?|binders?|bindings|default|producers?|consumers?|configuration
          |[a-z-]*properties|messaging|(outgoing|incoming)(\.[^.]+)?) $",
    )
});
/// Mappings for credentials have no settings that matter.
static CREDENTIALS: LazyLock<Regex> = LazyLock::new(|| words(r"\.(ssl|sasl|jaas|security)\."));

pub(crate) fn report(place: &Place, found: &mut Found) {
    found.unread(place, ADDS);
}

/// Whether a template may add settings that matter to a flat list. If so, it is reported as unread.
pub(crate) fn in_list(entries: &[Entry], found: &mut Found) -> bool {
    let may_matter = |entry: &&Entry| {
        let words = ["producer", "consumer", "topic.", "storage", "->"];
        entry
            .gap()
            .is_some_and(|Gap { start, .. }| !start.contains('.') || words.iter().any(|word| start.contains(word)))
    };
    entries.iter().find(may_matter).and_then(Entry::place).inspect(|place| report(place, found)).is_some()
}

/// The first such line in the file of a framework whose keys for Kafka start with one of these prefixes.
pub(crate) fn in_file(document: &Document, prefixes: &[&str]) -> Option<Unread> {
    let (place, why) =
        document.entries().iter().find_map(|entry| Some((entry.place()?.clone(), in_key(entry, prefixes)?)))?;
    Some(Unread { place, why: why.to_owned() })
}

fn in_key(entry: &Entry, prefixes: &[&str]) -> Option<&'static str> {
    // In Quarkus, a key may start with its profile.
    let key = entry.key.strip_prefix('%').and_then(|rest| rest.split_once('.')).map_or(&*entry.key, |(_, rest)| rest);
    let (start, why) = match Gap::in_key(key) {
        Some(gap) if gap.is_open => (gap.start, ADDS),
        Some(gap) if SETTINGS.is_match(key) => (gap.start, DECIDES),
        None if entry.value.is_template() && MAPPINGS.is_match(key) => (key, ADDS),
        _ => return None,
    };
    let is_near = prefixes.iter().any(|prefix| prefix.starts_with(start) || start.starts_with(prefix));
    (is_near && !CREDENTIALS.is_match(start)).then_some(why)
}

/// The line of a broker's variable, if a template may turn it into any setting.
pub(crate) fn among_variables(variable: &Entry) -> Option<Unread> {
    variable.gap().filter(|gap| "KAFKA_CFG_".starts_with(gap.start))?;
    Some(Unread { place: variable.place()?.clone(), why: ADDS.to_owned() })
}

/// The entries of a broker's file, and the lines at which a template may add more.
pub(crate) fn of_broker(document: &Document) -> (Vec<Entry>, Vec<Unread>) {
    let (gaps, entries): (Vec<_>, Vec<_>) = document.entries().into_iter().partition(|entry| entry.gap().is_some());
    let may_be = |entry: &Entry, name: &str| {
        entry.gap().is_some_and(|gap| name.starts_with(gap.start) && (gap.is_open || entry.key.ends_with(name)))
    };
    let places =
        gaps.iter().filter(|entry| server::NAMES.iter().any(|name| may_be(entry, name))).filter_map(Entry::place);
    (entries, places.map(|place| Unread { place: place.clone(), why: ADDS.to_owned() }).collect())
}

#[cfg(test)]
mod tests {
    use crate::testing::{NONE, errors};

    #[test]
    fn a_template_may_add_variables_of_a_broker() {
        let safe = "KAFKA_NODE_ID=1\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\nKAFKA_MIN_INSYNC_REPLICAS=2\n";
        let with = |line: &str| errors(&[("kafka.env.j2", &format!("{safe}{line}"))]);
        assert_eq!(with("KAFKA_{{ key }}={{ value }}"), ["unread kafka.env.j2:4"]);
        assert_eq!(with("KAFKA_SSL_{{ key }}={{ value }}"), NONE);
    }

    #[test]
    fn a_frameworks_file_is_unread_where_a_template_may_change_its_settings() {
        let of = |text: &str| errors(&[("application.properties", text)]);
        let added = "{{- range $key, $value := .Values.more }}\n{{ $key }}={{ $value }}\n{{- end }}";
        for start in ["spring.kafka.producer", "mp.messaging.outgoing.a", "micronaut.a=b\nkafka.producers.a"] {
            let (safe, key) = (format!("{start}.acks=all\n"), start.lines().last().unwrap());
            let unread = [format!("unread application.properties:{}", start.lines().count() + 2)];
            assert_eq!(of(&format!("{safe}{added}")), unread);
            assert_eq!(of(&format!("{start}.acks=0\n{{% if safe %}}\n{key}.acks=all\n{{% endif %}}")), unread);
            assert_eq!(of(&format!("{{{{ if .tls }}}}\nssl.key={{{{ .key }}}}\n{{{{ end }}}}\n{safe}")), NONE);
        }
        let yaml =
            |key: &str| format!("spring:\n  kafka:\n    producer.retries: 3\n    {key}:\n      {{{{ toYaml .a }}}}\n");
        assert_eq!(errors(&[("application.yml", &yaml("properties"))]), ["unread application.yml:5"]);
        assert_eq!(
            errors(&[("application.yml", &yaml("properties").replace("{{", "a: b\n      {{"))]),
            ["unread application.yml:6"]
        );
        assert_eq!(errors(&[("application.yml", &yaml("ssl"))]), NONE);
    }
}
