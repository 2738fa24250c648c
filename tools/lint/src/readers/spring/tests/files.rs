//! Tests of profiles, imports and the precedence of files.

use super::*;

const PROD: &str = "application-prod.properties";
const DEV: &str = "application-dev.properties";
const QA: &str = "application-qa.properties";
const ONE: &str = "K.producer.acks=1\n";
const ALL: &str = "K.producer.acks=all\n";
const OUTPUT: &str = "S.kafka.binder.min-partition-count=2\nS.bindings.a-out-0.destination=a\n";

/// The places of the errors, and of what was not read.
#[track_caller]
fn places(files: &[(&str, &str)]) -> Vec<String> {
    let place = |line: String| line.split(" set ").next().unwrap().trim_start_matches("acks ").to_owned();
    of_files(files, Severity::Error).into_iter().map(place).collect()
}

#[test]
fn each_profile_is_judged_on_top_of_the_base() {
    let yaml = long("K.producer.acks: all\n---\nspring.config.activate.on-profile: prod\nK.producer.acks: 1\n");
    let report = report(&[("application.yml", &yaml)], &Options::default());
    assert_eq!(short(lines(&report, Severity::Error)), ["acks application.yml:4 set K.producer.acks=all"]);
    assert!(report.findings[0].message.contains("the Spring application with profile prod has"));
    assert_eq!(places(&[(FILE, ONE), (PROD, ALL)]), ["1"]);
    assert_eq!(places(&[(FILE, "K.producer.acks=${level}\nlevel=all"), (PROD, "level=0")]), [format!("{PROD}:1")]);
}

#[test]
fn a_profile_that_changes_nothing_is_not_reported_again() {
    assert_eq!(
        counts(&format!("{ALL}#---\nspring.profiles=a\nK.producer.batch-size=9\nK.bootstrap-servers=k")),
        [1, 0, 0]
    );
    assert_eq!(counts(&format!("{ALL}#---\nspring.profiles=a\nK.producer.retries=9")), [2, 0, 0]);
}

#[test]
fn a_base_that_cannot_run_by_itself_is_not_judged() {
    let active = format!("{ONE}spring.profiles.active=${{PROFILE:prod}}");
    assert_eq!(places(&[(FILE, &active), (PROD, ALL)]), NONE);
    // This profile inherits the line, although its file has nothing about Kafka.
    assert_eq!(places(&[(FILE, &active), (PROD, ALL), (DEV, "server.port=1")]), ["1"]);

    let brokers = format!("{ALL}K.bootstrap-servers=k:9092");
    assert_eq!(places(&[(FILE, OUTPUT), (PROD, ALL)]), ["1"]);
    assert_eq!(places(&[(FILE, OUTPUT), (PROD, &brokers)]), NONE);
    assert_eq!(places(&[(FILE, &format!("{OUTPUT}spring.profiles.active=@profile@")), (PROD, ALL)]), NONE);
    // The brokers may come from a variable, so a line that somebody wrote still counts.
    assert_eq!(places(&[(FILE, ONE), (PROD, &brokers)]), ["1"]);

    assert_eq!(places(&[(FILE, "K.producer.acks=${app.level}"), (PROD, "app.level=all")]), NONE);
    let rest = "K.producer.acks=${app.level:0}\nK.producer.retries=${app.retries}";
    assert_eq!(places(&[(FILE, rest), (DEV, "app.level=all\napp.retries=3")]), ["1"]);
    assert_eq!(places(&[(FILE, "K.producer.acks=${LEVEL}"), (PROD, "LEVEL=all")]), ["unread 1"]);
}

#[test]
fn a_profile_for_development_does_not_hide_the_base() {
    let base = format!("{ONE}spring.profiles.active=dev");
    assert_eq!(places(&[(FILE, &base), (DEV, ALL)]), ["1"]);
    assert_eq!(places(&[(FILE, &base), (DEV, ALL), (PROD, ALL)]), NONE);
}

