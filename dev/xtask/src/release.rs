//! `cargo xtask release`: writes everything that a release consists of into one folder, and publishes nothing.
//!
//! Each module below writes one part, in the layout of its registry, and rehearses it: it serves the part on this
//! machine, installs it as a user would, and runs the manual's example. What the parts share with
//! `cargo xtask packages` is in [`crate::packages`].

mod address;
mod archives;
mod go;
mod java;
#[cfg(test)]
mod manual;
mod node;
mod python;
mod rust;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::dist::{self, at};
use crate::lint::Tools;
use crate::packages::job::Job;
use crate::packages::platform::{Binary, PLATFORMS, Platform};
use crate::packages::{Run as _, VERSION, each, in_scratch, refusing_proxy};
use address::Address;

const USAGE: &str = "\
usage: cargo xtask release --repository ADDRESS [--binary FILE]… [--quick] [--complete | --stand-ins] [--rehearse] [PART…]

Writes a release to target/dist/release/, and publishes nothing. PART is archives, python, node, java, go, rust or
image; the default is all.
  --repository ADDRESS  such as example.com/owner/bellwether; the names of the packages and the image follow from it
  --binary FILE         pack this binary, instead of the one from `cargo xtask dist`; give one for each platform
  --quick               also pack the one from `cargo xtask dist --quick`, and write below target/dist/quick/
  --complete            fail unless there is a binary for each of the five platforms
  --stand-ins           pack a tiny program for each missing platform, and write to stand-ins/ instead of release/
  --rehearse            install each part from a registry on this machine, and run the manual's example";

const DESCRIPTION: &str = "A Kafka broker for your tests, which fails when you tell it to";

const PARTS: [Part; 7] = [archives::PART, python::PART, node::PART, java::PART, go::PART, rust::PART, IMAGE];

/// `cargo xtask image --test` tests what this part writes, so it has no rehearsal.
const IMAGE: Part = Part { name: "image", needs: &["apt-get --version"], pack: image, rehearsal: None };

struct Part {
    /// Its folder in the release.
    name: &'static str,
    /// Commands that work if the part's tools are installed.
    needs: &'static [&'static str],
    /// Fills the given folder.
    pack: fn(&Job, &Release, &Path) -> Result<(), String>,
    rehearsal: Option<Rehearsal>,
}

struct Rehearsal {
    /// Installs the program that only the rehearsal needs, and returns its path.
    tool: fn(&Tools) -> Result<PathBuf, String>,
    /// Gets the part's folder, and that program.
    run: fn(&Job, &Release, &Path, &Path) -> Result<(), String>,
}

struct Release {
    address: Address,
    /// In the order of [`PLATFORMS`].
    binaries: Vec<Binary>,
}

#[derive(Default)]
struct Options<'a> {
    repository: Option<&'a str>,
    binaries: Vec<&'a str>,
    quick: bool,
    complete: bool,
    stand_ins: bool,
    rehearse: bool,
    names: Vec<&'a str>,
}

pub(crate) fn release(root: &Path, arguments: &[&str]) -> Result<bool, String> {
    if arguments.contains(&"--help") {
        println!("{USAGE}");
        return Ok(true);
    }
    let options = Options::parse(arguments)?;
    let address = Address::parse(options.repository.ok_or(format!("--repository is required\n{USAGE}"))?)?;
    in_scratch(|scratch| run(root, scratch, &options, address))
}

