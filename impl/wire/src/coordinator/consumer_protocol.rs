//! The consumer protocol, field by field. Written by `cargo xtask schemas`.

use super::reader::Reader;
use super::writer::Writer;
use super::*;

/// Reads a ConsumerProtocolAssignment after its version.
pub(super) fn read_consumer_assignment(r: &mut Reader<'_>) -> Result<ConsumerAssignment> {
    let partitions = r.array(|r| {
        let topic = r.str()?;
        let partitions = r.array(Reader::i32)?;
        Ok((topic, partitions))
    })?;
    let user_data = r.nullable_bytes()?;
    Ok(ConsumerAssignment { partitions, user_data })
}

/// Writes a ConsumerProtocolAssignment, beginning with its version.
pub(super) fn write_consumer_assignment(
    ConsumerAssignment { partitions, user_data }: &ConsumerAssignment,
    w: &mut Writer,
) {
    w.begin(3, i16::MAX);
    w.count(partitions.len());
    for (topic, partitions) in partitions {
        w.str(topic);
        w.count(partitions.len());
        for each in partitions {
            w.i32(*each);
        }
    }
    w.nullable_bytes(user_data);
}

/// Reads a ConsumerProtocolSubscription after its version.
pub(super) fn read_subscription(r: &mut Reader<'_>) -> Result<Subscription> {
    let topics = r.array(Reader::str)?;
    let _ = r.nullable_bytes()?;
    let owned = if r.version >= 1 {
        r.array(|r| {
            let topic = r.str()?;
            let partitions = r.array(Reader::i32)?;
            Ok((topic, partitions))
        })?
    } else {
        Default::default()
    };
    let generation_id = if r.version >= 2 { r.i32()? } else { -1 };
    let rack = if r.version >= 3 { r.nullable()? } else { None };
    Ok(Subscription { topics, owned, generation_id, rack })
}
