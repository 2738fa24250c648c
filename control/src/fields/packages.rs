//! Writes the packages' lists of faults, waits and fields from the table, and tests that they are up to date.
//!
//! Each file has a head that is written by hand, then a line with [`MARK`], and then the generated code.

mod builders;
mod python;
mod typescript;

use std::path::Path;

use super::{Field, Form};
use builders::{FAULT, Language, UNTIL};

const REWRITE: &str = "BELLWETHER_REWRITE";
const MARK: &str = "Generated from control/src/fields/table.rs from here on. Do not edit.\n";
/// The longest line that the packages' linters allow.
const WIDTH: usize = 120;

/// The files below `packages/`, each with its generated part.
fn files() -> [(&'static str, String); 6] {
    let both = |language: Language| language.builder(&FAULT) + &language.builder(&UNTIL);
    [
        ("python/src/bellwether/_faults.py", python::types()),
        ("node/src/faults.ts", typescript::types()),
        ("java/src/main/java/bellwether/Fault.java", Language::Java.builder(&FAULT)),
        ("java/src/main/java/bellwether/Until.java", Language::Java.builder(&UNTIL)),
        ("go/faults.go", both(Language::Go)),
        ("rust/src/faults.rs", both(Language::Rust)),
    ]
}

/// The fields of these forms, each name once, in the order of the table.
fn distinct_fields(forms: &[&Form]) -> Vec<&'static Field> {
    let mut fields: Vec<&Field> = Vec::new();
    for field in forms.iter().flat_map(|form| form.fields()) {
        match fields.iter().find(|known| known.name == field.name) {
            Some(known) => {
                let [one, other] = [known, field].map(|field| std::mem::discriminant(&field.takes));
                assert!(one == other, "the packages need one type for all fields named '{}'", field.name);
            }
            None => fields.push(field),
        }
    }
    fields
}

/// `disk-slow` or `disk_slow` as `DiskSlow`.
fn pascal_case(name: &str) -> String {
    name.split(['-', '_']).map(|word| word[..1].to_uppercase() + &word[1..]).collect()
}

/// `disk-slow` or `disk_slow` as `diskSlow`.
fn camel_case(name: &str) -> String {
    name[..1].to_owned() + &pascal_case(name)[1..]
}

/// The words as string literals, with a separator between them.
fn literals(words: &[&str], separator: &str) -> String {
    words.iter().map(|word| format!("{word:?}")).collect::<Vec<_>>().join(separator)
}

/// A description from the table as a sentence. Brackets would be links in rustdoc and in Go, so they become parentheses.
fn sentence(about: &str) -> String {
    about.replace('[', "(").replace(']', ")") + "."
}

/// Breaks text into lines that start with `prefix`.
fn wrapped(prefix: &str, text: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut().filter(|line| line.len() + 1 + word.len() <= WIDTH) {
            Some(line) => *line += &format!(" {word}"),
            None => lines.push(format!("{prefix} {word}")),
        }
    }
    lines.join("\n") + "\n"
}

/// A `/** … */` comment of Java or TypeScript, on one line if it fits.
fn block_comment(indent: &str, text: &str) -> String {
    match format!("{indent}/** {text} */") {
        line if line.len() <= WIDTH => line + "\n",
        _ => format!("{indent}/**\n{}{indent} */\n", wrapped(&format!("{indent} *"), text)),
    }
}

#[test]
fn the_packages_have_every_fault_and_wait_of_the_table() {
    let mut stale = Vec::new();
    for (file, generated) in files() {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../packages").join(file);
        let text = std::fs::read_to_string(&path).unwrap();
        let (by_hand, _) = text.split_once(MARK).unwrap_or_else(|| panic!("{file} has lost its mark"));
        let wanted = format!("{by_hand}{MARK}{generated}");
        if std::env::var_os(REWRITE).is_some() {
            std::fs::write(&path, wanted).unwrap();
        } else if text != wanted {
            stale.push(file);
        }
    }
    let command = format!("{REWRITE}=1 cargo test -p bellwether-control --lib fields::packages");
    assert!(stale.is_empty(), "these files of packages/ are stale: {stale:?}. To rewrite them, run:\n{command}");
}
