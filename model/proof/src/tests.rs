//! Tests that need no solver: the language, the mutations, and that the tie notices a difference on either side.

use bellwether_model::bound::Scope;
use bellwether_model::check::planned;
use bellwether_model::rules::ExpectedResult;
use bellwether_trace::Rule;

use crate::mutation::mutations_of;
use crate::parse::parse;
use crate::proof::{Proof, Proved, with_assumed_theorems};
use crate::spec::Kind;
use crate::theorems::{Models, SOURCES, SPECS, theorems_of};
use crate::tie::Outcome;

/// The tie of a specification, after `old` is replaced by `new` in its text. The search ends at the first failure.
fn tie(name: &str, (old, new): (&str, &str), models: Models, max_states: u64) -> Vec<Outcome> {
    let source = SOURCES.iter().find(|source| source.name == name).unwrap();
    assert!(source.text.contains(old), "{name}.spec lacks {old}");
    let (spec, mut outcomes) = (parse(name, &source.text.replacen(old, new, 1)).unwrap(), Vec::<Outcome>::new());
    for tie in (source.ties)(&spec, models).unwrap() {
        if outcomes.iter().all(|outcome| outcome.failure.is_none()) {
            outcomes.push(tie.check(&spec, max_states));
        }
    }
    outcomes
}

fn failure(outcomes: &[Outcome]) -> Option<&str> {
    Some(&outcomes.last()?.failure.as_ref()?.why)
}

const QUICK: Models = Models::Scope(Scope::Quick);
const UNCHANGED: (&str, &str) = ("", "");

#[test]
fn each_model_follows_its_specification_in_the_first_states_of_every_bound() {
    for (source, spec) in SOURCES.iter().zip(&*SPECS) {
        let outcomes = tie(source.name, UNCHANGED, QUICK, 3_000);
        assert_eq!(failure(&outcomes), None, "{:?}", outcomes.last());
        assert!(outcomes.iter().any(|outcome| outcome.complete), "{}", source.name);
        // A theorem about a history that is never recorded would be true, and would say nothing.
        for (nth, ghost) in spec.symbols.iter().enumerate().filter(|(_, symbol)| symbol.kind == Kind::Ghost) {
            assert!(outcomes.iter().any(|outcome| outcome.changed[nth]), "{}: {}", source.name, ghost.name);
        }
    }
}

#[test]
fn the_tie_visits_the_same_states_as_the_checker() {
    use bellwether_model::engine::{Options, explore};
    use bellwether_model::replication::{Replication, scopes};

    let (model, options) =
        (Replication::new(scopes::bounds(Scope::Quick)[0]), Options { reduction: true, ..Options::default() });
    let outcome = (SOURCES[0].ties)(&SPECS[0], QUICK).unwrap()[0].check(&SPECS[0], u64::MAX);
    assert_eq!(
        (outcome.complete, outcome.left_out, outcome.states),
        (true, 0, explore(&model, &options, None).distinct)
    );
}

#[test]
fn a_changed_specification_fails_its_tie() {
    for (name, change, expected) in [
        ("replication", ("h <= fetch_offset(l, f)", "h < fetch_offset(l, f)"), "does not allow commit("),
        ("replication", ("    clean(b) := is_registered(b) or clean(b)\n", ""), "is in another state than the model"),
        ("replication", ("    send parked(e, n, e2)\n", ""), "which has parked("),
        ("replication", ("and not lossy(b) and is_behind", "and is_behind"), "`candidates` is false"),
        ("idempotence", ("    send parked(e, x, n)\n", ""), "which has parked("),
        ("groups-consumer", ("require reads(c, p)", "require not reads(c, p)"), "does not allow send_commit("),
        ("groups-classic", ("    loaded := v\n", ""), "is in another state than the model"),
        (
            "quorum",
            ("majority(q2) -> exists n: n in q and", "majority(q2) -> forall n: n in q and"),
            "`overlap` is false",
        ),
        ("groups-consumer", ("or is_in_epoch(c, e)\n", "\n"), "does not allow deposed_heartbeat("),
        ("transactions", (" or is_last_decision(e, commit, e2)", ""), "does not allow repeat_decision("),
        ("transactions", ("not holds_offsets(partition(r))", "true"), "does not allow append("),
        ("transactions", ("    included(p) := false\n}", "}"), "which has not included("),
        ("transactions", ("if prepared then e = previous", "if prepared then e = epoch"), "`accepts_current` is false"),
    ] {
        let outcomes = tie(name, change, QUICK, 5_000);
        assert!(failure(&outcomes).is_some_and(|why| why.contains(expected)), "{change:?}: {:?}", failure(&outcomes));
    }
}

