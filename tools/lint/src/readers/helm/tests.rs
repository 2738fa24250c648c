//! Tests the values of Bitnami's chart from the file to the finding.

use crate::checks::Severity;
use crate::report::{self, Options};
use crate::testing::{self, NONE, errors, findings};

const SAFE: &str = "extraConfig: |\n  default.replication.factor=3\n  min.insync.replicas=2\n";
const OVERRIDES: &str = "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}\n";

fn values(text: &str) -> Vec<String> {
    errors(&[("v.yaml", text)])
}

fn indented(text: &str, count: usize) -> String {
    text.lines().map(|line| format!("{}{line}\n", " ".repeat(count))).collect()
}

fn min_isr(place: &str) -> [String; 1] {
    [format!("min-insync-replicas {place} set min.insync.replicas=2")]
}

fn chart(dependency: &str) -> String {
    format!("name: shop\ndependencies:\n- {{name: kafka, repository: 'oci://registry/bitnamicharts', {dependency}}}\n")
}

/// Errors and ignored settings, with this version of the chart. The values start on line 2.
fn with_version(version: &str, text: &str) -> Vec<String> {
    let files = [
        ("Chart.yaml", &*chart(&format!("version: '{version}'"))),
        ("values.yaml", &format!("kafka:\n{}", indented(text, 2))),
    ];
    let mut all = findings(&files, Severity::Warning);
    all.retain(|line| !line.starts_with("eligible") && !line.starts_with("transaction"));
    all
}

#[track_caller]
fn assert_not_recognised(files: &[(&str, &str)]) {
    let findings = testing::report(files, &Options::default()).findings;
    assert!(findings.iter().all(|one| !one.message.contains("default of")), "{files:?}");
}

#[test]
fn a_setting_is_blamed_at_its_line_in_the_text() {
    let text = format!("controller:\n  replicaCount: 3\n{SAFE}");
    assert_eq!(values(&text.replace("=2", "=1")), min_isr("v.yaml:5"));
    assert_eq!(values(&text), NONE);
}

#[test]
fn a_default_is_repaired_in_the_section_that_the_chart_has() {
    let fixes = |version, text| {
        with_version(version, text)
            .iter()
            .map(|line| line.split_once(" set ").unwrap().1.to_owned())
            .collect::<Vec<_>>()
    };
    let old = ["extraEnvVars: KAFKA_CFG_MIN_INSYNC_REPLICAS=2", "offsetsTopicReplicationFactor=3"];
    let mut found = fixes("23.0.7", "replicaCount: 3\ndefaultReplicationFactor: 3");
    found.sort();
    assert_eq!(found, old);
    assert_eq!(
        fixes("26.x.x", "a: b"),
        ["extraConfig: default.replication.factor=3", "extraConfig: min.insync.replicas=2"]
    );
    assert_eq!(fixes("^32.0.0", "a: b")[1], "overrideConfiguration.min.insync.replicas=2");
    assert_eq!(
        fixes("31.0.0", "controller: {config: default.replication.factor=3}"),
        ["controller.config: min.insync.replicas=2"]
    );
}

#[test]
fn an_old_chart_takes_named_values_and_then_variables() {
    let text = |replicas, variable| {
        format!(
            "replicaCount: 3\ndefaultReplicationFactor: {replicas}\noffsetsTopicReplicationFactor: 3\nextraEnvVars:\n\
             - {{name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: '2'}}\n- name: {variable}\n  value: '1'\n"
        )
    };
    assert_eq!(values(&text(3, "A")), NONE);
    assert_eq!(values(&text(1, "A")), ["replication-factor v.yaml:2 set defaultReplicationFactor=3"]);
    let variable = "KAFKA_CFG_DEFAULT_REPLICATION_FACTOR";
    assert_eq!(values(&text(3, variable)), [format!("replication-factor v.yaml:7 set {variable}=3")]);
    assert_eq!(values(&text(3, "KAFKA_DEFAULT_REPLICATION_FACTOR")), NONE);
    assert_eq!(values(&(text(3, "A") + "extraEnvVarsCM: more")), ["unread v.yaml:8"]);
}

