//! Reads the stage of a Dockerfile that is built: its base image, its variables, the files that it copies, and its command.

use std::path::Path;
use std::rc::Rc;

use super::mounts::{Content, Mount, broker_files};
use super::variables::{Variables, interpolate};
use super::{Container, Reader, Setup, Source, command};
use crate::common::brokers::node::KafkaNode;
use crate::found::{Config, Spelling};
use crate::place::printable;
use crate::repository::normalised;
use crate::settings::Entry;
use crate::source::{Document, Format};

/// Only this many stages can continue an earlier one.
const MAX_STAGES: usize = 32;

#[derive(Clone, Default)]
struct Stage {
    name: Option<String>,
    image: Option<Entry>,
    variables: Variables,
    mounts: Vec<Mount>,
    /// The words of `RUN`, `ENTRYPOINT` and `CMD`.
    run: Vec<Entry>,
    entrypoint: Vec<Entry>,
    command: Vec<Entry>,
}

/// Reads the Dockerfiles that no Compose file builds.
pub(super) fn read(reader: &mut Reader<'_>) {
    for document in reader.repository.documents().filter(|document| document.format == Format::Text) {
        let name = document.name.to_ascii_lowercase();
        if (name.contains("dockerfile") || name.contains("containerfile")) && !reader.found.is_claimed(document) {
            let mut container = Container::new(&Source::of(document), &document.name, &document.place);
            let (entrypoint, command) = apply(document, &document.folder, &Variables::default(), None, &mut container);
            container.words = [entrypoint, command].concat();
            container.owner = "the image".to_owned();
            if reader.has_room_for(&container) && container.image.is_some() {
                reader.found.claim(document);
                if !reader.deploy(std::slice::from_ref(&container)) {
                    doubt_files(reader, &container);
                }
            }
        }
    }
}

/// An image's own start script usually completes the broker's file from variables. Unless that file asks for several
/// replicas, nothing shows that it is for more than one broker.
fn doubt_files(reader: &mut Reader<'_>, container: &Container) {
    let script = container.words.iter().find(|word| word.value.ends_with(".sh"));
    let Some(script) = script.and_then(Entry::place) else { return };
    for file in broker_files(reader.repository, container.mounts.iter()) {
        let node = KafkaNode::new("", Config::new(&file.place, file.entries(), Spelling::prefixed("")));
        if !reader.found.is_claimed(&file) && !node.expects_other_brokers() && node.voters().is_empty() {
            reader.found.claim(&file);
            node.config.entries.iter().filter_map(Entry::place).for_each(|line| reader.found.explain(line));
            let why =
                format!("This script may change {}, and the number of brokers is not known.", printable(&file.name));
            reader.found.unread(script, why);
        }
    }
}

