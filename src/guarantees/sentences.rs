//! Turns the answers into sentences, for the terminal, the page and the JSON.

use bellwether_lint::answers::{Answers, Scoped, TopicGroup};
use bellwether_lint::claim::Guarantee;
use bellwether_lint::place::{abbreviated, printable};
use bellwether_lint::question::{Question, internal_name};
use bellwether_lint::settings::Origin;
use bellwether_lint::storage::Hazard;
use bellwether_model::guarantees::advice::{Anomaly, Answer, Availability, Finding, Log, Possibility, Topic};
use bellwether_model::kafka::Protocol;
use bellwether_model::replication::{self, Acks};

use super::survival;
use crate::report::{answer as evidence, capitalised};

/// One answer, in words.
pub(super) struct Explanation<'a> {
    pub(super) answer: &'a Answer,
    /// The topics that the answer is about. `None` for an answer about the clients.
    pub(super) group: Option<&'a TopicGroup>,
    /// The answer in one sentence.
    pub(super) headline: String,
    /// The sentences after the headline: which settings to change, and where Apache Kafka differs.
    pub(super) advice: Vec<String>,
    /// What a reader needs to know to understand the example or the bounds.
    pub(super) details: Vec<String>,
    /// Whether the theorem `durability` gives the same answer for any size.
    pub(super) is_proved: bool,
}

/// The result in one sentence. It names the worst problem, and never sounds safer than the answers below it.
pub(super) fn result(question: &Question, answers: &Answers, required: &[Guarantee]) -> String {
    let all = answers.worst_first(required);
    let problem = |scoped: &Scoped<'_>| {
        let topics = scoped.group.and_then(|group| subject(question, group)).map(|topics| format!(" ({topics})"));
        clause(question, scoped.answer.anomaly, Possibility::May) + &topics.unwrap_or_default()
    };
    let possible: Vec<_> = all.iter().filter(|scoped| scoped.answer.possibility == Possibility::May).collect();
    let violated =
        required.iter().find(|guarantee| possible.first().is_some_and(|worst| guarantee.depends_on(**worst)));
    if let Some((guarantee, worst)) = violated.zip(possible.first()) {
        return format!("The required guarantee {} does not hold: {}.", guarantee.name(), problem(worst));
    }
    let names = required.iter().map(|guarantee| guarantee.name()).collect::<Vec<_>>().join(", ");
    let mut sentence = match possible.first() {
        Some(worst) if required.is_empty() => match possible.len() - 1 {
            0 => format!("With these settings, {}", problem(worst)),
            1 => format!("With these settings, {}, and 1 other problem is possible", problem(worst)),
            more => format!("With these settings, {}, and {more} other problems are possible", problem(worst)),
        },
        _ if !answers.is_complete() => {
            return "INCOMPLETE: a search was stopped, or some settings could not be read.".into();
        }
        _ if required.is_empty() => "No problem is possible within the explored bounds".to_owned(),
        _ => format!("What is required ({names}) holds within the explored bounds"),
    };
    // If records can be lost on Apache Kafka, say so even if the result is a milder problem or a pass.
    let matters = |scoped: &&Scoped<'_>| match required {
        [] => possible.first().is_none_or(|worst| worst.answer.anomaly != Anomaly::Lost(Log::Topic)),
        _ => required.iter().any(|guarantee| guarantee.depends_on(**scoped)),
    };
    let never = all.iter().filter(|scoped| scoped.answer.possibility == Possibility::Never);
    if let Some(differs) = never.filter(matters).find(|scoped| scoped.answer.on_kafka.is_some()) {
        let (ours, how) = match required {
            [] => ("", ""),
            _ => (
                " in Bellwether's protocol, which decides the exit code",
                " (to require it of Kafka, add --as kafka-4.4)",
            ),
        };
        sentence += &format!("{ours}; in the model of Apache Kafka 4.4, {}{how}", problem(differs));
    }
    if !answers.is_complete() {
        sentence += "; the answers are INCOMPLETE";
    }
    if question.has_unread_settings {
        sentence += "; some settings were not understood (see the notes)";
    }
    sentence + "."
}

/// Says which protocol the answers are for.
pub(super) fn protocol(question: &Question) -> &'static str {
    match question.protocol {
        Protocol::Design => {
            "These answers are for Bellwether's protocol (--as design), which has rules that Apache Kafka lacks. Each \
             answer says where Kafka 4.4 differs."
        }
        _ => {
            "These answers are for the model of Apache Kafka 4.4 (--as kafka-4.4), which lacks some rules of \
             Bellwether's protocol (bellwether spec kafka.md)."
        }
    }
}

