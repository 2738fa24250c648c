//! Tests Strimzi's resources from the file to the finding.

use crate::checks::Severity;
use crate::report::{self, Options};
use crate::testing::{self, NONE, errors, findings};

const SAFE: &str = "default.replication.factor: 3, min.insync.replicas: 2";
const UNSAFE: &str = "default.replication.factor: 1, min.insync.replicas: 2";

fn head(kind: &str, metadata: &str) -> String {
    format!("apiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata: {{{metadata}}}\nspec:\n")
}

/// `config` is on line 7, and `more` starts on line 8.
fn kafka(config: &str, more: &str) -> String {
    head("Kafka", "name: shop") + &format!("  kafka:\n    listeners: [plain]\n    config: {{{config}}}\n{more}\n---\n")
}

fn pool(name: &str, roles: &str, replicas: &str) -> String {
    let metadata = format!("name: {name}, labels: {{strimzi.io/cluster: shop}}");
    head("KafkaNodePool", &metadata) + &format!("  roles: [{roles}]\n  replicas: {replicas}\n---\n")
}

/// `spec` starts on line 5.
fn topic(spec: &str) -> String {
    head("KafkaTopic", "name: orders, labels: {strimzi.io/cluster: shop}") + spec + "\n"
}

fn one_replica(place: &str, count: u32) -> String {
    format!("replication-factor {place} set default.replication.factor={count}")
}

#[test]
fn a_topic_is_blamed_at_the_line_of_its_setting() {
    let lint = |replicas, unclean| {
        let spec = format!(
            "  replicas: {replicas}\n  config:\n    min.insync.replicas: 2\n    \
             unclean.leader.election.enable: {unclean}"
        );
        errors(&[("t.yaml", &(head("KafkaTopic", "name: orders") + &spec))])
    };
    assert_eq!(lint(1, false), ["replication-factor t.yaml:5 set replicas=3"]);
    assert!(matches!(&lint(3, true)[..], [one] if one.ends_with("t.yaml:8 set unclean.leader.election.enable=false")));
    assert_eq!(lint(3, false), NONE);
}

#[test]
fn a_missing_setting_is_repaired_in_the_clusters_config() {
    let file = kafka("default.replication.factor: 3", "");
    assert_eq!(
        errors(&[("k.yaml", &file)]),
        ["min-insync-replicas k.yaml:7 set spec.kafka.config.min.insync.replicas=2"]
    );
    let report = testing::report(&[("k.yaml", &file)], &Options::default());
    assert!(report.findings[0].message.contains("cluster shop has min.insync.replicas=1 (the default of Strimzi)"));
    assert_eq!(errors(&[("k.yaml", &kafka(SAFE, ""))]), NONE);
}

#[test]
fn only_pools_with_the_broker_role_count() {
    let lint = |pools: &[String]| errors(&[("k.yaml", &(kafka(UNSAFE, "") + &pools.concat()))]);
    assert_eq!(lint(&[pool("a", "controller", "3"), pool("b", "broker", "1")]), NONE);
    assert_eq!(lint(&[pool("a", "controller, broker", "1"), pool("b", "broker", "1")]), [one_replica("k.yaml:7", 2)]);
    assert_eq!(lint(&[pool("a", "broker", "1"), pool("b", "broker", "{{ .count }}")]), [one_replica("k.yaml:7", 3)]);
    assert_eq!(lint(&[pool("{{ $zone }}", "broker", "1")]), [one_replica("k.yaml:7", 3)]);
    assert_eq!(lint(&[pool("a", "broker", "1"), pool("b", "broker", "3").replace("shop", "other")]), NONE);
}

#[test]
fn replicas_count_unless_node_pools_replace_them() {
    let (single, large) = (kafka(UNSAFE, "    replicas: 1"), pool("a", "broker", "3"));
    assert_eq!(errors(&[("k.yaml", &single)]), NONE);
    assert_eq!(errors(&[("k.yaml", &(single.clone() + &large))]).len(), 1);
    assert_eq!(errors(&[("k.yaml", &(kafka(UNSAFE, "    replicas: 1\n  zookeeper: {replicas: 1}") + &large))]), NONE);
    let annotated = single.replace("name: shop", "name: shop, annotations: {strimzi.io/node-pools: enabled}");
    assert_eq!(errors(&[("k.yaml", &annotated)]).len(), 1);
}

