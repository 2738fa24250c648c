//! The first batch of a new cluster, with the settings that `kafka-storage.sh format` put into `bootstrap.checkpoint`.

use std::collections::BTreeMap;

use bellwether_wire::metadata::{KafkaRecord, KafkaRecordError};
use bytes::Bytes;

use super::{Controller, Decision};
use crate::features::METADATA;
use crate::image::setting;
use crate::{Feature, MetadataRecord};

/// From this `metadata.version` on (4.0-IV3), `kafka-storage.sh` enables the features that can be changed here, unless
/// it is told not to.
const FEATURES_ON_BY_DEFAULT: i16 = 25;

/// Checks the record values of a `bootstrap.checkpoint`. Only a corrupt value is an error: a new cluster ignores
/// records, features and levels that it does not support, so the tool of any Kafka release can format its directories.
pub fn check_bootstrap(values: &[Bytes]) -> Result<(), String> {
    values.iter().enumerate().try_for_each(|(index, value)| match KafkaRecord::decode(value) {
        Ok(_) | Err(KafkaRecordError::Unsupported(..)) => Ok(()),
        Err(why) => Err(format!("bootstrap record {index}: {why}")),
    })
}

impl Controller {
    /// Bootstraps a cluster that has no id yet: writes its feature levels, this id, and the settings among `values`.
    pub(super) fn bootstrap(&mut self, id: String, values: &[Bytes]) -> Decision<()> {
        let (mut levels, mut settings) = (BTreeMap::new(), Vec::new());
        for record in values.iter().filter_map(|value| setting(KafkaRecord::decode(value).ok()?)) {
            if let MetadataRecord::Feature { name, level } = record {
                levels.insert(name, level);
            } else {
                settings.push(record);
            }
        }
        // The tool writes no record for a feature that is off.
        let absent = levels.get(METADATA.name).is_some_and(|level| *level >= FEATURES_ON_BY_DEFAULT).then_some(0);
        let mut records = self.image.feature_records();
        for record in &mut records {
            if let MetadataRecord::Feature { name, level } = record
                && let Some(Feature { changeable: true, levels: (least, most), .. }) = Feature::named(name)
                && let Some(wanted) = levels.get(name).copied().or(absent)
                && (*least..=*most).contains(&wanted)
            {
                *level = wanted;
            }
        }
        records.push(MetadataRecord::Cluster { id });
        records.extend(settings);
        self.commit(records, |_| (Vec::new(), ()))
    }
}
