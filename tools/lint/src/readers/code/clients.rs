//! Reports the producers, consumers and Streams applications that code builds.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::constructors::{DIALS, Role, Use};
use super::decision::{Candidates, Options};
use super::flow::{Flow, Outcome, Outcomes};
use super::frameworks::Configured;
use super::keys::Key;
use super::unseen::STRAY_ACKS;
use super::{mentions, title};
use crate::clients::{ACKS, Client, IDEMPOTENCE, OF_CONSUMERS, OF_PRODUCERS, RETRIES, TRANSACTIONAL_ID};
use crate::code::{Code, Kind, Language, Token};
use crate::common::client_defaults::Defaults;
use crate::common::streams::{self, GUARANTEE};
use crate::dependencies::Dependencies;
use crate::found::{Application, Config, Found, Spelling};
use crate::place::printable;
use crate::repository::Repository;
use crate::server::REPLICATION_FACTOR;
use crate::settings::{Entry, Notes};

/// What the code and the files allow for each setting of a client.
type Settings = Vec<(&'static str, Candidates)>;

pub(super) struct Reader<'a, 'o> {
    pub(super) repository: &'a Repository,
    pub(super) code: &'a Code<'a>,
    pub(super) configured: &'a Configured,
    pub(super) dependencies: &'a Dependencies<'a>,
    pub(super) options: &'o mut Options<'a>,
}

impl<'a> Reader<'a, '_> {
    /// Reads the uses of one library in one family of languages.
    pub(super) fn read(&mut self, uses: &[&Use<'a>], found: &mut Found) {
        uses.iter().filter(|one| one.role == Role::Consumer).for_each(|one| self.consumer(one, found));
        let writers: Vec<&Use<'a>> = uses.iter().copied().filter(|one| one.role.writes()).collect();
        let of_streams = writers.iter().any(|one| one.role == Role::Streams).then_some([GUARANTEE, REPLICATION_FACTOR]);
        let mut all: Vec<Settings> = vec![Vec::new(); writers.len()];
        let names = OF_PRODUCERS.into_iter().filter(|name| *name == ACKS || !writers.is_empty());
        for name in names.chain(of_streams.into_iter().flatten()) {
            for (settings, candidates) in all.iter_mut().zip(self.candidates(uses[0], &writers, name, found)) {
                settings.push((name, candidates));
            }
        }
        writers.iter().zip(all).for_each(|(one, settings)| self.producer(one, settings, found));
    }

    /// The values that one setting may have in each producer. `first` is any use of the library.
    fn candidates(
        &mut self,
        first: &Use<'a>,
        writers: &[&Use<'a>],
        name: &'static str,
        found: &mut Found,
    ) -> Vec<Candidates> {
        let key = Key::new(first.library.client(), name);
        let mentions = mentions::in_code(self.code, first.token.language().family(), first.library, &key);
        let mut reached = HashSet::new();
        let outcomes: Vec<_> = writers.iter().map(|one| follow(self.code, one, &key, &mut reached)).collect();
        // A line that sets the key, and that was not reached from any producer, may belong to each one of its project.
        let (mut anywhere, mut stray) = (Candidates::default(), HashMap::<PathBuf, Candidates>::new());
        let roots: HashSet<_> = writers.iter().map(|one| self.dependencies.root_of(one.token.file.path())).collect();
        for mention in mentions.iter().filter(|one| one.is_setting || !reached.contains(&one.token.id())) {
            let values = self.options.candidates(&key, &mention.outcomes, mention.token.file.path());
            anywhere.add(&values);
            if mention.is_setting && !reached.contains(&mention.token.id()) && name != REPLICATION_FACTOR {
                let root = self.dependencies.root_of(mention.token.file.path());
                if name == ACKS && !roots.contains(&root) && values.may_be_below_all() {
                    found.unread_producer(&mention.token.place(), STRAY_ACKS);
                    found.weak_acks.insert(mention.token.place(), values.weak_values());
                }
                stray.entry(root).or_default().add(&values);
            }
        }
        let of_writer = |(one, outcomes): (&&Use<'a>, &Outcomes<'_>)| {
            let file = one.token.file.path();
            let mut all = self.options.candidates(&Key::new(one.client(), name), outcomes, file);
            all.are_of_others = all.values.is_empty();
            all.unread = all.unread.or_else(|| outcomes.0.iter().find_map(|source| self.unread_source(one, source)));
            if outcomes.is_open() {
                let in_files = self.options.values(&key, if name == REPLICATION_FACTOR { name } else { "" });
                let own = in_files.of_service(&[file]);
                all.are_of_others &= own.as_ref().is_none_or(|own| own.values.is_empty());
                all.add(own.as_ref().unwrap_or(&in_files.all));
            }
            if one.role != Role::Send {
                stray.get(&self.dependencies.root_of(one.token.file.path())).inspect(|values| all.add(values));
            }
            if outcomes.is_open() {
                all.add(&anywhere);
            }
            all
        };
        writers.iter().zip(&outcomes).map(of_writer).collect()
    }

    /// The end of a sentence, if the producer takes settings from a source that was not read.
    fn unread_source(&self, one: &Use<'_>, source: &Outcome<'_>) -> Option<String> {
        let root = || self.dependencies.root_of(one.token.file.path());
        match source {
            Outcome::Elsewhere(token) if token.place() == one.token.place() => {
                Some("may come from settings that could not be followed".to_owned())
            }
            Outcome::Elsewhere(token) => {
                Some(format!("may come from settings that could not be followed at {}", token.place()))
            }
            Outcome::Framework => self.configured.unread_source(&root(), self.dependencies),
            Outcome::File(path) => {
                let name = path.text().trim_start_matches(['.', '/']);
                let mut files = self.repository.paths.iter().filter(|file| file.ends_with(name));
                let is_read = files.any(|file| !self.repository.is_left_out(file) && file.starts_with(root()));
                (!is_read).then(|| format!("may come from {}, which the project lacks", printable(path.text())))
            }
            _ => None,
        }
    }

    fn producer(&self, one: &Use<'a>, mut settings: Settings, found: &mut Found) {
        let (client, place, path) = (one.client(), one.token.place(), one.token.file.path());
        let (_, acks) = settings.remove(0);
        match one.role {
            // The call that built the producer stands for the sends with its default.
            Role::Send if !acks.may_be_below_all() => return,
            Role::Send => settings.clear(),
            Role::Streams => {}
            _ => settings.retain(|(name, _)| OF_PRODUCERS.contains(name)),
        }
        let weak_acks = acks.weak_values();
        let config = match self.entries(one, acks, settings, found) {
            Ok(entries) => Config { is_partial: one.role == Role::Send, ..Config::new(&place, entries, spelling(one)) },
            Err(why) => {
                found.weak_acks.insert(place.clone(), weak_acks);
                return found.unread_producer(&place, why);
            }
        };
        if one.role == Role::Streams {
            return self.streams(one, path, config, found);
        }
        let name = format!("the producer in {}", title(one.token));
        found.applications.push(Application { name, cluster: None, client, producer: Some(config), consumer: None });
    }

    /// The settings of a producer, or why it is unread.
    fn entries(
        &self,
        one: &Use<'a>,
        mut acks: Candidates,
        others: Settings,
        found: &mut Found,
    ) -> Result<Vec<Entry>, String> {
        let (client, place) = (one.client(), one.token.place());
        // An idempotent producer does not start with a weaker acks. Sarama's does not start with its default either.
        let is_idempotent = others.iter().any(|(name, values)| *name == IDEMPOTENCE && values.is_always("true"));
        if is_idempotent && !matches!(client, Client::Sarama | Client::Kafkajs) {
            acks.unread = None;
        }
        if let Some(why) = acks.unread_source() {
            return Err(format!("This producer's acks {why}."));
        }
        let defaults = match one.token.imported() {
            Some(path) if path.contains("/confluent-kafka-go/v2/") => Ok(Vec::new()),
            _ if one.token.is_any(DIALS) => Ok(vec![Entry::default_of("kafka-go's Conn", RETRIES, "0")]),
            _ => self.dependencies.producer_defaults(one.library, one.token.file.path()),
        };
        let mut entries = defaults.clone().unwrap_or_default();
        // Some clients raise their default acks for idempotence. KafkaJS loses records with it.
        let has_low_default =
            client == Client::Aiokafka || entries.iter().any(|entry| entry.key == ACKS && entry.word() != "all");
        let decisive: &[&str] = match client {
            Client::Kafkajs => &[IDEMPOTENCE],
            _ if acks.may_be_unset && has_low_default && !is_idempotent => &[IDEMPOTENCE, TRANSACTIONAL_ID, GUARANTEE],
            _ => &[],
        };
        for (name, candidates) in others {
            let is_set = !candidates.may_be_unset;
            match candidates.decide(|| default_of(client, &entries, name), &place) {
                Ok(entry) => entries.extend(entry),
                Err(_) if name == TRANSACTIONAL_ID && is_set => entries.push(Entry::at(&place, name, "an id")),
                Err(why) if decisive.contains(&name) => return Err(format!("This producer's {name} {why}.")),
                Err(why) if name == REPLICATION_FACTOR => {
                    found.unread(&place, format!("This application's {name} {why}."));
                    entries.push(Entry::undecided(name));
                }
                Err(_) if [TRANSACTIONAL_ID, GUARANTEE].contains(&name) => {}
                Err(_) => entries.push(Entry::undecided(name)),
            }
        }
        if acks.may_be_unset && !entries.iter().any(asks_for_idempotence) {
            defaults?;
        }
        let acks = acks.decide(|| default_of(client, &entries, ACKS), &place);
        entries.extend(acks.map_err(|why| format!("This producer's acks {why}."))?);
        Ok(entries)
    }

    fn streams(&self, one: &Use<'a>, path: &Path, mut config: Config, found: &mut Found) {
        match self.dependencies.streams_defaults(path) {
            _ if config.entries.iter().any(|entry| entry.key == REPLICATION_FACTOR) => {}
            Ok(defaults) => config.entries.extend(defaults),
            Err(why) => found.unread(&config.place, why),
        }
        // The entries already have the defaults of the version.
        let defaults = Defaults::newest(Client::Java);
        streams::add(&format!("the Streams application in {}", title(one.token)), &config, &defaults, found);
    }

    /// A consumer is judged only by the settings that its code surely has: much depends on the calls that follow.
    fn consumer(&mut self, one: &Use<'a>, found: &mut Found) {
        let mut entries = Vec::new();
        for name in OF_CONSUMERS {
            let key = Key::new(one.client(), name);
            let outcomes = follow(self.code, one, &key, &mut HashSet::new());
            if let [Outcome::Value(..)] = outcomes.0[..] {
                entries.extend(self.options.candidates(&key, &outcomes, one.token.file.path()).values);
            }
        }
        entries.retain(|entry| one.client().consumer(vec![entry.clone()], &mut Notes::default()).is_ok());
        let consumer = Some(Config { is_partial: true, ..Config::new(&one.token.place(), entries, spelling(one)) });
        let name = format!("the consumer in {}", title(one.token));
        found.applications.push(Application { name, cluster: None, client: one.client(), producer: None, consumer });
    }
}

/// Follows a setting from the place that builds a client. Adds the tokens at which it found the key to `reached`.
pub(super) fn follow<'a>(
    code: &'a Code<'a>,
    one: &Use<'a>,
    key: &'a Key,
    reached: &mut HashSet<(usize, usize)>,
) -> Outcomes<'a> {
    // KafkaJS takes acks with each send, and nothing else there.
    let is_per_send = key.client == Client::Kafkajs && key.name == ACKS;
    if key.own_name().is_none() || one.role != Role::Injected && (one.role == Role::Send) != is_per_send {
        return Outcome::Unset.into();
    }
    let Some(settings) = &one.settings else {
        let source = if one.role == Role::Injected { Outcome::Framework } else { Outcome::Elsewhere(one.token) };
        return Outcomes::from_source(source);
    };
    let mut flow = Flow::new(code, key);
    let mut outcomes = flow.items(settings);
    if matches!(key.client, Client::KafkaGo | Client::KafkaGoConfig) {
        let built = outcomes.clone();
        outcomes = flow.finally(outcomes, one.token.path_start());
        // `NewWriter` takes 0 for its default, but in the writer that it returns, 0 means no acknowledgement.
        for outcome in outcomes.0.iter_mut().filter(|outcome| one.token.is("NewWriter") && !built.has(outcome)) {
            if let Outcome::Value(text, token) = outcome
                && ["0", "RequireNone"].contains(&text.as_str())
            {
                *outcome = Outcome::Unknown(*token);
            }
        }
    }
    // Reactor's options take more settings after they are created. Those with a plain key are among the mentions.
    if one.token.is("SenderOptions") {
        let is_plain = |name: &str| name.ends_with("_CONFIG") || name.starts_with("MAX_IN_FLIGHT");
        let has_computed_key = |call: &Token<'a>| {
            let name = call.next().next().expression().last();
            call.previous().is("::") || call.next().is("(") && name.kind() != Kind::String && !is_plain(name.text())
        };
        if let Some(call) = one.token.file.words("producerProperty", 0..usize::MAX).find(has_computed_key) {
            outcomes = outcomes.or(Outcome::Elsewhere(call).into());
        }
    }
    if flow.has_given_up() {
        return Outcomes::elsewhere(one.token);
    }
    reached.extend(flow.reached);
    outcomes
}

fn asks_for_idempotence(entry: &Entry) -> bool {
    match &*entry.key {
        IDEMPOTENCE => entry.word() == "true",
        GUARANTEE => entry.word().starts_with("exactly_once"),
        key => key == TRANSACTIONAL_ID,
    }
}

/// What a setting is if only these entries are given.
fn default_of(client: Client, entries: &[Entry], name: &str) -> Option<Entry> {
    let (mut notes, known) = (Notes::default(), entries.iter().filter(|entry| entry.value.is_known()));
    client.producer(known.cloned().collect(), &mut notes).ok()?;
    notes.source(name).cloned()
}

fn spelling(one: &Use<'_>) -> Spelling {
    let (client, is_python) = (one.client(), one.token.language() == Language::Python);
    Spelling::new(move |key, value| match client.spell(key, value) {
        (key, value) if is_python && value == "true" => (key, "True".to_owned()),
        (key, value) if is_python && value == "false" => (key, "False".to_owned()),
        spelt => spelt,
    })
}
