//! ApiVersions: the APIs of a listener, and the features of the cluster.

use bellwether_core::{FEATURES, MetadataImage};
use bellwether_trace::NodeId;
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

/// A client must name its software (KIP-511), and both a cluster and a node or neither (KIP-1242).
fn is_valid(version: i16, request: &ApiVersionsRequest) -> bool {
    let has_software = is_software(&request.client_software_name) && is_software(&request.client_software_version);
    (version < 3 || has_software) && request.cluster_id.is_some() == (request.node_id != -1)
}

/// REBOOTSTRAP_REQUIRED, if the client wants another cluster or node than this broker (KIP-1242). A broker that is
/// starting may not know its cluster yet.
pub(crate) fn misrouted(
    version: i16,
    request: &ApiVersionsRequest,
    cluster: &str,
    node: NodeId,
) -> Option<ApiVersionsResponse> {
    let wanted = request.cluster_id.as_deref().filter(|_| is_valid(version, request))?;
    let is_ours = request.node_id == node && (cluster.is_empty() || wanted == cluster);
    (!is_ours).then(|| ApiVersionsResponse::default().with_error_code(ResponseError::RebootstrapRequired.code()))
}

/// ApiVersions.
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
    if !is_valid(version, request) {
        return body.with_error_code(ResponseError::InvalidRequest.code()).into();
    }
    body.api_keys = api_versions(served.filter_map(|ours| release.versions(ours)));
    if version < 3 {
        return body.into();
    }
    for feature in FEATURES.iter().filter(|feature| !release.lacks_feature(feature.name)) {
        let (least, most) = (feature.levels.0, release.highest_level(feature));
        let (name, level) = (StrBytes::from_static_str(feature.name), release.level(feature, image));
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
