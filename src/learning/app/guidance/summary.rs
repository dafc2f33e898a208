//! The ending of a lesson on one screen: before and after, at most three takeaways, and where to go
//! from here. The rest of the debrief is under "Read more".

use podlab_classroom::handout::is_withheld;
use podlab_scenario::Lesson;
use podlab_scenario::before_after::{self, Change, Comparison, RECENT, State};
use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::experiment::is_stepless;
use podlab_scenario::incident::IncidentName;
use podlab_scenario::markdown::{self, Document, Kind, Node};
use podlab_session::Branch;

use crate::command::choice::SummaryChoice;
use crate::context::{Context, Medium};
use crate::outcome::words;
use crate::state::active_session::ActiveSession;

const TAKEAWAYS_MAX: usize = 3;
const ROWS_MAX: usize = 3;
/// Takeaways that podlab takes from a paragraph end before they are wider than this.
const TAKEAWAY_COLUMNS_MAX: usize = 380;

/// A debrief in two parts, both Markdown.
pub struct Debrief {
    pub takeaways: String,
    pub rest: String,
}

/// Whether the lesson ends with a summary. An incident and a review card end with their solution.
#[must_use]
pub fn is_shown(context: &Context<'_>) -> bool {
    let has_reader = context.medium != Medium::Lines;
    context.session().is_some_and(|session| {
        let lesson = session.lesson();
        has_reader
            && applies_to(lesson)
            && ((context.medium == Medium::Page) || !lesson.is_sandbox())
    })
}

fn applies_to(lesson: &Lesson) -> bool {
    let scenario = lesson.scenario();
    let is_drawn =
        || CardDraw::of(scenario).is_some() || IncidentName::parse(scenario.name()).is_some();
    lesson.is_finished()
        && lesson.assessment().is_none()
        && scenario.pages().is_none()
        && !is_stepless(scenario)
        && !is_withheld(&scenario.spec().debrief)
        && !is_drawn()
}

/// In the order of their numbers.
#[must_use]
pub fn choices(context: &Context<'_>) -> Vec<SummaryChoice> {
    let dashboard = offers_dashboard(context).then_some(SummaryChoice::Dashboard);
    [SummaryChoice::ReadMore].into_iter().chain(dashboard).collect()
}

/// In a class the teacher decides what comes next, and a data centre has its own view.
#[must_use]
pub fn offers_dashboard(context: &Context<'_>) -> bool {
    let lesson = context.session().map(|session| session.lesson());
    lesson.is_some_and(|lesson| applies_to(lesson) && !lesson.is_sandbox())
        && context.class.is_none()
        && context.hall().is_none()
}

#[must_use]
pub fn is_reading_more(context: &Context<'_>) -> bool {
    context.active.is_some_and(is_whole_debrief_open)
}

fn is_whole_debrief_open(active: &ActiveSession) -> bool {
    active.view.reads_more_on == Some(Branch::of(&active.session))
}

impl SummaryChoice {
    #[must_use]
    pub fn label(self, context: &Context<'_>) -> String {
        context.text(match self {
            Self::ReadMore if is_reading_more(context) => "summary-back",
            Self::ReadMore => "summary-read-more",
            Self::Dashboard => "summary-dashboard",
        })
    }

    pub fn take(self, active: &mut ActiveSession) {
        match self {
            Self::ReadMore if is_whole_debrief_open(active) => active.view.reads_more_on = None,
            Self::ReadMore => active.view.reads_more_on = Some(Branch::of(&active.session)),
            Self::Dashboard => {
                active.session.explore();
                active.session.pace_mut().resume();
                active.view.lab = Default::default();
                active.view.lab.follow(&active.session);
            }
        }
    }
}

impl Debrief {
    /// The takeaways are the items of a list at its start, or else its first sentences.
    #[must_use]
    pub fn split(text: &str) -> Self {
        let (takeaways, end) = match Document::parse(text).nodes.first() {
            Some(Node::Element(list)) if matches!(list.kind, Kind::List { .. }) => {
                let items = list.children.iter().take(TAKEAWAYS_MAX);
                let mut ends = items.filter_map(|item| match item {
                    Node::Element(item) => Some(item.source.end),
                    _ => None,
                });
                let end = ends.next_back().unwrap_or(0);
                (text[..end].to_owned(), end)
            }
            Some(Node::Element(paragraph)) if paragraph.kind == Kind::Paragraph => {
                let ends = sentence_ends(&text[..paragraph.source.end]);
                let fits = |end: &usize| crate::text::width(&text[..*end]) <= TAKEAWAY_COLUMNS_MAX;
                let end = ends.iter().copied().take(TAKEAWAYS_MAX).rfind(fits);
                let end = end.or(ends.first().copied()).unwrap_or(paragraph.source.end);
                (text[..end].to_owned(), end)
            }
            _ => (String::new(), 0),
        };
        Self { takeaways, rest: text[end..].trim_start_matches(' ').to_owned() }
    }
}

