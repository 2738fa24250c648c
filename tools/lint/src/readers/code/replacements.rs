//! Reports what replaces or changes the producer that a framework builds from the application's files.
//!
//! Those files decide acks only if nothing else does. Spring Boot builds no producer beside another bean of that type,
//! and each framework lets code change the settings that it has read. So these make the producer unread:
//!
//! - a producer factory or template in XML, Groovy or Scala, or in a bean that another library builds;
//! - a customizer, `updateConfigs`, a template's overrides or an `@Identifier` map, with settings that cannot be
//!   followed;
//! - a class that implements or replaces the framework's factory;
//! - an `@ImportResource` or `@PropertySource` whose file the repository lacks;
//! - the exclusion of `KafkaAutoConfiguration`, without a factory in the code;
//! - a foreign starter for Spring Boot that is named after Kafka.

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use regex_automata::meta::Regex;

use super::constructors::{Role, Use};
use super::flow::Flow;
use super::frameworks::Configured;
use super::keys::{Key, library_of};
use crate::clients::{ACKS, Client};
use crate::code::{self, Among, Code, Expression, File, Form, Function, Kind, Language, Token};
use crate::common::unknown_tool::keys::has_word;
use crate::dependencies::{Dependencies, Library};
use crate::found::Found;
use crate::place::{Place, Unread, printable};
use crate::repository::{Repository, words};

static KAFKA: LazyLock<Regex> = LazyLock::new(|| words("kafka"));
static XML_BEAN: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r#"<(\w+:)?bean\s[^>]*\b(class|id|name)\s*=\s*["'][\w.]*(ProducerFactory|KafkaTemplate|KafkaProducer)["']
           | \bkey\s*=\s*["']acks["'] | ProducerConfig\W{1,2}ACKS_CONFIG"#,
    )
});
static FACTORY: LazyLock<Regex> = LazyLock::new(|| words(r"DefaultKafkaProducerFactory"));
/// The endings of the types and names of the beans that stand in for a framework's own.
static BEAN: LazyLock<Regex> = LazyLock::new(|| words(r"(ProducerFactory|Kafka(Template|Operations))$"));
static CUSTOMIZER: LazyLock<Regex> = LazyLock::new(|| words(r"Producer(Factory|Config)Customizer$"));
/// The types through which a class takes over or changes a framework's producer.
const HOOKS: [&str; 5] = [
    "ProducerFactory",
    "KafkaProducerFactory",
    "AbstractKafkaProducerConfiguration",
    "ProducerConfigCustomizer",
    "ClientCustomizer",
];
const AUTO_CONFIGURATION: &str = "KafkaAutoConfiguration";
/// The most tokens between an annotation and its function.
const MAX_HEADER: usize = 48;

/// Returns the projects for which it has reported something.
pub(super) fn report<'a>(
    repository: &Repository,
    code: &'a Code<'a>,
    uses: &[Use<'_>],
    configured: &Configured,
    dependencies: &Dependencies<'_>,
    found: &mut Found,
) -> HashSet<PathBuf> {
    let roots = |role| -> HashSet<PathBuf> {
        let own = uses.iter().filter(|one| one.library == Library::KafkaClients && one.role == role);
        own.map(|one| dependencies.root_of(one.token.file.path())).collect()
    };
    let (with_framework, with_own) = (&roots(Role::Injected) | &configured.producers, roots(Role::Producer));
    let root = |unread: &Unread| dependencies.root_of(Path::new(&*unread.place.file));
    let mut all = in_other_languages(repository);
    if !with_framework.is_empty() {
        let key = Key::new(Client::Java, ACKS);
        let sources = code.relevant().filter(|source| source.language.family() == Language::Java);
        let files = Vec::from_iter(sources.filter_map(|source| source.file()));
        let in_code = files.iter().flat_map(|file| in_code(code, &key, file));
        all.extend(in_code.filter(|one| with_framework.iter().any(|user| dependencies.are_linked(user, &root(one)))));
        // These leave a factory in the project's own code as it is.
        let of_boot = missing_resources(repository, code).into_iter().chain(exclusions(repository, &files));
        all.extend(of_boot.filter(|one| with_framework.contains(&root(one)) && !with_own.contains(&root(one))));
    }
    all.iter().for_each(|unread| found.unread_producer(&unread.place, &unread.why));
    all.iter().map(root).collect()
}

