//! `bellwether guarantees` on a user's own configuration files and cluster.

use std::process::{Command, Output};

use bellwether_client::{Client, ClientConfig};
use serde_json::{Value, json};

use crate::support::{BELLWETHER, launch_broker};

const SAFE: &str = "default.replication.factor=3\nmin.insync.replicas=2\n";
/// Skips the searches, for tests of how files are read.
const ONLY_READ: &str = "--max-seconds 0";

/// Runs the command in a directory with these files.
fn run(files: &[(&str, &[u8])], options: &str) -> Output {
    let dir = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, bytes)| std::fs::write(dir.path().join(name), bytes).unwrap());
    Command::new(BELLWETHER).current_dir(&dir).arg("guarantees").args(options.split_whitespace()).output().unwrap()
}

/// The exit code and the JSON.
#[track_caller]
fn ask_about(files: &[(&str, &[u8])], options: &str) -> (i32, Value) {
    let output = run(files, &format!("--format json {options}"));
    let json = serde_json::from_slice(&output.stdout);
    (output.status.code().unwrap(), json.unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr))))
}

/// Like [`ask_about`], with one file for the brokers and one for both clients.
#[track_caller]
fn ask(server: &str, clients: &str, options: &str) -> (i32, Value) {
    let files = [("server", server.as_bytes()), ("clients", clients.as_bytes())];
    ask_about(&files, &format!("--config server --producer clients --consumer clients {options}"))
}

fn of<'a>(json: &'a Value, question: &str) -> &'a Value {
    json["answers"].as_array().unwrap().iter().find(|answer| answer["question"] == question).unwrap()
}

#[test]
fn no_loss_holds_only_with_safe_settings_in_bellwethers_protocol() {
    let (code, safe) = ask(SAFE, "acks=all", "--require no-loss");
    let lost = of(&safe, "lost");
    assert_eq!((code, &safe["required"], &lost["answer"]), (0, &json!({"no-loss": true}), &json!("never")));
    assert_eq!(lost["on_kafka"]["page"], "findings/reelected-leader.md");
    assert_eq!(lost["brokers_down"], json!({"writes": 1, "reads": 1, "exact": true}));
    assert!(lost["faults"].as_array().unwrap().contains(&json!("lost disk writes")), "{lost}");

    may_lose("", "acks=1", "", &json!(["acks=all"]));
    may_lose("min.insync.replicas=1", "acks=all", "", &json!(["min.insync.replicas=2"]));
    may_lose("", "acks=all", "--as kafka-4.4", &Value::Null);
}

#[test]
fn never_lost_names_the_faults_that_it_allows() {
    let sentence = |options: &str| of(&ask(SAFE, "acks=all", options).1, "lost")["sentence"].to_string();
    assert!(sentence("").contains("as long as at most one broker at a time crashes or loses its disk"));
    assert!(sentence("--topic-config min.insync.replicas=3").contains("as long as at most 2 brokers at a time"));
}

#[test]
fn flushing_each_record_saves_it_from_a_power_cut_in_its_only_rack() {
    let advice =
        |options: &str| of(&ask(SAFE, "acks=all", &format!("--racks 1 {options}")).1, "lost")["advice"].to_string();
    assert!(advice("").contains("an acknowledged record may be lost"));
    assert!(advice("--topic-config flush.messages=1").contains("an acknowledged record survives"));
}

#[test]
fn no_loss_does_not_hold_if_a_byte_order_mark_hides_a_setting_from_kafka() {
    let server = "\u{feff}min.insync.replicas=2\ndefault.replication.factor=3\n";
    let output = run(&[("server.properties", server.as_bytes())], "--config server.properties --require no-loss");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("byte-order mark"));
}

