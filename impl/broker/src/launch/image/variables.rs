//! Which configuration each variable of Apache's, Confluent's and Bitnami's images sets.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::anyhow;
use bellwether_env::{fs, process};
use bellwether_java::text;

use super::INITIAL_CONTROLLERS;
use super::security::JVM_OPTIONS;
use crate::config::{CLUSTER_ID, Config, ZOOKEEPER_CONNECT, is_known};

/// Configurations by name, each with its variable and its value.
pub(super) type Settings = BTreeMap<String, (String, String)>;

/// Variables, each as its name and its value.
type Variables = Vec<(String, String)>;

/// The folder of Bitnami's image for a user's own files.
pub(super) const MOUNTED_DIR: &str = "KAFKA_MOUNTED_CONF_DIR";

/// Variables whose names do not match their configurations. If two set the same configuration, the later entry wins.
const ALIASES: &[(&str, &str)] = &[
    ("CLUSTER_ID", CLUSTER_ID),
    ("KAFKA_KRAFT_CLUSTER_ID", CLUSTER_ID),
    ("KAFKA_CLUSTER_ID", CLUSTER_ID),
    ("KAFKA_INITIAL_CONTROLLERS", INITIAL_CONTROLLERS),
    ("KAFKA_BROKER_USER", "client.users"),
    ("KAFKA_BROKER_PASSWORD", "client.passwords"),
    ("KAFKA_LOGS_DIRS", "log.dirs"),
    ("KAFKA_MAX_MESSAGE_BYTES", "message.max.bytes"),
    ("KAFKA_SEGMENT_BYTES", "log.segment.bytes"),
];

/// Variables whose value Bitnami's image also reads from the file that `NAME_FILE` names.
const FROM_FILES: &[&str] = &[
    "KAFKA_CERTIFICATE_PASSWORD",
    "KAFKA_CFG_SASL_ENABLED_MECHANISMS",
    "KAFKA_CLIENT_LISTENER_NAME",
    "KAFKA_CLIENT_PASSWORDS",
    "KAFKA_CLIENT_USERS",
    "KAFKA_CLUSTER_ID",
    "KAFKA_CONTROLLER_PASSWORD",
    "KAFKA_CONTROLLER_USER",
    "KAFKA_INITIAL_CONTROLLERS",
    "KAFKA_INTER_BROKER_PASSWORD",
    "KAFKA_INTER_BROKER_USER",
    "KAFKA_KRAFT_CLUSTER_ID",
    "KAFKA_TLS_CLIENT_AUTH",
    "KAFKA_TLS_TYPE",
    "KAFKA_ZOOKEEPER_PROTOCOL",
    JVM_OPTIONS,
    MOUNTED_DIR,
];

/// What defines a node, each with the variables that can set it. Their prefix shows which image a set-up is for.
const OF_A_NODE: [&[&str]; 7] = [
    &["NODE_ID", "BROKER_ID"],
    &["PROCESS_ROLES", "ZOOKEEPER_CONNECT"],
    &["LISTENERS"],
    &["ADVERTISED_LISTENERS"],
    &["LISTENER_SECURITY_PROTOCOL_MAP"],
    &["CONTROLLER_LISTENER_NAMES"],
    &["CONTROLLER_QUORUM_VOTERS", "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"],
];

/// The suffix of the only variables for which an empty value counts: it turns off host name verification.
const MAY_BE_EMPTY: &str = "_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM";

/// The value of an environment variable. An empty value counts as unset, because Compose passes unset variables as
/// empty.
pub(in crate::launch) fn value(name: &str) -> Option<String> {
    let text = from_file(name).ok().flatten().or_else(|| process::variable(name))?;
    Some(text.trim().to_owned()).filter(|value| !value.is_empty())
}

/// Whether a variable switches something on.
pub(in crate::launch) fn is_on(name: &str) -> bool {
    value(name).is_some_and(|value| ["true", "yes", "1"].contains(&value.to_ascii_lowercase().as_str()))
}

