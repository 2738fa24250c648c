//! Config providers (KIP-297, KIP-421): `${NAME:PATH:KEY}` in a value stands for a variable, or for what a file holds.

use std::collections::BTreeMap;
use std::path::Path;

use bellwether_env::{fs, process};
use regex_automata::meta::Regex;
use regex_automata::util::syntax;

use crate::{properties, text};

/// The configuration that lists the providers. It is also the prefix of each provider's own configurations.
pub const PROVIDERS: &str = "config.providers";
const PACKAGE: &str = "org.apache.kafka.common.config.provider.";
/// The largest file that a provider reads.
const MOST_BYTES: u64 = 1 << 20;

/// A value after its references were replaced.
pub struct Resolved {
    /// The value.
    pub value: String,
    /// For each reference that was left unresolved, as Kafka leaves it: the reason.
    pub unresolved: Vec<String>,
}

/// Whether this key configures one provider: `config.providers.NAME.class` or `config.providers.NAME.param.KEY`.
pub fn is_of_provider(key: &str) -> bool {
    let rest = key.strip_prefix(PROVIDERS).and_then(|rest| rest.strip_prefix('.'));
    rest.is_some_and(|rest| rest.ends_with(".class") || rest.contains(".param."))
}

/// Replaces the references in all properties of a client, which also declare the providers (`AbstractConfig`).
pub fn resolve_all(settings: &BTreeMap<String, String>) -> Result<BTreeMap<String, String>, String> {
    let providers = Providers { names: settings.get(PROVIDERS).map_or("", String::as_str), settings };
    let mut resolved = settings.clone();
    for (key, value) in &mut resolved {
        *value = providers.substitute(key, value)?.value;
    }
    Ok(resolved)
}

/// The providers that a configuration declares.
pub struct Providers<'a> {
    /// The value of `config.providers`.
    pub names: &'a str,
    /// Their classes and parameters, among any other settings.
    pub settings: &'a BTreeMap<String, String>,
}

impl Providers<'_> {
    /// Replaces the references in a value (`ConfigTransformer`).
    pub fn substitute(&self, key: &str, value: &str) -> Result<Resolved, String> {
        let (mut resolved, mut rest) = (Resolved { value: String::new(), unresolved: Vec::new() }, value);
        while let Some((before, after)) = rest.split_once("${")
            && let Some((inside, after)) = after.split_once('}')
        {
            resolved.value.push_str(before);
            let found = match inside.split_once(':') {
                Some((provider, place)) => {
                    let (path, name) = place.split_once(':').unwrap_or(("", place));
                    let found = self.look_up(provider, path, name).map_err(|why| format!("{key}: {why}"))?;
                    found.map_err(|why| resolved.unresolved.push(why)).ok()
                }
                None => None,
            };
            resolved.value.push_str(&found.unwrap_or_else(|| format!("${{{inside}}}")));
            rest = after;
        }
        resolved.value.push_str(rest);
        Ok(resolved)
    }

    /// Looks up one reference. The outer error is fatal, as in Kafka. The inner error says why the reference has no
    /// value.
    fn look_up(&self, provider: &str, path: &str, name: &str) -> Result<Result<String, String>, String> {
        let setting =
            |name: &str| self.settings.get(&format!("{PROVIDERS}.{provider}.{name}")).map(|value| value.trim());
        let Some(class) = setting("class").filter(|_| self.names.split(',').any(|name| name.trim() == provider)) else {
            // The text may be a password that only looks like a reference.
            return Ok(Err(format!("it names no provider that has a class and is listed in {PROVIDERS}")));
        };
        let allowed = setting("param.allowed.paths").unwrap_or_default();
        match class.strip_prefix(PACKAGE) {
            Some("EnvVarConfigProvider") if path.is_empty() => variable(name, setting("param.allowlist.pattern")),
            Some("EnvVarConfigProvider") => Err(format!("the provider {provider} reads variables, and takes no path")),
            Some("FileConfigProvider" | "DirectoryConfigProvider") if !is_allowed(path, allowed)? => {
                Ok(Err(format!("'{path}' is not among the allowed.paths of the provider {provider}")))
            }
            Some("FileConfigProvider") => property(Path::new(path), name),
            Some("DirectoryConfigProvider") => file_in(Path::new(path), name),
            _ => Err(format!(
                "{class} cannot be loaded: only Kafka's providers for variables, files and directories are supported"
            )),
        }
    }
}

fn variable(name: &str, pattern: Option<&str>) -> Result<Result<String, String>, String> {
    if let Some(pattern) = pattern {
        // Java's classes, such as \w, are ASCII.
        let syntax = syntax::Config::new().unicode(false).utf8(false);
        let whole = Regex::builder().syntax(syntax).build(&format!("^(?:{pattern})$"));
        if !whole.map_err(|_| format!("the allowlist.pattern '{pattern}' is invalid"))?.is_match(name) {
            return Ok(Err(format!("{name} does not match the provider's allowlist.pattern")));
        }
    }
    Ok(process::variable(name).ok_or_else(|| format!("the variable {name} is not set")))
}

/// A value in a properties file.
fn property(path: &Path, name: &str) -> Result<Result<String, String>, String> {
    let entries =
        properties::read(&read(path)?).map_err(|(line, why)| format!("{}: line {line}: {why}", path.display()))?;
    let found = entries.into_iter().find(|entry| entry.key == name);
    let Some(entry) = found else { return Ok(Err(format!("{} has no key {name}", path.display()))) };
    entry.check_text().map_err(|why| format!("{}: {why}", path.display()))?;
    Ok(Ok(entry.value))
}

/// The content of a file that lies directly in a directory.
fn file_in(directory: &Path, name: &str) -> Result<Result<String, String>, String> {
    let path = directory.join(name);
    if path.file_name() != Some(name.as_ref()) || process::real_path(&path).is_err() {
        return Ok(Err(format!("{} has no file {name}", directory.display())));
    }
    text::decode_value(&read(&path)?).map(Ok).map_err(|why| format!("{}: {why}", path.display()))
}

fn read(path: &Path) -> Result<Vec<u8>, String> {
    let bytes = fs::read_configuration(path, MOST_BYTES + 1).map_err(|error| format!("{}: {error}", path.display()))?;
    if bytes.len() as u64 > MOST_BYTES { Err(format!("{} has more than 1 MiB", path.display())) } else { Ok(bytes) }
}

/// Whether a path lies below one of the listed ones, once all links are followed (`AllowedPaths`).
fn is_allowed(path: &str, allowed: &str) -> Result<bool, String> {
    if allowed.is_empty() {
        return Ok(!path.is_empty());
    }
    let real =
        |root: &str| process::real_path(Path::new(root)).map_err(|error| format!("allowed.paths: {root}: {error}"));
    let roots = allowed.split(',').map(str::trim).map(real).collect::<Result<Vec<_>, _>>()?;
    Ok(process::real_path(Path::new(path)).is_ok_and(|path| roots.iter().any(|root| path.starts_with(root))))
}
