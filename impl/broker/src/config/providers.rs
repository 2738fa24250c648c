//! Applies config providers to a broker's configurations.

use bellwether_core::ConfigKind;
use bellwether_java::providers::{PROVIDERS, Providers, Resolved, is_of_provider};

use super::table::BrokerConfig;
use super::{Config, ConfigError, of_listener};

/// Whether a value may refer to a provider.
pub(super) fn has_reference(value: &str) -> bool {
    value.contains("${")
}

impl Config {
    /// Whether this key must be set before the values that refer to providers.
    pub fn declares_providers(key: &str) -> bool {
        key == PROVIDERS || is_of_provider(key)
    }

    /// [`Config::substitute`], with a warning for each reference that stays. In a secret that is an error, because the
    /// reference itself would become the password.
    pub(super) fn resolve(&self, key: &str, value: &str) -> Result<String, ConfigError> {
        let Resolved { value, unresolved } = self.substitute(key, value)?;
        let row = BrokerConfig::named(key).or_else(|| of_listener(key));
        let is_secret = row.is_some_and(|row| matches!(row.kind, ConfigKind::Password));
        // Our own settings take passwords from the command line, which may only look like references.
        let is_literal = key.starts_with("bellwether.") && self.text(PROVIDERS).is_empty();
        if let Some(why) = unresolved.first().filter(|_| is_secret && !is_literal) {
            return Err(ConfigError(format!("{key}: a reference to a secret has no value, because {why}")));
        }
        unresolved.iter().for_each(|why| tracing::warn!("{key}: a reference is taken as it is written, because {why}"));
        Ok(value)
    }

    /// Replaces the references in a value (`ConfigTransformer`).
    pub(super) fn substitute(&self, key: &str, value: &str) -> Result<Resolved, ConfigError> {
        Providers { names: self.text(PROVIDERS), settings: &self.others }.substitute(key, value).map_err(ConfigError)
    }
}
