//! Finds the files that may hold Kafka's settings, and loads them.
//!
//! Most files of a repository have nothing to do with Kafka. A file is therefore opened only if its name suggests
//! settings, and parsed only if its text has one of a few words.

mod language;
mod left_out;
pub(crate) mod paths;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io::Read;
use std::path::{Component, MAIN_SEPARATOR, Path, PathBuf};
use std::sync::{Arc, LazyLock, mpsc};

use anyhow::{Context as _, anyhow, ensure};
use bellwether_java::text;
use ignore::{WalkBuilder, WalkState};
use regex_automata::meta::Regex;

pub(crate) use self::language::Language;
use self::left_out::LeftOut;
pub(crate) use self::left_out::is_for_production;
use crate::place::{Place, Unread, printable};
use crate::source::{Document, Format};

/// The size limit of a file.
const MAX_BYTES: u64 = 4 << 20;
/// A file of this size has some word such as `offset` by chance. It must name Kafka or one of its settings.
const LARGE: usize = 256 << 10;
/// Names of files and folders that hold translations.
pub(crate) const TRANSLATIONS: &str = "i18n l10n locale locales lang langs translation translations";
/// A file with this name lists paths to skip, as `.gitignore` does.
const IGNORE_FILE: &str = ".bellwetherignore";
/// The path that stands for standard input.
pub(crate) const STDIN: &str = "-";
/// The first key of a baseline.
pub(crate) const BASELINE_KEY: &str = "bellwether-baseline";
const UNREADABLE: &str = "The file cannot be read: ";

/// A file without any of these words is parsed only if another file refers to it.
static KAFKA_WORDS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r#"kafka|acks|in.?sync|min.?isr|replica(tion|.?factor)|partitions|unclean|bootstrap|idempoten|messaging|binder|
           bindings|msk|connector|converter|clusters|offset|process.roles|broker|transactional|guarantee|autocommit|
           in.?flight|\sisr:|kraft|controllerOnly|replicaCount|extraConfig|overrideConfiguration|source\s*=\s*"\."#,
    )
});
static NAME: LazyLock<Regex> = LazyLock::new(|| words(r"kafka|[_:]msk[_:]|min.?isr"));
/// A file that cannot be parsed is reported only if it has one of these words.
static SETTING_WORDS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r#"(\b|_|required)acks["']?\s*[:=]|insync.?replicas|replication.?factor|unclean.leader|kafka\.strimzi\.io/v|
           kafka_[a-z_]+["']?\s*[:=]|image:[^\n]*kafka|bootstrap.?servers|\bkafka["']?:\s*[\n{]|smallrye-kafka|
           spring\.(kafka|cloud\.stream)|mp\.messaging|kafka[a-z-]*":\s*"[\^~>=]*\d"#,
    )
});

/// Compiles a pattern that ignores white space in itself, and the case of ASCII letters.
pub(crate) fn words(pattern: &str) -> Regex {
    let syntax = regex_automata::util::syntax::Config::new().unicode(false).utf8(false);
    let mut builder = Regex::builder();
    builder.syntax(syntax.case_insensitive(true).ignore_whitespace(true)).configure(Regex::config().utf8_empty(false));
    builder.build(pattern).expect("the pattern is a constant")
}

/// A file's document, or why the file could not be loaded.
type Loaded = Result<Arc<Document>, Unread>;

/// The documents that readers work on.
#[derive(Default)]
pub(crate) struct Repository {
    documents: Vec<Arc<Document>>,
    /// The files that have been loaded, including those that other files refer to.
    files: RefCell<HashMap<PathBuf, Loaded>>,
    /// The files that may hold Kafka's settings, but could not be loaded or parsed.
    pub(crate) unread: Vec<Unread>,
    /// The files that the user named, as opposed to those found in a folder.
    pub(crate) named: Vec<Place>,
    /// All files, of any kind and in order.
    pub(crate) paths: Vec<PathBuf>,
    left_out: LeftOut,
}

