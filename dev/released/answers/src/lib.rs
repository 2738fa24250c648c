//! Deprecated: the released paths of `bellwether-responses` and `bellwether-recorder`. New code uses those crates.

pub use bellwether_kafka::Software as System;
pub use bellwether_recorder::{
    Cluster, check, folder, generate_schemas as generate, play, play_fresh, recording, scripts, store, summary, write,
};
#[doc(hidden)]
pub use bellwether_responses::EARLIER;
pub use bellwether_responses::{
    Comparison as Verdict, OURS, REFERENCE as DECIDES, REFERENCE as NEWEST, Recording, RequestStep as Ask,
    Response as Answer, Script, Step, Topology as Shape, Value, judge, simulated,
};

/// The scripts for any cluster.
pub mod portable {
    pub use bellwether_responses::portable::{
        ClusterInfo as Site, Difference, Halt, PortableScript as Portable, Requirement as Need, SCRIPTS,
        ScriptResult as Played, steps,
    };
}
