//! Finds what a `$ref` names, among the schema and its imports. Nothing is fetched.

use std::collections::BTreeMap;
use std::ptr;
use std::rc::Rc;

use percent_encoding::percent_decode_str;

use crate::json::Json;

/// A document, or a subschema with its own `$id`.
#[derive(Clone)]
pub(super) struct Resource<'a> {
    pub(super) json: &'a Json,
    pub(super) uri: Rc<str>,
    /// 4, 6, 7, 2019 or 2020, if `$schema` says so.
    pub(super) draft: Option<u16>,
}

#[derive(Default)]
pub(super) struct Targets<'a> {
    resources: BTreeMap<String, Resource<'a>>,
    anchors: BTreeMap<(*const Json, String), &'a Json>,
}

impl<'a> Targets<'a> {
    pub(super) fn add_resource(&mut self, uri: &str, resource: &Resource<'a>) {
        self.resources.entry(uri.to_owned()).or_insert_with(|| resource.clone());
    }

    pub(super) fn add_anchor(&mut self, resource: &Resource, name: &str, json: &'a Json) {
        self.anchors.insert((ptr::from_ref(resource.json), name.to_owned()), json);
    }

    pub(super) fn find(&self, from: &Resource<'a>, reference: &str) -> Option<(Resource<'a>, &'a Json)> {
        let (address, fragment) = split(reference);
        let resource = match address {
            "" => from,
            // Clients name an import by the text of the `$ref`, whatever the base is.
            _ => self.resources.get(&join(&from.uri, address)).or_else(|| self.resources.get(&join("", address)))?,
        };
        let fragment = percent_decode_str(fragment).decode_utf8().ok()?;
        let json = if is_anchor(&fragment) {
            self.anchors.get(&(ptr::from_ref(resource.json), fragment.into_owned()))?
        } else {
            fragment.split('/').skip(1).try_fold(resource.json, |json, step| match json {
                Json::Array(items) => items.get(step.parse::<usize>().ok()?),
                _ => member(json, &step.replace("~1", "/").replace("~0", "~")),
            })?
        };
        Some((resource.clone(), json))
    }
}

/// A member of an object whose members are sorted.
pub(super) fn member<'a>(json: &'a Json, name: &str) -> Option<&'a Json> {
    let members = json.as_object()?;
    members.get(members.binary_search_by(|(own, _)| own.as_str().cmp(name)).ok()?).map(|(_, value)| value)
}

/// The draft whose meta-schema has this URI.
pub(super) fn draft_of(uri: &str) -> Option<u16> {
    match split(uri).0.split_once("://json-schema.org/")?.1.strip_suffix("/schema")? {
        "draft-04" => Some(4),
        "draft-06" => Some(6),
        "draft-07" => Some(7),
        "draft/2019-09" => Some(2019),
        "draft/2020-12" => Some(2020),
        _ => None,
    }
}

/// The address and the fragment.
pub(super) fn split(uri: &str) -> (&str, &str) {
    uri.split_once('#').unwrap_or((uri, ""))
}

pub(super) fn is_anchor(fragment: &str) -> bool {
    !fragment.is_empty() && !fragment.starts_with('/')
}

/// Resolves an address against a base, which may itself be relative.
pub(super) fn join(base: &str, address: &str) -> String {
    if address.split_once(':').is_some_and(|(scheme, _)| !scheme.contains('/')) {
        return address.to_owned();
    }
    let mut steps: Vec<&str> = base.split('/').collect();
    // `http://host` splits into three steps.
    let origin = if base.contains("://") { 3 } else { 0 };
    let (kept, address) = match address.strip_prefix('/') {
        Some(rest) if rest.starts_with('/') => (origin.min(1), rest),
        Some(rest) if origin > 0 => (origin, rest),
        Some(_) => (0, address),
        None => (origin.max(steps.len() - 1), address),
    };
    steps.truncate(kept);
    for step in address.split('/').filter(|step| *step != ".") {
        if step == ".." && steps.last().is_some_and(|last| *last != "..") {
            steps.truncate(origin.max(steps.len() - 1));
        } else {
            steps.push(step);
        }
    }
    steps.join("/")
}
