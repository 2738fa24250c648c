//! Finds coordinates and variables in Gradle's scripts and lock files, and in those of sbt and Bazel.
//!
//! Scripts are programs, so this only knows the usual ways to write a line. A version in any other form stays unknown.

use super::manifest::{Ecosystem, Manifest, Role, is_for_tests, lines};
use crate::source::Document;

/// The plugins that choose the versions of libraries.
pub(super) const PLUGINS: [&str; 2] = ["org.springframework.boot", "io.quarkus"];
/// Stands for a version that is written in a form that is not read.
const UNKNOWN: &str = "?";

/// A name or a string, and the punctuation before it.
#[derive(Clone, Copy)]
struct Token<'a> {
    before: &'a str,
    text: &'a str,
    is_string: bool,
}

impl Token<'_> {
    /// A string's text, or a reference to the variable.
    fn value(&self) -> String {
        if self.is_string { self.text.to_owned() } else { format!("${{{}}}", self.text) }
    }
}

pub(super) fn read(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    let mut in_tests = false;
    for (place, line) in lines(document, &["//", "/*", "#"]) {
        if document.name == "gradle.properties" {
            line.split_once(['=', ':'])
                .into_iter()
                .for_each(|(name, value)| manifest.define(name.trim(), value.trim()));
            continue;
        }
        let tokens = tokens(line);
        variables(&tokens, manifest);
        let has = |is_it: fn(&str) -> bool| tokens.iter().any(|token| !token.is_string && is_it(token.text));
        // The arguments of one configuration can span lines.
        let continues = in_tests && tokens.first().is_some_and(|token| token.is_string);
        let is_test = continues || has(is_for_tests) || tokens.iter().any(|token| token.text == "test");
        in_tests = is_test && line.ends_with(['(', ',']);
        if is_test || has(|word| word.starts_with("exclude") || word == "because") {
            continue;
        }
        let only_chooses = has(|word| matches!(word, "force" | "dependency" | "classpath"));
        let positional = (0..tokens.len()).filter_map(|at| coordinates(&tokens[at..]));
        let version = after(&tokens, "version").map(|version| version.value());
        for (name, own) in named_coordinates(&tokens).map(|name| (name, None)).into_iter().chain(positional).take(64) {
            let version = own.or_else(|| version.clone()).unwrap_or_default();
            manifest.add(&name, &version, if only_chooses { Role::Version } else { Role::Direct }, place.clone());
        }
        // A block below a dependency may overrule its version.
        if let (Some(last), Some(forced)) = (manifest.packages.last_mut(), after(&tokens, "strictly"))
            && last.place.file == place.file
            && last.place.line.map(|line| line + 2) >= place.line
        {
            last.version = forced.value();
        }
    }
}

/// Lines such as `GROUP:ARTIFACT:VERSION=compileClasspath,runtimeClasspath`.
pub(super) fn lock(document: &Document, _: Ecosystem, manifest: &mut Manifest) {
    for (place, line) in lines(document, &["#"]) {
        if let Some((coordinates, configurations)) = line.split_once('=')
            && let Some((name, version)) = coordinates.rsplit_once(':')
            && !configurations.split(',').all(is_for_tests)
        {
            manifest.add(name, version, Role::Version, place);
        }
    }
}

/// The name by which a script refers to a catalog's version.
pub(super) fn in_catalog(name: &str) -> String {
    format!("libs.versions.{}", name.replace(['-', '_'], "."))
}

/// `a = "1"`, `val a: String = "1"`, `a: "1"`, `ext["a"] = "1"` and `set("a", "1")`.
fn variables(tokens: &[Token<'_>], manifest: &mut Manifest) {
    let is_call = tokens.iter().any(|token| token.text.rsplit('.').next() == Some("set"));
    let tokens: Vec<_> = tokens.iter().filter(|token| !["String", "by", "extra"].contains(&token.text)).collect();
    for (name, value) in tokens.iter().zip(tokens.iter().skip(1)) {
        let operator = value.before.trim_matches([' ', '\t', ']']);
        if operator == "=" || value.is_string && (operator == ":" || is_call && operator == ",") {
            manifest.define(name.text.trim_start_matches("project.").trim_start_matches("ext."), &value.value());
        }
    }
}

fn after<'a>(tokens: &[Token<'a>], key: &str) -> Option<Token<'a>> {
    tokens.iter().skip_while(|token| token.is_string || token.text != key).nth(1).copied()
}

/// `group: "G", name: "A"`, or a plugin's id.
fn named_coordinates(tokens: &[Token<'_>]) -> Option<String> {
    match after(tokens, "id").filter(|id| PLUGINS.contains(&id.text)) {
        Some(id) => Some(format!("{}:plugin", id.text)),
        None => Some(format!("{}:{}", after(tokens, "group")?.text, after(tokens, "name")?.text)),
    }
}

/// The name and version in `"G:A:V"`, `"G:A:" + v`, `"G" % "A" % v` or `("G", "A", v)` at the start of the tokens.
fn coordinates(tokens: &[Token<'_>]) -> Option<(String, Option<String>)> {
    let first = tokens.first().filter(|token| token.is_string)?;
    let next = |nth: usize, operators: &[&str]| tokens.get(nth).filter(|next| operators.contains(&next.before.trim()));
    let parts: Vec<&str> = first.text.split(':').collect();
    let (artifact, version) = match parts[..] {
        [group] if group.contains('.') => {
            let artifact = next(1, &["%", "%%", ","]).filter(|artifact| artifact.is_string)?;
            (artifact.text, next(2, &["%", ","]).map(Token::value))
        }
        [_, artifact] => (artifact, None),
        [_, artifact, ""] => (artifact, Some(next(1, &["+"]).map_or(UNKNOWN.to_owned(), Token::value))),
        [_, artifact, version] | [_, artifact, "jar", version] => (artifact, Some(version.to_owned())),
        _ => return None,
    };
    Some((format!("{}:{artifact}", parts.first()?), version))
}

fn tokens(mut line: &str) -> Vec<Token<'_>> {
    let mut all = Vec::new();
    while let Some(start) = line.find(|c: char| c.is_alphanumeric() || "_\"'".contains(c)) {
        let (before, rest) = line.split_at(start);
        let quote = rest.chars().next().filter(|c| "\"'".contains(*c));
        let skip = usize::from(quote.is_some());
        // Kotlin allows quotes inside `${…}`.
        let mut in_braces = false;
        let length = rest[skip..].find(|c: char| {
            in_braces = c == '{' || in_braces && c != '}';
            quote.map_or(!c.is_alphanumeric() && !"_.-".contains(c), |quote| c == quote && !in_braces)
        });
        let (text, rest) = rest[skip..].split_at(length.unwrap_or(rest.len() - skip));
        all.push(Token { before, text, is_string: quote.is_some() });
        line = rest.get(skip..).unwrap_or_default();
    }
    all
}
