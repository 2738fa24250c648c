//! The configurations of TLS, SASL, ACLs and quotas that have an effect.

/// Each configuration, whether a listener can have its own value, and its documentation.
const SETTINGS: &[(&str, bool, &str)] = &[
    ("allow.everyone.if.no.acl.found", false, "Whether everybody may use a resource that has no ACL."),
    ("authorizer.class.name", false, "`StandardAuthorizer`, with or without its package, turns ACLs on."),
    (
        "bellwether.initial.scram",
        false,
        "The SCRAM users of a new cluster, each as for `kafka-storage.sh format --add-scram`.",
    ),
    ("bellwether.jaas.file", false, "The JAAS file, which Kafka takes from `KAFKA_OPTS`."),
    ("bellwether.users", false, "Users of PLAIN and SCRAM on every listener, each as `user_NAME=\"PASSWORD\"`."),
    (
        "connection.failed.authentication.delay.ms",
        true,
        "How long the response to a failed login is held back, in milliseconds.",
    ),
    ("connections.max.reauth.ms", true, "How long a SASL session lasts at most, in milliseconds; 0 for no limit."),
    ("controller.quota.window.num", false, "The number of windows whose mutations a client may use at once."),
    ("controller.quota.window.size.seconds", false, "The length of each of these windows."),
    (
        "delegation.token.expiry.check.interval.ms",
        false,
        "How often expired delegation tokens are deleted, in milliseconds.",
    ),
    (
        "delegation.token.expiry.time.ms",
        false,
        "How long a delegation token lasts unless it is renewed, in milliseconds.",
    ),
    ("delegation.token.max.lifetime.ms", false, "How long a delegation token can be renewed, in milliseconds."),
    ("delegation.token.secret.key", false, "Turns delegation tokens on. All nodes need the same one."),
    ("quota.window.num", false, "The number of windows over which client quotas are measured."),
    ("quota.window.size.seconds", false, "The length of each of these windows."),
    ("sasl.enabled.mechanisms", true, "Some of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER."),
    ("sasl.jaas.config", true, "The JAAS entry of a mechanism. It counts only after `listener.name.NAME.MECHANISM.`."),
    ("sasl.mechanism.controller.protocol", false, "The mechanism with which this node logs in to controllers."),
    ("sasl.mechanism.inter.broker.protocol", false, "The mechanism with which this broker logs in to others."),
    ("sasl.oauthbearer.allow.unverified.audience", true, "Accepts signed tokens of any audience if none is expected."),
    ("sasl.oauthbearer.allow.unverified.issuer", true, "Accepts signed tokens of any issuer if none is expected."),
    ("sasl.oauthbearer.client.credentials.client.id", true, "The id with which this node asks for a token."),
    ("sasl.oauthbearer.client.credentials.client.secret", true, "The secret with which this node asks for a token."),
    ("sasl.oauthbearer.clock.skew.seconds", true, "How far the times in a signed token may be off."),
    ("sasl.oauthbearer.expected.audience", true, "A signed token must have one of these audiences."),
    ("sasl.oauthbearer.expected.issuer", true, "A signed token must have this issuer."),
    (
        "sasl.oauthbearer.jwks.endpoint.refresh.ms",
        true,
        "How long the identity provider's keys are kept, in milliseconds.",
    ),
    (
        "sasl.oauthbearer.jwks.endpoint.url",
        true,
        "The identity provider's keys, as a `file:`, `http:` or `https:` URL.",
    ),
    ("sasl.oauthbearer.scope", true, "The scope for which this node asks for a token."),
    ("sasl.oauthbearer.scope.claim.name", true, "The claim of a signed token that has its scopes."),
    ("sasl.oauthbearer.sub.claim.name", true, "The claim of a signed token that has the user's name."),
    (
        "sasl.oauthbearer.token.endpoint.url",
        true,
        "Where this node gets its token, as a `file:`, `http:` or `https:` URL.",
    ),
    (
        "sasl.server.callback.handler.class",
        true,
        "Kafka's `OAuthBearerValidatorCallbackHandler` demands signed tokens.",
    ),
    ("sasl.server.max.receive.size", true, "The largest request before a login, in bytes."),
    ("ssl.allow.dn.changes", true, "Whether a new key store may have another subject."),
    ("ssl.allow.san.changes", true, "Whether a new key store may lack alternative names of the old one."),
    ("ssl.cipher.suites", true, "The cipher suites that are allowed. By default, all that are supported."),
    ("ssl.client.auth", true, "Whether a certificate is `required` or `requested` of clients."),
    ("ssl.enabled.protocols", true, "TLSv1.2, TLSv1.3 or both."),
    ("ssl.endpoint.identification.algorithm", true, "If empty, this node does not check other nodes' host names."),
    ("ssl.key.password", true, "The password of the private key."),
    ("ssl.keystore.certificate.chain", true, "The certificates of `ssl.keystore.key`, in PEM."),
    ("ssl.keystore.key", true, "The private key, in PEM."),
    ("ssl.keystore.location", true, "The file with the private key and its certificates."),
    ("ssl.keystore.password", true, "The password of the key store."),
    ("ssl.keystore.type", true, "PEM, PKCS12 or JKS. The content of the file overrides it."),
    ("ssl.principal.mapping.rules", true, "Rules that turn a certificate's subject into a user's name."),
    ("ssl.truststore.certificates", true, "The trusted certificates, in PEM."),
    ("ssl.truststore.location", true, "The file with the trusted certificates. By default, the system's are trusted."),
    ("ssl.truststore.password", true, "The password of the trust store."),
    ("ssl.truststore.type", true, "PEM, PKCS12 or JKS. The content of the file overrides it."),
    ("super.users", false, "The principals that may do everything, separated by semicolons."),
];

/// The documentation of one of these configurations.
pub(super) fn words(name: &str) -> Option<&'static str> {
    SETTINGS.iter().find(|(known, ..)| *known == name).map(|(.., words)| *words)
}

/// Whether a configuration also has an effect with the prefix `listener.name.NAME.`.
pub(super) fn is_per_listener(name: &str) -> bool {
    SETTINGS.iter().any(|(known, per_listener, _)| *known == name && *per_listener)
}
