//! `cargo fuzz run security`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::security`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::security(data));
