//! Reads the text of an Avro schema.

use std::collections::{BTreeMap, BTreeSet};

use super::defaults::is_special_float;
use super::logical::Logical;
use super::{Field, Id, Import, Kind, Names, PRIMITIVES, Properties, Schema, Type, split};
use crate::json::{Json, Number};

/// The most bytes in a name, with its namespace.
const MAX_NAME: usize = 1000;
/// The most bytes in all uses of full names. A short text can repeat a long namespace very often.
const MAX_NAMES: usize = 16 << 20;

const TYPE_MEMBERS: [&str; 10] =
    ["type", "name", "namespace", "doc", "aliases", "fields", "symbols", "size", "items", "values"];
const FIELD_MEMBERS: [&str; 6] = ["type", "name", "doc", "aliases", "default", "order"];

#[derive(Default)]
struct Parser {
    schema: Schema,
    /// Every full name that was used or defined. A use may precede the definition.
    ids: BTreeMap<String, Id>,
    /// How often a name was used before the end of its definition.
    early_uses: usize,
    /// The definitions in this document that contain such a use. Java does not let the document repeat them.
    unrepeatable: BTreeSet<Id>,
    name_bytes: usize,
}

pub(super) fn parse(text: &str, imports: &[Import]) -> Result<Schema, String> {
    let mut parser = Parser::default();
    for import in imports {
        parser.document(import.text).map_err(|error| format!("in the reference '{}': {error}", import.name))?;
    }
    parser.document(text)?;
    Ok(parser.schema)
}

impl Parser {
    fn document(&mut self, text: &str) -> Result<(), String> {
        self.unrepeatable.clear();
        self.schema.invalid_name = None;
        self.schema.first_own = self.schema.types.len();
        self.schema.root = self.any_type(&Json::parse(&without_comments(text))?, "")?;
        match self.schema.types.iter().skip(self.schema.first_own).find(|own| matches!(own.kind, Kind::Undefined)) {
            Some(missing) => Err(format!("the type '{}' is not defined in the schema or its references", missing.name)),
            None => Ok(()),
        }
    }

    fn any_type(&mut self, json: &Json, namespace: &str) -> Result<Id, String> {
        let kind = match json {
            Json::String(name) => match primitive(name) {
                Some(kind) => kind,
                None => return self.reference(name, namespace),
            },
            Json::Array(branches) => self.union(branches, namespace)?,
            Json::Object(_) => match string(json, "type")? {
                kind @ ("record" | "error" | "enum" | "fixed") => return self.definition(kind, json, namespace),
                "array" => Kind::Array(self.any_type(member(json, "items")?, namespace)?),
                "map" => Kind::Map(self.any_type(member(json, "values")?, namespace)?),
                other => primitive(other).ok_or_else(|| {
                    format!("'type' must be a primitive type, record, enum, fixed, array or map, but is '{other:.100}'")
                })?,
            },
            other => return Err(format!("a type must be a string, an object or an array, but is {other}")),
        };
        let (logical, properties) = (Logical::of(&kind, json), properties(json, &TYPE_MEMBERS));
        self.schema.types.push(Type { kind, logical, properties, ..Type::default() });
        Ok(self.schema.types.len() - 1)
    }

    fn union(&mut self, branches: &[Json], namespace: &str) -> Result<Kind, String> {
        let (mut ids, mut labels) = (Vec::new(), BTreeSet::new());
        for branch in branches {
            if branch.as_array().is_some() {
                return Err("a union cannot contain a union".to_owned());
            }
            let id = self.any_type(branch, namespace)?;
            if let Some(label) = labels.replace(self.schema.get(id).label().to_owned()) {
                return Err(format!("a union contains '{label}' twice"));
            }
            ids.push(id);
        }
        Ok(Kind::Union(ids))
    }

    fn reference(&mut self, name: &str, namespace: &str) -> Result<Id, String> {
        let full = self.full_name(name, namespace)?;
        // Once it is defined, a type without a namespace is visible in every namespace.
        let mut known = [&full, name].into_iter().filter_map(|name| self.ids.get(name).copied());
        let defined = known.find(|&id| !matches!(self.schema.get(id).kind, Kind::Undefined));
        self.early_uses += usize::from(defined.is_none());
        Ok(defined.unwrap_or_else(|| self.id(&full)))
    }

