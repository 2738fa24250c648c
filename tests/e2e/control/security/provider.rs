//! Tokens that an identity provider has signed, with its keys in a file or on its server.

use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine as _};
use bellwether_security::tls::ServerTls;
use bellwether_security::transport;
use ring::rand::SystemRandom;
use ring::signature::{Ed25519KeyPair, KeyPair as _, RSA_PKCS1_SHA256, RsaKeyPair, RsaPublicKeyComponents};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

use super::{STORES, broker, connect, refusal};

const VALIDATOR: &str = "-c listener.name.sasl_plaintext.oauthbearer.sasl.server.callback.handler.class=\
                         org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";

#[test]
fn a_signed_token_needs_the_providers_key_and_the_right_claims() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().display();
    let [provider, forger] = [(); 2].map(|()| {
        Ed25519KeyPair::from_pkcs8(Ed25519KeyPair::generate_pkcs8(&SystemRandom::new()).unwrap().as_ref()).unwrap()
    });
    let keys = json!({"keys": [{"kty": "OKP", "kid": "k", "x": BASE64_URL_SAFE_NO_PAD.encode(provider.public_key())}]});
    std::fs::write(dir.path().join("keys.json"), keys.to_string()).unwrap();
    let broker = broker(&format!(
        "--sasl OAUTHBEARER -c sasl.oauthbearer.jwks.endpoint.url=file:{path}/keys.json -c sasl.oauthbearer.expected.audience=kafka \
         -c sasl.oauthbearer.expected.issuer=us {VALIDATOR}"
    ));
    let accepts = |key: Option<&Ed25519KeyPair>, (claim, value): (&str, Value)| {
        let mut claims = json!({"sub": "app", "aud": "kafka", "iss": "us", "iat": 1, "exp": 4_102_444_800u64});
        claims[claim] = value;
        let header = json!({"alg": key.map_or("none", |_| "EdDSA"), "kid": "k"});
        let signed = [header, claims].map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let signature = key.map(|key| BASE64_URL_SAFE_NO_PAD.encode(key.sign(signed.as_bytes()))).unwrap_or_default();
        std::fs::write(dir.path().join("token"), format!("{signed}.{signature}\n")).unwrap();
        connect(&broker.bootstrap, &format!("security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER sasl.oauthbearer.token.endpoint.url=file:{path}/token")).is_ok()
    };
    assert_eq!(
        [Some(&provider), Some(&forger), None].map(|key| accepts(key, ("sub", json!("app")))),
        [true, false, false]
    );
    for wrong in [
        ("aud", json!("other")),
        ("iss", json!("them")),
        ("exp", json!(1000)),
        ("nbf", json!(4_000_000_000u64)),
        ("sub", Value::Null),
    ] {
        assert!(!accepts(Some(&provider), wrong.clone()), "{wrong:?}");
    }
}

#[test]
fn since_kafka_4_4_signed_tokens_need_an_expected_issuer_and_audience() {
    let dir = tempfile::tempdir().unwrap();
    let keys = json!({"keys": [{"kty": "OKP", "kid": "k", "x": BASE64_URL_SAFE_NO_PAD.encode([1; 32])}]});
    std::fs::write(dir.path().join("keys.json"), keys.to_string()).unwrap();
    let flags = format!(
        "--sasl OAUTHBEARER {VALIDATOR} -c sasl.oauthbearer.jwks.endpoint.url=file:{}/keys.json",
        dir.path().display()
    );
    for (given, lacking) in [("audience", "issuer"), ("issuer", "audience")] {
        let command =
            format!("broker --listen 127.0.0.1:0 --until-stdin-closes {flags} -c sasl.oauthbearer.expected.{given}=x");
        let output = crate::support::bellwether(command.split_whitespace());
        let printed = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && printed.contains(&format!("allow.unverified.{lacking}=true")),
            "{printed}"
        );
    }
    broker(&format!("{flags} --kafka-version 4.3"));
    let own_validator = "--kafka-version 4.3 -c sasl.oauthbearer.jwt.validator.class=com.example.Stricter";
    let command = format!("broker --listen 127.0.0.1:0 --until-stdin-closes {flags} {own_validator}");
    let output = crate::support::bellwether(command.split_whitespace());
    assert!(String::from_utf8_lossy(&output.stderr).contains("com.example.Stricter is not supported"), "{output:?}");
}

/// Serves its RSA key at `/keys`, and a token to the client "id" with the secret "hunter2".
struct Provider {
    key: RsaKeyPair,
    tls: Option<ServerTls>,
}

