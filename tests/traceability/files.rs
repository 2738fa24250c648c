//! Reads the files of the repository, and compares or writes the generated ones.

use std::fs;
use std::path::Path;

pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Whether to write the generated files, instead of comparing them.
pub fn rewrites() -> bool {
    std::env::var_os("BELLWETHER_REWRITE").is_some()
}

pub fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The sorted names of a folder's entries that have this ending.
pub fn names_in(folder: &str, ending: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).unwrap();
    let mut names: Vec<String> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.retain(|name| name.ends_with(ending));
    names.sort();
    names
}

/// Writes the file if that was asked for. Otherwise reports if it differs.
pub fn stale(path: &str, expected: &str) -> Option<String> {
    let found = fs::read_to_string(root().join(path)).unwrap_or_default();
    if found == expected {
        return None;
    }
    if rewrites() {
        fs::write(root().join(path), expected).unwrap();
        return None;
    }
    let equal = found.lines().zip(expected.lines()).take_while(|(found, expected)| found == expected).count();
    let line = expected.lines().nth(equal).unwrap_or_default();
    Some(format!("{path}:{} should be \"{line:.160}\"; BELLWETHER_REWRITE=1 writes it", equal + 1))
}