#[test]
fn nothing_can_be_required_of_a_file_that_was_not_understood() {
    let code = |name: &str, text: &str| {
        let files = [("server", SAFE.as_bytes()), (name, text.as_bytes())];
        run(&files, &format!("--config server --producer {name} --require no-loss {ONLY_READ}")).status.code()
    };
    let unread = [
        ("README.md", "# Orders\n\nThis service writes orders to Kafka, as fast as it can.\n"),
        ("app.properties", "KAFKA_PRODUCER_ACKS=0\n"),
        ("app.properties", "kafka.acksMode=0\n"),
        ("app.toml", "[kafka]\nrequired_acks = 0\n"),
        ("app.properties", "mp.messaging.incoming.orders.connector=smallrye-kafka\n"),
        ("topic.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nspec: {replicas: 3}\n"),
        ("main.tf", "variable \"acks\" {}\n"),
    ];
    for (name, text) in unread {
        assert_eq!(code(name, text), Some(2), "{text}");
    }
    // These files are accepted. The exit code is 3 only because the searches have no time.
    for text in [
        "",
        "client.id=orders\nlinger.ms=5\n",
        "spring.application.name=a\nhttp.retries=0\n",
        "spring.kafka.consumer.group-id=a\n",
    ] {
        assert_eq!(code("app.properties", text), Some(3), "{text}");
    }
}

/// Asserts that these departures from the safe settings can lose a record, and that the advice is `change`.
#[track_caller]
fn may_lose(server: &str, producer: &str, options: &str, change: &Value) {
    let (code, json) = ask(&format!("{SAFE}{server}"), producer, &format!("--require no-loss {options}"));
    let lost = of(&json, "lost");
    assert_eq!((code, &json["ok"], &lost["answer"], &lost["change"]), (1, &json!(false), &json!("may"), change));
    assert!(lost["example"]["wrong"].as_str().unwrap().contains("lacks record 0"), "{lost}");
    let marks = lost["example"]["marks"].as_array().unwrap();
    assert!(marks.iter().any(|mark| mark["kind"] == "fault"), "{lost}");
    assert_eq!(marks.iter().any(|mark| mark["rule"].is_string()), change.is_null(), "{lost}");
    assert_eq!(lost["finding"].is_null(), !change.is_null(), "{lost}");
}

#[test]
fn the_text_names_the_protocol_and_what_is_recorded() {
    let text = |options| String::from_utf8(run(&[("server", SAFE.as_bytes())], options).stdout).unwrap();
    let short = text("--config server");
    assert!(short.lines().count() < 30 && !short.contains("states") && !short.contains("specs/"), "{short}");
    assert!(short.contains("    brokers   min.insync.replicas=2 (server:2)\n"), "{short}");
    let design = text("--config server --require in-order --verbose");
    assert!(design.starts_with("What is required (in-order) holds within the explored bounds.\n"), "{design}");
    assert!(design.contains("These answers are for Bellwether's protocol (--as design)"), "{design}");
    assert!(
        design.contains("(bellwether spec leader.forgets-followers)") && design.contains("from a recorded exploration")
    );
    assert!(design.ends_with("Required: in-order holds in the explored bounds.\n"), "{design}");
    let kafka = text("--config server --as kafka-4.4 --verbose");
    assert!(kafka.contains("No sensible setting rules it out") && kafka.contains("29. "), "{kafka}");
}

#[test]
fn the_text_opens_with_the_result_and_the_worst_problem() {
    let opening = |producer: &str, options: &str| {
        let files = [("server", SAFE.as_bytes()), ("producer", producer.as_bytes())];
        let output = run(&files, &format!("--config server --producer producer {options}"));
        String::from_utf8(output.stdout).unwrap().lines().step_by(2).take(2).collect::<Vec<_>>().join(" | ")
    };
    assert_eq!(
        opening("", ""),
        "With these settings, a consumer group may miss a record, and 1 other problem is possible; in the model of \
         Apache Kafka 4.4, an acknowledged record may be lost. | A consumer group may miss a record."
    );
    assert_eq!(
        opening("acks=1", "--require in-order"),
        "The required guarantee in-order does not hold: the producer may reorder records. | The producer may reorder \
         records."
    );
    let required = opening("", "--require no-loss");
    assert!(
        required.contains("Bellwether's protocol, which decides the exit code; in the model of Apache"),
        "{required}"
    );
    assert!(required.contains("add --as kafka-4.4"), "{required}");
    assert!(opening("ack=1", "").contains("some settings were not understood"));
    assert!(opening("", "--require no-loss --max-seconds 0").starts_with("INCOMPLETE: "));
}

#[test]
fn the_number_of_crashes_with_data_loss_is_among_the_assumptions() {
    let (_, json) = ask(SAFE, "", &format!("--crashes-with-data-loss 2 {ONLY_READ}"));
    assert!(json["assumptions"][0].as_str().unwrap().contains("two crashes may lose"), "{}", json["assumptions"]);
}

