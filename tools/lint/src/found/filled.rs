//! Moves what was found in a filled template to the lines of the user's files.

use std::collections::{HashMap, HashSet};

use super::{Config, Found};
use crate::charts::Rendering;
use crate::place::Place;
use crate::server;
use crate::settings::Origin;
use crate::source::{Document, Holder};

impl Found {
    fn configs_mut(&mut self) -> impl Iterator<Item = &mut Config> {
        let of_clients =
            self.applications.iter_mut().flat_map(|both| both.producer.iter_mut().chain(&mut both.consumer));
        let of_topics = self.topics.iter_mut().map(|topic| &mut topic.config);
        self.clusters.iter_mut().map(|cluster| &mut cluster.config).chain(of_topics).chain(of_clients)
    }

    /// Moves each setting whose value was filled in to the parameter, or the chart's value, that holds it.
    pub(crate) fn move_to_parameters<'a>(&mut self, documents: impl Iterator<Item = &'a Document>) {
        let holders: Vec<&Holder> = documents.flat_map(|document| &document.holders).collect();
        if holders.is_empty() {
            return;
        }
        let understood = self.understood_lines();
        // The settings of a single broker are not judged, whether they reach it or not.
        let single = self.clusters.iter().filter(|cluster| cluster.brokers == Some(1));
        let single: HashSet<_> = single.map(|cluster| &cluster.config.place.file).collect();
        let is_of_single = |holder: &Holder| {
            single.contains(&holder.line.file) && server::NAMES.iter().any(|name| holder.entry.resembles(name))
        };
        let used = holders.iter().filter(|holder| understood.contains(&holder.line) || is_of_single(holder));
        self.explained.extend(used.filter_map(|holder| holder.entry.place()).cloned());
        let certain = holders.iter().filter(|holder| holder.is_certain);
        let by_line: HashMap<_, _> = certain.map(|one| ((one.line.clone(), one.entry.word()), &one.entry)).collect();
        let (lines, mut judged) = (holders.iter().map(|one| &one.line).collect::<HashSet<_>>(), HashSet::new());
        for entry in self.configs_mut().flat_map(|config| &mut config.entries) {
            if let Some(holder) = entry.place().and_then(|line| by_line.get(&(line.clone(), entry.word()))) {
                entry.origin = holder.origin.clone();
                judged.extend(holder.place().filter(|line| !lines.contains(line)));
            }
        }
        // By itself, such a parameter does not show what it is for.
        self.unread.retain(|unread| !judged.contains(&unread.place));
    }

    /// Adds what `read` finds in each rendering of a chart. What other values leave as it is counts once.
    pub(crate) fn add_chart(&mut self, renderings: &[Rendering], read: &dyn Fn(&Rendering) -> Found) {
        let (mut seen, mut variants) = (HashSet::new(), HashMap::new());
        for rendering in renderings {
            let mut own = read(rendering);
            own.explained = own.understood_lines();
            own.relocate(&|place| rendering.lines.get(place).unwrap_or(place).clone());
            let clusters = own.clusters.iter().map(|one| {
                let entries = one.config.entries.iter().filter(|entry| server::NAMES.contains(&&*entry.key));
                (one.addresses.clone(), one.brokers, one.version.clone(), entries.cloned().collect::<Vec<_>>())
            });
            let first = *variants.entry(clusters.collect::<Vec<_>>()).or_insert(&rendering.variant);
            first.iter().for_each(|variant| own.set_apart(variant));
            self.clusters.extend(own.clusters.into_iter().filter(|_| *first == rendering.variant));
            let mut is_new = |name: &String, cluster: &Option<String>, configs: [Option<&Config>; 2]| {
                let configs =
                    configs.map(|config| config.map(|own| (own.place.clone(), own.entries.clone(), own.is_partial)));
                seen.insert((name.clone(), cluster.clone(), configs))
            };
            own.topics.retain(|topic| is_new(&topic.name, &topic.cluster, [Some(&topic.config), None]));
            own.applications
                .retain(|one| is_new(&one.name, &one.cluster, [one.producer.as_ref(), one.consumer.as_ref()]));
            self.topics.extend(own.topics);
            self.applications.extend(own.applications);
            self.unread.extend(own.unread);
            self.unread_producers.extend(own.unread_producers);
            self.ignored.extend(own.ignored);
            self.claimed.extend(own.claimed);
            self.explained.extend(own.explained);
        }
    }

    /// Drops those of the first `count` topics whose lines were found again through a chart, which knows their cluster.
    pub(crate) fn drop_repeated_topics(&mut self, count: usize) {
        let of_charts = self.topics.split_off(count);
        let lines: HashSet<_> = of_charts
            .iter()
            .flat_map(|topic| &topic.config.entries)
            .filter_map(|entry| Some((entry.place()?, &entry.key)))
            .collect();
        self.topics.retain(|topic| {
            let mut own = topic.config.entries.iter().filter_map(|entry| Some((entry.place()?, &entry.key))).peekable();
            own.peek().is_none() || !own.all(|line| lines.contains(&line))
        });
        self.topics.extend(of_charts);
    }

    /// Gives the clusters addresses that only the topics and clients with the same values use.
    fn set_apart(&mut self, variant: &Place) {
        let prefix = variant.to_string().replace(|c: char| !c.is_alphanumeric(), "-") + "/";
        let mut addresses = HashSet::new();
        for cluster in &mut self.clusters {
            cluster.name += &format!(" with {}", variant.file.rsplit('/').next().unwrap_or_default());
            addresses.extend(cluster.addresses.iter().cloned());
            cluster.addresses.iter_mut().for_each(|address| address.insert_str(0, &prefix));
        }
        let of_topics = self.topics.iter_mut().map(|topic| &mut topic.cluster);
        for named in of_topics.chain(self.applications.iter_mut().map(|one| &mut one.cluster)).flatten() {
            let starts = [&[','][..], &[':'], &[':', '.']].map(|ends| named.split(ends).next().unwrap_or_default());
            if let Some(address) = starts.iter().find_map(|start| addresses.get(*start)) {
                *named = format!("{prefix}{address}");
            }
        }
    }

    fn relocate(&mut self, real: &dyn Fn(&Place) -> Place) {
        let relocate = |place: &mut Place| *place = real(place);
        for config in self.configs_mut() {
            relocate(&mut config.place);
            for entry in &mut config.entries {
                if let Origin::Line(place, _) = &mut entry.origin {
                    relocate(place);
                }
            }
        }
        for cluster in &mut self.clusters {
            cluster.version.iter_mut().map(|(_, place)| place).chain(&mut cluster.zookeeper).for_each(relocate);
        }
        self.unread.iter_mut().for_each(|unread| relocate(&mut unread.place));
        self.ignored.iter_mut().for_each(|(place, _)| relocate(place));
        for places in [&mut self.explained, &mut self.unread_producers] {
            *places = places.iter().map(real).collect();
        }
    }
}