impl Repository {
    /// Loads these files, and the files in these folders. Fails if a path does not exist.
    pub(crate) fn of(paths: &[PathBuf]) -> anyhow::Result<Repository> {
        let (mut repository, mut all, mut seen) = (Repository::default(), BTreeMap::new(), BTreeSet::new());
        for given in paths {
            let path = normalised(given);
            let is_folder = || given.metadata().map(|metadata| metadata.is_dir());
            if path != Path::new(STDIN) && is_folder().with_context(|| printable(&given.to_string_lossy()))? {
                for (path, loaded) in walk(given) {
                    if let Some(loaded) = loaded {
                        all.entry(path.clone()).or_insert(loaded);
                    }
                    seen.insert(path.into_os_string());
                }
            } else {
                let loaded = load_named(given, &path);
                if loaded.as_ref().is_ok_and(|document| is_baseline(&document.text)) {
                    continue;
                }
                seen.insert(path.clone().into_os_string());
                repository.named.extend(loaded.iter().map(|document| document.place.clone()));
                all.insert(path, loaded);
            }
        }
        repository.paths = seen.into_iter().map(PathBuf::from).collect();
        repository.left_out = LeftOut::new(paths.iter().map(|path| normalised(path)).collect(), &repository.paths);
        for (path, loaded) in all {
            match &loaded {
                Ok(_) if is_source_code(&path) => {}
                Ok(document) => repository.add(document.clone()),
                Err(unread) => repository.unread.push(unread.clone()),
            }
            repository.files.get_mut().insert(path, loaded);
        }
        Ok(repository)
    }

    /// Loads one file. Fails if it cannot be loaded or parsed.
    pub(crate) fn of_file(path: &Path) -> anyhow::Result<(Repository, Arc<Document>)> {
        let failure = |Unread { place, why }| {
            let line = place.line.map(|line| format!(": line {line}")).unwrap_or_default();
            anyhow!("{}{line}: {}", printable(&place.file), why.trim_start_matches(UNREADABLE).trim_end_matches('.'))
        };
        ensure!(
            !path.is_dir(),
            "{}: this is a folder; `bellwether lint` reads folders",
            printable(&path.to_string_lossy())
        );
        let document = load_named(path, &normalised(path)).map_err(failure)?;
        if let Some((place, why)) = &document.error {
            return Err(failure(refusal(place, why)));
        }
        Ok((Repository { documents: vec![document.clone()], ..Repository::default() }, document))
    }

    /// Adds a document for the readers. If it is malformed and seems to hold Kafka's settings, it is listed as unread.
    pub(crate) fn add(&mut self, document: Arc<Document>) {
        match &document.error {
            None => self.documents.push(document),
            // The description of an API sets nothing.
            Some(_) if ["asyncapi:", "openapi:"].iter().any(|start| document.text.starts_with(start)) => {}
            Some((place, why)) if SETTING_WORDS.is_match(&*document.text) || self.named.contains(&document.place) => {
                self.unread.push(refusal(place, why));
            }
            Some(_) => {}
        }
    }

    /// Takes these documents away from the readers.
    pub(crate) fn take(&mut self, is_wanted: &dyn Fn(&Document) -> bool) -> Vec<Arc<Document>> {
        self.documents.extract_if(.., |document| is_wanted(document)).collect()
    }

    /// Calls `read` with a repository of only these documents, which stand in for their files.
    pub(crate) fn with_only<T>(&self, documents: &[Arc<Document>], read: impl FnOnce(&mut Repository) -> T) -> T {
        let files = documents.iter().map(|document| (PathBuf::from(&*document.place.file), Ok(document.clone())));
        let mut own =
            Repository { documents: documents.to_vec(), files: RefCell::new(files.collect()), ..Repository::default() };
        let result = read(&mut own);
        for (path, loaded) in own.files.into_inner() {
            self.files.borrow_mut().entry(path).or_insert(loaded);
        }
        result
    }

    /// The files in order of their paths, and then the documents inside them. All of them are well-formed.
    pub(crate) fn documents(&self) -> impl Iterator<Item = &Document> {
        self.documents.iter().map(|document| &**document)
    }

