//! Timed scenarios for voters that die, restart, lose their disks, or are removed and added (KIP-853).

use std::time::Duration;

use bellwether_env::time;
use bellwether_trace::{Event, NodeId};

use super::controllers::{is_election, other_than};
use super::{CONTROLLERS, TimedScenario};
use crate::cluster::{controller_address, host};
use crate::expect::{Checked, Failure, expect, promptly, takes, within};

/// A further controller, which only one scenario has.
pub(super) const FOURTH: NodeId = 104;

impl TimedScenario<'_> {
    /// The leader backs off between its requests to a dead voter, and the voter rejoins promptly after its restart.
    pub(super) async fn kill_voter(&mut self) -> Checked {
        let before = self.quorum().await?;
        for voter in other_than(before.leader) {
            self.cluster.kill(voter);
            promptly("a new topic", self.client.create_topic(&format!("without-{voter}"), 1, 3, &[])).await?;
            self.idle(11).await?;
            self.cluster.start(voter);
            promptly("the voter's return", self.expect_elections(&before, 0)).await?;
        }
        Ok(())
    }

    /// When the leader restarts, a new leader is elected at once. That also holds if all voters restart together.
    pub(super) async fn restart_controllers(&mut self) -> Checked {
        for all in [false, true, false, true] {
            let before = self.quorum().await?;
            CONTROLLERS
                .into_iter()
                .filter(|node| all || *node == before.leader)
                .for_each(|node| self.cluster.kill(node));
            self.cluster.start_all();
            promptly("the election", self.next("an election", is_election)).await?;
            self.idle(4).await?;
            // The old leader leaves its epoch before it becomes a candidate again, which may take one more epoch.
            within("the number of new epochs of the quorum", self.quorum().await?.epoch - before.epoch, 1..=2)?;
        }
        self.expect_no_fencing()
    }

    /// A leader that cannot write gives up its leadership, and rejoins as a follower once its disk works.
    pub(super) async fn fail_controller_disk(&mut self) -> Checked {
        let before = self.quorum().await?;
        self.cluster.world.fail_disk(host(before.leader), ".log", Duration::MAX);
        promptly("a new topic", self.client.create_topic("later", 1, 3, &[])).await?;
        self.idle(6).await?;
        self.cluster.world.heal_disk(host(before.leader));
        self.cluster.kill(before.leader);
        self.cluster.start(before.leader);
        promptly("the controller's return", self.expect_elections(&before, 1)).await
    }

    /// A removed voter keeps fetching, and causes no election. A removed leader hands over. A voter with a new disk
    /// replaces its old directory in the voter set.
    pub(super) async fn change_voters(&mut self) -> Checked {
        promptly("the upgrade", self.client.upgrade_feature("kraft.version", 1)).await?;
        self.idle(2).await?;
        for elections in [0, 1] {
            let before = self.quorum().await?;
            let node = other_than(before.leader).find(|_| elections == 0).unwrap_or(before.leader);
            let (voter, address) = (self.cluster.trace.replica(node), controller_address(node));
            promptly("the removal", self.client.remove_voter(voter)).await?;
            takes("a new topic", 0..=1_200, self.client.create_topic(&format!("without-{node}"), 1, 3, &[])).await?;
            self.idle(13).await?;
            expect("the number of voters", self.client.describe_quorum().await?.voters.len(), 2)?;
            promptly("the addition", self.client.add_voter(voter, &address.host, address.port)).await?;
            promptly("the voter's return", self.expect_elections(&before, elections)).await?;
            self.idle(2).await?;
        }
        let before = self.quorum().await?;
        let node = other_than(before.leader).next().unwrap_or_default();
        self.cluster.kill(node);
        self.cluster.replace_disk(node);
        self.cluster.start(node);
        time::sleep(Duration::from_millis(10)).await;
        let voter = self.cluster.trace.replica(node);
        let has_joined = self.client.wait_for_quorum(|quorum| quorum.voters.contains_key(&voter));
        takes("the joining of a new disk", 0..=600, has_joined).await?;
        self.idle(14).await?;
        self.expect_elections(&before, 0).await
    }

    /// An observer gets the latest log, while one of the two remaining voters takes it for a voter. Neither of those can
    /// win, so the observer must stand for election (`quorum.observer-stands`).
    pub(super) async fn elect_observer(&mut self) -> Checked {
        promptly("the upgrade", self.client.upgrade_feature("kraft.version", 1)).await?;
        self.idle(2).await?;
        let (observer, address) = (self.cluster.trace.replica(FOURTH), controller_address(FOURTH));
        promptly("the removal", self.client.remove_voter(observer)).await?;
        self.idle(2).await?;
        let first = self.quorum().await?.leader;
        let others = Vec::from_iter(other_than(first));

        // The first leader adds the observer, and nobody gets that record. A slow link leaves time to cut it.
        let (world, lag) = (self.cluster.world.clone(), Duration::from_millis(50));
        self.cut(first, &others, 15);
        world.slow_down(host(first), host(FOURTH), lag, Duration::from_secs(10));
        tokio::select! {
            biased;
            appended = self.next("the addition", |event| matches!(event, Event::QuorumAppend(_))) => appended?,
            ended = self.client.add_voter(observer, &address.host, address.port) => {
                return Err(Failure(format!("the addition has ended without a majority: {ended:?}")));
            }
        }
        world.reset(host(first), host(FOURTH));
        self.cut(first, &[FOURTH], 15);

        // The second leader reaches only the observer, and then dies for good.
        for (from, to) in [(others[0], others[1]), (others[1], others[0])] {
            world.slow_down(host(from), host(to), lag, Duration::from_secs(10));
        }
        let second = takes("the second election", 0..=6_000, self.next_winner()).await?;
        self.cut(second, &others, 60);
        time::sleep(Duration::from_secs(3)).await;
        self.cluster.kill(second);

        expect("the third leader", takes("the third election", 0..=20_000, self.next_winner()).await?, FOURTH)?;
        takes("a new topic", 0..=10_000, self.client.create_topic("later", 1, 3, &[])).await.map(drop)
    }

    /// Waits for an election, and returns who has won it.
    async fn next_winner(&self) -> Checked<NodeId> {
        let before = self.cluster.trace.lines().len();
        self.next("an election", is_election).await?;
        Ok(self.cluster.trace.lines()[before..].iter().find(|line| is_election(&line.event)).map_or(-1, |line| line.n))
    }
}
