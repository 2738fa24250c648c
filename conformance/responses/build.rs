//! Compresses the scripts and the recordings, which `src/archive.rs` builds into the program.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

const FOLDERS: [&str; 10] = [
    "scripts/controller",
    "scripts/one",
    "scripts/three",
    "recorded/4.1.2/one",
    "recorded/4.4.0/controller",
    "recorded/4.4.0/one",
    "recorded/4.4.0/three",
    "recorded/bellwether/controller",
    "recorded/bellwether/one",
    "recorded/bellwether/three",
];

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let out = PathBuf::from(std::env::var("OUT_DIR")?);
    let mut files = Vec::new();
    for folder in FOLDERS {
        println!("cargo::rerun-if-changed={folder}");
        for entry in fs::read_dir(folder)? {
            files.push(format!("{folder}/{}", entry?.file_name().display()));
        }
    }
    files.sort();
    let mut table = String::from("&[\n");
    for (number, file) in files.iter().enumerate() {
        fs::write(out.join(number.to_string()), miniz_oxide::deflate::compress_to_vec(&fs::read(Path::new(file))?, 6))?;
        writeln!(table, "({file:?}, include_bytes!(concat!(env!(\"OUT_DIR\"), \"/{number}\"))),")?;
    }
    Ok(fs::write(out.join("files.rs"), table + "]")?)
}