    /// Loads a file that a document depends on, such as `.env`, even if it was not named or is ignored. `Ok(None)`
    /// means that it does not exist. `format` applies if the file's name does not announce one.
    pub(crate) fn load(&self, path: &Path, format: Format) -> Result<Option<Arc<Document>>, Unread> {
        let path = normalised(path);
        // Reading a pipe or a device could block.
        if !path.is_file() {
            return Ok(None);
        }
        let mut files = self.files.borrow_mut();
        let loaded = files.entry(path).or_insert_with_key(|path| {
            let bytes = std::fs::File::open(path).and_then(read_bytes).map_err(|error| unread(path, None, error))?;
            parse(path, format_of(path).unwrap_or(format), &bytes)
        });
        let document = loaded.clone()?;
        match &document.error {
            Some((place, why)) => Err(refusal(place, why)),
            None => Ok(Some(document)),
        }
    }

    /// The loaded files by their names in a [`Place`].
    pub(crate) fn files(&self) -> HashMap<Arc<str>, Arc<Document>> {
        let files = self.files.borrow();
        files.values().flatten().map(|document| (document.place.file.clone(), document.clone())).collect()
    }
}

/// The paths of the files in a folder, in order.
pub(crate) fn files_in(folder: &Path) -> Vec<PathBuf> {
    let listed = std::fs::read_dir(Path::new(".").join(folder)).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = listed.map(|entry| folder.join(entry.file_name())).collect();
    paths.sort();
    paths
}

/// The path without `.`, without `..` after a folder, and with `/` between its parts on every system.
pub(crate) fn normalised(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir if plain.file_name().is_some() && !plain.is_symlink() => _ = plain.pop(),
            _ => plain.push(part),
        }
    }
    // Windows accepts `/` too, except after the prefix `\\?\`.
    match plain.to_str().filter(|text| MAIN_SEPARATOR != '/' && !text.starts_with(r"\\?\")) {
        Some(text) => text.replace(MAIN_SEPARATOR, "/").into(),
        None => plain,
    }
}

/// Whether a file is source code in one of the languages that are read.
pub(crate) fn is_source_code(path: &Path) -> bool {
    Language::of(path).is_some()
}

/// Whether a file starts like a baseline. A baseline quotes settings, but sets none.
pub(crate) fn is_baseline(text: &str) -> bool {
    let start = text.bytes().take(256).filter(u8::is_ascii_graphic);
    start.take(BASELINE_KEY.len() + 3).eq(["{\"", BASELINE_KEY, "\""].into_iter().flat_map(str::bytes))
}

fn format_of(path: &Path) -> Option<Format> {
    Format::of(&path.file_name()?.to_string_lossy())
}

/// Every file below a folder that is not ignored, with its document if it may hold Kafka's settings.
fn walk(folder: &Path) -> impl Iterator<Item = (PathBuf, Option<Loaded>)> {
    let (sender, receiver) = mpsc::channel();
    let mut builder = WalkBuilder::new(folder);
    // Hidden files count because of `.env`. A user's private ignore files do not, so that everybody gets one result.
    builder.hidden(false).ignore(false).git_global(false).git_exclude(false).add_custom_ignore_filename(IGNORE_FILE);
    // Nor does a `.gitignore` above the repository, such as one with `*` in a home folder.
    let is_in_git = folder.canonicalize().is_ok_and(|path| path.ancestors().any(|above| above.join(".git").exists()));
    builder.require_git(is_in_git).parents(is_in_git);
    builder.filter_entry(|entry| ![".git", ".terraform", "node_modules"].iter().any(|name| entry.file_name() == *name));
    builder.build_parallel().run(|| {
        Box::new(|entry| {
            let found = match entry {
                Ok(entry) if entry.file_type().is_some_and(|kind| kind.is_dir()) => return WalkState::Continue,
                Ok(entry) => {
                    let path = normalised(entry.path());
                    let loaded = load_if_relevant(&path);
                    (path, loaded)
                }
                Err(error) => {
                    // Other errors are malformed patterns in an ignore file. Such a pattern hides nothing.
                    let Some(cause) = error.io_error() else { return WalkState::Continue };
                    let path = path_of(&error).unwrap_or(folder);
                    let why = format!("The folder cannot be read: {}.", cause.kind());
                    let place = Place::of_file(path.to_string_lossy().trim_start_matches("./"));
                    (normalised(path), Some(Err(Unread { place, why })))
                }
            };
            if sender.send(found).is_ok() { WalkState::Continue } else { WalkState::Quit }
        })
    });
    drop(sender);
    receiver.into_iter()
}

