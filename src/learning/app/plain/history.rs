//! The history in the plain mode, where each result is printed once, when it is known.

use super::story::{self, Part};
use podlab_engine::{SimTime, SortedSet};
use podlab_lab::Standing;
use podlab_scenario::failure::Plan;
use podlab_scenario::schedule::Schedule;
use podlab_scenario::{Lesson, catalog};

use super::block::Block;
use crate::context::Context;
use crate::dashboard::history::{History, HistoryRow};
use crate::dashboard::narration;
use crate::dashboard::scene::Scene;
use crate::lab::board;
use crate::outcome::chart::Chart;
use crate::outcome::{results, runs, verdict};
use crate::state::lab::fix_tests;

#[derive(Default)]
pub struct PrintedHistory {
    has_greeted: bool,
    /// What has been printed of each row, by its time and its title.
    rows: SortedSet<(SimTime, String, Stage)>,
    has_introduced: bool,
    /// What has been printed of the steps of a timeline.
    parts: SortedSet<Part>,
    /// The step that waits, and whether for its answer to be read, as it was printed last.
    waiting: Option<(usize, bool)>,
    /// How many entries had begun when the next one was announced.
    announced_after: Option<usize>,
    has_ending: bool,
    /// What was printed last about an edit.
    edits: Option<String>,
    /// The number of the last check whose board has been printed.
    check: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Begun,
    /// It has recovered, or has turned out to last.
    Over,
    Repaired,
}

impl PrintedHistory {
    /// What has not been printed yet.
    pub fn news(&mut self, context: &Context<'_>) -> Vec<Block> {
        let Some(active) = context.active else { return Vec::new() };
        let (lab, lesson) = (&active.view.lab, active.session.lesson());
        let is_lab = active.session.scenario().name() == catalog::LAB;
        if is_lab && !std::mem::replace(&mut self.has_greeted, true) {
            return vec![Block::Text(context.text("lab-plain-intro"))];
        }

        let check = podlab_scenario::board::check_count(lesson);
        if !podlab_scenario::board::is_checking(lesson)
            && std::mem::replace(&mut self.check, check) < check
        {
            let lines = board::lines(context.locale, lesson);
            return lines.into_iter().map(|it| Block::Text(it.text)).collect();
        }

        // Scripts read what lessons and the other sandboxes print, so there it takes a failure by its name.
        let has_history = is_lab || lab.plan().is_some() || lab.programme().is_some();
        let Some(scene) = has_history.then_some(context).and_then(Scene::of) else {
            return Vec::new();
        };

        let history = History::of(&scene);
        let next = history.rows.iter().position(|row| row.standing == Standing::Coming);
        let rows = history.rows.iter().take(next.map_or(usize::MAX, |index| index + 1));
        let is_told = |row: &&HistoryRow<'_>| match row.item.step() {
            Some(step) => is_lab || step.purpose().is_some(),
            None => lab.programme().is_some(),
        };
        let mut blocks = Vec::new();
        if !std::mem::replace(&mut self.has_introduced, true) && history.is_narrated {
            blocks.extend(narration::introduction(&scene).map(Block::Text));
        }
        let mut parts =
            if lesson.is_timed() { story::told_parts(context, lesson) } else { Vec::new() };
        parts.retain(|part| self.parts.insert(*part));
        let mut parts = parts.into_iter().peekable();
        let print = |part| story::blocks(part, lesson, context);

        for row in rows.filter(is_told) {
            // What is said about a step stands before its entry, and its answer before the next step.
            while let Some(part) = parts.next_if(|part| comes_before(*part, row)) {
                blocks.extend(print(part));
            }
            blocks.extend(self.of_row(&scene, row));
        }
        blocks.extend(parts.flat_map(print));
        blocks.extend(self.of_pause(context, lesson));

        if let Some(played) = lab.programme().filter(|played| played.is_over())
            && !std::mem::replace(&mut self.has_ending, true)
        {
            let verdict = scene.active.view.dashboard.fixes.verdict(played);
            let end = results::ending(context.locale, played)
                .into_iter()
                .chain(verdict::conclusion(context.locale, &verdict));
            blocks.extend(end.map(|sentence| Block::Text(sentence.text)));
            blocks.extend(results::takeaways(context.locale, played).into_iter().map(Block::Text));
        }

