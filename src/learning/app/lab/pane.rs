//! What the lab shows in the place of the story. The terminal and the page only draw it.

use schemars::JsonSchema;
use serde::Serialize;

use podlab_model::ObjectKey;
use podlab_session::Session;

use super::chart::Bar;
use super::report::{Report, Sentence};
use crate::context::Context;
use crate::symbols::Meaning;
use crate::web::command::{Button, Command, Key};
use crate::web::markup::{Document, Node};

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
    Account,
    /// A view, or a command of the session.
    Command,
    /// An entry of an experiment that is still to come.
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
    /// As one presses it.
    pub name: &'static str,
    /// The text id of what it does.
    pub hint: &'static str,
}

impl Offer {
    pub(super) const REPORT: Self =
        Self { key: Key::SaveReport, name: "? o", hint: "key-lab-report" };

    pub(super) fn enter(hint: &'static str) -> Self {
        Self { key: Key::Enter, name: "enter", hint }
    }
}

impl LabBlock {
    pub(crate) fn say(text: String, meaning: Meaning) -> Self {
        Self::Paragraph { sentences: vec![Sentence::new(text, meaning)] }
    }

    /// An account. Its moments are numbered from `first_index`.
    pub(super) fn of_report(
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
    /// For a web page.
    #[must_use]
    pub fn into_document(self, context: &Context<'_>) -> Document {
        let buttons = self.offers.iter().map(|&Offer { key, name, hint }| {
            let button = Button::new(context.text(hint), Command::ToStory { key });
            button.with_keys(name).main_if(key == Key::Enter)
        });

        let Self { title, search, blocks, details, marked, .. } = self;
        let node = Node::Lab { search, blocks, details, marked, buttons: buttons.collect() };
        Document {
            key: format!("lab {title}"),
            label: String::new(),
            title,
            back: None,
            nodes: vec![node],
        }
    }
}
