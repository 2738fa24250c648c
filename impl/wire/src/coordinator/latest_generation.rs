//! Stores a classic group's latest generation in a header of the group's record.
//!
//! The coordinator encodes that number as a tagged field, which needs version 4 of the record. But Kafka writes only
//! version 3, and lag monitors cannot read version 4. deviation[broker.lost-generation]

use bytes::Bytes;

use super::GroupRecord;
use crate::batch::{self, Batch, BatchError, Record};

/// The tag of the field.
pub(super) const TAG: u16 = 0x4c47;
const HEADER: &str = "bellwether.latest.generation";

/// Whether a coordinator's record is that of a classic group, in version 4.
pub fn is_in(key: &[u8], value: Option<&Bytes>) -> bool {
    key.starts_with(&2i16.to_be_bytes()) && value.is_some_and(|value| value.starts_with(&4i16.to_be_bytes()))
}

/// Rewrites the records of classic groups in a coordinator's batch.
pub fn move_to_header(built: &Batch) -> Result<Batch, BatchError> {
    let mut records = batch::records(built)?;
    records.iter_mut().for_each(|record| _ = rewrite(record));
    batch::build_like(built, &records)
}

fn rewrite(record: &mut Record) -> Option<()> {
    let mut decoded = GroupRecord::decode(record.key.as_ref()?, record.value.as_ref()).ok()?;
    let GroupRecord::GroupMetadata { value: Some(group), .. } = &mut decoded else { return None };
    let number = group.latest_generation.take()?;
    (_, record.value) = decoded.encode().ok()?;
    record.headers.push((HEADER.into(), Some(number.to_string().into())));
    Some(())
}

/// The original value of a record that [`move_to_header`] has rewritten.
pub fn original(stored: &Record) -> Option<Bytes> {
    let (_, number) = stored.headers.iter().find(|(name, _)| name == HEADER)?;
    let mut decoded = GroupRecord::decode(stored.key.as_ref()?, stored.value.as_ref()).ok()?;
    let GroupRecord::GroupMetadata { value: Some(group), .. } = &mut decoded else { return None };
    group.latest_generation = Some(str::from_utf8(number.as_ref()?).ok()?.parse().ok()?);
    decoded.encode().ok()?.1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::coordinator::GroupMetadataValue;

    fn encoded(latest_generation: Option<i32>) -> (Bytes, Option<Bytes>) {
        let value = GroupMetadataValue { generation: 3, latest_generation, ..GroupMetadataValue::default() };
        GroupRecord::GroupMetadata { group: "g".into(), value: Some(value) }.encode().unwrap()
    }

    #[test]
    fn the_stored_value_is_the_one_that_kafka_writes_and_the_number_survives() {
        let (key, value) = encoded(Some(5));
        let (_, kafkas) = encoded(None);
        assert!(is_in(&key, value.as_ref()) && !is_in(&key, kafkas.as_ref()));

        let built = batch::split(&batch::build(&[(Some(key), value.clone(), 9)], -1, -1, -1), true).unwrap();
        let stored = batch::records(&move_to_header(&built[0]).unwrap()).unwrap();
        assert_eq!(stored[0].value, kafkas);
        assert_eq!(original(&stored[0]), value);
    }
}
