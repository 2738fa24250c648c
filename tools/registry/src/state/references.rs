//! Parses a schema together with the schemas that it refers to.

use std::collections::BTreeSet;

use super::State;
use crate::error::{Code, Error};
use crate::format::{Import, Parsed};
use crate::schema::{Reference, Schema, Version};
use crate::subject::Subject;

const MIB: usize = 1 << 20;
/// The limits for all references of a schema, also the indirect ones.
const MAX_IMPORTS: usize = 1000;
const MAX_IMPORTED_BYTES: usize = 4 * MIB;

impl Schema {
    pub(crate) fn check_size(&self) -> Result<(), Error> {
        if self.text.len() > MIB {
            return Err(Code::TooLarge.with("The schema is too large: the limit is 1 MiB."));
        }
        if self.references.len() > MAX_IMPORTS { Err(too_many_imports()) } else { Ok(()) }
    }
}

impl State {
    pub(crate) fn parse(&self, schema: &Schema, context: &str) -> Result<Parsed, Error> {
        schema.check_size()?;
        schema.format.parse(&schema.text, &self.imports(schema, context)?).map_err(Error::invalid_schema)
    }

    pub(crate) fn parse_version(&self, version: &Version) -> Result<Parsed, Error> {
        self.parse(&version.schema, &version.subject.context).map_err(|error| {
            error.code.with(format!("{} (in version {} of '{}')", error.message, version.number, version.subject))
        })
    }

    /// The version that a schema of this context means by a reference.
    pub(crate) fn referenced(&self, reference: &Reference, context: &str, deleted: bool) -> Result<&Version, Error> {
        let (subject, number) = (Subject::parse(&reference.subject, context), reference.version);
        self.version(&subject, number, deleted).map_err(|_| {
            Error::invalid_schema(format!("it refers to version {number} of '{subject}', which is missing"))
        })
    }

    /// Each name comes once, so a cycle ends. If references give one name to several versions, the schema's own
    /// reference wins, or else the first.
    fn imports<'a>(&'a self, schema: &'a Schema, context: &'a str) -> Result<Vec<Import<'a>>, Error> {
        let (mut imports, mut names, mut bytes) = (Vec::new(), BTreeSet::new(), 0);
        // The schemas from the given one down to the current one, each with the references that are left to follow.
        let mut path = vec![(None, context, schema.references.iter())];
        while let Some((import, within, references)) = path.last_mut() {
            let Some(reference) = references.next() else {
                imports.extend(*import);
                path.pop();
                continue;
            };
            let name = reference.name.as_str();
            if !names.insert(name) {
                continue;
            }
            let Version { schema: found, subject, .. } = match schema.references.iter().find(|own| own.name == name) {
                Some(own) => self.referenced(own, context, true)?,
                None => self.referenced(reference, within, true)?,
            };
            if found.format != schema.format {
                let format = found.format.name();
                return Err(Error::invalid_schema(format!("it refers to '{subject}', whose schemaType is {format}")));
            }
            bytes += found.text.len();
            if names.len() > MAX_IMPORTS || bytes > MAX_IMPORTED_BYTES {
                return Err(too_many_imports());
            }
            path.push((Some(Import { name, text: &found.text }), &subject.context, found.references.iter()));
        }
        Ok(imports)
    }
}

fn too_many_imports() -> Error {
    let mib = MAX_IMPORTED_BYTES / MIB;
    Code::TooLarge
        .with(format!("The schema is too large: it may refer to {MAX_IMPORTS} schemas, with {mib} MiB in all."))
}
