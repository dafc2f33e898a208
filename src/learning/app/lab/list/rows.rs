//! The rows of the menu and their order.

use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{self, Failure, Group, Plan, Target};
use podlab_scenario::{Command as ScriptLine, catalog};
use podlab_session::{Fault, Session};

use super::plans::concerns;
use super::{List, entries, is_lab};
use crate::command::Command;
use crate::context::Context;
use crate::guidance::availability;
use crate::pane::fault_options::{self, FaultOption, FaultRow};
use crate::secrets;
use crate::state::active_session::ActiveSession;
use crate::topology_item::TopologyItem;
use crate::wording::fault_effect::caption;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Section {
    Failures(Group),
    Faults,
    Views,
    Session,
    Terms,
    /// The failures that cannot happen at present.
    Unavailable,
}

/// The rows below a heading.
struct Members<'a> {
    section: Section,
    rows: Vec<Row<'a>>,
    /// How many are shown while it is folded.
    shown: usize,
}

impl<'a> Members<'a> {
    /// A folded group shows the failures that people want to see most.
    fn of(section: Section, rows: impl Iterator<Item = Row<'a>>) -> Self {
        let shown = match section {
            Section::Unavailable => usize::MAX,
            Section::Failures(Group::Pods) => 4,
            Section::Failures(Group::Network)
            | Section::Faults
            | Section::Views
            | Section::Session
            | Section::Terms => 0,
            Section::Failures(_) => 1,
        };
        Self { section, rows: rows.collect(), shown }
    }
}

