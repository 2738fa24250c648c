//! Compares the simulated disk with a real one: the same random operations on both must give the same results.
//! That includes the codes of errors, which are those of POSIX.

#![cfg(unix)]

use std::fmt::{Debug, Write as _};
use std::io::{IoSlice, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};

use bellwether_env::fs::{self, File, OpenOptions};
use bellwether_env::sim::{Latency, Rng, World};

const STEPS: usize = 300;
const SEEDS: u64 = 25;

/// Only a few names, so that operations affect each other.
const NAMES: [&str; 10] = ["a", "b", "d", "d/a", "d/b", "d/e", "d/e/a", "a/b", "e", "d/../b"];

struct Steps {
    root: PathBuf,
    rng: Rng,
    open: Vec<File>,
    /// What each operation returned.
    output: String,
}

fn options(rng: &mut Rng) -> OpenOptions {
    let mut options = OpenOptions::new();
    // Mostly valid options.
    let mut often = |n| rng.below(n) > 0;
    options.read(often(4)).write(often(3)).create(often(3));
    options.append(!often(4)).truncate(!often(6)).create_new(!often(8));
    options
}

impl Steps {
    fn record(&mut self, what: &str, result: std::io::Result<impl Debug>) {
        let result = result.map_err(|error| (error.kind(), error.raw_os_error()));
        writeln!(self.output, "{what}: {result:?}").expect("a string");
    }

    fn path(&mut self) -> PathBuf {
        self.root.join(NAMES[self.rng.below(NAMES.len() as u64) as usize])
    }

    fn bytes(&mut self) -> Vec<u8> {
        let fill = self.rng.next() as u8;
        vec![fill; self.rng.below(2000) as usize]
    }

    fn step(&mut self) {
        let (path, at) = (self.path(), self.rng.below(3000));
        let short = path.strip_prefix(&self.root).expect("below the root").display().to_string();
        match self.rng.below(16) {
            0 => {
                let other = self.path();
                self.record(&format!("rename {short} to {other:?}").replace(&*self.root.to_string_lossy(), ""), {
                    fs::rename(&path, other)
                });
            }
            1 => self.record(&format!("remove_file {short}"), fs::remove_file(path)),
            2 if self.rng.below(3) == 0 => self.record(&format!("remove_dir_all {short}"), fs::remove_dir_all(path)),
            3 => self.record(&format!("create_dir {short}"), fs::create_dir(path)),
            4 => self.record(&format!("create_dir_all {short}"), fs::create_dir_all(path)),
            5 => {
                let bytes = self.bytes();
                self.record(&format!("write {short}"), fs::write(path, bytes));
            }
            6 => self.record(&format!("read {short}"), fs::read(path)),
            7 => {
                let known =
                    fs::metadata(&path).map(|m| (m.is_dir(), m.is_file(), if m.is_file() { m.len() } else { 0 }));
                self.record(&format!("metadata {short}"), known);
                self.record(&format!("exists {short}"), fs::exists(&path));
                self.record(&format!("read_to_string {short}"), fs::read_to_string(path));
            }
            8 => {
                let names = fs::read_dir(path).map(|entries| {
                    let entries = entries.map(|entry| entry.expect("an entry"));
                    let mut names: Vec<_> =
                        entries.map(|e| (e.file_name(), e.metadata().expect("known").is_dir())).collect();
                    names.sort();
                    names
                });
                self.record(&format!("read_dir {short}"), names);
            }
            9 | 10 => {
                let options = options(&mut self.rng);
                let opened = options.open(path);
                self.record(&format!("open {short} {options:?}"), opened.as_ref().map(|_| ()).map_err(copy));
                self.open.extend(opened);
                if self.open.len() > 5 {
                    self.open.remove(0);
                }
            }
            _ if self.open.is_empty() => {}
            _ => self.use_file(at),
        }
    }

    fn use_file(&mut self, at: u64) {
        let which = self.rng.below(self.open.len() as u64) as usize;
        let mut file = self.open.swap_remove(which);
        let bytes = self.bytes();
        let mut out = vec![0; self.rng.below(2000) as usize];
        match self.rng.below(14) {
            0 => self.record("sync_all", file.sync_all()),
            1 => self.record("sync_data", file.sync_data()),
            2 => self.record(&format!("set_len {at}"), file.set_len(at)),
            3 => {
                let to = match self.rng.below(3) {
                    0 => SeekFrom::Start(at),
                    1 => SeekFrom::Current(at as i64 - 1500),
                    _ => SeekFrom::End(at as i64 - 2000),
                };
                // The length of a real directory is arbitrary.
                if file.metadata().expect("known").is_file() {
                    self.record(&format!("seek {to:?}"), file.seek(to));
                }
            }
            4 => self.record("read", file.read(&mut out)),
            5 => self.record("read_at", file.read_at(&mut out, at)),
            6 => self.record("read_exact_at", file.read_exact_at(&mut out, at)),
            7 => self.record("write", file.write(&bytes)),
            8 => self.record("write_at", file.write_at(&bytes, at)),
            9 => self.record("write_all_at", file.write_all_at(&bytes, at)),
            10 => self.record("write_vectored", file.write_vectored(&[IoSlice::new(&bytes), IoSlice::new(b"end")])),
            11 => self.record("reserve", file.reserve(at, bytes.len() as u64)),
            12 => self.record("try_lock", file.try_lock().map_err(std::io::Error::from)),
            _ => {
                let mut rest = Vec::new();
                self.record("read_to_end", file.read_to_end(&mut rest));
                self.record("rest", Ok(rest));
            }
        }
        self.record("out", Ok(out));
        self.open.push(file);
    }
}

fn copy(error: &std::io::Error) -> std::io::Error {
    error.raw_os_error().map_or_else(|| error.kind().into(), std::io::Error::from_raw_os_error)
}

fn output(seed: u64, root: &Path) -> String {
    let mut steps = Steps { root: root.to_owned(), rng: Rng::new(seed), open: Vec::new(), output: String::new() };
    (0..STEPS).for_each(|_| steps.step());
    steps.output
}

#[test]
fn random_operations_give_the_same_results_on_both_disks() {
    for seed in 0..SEEDS {
        let folder = tempfile::tempdir().expect("a folder");
        let real = output(seed, folder.path());
        let simulated = World::run(seed, Latency { at_once: 1000, most_ms: 0 }, |_| async {
            fs::create_dir_all("/data/x").expect("made");
            output(seed, Path::new("/data/x"))
        });
        for (number, (real, simulated)) in real.lines().zip(simulated.lines()).enumerate() {
            assert!(real == simulated, "seed {seed}, line {number}:\n{real:.300}\n{simulated:.300}");
        }
        assert_eq!(real.len(), simulated.len());
    }
}
