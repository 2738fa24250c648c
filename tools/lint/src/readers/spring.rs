//! Reads the settings of Spring Boot and Spring Cloud Stream.
//!
//! 1. `files` collects the files of each application, with the files that they import.
//! 2. `profiles` lists the ways to start the application. Each run has its own `order` of files and `environment`.
//! 3. `boot`, `binder` and `streams` find the clients and topics of a run. `build` knows the versions of the libraries.
//! 4. This module reports what differs from the runs before it, and `ignored` reports keys that have no effect.

mod binder;
mod bindings;
mod boot;
mod build;
mod environment;
mod files;
mod ignored;
mod order;
mod profiles;
mod streams;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, HashSet};

use self::build::{Build, take_undecided};
use self::environment::Ledger;
use self::files::{Family, Files, Kind};
use self::profiles::Run;
use crate::clients::{ACKS, Client, TRANSACTIONAL_ID};
use crate::dependencies::Dependencies;
use crate::found::{Application, Config, Found, Spelling, Start, Topic};
use crate::place::{Place, printable};
use crate::repository::Repository;
use crate::server::REPLICATION_FACTOR;
use crate::settings::Entry;

const KAFKA: &str = "spring.kafka";
const STREAM: &str = "spring.cloud.stream";

const TOO_LARGE: &str = "This Spring application has too many profiles, imports or bindings to be read.";

/// Something that a run starts or creates.
enum Subject {
    Clients(Application),
    Topic(Topic),
    /// The name of a Kafka Streams application, and the keys of its `StreamsConfig`.
    Streams(String, Config),
}

impl Subject {
    fn clients(name: String, cluster: Option<String>, producer: Option<Config>, consumer: Option<Config>) -> Subject {
        Subject::Clients(Application { name, cluster, client: Client::Java, producer, consumer })
    }

    fn name(&mut self) -> &mut String {
        match self {
            Subject::Clients(Application { name, .. }) | Subject::Topic(Topic { name, .. }) => name,
            Subject::Streams(name, _) => name,
        }
    }

    fn configs(&mut self) -> Vec<&mut Config> {
        match self {
            Subject::Clients(both) => both.producer.iter_mut().chain(&mut both.consumer).collect(),
            Subject::Topic(Topic { config, .. }) | Subject::Streams(_, config) => vec![config],
        }
    }

    /// The entries that take effect.
    fn effective(&mut self) -> Vec<Entry> {
        let of_config = |config: &mut Config| {
            let last: BTreeMap<_, _> = config.entries.iter().map(|entry| (entry.key.clone(), entry.clone())).collect();
            last.into_values()
        };
        self.configs().into_iter().flat_map(of_config).collect()
    }

    /// Two subjects with the same signature get the same findings.
    fn signature(&mut self, build: &Build) -> String {
        let entries = self.effective();
        // The cluster's version matters to a client only if it uses transactions.
        let cluster = match self {
            Subject::Clients(both) if entries.iter().any(|entry| entry.key == TRANSACTIONAL_ID) => both.cluster.clone(),
            Subject::Topic(topic) => topic.cluster.clone(),
            _ => None,
        };
        let places: Vec<_> = self.configs().iter().map(|config| (config.place.clone(), config.is_partial)).collect();
        format!("{:?}", (self.name(), cluster, places, entries, &build.defaults))
    }
}

/// What is known about an application besides its properties.
struct Context<'a> {
    kind: Kind,
    build: &'a Build,
    /// Whether any of its files shows which message broker it uses, even for another profile.
    shows_a_broker: bool,
    /// The bindings that complete applications declare. Other files that name them only override their settings.
    declared: &'a HashSet<String>,
}

impl Context<'_> {
    /// `key` gives the property that sets one of Kafka's settings.
    fn config(&self, place: &Place, entries: Vec<Entry>, key: impl Fn(&str) -> String + 'static) -> Config {
        let spelling = match self.kind {
            // Spring binds the keys of a map only from variables in which dashes are left out.
            Kind::Variables => {
                Spelling::new(move |name, value| (key(name).replace('-', ""), value.to_owned())).as_variables()
            }
            _ => Spelling::new(move |name, value| (key(name), value.to_owned())),
        };
        Config::new(place, entries, spelling)
    }
}

/// What the runs so far have reported.
#[derive(Default)]
struct Reported {
    signatures: HashSet<String>,
    lines: HashSet<Place>,
}

