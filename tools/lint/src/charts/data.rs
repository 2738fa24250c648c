//! What a chart's templates compute with. Text remembers the lines from which it comes.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::place::Place;
use crate::settings::Entry;
use crate::source::{Node, Value};

#[derive(Clone)]
pub(super) enum Mark {
    /// The line was written there.
    Line(Place),
    /// The line has this value of the chart.
    Value(Rc<Entry>),
}

#[derive(Clone, Default)]
pub(super) struct Text {
    pub(super) text: String,
    /// Each with the number of line ends before it, and in that order.
    pub(super) marks: Vec<(usize, Mark)>,
    line_ends: usize,
}

impl Text {
    pub(super) fn push(&mut self, text: &str) {
        self.line_ends += text.matches('\n').count();
        self.text += text;
    }

    pub(super) fn mark(&mut self, place: &Place) {
        self.marks.push((self.line_ends, Mark::Line(place.clone())));
    }

    /// Adds `text`, which was made from `source` and has its lines.
    pub(super) fn push_from(&mut self, source: &Text, text: &str) {
        let (first, most) = (self.line_ends, text.matches('\n').count());
        self.marks.extend(source.marks.iter().map(|(line, mark)| (first + most.min(*line), mark.clone())));
        self.push(text);
    }
}

pub(super) struct Map {
    pub(super) fields: BTreeMap<String, Data>,
    /// Whether a function that is not evaluated here has changed it.
    pub(super) is_changed: Cell<bool>,
}

#[derive(Clone)]
pub(super) enum Data {
    Unknown,
    Nil,
    /// A string, a number or a boolean, and whether a condition takes it for true.
    Text(Rc<Text>, bool),
    List(Rc<[Data]>),
    Map(Rc<Map>),
}

impl From<Text> for Data {
    fn from(text: Text) -> Data {
        let is_true = !text.text.is_empty();
        Data::Text(Rc::new(text), is_true)
    }
}

impl Data {
    /// The values at `path` in a file with these lines.
    pub(super) fn of(node: &Node, path: &str, lines: &[&str]) -> Data {
        let (mut text, first) = (Text::default(), node.place.line.unwrap_or(1));
        match &node.value {
            Value::Null(_) => Data::Nil,
            Value::Text(value) => {
                text.marks.push((0, Mark::Value(Rc::new(Entry::of(&node.place, path, value.clone())))));
                text.push(value);
                // The tree does not tell the string "0", which is true, from the number.
                let is_quoted =
                    |line: &&str| line.len() > 1 << 10 || line.split(['"', '\'']).any(|piece| piece == value.as_str());
                let is_false = ["0", "false", "False", "no", "off"].contains(&value.as_str())
                    && !lines.get(first.saturating_sub(1)).is_some_and(is_quoted);
                Data::Text(Rc::new(text), !is_false && !value.is_empty())
            }
            Value::Block(block) => {
                for (nth, line) in block.split_inclusive('\n').enumerate() {
                    text.mark(&node.place.with_line(first + nth));
                    text.push(line);
                }
                text.into()
            }
            Value::List(items) => Data::List(
                items.iter().enumerate().map(|(nth, item)| Data::of(item, &format!("{path}[{nth}]"), lines)).collect(),
            ),
            Value::Map(_) if node.gaps().next().is_some() => Data::Unknown,
            Value::Map(fields) => {
                let below = |key: &str, node| Data::of(node, format!("{path}.{key}").trim_start_matches('.'), lines);
                Data::map(fields.iter().map(|(key, node)| (key.clone(), below(key, node))))
            }
        }
    }

    pub(super) fn map(all: impl IntoIterator<Item = (String, Data)>) -> Data {
        let mut fields = BTreeMap::new();
        fields.extend(all);
        Data::Map(Rc::new(Map { fields, is_changed: Cell::new(false) }))
    }

    pub(super) fn literal(word: &str, is_true: bool) -> Data {
        let mut text = Text::default();
        text.push(word);
        Data::Text(Rc::new(text), is_true)
    }

    /// What a template starts with as its dot.
    pub(super) fn root(values: Data) -> Data {
        let others = ["Release", "Chart", "Files", "Capabilities", "Template", "Subcharts"];
        Data::map(
            others.map(|name| (name.to_owned(), Data::Unknown)).into_iter().chain([("Values".to_owned(), values)]),
        )
    }

    pub(super) fn fields(&self) -> Option<&BTreeMap<String, Data>> {
        if let Data::Map(map) = self { (!map.is_changed.get()).then_some(&map.fields) } else { None }
    }

    pub(super) fn text(&self) -> Option<&Text> {
        if let Data::Text(text, _) = self { Some(text) } else { None }
    }

    pub(super) fn get(&self, key: &str) -> Data {
        match self {
            Data::Nil => Data::Nil,
            Data::List(items) => {
                key.parse().ok().and_then(|nth: usize| items.get(nth).cloned()).unwrap_or(Data::Unknown)
            }
            _ => self.fields().map_or(Data::Unknown, |fields| fields.get(key).cloned().unwrap_or(Data::Nil)),
        }
    }

    /// What a condition takes it for.
    pub(super) fn truth(&self) -> Option<bool> {
        match self {
            Data::Nil => Some(false),
            Data::Text(_, is_true) => Some(*is_true),
            Data::List(items) => Some(!items.is_empty()),
            _ => Some(!self.fields()?.is_empty()),
        }
    }

    /// Mappings are merged key by key. Any other value replaces the old one, and null removes it.
    pub(super) fn merged(&self, over: &Data) -> Data {
        let Some(new) = over.fields() else { return over.clone() };
        let Some(mut fields) = self.fields().cloned() else {
            return if matches!(self, Data::Unknown | Data::Map(_)) { Data::Unknown } else { over.clone() };
        };
        for (key, value) in new {
            let merged = fields.remove(key).unwrap_or(Data::Nil).merged(value);
            fields.extend((!matches!(merged, Data::Nil)).then(|| (key.clone(), merged)));
        }
        Data::map(fields)
    }

    pub(super) fn for_subchart(&self, name: &str) -> Data {
        let global = Data::map(self.fields().and_then(|all| Some(("global".to_owned(), all.get("global")?.clone()))));
        self.get(name).merged(&global)
    }
}
