//! The menu, the tested fixes, a challenge and a scenario's guide as blocks.
//! The terminal and the page only draw it.

use podlab_model::ObjectKey;
use podlab_session::Session;
use schemars::JsonSchema;
use serde::Serialize;

use super::{Document, Node};
use crate::button::{Button, Key, WebCommand};
use crate::command::entries;
use crate::context::Context;
use crate::outcome::chart::Bar;
use crate::outcome::report::{Report, Sentence};
use crate::symbols::Meaning;

#[derive(Default)]
pub struct Pane {
    pub title: String,
    /// What has been typed, in a pane that can be searched.
    pub search: Option<String>,
    pub blocks: Vec<LabBlock>,
    /// About the chosen row. It stays in sight below the rest.
    pub details: Vec<LabBlock>,
    pub offers: Vec<Offer>,
    /// What the picture marks, because it would be hit.
    pub marked: Vec<ObjectKey>,
    /// The indices of the rows that are not available.
    pub dimmed: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum LabBlock {
    Row {
        index: usize,
        look: RowLook,
        title: String,
        detail: String,
        is_chosen: bool,
    },
    /// The present wait has no index.
    Moment {
        index: Option<usize>,
        clock: String,
        sentences: Vec<Sentence>,
        is_chosen: bool,
    },
    Paragraph {
        sentences: Vec<Sentence>,
    },
    /// A line above an account, about what was before it.
    Remark {
        text: String,
    },
    Commands {
        lines: Vec<String>,
    },
    /// Lines that are added to a manifest.
    Manifest {
        text: String,
    },
    ChartHeading {
        title: String,
        measure: String,
    },
    /// The failure without a protection has no index.
    Bar {
        index: Option<usize>,
        bar: Bar,
        is_chosen: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum RowLook {
    Folded,
    Unfolded,
    Failure,
    Repair,
    /// It leads to a lesson.
    Elsewhere,
    /// A view, or a command of the session.
    Command,
    /// On a board, a failure that has not been tried.
    Coming,
    /// One that has an account. That follows its row if it is chosen.
    Begun,
    /// A row of the history that is no longer in effect.
    Ended,
    /// On a board, a failure that was survived.
    Survived,
}

/// Something that a key or a button does in the pane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offer {
    pub key: Key,
    /// As one presses it, unless the table says that.
    pub name: Option<&'static str>,
    /// The text id of what it does.
    pub hint: &'static str,
}

impl Offer {
    /// As one presses it.
    #[must_use]
    pub fn keys(&self) -> String {
        let of_table = || entries::keys_from_shell(&self.key.action());
        self.name.map(str::to_owned).or_else(of_table).unwrap_or_default()
    }

    pub(crate) fn of(key: Key, hint: &'static str) -> Self {
        Self { key, name: None, hint }
    }

    pub(crate) fn enter(hint: &'static str) -> Self {
        Self { key: Key::Enter, name: Some("enter"), hint }
    }
}

impl LabBlock {
    pub(crate) fn say(text: String, meaning: Meaning) -> Self {
        Self::Paragraph { sentences: vec![Sentence::new(text, meaning)] }
    }

    /// An account. Its moments are numbered from `first_index`.
    pub(crate) fn of_report(
        context: &Context<'_>,
        session: &Session,
        report: Report,
        first_index: usize,
    ) -> Vec<Self> {
        let viewed = report.moment_at(session.now()).filter(|_| session.is_in_the_past());
        let moments = report.moments.into_iter().enumerate().map(|(index, moment)| Self::Moment {
            index: Some(first_index + index),
            clock: moment.clock(),
            sentences: moment.sentences,
            is_chosen: viewed == Some(index),
        });
        let wait = report.wait.map(|wait| Self::Moment {
            index: None,
            clock: context.text("lab-now"),
            sentences: vec![Sentence::new(wait, Meaning::Busy)],
            is_chosen: false,
        });

        let earlier = report.earlier.map(|text| Self::Remark { text });
        let result =
            (!report.result.is_empty()).then_some(Self::Paragraph { sentences: report.result });
        let verdicts =
            (!report.verdicts.is_empty()).then_some(Self::Paragraph { sentences: report.verdicts });
        earlier.into_iter().chain(moments).chain(wait).chain(result).chain(verdicts).collect()
    }

    pub(crate) fn commands(commands: &[String]) -> Self {
        Self::Commands {
            lines: commands.iter().flat_map(|it| it.lines()).map(str::to_owned).collect(),
        }
    }
}

impl Pane {
    /// For a web page. `command` sends a key to the screen that has this pane.
    #[must_use]
    pub fn into_node(self, context: &Context<'_>, command: fn(Key) -> WebCommand) -> Node {
        let buttons = self.offers.iter().map(|offer @ &Offer { key, hint, .. }| {
            Button::new(context.text(hint), command(key))
                .with_keys(offer.keys())
                .main_if(key == Key::Enter)
        });
        let Self { search, blocks, details, marked, .. } = self;
        Node::Lab { search, blocks, details, step: Vec::new(), marked, buttons: buttons.collect() }
    }

    /// In the place of the story.
    #[must_use]
    pub fn into_document(self, context: &Context<'_>) -> Document {
        let title = self.title.clone();
        let nodes = vec![self.into_node(context, |key| WebCommand::ToStory { key })];
        Document { key: format!("lab {title}"), label: String::new(), title, back: None, nodes }
    }
}
