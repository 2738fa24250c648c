//! Keeps the source tree tidy: no leftovers, no machine-specific paths, no overlong files, no broken links.
//!
//! Each check is a function from a file's text to a list of problems, and the last test runs each on a bad text.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use bellwether_trace::Rule;

/// Maximum number of lines in a Rust file, unless [`LONG`] gives a reason.
const MAX_LINES: usize = 700;
/// Longest line of prose.
const MAX_PROSE: usize = 200;

/// Files with more than [`MAX_LINES`] lines, and the reason why they are not split.
const LONG: &[(&str, &str)] =
    &[("impl/wire/src/metadata/records.rs", "`cargo xtask schemas` writes it from the definitions of Kafka")];

/// The folders of the crates that the binary links, from the ground up.
const FLOORS: [&[&str]; 4] = [&["trace"], &["impl", "model"], &["conformance", "tools"], &["control"]];

/// The crates that are stacks of layers, each with its modules from the ground up. A module imports only from those
/// before it.
const LAYERS: [(&str, &str); 3] = [
    (
        "impl/broker/src/",
        "config clock error warnings sink security access continuity runtime net replica quorum metadata replication host controller \
         api node cluster control launch testing",
    ),
    (
        "control/src/",
        "error clock spelling names target admin fields summary activity requests faults upstream local proxy \
         application verdict report seed service sweep runner metrics page http client",
    ),
    (
        "tools/lint/src/",
        "place allow version values settings source repository code lines charts server clients dependencies \
         found storage common readers claim \
         checks judge report command_config running question answers testing",
    ),
];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// All files with one of these extensions or names, as (path relative to the root, text). Build output is excluded.
fn files(endings: &[&str]) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut folders = vec![root().to_path_buf()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).unwrap().map(Result::unwrap) {
            let path = entry.path();
            let name = entry.file_name().to_string_lossy().into_owned();
            if entry.file_type().unwrap().is_dir() {
                if !["target", ".git", ".venv", "node_modules", "__pycache__"].contains(&name.as_str()) {
                    folders.push(path);
                }
            } else if endings.iter().any(|e| name == *e || name.ends_with(&format!(".{e}"))) {
                let from_root = path.strip_prefix(root()).unwrap().to_string_lossy().replace('\\', "/");
                found.push((from_root, fs::read_to_string(&path).unwrap()));
            }
        }
    }
    found.sort();
    assert!(found.len() > 5, "found only {} files {endings:?} under {}", found.len(), root().display());
    found
}

/// Runs a check on all files, and fails with everything that it finds.
fn check(endings: &[&str], wrong: impl Fn(&str, &str) -> Vec<String>) {
    let mut all = Vec::new();
    for (path, text) in files(endings) {
        all.extend(wrong(&path, &text).into_iter().map(|what| format!("{path}: {what}")));
    }
    assert!(all.is_empty(), "\n{}", all.join("\n"));
}

/// Applies `bad` to each line, and reports what it finds with line numbers.
fn lines_with(text: &str, bad: impl Fn(&str) -> Option<String>) -> Vec<String> {
    let found = text.lines().enumerate().filter_map(|(i, line)| Some((i + 1, bad(line)?)));
    found.map(|(number, what)| format!("line {number} has {what}")).collect()
}

/// Unfinished work, and tests that are ignored without a reason. The words are assembled, so that this file does not contain them.
fn leftovers(_path: &str, text: &str) -> Vec<String> {
    let words = [("TO", "DO"), ("FIX", "ME"), ("XX", "X")].map(|(a, b)| format!("{a}{b}"));
    let calls = ["todo", "unimplemented", "dbg"].map(|name| format!("{name}!("));
    let bad: Vec<String> = words.into_iter().chain(calls).chain([format!("#[{}]", "ignore")]).collect();
    lines_with(text, |line| bad.iter().find(|b| line.contains(b.as_str())).cloned())
}

