//! Reads a file's imports, so that a name can be traced to its module.

use std::collections::HashMap;

use super::token::MAX_PATH;
use super::{Expression, File, Kind, Language, Token};

/// The most imports of whole modules, with `*`, that count.
const MAX_WILDCARDS: usize = 32;

/// The longest name of a module that counts, in bytes.
const MAX_MODULE: usize = 256;

#[derive(Default)]
pub(super) struct Imports {
    /// For each name that the file uses, what it stands for, such as `kafka.KafkaProducer`.
    pub(super) names: HashMap<String, String>,
    /// The modules of which all names are imported.
    wildcards: Vec<String>,
}

impl Imports {
    pub(super) fn of(file: &File) -> Imports {
        let mut imports = Imports::default();
        let words = file.words("import", 0..usize::MAX).chain(file.words("require", 0..usize::MAX));
        for word in words {
            match file.language {
                Language::JavaScript => _ = imports.of_javascript(word),
                _ if word.is("require") || word.earlier().any(|earlier| earlier.is("import")) => {}
                Language::Go => imports.of_go(word.next()),
                _ => imports.of_paths(word),
            }
        }
        for word in file.words("const", 0..usize::MAX) {
            imports.of_pattern(word.next());
        }
        imports
    }

    fn add(&mut self, name: &str, path: String) {
        match name {
            _ if path.len() > MAX_MODULE => {}
            "*" | "." if self.wildcards.len() < MAX_WILDCARDS => {
                self.wildcards.push(path.trim_end_matches(".*").to_owned())
            }
            _ => _ = self.names.insert(name.to_owned(), path),
        }
    }

    fn of_go(&mut self, first: Token<'_>) {
        let (first, most) = if first.is("(") { (first.next(), usize::MAX) } else { (first, 2) };
        for path in first.siblings().take(most).filter(|token| token.kind() == Kind::String) {
            let is_version = |part: &&str| part.strip_prefix('v').is_some_and(|number| number.parse::<u32>().is_ok());
            let folder = path.text().rsplit(['/', '.']).find(|part| !is_version(part)).unwrap_or_default();
            let alias = Some(path.previous()).filter(|word| word.is(".") || word.is_word() && !word.is("import"));
            self.add(alias.map_or(folder.trim_end_matches("-go"), Token::text), path.text().to_owned());
        }
    }

    /// `import a.b as c`, and Python's `from a import b, c`.
    fn of_paths(&mut self, keyword: Token<'_>) {
        let from = keyword.earlier().find(|word| word.is("from"));
        let prefix = from.map(|from| joined(from.next().up_to(keyword)) + ".").unwrap_or_default();
        let mut before = if keyword.next().is_any(&["(", "static"]) { keyword.next() } else { keyword };
        loop {
            let item = before.next().expression();
            match item.split(&["as"]) {
                Some((path, alias)) => self.add(alias.first.text(), prefix.clone() + &joined(path)),
                None if from.is_none() && keyword.language() == Language::Python => {
                    self.add(item.first.text(), item.first.text().to_owned());
                }
                None => self.add(item.last().text(), prefix.clone() + &joined(item)),
            }
            before = item.last().next();
            if !before.is(",") || before.next().is("import") {
                break;
            }
        }
    }

    /// `import a, { b as c } from "m"`, and `const { b: c } = require("m")`.
    fn of_javascript(&mut self, keyword: Token<'_>) -> Option<()> {
        let (targets, module) = match keyword.next() {
            open if open.is("(") => {
                let sign = keyword.earlier().find(|token| token.is("="))?;
                (sign.previous().partner().up_to(sign), open.next())
            }
            first => {
                first.siblings().take(8).find(|word| word.is("from")).map(|from| (first.up_to(from), from.next()))?
            }
        };
        let member = Some(module.next().next()).filter(|dot| dot.is(".")).map(|dot| format!(".{}", dot.next().text()));
        let module = (module.kind() == Kind::String).then(|| module.text().to_owned())? + &member.unwrap_or_default();
        for target in targets.parts() {
            if target.is_word() {
                self.add(target.text(), module.clone());
            } else if target.is("{") {
                self.add_members(target, &module);
            }
        }
        Some(())
    }

    fn add_members(&mut self, open: Token<'_>, module: &str) {
        for item in open.items() {
            self.add(item.last().text(), format!("{module}.{}", item.first.text()));
        }
    }

    /// `const { b } = a`, if `a` is imported.
    fn of_pattern(&mut self, open: Token<'_>) -> Option<()> {
        let sign = Some(open.partner().next()).filter(|sign| open.is("{") && sign.is("="))?;
        let value = Some(sign.next().expression()).filter(|value| value.last() == value.first)?;
        self.add_members(open, &self.names.get(value.first.code())?.clone());
        Some(())
    }
}

fn joined(path: Expression<'_>) -> String {
    path.parts().take(2 * MAX_PATH).map(Token::code).collect()
}

impl<'a> Token<'a> {
    /// `a.b.c`, if this is `c`.
    pub(crate) fn path(self) -> String {
        joined(self.path_start().up_to(self.next()))
    }

    /// Whether the word stands in an import or an export.
    pub(crate) fn is_in_import(self) -> bool {
        let open = self.parent();
        let is_in_pattern = open.is("{") && open.partner().next().is("=");
        let is_keyword =
            |word: Token<'_>| word.is("import") || word.is("require") && word.language() == Language::JavaScript;
        is_in_pattern || open.previous().is("export") || self.earlier().chain(open.earlier()).any(is_keyword)
    }

    /// The path with its module in front, if its first word is imported.
    pub(crate) fn imported(self) -> Option<String> {
        let start = Some(self.path_start()).filter(|start| start.qualifier().is_none())?;
        Some(self.file.imports.names.get(start.text())?.clone() + &joined(start.next().up_to(self.next())))
    }

    /// Each full name that the path may stand for.
    pub(crate) fn full_names(self) -> Vec<String> {
        let with_wildcards = || {
            let path = self.path();
            self.file.imports.wildcards.iter().map(|module| format!("{module}.{path}")).chain([path.clone()]).collect()
        };
        self.imported().map_or_else(with_wildcards, |name| vec![name])
    }
}
