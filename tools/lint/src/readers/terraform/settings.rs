//! Reads settings from values: from maps, and from strings that hold properties, YAML or JSON.

use std::path::Path;
use std::rc::Rc;

use super::value::{Kind, Value};
use crate::found::{Config, Found, Spelling};
use crate::place::{Place, printable};
use crate::settings::Entry;
use crate::source::{self, Document, Format, Node};

/// Where a line of a string comes from.
#[derive(Default)]
struct Line {
    /// Where its value is written.
    place: Option<Place>,
    /// The key at that place, if the value is written apart from the rest of the line.
    key: Option<Rc<str>>,
    /// Whether something unknown stands in the place of its key. That may be any number of settings.
    is_unknown: bool,
    is_comment: bool,
    has_key: bool,
    has_value: bool,
}

/// The setting `name` with this value. It stands where the value is written, with the key of that line.
pub(super) fn entry(name: &str, value: &Value) -> Entry {
    Entry::at(&value.place, value.key.as_deref().unwrap_or(name), &value.written()).renamed(name)
}

/// The settings in a map, or in a string of properties.
pub(super) fn config(value: &Value, spelling: Spelling, found: &mut Found) -> Config {
    let mut config = Config::new(&value.place, Vec::new(), spelling);
    let mut unread = |place: &Place, text: &str| {
        found.unread(
            place,
            format!("Settings come from '{}', which cannot be resolved from the files.", printable(text)),
        );
        config.is_partial = true;
    };
    match &value.kind {
        Kind::Null => {}
        Kind::Map(fields) => {
            let set = fields.iter().filter(|(_, value)| !value.is_null());
            config.entries.extend(set.map(|(name, value)| entry(name, value)));
        }
        Kind::Text(_) | Kind::Joined(_) => {
            let (document, lines) = parsed(value, Format::Properties);
            for (line, text) in lines.iter().zip(document.text.lines()).filter(|(line, _)| line.is_unknown) {
                unread(line.place.as_ref().unwrap_or(&value.place), text.trim());
            }
            if let Some((_, why)) = &document.error {
                found.unread(&value.place, format!("The properties cannot be read: {why}."));
                config.is_partial = true;
            }
            for entry in document.entries() {
                let Some(line) = entry.place().and_then(|place| line_at(&lines, place)) else { continue };
                let (place, key) = (line.place.as_ref().unwrap_or(&value.place), line.key.as_deref());
                let entry = Entry::at(place, key.unwrap_or(&entry.key), &entry.value).renamed(&entry.key);
                config.entries.extend((!line.is_unknown).then_some(entry));
            }
        }
        _ => unread(&value.place, &value.written()),
    }
    config
}

/// The value that a string holds as YAML or JSON.
pub(super) fn decode(string: &Value, format: Format) -> Option<Value> {
    // `jsonencode` leaves a collection as it is.
    if string.fields().is_some() || string.items().is_some() {
        return Some(string.clone());
    }
    string.text()?;
    let (document, lines) = parsed(string, format);
    let [node] = &document.parts[..] else { return None };
    Some(value_of(node, &lines, &string.place))
}

fn value_of(node: &Node, lines: &[Line], string: &Place) -> Value {
    let line = line_at(lines, &node.place);
    let place = line.and_then(|line| line.place.as_ref()).unwrap_or(string);
    let field = |(key, node): &(String, Node)| (key.clone(), value_of(node, lines, string).named(key));
    let mut value = match &node.value {
        source::Value::Null(_) => Value::null(place),
        source::Value::Text(text) | source::Value::Block(text) => Value::of(place, text),
        source::Value::List(items) => Value::list(place, items.iter().map(|item| value_of(item, lines, string))),
        source::Value::Map(fields) => Value::map(place, fields.iter().map(field)),
    };
    value.key = line.and_then(|line| line.key.clone());
    value
}

fn line_at<'a>(lines: &'a [Line], place: &Place) -> Option<&'a Line> {
    lines.get(place.line?.checked_sub(1)?)
}

/// A string as a document, and where each of its lines comes from.
fn parsed(string: &Value, format: Format) -> (Document, Vec<Line>) {
    let (mut text, mut lines, mut line) = (String::new(), Vec::new(), Line::default());
    for part in string.parts() {
        let written = part.written().replace('\r', " ");
        for piece in written.split_inclusive('\n') {
            if !line.has_value && !line.is_unknown && !piece.trim().is_empty() {
                line.is_comment |= line.place.is_none() && piece.trim_start().starts_with(['#', '!']);
                line.is_unknown = part.is_unknown() && !line.has_key && !line.is_comment;
                (line.place, line.key) = (Some(part.place.clone()), part.key.clone().filter(|_| line.has_key));
                let value = if line.has_key { Some(piece) } else { piece.split_once(['=', ':']).map(|(_, rest)| rest) };
                (line.has_key, line.has_value) = (value.is_some(), value.is_some_and(|value| !value.trim().is_empty()));
            }
            if piece.ends_with('\n') {
                lines.push(std::mem::take(&mut line));
            }
        }
        text += &written;
    }
    lines.push(line);
    (Document::of_file(Path::new(""), format, &text), lines)
}
