//! Deletion. A soft deletion hides a version, but its id still resolves. Only then can it be deleted permanently.

use serde_json::json;

use super::request::context_named;
use super::{Call, Outcome, write};
use crate::error::{Code, Error};
use crate::record::Record;
use crate::schema::{LATEST, Version};
use crate::subject::Subject;

pub(super) fn subject(call: &Call<'_>) -> Outcome {
    let (subject, is_permanent) = (call.subject(), call.request.flag("permanent"));
    let last = call.state.version(&subject, LATEST, true)?;
    call.check_writable(&subject)?;
    let versions: Vec<_> = call.state.versions(&subject, is_permanent).collect();
    if versions.is_empty() {
        return Err(Code::SubjectSoftDeleted.with(format!("Subject '{subject}' {ALREADY}")));
    }
    if is_permanent && versions.iter().any(|version| !version.is_deleted) {
        return Err(Code::SubjectNotSoftDeleted.with(format!("Subject '{subject}' {NOT_YET}")));
    }
    versions.iter().try_for_each(|version| call.check_unreferenced(version, Some(&subject)))?;
    let records = match is_permanent {
        true => call.tombstones(&subject, &versions),
        false => vec![Record::DeleteSubject(subject, Some(last.number))],
    };
    write(records, versions.iter().map(|version| version.number).collect())
}

pub(super) fn version(call: &Call<'_>) -> Outcome {
    let (subject, is_permanent) = (call.subject(), call.request.flag("permanent"));
    let number = call.request.version()?.unwrap_or(LATEST);
    let version = call.state.version(&subject, number, is_permanent || number != LATEST)?;
    call.check_writable(&subject)?;
    call.check_unreferenced(version, None)?;
    let name = format!("Subject '{subject}' Version {}", version.number);
    let records = match (is_permanent, version.is_deleted) {
        (false, false) => vec![Record::of(Version { is_deleted: true, ..version.clone() })],
        (false, true) => return Err(Code::VersionSoftDeleted.with(format!("{name} {ALREADY}"))),
        (true, false) => return Err(Code::VersionNotSoftDeleted.with(format!("{name} {NOT_YET}"))),
        (true, true) => call.tombstones(&subject, &[version]),
    };
    write(records, version.number.into())
}

/// A context exists while it has schemas, so only its configuration and mode are left to delete.
pub(super) fn context(call: &Call<'_>) -> Outcome {
    let context = context_named(call.request.name())?;
    if call.state.all().any(|version| version.subject.context == context) {
        return Err(Code::ContextNotEmpty.with(format!("The context '{context}' is not empty.")));
    }
    let scope = Subject::parse("", &context);
    call.check_writable(&scope)?;
    write(vec![Record::Config(scope.clone(), None), Record::Mode(scope, None)], json!({}))
}

const ALREADY: &str = "was soft deleted. To delete it permanently, add permanent=true.";
const NOT_YET: &str = "must be soft deleted first, without permanent=true.";

impl Call<'_> {
    pub(super) fn check_unreferenced(&self, version: &Version, except: Option<&Subject>) -> Result<(), Error> {
        match self.ids_that_refer_to(version, except).first() {
            None => Ok(()),
            Some(id) => Err(Code::Referenced.with(format!(
                "The schema with id {id} references version {} of '{}'.",
                version.number, version.subject
            ))),
        }
    }

    /// The subject's configuration and mode go with its last version.
    fn tombstones(&self, subject: &Subject, versions: &[&Version]) -> Vec<Record> {
        // Compaction will remove the versions, and one of them may have the highest id.
        let mut records = vec![Record::MaxIds(self.state.max_ids.clone())];
        records.extend(versions.iter().map(|version| Record::Schema(subject.clone(), version.number, None)));
        if self.state.versions(subject, true).nth(versions.len()).is_none() {
            records.push(Record::DeleteSubject(subject.clone(), None));
            records.extend(self.state.configs.get(subject).map(|_| Record::Config(subject.clone(), None)));
            records.extend(self.state.modes.get(subject).map(|_| Record::Mode(subject.clone(), None)));
        }
        records
    }
}
