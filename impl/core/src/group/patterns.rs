//! Subscriptions by pattern, which the broker resolves for members of consumer groups (KIP-848, KAFKA-17593).

use std::collections::BTreeSet;

use bellwether_wire::coordinator::GroupRecord;

use super::consumer::ConsumerGroup;
use super::messages::StepContext;
use crate::topic_pattern::TopicPattern;

/// Updates the topics of the group's patterns, and removes unused patterns. `checked` is the metadata offset at which
/// the patterns were last found unchanged, so matching is skipped while the metadata is still at that offset. The error
/// says what is wrong with `new`, the pattern of a new subscription. Any other invalid pattern, which an older broker
/// may have accepted, matches no topic.
pub(super) fn resolve_patterns(
    at: &StepContext<'_>,
    id: &str,
    group: &mut ConsumerGroup,
    new: Option<&str>,
    checked: Option<i64>,
    records: &mut Vec<GroupRecord>,
) -> Result<(), String> {
    let used: BTreeSet<String> =
        group.members.values().filter_map(|m| m.about.subscribed_topic_regex.clone()).collect();
    let unused: Vec<String> = group.patterns.keys().filter(|regex| !used.contains(*regex)).cloned().collect();
    for regex in unused {
        group.patterns.remove(&regex);
        records.push(GroupRecord::RegularExpression { group: id.to_string(), regex, value: None });
    }
    let now = at.topics.offset();
    let is_current = |version: i64| version >= now || checked == Some(now);
    let stale = |regex: &String| !group.patterns.get(regex).is_some_and(|(_, version, _)| is_current(*version));
    let stale: Vec<String> = used.into_iter().filter(stale).collect();
    if stale.is_empty() {
        return Ok(());
    }
    let names = at.topics.names();
    for regex in stale {
        let topics: BTreeSet<String> = match TopicPattern::new(&regex) {
            Ok(pattern) => names.iter().filter(|name| pattern.matches(name)).cloned().collect(),
            Err(error) if new == Some(&regex) => {
                return Err(format!("SubscribedTopicRegex '{regex}' is not valid: {error}."));
            }
            Err(_) => BTreeSet::new(),
        };
        if group.patterns.get(&regex).is_none_or(|(before, ..)| *before != topics) {
            let value = (topics, now, at.wall);
            group.patterns.insert(regex.clone(), value.clone());
            records.push(GroupRecord::RegularExpression { group: id.to_string(), regex, value: Some(value) });
        }
    }
    Ok(())
}
