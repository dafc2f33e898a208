//! The report of a whole experiment, in the order of time. Entries that overlap share a section.

use podlab_engine::{SimTime, Sort};
use podlab_lab::recording::{Fact, Period, tell};
use podlab_lab::{CommandRun, Item, Programme};
use podlab_scenario::schedule::Deed;

use super::lines::Line;
use super::time_chart::{Frame, Mark, TimeChart};
use crate::locale::Locale;
use crate::symbols::Meaning;

pub struct Section<'p> {
    /// There are none in a section with what has happened before the first.
    pub entries: Vec<Entry<'p>>,
    /// It reaches to the next section.
    pub period: Period,
}

#[derive(Clone, Copy)]
pub struct Entry<'p> {
    /// As in the app. A command that has done no harm has none, and no row in the closing table.
    pub number: Option<usize>,
    pub item: &'p Item,
}

/// Something that stands at a time.
pub enum Happening<'p> {
    Fact(Line),
    Command { at: SimTime, run: &'p CommandRun },
}

/// All entries, also those that have not begun.
#[must_use]
pub(crate) fn entries(programme: &Programme) -> Vec<Entry<'_>> {
    let entries = programme.items.iter().enumerate().map(|(index, item)| {
        // A `kubectl get` that fails during an outage shows that outage, and is none itself.
        let is_look = item.only_looks() && item.has_passed().is_none() && item.error().is_none();
        Entry { number: (item.is_failure() && !is_look).then(|| programme.number_of(index)), item }
    });
    entries.collect()
}

#[must_use]
pub fn of(programme: &Programme) -> Vec<Section<'_>> {
    let whole = programme.recording().period();
    let mut sections = vec![Section { entries: Vec::new(), period: whole }];
    let mut busy_until = None;
    for entry in entries(programme).into_iter().filter(|entry| entry.item.has_begun()) {
        let at = programme.started_at + entry.item.cue.at;
        let last = sections.last_mut().expect("there is one from the start");
        if busy_until.is_some_and(|end| at <= end) {
            last.entries.push(entry);
        } else {
            last.period.to = at;
            sections.push(Section { entries: vec![entry], period: Period { from: at, ..whole } });
        }
        busy_until = busy_until.max(Some(end_of(entry.item).max(at)));
    }
    sections
}

/// When the last thing has happened that belongs to an entry.
fn end_of(item: &Item) -> SimTime {
    let Some(account) = item.account() else { return SimTime::ZERO };
    let recovered_at =
        account.outcome.recovered_after.map_or(SimTime::MAX, |it| account.began_at + it);
    account.lines.iter().map(|line| line.at).fold(recovered_at, SimTime::max)
}

impl<'p> Section<'p> {
    /// All of the run as one section, for its chart.
    #[must_use]
    pub fn whole(programme: &'p Programme) -> Self {
        let entries =
            entries(programme).into_iter().filter(|it| it.item.has_begun() && it.number.is_some());
        Self { entries: entries.collect(), period: programme.recording().period() }
    }

    #[must_use]
    pub fn chart(
        &self,
        locale: &Locale,
        programme: &Programme,
        columns: usize,
    ) -> Option<TimeChart> {
        let mut marks = Vec::new();
        for Entry { number, item } in &self.entries {
            let Some(account) = item.account() else { continue };
            match number {
                Some(number) => marks.push(Mark { at: account.began_at, text: number.to_string() }),
                None if !item.only_looks() => {
                    marks.push(Mark { at: account.began_at, text: "$".to_owned() })
                }
                None => {}
            }
        }
        marks.stable_sort_by_key(|mark| mark.at);

        let frame =
            Frame { period: self.period, zero: programme.started_at, marks: &marks, columns };
        let chart = if programme.is_over() { TimeChart::new } else { TimeChart::growing };
        chart(locale, programme.recording(), &frame)
    }

    /// What the entries have done, and all that has happened meanwhile.
    #[must_use]
    pub fn happenings(&self, locale: &Locale, programme: &Programme) -> Vec<Happening<'p>> {
        let facts = self.facts(locale, programme);
        let mut all = Vec::new();
        for Entry { item, .. } in &self.entries {
            let at = programme.started_at + item.cue.at;
            if item.plan().is_some_and(|plan| !plan.failure.prepare.is_empty()) {
                all.push(Happening::Fact(Line::plain(
                    at,
                    locale.text("lab-preparing"),
                    Meaning::Muted,
                )));
            }
            if let Some((plan, account)) = item.plan().zip(item.account()) {
                all.extend(
                    Line::opening(locale, plan, account.began_at, &facts)
                        .into_iter()
                        .map(Happening::Fact),
                );
            }
            all.extend(
                item.commands.iter().map(|run| Happening::Command { at: run.started_at, run }),
            );
        }

        all.extend(facts.into_iter().map(Happening::Fact));
        all.stable_sort_by_key(Happening::at);
        all
    }

    /// After each failure, every fact is news again.
    fn facts(&self, locale: &Locale, programme: &Programme) -> Vec<Line> {
        let recording = programme.recording();
        let failures = self.entries.iter().filter(|it| matches!(it.item.cue.deed, Deed::Break(_)));
        let beginnings = failures.flat_map(|it| {
            it.item
                .account()
                .map(|account| [programme.started_at + it.item.cue.at, account.began_at])
        });
        let mut bounds =
            Vec::from_iter(beginnings.flatten().chain([self.period.from, self.period.to]));
        bounds.stable_sort_by_key(|at| *at);

        let focus =
            Vec::from_iter(self.entries.iter().filter_map(|it| it.item.account()?.focus.clone()));
        let parts =
            bounds.windows(2).map(|pair| recording.lines_in(Period { from: pair[0], to: pair[1] }));
        let told = parts.flat_map(|lines| tell(recording, &mut lines.iter(), &focus));
        // A command is shown with its output instead.
        let told = told.filter(|it| {
            !matches!(it.fact, Fact::ScenarioCommand { .. } | Fact::CommandFailed { .. })
        });
        told.map(|it| Line::of(locale, &it, programme.started_at)).collect()
    }
}

impl Happening<'_> {
    /// Whether a short report leaves it out.
    #[must_use]
    pub fn is_detail(&self) -> bool {
        matches!(self, Self::Fact(line) if line.is_detail)
    }

    #[must_use]
    pub fn at(&self) -> SimTime {
        match self {
            Self::Fact(line) => line.at,
            Self::Command { at, .. } => *at,
        }
    }
}
