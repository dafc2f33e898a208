//! What a click can mean, and what the panes have shown that the bars refer to.

use schemars::JsonSchema;
use serde::Serialize;

use crate::command::Command;
use crate::state::reading::Item;
use crate::symbols::Meaning;
use crate::tab::Tab;
use crate::topology_item::TopologyItem;

/// What a part of a frame stands for.
#[derive(Clone, Debug, PartialEq)]
pub enum Target {
    /// The background of a pane. It hides what lies behind, and bounds a selection of text.
    Pane,
    /// Beside a box in front. A click closes that.
    Outside,
    /// A command for the screen that has drawn it.
    Button(Command),
    /// A row of a list. A click selects it, and then presses enter if it `opens`.
    Row {
        index: usize,
        opens: bool,
    },
    /// A row that the first click opens: a lesson, an answer, an entry of a menu.
    Choice(usize),
    /// A Pod, a node or a component. A click selects it, and the next one opens its menu.
    Item {
        item: TopologyItem,
        is_selected: bool,
    },
    /// It goes to the prompt: that of `node`, or else of the workstation.
    Command {
        line: String,
        node: Option<String>,
    },
    /// Code, a fold or a button of a page, whose first row in sight is `top`.
    OnPage {
        item: Item,
        top: usize,
    },
    /// It opens the entry of the reference that has this name.
    Term(&'static str),
    /// It goes to the clipboard, and into an editor that is open.
    Copy(String),
    /// The running cluster of home, and the action that opens one like it.
    Cluster(Command),
    /// It does what a key for this command does.
    Key(Command),
    Tab(Tab),
    Home,
    /// The line of the time bar.
    Time,
    Border(Border),
}

/// An edge between panes that can be dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Border {
    /// Between the story and what is beside it.
    Story,
    /// Above the shell.
    Shell,
}

/// What the screens have drawn that the bars refer to.
#[derive(Debug, Default)]
pub struct Seen {
    /// Whether the options of a question, or the end of the debrief, are still below the story.
    pub must_read_on: bool,
    /// What to do next on the page of a story in pages.
    pub page_advice: Option<(String, Meaning)>,
    pub has_more_reference: bool,
    /// What a long output has left of the story and the picture.
    pub body: Body,
    /// Whether the words at the prompt have found an entry in the index of the reference.
    pub has_found_entry: bool,
    /// How many sections an answer of *why* has that a number unfolds.
    pub why_sections: Option<usize>,
    pub is_why_open: bool,
    /// What can be done in the pane of the lab.
    /// Whether the inspector has more than one page.
    pub has_pages: bool,
    pub lab_offers: Vec<crate::markup::lab_pane::Offer>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Body {
    #[default]
    Whole,
    Shortened,
    Hidden,
}

/// What the mouse can do in an area, for a caller that sets the shape of the pointer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Gesture {
    /// Nothing but to select text.
    Select,
    Click,
    DragSideways,
    DragUpAndDown,
}

impl Target {
    pub fn gesture(&self) -> Gesture {
        match self {
            Self::Pane | Self::Outside => Gesture::Select,
            Self::Time | Self::Border(Border::Story) => Gesture::DragSideways,
            Self::Border(Border::Shell) => Gesture::DragUpAndDown,
            _ => Gesture::Click,
        }
    }

    /// Whether a drag that begins here selects text. A click then counts when the button comes up.
    pub fn is_text(&self) -> bool {
        matches!(
            self,
            Self::Pane
                | Self::Outside
                | Self::Row { .. }
                | Self::Command { .. }
                | Self::OnPage { .. }
                | Self::Term(_)
                | Self::Copy(_)
        )
    }
}
