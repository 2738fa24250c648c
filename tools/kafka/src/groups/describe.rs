//! `kafka-consumer-groups --describe`: the tables of offsets, members and states.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use bellwether_client::LATEST;
use bellwether_wire::ResponseError;
use bellwether_wire::coordinator::ConsumerAssignment;
use bellwether_wire::messages::consumer_group_describe_response::Assignment;
use bellwether_wire::messages::{
    ConsumerGroupDescribeRequest, DescribeGroupsRequest, consumer_group_describe_response, describe_groups_response,
};

use super::{STATES, print_error, spelled};
use crate::admin::{Admin, To, TopicPartition, by_topic, group_id};
use crate::failure::{Exception, ILLEGAL_ARGUMENT, Outcome, check};
use crate::java::join;
use crate::options::Options;

/// A group of either protocol.
pub struct Group {
    pub state: &'static str,
    assignor: String,
    /// The epochs of the group and of its target assignment; none in the classic protocol.
    epochs: [Option<i32>; 2],
    members: Vec<Member>,
}

#[derive(Default)]
struct Member {
    id: String,
    instance: String,
    host: String,
    client: String,
    epoch: Option<i32>,
    assigned: BTreeSet<TopicPartition>,
    target: BTreeSet<TopicPartition>,
    /// Whether it uses the protocol of KIP-848, if the group does.
    is_upgraded: Option<bool>,
}

/// A column: its heading, its least width, whether it widens to fit its cells, and whether it is printed.
type Column = (&'static str, usize, bool, bool);

/// Pads the cells of a table, and returns its lines, beginning with the headings.
pub fn table<const N: usize>(columns: [Column; N], rows: Vec<[String; N]>) -> Vec<String> {
    let widths = Vec::from_iter(columns.iter().enumerate().map(|(at, (_, least, widens, _))| {
        rows.iter().filter(|_| *widens).map(|row| row[at].chars().count()).fold(*least, usize::max)
    }));
    let line = |row: [String; N]| {
        let cells = row.iter().zip(&widths).zip(&columns).filter(|(_, column)| column.3);
        join(cells.map(|((cell, width), _)| format!("{cell:width$}")), " ")
    };
    [columns.map(|column| column.0.to_owned())].into_iter().chain(rows).map(line).collect()
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).filter(|text| !text.is_empty()).unwrap_or("-".into())
}

