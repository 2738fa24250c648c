//! `kafka-configs` for users, clients and addresses: quotas and SCRAM credentials.

use bellwether_security::sasl::scram::Hash;
use bellwether_wire::ResponseError;
use bellwether_wire::messages::alter_client_quotas_request::{EntityData, EntryData, OpData};
use bellwether_wire::messages::alter_user_scram_credentials_request::{
    ScramCredentialDeletion, ScramCredentialUpsertion,
};
use bellwether_wire::messages::describe_client_quotas_request::ComponentData;
use bellwether_wire::messages::describe_client_quotas_response::EntryData as Quotas;
use bellwether_wire::messages::describe_user_scram_credentials_request::UserName;
use bellwether_wire::messages::{
    AlterClientQuotasRequest, AlterUserScramCredentialsRequest, DescribeClientQuotasRequest,
    DescribeClientQuotasResponse, DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse,
};

use super::{Changes, Entity};
use crate::admin::{Admin, To, text};
use crate::failure::{Outcome, check, illegal, throw};
use crate::java::{self, join};

/// Each type of entity: its names on the command line, in requests, and in the output.
const TYPES: [(&str, &str, &str); 3] =
    [("users", "user", "user-principal"), ("clients", "client-id", "client-id"), ("ips", "ip", "ip")];
const QUOTAS: [&str; 4] =
    ["producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate"];
const MECHANISMS: [(&str, Hash); 2] = [("SCRAM-SHA-256", Hash::Sha256), ("SCRAM-SHA-512", Hash::Sha512)];
/// The least and the default number of iterations, and the most that a broker accepts.
const ITERATIONS: (i32, i32) = (4096, 16_384);

fn mechanism(key: &str) -> Option<Hash> {
    MECHANISMS.iter().find(|(name, _)| *name == key).map(|(_, hash)| *hash)
}

impl Entity<'_> {
    /// Each type as requests name it, with the entity's name if there is one.
    fn parts(&self) -> impl Iterator<Item = (&str, Option<&str>)> {
        let in_request = |kind: &str| TYPES.iter().find(|row| row.0 == kind).map_or("", |row| row.1);
        self.types.iter().enumerate().map(move |(at, kind)| (in_request(kind), self.names.get(at).copied()))
    }

    fn quota_request(&self) -> DescribeClientQuotasRequest {
        let components = self.parts().map(|(kind, name)| {
            let (match_type, name) = match name {
                Some("") => (1, None),
                Some(name) => (0, Some(text(name))),
                None => (2, None),
            };
            ComponentData::default().with_entity_type(text(kind)).with_match_type(match_type).with_match(name)
        });
        DescribeClientQuotasRequest::default().with_components(components.collect()).with_strict(true)
    }

    async fn quotas(&self, admin: &Admin) -> Outcome<Vec<Quotas>> {
        let read = |it: DescribeClientQuotasResponse| check(it.error_code, &it.error_message).map(|()| it.entries);
        Ok(admin.call(To::Any, self.quota_request(), read).await?.unwrap_or_default())
    }

    fn credentials_request(&self) -> DescribeUserScramCredentialsRequest {
        let users = self.names.iter().map(|name| UserName::default().with_name(text(name)));
        DescribeUserScramCredentialsRequest::default().with_users((!self.names.is_empty()).then(|| users.collect()))
    }
}

pub async fn describe(admin: &Admin, entity: &Entity<'_>) -> Outcome {
    let hash = |quotas: &Quotas| java::entity_hash(quotas.entity.iter().map(|it| (&it.entity_type, &it.entity_name)));
    let all = entity.quotas(admin).await?;
    for quotas in java::map_order(&all, all.len(), |quotas| hash(quotas)) {
        let parts = TYPES.iter().filter_map(|(_, kind, word)| {
            let part = quotas.entity.iter().find(|part| part.entity_type.as_str() == *kind)?;
            let name = part.entity_name.as_deref().filter(|name| !name.is_empty());
            Some(name.map_or(format!("the default {word}"), |name| format!("{word} '{name}'")))
        });
        let values = java::map_order(&quotas.values, quotas.values.len(), |it| java::hash(&it.key));
        let values = values.iter().map(|it| format!("{}={}", it.key, java::decimal(it.value)));
        say!("Quota configs for {} are {}", join(parts, ", "), join(values, ", "));
    }
    if entity.types != ["users"] || entity.names.contains(&"") {
        return Ok(());
    }
    let read = |it: DescribeUserScramCredentialsResponse| check(it.error_code, &it.error_message).map(|()| it.results);
    for result in admin.call(To::Any, entity.credentials_request(), read).await? {
        let credentials = result.credential_infos.iter().map(|it| {
            let name = MECHANISMS.iter().find(|(_, hash)| *hash as i8 == it.mechanism).map_or("UNKNOWN", |row| row.0);
            format!("{name}=iterations={}", it.iterations)
        });
        let subject = format!("SCRAM credential configs for user-principal '{}'", result.user);
        match check(result.error_code, &result.error_message) {
            Ok(()) => say!("{subject} are {}", join(credentials, ", ")),
            Err(error) if error.is(ResponseError::ResourceNotFound) => {}
            Err(error) => say!("Error retrieving {subject}: ExecutionException: {error}"),
        }
    }
    Ok(())
}

