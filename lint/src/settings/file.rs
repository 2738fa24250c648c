//! Reads a file of settings: Java's properties, or YAML and JSON, whose nested keys are joined with dots.

use std::collections::HashMap;
use std::io::Read as _;
use std::path::Path;

use anyhow::{Context as _, anyhow, ensure};
use bellwether_broker::properties::{self, Malformed};
use saphyr_parser::{Event, Parser};

use super::{Entry, Notes, printable};

/// The size limit of a file.
const MAX_BYTES: u64 = 1 << 20;
/// The size limit of a YAML file after its nested keys are joined and its aliases are expanded.
const MAX_EXPANDED: usize = 16 << 20;

/// A line number, a key and a value.
type Line = (usize, String, String);

/// Extensions of files that hold prose or code. Java's properties parser would accept each of their lines as a key.
const OTHER_EXTENSIONS: [&str; 15] =
    ["adoc", "cs", "go", "html", "java", "js", "kt", "markdown", "md", "py", "rs", "rst", "tf", "ts", "xml"];

/// The entries of each document in a file.
pub fn read(path: &Path) -> anyhow::Result<Vec<Vec<Entry>>> {
    read_with_notes(path, &mut Notes::default())
}

/// Like [`read`], but adds a note if the file does not seem to hold settings.
pub(crate) fn read_with_notes(path: &Path, notes: &mut Notes) -> anyhow::Result<Vec<Vec<Entry>>> {
    let name = printable(&path.display().to_string());
    let mut bytes = Vec::new();
    let file = std::fs::File::open(path);
    file.and_then(|file| file.take(MAX_BYTES + 1).read_to_end(&mut bytes)).with_context(|| name.clone())?;
    ensure!(bytes.len() as u64 <= MAX_BYTES, "{name}: a file of settings may have at most 1 MiB");
    let extension = path.extension().unwrap_or_default().to_ascii_lowercase();
    let is_yaml = ["yml", "yaml", "json"].iter().any(|known| extension == *known);
    let at_line = |(line, why): Malformed| anyhow!("{name}: line {line}: {why}");
    let text = properties::decode(&bytes).map_err(at_line)?.replace("\r\n", "\n").replace('\r', "\n");
    let documents = if is_yaml { yaml(&text) } else { java(&text) }.map_err(at_line)?;
    let lines: Vec<&str> = text.lines().collect();
    let is_no_setting = |(line, key, value): &&Line| match is_yaml {
        true => key.is_empty() && !value.is_empty(),
        false => lines.get(line - 1).is_some_and(|line| is_prose_or_code(line)),
    };
    if OTHER_EXTENSIONS.iter().any(|other| extension == *other) && !text.trim().is_empty() {
        notes.push_unread(format!("{name} was not understood: only properties, YAML and JSON are read."));
    } else if let Some((line, ..)) = documents.iter().flatten().find(is_no_setting) {
        notes.push_unread(format!("{name}: line {line} was not understood: it does not have the form KEY=VALUE."));
    }
    let entry = |(line, key, value): Line| Entry { place: format!("{name}: line {line}"), key, value };
    Ok(documents.into_iter().map(|lines| lines.into_iter().map(entry).collect()).collect())
}

/// Java also accepts a space as the separator, so it would parse a sentence as a key with a value.
fn is_prose_or_code(line: &str) -> bool {
    let key = line.split(['=', ':']).next().unwrap_or_default();
    let words: Vec<&str> = key.split_whitespace().collect();
    let is_go_option = key.trim_start().starts_with("kgo.");
    !is_go_option
        && (key.contains(['<', ';'])
            || key.contains("(\"")
            || words.len() > 2 && words.iter().take(1).all(|word| !word.contains('.')))
}

/// In Spring, a line `#---` starts another document.
fn java(text: &str) -> Result<Vec<Vec<Line>>, Malformed> {
    let lines: Vec<&str> = text.lines().collect();
    let (mut documents, mut before) = (Vec::new(), 0);
    for part in lines.split(|line| matches!(line.trim_end(), "#---" | "!---")) {
        let entries = properties::parse(&part.join("\n")).map_err(|(line, why)| (before + line, why))?;
        documents.push(entries.into_iter().map(|entry| (before + entry.line, entry.key, entry.value)).collect());
        before += part.len() + 1;
    }
    Ok(documents)
}

/// A YAML mapping or list whose end the parser has not reached yet.
struct Collection {
    /// The length that the path had before this collection's key was added.
    outer: usize,
    /// The index of this collection's first entry in [`Flattener::lines`].
    first: usize,
    anchor: usize,
    is_list: bool,
    /// The key whose value the parser has not reached yet.
    key: Option<String>,
}

/// Turns the events of a YAML parser into lines.
#[derive(Default)]
struct Flattener {
    lines: Vec<Line>,
    open: Vec<Collection>,
    path: String,
    /// The entries that each anchor stands for. Their keys are relative to the anchor.
    anchors: HashMap<usize, Vec<Line>>,
    expanded: usize,
}

