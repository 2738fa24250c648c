//! Writes zip, gzip and tar.gz files. They have no times or owners of this machine.

use std::fs;
use std::io::{self, Cursor, Write as _};
use std::path::Path;
use std::sync::Arc;

use flate2::Compression;
use flate2::write::GzEncoder;
use zip::write::SimpleFileOptions;
use zip::{System, ZipWriter};

use crate::dist::at;

/// 1 February 1980. Some tools refuse anything before 1980, which is where the times of a zip file begin.
const TAR_TIME: u64 = 318_211_200;

/// A file in an archive.
pub(crate) struct Entry {
    pub(crate) name: String,
    pub(crate) mode: u32,
    pub(crate) content: Arc<[u8]>,
}

impl Entry {
    pub(crate) fn new(name: impl Into<String>, content: impl AsRef<[u8]>) -> Entry {
        Entry { name: name.into(), mode: 0o644, content: content.as_ref().into() }
    }

    /// A file, or all files below a folder in the order of their names. They get `name` in place of `path`.
    pub(crate) fn read(path: &Path, name: &str) -> Result<Vec<Entry>, String> {
        if !path.is_dir() {
            return Ok(vec![Entry::new(name, fs::read(path).map_err(at(path))?)]);
        }
        let mut entries = Vec::new();
        for inner in names_in(path)? {
            entries.extend(Entry::read(&path.join(&inner), format!("{name}/{inner}").trim_start_matches('/'))?);
        }
        Ok(entries)
    }
}

/// The names in a folder, sorted.
pub(crate) fn names_in(folder: &Path) -> Result<Vec<String>, String> {
    let names = fs::read_dir(folder).map_err(at(folder))?.map(|entry| Ok(entry?.file_name().display().to_string()));
    let mut names = names.collect::<Result<Vec<_>, _>>().map_err(at(folder))?;
    names.sort();
    Ok(names)
}

pub(crate) fn gzip(content: &[u8]) -> Result<Vec<u8>, String> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).and_then(|()| encoder.finish()).map_err(|error| format!("gzip: {error}"))
}

pub(crate) fn tar_gz(path: &Path, entries: &[Entry]) -> Result<(), String> {
    let mut archive = tar::Builder::new(Vec::new());
    for Entry { name, mode, content } in entries {
        let mut header = tar::Header::new_ustar();
        header.set_mode(*mode);
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(TAR_TIME);
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, name, &content[..]).map_err(at(path))?;
    }
    put(path, gzip(&archive.into_inner().map_err(at(path))?)?)
}

pub(crate) fn zip(path: &Path, entries: &[Entry]) -> Result<(), String> {
    let write = || -> io::Result<Vec<u8>> {
        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for Entry { name, mode, content } in entries {
            // The mode counts only if the entry says that Unix made it.
            archive.start_file(name, SimpleFileOptions::DEFAULT.system(System::Unix).unix_permissions(*mode))?;
            archive.write_all(content)?;
        }
        Ok(archive.finish()?.into_inner())
    };
    put(path, write().map_err(at(path))?)
}

/// Writes a file, and creates the folders above it.
pub(crate) fn put(path: &Path, content: impl AsRef<[u8]>) -> Result<(), String> {
    path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(path, content)).map_err(at(path))
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::packages::Run as _;

    #[test]
    fn other_programs_read_back_what_was_packed() {
        let folder = tempfile::tempdir().unwrap();
        let run = |program, arguments: &[&str]| Command::new(program).args(arguments).current_dir(&folder).printed();
        let deep = format!("{}é", "folder/".repeat(20));
        let long: Vec<u8> = (0..200_000_u64).map(|i| ((i * i) >> 9) as u8).collect();
        let files = [("a/empty", &[][..]), ("a/block", &[7; 512]), ("long", &long), (&deep, b"a long name")];
        let mut entries = files.map(|(name, content)| Entry::new(name, content));
        entries[2].mode = 0o755;
        tar_gz(&folder.path().join("all.tgz"), &entries).unwrap();
        zip(&folder.path().join("all.zip"), &entries).unwrap();

        fs::create_dir(folder.path().join("tar")).unwrap();
        run("tar", &["-xzf", "all.tgz", "-C", "tar"]).unwrap();
        run("python3", &["-m", "zipfile", "-e", "all.zip", "zip"]).unwrap();
        for (name, content) in files {
            for kind in ["tar", "zip"] {
                assert!(fs::read(folder.path().join(kind).join(name)).unwrap() == content, "{name} in the {kind}");
            }
        }
        assert!(run("tar", &["-tvzf", "all.tgz", "long"]).unwrap().starts_with("-rwxr-xr-x"));
        let is_packed =
            "import zipfile; info = zipfile.ZipFile('all.zip').getinfo('a/block'); print(info.compress_size < 99)";
        assert_eq!(run("python3", &["-c", is_packed]).unwrap().trim(), "True");
        let mode = "import zipfile; print(oct(zipfile.ZipFile('all.zip').getinfo('long').external_attr >> 16))";
        assert_eq!(run("python3", &["-c", mode]).unwrap().trim(), "0o100755");
    }
}
