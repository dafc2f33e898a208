//! The table of what each workload survives, which fills as results arrive. Enter plays a row.

use podlab_engine::SimDuration;
use podlab_lab::production;

use super::{Screen, scroll};
use crate::command::Command;
use crate::context::Context;
use crate::outcome::report::Sentence;
use crate::outcome::{assumptions, survival, words};
use crate::remark::Field;
use crate::screen_name::ScreenName;
use crate::shared::Shared;
use crate::state::lab::LabCommand;
use crate::state::lab::repairs::NextFailure;
use crate::state::lab::survival::{Fix, Row, Survival};
use crate::symbols::Meaning;
use crate::view_name::View;
use crate::web::board::Board;
use crate::web::content::Content;

#[derive(Default)]
pub struct SurvivalScreen {
    pub cursor: usize,
}

fn survival<'a>(context: &Context<'a>) -> Option<&'a Survival> {
    context.active?.view.lab.survival.as_ref()
}

fn failure_name(context: &Context<'_>, row: &Row) -> String {
    context.text(&format!("lab-all-{}", row.failure))
}

fn fix_title(context: &Context<'_>, row: &Row) -> Option<String> {
    match &row.fix {
        Fix::Needless => None,
        Fix::Testing => Some(context.symbols.ellipsis().to_owned()),
        Fix::NoneHelps => Some(context.text("survival-no-fix")),
        Fix::Best(title) => Some(context.read(title).to_owned()),
    }
}

fn fields(context: &Context<'_>, row: &Row) -> Vec<Field> {
    let locale = context.locale;
    let Some(result) = &row.result else {
        return vec![Field::muted(&*row.workload.name), Field::muted(failure_name(context, row))];
    };
    let summary = survival::cell(result, locale);
    let mut fields = vec![
        Field::plain(&*row.workload.name),
        Field::marked(failure_name(context, row), summary.meaning),
    ];

    let outcome = result.as_ref().ok().map(|account| &account.outcome);
    let lost = outcome.and_then(|outcome| {
        let lost = words::count(outcome.requests_lost.value().ok()? - outcome.lost_if_assumed);
        Some(match outcome.lost_if_assumed {
            0 => lost,
            more => format!("{lost} (+{})", words::count(more)),
        })
    });
    let down = outcome.filter(|outcome| outcome.seconds_without_target > 0).map(|outcome| {
        let time = words::time(locale, SimDuration::from_secs(outcome.seconds_without_target));
        if outcome.seconds_without_pod.still_grows { format!(">{time}") } else { time }
    });
    fields
        .extend([lost, down].map(|figure| figure.map_or_else(|| Field::muted("-"), Field::plain)));

    fields.push(match row.weakness {
        Some(weakness) => Field::plain(survival::weakness(locale, weakness)),
        None => Field::new(summary.text, summary.meaning),
    });
    fields.extend(fix_title(context, row).map(|title| {
        Field::new(
            title,
            if matches!(row.fix, Fix::Best(_)) { Meaning::Good } else { Meaning::Muted },
        )
    }));
    fields
}

/// One row in full. `None` until it has a result.
#[must_use]
pub fn sentences(context: &Context<'_>, row: &Row) -> Option<Vec<Sentence>> {
    let result = row.result.as_ref()?;
    let mut summary = survival::cell(result, context.locale);
    if let Err(error) = result {
        summary.text = error.to_string();
    }
    let values = [
        ("workload", &*words::target(&row.workload)),
        ("failure", &failure_name(context, row)),
        ("result", &summary.text),
    ];

    let mut sentences =
        vec![Sentence::new(context.sentence("survival-row", &values), summary.meaning)];
    sentences.extend(
        result
            .iter()
            .filter_map(|account| assumptions::further_losses(context.locale, &account.outcome)),
    );
    let cause = row.weakness.map(|weakness| {
        context.sentence(
            "survival-with-cause",
            &[("cause", &survival::weakness(context.locale, weakness))],
        )
    });
    let fix = fix_title(context, row)
        .filter(|_| !matches!(row.fix, Fix::Testing))
        .map(|title| context.sentence("survival-with-fix", &[("fix", &title)]));
    sentences.extend(cause.into_iter().chain(fix).map(|text| Sentence::new(text, Meaning::Text)));
    Some(sentences)
}

/// How far the tests have come, or their sum.
#[must_use]
pub fn progress(context: &Context<'_>, survival: &Survival) -> Sentence {
    let count =
        |is_it: &dyn Fn(&Row) -> bool| survival.rows.iter().filter(|row| is_it(row)).count();
    let (all, done, open) = (
        survival.rows.len(),
        count(&|row| row.result.is_some()),
        count(&|row| matches!(row.fix, Fix::Testing)),
    );
    let is_harmful = |row: &Row| matches!(&row.result, Some(Ok(account)) if production::own_damage(account).next().is_some());

    let locale = context.locale;
    if done < all {
        Sentence::new(
            locale.with("survival-progress", &[("done", done.into()), ("all", all.into())]),
            Meaning::Busy,
        )
    } else if open > 0 {
        Sentence::new(locale.with("survival-fixes", &[("count", open.into())]), Meaning::Busy)
    } else {
        Sentence::new(
            locale.with(
                "survival-score",
                &[("harmful", count(&is_harmful).into()), ("all", all.into())],
            ),
            Meaning::Text,
        )
    }
}

impl Screen for SurvivalScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Survival
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("view-survival")
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let rows = survival(context).map_or(&[][..], |survival| &survival.rows);
        if let Some(cursor) = scroll::moved(self.cursor, command, rows.len(), 8) {
            self.cursor = cursor;
            return vec![Command::Handled];
        }

        let Some(row) = rows.get(self.cursor).filter(|_| *command == Command::Enter) else {
            return Vec::new();
        };
        let next = NextFailure::named(
            row.failure,
            Some(format!("{}/{}", row.workload.namespace, row.workload)),
        );
        vec![
            Command::View(View::Lesson),
            Command::SelectObject(row.workload.clone()),
            Command::Lab(LabCommand::RepairAndBreak(Shared::new(next))),
        ]
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (survival, mut board) = (survival(context)?, Board::default());
        board.paragraph(vec![progress(context, survival)]);
        let heads = [
            "survival-workload",
            "survival-failure",
            "survival-failed",
            "survival-down",
            "survival-cause",
            "survival-fix",
        ];
        board.choices(
            heads.map(|id| context.text(id)).into(),
            &survival.rows,
            self.cursor,
            |row| fields(context, row),
        );
        board.paragraph(
            survival
                .rows
                .get(self.cursor)
                .and_then(|row| sentences(context, row))
                .unwrap_or_default(),
        );
        board.into()
    }
}
