//! The copy of the tree in which mistakes are compiled, each behind a switch.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use serde_json::Value;

use crate::mistakes::Mistake;

/// The environment variable with the number of the mistake that is switched on.
pub const SWITCH: &str = "BELLWETHER_MISTAKE";
/// The environment variable that names a file. The number of each mistake is appended to that file when its code first
/// runs.
pub const REACHED: &str = "BELLWETHER_MISTAKES_REACHED";
/// The most mistakes in one copy.
pub const MOST: usize = 4_096;

/// The roots of the crates that get mistakes.
const CRATES: [&str; 4] =
    ["impl/core/src/lib.rs", "impl/log/src/lib.rs", "impl/state/src/lib.rs", "impl/broker/src/lib.rs"];

/// The source of the function that is added to each of these crates. It says whether a mistake is switched on.
fn switch() -> String {
    format!(
        "#[allow(dead_code)] fn mistake(number: usize) -> bool {{
            use std::sync::atomic::{{AtomicBool, Ordering::Relaxed}};
            static ON: std::sync::OnceLock<Option<usize>> = std::sync::OnceLock::new();
            static SEEN: [AtomicBool; {MOST}] = [const {{ AtomicBool::new(false) }}; {MOST}];
            if !SEEN[number].load(Relaxed) && !SEEN[number].swap(true, Relaxed) && let Ok(path) = std::env::var({REACHED:?}) {{
                let mut file = std::fs::File::options().append(true).open(path).unwrap();
                std::io::Write::write_all(&mut file, format!(\"{{number}}\\n\").as_bytes()).unwrap();
            }}
            *ON.get_or_init(|| std::env::var({SWITCH:?}).ok()?.parse().ok()) == Some(number)
        }}"
    )
}

pub struct Copy {
    root: PathBuf,
    folder: PathBuf,
    files: Vec<String>,
}

/// Where a mistake and its function are in the copy of their file.
struct Placed {
    number: usize,
    code: Range<usize>,
    function: Range<usize>,
}

impl Copy {
    pub fn new(root: &Path, folder: &Path) -> anyhow::Result<Copy> {
        let listed = Command::new("git")
            .args(["ls-files", "-z", "--cached", "--others", "--exclude-standard"])
            .current_dir(root)
            .output();
        let listed = String::from_utf8(listed.context("git")?.stdout)?;
        let files: Vec<String> =
            listed.split('\0').filter(|file| root.join(file).is_file()).map(str::to_owned).collect();
        ensure!(!files.is_empty(), "{} is not a checkout", root.display());
        Ok(Copy { root: root.to_owned(), folder: folder.to_owned(), files })
    }

    pub fn files(&self) -> &[String] {
        &self.files
    }

    /// Compiles the mistakes, numbered by their indices. Returns the program, and the numbers of the mistakes that do
    /// not compile.
    pub fn build(&self, mistakes: &[Mistake]) -> anyhow::Result<(PathBuf, BTreeSet<usize>)> {
        let mut left_out = BTreeSet::new();
        loop {
            let placed = self.write(mistakes, &left_out)?;
            let mut cargo = Command::new("cargo");
            cargo.args([
                "build",
                "--release",
                "--package",
                "bellwether",
                "--message-format",
                "json",
                "--quiet",
                "--target-dir",
            ]);
            let built = cargo
                .arg(self.folder.join("target"))
                .current_dir(self.folder.join("tree"))
                .stderr(Stdio::inherit())
                .output()?;
            if built.status.success() {
                return Ok((self.folder.join("target/release/bellwether"), left_out));
            }
            let messages = String::from_utf8_lossy(&built.stdout)
                .lines()
                .filter_map(|line| serde_json::from_str(line).ok())
                .collect::<Vec<Value>>();
            let errors: Vec<&Value> =
                messages.iter().map(|line| &line["message"]).filter(|message| message["level"] == "error").collect();
            let before = left_out.len();
            left_out.extend(errors.iter().flat_map(|error| blamed(error, &placed)));
            let rendered: String = errors.iter().filter_map(|error| error["rendered"].as_str()).collect();
            ensure!(left_out.len() > before, "the copy does not compile:\n{rendered}");
        }
    }