#[test]
fn a_new_chart_does_not_get_its_settings_from_variables() {
    let text =
        "extraConfig: default.replication.factor=3\nextraEnvVars:\n- {name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: '2'}";
    let missing = "min-insync-replicas values.yaml:2 set extraConfig: min.insync.replicas=2";
    assert_eq!(with_version("30.1.0", text), [missing, "ignored-setting values.yaml:4"]);
    assert_eq!(values(text), ["unread v.yaml:3"]);
}

#[test]
fn brokers_are_counted_by_role() {
    for (counts, fix) in [
        ("controller: {replicaCount: 1}", None),
        ("controller: {controllerOnly: true}\nbroker: {replicaCount: 1}", None),
        ("kraft: {enabled: false}\nbroker: {replicaCount: 1}", None),
        ("controller: {replicaCount: 1}\nbroker: {replicaCount: 1}", Some("=2")),
        ("controller: {replicaCount: 1, autoscaling: {hpa: {enabled: true}}}", Some("=3")),
        ("controller: {replicaCount: {{ .count }}}", Some("=3")),
        ("replicaCount: 1", Some("=3")),
    ] {
        let all = values(&format!("{}{counts}", SAFE.replace("=3", "=1")));
        assert_eq!(all.first().map(|line| &line[line.len() - 2..]), fix, "{counts}");
    }
    assert_eq!(with_version("22.1.0", "a: b"), NONE);
    assert_eq!(values("kraft: {enabled: true}\nzookeeper: {enabled: false}\n# Kafka").len(), 2);
}

#[test]
fn later_sections_win_and_a_role_wins_over_the_common_value() {
    let (one, two) = ("min.insync.replicas=1", "min.insync.replicas: 2");
    assert_eq!(values(&format!("{SAFE}controller: {{extraConfig: {one}}}")), min_isr("v.yaml:4"));
    assert_eq!(values(&format!("{SAFE}controller: {{extraConfig: {one}}}\nextraConfigYaml: {{{two}}}")), NONE);
    assert_eq!(values(&format!("{SAFE}broker: {{extraConfig: {one}}}")), NONE);
    assert_eq!(values(&format!("{SAFE}broker: {{extraConfig: {one}, replicaCount: 1}}")), min_isr("v.yaml:4"));
    assert_eq!(values(&format!("{OVERRIDES}secretConfig: {one}")), min_isr("v.yaml:2"));
    assert_eq!(values(&format!("{OVERRIDES}config: {{min.insync.replicas: 1}}")), NONE);
}

#[test]
fn separate_controllers_decide_elections() {
    let text = |setting| {
        format!("{SAFE}broker: {{replicaCount: 3}}\ncontroller: {{controllerOnly: true, extraConfig: {setting}}}")
    };
    assert!(values(&text("unclean.leader.election.enable=true"))[0].contains("v.yaml:5"));
    assert_eq!(values(&text("offsets.topic.replication.factor=1")), NONE);
    assert_eq!(values(&text("a=b, existingConfigmap: mine")), ["unread v.yaml:5"]);
}

#[test]
fn separate_controllers_do_not_get_the_settings_of_the_brokers() {
    let lint = |tag| {
        let brokers = format!("broker:\n  replicaCount: 3\n  {OVERRIDES}");
        values(&format!("controller: {{controllerOnly: true}}\nimage: {{tag: {tag}}}\n{brokers}"))
    };
    let replicas = "replication-factor v.yaml:1 set overrideConfiguration.default.replication.factor=3";
    assert_eq!(lint("4.0.0"), [replicas]);
    assert_eq!(
        lint("4.1.0"),
        [replicas, "min-insync-replicas v.yaml:1 set overrideConfiguration.min.insync.replicas=2"]
    );
}

