//! Builds trees from the events of a YAML parser, within limits on their depth and size.

use std::collections::HashMap;

use bellwether_java::text::Malformed;
use saphyr_parser::{Event, Parser, ScalarStyle};

use super::{Node, Value};
use crate::place::Place;
use crate::values::Scalar;

/// Readers and destructors recurse once for each level.
const MAX_DEPTH: usize = 128;
/// The size limit of a file after its nested keys are joined and its aliases are expanded.
const MAX_EXPANDED: usize = 64 << 20;
/// What a value counts towards that limit, besides its text.
const BYTES_PER_VALUE: usize = 64;

/// What a value would cost a reader. An alias shares its anchor's memory, but costs as much as a copy.
#[derive(Clone, Copy, Default)]
struct Cost {
    values: usize,
    bytes: usize,
    depth: usize,
}

/// A mapping or list whose end the parser has not reached yet.
#[derive(Default)]
struct Collection {
    line: usize,
    anchor: usize,
    is_list: bool,
    /// The key whose value the parser has not reached yet, and its line.
    key: Option<(String, usize)>,
    /// The keys of a list are empty.
    children: Vec<(String, Node)>,
    cost: Cost,
}

struct Builder<'a> {
    place: &'a dyn Fn(usize) -> Place,
    open: Vec<Collection>,
    anchors: HashMap<usize, (Node, Cost)>,
    parts: Vec<Node>,
    expanded: usize,
}

pub(super) fn parse(text: &str, place: &dyn Fn(usize) -> Place) -> Result<Vec<Node>, Malformed> {
    strictly(text, place).or_else(|error| match indented(text) {
        Some(indented) => strictly(&indented, place).map_err(|_| error),
        None => Err(error),
    })
}

fn strictly(text: &str, place: &dyn Fn(usize) -> Place) -> Result<Vec<Node>, Malformed> {
    let mut builder = Builder { place, open: Vec::new(), anchors: HashMap::new(), parts: Vec::new(), expanded: 0 };
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| (error.marker().line(), error.info().to_owned()))?;
        builder.take(event, span.start.line()).map_err(|why| (span.start.line(), why.to_owned()))?;
    }
    Ok(builder.parts)
}

impl Builder<'_> {
    fn take(&mut self, event: Event<'_>, line: usize) -> Result<(), &'static str> {
        let key_line = self.open.last().and_then(|open| open.key.as_ref()).map_or(line, |(_, line)| *line);
        match event {
            Event::Scalar(text, style, anchor, _) => {
                let cost = Cost { values: 1, bytes: BYTES_PER_VALUE + text.len(), depth: 0 };
                let (line, value) = match style {
                    ScalarStyle::Plain if ["", "~", "null"].contains(&&*text) => {
                        (key_line, Value::Null(Scalar::of(&text)))
                    }
                    // The parser's position is that of the `|`.
                    ScalarStyle::Literal => (line + 1, Value::Block(Scalar::of(&text))),
                    _ => (line, Value::Text(Scalar::of(&text))),
                };
                self.count(cost.bytes)?;
                self.add(Node { place: (self.place)(line), value }, cost, anchor, line)
            }
            Event::Alias(anchor) => {
                let (mut node, cost) = self.anchors.get(&anchor).cloned().ok_or("an alias refers to itself")?;
                // A scalar is changed at its anchor, but a key can be added to a mapping where it is used.
                if node.text().is_none() {
                    node.place = (self.place)(key_line);
                }
                self.count(cost.bytes)?;
                self.add(node, cost, 0, line)
            }
            Event::MappingStart(..) | Event::SequenceStart(..) if self.open.len() == MAX_DEPTH => Err(TOO_DEEP),
            Event::MappingStart(anchor, _) | Event::SequenceStart(anchor, _) => {
                let is_list = matches!(event, Event::SequenceStart(..));
                let cost = Cost { values: 1, bytes: BYTES_PER_VALUE, depth: 0 };
                self.open.push(Collection { line: key_line, anchor, is_list, cost, ..Collection::default() });
                self.count(cost.bytes)
            }
            Event::MappingEnd | Event::SequenceEnd => {
                let Some(open) = self.open.pop() else { return Ok(()) };
                let place = (self.place)(open.line);
                let node = match open.is_list {
                    true => {
                        Node { place, value: Value::List(open.children.into_iter().map(|(_, item)| item).collect()) }
                    }
                    false => Node::map(place, merged(open.children)),
                };
                self.add(node, open.cost, open.anchor, line)
            }
            _ => Ok(()),
        }
    }

    fn add(&mut self, node: Node, cost: Cost, anchor: usize, line: usize) -> Result<(), &'static str> {
        if anchor != 0 {
            self.anchors.insert(anchor, (node.clone(), cost));
        }
        let Some(open) = self.open.last_mut() else {
            self.parts.extend((!matches!(node.value, Value::Null(_))).then_some(node));
            return Ok(());
        };
        let key = match (open.is_list, open.key.take(), &node.value) {
            (true, ..) => String::new(),
            (false, Some((key, _)), _) => key,
            (false, None, Value::Null(key) | Value::Text(key) | Value::Block(key)) => {
                open.key = Some((key.to_string(), line));
                return Ok(());
            }
            (false, None, _) => return Err("a key must be plain text"),
        };
        // Joining the keys repeats this key for each value below it.
        let repeated = key.len().saturating_mul(cost.values);
        open.cost = Cost {
            values: open.cost.values + cost.values,
            bytes: open.cost.bytes.saturating_add(cost.bytes).saturating_add(repeated),
            depth: open.cost.depth.max(cost.depth + 1),
        };
        open.children.push((key, node));
        if open.cost.depth > MAX_DEPTH { Err(TOO_DEEP) } else { self.count(repeated) }
    }

    fn count(&mut self, bytes: usize) -> Result<(), &'static str> {
        self.expanded = self.expanded.saturating_add(bytes);
        match self.expanded > MAX_EXPANDED {
            true => Err("the file exceeds 64 MiB once its keys and aliases are expanded"),
            false => Ok(()),
        }
    }
}

