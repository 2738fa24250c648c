//! The types of ApiVersionsRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(ApiVersionsRequest, 0..=5, 3);
request!(ApiVersions, ApiVersionsRequest, ApiVersionsResponse);

structure! {
    ApiVersionsRequest {
        client_software_name with_client_software_name: StrBytes = unset(), since(3).ignorable();
        client_software_version with_client_software_version: StrBytes = unset(), since(3).ignorable();
        cluster_id with_cluster_id: Option<StrBytes> = None, since(5).ignorable();
        node_id with_node_id: i32 = -1, since(5).ignorable();
    }
}