impl Group {
    /// Asks for a group of KIP-848, and then for a classic one.
    pub async fn of(admin: &Admin, id: &str) -> Result<Group, Exception> {
        let missing = || Exception::of(ResponseError::GroupIdNotFound);
        let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![group_id(id)]);
        let described =
            admin.call(To::Coordinator(id), request, |mut it| Group::modern(it.groups.pop().ok_or_else(missing)?));
        let first = match described.await {
            Err(error) if error.is(ResponseError::GroupIdNotFound) || error.is(ResponseError::UnsupportedVersion) => {
                error
            }
            outcome => return outcome,
        };
        let request = DescribeGroupsRequest::default().with_groups(vec![group_id(id)]);
        let described =
            admin.call(To::Coordinator(id), request, |mut it| Group::classic(it.groups.pop().ok_or_else(missing)?));
        described.await.map_err(|second| if second.error == first.error { first } else { second })
    }

    fn modern(group: consumer_group_describe_response::DescribedGroup) -> Result<Group, Exception> {
        check(group.error_code, &group.error_message)?;
        let partitions = |assignment: &Assignment| {
            let topics = assignment.topic_partitions.iter();
            topics
                .flat_map(|it| it.partitions.iter().map(|index| TopicPartition::new(&it.topic_name, *index)))
                .collect()
        };
        let members = group.members.iter().map(|member| Member {
            id: member.member_id.to_string(),
            instance: member.instance_id.as_deref().unwrap_or_default().to_owned(),
            host: member.client_host.to_string(),
            client: member.client_id.to_string(),
            epoch: Some(member.member_epoch),
            assigned: partitions(&member.assignment),
            target: partitions(&member.target_assignment),
            is_upgraded: (member.member_type >= 0).then_some(member.member_type == 1),
        });
        Ok(Group {
            state: spelled(&STATES, &group.group_state),
            assignor: group.assignor_name.to_string(),
            epochs: [Some(group.group_epoch), Some(group.assignment_epoch)],
            members: members.collect(),
        })
    }

    fn classic(group: describe_groups_response::DescribedGroup) -> Result<Group, Exception> {
        check(group.error_code, &group.error_message)?;
        if !["", "consumer"].contains(&group.protocol_type.as_str()) {
            let why = format!("GroupId {} is not a consumer group ({}).", group.group_id.as_str(), group.protocol_type);
            return Err(Exception::new(ILLEGAL_ARGUMENT, why));
        }
        let mut members = Vec::new();
        for member in &group.members {
            let assigned = ConsumerAssignment::decode(&member.member_assignment);
            let assigned = assigned.map_err(|why| {
                Exception::new("org.apache.kafka.common.protocol.types.SchemaException", why.to_string())
            })?;
            members.push(Member {
                id: member.member_id.to_string(),
                instance: member.group_instance_id.as_deref().unwrap_or_default().to_owned(),
                host: member.client_host.to_string(),
                client: member.client_id.to_string(),
                assigned: TopicPartition::all_in(&assigned.partitions).collect(),
                ..Member::default()
            });
        }
        let state = spelled(&STATES, &group.group_state);
        Ok(Group { state, assignor: group.protocol_data.to_string(), epochs: [None; 2], members })
    }
}

pub async fn run(admin: &Admin, options: &Options, ids: Vec<String>) -> Outcome {
    let (mut groups, verbose) = (BTreeMap::new(), options.has("verbose"));
    for id in ids {
        let group = Group::of(admin, &id).await?;
        let lines = match (options.has("members"), options.has("state")) {
            (true, _) => members(&id, &group, verbose),
            (_, true) => state(admin, &id, &group, verbose).await?,
            _ => offsets(admin, &id, &group, verbose).await.map_err(Exception::unchecked)?,
        };
        groups.insert(id, (group.state, lines));
    }
    for (id, (state, lines)) in groups {
        match state {
            "Dead" => print_error(&format!("Consumer group '{id}' does not exist.")),
            "Empty" => complain!("\nConsumer group '{id}' has no active members."),
            "Stable" => {}
            _ => complain!("\nWarning: Consumer group '{id}' is rebalancing."),
        }
        if options.has("members") || state != "Dead" && lines.len() > 1 {
            say!("\n{}", lines.join("\n"));
        }
    }
    Ok(())
}

async fn offsets(admin: &Admin, id: &str, group: &Group, verbose: bool) -> Result<Vec<String>, Exception> {
    let committed = admin.committed(id).await?;
    let mut members = Vec::from_iter(&group.members);
    members.sort_by_key(|member| Reverse(member.assigned.len()));
    let mut rows =
        Vec::from_iter(members.iter().flat_map(|member| member.assigned.iter().map(|it| (it, Some(*member)))));
    rows.extend(
        committed.keys().filter(|it| !members.iter().any(|member| member.assigned.contains(it))).map(|it| (it, None)),
    );

    let topics = admin.topics(rows.iter().map(|(partition, _)| partition.topic.as_str())).await?;
    let led = topics.iter().flat_map(|topic| {
        topic.partitions.iter().filter(|it| it.leader.is_some()).map(|it| TopicPartition::new(&topic.name, it.index))
    });
    let led = Vec::from_iter(led);
    let ends = admin.list_offsets(&led, LATEST).await?;
    let rows = rows.into_iter().map(|(partition, member)| {
        let (committed, end) = (committed.get(partition), ends.get(partition));
        let of_member = |field: fn(&Member) -> &String| member.map_or("-".to_owned(), |member| field(member).clone());
        [
            id.to_owned(),
            partition.topic.clone(),
            partition.index.to_string(),
            or_dash(committed.map(|it| it.epoch).filter(|epoch| *epoch >= 0)),
            or_dash(committed.map(|it| it.offset)),
            or_dash(end),
            or_dash(committed.zip(end).map(|(it, end)| end.saturating_sub(it.offset))),
            of_member(|member| &member.id),
            of_member(|member| &member.host),
            of_member(|member| &member.client),
        ]
    });
    let columns = [
        ("GROUP", 15, true, true),
        ("TOPIC", 15, true, true),
        ("PARTITION", 10, false, true),
        ("LEADER-EPOCH", 15, false, verbose),
        ("CURRENT-OFFSET", 15, false, true),
        ("LOG-END-OFFSET", 15, false, true),
        ("LAG", 15, false, true),
        ("CONSUMER-ID", 15, true, true),
        ("HOST", 15, true, true),
        ("CLIENT-ID", 0, false, true),
    ];
    Ok(table(columns, rows.collect()))
}