    fn definition(&mut self, kind: &str, json: &Json, namespace: &str) -> Result<Id, String> {
        let name = self.full_name(string(json, "name")?, string(json, "namespace").unwrap_or(namespace))?;
        name.split('.').try_for_each(|part| self.check_name(part))?;
        if primitive(&name).is_some() {
            return Err(format!("'{name}' is the name of a primitive type"));
        }
        let (id, namespace, early_uses) = (self.id(&name), split(&name).0, self.early_uses);
        let mut properties = properties(json, &TYPE_MEMBERS);
        properties.retain(|(key, _)| kind != "enum" || key != "default");
        let kind = match kind {
            "enum" => self.enumeration(json),
            "fixed" => fixed(json),
            _ => self.record(json, namespace, kind == "error"),
        };
        let kind = kind.map_err(|error| format!("in '{name}': {error}"))?;
        let mut full_aliases = Names::default();
        for alias in aliases(json)?.list {
            // Java prints the alias `.A` as `A`, so both must mean the same.
            let alias = if let ("", short) = split(&alias) { short } else { &alias };
            full_aliases.insert(&self.full_name(alias, namespace)?);
        }
        let logical = Logical::of(&kind, json);
        let new = Type { kind, name, doc: optional(json, "doc"), aliases: full_aliases, properties, logical };
        if let Some(empty @ Type { kind: Kind::Undefined, .. }) = self.schema.types.get_mut(id) {
            *empty = new;
            self.unrepeatable.extend((self.early_uses > early_uses).then_some(id));
        } else if self.unrepeatable.contains(&id) || !self.same(self.schema.get(id), &new) {
            return Err(format!("'{}' is defined twice", new.name));
        }
        Ok(id)
    }

    fn record(&mut self, json: &Json, namespace: &str, is_error: bool) -> Result<Kind, String> {
        let (mut fields, mut positions) = (Vec::new(), BTreeMap::new());
        for field in array(json, "fields")? {
            let name = string(field, "name").map_err(|error| format!("in a field: {error}"))?;
            self.check_name(name)?;
            if positions.insert(name.to_owned(), fields.len()).is_some() {
                return Err(format!("the field '{name}' occurs twice"));
            }
            fields.push(self.field(name, field, namespace).map_err(|error| format!("in the field '{name}': {error}"))?);
        }
        Ok(Kind::Record { fields, positions, is_error })
    }

    fn field(&mut self, name: &str, json: &Json, namespace: &str) -> Result<Field, String> {
        let type_id = self.any_type(member(json, "type")?, namespace)?;
        let order = if json.get("order").is_some() { string(json, "order")? } else { "ascending" };
        let order = ["ascending", "descending", "ignore"].into_iter().find(|known| known.eq_ignore_ascii_case(order));
        // Many versions of Confluent's registry accept a default of another type. It matters only to a comparison.
        let default = match (&self.schema.get(type_id).kind, json.get("default")) {
            (Kind::Primitive("float" | "double"), Some(Json::String(text))) if !is_special_float(text) => {
                let digits = text.trim().strip_suffix(['f', 'F', 'd', 'D']).unwrap_or(text.trim());
                Some(Json::Number(digits.parse().ok().and_then(Number::from_f64).ok_or("'default' must be a number")?))
            }
            (_, default) => default.cloned(),
        };
        Ok(Field {
            name: name.to_owned(),
            type_id,
            doc: optional(json, "doc"),
            default,
            order: order.ok_or("'order' must be ascending, descending or ignore")?,
            aliases: aliases(json)?,
            properties: properties(json, &FIELD_MEMBERS),
        })
    }

    fn enumeration(&mut self, json: &Json) -> Result<Kind, String> {
        let mut symbols = Names::default();
        for symbol in array(json, "symbols")? {
            let symbol = symbol.as_str().ok_or("a symbol must be a string")?;
            self.check_name(symbol)?;
            if !symbols.insert(symbol) {
                return Err(format!("the symbol '{symbol}' occurs twice"));
            }
        }
        match optional(json, "default") {
            Some(default) if !symbols.set.contains(&default) => {
                Err(format!("the default '{default:.100}' is not a symbol"))
            }
            default => Ok(Kind::Enum { symbols, default }),
        }
    }

    /// Refuses an empty or too long name, and notes the first one with a character that Avro does not allow.
    fn check_name(&mut self, name: &str) -> Result<(), String> {
        if name.is_empty() || name.len() > MAX_NAME {
            return Err(invalid_name(name));
        }
        if self.schema.invalid_name.is_none() && !is_name(name) {
            self.schema.invalid_name = Some(invalid_name(name));
        }
        Ok(())
    }

    fn full_name(&mut self, name: &str, namespace: &str) -> Result<String, String> {
        let (namespace, short) = name.rsplit_once('.').unwrap_or((namespace, name));
        self.check_name(short)?;
        let full = if namespace.is_empty() { short.to_owned() } else { format!("{namespace}.{short}") };
        self.name_bytes += full.len();
        if self.name_bytes > MAX_NAMES {
            return Err(format!("with their namespaces, the names take more than {} MiB", MAX_NAMES >> 20));
        }
        if full.len() > MAX_NAME { Err(invalid_name(&full)) } else { Ok(full) }
    }

    fn id(&mut self, name: &str) -> Id {
        *self.ids.entry(name.to_owned()).or_insert_with(|| {
            self.schema.types.push(Type { name: name.to_owned(), ..Type::default() });
            self.schema.types.len() - 1
        })
    }