pub(super) enum Row<'a> {
    Harden,
    Entry(entries::Entry),
    Repair(&'a Arc<Plan>),
    Heading { section: Section, hidden: usize },
    Failure(&'a Failure),
    Fault(FaultRow),
}

#[derive(PartialEq)]
pub(super) enum RowKey {
    Harden,
    Entry(String, &'static str),
    Repair(String, Option<ObjectKey>),
    Heading(Section),
    Failure(String),
    /// With its first target and the number of the others, since the selection has rows of its own.
    Fault(&'static str, String, usize),
}

impl Row<'_> {
    pub(super) fn key(&self) -> RowKey {
        match self {
            Self::Entry(entry) => RowKey::Entry(entry.label.clone(), entry.name),
            Self::Harden => RowKey::Harden,
            Self::Repair(plan) => RowKey::Repair(plan.failure.name.clone(), plan.target.clone()),
            Self::Heading { section, .. } => RowKey::Heading(*section),
            Self::Failure(failure) => RowKey::Failure(failure.name.clone()),
            Self::Fault(row) => {
                RowKey::Fault(row.caption(), row.first.target.clone(), row.others.len())
            }
        }
    }
}

impl List {
    pub(super) fn rows<'a>(&self, context: &Context<'a>) -> Vec<Row<'a>> {
        let Some(active) = context.active else { return Vec::new() };
        let session = &active.session;

        // As in k9s and vim, a colon begins a name.
        if let Some(word) = self.words.strip_prefix([':', '：']) {
            return entries::named(context, &word.trim().to_lowercase())
                .into_iter()
                .map(Row::Entry)
                .collect();
        }
        if !availability::is_available(context, &Command::Fault) {
            return self.without_failures(context);
        }

        let mut failures = failure::all(session.scenario());
        let selected = self.selected();
        let mut options = fault_options::matching(context, &self.words, selected.as_deref());
        let history = self.history.get_or_init(|| fault_options::history(session.cluster()));
        // In a puzzle, the choice and the order of the repairs must not give its cause away.
        let is_open = !secrets::hides_results(session);
        if is_open {
            options.retain(|it| !it.is_repair || fault_options::is_needed(&it.fault, history));
        }
        let query = self.query(session.cluster());
        if query.target.is_some() {
            failures.retain(|it| it.target != Target::Cluster);
        }

        // What is broken comes first, and then what the lesson asks for.
        let asked = faults_of_lesson(session);
        let known = if is_open { &history[..] } else { &[] };
        let is_due = |it: &FaultOption| it.is_repair && fault_options::is_needed(&it.fault, known);
        let (mut first, faults): (Vec<_>, Vec<_>) = FaultRow::of(options)
            .into_iter()
            .partition(|it| is_due(&it.first) || asked.contains(&it.caption()));
        if self.words.is_empty() {
            let undone_anyway =
                |row: &FaultRow| row.others.is_empty() && is_in_an_undo(&row.first.fault, active);
            first.retain(|row| !undone_anyway(row));
        }
        let first = Vec::from_iter(first.into_iter().map(Row::Fault));
        let additions =
            if context.is_sandbox() { entries::of_additions(context) } else { Vec::new() };
        let is_free = context.class.is_none() && !active.view.is_only_lesson;
        let harden = (is_lab(context) && is_free).then_some(Row::Harden);
        if !self.words.is_empty() {
            let found = failure::search(&failures, &query.failure).into_iter();
            let (mut named, mut others): (Vec<_>, Vec<_>) = found
                .partition(|it| it.name == query.failure || failure::is_named(it, &self.words));
            // Enter after a failure's own name must not inject another one.
            let is_unavailable = |failure: &mut &Failure| {
                failure.name != query.failure && self.need_of(context, failure).is_some()
            };
            let mut unavailable = Vec::from_iter(named.extract_if(.., is_unavailable));
            unavailable.extend(others.extract_if(.., is_unavailable));
            let entries = [additions, entries::of_views(context), entries::of_commands(context)];
            let (mut exact, entries): (Vec<_>, Vec<_>) =
                self.found(entries.into_iter().flatten()).partition(|entry| {
                    entry.name == self.words.trim() && !matches!(entry.command, Command::View(_))
                });
            let mut terms = Vec::from_iter(self.found(entries::of_terms(context)));
            if let Some(meant) = entries::looked_up(context, self.words.trim()) {
                terms.retain(|term| term.name != meant.name);
                if self.prefers_terms { exact.push(meant) } else { terms.insert(0, meant) }
            }

            // A guess at a typo must not stand beside what was typed exactly.
            if !(exact.is_empty() && entries.is_empty() && terms.is_empty()) {
                for found in [&mut others, &mut unavailable] {
                    found.retain(|it| !failure::is_guessed(it, &query.failure));
                }
            }

            let [named, others, unavailable] =
                [named, others, unavailable].map(|found| found.into_iter().map(Row::Failure));
            let [exact, entries, terms] =
                [exact, entries, terms].map(|found| found.into_iter().map(Row::Entry));
            let harden = harden.filter(|_| self.words.trim() == catalog::HARDEN);
            let faults = faults.into_iter().map(Row::Fault);
            let by_name = harden.into_iter().chain(exact).chain(first).chain(named);
            return by_name
                .chain(faults)
                .chain(others)
                .chain(entries)
                .chain(terms)
                .chain(unavailable)
                .collect();
        }

        let live = &active.view.lab.live;
        let mut rows =
            Vec::from_iter(live.broken().rev().filter(|_| is_open).map(Row::Repair).chain(first));
        rows.extend(additions.into_iter().map(Row::Entry));

        let mut sections = if context.is_sandbox() {
            self.sections_around(context, failures, faults)
        } else {
            self.add_own_rows(context, &mut failures, &faults, &mut rows);
            let faults = Members::of(Section::Faults, faults.into_iter().map(Row::Fault));
            groups(&failures).chain([faults]).collect()
        };
        sections.extend(other_sections(context));
        sections.stable_sort_by_key(|members| members.section == Section::Unavailable);

        rows.extend(sections.into_iter().flat_map(|members| self.headed(members)));
        rows.extend(harden);
        rows
    }

    /// Those that have every word of the search in their label or their name.
    fn found(
        &self,
        entries: impl IntoIterator<Item = entries::Entry>,
    ) -> impl Iterator<Item = entries::Entry> {
        let words = self.words.to_lowercase();
        entries.into_iter().filter(move |entry| {
            let label = entry.label.to_lowercase();
            words.split_whitespace().all(|word| label.contains(word) || entry.name.contains(word))
        })
    }

    /// The menu of an exam.
    fn without_failures<'a>(&self, context: &Context<'a>) -> Vec<Row<'a>> {
        if self.words.is_empty() {
            return other_sections(context)
                .into_iter()
                .flat_map(|members| self.headed(members))
                .collect();
        }
        let entries =
            [entries::of_terms(context), entries::of_views(context), entries::of_commands(context)];
        self.found(entries.into_iter().flatten()).map(Row::Entry).collect()
    }

    /// The dashboard's groups. Those with failures of the selected object come first, and show them all.
    fn sections_around<'a>(
        &self,
        context: &Context<'a>,
        mut failures: Vec<&'a Failure>,
        faults: Vec<FaultRow>,
    ) -> Vec<Members<'a>> {
        let unavailable =
            failures.extract_if(.., |failure| self.need_of(context, failure).is_some());
        let unavailable = Members::of(Section::Unavailable, unavailable.map(Row::Failure));

        let aim = self.object().zip(context.cluster());
        let is_own = |row: &Row<'_>| match (row, &aim) {
            (Row::Failure(failure), Some((object, cluster))) => concerns(failure, object, cluster),
            _ => false,
        };
        let (mut sections, others): (Vec<_>, Vec<_>) =
            groups(&failures).partition(|members| members.rows.iter().any(is_own));
        for members in &mut sections {
            members.rows.stable_sort_by_key(|row| !is_own(row));
            members.shown = members.rows.partition_point(is_own);
        }
        sections.extend(others);

        let own_faults = self.own_faults(&faults);
        let shown = own_faults.len();
        let rows = own_faults.into_iter().chain(faults.into_iter().map(Row::Fault)).collect();
        sections.push(Members { section: Section::Faults, rows, shown });
        sections.extend((!unavailable.rows.is_empty()).then_some(unavailable));
        sections
    }

    /// The single faults of the selected Pod or node.
    fn own_faults<'a>(&self, faults: &[FaultRow]) -> Vec<Row<'a>> {
        let has_faults =
            self.object().is_some_and(|object| matches!(object.kind, Kind::Pod | Kind::Node));
        let Some(name) = self.selected().filter(|_| has_faults) else { return Vec::new() };
        faults.iter().filter_map(|row| row.about(&name)).map(Row::Fault).collect()
    }

    /// Moves what can happen to the selected object into `rows`.
    fn add_own_rows<'a>(
        &self,
        context: &Context<'a>,
        failures: &mut Vec<&'a Failure>,
        faults: &[FaultRow],
        rows: &mut Vec<Row<'a>>,
    ) {
        let Some((object, cluster)) = self.object().zip(context.cluster()) else { return };

        let is_own = |failure: &mut &Failure| {
            concerns(failure, &object, cluster) && self.plans_of(failure, cluster).is_ok()
        };
        let own = Vec::from_iter(failures.extract_if(.., is_own).map(Row::Failure));
        let own_faults = self.own_faults(faults).into_iter();
        match self.around {
            Some(TopologyItem::Component { .. }) => rows.extend(own_faults.chain(own)),
            _ => rows.extend(own.into_iter().chain(own_faults)),
        }
    }

    fn headed<'a>(&self, members: Members<'a>) -> impl Iterator<Item = Row<'a>> + use<'a> {
        let Members { section, rows, shown } = members;
        let shown = if self.unfolded.contains(&section) { rows.len() } else { shown };
        let heading = Row::Heading { section, hidden: rows.len().saturating_sub(shown) };
        [heading].into_iter().chain(rows.into_iter().take(shown))
    }
}

