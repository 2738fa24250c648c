//! Deprecated: the released paths of `bellwether-model-tests`. New code uses that crate.

pub use bellwether_model_tests::{disk, mutate, venv};

/// See [`bellwether_model_tests::scenarios`].
pub mod coordinate {
    pub use bellwether_model_tests::scenarios::groups::GroupCluster as World;
    pub use bellwether_model_tests::scenarios::{OFFSETS, TopicTable as Catalogue};

    /// See [`bellwether_model_tests::scenarios::quorum`].
    pub mod quorum {
        pub use bellwether_model_tests::scenarios::quorum::{
            Controllers, INVARIANT_SCENARIOS as DISASTERS, LIVENESS_SCENARIOS as STALLS, SCENARIOS as SCENES,
            Scenario as Scene, existing_directories as inheritance, lifecycle as life, lost_decisions,
            random_faults as storm, upgrade,
        };
    }

    /// See [`bellwether_model_tests::scenarios::groups`].
    pub mod scenes {
        pub use bellwether_model_tests::scenarios::groups::{
            SCENARIOS as SCENES, Scenario as Scene, config, edge_cases as corners, lifecycle as life,
        };
    }

    /// See [`bellwether_model_tests::scenarios::shares`].
    pub mod shares {
        use bellwether_model_tests::scenarios::shares::SCENARIOS;
        pub use bellwether_model_tests::scenarios::shares::{first_partition, lifecycle as life};

        /// The released scenarios. The length is part of the array's type, so later ones are left out.
        pub const SCENES: [(bellwether_trace::Rule, super::scenes::Scene); 2] = [SCENARIOS[0], SCENARIOS[1]];
    }

    /// See [`bellwether_model_tests::scenarios::transactions`].
    pub mod transactions {
        pub use bellwether_model_tests::scenarios::transactions::{
            Cluster, SCENARIOS as SCENES, Scenario as Scene, epoch_exhaustion as exhaustion, lifecycle as life,
            near_last_epoch as age, random_steps as wander,
        };
    }
}

/// See [`bellwether_model_tests::model_based::replication`].
pub mod drive {
    pub use bellwether_model_tests::model_based::replication::{DrivenCluster, Refused, replay_trace as drive};

    /// The old name of [`DrivenCluster`].
    #[deprecated = "use DrivenCluster"]
    pub type Puppet = DrivenCluster;
}

/// See [`bellwether_model_tests::model_based::replication`].
pub mod walk {
    use bellwether_env::sim::Rng;
    pub use bellwether_model_tests::model_based::replication::{Path as Walk, Plan, late_messages};

    /// A random number generator with a public state. The same seed gives the same numbers on every machine.
    #[derive(Clone, Debug)]
    pub struct Random(pub u64);

    impl Random {
        /// The next number.
        pub fn number(&mut self) -> u64 {
            let mut rng = Rng::new(self.0);
            let number = rng.next();
            self.0 = rng.state();
            number
        }

        /// A number below `n`, which is not 0.
        pub fn below(&mut self, n: usize) -> usize {
            (self.number() % n.max(1) as u64) as usize
        }
    }
}