    /// Whether a definition repeats another. Like Java, this ignores docs, aliases and the default of an enum.
    fn same(&self, a: &Type, b: &Type) -> bool {
        let same_id = |(&a, &b): (&Id, &Id)| {
            let (first, second) = (self.schema.get(a), self.schema.get(b));
            a == b || first.name.is_empty() && self.same(first, second)
        };
        let sorted = |properties: &Properties| Json::Object(properties.clone()).sorted();
        let details = |f: &Field| (f.order, f.default.as_ref().map(Json::sorted), sorted(&f.properties));
        let same_field = |(a, b): (&Field, &Field)| {
            a.name == b.name && details(a) == details(b) && same_id((&a.type_id, &b.type_id))
        };
        let same_kind = match (&a.kind, &b.kind) {
            (Kind::Primitive(a), Kind::Primitive(b)) => a == b,
            (Kind::Fixed(a), Kind::Fixed(b)) => a == b,
            (Kind::Array(a), Kind::Array(b)) | (Kind::Map(a), Kind::Map(b)) => same_id((a, b)),
            (Kind::Union(a), Kind::Union(b)) => a.len() == b.len() && a.iter().zip(b).all(same_id),
            (Kind::Enum { symbols: a, .. }, Kind::Enum { symbols: b, .. }) => a.list == b.list,
            (Kind::Record { fields: a, .. }, Kind::Record { fields: b, .. }) => {
                a.len() == b.len() && a.iter().zip(b).all(same_field)
            }
            _ => false,
        };
        same_kind && sorted(&a.properties) == sorted(&b.properties)
    }
}

fn primitive(name: &str) -> Option<Kind> {
    PRIMITIVES.into_iter().find(|&known| known == name).map(Kind::Primitive)
}

fn fixed(json: &Json) -> Result<Kind, String> {
    const LARGEST_JAVA_ARRAY: i64 = i32::MAX as i64 - 8;
    match member(json, "size")?.as_i64() {
        Some(size @ 0..=LARGEST_JAVA_ARRAY) => Ok(Kind::Fixed(size as usize)),
        _ => Err(format!("'size' must be an integer from 0 to {LARGEST_JAVA_ARRAY}")),
    }
}

fn aliases(json: &Json) -> Result<Names, String> {
    let mut names = Names::default();
    if json.get("aliases").is_some() {
        for alias in array(json, "aliases")? {
            names.insert(alias.as_str().ok_or("an alias must be a string")?);
        }
    }
    Ok(names)
}

fn properties(json: &Json, reserved: &[&str]) -> Properties {
    json.as_object().unwrap_or_default().iter().filter(|(key, _)| !reserved.contains(&key.as_str())).cloned().collect()
}

fn member<'a>(json: &'a Json, key: &str) -> Result<&'a Json, String> {
    json.get(key).ok_or_else(|| format!("'{key}' is missing"))
}

fn string<'a>(json: &'a Json, key: &str) -> Result<&'a str, String> {
    member(json, key)?.as_str().ok_or_else(|| format!("'{key}' must be a string"))
}

fn array<'a>(json: &'a Json, key: &str) -> Result<&'a [Json], String> {
    member(json, key)?.as_array().ok_or_else(|| format!("'{key}' must be an array"))
}

/// Like Java, this ignores a value that is not a string.
fn optional(json: &Json, key: &str) -> Option<String> {
    json.get(key)?.as_str().map(str::to_owned)
}

/// Java allows the letters of all scripts, although the specification allows only ASCII.
fn is_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_alphabetic() || c == '_') && name.chars().all(|c| c.is_alphanumeric() || c == '_')
}

fn invalid_name(name: &str) -> String {
    if name.len() > MAX_NAME {
        return format!("the name '{name:.40}…' is longer than {MAX_NAME} bytes");
    }
    format!("'{name}' is not a valid name: use letters, digits and '_', and do not start with a digit")
}

/// Replaces comments, which Java allows, with spaces. Errors thus keep their lines and columns.
fn without_comments(text: &str) -> String {
    let (mut result, mut chars, mut in_string) = (String::new(), text.chars(), false);
    loop {
        let rest = chars.as_str();
        let comment = match rest.split_at_checked(2) {
            Some(("//", _)) if !in_string => rest.split(['\n', '\r']).next(),
            Some(("/*", after)) if !in_string => match after.find("*/") {
                Some(end) => rest.get(..end + 4),
                None => return result + rest,
            },
            _ => None,
        };
        if let Some(comment) = comment {
            result.extend(chars.by_ref().take(comment.chars().count()).map(|c| if c == '\n' { c } else { ' ' }));
            continue;
        }
        let Some(next) = chars.next() else { return result };
        result.push(next);
        match next {
            '"' => in_string = !in_string,
            '\\' => result.extend(chars.next()),
            _ => {}
        }
    }
}
