//! A story in pages as blocks of the plain mode. Commands and folds have numbers to type.

use podlab_scenario::Lesson;
use podlab_scenario::pages::document::{Content, Marker, Snippet};
use podlab_scenario::pages::{Document, Pages, SetUp};

use super::block::{Block, from_markdown};
use crate::context::Context;
use crate::guidance::pages;

/// What a number stands for.
pub enum Numbered {
    Command(Snippet),
    Text(Vec<Block>),
}

/// The parts that have a number; the first has 1. The number behind the last is that of the links.
fn numbered(document: &Document) -> Vec<usize> {
    let parts = document.parts.iter().enumerate();
    let with_number = parts.filter(|(_, part)| match &part.content {
        Content::Prose(_) => false,
        Content::Fold { .. } => true,
        Content::Inline(code) | Content::Block(code) => {
            code.is_shell() && code.marker != Marker::Inert
        }
    });
    with_number.map(|(index, _)| index).collect()
}

pub fn page(context: &Context<'_>, all: &Pages, index: usize) -> Vec<Block> {
    let page = all.get(index);
    let name = pages::name(context, all, index);
    let heading = if page.title.is_empty() { name } else { format!("{name}: {}", page.title) };

    let document = page.document();
    let mut blocks = vec![Block::Heading(heading)];
    blocks.extend(contents(context, document, None));
    if !document.links.is_empty() {
        let line = (numbered(document).len() + 1).to_string();
        blocks.push(fold_choice(context, line, &context.text("pages-links")));
    }
    blocks
}

/// What stands directly in a fold, or else outside all of them.
fn contents(context: &Context<'_>, document: &Document, fold: Option<usize>) -> Vec<Block> {
    let numbered = numbered(document);
    let mut blocks = Vec::new();

    for (index, part) in document.parts.iter().enumerate().filter(|(_, part)| part.fold == fold) {
        let number = numbered.binary_search(&index).ok().map(|place| (place + 1).to_string());
        match (&part.content, number) {
            (Content::Prose(text), _) => blocks.extend(from_markdown(text)),
            (Content::Fold { summary, .. }, Some(line)) => {
                blocks.push(fold_choice(context, line, &pages::summary(context, summary)));
            }
            (Content::Inline(snippet) | Content::Block(snippet), Some(line)) => {
                let code = snippet.code.clone();
                if code.contains('\n') {
                    blocks.push(Block::Code(code));
                    blocks.push(Block::Choice { line, label: context.text("pages-plain-run") });
                } else {
                    blocks.push(Block::Choice { line, label: code });
                }
            }
            (Content::Block(snippet), None) => blocks.push(Block::Code(snippet.code.clone())),
            (Content::Inline(_) | Content::Fold { .. }, None) => {}
        }
    }
    blocks
}

fn fold_choice(context: &Context<'_>, line: String, summary: &str) -> Block {
    Block::Choice { line, label: context.sentence("pages-plain-show", &[("summary", summary)]) }
}

/// `None` if the line is no number on the page that is shown.
pub fn choose(context: &Context<'_>, line: &str) -> Option<Numbered> {
    let lesson = context.session()?.lesson();
    let document = lesson.scenario().pages()?.get(lesson.shown()).document();
    let place = line.parse::<usize>().ok()?.checked_sub(1)?;

    let numbered = numbered(document);
    if place == numbered.len() && !document.links.is_empty() {
        let links = document.links.iter().map(|link| format!("{}: {}", link.text, link.address));
        return Some(Numbered::Text(
            links.map(|text| Block::Item { number: None, text }).collect(),
        ));
    }

    let index = *numbered.get(place)?;
    Some(match document.parts[index].snippet() {
        Some(snippet) => Numbered::Command(snippet.clone()),
        None => Numbered::Text(contents(context, document, Some(index))),
    })
}

pub(crate) fn set_up_ended(context: &Context<'_>, set_up: &SetUp) -> Block {
    Block::Text(
        pages::trouble(context, set_up).unwrap_or_else(|| context.text("pages-plain-ready")),
    )
}

pub fn finish(context: &Context<'_>, lesson: &Lesson, all: &Pages) -> Vec<Block> {
    let mut blocks = page(context, all, lesson.shown());
    blocks.insert(1, Block::Text(pages::conclusion(context, lesson)));
    blocks
}
