//! The list of supported APIs and versions, which every client requests first.

use bellwether_wire::messages::api_versions_response::ApiVersion;
use bellwether_wire::messages::{ApiKey, ApiVersionsResponse};
use bellwether_wire::{Request, ResponseError, SUPPORTED, VersionRange, WireError, decode_request, encode_response};
use bytes::Bytes;

use super::server::Response;
use crate::config::release::Release;

/// Formats version ranges for ApiVersions.
pub(crate) fn api_versions(served: impl Iterator<Item = VersionRange>) -> Vec<ApiVersion> {
    let row = |range: VersionRange| {
        ApiVersion::default().with_api_key(range.key as i16).with_min_version(range.min).with_max_version(range.max)
    };
    served.map(row).collect()
}

/// Decodes a request. An ApiVersions that is too new for the emulated release fails like one that is too new for us.
pub(super) fn decode(frame: Bytes, release: Release) -> Result<Request, WireError> {
    match decode_request(frame)? {
        Request { api_key: api_key @ ApiKey::ApiVersions, version, correlation_id, .. }
            if release.lacks_version(api_key, version) =>
        {
            Err(WireError::UnsupportedVersion { api_key, version, correlation_id })
        }
        request => Ok(request),
    }
}

/// Responds to a client that is newer than this broker: UNSUPPORTED_VERSION in version 0, with the versions of
/// ApiVersions, so that the client can retry (KIP-511).
pub(super) fn unsupported(correlation_id: i32, release: Release) -> Response {
    let versions =
        SUPPORTED.iter().filter(|range| range.key == ApiKey::ApiVersions).filter_map(|ours| release.versions(ours));
    let body = ApiVersionsResponse::default()
        .with_error_code(ResponseError::UnsupportedVersion.code())
        .with_api_keys(api_versions(versions));
    match encode_response(ApiKey::ApiVersions, 0, correlation_id, None, &body.into()) {
        Ok(frame) => Response::Now(vec![frame]),
        Err(_) => Response::Close,
    }
}
