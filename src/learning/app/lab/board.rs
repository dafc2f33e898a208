//! The board of a goal that has failures to survive: its pane, its keys, and its lines for printing.

use podlab_lab::board::{Board, Breach, Tried};
use podlab_lab::{Figure, Verdict};
use podlab_scenario::board::{self, Challenge};
use podlab_scenario::format::Expectation;
use podlab_scenario::format::Operator;
use podlab_scenario::{Lesson, Scenario, failure, markdown};
use podlab_session::Session;

use crate::context::Context;
use crate::locale::Locale;
use crate::markup::lab_pane::{LabBlock, Offer, Pane, RowLook};
use crate::outcome::report::{self, Report, Sentence};
use crate::outcome::{verdict, words};
use crate::state::active_session::ActiveSession;
use crate::state::lab::board_view::{BoardCommand, is_won};
use crate::symbols::Meaning;

/// One failure of the board, in words.
struct Row<'l> {
    title: String,
    /// `None` while it has no result.
    is_survived: Option<bool>,
    /// Why it was not survived.
    reason: Option<String>,
    tried: Option<&'l Tried>,
}

#[must_use]
pub fn pane(context: &Context<'_>, active: &ActiveSession) -> Pane {
    let view = &active.view.lab.board;
    let (locale, session) = (context.locale, &active.session);
    let lesson = session.lesson();
    let is_checking = board::is_checking(lesson);
    let is_outdated = Board::of(lesson).is_some_and(|it| it.is_outdated(session.cluster()));

    let remark = match breach(locale, lesson) {
        _ if is_outdated => Some((context.text("board-outdated"), Meaning::Warning)),
        Some(text) => Some((text, Meaning::Bad)),
        None if is_checking && session.pace().is_paused() => {
            Some((context.text("board-paused"), Meaning::Warning))
        }
        None => None,
    };
    let mut blocks = Vec::from_iter(remark.map(|(text, meaning)| LabBlock::say(text, meaning)));

    let rows = rows(locale, lesson);
    let running = rows.iter().position(|row| row.is_survived.is_none()).filter(|_| is_checking);
    for (index, row) in rows.iter().enumerate() {
        let mark = match row.is_survived {
            Some(true) => context.symbols.symbol(Meaning::Good),
            Some(false) => context.symbols.symbol(Meaning::Bad),
            None if running == Some(index) => context.symbols.symbol(Meaning::Busy),
            None => " ",
        };
        let detail = match row.is_survived {
            Some(_) if is_outdated => context.text("board-row-outdated"),
            None if running == Some(index) => context.text("board-row-running"),
            _ => String::new(),
        };
        let is_chosen = view.chosen == Some(index);
        let look = match row.is_survived.filter(|_| !is_outdated) {
            Some(true) => RowLook::Survived,
            Some(false) => RowLook::Begun,
            None => RowLook::Coming,
        };
        let title = format!("{} {mark} {}", index + 1, row.title);
        blocks.push(LabBlock::Row { index, look, title, detail, is_chosen });

        // The reasons for an earlier shop would only take the room of the rows.
        let reason = row.reason.clone().filter(|_| is_chosen || !is_outdated);
        blocks.extend(reason.map(|text| LabBlock::Remark { text }));
        if let Some(tried) = row.tried.filter(|_| is_chosen) {
            blocks.extend(account(context, session, tried, rows.len()));
        }
    }

    let enter = view.on_enter(session).map(|command| match command {
        BoardCommand::Check => Offer::enter("key-board-check"),
        BoardCommand::Unfold(_) => Offer::enter("key-board-fold"),
    });
    let enter = enter.or_else(|| is_won(lesson).then(|| Offer::enter("key-back-to-story")));
    Pane { title: score(locale, &rows), blocks, offers: Vec::from_iter(enter), ..Pane::default() }
}

/// It has happened in a copy, so the picture cannot show its moments.
fn account(
    context: &Context<'_>,
    session: &Session,
    tried: &Tried,
    first_index: usize,
) -> Vec<LabBlock> {
    let mut report = Report::new(context.locale, Some(&tried.plan), &tried.account);
    let verdicts = tried.verdicts.iter().map(|it| verdict::sentence(context.locale, it));
    report.verdicts = verdicts.collect();

    let mut blocks = LabBlock::of_report(context, session, report, first_index);
    for block in &mut blocks {
        if let LabBlock::Moment { is_chosen, .. } = block {
            *is_chosen = false;
        }
    }
    blocks
}

/// The result of the last check, with the account of each failure that was not survived. It is empty
/// while a check runs.
#[must_use]
pub fn lines(locale: &Locale, lesson: &Lesson) -> Vec<Sentence> {
    if board::is_checking(lesson) || Board::of(lesson).is_none() {
        return Vec::new();
    }

    let rows = rows(locale, lesson);
    let mut lines =
        Vec::from_iter(breach(locale, lesson).map(|it| Sentence::new(it, Meaning::Bad)));
    for row in rows.iter().filter(|row| row.is_survived.is_some()) {
        let Some(reason) = &row.reason else {
            let text = locale.sentence("board-line-survived", &[("title", &row.title)]);
            lines.push(Sentence::new(text, Meaning::Good));
            continue;
        };

        let text =
            locale.sentence("board-line-failed", &[("title", &row.title), ("reason", reason)]);
        lines.push(Sentence::new(text, Meaning::Bad));
        if let Some(tried) = row.tried {
            let moments = Report::new(locale, Some(&tried.plan), &tried.account).moments;
            let told = moments.iter().map(|it| format!("{} {}", it.clock(), it.text()));
            lines.extend(told.map(|text| Sentence::new(text, Meaning::Muted)));
        }
    }
    lines.push(Sentence::new(score(locale, &rows), Meaning::Text));
    lines
}