#[test]
fn exactly_once_holds_with_transactions_and_not_without() {
    let consumer = "auto.offset.reset=earliest\n";
    let options = "--client librdkafka --require exactly-once";
    assert_eq!(ask(SAFE, &format!("{consumer}transactional.id=a"), options).0, 0);
    let (code, json) = ask(SAFE, consumer, options);
    assert_eq!(
        (code, &of(&json, "missed")["answer"], &of(&json, "twice")["answer"]),
        (1, &json!("may"), &json!("may"))
    );
}

#[test]
fn files_as_people_save_them_read_like_clean_ones() {
    let utf16 =
        |text: &str| [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let server = utf16(
        "# für alle\r\ndefault.replication.factor : 3 \r\nmin.insync.replicas 2\r\nunclean.leader.election.enable=FALSE\r\n",
    );
    let files = [("s", &server[..]), ("p", b"\xef\xbb\xbfacks = ALL\renable.idempotence=False\r")];
    let (_, saved) = ask_about(&files, &format!("--config s --producer p {ONLY_READ}"));
    let (_, clean) = ask(SAFE, "enable.idempotence=false", ONLY_READ);
    assert_eq!((&saved["assumptions"], &saved["notes"]), (&clean["assumptions"], &json!([])));
    assert_eq!(of(&saved, "lost"), of(&clean, "lost"));
}

#[test]
fn a_spring_file_configures_both_clients() {
    let yaml = "spring:\n  kafka:\n    properties:\n      acks: 0\n    producer:\n      acks: ${ACKS:1}\n      properties:\n        \
                \"[max.in.flight.requests.per.connection]\": 1\n    consumer:\n      autoOffsetReset: earliest\n---\n\
                spring.config.activate.on-profile: prod\nspring.kafka.producer.acks: all\n";
    let properties = "spring.kafka.producer.acks=all\nspring.kafka.producer.properties.acks=1\n\
                      spring.kafka.properties[max.in.flight.requests.per.connection]=1\n\
                      spring.kafka.producer.enable.idempotence=true\nspring.kafka.consumer.auto-offset-reset=earliest\n";
    for (name, text, option, note) in [
        ("application.YML", yaml, "--producer", "with profile prod. Choose with --select."),
        ("application.properties", properties, "--config", "application.properties: line 4: "),
    ] {
        let (_, json) = ask_about(&[(name, text.as_bytes())], &format!("{option} {name} {ONLY_READ}"));
        let assumed = json["assumptions"].to_string();
        assert!(
            assumed.contains("acks=1, idempotence off, retries on, one request") && assumed.contains("skips nothing"),
            "{assumed}"
        );
        assert!(json["notes"].to_string().contains(note), "{}", json["notes"]);
    }
}

#[test]
fn the_readers_of_lint_serve_too_and_each_value_names_its_source() {
    let kafka = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: a}\nspec:\n  kafka:\n    version: 3.9.0\n    \
                 replicas: 3\n    config:\n      default.replication.factor: 3\n      min.insync.replicas: 2\n    listeners: []\n";
    let channels = "mp.messaging.outgoing.fast.connector=smallrye-kafka\nmp.messaging.outgoing.safe.connector=smallrye-kafka\n\
                    mp.messaging.outgoing.safe.acks=all\n";
    let files = [("kafka.yaml", kafka.as_bytes()), ("application.properties", channels.as_bytes())];
    let options = "--config kafka.yaml --producer application.properties";
    let source = |json: &Value, setting: &str| {
        let source = json["sources"].as_array().unwrap().iter().find(|source| source["setting"] == setting).unwrap();
        format!("{} {}", source["value"].as_str().unwrap(), source["from"].as_str().unwrap())
    };
    let (_, weakest) = ask_about(&files, options);
    assert_eq!(of(&weakest, "lost")["change"], json!(["acks=all", "eligible.leader.replicas.version=1"]));
    assert_eq!(source(&weakest, "min.insync.replicas"), "2 kafka.yaml:10");
    assert_eq!(source(&weakest, "transaction.version"), "0 the default of Apache Kafka 3.9");
    assert!(source(&weakest, "acks").starts_with("1 the default of SmallRye"), "{}", weakest["sources"]);
    let (_, chosen) = ask_about(&files, &format!("{options} --select safe --require in-order"));
    assert_eq!((source(&chosen, "acks"), &chosen["ok"]), ("all application.properties:3".to_owned(), &json!(true)));
    for more in ["--require in-order", "--select other"] {
        assert_eq!(run(&files, &format!("{options} {more}")).status.code(), Some(2), "{more}");
    }
}

