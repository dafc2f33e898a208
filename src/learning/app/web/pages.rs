//! One page of a story in pages as a document, with the buttons that check it and turn it.

use podlab_scenario::pages as written;
use podlab_scenario::pages::document::{Content, Marker, Snippet};
use podlab_scenario::pages::{CheckState, PageKind, Pages, Verdict};

use super::buttons;
use super::markdown::{Reader, listing};
use crate::button::{Button, WebCommand};
use crate::context::Context;
use crate::guidance::pages;
use crate::markup::{Document, Listing, Node, Tag};
use crate::state::active_session::ActiveSession;
use crate::state::reading::Item;
use crate::symbols::Meaning;

pub fn document(context: &Context<'_>, active: &ActiveSession, all: &Pages) -> Document {
    let (lesson, number) = (active.session.lesson(), active.view.reading.page);
    let page = all.get(number);
    let mut nodes = Vec::new();

    if all.kind(number) == PageKind::Finish {
        let meaning = if lesson.is_solved() { Meaning::Good } else { Meaning::Warning };
        nodes.push(Node::note(meaning, pages::conclusion(context, lesson), Vec::new()));
    }
    let set_ups = lesson.set_ups().iter().filter(|it| it.page + 1 >= number);
    let troubles = set_ups.filter_map(|set_up| pages::trouble(context, set_up));
    nodes.extend(troubles.map(|trouble| Node::note(Meaning::Warning, trouble, Vec::new())));

    let mut setter =
        Setter { context, active, document: page.document(), reader: Reader::new(context) };
    nodes.extend(setter.parts(None));
    nodes.extend(result(context, active));
    nodes.push(Node::buttons(buttons(context, active)));

    let lesson_title = context.read(&lesson.scenario().spec().title);
    let name = pages::name(context, all, number);
    let (label, title) = match page.title.is_empty() {
        true => (name, lesson_title.to_owned()),
        false => (format!("{lesson_title} · {name}"), page.title.to_string()),
    };
    Document { key: format!("page {number}"), label, title, back: None, nodes }
}

struct Setter<'s> {
    context: &'s Context<'s>,
    active: &'s ActiveSession,
    document: &'s written::Document,
    reader: Reader<'s>,
}

impl Setter<'_> {
    /// The parts that stand directly in a fold, or with `None` in no fold.
    fn parts(&mut self, fold: Option<usize>) -> Vec<Node> {
        let (document, reading) = (self.document, &self.active.view.reading);
        let mut nodes = Vec::new();

        for (index, part) in document.parts.iter().enumerate().filter(|(_, it)| it.fold == fold) {
            match &part.content {
                Content::Prose(prose) => {
                    self.reader.claimed = self.inline_after(index);
                    nodes.extend(self.reader.read(prose));
                }
                Content::Inline(_) => {}
                Content::Block(snippet) => nodes.push(self.block(index, snippet)),
                Content::Fold { summary, .. } => {
                    let is_open = reading.is_open(document, Item::Part(index));
                    nodes.push(Node::Fold {
                        title: pages::summary(self.context, summary),
                        is_open,
                        command: Some(WebCommand::Part { index }),
                        children: if is_open { self.parts(Some(index)) } else { Vec::new() },
                    });
                }
            }
        }
        nodes
    }

    /// The marked code that stands in the prose with this index.
    fn inline_after(&self, prose: usize) -> Vec<Button> {
        let later = self.document.parts.iter().enumerate().skip(prose + 1);
        let inline = later.map_while(|(index, part)| match &part.content {
            Content::Inline(snippet) => Some((index, snippet)),
            _ => None,
        });
        let marked = inline.filter(|(_, snippet)| snippet.marker != Marker::Inert);
        marked
            .map(|(index, snippet)| Button::new(&snippet.code, WebCommand::Part { index }))
            .collect()
    }

    fn block(&self, index: usize, snippet: &Snippet) -> Node {
        let reading = &self.active.view.reading;
        let next = reading.next_command(self.active.session.lesson());
        let plain = listing(&snippet.code, &snippet.language);
        let command = Some(WebCommand::Part { index });

        Node::Listing(match snippet.marker {
            Marker::Inert => Listing { copied: None, ..plain },
            Marker::None | Marker::Copy => Listing { on_copy: command, ..plain },
            Marker::Exec | Marker::ExecInterrupt => Listing {
                run: command,
                is_next: next.is_some_and(|(part, _)| part == index),
                has_run: reading.has_run(index),
                ..plain
            },
        })
    }
}

/// What the check of the page has found, and what is being waited for.
fn result(context: &Context<'_>, active: &ActiveSession) -> Vec<Node> {
    let (lesson, page) = (active.session.lesson(), active.view.reading.page);
    let mut nodes = Vec::new();

    if let Some(CheckState::Ended { verdict, output, .. }) = lesson.check(page) {
        let meaning = if *verdict == Verdict::Passed { Meaning::Good } else { Meaning::Bad };
        let output = (!output.trim().is_empty()).then(|| Node::Listing(listing(output, "text")));
        nodes.push(Node::note(meaning, pages::verdict(context, *verdict), Vec::from_iter(output)));
    }
    if lesson.is_skipped(page) {
        nodes.push(Node::note(Meaning::Warning, context.text("pages-skipped"), Vec::new()));
    }

    let now = active.session.now();
    if lesson.is_checking() {
        nodes.push(Tag::Small.with_text(context.text("page-checking")));
    } else if let Some(since) = pages::setting_up_since(lesson, now) {
        let values = [("seconds", now.since(since).as_secs().into())];
        nodes.push(Tag::Small.with_text(context.locale.with("pages-setting-up", &values)));
    }
    nodes
}

fn buttons(context: &Context<'_>, active: &ActiveSession) -> Vec<Button> {
    let (lesson, reading) = (active.session.lesson(), &active.view.reading);
    let button = |text, command| Button::new(context.text(text), command);
    let back =
        reading.page.checked_sub(1).map(|page| button("page-back", WebCommand::Turn { page }));
    let mut buttons = Vec::from_iter(back);

    if reading.is_looking_back() {
        buttons
            .push(button("page-go-on", WebCommand::Turn { page: reading.page + 1 }).main_if(true));
    } else if lesson.awaits_check() {
        let has_failed = matches!(lesson.check(reading.page), Some(CheckState::Ended { .. }));
        buttons.extend(has_failed.then(|| button("pages-skip", WebCommand::Skip)));
        let text = if has_failed { "pages-check-again" } else { "pages-check" };
        buttons.push(button(text, WebCommand::Check).main_if(true));
    } else {
        // Enter would first offer the commands that are left.
        buttons
            .extend(buttons::way_on(context, lesson).map(|button| Button { keys: None, ..button }));
    }
    buttons
}
