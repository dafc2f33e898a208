//! What a screen gives a web page in place of cells.

use schemars::JsonSchema;
use serde::Serialize;

use super::board::Board;
use super::dashboard::{ObjectActions, Outcome};
use super::messages::Messages;
use crate::button::{Button, ClickedRow, WebCommand};
use crate::markup::run::Run;
use crate::markup::{Document, Node};
use crate::picture::figure::Figure;
use crate::picture::phrase::Phrase;
use crate::remark::Remark;
use crate::symbols::Meaning;

pub enum Content {
    /// It takes the place of the story.
    Document(Document),
    View(View),
    Dialog(Dialog),
}

/// What stands beside the story.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum View {
    Picture {
        figure: Box<Figure>,
        chosen: Option<Box<Chosen>>,
        /// In a lesson, only while a step shows the failure that it has released.
        outcome: Option<Box<Outcome>>,
    },
    Branches {
        branches: Vec<Branch>,
        summary: String,
        differences: Vec<Difference>,
        buttons: Vec<Button>,
    },
    Requests(Box<Requests>),
    /// The tested fixes of a failure.
    Fixes {
        title: String,
        pane: Node,
    },
    Messages(Box<Messages>),
    Board(Board),
    /// A description, a manifest or a log. The page keeps the end of a log in sight.
    Text {
        lines: Vec<Vec<Run>>,
        follows: bool,
    },
    /// Any other screen, as a terminal shows it.
    Cells {
        rows: Vec<Vec<Run>>,
        cursor: Option<Cell>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Cell {
    pub column: u16,
    pub row: u16,
}

/// What the learner has chosen in the picture, and what can be done with it.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Chosen {
    pub name: String,
    pub facts: Vec<String>,
    /// `None` in the first chapter and in an exam.
    pub actions: Option<ObjectActions>,
    pub buttons: Vec<Button>,
}

/// A copy of a forked session.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Branch {
    pub name: String,
    pub is_in_front: bool,
    pub figure: Figure,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Difference {
    pub name: String,
    /// One for each branch.
    pub states: Vec<Remark>,
}

/// How the requests of one client have ended over time.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Requests {
    pub clients: Vec<Button>,
    pub standing: Phrase,
    /// The requests that it sends each second.
    pub rate: u32,
    pub columns: Vec<Option<Column>>,
    pub actions: Vec<Cost>,
    /// The lines of its Pods. Pods that have followed each other share one.
    pub pods: Vec<Vec<Stretch>>,
    pub sentences: Vec<Phrase>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Column {
    pub clock: String,
    pub answered: u64,
    pub lost: u64,
}

/// An action of the learner, and how many requests were lost after it.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub struct Cost {
    pub column: u16,
    pub name: String,
    pub cost: Remark,
}

/// The columns in which a Pod has been ready.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Stretch {
    pub from: u16,
    pub to: u16,
    /// Whether a new Pod takes over at its beginning.
    pub is_new: bool,
}

/// A menu, a question, or the faults to choose from.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
pub struct Dialog {
    pub title: String,
    /// If it has a field, to filter its rows or to write a message: the words in the empty field.
    pub filter: Option<String>,
    pub rows: Vec<Row>,
    pub remarks: Vec<Remark>,
    /// Lines of a file, whose columns matter.
    pub listing: Vec<Remark>,
    pub buttons: Vec<Button>,
}

/// Its button is the main one if the row has the cursor.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[schemars(rename = "DialogRow")]
pub struct Row {
    pub button: Button,
    pub detail: String,
    pub meaning: Meaning,
}

impl Row {
    /// A click chooses the row. If it `opens`, the click also presses enter on it.
    pub fn new(index: usize, label: &str, detail: &str, opens: bool) -> Self {
        let row = ClickedRow { index, label: label.to_owned(), detail: detail.to_owned(), opens };
        let button = Button::new(label, WebCommand::DialogRow(row));
        Self { button, detail: detail.to_owned(), meaning: Meaning::Text }
    }

    pub fn chosen_if(self, is_chosen: bool) -> Self {
        Self { button: self.button.main_if(is_chosen), ..self }
    }
}

impl From<Document> for Option<Content> {
    fn from(document: Document) -> Self {
        Some(Content::Document(document))
    }
}

impl From<View> for Option<Content> {
    fn from(view: View) -> Self {
        Some(Content::View(view))
    }
}

impl From<Dialog> for Option<Content> {
    fn from(dialog: Dialog) -> Self {
        Some(Content::Dialog(dialog))
    }
}