#[test]
fn a_file_for_development_has_errors_only_if_production_uses_it() {
    let with = |choice| places(&[(FILE, choice), (DEV, ONE), (PROD, ALL)]);
    assert_eq!(with("spring.profiles.active=dev"), NONE);
    assert_eq!(with("spring.profiles.group.prod=dev"), [format!("{DEV}:1")]);
    assert_eq!(with("spring.profiles.active=prod,dev"), [format!("{DEV}:1")]);
}

#[test]
fn later_profiles_override_earlier_ones() {
    for (choice, expected) in [
        ("spring.profiles.active=qa,prod", 0),
        ("spring.profiles.active[0]=prod\nspring.profiles.active[1]=qa", 1),
        ("spring.profiles.include=qa\nspring.profiles.active=prod", 0),
        ("spring.profiles.include=prod\nspring.profiles.active=qa", 1),
        ("spring.profiles.group.live=qa,prod", 0),
        ("spring.profiles.group.prod=qa", 1),
    ] {
        assert_eq!(places(&[(FILE, choice), (QA, ONE), (PROD, ALL)]).len(), expected, "{choice}");
    }
    assert_eq!(places(&[(QA, &format!("{ONE}spring.profiles.include=prod")), (PROD, ALL)]), NONE);
    assert_eq!(places(&[(FILE, ONE), ("application-default.properties", ALL)]), NONE);
}

#[test]
fn a_part_with_an_expression_is_judged_with_profiles_that_satisfy_it() {
    let file = |base, condition: &str, own| format!("{base}#---\nspring.config.activate.{condition}\n{own}");
    for condition in ["on-profile=a,b", "on-profile=a & (b | c) & !d", "on-profile=!a", "on-cloud-platform=kubernetes"]
    {
        assert_eq!(places(&[(FILE, &file(ALL, condition, ONE))]), ["4"], "{condition}");
    }
    assert_eq!(places(&[(FILE, &file(ONE, "on-profile=!a", ALL))]), ["1"]);
    assert_eq!(places(&[(FILE, &file(ONE, "on-profile=a | !a", ALL))]), NONE);
    // A part that is unread hides no unsafe line.
    assert_eq!(places(&[(FILE, &file(ALL, "on-profile=a & !a", ONE))]), ["4", "unread 3"]);
}

#[test]
fn files_override_each_other_in_springs_order() {
    let order = ["bootstrap.yml", "application.yaml", "application.yml", FILE, "config/application.yml"];
    for pair in order.windows(2) {
        let [low, high] = [pair[0], pair[1]].map(|name| format!("src/main/resources/{name}"));
        let [one, all] = ["K.producer.acks: 1", "K.producer.acks: all"];
        assert_eq!(places(&[(&low, one), (&high, all)]), NONE, "{high}");
        assert_eq!(places(&[(&low, all), (&high, one)]), [format!("{high}:1")]);
    }
    let sample = "application.properties.example";
    let notes = of_files(&[(FILE, ALL), (sample, ONE)], Severity::Note);
    assert!(notes.iter().any(|note| note.starts_with(&format!("acks {sample}:1"))), "{notes:?}");
}

#[test]
fn a_profile_for_tests_inherits_from_the_main_files() {
    let main = ("src/main/resources/application.properties", &*format!("{OUTPUT}{ALL}"));
    let test = (
        "src/test/resources/application-test.properties",
        "S.kafka.binder.brokers=t\nS.bindings.b-out-0.destination=b",
    );
    assert_eq!(places(&[main, test]), NONE);
    assert_eq!(places(&[test]).len(), 1);
}