#[test]
fn clusters_with_one_name_take_the_nearest_pools_and_topics() {
    let (cluster, small, large) = (kafka(UNSAFE, ""), pool("a", "broker", "1"), pool("b", "broker", "3"));
    let orders = topic("  replicas: 1");
    let files = [
        ("dev/k.yaml", &*cluster),
        ("dev/pools/p.yaml", &small),
        ("dev/t.yaml", &orders),
        ("prod/k.yaml", &cluster),
        ("prod/p.yaml", &large),
        ("prod/single.yaml", &(cluster.clone() + &small)),
        ("prod/t.yaml", &orders),
    ];
    assert_eq!(errors(&files), [&one_replica("prod/k.yaml:7", 3), "replication-factor prod/t.yaml:5 set replicas=3"]);
    assert_eq!(errors(&[("k.yaml", &(cluster.clone() + &small)), ("more.yaml", &large)]).len(), 1);
}

#[test]
fn a_named_file_gets_the_pools_beside_it_and_no_findings_of_its_siblings() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in [("k.yaml", kafka(UNSAFE, "")), ("p.yaml", pool("a", "broker", "2") + &topic("  replicas: 1"))]
    {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let path = folder.path().join("k.yaml");
    let report = report::lint(std::slice::from_ref(&path), &Options::default()).unwrap();
    assert_eq!(
        testing::lines(&report, Severity::Error),
        [one_replica(&format!("{}k.yaml:7", testing::prefix(folder.path())), 2)]
    );
}

#[test]
fn the_metadata_version_decides_the_feature_levels() {
    let lint = |more| findings(&[("k.yaml", &kafka(SAFE, more))], Severity::Warning);
    assert_eq!(lint("    version: 4.1.0"), NONE);
    for (more, line) in [
        ("    version: 4.1.0\n    metadataVersion: 4.0-IV3", 9),
        ("    version: 3.9.0", 8),
        ("    image: kafka:0.45.0-kafka-3.9.0", 8),
        ("  zookeeper: {replicas: 3}", 8),
    ] {
        assert!(lint(more)[0].starts_with(&format!("eligible-leader-replicas k.yaml:{line} ")), "{more}");
    }
}

#[test]
fn a_topic_without_replicas_has_the_default_of_its_cluster() {
    let files = [("k.yaml", &*kafka(UNSAFE, "")), ("t.yaml", &topic("  topicName: Orders_2"))];
    let report = testing::report(&files, &Options::default());
    assert_eq!(testing::lines(&report, Severity::Error), [one_replica("k.yaml:7", 3)]);
    let files = [("t.yaml", &*topic("  topicName: __consumer_offsets\n  replicas: 1"))];
    assert_eq!(errors(&files), ["offsets-replication-factor t.yaml:6 set replicas=3"]);
}

#[test]
fn settings_that_do_not_reach_kafka_are_not_trusted() {
    let missing = "min-insync-replicas k.yaml:7 set spec.kafka.config.min.insync.replicas=2";
    for (config, more, line) in [
        ("min.in.sync.replicas: 2", "", 7),
        ("broker.min.insync.replicas: 2", "", 7),
        ("min: {insync: {replicas: 2}}", "", 7),
        ("zookeeper.connect: zk", "", 7),
        ("", "    min.insync.replicas: 2", 8),
    ] {
        let file = kafka(&format!("default.replication.factor: 3, {config}"), more);
        assert_eq!(
            findings(&[("k.yaml", &file)], Severity::Warning),
            [missing, &format!("ignored-setting k.yaml:{line}")]
        );
    }
    let file = topic("  replicas: 1\n  config: {replication.factor: 3}");
    assert_eq!(errors(&[("t.yaml", &file)]), ["replication-factor t.yaml:5 set replicas=3"]);
}

