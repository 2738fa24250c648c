//! Loads source code in Go, JavaScript and TypeScript, Python, Java and Kotlin, and finds words in it.
//!
//! There is no grammar of each language. A file becomes tokens with paired brackets, and only the statements around a
//! word of interest are taken apart. What is not recognised there has no value. A file is split into tokens only when
//! a search leads to it.

mod declarations;
mod expression;
mod imports;
mod lexer;
mod token;

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{HashMap, HashSet};
use std::io::{self, Read as _};
use std::ops::Range;
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

use bellwether_java::text;
use regex_automata::meta::Regex;

pub(crate) use self::declarations::Function;
pub(crate) use self::expression::{Expression, Form};
use self::imports::Imports;
pub(crate) use self::lexer::Kind;
use self::lexer::{Lexeme, is_in_word};
pub(crate) use self::token::Token;
use crate::place::Place;
pub(crate) use crate::repository::Language;
use crate::repository::Repository;

/// The size limit of a source file. Of a larger one, only this much is searched.
const MAX_BYTES: usize = 1 << 20;
/// Searches may pass over the code this many times, and over [`FREE_BYTES`] more. Later ones fail.
const MAX_PASSES: usize = 64;
const FREE_BYTES: usize = 256 << 20;
/// Each token that is parsed pays for this many moves between tokens, and [`FREE_MOVES`] are given at the start.
const MOVES_PER_TOKEN: usize = 128;
const FREE_MOVES: usize = 4 << 20;
/// The endings of minified and generated files, which are not opened.
const GENERATED: [&str; 8] =
    [".min.js", ".bundle.js", ".chunk.js", ".d.ts", ".pb.go", "_generated.go", "_pb2.py", "_pb2_grpc.py"];

/// Work that may still be done. It keeps the cost linear, however many clients lead to the same code.
#[derive(Clone)]
pub(crate) struct Budget(Rc<Cell<usize>>);

impl Budget {
    fn of(amount: usize) -> Budget {
        Budget(Rc::new(amount.into()))
    }

    fn add(&self, amount: usize) {
        self.0.set(self.0.get().saturating_add(amount));
    }

    /// False if nothing is left.
    pub(crate) fn spend(&self, amount: usize) -> bool {
        self.0.set(self.0.get().saturating_sub(amount));
        self.0.get() > 0
    }
}

/// A source file as tokens.
pub(crate) struct File {
    id: usize,
    pub(crate) place: Place,
    pub(crate) language: Language,
    pub(crate) text: Arc<str>,
    lexemes: Vec<Lexeme>,
    /// The positions of each word.
    words: HashMap<Box<str>, Vec<usize>>,
    imports: Imports,
    /// For each token, the bracket that opens the parameters of its function.
    functions: Vec<Option<usize>>,
    /// Each such bracket, with the names of the function's parameters and variables.
    locals: HashSet<(usize, Box<str>)>,
    moves: Budget,
}

impl File {
    fn parse(id: usize, source: &Source<'_>) -> Option<File> {
        let text = Some(source.text()).filter(|text| text.len() <= MAX_BYTES)?.clone();
        let lexemes = lexer::split(&text, source.language)?;
        let mut positions: HashMap<&str, Vec<usize>> = HashMap::new();
        for (at, word) in lexemes.iter().enumerate().filter(|(_, lexeme)| lexeme.kind == Kind::Word) {
            positions.entry(text.get(word.bytes.clone())?).or_default().push(at);
        }
        let words = positions.into_iter().map(|(word, all)| (word.into(), all)).collect();
        let (place, language, (imports, functions, locals)) = (source.place(), source.language, Default::default());
        let moves = source.moves.clone();
        let mut file = File { id, place, language, text, lexemes, words, imports, functions, locals, moves };
        file.find_functions()?;
        file.imports = Imports::of(&file);
        file.moves.add(file.lexemes.len() * MOVES_PER_TOKEN);
        Some(file)
    }

    fn find_functions(&mut self) -> Option<()> {
        let (mut functions, mut locals, mut shared) = (vec![None; self.lexemes.len()], HashSet::new(), HashSet::new());
        for token in self.tokens() {
            if let Some(function) = Some(token).filter(|open| open.is("(")).and_then(Function::at) {
                functions.get_mut(token.at + 1..function.body.end)?.fill(Some(token.at));
                locals.extend(function.parameters().iter().map(|one| (token.at, one.name.text().into())));
            } else if let Some(function) = functions[token.at].filter(|_| token.is_word()) {
                if token.declares() {
                    locals.insert((function, token.text().into()));
                } else if self.language == Language::Python
                    && token.is_any(&["global", "nonlocal"])
                    && token.starts_statement()
                {
                    let names = token.next().siblings().take_while(|name| !name.starts_statement());
                    shared.extend(names.map(|name| (function, name.text().into())));
                }
            }
        }
        locals.retain(|local| !shared.contains(local));
        (self.functions, self.locals) = (functions, locals);
        Some(())
    }

