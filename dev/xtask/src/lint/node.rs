//! ESLint and tsc. Both look for modules beside the sources, so they run in a copy of the tree's scripts.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::json;

use super::Findings;
use super::choice::{JAVASCRIPT, extension, is_test};
use super::tools::{Tools, judge};
use super::tree::{argument, folder_of, group};
use crate::dist::at;
use crate::packages::{Run as _, copy, symlink};

/// The Node.js package. Its lock file also pins the linters for the files that belong to no project.
const PACKAGE: &str = "packages/node";
const PAGE: &str = "tests/page";

/// ESLint's rules for the files that belong to no project. `TYPED` is replaced by the list of files whose globals tsc
/// checks.
const RULES: &str = r#"
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import ts from "typescript-eslint";

const names = [...Object.getOwnPropertyNames(globalThis), "require", "module", "exports", "__dirname", "__filename"];
export default defineConfig(
  js.configs.recommended,
  { languageOptions: { globals: Object.fromEntries(names.map((name) => [name, "readonly"])) } },
  { files: ["**/*.jsx"], languageOptions: { parserOptions: { ecmaFeatures: { jsx: true } } } },
  { files: ["**/*.{ts,mts,cts,tsx}"], extends: [ts.configs.recommended] },
  { files: [(path) => TYPED.includes(path)], rules: { "no-undef": "off" } },
);
"#;

/// The project whose own configurations of ESLint and tsc include this file.
pub(super) fn project_of(file: &str) -> Option<&'static str> {
    let below = |folder: &str, extensions: &[&str]| {
        Path::new(file).starts_with(folder) && extensions.iter().any(|last| file.ends_with(&format!(".{last}")))
    };
    if file.contains("/.") {
        // The file patterns of both tools skip hidden files.
        None
    } else if below("packages/node/src", &["ts"])
        || below("packages/node/tests", &["js", "mjs", "cjs"])
        || file == "packages/node/eslint.config.mjs"
    {
        Some(PACKAGE)
    } else if below("control/src/page", &["js"]) || (below(PAGE, &["js"]) && folder_of(file) == PAGE) {
        Some(PAGE)
    } else {
        None
    }
}

pub(super) fn eslint(tools: &Tools, files: &[&str]) -> Findings {
    let mut found = Vec::new();
    for (project, files) in group(files, project_of) {
        let copy = prepare(tools, project, &files)?;
        let (folder, rules) = match project {
            Some(PACKAGE) => (PACKAGE, "eslint.config.mjs"),
            Some(_) => ("", "tests/page/eslint.config.js"),
            None => {
                let typed = files.iter().filter(|file| !is_test(file)).map(|file| copy.join(staged(file)));
                write(
                    &copy.join("other.config.mjs"),
                    &RULES.replace("TYPED", &json!(typed.collect::<Vec<_>>()).to_string()),
                )?;
                ("", "other.config.mjs")
            }
        };
        // ESLint warns if its rules do not cover a file that is named explicitly, so no file is skipped silently.
        let mut eslint = tool(tools, project, folder, "eslint", &format!("--max-warnings 0 --config {rules}"));
        found.extend(judge(eslint.args(files.iter().map(|file| argument(&staged(file), folder))))?);
    }
    Ok(found)
}

pub(super) fn tsc(tools: &Tools, files: &[&str]) -> Findings {
    let mut found = Vec::new();
    for (project, files) in group(files, project_of) {
        let copy = prepare(tools, project, &files)?;
        let configurations: &[&str] = match project {
            // The first configuration writes the type declarations that the tests import.
            Some(PACKAGE) => &["packages/node", "packages/node/tests"],
            Some(_) => &["tests/page", "tests/page/tsconfig.page.json"],
            None => {
                for folder in files.iter().filter_map(|file| tools.tree.nearest(file, "package-lock.json")) {
                    modules(tools, folder)?;
                }
                let options = json!({ "module": "preserve", "moduleDetection": "force", "jsx": "preserve" });
                let files: Vec<_> = files.iter().map(|file| staged(file)).collect();
                let configuration = json!({ "extends": "./tests/page/tsconfig.json", "compilerOptions": options, "files": files, "include": [] });
                write(&copy.join("tsconfig.other.json"), &configuration.to_string())?;
                &["tsconfig.other.json"]
            }
        };
        for configuration in configurations {
            found.extend(judge(&mut tool(tools, project, "", "tsc", &format!("--project {configuration}")))?);
        }
    }
    Ok(found)
}