#[test]
fn a_section_that_the_chart_does_not_use_is_ignored() {
    for (version, text) in [
        ("32.4.3", SAFE),
        ("31.5.0", OVERRIDES),
        ("29.1.0", &OVERRIDES.replace("overrideConfiguration", "extraConfigYaml")),
        ("32.4.3", &SAFE.replace("extraConfig", "overrideConfiguration")),
        ("31.5.0", &format!("{SAFE}config: num.partitions=1")),
        ("31.5.0", "defaultReplicationFactor: 3\nminInsyncReplicas: 2"),
    ] {
        let checks: Vec<_> =
            with_version(version, text).iter().map(|line| line.split(' ').next().unwrap().to_owned()).collect();
        assert_eq!(
            checks,
            ["replication-factor", "min-insync-replicas", "ignored-setting", "ignored-setting"],
            "{text}"
        );
    }
    assert_eq!(with_version("29.2.0", &OVERRIDES.replace("overrideConfiguration", "extraConfigYaml")), NONE);
    assert_eq!(values(&format!("{SAFE}image: {{tag: 4.0.0-debian-12-r10}}")), ["unread v.yaml:2"]);
}

#[test]
fn settings_from_elsewhere_are_unread() {
    for more in [
        "existingConfigmap: mine",
        "existingSecretConfig: mine",
        "extraConfig: '{{ include \"all\" . }}'",
        "overrideConfiguration: {{ .all | toYaml | nindent 2 }}",
        "{{ .all | toYaml | indent 0 }}",
    ] {
        assert_eq!(values(&format!("listeners: {{interbroker: a}}\n{more}")), ["unread v.yaml:2"], "{more}");
    }
}

#[test]
fn the_version_of_kafka_comes_from_the_image_or_else_the_chart() {
    let lint = |text: &str| {
        let values = format!("kafka:\n{}", indented(&format!("{SAFE}{text}"), 2));
        let report = testing::report(
            &[("Chart.yaml", &chart("version: 27.1.0")), ("values.yaml", &values)],
            &Options::default(),
        );
        let has_zookeeper = report.findings.iter().any(|finding| finding.message.starts_with("ZooKeeper"));
        (report.read.versions.first().unwrap().to_string(), has_zookeeper)
    };
    assert_eq!(lint(""), ("3.7".to_owned(), false));
    assert_eq!(lint("image: {tag: 3.6.2-debian-12-r3}\nkraft: {enabled: false}"), ("3.6".to_owned(), true));
}

#[test]
fn provisioned_topics_have_one_replica_by_default() {
    let lint = |job: &str| values(&format!("{SAFE}provisioning:\n  topics:\n  - name: a\n  - name: b\n{job}"));
    let on = "  enabled: true\n";
    assert_eq!(lint(on), ["replication-factor v.yaml:4 set provisioning.replicationFactor=3"]);
    assert_eq!(lint(""), NONE);
    assert_eq!(lint(&format!("{on}  replicationFactor: 3")), NONE);
    let own = |line| lint(&format!("    {line}\n{on}  replicationFactor: 3"));
    assert_eq!(own("replicationFactor: 1"), ["replication-factor v.yaml:8 set replicationFactor=3"]);
    assert_eq!(own("config: {min.insync.replicas: 1}"), min_isr("v.yaml:8"));
}

#[test]
fn an_overlay_is_judged_on_top_of_its_base() {
    let base = format!(
        "controller: {{replicaCount: 1}}\n{}provisioning: {{enabled: true, topics: [name: a]}}",
        SAFE.replace("=2", "=1")
    );
    let lint = |name, overlay: &str| errors(&[("values.yaml", &base), (name, overlay)]);
    let large = "controller: {replicaCount: 3}\n";
    let topics = "replication-factor values.yaml:5 set provisioning.replicationFactor=3";
    assert_eq!(lint("values-prod.yaml", large), [&min_isr("values.yaml:4")[0], topics]);
    assert_eq!(lint("values.prod.yaml", &format!("{large}{SAFE}provisioning: {{replicationFactor: 3}}")), NONE);
    assert_eq!(lint("prod.yaml", large), lint("values-prod.yaml", large));
    assert_eq!(lint("ingress-values.yaml", large), NONE);
    assert_eq!(
        errors(&[("values.yaml", &base), ("values-prod.yaml", large), (".bellwetherignore", "*-prod.yaml")]),
        NONE
    );
}