    pub(crate) fn path(&self) -> &Path {
        Path::new(&*self.place.file)
    }

    pub(crate) fn token(&self, at: usize) -> Token<'_> {
        Token { file: self, at }
    }

    pub(crate) fn tokens(&self) -> impl Iterator<Item = Token<'_>> {
        (0..self.lexemes.len()).map(|at| self.token(at))
    }

    /// The token with this byte of the text, unless that is in a comment.
    pub(crate) fn token_at(&self, byte: usize) -> Option<Token<'_>> {
        let at = self.lexemes.partition_point(|lexeme| lexeme.bytes.end <= byte);
        self.lexemes.get(at).filter(|lexeme| lexeme.bytes.contains(&byte)).map(|_| self.token(at))
    }

    /// Each use of a word among these positions.
    pub(crate) fn words<'a>(&'a self, word: &str, range: Range<usize>) -> impl Iterator<Item = Token<'a>> + use<'a> {
        let all = self.words.get(word).map_or(&[][..], Vec::as_slice);
        let from = all[all.partition_point(|at| *at < range.start)..].iter();
        from.take_while(move |at| **at < range.end).map(|at| self.token(*at))
    }

    /// The words and the strings with this text.
    pub(crate) fn words_and_strings(&self, text: &str) -> Vec<Token<'_>> {
        let found: Vec<usize> = memchr::memmem::find_iter(self.text.as_bytes(), text).collect();
        self.moves.spend(found.len() + self.text.len() / 256);
        found.into_iter().filter_map(|byte| self.token_at(byte)).filter(|token| token.text() == text).collect()
    }

    pub(crate) fn has_word(&self, word: &str) -> bool {
        self.words.contains_key(word)
    }

    /// The names under which the file imports something, each with its full name.
    pub(crate) fn imports(&self) -> impl Iterator<Item = (&str, &str)> {
        self.moves.spend(self.imports.names.len());
        self.imports.names.iter().map(|(name, path)| (name.as_str(), path.as_str()))
    }
}

/// A source file, which is read and parsed when that is first needed.
pub(crate) struct Source<'a> {
    id: usize,
    pub(crate) path: &'a Path,
    pub(crate) language: Language,
    /// Whether its text or its path matches the pattern that [`Code::of`] was given.
    is_relevant: bool,
    text: OnceCell<Arc<str>>,
    file: OnceCell<Option<File>>,
    moves: Budget,
}

impl Source<'_> {
    pub(crate) fn place(&self) -> Place {
        Place::of_file(&self.path.to_string_lossy())
    }

    pub(crate) fn text(&self) -> &Arc<str> {
        // `Code::of` has reported the file if it cannot be read.
        self.text.get_or_init(|| read(self.path, &mut Vec::new(), None).ok().flatten().unwrap_or_default())
    }

    /// The file, if something has needed it before.
    pub(crate) fn parsed(&self) -> Option<&File> {
        self.file.get()?.as_ref()
    }

    /// Whether the file was needed, and could not be parsed.
    pub(crate) fn has_failed(&self) -> bool {
        self.file.get().is_some_and(Option::is_none)
    }

    /// `None` if the file is over the size limit, or its brackets do not match.
    pub(crate) fn file(&self) -> Option<&File> {
        self.file.get_or_init(|| File::parse(self.id, self)).as_ref()
    }
}

/// Which files a search covers.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Among {
    Relevant,
    All,
}

type Search = (String, Language, Among);

/// What a name is expected to declare.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Declared {
    Function { arguments: usize },
    Global,
}

type SoleDeclarations = HashMap<(String, Language, Declared), Option<(usize, usize)>>;

/// The source code of a repository, without tests, examples and vendored code.
pub(crate) struct Code<'a> {
    sources: Vec<Source<'a>>,
    /// The files that could not be opened.
    pub(crate) failures: Vec<(Place, io::ErrorKind)>,
    /// The positions of the sources that have a word.
    searches: RefCell<HashMap<Search, Rc<[usize]>>>,
    /// For each name that was sought in the whole repository, the id of its token if just one file declares it.
    pub(crate) sole_declarations: RefCell<SoleDeclarations>,
    /// How many more bytes may be searched.
    bytes: Budget,
    /// How many more moves between tokens may be made to follow a setting.
    pub(crate) moves: Budget,
}