/// A program of a project's `node_modules`, which runs in a folder of the copy.
fn tool(tools: &Tools, project: Option<&str>, folder: &str, name: &str, arguments: &str) -> Command {
    let copy = tools.folder.join("scripts");
    let program = copy.join(project.unwrap_or(PACKAGE)).join("node_modules/.bin").join(name);
    tools.command(copy.join(folder), program, arguments)
}

/// Returns the copy of the tree, with these files and the project's modules in it.
fn prepare(tools: &Tools, project: Option<&str>, files: &[&str]) -> Result<PathBuf, String> {
    let scripts = tools.folder.join("scripts");
    tools.once("scripts", || {
        let chosen = |file: &str| JAVASCRIPT.contains(&extension(file).as_str()) || file.ends_with(".json");
        tools.tree.stage("", chosen, &scripts)
    })?;
    for file in files.iter().filter(|file| staged(file) != **file) {
        tools.once(&format!("copy {file}"), || copy(&tools.tree.root.join(file), &scripts.join(staged(file))))?;
    }
    modules(tools, project.unwrap_or(PACKAGE))?;
    if project.is_none() && !tools.tree.has("package-lock.json") {
        let link = scripts.join("node_modules");
        tools.once("link", || symlink(scripts.join(PACKAGE).join("node_modules"), &link).map_err(at(&link)))?;
    }
    Ok(scripts)
}

/// Installs the modules of a folder's lock file, and links them into the copy.
fn modules(tools: &Tools, folder: &str) -> Result<(), String> {
    let name = format!("npm-{}", folder.replace('/', "-"));
    let inputs = ["package.json", "package-lock.json"].map(|file| (file, Path::new(folder).join(file)));
    let pins: Result<String, _> = inputs.iter().map(|(_, path)| tools.tree.text(&path.to_string_lossy())).collect();
    let installed = tools.install(&name, &pins?, |to| {
        inputs.iter().try_for_each(|(file, path)| copy(&tools.tree.root.join(path), &to.join(file)))?;
        let arguments = "ci --include=dev --ignore-scripts --no-audit --no-fund --prefer-offline --loglevel=error";
        tools.command(to, "npm", arguments).run()
    })?;
    let link = tools.folder.join("scripts").join(folder).join("node_modules");
    tools.once(&format!("link {name}"), || symlink(installed.join("node_modules"), &link).map_err(at(&link)))
}

/// A file's path in the copy. The tools need its extension, in lower case.
fn staged(file: &str) -> String {
    match extension(file) {
        known if JAVASCRIPT.contains(&known.as_str()) && file.ends_with(&known) => file.to_owned(),
        known if JAVASCRIPT.contains(&known.as_str()) => format!("{file}.{known}"),
        _ => format!("{file}.js"),
    }
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    fs::write(path, text).map_err(at(path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_project_gets_only_the_files_that_its_configurations_include() {
        for (file, project) in [
            ("packages/node/src/deep/new.ts", Some(PACKAGE)),
            ("packages/node/tests/new.cjs", Some(PACKAGE)),
            ("control/src/page/assets/new.js", Some(PAGE)),
            ("tests/page/new.js", Some(PAGE)),
            ("packages/node/src/new.js", None),
            ("packages/node/src/.hidden.ts", None),
            ("packages/node/tests/new.ts", None),
            ("tests/page/deep/new.js", None),
            ("tests/page/new.mjs", None),
        ] {
            assert_eq!(project_of(file), project, "{file}");
        }
    }
}
