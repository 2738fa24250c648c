//! Reports the imports of libraries that seem to write to Kafka, and whose producers are not read.
//!
//! Each library counts by itself: a client of another library says nothing about this one's producer.

use std::cell::LazyCell;
use std::collections::HashSet;
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::keys::library_named;
use crate::code::{Among, Code, File, Language, Token};
use crate::common::unknown_tool::keys::{listed, words_of};
use crate::dependencies::{Dependencies, Dependency, Library};
use crate::found::Found;
use crate::place::printable;
use crate::repository::words;

/// A file without any of these words writes no records.
static WRITES: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"produce | publish | faust | quixstreams | sink | \.(send|emit|write)
          | (?-i:Kafka\w*(Broker|Bus|Router|Sender|Writer))",
    )
});
/// The last word in the name of something that writes records.
const WRITERS: &str = "producer publisher sender writer sink emitter template broker router bus client appender io";
/// The libraries that serve a client, and build no producer.
static HELPERS: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r"seriali[sz] | serde | schema.?registry | instrument | otel | telemetry | opentracing | dd.?trace | brave\.
          | metric | micrometer | prometheus | snappy | lz4 | zstd | testcontainers | mock | \biam\b | sasl | oauth
          | aws.?(sdk|cdk) | awssdk | pulumi | cdktf | strimzi",
    )
});
/// The frameworks whose producers other readers find.
const FRAMEWORKS: [&str; 4] = ["org.springframework.", "io.smallrye.", "io.quarkus.", "io.micronaut."];
/// The words of a package's name that do not tell it from others.
const COMMON_WORDS: &str = "kafka org com io github apache go";

/// Reports the first import of each such library, unless it is among the `libraries` that are reported as unread.
pub(super) fn report(code: &Code<'_>, libraries: &[Dependency], dependencies: &Dependencies<'_>, found: &mut Found) {
    let unread = libraries.iter().filter(|one| one.library == Library::Other);
    let reported: HashSet<String> = unread.flat_map(|one| words_of(&one.name)).collect();
    let is_reported = |word: &String| reported.contains(word) && !listed(COMMON_WORDS, word);
    let names: LazyCell<HashSet<_>, _> = LazyCell::new(|| {
        let paths = code.all().iter().flat_map(|source| source.path.ancestors());
        paths.filter_map(|path| path.file_stem()?.to_str()).collect()
    });
    let mut seen = HashSet::new();
    for file in code.relevant().filter(|source| WRITES.is_match(&**source.text())).filter_map(|source| source.file()) {
        if let Some(format) = spark_sink(file) {
            found.unread_producer(&format.place(), "The producers of PySpark are not read.");
        }
        let mut imports = Vec::from_iter(file.imports().filter_map(|(name, module)| suspect(file, name, module)));
        imports.sort_by_key(|(token, module)| (token.at, *module));
        for (token, module) in imports {
            let package = package_of(file.language, module);
            if seen.insert(package)
                && !words_of(package).iter().any(is_reported)
                && !is_own(file.language, module, code, &names, dependencies)
            {
                let why = format!("Producers that code builds with {} are not read.", printable(module));
                found.unread(&token.place(), why);
            }
        }
    }
}

/// The call that makes PySpark write to Kafka. No import names its connector.
fn spark_sink(file: &File) -> Option<Token<'_>> {
    file.words("format", 0..usize::MAX).filter(|_| file.language == Language::Python).find(|call| {
        call.next().next().text() == "kafka" && call.earlier().any(|word| word.is_any(&["write", "writeStream"]))
    })
}

/// The first use of an import, if it is of an unknown library and its names speak of Kafka.
fn suspect<'a>(file: &'a File, name: &str, module: &'a str) -> Option<(Token<'a>, &'a str)> {
    let language = file.language.family();
    let mut parents = module.match_indices('/').map(|(at, _)| &module[..at]).chain([module]);
    if module.starts_with('.')
        || parents.any(|parent| library_named(language, parent).is_some())
        || FRAMEWORKS.iter().any(|start| module.starts_with(start))
        || HELPERS.is_match(module)
    {
        return None;
    }
    let is_writer = |name: &str| words_of(name).last().is_some_and(|last| listed(WRITERS, last));
    let is_kafkas_writer = |name: &str| name.contains("Kafka") && is_writer(name);
    let member = module.rsplit('.').next().unwrap_or(module);
    let package = package_of(language, module);
    let is_named = package.contains("kafka") || ["faust", "quixstreams"].iter().any(|own| package.starts_with(own));
    let is_suspect = match language {
        // Such packages also hold the generated classes of records.
        Language::Java => is_named && is_writer(member),
        Language::Python => is_named || member == "kafka",
        _ => is_named,
    };
    let mut uses = file.words(name, 0..usize::MAX).filter(|word| word.qualifier().is_none());
    if is_suspect || is_kafkas_writer(member) {
        return Some((uses.next().unwrap_or(file.token(0)), module));
    }
    // `bus.NewKafkaWriter(…)`, or Python's `import a.kafka`.
    let is_of_kafka = |word: &Token<'_>| {
        let member = word.next().next();
        let is_submodule = language == Language::Python && name == module && member.is("kafka");
        word.next().is(".") && (is_submodule || is_kafkas_writer(member.text()) && member.next().is_any(&["(", "{"]))
    };
    uses.find(is_of_kafka).map(|word| (word, module))
}

/// The start of an imported name that belongs to its library.
fn package_of(language: Language, module: &str) -> &str {
    match language {
        Language::Go => module,
        Language::JavaScript => {
            let mut ends = module.match_indices(['/', '.']).map(|(at, _)| at);
            &module[..ends.nth(usize::from(module.starts_with('@'))).unwrap_or(module.len())]
        }
        _ => module.rsplit_once('.').map_or(module, |(package, _)| package),
    }
}

/// Whether the repository has the code of an import. `names` are those of its source files and their folders.
fn is_own(
    language: Language,
    module: &str,
    code: &Code<'_>,
    names: &HashSet<&str>,
    dependencies: &Dependencies<'_>,
) -> bool {
    let package = package_of(language, module);
    match language {
        Language::Python => package.split('.').all(|part| names.contains(part)),
        Language::Java | Language::Kotlin => {
            // A nested class and a static member follow the name of their class.
            let package = package.split(char::is_uppercase).next().unwrap_or(package).trim_end_matches('.');
            let declaration = format!("package {package}");
            code.with_word(&declaration, language, Among::Relevant).is_some_and(|mut files| files.next().is_some())
        }
        Language::Go | Language::JavaScript => dependencies.is_own(module).unwrap_or_else(|| {
            // Without a manifest that names it, JavaScript's name may be an alias for a folder.
            let folder = package.rsplit('/').next().unwrap_or(package);
            names.contains(folder) || language == Language::JavaScript && !package.contains("kafka")
        }),
    }
}
