//! Decides with which versions a new schema is compared, and in which direction.

use serde_json::json;

use super::register::Candidate;
use super::{Call, Outcome, contracts, reply};
use crate::error::{Code, Error};
use crate::schema::{LATEST, Version};
use crate::settings::Level;
use crate::subject::Subject;

pub(super) fn test(call: &Call<'_>) -> Outcome {
    let subject = call.subject();
    let only = match call.request.version()? {
        None => None,
        // Any schema may be a subject's first.
        Some(LATEST) => call.state.version(&subject, LATEST, false).ok(),
        Some(number) => Some(call.state.version(&subject, number, false).map_err(|_| Error::no_version(number))?),
    };
    let problems = call.incompatibilities(&call.candidate(false)?, only)?;
    reply(match call.request.flag("verbose") {
        true => json!({"is_compatible": problems.is_empty(), "messages": problems}),
        false => json!({"is_compatible": problems.is_empty()}),
    })
}

impl Call<'_> {
    pub(super) fn level(&self, subject: &Subject) -> Result<Level, Error> {
        let configured = self.state.config(subject, "compatibilityLevel").as_str();
        configured.map_or(Ok(self.settings.level), Level::parse).map_err(|error| Code::InvalidLevel.with(error))
    }

    /// Why the candidate cannot follow the subject's versions, or `only` one of them. The list ends with the latest
    /// version that is in the way.
    pub(super) fn incompatibilities(&self, new: &Candidate, only: Option<&Version>) -> Result<Vec<String>, Error> {
        self.check_names(new)?;
        let level = self.level(&new.subject)?;
        let group = self.state.config(&new.subject, "compatibilityGroup").as_str();
        let counts = |version: &&Version| {
            only.is_none_or(|only| only.number == version.number)
                && group.is_none_or(|group| version.schema.property(group) == new.schema.property(group))
        };
        let mut earlier = self.state.versions(&new.subject, false).rev().filter(counts).peekable();
        let mut problems = Vec::new();
        if self.state.config(&new.subject, "validateFields") == true {
            problems = contracts::reserved_field_problems(new, earlier.peek().map(|latest| &latest.schema));
        }
        if !level.is_backward() && !level.is_forward() {
            return Ok(problems);
        }
        for version in earlier {
            let (old, number) = (self.state.parse_version(version)?, version.number);
            let directions =
                [(level.is_backward(), &new.parsed, &old, "writer"), (level.is_forward(), &old, &new.parsed, "reader")];
            for (_, reader, writer, role) in directions.into_iter().filter(|(applies, ..)| *applies) {
                let explain = |problem| format!("{problem} ({}: version {number} is the {role})", level.0);
                problems.extend(reader.incompatibilities(writer).into_iter().map(explain));
            }
            if !problems.is_empty() || !level.is_transitive() {
                break;
            }
        }
        Ok(problems)
    }

    /// A subject can keep the invalid names that it was stored with, but cannot begin to use any.
    fn check_names(&self, new: &Candidate) -> Result<(), Error> {
        let Some(problem) = new.parsed.invalid_name() else { return Ok(()) };
        let latest =
            self.state.version(&new.subject, LATEST, false).and_then(|latest| self.state.parse_version(latest));
        match latest.is_ok_and(|latest| latest.invalid_name().is_some()) {
            true => Ok(()),
            false => Err(Error::invalid_schema(problem)),
        }
    }
}
