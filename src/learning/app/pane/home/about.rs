//! What home says about the selected row, and what enter does there.

use podlab_scenario::Scenario;
use podlab_scenario::experiment::is_stepless;

use super::rows::{self, Row, heading_title};
use crate::context::Context;
use crate::locale::minutes_and_seconds;
use crate::state::course::{self, Heading, Mark};
use crate::state::incidents;
use crate::symbols::Meaning;

/// Of the results of an exam, the latest.
const RESULTS_SHOWN: usize = 5;

#[derive(Default)]
pub struct About {
    pub is_next: bool,
    /// Where it belongs.
    pub place: String,
    pub text: String,
    /// What enter does, and a remark beside that.
    pub button: String,
    pub remark: String,
}

impl About {
    pub fn of(context: &Context<'_>, row: &Row<'_>) -> Self {
        let (list, locale) = (context.lesson_list, context.locale);
        let mut about = Self { button: context.text("home-start"), ..Self::default() };

        about.text = match row {
            Row::Lesson(lesson) => return Self::of_lesson(context, lesson),
            Row::Continue(_) | Row::Heading { .. } => String::new(),
            Row::Group { group, is_open } => {
                about.button = context.text(if *is_open { "home-fold" } else { "home-unfold" });
                let titles = group.all().map(|it| context.read(&it.spec().title));
                match group.heading {
                    Heading::Chapter(_, chapter)
                        if context.course().is_own() && !chapter.about.is_empty() =>
                    {
                        context.read(&chapter.about).to_owned()
                    }
                    _ => Vec::from_iter(titles).join(context.symbols.pick(" · ", " - ")),
                }
            }
            Row::Extras(_) => {
                about.button = context.text("home-unfold");
                context.text("home-extras-about")
            }
            Row::Experiments { is_open } => {
                about.button = context.text(if *is_open { "home-fold" } else { "home-unfold" });
                context.text("home-experiments-about")
            }
            Row::Experiment(scenario) | Row::Sandbox(scenario) => {
                context.read(&scenario.spec().summary).to_owned()
            }
            Row::File(file) if file.summary.is_empty() => context.text("home-file-about"),
            Row::File(file) => context.read(&file.summary).replace(char::is_control, " "),
            Row::Practice { is_open } => {
                about.button = context.text(if *is_open { "home-fold" } else { "home-unfold" });
                context.text("home-practice-about")
            }
            Row::Exam(_) => context.text("home-exam-about"),
            Row::FullExam(path) => {
                context.sentence("home-full-exam-about", &[("path", &path.name)])
            }
            Row::Drill(competency, score) => {
                let values = [
                    ("exam", competency.split('/').next().unwrap_or_default().into()),
                    ("points", score.points.into()),
                    ("most", score.points_max.into()),
                ];
                locale.with("home-drill-about", &values)
            }
            Row::Harden => context.text("board-about"),
            Row::Night => context.text("home-night-about"),
            Row::Incident(name) => {
                let application = name.application().title.get(context.language());
                let is_offered = incidents::offered(list).contains(name);
                let text = if is_offered { "home-incident-about" } else { "home-incident-early" };
                context.sentence(text, &[("application", application)])
            }
        };

        about.place = match row {
            Row::File(file) => file.file_name.replace(char::is_control, " "),
            _ => results(context, row).unwrap_or_default(),
        };
        if let Some(kept) = rows::scenario_name(list, row).and_then(|name| list.unfinished(&name)) {
            about.button = context.text("home-go-on");
            about.remark =
                context.sentence("home-kept", &[("time", &minutes_and_seconds(kept.at))]);
        }
        about
    }

    fn of_lesson(context: &Context<'_>, lesson: &Scenario) -> Self {
        let (list, locale) = (context.lesson_list, context.locale);
        let (name, spec) = (lesson.name(), lesson.spec());
        let steps = lesson.pages().map_or(spec.steps.len(), |pages| pages.step_count());

        let mut about = Self {
            is_next: course::next(list).is_some_and(|next| next.name() == name),
            text: context.read(&spec.summary).to_owned(),
            ..Self::default()
        };
        if let Some(group) = course::groups(list, list.path).iter().find(|group| group.has(name)) {
            let title = heading_title(context, group.heading);
            about.place = match group.lessons.iter().position(|it| it.name() == name) {
                Some(index) => {
                    let (number, count) = ((index + 1).into(), group.lessons.len().into());
                    locale.with(
                        "home-place",
                        &[("title", title.into()), ("number", number), ("count", count)],
                    )
                }
                None => context.sentence("home-place-extra", &[("title", &title)]),
            };
            if let Heading::Section(section) = group.heading
                && !section.about.is_empty()
            {
                about.text = section.about.get(context.language()).to_owned();
            }
        }

        (about.button, about.remark) = match (list.unfinished(name), course::mark(list, name)) {
            (kept, mark) if is_stepless(lesson) => {
                let button = if kept.is_some() { "home-go-on" } else { "home-start" };
                (
                    context.text(button),
                    context.text(if mark >= Mark::Solved {
                        "home-watched"
                    } else {
                        "home-to-watch"
                    }),
                )
            }
            (Some(kept), _) => {
                let values = [("step", steps.min(kept.step + 1).into()), ("steps", steps.into())];
                (locale.with("home-go-on-at", &values), context.text("home-or-start-over"))
            }
            (None, Mark::Mastered) => {
                (context.text("home-again"), context.text("home-is-mastered"))
            }
            (None, Mark::Solved) => {
                let hints = list.record_of(name).map_or(0, |record| record.hints);
                (context.text("home-again"), locale.with("home-solved", &[("hints", hints.into())]))
            }
            (None, _) => {
                let values = [("steps", steps.into()), ("minutes", spec.minutes.into())];
                (context.text("home-start"), locale.with("home-length", &values))
            }
        };
        about
    }
}

pub(crate) fn results(context: &Context<'_>, row: &Row<'_>) -> Option<String> {
    let results = rows::results(context.lesson_list, row);
    let entries = results.iter().take(RESULTS_SHOWN).map(|(number, result)| {
        let symbol =
            context.symbols.symbol(if result.is_passed() { Meaning::Good } else { Meaning::Bad });
        format!("#{number} {}% {symbol}", result.score.percent())
    });
    let entries = Vec::from_iter(entries).join(", ");
    (!results.is_empty()).then(|| context.sentence("home-results", &[("results", &entries)]))
}
