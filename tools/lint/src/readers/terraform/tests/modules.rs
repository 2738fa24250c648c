//! Tests of variables, environments and calls of modules.

use super::{cluster, of, topic};
use crate::checks::Severity;
use crate::report::{self, Options};
use crate::testing::{NONE, errors, lines};

const VARIABLE: &str = "variable \"copies\" {\n  default = 1\n}\n";
const REQUIRED: &str = "variable \"copies\" {}\n";

/// The errors of a topic whose replication factor is `var.copies`, among these other files.
fn with(declaration: &str, files: &[(&str, &str)]) -> Vec<String> {
    let topic = topic("replication_factor = var.copies");
    errors(&[&[("topics.tf", &*topic), ("variables.tf", declaration)], files].concat())
}

fn at(place: &str) -> [String; 1] {
    [format!("replication-factor {place} set copies=3")]
}

#[test]
fn files_of_variables_override_the_default_in_terraforms_order() {
    assert_eq!(with(VARIABLE, &[]), at("variables.tf:2"));
    assert_eq!(with(VARIABLE, &[("terraform.tfvars", "copies = 3")]), NONE);
    assert_eq!(with(VARIABLE, &[("terraform.tfvars.json", "{\n  \"copies\": 1\n}\n")]), at("terraform.tfvars.json:2"));
    assert_eq!(
        with(VARIABLE, &[("terraform.tfvars", "copies = 3"), ("a.auto.tfvars", "copies = 1")]),
        at("a.auto.tfvars:1")
    );
    assert_eq!(with(VARIABLE, &[("a.auto.tfvars", "copies = 1"), ("b.auto.tfvars", "copies = 3")]), NONE);
    assert_eq!(with(REQUIRED, &[]), ["unread topics.tf:2"]);
}

#[test]
fn each_other_file_of_variables_is_an_environment() {
    let (safe, backend) = (("prod.tfvars", "copies = 3"), ("backend.tfvars", "bucket = \"state\""));
    assert_eq!(with(REQUIRED, &[safe, backend]), NONE);
    assert_eq!(with(REQUIRED, &[safe, ("env/asia/terraform.tfvars", "copies = 1")]), at("env/asia/terraform.tfvars:1"));
    assert_eq!(with(REQUIRED, &[safe, ("other/x.tfvars", "copies = 1"), ("other/main.tf", "")]), NONE);
    assert_eq!(with(REQUIRED, &[safe, ("asia.tfvars", "copies = 1"), (".bellwetherignore", "asia.tfvars")]), NONE);
    assert_eq!(with(VARIABLE, &[safe]), at("variables.tf:2"));
    assert_eq!(with(REQUIRED, &[("terraform.tfvars.example", "copies = 3")]), ["unread topics.tf:2"]);
}

