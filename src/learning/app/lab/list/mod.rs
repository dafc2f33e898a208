//! The one menu: what can be broken or repaired, and every command, view and term.

pub mod entries;
mod pane;
mod plans;
mod rows;

use std::cell::{OnceCell, RefCell};
use std::sync::Arc;

use podlab_scenario::catalog;
use podlab_scenario::failure::{self, Need, Plan};
use podlab_session::{Fault, Session};

use crate::command::dialog::Confirm;
use crate::command::{Command, Targets};
use crate::context::Context;
use crate::shared::Shared;
use crate::state::active_session::ActiveSession;
use crate::state::lab::LabCommand;
use crate::topology_item::TopologyItem;
use plans::{Plans, Query};
use rows::{Row, RowKey, Section};

#[derive(Default)]
pub struct List {
    /// What can happen to this comes first.
    around: Option<TopologyItem>,
    /// Whether a term of the reference comes before a failure of the same name.
    pub prefers_terms: bool,
    words: String,
    /// What the words mean, which is worked out once for each search.
    query: OnceCell<Query>,
    /// One does not fold when another unfolds, or a double click would land on a failure.
    unfolded: Vec<Section>,
    /// It is no index, since rows come and go while time runs.
    chosen: Option<RowKey>,
    /// How often the learner has asked for the next target.
    turns: isize,
    plans: RefCell<Plans>,
    history: OnceCell<Vec<Fault>>,
}

/// Enter on a failure is not expected to leave the session, so that is asked first.
fn open_lab(context: &Context<'_>) -> Command {
    Confirm::new(context.text("confirm-open-lab"), Command::Visit(catalog::LAB.to_owned())).into()
}

impl List {
    #[must_use]
    pub fn around(item: Option<TopologyItem>) -> Self {
        Self { around: item, ..Self::default() }
    }

    /// The selected object, as the single faults name it.
    #[must_use]
    pub fn selected(&self) -> Option<String> {
        self.around.as_ref().map(TopologyItem::target)
    }

    pub fn search(&mut self, words: String) {
        if self.words != words {
            (self.words, self.chosen, self.turns) = (words, None, 0);
            self.query.take();
        }
    }

    /// `to` gets the cursor and the number of rows. Returns whether it has named a row.
    pub fn move_cursor(
        &mut self,
        context: &Context<'_>,
        to: impl FnOnce(usize, usize) -> Option<usize>,
    ) -> bool {
        let rows = self.rows(context);
        let Some(index) = to(self.cursor(context, &rows).unwrap_or(0), rows.len()) else {
            return false;
        };
        if Some(index) != self.cursor(context, &rows) {
            (self.chosen, self.turns) = (rows.get(index).map(Row::key), 0);
        }
        true
    }

    /// Goes to the next or the previous target, or unfolds or folds a heading.
    pub fn turn(&mut self, context: &Context<'_>, by: isize) {
        let rows = self.rows(context);
        match self.cursor(context, &rows).map(|index| rows[index].key()) {
            Some(RowKey::Heading(section)) => self.unfold(section, by > 0),
            _ => self.turns += by,
        }
    }

    fn unfold(&mut self, section: Section, is_unfolded: bool) {
        self.unfolded.retain(|it| *it != section);
        self.unfolded.extend(is_unfolded.then_some(section));
    }

    #[must_use]
    pub fn is_empty(&self, context: &Context<'_>) -> bool {
        self.rows(context).is_empty()
    }

    /// `None` if enter only folds or unfolds something.
    pub fn enter(&mut self, context: &Context<'_>) -> Option<Command> {
        let mut rows = self.rows(context);
        Some(match rows.swap_remove(self.cursor(context, &rows)?) {
            Row::Entry(entry) => entry.command,
            Row::Harden => Command::Visit(catalog::HARDEN.to_owned()),
            Row::Repair(plan) => Command::Lab(LabCommand::Repair(Shared(Arc::clone(plan)))),
            Row::Heading { section, .. } => {
                self.unfold(section, !self.unfolded.contains(&section));
                return None;
            }
            Row::Failure(failure) => {
                // A plan remembers what it has to restore, so it is made from this very instant.
                self.plans.take();
                match self.plans_of(failure, context.cluster()?) {
                    Ok(plans) => {
                        Command::Lab(LabCommand::Break(Shared::new(self.turned(&plans).clone())))
                    }
                    Err(need) if let Some(entry) = addition_for(context, need) => entry.command,
                    Err(_) => can_open_lab(context).then(|| open_lab(context))?,
                }
            }
            Row::Fault(row) if row.others.is_empty() => Command::InjectFault(row.first.fault),
            Row::Fault(row) => Command::PickTarget(Targets {
                caption: row.caption(),
                words: self.words.clone(),
                selected: self.selected(),
            }),
        })
    }

    /// Outside the lab, an enter that follows `? x` by accident must break nothing.
    fn cursor(&self, context: &Context<'_>, rows: &[Row<'_>]) -> Option<usize> {
        let is_meant = is_lab(context)
            || context.is_sandbox()
            || !self.words.is_empty()
            || self.around.is_some();
        rows.iter().position(|row| match (&self.chosen, row) {
            (Some(chosen), _) => row.key() == *chosen,
            (None, Row::Harden | Row::Entry(_)) => !self.words.is_empty(),
            (None, Row::Repair(_)) => self.around.is_none(),
            (None, Row::Heading { .. }) => !is_meant,
            (None, Row::Failure(_)) => is_meant,
            (None, Row::Fault(row)) => is_meant || row.first.is_repair || !row.others.is_empty(),
        })
    }

    fn turned<'p>(&self, plans: &'p [Plan]) -> &'p Plan {
        &plans[self.turns.rem_euclid(plans.len().cast_signed()).cast_unsigned()]
    }
}

fn addition_for(context: &Context<'_>, need: Need) -> Option<entries::Entry> {
    context.is_sandbox().then(|| entries::for_need(context, need))?
}

fn is_lab(context: &Context<'_>) -> bool {
    context.session().is_some_and(|it| it.scenario().name() == catalog::LAB)
}

fn can_open_lab(context: &Context<'_>) -> bool {
    let is_elsewhere = |it: &ActiveSession| {
        !it.view.is_only_lesson && it.session.scenario().name() != catalog::LAB
    };
    context.class.is_none() && context.active.is_some_and(is_elsewhere)
}

/// What a line at the prompt wants to find in the list. The key is labelled "break", so people type
/// `break sigterm` or `podlab break sigterm`, and in the lab just `sigterm`.
#[must_use]
pub fn search_in_line<'l>(session: &Session, line: &'l str) -> Option<&'l str> {
    let command = line.trim_prefix("podlab ").trim_start();
    let (word, search) = command.split_once(' ').unwrap_or((command, ""));
    if word == "break" {
        return Some(search.trim_start());
    }

    let scenario = session.lesson().scenario();
    let is_failure = || failure::all(scenario).iter().any(|it| it.name == word);
    let is_aimed = || search.is_empty() || failure::find_object(session.cluster(), search).is_ok();
    (scenario.name() == catalog::LAB && is_failure() && is_aimed()).then_some(command)
}
