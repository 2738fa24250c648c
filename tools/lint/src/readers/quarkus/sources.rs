//! Turns files and variables into properties with a profile and an ordinal, as SmallRye Config does.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use crate::common::application_files::{File, Group};
use crate::common::profile_layers::{Layers, MAX_PROFILES, Property, View, variable};
use crate::place::Place;
use crate::settings::Entry;
use crate::source::{Format, Node, Value};

/// The most profiles that are active at once, including their parents.
const MAX_ACTIVE: usize = 8;

const PARENT: &str = "quarkus.config.profile.parent";
const QUOTED: &str = "In YAML, SmallRye Config does not split a key at its dots. Write each part as a key of its own.";
const NOT_LOADED: &str =
    "SmallRye Config loads the file of a profile only if its folder has a base file of the same type.";
const LATE_LIST: &str = "SmallRye Config looks for keys with several profiles only in base files.";

pub fn layers(group: &Group) -> Layers {
    let (mut layers, mut bases, mut lists) = (Layers::default(), HashMap::new(), HashSet::new());
    // The default ordinal stands for a folder and a file type, and so links the file of a profile to its base.
    for file in group.files.iter().filter(|file| file.profile.is_none()) {
        let ordinal = own_ordinal(file).unwrap_or_else(|| default_ordinal(file));
        let highest = bases.entry((file.stem, default_ordinal(file))).or_insert(ordinal);
        *highest = ordinal.max(*highest);
        lists.extend(lines(file).into_iter().map(|line| line.key).filter(|key| has_list(key)));
    }
    let has_all_bases = !group.is_overlay() && group.unread.is_empty();
    for file in &group.files {
        let mut lines = lines(file);
        // Helidon has its own reader for YAML, and a file with another name may be converted before it is used.
        let quotes = !file.stem.is_empty() && !lines.iter().any(|line| line.value == "helidon-kafka");
        let base = file.profile.as_ref().and(bases.get(&(file.stem, default_ordinal(file)))).copied();
        let is_loaded = file.profile.is_none() || base.is_some() || file.is_of_tests || !has_all_bases;
        let is_base_of_tests = file.is_of_tests && file.profile.as_deref() == Some("test");
        let file_profile = file.profile.as_deref().filter(|_| !is_base_of_tests).map(variable);
        let ordinal = match own_ordinal(file) {
            Some(own) => own.saturating_sub(file_profile.is_some().into()),
            None => base.unwrap_or_else(|| default_ordinal(file)) + u32::from(is_base_of_tests),
        };
        // Between equal ordinals, the first file that is loaded wins: that of the tests, and `.yaml` before `.yml`.
        let ordinal = (ordinal, u8::from(file.is_of_tests) * 2 + u8::from(!file.is_yml));
        // `%prod.` overrides `%prod,dev.`.
        lines.sort_by_key(|line| !has_list(&line.key));
        for Line { place, key, value, is_quoted } in lines {
            let (profiles, name) = if file.format == Format::Variables { split_variable(&key) } else { split(&key) };
            let Some(property) = Property::new(name, Entry::at(&place, &key, &value), ordinal, file.format) else {
                continue;
            };
            let is_late = file_profile.is_some() && has_all_bases && has_list(&key) && !lists.contains(&key);
            let reasons = [(!is_loaded, NOT_LOADED), (is_late, LATE_LIST), (is_quoted && quotes, QUOTED)];
            let property = Rc::new(Property {
                why_ignored: reasons.into_iter().find_map(|(holds, why)| holds.then_some(why)),
                file_profile: file_profile.clone(),
                names_profile: profiles.is_some(),
                ..property
            });
            let Some(profiles) = profiles.or_else(|| file.profile.clone()) else {
                layers.add(None, property, file.is_wanted);
                continue;
            };
            let applies = |profile: &&str| !file.is_of_tests || *profile != "prod";
            for profile in profiles.split(',').take(MAX_PROFILES + 1).map(str::trim).filter(applies) {
                layers.add(Some((profile, &format!("profile {profile}"))), property.clone(), file.is_wanted);
            }
        }
    }
    layers
}

fn own_ordinal(file: &File) -> Option<u32> {
    let mut fields = file.parts.iter().flat_map(Node::fields);
    let (_, node) = fields.find(|(key, _)| key.eq_ignore_ascii_case("config_ordinal"))?;
    node.text()?.trim().parse::<u16>().ok().map(u32::from)
}

/// From `SmallRyeConfigBuilder`, `YamlConfigSourceLoader` and `DotEnvConfigSourceProvider`.
fn default_ordinal(file: &File) -> u32 {
    let base = match (file.format, file.stem) {
        (Format::Variables, _) => return 295,
        (Format::Yaml, "microprofile-config") => 110,
        (_, "microprofile-config") => 100,
        (Format::Yaml, _) => 255,
        _ => 250,
    };
    base + 10 * u32::from(file.is_in_config_folder)
}

