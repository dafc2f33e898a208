//! Menus and questions. Their answers are commands, and a command opens them.

use super::Command;
use crate::input::Input;
use crate::listing::Line;
use crate::shared::Shared;

#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    pub title: String,
    /// A text above the items.
    pub question: String,
    /// A text below the items.
    pub note: String,
    pub items: Vec<(String, Command)>,
    /// Among the items that are found.
    pub cursor: usize,
    pub search: Option<Search>,
}

/// The field above a long menu.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    pub typed: Input,
    pub index: Option<Index>,
}

/// What finds items besides their labels.
#[derive(Clone, Debug, PartialEq)]
pub struct Index {
    /// What each item is listed under.
    pub headings: Vec<String>,
    pub find: Shared<Find>,
}

/// Returns the items that fit the typed words, best first.
pub type Find = dyn Fn(&str) -> Vec<usize> + Send + Sync;

impl Menu {
    pub fn new(title: String, items: Vec<(String, Command)>) -> Self {
        Self { title, question: String::new(), note: String::new(), items, cursor: 0, search: None }
    }

    pub fn with_note(self, note: String) -> Self {
        Self { note, ..self }
    }

    pub fn with_cursor(self, cursor: usize) -> Self {
        Self { cursor: cursor.min(self.items.len().saturating_sub(1)), ..self }
    }

    pub fn with_question(self, question: String) -> Self {
        Self { question, ..self }
    }

    pub fn with_search(self, index: Option<Index>) -> Self {
        Self { search: Some(Search { typed: Input::default(), index }), ..self }
    }

    pub fn index(&self) -> Option<&Index> {
        self.search.as_ref()?.index.as_ref()
    }

    pub fn heading(&self, item: usize) -> &str {
        self.index().map_or("", |index| &index.headings[item])
    }

    pub fn found(&self) -> Vec<usize> {
        let typed = self.search.as_ref().map(|search| search.typed.text().to_lowercase());
        let Some(typed) = typed.filter(|it| !it.trim().is_empty()) else {
            return (0..self.items.len()).collect();
        };
        let fits = |text: &str| typed.split_whitespace().all(|it| text.to_lowercase().contains(it));
        let has_fitting_label = |item: &usize| fits(&self.items[*item].0);
        let ranked = self.index().map_or_else(Vec::new, |index| (index.find)(&typed));

        let others = (0..self.items.len()).filter(|item| !ranked.contains(item));
        let (by_label, mut by_heading): (Vec<_>, Vec<_>) = others.partition(has_fitting_label);
        by_heading.retain(|item| fits(self.heading(*item)));
        match ranked.iter().any(has_fitting_label) {
            true => [ranked, by_label, by_heading].concat(),
            false => [by_label, ranked, by_heading].concat(),
        }
    }
}

/// A question, and the command to execute if the answer is yes.
#[derive(Clone, Debug, PartialEq)]
pub struct Confirm {
    pub paragraphs: Vec<String>,
    /// Lines of a file below them, which are never wrapped.
    pub listing: Vec<Line>,
    /// `None` for a question that is answered with yes or no.
    pub offer: Option<Offer>,
    pub command: Option<Command>,
}

/// The words of a dialog that offers to begin something.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub title: String,
    /// The text ids of its buttons.
    pub accept: &'static str,
    pub decline: &'static str,
}

impl Confirm {
    pub fn new(question: String, command: Command) -> Self {
        Self {
            paragraphs: vec![question],
            listing: Vec::new(),
            offer: None,
            command: Some(command),
        }
    }

    pub fn offering(offer: Offer, paragraphs: Vec<String>, command: Command) -> Self {
        Self { paragraphs, listing: Vec::new(), offer: Some(offer), command: Some(command) }
    }

    pub fn answers_or(&self, usual: [&'static str; 2]) -> [&'static str; 2] {
        self.offer.as_ref().map_or(usual, |offer| [offer.accept, offer.decline])
    }
}
