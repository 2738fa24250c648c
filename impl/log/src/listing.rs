//! The names of the files in a log's directory, read once for several questions.

use std::io;
use std::path::Path;

use bellwether_env::fs;
use bellwether_env::spare::with_spare_fd;

/// A directory as it was at one moment. Names that are not UTF-8 are not ours, and are left out.
pub(crate) struct Listing(Vec<String>);

impl Listing {
    pub fn of(dir: &Path) -> io::Result<Listing> {
        let names =
            with_spare_fd(|| fs::read_dir(dir)?.map(|item| Ok(item?.file_name())).collect::<io::Result<Vec<_>>>())?;
        Ok(Listing(names.into_iter().filter_map(|name| name.into_string().ok()).collect()))
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }

    /// The offsets in the names of the files with this extension, ascending.
    pub fn offsets(&self, suffix: &str) -> Vec<i64> {
        let offset = |name: &str| {
            let (digits, _) =
                name.split_once('.').filter(|(digits, ending)| digits.len() == 20 && *ending == suffix)?;
            digits.parse::<i64>().ok().filter(|offset| *offset >= 0)
        };
        let mut offsets = Vec::from_iter(self.names().filter_map(offset));
        offsets.sort_unstable();
        offsets
    }
}