#[test]
fn an_imported_file_overrides_the_file_that_imports_it() {
    let importing = |location: &str| format!("{ONE}spring.config.import={location}");
    assert_eq!(places(&[(FILE, &importing("classpath:more/k.properties")), ("more/k.properties", ALL)]), NONE);
    let cycle = format!("{ALL}spring.config.import=application.properties");
    assert_eq!(places(&[(FILE, &importing("k.properties")), ("k.properties", &cycle)]), NONE);
    let variant = [(FILE, &*importing("k.properties")), ("k.properties", ALL), ("k-eu.properties", ONE)];
    assert_eq!(places(&variant), ["k-eu.properties:1"]);

    let with_env = "K.producer.acks=${LEVEL}\nspring.config.import=optional:file:.env[.properties]";
    assert_eq!(places(&[("src/main/resources/application.properties", with_env), (".env", "LEVEL=0")]), [".env:1"]);
}

#[test]
fn an_import_that_is_not_among_the_files_is_unread() {
    let with = |location: &str| places(&[(FILE, &format!("{OUTPUT}spring.config.import={location}"))]);
    for location in ["classpath:gone.yml", "file:/etc/app.yml", "optional:configserver:http://c", "optional:consul:"] {
        assert_eq!(with(location), ["unread 3"], "{location}");
    }
    for location in ["optional:gone.yml", "vault://secret/app", "configserver:\nspring.cloud.config.enabled=false"] {
        assert_eq!(with(location), ["1"], "{location}");
    }
}

#[test]
fn the_files_of_a_config_server_inherit_from_its_shared_file() {
    let shared = ("repo/application.properties", "S.kafka.binder.brokers=k");
    let orders = ("repo/orders.properties", "S.bindings.a-out-0.destination=a\nS.kafka.binder.required-acks=all");
    assert_eq!(places(&[shared, orders, ("repo/orders-prod.properties", "S.bindings.b-out-0.destination=b")]), NONE);
    assert_eq!(places(&[shared, orders, ("repo/orders-eu.properties", ONE)]), ["repo/orders-eu.properties:1"]);
    // A file with bindings is an application itself.
    assert_eq!(places(&[(FILE, OUTPUT), ("other.properties", ALL)]), ["1"]);
    let archive = ("repo/orders-archive.properties", "S.bindings.b-out-0.destination=b");
    assert_eq!(places(&[shared, orders, archive]), ["repo/application.properties:1"]);
}

#[test]
fn a_config_server_in_the_repository_overrides_its_client() {
    let own = format!("{ONE}spring.application.name=orders\nspring.config.import=configserver:");
    let client = ("orders/src/main/resources/application.properties", &*own);
    assert_eq!(places(&[client, ("elsewhere/orders.properties", ALL)]), NONE);
    let without_kafka = ("config-server/src/main/resources/shared/orders.yml", "server.port: 1");
    assert_eq!(places(&[client, without_kafka]), [format!("{}:1", client.0)]);
}

#[test]
fn a_container_leaves_the_files_of_its_config_server_to_their_application() {
    let compose = "services:\n  orders:\n    image: orders\n    environment:\n      SPRING_APPLICATION_NAME: orders\n      \
                   SPRING_CONFIG_IMPORT: configserver:http://c\n      SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS: k\n";
    let with = |text| of_files(&[("a/compose.yml", compose), ("config/orders.properties", text)], Severity::Error);
    assert_eq!(with(OUTPUT), ["acks config/orders.properties:1 set S.kafka.binder.required-acks=all"]);
    assert_eq!(with("server.port=1"), NONE);
    assert_eq!(places(&[("a/compose.yml", compose)]), ["unread a/compose.yml:6"]);
}

#[test]
fn settings_below_a_key_of_a_charts_values_are_read() {
    let lines = "    S.kafka.binder.brokers: k\n    S.bindings.a-out-0.destination: a\n";
    let (mapping, block) = (format!("app:\n  config:\n{lines}"), format!("app:\n  applicationYaml: |\n{lines}"));
    for text in [&mapping, &block, &block.replace(": k", "=k").replace(": a", "=a")] {
        assert_eq!(places(&[("values.yaml", text)]), ["values.yaml:3"], "{text}");
    }
    // Helm merges mappings, and replaces blocks.
    let safe = "    S.kafka.binder.required-acks: all\n";
    assert_eq!(places(&[("values.yaml", &format!("{mapping}{safe}")), ("values-eu.yaml", &mapping)]), NONE);
    assert_eq!(places(&[("values.yaml", &format!("{block}{safe}")), ("values-eu.yaml", &block)]), ["values-eu.yaml:3"]);
}