/// The first bean for a producer in each file of XML, Groovy or Scala.
fn in_other_languages(repository: &Repository) -> Vec<Unread> {
    let mut buffer = Vec::new();
    let first_bean = |path: &PathBuf| {
        let (language, pattern) = match path.extension()?.to_str()? {
            "xml" => ("XML", &XML_BEAN),
            "groovy" => ("Groovy", &FACTORY),
            "scala" => ("Scala", &FACTORY),
            _ => return None,
        };
        if repository.is_left_out(path) {
            return None;
        }
        let text = without_xml_comments(&code::read(path, &mut buffer, Some(&KAFKA)).ok()??);
        let start = pattern.find(&text)?.start();
        let place = Place::of_file(&path.to_string_lossy()).with_line(text[..start].matches('\n').count() + 1);
        Some(Unread { place, why: format!("The beans that Spring builds from {language} are not read.") })
    };
    repository.paths.iter().filter_map(first_bean).collect()
}

/// Keeps the line ends, so that lines keep their numbers.
fn without_xml_comments(text: &str) -> String {
    let mut parts = text.split("<!--");
    let mut kept = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (comment, rest) = part.split_once("-->").unwrap_or((part, ""));
        kept.extend(comment.matches('\n').chain([rest]));
    }
    kept
}

/// The beans, calls and classes of a file that give the framework's producer settings which cannot be followed.
fn in_code<'a>(code: &'a Code<'a>, key: &'a Key, file: &'a File) -> Vec<Unread> {
    let named = |names: &'static [&'static str]| names.iter().flat_map(|name| file.words(name, 0..usize::MAX));
    let is_unfollowed = |value: Expression<'a>| {
        let mut flow = Flow::new(code, key);
        flow.object(value).unfollowed().is_some() || flow.has_given_up()
    };
    let is_call = |value: &Expression<'_>| matches!(value.form(), Form::Call { .. });
    let beans = named(&["Bean", "Produces"]).filter_map(annotated).filter(|(header, function)| {
        let has = |pattern: &Regex| header.iter().any(|word| word.is_word() && pattern.is_match(word.text()));
        let declares = |word: &str| header.iter().any(|own| own.is(word));
        let is_boots = |word: &Token<'_>| word.imported().is_some_and(|name| name.starts_with("org.springframework."));
        // SmallRye takes a channel's settings from a map with an identifier.
        let holds_settings = declares("Identifier") && declares("Map")
            || header.iter().any(|word| word.is("KafkaProperties") && is_boots(word));
        if has(&CUSTOMIZER) {
            merges_maps(function.body) || function.results().into_iter().filter(is_call).any(is_unfollowed)
        } else {
            (has(&BEAN) || holds_settings) && function.results().into_iter().any(is_unfollowed)
        }
    });
    let overrides = named(&["updateConfigs", "copyWithConfigurationOverride"])
        .filter(|name| name.next().is("(") && name.next().items().into_iter().any(is_unfollowed));
    let templates =
        named(&["KafkaTemplate", "ReplyingKafkaTemplate"]).filter(|name| name.next().is("(")).filter(|name| {
            // A variable in the first place is a bean, which is checked where it is built.
            match &name.next().items()[..] {
                [factory, ..] if is_call(factory) && is_unfollowed(*factory) => true,
                [_, .., last] if name.is("KafkaTemplate") => {
                    !has_word(last.last().text(), "flush") && is_unfollowed(*last)
                }
                _ => false,
            }
        });
    let variables = named(&["KafkaTemplate", "ProducerFactory"]).filter(|name| {
        let variable = if name.language() == Language::Kotlin { name.previous().previous() } else { name.next() };
        let value = Some(variable).filter(|word| word.is_word() && word.declares()).and_then(Token::assigned);
        // `getBean` and `getProducerFactory` hand out what the framework has built.
        let is_built = |value: &Expression<'_>| {
            matches!(value.form(), Form::Call { name, .. } if !name.is_any(&["getBean", "getProducerFactory"]))
        };
        library_of(*name).is_some() && value.filter(is_built).is_some_and(is_unfollowed)
    });
    let registered = named(&["DefaultKafkaProducerFactory", "KafkaTemplate"]).filter(|name| {
        let call = name.parent().previous().text();
        name.next().next().is("class") && (call.starts_with("register") || call.ends_with("BeanDefinition"))
    });
    let classes = named(&HOOKS).filter(|name| {
        let is_of_framework = |full: String| KAFKA.is_match(&full) || full.starts_with("io.smallrye.reactive.");
        let is_of_kafka = library_of(*name).is_some() || name.imported().is_some_and(is_of_framework);
        let is_parent = name.earlier().any(|word| word.is("class") && word.qualifier().is_none());
        let is_replaced = name.parent().previous().is("Replaces");
        is_of_kafka && (is_parent || is_replaced) && !file.has_word("KafkaProducer")
    });
    let tokens =
        beans.map(|(_, function)| function.open).chain(overrides).chain(templates).chain(variables).chain(registered);
    let why = "This code replaces or changes a framework's producer, with settings that could not be followed.";
    tokens.chain(classes).map(|token| Unread { place: token.place(), why: why.to_owned() }).collect()
}

