//! Settings that ask for a check or a credential that this crate lacks. Without them a connection would be less secure
//! than the user believes, so each is an error wherever it would take effect.

use crate::settings::{Result, Settings, wrong};

/// A setting, the values that ask for nothing more than this crate does, and what it lacks for any other value.
pub(crate) struct Limit(&'static str, &'static [&'static str], &'static str);

const NO_JVM: &str = "there is no JVM to load its classes";
const NO_OPENSSL: &str = "there is no OpenSSL";
const ONLY_SECRETS: &str = "a token is requested only with a client id and a secret";
const PROVIDERS: Limit = Limit("security.providers", &[], NO_JVM);

/// For both ends of TLS.
pub(crate) const OF_TLS: &[Limit] = &[
    PROVIDERS,
    Limit("ssl.provider", &["SunJSSE"], NO_JVM),
    Limit("ssl.trustmanager.algorithm", &["PKIX", "SunPKIX", "SunX509", "X509", "X.509"], NO_JVM),
    Limit(
        "ssl.engine.factory.class",
        &[
            "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory",
            "org.apache.kafka.common.security.ssl.CommonNameLoggingSslEngineFactory",
        ],
        NO_JVM,
    ),
    Limit("ssl.ca.certificate.stores", &["Root"], "the system's certificates are trusted as a whole"),
    Limit("ssl.curves.list", &[], "the curves are always X25519, P-256 and P-384"),
    Limit("ssl.sigalgs.list", &[], "the signature algorithms cannot be chosen"),
    Limit("ssl.engine.location", &[], NO_OPENSSL),
    Limit("ssl.providers", &["base", "default", "legacy"], NO_OPENSSL),
];

/// For whoever logs in.
pub(crate) const OF_LOGINS: &[Limit] = &[
    PROVIDERS,
    Limit("sasl.client.callback.handler.class", &[], NO_JVM),
    Limit("sasl.login.class", &[], NO_JVM),
    Limit(
        "sasl.login.callback.handler.class",
        &[
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerLoginCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredLoginCallbackHandler",
        ],
        NO_JVM,
    ),
];

/// For whoever gets a bearer token.
pub(crate) const OF_TOKENS: &[Limit] = &[
    Limit(
        "sasl.oauthbearer.jwt.retriever.class",
        &[
            "org.apache.kafka.common.security.oauthbearer.ClientCredentialsJwtRetriever",
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever",
            "org.apache.kafka.common.security.oauthbearer.FileJwtRetriever",
        ],
        ONLY_SECRETS,
    ),
    Limit("sasl.oauthbearer.grant.type", &["client_credentials"], ONLY_SECRETS),
    Limit("sasl.oauthbearer.metadata.authentication.type", &["none"], ONLY_SECRETS),
    Limit("sasl.oauthbearer.assertion.file", &[], ONLY_SECRETS),
    Limit("sasl.oauthbearer.assertion.private.key.file", &[], ONLY_SECRETS),
    Limit("sasl.oauthbearer.assertion.private.key.pem", &[], ONLY_SECRETS),
];

/// For a listener with SASL.
pub(crate) const OF_SERVERS: &[Limit] = &[
    PROVIDERS,
    Limit(
        "sasl.server.callback.handler.class",
        &[
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
            "org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler",
            "org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler",
            "org.apache.kafka.common.security.scram.internals.ScramServerCallbackHandler",
        ],
        NO_JVM,
    ),
];

/// For a listener that takes signed tokens.
pub(crate) const OF_VALIDATORS: &[Limit] = &[Limit(
    "sasl.oauthbearer.jwt.validator.class",
    &[
        "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator",
        "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator",
    ],
    NO_JVM,
)];

/// Java's system properties that make TLS stricter.
const STRICTER_TLS: [&str; 10] = [
    "com.sun.net.ssl.checkRevocation",
    "java.security.properties",
    "jdk.tls.client.SignatureSchemes",
    "jdk.tls.client.cipherSuites",
    "jdk.tls.client.protocols",
    "jdk.tls.disabledAlgorithms",
    "jdk.tls.namedGroups",
    "jdk.tls.server.SignatureSchemes",
    "jdk.tls.server.cipherSuites",
    "jdk.tls.server.protocols",
];

/// Fails if a setting goes beyond one of these limits.
pub(crate) fn refuse(settings: &Settings, limits: &[Limit]) -> Result<()> {
    for Limit(name, supported, why) in limits {
        if let Some(value) = settings.list(name).find(|value| !supported.contains(value)) {
            // Only the name of a class is sure not to be a secret.
            let what = if name.ends_with(".class") { value } else { "its value" };
            return Err(wrong(
                name,
                format_args!("{what} is not supported, because {why}. To do without it, remove it"),
            ));
        }
    }
    Ok(())
}

/// The system properties that a JVM's options set, as `-DNAME=VALUE`.
pub fn system_properties(options: &str) -> impl Iterator<Item = (&str, &str)> {
    options.split_whitespace().filter_map(|option| option.trim_matches(['"', '\'']).strip_prefix("-D")?.split_once('='))
}

/// Fails if the JVM's `options` in `variable` would make TLS with these settings stricter.
pub fn refuse_jvm_options(variable: &str, options: &str, settings: &Settings) -> Result<()> {
    for (name, value) in system_properties(options) {
        if name == "javax.net.ssl.trustStore" && !crate::stores::names_trust_store(settings) {
            return Err(wrong(variable, format_args!("there is no JVM to read {name}: set ssl.truststore.location")));
        }
        if STRICTER_TLS.contains(&name) && value != "false" {
            return Err(wrong(variable, format_args!("there is no JVM to apply {name}. To do without it, remove it")));
        }
    }
    Ok(())
}
