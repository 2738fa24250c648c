//! Which linters a file gets, decided by its path and its first bytes.

use std::path::Path;

/// The slowest come first, because they start in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Linter {
    Staticcheck,
    Tsc,
    Mypy,
    Clippy,
    Javac,
    Eslint,
    GoVet,
    Ruff,
    Shellcheck,
    Cc,
    CargoDeny,
    Actionlint,
    Mdbook,
}

impl Linter {
    pub(super) const ALL: [Linter; 13] = {
        use Linter::*;
        [Staticcheck, Tsc, Mypy, Clippy, Javac, Eslint, GoVet, Ruff, Shellcheck, Cc, CargoDeny, Actionlint, Mdbook]
    };

    pub(super) fn name(self) -> &'static str {
        match self {
            Linter::Staticcheck => "staticcheck",
            Linter::Tsc => "tsc",
            Linter::Mypy => "mypy",
            Linter::Clippy => "clippy",
            Linter::Javac => "javac",
            Linter::Eslint => "eslint",
            Linter::GoVet => "go-vet",
            Linter::Ruff => "ruff",
            Linter::Shellcheck => "shellcheck",
            Linter::Cc => "cc",
            Linter::CargoDeny => "cargo-deny",
            Linter::Actionlint => "actionlint",
            Linter::Mdbook => "mdbook",
        }
    }
}

#[derive(Debug, PartialEq)]
pub(super) enum Choice {
    Run(Vec<Linter>),
    /// The file is not source code, or another command lints it.
    Nothing,
    /// No linter would see the file. Says what to do.
    Refused(&'static str),
}

pub(super) const JAVASCRIPT: [&str; 8] = ["js", "mjs", "cjs", "jsx", "ts", "mts", "cts", "tsx"];
pub(super) const CPP: [&str; 6] = ["cc", "cpp", "cxx", "hh", "hpp", "hxx"];

/// Extensions of text files that are not source code. We list these rather than the languages, so that a file in an
/// unforeseen language fails the lint.
const DATA: &str = "avsc cfg conf csv dot factories golden ini json jsonl lock log md mmd mod ndjson pem properties \
    proptest-regressions proto steps sum svg toml tsv txt typed xml yaml yml";
/// Source files that have neither an extension nor a `#!` line.
const BUILD_SCRIPTS: [&str; 7] =
    ["makefile", "gnumakefile", "cmakelists.txt", "dockerfile", "containerfile", "justfile", "rakefile"];
/// Folders of arbitrary bytes.
const CORPUS: &str = "dev/fuzz/corpus";
/// `tests/recipes/install.py` compiles this file with all warnings as errors, against the libraries that the script
/// installs.
const LINTED_WHEN_BUILT: &str = "tests/recipes/clients/Application.java";
/// The specifications of the proofs are in a language of our own. The tests of that crate check their syntax, their
/// types and their comments.
const SPECIFICATIONS: &str = "model/proof/specs";

const NO_LINTER: &str = "no linter covers this kind of file. Use a language that has one, or add its usual linter to \
    dev/xtask/src/lint/. If the file is not source code, add its extension to DATA in dev/xtask/src/lint/choice.rs";
const NO_CLIPPY: &str = "clippy does not see this file. Make it a target or a module of a crate, and list that crate in \
    `members` of the root's Cargo.toml";

/// `head` is the start of the file. `in_workspace` tells whether the workspace's clippy sees it, if it is Rust.
pub(super) fn choose(path: &str, head: &[u8], in_workspace: impl FnOnce() -> bool) -> Choice {
    if Path::new(path).starts_with(CORPUS) || path == LINTED_WHEN_BUILT {
        return Choice::Nothing;
    }
    if path == ".cargo/deny.toml" {
        return Choice::Run(vec![Linter::CargoDeny]);
    } else if path == "book.toml" {
        return Choice::Run(vec![Linter::Mdbook]);
    } else if Path::new(path).starts_with(".github/workflows") {
        return Choice::Run(vec![Linter::Actionlint]);
    }
    let name = path.rsplit('/').next().unwrap_or(path).to_lowercase();
    let typed = |linter, checker, always| match always || !is_test(path) {
        true => Choice::Run(vec![linter, checker]),
        false => Choice::Run(vec![linter]),
    };
    let by_extension = |extension: &str| match extension {
        "py" | "pyi" => Some(typed(Linter::Ruff, Linter::Mypy, super::python::in_package(path))),
        "go" => Some(Choice::Run(vec![Linter::GoVet, Linter::Staticcheck])),
        "java" => Some(Choice::Run(vec![Linter::Javac])),
        "sh" | "bash" => Some(Choice::Run(vec![Linter::Shellcheck])),
        _ if JAVASCRIPT.contains(&extension) => {
            Some(typed(Linter::Eslint, Linter::Tsc, super::node::project_of(path).is_some()))
        }
        _ if ["c", "h"].contains(&extension) || CPP.contains(&extension) => Some(Choice::Run(vec![Linter::Cc])),
        _ => None,
    };
    // A template is linted as the kind of file that it generates.
    let extension = extension(name.strip_suffix(".in").unwrap_or(&name));
    match extension.as_str() {
        "rs" if Path::new(path).starts_with(super::rust::USER) => Choice::Run(vec![Linter::Clippy]),
        "rs" if in_workspace() => Choice::Nothing,
        "rs" => Choice::Refused(NO_CLIPPY),
        "spec" if Path::new(path).starts_with(SPECIFICATIONS) => Choice::Nothing,
        _ => by_extension(&extension).unwrap_or_else(|| match script_extension(head) {
            Some(extension) => by_extension(extension).unwrap_or(Choice::Refused(NO_LINTER)),
            None if BUILD_SCRIPTS.contains(&name.as_str()) => Choice::Refused(NO_LINTER),
            None if extension.is_empty() || DATA.split(' ').any(|data| data == extension) => Choice::Nothing,
            None if is_binary(head) => Choice::Nothing,
            None => Choice::Refused(NO_LINTER),
        }),
    }
}

/// In lower case. Empty if there is none.
pub(super) fn extension(path: &str) -> String {
    Path::new(path).extension().unwrap_or_default().to_string_lossy().to_lowercase()
}

/// The usual extension of a file with this `#!` line: empty for an interpreter that we do not know, None without the line.
fn script_extension(head: &[u8]) -> Option<&'static str> {
    let (text, ..) = encoding_rs::UTF_8.decode(head);
    let line = text.strip_prefix("#!")?.lines().next().unwrap_or("");
    let mut programs = line.split_whitespace().filter(|word| !word.starts_with('-') && !word.contains('='));
    let program = programs.find_map(|word| word.rsplit('/').next().filter(|name| *name != "env")).unwrap_or("");
    Some(match program.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.') {
        "sh" | "bash" | "dash" | "ksh" => "sh",
        "python" => "py",
        "node" => "js",
        _ => "",
    })
}

