//! The properties of a Java client, from files and options, and the connection settings that follow from them.
//!
//! Some properties that only tune a client, such as `linger.ms`, are ignored. So are those that Kafka does not know.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::time::Duration;

use bellwether_client::{ClientConfig, ClientSecurity, SecuritySettings};
use bellwether_java::{properties, providers};
use bellwether_security::Protocol;

use crate::failure::{CONFIG, Outcome, illegal, throw, unsupported};

/// The first words of the client properties that the tools use, apart from those for TLS and SASL.
const FIRST_WORDS: &str = "acks allow auto batch bootstrap buffer client compression config default delivery enable \
                           exclude fetch group heartbeat interceptor isolation linger max metadata partition \
                           partitioner request retries retry send session socket transactional";

#[derive(Clone, Default)]
pub struct Properties(pub BTreeMap<String, String>);

impl Properties {
    /// The properties in a file, or none. `is_used` says which of them must be valid text.
    pub fn load(path: Option<&str>, is_used: fn(&str) -> bool) -> Outcome<Properties> {
        let Some(path) = path else { return Ok(Properties::default()) };
        let entries =
            properties::read(&read(path)?).or_else(|(line, why)| illegal(format!("{path}: line {line}: {why}")))?;
        for entry in entries.iter().filter(|entry| is_used(&entry.key)) {
            entry.check_text().or_else(|why| illegal(format!("{path}: {why}")))?;
        }
        Ok(Properties(entries.into_iter().map(|entry| (entry.key, entry.value)).collect()))
    }

    /// Adds pairs of the form `key=value`, which replace earlier ones.
    pub fn with(mut self, pairs: &[&str]) -> Properties {
        for (key, value) in pairs.iter().map(|pair| pair.split_once('=').unwrap_or((pair, ""))) {
            self.set(key, value);
        }
        self
    }

    /// Replaces the references to config providers. Kafka does this for clients, but not for readers and formatters.
    pub fn resolved(&self) -> Outcome<Properties> {
        providers::resolve_all(&self.0).map(Properties).or_else(|why| throw(CONFIG, why))
    }

    pub fn set(&mut self, key: &str, value: impl ToString) {
        self.0.insert(key.to_owned(), value.to_string());
    }

    pub fn set_default(&mut self, key: &str, value: &str) {
        self.0.entry(key.to_owned()).or_insert_with(|| value.to_owned());
    }

    /// A value exactly as it is given.
    pub fn raw(&self, key: &str) -> Option<&str> {
        self.0.get(key).map(String::as_str)
    }

    pub fn get(&self, key: &str) -> Option<&str> {
        self.raw(key).map(str::trim)
    }

    /// Whether a property of a reader or a formatter is true. These take any other value for false.
    pub fn is_true(&self, key: &str) -> bool {
        self.get(key).is_some_and(|value| value.eq_ignore_ascii_case("true"))
    }

    pub fn flag(&self, key: &str, default: bool) -> Outcome<bool> {
        let parse = |value: &str| value.to_ascii_lowercase().parse();
        self.get(key)
            .map_or(Ok(default), parse)
            .or_else(|_| self.invalid(key, "Expected value to be either true or false"))
    }

    /// A number that is not negative. Larger ones than an `int` holds count as its maximum.
    pub fn number(&self, key: &str, default: i32) -> Outcome<i32> {
        match self.get(key).map_or(Ok(default.into()), str::parse::<i64>) {
            Ok(..0) => self.invalid(key, "Value must be at least 0"),
            Ok(number) => Ok(number.try_into().unwrap_or(i32::MAX)),
            Err(_) => self.invalid(key, "Not a number of type INT"),
        }
    }

    pub fn duration(&self, key: &str, default_ms: i32) -> Outcome<Duration> {
        Ok(Duration::from_millis(self.number(key, default_ms)? as u64))
    }

    /// The position of a value among the allowed ones.
    pub fn choice(&self, key: &str, default: &str, allowed: &[&str]) -> Outcome<usize> {
        let position = allowed.iter().position(|word| *word == self.get(key).unwrap_or(default));
        position.map_or_else(|| self.invalid(key, &format!("String must be one of: {}", allowed.join(", "))), Ok)
    }

    pub fn invalid<T>(&self, key: &str, why: &str) -> Outcome<T> {
        throw(CONFIG, format!("Invalid value {} for configuration {key}: {why}", self.raw(key).unwrap_or_default()))
    }

    /// Fails if one of these properties has a value. A dot at the end marks a prefix.
    pub fn refuse(&self, keys: &[&str]) -> Outcome {
        let is_listed =
            |key: &str| keys.iter().any(|name| key == *name || name.ends_with('.') && key.starts_with(name));
        match self.0.iter().find(|(key, value)| is_listed(key) && !value.trim().is_empty()) {
            Some((key, _)) => unsupported(format_args!("the property {key}")),
            None => Ok(()),
        }
    }

    /// The client's name and timeouts, without TLS and SASL.
    pub fn client(&self, client_id: &str) -> Outcome<ClientConfig> {
        Ok(ClientConfig {
            client_id: self.get("client.id").unwrap_or(client_id).to_owned(),
            request_timeout: self.duration("request.timeout.ms", 30_000)?,
            connect_timeout: self.duration("socket.connection.setup.timeout.ms", 10_000)?,
            retry_timeout: Duration::ZERO,
            backoff: self.duration("retry.backoff.ms", 100)?.max(Duration::from_millis(1)),
            security: ClientSecurity::default(),
        })
    }

    /// TLS and SASL. Without `sasl.jaas.config`, the login comes from the JAAS file that `KAFKA_OPTS` names.
    pub fn security(&self) -> Outcome<ClientSecurity> {
        let settings = SecuritySettings::from_iter(&self.0);
        let protocol = self.get("security.protocol").and_then(|name| name.parse::<Protocol>().ok()).unwrap_or_default();
        let mechanism = settings.first(&["sasl.mechanism", "sasl.mechanisms"]).unwrap_or(("sasl.mechanism", "GSSAPI"));
        if protocol.sasl && mechanism.1 == "GSSAPI" {
            return unsupported("sasl.mechanism=GSSAPI, which is the default");
        }
        let options = std::env::var("KAFKA_OPTS").unwrap_or_default();
        let security = ClientSecurity::with_jvm_options(&settings, "KAFKA_OPTS", &options);
        security.or_else(|error| throw(CONFIG, error.to_string()))
    }
}

/// Whether a tool's client may use this property. Applications often keep their own in the same file.
pub fn is_of_client(key: &str) -> bool {
    let first_word = key.split('.').next().unwrap_or_default();
    SecuritySettings::is_for_security(key) || FIRST_WORDS.split(' ').any(|word| word == first_word)
}

pub fn read(path: &str) -> Outcome<Vec<u8>> {
    std::fs::read(path).or_else(|error| match error.kind() {
        ErrorKind::NotFound => throw("java.nio.file.NoSuchFileException", path),
        ErrorKind::PermissionDenied => throw("java.nio.file.AccessDeniedException", path),
        _ => throw("java.io.IOException", format!("{path}: {error}")),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(bytes: &[u8]) -> Outcome<Properties> {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, bytes).unwrap();
        Properties::load(file.path().to_str(), is_of_client)
    }

    #[test]
    fn latin_1_is_an_error_only_in_a_property_of_the_client() {
        assert!(load(b"# f\xfcr alle\nowner=M\xfcller\nacks=all").is_ok());
        assert!(load(b"group.id=gr\xfcn").is_err());
        assert!(load(b"ssl.key.password=gr\xfcn").is_err());
    }
}
