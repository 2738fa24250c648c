//! Writes zip, gzip and tar.gz files from content that is already compressed.
//!
//! All three hold deflate streams, and a stream is a row of blocks. So a binary is compressed once, and its blocks are
//! copied into each package. The files have no times or owners of this machine.

use std::fs;
use std::path::Path;
use std::sync::Arc;

use crc32fast::Hasher;
use miniz_oxide::deflate::core::{CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params};

use crate::dist::at;

/// An empty block that ends a stream.
const LAST_BLOCK: [u8; 2] = [3, 0];
/// 1 February 1980, as zip and as tar write it. Some tools refuse anything before 1980.
const ZIP_DATE: u16 = 2 << 5 | 1;
const TAR_TIME: u64 = 318_211_200;

/// Deflate blocks that end on a whole byte, and refer to nothing before them. None is marked as the last.
pub(crate) struct Deflated {
    blocks: Vec<u8>,
    crc: u32,
    size: u64,
}

/// A file in an archive.
pub(crate) struct Entry {
    pub(crate) name: String,
    pub(crate) mode: u32,
    pub(crate) content: Arc<Deflated>,
}

impl Deflated {
    pub(crate) fn compressed(bytes: &[u8]) -> Deflated {
        // gzip's default level. The negative size of the window means no header.
        let mut compressor = CompressorOxide::new(create_comp_flags_from_zip_params(6, -15, 0));
        let mut blocks = Vec::new();
        let (_, read) = compress_to_output(&mut compressor, bytes, TDEFLFlush::Sync, |more| {
            blocks.extend_from_slice(more);
            true
        });
        assert_eq!(read, bytes.len(), "the compressor stops only if its output is refused");
        Deflated { blocks, crc: crc32fast::hash(bytes), size: bytes.len() as u64 }
    }

    /// For content that is small, or compressed already.
    pub(crate) fn stored(bytes: &[u8]) -> Deflated {
        let mut blocks = Vec::new();
        for chunk in bytes.chunks(u16::MAX.into()) {
            let length = chunk.len() as u16;
            for part in [&[0][..], &length.to_le_bytes(), &(!length).to_le_bytes(), chunk] {
                blocks.extend_from_slice(part);
            }
        }
        Deflated { blocks, crc: crc32fast::hash(bytes), size: bytes.len() as u64 }
    }
}

impl Entry {
    pub(crate) fn new(name: impl Into<String>, content: impl AsRef<[u8]>) -> Entry {
        Entry { name: name.into(), mode: 0o644, content: Arc::new(Deflated::compressed(content.as_ref())) }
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

/// A gzip file with these parts in a row. It has one member, because some readers stop after the first.
pub(crate) fn gzip(parts: &[impl AsRef<Deflated>]) -> Vec<u8> {
    let mut file = vec![0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255];
    let (mut crc, mut size) = (Hasher::new(), 0);
    for part in parts.iter().map(AsRef::as_ref) {
        file.extend_from_slice(&part.blocks);
        crc.combine(&Hasher::new_with_initial_len(part.crc, part.size));
        size += part.size;
    }
    file.extend([&LAST_BLOCK[..], &crc.finalize().to_le_bytes(), &(size as u32).to_le_bytes()].concat());
    file
}

pub(crate) fn tar_gz(path: &Path, entries: &[Entry]) -> Result<(), String> {
    let zeros = |count: u64| Arc::new(Deflated::compressed(&vec![0; count as usize]));
    let mut parts = Vec::new();
    for Entry { name, mode, content } in entries {
        if name.len() > 100 {
            return Err(format!("{name}: this name is too long for a tar file"));
        }
        let (size, owner) = (content.size, "0000000\0");
        let fields = format!("{name:\0<100}{mode:07o}\0{owner}{owner}{size:011o}\0{TAR_TIME:011o}\0{:8}0", "");
        let mut header = format!("{fields:\0<257}{:\0<255}", "ustar\x0000").into_bytes();
        if header.len() != 512 {
            return Err(format!("{name}: this name is not ASCII"));
        }
        let sum: u32 = header.iter().copied().map(u32::from).sum();
        header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
        parts.extend([Arc::new(Deflated::compressed(&header)), Arc::clone(content), zeros(size.wrapping_neg() % 512)]);
    }
    parts.push(zeros(1024));
    put(path, gzip(&parts))
}

pub(crate) fn zip(path: &Path, entries: &[Entry]) -> Result<(), String> {
    let short = |number: u16| number.to_le_bytes().to_vec();
    let long = |number: u64| u32::try_from(number).map(|number| number.to_le_bytes().to_vec());
    let long = |number| long(number).map_err(|_| format!("{}: too large for a zip file", path.display()));
    let (mut file, mut index) = (Vec::new(), Vec::new());
    for Entry { name, mode, content } in entries {
        let (start, packed) = (long(file.len() as u64)?, (content.blocks.len() + LAST_BLOCK.len()) as u64);
        // The version that can read it, no flags, deflate, and midnight.
        let method = [20, 0, 8, 0, ZIP_DATE].map(short).concat();
        let sizes = [long(content.crc.into())?, long(packed)?, long(content.size)?].concat();
        let common = [method, sizes, short(name.len() as u16), short(0)].concat();
        for part in [&b"PK\x03\x04"[..], &common, name.as_bytes(), &content.blocks, &LAST_BLOCK] {
            file.extend_from_slice(part);
        }
        // The index says that Unix made the entry, so that its mode counts.
        let attributes = long(u64::from(0o100_000 | mode) << 16)?;
        index.extend([&b"PK\x01\x02\x14\x03"[..], &common, &[0; 6], &attributes, &start, name.as_bytes()].concat());
    }
    let (count, size, start) = (short(entries.len() as u16), long(index.len() as u64)?, long(file.len() as u64)?);
    file.extend([&index[..], b"PK\x05\x06\0\0\0\0", &count, &count, &size, &start, &[0; 2]].concat());
    put(path, file)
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
        // Longer than a stored block, and than the compressor's window.
        let long: Vec<u8> = (0..200_000_u64).map(|i| ((i * i) >> 9) as u8).collect();
        let files = [("a/empty", &[][..]), ("a/block", &[7; 512]), ("long", &long), ("stored", &long)];
        let mut entries = files.map(|(name, content)| Entry::new(name, content));
        entries[2].mode = 0o755;
        entries[3].content = Arc::new(Deflated::stored(&long));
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
        let mode = "import zipfile; print(oct(zipfile.ZipFile('all.zip').getinfo('long').external_attr >> 16))";
        assert_eq!(run("python3", &["-c", mode]).unwrap().trim(), "0o100755");
    }

    #[test]
    fn a_name_that_tar_cannot_hold_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["a".repeat(101), "é".into()] {
            assert!(tar_gz(&folder.path().join("a.tgz"), &[Entry::new(name, "")]).is_err());
        }
    }
}
