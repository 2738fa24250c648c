//! Reads a `pom.xml`: its parent, properties and dependencies.

use roxmltree::{Error, Node, ParsingOptions};

use super::manifest::{Ecosystem, Manifest, Role};
use crate::place::LineStarts;
use crate::source::Document;

/// The file is parsed again for each undeclared prefix.
const MOST_PREFIXES: usize = 8;

pub(super) struct Parent {
    pub(super) artifact: String,
    /// Where Maven looks first.
    pub(super) path: String,
}

pub(super) fn read(document: &Document, ecosystem: Ecosystem, manifest: &mut Manifest) {
    // Some editors add an empty DOCTYPE. Entities could expand a small file to gigabytes.
    let allow_dtd = !document.text.contains("<!ENTITY");
    let mut text = document.text.to_string();
    for renamed in 0.. {
        match roxmltree::Document::parse_with_options(&text, ParsingOptions { allow_dtd, ..Default::default() }) {
            Ok(xml) => return collect(&xml, document, manifest),
            // Maven ignores namespaces, so `<Xlint:unchecked/>` is a valid argument for the compiler.
            Err(Error::UnknownNamespace(prefix, _)) if renamed < MOST_PREFIXES => {
                text = text.replace(&format!("{prefix}:"), &format!("{prefix}-"));
            }
            Err(error) => return manifest.refuse(document, ecosystem, error.pos().row as usize, &error.to_string()),
        }
    }
}

fn collect(xml: &roxmltree::Document<'_>, document: &Document, manifest: &mut Manifest) {
    let starts = LineStarts::of(xml.input_text());
    for element in xml.descendants().filter(Node::is_element) {
        let name = element.tag_name().name();
        let is_in_root = element.parent() == Some(xml.root_element());
        let role = match (ancestor(element, 2), ancestor(element, 1), name) {
            (_, "project", "artifactId") if is_in_root => {
                manifest.artifact = Some(text(element));
                continue;
            }
            (_, "project", "version") if is_in_root => {
                manifest.define("project.version", &text(element));
                continue;
            }
            (_, "properties", _) => {
                manifest.define(name, &text(element));
                continue;
            }
            (_, "project", "parent") => {
                manifest.parent = parent(element);
                Role::Version
            }
            ("plugin", _, "dependency") => continue,
            ("dependencyManagement", _, "dependency") => Role::Version,
            (_, _, "dependency") => Role::Direct,
            _ => continue,
        };
        if let Some(artifact) = child(element, "artifactId")
            && field(element, "scope") != "test"
        {
            let coordinates = format!("{}:{}", field(element, "groupId"), text(artifact));
            let place = document.place_of(starts.line_at(artifact.range().start));
            manifest.add(&coordinates, &field(element, "version"), role, place);
        }
    }
}

/// `None` for the empty element of Maven 4, which stands for the project in the folder above.
fn parent(element: Node<'_, '_>) -> Option<Parent> {
    let artifact = text(child(element, "artifactId")?);
    let path = field(element, "relativePath");
    Some(Parent { artifact, path: if path.is_empty() { "..".to_owned() } else { path } })
}

/// The name of the element that is so many levels above this one. Empty if there is none.
fn ancestor<'a>(element: Node<'a, '_>, levels: usize) -> &'a str {
    element.ancestors().nth(levels).map_or("", |above| above.tag_name().name())
}

fn child<'a, 'input>(element: Node<'a, 'input>, name: &str) -> Option<Node<'a, 'input>> {
    element.children().find(|child| child.tag_name().name() == name)
}

/// The text of a child. Empty if there is none.
fn field(element: Node<'_, '_>, name: &str) -> String {
    child(element, name).map(text).unwrap_or_default()
}

/// The text of an element, which comments may divide.
fn text(element: Node<'_, '_>) -> String {
    let whole: String = element.children().filter(Node::is_text).filter_map(|piece| piece.text()).collect();
    whole.trim().to_owned()
}
