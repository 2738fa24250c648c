//! Tests of workloads, ConfigMaps and kustomize.

use super::*;

const FROM_MAP: &str = "envFrom: [{configMapRef: {name: settings}}]";

/// A StatefulSet whose container continues with `rest` on line 11.
fn workload(image: &str, rest: &str) -> String {
    format!(
        "kind: StatefulSet\nmetadata: {{name: kafka}}\nspec:\n  replicas: 3\n  template:\n    \
         metadata: {{labels: {{app: k}}}}\n    \
         spec:\n      containers:\n      - name: main\n        image: {image}\n        {rest}\n"
    )
}

/// A ConfigMap whose keys start on line 4.
fn map(data: &str) -> String {
    format!("kind: ConfigMap\nmetadata: {{name: settings}}\ndata:\n  {}\n", data.replace('\n', "\n  "))
}

fn variables(min_isr: u32) -> String {
    map(&format!("KAFKA_DEFAULT_REPLICATION_FACTOR: '3'\nKAFKA_MIN_INSYNC_REPLICAS: '{min_isr}'"))
}

#[test]
fn single_variables_override_those_of_a_configmap() {
    let with = |rest: &str| errors(&[("k.yaml", &workload(APACHE, rest)), ("m.yaml", &variables(1))]);
    assert_eq!(with(FROM_MAP), ["min-insync-replicas m.yaml:5 set KAFKA_MIN_INSYNC_REPLICAS=2"]);
    assert_eq!(with(&format!("env: [{{name: KAFKA_MIN_INSYNC_REPLICAS, value: '2'}}]\n        {FROM_MAP}")), NONE);
}

#[test]
fn a_value_may_come_from_a_key_or_from_an_earlier_variable() {
    let env = "env:\n        - {name: N, valueFrom: {configMapKeyRef: {name: settings, key: count}}}\n        \
               - {name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: $(N)}\n        \
               - {name: KAFKA_MIN_INSYNC_REPLICAS, valueFrom: {secretKeyRef: {name: gone, key: isr}}}";
    assert_eq!(
        errors(&[("k.yaml", &workload(APACHE, env)), ("m.yaml", &map("count: '1'"))]),
        ["replication-factor m.yaml:4 set count=3", "unread k.yaml:14"]
    );
}

#[test]
fn the_nearest_configmap_counts_and_a_missing_one_is_unread() {
    let manifest = workload(APACHE, FROM_MAP);
    assert_eq!(errors(&[("k.yaml", &manifest)]), ["unread k.yaml:11"]);
    assert_eq!(errors(&[("k.yaml", &manifest.replace("replicas: 3", "replicas: 1"))]), NONE);
    let files = [("a/k.yaml", &*manifest), ("a/maps/m.yaml", &variables(2)), ("b/m.yaml", &map("KAFKA_A: b"))];
    assert_eq!(errors(&files), NONE);
    let [here, there] = [(&manifest, "kafka}", "a"), (&variables(2), "settings}", "b")]
        .map(|(text, name, space)| text.replacen(name, &name.replace('}', &format!(", namespace: {space}}}")), 1));
    assert_eq!(errors(&[("k.yaml", &here), ("m.yaml", &there)]), ["unread k.yaml:11"]);
}

#[test]
fn a_mounted_configmap_is_the_brokers_file_even_if_an_init_container_copies_it() {
    let file = map("server.properties: |\n  log.dirs=/data\n  default.replication.factor=3\n  min.insync.replicas=1");
    let volumes = "\n      volumes: [{name: v, configMap: {name: settings}}]";
    for rest in [
        "volumeMounts: [{name: v, mountPath: /mnt/shared/config}]",
        "command: [kafka-server-start.sh, /a]\n        \
         volumeMounts: [{name: v, mountPath: /a, subPath: server.properties}]",
        "command: [kafka-server-start.sh, /copy/server.properties]\n      \
         initContainers: [{name: copy, image: apache/kafka, volumeMounts: [{name: v, mountPath: /from}]}]",
    ] {
        let manifest = workload(APACHE, &format!("{rest}{volumes}"));
        let files = [("k.yaml", &*manifest), ("m.yaml", &file)];
        assert_eq!(errors(&files), ["min-insync-replicas m.yaml:7 set min.insync.replicas=2"], "{rest}");
        assert_eq!(sizes(&files), ["cluster kafka 3"]);
        assert_eq!(
            errors(&[
                ("k.yaml", &manifest.replace("replicas: 3", "replicas: 1")),
                ("m.yaml", &file.replace("=3", "=1"))
            ]),
            NONE
        );
    }
}

#[test]
fn workloads_of_one_folder_form_a_cluster_unless_they_have_the_same_name() {
    let one = workload(APACHE, "env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: zk}]").replace("  replicas: 3\n", "");
    assert_eq!(sizes(&[("a.yaml", &one), ("b.yaml", &one.replace("kafka}", "kafka-2}"))]), ["cluster kafka 2"]);
    assert_eq!(sizes(&[("a.yaml", &one), ("b.yaml", &one)]), ["cluster kafka 1"]);
    assert_eq!(sizes(&[("a.yaml", &one.replace("StatefulSet", "DaemonSet"))]), ["cluster kafka ?"]);
}

#[test]
fn a_service_that_selects_the_pods_is_an_address() {
    let service =
        |name, app| format!("---\nkind: Service\nmetadata: {{name: {name}}}\nspec: {{selector: {{app: {app}}}}}\n");
    let manifest = workload(APACHE, "env: [{name: KAFKA_LISTENERS, value: 'A://a:1'}]")
        + &service("queue", "k")
        + &service("web", "w");
    assert_eq!(read(&[("k.yaml", &manifest)]).0.clusters[0].addresses, ["a", "a:1", "kafka", "queue"]);
}

