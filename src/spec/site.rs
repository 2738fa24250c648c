//! `spec --html`: the specs as linked pages, each rule with the diagram of its mutant.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context as _, anyhow};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use bellwether_check::progress_bar;
use bellwether_model::bound::line;
use bellwether_model::check::{self, Mutants, Request};
use maud::{Markup, PreEscaped, html};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::facts::FOLD;
use super::pages::{PAGES, PICTURES};
use crate::report::{page, save};

/// The markup to add at the end of a section, by the anchor of its heading.
type Additions = BTreeMap<String, Markup>;

/// Explores every mutant, and writes all pages. Returns their number.
pub(super) fn write(directory: &Path, shows_progress: bool) -> anyhow::Result<usize> {
    let create =
        |folder: &Path| std::fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()));
    create(directory)?;
    let mutants = mutants(Mutants::All, shows_progress)?;
    for (path, text) in PAGES {
        let file = directory.join(file_of(path));
        file.parent().map_or(Ok(()), create)?;
        save(&file, &render(path, text, &mutants))?;
    }
    Ok(PAGES.len())
}

fn mutants(mutants: Mutants, shows_progress: bool) -> anyhow::Result<Additions> {
    let request = Request { mutants, ..Request::default() };
    let bar = progress_bar(shows_progress).with_message("exploring the mutants");
    let found = check::run(&request, Some(&|_| bar.tick())).map_err(|why| anyhow!(why))?;
    bar.finish_and_clear();
    let mut additions = Additions::new();
    for mutant in found.models.iter().flat_map(|model| &model.mutants) {
        let example = found.counterexamples.iter().find(|example| example.mutant == Some(mutant.rule));
        let shown = html! {
            p { em { "Without this rule." } " In the bound " code { (line(&mutant.bound)) } ", "
                @match mutant.caught_by {
                    Some(invariant) => { a href=(link_to(invariant)) { (invariant) } " is violated:" }
                    None => { "no invariant is violated in " (mutant.distinct) " states." }
                }
            }
            @if let Some(example) = example { (page::counterexample(example, html! {}, false)) }
        };
        additions.insert(anchor(&format!("rule[{}]", mutant.rule)), shown);
    }
    Ok(additions)
}

/// The link to an invariant from a rule. The pages of both are at the top of the directory.
fn link_to(invariant: &str) -> String {
    let heading = format!("invariant[{invariant}]");
    let page = PAGES.iter().find(|(_, text)| text.contains(&format!("### {heading}")));
    format!("{}#{}", page.map(|(path, _)| file_of(path)).unwrap_or_default(), anchor(&heading))
}

/// Where a page goes within the directory.
fn file_of(path: &str) -> String {
    path.trim_start_matches("specs/").replace("SUMMARY", "index").replace(".md", ".html")
}

