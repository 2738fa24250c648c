//! Loads modules and files of variables, and indexes what they define.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use hcl_edit::Ident;
use hcl_edit::parser::{parse_body, parse_expr};
use hcl_edit::structure::{Attribute, Block, Structure};

use super::syntax::Source;
use crate::place::{Place, Unread};
use crate::repository::{Repository, files_in, normalised};
use crate::source::Format;

/// A top-level block, a local value, or a line of a `.tfvars` file.
pub(super) struct Definition {
    pub(super) source: Rc<Source>,
    pub(super) structure: Structure,
}

/// The `.tf` files of a folder, or a single file.
#[derive(Default)]
pub(super) struct Module {
    pub(super) folder: PathBuf,
    pub(super) definitions: Vec<Definition>,
    /// The files that could not be loaded, or that could not be parsed. The latter come with their text.
    pub(super) broken: Vec<(Unread, Option<Rc<Source>>)>,
    /// The positions of the definitions by their addresses, such as `var.size`, `local.name` or `kafka_topic.orders`.
    positions: HashMap<String, Vec<usize>>,
    /// The addresses that an override file changes.
    pub(super) overridden: HashMap<String, Place>,
}

impl Module {
    /// `path` is a folder or a file.
    pub(super) fn load(repository: &Repository, path: &Path) -> Module {
        let is_file = path.is_file();
        let folder = if is_file { path.parent().unwrap_or(Path::new("")) } else { path };
        let mut module = Module { folder: folder.to_owned(), ..Module::default() };
        let files = if is_file { vec![path.to_owned()] } else { files_in(folder) };
        for file in files.iter().filter(|file| is_file || is_in_module(file)) {
            match repository.load(file, Format::Hcl) {
                Ok(document) => document.into_iter().for_each(|document| module.add(&Rc::new(Source::new(document)))),
                Err(unread) => module.broken.push((unread, None)),
            }
        }
        module
    }

    fn add(&mut self, source: &Rc<Source>) {
        let structures = match structures(source) {
            Ok(structures) => structures,
            Err(unread) => return self.broken.push((unread, Some(source.clone()))),
        };
        let stem = source.document.name.rsplit_once('.').unwrap_or_default().0;
        let mut define = |address: String, structure: Structure| {
            if stem == "override" || stem.ends_with("_override") {
                self.overridden.insert(address, source.place(&structure));
            } else {
                self.positions.entry(address).or_default().push(self.definitions.len());
                self.definitions.push(Definition { source: source.clone(), structure });
            }
        };
        for structure in structures {
            match structure {
                Structure::Attribute(attribute) => define(format!("var.{}", attribute.key.as_str()), attribute.into()),
                Structure::Block(block) if block.has_ident("locals") => {
                    for attribute in block.body.into_attributes() {
                        define(format!("local.{}", attribute.key.as_str()), attribute.into());
                    }
                }
                Structure::Block(block) => define(address(&block), block.into()),
            }
        }
    }

    /// The position of a definition. In a folder of separate examples an address may occur in several files, so the
    /// definition in the file `from` is preferred.
    pub(super) fn position(&self, address: &str, from: Option<&Source>) -> Option<usize> {
        let positions = self.positions.get(address)?;
        let name = |nth: &usize| &self.definitions[*nth].source.document.name;
        let own = from.and_then(|from| positions.binary_search_by_key(&&from.document.name, name).ok());
        Some(positions[own.unwrap_or(0)])
    }

    pub(super) fn get(&self, address: &str) -> Option<&Definition> {
        Some(&self.definitions[self.position(address, None)?])
    }

    pub(super) fn addresses(&self) -> impl Iterator<Item = &str> {
        self.positions.keys().map(String::as_str)
    }

    pub(super) fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.definitions.iter().filter_map(|definition| definition.structure.as_block())
    }

    /// The folder of the local module that a block calls.
    pub(super) fn callee(&self, block: &Block) -> Option<PathBuf> {
        module_source(block).filter(|source| source.starts_with('.')).map(|path| normalised(&self.folder.join(path)))
    }
}

pub(super) fn is_in_module(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "tf" || extension == "tofu")
}

pub(super) fn module_source(block: &Block) -> Option<&str> {
    literal(block, "source").filter(|_| block.has_ident("module"))
}

/// The type of a resource or data source, or the name of another block.
pub(super) fn first_label(block: &Block) -> &str {
    block.labels.first().map_or("", |label| label.as_str())
}

/// How an expression refers to a block.
pub(super) fn address(block: &Block) -> String {
    let prefix = match block.ident.as_str() {
        "resource" => None,
        "variable" => Some("var"),
        other => Some(other),
    };
    let alias = literal(block, "alias").filter(|_| block.has_ident("provider"));
    let labels = block.labels.iter().map(|label| label.as_str());
    prefix.into_iter().chain(labels).chain(alias).collect::<Vec<_>>().join(".")
}

pub(super) fn literal<'a>(block: &'a Block, name: &str) -> Option<&'a str> {
    block.body.get_attribute(name)?.value.as_str()
}

fn structures(source: &Source) -> Result<Vec<Structure>, Unread> {
    if source.document.format != Format::Json {
        return Ok(source.parse(false, parse_body)?.into_iter().collect());
    }
    // A `.tfvars.json` file is also an object in HCL.
    let object = source.parse(false, |text| parse_expr(text.trim_end()))?;
    let fields = object.as_object().into_iter().flatten().filter_map(|(key, value)| {
        Some(Attribute::new(Ident::try_new(key.as_expr()?.as_str()?).ok()?, value.expr().clone()).into())
    });
    Ok(fields.collect())
}