fn path_of(error: &ignore::Error) -> Option<&Path> {
    match error {
        ignore::Error::WithPath { path, .. } => Some(path),
        ignore::Error::WithDepth { err, .. } => path_of(err),
        _ => None,
    }
}

fn load_if_relevant(path: &Path) -> Option<Loaded> {
    let format = format_of(path).filter(|_| path.is_file())?;
    let bytes = match std::fs::File::open(path).and_then(read_bytes) {
        // The texts of a user interface name every setting. Only a small file there may be the settings of a service.
        Ok(bytes) if bytes.len() > LARGE && format == Format::Json && is_among_translations(path) => return None,
        Ok(bytes) => bytes,
        Err(error) => return Some(Err(unread(path, None, error))),
    };
    let mut text = text::decode(&bytes);
    // `parse` refuses a file with NUL characters. They must not hide the words that decide whether this is reported.
    if text.contains('\0') {
        text = text.replace('\0', "").into();
    }
    let text = &*text;
    if is_baseline(text) {
        return None;
    }
    if bytes.len() as u64 > MAX_BYTES {
        // The rest of the file was not searched. Large JSON and text files are usually data, unlike the other formats.
        let is_data = matches!(format, Format::Json | Format::Text) || path.to_string_lossy().contains("lock.");
        return (!is_data || SETTING_WORDS.is_match(text)).then(|| parse(path, format, &bytes));
    }
    if bytes.len() > LARGE && !NAME.is_match(text) && !SETTING_WORDS.is_match(text) {
        return None;
    }
    let loaded = KAFKA_WORDS.is_match(text).then(|| parse(path, format, &bytes))?;
    (loaded.is_ok() || SETTING_WORDS.is_match(text)).then_some(loaded)
}

fn is_among_translations(file: &Path) -> bool {
    file.iter()
        .rev()
        .skip(1)
        .take(2)
        .any(|folder| TRANSLATIONS.split(' ').any(|name| folder.eq_ignore_ascii_case(name)))
}

/// Loads a file that the user named. Unless its name says otherwise, it is read as properties.
fn load_named(given: &Path, path: &Path) -> Loaded {
    let bytes = match path == Path::new(STDIN) {
        true => read_bytes(std::io::stdin()),
        false => std::fs::File::open(given).and_then(read_bytes),
    };
    let bytes = bytes.map_err(|error| unread(path, None, error))?;
    if is_source_code(path) {
        return parse(path, Format::Text, &bytes);
    }
    // The output of `helm template`, `kubectl get` or `docker compose config` has no name.
    let signs =
        [(r#"\A\s*\{\s*""#, Format::Json), ("(?m)^(apiVersion|services):", Format::Yaml), (r"\A\#!", Format::Text)];
    let text = text::decode(&bytes);
    let by_content = || signs.into_iter().find(|(sign, _)| words(sign).is_match(&*text)).map(|(_, format)| format);
    parse(path, format_of(path).or_else(by_content).unwrap_or(Format::Properties), &bytes)
}

/// Reads one byte more than the limit, at most.
fn read_bytes(source: impl Read) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(16 << 10);
    source.take(MAX_BYTES + 1).read_to_end(&mut bytes).map(|_| bytes)
}

fn parse(path: &Path, format: Format, bytes: &[u8]) -> Loaded {
    if bytes.len() as u64 > MAX_BYTES {
        return Err(unread(path, None, "a file of settings may have at most 4 MiB"));
    }
    let text = text::decode(bytes);
    text::check_file(&text).map_err(|(line, why)| unread(path, Some(line), why))?;
    let mut document = Document::of_file(path, format, &text);
    document.has_mark = text::has_utf_8_mark(bytes);
    Ok(Arc::new(document))
}

fn unread(path: &Path, line: Option<usize>, why: impl ToString) -> Unread {
    refusal(&Place { line, ..Place::of_file(&path.to_string_lossy()) }, &why.to_string())
}

/// The unread line for a file that cannot be loaded or parsed.
pub(crate) fn refusal(place: &Place, why: &str) -> Unread {
    Unread { place: place.clone(), why: format!("{UNREADABLE}{}.", printable(why)) }
}

#[cfg(test)]
mod tests;