/// The byte offsets after each sentence that ends outside code and emphasis.
fn sentence_ends(paragraph: &str) -> Vec<usize> {
    let (mut is_in_code, mut ends) = (false, Vec::new());
    for (at, sign) in paragraph.char_indices() {
        is_in_code ^= sign == '`';
        let (before, after) = paragraph.split_at(at + sign.len_utf8());

        let is_stop = matches!(sign, '。' | '！' | '？')
            || matches!(sign, '.' | '!' | '?')
                && after.chars().next().is_none_or(char::is_whitespace);
        if is_stop && !is_in_code && before.matches("**").count().is_multiple_of(2) {
            ends.push(before.len());
        }
    }
    ends
}

/// A Markdown table of what the learner has changed. It is empty if nothing could be measured.
#[must_use]
pub fn table(context: &Context<'_>, lesson: &Lesson) -> String {
    let Some(comparison) = before_after::comparison(lesson) else { return String::new() };

    let mut rows = Vec::from_iter(comparison.changes.iter().map(|it| change_row(context, it)));
    let repairs = comparison.changes.iter().filter(|change| !change.before.is_healthy()).count();
    if let Some(row) = requests_row(context, comparison) {
        rows.insert(repairs.min(ROWS_MAX - 1), row);
    }
    if rows.is_empty() {
        rows.extend(goal_row(context, lesson, comparison));
    }
    if rows.is_empty() {
        return String::new();
    }

    let mut table = format!(
        "| | {} | {} |\n|-|-|-|\n",
        context.text("summary-before"),
        context.text("summary-after")
    );
    for Row { name, before, after } in rows.into_iter().take(ROWS_MAX) {
        let [name, before, after] = [name, before, after].map(|cell| markdown::escaped(&cell));
        table += &format!("| {name} | {before} | {after} |\n");
    }
    table
}

struct Row {
    name: String,
    before: String,
    after: String,
}

fn change_row(context: &Context<'_>, change: &Change) -> Row {
    let say = |id, values: &[_]| context.locale.with(id, values);
    let [before, after] = [&change.before, &change.after].map(|state| match state {
        State::Absent => context.text("summary-absent"),
        State::Status { text, .. } => text.clone(),
        State::Endpoints(count) => say("summary-endpoints", &[("count", (*count).into())]),
        State::Exit { code, took } => {
            say("summary-exit", &[("code", (*code).into()), ("seconds", took.as_secs().into())])
        }
        State::Pods { ready, wanted, problem } => {
            let text =
                say("summary-ready", &[("ready", (*ready).into()), ("wanted", (*wanted).into())]);
            problem.as_ref().map_or(text.clone(), |problem| format!("{text} ({problem})"))
        }
    });
    Row { name: words::target(&change.object), before, after }
}

/// Only if requests had failed, and no longer did at the end.
fn requests_row(context: &Context<'_>, comparison: &Comparison) -> Option<Row> {
    let (all, recent) = (comparison.all_requests, comparison.recent_requests);
    if all.failed == 0 || recent.failed > 0 || recent.sent == 0 {
        return None;
    }

    let counts = [("failed", &*words::count(all.failed)), ("sent", &*words::count(all.sent))];
    Some(Row {
        name: context.text("summary-requests"),
        before: context.sentence("summary-requests-failed", &counts),
        after: context
            .locale
            .with("summary-requests-fine", &[("seconds", RECENT.as_secs().into())]),
    })
}

/// For a lesson about something that has no status, such as a permission.
fn goal_row(context: &Context<'_>, lesson: &Lesson, comparison: &Comparison) -> Option<Row> {
    let (step, part) = comparison.last_obstacle?;
    let part = lesson.scenario().goal_parts(step).get(part)?;
    // Further sentences are advice, which is out of place once the lesson is solved.
    let plain = |text| {
        let text = context.read(text).trim();
        let end = sentence_ends(text).first().copied().unwrap_or(text.len());
        text[..end].replace('`', "")
    };
    Some(Row {
        name: format!("{} {}", context.text("lesson-step"), step + 1),
        before: plain(&part.unmet),
        after: part.met_text().map_or_else(|| context.text("summary-fixed"), plain),
    })
}
