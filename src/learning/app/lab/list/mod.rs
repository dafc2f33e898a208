//! The one menu of what can be broken or repaired. On the dashboard it also has the views and commands.

mod pane;
mod plans;
mod rows;

use std::cell::{OnceCell, RefCell};
use std::sync::Arc;

use podlab_lab::variant;
use podlab_scenario::catalog;
use podlab_scenario::failure::{self, Need, Plan};
use podlab_session::{Fault, Session};

use crate::action::Action;
use crate::context::Context;
use crate::dashboard::{self, menu};
use crate::lab::repairs::NextFailure;
use crate::lab::words;
use crate::state::active_session::ActiveSession;
use crate::state::preferences::Keyboard;
use crate::topology_item::TopologyItem;

use plans::{Plans, Query};
use rows::{Row, RowKey, Section};

#[derive(Default)]
pub struct List {
    /// What can happen to this comes first.
    around: Option<TopologyItem>,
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

/// What enter has asked for.
pub enum Choice {
    Break(Box<Plan>),
    RepairAndBreak(NextFailure),
    Repair(Arc<Plan>),
    ShowHistory,
    Action(Action),
    Restart,
    OpenLab,
    OpenHarden,
    Inject(Fault),
    /// A single fault with several targets, by its caption. The learner has to pick one.
    PickTarget(&'static str),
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

    pub fn enter(&mut self, context: &Context<'_>) -> Option<Choice> {
        let mut rows = self.rows(context);
        Some(match rows.swap_remove(self.cursor(context, &rows)?) {
            Row::History => Choice::ShowHistory,
            Row::Entry(entry) => entry.choice,
            Row::Harden => Choice::OpenHarden,
            Row::Repair(plan) => Choice::Repair(Arc::clone(plan)),
            Row::Heading { section, .. } => {
                self.unfold(section, !self.unfolded.contains(&section));
                return None;
            }
            Row::Failure(failure) => {
                // A plan remembers what it has to restore, so it is made from this very instant.
                self.plans.take();
                let next = |target| NextFailure::named(&failure.name, target);
                match self.plans_of(failure, context.cluster()?) {
                    Ok(plans) if repairs_first(context) => {
                        // The repair may leave the likeliest node without a Pod.
                        let plan = self.turned(&plans);
                        let is_chosen = self.turns != 0 || self.plans.borrow().object.is_some();
                        Choice::RepairAndBreak(next(match is_chosen {
                            true => plan.target.as_ref().map(words::target),
                            false => variant::target_to_repeat(plan),
                        }))
                    }
                    Ok(plans) => Choice::Break(Box::new(self.turned(&plans).clone())),
                    // The lab has all that any failure needs, once it is repaired.
                    Err(_) if repairs_first(context) && is_lab(context) => Choice::RepairAndBreak(
                        next(self.plans.borrow().object.as_ref().map(words::target)),
                    ),
                    Err(need) if let Some(entry) = addition_for(context, need) => entry.choice,
                    Err(_) => can_open_lab(context).then_some(Choice::OpenLab)?,
                }
            }
            Row::Fault(row) if row.others.is_empty() => Choice::Inject(row.first.fault),
            Row::Fault(row) => Choice::PickTarget(row.caption()),
        })
    }

    /// The chosen failure, on top of whatever is broken.
    pub fn combine(&mut self, context: &Context<'_>) -> Option<Choice> {
        let rows = self.rows(context);
        let Row::Failure(failure) = rows[self.cursor(context, &rows)?] else { return None };

        self.plans.take();
        let plans =
            self.plans_of(failure, context.cluster()?).ok().filter(|_| repairs_first(context))?;
        Some(Choice::Break(Box::new(self.turned(&plans).clone())))
    }

    /// Outside the lab, an enter that follows `? x` by accident must break nothing.
    fn cursor(&self, context: &Context<'_>, rows: &[Row<'_>]) -> Option<usize> {
        let is_meant = is_lab(context)
            || is_on_dashboard(context)
            || !self.words.is_empty()
            || self.around.is_some();
        rows.iter().position(|row| match (&self.chosen, row) {
            (Some(chosen), _) => row.key() == *chosen,
            (None, Row::History) => false,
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

/// Failures add up, except for scripted keys, which expect each to meet a sound cluster.
fn repairs_first(context: &Context<'_>) -> bool {
    let is_scripted = context.preferences().keyboard == Keyboard::Script;
    context.active.is_some_and(|active| {
        let lab = &active.view.lab;
        let is_open = lab.live.last_failure().is_some_and(|item| !item.is_over());
        is_scripted
            && active.session.lesson().is_sandbox()
            && (is_open || lab.live.broken().next().is_some())
    })
}

fn is_on_dashboard(context: &Context<'_>) -> bool {
    context.active.is_some_and(dashboard::is_shown)
}

fn addition_for(context: &Context<'_>, need: Need) -> Option<menu::Entry> {
    is_on_dashboard(context).then(|| menu::for_need(context, need))?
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
