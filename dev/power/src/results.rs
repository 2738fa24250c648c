//! Whether each mistake was caught. The results for one program are cached, so that a measurement can be continued, or
//! repeated with other exclusions, without running `conform` again.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

#[derive(PartialEq, Debug)]
pub enum Detection {
    /// The run failed. The text describes its first failure.
    Caught(String),
    /// The run passed, although the code with the mistake ran.
    Survived,
    Unreached,
}

pub struct Results {
    path: PathBuf,
    /// For each mistake, by its number: the first failure, or null if the mistake survived.
    known: Map<String, Value>,
}

impl Results {
    pub fn of(program: &Path, folder: &Path) -> anyhow::Result<Results> {
        let path = folder.join(format!("results-{:08x}.json", twox_hash::XxHash32::oneshot(0, &fs::read(program)?)));
        let known = fs::read(&path).ok().and_then(|text| serde_json::from_slice(&text).ok()).unwrap_or_default();
        Ok(Results { path, known })
    }

    /// The result for a mistake. Calls `run` unless the result is cached.
    pub fn find(
        &mut self,
        number: usize,
        run: impl FnOnce() -> anyhow::Result<Detection>,
    ) -> anyhow::Result<Detection> {
        if let Some(known) = self.known.get(&number.to_string()) {
            return Ok(known.as_str().map_or(Detection::Survived, |how| Detection::Caught(how.to_owned())));
        }
        let result = run()?;
        self.known.insert(
            number.to_string(),
            if let Detection::Caught(how) = &result { how.as_str().into() } else { Value::Null },
        );
        fs::write(&self.path, serde_json::to_vec(&self.known)?)?;
        Ok(result)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_kept_only_for_the_same_program() {
        let folder = std::env::temp_dir().join(format!("bellwether-results-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let find = |content: &str, result: Detection| {
            fs::write(folder.join("program"), content).unwrap();
            Results::of(&folder.join("program"), &folder).unwrap().find(7, || Ok(result)).unwrap()
        };
        let caught = || Detection::Caught("how".into());
        let found = [find("one", caught()), find("one", Detection::Survived), find("other", Detection::Survived)];
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(found, [caught(), caught(), Detection::Survived]);
    }
}