/// The exit code of `--require no-loss` with these files, of which `server` is safe.
fn no_loss(files: &[(&str, &str)], options: &str) -> i32 {
    let files: Vec<_> = files.iter().chain(&[("server", SAFE)]).map(|(name, text)| (*name, text.as_bytes())).collect();
    run(&files, &format!("--require no-loss {options}")).status.code().unwrap()
}

#[test]
fn every_topic_of_the_files_counts_on_its_own_cluster() {
    let resource = |kind: &str, metadata: &str, spec: String| {
        format!("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata: {{{metadata}}}\nspec: {{{spec}}}\n")
    };
    let cluster = |name: &str, brokers: u32, min_isr: u32| {
        let config = format!("default.replication.factor: 3, min.insync.replicas: {min_isr}");
        let spec = format!("kafka: {{replicas: {brokers}, listeners: [], config: {{{config}}}}}");
        resource("Kafka", &format!("name: {name}"), spec)
    };
    let topic = |spec: &str| resource("KafkaTopic", "name: t, labels: {strimzi.io/cluster: a}", spec.to_owned());
    let safe = topic("replicas: 3, config: {min.insync.replicas: 2}");
    let two = cluster("a", 3, 2) + &cluster("b", 3, 2) + &topic("replicas: 1");
    for (text, options, code) in [
        (safe.clone(), "", 0),
        (cluster("a", 3, 1) + &safe, "", 1),
        (cluster("a", 1, 2), "", 2),
        (two.clone(), "--select a", 1),
        (two, "--select b", 0),
    ] {
        assert_eq!(no_loss(&[("k.yaml", &text)], &format!("--config k.yaml {options}")), code, "{options} {text}");
    }
    let streams = "application.id=a\nbootstrap.servers=k:9092\nreplication.factor=1\n";
    assert_eq!(no_loss(&[("app.properties", streams)], "--config server --producer app.properties"), 1);
}

#[test]
fn a_selected_profile_includes_the_channels_that_it_does_not_change() {
    let channels = "mp.messaging.outgoing.a.connector=smallrye-kafka\nmp.messaging.outgoing.b.connector=smallrye-kafka\n\
                    %dev.mp.messaging.outgoing.b.acks=all\n";
    let code = |select: &str| {
        let options = format!("--config server --producer application.properties --select {select}");
        no_loss(&[("application.properties", channels)], &options)
    };
    assert_eq!(["dev", "b,dev", "a,dev"].map(code), [2, 0, 1]);
}

#[test]
fn a_profile_without_its_base_decides_only_what_its_own_lines_decide() {
    let code = |text: &str, more: &str| {
        let options = format!("--config server --producer application-prod.properties {more} {ONLY_READ}");
        no_loss(&[("application-prod.properties", &format!("spring.kafka.producer.{text}\n"))], &options)
    };
    assert_eq!([code("acks=all", ""), code("acks=all", "--require in-order"), code("retries=5", "")], [3, 2, 2]);
}

#[test]
fn a_plain_list_may_have_any_name_and_its_keys_show_the_client() {
    assert_eq!(no_loss(&[("producer.env", "acks 0\n")], "--config server --producer producer.env"), 1);
    let (_, json) = ask(SAFE, "metadata.broker.list=k:9092\nacks=${ACKS:all}\n", ONLY_READ);
    assert!(json["client"] == "librdkafka" && json["notes"].to_string().contains("acks is a placeholder"), "{json}");
}

#[test]
fn a_client_that_departs_from_the_model_gets_may_and_a_reproduction() {
    for (client, settings, guarantee, question) in
        [("kafkajs", "idempotent=true", "no-loss", "lost"), ("librdkafka", "max.in.flight=1", "in-order", "reordered")]
    {
        let (code, json) = ask(SAFE, settings, &format!("--client {client} --require {guarantee}"));
        let answer = of(&json, question);
        assert!(code == 1 && answer["answer"] == "may" && answer["change"].is_array(), "{answer}");
        let explained = crate::support::bellwether(["spec", answer["departure"]["id"].as_str().unwrap()]);
        assert!(explained.stdout.starts_with(b"deviation[client."), "{answer}");
    }
}

