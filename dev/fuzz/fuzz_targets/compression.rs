//! `cargo fuzz run compression`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::compression`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::compression(data));
