//! Values of requests and responses, parsed from YAML and formatted as readable YAML.

use std::fmt::Write as _;

use saphyr::{LoadableYamlNode as _, Scalar, Yaml};

/// Maximum line length.
const WIDTH: usize = 150;

/// The value of a field. Maps keep their order.
#[derive(Clone, PartialEq, Debug)]
pub enum Value {
    /// Null.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// An integer.
    Int(i64),
    /// A floating-point number.
    Float(f64),
    /// Text, including ids in Kafka's base64 format and bytes as `hex:…`.
    Text(String),
    /// A list of values.
    List(Vec<Value>),
    /// Named values.
    Map(Vec<(String, Value)>),
}

impl Value {
    /// Parses a YAML document.
    pub fn parse(yaml: &str) -> Result<Value, String> {
        let documents = Yaml::load_from_str(yaml).map_err(|e| e.to_string())?;
        match documents.as_slice() {
            [] => Ok(Value::List(Vec::new())),
            [one] => Value::of(one),
            _ => Err("more than one document".into()),
        }
    }

    fn of(yaml: &Yaml<'_>) -> Result<Value, String> {
        Ok(match yaml {
            Yaml::Value(Scalar::Null) => Value::Null,
            Yaml::Value(Scalar::Boolean(b)) => Value::Bool(*b),
            Yaml::Value(Scalar::Integer(n)) => Value::Int(*n),
            Yaml::Value(Scalar::FloatingPoint(x)) => Value::Float(x.into_inner()),
            Yaml::Value(Scalar::String(text)) => Value::Text(text.to_string()),
            Yaml::Sequence(items) => Value::List(items.iter().map(Value::of).collect::<Result<_, _>>()?),
            Yaml::Mapping(fields) => {
                let field = |(name, value)| {
                    let name = match Value::of(name)? {
                        Value::Text(name) => name,
                        Value::Int(number) => number.to_string(),
                        other => return Err(format!("{other:?} is not a field name")),
                    };
                    Ok((name, Value::of(value)?))
                };
                Value::Map(fields.iter().map(field).collect::<Result<_, String>>()?)
            }
            other => return Err(format!("{other:?} is not supported")),
        })
    }

    /// The field with this name.
    pub fn get(&self, name: &str) -> Option<&Value> {
        match self {
            Value::Map(fields) => fields.iter().find(|(n, _)| n == name).map(|(_, value)| value),
            _ => None,
        }
    }

    /// The value at a path: field names, list indices, and `name=value` for the list element with that field, joined by
    /// dots.
    pub fn at(&self, path: &str) -> Option<&Value> {
        path.split('.').try_fold(self, |value, part| match value {
            Value::List(items) => match part.split_once('=') {
                Some((name, wanted)) => {
                    items.iter().find(|item| item.get(name).is_some_and(|v| v.to_string() == wanted))
                }
                None => items.get(part.parse::<usize>().ok()?),
            },
            value => value.get(part),
        })
    }

    /// The elements of the list in the field with this name; none if it is anything else.
    pub(crate) fn list(&self, name: &str) -> &[Value] {
        match self.get(name) {
            Some(Value::List(items)) => items,
            _ => &[],
        }
    }

    /// Sets a field of a map.
    pub(crate) fn set(&mut self, name: &str, value: Value) {
        if let Value::Map(fields) = self {
            fields.retain(|(other, _)| other != name);
            fields.push((name.to_owned(), value));
        }
    }

    /// Visits each value at a path of field names, through all elements of the lists on the way and at its end.
    pub(crate) fn each_mut(&mut self, path: &str, visit: &mut impl FnMut(&mut Value)) {
        let (first, rest) = path.split_once('.').unwrap_or((path, ""));
        match self {
            Value::List(items) => items.iter_mut().for_each(|item| item.each_mut(path, visit)),
            _ if path.is_empty() => visit(self),
            Value::Map(fields) => {
                fields.iter_mut().filter(|(name, _)| name == first).for_each(|(_, value)| value.each_mut(rest, visit));
            }
            _ => {}
        }
    }

    /// Visits this value and all values within it, each with the name of its field. A list element gets the name of its
    /// list.
    pub(crate) fn walk_mut(&mut self, name: &str, visit: &mut impl FnMut(&str, &mut Value)) {
        visit(name, self);
        match self {
            Value::List(items) => items.iter_mut().for_each(|item| item.walk_mut(name, visit)),
            Value::Map(fields) => fields.iter_mut().for_each(|(name, value)| value.walk_mut(name, visit)),
            _ => {}
        }
    }

    /// The text, if this is a text.
    pub fn text(&self) -> Option<&str> {
        match self {
            Value::Text(text) => Some(text),
            _ => None,
        }
    }

    /// The number, if this is an integer.
    pub fn int(&self) -> Option<i64> {
        match self {
            Value::Int(number) => Some(*number),
            _ => None,
        }
    }

