//! Every step of every lesson is drawn at two sizes, in three languages, in Unicode and in ASCII,
//! and once as a web page. The lessons are played at the keyboard, with their first solution. On a
//! copy of each step, the suggestions of the prompt are followed to their end, and each output is read. At 120×36, a step of
//! the core course begins with its question and its subject in sight, and mostly with all its text.

use std::sync::Arc;

use ratatui::layout::Size as Cells;

use podlab_app::guidance::task::{Next, Task};
use podlab_app::picture::scene;
use podlab_app::screen_name::ScreenName;
use podlab_app::symbols::Glyphs;
use podlab_app::text;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::SimDuration;
use podlab_scenario::course::Course;
use podlab_scenario::{Language, Scenario, Size, catalog};
use podlab_session::Session;
use podlab_test_macros::slow;

use super::learner::{Learner, Look};
use super::web_steps::{Screens, is_core};
use super::{LARGE, SMALL, long_output, suggestions, web_page};
use crate::memory::Steadiness;
use crate::screen::topology::scene::Scene;

/// Plays a lesson, and calls `look` at the beginning of each step, after each command that was
/// typed, and at the end.
fn play(scenario: &Arc<Scenario>, look: &mut Look<'_>) {
    let mut learner = Learner::of(scenario.in_size(Size::Small).unwrap(), LARGE);
    // A timeline may create the subject of the first step.
    learner.wait(SimDuration::from_secs(2));
    look(&mut learner, None);
    for line in &scenario.spec().solutions[0].run {
        learner.follow(line, look);
    }

    for _ in 0..600 {
        learner.go_on(look);
        if learner.session().lesson().is_finished() {
            return look(&mut learner, None);
        }
        learner.wait(SimDuration::from_secs(1));
    }
    panic!("{} was not finished\n{}", scenario.name(), learner.screen());
}

/// Wrapping moves blanks, and nothing else.
fn squeezed(text: &str) -> String {
    text.replace(|letter: char| letter.is_whitespace() || "`*".contains(letter), "")
}

fn flaws(learner: &mut Learner, is_new_step: bool) -> Vec<String> {
    let layout = learner.panes();
    let shown = &layout.screen;
    let mut flaws = Vec::new();

    let (width, _) = learner.size;
    if shown.lines().any(|line| text::width(line) > width.into()) {
        flaws.push("a row is too wide".to_owned());
    }

    let context = learner.app.ui().context(ScreenName::Prompt);
    let task = Task::of(&context, &learner.app.hit_areas().seen).unwrap();
    let next = match task.next {
        Next::Nothing => String::new(),
        Next::Unmet(text) | Next::Advice(text, ..) => text,
    };
    let bar = squeezed(&layout.task);
    let cut = [task.title, next].into_iter().filter(|text| !bar.contains(&squeezed(text)));
    flaws.extend(cut.map(|text| format!("the task is cut: {text}")));

    if learner.app.tui.theme.glyphs == Glyphs::Ascii
        && learner.app.language() == Language::English
        && !layout.side.is_ascii()
    {
        flaws.push("the picture is not in ASCII".to_owned());
    }
    if !layout.side.is_empty() && !layout.edge.chars().all(|edge| "│┃|#\n".contains(edge)) {
        flaws.push("something is drawn over the edge of the story".to_owned());
    }

    if is_new_step {
        flaws.extend(super::room::broken_words(learner).iter().map(|it| format!("{it} is broken")));
    }

    let question = learner.session().lesson().shown_question().cloned();
    if let Some(question) = question.filter(|_| is_new_step) {
        learner.read_to_question();
        let story = squeezed(&learner.panes().story);
        let options = question.options.iter().map(|option| option.say.get(learner.app.language()));
        let hidden = options.filter(|option| !story.contains(&squeezed(option)));
        flaws.extend(hidden.map(|option| format!("an option is out of sight: {option}")));
    }
    flaws.into_iter().map(|flaw| format!("{flaw}\n{shown}")).collect()
}

fn flaws_of_suggestions(session: &Session, mut on_laptop: Option<&mut Screens>) -> Vec<String> {
    let name = session.scenario().name();
    let mut flaws = Vec::new();
    for size in if is_core(name) { &[LARGE, SMALL][..] } else { &[LARGE] } {
        let dead_end =
            suggestions::dead_end(session, *size, &mut |learner, command, first_line| {
                if !long_output::can_be_read(learner, first_line) {
                    flaws.push(format!(
                        "{name}: the output of {command} is cut\n{}",
                        learner.screen()
                    ));
                }
                if let Some(screens) = on_laptop.as_mut().filter(|_| *size == LARGE) {
                    screens.add_output(learner, command, first_line);
                }
            });
        flaws.extend(dead_end);
    }
    flaws
}

