//! Who can log in to a node: users in its configuration, and users and tokens in the metadata.

use bellwether_core::{ConfigResource, MetadataImage};
use bellwether_security::sasl::scram::{Credential, Hash};
use bellwether_security::sasl::{Directory, Mechanism, User, token_password};
use bellwether_security::{Secret, jaas};
use bellwether_wire::metadata::{KafkaRecord, UserScramCredentialRecord};
use bytes::Bytes;
use parking_lot::RwLock;

use super::{initial, invalid};
use crate::clock::wall_ms;
use crate::config::{Config, ConfigError};

const USERS: &str = "bellwether.users";

#[derive(Default)]
pub(crate) struct Logins {
    /// bellwether.users.
    pub(super) users: Vec<(String, Secret)>,
    /// The SCRAM users of a new cluster.
    initial: Vec<initial::User>,
    /// delegation.token.secret.key.
    token_key: Option<Secret>,
}

impl Logins {
    pub(super) fn new(config: &Config) -> Result<Logins, ConfigError> {
        let users = Some(config.text(USERS)).filter(|text| !text.is_empty()).map(|text| jaas::users(USERS, text));
        Ok(Logins {
            users: users.transpose().map_err(invalid)?.unwrap_or_default(),
            initial: initial::parse(config.text(initial::SETTING))?,
            token_key: Some(config.text("delegation.token.secret.key")).filter(|key| !key.is_empty()).map(Secret::new),
        })
    }

    /// The records that `kafka-storage.sh format --add-scram` would have written.
    pub(crate) fn initial_records(&self) -> impl Iterator<Item = Bytes> {
        self.initial.iter().filter_map(|initial::User { name, hash, credential }| {
            let record = UserScramCredentialRecord {
                name: name.clone(),
                mechanism: *hash as i8,
                salt: credential.salt.clone().into(),
                stored_key: credential.stored_key.expose().to_vec().into(),
                server_key: credential.server_key.expose().to_vec().into(),
                iterations: credential.iterations.try_into().ok()?,
            };
            KafkaRecord::UserScramCredential(record).encode().ok()
        })
    }

    /// Whether delegation tokens are enabled.
    pub(crate) fn has_tokens(&self) -> bool {
        self.token_key.is_some()
    }

    /// The secret of a delegation token.
    pub(crate) fn hmac(&self, token_id: &str) -> Option<Secret> {
        Some(Secret::new(Hash::Sha512.sign(self.token_key.as_ref()?.expose(), token_id.as_bytes())))
    }

    /// The credentials according to a node's metadata.
    pub(crate) fn directory<'a>(&'a self, image: &'a RwLock<MetadataImage>) -> impl Directory + use<'a> {
        Stored(self, image)
    }
}

struct Stored<'a>(&'a Logins, &'a RwLock<MetadataImage>);

impl Directory for Stored<'_> {
    fn credential(&self, hash: Hash, user: &str) -> Option<Credential> {
        let (image, mechanism) = (self.1.read(), Mechanism::Scram(hash).name());
        if image.cluster_id().is_empty() {
            // Controllers must log in to each other before they can write the first record.
            return self
                .0
                .initial
                .iter()
                .find(|one| one.name == user && one.hash == hash)
                .map(|one| one.credential.clone());
        }
        let Some(keys) = image.scram_keys(user, mechanism).cloned() else {
            if image.configs(&ConfigResource::User(user.to_owned())).is_some_and(|set| set.contains_key(mechanism)) {
                tracing::warn!(
                    "user {user:?} was stored by a release that kept no passwords. Set it again: kafka-configs.sh --alter \
                     --entity-type users --entity-name {user:?} --add-config '{mechanism}=[password=…]'"
                );
            }
            return None;
        };
        let [stored_key, server_key] = [keys.stored_key, keys.server_key].map(Secret::new);
        Some(Credential { salt: keys.salt, iterations: keys.iterations.try_into().ok()?, stored_key, server_key })
    }

    fn token(&self, id: &str) -> Option<(User, Secret)> {
        let image = self.1.read();
        let token = image.tokens().get(id).filter(|token| !token.has_expired(wall_ms()))?;
        let owner =
            User { name: token.owner.split_once(':')?.1.to_owned(), expires: Some(token.expires), by_token: true };
        Some((owner, token_password(self.0.hmac(id)?.expose())))
    }
}
