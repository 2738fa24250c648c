//! Finds clusters, topics and applications in documents. Each reader knows one tool or framework.
//!
//! Readers know formats, precedence and the defaults of their tool. They know no rule about Kafka. No reader imports
//! another: what several of them need is in `common`.

mod code;
mod connect;
mod containers;
mod describe;
mod dotnet;
mod helm;
mod leftovers;
mod micronaut;
mod plain_client;
mod quarkus;
mod server_properties;
mod shippers;
mod spring;
mod streams;
mod strimzi;
mod terraform;

use crate::charts;
use crate::common::data;
use crate::found::Found;
use crate::place::Unread;
use crate::repository::Repository;
use crate::server::is_of_brokers;
use crate::source::{Document, Format};

/// Reads every document.
pub(crate) fn read(repository: &mut Repository) -> Found {
    let mut found = read_files(repository);
    code::read(repository, &mut found);
    found
}

/// A chart's templates are read apart from the other files, once for each set of its values.
fn read_files(repository: &mut Repository) -> Found {
    repository.take(&data::is_data);
    let templates = repository.take(&|document| charts::chart_of(document).is_some());
    let mut found = read_tools(repository);
    let finish = |repository: &Repository, mut found: Found| {
        read_the_rest(repository, &mut found);
        found.move_to_holders();
        found.move_to_parameters(repository.documents());
        found
    };
    let read = |own: &mut Repository| {
        let found = read_tools(own);
        finish(own, found)
    };
    let count = found.topics.len();
    for renderings in charts::render(repository, &templates, &mut found.unread) {
        found.add_chart(&renderings, &|rendering| repository.with_only(&rendering.documents, read));
    }
    found.drop_repeated_topics(count);
    let found = finish(repository, found);
    templates.into_iter().for_each(|template| repository.add(template));
    found
}

/// Reads the documents that show which tool or framework they are for.
pub(crate) fn read_tools(repository: &mut Repository) -> Found {
    let mut found = Found::default();
    for document in containers::read(repository, &mut found) {
        repository.add(document.into());
    }
    for read in [
        strimzi::read,
        helm::read,
        terraform::read,
        describe::read,
        shippers::read,
        spring::read,
        quarkus::read,
        micronaut::read,
        dotnet::read,
        connect::read,
        streams::read,
    ] {
        read(repository, &mut found);
    }
    found
}

/// Reads plain lists of a broker's or a client's settings, and then reports the lines that no reader has understood.
pub(crate) fn read_the_rest(repository: &Repository, found: &mut Found) {
    server_properties::read(repository, found);
    plain_client::read(repository, found);
    leftovers::read(repository, found);
    found.unread.extend(repository.documents().filter_map(key_hidden_by_mark));
}

/// Apache Kafka reads its properties as Latin-1, so a byte-order mark becomes a part of the first key.
pub(crate) fn key_hidden_by_mark(document: &Document) -> Option<Unread> {
    if !document.has_mark || document.format != Format::Properties {
        return None;
    }
    let first = document.entries().into_iter().next().filter(is_of_brokers)?;
    let place = first.place().filter(|place| place.line == Some(1))?.clone();
    let why = format!(
        "Apache Kafka ignores {}, because it takes the file's byte-order mark for a part of the key. Save the file \
         without the mark.",
        first.key
    );
    Some(Unread { place, why })
}
