//! `cargo fuzz run trace`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::trace`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::trace(data));
