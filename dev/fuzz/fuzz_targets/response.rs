//! `cargo fuzz run response`, or `cargo xtask fuzz 30s`: see `bellwether_fuzz::response`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| bellwether_fuzz::response(data));
