//! What a group coordinator decides about the offsets of transactions. The model's steps and the oracle both use this.

use bellwether_trace::{ErrorCode, Rule};

use crate::rules::{GuardResult, Rules, require};

/// Whether a group accepts a TxnOffsetCommit. `plain` is its response to an OffsetCommit with the same fields.
///
/// A request that names no member, as before KIP-447, cannot be checked. And a transaction may commit before the
/// generation has its assignment, because the next owner waits for pending offsets.
pub fn check_commit(rules: Rules, names_member: bool, plain: Result<(), ErrorCode>) -> Result<(), ErrorCode> {
    let is_checked = names_member && rules.holds(Rule::EosCommitFenced);
    if is_checked && plain != Err(ErrorCode::RebalanceInProgress) { plain } else { Ok(()) }
}

/// Whether an OffsetFetch with `require_stable` may return the offset of a partition.
pub fn may_return(rules: Rules, is_pending: bool) -> GuardResult {
    require(rules, Rule::EosFetchStable, !is_pending)
}

/// Whether the coordinator may treat an offset as pending. `is_open` says that its transaction has no marker yet.
pub fn may_be_pending(rules: Rules, is_open: bool) -> GuardResult {
    require(rules, Rule::EosAbortReleases, is_open)
}

/// The rules of a group coordinator, in the order in which to blame them for a step.
pub fn most_specific_first() -> impl Iterator<Item = Rule> {
    [Rule::EosCommitFenced].into_iter().chain(crate::groups::guards::most_specific_first())
}