impl Provider {
    fn new(has_tls: bool) -> Provider {
        let pem = std::fs::read_to_string(format!("{STORES}/key.pem")).unwrap();
        let der = BASE64_STANDARD.decode(pem.lines().filter(|line| !line.starts_with('-')).collect::<String>());
        let store =
            [("ssl.keystore.location", format!("{STORES}/keys.p12")), ("ssl.keystore.password", "store-secret".into())];
        let tls = has_tls.then(|| ServerTls::new(&store.into_iter().collect()).unwrap());
        Provider { key: RsaKeyPair::from_pkcs8(&der.unwrap()).unwrap(), tls }
    }

    fn body(&self, request: &str) -> Option<Value> {
        let encode = |bytes: &[u8]| BASE64_URL_SAFE_NO_PAD.encode(bytes);
        if request.starts_with("GET /keys ") {
            let RsaPublicKeyComponents::<Vec<u8>> { n, e } = self.key.public().into();
            return Some(json!({"keys": [{"kty": "RSA", "kid": "k", "use": "sig", "n": encode(&n), "e": encode(&e)}]}));
        }
        let claims = json!({"sub": "app", "aud": "any", "iat": 1, "exp": 4_102_444_800u64});
        let signed =
            [json!({"alg": "RS256", "kid": "k"}), claims].map(|part| encode(part.to_string().as_bytes())).join(".");
        let mut signature = vec![0; self.key.public().modulus_len()];
        self.key.sign(&RSA_PKCS1_SHA256, &SystemRandom::new(), signed.as_bytes(), &mut signature).unwrap();
        let is_known = request.contains(&format!("Authorization: Basic {}\r\n", BASE64_STANDARD.encode("id:hunter2")));
        is_known.then(|| json!({"access_token": format!("{signed}.{}", encode(&signature)), "expires_in": 600}))
    }

    async fn respond(self: Arc<Self>, stream: TcpStream) -> std::io::Result<()> {
        let (mut read, mut write) = match &self.tls {
            Some(tls) => tls.accept(stream.into()).await?.halves,
            None => transport::plain(stream.into()),
        };
        let mut request = String::new();
        while !request.ends_with(if request.starts_with("POST") { "=client_credentials" } else { "\r\n\r\n" }) {
            request.push(read.read_u8().await?.into());
        }
        let (status, body) = self.body(&request).map_or(("401 No", String::new()), |body| ("200 OK", body.to_string()));
        // The response with the keys has a content length, and its connection stays open. The response with a token has
        // no length, and ends when its connection closes.
        if request.starts_with("GET") {
            write
                .write_all(format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes())
                .await?;
            write.flush().await?;
            return read.read_u8().await.map(drop);
        }
        write.write_all(format!("HTTP/1.0 {status}\r\n\r\n{body}").as_bytes()).await?;
        write.shutdown().await
    }
}

#[test]
fn keys_and_tokens_come_from_a_providers_server() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    for scheme in ["http", "https"] {
        let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
        let url = format!("{scheme}://localhost:{}", listener.local_addr().unwrap().port());
        let provider = Arc::new(Provider::new(scheme == "https"));
        runtime.spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(provider.clone().respond(stream));
            }
        });
        let module = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule~required";
        let trust = format!("ssl.truststore.location=\"{STORES}/ca.pem\"");
        let broker = broker(&format!(
            "--sasl OAUTHBEARER {VALIDATOR} -c sasl.oauthbearer.jwks.endpoint.url={url}/keys \
             -c sasl.oauthbearer.allow.unverified.audience=true -c sasl.oauthbearer.allow.unverified.issuer=true \
             -c listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config={module}~{trust}~unsecuredLoginStringClaim_sub=a;"
        ));
        let client = |secret: &str, trust: &str| {
            format!(
                "security.protocol=SASL_PLAINTEXT sasl.mechanism=OAUTHBEARER sasl.oauthbearer.token.endpoint.url={url}/token \
                 sasl.jaas.config={module}~clientId=id~clientSecret={secret}~{trust};"
            )
        };
        connect(&broker.bootstrap, &client("hunter2", &trust)).expect(scheme);
        assert!(refusal(&broker.bootstrap, &client("wrong", &trust)).contains("status 401"));
        assert_eq!(connect(&broker.bootstrap, &client("hunter2", "")).is_ok(), scheme == "http");
        connect(&broker.bootstrap, &format!("{} https.ca.location={STORES}/ca.pem", client("hunter2", ""))).unwrap();
    }
}