/// Absolute paths of a particular machine. Code asks the system for its temporary directory instead of naming it.
fn machine_paths(_path: &str, text: &str) -> Vec<String> {
    let bad = ["work", "home", "root", "Users", "tmp"].map(|folder| format!("/{folder}/"));
    // Such a path starts a word, unlike in "a/home/y" or "https://host/home/y".
    let begins_a_word =
        |before: &str| before.chars().next_back().is_none_or(|c| !c.is_alphanumeric() && !"._-}$/~)".contains(c));
    lines_with(text, |line| {
        let has = |b: &&String| line.match_indices(b.as_str()).any(|(at, _)| begins_a_word(&line[..at]));
        bad.iter().find(has).cloned()
    })
}

fn first_line_is_a_doc(_path: &str, text: &str) -> Vec<String> {
    let first = text.lines().next().unwrap_or("");
    if first.starts_with("//! ") {
        vec![]
    } else {
        vec![format!("the first line must say what the file is for: {first}")]
    }
}

fn not_too_long(path: &str, text: &str) -> Vec<String> {
    let lines = text.lines().count();
    let allowed = LONG.iter().any(|(long, _)| *long == path);
    match (lines > MAX_LINES, allowed) {
        (true, false) => vec![format!("{lines} lines: split the file, or list it with a reason")],
        (false, true) => vec!["is listed as long, but is not".to_string()],
        _ => vec![],
    }
}

/// Lines outside code blocks, with their index.
fn prose(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut in_code = false;
    text.lines().enumerate().filter(move |(_, line)| {
        let fence = line.trim_start().starts_with("```");
        in_code ^= fence;
        !in_code && !fence
    })
}

fn prose_is_broken_into_lines(_path: &str, text: &str) -> Vec<String> {
    let long = prose(text).filter(|(_, line)| !line.starts_with('|') && line.chars().count() > MAX_PROSE);
    long.map(|(i, _)| format!("line {} has more than {MAX_PROSE} characters", i + 1)).collect()
}

/// The anchors of a page: its headings in lower case, without punctuation, with hyphens for spaces. mdBook and GitHub
/// use the same rules.
fn anchors(text: &str) -> BTreeSet<String> {
    let headings = prose(text).filter(|(_, line)| line.starts_with('#'));
    let anchor = |(_, line): (usize, &str)| {
        let heading = line.trim_start_matches('#').trim().to_lowercase();
        heading
            .chars()
            .filter(|c| c.is_alphanumeric() || " -_".contains(*c))
            .map(|c| if c == ' ' { '-' } else { c })
            .collect()
    };
    headings.map(anchor).collect()
}

/// Links to missing files of this repository, or to missing headings.
fn links_resolve(path: &str, text: &str) -> Vec<String> {
    // The text of a link may span lines, its target may not.
    let whole: String = prose(text).map(|(_, line)| format!("{line}\n")).collect();
    let mut wrong = Vec::new();
    for (at, _) in whole.match_indices("](") {
        let target = whole[at + 2..].split(')').next().unwrap_or("");
        if target.contains("://") {
            continue;
        }
        let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
        let page: PathBuf = match file {
            "" => root().join(path),
            _ => root().join(path).parent().unwrap().join(file),
        };
        if !page.exists() {
            wrong.push(format!("link to {target}: no such file"));
        } else if !anchor.is_empty() {
            let there = if file.is_empty() { text.to_string() } else { fs::read_to_string(&page).unwrap_or_default() };
            if !anchors(&there).contains(anchor) {
                wrong.push(format!("link to {target}: no such heading"));
            }
        }
    }
    wrong
}

/// Imports from a higher layer, or from a module that is not listed in [`LAYERS`].
fn imports_that_lead_up(path: &str, text: &str) -> Vec<String> {
    let within = LAYERS.iter().find_map(|(folder, layers)| Some((path.strip_prefix(folder)?, layers)));
    let Some((file, layers)) = within.filter(|(file, _)| *file != "lib.rs") else { return vec![] };
    let place = |module: &str| layers.split_whitespace().position(|layer| layer == module);
    let module = file.split(['/', '.']).next().unwrap_or("");
    let Some(own) = place(module) else { return vec![format!("{module} has no place among the layers")] };
    lines_with(text, |line| {
        let imported = line.split("crate::").skip(1).map(|rest| {
            let end = rest.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(rest.len());
            &rest[..end]
        });
        // `testing` is exempt, because unit tests put a whole broker together.
        let mut up = imported.filter(|name| *name != "testing" && place(name).is_none_or(|at| at > own));
        up.next().map(|name| format!("an import of '{name}', which is above {module}"))
    })
}

