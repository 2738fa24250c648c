//! The labelled sections of the specs, such as `### rule[acks.min-isr]`.

use std::fs;

use crate::files::root;

/// A labelled section: its kind (rule, invariant, deviation), id, file and text.
pub struct Section {
    pub what: String,
    pub id: String,
    pub file: String,
    pub text: String,
}

pub fn sections(file: &str, page: &str) -> Vec<Section> {
    let mut found: Vec<Section> = Vec::new();
    let mut open = false;
    for line in page.lines() {
        if line.starts_with('#') {
            let label = line.strip_prefix("### ").and_then(|l| l.strip_suffix(']')).and_then(|l| l.split_once('['));
            open = label.is_some();
            if let Some((what, id)) = label {
                found.push(Section { what: what.into(), id: id.into(), file: file.into(), text: String::new() });
            }
        } else if let Some(section) = found.last_mut().filter(|_| open) {
            section.text.push_str(line);
            section.text.push('\n');
        }
    }
    found
}

pub fn all_sections() -> Vec<Section> {
    let mut found = Vec::new();
    for entry in fs::read_dir(root().join("specs")).unwrap().map(Result::unwrap) {
        let file = entry.file_name().to_string_lossy().into_owned();
        if file.ends_with(".md") {
            found.extend(sections(&file, &fs::read_to_string(entry.path()).unwrap()));
        }
    }
    for file in ["model/deviations.md", "impl/deviations.md", "conformance/oracle/deviations.md"] {
        found.extend(sections(file, &fs::read_to_string(root().join(file)).unwrap()));
    }
    assert!(!found.is_empty());
    found
}
