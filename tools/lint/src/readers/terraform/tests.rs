//! Tests of the clusters and topics that are read from Terraform.

mod evaluation;
mod modules;

use crate::checks::Severity;
use crate::report::Options;
use crate::testing::{NONE, errors, findings, report};

const SAFE: &str = "unclean.leader.election.enable=false\ndefault.replication.factor=3\nmin.insync.replicas=2";

/// A cluster on line 1 with these arguments, which start on line 3.
fn cluster(arguments: &str) -> String {
    format!("resource \"aws_msk_cluster\" \"main\" {{\n  cluster_name = \"orders\"\n{arguments}\n}}\n")
}

/// A configuration on line 1 whose properties start on line 2, and a cluster of three brokers that uses it.
fn configured(properties: &str) -> String {
    let uses = "number_of_broker_nodes = 3\nconfiguration_info {\n  arn = aws_msk_configuration.main.arn\n}";
    format!("resource \"aws_msk_configuration\" \"main\" {{\n  server_properties = {properties}\n}}\n{}", cluster(uses))
}

fn heredoc(lines: &str) -> String {
    format!("<<-END\n{lines}\n  END")
}

/// A topic on line 1 with these arguments, which start on line 2.
fn topic(arguments: &str) -> String {
    format!("resource \"kafka_topic\" \"invoices\" {{\n{arguments}\n}}\n")
}

fn of(text: &str) -> Vec<String> {
    errors(&[("main.tf", text)])
}

