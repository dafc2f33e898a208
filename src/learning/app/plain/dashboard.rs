//! The [dashboard](crate::dashboard) as sentences that a screen reader can speak.

use podlab_engine::SimTime;
use podlab_model::ObjectKey;

use super::block::Block;
use crate::context::Context;
use crate::dashboard::report::Report;
use crate::dashboard::scene::Scene;
use crate::dashboard::{actions, chart, fixes, panel};
use crate::lab::time_chart::{Look, Piece, Row, TimeChart};
use crate::locale::minutes_and_seconds;

/// The width decides how exact the times are.
const CHART_COLUMNS: usize = 200;
const CHART_ROWS: usize = 8;

/// These texts name keys that the plain mode lacks. Their wording for the web app names none.
const TEXTS_WITH_KEYS: [&str; 5] = [
    "dashboard-idle-message",
    "dashboard-no-repair",
    "dashboard-no-fix-helps",
    "dashboard-data-advice",
    "dashboard-data-after-repair",
];

#[must_use]
pub fn without_keys(context: &Context<'_>, text: &str) -> String {
    TEXTS_WITH_KEYS.iter().fold(text.to_owned(), |text, id| {
        text.replace(&context.text(id), &context.text(&format!("{id}-on-page")))
    })
}

/// For each object, the line that selects it and its first fact.
#[must_use]
pub fn choices(mut scene: Scene<'_>, keys: Vec<ObjectKey>) -> Vec<Block> {
    let choice = |key: ObjectKey| {
        let line = format!("select {}", panel::name(&key));
        scene.selected = Some(key);
        Block::Choice { line, label: panel::facts(&scene).into_iter().next().unwrap_or_default() }
    };
    keys.into_iter().map(choice).collect()
}

#[must_use]
pub fn selection(scene: &Scene<'_>) -> Option<Block> {
    let name = panel::name(scene.selected.as_ref()?);
    Some(Block::Text(scene.context.sentence("dashboard-plain-selected", &[("name", &name)])))
}

/// The facts about the selection, and what can be typed to act on it.
#[must_use]
pub fn actions(scene: &Scene<'_>) -> Vec<Block> {
    let (context, report) = (&scene.context, Report::of(scene));
    let facts = panel::facts(scene).into_iter().map(|text| Block::Item { number: None, text });
    let mut blocks = Vec::from_iter(facts);

    for action in &report.actions {
        let label = match action.is_available {
            true => action.label.clone(),
            false => context.sentence("dashboard-plain-unavailable", &[("action", &action.label)]),
        };
        blocks.push(choice(&action.number.to_string(), label));
    }
    blocks.extend(actions::scale_choices(scene).into_iter().map(|it| choice(it.key, it.label)));
    blocks.extend(remedies(scene, &report));
    blocks
}

/// The headline, Kubernetes' own message, and the ways to repair or fix the failure.
#[must_use]
pub fn headline(scene: &Scene<'_>, report: &Report) -> Vec<Block> {
    let context = &scene.context;
    let text = report.headline_with_more(context.locale);
    let mut lines = vec![context.sentence("dashboard-plain-headline", &[("text", &text)])];
    lines.extend(report.headline.message.iter().map(|message| without_keys(context, message)));
    lines.into_iter().map(Block::Text).chain(remedies(scene, report)).collect()
}

fn remedies(scene: &Scene<'_>, report: &Report) -> impl Iterator<Item = Block> {
    let repair = report.repair.clone().map(|label| choice("0", label));
    let fix =
        fixes::is_offered(scene).then(|| choice("9", scene.context.text("dashboard-key-fix")));
    repair.into_iter().chain(fix)
}

fn choice(line: &str, label: String) -> Block {
    Block::Choice { line: line.to_owned(), label }
}

/// The period, what was done in it, and one sentence for each row.
#[must_use]
pub fn chart(scene: &Scene<'_>) -> Vec<Block> {
    let context = &scene.context;
    let Some(chart) = chart::of(scene, &Report::of(scene), CHART_COLUMNS, CHART_ROWS) else {
        return vec![Block::Text(context.text("dashboard-plain-no-chart"))];
    };
    let reader = Reader { scene, keys: TimeChart::keys(&[&chart], context.locale), chart: &chart };

    let from = reader.clock(chart.period.from);
    let to = reader.clock(chart.period.to.min(scene.now()));
    let title = context.sentence("dashboard-plain-chart", &[("from", &from), ("to", &to)]);
    let rows = reader.marks().into_iter().chain(chart.rows.iter().map(|row| reader.row(row)));
    let items = rows.map(|text| Block::Item { number: None, text });
    [Block::Text(title)].into_iter().chain(items).collect()
}

struct Reader<'a> {
    scene: &'a Scene<'a>,
    chart: &'a TimeChart,
    /// The word for each look.
    keys: Vec<Piece>,
}

impl Reader<'_> {
    fn marks(&self) -> Option<String> {
        let context = &self.scene.context;
        let marks = Vec::from_iter(self.chart.marks.iter().map(|mark| {
            let name = match chart::mark_name(mark) {
                "" => context.text("dashboard-plain-command"),
                name => name.to_owned(),
            };
            let time = self.clock(self.start_of(mark.cell));
            context.sentence("dashboard-plain-mark", &[("name", &name), ("time", &time)])
        }));
        (!marks.is_empty()).then(|| self.list(&context.text("dashboard-palette"), &marks))
    }

    fn row(&self, row: &Row) -> String {
        let (mut states, mut cell) = (Vec::new(), 0);
        for piece in &row.pieces {
            let from = self.start_of(cell);
            cell += piece.cells;
            let has_begun =
                !states.is_empty() || piece.look != Look::Empty || !piece.label.is_empty();
            if has_begun && from <= self.scene.now() {
                let values = [("state", &*self.state(piece)), ("time", &self.clock(from))];
                states.push(self.scene.context.sentence("dashboard-plain-state", &values));
            }
        }
        if states.is_empty() {
            states.push(self.scene.context.text("dashboard-plain-absent"));
        }
        self.list(&with_detail(&row.name, &row.note), &states)
    }

    fn state(&self, piece: &Piece) -> String {
        match self.keys.iter().find(|key| key.look == piece.look) {
            Some(key) => with_detail(&key.label, &piece.label),
            None if piece.label.is_empty() => self.scene.context.text("dashboard-plain-absent"),
            None => piece.label.clone(),
        }
    }

    fn list(&self, name: &str, items: &[String]) -> String {
        let values = [("name", name), ("items", &items.join(", "))];
        self.scene.context.sentence("dashboard-plain-row", &values)
    }

    fn start_of(&self, cell: usize) -> SimTime {
        let before = cell.checked_sub(1).and_then(|cell| self.chart.instants.get(cell));
        before.copied().unwrap_or(self.chart.period.from)
    }

    fn clock(&self, at: SimTime) -> String {
        let zero = self.scene.active.session.cluster_arrived_at();
        minutes_and_seconds(at.max(zero).since(zero))
    }
}

fn with_detail(text: &str, detail: &str) -> String {
    if detail.is_empty() || detail == text { text.to_owned() } else { format!("{text} ({detail})") }
}