#[test]
fn a_nested_client_is_reported_once() {
    for text in [
        "apiVersion: v1\nkind: ConfigMap\ndata:\n  application.yml: |\n    K.producer.acks: 1\n",
        "apiVersion: v1\nkind: ConfigMap\ndata:\n  K.producer.acks: '1'\n",
        "services:\n  a:\n    image: a\n    environment:\n      K.producer.acks: 1\n",
        "app:\n  spring:\n    kafka.streams.properties: {num.stream.threads: 2, acks: 1}\n",
    ] {
        let report = report(&[("a.yaml", &long(text))], &Options::default());
        assert_eq!((report.read.producers, lines(&report, Severity::Error).len()), (1, 1), "{text}");
    }
}

#[test]
fn a_named_file_gets_what_it_inherits_but_not_its_siblings() {
    let files = [(FILE, ALL), (DEV, ONE), (PROD, "K.producer.retries=3")];
    assert_eq!(of_one_file(&files, FILE), NONE);
    assert_eq!(of_one_file(&files, PROD), NONE);
    assert_eq!(of_one_file(&files, DEV), [format!("acks {DEV}:1 set K.producer.acks=all")]);
    let files = [(FILE, ONE), (DEV, ALL), (PROD, "K.producer.retries=3")];
    assert_eq!(of_one_file(&files, PROD), ["acks 1 set K.producer.acks=all"]);
    assert_eq!(of_one_file(&files, DEV), NONE);
}

#[test]
fn the_files_of_a_config_map_belong_together() {
    use crate::source::{Document, Format};
    let text = long(&format!("{FILE}: |\n  K.producer.acks=0\n  K.producer.retries=3\n{PROD}: |\n  {ALL}"));
    let outer = Document::of_file("map.yaml".as_ref(), Format::Yaml, &text);
    let mut repository = crate::repository::Repository::default();
    for (name, node) in outer.parts[0].fields() {
        repository.add(outer.embedded("ConfigMap billing", name, Format::Properties, node).into());
    }
    let found = crate::readers::read_tools(&mut repository);
    let described = found.applications.iter().map(|application| {
        let entries = &application.producer.as_ref().unwrap().entries;
        (application.name.as_str(), entries.iter().filter_map(|entry| entry.place()?.line).collect::<Vec<_>>())
    });
    let name = "the Spring application in ConfigMap billing";
    assert_eq!(Vec::from_iter(described), [(name, vec![2, 3]), (&format!("{name} with profile prod"), vec![5, 3])]);
}

/// Checks that each file overrides those before it. `R/` stands for the resources, and the extension is left out.
#[track_caller]
fn assert_order(files: &[(&str, &str)]) {
    let name = |short: &str| format!("{}.properties", short.replace("R/", "a/src/main/resources/"));
    for (highest, (winner, _)) in files.iter().enumerate() {
        let file = |(nth, (short, rest)): (usize, &(&str, &str))| {
            (name(short), format!("{}{rest}", if nth <= highest { ONE } else { "" }))
        };
        let all: Vec<_> = files.iter().enumerate().map(file).collect();
        let all: Vec<_> = all.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
        assert_eq!(places(&all), [format!("{}:1", name(winner))]);
    }
}

const IMPORTS: &str = "spring.application.name=orders\nspring.profiles.active=prod\nspring.config.import=";

#[test]
fn the_file_of_a_profile_overrides_an_import_but_not_its_profile() {
    for (location, base) in
        [("configserver:", "config-repo/orders"), ("k.properties", "R/k"), ("file:./k/", "a/k/application")]
    {
        let (own, of_profile) = (format!("{IMPORTS}{location}"), format!("{base}-prod"));
        assert_order(&[("R/application", &own), (base, ""), ("R/application-prod", ""), (&of_profile, "")]);
    }
}