    /// Formats the value as YAML on as many lines as needed. `indent` is the indentation of its first line, `before`
    /// the number of characters in front of it.
    pub fn layout(&self, indent: usize, before: usize) -> String {
        let flat = self.to_string();
        if indent + before + flat.len() <= WIDTH {
            return flat;
        }
        let (inner, room) = (indent + 2, WIDTH - indent - 2);
        let (open, close, parts) = match self {
            // A single element starts on the same line as its container.
            Value::List(items) if items.len() == 1 => return format!("[{}]", items[0].layout(indent, before + 1)),
            Value::Map(fields) if fields.len() == 1 => {
                let name = scalar(&fields[0].0);
                return format!("{{{name}: {}}}", fields[0].1.layout(indent, before + name.len() + 3));
            }
            Value::List(items) => ('[', ']', items.iter().map(|item| item.layout(inner, 0)).collect()),
            Value::Map(fields) => {
                let field = |(name, value): &(String, Value)| {
                    let name = scalar(name);
                    format!("{name}: {}", value.layout(inner, name.len() + 2))
                };
                ('{', '}', fields.iter().map(field).collect::<Vec<_>>())
            }
            _ => return flat,
        };
        let (mut out, mut used) = (String::from(open), room);
        for part in parts {
            // Put short parts on one line.
            if used + part.len() + 2 > room || part.contains('\n') {
                let _ = write!(out, "\n{:inner$}{part},", "");
                used = if part.contains('\n') { room } else { part.len() + 1 };
            } else {
                let _ = write!(out, " {part},");
                used += part.len() + 2;
            }
        }
        let _ = write!(out, "\n{:indent$}{close}", "");
        out
    }
}

/// Lists the differences between two values: the path, and both sides.
pub fn differences(expected: &Value, actual: &Value) -> Vec<String> {
    fn walk(path: &str, expected: Option<&Value>, actual: Option<&Value>, out: &mut Vec<String>) {
        match (expected, actual) {
            (Some(a), Some(b)) if a == b => {}
            (Some(Value::Map(a)), Some(Value::Map(b))) => {
                let more = b.iter().filter(|(name, _)| a.iter().all(|(known, _)| known != name));
                for (name, _) in a.iter().chain(more) {
                    let path = if path.is_empty() { name.clone() } else { format!("{path}.{name}") };
                    walk(&path, expected.and_then(|v| v.get(name)), actual.and_then(|v| v.get(name)), out);
                }
            }
            (Some(Value::List(a)), Some(Value::List(b))) if a.len() == b.len() => {
                (0..a.len()).for_each(|i| walk(&format!("{path}.{i}"), a.get(i), b.get(i), out));
            }
            _ => {
                let side = |value: Option<&Value>| value.map_or("nothing".into(), Value::to_string);
                out.push(format!("{path}: expected {}, actual {}", side(expected), side(actual)));
            }
        }
    }
    let mut out = Vec::new();
    walk("", Some(expected), Some(actual), &mut out);
    out
}

/// Formats the value as YAML on one line.
impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Value::Null => f.write_str("null"),
            Value::Bool(b) => write!(f, "{b}"),
            Value::Int(n) => write!(f, "{n}"),
            Value::Float(x) => write!(f, "{x:?}"),
            Value::Text(text) => f.write_str(&scalar(text)),
            Value::List(items) => {
                f.write_str("[")?;
                for (i, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", if i == 0 { "" } else { ", " })?;
                }
                f.write_str("]")
            }
            Value::Map(fields) => {
                f.write_str("{")?;
                for (i, (name, value)) in fields.iter().enumerate() {
                    write!(f, "{}{}: {value}", if i == 0 { "" } else { ", " }, scalar(name))?;
                }
                f.write_str("}")
            }
        }
    }
}

/// Formats text as YAML, in quotes if it could be mistaken for something else.
fn scalar(text: &str) -> String {
    let plain = text.starts_with(|c: char| c.is_ascii_alphabetic() || "_<$/".contains(c))
        && text.chars().all(|c| c.is_ascii_alphanumeric() || "_-.<>$/=+' ".contains(c))
        && !text.ends_with(' ')
        && !["null", "true", "false", "yes", "no"].contains(&text.to_ascii_lowercase().as_str());
    if plain { text.to_owned() } else { serde_json::Value::from(text).to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formatted_values_parse_back_to_the_same_value() {
        let text =
            "{a: 1, b: [x, null, true, \"5\", \"null\", two words, -1.5], c: {d: \"\", e f: \"\\n\\\"\"}, g: {}}";
        let value = Value::parse(text).unwrap();
        assert_eq!(value.to_string(), text);
        let many = Value::List(vec![value; 9]);
        let lines = many.layout(4, 10);
        assert!(lines.lines().count() > 3 && lines.lines().all(|line| line.len() <= WIDTH), "{lines}");
        assert_eq!(Value::parse(&format!("- x:\n    {lines}")).unwrap().at("0.x"), Some(&many));
    }

    #[test]
    fn a_path_selects_fields_and_list_elements_by_value() {
        let value = Value::parse("{topics: [{name: a, id: 1}, {name: b, id: 2}]}").unwrap();
        assert_eq!(value.at("topics.1.id"), Some(&Value::Int(2)));
        assert_eq!(value.at("topics.name=b.id"), Some(&Value::Int(2)));
        assert_eq!((value.at("topics.name=c.id"), value.at("topics.2"), value.at("x")), (None, None, None));
    }

    #[test]
    fn differences_include_their_paths() {
        let (a, b) = ("{t: [{n: a, e: X}, {n: b}], v: 1}", "{t: [{n: a}, {n: c}], v: 1, w: []}");
        let found = differences(&Value::parse(a).unwrap(), &Value::parse(b).unwrap());
        let wanted =
            ["t.0.e: expected X, actual nothing", "t.1.n: expected b, actual c", "w: expected nothing, actual []"];
        assert_eq!(found, wanted);
    }

    #[test]
    fn invalid_yaml_is_an_error() {
        assert!(Value::parse("{a: [1, 2}").is_err());
        assert!(Value::parse("a: 1\n---\nb: 2").is_err());
    }
}
