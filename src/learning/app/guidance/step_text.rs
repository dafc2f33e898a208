//! The text of a step, on both sides of its question.

use std::borrow::Cow;
use std::sync::Arc;

use podlab_scenario::format::Step;
use podlab_scenario::markdown::{Document, Node};

use super::question;
use crate::context::Context;

pub struct StepText {
    document: Arc<Document>,
    question_at: usize,
}

impl StepText {
    #[must_use]
    pub fn of(context: &Context<'_>, step: &Step) -> Self {
        let markdown = context.read(&step.say);
        let document = context.document(markdown);
        let find = || question::place(&document.nodes);
        let place = step.predict.as_ref().and_then(|_| {
            context
                .active
                .map_or_else(find, |it| it.view.documents.question_places.get(markdown, find))
        });
        Self { question_at: place.unwrap_or(document.nodes.len()), document }
    }

    /// Without a question, this is the whole text. A colon at its end would announce the question in
    /// place of the commands, so it becomes a full stop.
    #[must_use]
    pub fn opening(&self) -> Cow<'_, [Node]> {
        let mut nodes = Cow::Borrowed(&self.document.nodes[..self.question_at]);
        if !self.trial().is_empty() {
            end_sentence(nodes.to_mut());
        }
        nodes
    }

    /// The commands that answer the question, and all that follows them.
    #[must_use]
    pub fn trial(&self) -> &[Node] {
        &self.document.nodes[self.question_at..]
    }
}

fn end_sentence(nodes: &mut [Node]) {
    match nodes.last_mut() {
        Some(Node::Element(element)) => end_sentence(&mut element.children),
        Some(Node::Text(text)) => {
            for (colon, stop) in [(':', '.'), ('：', '。')] {
                if text.ends_with(colon) {
                    text.pop();
                    text.push(stop);
                }
            }
        }
        _ => {}
    }
}