fn run(root: &Path, scratch: &Path, options: &Options, address: Address) -> Result<bool, String> {
    let proxy = refusing_proxy()?;
    let job = |name, step| Job::new(root, name, scratch.join(step).join(name), &proxy);
    let chosen = PARTS.iter().filter(|part| options.names.is_empty() || options.names.contains(&part.name));
    let mut parts: Vec<_> = chosen.map(|part| (part.name, part)).collect();
    let mut release = Release { address, binaries: Vec::new() };
    options.binaries.iter().try_for_each(|path| release.add(Binary::read(Path::new(path))?))?;
    // A build takes minutes, so a missing tool is reported first.
    for (name, part) in &parts {
        let job = job(name, "tools")?;
        for (program, arguments) in part.needs.iter().filter_map(|line| line.split_once(' ')) {
            job.command(program, arguments).run().map_err(|why| format!("the part {name} needs {program}: {why}"))?;
        }
    }
    if options.quick {
        release.add(Binary::read(&dist::quick(root)?)?)?;
    } else if release.binaries.is_empty() {
        release.add(Binary::read(&dist::binary(root)?)?)?;
    }

    let missing: Vec<_> = PLATFORMS.into_iter().filter(|platform| release.binary(*platform).is_none()).collect();
    let lacks = missing.iter().map(|platform| platform.name).collect::<Vec<_>>().join(", ");
    if options.complete && !missing.is_empty() {
        return Err(format!("the release has no binary for {lacks}"));
    }
    if options.rehearse {
        release.own()?;
    }
    let real = release.binaries.len();
    for platform in missing.iter().filter(|_| options.stand_ins) {
        release.add(go::stand_in(&job("go", platform.name)?, *platform)?)?;
    }
    if options.names.is_empty() && release.linux().is_empty() {
        parts.retain(|(name, _)| *name != IMAGE.name);
        println!("There is no image, because there is no binary for Linux.");
    }

    let folder = root.join(if options.quick { "target/dist/quick" } else { "target/dist" });
    let folder = folder.join(if options.stand_ins { "stand-ins" } else { "release" });
    if folder.exists() {
        fs::remove_dir_all(&folder).map_err(at(&folder))?;
    }
    let pack = |part: &Part| (part.pack)(&job(part.name, "pack")?, &release, &folder.join(part.name));
    if let Some(failed) = failed(&parts, each("pack", &parts, pack)) {
        println!("Release {VERSION} is incomplete: packing failed for {failed}.");
        return Ok(false);
    }
    list(&folder, &folder)?;

    let mut summary =
        format!("Release {VERSION} for {real} of {} platforms is in {}", PLATFORMS.len(), folder.display());
    if !missing.is_empty() {
        summary += &format!("; it {} {lacks}", if options.stand_ins { "has only stand-ins for" } else { "lacks" });
    }
    if !options.rehearse {
        println!("{summary}. It was not rehearsed, and nothing was published.");
        return Ok(true);
    }

    let (tools, mut rehearsals) = (Tools::new(root)?, Vec::new());
    for (name, rehearsal) in parts.iter().filter_map(|(name, part)| Some((*name, part.rehearsal.as_ref()?))) {
        rehearsals.push((name, rehearsal.run, (rehearsal.tool)(&tools)?));
    }
    drop(tools);
    if rehearsals.is_empty() {
        return Err(format!("{summary}. The image has no rehearsal: use `cargo xtask image --test`."));
    }
    let rehearsals: Vec<_> = rehearsals.iter().map(|rehearsal| (rehearsal.0, rehearsal)).collect();
    let outcomes = each("rehearse", &rehearsals, |(name, run, tool)| {
        run(&job(name, "rehearse")?, &release, &folder.join(name), tool)
    });
    let failed = failed(&rehearsals, outcomes);
    let all = rehearsals.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ");
    let (word, names) = failed.as_ref().map_or(("passed", &all), |failed| ("FAILED", failed));
    println!("{summary}. The rehearsal on {} {word} for {names}. Nothing was published.", release.own()?.platform.name);
    Ok(failed.is_none())
}

/// The names of the items whose step failed, or None if there are none.
fn failed<I>(items: &[(&str, I)], outcomes: Vec<Option<()>>) -> Option<String> {
    let names: Vec<_> = items.iter().zip(outcomes).filter(|(_, ok)| ok.is_none()).map(|((name, _), _)| *name).collect();
    (!names.is_empty()).then(|| names.join(", "))
}

/// Prints the files below a folder with their sizes, except those that only accompany a Maven artifact.
fn list(release: &Path, path: &Path) -> Result<(), String> {
    if path.is_dir() {
        return crate::packages::archive::names_in(path)?.iter().try_for_each(|name| list(release, &path.join(name)));
    }
    let name = path.strip_prefix(release).unwrap_or(path).display().to_string();
    if ![".md5", ".sha1", ".pom", "-sources.jar", "-javadoc.jar"].iter().any(|end| name.ends_with(end)) {
        println!("{:>7.2} MB {name}", fs::metadata(path).map_err(at(path))?.len() as f64 / 1e6);
    }
    Ok(())
}

fn image(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let archive = folder.join(format!("bellwether-{VERSION}-image.tar"));
    crate::image::write(job.root, &release.linux(), Some(&release.address.image()), &archive)
}

impl Release {
    fn add(&mut self, binary: Binary) -> Result<(), String> {
        let (path, platform) = (binary.path.display(), binary.platform);
        if self.binary(platform).is_some() {
            return Err(format!("{path}: there is already a binary for {}", platform.name));
        }
        if platform.os() == "linux" {
            crate::image::elf::architecture(&binary.bytes).map_err(|why| format!("{path}: {why}"))?;
        }
        self.binaries.push(binary);
        self.binaries.sort_by_key(|binary| PLATFORMS.iter().position(|platform| *platform == binary.platform));
        Ok(())
    }