#[test]
fn each_setting_of_a_heredoc_has_its_own_line() {
    assert_eq!(of(&configured(&heredoc(SAFE))), NONE);
    assert_eq!(
        of(&configured(&heredoc(
            "  # a comment\n\n  unclean.leader.election.enable = true\n  min.insync.replicas = 1"
        ))),
        [
            "unclean-election main.tf:5 set unclean.leader.election.enable=false",
            "min-insync-replicas main.tf:6 set min.insync.replicas=2"
        ]
    );
    assert_eq!(
        of(&configured(r#""unclean.leader.election.enable=false\nmin.insync.replicas=1""#)),
        ["min-insync-replicas main.tf:2 set min.insync.replicas=2"]
    );
}

#[test]
fn msk_allows_unclean_elections_unless_storage_is_tiered_or_brokers_are_express() {
    let repair = "set unclean.leader.election.enable=false";
    assert_eq!(of(&configured(&heredoc("num.partitions=3"))), [format!("unclean-election main.tf:2 {repair}")]);
    assert_eq!(
        of(&cluster("number_of_broker_nodes = 3")),
        [format!("unclean-election main.tf:1 {repair} in an aws_msk_configuration that configuration_info refers to")]
    );
    assert_eq!(of(&cluster("number_of_broker_nodes = 3\nstorage_mode = \"TIERED\"")), NONE);
    assert_eq!(of(&cluster("broker_node_group_info {\n  instance_type = \"express.m7g.large\"\n}")), NONE);
}

#[test]
fn a_setting_that_express_brokers_fix_is_reported_as_having_no_effect() {
    let express = "broker_node_group_info { instance_type = \"express.m7g.large\" }\nnumber_of";
    let text =
        configured(&heredoc("min.insync.replicas=1\ndefault.replication.factor=3")).replace("number_of", express);
    assert_eq!(findings(&[("main.tf", &text)], Severity::Warning), ["ignored-setting main.tf:3"]);
}

#[test]
fn the_default_of_min_insync_replicas_depends_on_the_zones() {
    let others = "resource \"aws_subnet\" \"a\" { count = 2 }\nresource \"aws_subnet\" \"b\" { count = var.n }\n\
                  module \"vpc\" {\nsource = \"terraform-aws-modules/vpc/aws\"\n\
                  private_subnets = [for zone in slice(data.aws_availability_zones.all.names, 0, 3) : zone]\n}\n";
    for (brokers, subnets, expected) in [
        (1, "var.subnets", "unread main.tf:5"),
        (3, "var.subnets", ""),
        (4, "var.subnets", "min-insync-replicas main.tf:1"),
        (6, "var.subnets", "unread main.tf:5"),
        (6, "[var.a, var.b, var.c]", ""),
        (6, "aws_subnet.a[*].id", "min-insync-replicas main.tf:1"),
        (6, "concat(aws_subnet.a.*.id, aws_subnet.b.*.id)", "unread main.tf:5"),
        (6, "module.vpc.private_subnets", ""),
    ] {
        let arguments = format!(
            "storage_mode = \"TIERED\"\nnumber_of_broker_nodes = {brokers}\n\
             broker_node_group_info {{ client_subnets = {subnets} }}"
        );
        let found = of(&(cluster(&arguments) + others)).join("; ");
        assert_eq!(found.split(" set ").next(), Some(expected), "{brokers} brokers in {subnets}");
    }
}

#[test]
fn a_version_before_4_means_zookeeper_unless_it_says_kraft() {
    let notes = |version: &str| {
        let text =
            cluster(&format!("kafka_version = \"{version}\"\nnumber_of_broker_nodes = 3\nstorage_mode = \"TIERED\""));
        let all = findings(&[("main.tf", &text)], Severity::Note);
        ["eligible-leader-replicas main.tf:3", "not-modelled main.tf:3"]
            .map(|one| all.iter().any(|line| line.starts_with(one)))
    };
    assert_eq!(notes("3.6.0"), [true, true]);
    assert_eq!(notes("3.7.x.kraft"), [true, false]);
    assert_eq!(notes("4.1.x.kraft"), [false, false]);
}

#[test]
fn a_configuration_is_judged_by_itself_only_if_no_cluster_uses_it() {
    let alone = |name: &str, lines: &str| {
        format!("resource \"aws_msk_configuration\" \"{name}\" {{\n  server_properties = {}\n}}\n", heredoc(lines))
    };
    let both = alone("staging", &SAFE.replace('2', "1")) + &alone("production", SAFE);
    assert_eq!(of(&both), ["min-insync-replicas main.tf:5 set min.insync.replicas=2"]);
    assert_eq!(of(&alone("zones", "unclean.leader.election.enable=false")), ["unread main.tf:2"]);
    assert_eq!(report(&[("main.tf", &configured(&heredoc(SAFE)))], &Options::default()).read.clusters, 1);
}

#[test]
fn an_empty_heredoc_does_not_hide_what_follows_it() {
    let text = configured("<<END\nEND") + "locals {\n  other = <<END\nunclean.leader.election.enable=false\nEND\n}\n";
    assert_eq!(of(&text), ["unclean-election main.tf:2 set unclean.leader.election.enable=false"]);
}

#[test]
fn a_configuration_is_found_through_the_expressions_that_modules_use() {
    let text = configured(&heredoc(&SAFE.replace("false", "true"))).replacen("{\n", "{\n  count = var.on ? 1 : 0\n", 1);
    let text = text.replace("min.insync.replicas=2\n", "");
    let dynamic = |all: &str| {
        format!("dynamic \"configuration_info\" {{\nfor_each = {all}\ncontent {{ arn = configuration_info.value }}")
    };
    for block in [
        "configuration_info {\narn = aws_msk_configuration.main[0].arn".to_owned(),
        "configuration_info {\narn = join(\"\", aws_msk_configuration.main[*].arn)".to_owned(),
        "configuration_info {\narn = coalesce(null, one(aws_msk_configuration.main.*.arn))".to_owned(),
        dynamic("aws_msk_configuration.main[0].arn != null ? [aws_msk_configuration.main[0].id] : []"),
    ] {
        let text = text.replace("configuration_info {\n  arn = aws_msk_configuration.main.arn", &block);
        assert_eq!(of(&text), ["unclean-election main.tf:4 set unclean.leader.election.enable=false"], "{block}");
    }
    let tiered =
        |all| of(&cluster(&format!("{}\n}}\nnumber_of_broker_nodes = 3\nstorage_mode = \"TIERED\"", dynamic(all))));
    assert_eq!(tiered("[]"), NONE);
    assert_eq!(tiered("var.all"), ["unread main.tf:3"]);
}

#[test]
fn settings_from_an_unknown_source_are_unread_and_no_default_is_blamed() {
    assert_eq!(of(&cluster("configuration_info { arn = var.arn }")), ["unread main.tf:3"]);
    assert_eq!(of(&configured("var.properties")), ["unread main.tf:2"]);
    assert_eq!(of(&configured("file(\"missing.properties\")")), ["unread main.tf:2"]);
    assert_eq!(of(&configured(&heredoc("%{ if var.strict }\na=b\n%{ endif }"))), ["unread main.tf:3"]);
    assert_eq!(
        of(&configured(&heredoc("min.insync.replicas=1\n${var.more}"))),
        ["min-insync-replicas main.tf:3 set min.insync.replicas=2", "unread main.tf:4"]
    );
}

#[test]
fn an_unknown_value_is_unread_only_if_it_matters() {
    assert_eq!(of(&configured(&heredoc(&format!("# ${{var.a}}\nnum.partitions=${{var.b}}\n{SAFE}")))), NONE);
    let report = report(&[("main.tf", &configured(&heredoc(&SAFE.replace('2', "${var.isr}"))))], &Options::default());
    let [unread] = &report.unread[..] else { panic!("{:?}", report.unread) };
    assert_eq!(unread.place.line, Some(5));
    assert_eq!(unread.why, "min.insync.replicas is '${var.isr}', which cannot be resolved from the files.");
}

#[test]
fn properties_are_read_from_files_and_templates() {
    let file = [("main.tf", &*configured("file(\"${path.module}/files/msk.properties\")"))];
    let text = format!("node.id=1\n{}", SAFE.replace('2', "1"));
    assert_eq!(
        errors(&[file[0], ("files/msk.properties", &text)]),
        ["min-insync-replicas files/msk.properties:4 set min.insync.replicas=2"]
    );
    let template = "%{ for key, value in more ~}\n${key}=${value}\n%{ endfor ~}\nmin.insync.replicas=${isr}\n\
                    %{ if isr < 2 ~}\nunclean.leader.election.enable=true\n%{ endif ~}\n";
    let names = "{\nisr = 1\nmore = { \"offsets.topic.replication.factor\" = 1 }\n}";
    let data = format!("data \"template_file\" \"msk\" {{\n template = file(\"msk.tftpl\")\n vars = {names}\n}}\n");
    let expected = |file: &str| {
        [
            format!("min-insync-replicas {file} set isr=2"),
            "unclean-election msk.tftpl:6 set unclean.leader.election.enable=false".to_owned(),
        ]
    };
    let found =
        errors(&[("main.tf", &configured(&format!("templatefile(\"msk.tftpl\", {names})"))), ("msk.tftpl", template)]);
    assert_eq!([found[0].clone(), found[2].clone()], expected("main.tf:3"));
    assert_eq!(found[1], "offsets-replication-factor main.tf:4 set \"offsets.topic.replication.factor\"=3");
    let found =
        errors(&[("main.tf", &(data + &configured("data.template_file.msk.rendered"))), ("msk.tftpl", template)]);
    assert_eq!([found[0].clone(), found[2].clone()], expected("main.tf:4"));
}

#[test]
fn properties_that_are_joined_from_a_map_stand_in_the_map() {
    let locals = "locals {\n  all = {\n    \"min.insync.replicas\" = 1\n  }\n}\n";
    for properties in [
        r#"join("\n", [for key, value in local.all : "${key} = ${value}"])"#,
        r#"join("\n", [for key in keys(local.all) : format("%s = %v", key, local.all[key])])"#,
        r#"join("\n", formatlist("%s=%s", keys(local.all), values(local.all)))"#,
    ] {
        assert_eq!(
            errors(&[("locals.tf", locals), ("main.tf", &configured(properties))]),
            [
                "unclean-election locals.tf:2 set \"unclean.leader.election.enable\"=false",
                "min-insync-replicas locals.tf:3 set \"min.insync.replicas\"=2"
            ],
            "{properties}"
        );
    }
}

#[test]
fn the_well_known_modules_are_read_from_their_arguments() {
    for (source, properties, zones, two_zones) in [
        (
            "terraform-aws-modules/msk-kafka-cluster/aws",
            "configuration_server_properties",
            "number_of_broker_nodes = 3",
            "number_of_broker_nodes = 2",
        ),
        ("cloudposse/msk-apache-kafka-cluster/aws", "properties", "subnet_ids = [1, 2, 3]", "subnet_ids = [1, 2]"),
    ] {
        let call = |arguments: &str| of(&format!("module \"msk\" {{\nsource = \"{source}\"\n{arguments}\n}}\n"));
        let repair = format!("{properties}={{ \"unclean.leader.election.enable\" = false }}");
        assert_eq!(call(zones), [format!("unclean-election main.tf:1 set {repair}")]);
        assert_eq!(call(&format!("{repair}\n{zones}")), NONE);
        assert_eq!(
            call(&format!("{repair}\n{two_zones}")),
            ["min-insync-replicas main.tf:3 set \"min.insync.replicas\"=2"]
        );
    }
    let call =
        |source: &str, arguments: &str| of(&format!("module \"msk\" {{\nsource = \"{source}\"\n{arguments}\n}}\n"));
    let source = "terraform-aws-modules/msk-kafka-cluster/aws";
    assert_eq!(call(source, "create_configuration = false\nconfiguration_arn = var.arn"), ["unread main.tf:4"]);
    assert_eq!(call(&format!("{source}//modules/serverless"), ""), NONE);
    assert_eq!(call("example/streams/aws", "kafka_version = \"3.9.x\""), ["unread main.tf:1"]);
}

#[test]
fn a_topic_is_judged_with_its_own_settings() {
    assert_eq!(of(&topic("replication_factor = 3\nconfig = { \"min.insync.replicas\" = \"2\" }")), NONE);
    assert_eq!(of(&topic("replication_factor = -1")), NONE);
    assert_eq!(
        of(&topic("replication_factor = 1\nconfig = {\n\"unclean.leader.election.enable\" = true\n}")),
        [
            "replication-factor main.tf:2 set replication_factor=3",
            "unclean-election main.tf:4 set \"unclean.leader.election.enable\"=false"
        ]
    );
    assert_eq!(of(&topic("replication_factor = 3\nconfig = var.config")), ["unread main.tf:3"]);
}

#[test]
fn topics_of_other_providers_are_read_under_kafkas_names() {
    for (resource, arguments, key) in [
        ("aws_msk_topic", "configs = jsonencode({ \"min.insync.replicas\" = 1 })", "\"min.insync.replicas\""),
        ("aws_msk_topic", r#"configs = "{\"min.insync.replicas\": \"1\"}""#, "min.insync.replicas"),
        ("aiven_kafka_topic", "config { min_insync_replicas = 1 }", "min_insync_replicas"),
        ("confluent_kafka_topic", "config = { \"min.insync.replicas\" = 1 }", "\"min.insync.replicas\""),
    ] {
        let text = topic(arguments).replace("kafka_topic", resource);
        assert_eq!(of(&text), [format!("min-insync-replicas main.tf:2 set {key}=2")], "{resource}");
    }
}

#[test]
fn a_topic_belongs_to_the_cluster_of_its_provider() {
    let clusters = cluster("number_of_broker_nodes = 2\nbroker_node_group_info { instance_type = \"express.a\" }")
        + &cluster("number_of_broker_nodes = 3\nstorage_mode = \"TIERED\"")
            .replace("main", "big")
            .replace("orders", "big");
    let providers = "provider \"kafka\" {\n\
                     bootstrap_servers = split(\",\", aws_msk_cluster.main.bootstrap_brokers)\n}\n\
                     provider \"kafka\" {\nalias = \"big\"\n\
                     bootstrap_servers = [aws_msk_cluster.big.bootstrap_brokers_tls]\n}\n";
    let with = |call: &str, provider: &str| {
        let call = format!("module \"topics\" {{\nsource = \"./topics\"\n{call}\n}}\n");
        let topic = topic(&format!("replication_factor = 1\n{provider}"));
        errors(&[("msk.tf", &clusters), ("providers.tf", providers), ("main.tf", &call), ("topics/main.tf", &topic)])
    };
    let error = ["replication-factor topics/main.tf:2 set replication_factor=3"];
    assert_eq!(with("", ""), ["replication-factor topics/main.tf:2 set replication_factor=2"]);
    assert_eq!(with("providers = { kafka = kafka.big }", ""), error);
    assert_eq!(with("providers = { kafka.own = kafka.big }", "provider = kafka.own"), error);
}

#[test]
fn a_kafka_topic_in_a_manifest_is_judged_and_other_forms_are_unread() {
    let manifest = |kind: &str, spec: &str| {
        let fields = format!("apiVersion = \"kafka.strimzi.io/v1\"\nkind = \"{kind}\"\nspec = {spec}");
        of(&format!("resource \"kubernetes_manifest\" \"a\" {{\nmanifest = {{\n{fields}\n}}\n}}\n"))
    };
    assert_eq!(manifest("KafkaTopic", "{ replicas = 1 }"), ["replication-factor main.tf:5 set replicas=3"]);
    assert_eq!(manifest("KafkaTopic", "{ replicas = 3 }"), NONE);
    assert_eq!(manifest("KafkaTopic", "var.spec"), ["unread main.tf:5"; 2]);
    assert_eq!(manifest("Kafka", "{ kafka = { config = { \"min.insync.replicas\" = 1 } } }"), ["unread main.tf:1"]);
    assert_eq!(of("resource \"helm_release\" \"a\" {\nchart = \"kafka\"\n}\n"), ["unread main.tf:1"]);
    let terragrunt = "terraform {\nsource = \"../modules//msk\"\n}\ninputs = { size = 2 }\n";
    assert_eq!(errors(&[("terragrunt.hcl", terragrunt)]), ["unread terragrunt.hcl"]);
}
