//! Recognises the lines that `kafka-topics --describe` and `kafka-configs --describe` print.
//!
//! The layouts are those of `TopicCommand` and `ConfigCommand` from Kafka 2.0 to 4.4. Tabs may have become spaces, and
//! a line may have a prefix, as in a container's log.

/// A key and its value.
pub(super) type Setting<'a> = (&'a str, &'a str);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Entity<'a> {
    /// The name is empty if the output does not show it.
    Topic(&'a str),
    /// `None` for the defaults of all brokers.
    Broker(Option<&'a str>),
    /// A user, a client or a group.
    Other,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) enum Line<'a> {
    /// A command after a prompt.
    Command {
        servers: Option<&'a str>,
        uses_zookeeper: Option<bool>,
        entity: Entity<'a>,
    },
    /// The first line of a topic. `is_old` marks the layout before Kafka 2.4.
    Topic {
        name: &'a str,
        id: Option<&'a str>,
        partitions: &'a str,
        replicas: &'a str,
        configs: Option<&'a str>,
        is_old: bool,
    },
    /// `replicas` leaves out those that a reassignment adds or removes, whichever are more.
    Partition {
        topic: Option<&'a str>,
        brokers: Vec<&'a str>,
        replicas: usize,
    },
    /// The start of an entity's settings. Old layouts have the settings on the same line.
    Heading {
        entity: Entity<'a>,
        configs: &'a str,
    },
    /// `is_bare` if it lacks the columns that show that `kafka-configs` printed it.
    Setting {
        setting: Setting<'a>,
        is_bare: bool,
    },
    Other,
}

pub(super) fn parse(line: &str) -> Line<'_> {
    if line.contains("--") && ["kafka-topics", "kafka-configs", "--describe"].iter().any(|word| line.contains(word)) {
        return command(line);
    }
    // In a file of settings, output may be quoted in a comment.
    if line.trim_start().starts_with('#') {
        return Line::Other;
    }
    topic(line).or_else(|| partition(line)).or_else(|| heading(line)).or_else(|| setting(line)).unwrap_or(Line::Other)
}

fn command(line: &str) -> Line<'_> {
    let option = |name: &str| word_after(line, name).map(|word| word.trim_matches(['=', '"', '\'']));
    let (servers, zookeeper) = (option("--bootstrap-server"), option("--zookeeper"));
    let name = option("--entity-name").or_else(|| option("--topic ")).or_else(|| option("--broker "));
    let entity = match option("--entity-type") {
        Some("brokers") => Entity::Broker(name),
        None if line.contains("--broker ") || line.contains("--broker-defaults") => Entity::Broker(name),
        Some("topics") | None => Entity::Topic(name.filter(|name| is_name(name)).unwrap_or_default()),
        Some(_) => Entity::Other,
    };
    Line::Command { servers, uses_zookeeper: servers.or(zookeeper).map(|_| servers.is_none()), entity }
}

fn topic(line: &str) -> Option<Line<'_>> {
    let (partitions, replicas) = (word_after(line, "PartitionCount:")?, word_after(line, "ReplicationFactor:")?);
    Some(Line::Topic {
        name: topic_name(line).unwrap_or_default(),
        id: word_after(line, "TopicId:"),
        partitions,
        replicas,
        configs: after(line, "Configs:").and_then(|rest| rest.split("MarkedForDeletion").next()),
        is_old: !after(line, "PartitionCount:")?.starts_with(char::is_whitespace),
    })
}

fn partition(line: &str) -> Option<Line<'_>> {
    let brokers = |label| {
        let rest = after(line, label).unwrap_or_default();
        let list = rest.split(|c: char| !c.is_ascii_digit() && !matches!(c, ',' | ' ' | '\t')).next();
        list.unwrap_or_default().split([',', ' ', '\t']).filter(|id| !id.is_empty()).collect::<Vec<_>>()
    };
    // Without the next column, the list of replicas may have been cut off.
    after(line, "Partition:").and(after(line, "Isr:"))?;
    let moving = brokers("Adding Replicas:").len().max(brokers("Removing Replicas:").len());
    let brokers = brokers("Replicas:");
    let replicas = brokers.len().checked_sub(moving).filter(|replicas| *replicas > 0)?;
    Some(Line::Partition { topic: topic_name(line), brokers, replicas })
}