/// Explains these answers. Only the first answer that refers to a finding gives its cause.
pub(super) fn explain<'a>(question: &Question, all: Vec<Scoped<'a>>, is_complete: bool) -> Vec<Explanation<'a>> {
    let mut explained = Vec::new();
    let explain = |Scoped { answer, group }: Scoped<'a>| {
        let topics = group.and_then(|group| subject(question, group)).map(|topics| capitalised(&topics) + ": ");
        let is_proved = group.is_some_and(|group| survival::proved_crashes(question, group).is_some());
        let advice = match group.and_then(|group| group.hazard.as_ref()) {
            Some(hazard) => with_hazard(question, answer, hazard),
            None => advice(question, answer, is_complete, &mut explained),
        };
        Explanation {
            answer,
            group,
            headline: topics.unwrap_or_default() + &headline(question, answer, group),
            advice: advice
                .into_iter()
                .chain(group.into_iter().flat_map(|group| survival::limits(question, group)))
                .chain(group.and_then(two_replicas))
                .collect(),
            details: is_proved.then(|| PROVED.to_owned()).into_iter().chain(details(question, answer, group)).collect(),
            is_proved,
        }
    };
    all.into_iter().map(explain).collect()
}

const PROVED: &str = "In Bellwether's protocol this is proved for any size (bellwether prove durability). After a \
                      reassignment or a change of min.insync.replicas, a record may have fewer copies, and so survive \
                      fewer crashes that lose data.";

/// Names the topics of a group. `None` for the one topic that a user's files describe.
fn subject(question: &Question, group: &TopicGroup) -> Option<String> {
    let is_cluster = question.topics.is_some();
    match (internal_name(group.log), &group.topics[..]) {
        (Some(name), []) if is_cluster => Some(format!("{name}, once it is created")),
        (Some(name), _) => Some(name.to_owned()),
        (None, []) => is_cluster.then(|| "a new topic".to_owned()),
        (None, [name]) => Some(format!("topic {}", printable(name))),
        (None, names) => Some(format!("{} topics ({})", names.len(), abbreviated(names))),
    }
}

fn headline(question: &Question, answer: &Answer, group: Option<&TopicGroup>) -> String {
    let is_undecided = answer.possibility == Possibility::Undecided;
    let prefix = if is_undecided { "UNDECIDED, because a search was stopped: " } else { "" };
    let condition = match group.filter(|_| answer.possibility == Possibility::Never) {
        Some(group) => format!(", {}", survival::condition(question, group)),
        None => String::new(),
    };
    format!("{prefix}{}{condition}.", capitalised(&clause(question, answer.anomaly, answer.possibility)))
}

fn clause(question: &Question, anomaly: Anomaly, possibility: Possibility) -> String {
    let producer = &question.setup.producer;
    let (subject, never, may) = match anomaly {
        Anomaly::Lost(Log::Topic) if producer.acks == Acks::None => ("a record sent with acks=0", "", "be lost"),
        Anomaly::Lost(Log::Topic) => ("an acknowledged record", "is never lost", "be lost"),
        Anomaly::Lost(Log::Offsets) => ("a committed offset", "is never lost", "be lost"),
        Anomaly::Lost(Log::Transactions) => ("a transaction's state", "is never lost", "be lost"),
        Anomaly::Repeated => ("the producer", "never writes a record twice", "write a record twice"),
        Anomaly::Reordered => ("the producer", "never reorders records", "reorder records"),
        Anomaly::Missed => {
            ("a consumer group", "never misses a record, as long as the log loses none", "miss a record")
        }
        Anomaly::Twice if producer.transactional => {
            ("a record's output", "never appears twice, as long as no log loses a record", "appear twice")
        }
        Anomaly::Twice => ("a consumer group", "never processes a record twice", "process a record twice"),
    };
    match possibility {
        Possibility::Never => format!("{subject} {never}"),
        Possibility::May => format!("{subject} may {may}"),
        Possibility::Undecided => format!("{subject} might {may}"),
    }
}

/// `explained` lists the findings whose cause an earlier answer has given.
fn advice(question: &Question, answer: &Answer, is_complete: bool, explained: &mut Vec<Finding>) -> Vec<String> {
    let mut all = Vec::new();
    let mut see = |finding: Finding| {
        let cause = if explained.contains(&finding) { String::new() } else { format!(": {}", finding.cause) };
        explained.push(finding);
        format!("{cause} ({})", evidence::reference(&finding))
    };
    all.extend(answer.finding.map(|finding| format!("This is a defect of Apache Kafka{}.", see(finding))));
    let claim = question.claim(answer.anomaly);
    all.extend(claim.departure(answer).map(evidence::departure));
    let remaining = claim.departure_after_remedy(answer);
    match (question.repair(answer), answer.possibility) {
        (Some(changes), _) if remaining.is_some() => all.push(format!("To make it rarer: {}.", changes.join(", "))),
        (Some(changes), _) => all.push(format!("To rule it out: {}.", changes.join(", "))),
        (None, Possibility::May) if answer.finding.is_some() && is_complete => {
            all.push("No sensible setting rules it out, so `bellwether lint` does not fail on it.".to_owned());
        }
        // A search that was stopped may have hidden a remedy.
        (None, Possibility::May) if is_complete => all.push("No setting rules it out.".to_owned()),
        (None, _) => {}
    }
    all.extend(remaining.map(evidence::departure));
    let still = if answer.remedy.is_some() { " even then" } else { "" };
    let on_kafka = |finding| format!("On Apache Kafka 4.4 it may happen{still}{}.", see(finding));
    all.extend(answer.on_kafka.map(on_kafka));
    all
}

