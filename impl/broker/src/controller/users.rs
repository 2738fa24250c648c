//! Settings for users: quotas and SCRAM credentials.

use std::collections::BTreeMap;

use bellwether_core::{
    ConfigChange, ConfigResource, Decisions, QuotaEntity, QuotaTable, ScramChange, ScramKeys, TopicError,
};
use bellwether_java::order::{DEFAULT_CAPACITY, entity_hash, hash, map_order};
use bellwether_security::sasl::scram::{Credential, Hash};
use bellwether_trace::IntoMap as _;
use bellwether_wire::messages::alter_client_quotas_request::EntryData as Alteration;
use bellwether_wire::messages::alter_client_quotas_response::{EntityData, EntryData};
use bellwether_wire::messages::alter_user_scram_credentials_request::{
    ScramCredentialDeletion, ScramCredentialUpsertion,
};
use bellwether_wire::messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResult;
use bellwether_wire::messages::{
    AlterClientQuotasRequest, AlterClientQuotasResponse, AlterUserScramCredentialsRequest,
    AlterUserScramCredentialsResponse,
};
use bellwether_wire::{ResponseError, StrBytes};

use super::ControllerNode;
use super::admin::{decide_or_reject, error_fields};
use crate::config::changes::Refused;

impl ControllerNode {
    /// AlterClientQuotas (KIP-546): one result for each entity.
    pub(crate) fn alter_client_quotas(
        &self,
        decisions: &mut Decisions<'_>,
        request: &AlterClientQuotasRequest,
    ) -> AlterClientQuotasResponse {
        let mut outcomes: BTreeMap<QuotaEntity, Result<(), Refused>> = BTreeMap::new();
        for entry in &request.entries {
            let name = |name: &Option<StrBytes>| name.as_ref().map(ToString::to_string);
            let entity: QuotaEntity =
                entry.entity.iter().map(|e| (e.entity_type.to_string(), name(&e.entity_name))).into_map();
            let outcome = if outcomes.contains_key(&entity) {
                // The first entry's change stays in effect.
                Err((ResponseError::InvalidRequest, Some("An entity is named twice in the request".to_owned())))
            } else {
                alter_quotas_of(decisions, &entity, entry, request.validate_only)
            };
            outcomes.insert(entity, outcome);
        }
        let entry = |(entity, outcome): (QuotaEntity, Result<(), Refused>)| {
            let named = |(kind, name): (String, Option<String>)| {
                EntityData::default().with_entity_type(kind.into()).with_entity_name(name.map(StrBytes::from))
            };
            let (error, message) = error_fields(outcome);
            let entry = EntryData::default().with_error_code(error).with_error_message(message);
            entry.with_entity(entity.into_iter().map(named).collect())
        };
        let outcomes = map_order(outcomes, DEFAULT_CAPACITY, |(entity, _)| entity_hash(entity));
        AlterClientQuotasResponse::default().with_entries(outcomes.into_iter().map(entry).collect())
    }

    /// AlterUserScramCredentials (KIP-554): one result for each user.
    pub(crate) fn alter_user_scram_credentials(
        &self,
        decisions: &mut Decisions<'_>,
        request: &AlterUserScramCredentialsRequest,
    ) -> AlterUserScramCredentialsResponse {
        let keys = |one: &ScramCredentialUpsertion| {
            let credential =
                Credential::of_salted(Hash::of(one.mechanism)?, &one.salted_password, one.salt.to_vec(), 0);
            let [stored_key, server_key] =
                [credential.stored_key, credential.server_key].map(|key| key.expose().to_vec());
            Some(ScramKeys { iterations: one.iterations, salt: credential.salt, stored_key, server_key })
        };
        let deletion = |deletion: &ScramCredentialDeletion| ScramChange {
            user: deletion.name.to_string(),
            mechanism: deletion.mechanism,
            iterations: None,
            has_password: false,
            keys: None,
        };
        let upsertion = |upsertion: &ScramCredentialUpsertion| ScramChange {
            user: upsertion.name.to_string(),
            mechanism: upsertion.mechanism,
            iterations: Some(upsertion.iterations),
            has_password: !upsertion.salted_password.is_empty(),
            keys: keys(upsertion),
        };
        let deletions = request.deletions.iter().map(deletion);
        let upsertions = request.upsertions.iter().map(upsertion);
        let changes: Vec<_> = deletions.chain(upsertions).collect();
        let outcomes = match decisions.decide(|c, _| c.alter_scram(&changes)) {
            Ok(outcomes) => outcomes.into_iter().map(|(user, outcome)| (user, outcome.map_err(refused))).into_map(),
            Err(error) => changes.into_iter().map(|c| (c.user, Err((error, None)))).into_map(),
        };
        let result = |(user, outcome): (String, Result<(), Refused>)| {
            let (error, message) = error_fields(outcome);
            let result = AlterUserScramCredentialsResult::default().with_user(user.into());
            result.with_error_code(error).with_error_message(message)
        };
        let outcomes = map_order(outcomes, DEFAULT_CAPACITY, |(user, _)| hash(user));
        AlterUserScramCredentialsResponse::default().with_results(outcomes.into_iter().map(result).collect())
    }
}

fn alter_quotas_of(
    decisions: &mut Decisions<'_>,
    entity: &QuotaEntity,
    entry: &Alteration,
    only: bool,
) -> Result<(), Refused> {
    let table = QuotaTable::of(entity).map_err(refused)?;
    let change = |op: &bellwether_wire::messages::alter_client_quotas_request::OpData| {
        let change = if op.remove { ConfigChange::Delete } else { ConfigChange::Set(op.value.to_string()) };
        (op.key.to_string(), change)
    };
    let changes: Vec<_> = entry.ops.iter().map(change).collect();
    decide_or_reject(decisions, |c| c.alter_resource(&ConfigResource::Quota(entity.clone()), &changes, &table, only))
}

fn refused(TopicError { error, message }: TopicError) -> Refused {
    (error, Some(message).filter(|message| !message.is_empty()))
}