/// Imports of one of `lint`'s readers from another.
fn imports_between_readers(path: &str, text: &str) -> Vec<String> {
    let Some(file) = path.strip_prefix("tools/lint/src/readers/") else { return vec![] };
    let own = file.split(['/', '.']).next();
    let outside = "super::".repeat(file.split('/').count());
    lines_with(text, |line| {
        let by_name = line.split("crate::readers::").skip(1).any(|rest| rest.split([':', ')']).next() != own);
        (by_name || line.contains(&outside)).then(|| "an import of another reader".to_owned())
    })
}

/// Marks of templates and placeholders in the readers or the judge of `lint`, which must ask `values` instead.
fn marks_of_templates(path: &str, text: &str) -> Vec<String> {
    let is_in = |modules: &[&str]| modules.iter().any(|module| path.starts_with(&format!("tools/lint/src/{module}")));
    // These parse languages of which such marks are a part.
    if !is_in(&["common", "readers", "judge", "question"]) || is_in(&["readers/terraform/syntax", "readers/code"]) {
        return vec![];
    }
    let marks = ["'$'", "\"$\"", "\"$$", "${", "$(", "\\$", "{{\"", "{{-", "{%", "<%", "%>", "\"#{"];
    lines_with(text, |line| {
        let mark = marks.iter().find(|mark| !line.trim_start().starts_with("//") && line.contains(**mark))?;
        Some(format!("the mark {mark} of a template"))
    })
}

/// A file without its unit tests. Those of `lint` run all of its stages.
fn without_lints_tests<'a>(path: &str, text: &'a str) -> &'a str {
    match path.strip_prefix("tools/lint/src/") {
        Some(file) if file.split(['/', '.']).any(|module| module == "tests") => "",
        Some(_) => text.split("#[cfg(test)]\nmod tests {").next().unwrap_or(text),
        None => text,
    }
}

/// Splits Rust source into its code and the contents of its strings, without comments. Both keep the line breaks.
fn code_and_strings(text: &str) -> (String, String) {
    let (mut code, mut strings) = (String::new(), String::new());
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let length = if rest.starts_with("//") {
            rest.find('\n').unwrap_or(rest.len())
        } else if let Some(quote) = ["'\"'", "'\\\"'"].into_iter().find(|quote| rest.starts_with(quote)) {
            quote.len()
        } else if first == '"' {
            let mut escaped = false;
            let end = rest[1..].find(|c| {
                let ends = c == '"' && !escaped;
                escaped = c == '\\' && !escaped;
                ends
            });
            let string = &rest[..end.map_or(rest.len(), |end| end + 2)];
            strings.push_str(string);
            code.extend(string.matches('\n'));
            string.len()
        } else {
            code.push(first);
            strings.extend((first == '\n').then_some(first));
            first.len_utf8()
        };
        rest = &rest[length..];
    }
    (code, strings)
}

/// Places where the oracle decides a rule itself. It must learn a rule's name from a guard of the model.
fn rules_decided_in_the_oracle(path: &str, text: &str) -> Vec<String> {
    let file = path.strip_prefix("conformance/oracle/src/");
    if file.is_none_or(|file| file == "undetectable.rs" || file.ends_with("/tests.rs")) {
        return vec![];
    }
    let (code, strings) = code_and_strings(text.split("#[cfg(test)]\nmod tests {").next().unwrap_or(""));
    let in_code = lines_with(&code, |line| {
        // `Rule::ALL` and functions such as `Rule::id` name no rule.
        let names_one = |rest: &str| !rest.starts_with("ALL") && !rest.starts_with(char::is_lowercase);
        let named = line.split("Rule::").skip(1).any(names_one).then_some("Rule::");
        let found = named.or([".holds(", "require("].into_iter().find(|call| line.contains(call)))?;
        Some(format!("`{found}`: call a guard of the model"))
    });
    let in_strings = lines_with(&strings, |line| {
        let mut words = line.split(|c: char| !c.is_alphanumeric() && !".-".contains(c));
        let rule = words.find_map(|word| word.trim_end_matches('.').parse::<Rule>().ok())?;
        Some(format!("the id {rule}: take it from a guard of the model"))
    });
    [in_code, in_strings].concat()
}

