//! Parses files into trees in which every value knows its file and line.
//!
//! This module knows formats, and nothing about Kafka. Properties and variables become a flat mapping, so that readers
//! can treat them like YAML.

mod objects;
mod parameters;
mod properties;
mod yaml;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bellwether_java::text::Malformed;

use crate::place::Place;
use crate::settings::Entry;
use crate::values::{Gap, Scalar, template};

/// Endings that mark a file as a template or a sample of the file without them.
const SAMPLE_ENDINGS: [&str; 10] =
    [".dist", ".erb", ".example", ".gotmpl", ".j2", ".jinja", ".sample", ".template", ".tmpl", ".tpl"];

/// A value in a file. Cloning is cheap.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    /// Where the value starts. A mapping, a list or an empty value starts at its key.
    pub(crate) place: Place,
    pub(crate) value: Value,
}

#[derive(Clone, Debug)]
pub(crate) enum Value {
    /// YAML's null, as it is written: empty, `~` or `null`.
    Null(Scalar),
    /// Any scalar, including numbers and booleans.
    Text(Scalar),
    /// Text whose lines are lines of the file, such as a YAML block after `|`.
    Block(Scalar),
    List(Arc<[Node]>),
    /// Each key occurs once. Aliases and merge keys are resolved.
    Map(Arc<[(String, Node)]>),
}

impl Node {
    /// A flat mapping of these entries, such as a container's variables. Entries without a line stand at `place`.
    pub(crate) fn of_entries(place: &Place, entries: impl IntoIterator<Item = Entry>) -> Node {
        let field = |entry: Entry| {
            let place = entry.place().unwrap_or(place).clone();
            (entry.key, Node { place, value: Value::Text(entry.value) })
        };
        Node::map(place.clone(), entries.into_iter().map(field).collect())
    }

    /// If a key occurs several times, the last value wins, except in the branches of a template that lack it.
    fn map(place: Place, mut fields: Vec<(String, Node)>) -> Node {
        if fields.iter().any(|(_, node)| node.is_template()) {
            let mut earlier = std::collections::HashMap::new();
            for (key, node) in &mut fields {
                if let Value::Text(value) = &mut node.value {
                    *value = earlier.get(key.as_str()).map_or_else(|| value.clone(), |earlier| value.over(earlier));
                    earlier.insert(key.as_str(), value.clone());
                }
            }
        }
        let mut seen = std::collections::HashSet::new();
        fields.reverse();
        fields.retain(|(key, _)| seen.insert(key.clone()));
        fields.reverse();
        Node { place, value: Value::Map(fields.into()) }
    }

    /// The value of a key. This searches the whole mapping, so build an index to look up many keys.
    pub(crate) fn get(&self, key: &str) -> Option<&Node> {
        self.fields().iter().find(|(own, _)| own == key).map(|(_, node)| node)
    }

    /// The value at a path of keys with dots between them, such as `spec.kafka.version`.
    pub(crate) fn at(&self, path: &str) -> Option<&Node> {
        path.split('.').try_fold(self, Node::get)
    }

