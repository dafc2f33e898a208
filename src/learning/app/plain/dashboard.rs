//! The [dashboard](crate::dashboard) as sentences that a screen reader can speak.

use podlab_engine::SimTime;
use podlab_lab::Standing;
use podlab_model::ObjectKey;

use super::block::Block;
use crate::context::Context;
use crate::dashboard::history::History;
use crate::dashboard::scene::Scene;
use crate::dashboard::status::Status;
use crate::dashboard::{actions, chart, file_fix, fixes, own_notice, panel, repair};
use crate::locale::minutes_and_seconds;
use crate::outcome::time_chart::{Look, Piece, Row, TimeChart};

/// The width decides how exact the times are.
const CHART_COLUMNS: usize = 200;
const CHART_ROWS: usize = 8;

/// These texts name keys that the plain mode lacks. Their wording for the web app names none.
const TEXTS_WITH_KEYS: [&str; 2] = ["dashboard-no-repair", "dashboard-no-fix-helps"];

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
    let context = &scene.context;
    let facts = panel::facts(scene).into_iter().map(|text| Block::Item { number: None, text });
    let mut blocks = Vec::from_iter(facts);

    for action in actions::numbered(scene).iter() {
        let label = match action.is_available {
            true => action.label.clone(),
            false => context.sentence("dashboard-plain-unavailable", &[("action", &action.label)]),
        };
        blocks.push(choice(&action.number.to_string(), label));
    }
    blocks.extend(actions::scale_choices(scene).into_iter().map(|it| choice(it.key, it.label)));
    blocks.extend(remedies(scene));
    blocks
}

/// Each problem with what Kubernetes says about it, and the ways to repair or fix them.
#[must_use]
pub fn status(scene: &Scene<'_>, status: &Status) -> Vec<Block> {
    let line = |text: &str| {
        Block::Text(scene.context.sentence("dashboard-plain-headline", &[("text", text)]))
    };
    let mut blocks = Vec::new();
    for row in &status.rows {
        blocks.push(line(&row.text(scene)));
        blocks.extend(row.quotation.as_ref().map(|quotation| Block::Text(quotation.to_string())));
    }
    blocks.extend(status.verdict(scene).map(|(text, _)| line(&text)));
    blocks.extend(own_notice::of(scene).map(Block::Text));
    // In a lesson, a number is an answer.
    if scene.active.session.lesson().is_sandbox() {
        blocks.extend(remedies(scene));
    }
    blocks
}

/// One line for each action, and the whole result of the latest.
#[must_use]
pub fn history(scene: &Scene<'_>) -> Vec<Block> {
    let (context, history) = (&scene.context, History::of(scene));
    let Some(featured) = history.featured() else { return Vec::new() };

    let rows = history.rows.iter().filter(|row| row.standing != Standing::Coming);
    let items = rows.map(|row| Block::Item { number: None, text: row.line(scene) });
    let mut blocks = vec![Block::Text(context.text("history-title"))];
    blocks.extend(items);
    blocks.push(Block::Text(featured.paragraph(scene)));
    blocks.extend(history.total_text(scene, "history-total").map(Block::Text));
    blocks
}

fn remedies(scene: &Scene<'_>) -> impl Iterator<Item = Block> {
    let repair = repair::of(scene).map(|repair| choice("0", repair.label));
    // Nothing is tested in the background here, so `9` tests the fixes first.
    let fix = fixes::Offer::of(scene).map(|offer| match offer {
        fixes::Offer::Testing => choice("9", scene.context.text("dashboard-key-fix")),
        offer => choice("9", offer.label(scene)),
    });
    let of_file =
        file_fix::offered(scene).map(|fix| choice("fix-file", file_fix::label(scene, &fix)));
    repair.into_iter().chain(fix).chain(of_file)
}

fn choice(line: &str, label: String) -> Block {
    Block::Choice { line: line.to_owned(), label }
}

/// The period, what was done in it, and one sentence for each row.
#[must_use]
pub fn chart(scene: &Scene<'_>) -> Vec<Block> {
    let context = &scene.context;
    let Some(chart) =
        chart::of(scene, &Status::of(scene), &History::of(scene), CHART_COLUMNS, CHART_ROWS)
    else {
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
            let time = self.clock(self.start_of(mark.cell));
            context.sentence("dashboard-plain-mark", &[("name", &mark.text), ("time", &time)])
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