#[test]
fn a_changed_model_fails_its_tie_with_the_steps_that_show_it() {
    for (name, rule) in [
        ("replication", Rule::LeaderForgetsFollowers),
        ("replication", Rule::ElrAssigned),
        ("replication", Rule::ConfigKeepsElr),
        ("groups-consumer", Rule::AssignmentRevokeFirst),
        ("groups-consumer", Rule::AssignmentNextEpoch),
        ("groups-consumer", Rule::OffsetsFetchCurrent),
        ("groups-classic", Rule::GroupSyncCommitted),
        ("groups-classic", Rule::GroupOneAssignment),
        ("idempotence", Rule::IdempotenceLastFive),
        ("idempotence", Rule::IdempotenceFollowerState),
        ("idempotence", Rule::IdempotenceTruncation),
        ("quorum", Rule::QuorumVoteUpToDate),
        ("transactions", Rule::TxnEndEpoch),
        ("transactions", Rule::TxnDecisionCommitted),
        ("transactions", Rule::TxnMarkerNewer),
        ("transactions", Rule::TxnOffsetsCommitted),
        ("transactions", Rule::TxnReadOneBound),
        ("transactions", Rule::TxnReadAbortedList),
    ] {
        let failure = tie(name, UNCHANGED, Models::Mutant(rule), 50_000).pop().and_then(|outcome| outcome.failure);
        assert!(failure.is_some_and(|failure| failure.path.len() > 2), "{rule}");
    }
}

/// The rules whose mutants break something in a model, but nothing that a theorem is about.
const BESIDE_THE_THEOREMS: &[&str] = &[
    // Progress.
    "truncate.common-epoch",
    "member.removed-frees",
    "group.heartbeat-generation",
    "quorum.pre-vote",
    "quorum.resign-without-majority",
    "quorum.leader-answers",
    "quorum.removed-stands",
    "quorum.observer-times-out",
    "quorum.observer-stands",
    "txn.marker-again",
    // No fenced broker is in the ISR; no partition is left without a reader.
    "alter-partition.unfenced",
    "fencing.leaves-isr",
    "shutdown.leaves-isr",
    "group.static-join-rebalances",
    "group.store-generation",
    // Cooperative clients, and subscriptions that change.
    "assignment.withhold-owned",
    "assignment.revoke-unsubscribed",
    "group.changed-",
    "group.missed-generation",
    "member.lost-partitions",
    "member.rejoin-revoked",
    "member.repeat-subscription",
    "member.subscription-epoch",
    // Unclean elections, and records that are read only when a response is sent.
    "read.leader-epoch",
    "read.follower-in-step",
    "consumer.validate-position",
    "consumer.common-epoch",
    "fetch.records-epoch",
    // Changes of voters, lost disks and the active controller.
    "quorum.disk-identity",
    "quorum.keep-committed",
    "quorum.observer-flushes",
    "quorum.count-voters-only",
    "quorum.one-change",
    "quorum.change-after-own-epoch",
    "quorum.active-after-replay",
    // Transactions before KIP-890.
    "txn.verify-guard",
    "txn.verify-once",
    "txn.marker-coordinator",
    // Repeated bumps, and epochs that run out.
    "txn.bump-retry",
    "txn.bump-stored",
    "txn.init-new-id",
    "txn.end-new-id",
    "txn.new-id-waits",
    "txn.ids-stored",
    "txn.last-epoch",
    "txn.fence-once",
];

