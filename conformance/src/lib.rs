//! The oracle, the client, the workload and the scenes under their released paths. New code uses those crates directly.

pub use bellwether_client as client;
pub use bellwether_oracle as oracle;
pub use bellwether_oracle::reader;
pub use bellwether_scenes::{coordinate, disk, drive, mutate, venv, walk};
pub use bellwether_workload::{cluster, history, load, processes, verify};
