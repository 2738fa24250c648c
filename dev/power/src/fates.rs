//! What became of each mistake. The answers for one program are kept, so that a measurement can be continued, or repeated
//! with other exclusions, without running it again.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

#[derive(PartialEq, Debug)]
pub enum Fate {
    /// With the first failure.
    Caught(String),
    /// The run passed, although the code with the mistake ran.
    Survived,
    Unreached,
}

pub struct Fates {
    path: PathBuf,
    /// By number: the first failure, or null.
    known: Map<String, Value>,
}

impl Fates {
    pub fn of(program: &Path, folder: &Path) -> anyhow::Result<Fates> {
        let path = folder.join(format!("fates-{:08x}.json", twox_hash::XxHash32::oneshot(0, &fs::read(program)?)));
        let known = fs::read(&path).ok().and_then(|text| serde_json::from_slice(&text).ok()).unwrap_or_default();
        Ok(Fates { path, known })
    }

    /// The fate of a mistake. `run` finds it out, unless it is known.
    pub fn find(&mut self, number: usize, run: impl FnOnce() -> anyhow::Result<Fate>) -> anyhow::Result<Fate> {
        if let Some(known) = self.known.get(&number.to_string()) {
            return Ok(known.as_str().map_or(Fate::Survived, |how| Fate::Caught(how.to_owned())));
        }
        let fate = run()?;
        self.known
            .insert(number.to_string(), if let Fate::Caught(how) = &fate { how.as_str().into() } else { Value::Null });
        fs::write(&self.path, serde_json::to_vec(&self.known)?)?;
        Ok(fate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fate_is_kept_only_for_the_same_program() {
        let folder = std::env::temp_dir().join(format!("bellwether-fates-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let find = |content: &str, fate: Fate| {
            fs::write(folder.join("program"), content).unwrap();
            Fates::of(&folder.join("program"), &folder).unwrap().find(7, || Ok(fate)).unwrap()
        };
        let caught = || Fate::Caught("how".into());
        let found = [find("one", caught()), find("one", Fate::Survived), find("other", Fate::Survived)];
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(found, [caught(), caught(), Fate::Survived]);
    }
}
