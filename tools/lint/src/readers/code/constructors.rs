//! Finds the calls with which each library builds a producer or a consumer.

use std::collections::HashSet;

use super::keys::{libraries_in, library_of};
use crate::clients::Client;
use crate::code::{Expression, File, Kind, Language, Token};
use crate::dependencies::Library::{self, *};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Producer,
    Consumer,
    Streams,
    /// A producer that a framework builds from the application's files.
    Injected,
    /// A call of KafkaJS that sends records. Each call has its own acks.
    Send,
    /// A type that only code with a producer needs.
    Sign,
    /// A client that neither writes nor reads records.
    Admin,
}

impl Role {
    pub(super) fn writes(self) -> bool {
        matches!(self, Role::Producer | Role::Streams | Role::Injected | Role::Send)
    }
}

/// Which arguments hold the settings.
#[derive(Clone, Copy)]
enum Settings {
    All,
    Nth(usize),
    /// They are not among the arguments.
    Elsewhere,
}

const TABLE: &[(&[Library], &[&str], Role, Settings)] = &[
    (
        &[KafkaClients],
        &["KafkaProducer", "DefaultKafkaProducerFactory", "SenderOptions"],
        Role::Producer,
        Settings::Nth(0),
    ),
    (
        &[KafkaClients],
        &["KafkaConsumer", "DefaultKafkaConsumerFactory", "ReceiverOptions"],
        Role::Consumer,
        Settings::Nth(0),
    ),
    (&[KafkaClients], &["KafkaStreams"], Role::Streams, Settings::Nth(1)),
    (&[KafkaClients], &["KafkaStreamsConfiguration"], Role::Streams, Settings::Nth(0)),
    (
        &[KafkaClients],
        &["KafkaTemplate", "ReplyingKafkaTemplate", "KafkaOperations", "ProducerFactory", "KafkaClient"],
        Role::Injected,
        Settings::Elsewhere,
    ),
    (
        &[KafkaClients],
        &["Producer", "ProducerRecord", "ProducerConfig", "KafkaSender", "StreamsBuilder"],
        Role::Sign,
        Settings::Elsewhere,
    ),
    (&[KafkaClients], &["KafkaListener", "Admin", "AdminClient"], Role::Admin, Settings::Elsewhere),
    (&[Sarama], &["NewSyncProducer", "NewAsyncProducer", "OpenTopic"], Role::Producer, Settings::Nth(1)),
    (
        &[Sarama],
        &["NewSyncProducerFromClient", "NewAsyncProducerFromClient", "NewPublisher"],
        Role::Producer,
        Settings::Nth(0),
    ),
    (&[Sarama], &["NewConsumerGroup"], Role::Consumer, Settings::Nth(2)),
    (&[Sarama], &["NewConsumerGroupFromClient"], Role::Consumer, Settings::Nth(1)),
    (&[Sarama], &["NewConsumer", "NewConsumerFromClient", "NewSubscriber"], Role::Consumer, Settings::Elsewhere),
    (&[Sarama], &["ProducerMessage", "SyncProducer", "AsyncProducer"], Role::Sign, Settings::Elsewhere),
    (&[Sarama], &["NewClusterAdmin", "NewClient"], Role::Admin, Settings::Elsewhere),
    (&[KafkaGo], &["Writer", "NewWriter", "ProduceRequest"], Role::Producer, Settings::All),
    (&[KafkaGo], &["NewReader", "NewConsumerGroup"], Role::Consumer, Settings::Elsewhere),
    (&[KafkaGo], &["Conn", "Client", "Dial", "DialContext", "DialLeader"], Role::Admin, Settings::Elsewhere),
    (&[FranzGo], &["NewClient", "NewGroupTransactSession"], Role::Producer, Settings::All),
    (&[ConfluentGo], &["NewProducer"], Role::Producer, Settings::All),
    (&[ConfluentGo], &["NewConsumer"], Role::Consumer, Settings::All),
    (&[KafkaPython, Aiokafka], &["KafkaProducer", "AIOKafkaProducer"], Role::Producer, Settings::All),
    (&[KafkaPython, Aiokafka], &["KafkaConsumer", "AIOKafkaConsumer"], Role::Consumer, Settings::All),
    (
        &[KafkaPython, ConfluentGo, Other],
        &["SimpleProducer", "KeyedProducer", "Producer"],
        Role::Sign,
        Settings::Elsewhere,
    ),
    (
        &[ConfluentPython],
        &["Producer", "SerializingProducer", "AvroProducer", "AIOProducer"],
        Role::Producer,
        Settings::All,
    ),
    (
        &[ConfluentPython],
        &["Consumer", "DeserializingConsumer", "AvroConsumer", "AIOConsumer"],
        Role::Consumer,
        Settings::All,
    ),
    (
        &[NodeRdkafka, ConfluentJs],
        &["Producer", "HighLevelProducer", "createWriteStream"],
        Role::Producer,
        Settings::All,
    ),
    (&[NodeRdkafka, ConfluentJs], &["KafkaConsumer", "createReadStream"], Role::Consumer, Settings::All),
    (&[Kafkajs], &["ClientKafka", "ClientKafkaProxy", "KAFKA"], Role::Injected, Settings::All),
    (
        &[KafkaPython, Aiokafka, ConfluentPython, ConfluentGo],
        &["KafkaAdminClient", "AIOKafkaAdminClient", "AdminClient", "NewAdminClient"],
        Role::Admin,
        Settings::Elsewhere,
    ),
];

