//! Reads a schema and its imports, and resolves their names.
//!
//! protox's own compiler recurses into imports, so a long chain of them would overflow the stack.

use std::collections::{BTreeMap, BTreeSet};

use base64::prelude::{BASE64_STANDARD, Engine};
use prost_reflect::prost::Message;
use prost_reflect::prost_types::{FileDescriptorProto, SourceCodeInfo};
use prost_reflect::{DescriptorPool, DynamicMessage, FileDescriptor, ReflectMessage, Value};
use protox::file::File;

use super::{Import, built_in, check};

/// A schema has no file name, but a descriptor needs one. Confluent's client for Python gives it this one.
const ROOT: &str = "default";
/// The imports of all files together, with those that `import public` passes on.
const MAX_IMPORTS: usize = 20_000;
/// An error names its line only in a text up to this size, because finding the lines takes quadratic time.
const MAX_TEXT_WITH_LINES: usize = 32 << 10;

pub(super) struct Linked {
    pub(super) file: FileDescriptor,
    /// How many of the file's imports it declares. The rest come from [`Linker::passed_on`].
    pub(super) imports: usize,
}

pub(super) struct Linker<'a> {
    references: &'a [Import<'a>],
    /// The files that all others see without an import.
    implied: &'a [&'a str],
    /// The imported files, without the schema itself.
    pool: DescriptorPool,
    /// For each file of the pool, what it imports publicly, also through other files.
    public: BTreeMap<String, BTreeSet<String>>,
    imports: usize,
}

/// A file whose names are not resolved yet.
struct Source {
    file: FileDescriptorProto,
    /// The descriptor, if that is what the client sent. It has the custom options, which `file` has lost.
    encoded: Option<Vec<u8>>,
    lines: Option<SourceCodeInfo>,
}

impl Linked {
    /// The descriptor with the imports that the file declares.
    pub(super) fn encode(&self) -> Vec<u8> {
        let encoded = self.file.encode_to_vec();
        let Ok(mut file) = decode_with_options(&encoded) else { return encoded };
        if let Some(Value::List(imports)) = file.get_field_by_name_mut("dependency") {
            imports.truncate(self.imports);
        }
        file.encode_to_vec()
    }
}

