//! Reads the clients and topics that source code builds.
//!
//! A producer is unread unless every source of its acks was read.
//!
//! `constructors` finds the calls that build a client, and `flow` follows each setting back to its sources. Where a
//! source is a file or an option, `mentions` lists every line that could give the value, and `stages` checks that no
//! stage lacks it. `decision` accepts a value only if all of these agree. `frameworks` leaves to the readers of files
//! the producers that a framework builds, unless `replacements` finds that something else builds or changes them.
//! `unseen` and `wrappers` report the signs of producers that were not found.

mod channels;
mod clients;
mod constructors;
mod decision;
mod flow;
mod frameworks;
mod keys;
mod mentions;
mod replacements;
mod stages;
#[cfg(test)]
mod tests;
mod topics;
mod unseen;
mod wrappers;

use std::collections::HashSet;
use std::path::Path;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use self::decision::Options;
use self::frameworks::Configured;
use crate::code::{Code, Language, Token};
use crate::dependencies::{Dependencies, Library};
use crate::found::Found;
use crate::repository::{Repository, words};
use crate::source::Format;

/// A file without any of these words neither builds a client nor holds its settings.
static RELEVANT: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(?-i) afka | AFKA | sarama | franz-go | faust | quixstreams | \.producer\( | [^a-zA-Z]acks | A(ck|CK)s | ACKS
          | eplication.?[fF]actor | ICATION_FACTOR | dempotence | DEMPOTENCE | ClientCustomizer | roducerFactory",
    )
});
/// A file with one of these may use a library.
static IMPORTS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"(?-i) /sarama | kafka-go | franz-go | watermill-kafka | kafkapubsub
          | (from|import|,)\s(aio|confluent_)?kafka\b | kafkajs | rdkafka
          | kafka-javascript | nestjs/microservices | \.(producer|consumer|createTopics?)\( | roducer\W{1,2}send | \backs\b
          | kafka\.(client|streams|core|config|annotation|sender|receiver|javaapi)",
    )
});

/// Runs after the readers of settings files, because a framework builds some clients from those.
pub(super) fn read(repository: &Repository, found: &mut Found) {
    let (code, dependencies) = (Code::of(repository, &RELEVANT), Dependencies::of(repository));
    let mut libraries = dependencies.all();
    let like_kafkajs = libraries
        .iter()
        .map(|one| one.library)
        .find(|library| matches!(library, Library::Kafkajs | Library::ConfluentJs));
    let importers = code.relevant().filter(|source| IMPORTS.is_match(&**source.text()));
    let files: Vec<_> = importers.filter_map(|source| source.file()).collect();
    let mut uses: Vec<_> = files.iter().flat_map(|file| constructors::in_file(file, like_kafkajs)).collect();
    let writers = uses.iter().filter(|one| one.role.writes()).map(|one| one.token.file.path());
    let services = writers.chain(dependencies.roots()).flat_map(Path::ancestors).map(Path::to_owned);
    let mut options = Options::of(repository, services.collect());
    files.iter().for_each(|file| topics::read(&code, file, &mut options, found));
    // Go lists the dependencies of tests among the others, and code can use only what it imports.
    if code.has(Language::Go) {
        let imported: HashSet<_> = files.iter().flat_map(|file| keys::libraries_in(file)).collect();
        libraries
            .retain(|one| one.language != "Go" || one.library == Library::Other || imported.contains(&one.library));
    }
    let configured = Configured::of(repository, &dependencies, found);
    let replaced = replacements::report(repository, &code, &uses, &configured, &dependencies, found);
    unseen::libraries(&libraries, &uses, &configured, &dependencies, found);
    unseen::signs(&uses, &configured, &replaced, &dependencies, found);
    unseen::stray_acks(&code, &uses, found);
    wrappers::report(&code, &libraries, &dependencies, found);
    if libraries.iter().any(|one| one.name.ends_with("messaging-kafka")) {
        channels::of_quarkus(&code, found);
    }
    if libraries.iter().any(|one| one.name.contains("spring-cloud")) {
        channels::of_spring(&code, &dependencies, found);
    }
    unseen::other_languages(repository, &libraries, found);
    configured.divide(&code, &mut uses, &replaced, &dependencies, found);
    let mut reader = clients::Reader {
        repository,
        code: &code,
        configured: &configured,
        dependencies: &dependencies,
        options: &mut options,
    };
    let (mut done, of_files) = (HashSet::new(), found.applications.len());
    for library in uses.iter().map(|one| one.library).filter(|library| done.insert(*library)) {
        reader.read(&uses.iter().filter(|one| one.library == library).collect::<Vec<_>>(), found);
    }
    found.has_producers_in_code = uses.iter().any(|one| one.role.writes() || one.role == constructors::Role::Sign);
    frameworks::drop_repeated(of_files, found);
    report_failures(&code, found);
    found.unread.extend(dependencies.unread());
    // The report quotes these lines, and reads the comments above them.
    let places = found.understood_lines().into_iter().chain(found.configs().map(|config| config.place.clone()));
    for file in places.map(|place| place.file).collect::<HashSet<_>>() {
        _ = repository.load(Path::new(&*file), Format::Text);
    }
}

/// Reports the files that may build a client or set its acks, and could not be read.
fn report_failures(code: &Code<'_>, found: &mut Found) {
    for (place, cause) in &code.failures {
        found.unread(place, format!("The file cannot be read: {cause}."));
    }
    for source in code.relevant().filter(|source| source.has_failed()) {
        if IMPORTS.is_match(&**source.text()) && mentions::KAFKA.is_match(&**source.text()) {
            found.unread(&source.place(), "The file cannot be read: it is over 1 MiB, or its brackets do not match.");
        }
    }
}

/// What a sentence calls the file of a token.
fn title(token: Token<'_>) -> &str {
    token.file.place.file.rsplit('/').next().unwrap_or_default()
}
