//! How a scope must spell a name. Protobuf looks up the first word of a name from the innermost scope outwards.

use std::collections::BTreeSet;

use prost_reflect::DescriptorPool;

/// A type whose name starts with one of these words must be qualified.
const KEYWORDS: &str = "bool bytes double enum extend extensions fixed32 fixed64 float group int32 int64 map message \
    oneof option optional repeated required reserved sfixed32 sfixed64 sint32 sint64 stream string uint32 uint64";

/// The full names of the definitions that can hide one of an outer scope.
pub(super) struct Names(BTreeSet<String>);

impl Names {
    pub(super) fn new(pool: &DescriptorPool) -> Names {
        let mut names = BTreeSet::new();
        for file in pool.files() {
            names.extend(outwards(file.package_name()).map(str::to_owned));
        }
        for message in pool.all_messages() {
            names.insert(message.full_name().to_owned());
            names.extend(message.fields().map(|field| field.full_name().to_owned()));
        }
        for service in pool.services() {
            names.insert(service.full_name().to_owned());
            names.extend(service.methods().map(|method| method.full_name().to_owned()));
        }
        names.extend(pool.all_enums().map(|own| own.full_name().to_owned()));
        names.extend(pool.all_extensions().map(|extension| extension.full_name().to_owned()));
        Names(names)
    }

    /// The name without the part that it shares with the scope, if it is in the package and nothing hides it.
    pub(super) fn short(&self, package: &str, scope: &str, name: &str) -> String {
        let mut within = outwards(scope).take_while(|outer| outer.len() >= package.len());
        match within.find_map(|outer| Some((outer, name.strip_prefix(outer)?.strip_prefix('.')?))) {
            Some((outer, rest)) if self.found_in(scope, rest) == Some(outer) => rest.to_owned(),
            _ => self.full(scope, name),
        }
    }

    /// The full name, with a leading dot if it needs one.
    pub(super) fn full(&self, scope: &str, name: &str) -> String {
        if self.found_in(scope, name) == Some("") { name.to_owned() } else { format!(".{name}") }
    }

    fn found_in<'a>(&self, scope: &'a str, name: &str) -> Option<&'a str> {
        let first = name.split('.').next().filter(|first| !KEYWORDS.split(' ').any(|keyword| keyword == *first))?;
        outwards(scope).find(|outer| self.0.contains(&qualify(outer, first)))
    }
}

/// The full name of a definition in a package or message.
pub(super) fn qualify(scope: &str, name: &str) -> String {
    if scope.is_empty() { name.to_owned() } else { format!("{scope}.{name}") }
}

/// A field's default name in JSON.
pub(super) fn camel_case(name: &str) -> String {
    let pairs = std::iter::once(' ').chain(name.chars()).zip(name.chars()).filter(|&(_, c)| c != '_');
    pairs.map(|(before, c)| if before == '_' { c.to_ascii_uppercase() } else { c }).collect()
}

/// A scope and those around it, down to the empty one.
fn outwards(scope: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(scope), |scope| Some(scope.rsplit_once('.')?.0)).chain([""])
}
