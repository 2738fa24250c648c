//! Tests of the Collector's, Beats' and Logstash's outputs.

use crate::checks::Severity;
use crate::claim::Guarantee;
use crate::report::Options;
use crate::testing::{NONE, lines, report};

/// `<>` stands for more settings of the output, which starts at line 2.
const COLLECTOR: &str =
    "exporters:\n  kafka/a:\n    topic: a\n    <>\nservice:\n  pipelines:\n    logs:\n      exporters: [kafka/a]\n";
const BEAT: &str = "filebeat.inputs: []\noutput.kafka:\n  hosts: [a]\n  <>\n";
const LOGSTASH: &str = "input { kafka { id => 'a' } } output { if [a] =~ /\"}/ { # }\n kafka {\n codec => line { format => \"}\" }\n <>\n}}}";

fn found(name: &str, text: &str, more: &str) -> Vec<String> {
    lines(&report(&[(name, &text.replace("<>", more))], &Options::default()), Severity::Warning)
}

#[test]
fn the_default_is_an_error_wherever_the_configuration_stands() {
    for (name, text, setting, repair, [one, all]) in [
        ("a.yaml", COLLECTOR, "producer: {required_acks: 'X'}", "producer.required_acks=-1", ["${env:A:-1}", "all"]),
        ("a.yml", BEAT, "required_acks: X", "output.kafka.required_acks=-1", ["0", "${A:-1}"]),
        ("a.conf", LOGSTASH, "acks=>'X'", "acks=all", ["${A:1}", "all"]),
    ] {
        let inside = |start: &str| format!("{start}\n    {}", text.replace('\n', "\n    "));
        let mut places = vec![
            (name, text.to_owned(), 0),
            ("map.yaml", inside(&format!("apiVersion: v1\nkind: ConfigMap\ndata:\n  {name}: |")), 4),
            ("resource.yaml", inside("spec:\n  config: |"), 2),
        ];
        places.extend((text != LOGSTASH).then(|| ("values.yaml", inside("config:"), 1)));
        for (name, text, above) in places {
            let with = |value| found(name, &text, &setting.replace('X', value));
            assert_eq!(found(name, &text, ""), [format!("acks {name}:{} set {repair}", above + 2)]);
            assert_eq!(report(&[(name, &text.replace("<>", ""))], &Options::default()).read.producers, 1);
            assert_eq!(with(one), [format!("acks {name}:{} set {repair}", above + 4)]);
            assert_eq!(with(all), NONE, "{text}");
            assert_eq!(with("${ACKS}"), [format!("unread {name}:{}", above + 4)]);
        }
        assert_eq!(found(name, text, "{{ more }}"), [format!("unread {name}:2")]);
        let indent = if text == BEAT { "  " } else { "    " };
        let branch = format!("{{% if a %}}\n{indent}{}\n{{% endif %}}", setting.replace('X', all));
        assert!(matches!(&found(name, text, &branch)[..], [line] if line.starts_with("unread")), "{name}");
    }
}

#[test]
fn only_an_output_that_is_used_is_judged() {
    assert_eq!(found("a.yaml", &COLLECTOR.replace("[kafka/a]", "[debug]"), "producer: {required_acks: 0}"), NONE);
    assert_eq!(found("a.yaml", &COLLECTOR.replace("[kafka/a]", "${env:ALL}"), ""), ["unread a.yaml:2"]);
    assert_eq!(found("a.yaml", &COLLECTOR.replace("service", "other"), ""), ["unread a.yaml:2"]);
    assert_eq!(found("a.yml", BEAT, "enabled: false\n  required_acks: 0"), NONE);
    assert_eq!(found("a.yml", BEAT, "enabled: ${ON}"), ["unread a.yml:2"]);
    assert_eq!(found("a.yml", BEAT, "\noutput:\n  kafka.required_acks: -1"), NONE);
}

#[test]
fn an_output_in_a_branch_keeps_its_default() {
    let text = "filebeat.inputs: []\n{% if a %}\noutput.kafka:\n  hosts: [a]\n  <>\n{% endif %}\n";
    assert_eq!(found("a.yml.j2", text, ""), ["acks a.yml.j2:3 set output.kafka.required_acks=-1"]);
    assert_eq!(found("a.yml.j2", text, "required_acks: -1"), ["unread a.yml.j2:5"]);
}

#[test]
fn other_programs_with_the_same_keys_do_not_get_these_defaults() {
    assert_eq!(found("a.yml", &BEAT.replace("filebeat", "ours"), ""), NONE);
    assert_eq!(found("values.yaml", "exporters:\n  kafka:\n    enabled: true", ""), NONE);
    assert_eq!(found("a.conf", "output {\n kafka {\n topic = a\n }\n}", ""), NONE);
}

#[test]
fn nothing_is_claimed_about_retries() {
    assert_eq!(found("a.yml", BEAT, "required_acks: 1 # bellwether: allow acks"), NONE);
    for (guarantee, unread) in [(Guarantee::NoLoss, 0), (Guarantee::NoDuplicate, 1)] {
        let options = Options { required: vec![guarantee], ..Options::default() };
        assert_eq!(report(&[("a.yml", &BEAT.replace("<>", "required_acks: -1"))], &options).unread.len(), unread);
    }
}

#[test]
fn a_template_of_logstash_needs_no_extension() {
    let text = "output {\n  kafka {\n    topic_id => \"{{ topic }}\"\n  }\n}";
    assert_eq!(crate::testing::errors(&[("logstash-events.j2", text)]), ["acks logstash-events.j2:2 set acks=all"]);
}
