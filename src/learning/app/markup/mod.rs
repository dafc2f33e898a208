//! A text as a tree of elements. It has no place for HTML, so nothing in it can run a script.

pub mod lab_pane;
pub mod run;

use podlab_model::ObjectKey;
use schemars::JsonSchema;
use serde::Serialize;

use crate::button::{Button, WebCommand};
use crate::symbols::Meaning;
use crate::text::is_default;
use lab_pane::LabBlock;
use run::Run;

/// What stands in the story's pane.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
pub struct Document {
    /// When it changes, the page begins at the top.
    pub key: String,
    /// The words above the title.
    pub label: String,
    pub title: String,
    /// The way back from what has taken the place of the story.
    pub back: Option<Button>,
    pub nodes: Vec<Node>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Node {
    Element {
        tag: Tag,
        children: Vec<Node>,
    },
    Numbered {
        start: u64,
        children: Vec<Node>,
    },
    /// Its address begins with `http` or `mailto`.
    Link {
        address: String,
        children: Vec<Node>,
    },
    /// Its source is a `data:` address.
    Image {
        source: String,
        description: String,
    },
    /// A word that the reference explains.
    Term {
        text: String,
        title: String,
        definition: Vec<Node>,
        more: Button,
    },
    /// Code or a key within a sentence, on which a click does something.
    Action(Button),
    Listing(Listing),
    Buttons {
        buttons: Vec<Button>,
    },
    /// A hint, a verdict or a warning, set off from the text.
    Note {
        meaning: Meaning,
        title: String,
        children: Vec<Node>,
    },
    /// Without a command, the page folds and unfolds it by itself.
    Fold {
        title: String,
        is_open: bool,
        command: Option<WebCommand>,
        children: Vec<Node>,
    },
    Question {
        label: String,
        children: Vec<Node>,
        choices: Vec<Choice>,
    },
    /// The tasks of an exam. Many have only their numbers.
    Tasks {
        tasks: Vec<TaskEntry>,
        has_titles: bool,
    },
    /// A sentence behind the mark of its meaning.
    Status {
        meaning: Meaning,
        text: String,
    },
    /// A step on the way from a symptom to its root.
    Cause {
        children: Vec<Node>,
    },
    /// Something that happened, and when.
    Moment {
        clock: String,
        text: String,
    },
    /// The field in which the reference is searched.
    Search {
        words: String,
    },
    /// A [pane of the lab](crate::markup::lab_pane::Pane).
    Lab {
        search: Option<String>,
        blocks: Vec<LabBlock>,
        details: Vec<LabBlock>,
        /// The step of a scenario, below the details.
        step: Vec<Node>,
        /// The page gets them with the picture.
        #[serde(skip)]
        marked: Vec<ObjectKey>,
        buttons: Vec<Button>,
    },
    #[serde(untagged)]
    Text(String),
}

/// Each is serialised as the name of its element in HTML.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Tag {
    P,
    H2,
    H3,
    Blockquote,
    Ul,
    Li,
    Table,
    Thead,
    Tbody,
    Tr,
    Th,
    Td,
    Strong,
    Em,
    Del,
    Code,
    Small,
    Span,
    Br,
    Hr,
}

/// A block of code.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Listing {
    pub lines: Vec<Vec<Run>>,
    pub run: Option<WebCommand>,
    /// What its button puts on the clipboard, and what that button does besides.
    pub copied: Option<String>,
    pub on_copy: Option<WebCommand>,
    #[serde(skip_serializing_if = "is_default")]
    pub is_next: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub has_run: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Choice {
    pub children: Vec<Node>,
    pub is_chosen: bool,
    /// `None` while it is not known whether it is right.
    pub is_right: Option<bool>,
    /// `None` once the question is closed.
    pub command: Option<WebCommand>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaskEntry {
    pub title: String,
    pub points: String,
    pub is_chosen: bool,
    pub is_flagged: bool,
    pub is_answered: bool,
    pub command: WebCommand,
}

impl Tag {
    pub fn around(self, children: Vec<Node>) -> Node {
        Node::Element { tag: self, children }
    }

    pub fn with_text(self, text: impl Into<String>) -> Node {
        self.around(vec![Node::Text(text.into())])
    }
}

impl Node {
    pub fn note(meaning: Meaning, title: impl Into<String>, children: Vec<Self>) -> Self {
        Self::Note { meaning, title: title.into(), children }
    }

    pub(crate) fn buttons(buttons: impl IntoIterator<Item = Button>) -> Self {
        Self::Buttons { buttons: buttons.into_iter().collect() }
    }
}