/// The calls of kafka-go that open a connection to which records can be written.
pub(super) const DIALS: &[&str] = &["DialLeader", "DialPartition"];

/// The starts of the constants in `ProducerConfig` that name settings of consumers or admin clients too.
const OF_ALL_CLIENTS: &[&str] = &[
    "BOOTSTRAP_",
    "CLIENT_",
    "CONNECTIONS_",
    "INTERCEPTOR_",
    "METADATA_MAX_AGE",
    "METRIC",
    "RECEIVE_",
    "RECONNECT_",
    "REQUEST_",
    "RETRY_",
    "SECURITY_",
    "SEND_",
    "SOCKET_",
];

/// A place where code builds or uses a client.
pub(super) struct Use<'a> {
    pub(super) token: Token<'a>,
    pub(super) library: Library,
    pub(super) role: Role,
    /// The arguments with its settings. `None` if they are given somewhere else.
    pub(super) settings: Option<Vec<Expression<'a>>>,
}

impl Use<'_> {
    pub(super) fn client(&self) -> Client {
        // A connection starts with acks=all, as `NewWriter` does.
        if self.token.is("NewWriter") || self.token.is_any(DIALS) {
            Client::KafkaGoConfig
        } else {
            self.library.client()
        }
    }
}

/// `like_kafkajs` is the library with KafkaJS's methods that the repository depends on.
pub(super) fn in_file(file: &File, like_kafkajs: Option<Library>) -> Vec<Use<'_>> {
    let aliases: Vec<_> = file
        .imports()
        .filter_map(|(alias, full)| Some((alias, full.rsplit_once('.').filter(|(_, last)| *last != alias)?.1)))
        .collect();
    let (mut all, mut unused) = (Vec::new(), None);
    for &(libraries, names, role, settings) in TABLE {
        let aliases = aliases.iter().filter(|(_, name)| names.contains(name)).map(|(alias, _)| alias);
        for name in names.iter().chain(aliases) {
            // The file's own class hides one that is imported with `*`.
            let is_own = file.words(name, 0..usize::MAX).any(|word| word.previous().is("class"));
            for token in file.words(name, 0..usize::MAX) {
                let Some(library) = library_of(token).filter(|library| libraries.contains(library)) else { continue };
                let is_hidden = is_own && token.qualifier().is_none() && token.imported().is_none();
                if token.is_in_import() {
                    unused = unused.or((role == Role::Producer).then_some((token, library)));
                } else if !is_hidden && !token.previous().is("class") {
                    all.extend(use_at(token, library, role, settings));
                }
            }
        }
    }
    // A module that only imports the constructor hands it on to others.
    if let Some((token, library)) = unused.filter(|_| all.is_empty()) {
        all.push(Use { token, library, role: Role::Sign, settings: None });
    }
    if ["WriteMessages", "WriteCompressedMessages"].iter().any(|word| file.has_word(word)) {
        let dials = DIALS.iter().flat_map(|name| file.words(name, 0..usize::MAX));
        all.extend(dials.map(|token| Use {
            token,
            library: KafkaGo,
            role: Role::Producer,
            settings: Some(Vec::new()),
        }));
    }
    if file.language == Language::Go {
        all.extend(writes_in_go(file));
    }
    if file.language == Language::JavaScript {
        let imports = libraries_in(file);
        let library = [ConfluentJs, Kafkajs].into_iter().find(|library| imports.contains(library)).or(like_kafkajs);
        all.extend(library.into_iter().flat_map(|library| methods(file, library)));
    }
    all.sort_by_key(|one| one.token.at);
    all
}

