//! The Rust sources as text, in which the tests look for names.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use bellwether_model::check::MODELS;

use crate::files::root;

/// The code of all Rust files in these folders as one text, without comments, test modules and white space, so that
/// line breaks cannot hide a name.
pub fn source(folders: &[&str]) -> String {
    source_without(folders, &[])
}

/// Like [`source`], but skips files with these names.
fn source_without(folders: &[&str], left_out: &[&str]) -> String {
    let mut folders: Vec<PathBuf> = folders.iter().map(|folder| root().join(folder)).collect();
    let mut paths = Vec::new();
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display())).map(Result::unwrap) {
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            if path.is_dir() {
                // Test modules may be folders.
                if name != "tests" {
                    folders.push(path);
                }
            } else if name.ends_with(".rs") && !name.ends_with("tests.rs") && !left_out.contains(&&*name) {
                paths.push(path);
            }
        }
    }
    paths.sort();
    paths.iter().map(|path| code_of(&fs::read_to_string(path).unwrap())).collect()
}

pub fn code_of(text: &str) -> String {
    let text = text.replace("#[cfg(test)]\nmod tests;", "");
    let before_tests = text.split("#[cfg(test)]\nmod ").next().unwrap_or("");
    let lines = before_tests.lines().map(|line| line.split("//").next().unwrap_or(""));
    lines.flat_map(str::chars).filter(|c| !c.is_whitespace()).collect()
}

pub fn folder_of(model: &str) -> String {
    format!("model/src/{}", model.replace('-', "_"))
}

/// One text per model.
pub fn of_models(text: impl Fn(&'static str) -> String) -> BTreeMap<&'static str, String> {
    MODELS.iter().map(|model| (*model, text(model))).collect()
}

/// The step functions of the models. This leaves out `model.rs`, which reads rules only to try fewer actions, and
/// `mutants.rs`, which lists all rules.
pub fn steps() -> BTreeMap<&'static str, String> {
    of_models(|model| source_without(&[&folder_of(model)], &["model.rs", "mutants.rs"]))
}

/// Whether this code contains the name itself, not only as part of a longer one.
pub fn names(code: &str, name: &str) -> bool {
    code.match_indices(name)
        .any(|(at, _)| code[at + name.len()..].chars().next().is_none_or(|c| !c.is_alphanumeric() && c != '_'))
}

/// The function `holds` in the text of a model's `properties.rs`.
pub fn holds_in(properties: &str) -> Option<&str> {
    properties.split("pub fn holds").nth(1)?.split("\n}\n").next()
}
