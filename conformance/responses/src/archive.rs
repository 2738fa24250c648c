//! The scripts and the recordings as they are built into the program, for a suite that runs without the source tree.

use crate::recording::Recording;
use crate::script::Script;

/// Each file's path, and its compressed contents, in the order of the paths.
const FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

fn inflate(bytes: &[u8]) -> String {
    // They were compressed at build time.
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec(bytes).unwrap_or_default()).unwrap_or_default()
}

/// A file's text; empty if there is none.
pub fn text(path: &str) -> String {
    FILES.iter().find(|(own, _)| *own == path).map(|(_, bytes)| inflate(bytes)).unwrap_or_default()
}

/// The names of the files in `scripts/` with this ending, such as `one/fetch`.
pub fn names(ending: &str) -> impl Iterator<Item = &'static str> {
    FILES.iter().filter_map(move |(path, _)| path.strip_prefix("scripts/")?.strip_suffix(ending))
}

pub fn script(name: &str) -> Result<Script, String> {
    Script::parse(name, &text(&format!("scripts/{name}.yaml")))
}

/// A system's recording of a script; empty if it has none.
pub fn recording(of: &str, name: &str) -> Result<Recording, String> {
    Recording::parse(&text(&format!("recorded/{of}/{name}.yaml")))
}
