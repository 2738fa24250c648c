//! The programming languages whose source code is read.

use std::path::Path;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Language {
    Go,
    /// Also TypeScript.
    JavaScript,
    Python,
    Java,
    Kotlin,
}

impl Language {
    pub(crate) fn of(path: &Path) -> Option<Language> {
        Some(match path.extension()?.to_str()? {
            "go" => Language::Go,
            "js" | "mjs" | "cjs" | "jsx" | "ts" | "mts" | "cts" | "tsx" => Language::JavaScript,
            "py" => Language::Python,
            "java" => Language::Java,
            "kt" => Language::Kotlin,
            _ => return None,
        })
    }

    /// Equal for languages that can call each other.
    pub(crate) fn family(self) -> Language {
        if self == Language::Kotlin { Language::Java } else { self }
    }
}
