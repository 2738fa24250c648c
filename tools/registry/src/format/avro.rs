//! Avro schemas. They are parsed, printed and compared as by Apache Avro for Java, which `tests/avro` checks.
//!
//! A schema is a graph of types. Names can make its paths circular or very long, so no function follows them by
//! unbounded recursion.

mod compare;
mod decode;
#[cfg(test)]
mod deep;
mod defaults;
mod encode;
mod logical;
mod parse;
mod print;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use self::print::Style;
use super::Import;
use crate::json::Json;

/// A valid schema, with the types that it imports.
#[derive(Debug, Default)]
pub(crate) struct Schema {
    types: Vec<Type>,
    root: Id,
    /// The types below this id come from imports.
    first_own: Id,
    /// What is wrong with its first name that Avro does not allow. Older registries have stored such names.
    pub(super) invalid_name: Option<String>,
}

/// A position in [`Schema::types`].
type Id = usize;

/// The members of a type or field that Avro does not reserve, such as `logicalType`.
type Properties = Vec<(String, Json)>;

#[derive(Debug, Default)]
struct Type {
    kind: Kind,
    /// The full name of a record, enum or fixed. Empty for other types.
    name: String,
    doc: Option<String>,
    aliases: Names,
    properties: Properties,
    logical: Option<logical::Logical>,
}

#[derive(Debug, Default)]
enum Kind {
    /// Only during parsing: the definition has not been read to its end.
    #[default]
    Undefined,
    Primitive(&'static str),
    Array(Id),
    Map(Id),
    Union(Vec<Id>),
    Fixed(usize),
    Enum {
        symbols: Names,
        default: Option<String>,
    },
    Record {
        fields: Vec<Field>,
        positions: BTreeMap<String, usize>,
        is_error: bool,
    },
}

#[derive(Debug)]
struct Field {
    name: String,
    type_id: Id,
    doc: Option<String>,
    default: Option<Json>,
    order: &'static str,
    aliases: Names,
    properties: Properties,
}

/// A set of names that remembers their order.
#[derive(Debug, Default)]
struct Names {
    list: Vec<String>,
    set: BTreeSet<String>,
}

const PRIMITIVES: [&str; 8] = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"];

impl Schema {
    pub(crate) fn parse(text: &str, imports: &[Import]) -> Result<Schema, String> {
        let schema = parse::parse(text, imports)?;
        let stored = schema.text();
        if stored == text {
            return Ok(schema);
        }
        // Printing moves definitions and shortens names. What is stored must be readable, and mean the same.
        match parse::parse(&stored, imports) {
            Ok(again) if again.uses() == schema.uses() => Ok(again),
            Ok(_) => Err("a name is ambiguous: it is defined both with and without a namespace".to_owned()),
            Err(error) => Err(format!("with each type defined at its first use: {error}")),
        }
    }

    /// The schema as Java prints it, with imported types by name.
    pub(crate) fn text(&self) -> String {
        print::print(self, Style::Stored)
    }

    /// The text with full names, and with properties and aliases sorted.
    pub(crate) fn normalized(&self) -> String {
        print::print(self, Style::Normalized)
    }

    /// The text with each imported type defined at its first use.
    pub(crate) fn resolved(&self) -> String {
        print::print(self, Style::Resolved)
    }

    /// The fields of a record. Other types have none.
    pub(crate) fn field_names(&self) -> Vec<String> {
        let Kind::Record { fields, .. } = &self.get(self.root).kind else { return Vec::new() };
        fields.iter().map(|field| field.name.clone()).collect()
    }

    /// Why this schema cannot read what `writer` wrote. Empty if it can.
    pub(crate) fn incompatibilities(&self, writer: &Schema) -> Vec<String> {
        compare::compare(self, writer).unwrap_or_else(|refusal| vec![refusal])
    }

    /// Reads one value in Avro's binary encoding.
    pub(crate) fn decode(&self, data: &[u8]) -> Result<Json, String> {
        decode::decode(self, data)
    }

    /// Appends one value in Avro's binary encoding.
    pub(crate) fn encode(&self, value: &Json, out: &mut Vec<u8>) -> Result<(), String> {
        encode::encode(self, value, out)
    }

    /// The label of the type at each place in the schema.
    fn uses(&self) -> Vec<&str> {
        let (mut names, mut seen, mut stack) = (Vec::new(), BTreeSet::new(), vec![self.root]);
        while let Some(id) = stack.pop() {
            names.push(self.get(id).label());
            match &self.get(id).kind {
                Kind::Array(inner) | Kind::Map(inner) => stack.push(*inner),
                Kind::Union(branches) => stack.extend(branches),
                Kind::Record { fields, .. } if seen.insert(id) => {
                    stack.extend(fields.iter().map(|field| field.type_id))
                }
                _ => {}
            }
        }
        names
    }

    #[expect(clippy::indexing_slicing, reason = "only the parser makes ids, and it removes no type")]
    fn get(&self, id: Id) -> &Type {
        &self.types[id]
    }
}

impl Type {
    /// The full name, or else the kind. It is unique within a union.
    fn label(&self) -> &str {
        if self.name.is_empty() { self.kind.name() } else { &self.name }
    }
}

impl Kind {
    fn name(&self) -> &'static str {
        match self {
            Kind::Undefined => "undefined",
            Kind::Primitive(name) => name,
            Kind::Array(_) => "array",
            Kind::Map(_) => "map",
            Kind::Union(_) => "union",
            Kind::Fixed(_) => "fixed",
            Kind::Enum { .. } => "enum",
            Kind::Record { .. } => "record",
        }
    }
}

impl Names {
    /// Returns whether the name is new.
    fn insert(&mut self, name: &str) -> bool {
        let is_new = self.set.insert(name.to_owned());
        if is_new {
            self.list.push(name.to_owned());
        }
        is_new
    }
}

/// The namespace and the short name of a full name.
fn split(name: &str) -> (&str, &str) {
    name.rsplit_once('.').unwrap_or(("", name))
}