/// The advice for a loss that has a cause outside the models. The replication may need a repair too.
fn with_hazard(question: &Question, answer: &Answer, hazard: &Hazard) -> Vec<String> {
    let mut changes = vec![hazard.fix.to_owned()];
    changes.extend(question.repair(answer).unwrap_or_default());
    vec![hazard.cause.clone(), format!("To rule it out: {}.", changes.join(", "))]
}

/// Keeps a "never" for two replicas from looking better than the answer for three, which mentions a defect of Kafka.
fn two_replicas(group: &TopicGroup) -> Option<String> {
    let is_clean = group.lost.possibility == Possibility::Never && group.lost.on_kafka.is_none();
    (is_clean && group.log == Log::Topic && group.settings[0].replicas == 2).then(|| {
        "A rare defect of Apache Kafka needs a third replica, but three replicas are still the better choice: with two, \
         reassignments can lose a whole partition (bellwether lint --explain removed-replica)."
            .to_owned()
    })
}

fn details(question: &Question, answer: &Answer, group: Option<&TopicGroup>) -> Vec<String> {
    let mut all = Vec::new();
    if let Some(group) = group {
        all.extend(about_topics(question, group));
    }
    let limit = match answer.anomaly {
        Anomaly::Lost(_) if group.is_some_and(|group| group.hazard.is_some()) => "",
        Anomaly::Lost(_) if answer.example.is_none() && answer.possibility == Possibility::May => {
            "Nothing is acknowledged, so nobody notices a record that does not arrive."
        }
        Anomaly::Repeated => {
            "This is about one run of the producer. A record that the application itself sends again is a new record."
        }
        Anomaly::Reordered if question.setup.producer.is_idempotent() && question.setup.producer.in_flight > 1 => {
            "A partition that does not know the producer may take its second batch, and then refuse the first. \
             Kafka 4.4 does so even if the log is empty (bellwether spec idempotence.first-sequence). For \
             what clients do next, see `bellwether spec clients.md`."
        }
        Anomaly::Reordered => "This assumes that no request arrives after the producer has given up on it.",
        Anomaly::Twice if answer.example.as_ref().is_some_and(|example| example.model == replication::NAME) => {
            "The record in the example is a committed offset. Once it is lost, its input is processed again."
        }
        Anomaly::Missed if answer.possibility == Possibility::Never => {
            "This assumes that retention and compaction remove no record before it is read."
        }
        _ => "",
    };
    all.extend((!limit.is_empty()).then(|| limit.to_owned()));
    all
}

fn about_topics(question: &Question, group: &TopicGroup) -> Vec<String> {
    let (first, mut all) = (group.settings[0], Vec::new());
    if group.topics.len() > 1 {
        all.push(format!(
            "Topics: {}.",
            group.topics.iter().map(|name| printable(name)).collect::<Vec<_>>().join(", ")
        ));
    }
    all.push(format!("Settings: {}.", group.settings.iter().map(settings).collect::<Vec<_>>().join("; or ")));
    let explored = first.explored(question.setup.elr);
    if explored != (Topic { min_isr: first.effective_min_isr(), ..first }) {
        all.push(format!(
            "These settings have too many states, so weaker settings were explored: {}.",
            settings(&explored)
        ));
    }
    let brokers =
        group.lost.example.iter().flat_map(|example| &example.start).filter(|node| node.name.starts_with("broker"));
    if (1..explored.replicas as usize).contains(&brokers.count()) {
        all.push("The example needs only some of the replicas. The others have left the ISR.".to_owned());
    }
    if let Some((after, changes)) = group.availability_after_remedy.zip(group.lost.remedy.as_ref()) {
        let mut setup = question.setup;
        setup.topic = first;
        let replicas = setup.changed(changes).log(group.log).replicas;
        all.push(format!("After the change: {}", available(group.log, replicas, after)));
    }
    all
}

