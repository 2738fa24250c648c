//! Compares the authorizer with a simple reference implementation, for every pair of ACLs from a small set.

use super::Operation::*;
use super::*;

const REQUESTER: Requester<'_> = Requester { principal: "User:a", host: "h" };
const NAMES: [&str; 4] = ["t", "tu", "tv", "u"];
const ASKED: [Operation; 4] = [Read, Describe, DescribeConfigs, AlterConfigs];

fn world() -> Vec<Acl> {
    let mut all = Vec::new();
    for (name, pattern) in [("t", 3), ("tu", 3), ("*", 3), ("t", 4), ("tu", 4), ("*", 4)] {
        for (principal, host) in [("User:a", "*"), ("User:*", "h"), ("User:b", "*"), ("User:a", "other")] {
            for operation in [All, Read, Describe, AlterConfigs] {
                all.extend(
                    [2, 3]
                        .map(|permission| Acl::new([2, pattern, operation as i8, permission], [name, principal, host])),
                );
            }
        }
    }
    all.into_iter().flatten().collect()
}

fn stated(acls: &[&Acl], allows_without_acls: bool, operation: Operation, name: &str) -> bool {
    let covers =
        |acl: &&&Acl| if acl.prefixed { name.starts_with(&acl.name) } else { [name, "*"].contains(&&*acl.name) };
    let own = || acls.iter().filter(covers).filter(|acl| acl.principal != "User:b" && acl.host != "other");
    let names = |acl: &Acl| [All, operation].contains(&acl.operation);
    let implies = |acl: &Acl| [(Read, Describe), (AlterConfigs, DescribeConfigs)].contains(&(acl.operation, operation));
    match acls.iter().find(covers) {
        None => allows_without_acls,
        Some(_) => {
            !own().any(|acl| !acl.allows && names(acl)) && own().any(|acl| acl.allows && (names(acl) || implies(acl)))
        }
    }
}

/// The number of decisions that were compared, or the first that differs.
fn compare(rules: Rules) -> Result<usize, String> {
    let (world, mut compared) = (world(), 0);
    for (at, first) in world.iter().enumerate() {
        for second in &world[at..] {
            let mut acls = Acls::default();
            acls.insert(1, first);
            acls.insert(2, second);
            for allows_without_acls in [false, true] {
                let authorizer = Authorizer { allows_without_acls, rules, ..Authorizer::default() };
                for (operation, name) in ASKED.into_iter().flat_map(|operation| NAMES.map(|name| (operation, name))) {
                    let allows = authorizer.allows(&acls, REQUESTER, operation, ResourceKind::Topic, name);
                    if allows != stated(&[first, second], allows_without_acls, operation, name) {
                        return Err(format!("{operation} of {name} is {allows} under {first:?} and {second:?}"));
                    }
                    compared += 1;
                }
            }
        }
    }
    Ok(compared)
}

fn acls(all: &[(i8, Operation, bool, &str)]) -> Acls {
    let mut acls = Acls::default();
    for (id, (pattern, operation, allows, name)) in (0..).zip(all) {
        acls.insert(
            id,
            &Acl::new([2, *pattern, *operation as i8, 2 + i8::from(*allows)], [name, "User:a", "*"]).unwrap(),
        );
    }
    acls
}

#[test]
fn every_decision_is_the_stated_one() {
    assert_eq!(compare(Rules::all()), Ok(592_896));
}

#[cfg(any(debug_assertions, feature = "mutants"))]
#[test]
fn each_rule_is_needed() {
    for rule in [Rule::AccessDenyWins, Rule::AccessImplied, Rule::AccessPrefix, Rule::AccessDefault] {
        assert!(compare(Rules::without(rule)).is_err(), "{rule}");
    }
    assert!(is_session_valid(Rules::without(Rule::AccessSessionExpiry), 6, Some(5)));
}

#[test]
fn a_session_ends_after_its_last_millisecond() {
    let valid = [(5, Some(5)), (6, Some(5)), (6, None)].map(|(now, ends)| is_session_valid(Rules::all(), now, ends));
    assert_eq!(valid, [true, false, true]);
}

#[test]
fn super_users_ignore_acls_and_other_kinds_of_resources_do_not_count() {
    let acls = acls(&[(3, All, false, "t"), (3, All, true, "g")]);
    let admin = Authorizer { super_users: ["User:a".to_owned()].into(), ..Authorizer::default() };
    assert!(admin.allows(&acls, REQUESTER, Read, ResourceKind::Topic, "t"));
    assert!(!Authorizer::default().allows(&acls, REQUESTER, Read, ResourceKind::Group, "g"));
}

#[test]
fn prefixes_are_found_among_other_names() {
    let all = ["a", "ab", "aba", "abé", "abéa", "abéz", "abè", "b"].map(|name| (4, Read, true, name));
    let acls = acls(&all);
    let found: Vec<_> = acls.prefixes(ResourceKind::Topic, true, "abéb").map(|acl| acl.name.as_str()).collect();
    assert_eq!(found, ["abé", "ab", "a"]);
}

#[test]
fn some_topic_is_writable_unless_a_denial_covers_all_that_is_allowed() {
    for (all, expected) in [
        (&[(3, Write, true, "t")][..], true),
        (&[(3, Read, true, "t")], false),
        (&[(3, Write, true, "t"), (3, All, false, "t")], false),
        (&[(4, Write, true, "t"), (3, Write, false, "t")], true),
        (&[(4, Write, true, "tu"), (4, Write, false, "t")], false),
        (&[(3, Write, true, "*"), (4, Write, false, "h")], true),
        (&[(4, All, true, "t"), (3, Write, false, "*")], false),
    ] {
        assert_eq!(
            Authorizer::default().allows_some(&acls(all), REQUESTER, Write, ResourceKind::Topic),
            expected,
            "{all:?}"
        );
    }
}

#[test]
fn removing_every_acl_leaves_nothing() {
    let mut acls = acls(&[(3, Read, true, "t"), (4, Read, true, "t"), (3, Write, true, "t")]);
    (0..4).for_each(|id| acls.remove(id));
    assert_eq!(acls, Acls::default());
}
