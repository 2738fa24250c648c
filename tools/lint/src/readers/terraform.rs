//! Reads Terraform: clusters of Amazon MSK, and topics.
//!
//! A module is a folder of `.tf` files. Each module that no other one calls is evaluated once for each of its
//! `environments`. `resources` finds the blocks that matter, `msk` and `topics` read their arguments, and the
//! `evaluator` computes those. A `value` keeps the line of its literal, so a finding stands where a person would edit.

mod environments;
mod evaluator;
mod expressions;
mod functions;
mod module;
mod msk;
mod resources;
mod settings;
mod syntax;
#[cfg(test)]
mod tests;
mod topics;
mod value;

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

use regex_automata::meta::Regex;

use self::environments::Environments;
use self::evaluator::{Evaluator, Modules};
use self::module::{Module, is_in_module};
use self::resources::{Selection, append, is_relevant, seems_to_create_cluster};
use crate::found::Found;
use crate::place::Place;
use crate::repository::{Repository, normalised, words};
use crate::source::Format;

/// Under how many paths one module is loaded.
const MAX_ALIASES: usize = 100;

/// Matches a file that may create a cluster or a topic.
static RESOURCES: LazyLock<Regex> = LazyLock::new(|| {
    words(
        r#"(resource\s+"?|")(aws_msk_(cluster|configuration|serverless_cluster|topic)|[a-z_]*kafka_topic)
           ("\s*[:"a-z]|\s)|source\s*=\s*"[^"\n]*(msk|kafka)|kafka_version|kafka\.strimzi\.io|chart\s*=\s*"[^"\n]*kafka""#,
    )
});
/// Matches a `terragrunt.hcl` whose module seems to create a cluster or a topic.
static TERRAGRUNT: LazyLock<Regex> = LazyLock::new(|| {
    words(r#"source\s*=\s*"[^"\n]*(msk|kafka)([-_](cluster|topics?))?(\.git)?["/?]|kafka_version|broker_nodes"#)
});
static LOCAL_CALL: LazyLock<Regex> = LazyLock::new(|| words(r#"source\s*=\s*"\."#));
/// A map or a file that was evaluated can also hold a client's settings, which are not read here.
static CLIENT_WORDS: LazyLock<Regex> = LazyLock::new(|| words("acks|idempoten|auto.?commit|offset.?reset|in.?flight"));

struct Reader<'a> {
    repository: &'a Repository,
    modules: &'a Modules,
    selection: Selection<'a>,
    evaluations: usize,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let (mut files, mut pending) = (HashSet::new(), Vec::new());
    let named: HashSet<&Place> = repository.named.iter().collect();
    for document in repository.documents().filter(|document| document.owner.is_none()) {
        // `Repository::load` names a file by its normalised path.
        let folder = normalised(&document.folder);
        let (path, text) = (folder.join(&document.name), &*document.text);
        files.insert(path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/").into());
        if document.name.ends_with(".tf.json") && RESOURCES.is_match(text) {
            found.unread(&document.place, "Terraform's JSON syntax is not read.");
        } else if document.name == "terragrunt.hcl" && TERRAGRUNT.is_match(text) {
            found.unread(&document.place, "Terragrunt's inputs are not applied to the module.");
        } else if document.format != Format::Hcl {
            continue;
        } else if document.name.contains(".tfvars") {
            let owners = folder.ancestors().take(environments::MAX_FOLDERS + 1);
            pending.extend(owners.filter(|_| named.contains(&document.place)).map(Path::to_owned));
        } else if is_in_module(&path) {
            let is_wanted = named.contains(&document.place) || RESOURCES.is_match(text) || LOCAL_CALL.is_match(text);
            pending.extend(is_wanted.then_some(folder));
        } else if RESOURCES.is_match(text) {
            pending.push(path);
        }
    }
    let (modules, callers) = load(repository, pending);
    let relevant = relevant(&modules, &callers);
    for (path, module) in &modules {
        for (unread, source) in &module.broken {
            let has_resources = source.as_ref().map(|source| RESOURCES.is_match(&*source.document.text));
            let is_selected = files.contains(&unread.place.file) || callers.contains_key(path);
            if has_resources == Some(true) && is_selected || has_resources.is_none() && relevant.contains(path) {
                found.unread.push(unread.clone());
            }
        }
    }
    let selection = Selection { files: &files, modules: &relevant };
    let mut reader = Reader { repository, modules: &modules, selection, evaluations: 0 };
    for root in roots(&modules, &callers).into_iter().filter(|root| relevant.contains(*root)) {
        reader.root(&modules[root], found);
    }
}

/// The modules that call a module.
type Callers = HashMap<PathBuf, Vec<PathBuf>>;

/// Loads these modules, and the local modules that they call.
fn load(repository: &Repository, mut pending: Vec<PathBuf>) -> (Modules, Callers) {
    let (mut modules, mut callers) = (Modules::new(), Callers::new());
    // Through a symbolic link, a module that calls itself has ever longer paths.
    let mut aliases: HashMap<PathBuf, usize> = HashMap::new();
    while let Some(path) = pending.pop() {
        if modules.contains_key(&path) {
            continue;
        }
        let count = aliases.entry(path.canonicalize().unwrap_or_else(|_| path.clone())).or_default();
        *count += 1;
        let module = if *count > MAX_ALIASES { Module::default() } else { Module::load(repository, &path) };
        for callee in module.blocks().filter_map(|block| module.callee(block)) {
            callers.entry(callee.clone()).or_default().push(path.clone());
            pending.push(callee);
        }
        modules.insert(path, module);
    }
    (modules, callers)
}

/// The modules that create clusters or topics, themselves or through other modules.
fn relevant(modules: &Modules, callers: &Callers) -> HashSet<PathBuf> {
    let creates = |module: &Module| module.blocks().any(|block| is_relevant(block) || seems_to_create_cluster(block));
    let mut pending: Vec<&PathBuf> =
        modules.iter().filter(|(_, module)| creates(module)).map(|(path, _)| path).collect();
    let mut all = HashSet::new();
    while let Some(path) = pending.pop() {
        if all.insert(path.clone()) {
            pending.extend(callers.get(path).into_iter().flatten());
        }
    }
    all
}

/// The modules that no other module calls, and one of each group that only call each other.
fn roots<'a>(modules: &'a Modules, callers: &Callers) -> Vec<&'a PathBuf> {
    let (called, uncalled): (Vec<_>, Vec<_>) = modules.keys().partition(|path| callers.contains_key(*path));
    let mut reached = HashSet::new();
    let is_root = |root: &&PathBuf| {
        let (is_new, mut pending) = (!reached.contains(*root), vec![(*root).clone()]);
        while let Some(path) = pending.pop() {
            if let Some(module) = modules.get(&path).filter(|_| reached.insert(path)) {
                pending.extend(module.blocks().filter_map(|block| module.callee(block)));
            }
        }
        is_new
    };
    uncalled.into_iter().chain(called).filter(is_root).collect()
}

impl Reader<'_> {
    fn root(&mut self, root: &Module, found: &mut Found) {
        let environments = Environments::of(self.repository, root, found);
        let (mut seen, mut is_empty, mut disabled) = (HashSet::new(), true, None);
        for (name, files) in environments.iter() {
            let Some((part, has_disabled)) = self.evaluate(root, &files, false, found) else { return };
            is_empty &= part.configs().next().is_none();
            if has_disabled && disabled.is_none() {
                disabled = Some(files);
            }
            // Many files of variables change nothing that matters here.
            if seen.insert(fingerprint(&part)) {
                append(found, renamed(part, &name.map(|name| format!(" with {name}")).unwrap_or_default()));
            }
        }
        // This accounts for the lines of what is switched off. If everything is, the switch is set somewhere else.
        let part = disabled.and_then(|files| self.evaluate(root, &files, true, found));
        if let Some((part, _)) = part.filter(|_| is_empty) {
            append(found, renamed(part, " (once enabled)"));
        }
    }

    /// What a module creates with these files of variables, and whether they switch something off. `None` if the steps
    /// ran out.
    fn evaluate(
        &mut self,
        root: &Module,
        files: &[&Module],
        enables_all: bool,
        found: &mut Found,
    ) -> Option<(Found, bool)> {
        self.evaluations += 1;
        let mut evaluator = Evaluator::new(self.repository, self.modules, root, files, self.evaluations);
        evaluator.enables_all = enables_all;
        let mut part = evaluator.read(&self.selection);
        for (place, why) in &evaluator.unread {
            part.unread(place, *why);
        }
        let places = part.configs().flat_map(|config| config.entries.iter().filter_map(|entry| entry.place()));
        let with_settings: HashSet<&Arc<str>> = places.map(|place| &place.file).collect();
        for ((file, range), source) in
            evaluator.used.iter().filter(|((file, _), _)| self.selection.files.contains(file))
        {
            if source.document.format == Format::Hcl || with_settings.contains(file) {
                found.claim(&source.document);
            }
            let lines = source.lines(range.clone()).filter(|(_, line)| !CLIENT_WORDS.is_match(*line));
            lines.for_each(|(place, _)| found.explain(&place));
        }
        if evaluator.is_exhausted() {
            let first = root.definitions.iter().find(|definition| {
                let block = definition.structure.as_block();
                block.is_some_and(|block| is_relevant(block) || block.has_ident("module"))
            })?;
            found.unread(&first.source.place(&first.structure), "The module needs too many steps to evaluate.");
            append(found, part);
            return None;
        }
        Some((part, evaluator.has_met_disabled))
    }
}

/// Equal for two environments that get the same findings.
fn fingerprint(part: &Found) -> String {
    let configs: Vec<_> = part.configs().map(|config| (&config.place, &config.entries)).collect();
    let clusters: Vec<_> = part.clusters.iter().map(|one| (one.brokers, &one.version, &one.zookeeper)).collect();
    format!("{configs:?}{clusters:?}{:?}", part.unread)
}

fn renamed(mut part: Found, ending: &str) -> Found {
    part.clusters.iter_mut().for_each(|cluster| cluster.name += ending);
    part.topics.iter_mut().for_each(|topic| topic.name += ending);
    part
}