const TOO_DEEP: &str = "values are nested more than 128 levels deep";

/// Resolves the merge key `<<`. A mapping's own keys win, and then the mappings that are listed first.
fn merged(fields: Vec<(String, Node)>) -> Vec<(String, Node)> {
    let (merges, own): (Vec<_>, Vec<_>) = fields.into_iter().partition(|(key, _)| key == "<<");
    let mappings = merges.iter().flat_map(|(_, node)| node.items().iter().rev().chain([node]));
    mappings.flat_map(|mapping| mapping.fields().iter().cloned()).chain(own).collect()
}

/// Indents the later lines of each value in brackets or quotes. YAML demands that, but the parsers of Compose,
/// Kubernetes and Spring do not, and people often close a list below its key. `None` if there is no such value.
fn indented(text: &str) -> Option<String> {
    /// Keeps the result small.
    const MAX_INDENT: usize = 100;
    let (mut result, mut open, mut indent, mut block) = (String::new(), Open::default(), 0, None);
    for line in text.split_inclusive('\n') {
        let own = line.len() - line.trim_start_matches([' ', '-']).len();
        if open != Open::default() {
            result += &" ".repeat(indent.min(MAX_INDENT) + 1);
            open.scan(line);
        } else if !line.trim().is_empty() && block.is_none_or(|outer| line.len() - line.trim_start().len() <= outer) {
            let content = line[own..].split(" #").next().unwrap_or_default();
            let key = content.find(": ").filter(|_| !content.starts_with(['[', '{', '#']));
            let value = line[own + key.map_or(0, |end| end + 2)..].trim_start();
            (indent, block) = (own, None);
            if value.starts_with(['[', '{', '"', '\'']) {
                open.scan(value);
            } else if value.starts_with(['|', '>']) {
                block = Some(if key.is_some() { own } else { own.saturating_sub(2) });
            }
        }
        result += line;
    }
    (result.len() > text.len()).then_some(result)
}

/// The brackets and the quote that are open.
#[derive(PartialEq, Default)]
struct Open {
    brackets: usize,
    quote: Option<char>,
}

impl Open {
    fn scan(&mut self, line: &str) {
        let (mut characters, mut previous) = (line.chars(), ' ');
        while let Some(character) = characters.next() {
            match (self.quote, character) {
                (Some('"'), '\\') => _ = characters.next(),
                (Some(quote), _) => self.quote = (character != quote).then_some(quote),
                (None, '"' | '\'') if !previous.is_alphanumeric() => self.quote = Some(character),
                (None, '[' | '{') => self.brackets += 1,
                (None, ']' | '}') => self.brackets = self.brackets.saturating_sub(1),
                (None, '#') if previous.is_whitespace() => return,
                _ => {}
            }
            previous = character;
        }
    }
}

/// Rewrites JSON as YAML with the same lines: removes comments and tabs, and the escapes of UTF-16 surrogates.
pub(super) fn from_json(text: &str) -> String {
    let (mut yaml, mut rest, mut in_string) = (String::with_capacity(text.len()), text, false);
    while let Some(first) = rest.chars().next() {
        let is_surrogate = || rest.get(2..4).is_some_and(|hex| matches!(u8::from_str_radix(hex, 16), Ok(0xd8..=0xdf)));
        let length = match first {
            '\\' if in_string && rest.starts_with("\\u") && is_surrogate() => {
                yaml.push_str("\\u00");
                4
            }
            '\\' if in_string => {
                let escape: String = rest.chars().take(2).collect();
                yaml.push_str(&escape);
                escape.len()
            }
            '/' if !in_string && rest.starts_with("//") => rest.find('\n').unwrap_or(rest.len()),
            '/' if !in_string && rest.starts_with("/*") => {
                let length = rest[2..].find("*/").map_or(rest.len(), |end| end + 4);
                yaml.extend(rest[..length].matches('\n'));
                length
            }
            _ => {
                in_string ^= first == '"';
                yaml.push(if first == '\t' { ' ' } else { first });
                first.len_utf8()
            }
        };
        rest = &rest[length..];
    }
    yaml
}
