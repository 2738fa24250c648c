//! Administrative requests about the cluster: its features and members.

use bellwether_core::{Controller, Decisions, FEATURES, FeatureUpdate, UpgradeType};
use bellwether_wire::messages::update_features_response::UpdatableFeatureResult;
use bellwether_wire::messages::{
    UnregisterBrokerRequest, UnregisterBrokerResponse, UpdateFeaturesRequest, UpdateFeaturesResponse,
};
use bellwether_wire::{ResponseError, StrBytes};

use super::admin::{decide_or_reject, error_fields};
use super::{Active, ControllerNode};
use crate::config::release::METADATA_VERSION;

impl ControllerNode {
    /// Upgrades `kraft.version`, if a valid UpdateFeatures requests it. The quorum stores this feature's level, so the
    /// upgrade runs before the controller's own step. Returns the error response if the upgrade fails.
    pub(super) fn upgrade_quorum(
        &self,
        active: &Active,
        request: &UpdateFeaturesRequest,
    ) -> Option<UpdateFeaturesResponse> {
        let (updates, config) = (self.within_release(request).ok()?, &self.runtime.config);
        updates.iter().find(|update| update.name == "kraft.version" && update.level == 1)?;
        let mut trial = Controller::new(self.node, config.rules, Default::default());
        trial.go_back_to(active.look(|machine| Some(machine?.image().clone()))?);
        trial.update_features(&updates, true).reply.ok()?;
        let upgraded = self.reconfigure(active, |quorum, now, fx| quorum.make_dynamic(now, request.validate_only, fx));
        upgraded.err().map(|(error, why)| not_updated(error, Some(why)))
    }

    /// UpdateFeatures (KIP-584, KIP-1022): applies all updates or none. Versions 0 and 1 also have a result for each.
    pub(crate) fn update_features(
        &self,
        decisions: &mut Decisions<'_>,
        version: i16,
        request: &UpdateFeaturesRequest,
    ) -> UpdateFeaturesResponse {
        let updates = match self.within_release(request) {
            Ok(updates) => updates,
            Err(why) => return not_updated(ResponseError::InvalidUpdateVersion, Some(why)),
        };
        if let Err((error, why)) = decide_or_reject(decisions, |c| c.update_features(&updates, request.validate_only)) {
            return not_updated(error, why);
        }
        let result = |update: FeatureUpdate| {
            let result = UpdatableFeatureResult::default().with_feature(StrBytes::from(update.name));
            // Kafka sends the name of "no error" here.
            result.with_error_message(Some(StrBytes::from_static_str("NONE")))
        };
        let results = if version < 2 { updates.into_iter().map(result).collect() } else { Vec::new() };
        UpdateFeaturesResponse::default().with_error_message(None).with_results(results)
    }

    /// The updates of a request. Fails if one asks for a level that we support, but that bellwether.kafka.version
    /// hides.
    fn within_release(&self, request: &UpdateFeaturesRequest) -> Result<Vec<FeatureUpdate>, String> {
        let (release, node, mut updates) = (self.runtime.config.release(), self.node, updates(request));
        for FeatureUpdate { name, level, .. } in &mut updates {
            let Some(feature) = FEATURES.iter().find(|feature| feature.name == name) else { continue };
            let ((least, ours), most) = (feature.levels, release.highest_level(feature));
            if most != ours && most < *level {
                let why = match most {
                    0 => "does not support this feature.".to_owned(),
                    _ => format!("only supports versions {least}-{most}"),
                };
                return Err(format!(
                    "Invalid update version {level} for feature {name}. Local controller {node} {why}"
                ));
            }
            // This is the level that the cluster reports to clients, so a request for it changes nothing.
            if name == METADATA_VERSION && *level == most {
                *level = ours;
            }
        }
        Ok(updates)
    }

    /// UnregisterBroker (KIP-631). BROKER_ID_NOT_REGISTERED for an unknown broker.
    pub(crate) fn unregister_broker(
        &self,
        decisions: &mut Decisions<'_>,
        request: &UnregisterBrokerRequest,
    ) -> UnregisterBrokerResponse {
        let broker = request.broker_id.0;
        let unregistered = decisions.decide_all(|c| match c.unregister(broker) {
            Ok(decisions) => (decisions, Ok(())),
            Err(refused) => (Vec::new(), Err((refused.error, Some(refused.message)))),
        });
        self.observers.lock().forget(broker);
        let outcome = unregistered.unwrap_or_else(|error| Err((error, None)));
        let (error, message) = error_fields(outcome);
        // On success, the message is empty.
        let message = message.or_else(|| (error == 0).then(StrBytes::default));
        UnregisterBrokerResponse::default().with_error_code(error).with_error_message(message)
    }
}

fn updates(request: &UpdateFeaturesRequest) -> Vec<FeatureUpdate> {
    let update = |update: &bellwether_wire::messages::update_features_request::FeatureUpdateKey| FeatureUpdate {
        name: update.feature.to_string(),
        level: update.max_version_level,
        upgrade: match update.upgrade_type {
            1 => Some(UpgradeType::Upgrade),
            2 | 3 => Some(UpgradeType::Downgrade),
            _ => None,
        },
    };
    request.feature_updates.iter().map(update).collect()
}

fn not_updated(error: ResponseError, why: Option<String>) -> UpdateFeaturesResponse {
    let because = |why| format!("The update failed for all features since the following feature had an error: {why}");
    UpdateFeaturesResponse::default()
        .with_error_code(error.code())
        .with_error_message(why.map(because).map(StrBytes::from))
}
