//! `cargo fuzz run config`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::config`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::config(data));