/// A Markdown list of the failures to survive, each with its limits.
#[must_use]
pub fn requirements(locale: &Locale, scenario: &Scenario) -> String {
    let mut list = String::new();
    for (number, (_, Challenge { wanted, expect })) in (1..).zip(board::challenges(scenario)) {
        let found = failure::find(scenario, &wanted.failure);
        let title = found.map_or(wanted.failure.as_str(), |it| words::title(locale, it));
        let limits = limits(locale, expect).join(&locale.text("board-limit-separator"));
        let line = locale.sentence("board-requirement", &[("title", title), ("limits", &limits)]);
        list += &format!("{number}. {}\n", markdown::escaped(&line));
    }
    list
}

fn limits(locale: &Locale, expect: &Expectation) -> Vec<String> {
    let limit = |verdict: &Verdict| {
        let value = verdict.expected.to_string();
        match (verdict.cost, &verdict.expected) {
            (cost, Figure::Amount(_) | Figure::Share(_) | Figure::Millis(_))
                if verdict.operator != Operator::AtMost =>
            {
                format!("{cost}: {} {value}", verdict.operator)
            }
            (cost, _) if verdict.operator == Operator::NotEqual => format!("{cost}: != {value}"),
            ("requestsLost", Figure::Amount(0)) => locale.text("board-limit-no-failed-request"),
            ("dataLost", Figure::Flag(false)) => locale.text("board-limit-no-data-loss"),
            ("checkFailed", Figure::Flag(false)) => locale.text("board-limit-command"),
            ("recovered", Figure::Flag(true)) => locale.text("board-limit-recovery"),
            (cost, _)
                if let id = format!("board-limit-{cost}")
                    && locale.has(&id) =>
            {
                locale.sentence(&id, &[("limit", &value)])
            }
            (cost, _) => format!("{cost}: {value}"),
        }
    };
    Verdict::ahead(expect).iter().map(limit).collect()
}

fn score(locale: &Locale, rows: &[Row<'_>]) -> String {
    let survived = rows.iter().filter(|row| row.is_survived == Some(true)).count();
    locale.with("board-score", &[("survived", survived.into()), ("count", rows.len().into())])
}

fn rows<'l>(locale: &Locale, lesson: &'l Lesson) -> Vec<Row<'l>> {
    let mut results = Board::of(lesson).into_iter().flat_map(|board| &board.results);
    let row = |(_, Challenge { wanted, .. }): (usize, &Challenge)| {
        let found = failure::find(lesson.scenario(), &wanted.failure);
        let title = found.map_or(wanted.failure.as_str(), |it| words::title(locale, it)).to_owned();
        let result = results.next();
        let reason = result.and_then(|result| match result {
            Ok(tried) => tried.verdicts.iter().find(|it| !it.is_met()).map(|it| reason(locale, it)),
            Err(error) => Some(locale.sentence("lab-refused", &[("error", &error.to_string())])),
        });
        let tried = result.and_then(|it| it.as_deref().ok());
        Row { title, is_survived: result.map(|_| reason.is_none()), reason, tried }
    };
    board::challenges(lesson.scenario()).map(row).collect()
}

/// A learner has not read the file, so the usual costs are told without the names of its fields.
fn reason(locale: &Locale, verdict: &Verdict) -> String {
    let id = format!("board-missed-{}", verdict.cost);
    match (&verdict.expected, &verdict.measured) {
        (&Figure::Amount(limit), &Ok(Figure::Amount(amount)))
            if locale.has(&id) && verdict.operator == Operator::AtMost =>
        {
            locale.with(&id, &[("amount", amount.into()), ("limit", limit.into())])
        }
        _ => verdict::sentence(locale, verdict).text,
    }
}

/// Why no failure was tried.
fn breach(locale: &Locale, lesson: &Lesson) -> Option<String> {
    let about = |id, key| locale.sentence(id, &[("object", &words::target(key))]);
    let reason = match Board::of(lesson)?.breach()? {
        Breach::Guard(part) => {
            let parts = lesson.scenario().goal_parts(board::step_of(lesson.scenario())?);
            locale.read(&parts.get(*part)?.unmet).trim().to_owned()
        }
        Breach::Missing(key) => about("board-missing", key),
        Breach::QuotaChanged(key) => about("board-quota-changed", key),
        Breach::QuotaExceeded(key) => about("board-quota-exceeded", key),
        Breach::ScaledDown(key) => about("board-scaled-down", key),
        Breach::Unsettled(key) => about("board-unsettled", key),
        Breach::Trouble(finding) => report::earlier(locale, finding),
        Breach::VisitorsLose => locale.text("board-visitors-lose"),
    };
    Some(locale.sentence("board-void", &[("reason", &reason)]))
}