/// The crates of this workspace, each with those that it needs to be built. The prefix `bellwether-` is left out.
type Crates = BTreeMap<String, BTreeSet<String>>;

/// The name of a manifest's crate, and its dependencies within this workspace, except those of its tests.
fn dependencies(manifest: &str) -> (String, BTreeSet<String>) {
    let short = |name: &str| name.strip_prefix("bellwether-").map(String::from);
    let (mut name, mut used, mut table) = (String::new(), BTreeSet::new(), Vec::new());
    for line in manifest.lines().map(str::trim) {
        if line.starts_with('[') {
            table = line.trim_matches(['[', ']']).split('.').collect();
        }
        let needs = table.iter().any(|part| ["dependencies", "build-dependencies"].contains(part));
        if needs && table.first() != Some(&"workspace") {
            // A dependency is a key, the name of a table, or the `package` of a renamed one.
            let words = line.split('#').next().unwrap_or("").split(|c: char| !c.is_alphanumeric() && c != '-');
            used.extend(words.filter_map(short));
        } else if let Some(value) = line.strip_prefix("name = ").filter(|_| table == ["package"]) {
            let value = value.trim_matches('"');
            name = short(value).unwrap_or(value.into());
        }
    }
    (name, used)
}

/// Dependencies that give a crate a second job, or put a crate of `dev/` into the binary.
fn wrong_dependencies(crates: &Crates) -> Vec<String> {
    let mut wrong = Vec::new();
    for (name, allowed) in [("oracle", &["trace", "model"][..]), ("client", &["wire", "env", "trace", "security"])] {
        let others = crates[name].iter().filter(|used| !allowed.contains(&used.as_str()));
        wrong.extend(others.map(|used| format!("{name} uses {used}, but may use only {allowed:?}")));
    }
    let in_dev = files(&["Cargo.toml"]).into_iter().filter(|(path, _)| path.starts_with("dev/"));
    let in_dev: Vec<String> = in_dev.map(|(_, manifest)| dependencies(&manifest).0).collect();
    wrong.extend(dependencies_that_lead_up(crates));
    let one = |name: &str| vec![name.to_owned()];
    let bans =
        [("control", one("workload")), ("lint", one("broker")), ("tools", one("broker")), ("bellwether", in_dev)];
    for (name, banned) in bans {
        let (mut reached, mut users) = (BTreeSet::new(), vec![name]);
        while let Some(user) = users.pop() {
            for used in crates[user].iter().map(String::as_str) {
                if banned.iter().any(|one| one == used) {
                    wrong.push(format!("{name} must not link {used}, which {user} uses"));
                } else if reached.insert(used) {
                    users.push(used);
                }
            }
        }
    }
    wrong
}

/// Dependencies on a crate of another folder that is not lower in [`FLOORS`].
fn dependencies_that_lead_up(crates: &Crates) -> Vec<String> {
    let mut places = BTreeMap::new();
    for (path, manifest) in files(&["Cargo.toml"]) {
        let folder = path.split('/').next().unwrap_or("").to_owned();
        if let Some(floor) = FLOORS.iter().position(|floor| floor.contains(&folder.as_str())) {
            places.insert(dependencies(&manifest).0, (floor, folder));
        }
    }
    let mut wrong = Vec::new();
    for (name, (floor, folder)) in &places {
        for used in &crates[name] {
            let Some((used_floor, used_folder)) = places.get(used) else { continue };
            if used_folder != folder && used_floor >= floor {
                wrong.push(format!("{name} uses {used}, but {used_folder}/ is not below {folder}/"));
            }
        }
    }
    wrong
}

/// Requests for metadata or a coordinator that a command builds itself.
fn lookups_outside_the_client(path: &str, text: &str) -> Vec<String> {
    let is_command =
        ["control/src/", "tools/lint/src/", "tools/kafka/src/", "src/"].iter().any(|folder| path.starts_with(folder));
    let built = ["MetadataRequest::default", "FindCoordinatorRequest::default"];
    lines_with(if is_command { text } else { "" }, |line| {
        built
            .iter()
            .find(|call| line.contains(**call))
            .map(|call| format!("`{call}`: use `bellwether_client::request`"))
    })
}

