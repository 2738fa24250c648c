//! Tests of names, values and files.

use super::keys::KEYS;
use super::table::BROKER_CONFIGS;
use super::*;

#[test]
fn kafka_names_are_accepted_and_the_last_value_wins() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("server.properties");
    std::fs::write(
        &path,
        "# a comment\n! and another\n\nnode.id = 3\nprocess.roles=broker\nlisteners=PLAINTEXT://:9095\n\
         controller.quorum.voters=100@localhost:9093\nnum.io.threads=8\nmin.insync.replicas=2\n",
    )
    .unwrap();
    let mut config = Config::default();
    config.read_file(&path).unwrap();
    config.set_pair("min.insync.replicas=1").unwrap();
    assert_eq!((config.node_id, config.broker, config.controller), (3, true, false));
    assert_eq!(config.listeners[0].to_string(), "PLAINTEXT://:9095");
    assert_eq!(config.voters, vec!["100@localhost:9093".parse().unwrap()]);
    assert_eq!(config.min_isr, 1);
    assert_eq!(config.check(), Ok(()));
}

/// Reads a server.properties with these bytes. An error starts with the name of the file.
fn read_bytes(bytes: &[u8]) -> Result<Config, String> {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("server.properties");
    std::fs::write(&path, bytes).unwrap();
    let mut config = Config::default();
    config.read_file(&path).map_err(|error| error.0.replace(&*path.to_string_lossy(), "server.properties"))?;
    Ok(config)
}

#[test]
fn a_file_has_the_same_settings_with_crlf_with_a_byte_order_mark_and_in_utf_16() {
    let clean = "min.insync.replicas=2\nbroker.rack=Zürich\n";
    let expected = read_bytes(clean.as_bytes()).unwrap();
    assert_eq!((expected.min_isr, expected.given["broker.rack"].as_str()), (2, "Zürich"));
    let crlf = clean.replace('\n', "\r\n");
    let marked = format!("\u{feff}{crlf}");
    let little_endian = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big_endian = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    for bytes in [crlf.into_bytes(), marked.into_bytes(), little_endian, big_endian] {
        assert_eq!(read_bytes(&bytes).unwrap().given, expected.given, "{bytes:?}");
    }
}

#[test]
fn latin_1_does_no_harm_in_a_comment_or_in_an_unused_value() {
    let config = read_bytes(b"# f\xfcr alle\nowner=M\xfcller\nsasl.kerberos.service.name=\xfc\nnode.id=3").unwrap();
    assert_eq!(config.node_id, 3);
}

#[test]
fn latin_1_in_a_used_value_is_an_error_that_does_not_quote_it() {
    let why = "the value is not valid UTF-8: save the file as UTF-8, or write the character as a \\u escape";
    let secrets = ["ssl.key.password", "listener.name.a.ssl.key.password", "listener.name.a.plain.sasl.jaas.config"];
    for key in ["broker.rack", "log.dirs", "super.users"].into_iter().chain(secrets) {
        let error = read_bytes(&[b"node.id=3\n", key.as_bytes(), b"=gr\xfcn"].concat()).err();
        assert_eq!(error, Some(format!("server.properties: line 2: {key}: {why}")));
    }
}

#[test]
fn utf_16_without_a_byte_order_mark_is_an_error() {
    let bytes = Vec::from_iter("node.id=3\n".encode_utf16().flat_map(u16::to_le_bytes));
    let error = read_bytes(&bytes).err().unwrap();
    assert!(error.starts_with("server.properties: line 1: it has a NUL character"), "{error}");
}

#[test]
fn unknown_names_and_bad_values_have_clear_messages() {
    let mut config = Config::default();
    let mut error = |pair: &str| config.set_pair(pair).unwrap_err().to_string();
    assert_eq!(
        error("min.insync.replica=2"),
        "unknown configuration 'min.insync.replica', did you mean min.insync.replicas?"
    );
    assert_eq!(error("something.else.entirely=2"), "unknown configuration 'something.else.entirely'");
    assert_eq!(error("num.partitions=0"), "num.partitions: '0': the value must be at least 1");
    assert_eq!(
        error("auto.create.topics.enable=yes"),
        "auto.create.topics.enable: 'yes': it must be either true or false"
    );
    assert_eq!(error("nonsense"), "'nonsense' is not key=value");
}

#[test]
#[should_panic(expected = "log.cleaner.thread is unknown")]
fn misspelled_names_in_code_panic() {
    Config::default().number("log.cleaner.thread");
}

