//! Generates `schemas.txt` from the JSON definitions in the jar of Kafka's clients.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, ensure};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Definition {
    #[serde(default = "no_key")]
    api_key: i16,
    name: String,
    #[serde(rename = "type")]
    kind: String,
    valid_versions: String,
    #[serde(default = "none")]
    flexible_versions: String,
    #[serde(default)]
    fields: Vec<Field>,
    #[serde(default)]
    common_structs: Vec<Struct>,
}

#[derive(Deserialize)]
struct Struct {
    name: String,
    fields: Vec<Field>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Field {
    name: String,
    #[serde(rename = "type")]
    kind: String,
    versions: String,
    nullable_versions: Option<String>,
    tagged_versions: Option<String>,
    tag: Option<u32>,
    default: Option<serde_json::Value>,
    #[serde(default)]
    fields: Vec<Field>,
}

fn no_key() -> i16 {
    -1
}

fn none() -> String {
    "none".into()
}

/// Generates the text of `schemas.txt` from the `kafka-clients` jar.
pub fn generate_schemas(jar: &Path) -> anyhow::Result<String> {
    // A jar is a zip file. Unpack it with the JDK, which Apache Kafka needs anyway.
    let folder = tempfile::tempdir()?;
    let jar = std::path::absolute(jar)?;
    let status = Command::new("jar").arg("xf").arg(&jar).arg("common/message").current_dir(folder.path()).status();
    ensure!(status.context("cannot run the JDK's jar command")?.success(), "cannot unpack {}", jar.display());
    let mut messages = BTreeMap::new();
    for file in std::fs::read_dir(folder.path().join("common/message"))? {
        let path = file?.path();
        if path.extension().is_none_or(|ending| ending != "json") {
            continue;
        }
        let text = std::fs::read_to_string(&path)?;
        let text: String = text.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
        let definition: Definition = serde_json::from_str(&text).with_context(|| path.display().to_string())?;
        let wanted = match definition.kind.as_str() {
            "request" | "response" => true,
            "data" => definition.name.starts_with("ConsumerProtocol"),
            _ => false,
        };
        if wanted && definition.valid_versions != "none" {
            messages.insert((definition.api_key, definition.name.clone()), definition);
        }
    }
    let name = jar.file_stem().unwrap_or_default().to_string_lossy();
    let mut out = format!(
        "# The messages of {name}, made by `cargo xtask responses --schemas`.\n\
         # Message: name, API key, versions, flexible versions. Field: name, type, versions; null VERSIONS; tag NUMBER VERSIONS; =default.\n"
    );
    for message in messages.values() {
        writeln!(
            out,
            "\n{} {} {} {}",
            message.name, message.api_key, message.valid_versions, message.flexible_versions
        )?;
        fields(&mut out, &message.fields, &message.common_structs, 1)?;
    }
    Ok(out)
}

fn fields(out: &mut String, all: &[Field], common: &[Struct], depth: usize) -> anyhow::Result<()> {
    for field in all {
        let (list, element) =
            field.kind.strip_prefix("[]").map_or(("", field.kind.as_str()), |element| ("[]", element));
        let named = element.starts_with(|c: char| c.is_ascii_uppercase());
        let element = if named { "struct" } else { element };
        let mut name = field.name.clone();
        name[..1].make_ascii_lowercase();
        write!(out, "{:depth$}{name} {list}{element} {}", "", field.versions)?;
        if let Some(nullable) = &field.nullable_versions {
            write!(out, " null {nullable}")?;
        }
        if let (Some(tag), Some(versions)) = (field.tag, &field.tagged_versions) {
            write!(out, " tag {tag} {versions}")?;
        }
        match &field.default {
            None => {}
            Some(serde_json::Value::String(text)) if text.is_empty() => {}
            Some(serde_json::Value::String(text)) => match text.strip_prefix("0x") {
                Some(hex) => write!(out, " ={}", i64::from_str_radix(hex, 16)?)?,
                None => write!(out, " ={text}")?,
            },
            Some(other) => write!(out, " ={other}")?,
        }
        out.push('\n');
        if named {
            let inner = match common.iter().find(|s| field.kind.trim_start_matches("[]") == s.name) {
                Some(shared) => &shared.fields,
                None => &field.fields,
            };
            fields(out, inner, common, depth + 1)?;
        }
    }
    Ok(())
}
