//! The guide of a session without steps, as a document: what has been done so far, and in a scenario
//! the step that is told.

use super::buttons::press;
use crate::state::lab::awaits_user;
use podlab_lab::Programme;

use super::story;
use crate::button::{Button, Key, WebCommand};
use crate::dashboard::history::{History, HistoryRow};
use crate::dashboard::narration::{Clock, Narration, target_at};
use crate::dashboard::scene::Scene;
use crate::guidance::availability;
use crate::guidance::scenario_ending::verdict;
use crate::markup::lab_pane::{LabBlock, RowLook};
use crate::markup::{Document, Node, Tag};
use crate::outcome::{assumptions, overview, words};
use crate::screen_name::Focus;
use crate::state::dashboard::Position;
use crate::symbols::Meaning;

#[must_use]
pub fn document(scene: &Scene<'_>) -> Document {
    let (context, history) = (&scene.context, History::of(scene));
    let Some(played) = scene.active.view.lab.programme() else {
        let mut document = story::document(context, scene.active.session.lesson());
        if history.latest().is_some() {
            let (blocks, buttons) = (rows(scene, &history), buttons(scene, None));
            document.nodes.push(Tag::H2.with_text(context.text("history-title")));
            document.nodes.push(Node::Lab {
                search: None,
                blocks,
                details: Vec::new(),
                step: Vec::new(),
                marked: Vec::new(),
                buttons,
            });
        }
        return document;
    };

    let mut blocks = match history.latest() {
        Some(_) => rows(scene, &history),
        None => introduction(scene, played),
    };
    let told = Narration::of(scene);
    if played.is_over() && told.is_none() {
        blocks.push(LabBlock::Paragraph { sentences: verdict(scene, played) });
    }

    let buttons = buttons(scene, told.as_ref());
    let lesson = scene.active.session.lesson();
    let step = told.as_ref().map_or_else(Vec::new, |told| {
        story::nodes(context, lesson, &crate::story::parts_of_narration(context, lesson, told))
    });
    let details = told.into_iter().flat_map(|Narration { heading, last_words, .. }| {
        let last_words = last_words.map(|text| LabBlock::say(text, Meaning::Text));
        [LabBlock::say(heading, Meaning::Accent)].into_iter().chain(last_words)
    });
    let marked =
        Vec::from_iter(Position::of(scene.active).and_then(|position| target_at(position, scene)));
    let title = context.read(&played.scenario.spec().title).to_owned();
    Document {
        key: format!("guide {title}"),
        label: String::new(),
        title,
        back: None,
        nodes: vec![Node::Lab {
            search: None,
            blocks,
            details: details.collect(),
            step,
            marked,
            buttons,
        }],
    }
}

fn introduction(scene: &Scene<'_>, played: &Programme) -> Vec<LabBlock> {
    let context = &scene.context;
    let summary = context.read(&played.scenario.spec().summary);
    let mut cluster = overview::sentences(context.locale, &played.scenario, scene.cluster);
    cluster.extend(assumptions::sentences(context.locale, scene.cluster));

    let summary = (!summary.is_empty()).then(|| LabBlock::say(summary.to_owned(), Meaning::Text));
    summary.into_iter().chain([LabBlock::say(cluster.join(" "), Meaning::Muted)]).collect()
}

/// Those that have begun. The latest step has its result below it.
fn rows(scene: &Scene<'_>, history: &History<'_>) -> Vec<LabBlock> {
    let latest = history.latest_step();
    let mut blocks = Vec::new();
    for row in history.rows.iter().filter(|row| row.has_begun()) {
        let is_in_effect = matches!(row.state(scene).meaning, Meaning::Bad | Meaning::Busy);
        blocks.push(LabBlock::Row {
            index: row.index,
            look: if is_in_effect { RowLook::Begun } else { RowLook::Ended },
            title: format!("{} {}", row.label(scene), row.title(scene)),
            detail: row.brief(scene),
            is_chosen: latest.first().is_some_and(|step| step.index == row.index),
        });
        if latest.iter().any(|own| own.index == row.index) {
            blocks.extend(result(scene, row));
        }
    }
    blocks
}

/// A failure that no narration explains first says what it does, and with which commands.
fn result(scene: &Scene<'_>, row: &HistoryRow<'_>) -> Vec<LabBlock> {
    let lab = &scene.active.view.lab;
    let is_narrated = row.item.step().is_none()
        && lab.programme().is_some_and(|own| own.scenario.spec().is_narrated());

    let mut blocks = Vec::new();
    if let Some((plan, recording)) =
        row.item.plan().filter(|_| !is_narrated).zip(lab.live.recording())
    {
        let commands =
            Vec::from_iter(plan.causes().iter().map(|line| recording.secrets.hide(line)));
        let say = recording.secrets.hide(&words::say(scene.context.locale, plan));
        blocks.extend([LabBlock::say(say, Meaning::Text), LabBlock::commands(&commands)]);
    }

    let (sentences, output) = (row.result(scene), row.output(scene));
    blocks.extend((!sentences.is_empty()).then_some(LabBlock::Paragraph { sentences }));
    blocks.extend((!output.is_empty()).then(|| LabBlock::Manifest { text: output.join("\n") }));
    blocks
}

/// What enter does, and at the end of a scenario what can be done with its result.
fn buttons(scene: &Scene<'_>, told: Option<&Narration>) -> Vec<Button> {
    let (context, lab) = (&scene.context, &scene.active.view.lab);
    let clock = told.map(|told| told.clock);
    let on_enter = match clock.filter(|clock| clock.way_on().is_some()) {
        _ if scene.active.session.is_in_the_past() => Some("key-present"),
        Some(clock) => clock.offer(),
        None => (lab.can_skip() && !awaits_user(&scene.active.session)).then_some("key-lab-skip"),
    };
    // In the cluster, enter opens the inspector.
    let keys = (context.sight.focus == Focus::Shell).then(|| "enter".to_owned());
    let is_main = clock != Some(Clock::AtQuestion);
    let go_on =
        |id| Button { keys, ..Button::new(context.text(id), WebCommand::GoOn).main_if(is_main) };
    let mut buttons = Vec::from_iter(on_enter.map(go_on));

    if clock == Some(Clock::AtGoal) {
        buttons.extend(press(context, "page-hint", Key::Hint));
        buttons.extend(press(context, "key-solution", Key::Solution));
    }
    if lab.programme().is_some_and(Programme::is_over) {
        let button = |id, key| Button::new(context.text(id), WebCommand::Press { key });
        buttons.extend([
            button("key-experiment-save", Key::SaveRun),
            button("key-lab-report", Key::SaveReport),
        ]);
        buttons.extend(
            availability::is_editable(context).then(|| button("key-lab-again", Key::RunAgain)),
        );
    }
    buttons
}
