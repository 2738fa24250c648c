//! Finds the declaration that a name refers to, and the calls of a function. Imports and folders decide, since types
//! are not known.

use std::path::Path;

use super::Flow;
use crate::code::{Among, Declared, File, Function, Language, Source, Token};
use crate::readers::code::keys::{holds_settings, is_of_library, libraries_in};

/// A name that more files have is looked up only where the imports point, and in the files that use a library.
const MAX_FILES: usize = 40;

impl<'a> Flow<'a> {
    /// The functions that a call with this name may run.
    pub(super) fn functions(&mut self, name: Token<'a>) -> Vec<Function<'a>> {
        let count = if name.next().is("(") { name.next().items().len() } else { 0 };
        let fits = |function: &Function<'_>| {
            function.open.language() != Language::Java || function.parameters().len() == count
        };
        // Without brackets, only a property of the object itself is called.
        let is_called = name.next().is("(") || name.is_own_member();
        let declared = |word: Token<'a>| declared_at(word).filter(fits);
        let kind = Declared::Function { arguments: count };
        let mut all =
            if is_called { self.declarations(name, kind, &|word| declared(word).is_some()) } else { Vec::new() };
        let is_distinct = holds_settings(name.text()) || self.key.is_named_in(name.text());
        if let Some(class) = all.first().and_then(|method| method.class()).filter(|_| is_distinct) {
            all.extend(self.in_subclasses(name, class));
        }
        all.into_iter().filter_map(declared).collect()
    }