#[test]
fn an_overlay_may_scale_a_single_broker_and_change_its_variables() {
    let base = workload(APACHE, FROM_MAP).replace("replicas: 3", "replicas: 1");
    let generator = "configMapGenerator:\n- name: settings\n  literals:\n  - KAFKA_MIN_INSYNC_REPLICAS=1\n  \
                     - KAFKA_DEFAULT_REPLICATION_FACTOR=3\n";
    let with = |name, overlay: &str| {
        errors(&[("base/k.yaml", &base), ("base/kustomization.yaml", generator), (name, overlay)])
    };
    let expected = ["min-insync-replicas base/kustomization.yaml:4 set KAFKA_MIN_INSYNC_REPLICAS=2"];
    let (name, scaled) = ("prod/kustomization.yaml", "replicas: [{name: kafka, count: 3}]\n");
    let single = generator.replace("=3", "=1");
    assert_eq!(errors(&[("base/k.yaml", &base), ("base/kustomization.yaml", &single)]), NONE);
    assert_eq!(with(name, scaled), expected);
    let sized =
        |name, overlay: &str| sizes(&[("base/k.yaml", &base), ("base/kustomization.yaml", &single), (name, overlay)]);
    for (name, overlay) in [
        (name, scaled),
        (name, "patches:\n- target: {name: kafka}\n  patch: |\n    - {op: replace, path: /spec/replicas, value: 3}\n"),
        ("prod/patch.yaml", "kind: StatefulSet\nmetadata: {name: kafka}\nspec: {replicas: 3}\n"),
    ] {
        assert_eq!(sized(name, overlay), ["cluster kafka 1", "cluster kafka 3"], "{overlay}");
    }
    let merged = "configMapGenerator:\n- {name: settings, behavior: merge, literals: [KAFKA_MIN_INSYNC_REPLICAS=2]}\n";
    assert_eq!(
        errors(&[("base/k.yaml", &base), ("base/kustomization.yaml", &single), (name, &format!("{scaled}{merged}"))]),
        ["replication-factor base/kustomization.yaml:5 set KAFKA_DEFAULT_REPLICATION_FACTOR=3"]
    );
}

#[test]
fn a_template_that_adds_variables_is_unread() {
    assert_eq!(
        errors(&[("k.yaml", &workload(APACHE, "env: [{name: KAFKA_A, value: b}, '{{ more }}']"))]),
        ["unread k.yaml:11"]
    );
}

#[test]
fn a_mirrored_image_whose_variables_are_all_missing_is_unread() {
    assert_eq!(errors(&[("k.yaml", &workload("mirror.example.com/kafka", FROM_MAP))]), ["unread k.yaml:11"]);
}

#[test]
fn a_file_in_a_branch_of_a_template_is_still_read() {
    let text = map("'server.properties {{ if .a }}': |\n  default.replication.factor=3\n  min.insync.replicas=1");
    assert_eq!(errors(&[("m.yaml", &text)]), ["min-insync-replicas m.yaml:6 set min.insync.replicas=2"]);
}

#[test]
fn lists_cronjobs_and_openshifts_templates_hand_on_their_variables() {
    let pod = "{containers: [{name: c, image: a, env: [{name: ACKS, value: '${ACKS}'}]}]}";
    let text = format!(
        "kind: Template\nparameters: [{{name: ACKS, value: '1'}}]\nobjects:\n- kind: List\n  items:\n  \
         - {{kind: Pod, metadata: {{name: p}}, spec: {pod}}}\n  \
         - {{kind: CronJob, metadata: {{name: j}}, spec: {{jobTemplate: {{spec: {{template: {{spec: {pod}}}}}}}}}}}\n"
    );
    assert_eq!(read(&[("t.yaml", &text)]).1, ["container p t.yaml:6 ACKS=1", "container j t.yaml:7 ACKS=1"]);
}

#[test]
fn files_and_keys_that_no_container_takes_are_handed_on() {
    let data = "app: |\n  kafka:\n    acks: 1\nclient: |\n  acks=0\nsasl.jaas.config: a b=c\n";
    let secret = "---\nkind: Secret\nmetadata: {name: s}\nstringData: {a.json: '{\"Acks\": 1}'}\n";
    assert_eq!(
        read(&[("m.yaml", &(map(data) + secret))]).1,
        [
            "ConfigMap settings m.yaml:6 kafka.acks=1",
            "ConfigMap settings m.yaml:8 acks=0",
            "ConfigMap settings m.yaml:9 sasl.jaas.config=a b=c",
            "Secret s m.yaml:14 Acks=1"
        ]
    );
    let files = [("k.yaml", &*workload("shop", FROM_MAP)), ("m.yaml", &map("ACKS: '1'"))];
    assert_eq!(read(&files).1, ["container kafka m.yaml:4 ACKS=1"]);
}

#[test]
fn a_file_in_an_encoded_secret_is_unread() {
    let rest = "volumeMounts: [{name: v, mountPath: /mnt/shared/config}]\n      \
                volumes: [{name: v, secret: {secretName: s}}]";
    let secret = "---\nkind: Secret\nmetadata: {name: s}\ndata: {server.properties: YT1i}\n";
    assert_eq!(errors(&[("k.yaml", &(workload(APACHE, rest) + secret))]), ["unread k.yaml:11"]);
}
