//! Checks that no page shows a command that would fetch one of our names from a public registry.
//!
//! Nothing is published, so whatever a registry has under these names is a stranger's.

use std::process::Command;

use crate::packages::Run as _;

/// Programs that fetch packages by name, and the words that make them do so. An empty list means always.
const INSTALLERS: [(&str, &str); 4] = [
    ("pip pip3 pipx uv poetry pdm pipenv conda micromamba brew", "install download add run"),
    ("npm pnpm yarn bun", "install i add exec dlx x"),
    ("cargo go", "add install binstall get"),
    ("uvx npx pnpx bunx", ""),
];

/// Options after which our name is looked up only in the place that the reader gives.
const LOCAL: [&str; 3] = ["--no-index", "--git", "--path"];

/// The lines of code blocks, and the code spans and sentences of the rest, even if they are wrapped.
fn commands(page: &str) -> Vec<String> {
    let mut commands = Vec::new();
    for (index, part) in page.split("```").enumerate() {
        let text = if index % 2 == 1 { part.replace("\\\n", " ") } else { part.replace('\n', " ") };
        commands.extend(text.replace(". ", "\n").split(['\n', '`', ';', '&', '|']).map(String::from));
    }
    commands
}

fn fetches_our_name(command: &str) -> bool {
    let words = command.split_whitespace().take_while(|word| *word != "#");
    let words: Vec<_> = words.map(|word| word.trim_matches(['"', '\''])).collect();
    let position = |list: &str| words.iter().position(|word| list.split(' ').any(|one| one == *word));
    let start = INSTALLERS.iter().find_map(|(programs, verbs)| {
        let program = position(programs)?;
        if verbs.is_empty() { Some(program) } else { position(verbs).filter(|verb| *verb > program) }
    });
    let is_name = |word: &&str| {
        // An alias fetches the package after `npm:`. A scope in capitals is a placeholder, which the reader fills in.
        let word = word.split_once("@npm:").map_or(*word, |(_, target)| target).to_lowercase();
        let is_file = word.contains(['/', '*']) || [".whl", ".tgz"].iter().any(|end| word.ends_with(end));
        if word.starts_with('@') { word.contains("bellwether") } else { word.starts_with("bellwether") && !is_file }
    };
    let mut names = start.into_iter().flat_map(|start| &words[start + 1..]).filter(|word| !word.contains("@OWNER/"));
    names.any(is_name) && !words.iter().any(|word| LOCAL.contains(word))
}

#[test]
fn no_page_installs_one_of_our_names_from_a_public_registry() {
    let root = crate::root();
    let mut find = Command::new("find");
    find.args(". ( -name target -o -name node_modules -o -name .venv ) -prune -o -name *.md -print".split(' '));
    let pages = find.current_dir(&root).printed().unwrap();
    assert!(pages.lines().any(|page| page == "./docs/installing.md"), "{pages}");
    let mut found = Vec::new();
    for page in pages.lines() {
        let commands = commands(&std::fs::read_to_string(root.join(page)).unwrap());
        found.extend(commands.iter().filter(|line| fetches_our_name(line)).map(|line| format!("{page}: {line}")));
    }
    assert!(found.is_empty(), "a stranger may own these names:\n{}", found.join("\n"));
}

#[test]
fn a_name_is_told_from_a_file_a_folder_and_a_placeholder() {
    let fetches = |page| commands(page).iter().any(|command| fetches_our_name(command));
    for page in [
        "Run `pip install\nbellwether-kafka`.",
        "```sh\npython -m pip install pytest \\\n  'bellwether_kafka>=0.2'\n```",
        "`pip install --find-links dist bellwether-kafka`",
        "`pip install --no-index pytest && pip install bellwether`",
        "`npm i -D bellwether@latest`",
        "`npm install bellwether@npm:@somebody/bellwether`",
        "`npx bellwether broker`",
        "`cargo add --dev bellwether-testing`",
    ] {
        assert!(fetches(page), "{page}");
    }
    for page in [
        "`pip install target/dist/bellwether_kafka-*.whl pytest`",
        "`pip install --no-index --find-links dist bellwether-kafka`",
        "`npm install bellwether@npm:@OWNER/bellwether`",
        "`cargo add --dev bellwether-testing --git URL`",
        "```sh\npip install pytest\nbellwether broker\n```",
    ] {
        assert!(!fetches(page), "{page}");
    }
}