/// What the answers are based on, apart from the topics' replication.
pub(super) fn assumptions(question: &Question) -> Vec<String> {
    let (setup, on) = (&question.setup, |on: bool| if on { "on" } else { "off" });
    let (producer, consumer) = (&setup.producer, &setup.consumer);
    let commit = match (producer.transactional, consumer.commits_first) {
        (true, _) => "commits offsets in the producer's transactions",
        (false, true) => "may commit before it has processed a record",
        (false, false) => "commits after it has processed a record",
    };
    vec![
        format!(
            "Cluster: eligible leader replicas {}, transaction.version {}; {} may lose unflushed data \
             (--crashes-with-data-loss); a majority of the controllers keeps running.",
            on(setup.elr),
            if setup.kip_890 { "2" } else { "below 2" },
            ["no crash", "one crash", "two crashes"][setup.crashes_with_data_loss as usize],
        ),
        format!(
            "Producer ({}): acks={}, idempotence {}, retries {}, {} in flight.",
            question.client.name(),
            producer.acks.name(),
            on(producer.is_idempotent()),
            on(producer.retries),
            if producer.in_flight == 1 { "one request" } else { "several requests" },
        ),
        format!(
            "Consumer: {commit}; without an offset it {}; {}; group.protocol={}.",
            if consumer.resets_to_latest { "starts at the end" } else { "skips nothing" },
            if consumer.read_committed { "read_committed" } else { "read_uncommitted" },
            if consumer.new_protocol { "consumer" } else { "classic" },
        ),
    ]
}

/// The settings that the answers depend on, with a line for each source.
pub(super) fn sources(question: &Question) -> Vec<String> {
    let mut lines: Vec<(&str, &Origin, Vec<String>)> = Vec::new();
    let mut of_defaults = std::collections::BTreeMap::new();
    for (part, entry) in &question.sources {
        let nth = match entry.origin {
            Origin::Line(..) => lines.len(),
            _ => *of_defaults.entry((part, entry.origin.to_string())).or_insert(lines.len()),
        };
        if nth == lines.len() {
            lines.push((part, &entry.origin, Vec::new()));
        }
        lines[nth].2.push(printable(&format!("{}={}", entry.key, entry.value.trim())));
    }
    lines.into_iter().map(|(part, origin, settings)| format!("{part:<9} {} ({origin})", settings.join(", "))).collect()
}

/// The notes, and the topics that could not be read.
pub(super) fn warnings(question: &Question) -> Vec<String> {
    let names: Vec<String> = question.unread.keys().cloned().collect();
    let unread = question
        .unread
        .values()
        .next()
        .map(|why| format!("INCOMPLETE: no answer for {} ({why}).", abbreviated(&names)));
    question.notes.iter().cloned().chain(unread).collect()
}

impl Explanation<'_> {
    /// How many brokers may be down.
    pub(super) fn availability(&self) -> Option<String> {
        self.group.map(|group| available(group.log, group.settings[0].replicas, group.availability))
    }
}

fn settings(topic: &Topic) -> String {
    let Topic { replicas, min_isr, unclean } = *topic;
    let capped = if min_isr > replicas { format!(" (in effect {replicas})") } else { String::new() };
    let elections = if unclean { "unclean" } else { "clean" };
    format!("replication factor {replicas}, min.insync.replicas={min_isr}{capped}, {elections} elections")
}

fn available(log: Log, replicas: u32, most: Availability) -> String {
    let what = match log {
        Log::Topic => "Writes",
        Log::Offsets => "Commits",
        Log::Transactions => "Transactions",
    };
    let (writes, stop) = (most.writes, most.writes + 1);
    let unseen = match most.reads < writes {
        true => format!(" With more than {} down, consumers get no new records.", most.reads),
        false => String::new(),
    };
    match (most.exact, writes) {
        (false, _) => format!("{what} continue with at least {writes} of a partition's {replicas} brokers down."),
        (true, 0) if replicas == 1 => format!("{what} stop when a partition's only broker is down."),
        (true, 0) => format!("{what} stop when 1 of a partition's {replicas} brokers is down."),
        (true, _) => {
            format!(
                "{what} continue with {writes} of a partition's {replicas} brokers down, and stop with {stop}.{unseen}"
            )
        }
    }
}

/// Says whether a required guarantee holds.
pub(super) fn requirement(guarantee: Guarantee, answers: &Answers) -> String {
    let kafka_differs = answers.all().any(|scoped| guarantee.depends_on(scoped) && scoped.answer.on_kafka.is_some());
    let result = match answers.violates(guarantee) {
        Possibility::Never if kafka_differs => {
            "holds in the explored bounds of Bellwether's protocol, but not in the model of Apache Kafka (--as kafka-4.4)"
        }
        Possibility::Never => "holds in the explored bounds",
        Possibility::Undecided => "is UNDECIDED",
        Possibility::May => "DOES NOT HOLD",
    };
    format!("Required: {} {result}.", guarantee.name())
}
