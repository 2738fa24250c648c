//! The platform of a binary, from its header, under the names that each kind of package uses.

use crate::image::elf;

#[derive(Clone, Copy)]
pub(super) struct Platform {
    /// linux or darwin.
    pub(super) os: &'static str,
    /// x86_64 or aarch64.
    arch: &'static str,
    is_static: bool,
}

impl Platform {
    pub(super) fn of(file: &[u8]) -> Option<Platform> {
        let (os, arch) = match file.get(..20)? {
            [0x7f, b'E', b'L', b'F', 2, 1, .., 62, 0] => ("linux", "x86_64"),
            [0x7f, b'E', b'L', b'F', 2, 1, .., 183, 0] => ("linux", "aarch64"),
            [0xcf, 0xfa, 0xed, 0xfe, 7, 0, 0, 1, ..] => ("darwin", "x86_64"),
            [0xcf, 0xfa, 0xed, 0xfe, 12, 0, 0, 1, ..] => ("darwin", "aarch64"),
            _ => return None,
        };
        Some(Platform { os, arch, is_static: elf::architecture(file).is_ok() })
    }

    pub(super) fn name(self) -> String {
        format!("{}-{}", self.os, self.arch)
    }

    pub(super) fn npm_cpu(self) -> &'static str {
        if self.arch == "x86_64" { "x64" } else { "arm64" }
    }

    /// Only a static program runs with any C library.
    pub(super) fn wheel_tag(self) -> String {
        match (self.os, self.arch) {
            ("darwin", arch) => format!("macosx_11_0_{}", arch.replace("aarch64", "arm64")),
            (_, arch) if self.is_static => format!("manylinux_2_17_{arch}.musllinux_1_1_{arch}"),
            (_, arch) => format!("linux_{arch}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_header_decides_the_tag() {
        let tag = |start: &[u8], machine, segment| {
            let mut file = start.to_vec();
            file.resize(120, 0);
            (file[18], file[32], file[54], file[56], file[64]) = (machine, 64, 56, 1, segment);
            Platform::of(&file).map(Platform::wheel_tag)
        };
        assert_eq!(tag(b"\x7fELF\x02\x01", 183, 1).unwrap(), "manylinux_2_17_aarch64.musllinux_1_1_aarch64");
        assert_eq!(tag(b"\x7fELF\x02\x01", 62, 3).unwrap(), "linux_x86_64");
        assert_eq!(tag(b"\xcf\xfa\xed\xfe\x0c\0\0\x01", 0, 0).unwrap(), "macosx_11_0_arm64");
        assert_eq!(tag(b"#!/bin/sh", 62, 1), None);
    }
}