#[test]
fn the_table_is_sorted_and_matches_the_fields() {
    let names: Vec<_> = BROKER_CONFIGS.iter().map(|row| row.name).collect();
    assert!(names.is_sorted() && names.len() > 300);
    // Unlike in Kafka, a node without `log.dirs` keeps everything in memory, and listens on one address only.
    let ours = ["node.id", "broker.id", "process.roles", "listeners", "controller.quorum.voters"];
    for key in KEYS {
        let row = BrokerConfig::named(key.name).expect(key.name);
        if !ours.contains(&key.name) {
            assert_eq!((key.get)(&Config::default()).as_deref(), row.default, "{}", key.name);
        }
    }
    for row in BROKER_CONFIGS {
        assert!(row.default.is_none_or(|d| row.kind.check(d).is_ok() || d.is_empty()), "{}", row.name);
    }
    for config in TOPIC_CONFIGS {
        assert_eq!(config.kind.check(config.default), Ok(()), "{}", config.name);
        let synonyms = config.synonyms.iter().filter_map(|(name, _)| BrokerConfig::named(name));
        assert_eq!(synonyms.count(), config.synonyms.len(), "{}", config.name);
    }
    assert!(documentation::DOCUMENTATION.iter().all(|(name, _)| BrokerConfig::named(name).is_some()));
}

#[test]
fn topic_values_fall_back_to_the_brokers_and_then_to_the_default() {
    let mut config = Config::default();
    let own = BTreeMap::from([("retention.ms".to_owned(), "5".to_owned())]);
    let none = BTreeMap::new();
    assert_eq!(config.topic_value(&none, "retention.ms"), "604800000");
    config.set("log.retention.hours", "2").unwrap();
    assert_eq!(config.topic_value(&none, "retention.ms"), "7200000");
    config.set("log.retention.minutes", "-5").unwrap();
    assert_eq!(config.topic_value(&none, "retention.ms"), "-1");
    config.set("log.retention.ms", " 9 ").unwrap();
    assert_eq!(
        (config.topic_value(&none, "retention.ms"), config.topic_value(&own, "retention.ms")),
        ("9".into(), "5".into())
    );
    let config = Config { segment_bytes: 77, ..Config::default() };
    assert_eq!(config.topic_value(&none, "segment.bytes"), "77");
    assert_eq!(config.topic_value(&none, "no.such.config"), "");
}

#[test]
fn unsupported_values_are_rejected() {
    let mut config = Config::default();
    let mut error = |pair: &str| config.set_pair(pair).unwrap_err().to_string();
    assert_eq!(
        error("create.topic.policy.class.name=com.example.Policy"),
        "create.topic.policy.class.name: only the default is supported"
    );
    assert_eq!(error("log.roll.hours=0"), "log.roll.hours: '0': the value must be at least 1");
    assert!(error("authorizer.class.name=A").contains("only Kafka's StandardAuthorizer is supported"));
    config.set_pair("ssl.keystore.location=k.jks").unwrap();
    config.set_pair("security.inter.broker.protocol=PLAINTEXT").unwrap();
    config.set_pair("num.network.threads=5").unwrap();
    assert_eq!(config.text("num.network.threads"), "5");
}

#[test]
fn configurations_without_an_effect_are_known() {
    for name in ["segment.bytes", "log.segment.bytes", "log.cleaner.threads", "consumer.session.timeout.ms", "node.id"]
    {
        assert!(has_effect(name), "{name}");
    }
    for name in ["log.cleaner.io.buffer.size", "log.cleaner.io.buffer.load.factor", "preallocate", "log.preallocate"] {
        assert!(!has_effect(name), "{name}");
    }
    assert!(!has_effect("num.io.threads") && !has_effect("streams.session.timeout.ms"));
    assert!(effect::WITHOUT_EFFECT.iter().all(|name| TopicConfig::named(name).is_some()));
}

#[test]
fn each_configuration_without_an_effect_has_a_consequence() {
    let names = BrokerConfig::all().map(|row| row.name).chain(TOPIC_CONFIGS.iter().map(|row| row.name));
    let names: Vec<_> = names.chain(group::GROUP_CONFIGS.iter().map(|row| row.name)).collect();
    let wrong: Vec<_> = names.iter().filter(|n| has_effect(n) == consequences::consequence(n).is_some()).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
    let of_listener = ["num.partitions", "plain.sasl.jaas.config"].map(|key| format!("listener.name.a.{key}"));
    assert_eq!(consequences::consequence(&of_listener[1]), consequences::consequence("sasl.jaas.config"));
    assert!(consequences::consequence(&of_listener[0]).is_some());
}

#[test]
fn a_broker_without_a_controller_is_rejected() {
    let mut config = Config::default();
    config.set("process.roles", "broker").unwrap();
    assert!(config.check().is_err());
    config.set("controller.quorum.voters", "1@localhost:1").unwrap();
    assert!(config.check().is_err(), "node 1 is a voter but no controller");
    config.set("controller.quorum.voters", "2@localhost:1").unwrap();
    assert_eq!(config.check(), Ok(()));
}
