//! Tests that a chart's templates are judged with each set of its values.

use crate::testing::{NONE, errors};

const TOPIC: &str =
    "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a, labels: {strimzi.io/cluster: c}}\nspec:\n";
const UNREAD: &str = "unread app/templates/a.yaml:5";

#[track_caller]
fn chart(template: &str, values: &str, more: &[(&str, &str)]) -> Vec<String> {
    errors(
        &[&[("app/Chart.yaml", "name: app"), ("app/values.yaml", values), ("app/templates/a.yaml", template)], more]
            .concat(),
    )
}

fn replicas(expression: &str) -> String {
    format!("{TOPIC}  replicas: {expression}\n")
}

/// The ids and places, without the repairs.
fn places(lines: &[String]) -> Vec<String> {
    lines.iter().map(|line| line.split(' ').take(2).collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn a_finding_stands_at_the_line_that_holds_the_value() {
    for expression in [
        "{{ .Values.a.n }}",
        "{{ $.Values.a.n | default 3 | int | quote }}",
        "{{ default .Values.a.n .Values.missing }}",
        "{{ min 3 (index .Values \"a\").n }}",
        "{{ with .Values.a }}{{ $n := .n }}{{ $n }}{{ end }}",
        "{{ if .Values.missing }}1{{ else if gt (int .Values.a.n) 0 }}{{ .Values.a.n }}{{ end }}",
        "{{ include \"n\" (dict \"own\" .Values.a) }}",
    ] {
        let helper = [("app/templates/_a.tpl", "{{- define \"n\" -}}\n{{ .own.n }}\n{{- end }}")];
        let found = chart(&replicas(expression), "a:\n  n: 1", &helper);
        assert!(
            matches!(&found[..], [one] if one.starts_with("replication-factor app/values.yaml:2 set a.n=")),
            "{found:?}"
        );
        assert_eq!(chart(&replicas(expression), "a:\n  n: 3", &helper), NONE, "{expression}");
    }
}

#[test]
fn what_cannot_be_evaluated_is_unread() {
    for expression in [
        "{{ .Values.missing }}",
        "{{ sub .Values.a.n 2 }}",
        "{{ .Release.Revision | default 3 }}",
        "{{ if .Release.IsInstall }}1{{ else }}3{{ end }}",
        "{{ $n := 1 }}{{ if .Release.IsInstall }}{{ $n = 3 }}{{ end }}{{ $n }}",
        "{{ $_ := set .Values.a \"n\" 1 }}{{ .Values.a.n }}",
        "{{ include \"loop\" . }}",
    ] {
        let helper = [("app/templates/_a.tpl", "{{ define \"loop\" }}{{ include \"loop\" . }}{{ end }}")];
        assert_eq!(chart(&replicas(expression), "a: {n: 3}", &helper), [UNREAD], "{expression}");
    }
}

#[test]
fn loops_and_mappings_keep_their_lines() {
    let template = format!(
        "{{{{- range .Values.all }}}}\n---\n{TOPIC}  config:\n    {{{{- toYaml .config | nindent 4 }}}}\n  \
         replicas: {{{{ .n | default 1 }}}}\n{{{{- end }}}}"
    );
    let values = "all:\n- n: 3\n  config:\n    a: b\n    min.insync.replicas: 1\n- config: {a: b}";
    assert_eq!(
        places(&chart(&template, values, &[])),
        ["replication-factor app/templates/a.yaml:9", "min-insync-replicas app/values.yaml:5"]
    );
}

#[test]
fn a_zero_in_quotes_is_not_empty() {
    let template = "kind: ConfigMap\nmetadata: {name: a}\ndata:\n  producer.properties: |\n    \
                    acks={{ .Values.a | default \"all\" }}";
    assert_eq!(chart(template, "a: '0'", &[]), ["acks app/values.yaml:1 set a=all"]);
    assert_eq!(chart(template, "a: 0", &[]), NONE);
}

#[test]
fn a_resource_that_is_switched_off_is_judged() {
    let template = format!("{{{{ if .Values.enabled }}}}\n{}{{{{ end }}}}", replicas("{{ .Values.a }}"));
    assert_eq!(places(&chart(&template, "enabled: false\na: 1", &[])), ["replication-factor app/values.yaml:2"]);
}

#[test]
fn other_values_are_laid_over_the_charts_own() {
    let template = replicas("{{ .Values.a }}");
    let release = "spec: {chart: {spec: {chart: ./app}}, values: {a: 1}} # Kafka";
    for file in [
        ("app/values-prod.yaml", "a: 1"),
        ("app/env/prod.yaml", "a: 1"),
        ("prod/values.yaml", "a: 1"),
        ("flux.yaml", release),
    ] {
        assert_eq!(places(&chart(&template, "a: 3", &[file])), [format!("replication-factor {}:1", file.0)]);
    }
    assert_eq!(chart(&template, "a: 3", &[("app/values-prod.yaml", "a: [")]), [UNREAD]);
    let inner = [
        ("app/charts/b/Chart.yaml", "name: c"),
        ("app/charts/b/values.yaml", "a: 3"),
        ("app/charts/b/templates/a.yaml", &template),
    ];
    assert_eq!(places(&chart("", "c: {a: 1}", &inner)), ["replication-factor app/values.yaml:1"]);
}

#[test]
fn a_topic_belongs_to_the_cluster_with_the_same_values() {
    let template = replicas("{{ .Values.a }}")
        + "---\napiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: c}\nspec:\n  kafka:\n    listeners: []\n    \
           replicas: {{ .Values.b }}\n    config: {default.replication.factor: 3, min.insync.replicas: 2}";
    let with = |values| places(&chart(&template, "a: 1\nb: 1", &[("app/values-prod.yaml", values)]));
    assert_eq!(with("a: 3\nb: 3"), NONE);
    assert_eq!(with("b: 3"), ["replication-factor app/values.yaml:1"]);
}

#[test]
fn openshift_fills_its_parameters_into_objects_of_every_kind() {
    for object in [
        "{apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, spec: {replicas: '${{N}}'}}",
        "{kind: ClowdApp, spec: {kafkaTopics: [{topicName: a, partitions: 4, replicas: '${{N}}'}]}}",
        "kind: ConfigMap\n  data:\n    a.properties: |\n      kafka.topic.name=a\n      kafka.topic.replicas=${N}",
    ] {
        let with = |value: &str| {
            let text = format!("kind: Template\nparameters:\n- name: N\n  {value}\nobjects:\n- {object}");
            places(&errors(&[(
                "a.yaml",
                &text.replace("N}", "KAFKA_REPLICATION_FACTOR}").replace(": N", ": KAFKA_REPLICATION_FACTOR"),
            )]))
        };
        assert_eq!(with("value: '1'"), ["replication-factor a.yaml:4"], "{object}");
        assert_eq!(with("value: '2'"), NONE, "{object}");
        assert!(with("required: true")[0].starts_with("unread"), "{object}");
    }
}

#[test]
fn variables_from_a_loop_are_judged_once_and_with_their_container() {
    let with = |prefix: &str, rest: &str, values| {
        let template = "kind: Pod\nmetadata: {name: kafka}\nspec:\n  containers:\n  - env:\n\
                        {{- range $key, $value := .Values.all }}\n    \
                        - name: {{ printf \"PREFIX_%s\" $key | replace \".\" \"_\" | upper }}\n      \
                        value: {{ $value | quote }}\n{{- end }}\n    image: own\n    ";
        places(&chart(&(template.replace("PREFIX", prefix) + rest), values, &[]))
    };
    let worker = "all:\n  offset.storage.replication.factor: 1\n  offset.storage.topic: a\n  key.converter: b";
    assert_eq!(with("CONNECT", "", worker), ["replication-factor app/values.yaml:2"]);
    assert_eq!(with("KAFKA", "args: [kafka-server-start.sh, a]", "all:\n  offsets.topic.replication.factor: 1"), NONE);
}

#[test]
fn any_mixture_of_actions_ends_without_a_panic() {
    let pieces: Vec<&str> =
        "}}{{ }}\n{{- if else end range with $a := = , | ( ) \" ` é \u{2003} . $ 1 list dict index printf \
                             toYaml nindent include define"
            .split(' ')
            .collect();
    let (mut random, place) = (1_u64, crate::place::Place::of_file("a"));
    let mut rendered = 0;
    for _ in 0..20_000 {
        let mut piece = || {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            pieces[(random >> 33) as usize % pieces.len()]
        };
        let text = ["{{ with 1 }}{{", piece(), piece(), piece(), piece(), piece(), "}}{{ end }}"].join(" ");
        let mut definitions = super::Definitions::new();
        let Some(items) = super::render::parse(&text, &place, &mut definitions) else { continue };
        rendered += usize::from(super::render::run(&items, &super::Data::Nil, &definitions, &mut 0).is_some());
    }
    assert!(rendered > 1_000);
}
