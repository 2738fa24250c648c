//! Tests of the oracle, and of its links to the models and the core. They form one program, so that short tests run
//! beside the long ones.

mod bad;
mod deleted;
mod edited;
mod guards;
mod kafka;
mod late;
mod live;
mod load;
mod model_based;
mod mutations;
mod removals;
mod scenarios;
mod starts;
