//! Reports the signs of producers that no reader has seen, so that a pass means that the producers were seen.

use std::cell::LazyCell;
use std::collections::HashSet;
use std::path::Path;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::constructors::{Role, Use};
use super::flow::Outcome;
use super::frameworks::Configured;
use super::keys::{Key, libraries_in};
use super::mentions;
use crate::clients::{ACKS, Client};
use crate::code::{self, Code, Language, Token};
use crate::dependencies::{Dependency, Library};
use crate::found::Found;
use crate::place::{Place, printable};
use crate::repository::{Repository, words};

/// The languages that are not read, with the endings of their files. No dependency file may name their client: they
/// can share Java's, use the system's librdkafka, or get it through another package.
const OTHER_LANGUAGES: [(&str, &str); 10] = [
    ("Scala", "scala"),
    ("Groovy", "groovy"),
    ("Clojure", "clj"),
    ("C or C++", "c cc cpp cxx hpp"),
    (".NET", "cs fs vb"),
    ("Rust", "rs"),
    ("Ruby", "rb"),
    ("PHP", "php"),
    ("Elixir", "ex"),
    ("Erlang", "erl"),
];
static PRODUCER: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(?-i) Kafka(Producer|Streams)[\[(<.] | RD_KAFKA_PRODUCER | RdKafka(::|\\)Producer | ProducerBuilder(<|\(Of)
          | \b(Future|Base|Threaded)Producer\b | WaterDrop::Producer | Karafka\.producer | \bbrod[.:]produce | KafkaEx\.produce",
    )
});

static OF_KAFKA: LazyLock<Regex> = LazyLock::new(|| words(r"kafka | karafka | waterdrop | brod"));
static WRITES: LazyLock<Regex> = LazyLock::new(|| words(r"produce | publish | faust | quixstreams"));

pub(super) const STRAY_ACKS: &str = "This line sets acks for a producer that was not found.";