    /// `None` for null, a list or a mapping.
    pub(crate) fn scalar(&self) -> Option<&Scalar> {
        match &self.value {
            Value::Text(text) | Value::Block(text) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn text(&self) -> Option<&str> {
        self.scalar().map(Scalar::as_str)
    }

    /// Whether this is a scalar that a template decides.
    pub(crate) fn is_template(&self) -> bool {
        self.scalar().is_some_and(Scalar::is_template)
    }

    /// Whether this is a scalar that a template or a placeholder decides.
    pub(crate) fn is_unknown(&self) -> bool {
        self.scalar().is_some_and(|value| !value.is_known())
    }

    /// Where a template may add keys to this mapping.
    pub(crate) fn gaps(&self) -> impl Iterator<Item = (Gap<'_>, &Place)> {
        self.fields().iter().filter_map(|(key, node)| Some((Gap::in_key(key)?, &node.place)))
    }

    pub(crate) fn text_at(&self, path: &str) -> Option<&str> {
        self.at(path)?.text()
    }

    /// Empty unless this is a list.
    pub(crate) fn items(&self) -> &[Node] {
        if let Value::List(items) = &self.value { items } else { &[] }
    }

    /// Empty unless this is a mapping.
    pub(crate) fn fields(&self) -> &[(String, Node)] {
        if let Value::Map(fields) = &self.value { fields } else { &[] }
    }

    /// Every scalar in this value. Nested keys are joined with dots, and an item of a list adds `[0]`, `[1]` and so on.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        let mut all = Vec::new();
        self.flatten(&mut String::new(), &mut all);
        all
    }

    fn flatten(&self, path: &mut String, all: &mut Vec<Entry>) {
        let length = path.len();
        if let Value::Null(text) | Value::Text(text) | Value::Block(text) = &self.value {
            all.push(Entry::of(&self.place, path, text.clone()));
        }
        for (nth, item) in self.items().iter().enumerate() {
            path.push_str(&format!("[{nth}]"));
            item.flatten(path, all);
            path.truncate(length);
        }
        for (key, node) in self.fields() {
            path.push_str(if length == 0 { "" } else { "." });
            path.push_str(key);
            node.flatten(path, all);
            path.truncate(length);
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Format {
    Properties,
    Yaml,
    /// Also with comments and trailing commas, as .NET allows.
    Json,
    /// A `.env` file, or a container's variables.
    Variables,
    /// The reader for Terraform parses this text itself.
    Hcl,
    /// Text that is not parsed here, such as TOML or the output of a command.
    Text,
}

impl Format {
    /// The format that a file's name announces. `None` for code, prose and other files that do not hold settings.
    pub(crate) fn of(name: &str) -> Option<Format> {
        let name = name.to_ascii_lowercase();
        let name = without_sample_ending(&name);
        Some(match name.rsplit_once('.').map(|(_, extension)| extension) {
            _ if ["package-lock.json", "npm-shrinkwrap.json", "pnpm-lock.yaml"].contains(&name) => return None,
            Some("properties" | "cfg" | "conf" | "config" | "ini") => Format::Properties,
            Some("yaml" | "yml") => Format::Yaml,
            Some("json" | "jsonc") => Format::Json,
            Some("env") => Format::Variables,
            Some("tf" | "tfvars" | "tofu" | "hcl") => Format::Hcl,
            _ if name.starts_with(".env.") => Format::Variables,
            Some("txt" | "out" | "toml" | "dockerfile") => Format::Text,
            None if name.starts_with("logstash") => Format::Text,
            _ if name.starts_with("dockerfile") || name.starts_with("containerfile") => Format::Text,
            _ => return None,
        })
    }
}

/// `server.properties` for `server.properties.j2`.
pub(crate) fn without_sample_ending(name: &str) -> &str {
    SAMPLE_ENDINGS.iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(name)
}

/// A parameter, or a value of a chart, that was filled into a line.
#[derive(Debug)]
pub(crate) struct Holder {
    pub(crate) line: Place,
    pub(crate) entry: Entry,
    /// Whether a setting with this value on that line must come from the entry.
    pub(crate) is_certain: bool,
}

impl Holder {
    /// `text` is the line after it was filled.
    pub(crate) fn new(line: Place, text: &str, entry: Entry) -> Holder {
        let words = text.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
        let is_certain = text.len() < 1 << 10 && words.filter(|word| entry.value == *word).count() < 2;
        Holder { line, entry, is_certain }
    }
}

/// A file, a file inside another file, or the variables of a container.
#[derive(Debug)]
pub(crate) struct Document {
    /// The file's name without its folder, or its key in a ConfigMap.
    pub(crate) name: String,
    /// The folder of the file on disk, against which relative paths are resolved.
    pub(crate) folder: PathBuf,
    /// What holds the document if it is not a whole file, such as `ConfigMap billing` or `container orders`.
    pub(crate) owner: Option<String>,
    /// The image of the container that has these variables.
    pub(crate) image: Option<String>,
    /// The whole file, or the line at which an embedded document starts.
    pub(crate) place: Place,
    pub(crate) format: Format,
    /// The text with `\n` as line end. Empty for a container's variables.
    pub(crate) text: Arc<str>,
    /// The parts that `---` or `#---` separate. Empty if the format is not parsed here, or if the text is malformed.
    pub(crate) parts: Vec<Node>,
    pub(crate) holders: Vec<Holder>,
    /// Where and why parsing failed.
    pub(crate) error: Option<(Place, String)>,
    /// Whether the file begins with the byte-order mark of UTF-8.
    pub(crate) has_mark: bool,
    /// False if the text is a quoted string, all of whose lines stand on one line of the file.
    keeps_lines: bool,
}

impl Document {
    pub(crate) fn of_file(path: &Path, format: Format, text: &str) -> Document {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let folder = path.parent().unwrap_or(Path::new("")).to_owned();
        let place = Place::of_file(&path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"));
        Document::new(name, folder, place, format).parsed(text.replace("\r\n", "\n").replace('\r', "\n").into())
    }

    /// The file that is the value of `node` in this document.
    pub(crate) fn embedded(&self, owner: &str, name: &str, format: Format, node: &Node) -> Document {
        let document = Document {
            owner: Some(owner.to_owned()),
            keeps_lines: self.keeps_lines && matches!(node.value, Value::Block(_)),
            ..Document::new(name.to_owned(), self.folder.clone(), node.place.clone(), format)
        };
        document.parsed(node.text().unwrap_or_default().into())
    }

    /// The variables of a container that this document describes. `place` is where a variable would be added.
    pub(crate) fn variables(&self, owner: &str, image: Option<&str>, place: &Place, entries: Vec<Entry>) -> Document {
        Document {
            owner: Some(owner.to_owned()),
            image: image.map(str::to_owned),
            parts: vec![Node::of_entries(place, entries)],
            ..Document::new(String::new(), self.folder.clone(), place.clone(), Format::Variables)
        }
    }

    fn new(name: String, folder: PathBuf, place: Place, format: Format) -> Document {
        let (text, parts) = ("".into(), Vec::new());
        Document {
            name,
            folder,
            owner: None,
            image: None,
            place,
            format,
            text,
            parts,
            holders: Vec::new(),
            error: None,
            has_mark: false,
            keeps_lines: true,
        }
    }

    fn parsed(mut self, text: Arc<str>) -> Document {
        let place = |line| self.place_of(line);
        let parts: Result<_, Malformed> = match self.format {
            Format::Properties => properties::java(&text, &place),
            Format::Variables => Ok(vec![properties::variables(&text, &place)]),
            Format::Yaml => yaml::parse(&template::mask(&text), &place),
            Format::Json => yaml::parse(&yaml::from_json(&template::mask(&text)), &place),
            Format::Hcl | Format::Text => Ok(Vec::new()),
        };
        match parts {
            Ok(parts) => self.parts = parts,
            Err((line, why)) => self.error = Some((self.place_of(line), why)),
        }
        self.parts.iter_mut().for_each(|part| parameters::fill(part, &mut self.holders));
        if self.parts.iter().any(|part| part.get("kind").is_some()) {
            objects::distinct(&mut self.parts, Scalar::of(&text).is_template());
        }
        Document { text, ..self }
    }

    /// The place of a line of `text`, counted from 1.
    pub(crate) fn place_of(&self, line: usize) -> Place {
        let first = self.place.line.unwrap_or(1);
        self.place.with_line(if self.keeps_lines { first + line.saturating_sub(1) } else { first })
    }

    /// The entries of all parts.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        self.parts.iter().flat_map(Node::entries).collect()
    }

    /// The same file as Java's properties, unless it is YAML or JSON. Kafka's tools take a file of any name that way.
    pub(crate) fn as_list(self: Arc<Self>) -> Arc<Document> {
        match self.format {
            Format::Properties | Format::Yaml | Format::Json => self,
            _ => Document::of_file(Path::new(&*self.place.file), Format::Properties, &self.text).into(),
        }
    }

    /// Documents with the same home lie in the same folder, or in the same ConfigMap or container.
    pub(crate) fn home(&self) -> String {
        match &self.owner {
            Some(owner) => format!("{}\0{owner}", self.place.file),
            None => self.folder.to_string_lossy().into_owned(),
        }
    }
}

#[cfg(test)]
mod tests;