impl<'a> Code<'a> {
    /// Reads each file once, and keeps the text of those that match `relevant`.
    pub(crate) fn of(repository: &'a Repository, relevant: &Regex) -> Code<'a> {
        let (mut sources, moves) = (Vec::new(), Budget::of(FREE_MOVES));
        for path in &repository.paths {
            let is_generated = || GENERATED.iter().any(|ending| path.to_string_lossy().ends_with(ending));
            if let Some(language) = Language::of(path).filter(|_| !is_generated() && !repository.is_left_out(path)) {
                let (id, text, file) = (sources.len(), OnceCell::new(), OnceCell::new());
                sources.push(Source { id, path, language, is_relevant: false, text, file, moves: moves.clone() });
            }
        }
        let (mut failures, mut bytes, mut buffer) = (Vec::new(), 0, Vec::new());
        for source in &mut sources {
            let is_named = relevant.is_match(source.path.file_name().unwrap_or_default().as_encoded_bytes());
            match read(source.path, &mut buffer, Some(relevant).filter(|_| !is_named)) {
                Ok(Some(text)) => (source.is_relevant, source.text) = (true, text.into()),
                Ok(None) => {}
                Err(error) => failures.push((source.place(), error.kind())),
            }
            bytes += buffer.len();
        }
        let bytes = Budget::of(bytes.saturating_mul(MAX_PASSES).saturating_add(FREE_BYTES));
        Code { sources, failures, searches: RefCell::default(), sole_declarations: RefCell::default(), bytes, moves }
    }

    pub(crate) fn has(&self, language: Language) -> bool {
        self.sources.iter().any(|source| source.language == language)
    }

    pub(crate) fn all(&self) -> &[Source<'a>] {
        &self.sources
    }

    pub(crate) fn relevant(&self) -> impl Iterator<Item = &Source<'a>> {
        self.sources.iter().filter(|source| source.is_relevant)
    }

    /// The files of a language's family whose text has this word. `None` if there have been too many searches.
    pub(crate) fn with_word(
        &self,
        word: &str,
        language: Language,
        among: Among,
    ) -> Option<impl ExactSizeIterator<Item = &Source<'a>> + use<'_, 'a>> {
        let (search, mut searches) = ((word.to_owned(), language.family(), among), self.searches.borrow_mut());
        if !searches.contains_key(&search) {
            let (finder, mut found) = (memchr::memmem::Finder::new(word), Vec::new());
            self.spend(self.sources.len())?;
            let covered = self.sources.iter().filter(|source| source.is_relevant || among == Among::All);
            for source in covered.filter(|source| source.language.family() == search.1) {
                let text = source.text().as_bytes();
                self.spend(text.len())?;
                let is_border = |at: usize| !text.get(at).is_some_and(|byte| is_in_word(*byte));
                if finder.find_iter(text).any(|at| is_border(at.wrapping_sub(1)) && is_border(at + word.len())) {
                    found.push(source.id);
                }
            }
            searches.insert(search.clone(), found.into());
        }
        let found = searches[&search].clone();
        Some((0..found.len()).map(move |nth| &self.sources[found[nth]]))
    }

    fn spend(&self, bytes: usize) -> Option<()> {
        self.bytes.spend(bytes).then_some(())
    }
}

/// The text of a source file with `\n` as line end, if it matches `wanted`.
pub(crate) fn read(path: &Path, buffer: &mut Vec<u8>, wanted: Option<&Regex>) -> io::Result<Option<Arc<str>>> {
    buffer.clear();
    // Reading a pipe or a device could block.
    if !path.is_file() {
        return Ok(None);
    }
    std::fs::File::open(path)?.take(MAX_BYTES as u64 + 2).read_to_end(buffer)?;
    let text = text::decode(buffer);
    if wanted.is_some_and(|wanted| !wanted.is_match(&*text)) {
        return Ok(None);
    }
    let mut text = text.into_owned();
    if memchr::memchr(b'\r', buffer).is_some() {
        text = text.replace("\r\n", "\n").replace('\r', "\n");
    }
    // What is left of a file over the limit must stay over it.
    if buffer.len() > MAX_BYTES {
        text += &" ".repeat(buffer.len().saturating_sub(text.len()));
    }
    Ok(Some(text.into()))
}