fn crates() -> Crates {
    files(&["Cargo.toml"]).iter().map(|(_, manifest)| dependencies(manifest)).collect()
}

#[test]
fn the_oracle_decides_no_rule_itself() {
    check(&["rs"], rules_decided_in_the_oracle);
}

#[test]
fn commands_look_up_brokers_and_coordinators_through_the_client() {
    check(&["rs"], lookups_outside_the_client);
    let found = |path| lookups_outside_the_client(path, "ask(MetadataRequest::default())").len();
    assert_eq!(["tools/kafka/src/a.rs", "impl/client/src/a.rs"].map(found), [1, 0]);
}

#[test]
fn crates_use_only_what_their_job_needs() {
    assert_eq!(wrong_dependencies(&crates()), [""; 0]);
}

#[test]
fn the_broker_control_and_lint_import_in_one_direction() {
    check(&["rs"], |path, text| imports_that_lead_up(path, without_lints_tests(path, text)));
    check(&["rs"], |path, text| imports_between_readers(path, without_lints_tests(path, text)));
}

#[test]
fn the_readers_of_lint_do_not_search_for_templates() {
    check(&["rs"], |path, text| marks_of_templates(path, without_lints_tests(path, text)));
}

#[test]
fn no_file_has_leftovers() {
    check(&["rs", "py", "toml"], leftovers);
}

#[test]
fn no_file_contains_a_machine_specific_path() {
    check(&["rs", "md", "toml", "py", "sh", "run", "json", "ndjson", "txt"], machine_paths);
}

#[test]
fn every_rust_file_starts_with_its_purpose() {
    check(&["rs"], first_line_is_a_doc);
}

#[test]
fn no_rust_file_is_too_long_without_a_reason() {
    check(&["rs"], not_too_long);
    for (path, why) in LONG {
        assert!(root().join(path).exists() && why.len() > 20, "{path}: {why}");
    }
}

#[test]
fn prose_has_short_lines_and_links_that_resolve() {
    check(&["md"], |path, text| [prose_is_broken_into_lines(path, text), links_resolve(path, text)].concat());
}

#[test]
fn every_page_of_the_specs_is_in_the_summary() {
    let summary = fs::read_to_string(root().join("specs/SUMMARY.md")).unwrap();
    for (path, _) in files(&["md"]) {
        if let Some(page) = path.strip_prefix("specs/").filter(|page| *page != "SUMMARY.md") {
            assert!(summary.contains(&format!("({page})")), "specs/SUMMARY.md does not list {page}");
        }
    }
}

#[test]
fn every_page_of_the_manual_is_in_the_table_of_contents() {
    let contents = fs::read_to_string(root().join("docs/SUMMARY.md")).unwrap();
    for page in files(&["md"]).iter().filter_map(|(path, _)| path.strip_prefix("docs/")) {
        assert!(
            page == "SUMMARY.md" || contents.contains(&format!("({page})")),
            "docs/SUMMARY.md does not list {page}"
        );
    }
}