fn yaml(text: &str) -> Result<Vec<Vec<Line>>, Malformed> {
    let (mut documents, mut flattener) = (Vec::new(), Flattener::default());
    for event in Parser::new_from_str(text) {
        let (event, span) = event.map_err(|error| (error.marker().line(), error.info().to_owned()))?;
        if event == Event::DocumentEnd {
            documents.push(std::mem::take(&mut flattener.lines));
        }
        flattener.take(event, span.start.line()).map_err(|why| (span.start.line(), why.to_owned()))?;
    }
    // Keys are built with a dot before each part.
    let trimmed = |(line, key, value): Line| (line, key.trim_start_matches('.').to_owned(), value);
    Ok(documents.into_iter().map(|lines| lines.into_iter().map(trimmed).collect()).collect())
}

impl Flattener {
    fn take(&mut self, event: Event<'_>, line: usize) -> Result<(), &'static str> {
        let wants_key = self.open.last().is_some_and(|open| !open.is_list && open.key.is_none());
        match event {
            Event::Scalar(key, ..) if wants_key => {
                self.open.iter_mut().rev().take(1).for_each(|open| open.key = Some(key.to_string()))
            }
            Event::Alias(_) | Event::MappingStart(..) | Event::SequenceStart(..) if wants_key => {
                return Err("a key must be plain text");
            }
            Event::Scalar(value, ..) if self.open.is_empty() && ["~", "null"].contains(&&*value) => {}
            Event::Scalar(value, _, anchor, _) => {
                let lines = vec![(line, String::new(), value.into_owned())];
                self.add(&lines)?;
                self.anchors.insert(anchor, lines);
            }
            Event::Alias(anchor) => self.add(&self.anchors.get(&anchor).cloned().unwrap_or_default())?,
            Event::MappingStart(anchor, _) => self.begin(anchor, false),
            Event::SequenceStart(anchor, _) => self.begin(anchor, true),
            Event::MappingEnd | Event::SequenceEnd => self.end()?,
            _ => {}
        }
        Ok(())
    }

    /// The suffix that the next value adds to the path. It is empty for list items and for the merge key `<<`.
    fn next_key(&mut self) -> String {
        let key = self.open.last_mut().and_then(|open| open.key.take());
        key.filter(|key| key != "<<").map_or_else(String::new, |key| format!(".{key}"))
    }

    fn add(&mut self, lines: &[Line]) -> Result<(), &'static str> {
        let own = self.next_key();
        for (line, key, value) in lines {
            self.count(self.path.len() + own.len() + key.len() + value.len())?;
            self.lines.push((*line, format!("{}{own}{key}", self.path), value.clone()));
        }
        Ok(())
    }

    fn begin(&mut self, anchor: usize, is_list: bool) {
        let (outer, own) = (self.path.len(), self.next_key());
        self.path.push_str(&own);
        self.open.push(Collection { outer, first: self.lines.len(), anchor, is_list, key: None });
    }

    fn end(&mut self) -> Result<(), &'static str> {
        let Some(open) = self.open.pop() else { return Ok(()) };
        if open.anchor != 0 {
            let inside = self.lines[open.first..].iter();
            let relative: Vec<Line> =
                inside.map(|(line, key, value)| (*line, key[self.path.len()..].to_owned(), value.clone())).collect();
            relative.iter().try_for_each(|(_, key, value)| self.count(key.len() + value.len()))?;
            self.anchors.insert(open.anchor, relative);
        }
        self.path.truncate(open.outer);
        Ok(())
    }

    fn count(&mut self, bytes: usize) -> Result<(), &'static str> {
        self.expanded += bytes + size_of::<Line>();
        if self.expanded > MAX_EXPANDED {
            Err("the file exceeds 16 MiB once its keys and aliases are expanded")
        } else {
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flat(documents: Result<Vec<Vec<Line>>, Malformed>) -> Vec<String> {
        let line = |(line, key, value): &Line| format!("{line}:{key}={value}");
        documents.unwrap().iter().map(|lines| lines.iter().map(line).collect::<Vec<_>>().join(" ")).collect()
    }

    #[test]
    fn nested_keys_are_joined_and_aliases_replaced() {
        let text = "base: &b\n  x: &one 1\na:\n  <<: *b\n  y.z: *one\n  list: [p, q]\n---\nc: {d: 'e'}\n";
        assert_eq!(flat(yaml(text)), ["2:base.x=1 2:a.x=1 2:a.y.z=1 6:a.list=p 6:a.list=q", "8:c.d=e"]);
    }

    #[test]
    fn documents_of_a_properties_file_keep_their_line_numbers() {
        assert_eq!(flat(java("a=1\n#---\n\na=2")), ["1:a=1", "4:a=2"]);
        assert_eq!(java("#---\na=\\u1").unwrap_err().0, 2);
    }

    #[test]
    fn aliases_that_multiply_are_refused() {
        let level = |n: usize| format!("a{n}: &a{n} [{}]\n", vec![format!("*a{}", n - 1); 9].join(","));
        let text = "a0: &a0 x\n".to_owned() + &(1..30).map(level).collect::<String>();
        assert!(yaml(&text).unwrap_err().1.contains("16 MiB"));
    }
}