    /// The uses of a method's name in the classes of other files that extend its class.
    fn in_subclasses(&mut self, name: Token<'a>, class: Token<'a>) -> Vec<Token<'a>> {
        let sources = self.code.with_word(class.text(), name.language(), Among::Relevant).into_iter().flatten();
        let files = sources.take(MAX_FILES).filter_map(|source| source.file());
        let words = files.flat_map(|file| file.words(name.text(), 0..usize::MAX)).take_while(|_| self.step());
        let extends = |word: &Token<'_>| {
            let header = word.class().map_or(0..0, |own| own.at + 1..word.parent().at);
            word.id().0 != class.id().0 && word.file.words(class.text(), header).next().is_some()
        };
        words.filter(extends).collect()
    }

    /// The constants and global variables that a name may refer to.
    pub(super) fn globals(&mut self, name: Token<'a>) -> Vec<Token<'a>> {
        let is_global =
            |word: Token<'a>| word.function().is_none() && word.qualifier().is_none() && word.assigned().is_some();
        // What follows a variable is a field, whose value is up to the object.
        let is_static = |word: Token<'_>| {
            word.imported().is_some() || word.text().starts_with(char::is_uppercase) && word.qualifier().is_none()
        };
        if name.qualifier().is_none_or(is_static) {
            self.declarations(name, Declared::Global, &is_global)
        } else {
            Vec::new()
        }
    }

    fn declarations(
        &mut self,
        name: Token<'a>,
        kind: Declared,
        declares: &dyn Fn(Token<'a>) -> bool,
    ) -> Vec<Token<'a>> {
        let (imported, qualifier) = (name.imported(), name.qualifier().filter(|_| !name.is_own_member()));
        let mut parts =
            imported.iter().flat_map(|path| path.rsplit(['.', '/'])).filter(|part| !["js", "ts", ""].contains(part));
        let word = parts.next().filter(|_| name.language() != Language::JavaScript).unwrap_or(name.text());
        let module = parts.next().or(qualifier.map(Token::text));
        let (code, is_distinct) = (self.code, holds_settings(word) || self.key.is_named_in(word));
        let mut within = |file: &'a File| -> Vec<Token<'a>> {
            file.words(word, 0..usize::MAX).take_while(|_| self.step()).filter(|token| declares(*token)).collect()
        };
        let is_in_module =
            |token: &Token<'_>| module.is_none_or(|module| token.class().is_some_and(|class| class.is(module)));
        let mut own = if imported.is_none() { within(name.file) } else { Vec::new() };
        own.retain(is_in_module);
        if !own.is_empty() {
            return own;
        }
        let Some(sources) = code.with_word(word, name.language(), Among::Relevant) else { return own };
        let (is_rare, sources): (_, Vec<&Source<'_>>) =
            (sources.len() <= MAX_FILES, sources.take(super::MAX_STEPS).collect());
        code.moves.spend(sources.len() * super::MOVES_PER_STEP);
        let mut search = |is_wanted: &dyn Fn(&Source<'_>) -> bool| -> Vec<Token<'a>> {
            sources
                .iter()
                .filter(|source| is_wanted(source))
                .filter_map(|source| source.file())
                .flat_map(&mut within)
                .collect()
        };
        let found = search(&|source| is_pointed_at(source.path, name, module));
        let may_be_anywhere = is_distinct || qualifier.is_none() && imported.is_some();
        if !found.is_empty() || !may_be_anywhere {
            return nearest(found, name);
        }
        // This search covers the whole repository, so repeating it for each client would take quadratic time.
        let question = (word.to_owned(), name.language().family(), kind);
        if let Some(known) = code.sole_declarations.borrow().get(&question) {
            return Vec::from_iter(known.and_then(|(file, at)| Some(code.all()[file].file()?.token(at))));
        }
        let uses_library = |source: &Source<'_>| source.parsed().is_some_and(|file| !libraries_in(file).is_empty());
        let sole = match search(&|source| is_rare || uses_library(source))[..] {
            [sole] => Some(sole),
            _ => None,
        };
        if !self.has_given_up() {
            code.sole_declarations.borrow_mut().insert(question, sole.map(|token| token.id()));
        }
        Vec::from_iter(sole)
    }

    /// The opening bracket of each call. `None` if it is not clear which calls there are.
    pub(super) fn callers(&mut self, function: Function<'a>) -> Option<Vec<Token<'a>>> {
        let name = function.name?;
        let sources =
            self.code.with_word(name.text(), name.language(), Among::All).filter(|all| all.len() <= MAX_FILES)?;
        let (mut calls, count) = (Vec::new(), function.parameters().len());
        for source in sources {
            for word in source.file()?.words(name.text(), 0..usize::MAX) {
                if !self.step() || is_renamed(word, function) {
                    return None;
                }
                if !word.next().is("(") || declared_at(word).is_some() {
                    continue;
                }
                let called = self.functions(word);
                if called.contains(&function) {
                    calls.push(word.next());
                } else if called.is_empty()
                    && (word.language() != Language::Java || word.next().items().len() == count)
                    && !is_of_library(word)
                {
                    return None;
                }
            }
        }
        if function.is_constructor() {
            // A class calls its own constructor as `this(…)` or `cls(…)`.
            let class = function.open.parent();
            let own = ["this", "cls"].into_iter().flat_map(|word| name.file.words(word, class.at..class.partner().at));
            let opens = own.take_while(|_| self.step()).map(Token::next).filter(|open| open.is("("));
            calls.extend(opens.filter(|open| open.language() != Language::Java || open.items().len() == count));
        }
        Some(calls)
    }
}

/// Whether a file belongs to `module`, or else to the package in which `name` stands.
fn is_pointed_at(path: &Path, name: Token<'_>, module: Option<&str>) -> bool {
    let has_packages = !matches!(name.language(), Language::Python | Language::JavaScript);
    match module {
        Some(module) => {
            path.file_stem().is_some_and(|stem| stem == module)
                || path.parent().is_some_and(|folder| folder.ends_with(module))
        }
        None => has_packages && path.parent() == name.file.path().parent(),
    }
}

/// The declarations whose paths share the most with that of `name`: each service may have a module of the same name.
fn nearest<'a>(mut all: Vec<Token<'a>>, name: Token<'_>) -> Vec<Token<'a>> {
    let shared = |token: &Token<'_>| {
        token.file.path().iter().zip(name.file.path()).take_while(|(one, other)| one == other).count()
    };
    let most = all.iter().map(shared).max().filter(|_| name.language() != Language::Go);
    all.retain(|token| most.is_none_or(|most| shared(token) == most));
    all
}

/// Whether a subclass, an alias or a reference at this word lets code call the function under another name.
fn is_renamed(word: Token<'_>, function: Function<'_>) -> bool {
    let (before, after) = (word.path_start().previous(), word.next());
    if before.is_any(&["extends", "::"]) || after.is_any(&["::", "as"]) {
        return true;
    }
    if word.language().family() == Language::Java || word.is_in_import() || word.owner().is_some() {
        return false;
    }
    let is_argument = word.parent().is("(") && before.is_any(&["(", ","]);
    let is_value = before.is_any(&["=", ":=", "return"]) && !before.previous().is("exports");
    // After a colon, a class is a type.
    let is_entry = before.is(":") && !function.is_constructor();
    (is_argument || is_value || is_entry) && !after.is_any(&["(", ".", "=", ":"])
}

/// The function or constructor whose name this word declares.
fn declared_at(word: Token<'_>) -> Option<Function<'_>> {
    let mut opens: Vec<Token<'_>> = word.until_comma().take(6).filter(|token| token.is("(")).collect();
    if let Some(body) = Some(word)
        .filter(|_| word.previous().is("class"))
        .and_then(|_| word.siblings().take(32).find(|token| token.is("{")))
    {
        let names = ["__init__", "constructor"].into_iter();
        opens.extend(names.flat_map(|name| word.file.words(name, body.at..body.partner().at).next()).map(Token::next));
    }
    opens.into_iter().filter_map(|open| open.next().function()).find(|function| function.name == Some(word))
}