fn use_at(token: Token<'_>, library: Library, mut role: Role, mut settings: Settings) -> Option<Use<'_>> {
    let (before, mut open) = (token.path_start().previous(), token.next());
    if open.is(".") && open.next().is_any(&["create", "createShared"]) {
        // Vert.x takes its context, and perhaps a name, before the settings.
        settings =
            Settings::Nth(usize::from(token.text().starts_with("Kafka")) + usize::from(open.next().is("createShared")));
        open = open.next().next();
    }
    if token.is("ProducerConfig")
        && open.is(".")
        && OF_ALL_CLIENTS.iter().any(|start| open.next().text().starts_with(start))
    {
        return None;
    }
    // Micronaut's annotation overrides the files.
    if token.is("KafkaClient") && open.is("(") && open.items().iter().any(|item| item.first.is("acks")) {
        (role, settings) = (Role::Producer, Settings::All);
    }
    // NestJS builds its producer from the options that are passed to the client, or that stand beside the transport.
    if library == Kafkajs && !open.is("(") {
        let is_in_options = token.is("KAFKA") && before.is(":") && token.parent().is("{");
        let settings = is_in_options.then(|| token.parent().items());
        return Some(Use { token, library, role: if is_in_options { role } else { Role::Sign }, settings });
    }
    if library == FranzGo {
        role = role_of_franz_go(token.file);
    }
    let is_literal = open.is("{") && token.is_any(&["Writer", "ProduceRequest"]) && !before.is_any(&["*", "]", ")"]);
    let arguments = if open.is("(") || is_literal {
        Some(open.items())
    } else if before.previous().is("new") && library == KafkaGo {
        Some(Vec::new())
    } else if matches!(role, Role::Injected | Role::Sign | Role::Admin) || is_reference(token) {
        None
    } else {
        // It is only the type of a variable.
        return (role == Role::Producer).then_some(Use { token, library, role: Role::Sign, settings: None });
    };
    let settings = match settings {
        Settings::All => arguments,
        Settings::Nth(nth) => arguments.and_then(|all| Some(vec![*all.get(nth)?])),
        Settings::Elsewhere => None,
    };
    Some(Use { token, library, role, settings })
}

/// Whether a constructor is extended or passed on, so that it is called under another name.
fn is_reference(token: Token<'_>) -> bool {
    let (before, after) = (token.path_start().previous(), token.next());
    match token.language() {
        Language::Go => {
            // In a list, the literals do not repeat their type.
            let is_list = after.is("{") && after.next().is("{");
            token.text().starts_with("New") || before.previous().is("var") || is_list
        }
        Language::Python => {
            let is_type = token.parent().is("[") || token.parent().previous().is_any(&["isinstance", "cast"]);
            let is_entry = before.is(":") && after.is_any(&[",", "}"]) && before.previous().kind() == Kind::String;
            (is_entry || before.is_any(&["(", ",", "=", "return", "or", "else"])) && !after.is(".") && !is_type
        }
        Language::JavaScript => before.is_any(&["extends", "="]) && !after.is("."),
        Language::Java | Language::Kotlin => {
            before.is_any(&["extends", "::"]) || after.is("::") && after.next().is("new")
        }
    }
}

/// franz-go has one client for everything, so the rest of the file decides.
fn role_of_franz_go(file: &File) -> Role {
    let has = |words: &[&str]| words.iter().any(|word| file.has_word(word));
    match () {
        () if has(&["Produce", "ProduceSync", "TryProduce", "RequiredAcks", "DefaultProduceTopic"]) => Role::Producer,
        () if has(&["PollFetches", "PollRecords", "ConsumerGroup", "ConsumeTopics"]) => Role::Consumer,
        () if has(&["kadm"]) => Role::Admin,
        () => Role::Producer,
    }
}

/// The calls that write records with a client of Go, which another module may have built.
fn writes_in_go(file: &File) -> Vec<Use<'_>> {
    let methods: [(Library, &[&str]); 3] = [
        (KafkaGo, &["WriteMessages"]),
        (FranzGo, &["Produce", "ProduceSync", "TryProduce"]),
        (ConfluentGo, &["Produce"]),
    ];
    let imported = libraries_in(file);
    let first_call = |(library, names): (Library, &[&str])| {
        let mut words = names.iter().flat_map(|name| file.words(name, 0..usize::MAX));
        let token = words.find(|word| word.qualifier().is_some() && word.next().is("("))?;
        imported.contains(&library).then_some(Use { token, library, role: Role::Sign, settings: None })
    };
    methods.into_iter().filter_map(first_call).collect()
}

/// KafkaJS builds clients with methods, and the type of their receiver is not known.
fn methods(file: &File, library: Library) -> Vec<Use<'_>> {
    let names = [
        ("producer", Role::Producer),
        ("consumer", Role::Consumer),
        ("admin", Role::Admin),
        ("send", Role::Send),
        ("sendBatch", Role::Send),
    ];
    // The variables and fields that are assigned a new producer.
    let built = file.words("producer", 0..usize::MAX).filter(|word| word.qualifier().is_some() && word.next().is("("));
    let signs = built.filter_map(|word| word.earlier().find(|token| token.is("=")));
    let holders: HashSet<&str> = signs.map(|sign| sign.previous().text()).collect();
    let uses = names.into_iter().flat_map(|(name, role)| {
        let holders = &holders;
        let is_call = move |word: &Token<'_>| {
            let has = |key| file.words(key, word.at..word.next().partner().at).next().is_some();
            let is_send = || {
                has("messages")
                    || has("topicMessages")
                    || word.path().to_lowercase().contains("producer")
                    || word.qualifier().is_some_and(|receiver| holders.contains(receiver.text()))
            };
            word.qualifier().is_some()
                && !word.is_own_member()
                && word.next().is("(")
                && (role != Role::Send || is_send())
        };
        let calls = file.words(name, 0..usize::MAX).filter(is_call);
        calls.map(move |token| Use { token, library, role, settings: Some(token.next().items()) })
    });
    uses.collect()
}
