//! Shows an entry of the reference, or its index, in the place of the story or beside the task of
//! an exam. It stays in sight beside an editor.

use podlab_scenario::glossary::Entry;

use super::Screen;
use crate::button::WebCommand;
use crate::context::Context;
use crate::markup::{Document, Node};
use crate::pane::reference;
use crate::screen_name::ScreenName;
use crate::web::content::Content;
use crate::web::markdown::Reader;
use crate::web::reference::found;

pub struct ReferenceScreen {
    /// `None` for the index.
    pub entry: Option<&'static Entry>,
    pub top: usize,
    /// What a web page searches the reference for.
    search: String,
}

impl ReferenceScreen {
    pub fn new(entry: Option<&'static Entry>) -> Self {
        Self { entry, top: 0, search: String::new() }
    }
}

impl Screen for ReferenceScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Reference
    }

    fn title(&self, context: &Context<'_>) -> String {
        let title = self.entry.map(|entry| entry.title.get(context.language()).to_owned());
        title.unwrap_or_else(|| context.text("docs-title"))
    }

    fn scroll_to(&mut self, top: usize) {
        self.top = top;
    }

    fn receive_text(&mut self, words: &str) {
        words.clone_into(&mut self.search);
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let mut reader = Reader::new(context);
        reader.links_names = true;
        let mut nodes = match self.entry {
            _ if !self.search.is_empty() => found(context, &self.search),
            Some(entry) => {
                reader.pass_over(entry);
                reader.read(&reference::entry(entry, context.lesson_list, context.locale))
            }
            None => reader.read(&reference::searched_index(context, context.session()?.lesson())),
        };
        for node in &mut nodes {
            if let (Node::Listing(listing), Some(entry)) = (node, self.entry)
                && listing.copied.as_deref().map(str::trim) == entry.annotated().map(str::trim)
            {
                listing.copied = entry.example();
                listing.on_copy = entry.example().map(|text| WebCommand::Paste { text });
            }
        }
        nodes.insert(0, Node::Search { words: self.search.clone() });
        let (key, label) =
            (format!("entry {}", self.title(context)), context.text("page-reference"));
        let title =
            if self.search.is_empty() { self.title(context) } else { context.text("docs-title") };
        Document { key, label, title, back: None, nodes }.into()
    }
}
