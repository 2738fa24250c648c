//! Decides whether a container is a broker or a controller, and collects the settings with which it starts.

use std::collections::HashSet;
use std::sync::Arc;

use super::command::{self, assignment, program};
use super::images::{Image, SHIPPED, name_and_tag};
use super::mounts::{File, broker_files, file_at};
use super::variables::{Variables, interpolate};
use super::{Container, Reader, is_in_dot_env, topics};
use crate::common::brokers::node::{Copies, KafkaNode, host_of};
use crate::common::brokers::{IDENTITY, are_a_brokers, is_broker_key, matters};
use crate::common::gaps;
use crate::found::{Config, Found, Spelling};
use crate::place::{Place, Unread, printable};
use crate::repository::Repository;
use crate::server::{self, OFFSETS_REPLICAS};
use crate::settings::Entry;
use crate::source::{Document, Format};
use crate::values::{Scalar, is_known};
use crate::version::Version;

/// The ends of the paths of the scripts with which the images turn variables into settings.
const IMAGE_SCRIPTS: [&str; 7] =
    ["docker/run", "docker/configure", "kafka/run.sh", "kafka/setup.sh", "start-kafka.sh", "/run.sh", "docker/launch"];
/// The starts of the names of Kafka's other programs.
const TOOLS: [&str; 8] = [
    "kafka-topics",
    "kafka-configs",
    "kafka-acls",
    "kafka-console",
    "kafka-storage",
    "kafka-mirror",
    "connect-",
    "zookeeper-",
];
/// Words in the names of images and services that have to do with Kafka, but are not its brokers.
const OTHER_PRODUCTS: &str = "akhq api app client connect console consumer control exporter init kafdrop kcat ksql \
                              ksqldb manager mirror monitor producer proxy redpanda redpandadata rest schema setup \
                              streams topics ui worker zookeeper";
/// The ends of the paths of the files that Kafka ships.
const SHIPPED_FILES: [&str; 4] =
    ["config/server.properties", "config/broker.properties", "kraft/server.properties", "/etc/kafka/server.properties"];
/// At most this many words of a command are looked up as mounted scripts.
const MAX_SCRIPTS: usize = 4;
const MAX_SCRIPT_BYTES: usize = 64 << 10;

/// What a container runs when it starts, and with which variables.
struct Start<'a> {
    container: &'a Container,
    image: Image,
    /// The words of its command, followed by those of the mounted scripts that it runs.
    words: Vec<Entry>,
    variables: Variables,
    /// What the variables mean to the image.
    settings: Vec<Entry>,
    /// The position of `kafka-server-start.sh` in `words`.
    server: Option<usize>,
}

/// The settings in a container's commands.
#[derive(Default)]
struct Written {
    /// What the commands write into the broker's file.
    lines: Vec<Entry>,
    /// What follows `--override`.
    overrides: Vec<Entry>,
    /// Where the commands have these settings, even if a value stands elsewhere.
    places: Vec<Place>,
}

pub(super) fn read(reader: &mut Reader<'_>, container: &Container) -> Option<KafkaNode> {
    let start = Start::of(reader.repository, container);
    if container.is_init || !start.is_broker(reader.repository) {
        // Kafka's tools need some of a broker's variables, or share them.
        let known = start.settings.iter().filter(|entry| start.image != Image::Other && is_broker_key(&entry.key));
        known.filter_map(Entry::place).for_each(|line| reader.found.explain(line));
        return None;
    }
    let node = start.node(reader);
    topics::of_variables(start.image, &start.variables, container.hosts.first(), reader.found);
    Some(node)
}

pub(super) fn is_one(repository: &Repository, container: &Container) -> bool {
    Start::of(repository, container).is_broker(repository)
}

/// Whether a variable or a setting is one that only brokers have.
pub(super) fn is_for_brokers(entry: &Entry) -> bool {
    let key = without_prefix(entry).key.to_ascii_lowercase().replace('_', ".");
    is_broker_key(&key) || key.starts_with("share.coordinator.")
}

fn without_prefix(variable: &Entry) -> Entry {
    variable.renamed(variable.key.trim_start_matches("KAFKA_").trim_start_matches("CFG_"))
}