pub(super) fn read(repository: &Repository, found: &mut Found) {
    let ledger = Ledger::default();
    let mut files = Files::of(repository, &ledger, found);
    let families = files.families(found);
    let complete = families.iter().filter(|family| family.kind == Kind::Complete);
    let names = |family: &Family| {
        ledger.start(family.properties());
        bindings::names(&family.all_parts(&ledger))
    };
    let declared = complete.flat_map(names).collect();
    let dependencies = Dependencies::of(repository);
    let (mut reported, mut unread_homes) = (Reported::default(), HashSet::new());
    for family in &families {
        ledger.start(family.properties());
        if !family.is_too_large {
            let (build, all) = (Build::of(&dependencies, &family.start.place), family.all_parts(&ledger));
            let shows_a_broker = bindings::evidence(&all).is_some();
            let context = Context { kind: family.kind, build: &build, shows_a_broker, declared: &declared };
            for run in profiles::runs(family, &ledger, found).iter().take_while(|_| !ledger.is_spent()) {
                read_run(family, run, &context, &mut reported, found);
            }
        }
        if family.is_too_large || ledger.is_spent() {
            found.unread(&family.start.place, TOO_LARGE);
            unread_homes.extend(family.parts.iter().map(|part| &part.file.home).chain([&family.start.home]));
        }
    }
    // A key would look ignored if its application was not read.
    let read: Vec<_> = files.listed().into_iter().filter(|file| !unread_homes.contains(&file.home)).collect();
    ignored::report(&read, &ledger, found);
    ledger.used().iter().for_each(|place| found.explain(place));
}

fn read_run(family: &Family, run: &Run, context: &Context, reported: &mut Reported, found: &mut Found) {
    let mut subjects = binder::read(&run.environment, context, found);
    let of_boot = boot::read(&run.environment, context, &subjects);
    let has_producer = of_boot.iter().any(|one| matches!(one, Subject::Clients(both) if both.producer.is_some()));
    subjects.extend(of_boot);
    // Lookups find nothing once the work is spent, so defaults would be blamed by mistake.
    if run.environment.is_spent() {
        return;
    }
    let missing = run.parts.iter().flat_map(|part| &part.missing);
    let missing: Vec<_> = missing.filter(|missing| missing.applies(&run.environment)).collect();
    let is_whole = family.kind == Kind::Complete && !family.is_shared && !run.is_doubtful;
    found.starts.push(Start {
        place: family.start.place.clone(),
        has_only_defaults: is_whole && !has_producer && !run.is_for_development(),
        unread: missing.first().map(|missing| missing.unread.place.clone()),
    });
    if !subjects.is_empty() {
        missing.iter().for_each(|missing| found.unread(&missing.unread.place, &missing.unread.why));
        // A file with nothing but addresses or serializers has been read too.
        run.parts.iter().filter(|part| part.layer.is_relevant).for_each(|part| found.explain(&part.file.whole()));
    }
    for mut subject in subjects {
        let is_unwanted = |entry: &Entry| {
            entry.place().is_some_and(|place| run.siblings.contains(&place.file))
                || run.profiles.is_empty() && profiles::needs_a_profile(entry, family, &run.environment)
        };
        let is_doubtful = leave_out(&mut subject, is_unwanted) || run.is_doubtful;
        let entries = subject.effective();
        let lines = entries.iter().filter_map(Entry::place);
        if is_doubtful && lines.clone().all(|line| reported.lines.contains(line))
            || subject.configs().iter().any(|config| run.siblings.contains(&config.place.file))
        {
            continue;
        }
        subject.configs().into_iter().for_each(|config| config.is_partial |= !missing.is_empty());
        if !reported.signatures.insert(subject.signature(context.build)) {
            continue;
        }
        reported.lines.extend(lines.cloned());
        *subject.name() += &suffix(family, run);
        report(subject, context.build, found);
    }
}

fn report(subject: Subject, build: &Build, found: &mut Found) {
    match subject {
        Subject::Clients(mut application) => {
            if let Some(mut config) = application.producer.take() {
                match take_undecided(&mut config, ACKS) {
                    Some(why) => found.unread_producer(&config.place, why),
                    None => application.producer = build.defaults.producer(config, found),
                }
            }
            if application.producer.is_some() || application.consumer.is_some() {
                found.applications.push(application);
            }
        }
        Subject::Topic(mut topic) => {
            if let Some(why) = take_undecided(&mut topic.config, REPLICATION_FACTOR) {
                found.unread(&topic.config.place, why);
            }
            crate::common::prefixed::add_topic(topic.name, topic.cluster, topic.config, found);
        }
        Subject::Streams(name, config) => crate::common::streams::add(&name, &config, &build.defaults, found),
    }
}

/// Removes the settings that are unwanted. Returns whether there were any.
fn leave_out(subject: &mut Subject, is_unwanted: impl Fn(&Entry) -> bool) -> bool {
    let keys: HashSet<String> = subject.effective().into_iter().filter(is_unwanted).map(|entry| entry.key).collect();
    for config in subject.configs().into_iter().filter(|_| !keys.is_empty()) {
        config.entries.retain(|entry| !keys.contains(&entry.key));
        config.is_partial = true;
    }
    !keys.is_empty()
}

/// Tells the subjects of one run from those of other runs and files.
fn suffix(family: &Family, run: &Run) -> String {
    let owner = family.start.owner.as_ref().map(|owner| format!(" in {owner}")).unwrap_or_default();
    match &run.profiles[..] {
        [] => owner,
        [profile] => format!("{owner} with profile {}", printable(profile)),
        several => format!("{owner} with profiles {}", printable(&several.join(","))),
    }
}