    fn binary(&self, platform: Platform) -> Option<&Binary> {
        self.binaries.iter().find(|binary| binary.platform == platform)
    }

    fn linux(&self) -> Vec<PathBuf> {
        self.binaries.iter().filter(|binary| binary.platform.os() == "linux").map(|b| b.path.clone()).collect()
    }

    /// The binary that runs on this machine.
    fn own(&self) -> Result<&Binary, String> {
        let own = self.binaries.iter().find(|binary| binary.platform.is_this_machine());
        own.ok_or("a rehearsal needs a binary for this machine".into())
    }

    /// For the page of a package in its registry.
    fn readme(&self, contents: &str) -> String {
        let url = self.address.url();
        format!("# Bellwether\n\n{DESCRIPTION}.\n\n{contents} The source and the manual are at <{url}>.\n")
    }
}

/// The hexadecimal digest of each file, by one of the algorithms of Python's `hashlib`.
fn digests(job: &Job, algorithm: &str, files: &[PathBuf]) -> Result<Vec<String>, String> {
    let script = "import hashlib, sys
for file in sys.argv[2:]: print(hashlib.new(sys.argv[1], open(file, 'rb').read()).hexdigest())";
    Ok(job.command("python3", "-c").args([script, algorithm]).args(files).printed()?.lines().map(Into::into).collect())
}

fn file_url(folder: &Path) -> String {
    let path = folder.display().to_string().replace('\\', "/").replace('%', "%25").replace(' ', "%20");
    format!("file:///{}", path.trim_start_matches('/'))
}

/// Fails unless the command fails, and prints this text.
fn refuses(command: &mut Command, text: &str) -> Result<(), String> {
    match command.printed() {
        // The first line repeats the command.
        Err(why) if why.lines().skip(1).any(|line| line.contains(text)) => Ok(()),
        Err(why) => Err(format!("expected the error '{text}', but: {why}")),
        Ok(printed) => Err(format!("expected the error '{text}' from {command:?}, but it printed: {printed}")),
    }
}

impl<'a> Options<'a> {
    fn parse(arguments: &[&'a str]) -> Result<Self, String> {
        let mut options = Options::default();
        let mut arguments = arguments.iter().copied();
        while let Some(argument) = arguments.next() {
            let mut value = || arguments.next().ok_or(format!("{argument} needs a value"));
            match argument {
                "--repository" if options.repository.is_none() => options.repository = Some(value()?),
                "--binary" => options.binaries.push(value()?),
                "--quick" => options.quick = true,
                "--complete" if !options.stand_ins => options.complete = true,
                "--stand-ins" if !options.complete => options.stand_ins = true,
                "--rehearse" => options.rehearse = true,
                name if PARTS.iter().any(|part| part.name == name) => options.names.push(name),
                _ => return Err(format!("unexpected '{argument}'\n{USAGE}")),
            }
        }
        Ok(options)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_that_cannot_be_right_is_refused_before_anything_is_written() {
        let root = tempfile::tempdir().unwrap();
        let windows = [&b"MZ"[..], &[0; 58], &[64, 0, 0, 0], b"PE\0\0\x64\x86"].concat();
        let mut dynamic = b"\x7fELF\x02\x01".to_vec();
        dynamic.resize(120, 0);
        (dynamic[18], dynamic[32], dynamic[54], dynamic[56], dynamic[64]) = (62, 64, 56, 1, 3);
        for (name, content) in [("windows", &windows[..]), ("dynamic", &dynamic), ("script", b"#!/bin/sh")] {
            fs::write(root.path().join(name), content).unwrap();
        }
        let address = "archives --repository example.com/owner/name";
        for (line, why) in [
            ("--binary @windows".into(), "--repository is required"),
            (format!("{address} --binary"), "--binary needs a value"),
            (format!("{address} --complete --stand-ins"), "unexpected '--stand-ins'"),
            (format!("{address} --binary @script"), "is not a program"),
            (format!("{address} --binary @dynamic"), "not static"),
            (format!("{address} --binary @windows --binary @windows"), "already a binary for windows-x86_64"),
            (
                format!("{address} --binary @windows --complete"),
                "for linux-x86_64, linux-aarch64, darwin-x86_64, darwin",
            ),
            (format!("{address} --binary @windows --rehearse"), "needs a binary for this machine"),
        ] {
            let words = line.split(' ').map(|word| word.replace('@', &format!("{}/", root.path().display())));
            let words: Vec<_> = words.collect();
            let error = release(root.path(), &words.iter().map(String::as_str).collect::<Vec<_>>()).unwrap_err();
            assert!(error.contains(why), "{line}: {error}");
        }
        assert!(!root.path().join("target").exists());
    }
}
