//! The types of DeleteGroupsRequest. Written by `cargo xtask schemas`.

use super::codec::prelude::*;

message!(DeleteGroupsRequest, 0..=3, 2);
request!(DeleteGroups, DeleteGroupsRequest, DeleteGroupsResponse);

structure! {
    DeleteGroupsRequest {
        groups_names with_groups_names: Vec<GroupId> = unset(), ALL;
    }
}
