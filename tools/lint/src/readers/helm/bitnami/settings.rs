//! Collects the settings that Bitnami's chart gives to the nodes of a role.

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::path::Path;

use super::versions::{LAST_WITH_ZOOKEEPER, NEWEST, Release, WITH_ROLES, WITHOUT_ZOOKEEPER};
use super::{Installation, NAMED_SETTINGS, NO_ROLE, OWNER, path_of};
use crate::common::trees::{Collected, entry, given, ignore, ignore_all, mapping, matters, template_at};
use crate::found::Spelling;
use crate::place::{Place, printable};
use crate::settings::Entry;
use crate::source::{Document, Format, Node};
use crate::version::Version;

const EXTRA: &str = "extraConfig";
const OVERRIDES: &str = "overrideConfiguration";
const SECRET: &str = "secretConfig";
const VARIABLES: &str = "extraEnvVars";
const VARIABLE_PREFIX: &str = "KAFKA_CFG_";

/// The values that add settings, in the order in which they take effect (each role's `configmap.yaml`), and the charts
/// that have them. A role's own value follows the common one.
const SECTIONS: [(&str, RangeInclusive<Release>); 4] = [
    (EXTRA, WITH_ROLES..=LAST_WITH_ZOOKEEPER),
    ("extraConfigYaml", (29, 2)..=LAST_WITH_ZOOKEEPER),
    (OVERRIDES, WITHOUT_ZOOKEEPER..=NEWEST),
    (SECRET, (25, 2)..=NEWEST),
];

/// A value that is given, and its path.
type Given = (String, Node);

/// The values that decide a role's settings.
pub(super) fn source_keys() -> impl Iterator<Item = &'static str> {
    let others =
        ["config", "existingConfigmap", "existingSecretConfig", VARIABLES, "extraEnvVarsCM", "extraEnvVarsSecret"];
    SECTIONS.map(|(key, _)| key).into_iter().chain(others)
}

