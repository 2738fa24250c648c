//! AlterUserScramCredentials (KIP-554): SCRAM credentials of users (`ScramControlManager`).

use std::collections::BTreeMap;

use bellwether_trace::IntoMap as _;
use bellwether_wire::ResponseError;

use super::create::{TopicError, refuse};
use super::{Controller, Decision};
use crate::{ConfigResource, MetadataRecord, ScramKeys};

/// The maximum iterations of a credential.
const MAX_ITERATIONS: i32 = 16_384;

/// The mechanisms: code, name and minimum iterations.
pub const SCRAM_MECHANISMS: &[(i8, &str, i32)] = &[(1, "SCRAM-SHA-256", 4096), (2, "SCRAM-SHA-512", 4096)];

/// A credential to create, change or delete.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScramChange {
    /// The user's name.
    pub user: String,
    /// The mechanism's code.
    pub mechanism: i8,
    /// The iterations; none to delete the credential.
    pub iterations: Option<i32>,
    /// Whether it comes with a salted password.
    pub has_password: bool,
    /// The keys of the new credential. Nobody can log in with a credential that has none.
    pub keys: Option<ScramKeys>,
}

impl Controller {
    /// AlterUserScramCredentials: one outcome per user. A request can alter only one credential of each user.
    ///
    /// UNACCEPTABLE_CREDENTIAL, UNSUPPORTED_SASL_MECHANISM, DUPLICATE_RESOURCE; UNKNOWN_SERVER_ERROR for an empty
    /// password; RESOURCE_NOT_FOUND when deleting a credential that does not exist.
    pub fn alter_scram(&mut self, changes: &[ScramChange]) -> Decision<BTreeMap<String, Result<(), TopicError>>> {
        let mut users: BTreeMap<String, Result<MetadataRecord, TopicError>> = BTreeMap::new();
        for change in changes {
            let outcome = match users.get(&change.user) {
                // If a user has several errors, the first is reported.
                Some(Err(_)) => continue,
                Some(Ok(_)) => {
                    let message = "A user credential cannot be altered twice in the same request";
                    refuse(ResponseError::DuplicateResource, message)
                }
                None => self.check_scram(change),
            };
            users.insert(change.user.clone(), outcome);
        }
        let records: Vec<_> = users.values().flatten().cloned().collect();
        let outcomes = users.into_iter().map(|(user, outcome)| (user, outcome.map(|_| ()))).into_map();
        self.write_all(records, outcomes)
    }

    fn check_scram(&self, change: &ScramChange) -> Result<MetadataRecord, TopicError> {
        if change.user.is_empty() {
            return refuse(ResponseError::UnacceptableCredential, "Username must not be empty");
        }
        let mechanism = SCRAM_MECHANISMS.iter().find(|(code, ..)| *code == change.mechanism);
        let Some((_, mechanism, least)) = mechanism else {
            return refuse(ResponseError::UnsupportedSaslMechanism, "Unknown SCRAM mechanism");
        };
        let resource = ConfigResource::User(change.user.clone());
        match change.iterations {
            Some(iterations) if iterations < *least => {
                return refuse(ResponseError::UnacceptableCredential, "Too few iterations");
            }
            Some(iterations) if iterations > MAX_ITERATIONS => {
                return refuse(ResponseError::UnacceptableCredential, "Too many iterations");
            }
            // Kafka responds with this error, because Java cannot make a key from an empty array.
            Some(_) if !change.has_password => {
                return refuse(ResponseError::UnknownServerError, "");
            }
            None if !self.image.configs(&resource).is_some_and(|set| set.contains_key(*mechanism)) => {
                let message = "Attempt to delete a user credential that does not exist";
                return refuse(ResponseError::ResourceNotFound, message);
            }
            _ => {}
        }
        if let Some(keys) = change.keys.clone() {
            return Ok(MetadataRecord::Credential {
                user: change.user.clone(),
                mechanism: (*mechanism).to_owned(),
                keys,
            });
        }
        let value = change.iterations.map(|iterations| iterations.to_string());
        Ok(MetadataRecord::Configs { resource, configs: [((*mechanism).to_owned(), value)].into_map() })
    }
}
