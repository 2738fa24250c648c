//! Which replicas a leader asks in order to confirm its leadership, and which of them confirm it.

use super::*;

fn asked(p: &Partition) -> Vec<NodeId> {
    let allows_unclean_election = false;
    p.begin_confirmation(allows_unclean_election).unconfirmed().iter().copied().collect()
}

/// Whether this replica's response counts for the leader of epoch 0.
fn confirms(replica: &Partition) -> bool {
    let allows_unclean_election = false;
    let mut round = leader(Rules::all(), &[1, 2]).begin_confirmation(allows_unclean_election);
    round.replica_responded(2, replica.check_client(round.epoch_to_ask()).err());
    round.unconfirmed().is_empty()
}

#[test]
fn the_leader_asks_the_maximal_isr() {
    let mut p = leader(Rules::all(), &[1, 2]);
    assert_eq!(asked(&p), [2]);
    p.pending = Some(vec![1, 2, 3]);
    assert_eq!(asked(&p), [2, 3]);
}

#[test]
fn the_leader_asks_all_replicas_while_the_committed_isr_is_too_small() {
    let mut p = leader(Rules::all(), &[1]);
    p.pending = Some(vec![1, 2]);
    assert_eq!(asked(&p), [2, 3]);
}

#[test]
fn the_leader_asks_all_replicas_if_elections_may_be_unclean() {
    let allows_unclean_election = true;
    let round = leader(Rules::all(), &[1, 2]).begin_confirmation(allows_unclean_election);
    assert_eq!(round.unconfirmed().len(), 2);
}

#[test]
fn a_follower_confirms_until_it_knows_a_later_epoch() {
    let mut p = follower(Rules::all(), 0, 0);
    assert!(confirms(&p));
    p.apply(0, &metadata(101, 3, 1, &[2, 3], 1), &mut Effects::default());
    assert!(!confirms(&p));
}

#[test]
fn a_restarted_replica_without_metadata_does_not_confirm() {
    assert!(!confirms(&empty(2, Rules::all())));
}
