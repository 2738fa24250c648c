//! The list of supported APIs and versions, which every client requests first.

use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::messages::{ApiKey, ApiVersionsResponse};
use bellwether_wire::{ResponseError, SUPPORTED, VersionRange, encode_response};

use super::server::Answer;

/// Formats version ranges for ApiVersions.
pub(crate) fn api_versions(served: impl Iterator<Item = VersionRange>) -> Vec<ApiVersion> {
    let row = |range: VersionRange| {
        let mut version = ApiVersion::default();
        version.api_key = range.key as i16;
        (version.min_version, version.max_version) = (range.min, range.max);
        version
    };
    served.map(row).collect()
}

/// Answers a client newer than this broker: UNSUPPORTED_VERSION in version 0, with the versions of ApiVersions, so that
/// it can retry (KIP-511).
pub(super) fn unsupported(correlation_id: i32) -> Answer {
    let mut body = ApiVersionsResponse::default();
    body.error_code = ResponseError::UnsupportedVersion.code();
    body.api_keys = api_versions(SUPPORTED.iter().filter(|range| range.key == ApiKey::ApiVersions).copied());
    match encode_response(ApiKey::ApiVersions, 0, correlation_id, None, &body.into()) {
        Ok(frame) => Answer::Now(vec![frame]),
        Err(_) => Answer::Close,
    }
}
