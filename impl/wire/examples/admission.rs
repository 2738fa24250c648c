//! Measures how long a leader takes to check every record of a producer's batch:
//! `cargo run --release -p bellwether-wire --example admission`.

use std::hint::black_box;
use std::time::{Duration, Instant};

use bellwether_wire::batch::{self, Admission};
use bellwether_wire::compression::Codec;
use bellwether_wire::{Batch, BatchHeader};

/// As in the broker's binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const RECORDS: i64 = 100;

fn main() {
    let record = |n: i64| {
        let value = format!(
            r#"{{"order":{},"customer":"c-{}","amount":{},"note":"as agreed by telephone"}}"#,
            n * 7919,
            n % 13,
            n * n
        );
        (Some(format!("key-{n}").into()), Some(format!("{value}{value}").into()), 1_000 + n)
    };
    let bytes = batch::build(&(0..RECORDS).map(record).collect::<Vec<_>>(), -1, -1, -1);
    let plain = Batch { header: batch::validate(&bytes).expect("a batch"), bytes };
    println!("{RECORDS} records, {} bytes uncompressed", plain.bytes.len());
    for codec in Codec::ALL {
        let topic = Admission { codec: Some(codec), ..Admission::default() };
        let sent = batch::admit(plain.clone(), &topic, 1_000).expect("compresses");
        let admit = time(|| batch::admit(sent.clone(), &Admission::default(), 1_000).expect("admitted").header);
        let check = time(|| batch::validate(&sent.bytes).expect("a batch"));
        println!("{codec:?}: {} bytes; records checked in {admit:?}, CRC in {check:?}", sent.bytes.len());
    }
}

/// The time of one call, out of many.
fn time(call: impl Fn() -> BatchHeader) -> Duration {
    let (began, mut calls) = (Instant::now(), 0);
    while began.elapsed() < Duration::from_millis(300) {
        for _ in 0..100 {
            black_box(call());
        }
        calls += 100;
    }
    began.elapsed() / calls
}
