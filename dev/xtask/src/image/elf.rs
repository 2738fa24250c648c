//! Decides from its ELF headers whether a program can run in the image, which has no shared libraries.

/// The type of the segment that names a dynamic linker.
const PT_INTERP: usize = 3;

/// The architecture of a static program. OCI and Debian use the same names for these.
pub(crate) fn architecture(file: &[u8]) -> Result<&'static str, &'static str> {
    const OTHER: &str = "this is not a Linux program for x86-64 or AArch64";
    let number = |at: usize, len: usize| {
        let bytes = file.get(at..at.saturating_add(len)).ok_or(OTHER);
        bytes.map(|bytes| bytes.iter().rev().fold(0, |number, byte| (number << 8) | usize::from(*byte)))
    };
    let architecture = match (file.starts_with(b"\x7fELF\x02\x01"), number(18, 2)?) {
        (true, 62) => "amd64",
        (true, 183) => "arm64",
        _ => return Err(OTHER),
    };
    let (table, entry_size, entries) = (number(32, 8)?, number(54, 2)?, number(56, 2)?);
    for entry in 0..entries {
        if number(table.saturating_add(entry * entry_size), 4)? == PT_INTERP {
            return Err("this program is not static: build it with `cargo xtask dist`");
        }
    }
    Ok(architecture)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn program(machine: u8, segment: u8) -> Vec<u8> {
        let mut file = b"\x7fELF\x02\x01".to_vec();
        file.resize(120, 0);
        (file[18], file[32], file[54], file[56], file[64]) = (machine, 64, 56, 1, segment);
        file
    }

    #[test]
    fn only_static_programs_of_known_architectures_pass() {
        assert_eq!(architecture(&program(62, 1)), Ok("amd64"));
        assert_eq!(architecture(&program(183, 1)), Ok("arm64"));
        assert!(architecture(&program(62, 3)).unwrap_err().contains("not static"));
        for bad in [&program(40, 1)[..], &program(62, 1)[..66], b"#!/bin/sh"] {
            assert!(architecture(bad).unwrap_err().contains("not a Linux program"));
        }
    }
}