#[test]
fn a_named_overlay_inherits_from_a_base_that_was_not_named() {
    let folder = tempfile::tempdir().unwrap();
    for (name, text) in
        [("values.yaml", SAFE), ("values-a.yaml", "broker: {replicaCount: 2}"), ("values-b.yaml", "extraConfig: ''")]
    {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let report = report::lint(&[folder.path().join("values-a.yaml")], &Options::default()).unwrap();
    assert_eq!((testing::lines(&report, Severity::Error), report.read.clusters), (Vec::new(), 1));
}

#[test]
fn a_subchart_is_installed_under_its_alias_if_its_condition_holds() {
    let lint = |dependency, values: &str| errors(&[("Chart.yaml", &chart(dependency)), ("values.yaml", values)]);
    let values = |enabled| format!("bus:\n  enabled: {enabled}\n{}", indented(&SAFE.replace("=2", "=1"), 2));
    assert_eq!(lint("alias: bus, condition: bus.enabled", &values(true)), min_isr("values.yaml:5"));
    assert_eq!(lint("alias: bus, condition: bus.enabled", &values(false)), NONE);
    assert_eq!(lint("alias: bus", &values(false)), min_isr("values.yaml:5"));
    assert_eq!(lint("tags: [queue]", "tags: {queue: false}"), NONE);
    assert!(lint("version: 32.0.0", "name: shop")[0].starts_with("replication-factor Chart.yaml:3"));
    assert_eq!(errors(&[("v.yaml", &values(false))]), NONE);
    assert_eq!(errors(&[("v.yaml", &values(true))]), min_isr("v.yaml:5"));
}

#[test]
fn a_copy_of_the_chart_supplies_the_defaults_of_its_parent() {
    let lint = |parent: &str| {
        errors(&[
            ("Chart.yaml", &chart("version: 31.0.0")),
            ("values.yaml", &format!("kafka:\n{}", indented(parent, 2))),
            ("charts/kafka/Chart.yaml", "name: kafka\nversion: 31.0.0\nhome: https://bitnami.example"),
            ("charts/kafka/values.yaml", &SAFE.replace("=2", "=1")),
        ])
    };
    assert_eq!(lint(SAFE), NONE);
    assert_eq!(lint("heapOpts: none"), min_isr("charts/kafka/values.yaml:3"));
}

#[test]
fn other_blocks_called_kafka_are_not_the_charts_values() {
    for text in [
        "replicaCount: 3\nkafka:\n  bootstrapServers: kafka:9092\n  topics: [a]\n",
        "kafka:\n  enabled: true\n  replicaCount: 3\n  defaultReplicationFactor: 1\n  brokers: kafka:9092\n",
        "replicaCount: 3\nimage: {repository: confluentinc/cp-kafka}\nzookeeper: {enabled: true}\n",
        "controller: {replicaCount: 3}\nextraConfig: 'maxmemory 1 # not Kafka'\n",
    ] {
        assert_not_recognised(&[("app/values.yaml", text)]);
    }
    let own = "kafka:\n  replicaCount: 3\n  offsetsTopicReplicationFactor: 1\n";
    assert_not_recognised(&[("Chart.yaml", "name: mine"), ("values.yaml", own)]);
    let release = "releases:\n- {chart: other/kafka, version: 0.3.1, values: [kafka.yaml]}";
    assert_not_recognised(&[("helmfile.yaml", release), ("kafka.yaml", "replicaCount: 3\nheapOpts: a # Kafka")]);
}

const FLUX: &str =
    "kind: HelmRelease\nmetadata: {name: bus}\nspec:\n  chart: {spec: {chart: kafka, sourceRef: {name: bitnami}}}\n";

fn argo(helm: &str) -> String {
    "kind: Application\nspec:\n  source:\n    chart: kafka\n    repoURL: bitnami\n    helm:\n".to_owned()
        + &indented(helm, 6)
}

#[test]
fn each_tool_that_installs_the_chart_passes_its_values() {
    let unsafe_values = SAFE.replace("=2", "=1");
    for (head, indent) in [
        (format!("{FLUX}  values:\n"), 4),
        (argo("values: |"), 8),
        (argo("valuesObject:"), 8),
        ("releases:\n- chart: bitnami/kafka\n  values:\n  -\n".to_owned(), 4),
        ("helmCharts:\n- name: kafka\n  repo: bitnami\n  valuesInline:\n".to_owned(), 4),
        ("kind: HelmChart\nspec:\n  chart: kafka\n  valuesContent: |\n".to_owned(), 4),
    ] {
        let line = head.lines().count() + 3;
        assert_eq!(
            values(&(head.clone() + &indented(&unsafe_values, indent))),
            min_isr(&format!("v.yaml:{line}")),
            "{head}"
        );
        assert_eq!(values(&(head + &indented(SAFE, indent))), NONE);
    }
    assert_eq!(values(&argo("")).len(), 2);
    assert_eq!(values(FLUX)[1], "min-insync-replicas v.yaml:3 set values.overrideConfiguration.min.insync.replicas=2");
}

#[test]
fn argo_cd_stacks_files_values_and_parameters() {
    let lint = |helm: &str| {
        let application = argo(&format!("valueFiles: [$git/env/a.yaml]\n{helm}"));
        errors(&[("apps/kafka.yaml", &application), ("env/a.yaml", &SAFE.replace("=2", "=1"))])
    };
    let safe = "{extraConfigYaml: {min.insync.replicas: 2}}";
    assert_eq!(lint(""), min_isr("env/a.yaml:3"));
    assert_eq!(lint(&format!("values: '{safe}'")), NONE);
    assert_eq!(lint(&format!("values: '{safe}'\nvaluesObject: {{a: b}}")), min_isr("env/a.yaml:3"));
    assert_eq!(
        lint(
            "valuesObject: {controller: {replicaCount: 3}}\nparameters: [{name: controller.replicaCount, value: '1'}]"
        ),
        NONE
    );
    assert_eq!(values(&argo("valueFiles: [$git/missing.yaml]")), ["unread v.yaml:7"]);
}

#[test]
fn a_helmfile_finds_its_files_and_may_leave_a_release_out() {
    let lint = |more| {
        let helmfile = format!("releases:\n- chart: bitnami/kafka\n  values: [a.yaml, b.yaml]\n  {more}");
        errors(&[("helmfile.yaml", &helmfile), ("a.yaml", SAFE), ("b.yaml", &SAFE.replace("=2", "=1"))])
    };
    assert_eq!(lint("name: bus"), min_isr("b.yaml:3"));
    assert_eq!(lint("installed: false"), NONE);
    assert_eq!(lint("setString: [{name: controller.replicaCount, value: 1}]"), NONE);
    assert_eq!(values("releases:\n- chart: bitnami/kafka\n  inherit: [template: common]"), ["unread v.yaml:3"]);
}

#[test]
fn a_flux_release_may_be_patched_or_take_values_from_elsewhere() {
    let base =
        format!("{FLUX}  values:\n    controller: {{replicaCount: 1}}\n{}", indented(&SAFE.replace("=2", "=1"), 4));
    let patch = "kind: HelmRelease\nmetadata: {name: bus}\nspec:\n  values: {broker: {replicaCount: 2}}\n";
    assert_eq!(errors(&[("base.yaml", &base)]), NONE);
    assert_eq!(errors(&[("base.yaml", &base), ("prod.yaml", patch)]), min_isr("base.yaml:9"));
    assert_eq!(values(&format!("{FLUX}  valuesFrom: [{{kind: ConfigMap, name: more}}]")), ["unread v.yaml:5"]);
    let inline = "patches:\n- target: {kind: HelmRelease, name: kafka}\n  patch: '[{path: /spec/values/replicaCount}]'";
    assert_eq!(values(inline), ["unread v.yaml:3"]);
    let password = "  valuesFrom: [{kind: Secret, targetPath: sasl.client.passwords}]\n  values:\n";
    assert_eq!(values(&format!("{FLUX}{password}{}", indented(SAFE, 4))), NONE);
}

#[test]
fn the_defaults_of_a_chart_that_includes_kafka_are_unknown() {
    let release =
        FLUX.replace("chart: kafka", "chart: tracker") + "  values:\n    kafka: {controller: {replicaCount: 3}}";
    assert_eq!(values(&release), ["unread v.yaml:6"]);
}
