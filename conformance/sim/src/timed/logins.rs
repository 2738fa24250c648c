//! A timed scenario for SCRAM passwords (KIP-554), which are stored in the metadata log and its snapshots.

use bellwether_client::{Client, ClientConfig, ClientSecurity};
use bellwether_security::sasl::scram::Hash;
use bellwether_wire::messages::AlterUserScramCredentialsRequest;
use bellwether_wire::messages::alter_user_scram_credentials_request::{
    ScramCredentialDeletion, ScramCredentialUpsertion,
};

use super::TimedScenario;
use crate::cluster::{SASL_PORT, host};
use crate::expect::{Checked, Failure, expect};

pub(super) const SETTINGS: [(&str, &str); 5] = [
    ("controller.quorum.voters", "101@host-101:9093,102@host-102:9093,103@host-103:9093"),
    ("sasl.enabled.mechanisms", "SCRAM-SHA-256"),
    (
        "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required;",
    ),
    ("metadata.log.max.record.bytes.between.snapshots", "300"),
    ("metadata.max.retention.bytes", "300"),
];
const ITERATIONS: u16 = 4_096;

impl TimedScenario<'_> {
    /// Only the latest password works, both at once and after a restart of all nodes. A deleted password does not work.
    pub(super) async fn change_passwords(&mut self) -> Checked {
        for password in ["first", "second"] {
            let salted = Hash::Sha256.salted(password.as_bytes(), b"salt", ITERATIONS.into());
            let user = ScramCredentialUpsertion::default().with_name("app".into()).with_mechanism(1);
            let user =
                user.with_iterations(ITERATIONS.into()).with_salt("salt".into()).with_salted_password(salted.into());
            self.client.call_broker(1, AlterUserScramCredentialsRequest::default().with_upsertions(vec![user])).await?;
            self.expect_password(Some(password)).await?;
        }
        let user = ScramCredentialDeletion::default().with_name("app".into()).with_mechanism(1);
        self.client.call_broker(1, AlterUserScramCredentialsRequest::default().with_deletions(vec![user])).await?;
        self.expect_password(None).await
    }

    async fn expect_password(&mut self, right: Option<&str>) -> Checked {
        for restarts in [false, true] {
            if restarts {
                [1, 2, 3, 101, 102, 103].into_iter().for_each(|node| self.cluster.kill(node));
                self.cluster.start_all();
            }
            self.idle(if restarts { 20 } else { 1 }).await?;
            for password in ["first", "second"] {
                let works = self.logs_in(password).await?;
                expect(format_args!("whether the password '{password}' works"), works, right == Some(password))?;
            }
        }
        Ok(())
    }

    async fn logs_in(&self, password: &str) -> Checked<bool> {
        let settings = [
            ("security.protocol", "SASL_PLAINTEXT"),
            ("sasl.mechanism", "SCRAM-SHA-256"),
            ("sasl.username", "app"),
            ("sasl.password", password),
        ];
        let security =
            ClientSecurity::new(&settings.into_iter().collect()).map_err(|error| Failure(error.to_string()))?;
        let (address, config) =
            (format!("{}:{SASL_PORT}", host(2).name()), ClientConfig { security, ..ClientConfig::default() });
        Ok(Client::connect(&[address], config).await.is_ok())
    }
}
