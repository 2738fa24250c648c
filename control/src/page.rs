//! The page at the control address. All HTML is rendered here, where maud escapes it; the script only swaps it in.

mod brokers;
mod faults;
mod groups;
mod layout;
mod location;
mod parts;
mod records;
mod requests;
mod topics;
mod verdict;

use maud::{Markup, html};

use crate::admin;
use crate::error::Error;
use crate::service::ControlService;
use location::{Location, View};
use parts::{heading, known, link, name, number, visible};

pub const STYLE: &str = include_str!("page/assets/page.css");
pub const SCRIPT: &str = include_str!("page/assets/page.js");
pub const ICON: &str = include_str!("page/assets/icon.svg");

/// The HTML document for a URL's query. If the view cannot be shown, the document explains why, and the error is
/// returned too.
pub async fn render(service: &ControlService, query: &str) -> (String, Option<Error>) {
    let location = Location::parse(query);
    let (view, error) = match view(service, &location).await {
        Ok(view) => (view, None),
        Err(error) => (failure(&error), Some(error)),
    };
    (layout::document(&location, view, service.faults.all(), service.serves_registry()).into_string(), error)
}

async fn view(service: &ControlService, location: &Location) -> Result<Markup, Error> {
    let admin = &service.admin;
    match location.view()? {
        View::Cluster => Ok(cluster(location, &admin.state().await, service)),
        View::Broker(id) => brokers::view(location, &admin.state().await, &service.faults.all(), id),
        View::Topic(topic) => {
            topics::view(location, &admin.state().await, topic, &admin.settings(topic).await.unwrap_or_default())
        }
        View::Records(topic) => records::of_topic(service, location, topic).await,
        View::Partition(topic, index) => Ok(records::view(
            location,
            admin.last_records(topic, index, records::LIMIT, Some(&service.registry)).await?,
        )),
        View::Group(id) => {
            let state = admin.state().await;
            match state.groups.iter().find(|group| group.id == id) {
                Some(group) => Ok(groups::view(location, &state, group)),
                // Only its coordinator can say that a group does not exist.
                None => {
                    admin.group(id).await.and(Err(Error::Unavailable("the group's coordinator has changed".into())))
                }
            }
        }
        View::Requests => Ok(requests::view(
            location,
            service.requests.log(0),
            service.requests.permissions.least(true).unwrap_or_default().0,
        )),
        View::Verdict => match service.verdict().await {
            Ok(verdict) => Ok(verdict::view(location, &verdict)),
            Err(error) => {
                Ok(verdict::of_application(location, &service.application().await.map_err(|_| error.clone())?, &error))
            }
        },
    }
}

fn cluster(location: &Location, state: &admin::State, service: &ControlService) -> Markup {
    let (controllers, faults) = (&service.admin.controllers(), &service.faults.all());
    let answers = state.brokers.iter().any(|broker| broker.answers);
    let addresses = html! {
        @for (at, broker) in state.brokers.iter().enumerate() { @if at > 0 { "," wbr; } (broker.address) }
    };
    let partitions: usize = state.topics.iter().map(|topic| topic.partitions.len()).sum();
    let mut facts = vec![
        ("Bootstrap servers", html! { code { (addresses) } }),
        ("Cluster id", html! { code { (known(state.cluster_id.as_deref().map(name))) } }),
        ("Partitions", known(answers.then(|| number(partitions)))),
    ];
    facts.extend(service.registry_url.get().map(|url| ("Schema Registry", html! { code { (url) } })));
    html! {
        (heading("Cluster", html! {}, &facts))
        (brokers::table(location, state, faults))
        @if !controllers.is_empty() { (brokers::controllers(location, controllers)) }
        @if answers {
            (topics::table(location, state))
            (groups::table(location, state))
        } @else {
            p.note.warn { "No broker responds, so topics and groups are unknown. Start one, or clear the faults." }
        }
    }
}

fn failure(error: &Error) -> Markup {
    let title = match error {
        Error::Invalid(_) => "Invalid address",
        Error::NotFound(_) => "Not found",
        Error::Refused(_) => "Not available",
        Error::Unavailable(_) | Error::TimedOut(_) => "Waiting for the cluster",
    };
    html! {
        h1 { (title) }
        p.note.warn.sentence { (visible(&error.to_string())) }
        p { (link(&Location::default(), "Back to the cluster")) }
    }
}
