//! ApiVersions: the APIs of a listener, and the features of the cluster.

use bellwether_core::{FEATURES, MetadataImage};
use bellwether_wire::messages::api_versions_response::{FinalizedFeatureKey, SupportedFeatureKey};
use bellwether_wire::messages::{ApiVersionsRequest, ApiVersionsResponse};
use bellwether_wire::{ResponseError, ResponseKind, StrBytes, VersionRange};

use crate::config::release::Release;
use crate::net::api_versions;

/// Whether this is a valid client software name in Kafka: letters and digits, with dots and hyphens between them.
fn is_software(name: &str) -> bool {
    let end = |c: Option<char>| c.is_some_and(|c| c.is_ascii_alphanumeric());
    let inside = |c: char| c.is_ascii_alphanumeric() || c == '.' || c == '-';
    end(name.chars().next()) && end(name.chars().next_back()) && name.chars().all(inside)
}

/// ApiVersions. INVALID_REQUEST for a client without a valid software name and version (KIP-511).
///
/// Version 3 adds features, and version 4 those whose minimum level is 0 (KAFKA-17492). The epoch of the finalized
/// features is `applied`: the offset of the metadata log up to which all changes are in effect.
pub(crate) fn api_versions_response<'a>(
    version: i16,
    request: &ApiVersionsRequest,
    served: impl Iterator<Item = &'a VersionRange>,
    release: Release,
    image: &MetadataImage,
    applied: i64,
) -> ResponseKind {
    let mut body = ApiVersionsResponse::default();
    if version >= 3 && !(is_software(&request.client_software_name) && is_software(&request.client_software_version)) {
        return body.with_error_code(ResponseError::InvalidRequest.code()).into();
    }
    body.api_keys = api_versions(served.filter_map(|ours| release.versions(ours)));
    if version < 3 {
        return body.into();
    }
    for feature in FEATURES.iter().filter(|feature| !release.lacks_feature(feature.name)) {
        let (least, most) = (feature.levels.0, release.highest_level(feature));
        let (name, level) = (StrBytes::from_static_str(feature.name), image.level_of(feature).min(most));
        if least > 0 || version >= 4 {
            let mut supported = SupportedFeatureKey::default();
            (supported.name, supported.min_version, supported.max_version) = (name.clone(), least, most);
            body.supported_features.push(supported);
        }
        if level > 0 {
            let mut finalized = FinalizedFeatureKey::default();
            (finalized.name, finalized.min_version_level, finalized.max_version_level) = (name, level, level);
            body.finalized_features.push(finalized);
        }
    }
    body.finalized_features_epoch = applied;
    body.into()
}
