//! The records of a group coordinator, field by field. Written by `cargo xtask schemas`.

use super::reader::Reader;
use super::writer::Writer;
use super::*;

/// The newest version of the values of a type, and the first flexible one. `None` for a type that we skip.
pub(super) fn versions(kind: i16) -> Option<(i16, i16)> {
    Some(match kind {
        1 => (4, 4),
        2 => (4, 4),
        3 => (0, 0),
        5 => (0, 0),
        6 => (0, 0),
        7 => (0, 0),
        8 => (0, 0),
        10 => (0, 0),
        11 => (0, 0),
        12 => (0, 0),
        13 => (0, 0),
        14 => (0, 0),
        15 => (0, 0),
        16 => (0, 0),
        _ => return None,
    })
}

/// Reads the key after its type, and the value after its version.
pub(super) fn read(kind: i16, r: &mut Reader<'_>, value: Option<&mut Reader<'_>>) -> Result<GroupRecord> {
    Ok(match kind {
        1 => {
            let group = r.str()?;
            let topic = r.str()?;
            let partition = r.i32()?;
            let value = value
                .map(|r| {
                    let offset = r.i64()?;
                    let leader_epoch = if r.version >= 3 { r.i32()? } else { -1 };
                    let metadata = r.str()?;
                    let commit_timestamp = r.i64()?;
                    let expire_timestamp = if r.version == 1 { r.i64()? } else { -1 };
                    let topic_id = r.tagged(0, Reader::uuid)?.unwrap_or(Uuid::nil());
                    Ok(OffsetValue { offset, leader_epoch, metadata, commit_timestamp, expire_timestamp, topic_id })
                })
                .transpose()?;
            GroupRecord::OffsetCommit { group, topic, partition, value }
        }
        2 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let protocol_type = r.str()?;
                    let generation = r.i32()?;
                    let protocol = r.nullable()?;
                    let leader = r.nullable()?;
                    let current_state_timestamp = if r.version >= 2 { r.i64()? } else { -1 };
                    let members = r.array(|r| {
                        let member_id = r.str()?;
                        let group_instance_id = if r.version >= 3 { r.nullable()? } else { None };
                        let client_id = r.str()?;
                        let client_host = r.str()?;
                        let rebalance_timeout = if r.version >= 1 { r.i32()? } else { -1 };
                        let session_timeout = r.i32()?;
                        let subscription = r.bytes()?;
                        let assignment = r.bytes()?;
                        r.end()?;
                        Ok(ClassicMemberValue {
                            member_id,
                            group_instance_id,
                            client_id,
                            client_host,
                            rebalance_timeout,
                            session_timeout,
                            subscription,
                            assignment,
                        })
                    })?;
                    let latest_generation = r.tagged(latest_generation::TAG.into(), Reader::i32)?;
                    Ok(GroupMetadataValue {
                        protocol_type,
                        generation,
                        protocol,
                        leader,
                        current_state_timestamp,
                        members,
                        latest_generation,
                    })
                })
                .transpose()?;
            GroupRecord::GroupMetadata { group, value }
        }
        3 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let epoch = r.i32()?;
                    let metadata_hash = r.tagged(0, Reader::i64)?.unwrap_or(0);
                    Ok((epoch, metadata_hash))
                })
                .transpose()?;
            GroupRecord::ConsumerGroupMetadata { group, value }
        }
        5 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let instance_id = r.nullable()?;
                    let rack_id = r.nullable()?;
                    let client_id = r.str()?;
                    let client_host = r.str()?;
                    let subscribed_topic_names = r.array(Reader::str)?;
                    let subscribed_topic_regex = r.nullable()?;
                    let rebalance_timeout_ms = r.i32()?;
                    let server_assignor = r.nullable()?;
                    let classic = r.tagged_struct(0, |r| {
                        let session_timeout_ms = r.i32()?;
                        let protocols = r.array(|r| {
                            let name = r.str()?;
                            let metadata = r.bytes()?;
                            r.end()?;
                            Ok((name, metadata))
                        })?;
                        Ok(ClassicMemberMetadata { session_timeout_ms, protocols })
                    })?;
                    Ok(MemberMetadataValue {
                        instance_id,
                        rack_id,
                        client_id,
                        client_host,
                        subscribed_topic_names,
                        subscribed_topic_regex,
                        rebalance_timeout_ms,
                        server_assignor,
                        classic,
                    })
                })
                .transpose()?;
            GroupRecord::MemberMetadata { group, member, value }
        }
        6 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let assignment_epoch = r.i32()?;
                    Ok(assignment_epoch)
                })
                .transpose()?;
            GroupRecord::TargetAssignmentEpoch { group, value }
        }
        7 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let topic_partitions = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, partitions))
                    })?;
                    Ok(topic_partitions)
                })
                .transpose()?;
            GroupRecord::TargetAssignment { group, member, value }
        }
        8 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let member_epoch = r.i32()?;
                    let previous_member_epoch = r.i32()?;
                    let state = r.i8()?;
                    let assigned = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, partitions))
                    })?;
                    let pending_revocation = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, partitions))
                    })?;
                    Ok(CurrentAssignmentValue {
                        member_epoch,
                        previous_member_epoch,
                        state,
                        assigned,
                        pending_revocation,
                    })
                })
                .transpose()?;
            GroupRecord::CurrentAssignment { group, member, value }
        }
        10 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let rack_id = r.nullable()?;
                    let client_id = r.str()?;
                    let client_host = r.str()?;
                    let subscribed_topic_names = r.array(Reader::str)?;
                    Ok(ShareMemberValue { rack_id, client_id, client_host, subscribed_topic_names })
                })
                .transpose()?;
            GroupRecord::ShareMember { group, member, value }
        }
        11 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let epoch = r.i32()?;
                    let metadata_hash = r.i64()?;
                    Ok((epoch, metadata_hash))
                })
                .transpose()?;
            GroupRecord::ShareGroupMetadata { group, value }
        }
        12 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let assignment_epoch = r.i32()?;
                    Ok(assignment_epoch)
                })
                .transpose()?;
            GroupRecord::ShareTargetEpoch { group, value }
        }
        13 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let topic_partitions = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, partitions))
                    })?;
                    Ok(topic_partitions)
                })
                .transpose()?;
            GroupRecord::ShareTarget { group, member, value }
        }
        14 => {
            let group = r.str()?;
            let member = r.str()?;
            let value = value
                .map(|r| {
                    let member_epoch = r.i32()?;
                    let previous_member_epoch = r.i32()?;
                    let state = r.i8()?;
                    let assigned = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, partitions))
                    })?;
                    Ok(ShareAssignmentValue { member_epoch, previous_member_epoch, state, assigned })
                })
                .transpose()?;
            GroupRecord::ShareAssignment { group, member, value }
        }
        15 => {
            let group = r.str()?;
            let value = value
                .map(|r| {
                    let initializing_topics = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let topic_name = r.str()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, topic_name, partitions))
                    })?;
                    let initialized_topics = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let topic_name = r.str()?;
                        let partitions = r.array(Reader::i32)?;
                        r.end()?;
                        Ok((topic_id, topic_name, partitions))
                    })?;
                    let deleting_topics = r.array(|r| {
                        let topic_id = r.uuid()?;
                        let topic_name = r.str()?;
                        r.end()?;
                        Ok((topic_id, topic_name))
                    })?;
                    Ok(SharePartitionsValue { initializing_topics, initialized_topics, deleting_topics })
                })
                .transpose()?;
            GroupRecord::SharePartitions { group, value }
        }
        16 => {
            let group = r.str()?;
            let regex = r.str()?;
            let value = value
                .map(|r| {
                    let topics = r.array(Reader::str)?;
                    let version = r.i64()?;
                    let timestamp = r.i64()?;
                    Ok((topics, version, timestamp))
                })
                .transpose()?;
            GroupRecord::RegularExpression { group, regex, value }
        }
        _ => GroupRecord::Other(kind),
    })
}

