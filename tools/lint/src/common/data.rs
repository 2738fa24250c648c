//! Recognises data that has the keys of Kafka's settings, but sets nothing.

use super::unknown_tool::keys::{listed, words_of};
use crate::repository::TRANSLATIONS;
use crate::settings::same_name;
use crate::source::{Document, Format, Node};

/// Keys with which a running cluster reports on a topic or a setting.
const OF_REPORTS: [&str; 6] =
    ["isSensitive", "isReadOnly", "isInternal", "underReplicatedPartitions", "segmentCount", "configSource"];
/// Keys with which a form presents a setting.
const OF_FORMS: [&str; 5] = ["label", "hint", "tooltip", "placeholder", "helpText"];

/// Whether a file is JSON that no program takes its settings from.
pub(crate) fn is_data(document: &Document) -> bool {
    let is_translation = |part: &Node| {
        let is_value =
            |word: String| word.parse::<i64>().is_ok() || listed("true false", &word) || word.contains(":909");
        may_be_translation(document) && !part.entries().iter().any(|entry| is_value(entry.word()))
    };
    document.format == Format::Json
        && !document.name.starts_with("appsettings")
        && document.parts.iter().any(|part| is_description(part) || is_recording(part) || is_translation(part))
}

/// A service can have such a name too, so the values decide.
pub(crate) fn may_be_translation(document: &Document) -> bool {
    document.folder.iter().rev().take(2).any(|folder| listed(TRANSLATIONS, &folder.to_string_lossy()))
        || words_of(&document.name).first().is_some_and(|word| listed(TRANSLATIONS, word))
}

/// Whether the part holds HTTP requests, as the files of Postman, browsers and mock servers do.
fn is_recording(part: &Node) -> bool {
    let has_exchange = |node: &Node| node.at("request.method").and(node.get("response")).is_some();
    let lists = ["mappings", "interactions", "log.entries"].iter().filter_map(|path| part.at(path)).chain([part]);
    part.at("info._postman_id").is_some() || lists.flat_map(Node::items).chain([part]).any(has_exchange)
}

/// Whether a mapping is a cluster's report of its state, or a field of a form.
pub(crate) fn is_report_or_form(node: &Node) -> bool {
    let has = |names: &[&str]| node.fields().iter().any(|(key, _)| names.iter().any(|name| same_name(key, name)));
    let first_partition = node.get("partitions").and_then(|all| all.items().first());
    first_partition.is_some_and(|partition| partition.get("leader").is_some())
        || has(&OF_REPORTS)
        || node.get("value").is_some() && has(&OF_FORMS)
}

/// Whether the part describes settings instead of setting them, as an API, a schema or a dashboard does.
pub(crate) fn is_description(part: &Node) -> bool {
    ["openapi", "swagger", "asyncapi"].iter().any(|key| part.text_at(key).is_some_and(|version| version.contains('.')))
        || ["panels", "dashboard.panels"].iter().any(|path| part.at(path).is_some_and(|list| !list.items().is_empty()))
        || part.text_at("$schema").is_some_and(|address| address.contains("json-schema.org"))
        || part.text_at("type") == Some("object") && part.get("properties").is_some()
        || part.text_at("kind").is_some_and(|kind| listed("CustomResourceDefinition PrometheusRule", kind))
}