#[test]
fn resources_are_found_in_lists_and_those_of_other_operators_are_left_to_the_last_reader() {
    let item = |group| format!(r#"{{"apiVersion": "{group}/v1", "kind": "KafkaTopic", "spec": {{"replicas": 1}}}}"#);
    let list = format!("{{\"kind\": \"List\", \"items\": [\n{},\n{}]}}", item("example.org"), item("kafka.strimzi.io"));
    assert_eq!(
        errors(&[("all.json", &list)]),
        ["replication-factor all.json:2 set items[0].spec.replicas=3", "replication-factor all.json:3 set replicas=3"]
    );
}

#[test]
fn a_definition_of_a_resource_sets_nothing() {
    let text = "kind: CustomResourceDefinition\nspec:\n  group: kafka.strimzi.io\n  \
                description: |\n    a\n    min.insync.replicas: 1\n";
    assert_eq!(findings(&[("crd.yaml", text)], Severity::Note), NONE);
}

#[test]
fn what_a_template_decides_is_unread_and_the_rest_is_judged() {
    let lint =
        |spec| errors(&[("t.yaml", &format!("{{{{- range .Values.topics }}}}\n{}---\n{{{{- end }}}}", topic(spec)))]);
    assert_eq!(lint("  replicas: 1\n  partitions: {{ .count }}"), ["replication-factor t.yaml:6 set replicas=3"]);
    assert_eq!(lint("  replicas: 3\n  config:\n    retention.ms: {{ .time }}"), NONE);
    for (spec, line) in [
        ("  replicas: {{ .replicas }}", 6),
        ("  {{- if .large }}\n  replicas: 3\n  {{- end }}", 7),
        ("  {{- if .small }}\n  replicas: 1\n  {{- else }}\n  replicas: 3\n  {{- end }}", 9),
        ("  replicas: 3\n  config:\n    {{- toYaml .config | nindent 4 }}", 8),
        ("  replicas: 3\n  config: {{ .config | toJson }}", 7),
        ("  replicas: 3\n  {{- toYaml .rest | nindent 2 }}", 7),
        ("  {{- if .a }}\n  config: {}\n  {{- else }}\n  config:\n    min.insync.replicas: 1\n  {{- end }}", 9),
    ] {
        assert_eq!(lint(spec), [format!("unread t.yaml:{line}")], "{spec}");
    }
    assert_eq!(errors(&[("k.yaml", &kafka("{{ .all }}", ""))]), ["unread k.yaml:7"]);
}

#[test]
fn a_part_of_a_cluster_is_not_blamed_for_what_it_leaves_out() {
    let part = |config| head("Kafka", "name: shop") + &format!("  kafka:\n    config: {{{config}}}\n");
    let kustomization = "resources: [https://example.org/base]\npatches: [{path: k.yaml}]";
    let lint = |config| errors(&[("kustomization.yaml", kustomization), ("k.yaml", &part(config))]);
    assert_eq!(lint("num.partitions: 3"), ["unread kustomization.yaml:1"]);
    assert_eq!(lint(UNSAFE), [&one_replica("k.yaml:6", 3), "unread kustomization.yaml:1"]);
    assert_eq!(errors(&[("dispatch.yaml", &part("num.partitions: 3"))]), ["unread dispatch.yaml:6"]);
}

/// Lints an overlay on a cluster of one broker, whose settings suit only that size.
fn overlay(kustomization: &str, patch: &str) -> Vec<String> {
    let component = format!("kind: Component\npatches:\n{}", operation("KafkaNodePool", "replicas", "3"));
    errors(&[
        ("base/kustomization.yaml", "resources: [k.yaml, t.yaml]"),
        ("base/k.yaml", &(kafka(UNSAFE, "") + &pool("a", "broker", "1"))),
        ("base/t.yaml", &topic("  replicas: 1")),
        ("prod/kustomization.yaml", &format!("resources: [../base]\n{kustomization}")),
        ("prod/changes/p.yaml", patch),
        ("large/kustomization.yaml", if kustomization.contains("large") { &component } else { "" }),
    ])
}

/// Its value is on the third of its lines.
fn operation(kind: &str, path: &str, value: &str) -> String {
    format!(
        "- target: {{kind: {kind}, name: .*}}\n  patch: |\n    - {{op: replace, path: /spec/{path}, value: {value}}}\n"
    )
}

#[test]
fn an_overlay_is_judged_with_its_base() {
    let in_base = [&one_replica("base/k.yaml:7", 3), "replication-factor base/t.yaml:5 set replicas=3"];
    let large = head("KafkaNodePool", "name: a") + "  replicas: 3\n---\n";
    assert_eq!(overlay("patches: [{path: changes/p.yaml}]", &large), in_base);
    assert_eq!(overlay("components: [../large]\n# Kafka", ""), in_base);
    assert_eq!(overlay("components: [../large]", ""), ["unread large/kustomization.yaml:5"]);
    assert_eq!(
        overlay("patches: [{path: changes/p.yaml}]", &large.replace("name: a", "name: b")),
        ["unread prod/changes/p.yaml:5"]
    );

    let safe = large + &head("Kafka", "name: shop") + "  kafka: {config: {default.replication.factor: 3}}";
    let lists = |count| {
        format!("patches:\n{}patchesStrategicMerge: [changes/p.yaml]", operation("KafkaTopic", "replicas", count))
    };
    assert_eq!(overlay(&lists("3"), &safe), NONE);
    assert_eq!(overlay(&lists("1"), &safe), ["replication-factor prod/kustomization.yaml:5 set replicas=3"]);
}

#[test]
fn an_operation_can_remove_a_setting_and_a_missing_patch_is_unread() {
    let lint = |patch: &str| {
        let kustomization = format!("resources: [k.yaml]\npatches:\n- target: {{kind: Kafka}}\n  {patch}");
        errors(&[("k.yaml", &kafka(SAFE, "")), ("kustomization.yaml", &kustomization)])
    };
    let removed = lint("patch: '[{op: remove, path: /spec/kafka/config/min.insync.replicas}]'");
    assert_eq!(removed, ["min-insync-replicas kustomization.yaml:4 set spec.kafka.config.min.insync.replicas=2"]);
    assert_eq!(lint("patch: '[{op: replace, path: /spec/kafka/config, value: {}}]'").len(), 2);
    for directive in ["replace", "delete"] {
        assert_eq!(lint(&format!("patch: 'spec: {{kafka: {{config: {{$patch: {directive}}}}}}}'")).len(), 2);
    }
    assert_eq!(lint("path: missing.yaml"), ["unread kustomization.yaml:4"]);
}

#[test]
fn kustomizations_that_include_themselves_or_multiply_are_given_up() {
    let patches = "\npatches: [{path: p.yaml}]";
    let cycle = format!("resources: [., t.yaml]{patches}");
    assert_eq!(errors(&[("kustomization.yaml", &cycle), ("t.yaml", &topic("  replicas: 3"))]), NONE);
    let mut files: Vec<_> =
        (0..8).map(|n| ("a/".repeat(n) + "kustomization.yaml", format!("resources: [{}]", "a, ".repeat(9)))).collect();
    files[0].1 += patches;
    files.extend([
        ("t.yaml".to_owned(), topic("  replicas: 3")),
        ("a/".repeat(8) + "kustomization.yaml", "resources: [t.yaml]".to_owned()),
    ]);
    files.push(("a/".repeat(8) + "t.yaml", (topic("  replicas: 3") + "---\n").repeat(20)));
    let files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    assert_eq!(errors(&files), ["unread kustomization.yaml:1"]);
}

#[test]
fn a_pool_in_another_folder_extends_the_only_cluster_with_its_name() {
    let files = [
        ("base/k.yaml", &*kafka(UNSAFE, "")),
        ("base/p.yaml", &pool("a", "broker", "1")),
        ("prod/p.yaml", &pool("b", "broker", "2")),
    ];
    assert_eq!(errors(&files), [one_replica("base/k.yaml:7", 3)]);
}

#[test]
fn a_patch_applies_unless_a_selector_rules_it_out() {
    for (selector, count) in
        [("strimzi.io/cluster in (shop)", 1), ("a!=b", 1), ("strimzi.io/cluster!=shop", 0), ("a=b", 0)]
    {
        let patches = operation("KafkaTopic", "replicas", "1")
            .replace("kind: KafkaTopic", &format!("labelSelector: '{selector}'"));
        let kustomization = format!("resources: [t.yaml]\npatches:\n{patches}");
        assert_eq!(
            errors(&[("t.yaml", &topic("  replicas: 3")), ("kustomization.yaml", &kustomization)]).len(),
            count,
            "{selector}"
        );
    }
}

#[test]
fn flux_and_argo_cd_patch_the_folder_that_they_name() {
    let patches =
        "patches: [{target: {kind: KafkaNodePool}, patch: '[{op: replace, path: /spec/replicas, value: 3}]'}]";
    for text in [
        format!("kind: Kustomization\nspec: {{path: ./apps, {patches}}}"),
        format!("kind: Application\nspec: {{source: {{path: apps, kustomize: {{{patches}}}}}}}"),
    ] {
        let cluster = kafka(UNSAFE, "") + &pool("a", "broker", "1");
        assert_eq!(errors(&[("apps/k.yaml", &cluster), ("prod/all.yaml", &text)]), [one_replica("apps/k.yaml:7", 3)]);
        let mut missing = errors(&[("other/k.yaml", &cluster), ("prod/all.yaml", &text)]);
        missing.dedup();
        assert_eq!(missing, ["unread prod/all.yaml:2"]);
    }
}

#[test]
fn a_replacement_is_unread_if_its_field_matters() {
    let replacement = |kind, path| format!("{{targets: [{{select: {{kind: {kind}}}, fieldPaths: ['{path}']}}]}}");
    let inline = |kind, path| overlay(&format!("replacements: [{}]", replacement(kind, path)), "");
    assert_eq!(inline("KafkaNodePool", "spec.replicas"), ["unread prod/kustomization.yaml:2"]);
    assert_eq!(inline("Kafka", "spec.kafka.config.[min.insync.replicas]"), ["unread prod/kustomization.yaml:2"]);
    assert_eq!(inline("Kafka", "spec.kafka.listeners.0.port"), NONE);
    assert_eq!(inline("Deployment # Kafka\n  ", "spec.replicas"), NONE);
    let in_file = overlay("replacements: [path: changes/p.yaml]", &replacement("KafkaTopic", "spec.replicas"));
    assert_eq!(in_file, ["unread prod/changes/p.yaml:1"]);
}