/// The function after an annotation, and the tokens up to its body, without those in brackets.
fn annotated(name: Token<'_>) -> Option<(Vec<Token<'_>>, Function<'_>)> {
    let following = || name.siblings().take(MAX_HEADER).take_while(|token| !token.is_any(&[";", "{", "="]));
    let declared = |open: Token<'_>| open.is("(") && open.next().function().is_some_and(|own| own.open == open);
    let open = following().find(|open| declared(*open)).filter(|_| name.previous().is("@"))?;
    Some((following().collect(), open.next().function()?))
}

fn merges_maps(body: Expression<'_>) -> bool {
    body.first.file.words("putAll", body.first.at..body.end).next().is_some()
}

/// The annotations that load beans or properties from a file which the repository lacks.
fn missing_resources<'a>(repository: &Repository, code: &'a Code<'a>) -> Vec<Unread> {
    let is_present = |location: &str| {
        let name = location.rsplit([':', '/']).next().unwrap_or(location);
        // `classpath*:` also searches the libraries.
        let is_in_project = !location.starts_with("classpath*:") && !location.starts_with("file:/");
        let exists = || repository.paths.iter().any(|path| path.ends_with(name) && !repository.is_left_out(path));
        is_in_project && (name.contains('*') || exists())
    };
    let mut all = Vec::new();
    for annotation in ["ImportResource", "PropertySource"] {
        let sources = code.with_word(annotation, Language::Java, Among::All).into_iter().flatten();
        let names = sources.filter_map(|source| source.file()).flat_map(|file| file.words(annotation, 0..usize::MAX));
        for name in names.filter(|name| name.previous().is("@") && name.next().is("(")) {
            let arguments = (name.at..name.next().partner().at).map(|at| name.file.token(at));
            let mut strings = arguments.filter(|token| matches!(token.kind(), Kind::String | Kind::Interpolated));
            if let Some(missing) =
                strings.find(|text| text.text().contains([':', '.', '$']) && !is_present(text.text()))
            {
                let file = printable(missing.text());
                let why =
                    format!("{file} is not in the repository. It may replace or configure Spring Boot's producer.");
                all.push(Unread { place: name.place(), why });
            }
        }
    }
    all
}

/// The lines that turn Spring Boot's own producer off for every profile.
fn exclusions(repository: &Repository, files: &[&File]) -> Vec<Unread> {
    let is_in_exclusion = |name: &Token<'_>| {
        let mut around = [*name].into_iter().chain(name.parents().take(1)).flat_map(Token::earlier);
        around.any(|word| word.is("exclude"))
    };
    let names = files.iter().flat_map(|file| file.words(AUTO_CONFIGURATION, 0..usize::MAX));
    let in_code = names.filter(is_in_exclusion).map(Token::place);
    let bases = repository.documents().filter(|document| document.name.starts_with("application."));
    let entries = bases.filter_map(|document| document.parts.first()).flat_map(|part| part.entries());
    let in_files = entries
        .filter(|entry| {
            entry.key.starts_with("spring.autoconfigure.exclude") && entry.value.contains(AUTO_CONFIGURATION)
        })
        .filter_map(|entry| entry.place().cloned());
    let why = "Spring Boot's own producer is turned off here, and the bean that replaces it was not found.";
    in_code.chain(in_files).map(|place| Unread { place, why: why.to_owned() }).collect()
}