fn members(id: &str, group: &Group, verbose: bool) -> Vec<String> {
    let listed = |partitions: &BTreeSet<TopicPartition>| {
        let topics = by_topic(partitions.iter().map(|partition| (partition, partition.index)));
        let topics = topics.map(|(topic, indexes)| format!("{}:{}", topic.as_str(), join(indexes, ",")));
        or_dash(Some(join(BTreeSet::from_iter(topics), ";")))
    };
    let rows = group.members.iter().map(|member| {
        [
            id.to_owned(),
            member.id.clone(),
            member.instance.clone(),
            member.host.clone(),
            member.client.clone(),
            member.assigned.len().to_string(),
            String::new(),
            or_dash(member.epoch),
            listed(&member.assigned),
            or_dash(group.epochs[1]),
            listed(&member.target),
            or_dash(member.is_upgraded),
        ]
    });
    let is_migrating =
        [false, true].iter().all(|it| group.members.iter().any(|member| member.is_upgraded == Some(*it)));
    let columns = [
        ("GROUP", 15, true, true),
        ("CONSUMER-ID", 15, true, true),
        ("GROUP-INSTANCE-ID", 17, true, group.members.iter().any(|member| !member.instance.is_empty())),
        ("HOST", 15, true, true),
        ("CLIENT-ID", 15, true, true),
        ("#PARTITIONS", 15, false, true),
        // Kafka's short lines end with a space.
        ("", 0, false, !verbose),
        ("CURRENT-EPOCH", 15, false, verbose),
        ("CURRENT-ASSIGNMENT", 20, true, verbose),
        ("TARGET-EPOCH", 15, false, verbose),
        ("TARGET-ASSIGNMENT", 20, true, verbose),
        ("UPGRADED", 0, false, verbose && is_migrating),
    ];
    table(columns, rows.collect())
}

async fn state(admin: &Admin, id: &str, group: &Group, verbose: bool) -> Result<Vec<String>, Exception> {
    let (coordinator, address) = admin.coordinator(id).await?;
    let row = [
        id.to_owned(),
        format!("{address}  ({coordinator})"),
        or_dash(Some(&group.assignor)),
        group.state.to_owned(),
        or_dash(group.epochs[0]),
        or_dash(group.epochs[1]),
        group.members.len().to_string(),
    ];
    let columns = [
        ("GROUP", 15, true, true),
        ("COORDINATOR (ID)", 25, true, true),
        ("ASSIGNMENT-STRATEGY", 20, false, true),
        ("STATE", 20, false, true),
        ("GROUP-EPOCH", 15, false, verbose),
        ("TARGET-ASSIGNMENT-EPOCH", 25, false, verbose),
        ("#MEMBERS", 0, false, true),
    ];
    Ok(table(columns, vec![row]))
}