impl Installation<'_> {
    /// The settings of a role, and where and how a missing one is added.
    pub(super) fn settings(&mut self, role: &str) -> (Collected, Place, Spelling) {
        let mut settings = Collected::default();
        for path in source_keys().flat_map(|key| [key.to_owned(), path_of(role, key)]) {
            settings.add_template(template_at(&self.values, &path));
        }
        let (existing, config) = (self.both(role, "existingConfigmap").pop(), self.both(role, "config").pop());
        let replacement = existing.as_ref().or(config.as_ref()).map(|(path, _)| path.clone());
        let mut last = config.filter(|_| existing.is_none());
        settings.unread.extend(existing.iter().map(|(_, name)| elsewhere(name, "ConfigMap")));
        settings
            .unread
            .extend(self.both(role, "existingSecretConfig").iter().map(|(_, name)| elsewhere(name, "Secret")));
        if let Some((_, config)) = &last {
            let section = self.section(config, self.release >= WITHOUT_ZOOKEEPER, &mut settings);
            settings.add(&section, self.found);
        }
        for (key, releases) in SECTIONS {
            // The secret is appended to any file, and the overrides are merged into `config`.
            let replaced_by =
                replacement.as_ref().filter(|_| key != SECRET && (key != OVERRIDES || existing.is_some()));
            for (path, node) in self.both(role, key) {
                let section = self.section(&node, key == OVERRIDES, &mut settings);
                if self.version.is_some() && !releases.contains(&self.release) {
                    ignore_all(&section, &format!("{} has no {key}", self.name()), self.found);
                } else if let Some(replacement) = replaced_by {
                    ignore_all(&section, &format!("{replacement} replaces {path}"), self.found);
                } else {
                    if !releases.contains(&NEWEST) && self.seems_new() && section.entries().iter().any(matters) {
                        let why = format!("{OWNER} for Kafka 4 ignores {key}. Move these settings to {OVERRIDES}.");
                        settings.unread.push((node.place.clone(), why));
                    }
                    settings.add(&section, self.found);
                    last = if key == SECRET { last } else { Some((path, node)) };
                }
            }
        }
        if !self.has_roles() {
            self.named_settings(replacement.as_deref(), &mut settings);
        }
        self.variables(role, replacement.as_deref(), &mut settings);
        let (place, spelling) = self.place_and_spelling(last);
        (settings, place, spelling)
    }

    /// The common value for a key, and then the role's own.
    fn both(&self, role: &str, key: &str) -> Vec<Given> {
        let paths = [key.to_owned()].into_iter().chain((role != NO_ROLE).then(|| path_of(role, key)));
        paths.filter_map(|path| given(&self.values, &path).cloned().map(|node| (path, node))).collect()
    }

    /// Whether no file names the chart's version, but the image is one that came with version 32.
    fn seems_new(&self) -> bool {
        self.version.is_none()
            && self.kafka_version().is_some_and(|(version, _)| version > Version::LAST_WITH_ZOOKEEPER)
    }

    /// The section in which this chart takes more settings.
    fn usual_section(&self) -> &'static str {
        if self.release >= WITHOUT_ZOOKEEPER { OVERRIDES } else { EXTRA }
    }

    /// A section as a mapping. Text is read as properties, or as YAML where the chart passes it to `fromYaml`.
    fn section(&mut self, node: &Node, is_yaml: bool, settings: &mut Collected) -> Node {
        let Some(text) = node.scalar() else { return node.clone() };
        let document = parse(node, if is_yaml { Format::Yaml } else { Format::Properties });
        let is_mapping = document.error.is_none() && document.parts.iter().all(|part| part.text().is_none());
        if is_yaml && !is_mapping && text.is_known() {
            let why = format!("{} needs a mapping here, with KEY: VALUE", self.name());
            parse(node, Format::Properties).parts.iter().for_each(|part| ignore_all(part, &why, self.found));
        } else if !is_mapping {
            settings.unread.push((node.place.clone(), "These settings cannot be parsed.".to_owned()));
        }
        mapping(&node.place, document.parts.iter().flat_map(Node::fields).cloned().collect())
    }

    fn named_settings(&mut self, replacement: Option<&str>, settings: &mut Collected) {
        for (key, name) in NAMED_SETTINGS {
            match (given(&self.values, key).map(|node| entry(key, node).renamed(name)), replacement) {
                (own, None) => settings.entries.push(own.unwrap_or_else(|| Entry::default_of(OWNER, name, "1"))),
                // A value that is still the default was probably copied with all the others.
                (Some(own), Some(path)) if own.value != "1" => ignore(&own, &format!("{path} replaces it"), self.found),
                _ => {}
            }
        }
    }

    /// Adds the `KAFKA_CFG_` variables. The image applies them only if it finds no `server.properties` (`setup.sh` and
    /// `kafka_initialize`), and from version 24 on the chart always mounts one.
    fn variables(&mut self, role: &str, replacement: Option<&str>, settings: &mut Collected) {
        let (has_roles, section) = (self.has_roles(), self.usual_section());
        let why_ignored = match has_roles {
            true => self.version.as_ref().map(|_| format!("with {}, settings belong in {section}", self.name())),
            false => replacement.map(|path| format!("{path} replaces the variables")),
        };
        let mut unread = Vec::new();
        for (key, kind) in [("extraEnvVarsCM", "ConfigMap"), ("extraEnvVarsSecret", "Secret")] {
            unread.extend(given(&self.values, key).map(|name| elsewhere(name, kind)));
        }
        // The common variables come last in the container, and so they win.
        let lists = self.both(role, VARIABLES).into_iter().rev();
        let variables: Vec<Entry> = lists.flat_map(|(_, list)| variables_in(&list, &mut unread)).collect();
        settings.unread.extend(unread.into_iter().filter(|_| !has_roles && replacement.is_none()));

        let in_file: HashMap<_, _> = settings.entries.iter().map(|own| (own.key.clone(), own.value.clone())).collect();
        for variable in variables {
            let key = variable.key.strip_prefix(VARIABLE_PREFIX).map(|key| key.to_lowercase().replace('_', "."));
            let is_different =
                matters(&variable) && key.as_ref().and_then(|key| in_file.get(key)) != Some(&variable.value);
            match (key, &why_ignored) {
                (Some(key), None) if !has_roles => settings.entries.push(variable.renamed(&key)),
                _ if !is_different => {}
                (_, Some(why)) => ignore(&variable, why, self.found),
                (None, _) => {
                    ignore(&variable, &format!("Bitnami's image needs the prefix {VARIABLE_PREFIX}"), self.found)
                }
                // The chart's version is only a guess here, so the variable is both judged and listed as unread.
                (Some(key), None) => {
                    let name = printable(&variable.key);
                    let why = format!("{name} probably has no effect with {}. Move it to {section}.", self.name());
                    settings.unread.extend(variable.place().map(|place| (place.clone(), why)));
                    settings.entries.push(variable.renamed(&key));
                }
            }
        }
    }

    /// `last` is the last section that is given and takes effect.
    fn place_and_spelling(&self, last: Option<Given>) -> (Place, Spelling) {
        let place_of = |key| self.values.get(key).unwrap_or(&self.values).place.clone();
        let usual = self.usual_section();
        let (place, path, is_text) = match last {
            Some((path, node)) => (node.place.clone(), path, node.text().is_some()),
            None if self.has_roles() => (place_of(usual), format!("{}{usual}", self.path), usual == EXTRA),
            None => {
                let variables = Spelling::prefixed(VARIABLE_PREFIX).as_variables();
                let spell = move |name: &str, value: &str| match NAMED_SETTINGS.iter().find(|(_, own)| *own == name) {
                    Some((key, _)) => ((*key).to_owned(), value.to_owned()),
                    None => (format!("{VARIABLES}: {}", variables.spell(name, value).0), value.to_owned()),
                };
                return (place_of(VARIABLES), Spelling::new(spell));
            }
        };
        let is_properties = is_text && self.release < WITHOUT_ZOOKEEPER;
        (place, Spelling::prefixed(&format!("{path}{}", if is_properties { ": " } else { "." })))
    }
}

/// The file that is the text of a value.
fn parse(node: &Node, format: Format) -> Document {
    Document::of_file(Path::new(""), Format::Text, "").embedded(OWNER, "", format, node)
}

/// The variables in a list, which may be given as text.
fn variables_in(list: &Node, unread: &mut Vec<(Place, String)>) -> Vec<Entry> {
    let parsed = parse(list, Format::Yaml);
    let list = parsed.parts.first().unwrap_or(list);
    let unknown =
        list.items().iter().find(|item| item.get("name").and_then(Node::scalar).is_none_or(|name| !name.is_known()));
    let unknown = unknown.or(list.items().is_empty().then_some(list));
    unread.extend(unknown.map(|node| (node.place.clone(), "These variables cannot be read.".to_owned())));
    let variable = |item: &Node| Some(entry(item.text_at("name")?, item.get("value").or(item.get("valueFrom"))?));
    list.items().iter().filter_map(variable).collect()
}

/// Why the settings in the object that a value names were not read.
fn elsewhere(name: &Node, kind: &str) -> (Place, String) {
    let why =
        format!("Settings come from the {kind} {}, which was not read.", printable(name.text().unwrap_or_default()));
    (name.place.clone(), why)
}