/// What the steps of the core lessons show before anything is scrolled.
#[derive(Default)]
struct FirstSights {
    count: usize,
    scrolling: Vec<String>,
    flaws: Vec<String>,
}

impl FirstSights {
    fn add(&mut self, learner: &mut Learner) {
        learner.size = LARGE;
        learner.app.set_language(Language::English);
        let panes = learner.panes();
        let lesson = learner.session().lesson();
        let name = lesson.scenario().name();
        if Course::get().is_extra(name) || lesson.is_finished() {
            return;
        }

        let step = format!("{name} {}", lesson.shown() + 1);
        self.count += 1;
        self.scrolling.extend(panes.edge.contains(['┃', '#']).then(|| step.clone()));

        let story = squeezed(&panes.story);
        let question = lesson.shown_question().into_iter();
        let mut texts =
            question.flat_map(|it| it.options.iter().map(|option| &option.say).chain([&it.ask]));
        if !texts.all(|text| story.contains(&squeezed(text.get(Language::English)))) {
            self.flaws.push(format!("{step}: the question is not whole\n{}", panes.screen));
        }
        if panes.screen.contains("[Cluster]")
            && let Some(item) = hidden_subject(learner)
        {
            self.flaws.push(format!("{step}: {item:?} is out of sight\n{}", panes.screen));
        }
    }
}

/// A subject that a picture without bounds would draw, and that is not in the last frame.
fn hidden_subject(learner: &Learner) -> Option<TopologyItem> {
    let context = learner.app.ui().context(ScreenName::Prompt);
    let whole = Scene::new(&context, Cells::new(240, 400), None, &Steadiness::default())?;
    let subjects = scene::options(&context, learner.session()).subject;

    subjects.into_iter().map(TopologyItem::Pod).find(|item| {
        let is_seen = learner.app.hit_areas().items().any(|(seen, _)| seen == item);
        !is_seen && whole.drawing.area_of(item).is_some()
    })
}

fn draw_all(part: usize, parts: usize) {
    let mut lessons = catalog::all().unwrap();
    lessons.retain(|lesson| super::sample::is_sampled(lesson.name()));

    let mut found = Vec::new();
    let mut sights = FirstSights::default();
    let mut on_laptop = Screens::with_site();

    for scenario in lessons.iter().skip(part).step_by(parts) {
        let mut steps = std::collections::BTreeSet::new();
        play(scenario, &mut |learner, command| {
            if steps.insert(learner.session().lesson().shown()) {
                sights.add(learner);
            }
            // The story and the picture are judged with the room that esc gives back.
            learner.app.tui.give_room_back(&mut learner.app.app);
            found.extend(super::subject::flaws(learner));
            found.extend(super::slip_notes::false_alarm(learner, command));
            if let Some(screens) = &mut on_laptop {
                screens.add(learner);
            }
            if command.is_none() {
                found.extend(flaws_of_suggestions(learner.session(), on_laptop.as_mut()));
                let on_page = web_page::flaws(&mut learner.app).into_iter();
                found.extend(on_page.map(|flaw| format!("{}: {flaw}", scenario.name())));
            }
            // What a command changes is the task, so one look at the small screen is enough then.
            let languages = &Language::ALL[..if command.is_some() { 1 } else { 3 }];
            for (index, language) in languages.iter().enumerate() {
                let sizes = [(SMALL, Glyphs::Ascii), (LARGE, Glyphs::Unicode)];
                for (size, glyphs) in sizes.into_iter().take(languages.len()) {
                    let other =
                        if glyphs == Glyphs::Ascii { Glyphs::Unicode } else { Glyphs::Ascii };
                    let glyphs = if (steps.len() + index) % 2 == 0 { glyphs } else { other };
                    learner.size = size;
                    learner.app.set_language(*language);
                    learner.app.set_glyphs(glyphs);
                    found.extend(flaws(learner, command.is_none()));
                }
            }
        });
        if steps.len() != scenario.spec().steps.len() + 1 {
            found.push(format!("{}: only the steps {steps:?} were seen", scenario.name()));
        }
    }

    let FirstSights { count, scrolling, flaws } = sights;
    found.extend(flaws);
    if scrolling.len() * 10 > count {
        found.push(format!("of {count} steps, these scroll: {scrolling:?}"));
    }
    assert!(found.is_empty(), "{} flaws\n{}", found.len(), found[..found.len().min(20)].join("\n"));
    if let Some(screens) = on_laptop {
        screens.assert_they_fit();
    }
}

#[slow]
#[test]
fn every_step_of_one_half_of_the_lessons_is_drawn_whole() {
    draw_all(0, 2);
}

#[slow]
#[test]
fn every_step_of_the_other_half_is_drawn_whole() {
    draw_all(1, 2);
}
