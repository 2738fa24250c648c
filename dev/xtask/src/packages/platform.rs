//! The platforms under the names that each kind of package uses, and a binary, whose header names its platform.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::archive::Entry;
use crate::dist::at;
use crate::image::elf;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Platform {
    /// In the names of files and of Maven's artifacts.
    pub(crate) name: &'static str,
    /// `process.platform` and `process.arch`.
    pub(crate) node: [&'static str; 2],
    /// `GOOS` and `GOARCH`.
    pub(crate) go: [&'static str; 2],
    /// Examples of `os.name` and `os.arch`.
    pub(crate) java: [&'static str; 2],
}

pub(crate) const PLATFORMS: [Platform; 5] = [
    Platform { name: "linux-x86_64", node: ["linux", "x64"], go: ["linux", "amd64"], java: ["Linux", "amd64"] },
    Platform { name: "linux-aarch64", node: ["linux", "arm64"], go: ["linux", "arm64"], java: ["Linux", "aarch64"] },
    Platform { name: "darwin-x86_64", node: ["darwin", "x64"], go: ["darwin", "amd64"], java: ["Mac OS X", "x86_64"] },
    Platform {
        name: "darwin-aarch64",
        node: ["darwin", "arm64"],
        go: ["darwin", "arm64"],
        java: ["Mac OS X", "aarch64"],
    },
    Platform {
        name: "windows-x86_64",
        node: ["win32", "x64"],
        go: ["windows", "amd64"],
        java: ["Windows 11", "amd64"],
    },
];

/// The program that the packages carry.
pub(crate) struct Binary {
    pub(crate) path: PathBuf,
    pub(crate) platform: Platform,
    pub(crate) wheel_tag: String,
    pub(crate) bytes: Arc<[u8]>,
}

impl Platform {
    /// linux, darwin or windows.
    pub(crate) fn os(self) -> &'static str {
        self.go[0]
    }

    /// The name of the binary's file.
    pub(crate) fn program(self) -> &'static str {
        if self.os() == "windows" { "bellwether.exe" } else { "bellwether" }
    }

    pub(crate) fn is_this_machine(self) -> bool {
        use std::env::consts::{ARCH, OS};
        self.name == format!("{}-{ARCH}", OS.replace("macos", "darwin"))
    }
}

impl Binary {
    pub(crate) fn read(path: &Path) -> Result<Binary, String> {
        let bytes = fs::read(path).map_err(at(path))?;
        let known = "Linux or macOS on x86-64 or AArch64, or for Windows on x86-64";
        let (platform, wheel_tag) =
            identify(&bytes).ok_or_else(|| format!("{} is not a program for {known}", path.display()))?;
        let path = std::path::absolute(path).map_err(at(path))?;
        Ok(Binary { path, platform, wheel_tag, bytes: bytes.into() })
    }

    /// The binary in a folder of an archive. It is executable even if the original, perhaps a download, is not.
    pub(crate) fn entry(&self, folder: &str) -> Entry {
        Entry { name: format!("{folder}/{}", self.platform.program()), mode: 0o755, content: self.bytes.clone() }
    }

    /// Fails unless the file is a copy of this binary.
    pub(crate) fn compare(&self, copy: &Path) -> Result<(), String> {
        match *fs::read(copy).map_err(at(copy))? == *self.bytes {
            true => Ok(()),
            false => Err(format!("{} is not the binary for {}", copy.display(), self.platform.name)),
        }
    }
}

/// A program's platform, and the tag of its wheel.
fn identify(file: &[u8]) -> Option<(Platform, String)> {
    // Only a static program runs with any C library.
    let linux = |arch| match elf::architecture(file) {
        Ok(_) => format!("manylinux_2_17_{arch}.musllinux_1_1_{arch}"),
        Err(_) => format!("linux_{arch}"),
    };
    let (name, tag) = match file.get(..20)? {
        [0x7f, b'E', b'L', b'F', 2, 1, .., 62, 0] => ("linux-x86_64", linux("x86_64")),
        [0x7f, b'E', b'L', b'F', 2, 1, .., 183, 0] => ("linux-aarch64", linux("aarch64")),
        [0xcf, 0xfa, 0xed, 0xfe, 7, 0, 0, 1, ..] => ("darwin-x86_64", format!("{}_x86_64", macos_tag(file)?)),
        [0xcf, 0xfa, 0xed, 0xfe, 12, 0, 0, 1, ..] => ("darwin-aarch64", format!("{}_arm64", macos_tag(file)?)),
        [b'M', b'Z', ..] if file.get(word(file, 60)?..)?.starts_with(b"PE\0\0\x64\x86") => {
            ("windows-x86_64", "win_amd64".into())
        }
        _ => return None,
    };
    Some((PLATFORMS.into_iter().find(|platform| platform.name == name)?, tag))
}

/// The oldest macOS that the program runs on, according to its load commands.
fn macos_tag(file: &[u8]) -> Option<String> {
    const LC_VERSION_MIN_MACOSX: usize = 0x24;
    const LC_BUILD_VERSION: usize = 0x32;
    const MACOS: usize = 1;
    let mut command = 32;
    let version = loop {
        match word(file, command)? {
            LC_VERSION_MIN_MACOSX => break word(file, command + 8)?,
            LC_BUILD_VERSION if word(file, command + 8)? == MACOS => break word(file, command + 12)?,
            _ => command += word(file, command + 4).filter(|size| *size > 0)?,
        }
        if command >= 32 + word(file, 20)? {
            return None;
        }
    };
    // From macOS 11 on, pip knows only major versions. Rounding down would install a program that cannot start.
    Some(match (version >> 16, (version >> 8) & 0xff) {
        (major @ 11.., 1..) => format!("macosx_{}_0", major + 1),
        (major, minor) => format!("macosx_{major}_{minor}"),
    })
}

fn word(file: &[u8], at: usize) -> Option<usize> {
    Some(u32::from_le_bytes(*file.get(at..)?.first_chunk()?) as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn elf(machine: u8, segment: u8) -> Vec<u8> {
        let mut file = b"\x7fELF\x02\x01".to_vec();
        file.resize(120, 0);
        (file[18], file[32], file[54], file[56], file[64]) = (machine, 64, 56, 1, segment);
        file
    }

    /// Another load command comes before the given one.
    fn mach_o(cpu: u32, command: [u32; 4]) -> Vec<u8> {
        let header = [0xfeed_facf, 0x0100_0000 | cpu, 0, 2, 2, 24, 0, 0, 0x19, 8];
        header.into_iter().chain(command).flat_map(u32::to_le_bytes).collect()
    }

    fn pe(machine: u16) -> Vec<u8> {
        [&b"MZ"[..], &[0; 58], &[64, 0, 0, 0], b"PE\0\0", &machine.to_le_bytes()].concat()
    }

    #[test]
    fn the_header_decides_the_platform_and_the_tag() {
        for (file, name, tag) in [
            (elf(183, 1), "linux-aarch64", "manylinux_2_17_aarch64.musllinux_1_1_aarch64"),
            (elf(62, 3), "linux-x86_64", "linux_x86_64"),
            (mach_o(12, [0x32, 16, 1, 0x0d_0000]), "darwin-aarch64", "macosx_13_0_arm64"),
            (mach_o(12, [0x32, 16, 1, 0x0d_0300]), "darwin-aarch64", "macosx_14_0_arm64"),
            (mach_o(7, [0x24, 16, 0x0a_0c00, 0]), "darwin-x86_64", "macosx_10_12_x86_64"),
            (pe(0x8664), "windows-x86_64", "win_amd64"),
        ] {
            assert_eq!(identify(&file).map(|(platform, tag)| (platform.name, tag)), Some((name, tag.into())));
        }
    }

    #[test]
    fn other_and_damaged_files_have_no_platform() {
        let (ios, endless) = (mach_o(12, [0x32, 16, 2, 0x0d_0000]), mach_o(12, [0x19, 0, 0, 0]));
        for file in [&elf(40, 1)[..], &pe(0xaa64), &pe(0x8664)[..62], &ios, &endless, &endless[..36], b"#!/bin/sh"] {
            assert_eq!(identify(file), None, "{file:?}");
        }
    }
}
