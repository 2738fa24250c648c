//! Tests of expressions, and of the limits on parsing and evaluation.

use super::{of, topic};
use crate::report::Options;
use crate::testing::report;

/// The text of an expression's value, taken from the message about a topic that has it as an invalid setting.
fn value(expression: &str) -> String {
    let locals = "locals {\nmap = { a = 1, b = 2 }\nlist = [\"x\", \"y\", \"x\"]\nnone = null\n}\n";
    let text = topic(&format!("replication_factor = \"is ${{{expression}}}\"")) + locals;
    let report = report(&[("main.tf", &text)], &Options::default());
    let why = &report.unread[0].why;
    let value = why.split_once("'is ").and_then(|(_, rest)| rest.rsplit_once('\'')).map_or("${", |(value, _)| value);
    if value.contains("${") { "unknown" } else { value }.to_owned()
}

#[test]
fn expressions_have_terraforms_values() {
    for (expression, expected) in [
        ("1 + 2 * 3 - -1", "8"),
        ("floor(7 / 2) % 2 + ceil(0.5)", "2"),
        ("1 / 0", "unknown"),
        ("2 >= 2 && !(1 > 2) ? \"yes\" : \"no\"", "yes"),
        ("var.x || true", "true"),
        ("var.x && true", "unknown"),
        ("local.none != null && local.none.a", "false"),
        ("local.map == { b = 2, a = 1 }", "true"),
        ("local.list == []", "false"),
        ("var.x == null", "unknown"),
        ("min(3, 2, 4) + max([1, 5]...)", "7"),
        ("lookup(local.map, \"b\", 9) + lookup(local.map, \"c\", 9)", "11"),
        ("lookup(var.x, \"c\", 9)", "unknown"),
        ("try(local.map.c, local.none.a, local.list[5], 4)", "4"),
        ("try(var.x.c, 4)", "unknown"),
        ("try(unsupported(1), 4)", "unknown"),
        ("can(local.map.c)", "false"),
        ("can(var.x.c)", "unknown"),
        ("coalesce(null, \"\", 2)", "2"),
        ("coalesce(var.x, 2)", "unknown"),
        ("merge(local.map, null, { a = 5 }).a", "5"),
        ("merge(local.map, var.x).a", "unknown"),
        ("length(toset(local.list)) + length(local.map) + length(\"é\")", "5"),
        ("join(\"\", [for key, item in toset(local.list) : key])", "xy"),
        ("join(\"\", [for nth, item in local.list : nth if item == \"x\"])", "02"),
        ("length({ for item in local.list : item => 1... }.x)", "2"),
        ("join(\"\", flatten([[1], [[2]], compact([\"\", 3]), range(4, 6)]))", "12345"),
        ("join(\"\", concat(sort(local.list), distinct(local.list), slice(local.list, 1, 2)))", "xxyxyy"),
        ("element(local.list, 4)", "y"),
        ("zipmap(keys(local.map), [7, 8]).b", "8"),
        ("contains(values(local.map), 2)", "true"),
        ("[{ a = [1, 2] }, { a = [3] }][*].a[0][1]", "unknown"),
        ("join(\"\", [{ a = [1, 2] }, { a = [3] }][*].a[0])", "13"),
        ("join(\"\", [{ a = [1, 2] }, { a = [3] }].*.a[0])", "12"),
        ("format(\"%d%%-%s\", 1, upper(\"a\"))", "1%-A"),
        ("format(\"%03d\", 1)", "unknown"),
        ("replace(\"a_${\"b\"}\", \"_b\", lower(\"C\"))", "ac"),
        ("trimsuffix(split(\",\", \"a,bc\")[1], \"c\")", "b"),
        ("jsondecode(\"{\\\"a\\\": [1, 2]}\").a[1]", "2"),
        ("\"a  ${~ 1 ~}  b\"", "a1b"),
        ("\"%{ if false }a%{ else }b%{ endif }\"", "b"),
        ("terraform.workspace", "unknown"),
    ] {
        assert_eq!(value(expression), expected, "{expression}");
    }
}

/// `l0` is `first`, and each further local value is `next` with the one before it for `@`.
fn chain(first: &str, next: &str, length: usize) -> String {
    let line = |nth| format!("l{nth} = {}\n", next.replace('@', &format!("local.l{}", nth - 1)));
    format!("locals {{\nl0 = {first}\n{}}}\n", (1..=length).map(line).collect::<String>())
}

#[track_caller]
fn assert_unread(text: &str) {
    let found = of(text);
    assert!(!found.is_empty() && found.iter().all(|line| line.starts_with("unread")), "{found:?}");
}

#[test]
fn cycles_long_chains_and_values_that_multiply_are_unread() {
    for (first, next, length) in
        [("local.l9", "@", 9), ("3", "try(@)", 500), ("\"3\"", "\"${@}${@}\"", 40), ("[3]", "[@, @]", 60)]
    {
        assert_unread(&(topic(&format!("replication_factor = local.l{length}")) + &chain(first, next, length)));
    }
}

#[test]
fn huge_counts_and_loops_and_a_resource_that_refers_to_itself_are_unread() {
    assert_unread(&topic("replication_factor = 3\ncount = 1000000000000"));
    assert_unread(&topic(
        "replication_factor = max(kafka_topic.invoices.replication_factor, kafka_topic.invoices.replication_factor)",
    ));
    assert_unread(&topic("replication_factor = length([for a in range(999) : [for b in range(999) : range(999)]])"));
}

#[test]
fn deep_nesting_is_refused_before_it_is_parsed() {
    let nested = |open: &str, inside: &str, close: &str, depth| {
        topic(&format!("replication_factor = {}{inside}{}", open.repeat(depth), close.repeat(depth)))
    };
    assert_eq!(of(&nested("(", "1", ")", 28)), ["replication-factor main.tf:2 set replication_factor=3"]);
    for (open, close) in [("(", ")"), ("\"${", "}\""), ("{ é = ", "}"), ("!", ""), ("a ? b : ", ""), ("1 + ", "")] {
        assert_unread(&nested(open, "3", close, 10_000));
    }
    // The parser would read the mistake 2 to the power of 30 times.
    assert_unread(&nested("1 + 1 + (", "a & b", ")", 30));
}

#[test]
fn an_object_with_too_many_keys_is_refused() {
    let keys: String = (0..20_000).map(|nth| format!("k{nth} = 1,")).collect();
    assert_unread(&topic(&format!("config = {{ {keys} }}")));
}

#[test]
fn brackets_in_comments_and_strings_are_not_nesting() {
    let brackets = "(".repeat(100);
    let text = format!(
        "# {brackets}\n/* {brackets} */\nname = \"{brackets}\"\nnote = <<A\n{brackets}\nA\nreplication_factor = 1"
    );
    assert_eq!(of(&topic(&text)), ["replication-factor main.tf:8 set replication_factor=3"]);
}