/// Whether a service only holds what other services have in common.
pub(super) fn is_template(container: &Container, node: &KafkaNode) -> bool {
    let is_own =
        |entry: &Entry| entry.key.starts_with("advertised.") || ["node.id", "broker.id"].contains(&&*entry.key);
    let mut written = node.config.entries.iter().filter(|entry| entry.place().is_some());
    container.is_extended && container.copies == Copies::One && !written.any(is_own)
}

fn has_word(name: &str, words: &str) -> bool {
    let is_listed = |word: &str| words.split(' ').any(|listed| listed.eq_ignore_ascii_case(word));
    name.split(|c: char| !c.is_ascii_alphabetic()).any(is_listed)
}

/// Whether the settings describe a whole node, and not only add to one.
fn are_complete(settings: &[Entry]) -> bool {
    let has = |is_wanted: fn(&str) -> bool| settings.iter().any(|entry| is_wanted(&entry.key));
    has(|key| key.starts_with("advertised.") || ["listeners", "process.roles"].contains(&key))
        && settings.iter().filter(|entry| IDENTITY.contains(&&*entry.key)).count() > 1
}

impl<'a> Start<'a> {
    fn of(repository: &Repository, container: &'a Container) -> Start<'a> {
        let mut words = container.words.clone();
        let is_script = |word: &Entry| word.value.ends_with(".sh") && program(word) != "kafka-server-start";
        for (nth, word) in container.words.iter().enumerate().filter(|(_, word)| is_script(word)).take(MAX_SCRIPTS) {
            if let File::Known(script) = file_at(repository, &container.mounts, &word.value, Format::Text)
                && script.text.len() <= MAX_SCRIPT_BYTES
            {
                // A mounted script may have the name of the image's own script, and then replaces it.
                words[nth].value = command::END.into();
                words.extend(command::of_script(&script));
            }
        }
        let variables = command::exported(&words, &container.variables);
        let mut image = container.image.as_ref().map_or(Image::Other, |image| Image::named(&image.value));
        if image == Image::Other && variables.iter().any(|variable| variable.key.starts_with("KAFKA_CFG_")) {
            image = Image::Bitnami;
        }
        let server = words.iter().position(|word| program(word) == "kafka-server-start" || word.value == "kafka.Kafka");
        Start { container, image, settings: image.settings(variables.iter()), words, variables, server }
    }

    fn image_name(&self) -> &str {
        self.container.image.as_ref().map_or("", |image| &image.value)
    }

    fn is_known_image(&self) -> bool {
        Image::named(self.image_name()) != Image::Other
    }

    /// Whether the image's own start script runs.
    fn runs_image_script(&self) -> bool {
        let is_script = |word: &Entry| {
            IMAGE_SCRIPTS.iter().any(|end| word.value.ends_with(end))
                || self.image == Image::Debezium && word.value == "start"
        };
        self.image != Image::Strimzi && (self.words.is_empty() || self.words.iter().any(is_script))
    }

    fn is_broker(&self, repository: &Repository) -> bool {
        let Start { container, settings, .. } = self;
        let has_file = || !broker_files(repository, container.mounts.iter()).is_empty();
        let has_key = |is_wanted: fn(&str) -> bool| settings.iter().any(|entry| is_wanted(&entry.key));
        let is_tool = self.words.iter().any(|word| TOOLS.iter().any(|tool| program(word).starts_with(tool)));
        let is_template = container.image.as_ref().is_some_and(|image| image.value.is_template());
        let product = self.image_name().rsplit('/').next().and_then(|name| name.split(':').next()).unwrap_or_default();
        let is_other_product = !is_template && has_word(product, OTHER_PRODUCTS);
        if self.server.is_none() && (is_tool && !self.runs_image_script() || is_other_product) {
            return false;
        }
        if container.copies == Copies::Unknown {
            let is_evident = self.is_known_image() || self.server.is_some() || are_a_brokers(settings);
            return has_key(matters) && is_evident || are_complete(settings) || self.is_known_image() && has_file();
        }
        if self.server.is_some() {
            return true;
        }
        if self.is_known_image() {
            let has_settings = !container.is_partial || has_key(is_broker_key);
            return self.runs_image_script() && has_settings || are_complete(settings) || has_file();
        }
        // An application may share a file of variables with the broker, so the variables alone prove nothing.
        let may_be_one = !has_word(&container.name, OTHER_PRODUCTS);
        let has_name = has_word(product, "kafka") || may_be_one && has_word(&container.name, "kafka broker controller");
        let advertised = settings.iter().filter(|entry| entry.key == "advertised.listeners");
        let mut addresses =
            advertised.flat_map(|entry| entry.value.split(',')).filter_map(|one| one.split("://").nth(1));
        let hosts: HashSet<&str> = container.hosts.iter().map(String::as_str).collect();
        let is_advertised = addresses.any(|address| hosts.contains(host_of(address)));
        let is_open = container.is_partial || !container.missing.is_empty();
        let is_kafka = product == "kafka" || product.contains(".kafka.image") || has_name && container.is_partial;
        let mounts_file =
            may_be_one && container.mounts.iter().any(|mount| mount.target.ends_with("/server.properties"));
        (has_name || is_advertised || is_template) && are_complete(settings)
            || has_name && (are_a_brokers(settings) || is_open && has_key(is_broker_key))
            || (has_name || mounts_file) && has_file()
            || is_kafka && !container.missing.is_empty()
    }

    /// The file that the command passes to `kafka-server-start.sh`, if the image's script does not write it.
    fn given_path(&self) -> Option<Entry> {
        let path = self.words[self.server? + 1..].iter().find(|word| word.value != "-daemon")?;
        Some(interpolate(path, &|name| self.variables.get(name))).filter(|_| !self.runs_image_script())
    }

    /// The words of the commands that may write the broker's file.
    fn writing_words(&self) -> impl Iterator<Item = &Entry> {
        let setup = &self.container.setup.words;
        setup
            .iter()
            .take(if setup.iter().any(|word| word.value.contains(".properties")) { usize::MAX } else { 0 })
            .chain(&self.words)
    }

    /// The file from which the broker starts. Adds to `unread` if there is one that cannot be read.
    fn file(&self, repository: &Repository, unread: &mut Vec<Unread>) -> Option<Arc<Document>> {
        let Start { container, image, .. } = self;
        let given = self.given_path();
        let mut paths: Vec<String> = image.files().iter().map(|path| (*path).to_owned()).collect();
        match (&given, self.variables.get("KAFKA_MOUNTED_CONF_DIR")) {
            (Some(given), _) => paths = vec![given.value.to_string()],
            (None, Some(folder)) if *image == Image::Bitnami => {
                paths[1] = format!("{}/server.properties", folder.value)
            }
            (None, _) if *image == Image::Apache && self.settings.is_empty() => {
                paths.push("/etc/kafka/docker/server.properties".to_owned());
            }
            (None, _) => {}
        }
        let mut unknown = None;
        for path in &paths {
            match file_at(repository, &container.mounts, path, Format::Properties) {
                File::Known(document) => return Some(document),
                File::Unknown(mount) => unknown = unknown.or(Some((&mount.place, path.as_str()))),
                File::NotMounted => {}
            }
        }
        // A script may copy the file from wherever it is mounted.
        let names_file = self.writing_words().any(|word| word.value.contains(".properties"));
        let takes_file = given.is_some() || !image.files().is_empty();
        if unknown.is_some() || takes_file && names_file || !self.is_known_image() {
            let mut files = broker_files(repository, container.mounts.iter().chain(&container.setup.mounts));
            if files.len() > 1 {
                files.retain(|file| file.name == "server.properties");
            }
            if files.len() == 1 {
                return files.pop();
            }
        }
        let is_shipped = unknown.is_none() && self.uses_shipped_file();
        let lacking = unknown.or(given.as_ref().and_then(|given| Some((given.place()?, given.value.as_str()))));
        if let Some((place, path)) = lacking.filter(|_| !is_shipped && !self.writes_file()) {
            let why = format!("The broker's settings come from {}, which cannot be read.", printable(path));
            unread.push(Unread { place: place.clone(), why });
        }
        None
    }

    fn uses_shipped_file(&self) -> bool {
        self.words.iter().any(|word| SHIPPED_FILES.iter().any(|end| word.value.ends_with(end)))
    }

    /// Whether a command writes a whole file of a broker's settings.
    fn writes_file(&self) -> bool {
        let words: Vec<&Entry> = self.writing_words().collect();
        let is_written = |pair: &[&Entry]| {
            let target = if [">", "tee"].contains(&&*pair[0].value) {
                Some(&*pair[1].value)
            } else {
                pair[1].value.strip_prefix('>')
            };
            target.is_some_and(|target| !target.starts_with('>') && target.contains(".properties"))
        };
        words.windows(2).any(is_written) && are_a_brokers(&self.written(&mut Vec::new()).lines)
    }

    fn written(&self, unread: &mut Vec<Unread>) -> Written {
        let (mut written, mut before) = (Written::default(), "");
        for word in self.writing_words() {
            let joined = word.value.strip_prefix("--override=");
            let is_override = joined.is_some() || before == "--override";
            let setting = assignment(word, joined.unwrap_or(&word.value));
            match setting.map(|setting| interpolate(&setting, &|name| self.variables.get(name))) {
                Some(setting) if is_override && is_known(&setting.key) => {
                    written.overrides.push(setting);
                    written.places.extend(word.place().cloned());
                }
                // These are settings of a topic.
                _ if ["--config", "--add-config"].contains(&before) => {}
                Some(setting) if is_broker_key(&setting.key) => {
                    written.lines.push(setting);
                    written.places.extend(word.place().cloned());
                }
                _ if is_override || server::NAMES.iter().any(|name| word.value.contains(name)) => {
                    let why = "This command seems to change a setting of the broker.".to_owned();
                    unread.extend(word.place().map(|place| Unread { place: place.clone(), why }));
                }
                _ => {}
            }
            before = &word.value;
        }
        written
    }

    fn node(&self, reader: &mut Reader<'_>) -> KafkaNode {
        let repository = reader.repository;
        let Start { container, image, settings, .. } = self;
        let mut unread = container.missing.clone();
        unread.extend(container.variables.iter().filter_map(gaps::among_variables));
        let (file, given) = (self.file(repository, &mut unread), self.given_path());
        let Written { lines, overrides, places } = self.written(&mut unread);
        let has_file = file.is_some() || self.writes_file();
        // An unknown image may have an entrypoint that applies the variables before it runs the command.
        let reads_variables = (given.is_none() || !self.is_known_image() && are_complete(settings))
            && !(*image == Image::Bitnami && has_file);

        let mut entries = match &file {
            Some(file) => {
                let (entries, generated) = gaps::of_broker(file);
                unread.extend(generated);
                entries
            }
            None if has_file => Vec::new(),
            None if given.is_none() => image.defaults(!settings.is_empty()),
            None if !self.uses_shipped_file() => Vec::new(),
            None => SHIPPED.map(|(key, value)| Entry::default_of("the file that Kafka ships", key, value)).to_vec(),
        };
        // An entry may move to the line of a variable. The line that refers to the variable is understood too.
        entries.iter().filter_map(Entry::place).chain(&places).for_each(|line| reader.found.explain(line));
        if self.writing_words().any(|word| word.value == "envsubst") {
            entries = entries.iter().map(|entry| interpolate(entry, &|name| self.variables.get(name))).collect();
        }
        // Some images take a script or more arguments from a variable.
        let has_setting = |variable: &&Entry| server::NAMES.iter().any(|name| variable.value.contains(name));
        unread.extend(container.variables.iter().filter(has_setting).filter_map(|variable| {
            let why = format!("{} seems to change a setting of the broker.", printable(&variable.key));
            Some(Unread { place: variable.place()?.clone(), why })
        }));
        let (place, spelling) =
            match (&file, lines.first().and_then(Entry::place), given.as_ref().and_then(Entry::place)) {
                _ if reads_variables && (!has_file || settings.iter().any(|entry| is_broker_key(&entry.key))) => {
                    (&container.place, image.spelling())
                }
                (Some(file), ..) => (&file.place, Spelling::prefixed("")),
                (None, Some(line), _) => (line, Spelling::prefixed("")),
                (None, None, given) => (given.unwrap_or(&container.place), Spelling::prefixed("--override ")),
            };
        let place = place.clone();
        entries.extend(lines);
        entries.extend(settings.iter().filter(|_| reads_variables).cloned());
        entries.extend(overrides);

        let is_open =
            container.is_partial || container.copies == Copies::Unknown && !has_file && !are_complete(&entries);
        let config = Config { is_partial: is_open, ..Config::new(&place, entries, spelling) };
        let mut node = KafkaNode::new(&container.name, config);
        (node.hosts, node.machine) = (container.hosts.clone(), container.machine.clone());
        let is_repeated = container.copies != Copies::Unknown && Scalar::of(&container.name).may_repeat();
        node.copies = if is_repeated { Copies::Stated(None) } else { container.copies };
        node.version = container.image.as_ref().and_then(|name| {
            let version = Image::named(&name.value).version(name_and_tag(&name.value).1)?;
            Some((version, name.place()?.clone()))
        });
        // A Dockerfile that downloads Kafka usually names the version in this variable.
        let downloaded = self.variables.get("KAFKA_VERSION").filter(|_| !self.is_known_image());
        let downloaded =
            downloaded.and_then(|entry| Some((Version::at_start_of(&entry.value)?, entry.place()?.clone())));
        node.version = downloaded.or(node.version);
        unread.into_iter().for_each(|unread| node.lacks(unread));
        if *image == Image::Other && !has_file && given.is_none() && !node.config.is_partial {
            self.doubt_defaults(&mut node);
        }
        file.iter().for_each(|file| reader.found.claim(file));
        self.account_for_variables(&node, reads_variables, reader);
        if file.is_none() && self.words.is_empty() && self.is_known_image() {
            self.account_for_files(repository, reader.found);
        }
        node
    }

    /// Many images start from the file that Kafka ships, in which the offsets have one replica. Many others do not.
    fn doubt_defaults(&self, node: &mut KafkaNode) {
        let is_set = node.config.entries.iter().any(|entry| entry.key == OFFSETS_REPLICAS);
        if !is_set && self.container.copies != Copies::Unknown {
            let place = self.container.image.as_ref().and_then(Entry::place).unwrap_or(&self.container.place);
            let (key, _) = node.config.spelling.spell(OFFSETS_REPLICAS, "");
            let why = format!("{key} is not set, and the default of this image is unknown.");
            node.unread.push(Unread { place: place.clone(), why });
        }
    }

    /// Reports the variables that name a setting that matters, but do not reach the broker.
    fn account_for_variables(&self, node: &KafkaNode, reads_variables: bool, reader: &mut Reader<'_>) {
        let Reader { found, unused, .. } = reader;
        let in_effect = |name: &&str| node.config.entries.iter().rfind(|entry| entry.key == *name);
        let in_effect: Vec<&Entry> = server::NAMES.iter().filter_map(in_effect).collect();
        let is_read = |variable: &Entry| {
            self.settings.iter().any(|one| one.origin == variable.origin && !one.key.starts_with("cfg."))
        };
        let mut reported = HashSet::new();
        unused.extend(self.variables.replaced().iter().cloned());
        for (variable, lines) in self.variables.with_lines() {
            let lines: Vec<&Place> = lines.collect();
            let name = server::NAMES.iter().find(|name| without_prefix(variable).is(name));
            if name.is_none() && !is_for_brokers(variable) {
                unused.extend(lines.into_iter().filter(|line| !is_in_dot_env(line)).cloned());
                continue;
            }
            let effective = name.and_then(|name| in_effect.iter().find(|entry| entry.key == *name));
            let is_used = effective.is_some_and(|entry| entry.word() == variable.word() && entry.place().is_some());
            let Some(name) = name.filter(|_| !(is_used || reads_variables && is_read(variable))) else {
                lines.iter().for_each(|line| found.explain(line));
                continue;
            };
            let why = match (reads_variables, self.given_path()) {
                // An unknown image may read the variable, so the line is left to be reported as unread.
                _ if self.image == Image::Other => continue,
                (true, _) => format!("{} reads {}", self.image.owner(), self.image.spelling().spell(name, "").0),
                (false, Some(_)) => "the command bypasses the script that reads the variables".to_owned(),
                (false, None) => "a server.properties replaces the variables".to_owned(),
            };
            lines.iter().for_each(|line| found.explain(line));
            if let Some(line) = lines.first().filter(|_| reported.insert(name)) {
                found
                    .ignored
                    .push(((*line).clone(), format!("{} has no effect, because {why}.", printable(&variable.key))));
            }
        }
    }

    /// Reports the settings of a file that is mounted where the image does not look for it.
    fn account_for_files(&self, repository: &Repository, found: &mut Found) {
        let [file] = &broker_files(repository, self.container.mounts.iter())[..] else { return };
        found.claim(file);
        for entry in file.entries() {
            let Some(place) = entry.place() else { continue };
            found.explain(place);
            if matters(&entry.key) {
                let why = format!(
                    "{} has no effect, because {} does not read the file where it is mounted.",
                    entry.key,
                    self.image.owner()
                );
                found.ignored.push((place.clone(), why));
            }
        }
    }
}
