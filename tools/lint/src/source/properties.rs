//! Parses Java's properties files and `.env` files.

use bellwether_java::properties;
use bellwether_java::text::Malformed;

use super::Node;
use crate::allow;
use crate::place::Place;
use crate::settings::Entry;
use crate::values::flat;

/// In Spring, a line `#---` starts another part.
pub(super) fn java(text: &str, place: &dyn Fn(usize) -> Place) -> Result<Vec<Node>, Malformed> {
    let (masked, mut parts) = (flat::mask(text), Vec::new());
    for part in masked.lines.split(|line| matches!(line.text.trim_end(), "#---" | "!---")) {
        let mut entries = Vec::new();
        // The parser keeps only the last line for a key, but a template may choose an earlier one.
        for lines in part.split_inclusive(|line| !line.text.ends_with('\\')) {
            let line = |number: usize| lines.get(number.saturating_sub(1)).unwrap_or(&lines[0]);
            let texts: Vec<&str> = lines.iter().map(|line| allow::without_comment(&line.text)).collect();
            for entry in properties::parse(&texts.join("\n")).map_err(|(at, why)| (line(at).number, why))? {
                let (key, value) = masked.restore(line(entry.line), &entry.key, &entry.value);
                entries.push(Entry::at(&place(line(entry.line).number), &key, &value));
            }
        }
        parts.push(Node::of_entries(&place(part.first().map_or(1, |line| line.number)), entries));
    }
    Ok(parts)
}

/// Reads `NAME=VALUE` lines as Compose does. References to other variables stay in the values.
pub(super) fn variables(text: &str, place: &dyn Fn(usize) -> Place) -> Node {
    let masked = flat::mask(text);
    let entry = |whole: &flat::Line| {
        let line = whole.text.trim();
        let (name, value) = line.strip_prefix("export ").unwrap_or(line).split_once(['=', ':'])?;
        let (name, value) = (name.trim(), value.trim());
        let quoted = ['"', '\''].iter().find_map(|quote| Some(value.strip_prefix(*quote)?.split_once(*quote)?.0));
        let value = quoted.unwrap_or_else(|| value.split(" #").next().unwrap_or_default().trim_end());
        let (key, value) = masked.restore(whole, name, value);
        (!name.starts_with('#') && !name.contains(' ')).then(|| Entry::at(&place(whole.number), &key, &value))
    };
    Node::of_entries(&place(1), masked.lines.iter().filter_map(entry))
}
