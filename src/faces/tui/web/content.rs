//! What a screen gives a web page in place of cells.

use serde::Serialize;

use super::cells::Run;
use super::command::Button;
use super::markup::Document;
use crate::matrix::figure::Figure;
use crate::matrix::phrase::Phrase;
use crate::theme::Meaning;

/// It has a public name only because [`Screen`](crate::screen::Screen) is a public trait.
pub struct ForPage(pub(crate) Content);

pub(crate) enum Content {
    /// It takes the place of the story.
    Document(Document),
    View(View),
    Dialog(Dialog),
}

/// What stands beside the story.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub(crate) enum View {
    Picture {
        figure: Box<Figure>,
        chosen: Option<Chosen>,
    },
    Branches {
        branches: Vec<Branch>,
        summary: String,
        differences: Vec<Difference>,
        buttons: Vec<Button>,
    },
    Requests(Box<Requests>),
    /// A description, a manifest or a log. The page keeps the end of a log in sight.
    Text {
        lines: Vec<Vec<Run>>,
        follows: bool,
    },
    /// Any other screen, as a terminal shows it, with its keys.
    Cells {
        rows: Vec<Vec<Run>>,
        cursor: Option<Cell>,
        keys: Vec<Button>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub(crate) struct Cell {
    pub(crate) column: u16,
    pub(crate) row: u16,
}

/// What the learner has chosen in the picture, and what can be done with it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Chosen {
    pub(crate) name: String,
    pub(crate) facts: Vec<String>,
    pub(crate) buttons: Vec<Button>,
}

/// A copy of a forked session.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Branch {
    pub(crate) name: String,
    pub(crate) is_in_front: bool,
    pub(crate) figure: Figure,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Difference {
    pub(crate) name: String,
    /// One for each branch.
    pub(crate) states: Vec<Remark>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Remark {
    pub(crate) text: String,
    pub(crate) meaning: Meaning,
}

/// How the requests of one client have ended over time.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Requests {
    pub(crate) clients: Vec<Button>,
    pub(crate) standing: Phrase,
    /// The requests that it sends each second.
    pub(crate) rate: u32,
    pub(crate) columns: Vec<Option<Column>>,
    pub(crate) actions: Vec<Cost>,
    /// The lines of its Pods. Pods that have followed each other share one.
    pub(crate) pods: Vec<Vec<Stretch>>,
    pub(crate) sentences: Vec<Phrase>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Column {
    pub(crate) clock: String,
    pub(crate) answered: u64,
    pub(crate) lost: u64,
}

/// An action of the learner, and how many requests were lost after it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Cost {
    pub(crate) column: u16,
    pub(crate) name: String,
    pub(crate) cost: Remark,
}

/// The columns in which a Pod has been ready.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Stretch {
    pub(crate) from: u16,
    pub(crate) to: u16,
    /// Whether a new Pod takes over at its beginning.
    pub(crate) is_new: bool,
}

/// A menu, a question, or the faults to choose from.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(crate) struct Dialog {
    pub(crate) title: String,
    /// If its rows can be filtered: the words that say so.
    pub(crate) filter: Option<String>,
    pub(crate) rows: Vec<Row>,
    pub(crate) remarks: Vec<Remark>,
    pub(crate) buttons: Vec<Button>,
}

/// Its button is the main one if the row has the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Row {
    pub(crate) button: Button,
    pub(crate) detail: String,
    pub(crate) meaning: Meaning,
}

impl From<Document> for Option<ForPage> {
    fn from(document: Document) -> Self {
        Some(ForPage(Content::Document(document)))
    }
}

impl From<View> for Option<ForPage> {
    fn from(view: View) -> Self {
        Some(ForPage(Content::View(view)))
    }
}

impl From<Dialog> for Option<ForPage> {
    fn from(dialog: Dialog) -> Self {
        Some(ForPage(Content::Dialog(dialog)))
    }
}