/// The anchor that GitHub gives a heading, which the pages' links rely on.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Translates a link of a page. `None` if it leads to a file of the repository that is not one of the pages.
fn address(page: &str, link: &str) -> Option<String> {
    if link.starts_with('#') || link.contains("://") {
        return Some(link.to_owned());
    }
    let (file, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
    let mut target: Vec<&str> = page.split('/').collect();
    target.pop();
    for part in file.split('/') {
        match part {
            ".." => drop(target.pop()),
            _ => target.push(part),
        }
    }
    let target = target.join("/");
    PAGES.iter().any(|(path, _)| *path == target).then(|| format!("{}{}{fragment}", top(page), file_of(&target)))
}

/// A picture as a `data:` address, because a page may load nothing from elsewhere. `None` for the picture of a mutant.
fn embedded(link: &str) -> Option<String> {
    let (_, picture) = PICTURES.iter().find(|(path, _)| path.ends_with(link))?;
    Some(format!("data:image/svg+xml;base64,{}", BASE64_STANDARD.encode(picture)))
}

/// The relative path from a page to the top of the directory.
fn top(page: &str) -> String {
    "../".repeat(file_of(page).matches('/').count())
}

fn render(path: &str, text: &str, additions: &Additions) -> String {
    let parsed: Vec<Event<'_>> = Parser::new_ext(text, Options::ENABLE_TABLES).collect();
    let (mut events, mut title, mut linked) = (Vec::new(), None, false);
    let mut pending: Option<&Markup> = None;
    let raw = |markup: &Markup| Event::Html(markup.0.clone().into());
    let mut remaining = parsed.iter().enumerate();
    while let Some((nth, event)) = remaining.next() {
        match event.clone() {
            Event::Start(Tag::Image { link_type, dest_url, title, id }) => match embedded(&dest_url) {
                Some(data) => events.push(Event::Start(Tag::Image { link_type, dest_url: data.into(), title, id })),
                // The diagram of a mutant is among the additions, together with the state after each step.
                None => drop(remaining.find(|(_, event)| matches!(event, Event::End(TagEnd::Image)))),
            },
            Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
                let heading = heading(&parsed[nth..]);
                let id = anchor(&heading);
                events.extend(std::mem::replace(&mut pending, additions.get(&id)).map(raw));
                events.push(Event::Start(Tag::Heading { level, id: Some(id.into()), classes, attrs }));
                title.get_or_insert(heading);
            }
            Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
                let address = address(path, &dest_url);
                linked = address.is_some();
                events.extend(address.map(|to| Event::Start(Tag::Link { link_type, dest_url: to.into(), title, id })));
            }
            Event::End(TagEnd::Link) => events.extend(linked.then_some(Event::End(TagEnd::Link))),
            Event::Html(comment) if comment.starts_with("<!--") => {}
            Event::Html(fold) if FOLD.contains(&fold.trim()) => events.push(Event::Html(fold)),
            Event::Html(text) | Event::InlineHtml(text) => events.push(Event::Text(text)),
            event => events.push(event),
        }
    }
    events.extend(pending.map(raw));
    let mut body = String::new();
    pulldown_cmark::html::push_html(&mut body, events.into_iter());
    let body =
        html! { nav { a href={ (top(path)) "index.html" } { "Bellwether's specifications" } } (PreEscaped(body)) };
    page::page(&title.unwrap_or_default(), body)
}

/// The text of the heading with which these events begin.
fn heading(events: &[Event<'_>]) -> String {
    let inside = events.iter().take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_))));
    let texts = inside.filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}

#[cfg(test)]
mod tests {
    use bellwether_trace::Rule;

    use super::*;

    #[test]
    fn a_rule_is_followed_by_its_mutant_and_every_link_leads_to_an_anchor() {
        let mutants = mutants(Mutants::One(Rule::AckHighWatermark), false).unwrap();
        let site: BTreeMap<String, String> =
            PAGES.iter().map(|(path, text)| (file_of(path), render(path, text, &mutants))).collect();
        let (_, rule) = site["acks.html"].split_once(r#"<h3 id="ruleacksall-high-watermark">"#).unwrap();
        let section = rule.split("<h3").next().unwrap();
        assert!(section.contains("<svg") && section.contains("Fewer replicas than"), "{section}");
        assert!(site["acks.html"].contains(r#"<img src="data:image/svg"#) && site["acks.html"].contains(FOLD[0]));

        let mut links = 0;
        for (file, text) in &site {
            let all = text.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
            for link in all.filter(|link| !link.contains("://")) {
                let (target, id) = link.split_once('#').unwrap_or((link, ""));
                let depth = if target.is_empty() { 0 } else { file.matches('/').count() };
                let target = target.strip_prefix(&"../".repeat(depth)).unwrap();
                let page = site.get(if target.is_empty() { file.as_str() } else { target });
                assert!(
                    page.is_some_and(|page| id.is_empty() || page.contains(&format!("id=\"{id}\""))),
                    "{file}: {link}"
                );
                links += 1;
            }
        }
        assert!(links > 400, "{links}");
    }

    #[test]
    fn a_link_out_of_the_specs_and_markup_become_text() {
        let page = render("specs/a.md", "# A\n\n[the tour](../docs/checking.md) of <b>x</b>", &Additions::new());
        assert!(page.contains("<p>the tour of &lt;b&gt;x&lt;/b&gt;</p>"), "{page}");
    }
}