#[test]
fn settings_that_are_not_understood_are_named_without_their_values() {
    let clients = "min.insync.replicas=2\nrequest.required.acks=secret\nlinger.ms=5\nRETRIES=3\n\
                   orders.acks=1\ncallbacks=2\n";
    let (_, json) = ask("min.insync.replica=2\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\nlog.dirs=a", clients, ONLY_READ);
    let notes: Vec<&str> = json["notes"].as_array().unwrap().iter().map(|note| note.as_str().unwrap()).collect();
    let expected = [
        "clients: line 4: RETRIES is read as retries. Check that it takes effect in this spelling.",
        "clients: line 1: min.insync.replicas was not used: it is a setting of brokers or topics.",
        "clients: line 2: request.required.acks was not used: it is a setting of another client (--client librdkafka).",
        "clients: line 5: orders.acks was not understood. Do you mean acks?",
        "server: line 1: min.insync.replica was not understood. Do you mean min.insync.replicas?",
        "server: line 2: KAFKA_DEFAULT_REPLICATION_FACTOR was not understood. Do you mean default.replication.factor?",
    ];
    assert_eq!(notes, expected);
}

#[test]
fn a_share_consumer_is_told_that_the_answers_are_not_for_it() {
    let (_, json) = ask(SAFE, "share.acknowledgement.mode=explicit", ONLY_READ);
    assert!(json["notes"].to_string().contains("is for a share group, but"), "{}", json["notes"]);
}

#[test]
fn bad_input_is_refused_with_its_place() {
    let large = vec![b'#'; (4 << 20) + 1];
    for (name, bytes, options, error) in [
        ("f", &b"\nacks=2"[..], "--producer f", "f: line 2: acks is '2', but must be one of all, -1, 1, 0"),
        ("f", b"acks=${ACKS}\x1b", "--producer f", "'${ACKS}\\u{1b}'"),
        ("f", b"min.insync.replicas=0", "--config f", "a number of at least 1"),
        ("f.yml", b"a: b\nc: [", "--consumer f.yml", "f.yml: line "),
        ("f", &large, "--config f", "at most 4 MiB"),
        ("f", b"", "--config missing", "missing: No such file"),
        ("f", b"security.protocol=TLS", "--bootstrap 127.0.0.1:1 --command-config f", "is not PLAINTEXT, SSL"),
        ("f.txt", b"security.protocol=TLS", "--bootstrap 127.0.0.1:1 --command-config f.txt", "is not PLAINTEXT, SSL"),
        ("f", b"", "--producer - --consumer -", "only one file can be standard input"),
        ("f", b"", "groups --config f", "cannot be used with"),
    ] {
        let output = run(&[(name, bytes)], options);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && output.stdout.is_empty() && stderr.contains(error),
            "{options}: {stderr}"
        );
    }
}

#[test]
fn a_search_that_is_stopped_never_lets_a_guarantee_hold() {
    let (code, json) = ask(SAFE, "", "--require no-duplicate --max-seconds 0");
    assert_eq!(
        (code, &json["required"]["no-duplicate"], &of(&json, "repeated")["answer"]),
        (3, &Value::Null, &Value::Null)
    );
}