struct Line {
    place: Place,
    key: String,
    value: String,
    is_quoted: bool,
}

fn lines(file: &File) -> Vec<Line> {
    let mut lines = Vec::new();
    file.parts.iter().for_each(|part| flatten(part, file.format, &mut String::new(), false, &mut lines));
    lines
}

/// `YamlConfigSource` puts quotes around a key that has a dot. That is right for the name of a channel. Any other such
/// key then has a name that nobody looks up.
fn flatten(node: &Node, format: Format, path: &mut String, is_quoted: bool, lines: &mut Vec<Line>) {
    let value = match &node.value {
        Value::Null(_) => Some(String::new()),
        Value::List(items) => Some(items.iter().filter_map(Node::text).collect::<Vec<_>>().join(",")),
        _ => node.text().map(str::to_owned),
    };
    lines.extend(value.map(|value| Line { place: node.place.clone(), key: path.clone(), value, is_quoted }));
    let length = path.len();
    let has_channels = ["messaging.incoming", "messaging.outgoing"].iter().any(|ending| path.ends_with(ending));
    for (key, child) in node.fields() {
        let has_dot = format == Format::Yaml && key.contains('.');
        let is_channel = has_dot && has_channels && !child.fields().is_empty();
        // The key `~` gives a value to the mapping itself.
        if key != "~" {
            let quote = if is_channel { "\"" } else { "" };
            path.extend([if length == 0 { "" } else { "." }, quote, key, quote]);
        }
        flatten(child, format, path, is_quoted || has_dot && !is_channel, lines);
        path.truncate(length);
    }
}

fn has_list(key: &str) -> bool {
    split(key).0.is_some_and(|profiles| profiles.contains(','))
}

/// The profiles and the name in `%dev,test.NAME`.
fn split(key: &str) -> (Option<String>, String) {
    match key.strip_prefix('%').and_then(|rest| rest.split_once('.')) {
        Some((profiles, name)) => (Some(profiles.to_owned()), name.to_owned()),
        None => (None, key.to_owned()),
    }
}

/// The profile and the name in `_PROD_NAME`. A profile's name can have underscores too.
fn split_variable(key: &str) -> (Option<String>, String) {
    let (profiles, name) = split(key);
    let name = variable(&name);
    let Some(rest) = name.strip_prefix('_').filter(|_| profiles.is_none()) else { return (profiles, name) };
    let known = ["_MP_MESSAGING_", "_KAFKA_", "_QUARKUS_"].iter().filter_map(|start| rest.find(start)).min();
    match known.or_else(|| rest.find('_')) {
        Some(end) => (Some(rest[..end].to_ascii_lowercase()), rest[end + 1..].to_owned()),
        None => (None, name),
    }
}

/// The view with which the application runs by default, and one for each other profile.
pub fn views(layers: &Layers, is_quarkus: bool) -> (View<'_>, Vec<View<'_>>) {
    let base = layers.view(&[]);
    let chosen = ["quarkus.profile", "mp.config.profile"].iter().find_map(|name| base.get(name));
    let chosen = chosen.filter(|entry| entry.value.is_known()).map(|entry| entry.value.to_string());
    let chosen = chosen.unwrap_or_else(|| if is_quarkus { "prod".to_owned() } else { String::new() });
    let ancestry = |profile: &str| {
        let mut chain = vec![variable(profile.trim())];
        while let Some(parent) = layers.of_profile(&chain[0], PARENT).and_then(|line| base.resolved(line)) {
            let parent = variable(&parent.value);
            if chain.contains(&parent) || chain.len() == MAX_ACTIVE {
                break;
            }
            chain.insert(0, parent);
        }
        chain
    };
    let common = base.get(PARENT);
    let with_parents = |profiles: &str| -> Vec<String> {
        let names = common.iter().flat_map(|entry| entry.value.split(',')).chain(profiles.split(','));
        let mut seen = HashSet::new();
        names.take(MAX_ACTIVE).flat_map(ancestry).filter(|name| seen.insert(name.clone())).collect()
    };
    let default = with_parents(&chosen);
    let chains: Vec<Vec<String>> = layers.profiles().map(|profile| with_parents(profile)).collect();
    // A parent holds what several profiles share, and is not run by itself.
    let is_parent = |profile: &String, own: &[String]| {
        let has_it = |(child, chain): (&String, &Vec<String>)| chain.contains(profile) && !own.contains(child);
        !["PROD", "DEV", "TEST"].contains(&profile.as_str()) && layers.profiles().zip(&chains).any(has_it)
    };
    let others = layers.profiles().zip(&chains).filter(|(one, own)| !default.contains(one) && !is_parent(one, own));
    (layers.view(&default), others.map(|(_, chain)| layers.view(chain)).collect())
}
