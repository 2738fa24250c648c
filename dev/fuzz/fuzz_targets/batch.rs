//! `cargo fuzz run batch`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::batch`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::batch(data));
