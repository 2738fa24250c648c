//! The spare file descriptor. This test has a process to itself, because it uses up all descriptors.

#![cfg(unix)]

use bellwether_env::fs::File;
use bellwether_env::spare;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

#[test]
fn no_other_thread_takes_the_spare_while_it_is_lent() {
    let open = || File::open("/dev/null");
    spare::keep();
    setrlimit(Resource::Nofile, Rlimit { current: Some(32), ..getrlimit(Resource::Nofile) }).unwrap();
    let mut taken: Vec<File> = std::iter::from_fn(|| open().ok()).collect();
    let borrow = move || spare::with_spare_fd(|| open().map(drop));
    let borrower = std::thread::spawn(move || (0..50_000).try_for_each(|_| borrow()));
    while !borrower.is_finished() {
        taken.extend(open());
    }
    borrower.join().unwrap().unwrap();
}