impl<'a> Linker<'a> {
    pub(super) fn new(references: &'a [Import<'a>], implied: &'a [&'a str]) -> Result<Linker<'a>, String> {
        let mut linker =
            Linker { references, implied: &[], pool: DescriptorPool::new(), public: BTreeMap::new(), imports: 0 };
        implied.iter().try_for_each(|path| linker.load(path))?;
        Ok(Linker { implied, ..linker })
    }

    pub(super) fn link(&mut self, text: &str) -> Result<Linked, String> {
        let Source { file, encoded, lines } = read(ROOT, text)?;
        file.dependency.iter().try_for_each(|path| self.load(path))?;
        let encoded = encoded.unwrap_or_else(|| file.encode_to_vec());
        let add = |source_code_info| {
            let (name, dependency) = (file.name.clone(), self.passed_on(&file.dependency));
            let changes = FileDescriptorProto { name, dependency, source_code_info, ..Default::default() };
            // Protobuf merges messages that follow each other.
            let merged = [encoded.clone(), changes.encode_to_vec()].concat();
            let mut pool = self.pool.clone();
            pool.decode_file_descriptor_proto(merged.as_slice()).map(|()| pool)
        };
        let pool = add(None).or_else(|error| if lines.is_some() { add(lines) } else { Err(error) });
        let pool = pool.map_err(|error| located(ROOT, &error))?;
        check::pool(&pool)?;
        Ok(Linked { file: pool.get_file_by_name(ROOT).ok_or("the schema is empty")?, imports: file.dependency.len() })
    }

    /// Adds a file to the pool, after all that it imports.
    fn load(&mut self, path: &str) -> Result<(), String> {
        let mut opened = BTreeSet::from([ROOT.to_owned()]);
        let mut pending = vec![(path.to_owned(), None)];
        while let Some((path, file)) = pending.pop() {
            let in_import = |error| format!("import \"{path}\": {error}");
            if let Some(file) = file {
                self.add(file).map_err(in_import)?;
            } else if !self.public.contains_key(&path) {
                if !opened.insert(path.clone()) {
                    return Err(format!("\"{path}\" imports itself"));
                }
                let file = self.open(&path).map_err(in_import)?;
                let imports = file.dependency.clone();
                pending.push((path, Some(file)));
                pending.extend(imports.into_iter().map(|path| (path, None)));
            }
        }
        Ok(())
    }

    fn open(&self, path: &str) -> Result<FileDescriptorProto, String> {
        if let Some(reference) = self.references.iter().find(|reference| reference.name == path) {
            Ok(read(path, reference.text)?.file)
        } else if let Some(known) = DescriptorPool::global().get_file_by_name(path) {
            Ok(FileDescriptorProto { source_code_info: None, ..known.file_descriptor_proto().clone() })
        } else {
            Ok(read(path, &built_in::text(path).ok_or("no reference has this name")?)?.file)
        }
    }

    fn add(&mut self, mut file: FileDescriptorProto) -> Result<(), String> {
        let indexes = std::mem::take(&mut file.public_dependency);
        let public: Vec<_> = indexes.iter().filter_map(|&index| file.dependency.get(index as usize).cloned()).collect();
        self.public.insert(file.name().to_owned(), self.passed_on(&public).into_iter().chain(public).collect());
        file.dependency.extend(self.passed_on(&file.dependency));
        self.imports += file.dependency.len();
        check::at_most(self.imports, MAX_IMPORTS, "imports in all files")?;
        self.pool.add_file_descriptor_proto(file).map_err(|error| error.to_string())?;
        check::at_most(self.pool.all_extensions().len(), check::MAX_EXTENSIONS, "extensions")
    }

    /// The implied files, and those that these imports make visible with `import public`. We list them as plain imports,
    /// because prost-reflect 0.16 follows only one step of a chain, and takes exponential time where chains meet.
    fn passed_on(&self, imports: &[String]) -> Vec<String> {
        let mut seen: BTreeSet<_> = imports.iter().map(String::as_str).collect();
        let public = imports.iter().filter_map(|path| self.public.get(path)).flatten().map(String::as_str);
        public.chain(self.implied.iter().copied()).filter(|path| seen.insert(path)).map(str::to_owned).collect()
    }
}

fn read(path: &str, text: &str) -> Result<Source, String> {
    // A text with a definition has a semicolon or a brace, so it is not base64.
    let mut source = match BASE64_STANDARD.decode(text.trim()) {
        Ok(encoded) if encoded.is_empty() => return Err("the schema is empty".to_owned()),
        Ok(encoded) => {
            let mut file = decode_with_options(&encoded)?;
            file.clear_field_by_name("source_code_info");
            let encoded = Some(file.encode_to_vec());
            Source { file: file.transcode_to().map_err(|error| error.to_string())?, encoded, lines: None }
        }
        Err(_) => {
            check::text(text)?;
            let parsed = File::from_source(path, text).map_err(|error| located(path, &error))?;
            let mut file = FileDescriptorProto::from(parsed);
            let lines = file.source_code_info.take().filter(|_| text.len() <= MAX_TEXT_WITH_LINES);
            Source { file, encoded: None, lines }
        }
    };
    source.file.name = Some(path.to_owned());
    check::file(&source.file)?;
    Ok(source)
}

/// Decodes a `FileDescriptorProto`, and keeps its custom options as unknown fields.
fn decode_with_options(encoded: &[u8]) -> Result<DynamicMessage, String> {
    DynamicMessage::decode(FileDescriptorProto::default().descriptor(), encoded)
        .map_err(|error| format!("neither .proto text nor a descriptor in base64: {error}"))
}

/// Rewrites a library's `PATH:LINE:COLUMN: message`, in which the position may be missing.
fn located(path: &str, error: &dyn std::fmt::Debug) -> String {
    let error = format!("{error:?}").replace("JSON name ''", "the same JSON name");
    let Some(rest) = error.strip_prefix(&format!("{path}:")) else { return error };
    rest.strip_prefix(' ').map_or_else(|| format!("line {rest}"), str::to_owned)
}
