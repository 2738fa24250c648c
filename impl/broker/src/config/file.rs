//! Reads server.properties files like Kafka.

use std::path::Path;

use bellwether_java::properties::{self, Entry};
use bellwether_java::text::Malformed;

use super::effect::{has_effect, warn_in, warn_of_value};
use super::table::BrokerConfig;
use super::{Config, ConfigError, ZOOKEEPER_CONNECT, alias, is_known, unknown};

/// Whether another source sets this configuration, so that its value in the file does not matter.
type IsOverridden<'a> = &'a dyn Fn(&str) -> bool;

/// Whether a name may be a line of a private key that was pasted without backslashes. Warnings must not repeat such a
/// name.
fn may_be_part_of_a_key(name: &str) -> bool {
    name.len() >= 16 && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(&byte))
}

impl Config {
    /// Reads a server.properties file like Java. Names that Kafka does not know cause a warning.
    pub fn read_file(&mut self, path: &Path) -> Result<(), ConfigError> {
        self.read_base_file(path, &|_| false)
    }

    /// Reads a file to which other settings are appended. Kafka never sees the lines that those override, so such a
    /// line may have any value.
    pub(crate) fn read_base_file(&mut self, path: &Path, is_overridden: IsOverridden<'_>) -> Result<(), ConfigError> {
        let name = path.display().to_string();
        let bytes = bellwether_env::fs::read(path).map_err(|e| ConfigError(format!("{name}: {e}")))?;
        self.take_file(&format!("{name}: "), properties::read(&bytes), is_overridden)
    }

    /// Reads the text of a server.properties file.
    pub fn read_text(&mut self, text: &str) -> Result<(), ConfigError> {
        self.take_file("", properties::parse(text), &|_| false)
    }

    fn take_file(
        &mut self,
        file: &str,
        entries: Result<Vec<Entry>, Malformed>,
        is_overridden: IsOverridden<'_>,
    ) -> Result<(), ConfigError> {
        let at = |line: usize| format!("{file}line {line}");
        let mut entries = entries.map_err(|(line, why)| ConfigError(format!("{}: {why}", at(line))))?;
        entries.sort_by_key(|entry| !Config::declares_providers(&entry.key));
        let named = |name: &str| entries.iter().find(|entry| entry.key == name);
        let refused = |key: &str, error| if is_overridden(key) { Ok(()) } else { Err(error) };
        let mut taken = Vec::new();
        for entry in &entries {
            let Entry { line, key, value } = entry;
            let wrong = |why: String| ConfigError(format!("{}: {why}", at(*line)));
            match (key.as_str(), alias(key).and_then(named)) {
                // log.dirs overrides log.dir, whichever comes first.
                ("log.dir", Some(_)) => continue,
                // Kafka's default, with which ZooKeeper generates an id.
                ("broker.id", None) if value.trim() == "-1" => continue,
                ("broker.id", Some(id)) if id.value.trim() != value.trim() => {
                    refused(key, wrong(format!("broker.id: it must equal node.id, which is {}", id.value.trim())))?;
                    continue;
                }
                _ if may_be_part_of_a_key(key) => {
                    tracing::warn!(
                        "{}: it is no configuration, and is ignored. Does the line before it lack a \\?",
                        at(*line)
                    );
                    continue;
                }
                _ => {}
            }
            let is_used = has_effect(key) || key == ZOOKEEPER_CONNECT;
            if is_used && let Err(why) = entry.check_text() {
                refused(key, ConfigError(format!("{file}{why}")))?;
                continue;
            }
            if !is_known(key) {
                match key.starts_with("zookeeper.") && named("process.roles").is_none() {
                    true => taken.push(key.as_str()),
                    false => tracing::warn!("{} is ignored: {}", at(*line), unknown(key)),
                }
                self.others.insert(key.clone(), value.clone());
                continue;
            }
            if let Err(error) = self.resolve(key, value).and_then(|value| self.take(key, &value)) {
                refused(key, wrong(error.0))?;
                continue;
            }
            if let Some(row) = BrokerConfig::named(key) {
                self.origins.insert(row.name, at(*line));
            }
            warn_of_value(key, value);
            taken.push(key.as_str());
        }
        warn_in(file, taken);
        Ok(())
    }
}