#[test]
fn each_check_finds_its_kind_of_problem() {
    assert_eq!(leftovers("a.rs", &format!("// TO{}: later", "DO")).len(), 1);
    assert_eq!(leftovers("a.rs", &format!("    #[{}]", "ignore")).len(), 1);
    assert_eq!(leftovers("a.rs", "#[ignore = \"slow\"]").len(), 0);
    assert_eq!(leftovers("a.rs", "fn fixture() {}").len(), 0);

    assert_eq!(machine_paths("a.md", &format!("see {}/x", "/home")).len(), 1);
    assert_eq!(machine_paths("a.md", &format!("\"{}/main\"", "/work")).len(), 1);
    assert_eq!(machine_paths("a.md", "https://host/home/x, ./work/, src/root/").len(), 0);

    assert_eq!(first_line_is_a_doc("a.rs", "use std::fs;\n//! late").len(), 1);
    assert_eq!(not_too_long("a.rs", &"x\n".repeat(MAX_LINES + 1)).len(), 1);
    assert_eq!(not_too_long("a.rs", &"x\n".repeat(MAX_LINES)).len(), 0);

    let of = |file: &str, text: &str| imports_that_lead_up(&format!("impl/broker/src/{file}"), text).len();
    assert_eq!(of("replica/store.rs", "use crate::net::x;\nuse crate::replica::y;\nuse crate::metadata::z;"), 1);
    assert_eq!(of("net.rs", "use crate::{api, sink};"), 1, "a group hides what it imports");
    assert_eq!((of("attic.rs", ""), of("api/fetch.rs", "use crate::host::Groups;")), (1, 0));

    let of = |file: &str, text: &str| imports_that_lead_up(&format!("control/src/{file}"), text).len();
    assert_eq!((of("requests/log.rs", "use crate::sweep::x;"), of("sweep.rs", "use crate::requests::x;")), (1, 0));

    assert_eq!(imports_that_lead_up("tools/lint/src/source.rs", "use crate::found::Found;").len(), 1);
    let of = |file: &str, text: &str| imports_between_readers(&format!("tools/lint/src/readers/{file}"), text).len();
    assert_eq!((of("helm.rs", "use super::spring::x;"), of("helm/files.rs", "use super::charts::x;")), (1, 0));
    assert_eq!(of("helm/files.rs", "use crate::readers::helm::x;\nuse crate::readers::spring::x;"), 1);

    let of = |file: &str, text: &str| rules_decided_in_the_oracle(&format!("conformance/oracle/src/{file}"), text);
    let bad =
        "Err(Rule::MemberEpoch)\nrules.holds(rule)\nrequire(a)\nuse Rule::*;\nnamed('\"', \"a \\\" member.epoch.\")";
    assert_eq!((of("a.rs", bad).len(), of("undetectable.rs", bad).len()), (5, 0));
    assert!(of("a.rs", bad)[4].starts_with("line 5 has the id member.epoch"));
    assert_eq!(of("a.rs", &format!("#[cfg(test)]\nmod tests;\n{bad}")).len(), 5);
    let good = "Rule::ALL.map(Rule::id); Rules::ALL; member.epoch; \"require(\" // Rule::MemberEpoch\n";
    assert_eq!(of("a.rs", &format!("{good}#[cfg(test)]\nmod tests {{\n{bad}")), [""; 0]);

    let with = |user: &str, tables: &str| {
        let mut crates = crates();
        let (name, used) = dependencies(&format!("[package]\nname = \"bellwether-{user}\"\n{tables}"));
        crates.get_mut(&name).unwrap().extend(used);
        wrong_dependencies(&crates).len()
    };
    assert_eq!(with("oracle", "[dependencies]\nbellwether-core.workspace = true"), 1);
    assert_eq!(with("client", "[target.'cfg(unix)'.dependencies.bellwether-log]"), 1);
    assert_eq!(with("broker", "[dependencies]\nbellwether-model.workspace = true"), 1, "they share no logic");
    assert_eq!(with("broker", "[dependencies]\nbellwether-registry.workspace = true"), 1, "a tool is above it");
    assert_eq!(with("control", "[dependencies]\nload = { package = \"bellwether-workload\" }"), 1);
    assert_eq!(with("lint", "[dependencies]\nbellwether-broker.workspace = true"), 1);
    assert_eq!(with("sim", "[dependencies]\nbellwether-model-tests.workspace = true"), 1, "the binary uses it");
    assert_eq!(with("responses", "[dependencies]\nbellwether-kafka.workspace = true"), 1, "it downloads from Maven");
    assert_eq!(with("sim", "[dev-dependencies]\nbellwether-model-tests.workspace = true"), 0);

    let long = "x".repeat(MAX_PROSE + 1);
    assert_eq!(prose_is_broken_into_lines("a.md", &long).len(), 1);
    assert_eq!(prose_is_broken_into_lines("a.md", &format!("```\n{long}\n```\n| {long} |")).len(), 0);

    assert_eq!(links_resolve("README.md", "# A b\n[x](nowhere.md) [y](#a-b) [z](#c) [w](Cargo.toml)").len(), 2);
    assert!(anchors("### rule[fetch.leader-epoch]").contains("rulefetchleader-epoch"));
}
