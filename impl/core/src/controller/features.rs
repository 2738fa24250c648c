//! UpdateFeatures: changes the levels of the cluster's features (`FeatureControlManager`).

use bellwether_trace::Event;
use bellwether_wire::ResponseError;

use super::create::{TopicError, refuse};
use super::{Controller, Decision};
use crate::MetadataRecord;
use crate::features::{ELR, Feature, KRAFT};

/// The direction that an update allows (`FeatureUpdate.UpgradeType`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UpgradeType {
    /// Raising the level.
    Upgrade,
    /// Lowering the level.
    Downgrade,
}

/// A requested feature level.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FeatureUpdate {
    /// The feature.
    pub name: String,
    /// The level.
    pub level: i16,
    /// The allowed direction; none for a type that Kafka does not know.
    pub upgrade: Option<UpgradeType>,
}

impl Controller {
    /// UpdateFeatures: applies all updates or none. INVALID_UPDATE_VERSION for a level that a feature cannot have.
    ///
    /// An upgrade of `kraft.version` is only validated: the quorum writes it, together with its voters. Event
    /// `switch-elr` if eligible leader replicas are switched on or off.
    pub fn update_features(
        &mut self,
        updates: &[FeatureUpdate],
        validate_only: bool,
    ) -> Decision<Result<(), TopicError>> {
        let mut records = Vec::new();
        for update in updates {
            match self.check_update(update) {
                Ok(true) => records.push(MetadataRecord::Feature { name: update.name.clone(), level: update.level }),
                Ok(false) => {}
                Err(why) => {
                    let FeatureUpdate { name, level, .. } = update;
                    let message = format!("Invalid update version {level} for feature {name}. {why}");
                    return self.reply(refuse(ResponseError::InvalidUpdateVersion, message));
                }
            }
        }
        if validate_only || records.is_empty() {
            return self.reply(Ok(()));
        }
        let first_offset = self.image.offset() + 1;
        let switch = |(metadata_offset, record): (i64, &MetadataRecord)| match record {
            MetadataRecord::Feature { name, level } if name == ELR => {
                Some(Event::SwitchElr { elr: *level > 0, metadata_offset })
            }
            _ => None,
        };
        let events = (first_offset..).zip(&records).filter_map(switch).collect();
        self.commit(records, |_| (events, Ok(())))
    }

    /// Whether this update needs a record. The error says why it is invalid.
    fn check_update(&self, update: &FeatureUpdate) -> Result<bool, String> {
        let refuse = |why: &str| Err(why.to_owned());
        let Some(upgrade) = update.upgrade else {
            return refuse("The controller does not support the given upgrade type.");
        };
        if update.level < 0 {
            return refuse("A feature version cannot be less than 0.");
        }
        let node = self.node;
        let Some(feature) = Feature::named(&update.name) else {
            return Err(match update.level {
                0 => format!("Feature {} not found.", update.name),
                _ => format!("Local controller {node} does not support this feature."),
            });
        };
        let (least, most) = feature.levels;
        if !(least..=most).contains(&update.level) {
            return Err(match most {
                0 => format!("Local controller {node} does not support this feature."),
                _ => format!("Local controller {node} only supports versions {least}-{most}"),
            });
        }
        let current = self.image.level_of(feature);
        if update.level == current {
            return Ok(false);
        }
        match upgrade {
            UpgradeType::Upgrade if update.level < current => refuse(
                "Can't downgrade the version of this feature without setting the upgrade type to either safe or unsafe downgrade.",
            ),
            UpgradeType::Downgrade if update.level > current => refuse("Can't downgrade to a newer version."),
            UpgradeType::Upgrade if feature.name == KRAFT => Ok(false),
            UpgradeType::Downgrade if feature.name == KRAFT => refuse("Can't downgrade the version of this feature."),
            _ if feature.changeable || feature.name == ELR => Ok(true),
            _ => refuse("Refusing to perform the requested downgrade because it might delete metadata information."),
        }
    }
}
