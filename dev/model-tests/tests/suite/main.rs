//! Tests of the oracle and its drivers. They form one program, so that short tests run beside the long ones.

mod bad;
mod deleted;
mod drive;
mod groups;
mod guards;
mod late;
mod live;
mod load;
mod mutations;
mod paths_groups;
mod paths_quorum;
mod paths_shares;
mod paths_transactions;
mod quorum;
mod shares;
mod starts;
mod transactions;
mod walks;