fn is_binary(head: &[u8]) -> bool {
    let (text, ..) = encoding_rs::UTF_8.decode(head);
    text.contains('\0')
}

/// Tests get the linter, but need no types.
pub(super) fn is_test(path: &str) -> bool {
    let mut parts = path.rsplit('/');
    let name = parts.next().unwrap_or(path);
    parts.any(|folder| ["tests", "test"].contains(&folder))
        || name.starts_with("test_")
        || name == "conftest.py"
        || ["_test.", ".test."].iter().any(|mark| name.contains(mark))
}

#[cfg(test)]
mod tests {
    use super::Linter::*;
    use super::*;

    fn of(path: &str, head: &str) -> Choice {
        choose(path, head.as_bytes(), || path.starts_with("model/src/"))
    }

    #[test]
    fn source_gets_the_linter_and_the_type_checker_anywhere() {
        for (path, linters) in [
            ("new/place/tool.py", &[Ruff, Mypy][..]),
            ("TOOL.PY", &[Ruff, Mypy]),
            ("latest/contest.py", &[Ruff, Mypy]),
            ("docs/chart.mjs", &[Eslint, Tsc]),
            ("web/app.tsx", &[Eslint, Tsc]),
            ("tools/main.go", &[GoVet, Staticcheck]),
            ("tools/Main.java", &[Javac]),
            (".ci/setup.sh", &[Shellcheck]),
            ("scripts/start.sh.in", &[Shellcheck]),
            ("shim.c", &[Cc]),
            (".cargo/deny.toml", &[CargoDeny]),
            ("book.toml", &[Mdbook]),
            (".github/workflows/release.yml", &[Actionlint]),
            ("include/shim.hpp", &[Cc]),
            ("packages/rust/tests/user/src/main.rs", &[Clippy]),
        ] {
            assert_eq!(of(path, ""), Choice::Run(linters.to_vec()), "{path}");
        }
    }

    #[test]
    fn tests_need_types_only_in_the_packages_and_for_the_page() {
        for (path, linters) in [
            ("tests/new/client.py", &[Ruff][..]),
            ("dev/bench/test_load.py", &[Ruff]),
            ("web/app.test.ts", &[Eslint]),
            ("tools/main_test.go", &[GoVet, Staticcheck]),
            ("packages/python/tests/test_new.py", &[Ruff, Mypy]),
            ("packages/node/tests/new.test.mjs", &[Eslint, Tsc]),
            ("tests/page/new.test.js", &[Eslint, Tsc]),
        ] {
            assert_eq!(of(path, ""), Choice::Run(linters.to_vec()), "{path}");
        }
    }

    #[test]
    fn a_script_without_a_known_extension_is_told_by_its_first_line() {
        for (head, linters) in [
            ("#!/bin/sh\n", &[Shellcheck][..]),
            ("\u{feff}#! /bin/bash -e\r\n", &[Shellcheck]),
            ("#!/usr/bin/env -S LC_ALL=C python3.11 -B\n", &[Ruff, Mypy]),
            ("#!/usr/bin/env node\n", &[Eslint, Tsc]),
        ] {
            for path in ["bin/run", "bin/run-1.2", "bin/run.txt"] {
                assert_eq!(of(path, head), Choice::Run(linters.to_vec()), "{path}: {head}");
            }
        }
    }

    #[test]
    fn source_that_no_linter_would_see_is_refused() {
        for (path, head) in
            [("a.rb", ""), ("a.unheard-of", "text"), ("a/Makefile", ""), ("CMakeLists.txt", ""), ("run", "#!/bin/perl")]
        {
            assert_eq!(of(path, head), Choice::Refused(NO_LINTER), "{path}");
        }
        assert_eq!(choose("a.ps1", b"\xff\xfel\0s\0", || false), Choice::Refused(NO_LINTER));
        assert_eq!(of("scripts/tool.rs", ""), Choice::Refused(NO_CLIPPY));
    }

    #[test]
    fn data_and_the_workspace_need_nothing() {
        for (path, head) in [
            ("README.md", "# Title"),
            ("specs/growth.md.in", ""),
            ("LICENSE", "Apache"),
            (".gitignore", "/target"),
            ("docs/page.png", "PNG\0"),
            ("dev/fuzz/corpus/config/a.py", "#!"),
            ("model/src/lib.rs", "#![no_std]"),
        ] {
            assert_eq!(of(path, head), Choice::Nothing, "{path}");
        }
    }
}