#[test]
fn a_rule_that_a_theorem_depends_on_is_in_its_specification_or_breaks_its_tie() {
    let is_needed = |rule: &Rule| {
        ["replication", "groups", "quorum", "transactions"].contains(&rule.model())
            && planned(*rule).is_some_and(|mutant| matches!(mutant.expected, ExpectedResult::Caught(_)))
            && !BESIDE_THE_THEOREMS.iter().any(|id| rule.id().starts_with(id))
    };
    let breaks_a_tie = |rule| {
        SOURCES.iter().any(|source| failure(&tie(source.name, UNCHANGED, Models::Mutant(rule), 200_000)).is_some())
    };
    let mut unnoticed: Vec<Rule> = Rule::ALL.iter().copied().filter(is_needed).collect();
    assert!(unnoticed.len() > 50, "{unnoticed:?}");
    unnoticed.retain(|rule| !SPECS.iter().any(|spec| spec.has_rule(*rule)) && !breaks_a_tie(*rule));
    assert_eq!(unnoticed, []);
}

#[test]
fn each_action_invariant_and_theorem_has_a_description() {
    for spec in &*SPECS {
        let actions = spec.actions.iter().map(|action| (&action.name, &action.comment));
        let theorems = spec.lemmas.iter().filter(|lemma| lemma.is_theorem).map(|lemma| (&lemma.name, &lemma.comment));
        let invariants = spec.lemmas.iter().flat_map(|lemma| &lemma.invariants).map(|each| (&each.name, &each.comment));
        for (name, comment) in actions.chain(theorems).chain(invariants) {
            assert!(comment.ends_with('.'), "{}.spec: {name}", spec.name);
        }
    }
}

#[test]
fn a_theorem_assumes_only_earlier_ones_and_is_unknown_if_one_of_them_fails() {
    let theorems = |heads: &[&str]| {
        let spec = |head| parse("t", &format!("theorem {head} invariant i: true }}")).unwrap();
        theorems_of(heads.iter().map(spec).collect::<Vec<_>>().leak())
    };
    for id in ["a", "b", "z"] {
        let error = theorems(&[&format!("a {{ assumes theorem {id}"), "b {"]).unwrap_err();
        assert_eq!(error, format!("t.spec: `{id}` is not an earlier theorem"));
    }
    let all = theorems(&["a {", "b { assumes theorem a", "c { assumes theorem b", "d {"]).unwrap();
    let last = |own: &[(usize, Proved)]| {
        let proof = |&(nth, result): &(usize, _)| Proof { result, ..Proof::unknown(&all[nth], String::new()) };
        with_assumed_theorems(own.iter().map(proof).collect()).pop().unwrap().result
    };
    for failed in [Proved::Refuted, Proved::Unknown] {
        let others = [1, 2, 3].map(|nth| last(&[(0, failed), (nth, Proved::Proved)]));
        assert_eq!(others, [Proved::Unknown, Proved::Unknown, Proved::Proved]);
        assert_eq!(last(&[(0, failed), (1, Proved::Refuted)]), Proved::Refuted);
    }
    assert_eq!(last(&[(0, Proved::Proved), (2, Proved::Proved)]), Proved::Proved);
}