#[test]
fn files_that_may_change_a_value_and_are_not_read_are_listed() {
    let safe = &VARIABLE.replace('1', "3");
    assert_eq!(with(safe, &[("terraform.tfvars", "\ncopies = = 1")]), ["unread terraform.tfvars:2"]);
    assert_eq!(with(safe, &[("override.tf", VARIABLE)]), ["unread override.tf:1"]);
    assert_eq!(with(safe, &[("more.tf", &topic("name = ]"))]), ["unread more.tf:2"]);
    assert_eq!(with(safe, &[("more.tf.json", r#"{"resource": {"kafka_topic": {}}}"#)]), ["unread more.tf.json"]);
    assert_eq!(with(safe, &[("network.tf", "resource ]")]), NONE);
}

#[test]
fn a_local_module_is_judged_with_the_arguments_of_each_caller() {
    let topic = topic("replication_factor = var.copies") + VARIABLE;
    let call = |arguments: &str| format!("module \"a\" {{\nsource = \"../shared\"\n{arguments}\n}}\n");
    let both = |asia: &str, prod: &str| {
        errors(&[("shared/main.tf", &topic), ("asia/main.tf", &call(asia)), ("prod/main.tf", &call(prod))])
    };
    assert_eq!(both("copies = 2", "copies = 3"), NONE);
    assert_eq!(both("copies = 1", "copies = 3"), at("asia/main.tf:3"));
    assert_eq!(both("copies = 3", ""), at("shared/main.tf:5"));
    assert_eq!(
        both("copies = 3", "for_each = { a = 3, b = 1 }\ncopies = each.value"),
        ["replication-factor prod/main.tf:3 set b=3"]
    );
}

#[test]
fn a_module_passes_values_on_through_its_outputs() {
    let main =
        "module \"sizes\" { source = \"./sizes\" }\n".to_owned() + &topic("replication_factor = module.sizes.copies");
    let sizes = "output \"copies\" { value = trimspace(file(\"${path.module}/copies\")) }";
    assert_eq!(
        errors(&[("main.tf", &main), ("sizes/main.tf", sizes), ("sizes/copies", "\n1\n")]),
        ["replication-factor sizes/copies:2 set value=3"]
    );
}

#[test]
fn a_type_gives_optional_attributes_their_defaults() {
    let text = |topics: &str| {
        "variable \"topics\" {\ntype = map(object({\ncopies = optional(number, 1)\n\
         config = optional(map(string))\n}))\n"
            .to_owned()
            + &format!("default = {topics}\n}}\n")
            + &topic("for_each = var.topics\nreplication_factor = each.value.copies\nconfig = each.value.config")
    };
    assert_eq!(of(&text("{ a = { copies = 3 } }")), NONE);
    assert_eq!(of(&text("{ a = { copies = 3 }, b = {} }")), at("main.tf:3"));
}

#[test]
fn topics_can_be_listed_in_yaml_files() {
    let each = "for_each = { for name in fileset(path.module, \"topics/*.yaml\") : name => yamldecode(file(name)) }";
    let main = topic(&format!("{each}\nreplication_factor = try(each.value.copies, 3)"));
    let files = [
        ("main.tf", &*main),
        ("topics/a.yaml", "name: a\ncopies: 1\n"),
        ("topics/b.yaml", "name: b\n"),
        ("topics/c.txt", "copies: 1"),
    ];
    assert_eq!(errors(&files), at("topics/a.yaml:2"));
}

#[test]
fn what_is_switched_off_is_judged_only_if_everything_is() {
    let off = topic("replication_factor = 1\ncount = var.on ? 1 : 0") + "variable \"on\" { default = false }\n";
    assert_eq!(of(&off), ["replication-factor main.tf:2 set replication_factor=3"]);
    assert_eq!(of(&(off + &topic("replication_factor = 3").replace("invoices", "other"))), NONE);
}

#[test]
fn a_named_file_gets_findings_only_for_what_it_creates_sets_or_inherits() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("env")).unwrap();
    for (name, text) in [
        ("a.tf", topic("replication_factor = var.copies")),
        ("b.tf", topic("replication_factor = 1").replace("invoices", "other")),
        ("msk.tf", cluster("number_of_broker_nodes = 3")),
        ("variables.tf", VARIABLE.to_owned()),
        ("env/prod.tfvars", "copies = 1".to_owned()),
    ] {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let files = |name: &str| {
        let found = lines(&report::lint(&[folder.path().join(name)], &Options::default()).unwrap(), Severity::Error);
        found
            .iter()
            .map(|line| line.rsplit('/').next().unwrap().split(':').next().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(files("a.tf"), ["prod.tfvars", "msk.tf", "variables.tf"]);
    assert_eq!(files("env/prod.tfvars"), ["prod.tfvars", "msk.tf"]);
    assert_eq!(files("variables.tf"), ["msk.tf", "variables.tf"]);
    assert_eq!(files("msk.tf"), ["msk.tf"]);
}

#[test]
fn modules_that_call_each_other_are_unread() {
    let call = |name: &str| format!("module \"{name}\" {{ source = \"./\" }}\n");
    let found = of(&(call("a") + &topic("replication_factor = 3")));
    assert_eq!(found, ["unread main.tf:1"]);
    let found = of(&(call("a") + &call("b") + &call("c") + &topic("replication_factor = 3")));
    assert!(found.contains(&"unread main.tf:1".to_owned()), "{found:?}");
}
