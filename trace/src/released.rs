//! Names from earlier releases, which keep working.

use crate::Rule;

#[doc(hidden)]
#[deprecated = "renamed to `FetchResult`"]
pub use crate::request::FetchResult as FetchAnswer;

#[doc(hidden)]
#[allow(non_upper_case_globals, reason = "they stand for variants")]
impl Rule {
    #[deprecated = "replaced by `GroupStoreGeneration`"]
    pub const GroupSyncMembers: Rule = Rule::GroupStoreGeneration;
    #[deprecated = "replaced by `GroupStoreGeneration`"]
    pub const GroupSyncFits: Rule = Rule::GroupStoreGeneration;
    #[deprecated = "replaced by `GroupStoreGeneration`"]
    pub const GroupFailoverDropsAbsent: Rule = Rule::GroupStoreGeneration;
}

/// The id of the rule that has replaced this one. Any other id is returned unchanged.
#[doc(hidden)]
pub fn current_id(id: &str) -> &str {
    match id {
        "group.sync-members" | "group.sync-fits" | "group.failover-drops-absent" => Rule::GroupStoreGeneration.id(),
        _ => id,
    }
}