/// The content of the file that `NAME_FILE` names.
fn from_file(name: &str) -> anyhow::Result<Option<String>> {
    let file = process::variable(&format!("{name}_FILE")).filter(|_| FROM_FILES.contains(&name));
    let Some(file) = file.as_deref().map(str::trim).filter(|file| !file.is_empty()) else { return Ok(None) };
    // The variable may hold the password itself by mistake.
    let shown = if name.contains("PASSWORD") { "its file" } else { file };
    let repair = "mount the file so that the container's user can read it";
    let bytes = fs::read(file).map_err(|error| anyhow!("{name}_FILE: cannot read {shown}: {error}; {repair}"))?;
    text::decode_value(&bytes).map(Some).map_err(|why| anyhow!("{name}_FILE: cannot read {shown}: {why}"))
}

/// Fails if a variable names a file that cannot be read. Its default, such as a public password, must not apply then.
pub(in crate::launch) fn check_files() -> anyhow::Result<()> {
    FROM_FILES.iter().try_for_each(|name| from_file(name).map(drop))
}

/// The variables of this process.
pub(super) fn all() -> impl Iterator<Item = (String, String)> {
    let names = process::variable_names().into_iter();
    let is_listed = |name: &str| FROM_FILES.contains(&name.strip_suffix("_FILE").unwrap_or(name));
    let listed = FROM_FILES.iter().copied().filter(|name| *name != MOUNTED_DIR).map(String::from);
    names.filter(move |name| !is_listed(name)).chain(listed).map(|name| {
        let value = value(&name).unwrap_or_default();
        (name, value)
    })
}

/// The variables that are set, each with its configuration.
fn keys() -> impl Iterator<Item = (String, String)> {
    let is_set = |name: &String| process::variable(name).is_some_and(|value| !value.trim().is_empty());
    process::variable_names().into_iter().filter(is_set).filter_map(|name| key(&name).map(|key| (name, key)))
}

/// Whether a variable sets one of Kafka's own configurations.
pub(in crate::launch) fn configures_node() -> bool {
    keys().any(|(_, key)| key == ZOOKEEPER_CONNECT || is_known(&key) && !key.starts_with("bellwether."))
}

/// Where the user has set a configuration: in a line of a file, or in variables.
pub(in crate::launch) fn origin(config: &Config, name: &str) -> String {
    let variables: Vec<_> = keys().filter(|(_, key)| key == name).map(|(variable, _)| variable).collect();
    match config.origins.get(name) {
        Some(line) => format!("{name} ({line})"),
        None if variables.is_empty() => name.to_owned(),
        None => variables.join(" and "),
    }
}

/// Separates the `KAFKA_CFG_` variables that are left over in a set-up for Apache's or Confluent's image.
pub(super) fn without_leftovers(variables: Variables) -> (Variables, Variables) {
    let set: BTreeSet<_> = variables.iter().filter(|(_, value)| !value.is_empty()).map(|(n, _)| n.clone()).collect();
    let plain = |name: &str| set.contains(&format!("KAFKA_{name}"));
    let prefixed = |name: &str| set.contains(&format!("KAFKA_CFG_{name}"));
    let needs_prefixed =
        OF_A_NODE.iter().any(|names| names.iter().any(|n| prefixed(n)) && !names.iter().any(|n| plain(n)));
    let is_plain = !needs_prefixed && (plain("PROCESS_ROLES") || plain("ZOOKEEPER_CONNECT"));
    // Set-ups for Bitnami's image with ZooKeeper mix both forms, so there a variable without a rival still applies.
    let is_sure = plain("PROCESS_ROLES") && !prefixed("PROCESS_ROLES");
    let (leftovers, used): (Vec<_>, _) = variables.into_iter().partition(|(name, _)| {
        is_plain && name.strip_prefix("KAFKA_CFG_").is_some_and(|name| prefixed(name) && (is_sure || plain(name)))
    });
    (used, leftovers)
}

/// The configurations that these variables set. Warns about those that are overridden, or meant for other programs.
pub(super) fn settings(variables: impl Iterator<Item = (String, String)>) -> Settings {
    let mut variables: Vec<_> =
        variables.filter(|(name, value)| !value.is_empty() || name.ends_with(MAY_BE_EMPTY)).collect();
    // The last one wins.
    let rank = |name: &str| ALIASES.iter().position(|(alias, _)| *alias == name).unwrap_or(ALIASES.len());
    variables.sort_by_key(|(name, _)| (name.starts_with("KAFKA_CFG_"), rank(name), name.clone()));
    let (mut settings, mut foreign) = (Settings::new(), BTreeMap::<_, Vec<_>>::new());
    for (name, value) in variables {
        if let Some(consequence) = for_another_program(&name) {
            if let Some(part) = ignored_part(name, &value) {
                foreign.entry(consequence).or_default().push(part);
            }
        } else if let Some(key) = key(&name) {
            // A list of variables in a Compose file keeps the quotes.
            let value = if name.ends_with(MAY_BE_EMPTY) { value.trim_matches(['"', '\'', ' ']) } else { &value };
            insert(&mut settings, key, &name, value);
        }
    }
    for (consequence, names) in foreign {
        tracing::warn!("{}: ignored, because {consequence}", names.join(", "));
    }
    settings
}

