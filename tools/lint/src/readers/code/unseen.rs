//! Reports the signs of producers that no reader has seen, so that a pass means that the producers were seen.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::constructors::{Role, Use};
use super::flow::Outcome;
use super::frameworks::Configured;
use super::keys::Key;
use super::mentions;
use crate::clients::{ACKS, Client};
use crate::code::{self, Code, Language};
use crate::dependencies::{Dependencies, Dependency, Library};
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

pub(super) const STRAY_ACKS: &str = "This line sets acks for a producer that was not found.";

/// The projects in which code uses each library.
fn roots<'a>(uses: impl Iterator<Item = &'a Use<'a>>, dependencies: &Dependencies<'_>) -> HashSet<(Library, PathBuf)> {
    uses.map(|one| (one.library, dependencies.root_of(one.token.file.path()))).collect()
}

/// Reports each library that a project depends on, unless its clients were found.
pub(super) fn libraries<'a>(
    all: &[Dependency],
    uses: &'a [Use<'a>],
    configured: &Configured,
    dependencies: &Dependencies<'_>,
    found: &mut Found,
) {
    let used = roots(uses.iter(), dependencies);
    let has_go_cloud = uses.iter().any(|one| one.token.is("OpenTopic"));
    let has_watermill = uses.iter().any(|one| one.token.is_any(&["NewPublisher", "NewSubscriber"]));
    for Dependency { library, name, language, place } in all {
        let (name, root) = (printable(name), dependencies.root_of(Path::new(&*place.file)));
        let is_used = || used.iter().any(|(own, user)| own == library && dependencies.are_linked(user, &root));
        // A config server's files may be anywhere.
        let is_near = |folder: &Path| *library == Library::KafkaClients || folder.starts_with(&root);
        match library {
            Library::Other if name.ends_with("kafkapubsub") && has_go_cloud => {}
            Library::Other if name.contains("watermill") && has_watermill => {}
            Library::Other => {
                found.unread(place, format!("Producers that {language} code builds with {name} are not read."))
            }
            _ if is_used() || configured.has(library.client(), is_near) => {}
            _ => found
                .unread(place, format!("The project depends on {name}, but no code that builds a client was found.")),
        }
    }
}

/// Reports code that writes records with a library of which no producer was found, in its project or a linked one. In
/// the `replaced` projects, Java's producer has been reported.
pub(super) fn signs<'a>(
    uses: &'a [Use<'a>],
    configured: &Configured,
    replaced: &HashSet<PathBuf>,
    dependencies: &Dependencies<'_>,
    found: &mut Found,
) {
    let mut seen = roots(uses.iter().filter(|one| one.role.writes() && one.role != Role::Send), dependencies);
    seen.extend(configured.producers.union(replaced).map(|root| (Library::KafkaClients, root.clone())));
    for sign in uses.iter().filter(|one| matches!(one.role, Role::Sign | Role::Send)) {
        let own = (sign.library, dependencies.root_of(sign.token.file.path()));
        let is_builder =
            |(library, root): &(Library, PathBuf)| *library == own.0 && dependencies.are_linked(root, &own.1);
        if !seen.contains(&own) && !seen.iter().any(is_builder) {
            let title = sign.library.title();
            let why = format!("This code uses a producer of {title}, but the code that builds it was not found.");
            found.unread_producer(&sign.token.place(), why);
            seen.insert(own);
        }
    }
}

/// Reports the lines that set a weak acks, in each language that has no known client.
pub(super) fn stray_acks<'a>(code: &'a Code<'a>, uses: &[Use<'_>], found: &mut Found) {
    for language in [Language::Go, Language::JavaScript, Language::Python, Language::Java] {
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
    }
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