    /// Brings the copy up to date. An unchanged file keeps its modification time, so that Cargo need not compile it
    /// again.
    fn write(&self, mistakes: &[Mistake], left_out: &BTreeSet<usize>) -> anyhow::Result<BTreeMap<&str, Vec<Placed>>> {
        let mut all = BTreeMap::new();
        for file in &self.files {
            let mut bytes = fs::read(self.root.join(file))?;
            let own: Vec<_> = mistakes
                .iter()
                .enumerate()
                .filter(|(number, mistake)| mistake.file == *file && !left_out.contains(number))
                .collect();
            if !own.is_empty() {
                let (text, placed) = insert(std::str::from_utf8(&bytes)?, &own);
                all.insert(file.as_str(), placed);
                bytes = text.into_bytes();
            }
            if CRATES.contains(&file.as_str()) {
                bytes.extend(switch().bytes());
            }
            let path = self.folder.join("tree").join(file);
            if fs::read(&path).ok().as_ref() != Some(&bytes) {
                fs::create_dir_all(path.parent().context("a folder")?)?;
                fs::write(&path, bytes)?;
            }
        }
        Ok(all)
    }
}

/// The mistakes that may have caused a compiler error: the innermost mistake at the error's position, or else all
/// mistakes in the function.
fn blamed(error: &Value, placed: &BTreeMap<&str, Vec<Placed>>) -> Vec<usize> {
    let Some(span) = error["spans"].as_array().and_then(|spans| spans.iter().find(|span| span["is_primary"] == true))
    else {
        return Vec::new();
    };
    let at = span["byte_start"].as_u64().unwrap_or(0) as usize;
    let own = span["file_name"].as_str().and_then(|file| placed.get(file)).map_or(&[][..], Vec::as_slice);
    match own.iter().filter(|placed| placed.code.contains(&at)).min_by_key(|placed| placed.code.len()) {
        Some(innermost) => vec![innermost.number],
        None => own.iter().filter(|placed| placed.function.contains(&at)).map(|placed| placed.number).collect(),
    }
}

/// Wraps the code of each mistake in its switch. Mistakes may be nested.
fn insert(source: &str, mistakes: &[(usize, &Mistake)]) -> (String, Vec<Placed>) {
    // At the same position, inner wrappings close first and open last. A function's early return comes before all
    // wrappings.
    let mut insertions = Vec::new();
    for (number, mistake) in mistakes {
        let ((before, after), Range { start, end }) =
            (mistake.wrapping(&format!("crate::mistake({number})")), mistake.code.clone());
        let (length, order) = (if start == end { i64::MAX } else { (end - start) as i64 }, *number as i64);
        insertions.push(((start, 1, -length, order), *number, before));
        if start < end {
            insertions.push(((end, 0, length, -order), *number, after.to_owned()));
        }
    }
    insertions.sort();
    let (mut text, mut copied, mut code) = (String::new(), 0, BTreeMap::<usize, Range<usize>>::new());
    for ((at, ..), number, inserted) in &insertions {
        text += &source[copied..*at];
        code.entry(*number).or_insert(text.len()..0).end = text.len() + inserted.len();
        text += inserted;
        copied = *at;
    }
    let moved = |place: usize| {
        place + insertions.iter().filter(|((at, ..), ..)| *at < place).map(|(.., text)| text.len()).sum::<usize>()
    };
    let place = |(number, mistake): &(usize, &Mistake)| Placed {
        number: *number,
        code: code[number].clone(),
        function: moved(mistake.function.start)..moved(mistake.function.end),
    };
    (text + &source[copied..], mistakes.iter().map(place).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mistakes::propose;

    #[test]
    fn mistakes_within_each_other_make_a_program_in_which_each_has_its_effect() {
        let source = "fn f(a: u8) -> bool {a + 1 == 2 && a < 3}\nfn main() { print!(\"{}\", f(1)); }\n";
        let mistakes: Vec<Mistake> =
            propose("x", source).unwrap().into_iter().filter(|m| m.name.starts_with("x, f")).collect();
        let (text, _) = insert(source, &mistakes.iter().enumerate().collect::<Vec<_>>());
        let folder = std::env::temp_dir().join(format!("bellwether-power-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("x.rs"), text + &switch()).unwrap();
        assert!(
            Command::new("rustc")
                .args(["--edition", "2024", "-Awarnings", "x.rs"])
                .current_dir(&folder)
                .status()
                .unwrap()
                .success()
        );
        let run =
            |number: usize| Command::new(folder.join("x")).env(SWITCH, number.to_string()).output().unwrap().stdout;
        let noticed: Vec<&str> = mistakes
            .iter()
            .enumerate()
            .filter(|(number, _)| run(*number) != b"true")
            .map(|(_, m)| &m.name[6..])
            .collect();
        assert_eq!(run(mistakes.len()), b"true");
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(
            noticed,
            ["return false at once", "!= for == in `a + 1 == 2`", "- for + in `a + 1`", "> for < in `a < 3`"]
        );
    }
}