pub async fn alter(admin: &Admin, entity: &Entity<'_>, changes: &Changes) -> Outcome {
    let keys = changes.added_keys().chain(changes.deleted_keys());
    if entity.types == ["ips"] {
        return match &java::set_order(keys.filter(|key| *key != "connection_creation_rate"))[..] {
            [] => alter_quotas(admin, entity, changes).await,
            unknown => illegal(format!(
                "Only connection quota configs can be added for 'ips' using --bootstrap-server. Unexpected config \
                 names: {}",
                unknown.join(", ")
            )),
        };
    }
    let is_user = entity.types == ["users"];
    let is_unknown = |key: &&str| !(QUOTAS.contains(key) || is_user && mechanism(key).is_some());
    for (verb, keys) in [("added", Vec::from_iter(changes.added_keys())), ("deleted", changes.deleted_keys().collect())]
    {
        let (what, kind) = if is_user { ("quota and SCRAM credential", "users") } else { ("quota", "clients") };
        let unknown = java::set_order(keys.into_iter().filter(is_unknown));
        if !unknown.is_empty() {
            return illegal(format!(
                "Only {what} configs can be {verb} for '{kind}' using --bootstrap-server. Unexpected config names: {}",
                unknown.join(",")
            ));
        }
    }
    if keys.clone().all(|key| QUOTAS.contains(&key)) {
        alter_quotas(admin, entity, changes).await
    } else if entity.names.contains(&"") {
        illegal(
            "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using \
             --bootstrap-server.",
        )
    } else if keys.clone().any(|key| QUOTAS.contains(&key)) {
        illegal(
            "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.",
        )
    } else {
        alter_credentials(admin, entity, changes).await
    }
}

async fn alter_quotas(admin: &Admin, entity: &Entity<'_>, changes: &Changes) -> Outcome {
    let value_of =
        |all: &[Quotas], key: &str| Some(all.first()?.values.iter().find(|it| it.key.as_str() == key)?.value);
    let before = entity.quotas(admin).await?;
    let missing = join(changes.deleted_keys().filter(|key| value_of(&before, key).is_none()), ",");
    if !missing.is_empty() {
        return throw("InvalidConfigurationException", format!("Invalid config(s): {missing}"));
    }
    let mut ops = Vec::new();
    for (key, value) in &changes.added {
        let value =
            value.parse().or_else(|_| illegal(format!("Cannot parse quota configuration value for {key}: {value}")))?;
        ops.push(OpData::default().with_key(text(key)).with_value(value));
    }
    ops.extend(changes.deleted_keys().map(|key| OpData::default().with_key(text(key)).with_remove(true)));
    let parts = entity.parts().map(|(kind, name)| {
        EntityData::default()
            .with_entity_type(text(kind))
            .with_entity_name(name.filter(|name| !name.is_empty()).map(text))
    });
    let entry = EntryData::default().with_entity(parts.collect()).with_ops(ops.clone());
    let request = AlterClientQuotasRequest::default().with_entries(vec![entry]);
    admin
        .call(To::Any, request, |it| it.entries.iter().try_for_each(|it| check(it.error_code, &it.error_message)))
        .await?;
    let shows_it = |it: DescribeClientQuotasResponse| {
        let shown = it.entries.unwrap_or_default();
        it.error_code != 0 || ops.iter().all(|op| value_of(&shown, &op.key) == (!op.remove).then_some(op.value))
    };
    admin.await_brokers(entity.quota_request(), shows_it).await;
    Ok(())
}

async fn alter_credentials(admin: &Admin, entity: &Entity<'_>, changes: &Changes) -> Outcome {
    let (user, mut request) = (text(entity.names[0]), AlterUserScramCredentialsRequest::default());
    for hash in changes.deleted_keys().filter_map(mechanism) {
        request.deletions.push(ScramCredentialDeletion::default().with_name(user.clone()).with_mechanism(hash as i8));
    }
    for (key, value) in &changes.added {
        let Some(hash) = mechanism(key) else { continue };
        let (iterations, password) = credential(key, value)?;
        let salt = bellwether_env::random::uuid().simple().to_string().into_bytes();
        // The broker refuses a larger number, so there is no need to compute for minutes first.
        let salted = hash.salted(password.as_bytes(), &salt, iterations.min(ITERATIONS.1) as u32);
        let upsertion = ScramCredentialUpsertion::default().with_name(user.clone()).with_mechanism(hash as i8);
        request
            .upsertions
            .push(upsertion.with_iterations(iterations).with_salt(salt.into()).with_salted_password(salted.into()));
    }
    admin
        .call(To::Any, request.clone(), |it| {
            it.results.iter().try_for_each(|it| check(it.error_code, &it.error_message))
        })
        .await?;
    let shows_it = |it: DescribeUserScramCredentialsResponse| {
        let shown = it.results.iter().flat_map(|result| &result.credential_infos);
        let iterations = |mechanism| shown.clone().find(|it| it.mechanism == mechanism).map(|it| it.iterations);
        it.error_code != 0
            || request.deletions.iter().all(|it| iterations(it.mechanism).is_none())
                && request.upsertions.iter().all(|it| iterations(it.mechanism) == Some(it.iterations))
    };
    admin.await_brokers(entity.credentials_request(), shows_it).await;
    Ok(())
}

/// Reads `[iterations=N,]password=PASSWORD`.
fn credential<'a>(key: &str, value: &'a str) -> Outcome<(i32, &'a str)> {
    let counted = value.strip_prefix("iterations=").and_then(|rest| rest.split_once(','));
    let (iterations, rest) = counted.unwrap_or(("-1", value));
    let Some(password) = rest.strip_prefix("password=") else {
        return illegal(format!("Invalid credential property {}={value}", key.replace('-', "_")));
    };
    match java::number(iterations)? {
        -1 => Ok((ITERATIONS.0, password)),
        few if few < ITERATIONS.0 => {
            illegal(format!("Iterations {few} is less than the minimum {} required for {key}", ITERATIONS.0))
        }
        iterations => Ok((iterations, password)),
    }
}