#[test]
fn the_topics_of_a_cluster_are_grouped_by_answer() {
    let flags = "--nodes 3 --listen 127.0.0.1:0 -c min.insync.replicas=2 -c offsets.topic.replication.factor=1 \
                 --topic a:1:3 --topic b:2:3 --topic single:1:1 --topic unclean:1:3 --topic y:1:3 --topic z:1:3";
    let broker = launch_broker(&flags.split_whitespace().collect::<Vec<_>>());
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let client = runtime.block_on(Client::connect(&broker.addresses(), ClientConfig::default())).unwrap();
    runtime.block_on(client.alter_config("unclean", "unclean.leader.election.enable", Some("true"))).unwrap();
    for (topic, min_isr) in [("y", "3"), ("z", "4")] {
        runtime.block_on(client.alter_config(topic, "min.insync.replicas", Some(min_isr))).unwrap();
    }
    runtime.block_on(client.coordinator("creates the topic")).unwrap();
    let groups = |options: &str| {
        let (code, json) = ask_about(&[], &format!("--bootstrap {} --require no-loss {options}", broker.bootstrap()));
        let of_topics = json["answers"].as_array().unwrap().iter().filter(|answer| answer["topics"].is_array());
        (code, of_topics.map(|answer| json!([answer["topics"], answer["answer"], answer["change"]])).collect::<Value>())
    };
    let expected = json!([
        [["single"], "may", ["3 replicas"]],
        [["unclean"], "may", ["unclean.leader.election.enable=false"]],
        [["a", "b"], "never", null],
        [["y", "z"], "never", null],
        [["__consumer_offsets"], "may", ["3 replicas for __consumer_offsets"]],
        [[], "never", null],
    ]);
    // A broker may not have learnt of the last changes yet.
    let seen = (0..20).map(|_| groups("")).find(|(_, seen)| *seen == expected).unwrap_or_else(|| groups(""));
    assert_eq!(seen, (1, expected));

    let (code, pretended) = groups("--replicas 3 --topic-config unclean.leader.election.enable=false");
    assert_eq!(
        (code, &pretended[0][0], &pretended[0][1]),
        (1, &json!(["a", "b", "single", "unclean"]), &json!("never"))
    );
}

mod deep {
    use super::*;

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn each_further_way_to_lose_a_record_gets_its_own_advice() {
        let unclean = json!(["unclean.leader.election.enable=false"]);
        may_lose("unclean.leader.election.enable=true", "acks=all", "", &unclean);
        may_lose("eligible.leader.replicas.version=0", "", "", &json!(["eligible.leader.replicas.version=1"]));
        may_lose("", "", "--crashes-with-data-loss 2", &json!(["min.insync.replicas=3"]));
        let all_three = json!(["acks=all", "3 replicas", "min.insync.replicas=2"]);
        may_lose("", "acks=0", "--replicas 1 --topic-config min.insync.replicas=1", &all_three);
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn each_client_has_its_own_defaults() {
        for (client, expected, first_change) in [
            ("java", "never never never may", "auto.offset.reset=earliest"),
            ("kafka-python", "never never never may", "auto_offset_reset=earliest"),
            ("franz-go", "never never never never", "TransactionalID=ID"),
            ("librdkafka", "never may may may", "enable.idempotence=true"),
            ("kafkajs", "may may may may", "acks=-1"),
            ("sarama", "may may may may", "Producer.RequiredAcks=WaitForAll"),
        ] {
            let (_, json) = ask(SAFE, "", &format!("--client {client}"));
            let answers =
                ["lost", "repeated", "reordered", "missed"].map(|name| of(&json, name)["answer"].as_str().unwrap());
            let change = json["answers"].as_array().unwrap().iter().find_map(|answer| answer["change"][0].as_str());
            assert!(
                answers.join(" ") == expected && change.unwrap().starts_with(first_change),
                "{client}: {answers:?} {change:?}"
            );
        }
    }

    #[test]
    #[ignore = "slow: explores millions of states"]
    fn exactly_once_needs_every_one_of_its_settings() {
        let clients = "transactional.id=a\nisolation.level=read_committed\nauto.offset.reset=earliest\n";
        let all = "--require no-loss,no-duplicate,in-order,at-least-once,exactly-once";
        assert_eq!(ask(SAFE, clients, all).0, 0);
        for (server, client, question) in [
            ("", "transactional.id=", "twice"),
            ("", "isolation.level=read_uncommitted", "twice"),
            ("", "auto.offset.reset=latest", "missed"),
            ("transaction.version=1", "", "twice"),
            ("offsets.topic.replication.factor=1", "", "twice"),
            ("transaction.state.log.min.isr=1", "", "transactions-lost"),
        ] {
            let (code, json) = ask(&format!("{SAFE}{server}"), &format!("{clients}{client}"), all);
            let answer = of(&json, question);
            assert_eq!(
                (code, &json["required"]["exactly-once"], &json["required"]["no-loss"]),
                (1, &json!(false), &json!(true))
            );
            assert!(
                answer["example"]["steps"][0].is_string() && answer["change"].as_array().unwrap().len() == 1,
                "{answer}"
            );
        }
    }
}
