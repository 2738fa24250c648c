//! Prints an Avro schema: no white space, members in Java's order, and each named type defined at its first use.

use std::collections::BTreeSet;

use super::{Field, Id, Kind, Names, PRIMITIVES, Properties, Schema, Type, split};
use crate::json::Json;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Style {
    Stored,
    Normalized,
    Resolved,
}

enum Piece<'a> {
    Text(String),
    /// A type, and the namespace around it.
    Type(Id, &'a str),
}

/// Splits one type into text and the types inside it.
struct Printer<'a> {
    normalize: bool,
    pieces: Vec<Piece<'a>>,
}

pub(super) fn print(schema: &Schema, style: Style) -> String {
    let mut printer = Printer { normalize: style == Style::Normalized, pieces: Vec::new() };
    let (mut output, mut defined, mut stack) = (String::new(), BTreeSet::new(), vec![Piece::Type(schema.root, "")]);
    while let Some(piece) = stack.pop() {
        match piece {
            Piece::Text(text) => output += &text,
            Piece::Type(id, namespace) => {
                if (id >= schema.first_own || style == Style::Resolved) && defined.insert(id) {
                    printer.definition(schema.get(id), namespace);
                    stack.extend(printer.pieces.drain(..).rev());
                } else {
                    output += &printer.relative(&schema.get(id).name, namespace).to_string();
                }
            }
        }
    }
    output
}

impl<'a> Printer<'a> {
    fn definition(&mut self, own: &'a Type, outer: &'a str) {
        match &own.kind {
            Kind::Primitive(name) if own.properties.is_empty() => return self.text(&format!("\"{name}\"")),
            Kind::Union(ids) => return self.list(ids, |printer, &id| printer.pieces.push(Piece::Type(id, outer))),
            Kind::Record { is_error: true, .. } => self.text(r#"{"type":"error""#),
            kind => self.text(&format!(r#"{{"type":"{}""#, kind.name())),
        }
        let (namespace, short) = split(&own.name);
        if self.normalize && !namespace.is_empty() {
            self.string("name", Some(&own.name));
        } else if !own.name.is_empty() {
            self.string("name", Some(short));
            self.string("namespace", (namespace != outer).then_some(namespace));
        }
        self.string("doc", own.doc.as_deref());
        match &own.kind {
            Kind::Array(id) => self.inner("items", *id, outer),
            Kind::Map(id) => self.inner("values", *id, outer),
            Kind::Fixed(size) => self.member("size", &Json::from(*size as i64)),
            Kind::Enum { symbols, default } => {
                self.member("symbols", &Json::Array(symbols.list.iter().cloned().map(Json::String).collect()));
                self.string("default", default.as_deref());
            }
            Kind::Record { fields, .. } => {
                self.text(r#","fields":"#);
                self.list(fields, |printer, field| printer.field(field, namespace));
            }
            Kind::Undefined | Kind::Primitive(_) | Kind::Union(_) => {}
        }
        self.properties(&own.properties);
        self.aliases(&own.aliases, namespace);
        self.text("}");
    }

    fn field(&mut self, field: &Field, namespace: &'a str) {
        self.text(&format!(r#"{{"name":{}"#, Json::from(field.name.as_str())));
        self.inner("type", field.type_id, namespace);
        self.string("doc", field.doc.as_deref());
        if let Some(default) = &field.default {
            self.member("default", default);
        }
        self.string("order", (field.order != "ascending").then_some(field.order));
        self.aliases(&field.aliases, "");
        self.properties(&field.properties);
        self.text("}");
    }

    /// How a full name is written inside a namespace.
    fn relative(&self, name: &str, outer: &str) -> Json {
        let (namespace, short) = split(name);
        let is_keyword =
            PRIMITIVES.contains(&short) || ["record", "enum", "fixed", "array", "map", "union"].contains(&short);
        Json::from(if self.normalize || outer.is_empty() || namespace != outer || is_keyword { name } else { short })
    }

    fn aliases(&mut self, aliases: &Names, namespace: &str) {
        let names: Vec<_> = if self.normalize { aliases.set.iter().collect() } else { aliases.list.iter().collect() };
        if !names.is_empty() {
            self.member("aliases", &Json::Array(names.iter().map(|name| self.relative(name, namespace)).collect()));
        }
    }

    fn properties(&mut self, properties: &Properties) {
        let sorted = self.normalize.then(|| Json::Object(properties.clone()).sorted());
        for (key, value) in sorted.as_ref().and_then(Json::as_object).unwrap_or(properties) {
            self.member(key, value);
        }
    }

    fn list<T>(&mut self, items: &[T], print: impl Fn(&mut Self, &T)) {
        self.text("[");
        for (position, item) in items.iter().enumerate() {
            self.text(if position == 0 { "" } else { "," });
            print(self, item);
        }
        self.text("]");
    }

    fn inner(&mut self, key: &str, id: Id, namespace: &'a str) {
        self.text(&format!(",\"{key}\":"));
        self.pieces.push(Piece::Type(id, namespace));
    }

    fn string(&mut self, key: &str, value: Option<&str>) {
        if let Some(value) = value {
            self.member(key, &value.into());
        }
    }

    fn member(&mut self, key: &str, value: &Json) {
        let value = if self.normalize { &value.sorted() } else { value };
        self.text(&format!(",{}:{value}", Json::from(key)));
    }

    fn text(&mut self, text: &str) {
        match self.pieces.last_mut() {
            Some(Piece::Text(last)) => *last += text,
            _ => self.pieces.push(Piece::Text(text.to_owned())),
        }
    }
}