/// Adds a setting, with a warning if it replaces another value.
pub(super) fn insert(settings: &mut Settings, key: String, variable: &str, value: &str) {
    if let Some((other, lost)) = settings.insert(key, (variable.to_owned(), value.to_owned()))
        && lost != value
    {
        tracing::warn!("{other} is ignored: {variable} overrides it");
    }
}

/// The part of another program's variable that is ignored, which is everything but the JAAS file.
fn ignored_part(variable: String, value: &str) -> Option<String> {
    let (jaas, others): (Vec<_>, Vec<_>) =
        value.split_whitespace().partition(|word| bellwether_security::jaas::path_in(word).is_some());
    if variable != JVM_OPTIONS || jaas.is_empty() {
        return Some(variable);
    }
    (!others.is_empty()).then(|| format!("{variable} (except for the JAAS file)"))
}

fn without_prefix(variable: &str) -> Option<&str> {
    variable.strip_prefix("KAFKA_CFG_").or_else(|| variable.strip_prefix("KAFKA_"))
}

/// Why a variable is ignored, if it is meant for the JVM or for Confluent's additions.
fn for_another_program(variable: &str) -> Option<&'static str> {
    let name = without_prefix(variable)?;
    let begins = |starts: &[&str]| starts.iter().any(|start| name.starts_with(start));
    if name.ends_with("OPTS") || begins(&["JMX_", "LOG4J_", "TOOLS_"]) {
        Some("there is no JVM: no JMX port is open, no agent runs, and RUST_LOG sets the level of the log")
    } else if begins(&["CONFLUENT_", "REST_"]) {
        Some("Confluent's additions are missing, such as its REST proxy and its validation of schemas")
    } else {
        None
    }
}

/// The configuration that a variable sets (`KafkaDockerWrapper`).
pub(super) fn key(variable: &str) -> Option<String> {
    if let Some((_, key)) = ALIASES.iter().find(|(alias, _)| *alias == variable) {
        return Some((*key).to_owned());
    }
    // These variables are not needed: every node uses KRaft, and formats its directory only if it is unformatted.
    // KAFKA_HOME and KAFKA_VERSION describe the image.
    let name = without_prefix(variable)
        .filter(|n| !["ENABLE_KRAFT", "HOME", "SKIP_KRAFT_STORAGE_INIT", "VERSION"].contains(n))?;
    Some(name.to_ascii_lowercase().replace('_', ".").replace("...", "-").replace("..", "_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bitnamis_variables_are_leftovers_only_if_the_others_define_the_node() {
        for (node, leftovers) in [
            ("PROCESS_ROLES", &["KAFKA_CFG_A", "KAFKA_CFG_B"][..]),
            ("ZOOKEEPER_CONNECT", &["KAFKA_CFG_A"]),
            ("ZOOKEEPER_CONNECT CFG_LISTENERS", &[]),
            ("BROKER_ID CFG_PROCESS_ROLES", &[]),
        ] {
            let names = node.split(' ').chain(["A", "CFG_A", "CFG_B"]);
            let variables = names.map(|name| (format!("KAFKA_{name}"), "1".to_owned()));
            let (_, found) = without_leftovers(variables.collect());
            assert_eq!(Vec::from_iter(found.into_iter().map(|(name, _)| name)), leftovers, "{node}");
        }
    }

    #[test]
    fn underscores_stand_for_dots_underscores_and_hyphens() {
        let variables = ["KAFKA_A_B__C___D", "KAFKA_HEAP_OPTS", "KAFKA_VERSION", "PATH"];
        let found = settings(variables.into_iter().map(|name| (name.into(), "1".into())));
        assert_eq!(found.into_keys().collect::<Vec<_>>(), ["a.b_c-d"]);
    }
}
