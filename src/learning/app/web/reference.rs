//! What a search of the reference finds.

use super::markdown::Reader;
use crate::button::{Button, WebCommand};
use crate::context::Context;
use crate::markup::{Node, Tag};

const FOUND_MAX: usize = 8;

/// The title and the first paragraph of each entry, the best first.
pub fn found(context: &Context<'_>, words: &str) -> Vec<Node> {
    let mut nodes = Vec::new();
    for entry in context.course().glossary().search(words).into_iter().take(FOUND_MAX) {
        let open = WebCommand::Reference { name: Some(entry.name.clone()) };
        let title = Button::new(entry.title.get(context.language()), open);
        nodes.push(Tag::H3.around(vec![Node::Action(title)]));
        nodes.extend(
            Reader::inert(context).read(entry.is.get(context.language())).into_iter().take(1),
        );
    }
    if nodes.is_empty() {
        nodes.push(Tag::P.with_text(context.text("page-no-entry")));
    }
    nodes
}