/// Reports each library that the repository depends on, unless its clients were found.
pub(super) fn libraries(all: &[Dependency], uses: &[Use<'_>], configured: &Configured, found: &mut Found) {
    let used: HashSet<Library> = uses.iter().map(|one| one.library).collect();
    let has_go_cloud = uses.iter().any(|one| one.token.is("OpenTopic"));
    let has_watermill = uses.iter().any(|one| one.token.is_any(&["NewPublisher", "NewSubscriber"]));
    let above: HashSet<&Path> = configured.clients.iter().flat_map(|root| root.ancestors()).collect();
    for Dependency { library, name, language, place } in all {
        let (name, is_configured) =
            (printable(name), Path::new(&*place.file).parent().is_some_and(|root| above.contains(root)));
        match library {
            Library::Other if name.ends_with("kafkapubsub") && has_go_cloud => {}
            Library::Other if name.contains("watermill") && has_watermill => {}
            Library::Other => {
                found.unread(place, format!("Producers that {language} code builds with {name} are not read."))
            }
            _ if used.contains(library) || is_configured || *library == Library::KafkaClients && !above.is_empty() => {}
            _ => found
                .unread(place, format!("The project depends on {name}, but no code that builds a client was found.")),
        }
    }
}

/// Reports code that writes records with a library of which no producer was found.
pub(super) fn signs(uses: &[Use<'_>], configured: &Configured, found: &mut Found) {
    let builds = |one: &&Use<'_>| one.role.writes() && one.role != Role::Send;
    let mut seen: HashSet<Library> = uses.iter().filter(builds).map(|one| one.library).collect();
    seen.extend((!configured.producers.is_empty()).then_some(Library::KafkaClients));
    for sign in uses.iter().filter(|one| matches!(one.role, Role::Sign | Role::Send) && seen.insert(one.library)) {
        let why = format!(
            "This code uses a producer of {}, but the code that builds it was not found.",
            sign.library.title()
        );
        found.unread_producer(&sign.token.place(), why);
    }
}

/// Reports the signs of a wrapper or an unknown client, in each language that has no known one.
pub(super) fn wrappers<'a>(
    code: &'a Code<'a>,
    all: &[Dependency],
    uses: &[Use<'_>],
    configured: &Configured,
    found: &mut Found,
) {
    let languages = [
        (Language::Go, "Go"),
        (Language::JavaScript, "JavaScript"),
        (Language::Python, "Python"),
        (Language::Java, "Java"),
    ];
    for (language, title) in languages {
        if uses.iter().any(|one| one.token.language().family() == language) {
            continue;
        }
        let key = Key::new(Client::Librdkafka, ACKS);
        let is_low = |outcome: &Outcome<'_>| matches!(outcome, Outcome::Value(text, _) if text == "0" || text == "1");
        for mention in mentions::in_code(code, language, Library::Other, &key) {
            if mention.is_setting && mention.outcomes.0.iter().any(is_low) {
                found.unread_producer(&mention.token.place(), STRAY_ACKS);
            }
        }
        let is_explained =
            all.iter().any(|one| one.language == title) || language == Language::Java && !configured.clients.is_empty();
        if !is_explained && let Some((token, module)) = unknown_import(code, language) {
            found
                .unread(&token.place(), format!("Producers that code builds with {} are not read.", printable(module)));
        }
    }
}

/// The first import of an unknown library that is named after Kafka, in a file that speaks of writing records.
fn unknown_import<'a>(code: &'a Code<'a>, language: Language) -> Option<(Token<'a>, &'a str)> {
    let own: LazyCell<HashSet<_>, _> = LazyCell::new(|| {
        let sources = code.all().iter().filter(|source| source.language.family() == language);
        sources.flat_map(|source| source.path.ancestors()).filter_map(|path| path.file_stem()?.to_str()).collect()
    });
    let is_foreign = |module: &str| {
        // In JavaScript, only the start of the path is the name of a package.
        let most = if language == Language::JavaScript { 1 + usize::from(module.starts_with('@')) } else { usize::MAX };
        let mut parts = module.split(['/', '.']).take(most);
        let named = parts.find(|part| part.contains("kafka") || ["faust", "quixstreams"].contains(part));
        let is_member = |part: &str| language == Language::Python && module.ends_with(&format!(".{part}"));
        !module.starts_with('.') && named.is_some_and(|part| !own.contains(part) && !is_member(part))
    };
    let sources =
        code.relevant().filter(|source| source.language.family() == language && WRITES.is_match(&**source.text()));
    sources.filter_map(|source| source.file()).filter(|file| libraries_in(file).is_empty()).find_map(|file| {
        let imports = file.imports().filter(|(_, module)| is_foreign(module));
        let used =
            imports.map(|(name, module)| (file.words(name, 0..usize::MAX).next().unwrap_or(file.token(0)), module));
        used.min_by_key(|(token, module)| (token.at, *module))
    })
}

/// Reports the first producer in each file of a language that is not read, unless [`libraries`] has named its client.
pub(super) fn other_languages(repository: &Repository, libraries: &[Dependency], found: &mut Found) {
    let mut languages = Vec::from(OTHER_LANGUAGES);
    languages.retain(|(language, _)| libraries.iter().all(|library| library.language != *language));
    let mut buffer = Vec::new();
    for path in &repository.paths {
        let Some(own) = path.extension() else { continue };
        let language = languages.iter().find(|(_, endings)| endings.split(' ').any(|ending| own == ending));
        let Some((language, _)) = language.filter(|_| !repository.is_left_out(path)) else { continue };
        let Ok(Some(text)) = code::read(path, &mut buffer, Some(&PRODUCER)) else { continue };
        // Other messaging systems have producers of the same names.
        let names_kafka = OF_KAFKA.is_match(&*text);
        if let Some(nth) = text.lines().position(|line| names_kafka && PRODUCER.is_match(line)) {
            let place = Place::of_file(&path.to_string_lossy()).with_line(nth + 1);
            found.unread_producer(&place, format!("Producers in {language} are not read."));
        }
    }
}
