//! An answer of *why* as a document for a web page.

use podlab_app::symbols::Meaning;
use podlab_app::web::command::{Button, Command};
use podlab_app::web::markdown::listing;
use podlab_app::web::markup::{Document, Listing, Node, Tag};
use podlab_app::why::listing::as_text;
use podlab_app::why::{Reader, Row};

use super::WhyScreen;
use crate::screen_context::ScreenContext;

pub(super) fn document(screen: &WhyScreen, context: &ScreenContext<'_>) -> Option<Document> {
    let reader = Reader::of(context)?;
    let mut nodes = Vec::new();
    // The screen counts its sections, and the links and commands that are not folded away.
    let (mut sections, mut targets) = (0, 0);

    for row in screen.with_answer(context, &reader, |answer| answer.rows(&reader)) {
        if let Row::Heading(title) = row {
            let is_open =
                screen.unfolded.is(&title, context) && !screen.costs_hint(context, &title);
            let title = match screen.costs_hint(context, &title) {
                true => context.sentence("why-costs-hint", &[("title", &title)]),
                false => title,
            };
            let command = Some(Command::Answer { place: sections });
            nodes.push(Node::Fold { title, is_open, command, children: Vec::new() });
            sections += 1;
            continue;
        }

        let siblings = match nodes.last_mut() {
            Some(Node::Fold { is_open: false, .. }) => continue,
            Some(Node::Fold { children, .. }) => children,
            _ => &mut nodes,
        };
        let is_target = matches!(row, Row::Link { .. } | Row::Command(_));
        siblings.extend(node(row, targets));
        targets += usize::from(is_target);
    }

    let title = screen.subject.to_string();
    Some(Document {
        key: format!("why {title}"),
        label: context.text("page-why"),
        title,
        back: None,
        nodes,
    })
}

/// `index` is the number that the row has if it is a link.
fn node(row: Row, index: usize) -> Option<Node> {
    Some(match row {
        Row::Title { status, .. } if status.is_empty() => return None,
        Row::Title { status, meaning, .. } => Node::Status { meaning, text: status },
        Row::Heading(title) => Tag::H2.with_text(title),
        Row::Paragraph(text, _) => Tag::P.with_text(text),
        Row::Item(text, Meaning::Text) => Tag::Ul.around(vec![Tag::Li.with_text(text)]),
        Row::Item(text, meaning) | Row::Detail(text, meaning @ (Meaning::Good | Meaning::Bad)) => {
            Node::Status { meaning, text }
        }
        Row::Detail(text, _) => Tag::Small.with_text(text),
        Row::Root(text) => Node::note(Meaning::Warning, "", vec![Tag::P.with_text(text)]),
        Row::Link { name, text, .. } => {
            // Many findings begin with the name, which is then said once.
            let rest = match text.strip_prefix(&name) {
                Some(rest) => rest.to_owned(),
                None if text.is_empty() => text,
                None => format!(": {text}"),
            };
            let link = Node::Action(Button::new(name, Command::Follow { index }));
            Node::Cause { children: vec![link, Node::Text(rest)] }
        }
        Row::Command(commands) => {
            let run = Some(Command::Run { line: commands.replace('\n', "; "), node: None });
            Node::Listing(Listing { run, ..listing(&commands, "") })
        }
        Row::Listing(lines) => Node::Listing(listing(&as_text(&lines), "")),
        Row::Moment { clock, text, .. } => Node::Moment { clock, text },
    })
}
