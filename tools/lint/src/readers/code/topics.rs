//! Finds the replication settings of the topics that code creates.

use super::decision::{Candidates, Options};
use super::flow::{Flow, Outcome, Outcomes};
use super::keys::{Key, is_of_library, library_of, value_at};
use crate::clients::Client;
use crate::code::{Code, Expression, File, Language, Token};
use crate::dependencies::Library;
use crate::found::{Config, Found, Spelling, Topic};
use crate::server::{MIN_ISR, REPLICATION_FACTOR, UNCLEAN};
use crate::settings::Entry;
use crate::values::Scalar;

/// A file without any of these words creates no topic.
const CREATORS: [&str; 12] = [
    "RetryableTopic",
    "CreateTopicsRequestTopic",
    "NewCreateTopicsRequestTopic",
    "NewTopic",
    "TopicBuilder",
    "TopicDetail",
    "TopicConfig",
    "TopicSpecification",
    "CreateTopic",
    "CreateTopics",
    "createTopic",
    "createTopics",
];

/// Each replication factor is a topic. Another setting belongs to the topic before it in the same function, if any.
pub(super) fn read<'a>(code: &'a Code<'a>, file: &'a File, options: &mut Options<'_>, found: &mut Found) {
    if !is_creator(file) {
        return;
    }
    let [factor, others @ ..] = &[REPLICATION_FACTOR, MIN_ISR, UNCLEAN].map(|name| Key::new(Client::Java, name));
    let mut last = None;
    for token in file.tokens() {
        let other = || others.iter().find(|key| key.is_at(token)).and_then(|key| Some((key, value_at(token)?)));
        let (key, name, outcomes) = match factor_at(factor, token).map(|value| (factor, value)).or_else(other) {
            Some((key, value)) => (key, value.last().text(), Flow::new(code, key).scalar(value)),
            None => match spread_at(code, factor, token) {
                Some(outcomes) => (factor, factor.name, outcomes),
                None => continue,
            },
        };
        let Some(entry) = decide(key, name, options.candidates(key, &outcomes, file.path()), token, found) else {
            continue;
        };
        match found.topics.last_mut().filter(|topic| {
            last == Some(token.function()) && topic.config.entries.iter().all(|own| own.key != key.name)
        }) {
            Some(topic) => topic.config.entries.push(entry),
            None => {
                let config =
                    Config { is_partial: true, ..Config::new(&token.place(), vec![entry], Spelling::prefixed("")) };
                found.topics.push(Topic {
                    name: format!("the topics that {} creates", super::title(token)),
                    cluster: None,
                    config,
                });
                last = Some(token.function());
            }
        }
    }
}

/// The setting at this token. `name` is what the code calls its value.
fn decide(key: &Key, name: &str, mut all: Candidates, token: Token<'_>, found: &mut Found) -> Option<Entry> {
    if all.unknown.is_none() && all.values.len() > 1 {
        return Some(Entry::of(
            &token.place(),
            key.name,
            Scalar::one_of(name, all.values.iter().map(Entry::word).collect()),
        ));
    }
    all.may_be_unset = false;
    let entry = all.decide(|| None, &token.place());
    entry.inspect_err(|why| found.unread(&token.place(), format!("The {} of this topic {why}.", key.name))).ok()?
}

/// The replication factor of a call that creates topics from settings which are written somewhere else.
fn spread_at<'a>(code: &'a Code<'a>, key: &'a Key, name: Token<'a>) -> Option<Outcomes<'a>> {
    let open =
        Some(name.next()).filter(|open| name.is_any(&["NewTopic", "createTopic", "createTopics"]) && open.is("("))?;
    let (mut flow, arguments) = (Flow::new(code, key), open.items());
    let inside = |word| name.file.words(word, open.at..open.partner().at).next().is_some();
    match name.language() {
        Language::Python if library_of(name).is_some() && !inside("replication_factor") => {
            let spread = &arguments[arguments.iter().position(|one| one.is_spread())?..];
            let all = flow.items(spread);
            let is_open = spread[0].first.is("*") || all.is_open() || flow.has_given_up();
            Some(if is_open { Outcome::Unknown(name).into() } else { all })
        }
        Language::JavaScript if name.path().to_lowercase().contains("admin") && !inside("replicationFactor") => {
            let has_spread = (open.at..open.partner().at).any(|at| name.file.token(at).is("..."));
            if inside("topic") && !has_spread {
                return None;
            }
            // Only the name links these lines to the call, so none is blamed.
            let is_read = |token: Token<'_>| is_creator(token.file) && is_beside_topic(token);
            let all = flow.option("replicationFactor", name);
            let Some(all) = all else { return Some(Outcome::Unknown(name).into()) };
            all.0.into_iter().find_map(|outcome| match outcome {
                Outcome::Value(text, token) if ["1", "2"].contains(&&*text) && !is_read(token) => {
                    Some(Outcome::Unknown(token).into())
                }
                _ => None,
            })
        }
        _ => None,
    }
}

fn is_creator(file: &File) -> bool {
    CREATORS.iter().any(|word| file.has_word(word))
}

fn is_beside_topic(token: Token<'_>) -> bool {
    let open = token.parent();
    token.file.words("topic", open.at..open.partner().at).next().is_some()
}

/// Whether Go code declares the variable with a type or a function of a library.
fn has_library_type(variable: Token<'_>) -> bool {
    let from = variable.owner().map_or(0, |function| function.open.at);
    let first = variable.file.words(variable.text(), from..variable.at).next();
    first.is_some_and(|word| {
        word.until_comma().any(|part| is_of_library(part) || part.previous().is("new") && is_of_library(part.next()))
    })
}

/// The replication factor that this token passes to a library.
fn factor_at<'a>(key: &Key, token: Token<'a>) -> Option<Expression<'a>> {
    let (file, open) = (token.file, token.parent());
    let argument = |nth: usize, least: usize| {
        let all = Some(token.next()).filter(|open| open.is("("))?.items();
        all.get(nth).copied().filter(|one| all.len() >= least && one.pair().is_none() && !one.is_spread())
    };
    match token.code() {
        // Spring passes the arguments after the bean's name and class to the constructor.
        "NewTopic" if open.previous().is("registerBean") => open.items().get(4).copied(),
        "NewTopic" if library_of(token).is_some_and(|library| library != Library::Other) => argument(2, 3),
        "replicas" if file.has_word("TopicBuilder") && token.qualifier().is_some() => argument(0, 1),
        // franz-go's `kadm` takes a context and the number of partitions first.
        "CreateTopic" | "CreateTopics" if file.has_word("kadm") && token.qualifier().is_some() => argument(2, 5),
        _ if !token.is_word() || token.text().ends_with("_CONFIG") || !key.is_at(token) => None,
        _ => value_at(token).filter(|_| match token.language() {
            Language::JavaScript => is_beside_topic(token),
            // In a list, Go names the type of the items only once.
            Language::Go if token.qualifier().is_none() => {
                token.parents().take(2).map(Token::previous).find(|name| name.is_word()).is_some_and(is_of_library)
            }
            Language::Go => token.qualifier().is_some_and(has_library_type),
            _ => library_of(open.previous()).is_some(),
        }),
    }
}