        let edits = runs::edits(context.locale, &lab.live, scene.cluster);
        let is_new = std::mem::replace(&mut self.edits, edits.clone()) != edits;
        blocks.extend(edits.filter(|_| is_new).map(Block::Text));
        blocks
    }

    /// How to go on, once for each time that the timeline waits.
    fn of_pause(&mut self, context: &Context<'_>, lesson: &Lesson) -> Option<Block> {
        let waiting = lesson.is_waiting().then(|| (lesson.current(), lesson.is_behind()));
        let is_new = std::mem::replace(&mut self.waiting, waiting) != waiting;
        let id = match waiting.filter(|_| is_new)? {
            (_, true) => "playback-plain-answered",
            _ if lesson.shown_question().is_some() => "playback-plain-question",
            _ => "playback-plain-paused",
        };
        Some(Block::Text(context.text(id)))
    }

    /// Lets the present step be printed again.
    pub fn forget_step(&mut self, step: usize) {
        self.parts.retain(|part| part.step().is_some_and(|own| own < step));
        self.waiting = None;
    }

    /// The time of an entry that is still to come moves while the timeline waits.
    fn of_next(&mut self, scene: &Scene<'_>, row: &HistoryRow<'_>) -> Option<Block> {
        let lesson = scene.active.session.lesson();
        let begun = Some(Schedule::of(lesson).begun_count());
        let is_new = std::mem::replace(&mut self.announced_after, begun) != begun;
        let title = format!("{} {}", row.label(scene), row.title(scene));
        let is_told = is_new && row.item.cue.goal.is_none() && !lesson.is_waiting();
        is_told.then(|| {
            Block::Text(scene.context.sentence("experiment-plain-next", &[("title", &title)]))
        })
    }

    fn of_row(&mut self, scene: &Scene<'_>, row: &HistoryRow<'_>) -> Vec<Block> {
        let (context, live, item) = (&scene.context, &scene.active.view.lab.live, row.item);
        let stage = match row.standing {
            Standing::Coming => return Vec::from_iter(self.of_next(scene, row)),
            Standing::Repaired if item.is_final() => Stage::Repaired,
            Standing::Refused => Stage::Over,
            _ if item.is_over() && (item.is_final() || !live.is_behind()) => Stage::Over,
            _ => Stage::Begun,
        };
        let (title, first_stage) = (
            row.title(scene),
            self.rows.iter().all(|(at, _, stage)| *at != row.at || *stage < Stage::Over),
        );
        if !self.rows.insert((row.at, title.clone(), stage)) {
            return Vec::new();
        }

        let heading = format!("{} {title}", row.label(scene));
        match stage {
            Stage::Begun if item.step().is_some_and(|step| step.failure().is_some()) => {
                vec![Block::Heading(heading), Block::Text(context.text("lab-plain-wait"))]
            }
            Stage::Begun => vec![Block::Heading(heading)],
            Stage::Over | Stage::Repaired => {
                let mut blocks = vec![Block::Heading(heading)];
                blocks.extend(
                    row.result(scene).into_iter().map(|sentence| Block::Text(sentence.text)),
                );
                let output = row.output(scene);
                blocks.extend((!output.is_empty()).then(|| Block::Code(output.join("\n"))));
                let is_latest = live.last_failure().is_some_and(|last| std::ptr::eq(last, item));
                blocks.extend(
                    item.plan()
                        .filter(|_| is_latest && first_stage)
                        .into_iter()
                        .flat_map(|plan| fixes(scene, plan)),
                );
                blocks
            }
        }
    }
}

/// Whether a part of a step is printed before the row of an entry.
fn comes_before(part: Part, row: &HistoryRow<'_>) -> bool {
    let cue = &row.item.cue;
    let is_opening =
        matches!(part, Part::Step(_) | Part::Options(_) | Part::Trial(_) | Part::Noted(_));
    match (part.step(), cue.goal, cue.step) {
        _ if !row.has_begun() => false,
        (Some(own), Some(step), _) => own <= step,
        (Some(own), None, Some(step)) => own < step || own == step && is_opening,
        _ => false,
    }
}

/// Nothing is redrawn here, so the comparison is finished before it is printed.
fn fixes(scene: &Scene<'_>, plan: &Plan) -> Vec<Block> {
    let (context, lab) = (&scene.context, &scene.active.view.lab);
    let mut blocks = Vec::new();
    if let Some(broken) = lab.undoable() {
        blocks.push(Block::Text(context.text("lab-cure")));
        blocks.push(Block::Code(lab.live.runs().repair(broken, scene.cluster).join("\n")));
    }
    if let Some(runs) = runs::chart(context.locale, lab.live.runs(), plan) {
        blocks.push(Block::Code(runs.lines(false).join("\n")));
        blocks.extend(runs.conclusion.map(|it| Block::Text(it.text)));
    }

    let has_fixes = fix_tests::plan(&lab.live).is_some();
    if let Some(comparison) = has_fixes
        .then(|| lab.fix_tests.finished(&lab.live, scene.active.session.scenario()))
        .flatten()
    {
        let mut chart = Chart::new(context.locale, plan, &comparison);
        for (number, bar) in chart.bars.iter_mut().enumerate().skip(1) {
            bar.title = format!("{number}) {}", bar.title);
        }
        blocks.extend((!chart.is_needless).then(|| Block::Code(chart.lines(false).join("\n"))));
        blocks.extend(chart.conclusion.map(|it| Block::Text(it.text)));
        // In a scenario with a timeline, `again` and `save` are about that.
        if lab.programme().is_none_or(|timeline| timeline.items.is_empty()) {
            blocks.push(Block::Text(context.text("lab-plain-loop")));
        }
        let lesson = plan.failure.lesson.as_deref();
        blocks.extend(
            lesson.map(|name| Block::Text(context.sentence("lab-lesson", &[("name", name)]))),
        );
    }
    blocks
}