/// Gives a container what the stage `target` has, or else the last stage. Returns the words of `ENTRYPOINT` and `CMD`.
pub(super) fn apply(
    document: &Document,
    context: &Path,
    arguments: &Variables,
    target: Option<String>,
    container: &mut Container,
) -> (Vec<Entry>, Vec<Entry>) {
    let (mut known, mut directory) = (Variables::default(), "/".to_owned());
    let (mut stage, mut earlier) = (Stage::default(), Vec::<Stage>::new());
    for words in instructions(document) {
        let [keyword, rest @ ..] = &words[..] else { continue };
        let rest: Vec<&Entry> = rest.iter().skip_while(|word| word.value.starts_with("--")).collect();
        let resolve = |entry: &Entry| interpolate(entry, &|name| known.get(name));
        let as_command = || {
            rest.iter()
                .flat_map(|word| command::of_word(&word.with_value(word.value.trim_matches(['[', ']', ',']))))
                .collect()
        };
        match &*keyword.value.to_ascii_uppercase() {
            "FROM" => {
                let Some(image) = rest.first().map(|image| resolve(image)) else { continue };
                if target.is_some() && stage.name == target {
                    break;
                }
                let has_room = earlier.len() < MAX_STAGES;
                earlier.extend(has_room.then_some(stage));
                let base = earlier.iter().find(|stage| has_room && stage.name.as_deref() == Some(&image.value));
                stage = base.cloned().unwrap_or(Stage { image: Some(image), ..Stage::default() });
                stage.name = rest.get(2).map(|name| name.value.to_string());
            }
            keyword @ ("ARG" | "ENV") => {
                for variable in assignments(&rest) {
                    let given = arguments.get(&variable.key).filter(|_| keyword == "ARG").cloned();
                    let resolved = given.unwrap_or_else(|| interpolate(&variable, &|name| known.get(name)));
                    if keyword == "ENV" {
                        stage.variables.set(&variable, resolved.clone());
                    }
                    known.set(&variable, resolved);
                }
            }
            "WORKDIR" => directory = rest.first().map_or(directory, |path| resolve(path).value.to_string()),
            "COPY" | "ADD" if !words.iter().any(|word| word.value.starts_with("--from")) => {
                let [sources @ .., target] = &rest[..] else { continue };
                let target = Path::new(&directory).join(&*resolve(target).value);
                for source in sources.iter().filter_map(|source| Some((resolve(source).value, source.place()?))) {
                    let path = normalised(&context.join(&*source.0));
                    let is_into_folder =
                        target.as_os_str().to_string_lossy().ends_with('/') || target.extension().is_none();
                    let name = path.file_name().filter(|_| is_into_folder && !path.is_dir()).unwrap_or_default();
                    let target = normalised(&target.join(name)).to_string_lossy().into_owned();
                    stage.mounts.push(Mount { target, content: Content::Disk(path), place: source.1.clone() });
                }
            }
            "RUN" => stage.run.extend::<Vec<Entry>>(as_command()),
            "ENTRYPOINT" => stage.entrypoint = as_command(),
            "CMD" => stage.command = as_command(),
            _ => {}
        }
    }
    for other in &earlier {
        stage.variables.note_dropped(&other.variables.iter().cloned().collect::<Vec<_>>());
    }
    (container.image, container.variables, container.mounts) = (stage.image, stage.variables, stage.mounts);
    container.setup = Rc::new(Setup { words: stage.run, mounts: Vec::new() });
    (stage.entrypoint, stage.command)
}

/// The variables of `NAME=VALUE …`, or of the older form `NAME VALUE`.
fn assignments(words: &[&Entry]) -> Vec<Entry> {
    match words {
        [name, value @ ..] if !name.value.contains('=') && !value.is_empty() => {
            let value: Vec<&str> = value.iter().map(|word| &*word.value).collect();
            name.place().map(|place| Entry::at(place, &name.value, &value.join(" "))).into_iter().collect()
        }
        _ => words.iter().filter_map(|word| command::assignment(word, &word.value)).collect(),
    }
}

/// The words of each instruction. A quoted text is part of one word, and loses its quotes.
fn instructions(document: &Document) -> Vec<Vec<Entry>> {
    let (mut all, mut words) = (Vec::new(), Vec::<(usize, String)>::new());
    let (mut quote, mut is_open) = (None, false);
    let lines = document.text.lines().map(str::trim_end).enumerate();
    for (nth, line) in lines.filter(|(_, line)| !line.is_empty() && !line.trim_start().starts_with('#')) {
        for letter in line.trim_end_matches('\\').chars() {
            if quote.is_none()
                && (letter.is_whitespace()
                    || letter == ',' && words.get(1).is_some_and(|(_, word)| word.starts_with('[')))
            {
                is_open = false;
                continue;
            }
            if !std::mem::replace(&mut is_open, true) {
                words.push((nth + 1, String::new()));
            }
            match letter {
                '"' | '\'' if quote.is_none() => quote = Some(letter),
                _ if quote == Some(letter) => quote = None,
                _ => words.last_mut().into_iter().for_each(|(_, word)| word.push(letter)),
            }
        }
        if !line.ends_with('\\') {
            (quote, is_open) = (None, false);
            all.push(words.drain(..).map(|(line, word)| Entry::at(&document.place_of(line), "", &word)).collect());
        }
    }
    all
}