fn heading(line: &str) -> Option<Line<'_>> {
    let rest = ["onfigs for ", "Default config for "].iter().find_map(|start| Some(line.split_once(start)?.1))?;
    let (entity, configs) = rest.split_once(" are")?;
    let entity = match entity.split([' ', ':', '\'']).filter(|word| !word.is_empty()).collect::<Vec<_>>()[..] {
        ["topic" | "topics", name] if is_name(name) => Entity::Topic(name),
        ["brokers", "in", "the", "cluster"] | ["default", "brokers"] | ["brokers", "<default>"] => Entity::Broker(None),
        ["broker" | "brokers", id] if is_name(id) => Entity::Broker(Some(id)),
        _ => Entity::Other,
    };
    Some(Line::Heading { entity, configs: configs.trim_start_matches(':') })
}

fn setting(line: &str) -> Option<Line<'_>> {
    let (text, is_bare) = match line.split_once(" sensitive=") {
        Some((before, _)) => (before.split_whitespace().find(|word| key_and_value(word).is_some())?, false),
        None => (line.trim(), true),
    };
    Some(Line::Setting { setting: key_and_value(text)?, is_bare })
}

/// The settings in a list such as `cleanup.policy=compact,delete,retention.ms=1`.
pub(super) fn settings(list: &str) -> Vec<Setting<'_>> {
    let (mut all, mut end) = (Vec::new(), list.len());
    for start in list.rmatch_indices([',', ' ', '\t']).map(|(at, _)| at + 1).chain([0]) {
        if let Some((key, value)) = key_and_value(&list[start..end]) {
            all.push((key, value.trim_end_matches([',', ' ', '\t'])));
            end = start;
        }
    }
    all.reverse();
    all
}

fn key_and_value(text: &str) -> Option<Setting<'_>> {
    let (key, rest) = text.split_at(text.find(|c| !is_in_name(c))?);
    Some((key, rest.strip_prefix('=').filter(|_| !key.is_empty())?))
}

fn topic_name(line: &str) -> Option<&str> {
    word_after(line, "Topic:").filter(|name| is_name(name))
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_in_name)
}

fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}

fn after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    Some(line.split_once(label)?.1)
}

fn word_after<'a>(line: &'a str, label: &str) -> Option<&'a str> {
    after(line, label)?.split_whitespace().next()
}

/// The lines with their numbers. A command, or the first line of a topic, is joined with the lines that continue it.
pub(super) fn unwrapped(text: &str) -> Vec<(usize, String)> {
    let (mut lines, mut is_open) = (Vec::<(usize, String)>::new(), false);
    let mut all = (1..).zip(text.lines().map(|line| line.replace('\u{a0}', " "))).peekable();
    while let Some((number, line)) = all.next() {
        let rest = line.trim();
        let is_last = all.peek().is_some_and(|(_, next)| next.contains("Partition:"));
        let is_list = !rest.contains(char::is_whitespace)
            && rest.contains(char::is_alphanumeric)
            && (rest.contains('=') || is_last);
        let is_column = rest.starts_with("Configs:") || rest.starts_with("ReplicationFactor:");
        match lines.last_mut() {
            Some((_, first)) if is_open && is_list => *first += rest,
            Some((_, first)) if is_open && is_column || first.ends_with('\\') && rest.starts_with("--") => {
                *first += &format!(" {rest}");
            }
            _ => {
                is_open = line.contains("PartitionCount:");
                lines.push((number, line.trim_end().to_owned()));
            }
        }
    }
    lines
}
