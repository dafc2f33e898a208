//! What the view Requests shows of a recording: all its lanes, and at the end of a timeline its table.

use podlab_lab::recording::{Period, Recording};
use podlab_lab::{Account, Programme, RunVerdict};
use schemars::JsonSchema;
use serde::Serialize;

use super::report::Sentence;
use super::sections::Section;
use super::table::Table;
use super::time_chart::{Frame, Mark, Piece, TimeChart};
use super::variants::{Compared, SetUp, table_of_totals};
use super::{closing, results};
use crate::context::Context;
use crate::dashboard::ending::may_be_luck;
use crate::guidance::secrets::hides_results;
use crate::state::preferences::Keyboard;
use crate::symbols::Meaning;

/// From top to bottom.
#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
pub struct Lanes {
    pub headline: Vec<Sentence>,
    /// The run before the last edit beside this one.
    pub comparison: Option<Table>,
    pub chart: Option<TimeChart>,
    /// The cell of the instant that is looked at.
    pub cursor: Option<usize>,
    pub keys: Vec<Piece>,
    pub table: Option<Table>,
    /// The variants and suggestions. In a terminal, they take the place of `comparison`.
    pub variants: Option<Table>,
    pub ending: Vec<Sentence>,
    /// The suggestions that have helped, as YAML.
    pub listing: Vec<String>,
}

enum Source<'a> {
    Timeline(&'a Programme),
    Failure(&'a Account, &'a Recording),
}

/// A script has been written for the screens that it knows.
fn source<'a>(context: &Context<'a>) -> Option<Source<'a>> {
    let active = context.active.filter(|it| {
        !hides_results(&it.session) && context.preferences().keyboard != Keyboard::Script
    })?;
    let lab = &active.view.lab;
    if let Some(programme) = lab.timeline() {
        return Some(Source::Timeline(programme));
    }

    let item = lab.live.last_failure().filter(|_| active.session.lesson().is_sandbox())?;
    Some(Source::Failure(item.account()?, lab.live.recording()?))
}

#[must_use]
pub fn exist(context: &Context<'_>) -> bool {
    source(context).is_some()
}

impl Lanes {
    #[must_use]
    pub fn of(context: &Context<'_>, columns: usize) -> Option<Self> {
        let mut lanes = match source(context)? {
            Source::Timeline(programme) => Self::of_timeline(context, programme, columns),
            Source::Failure(account, recording) => {
                let zero = account.began_at;
                let marks = &[Mark { at: zero, text: "1".to_owned() }];
                let frame = Frame {
                    period: Period { from: zero, ..recording.period() },
                    zero,
                    marks,
                    columns,
                };
                let chart =
                    if account.ending().is_some() { TimeChart::new } else { TimeChart::growing };
                Self { chart: chart(context.locale, recording, &frame), ..Self::default() }
            }
        };

        if let Some(chart) = &lanes.chart {
            let viewed = context.session().filter(|it| it.is_in_the_past());
            lanes.cursor =
                viewed.and_then(|it| chart.instants.iter().position(|at| *at >= it.now()));
            lanes.keys = TimeChart::keys(&[chart], context.locale);
        } else {
            lanes.headline.push(Sentence::new(context.text("lanes-unchanged"), Meaning::Muted));
        }
        Some(lanes)
    }

    fn of_timeline(context: &Context<'_>, programme: &Programme, columns: usize) -> Self {
        let locale = context.locale;
        let chart = Section::whole(programme).chart(locale, programme, columns);
        if !programme.is_over() {
            return Self { chart, ..Self::default() };
        }

        let before = context.active.and_then(|it| it.view.lab.draft.last_run.as_deref());
        let comparison = before.map(|before| {
            let set_up = |id, run| SetUp { name: context.text(id), runs: vec![run] };
            table_of_totals(
                locale,
                &[set_up("lanes-last-run", before), set_up("lanes-this-run", programme)],
            )
        });

        // In a terminal, this view may cover the story that has the warning.
        let fixes = context.active.map(|active| &active.view.dashboard.fixes);
        let verdict = RunVerdict::of(programme, fixes.and_then(|fixes| fixes.variants()));
        let mut headline = results::headline(locale, &verdict);
        if !context.is_on_page() && context.active.is_some_and(|it| may_be_luck(it, programme)) {
            headline.push(Sentence::new(context.text("experiment-is-one-run"), Meaning::Muted));
        }

        let mut ending = results::ending(locale, programme);
        let compared = fixes.and_then(|fixes| fixes.compared(locale, programme));
        let Compared { table: variants, notes, listing } = compared.unwrap_or_default();
        ending.extend(notes);
        Self {
            headline,
            comparison,
            variants,
            chart,
            table: closing::table(programme, locale),
            ending,
            listing,
            ..Self::default()
        }
    }
}