#[test]
fn each_guard_and_update_has_a_mutant_with_the_obligations_that_it_can_change() {
    let text = "state p state q state r
        procedure reset { p := false q := p }
        action a { require p and (q or r) do reset }
        action b { require p and q or r  r := true  if r { p := true }  r := false }
        action c { if not rule quorum.one-vote { r := true }  if rule quorum.one-vote { do reset }  r := q }
        lemma l { invariant ip: p  invariant iq: q  invariant ir: r }";
    let spec = parse("t", text).unwrap();
    let with_obligations = |mutation: &crate::Mutation<'_>| {
        let (mutant, obligations) = mutation.mutant();
        let names: Vec<String> = obligations.iter().map(|each| each.name(&mutant).replace("t.", "")).collect();
        format!("{} -> {}", mutation.name, names.join(" "))
    };
    assert_eq!(
        mutations_of(&spec, "").iter().map(with_obligations).collect::<Vec<_>>(),
        [
            "t.reset: p := -> iq.a iq.c ir.c",
            "t.reset: q := -> ir.c",
            "t.a: require p -> ip.a iq.a",
            "t.a: require (q or r) -> ip.a iq.a",
            "t.a: do reset -> ",
            "t.b: require p and q or r -> ip.b ir.b",
            "t.b: r := -> ip.b ir.b",
            "t.b: if r -> ip.b ir.b",
            "t.b: p := -> ",
            "t.b: r := (2) -> ir.b",
            "t.c: if not rule quorum.one-vote -> ip.c iq.c ir.c",
            "t.c: do reset -> ir.c",
            "t.c: r := -> ir.c",
        ]
    );
}

#[test]
fn each_condition_on_which_a_theorem_depends_has_two_mutants() {
    let text = "state p state q ghost told ghost hint
        define is_bad = p and not q
        define helps = p or hint
        action a { told := told or is_bad  hint := q }
        lemma l { invariant il: helps }
        theorem t { invariant it: not told }";
    let spec = parse("t", text).unwrap();
    let mutations = mutations_of(&spec, "");
    for value in [" as false", " as true"] {
        assert_eq!(
            mutations.iter().filter_map(|mutation| mutation.name.strip_suffix(value)).collect::<Vec<_>>(),
            [
                "t.define is_bad with p",
                "t.define is_bad",
                "t.define is_bad with q",
                "t.a: told with told",
                "t.a: told",
                "t.a: told with is_bad"
            ]
        );
    }
}

#[test]
fn a_specification_that_could_mislead_is_refused_with_its_line() {
    let head = "sort Node\nordered Epoch\nvariables n: Node\nvariables s: set Node\nstate up(Node)\nghost was(Node) \
                client state asks(Node) client message request(Node) message reply(Node) client fixed wish(Node)\n";
    for (text, expected) in [
        ("action a(n) { require was(n) }", "may read a ghost"),
        ("define old(n) = was(n) action a(n) { up(n) := old(n) }", "may read a ghost"),
        ("action a(n) { if was(n) { was(n) := true } }", "may read a ghost"),
        ("action a(n) { require up(n) and asks(n) }", "what clients do, so it needs an `assume`"),
        ("action a(n) { assume \"A.\" { } up(n) := asks(n) }", "what clients do"),
        ("action a(n) { asks(n) := false }", "what clients do"),
        ("action a(n) { send request(n) }", "what clients do"),
        ("axiom a: forall n: wish(n)", "what clients do"),
        ("action a(n) { remove reply(n) }", "that a message is not repeated"),
        ("assume \"A.\" action a(n) { asks(n) := true }", "expected a sort, a symbol or an axiom"),
        ("action a { send reply(n) }", "needs a value"),
        ("axiom a: forall n: up(n)", "only fixed symbols"),
        ("lemma l { invariant i: rule quorum.one-vote }", "only actions may depend on rules"),
        ("lemma l { uses i invariant i: true }", "no earlier lemma"),
        ("action a(n) { rule quorum.one-veto: up(n) }", "quorum.one-veto"),
        ("action a(n) { require forall n: up(n) }", "already bound"),
        ("action a(n, n2) { require n < n2 }", "Node is not ordered"),
        ("action a(s, s2) { require s = s2 }", "sets cannot be compared"),
        ("action a(n) { require up(0) }", "expected Node, found 0"),
        ("action a(n) { require up(n, n) }", "expected 1 arguments"),
        ("action a(n) { require up(n)", "expected a name"),
    ] {
        let error = parse("test", &format!("{head}{text}")).unwrap_err();
        assert!(error.starts_with("test.spec, line 7: ") && error.contains(expected), "{text}: {error}");
    }
}