/// Writes the key to `w` and the value to `v`, which stays empty if there is none.
pub(super) fn write(record: &GroupRecord, w: &mut Writer, v: &mut Writer) {
    match record {
        GroupRecord::OffsetCommit { group, topic, partition, value } => {
            w.i16(1);
            w.str(group);
            w.str(topic);
            w.i32(*partition);
            if let Some(OffsetValue { offset, leader_epoch, metadata, commit_timestamp, expire_timestamp, topic_id }) =
                value
            {
                let w = v;
                w.begin(4, 4);
                w.i64(*offset);
                if w.version >= 3 {
                    w.i32(*leader_epoch);
                }
                w.str(metadata);
                w.i64(*commit_timestamp);
                if w.version == 1 {
                    w.i64(*expire_timestamp);
                }
                if *topic_id == Uuid::nil() {
                    w.end();
                } else {
                    w.tagged(0, |w| w.uuid(*topic_id));
                }
            }
        }
        GroupRecord::GroupMetadata { group, value } => {
            w.i16(2);
            w.str(group);
            if let Some(GroupMetadataValue {
                protocol_type,
                generation,
                protocol,
                leader,
                current_state_timestamp,
                members,
                latest_generation,
            }) = value
            {
                let w = v;
                w.begin(4, 4);
                w.str(protocol_type);
                w.i32(*generation);
                w.nullable(protocol);
                w.nullable(leader);
                if w.version >= 2 {
                    w.i64(*current_state_timestamp);
                }
                w.count(members.len());
                for ClassicMemberValue {
                    member_id,
                    group_instance_id,
                    client_id,
                    client_host,
                    rebalance_timeout,
                    session_timeout,
                    subscription,
                    assignment,
                } in members
                {
                    w.str(member_id);
                    if w.version >= 3 {
                        w.nullable(group_instance_id);
                    }
                    w.str(client_id);
                    w.str(client_host);
                    if w.version >= 1 {
                        w.i32(*rebalance_timeout);
                    }
                    w.i32(*session_timeout);
                    w.bytes(subscription);
                    w.bytes(assignment);
                    w.end();
                }
                match latest_generation {
                    Some(value) => w.tagged(latest_generation::TAG.into(), |w| w.i32(*value)),
                    None => w.end(),
                }
            }
        }
        GroupRecord::ConsumerGroupMetadata { group, value } => {
            w.i16(3);
            w.str(group);
            if let Some((epoch, metadata_hash)) = value {
                let w = v;
                w.begin(0, 0);
                w.i32(*epoch);
                if *metadata_hash == 0 {
                    w.end();
                } else {
                    w.tagged(0, |w| w.i64(*metadata_hash));
                }
            }
        }
        GroupRecord::MemberMetadata { group, member, value } => {
            w.i16(5);
            w.str(group);
            w.str(member);
            if let Some(MemberMetadataValue {
                instance_id,
                rack_id,
                client_id,
                client_host,
                subscribed_topic_names,
                subscribed_topic_regex,
                rebalance_timeout_ms,
                server_assignor,
                classic,
            }) = value
            {
                let w = v;
                w.begin(0, 0);
                w.nullable(instance_id);
                w.nullable(rack_id);
                w.str(client_id);
                w.str(client_host);
                w.count(subscribed_topic_names.len());
                for each in subscribed_topic_names {
                    w.str(each);
                }
                w.nullable(subscribed_topic_regex);
                w.i32(*rebalance_timeout_ms);
                w.nullable(server_assignor);
                match classic {
                    Some(ClassicMemberMetadata { session_timeout_ms, protocols }) => w.tagged_struct(0, |w| {
                        w.i32(*session_timeout_ms);
                        w.count(protocols.len());
                        for (name, metadata) in protocols {
                            w.str(name);
                            w.bytes(metadata);
                            w.end();
                        }
                        w.end();
                    }),
                    None => w.end(),
                }
            }
        }
        GroupRecord::TargetAssignmentEpoch { group, value } => {
            w.i16(6);
            w.str(group);
            if let Some(assignment_epoch) = value {
                let w = v;
                w.begin(0, 0);
                w.i32(*assignment_epoch);
                w.end();
            }
        }
        GroupRecord::TargetAssignment { group, member, value } => {
            w.i16(7);
            w.str(group);
            w.str(member);
            if let Some(topic_partitions) = value {
                let w = v;
                w.begin(0, 0);
                w.count(topic_partitions.len());
                for (topic_id, partitions) in topic_partitions {
                    w.uuid(*topic_id);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.end();
            }
        }
        GroupRecord::CurrentAssignment { group, member, value } => {
            w.i16(8);
            w.str(group);
            w.str(member);
            if let Some(CurrentAssignmentValue {
                member_epoch,
                previous_member_epoch,
                state,
                assigned,
                pending_revocation,
            }) = value
            {
                let w = v;
                w.begin(0, 0);
                w.i32(*member_epoch);
                w.i32(*previous_member_epoch);
                w.i8(*state);
                w.count(assigned.len());
                for (topic_id, partitions) in assigned {
                    w.uuid(*topic_id);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.count(pending_revocation.len());
                for (topic_id, partitions) in pending_revocation {
                    w.uuid(*topic_id);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.end();
            }
        }
        GroupRecord::ShareMember { group, member, value } => {
            w.i16(10);
            w.str(group);
            w.str(member);
            if let Some(ShareMemberValue { rack_id, client_id, client_host, subscribed_topic_names }) = value {
                let w = v;
                w.begin(0, 0);
                w.nullable(rack_id);
                w.str(client_id);
                w.str(client_host);
                w.count(subscribed_topic_names.len());
                for each in subscribed_topic_names {
                    w.str(each);
                }
                w.end();
            }
        }
        GroupRecord::ShareGroupMetadata { group, value } => {
            w.i16(11);
            w.str(group);
            if let Some((epoch, metadata_hash)) = value {
                let w = v;
                w.begin(0, 0);
                w.i32(*epoch);
                w.i64(*metadata_hash);
                w.end();
            }
        }
        GroupRecord::ShareTargetEpoch { group, value } => {
            w.i16(12);
            w.str(group);
            if let Some(assignment_epoch) = value {
                let w = v;
                w.begin(0, 0);
                w.i32(*assignment_epoch);
                w.end();
            }
        }
        GroupRecord::ShareTarget { group, member, value } => {
            w.i16(13);
            w.str(group);
            w.str(member);
            if let Some(topic_partitions) = value {
                let w = v;
                w.begin(0, 0);
                w.count(topic_partitions.len());
                for (topic_id, partitions) in topic_partitions {
                    w.uuid(*topic_id);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.end();
            }
        }
        GroupRecord::ShareAssignment { group, member, value } => {
            w.i16(14);
            w.str(group);
            w.str(member);
            if let Some(ShareAssignmentValue { member_epoch, previous_member_epoch, state, assigned }) = value {
                let w = v;
                w.begin(0, 0);
                w.i32(*member_epoch);
                w.i32(*previous_member_epoch);
                w.i8(*state);
                w.count(assigned.len());
                for (topic_id, partitions) in assigned {
                    w.uuid(*topic_id);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.end();
            }
        }
        GroupRecord::SharePartitions { group, value } => {
            w.i16(15);
            w.str(group);
            if let Some(SharePartitionsValue { initializing_topics, initialized_topics, deleting_topics }) = value {
                let w = v;
                w.begin(0, 0);
                w.count(initializing_topics.len());
                for (topic_id, topic_name, partitions) in initializing_topics {
                    w.uuid(*topic_id);
                    w.str(topic_name);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.count(initialized_topics.len());
                for (topic_id, topic_name, partitions) in initialized_topics {
                    w.uuid(*topic_id);
                    w.str(topic_name);
                    w.count(partitions.len());
                    for each in partitions {
                        w.i32(*each);
                    }
                    w.end();
                }
                w.count(deleting_topics.len());
                for (topic_id, topic_name) in deleting_topics {
                    w.uuid(*topic_id);
                    w.str(topic_name);
                    w.end();
                }
                w.end();
            }
        }
        GroupRecord::RegularExpression { group, regex, value } => {
            w.i16(16);
            w.str(group);
            w.str(regex);
            if let Some((topics, version, timestamp)) = value {
                let w = v;
                w.begin(0, 0);
                w.count(topics.len());
                for each in topics {
                    w.str(each);
                }
                w.i64(*version);
                w.i64(*timestamp);
                w.end();
            }
        }
        GroupRecord::Other(kind) => w.i16(*kind),
    }
}