#[test]
fn a_file_that_is_imported_twice_keeps_its_first_rank() {
    let again = ("R/application-prod", "spring.config.import=k.properties");
    assert_order(&[("R/application", &format!("{IMPORTS}k.properties")), ("R/k", ""), again]);
}

#[test]
fn an_import_from_a_folder_of_the_class_path_gets_no_file_of_another_folder() {
    let (shared, of_profile) = ("spring.config.import=optional:classpath:k/", "spring.config.import=file:./shared/");
    assert_order(&[
        ("R/application", &format!("{IMPORTS}classpath:k/")),
        ("R/application-prod", of_profile),
        ("a/shared/application", shared),
        ("R/k/application-prod", ""),
    ]);
}

#[test]
fn the_working_directory_overrides_the_class_path() {
    let names = ["R/application-prod", "a/application", "a/config/application", "a/config/k/application"];
    assert_order(&[&[("R/application", IMPORTS)][..], &names.map(|name| (name, ""))].concat());
    let [main, eu, us] = ["src/main/resources", "config/eu", "config/us"].map(|folder| format!("{folder}/{FILE}"));
    assert_eq!(places(&[(&main, ALL), (&eu, ONE), (&us, ALL)]), [format!("{eu}:1")]);
}

#[test]
fn every_file_adds_to_the_included_profiles() {
    let (low, high) =
        (("R/application", "spring.profiles.include=eu"), ("R/config/application", "spring.profiles.include=us"));
    assert_order(&[low, high, ("R/application-us", ""), ("R/application-eu", "")]);
}

#[test]
fn a_config_server_keeps_its_place_among_imports_with_its_default_profile() {
    let own = ("R/application", &*format!("{IMPORTS}configserver:,k.properties"));
    assert_order(&[own, ("config-repo/orders", ""), ("config-repo/orders-default", ""), ("R/k", "")]);
    let late = ("R/application-prod", "spring.config.import=configserver:");
    let both = ("R/application", &*IMPORTS.replace("prod", "prod,default"));
    assert_order(&[
        both,
        late,
        ("config-repo/orders", ""),
        ("config-repo/orders-default", ""),
        ("config-repo/orders-prod", ""),
    ]);
    // Here the first request lacks the application's name.
    let outside = ("a/application", "spring.config.import=configserver:,k.properties");
    assert_order(&[("R/application", IMPORTS), outside, ("a/k", ""), ("config-repo/orders", "")]);
}

#[test]
fn an_import_in_the_file_of_a_profile_also_gets_the_servers_default_profile() {
    let files = [
        (FILE, &*format!("{ALL}{IMPORTS}")),
        ("application-prod.properties", "spring.config.import=configserver:"),
        ("repo/orders.properties", "K.producer.acks=0"),
        ("repo/orders-default.properties", ONE),
    ];
    assert_eq!(places(&files), ["repo/orders-default.properties:1"]);
}

#[test]
fn an_import_that_lacks_the_applications_name_at_first_also_gets_the_servers_default_profile() {
    let files = [
        ("a/src/main/resources/application.properties", &*format!("{ALL}{IMPORTS}")),
        ("a/application.properties", "spring.config.import=configserver:"),
        ("config-repo/orders.properties", "K.producer.acks=0"),
        ("config-repo/orders-default.properties", ONE),
    ];
    assert_eq!(places(&files), ["config-repo/orders-default.properties:1"]);
}

#[test]
fn a_served_document_does_not_hide_a_line_from_the_profile_that_it_excludes() {
    let served = format!("{ONE}#---\nspring.config.activate.on-profile=!prod\n{ALL}");
    let files = [(FILE, &*format!("{IMPORTS}configserver:")), ("repo/orders.properties", &served)];
    assert_eq!(places(&files), ["repo/orders.properties:1"]);
}