fn groups<'a>(failures: &[&'a Failure]) -> impl Iterator<Item = Members<'a>> {
    let groups = failures.chunk_by(|one, other| one.group == other.group);
    groups.map(|group| {
        Members::of(Section::Failures(group[0].group), group.iter().copied().map(Row::Failure))
    })
}

/// The captions of the single faults that the lesson's solutions use, and so its story asks for.
fn faults_of_lesson(session: &Session) -> Vec<&'static str> {
    let solutions = session
        .scenario()
        .spec()
        .solutions
        .iter()
        .filter(|_| !secrets::is_puzzle(session.lesson()));
    let lines = solutions.flat_map(|it| &it.run).filter(|line| line.starts_with("fault "));
    let faults = lines.filter_map(|line| match ScriptLine::parse(line) {
        Ok(ScriptLine::Fault(fault)) => Some(caption(&fault)),
        _ => None,
    });
    faults.collect()
}

/// Whether undoing a failure makes this repair, so that it needs no row of its own.
fn is_in_an_undo(repair: &Fault, active: &ActiveSession) -> bool {
    let line = format!("fault {}", podlab_scenario::fault_syntax::to_text(repair));
    active.view.lab.live.broken().any(|plan| plan.commands(&plan.failure.undo).contains(&line))
}

fn other_sections<'a>(context: &Context<'a>) -> [Members<'a>; 3] {
    [
        (Section::Views, entries::of_views(context)),
        (Section::Session, entries::of_commands(context)),
        (Section::Terms, entries::of_terms(context)),
    ]
    .map(|(section, entries)| Members::of(section, entries.into_iter().map(Row::Entry)))
}
