//! The pages of one lesson, exam, night on call or Killercoda scenario.

use podlab_scenario::assessment::AssessmentKind;
use podlab_scenario::experiment::{is_experiment, is_stepless};
use podlab_scenario::format::{Goal, ScenarioSpec, Step};
use podlab_scenario::pages::document::Content;
use podlab_scenario::pages::{Document, PageKind, Pages};
use podlab_scenario::teaching::Asked;
use podlab_scenario::{Lesson, Scenario};

use super::teacher::Notes;
use super::walkthrough::Walkthrough;
use super::writer::Writer;
use super::{Audience, Print};
use crate::text::escaped_html;

const LINES_FOR_REASON: usize = 2;
const LINES_FOR_TASK: usize = 3;
const LINES_FOR_NIGHT: usize = 10;

/// Where a lesson stands among those of the handout.
#[derive(Clone, Copy)]
pub(super) struct Place {
    /// From 1.
    pub(super) number: usize,
    pub(super) count: usize,
}

struct Article<'a> {
    writer: Writer<'a>,
    walk: &'a Walkthrough,
    lesson: &'a Lesson,
    scenario: &'a Scenario,
    spec: &'a ScenarioSpec,
    /// `None` for learners.
    notes: Option<Notes<'a>>,
    /// A picture is not printed twice in a row.
    last_print: Option<Print>,
}

pub(super) fn article(writer: Writer<'_>, walk: &Walkthrough, place: Place) -> String {
    let scenario = walk.run.scenario();
    let mut article = Article {
        writer,
        walk,
        lesson: walk.run.lesson(),
        scenario,
        spec: scenario.spec(),
        notes: (writer.audience == Audience::Teacher).then_some(Notes { writer, walk }),
        last_print: None,
    };

    let mut html = article.header(place);
    html += &match (scenario.pages(), scenario.spec().assessment) {
        (Some(pages), _) => article.pages(pages),
        (None, Some(rules)) => article.assessment(rules.kind),
        _ if scenario.spec().is_narrated() => article.narration(),
        _ if is_stepless(scenario) => article.figure(0, "handout-picture-of-start"),
        (None, None) => (0..walk.steps.len()).map(|step| article.step(step)).collect(),
    };
    let has_own_questions = scenario.spec().is_narrated() && article.notes.is_none();
    if is_experiment(scenario) && !has_own_questions {
        html += &super::experiment::timeline(writer, &walk.start);
    }
    html.extend(article.notes.map(Notes::ending));

    let language = writer.language_of(&scenario.spec().title);
    format!("<article id=\"lesson-{}\" {language}>\n{html}</article>\n", place.number)
}

impl Article<'_> {
    fn header(&self, Place { number, count }: Place) -> String {
        let (writer, spec) = (self.writer, self.spec);
        let mut eyebrow = "podlab".to_owned();
        if count > 1 {
            eyebrow += &format!(" · {number} / {count}");
        }

        let mut facts = vec![writer.counted("handout-minutes", spec.minutes.into())];
        if let Some(rules) = spec.assessment {
            facts = vec![
                writer.counted("handout-minutes", rules.time_limit.0.as_secs().div_ceil(60)),
                writer.counted("handout-points", self.lesson.score().points_max.into()),
                writer.counted("handout-pass-mark", rules.pass_mark.into()),
            ];
        }
        facts.push(format!("<code>{}</code>", escaped_html(self.scenario.name())));
        let facts: String = facts.iter().map(|fact| format!("<span>{fact}</span>")).collect();

        // An exam is handed in by itself.
        let has_blanks = count == 1 || spec.assessment.is_some();
        format!(
            "<header><p class=\"eyebrow\">{eyebrow} · {}</p><h1>{}</h1>\
             <div class=\"summary\">{}</div><p class=\"facts\">{facts}</p></header>\n{}",
            escaped_html(&writer.edition()),
            writer.inline(&spec.title),
            writer.prose(&spec.summary),
            if has_blanks { writer.name_and_date() } else { String::new() },
        )
    }

    fn narration(&mut self) -> String {
        let start = self.figure(0, "handout-picture-of-start");
        start + &String::from_iter((0..self.spec.steps.len()).map(|step| self.step(step)))
    }

    fn step(&mut self, index: usize) -> String {
        let (writer, step) = (self.writer, &self.spec.steps[index]);
        let mut html = format!("<h2>{} {}</h2>\n", writer.word("lesson-step"), index + 1);
        if step.entry.is_none() {
            html += &self.figure(index, "handout-picture-of-step");
        }
        html += &writer.prose(&step.say);
        if podlab_scenario::board::step_of(self.scenario) == Some(index) {
            html += &format!("<h3>{}</h3>\n", writer.word("board-requirements"));
            html += &writer
                .markdown(&crate::lab::board::requirements(writer.context.locale, self.scenario));
        }
        html.extend(self.notes.map(|notes| notes.for_trainer(index)));

        if let Some(asked) = Asked::of(self.lesson, index, self.walk.seed) {
            let room = writer.room("handout-reason", LINES_FOR_REASON);
            html += &format!(
                "<div class=\"box\"><h3>{}</h3>{}{room}</div>\n",
                writer.word("lesson-predict"),
                self.question(&asked, index),
            );
            html.extend(self.notes.map(|notes| notes.answer(&asked)));
        }
        html.extend(step.goal.as_ref().map(|goal| self.goal(goal)));
        html.extend(self.notes.map(|notes| notes.help(index)));
        format!("<section>\n{html}</section>\n")
    }

    fn figure(&mut self, step: usize, caption: &str) -> String {
        let picture = self.walk.steps.get(step).and_then(|visit| visit.picture.as_ref());
        let Some(picture) = picture else { return String::new() };

        let print = self.writer.print(picture, self.lesson.arrived_at());
        // The counts of ten tasks' namespaces help nobody.
        let is_useless = print.is_squeezed && self.spec.assessment.is_some();
        if is_useless || self.last_print.as_ref() == Some(&print) {
            return String::new();
        }
        self.writer.figure(self.last_print.insert(print), caption)
    }

    /// The options have the order and the numbers that they have in the app with this seed.
    fn question(&self, asked: &Asked<'_>, step: usize) -> String {
        let writer = self.writer;
        let options = (1..).zip(&asked.order).map(|(number, &option)| {
            let is_marked = self.notes.is_some() && option == asked.predict.answer;
            format!(
                "<li{}><b>{number}</b><div>{}{}</div></li>",
                if is_marked { " class=\"right\"" } else { "" },
                writer.inline(&asked.predict.options[option].say),
                self.notes.map_or_else(String::new, |notes| notes.reply(step, option)),
            )
        });
        format!(
            "<div class=\"ask\">{}</div><ol class=\"options\">{}</ol>",
            writer.prose(&asked.predict.ask),
            options.collect::<String>()
        )
    }

    fn goal(&self, goal: &Goal) -> String {
        let writer = self.writer;
        let limit = goal.within.map_or_else(String::new, |within| {
            let time = within.0.to_string();
            format!(" <small>{}</small>", writer.sentence("handout-within", &[("time", &time)]))
        });
        format!(
            "<div class=\"box\"><h3>{}</h3><p class=\"goal\">{}{limit}</p>{}</div>\n",
            writer.word("handout-goal"),
            writer.inline(&goal.title),
            writer.room("handout-commands", LINES_FOR_TASK),
        )
    }

    fn assessment(&mut self, kind: AssessmentKind) -> String {
        let (writer, spec) = (self.writer, self.spec);
        let mut html = String::new();
        if !self.scenario.has_hosts() && spec.steps.iter().any(|step| step.goal.is_some()) {
            html += &self.figure(0, "handout-picture-of-start");
        }

        // What will break in the night is for the learner to find out.
        if kind == AssessmentKind::OnCall && self.notes.is_none() {
            return html + &writer.room("handout-night", LINES_FOR_NIGHT);
        }

        html.extend(self.notes.map(Notes::answer_key));
        html.extend(spec.steps.iter().enumerate().map(|(index, step)| self.task(index, step)));
        html
    }

    fn task(&self, index: usize, step: &Step) -> String {
        let writer = self.writer;
        let number = (index + 1).to_string();
        let points = writer.counted("handout-points", step.points().into());
        let asked = Asked::of(self.lesson, index, self.walk.seed).filter(|_| step.goal.is_none());
        let id = if asked.is_some() { "exam-question" } else { "exam-task" };

        let mut heading = writer.sentence(id, &[("number", &number)]);
        heading.extend(
            step.goal.iter().map(|it| format!(" <span>{}</span>", writer.inline(&it.title))),
        );
        let mut html = format!("<h2>{heading} <small>{points}</small></h2>\n");

        if let Some(host) = step.host() {
            let log_in = writer.context.sentence("exam-log-in", &[("host", &host.name)]);
            html += &writer.markdown(&log_in);
        }
        // The questions of an exam mostly share one instruction.
        let is_repeated =
            asked.is_some() && index > 0 && self.spec.steps[index - 1].say == step.say;
        if !is_repeated {
            html += &writer.prose(&step.say);
        }

        match &asked {
            Some(asked) => {
                html += &self.question(asked, index);
                html.extend(self.notes.map(|notes| notes.answer(asked)));
            }
            None => html += &writer.room("handout-notes", LINES_FOR_TASK),
        }
        html.extend(self.notes.map(|notes| notes.for_trainer(index) + &notes.explanation(step)));
        format!("<section class=\"task\">\n{html}</section>\n")
    }

    /// The last page is the debrief.
    fn pages(&mut self, pages: &Pages) -> String {
        let writer = self.writer;
        let mut html = String::new();
        for index in 0..self.spec.steps.len() {
            let page = pages.get(index);
            let label = match pages.kind(index) {
                PageKind::Step(number) => format!("{} {number}", writer.word("lesson-step")),
                _ => writer.word("pages-intro"),
            };
            html += &format!(
                "<section>\n<h2>{label} <span>{}</span></h2>\n",
                escaped_html(&page.title)
            );
            html += &self.document(page.document());

            // Many such scenarios begin with an empty cluster, or are not about one.
            let picture = self.walk.steps[index].picture.as_ref();
            let mut workloads = picture.into_iter().flat_map(|picture| picture.workloads());
            if workloads.any(|workload| *workload.id.namespace != *"kube-system") {
                html += &self.figure(index, "handout-picture-of-start");
            }
            if page.verify.is_some() {
                html += &writer.room("handout-commands", LINES_FOR_TASK);
            }
            html += "</section>\n";
        }
        html
    }

    /// Tips and solutions are folded, so only the teacher gets the folds.
    fn document(&self, document: &Document) -> String {
        let markdown_in = |fold: Option<usize>| {
            let parts = document.parts.iter().enumerate();
            let inside = parts.filter(|(index, _)| document.folds_around(*index).last() == fold);
            let paragraphs = inside.filter_map(|(_, part)| match &part.content {
                Content::Prose(text) => Some(text.clone()),
                Content::Block(snippet) => Some(snippet.markdown()),
                Content::Fold { summary, .. } => fold.map(|_| format!("## {summary}")),
                Content::Inline(_) => None,
            });
            self.writer.markdown(&paragraphs.collect::<Vec<_>>().join("\n\n"))
        };

        let mut html = markdown_in(None);
        for (index, part) in document.parts.iter().enumerate() {
            if let (Content::Fold { summary, .. }, None) = (&part.content, part.fold) {
                html.extend(self.notes.map(|notes| notes.fold(summary, &markdown_in(Some(index)))));
            }
        }
        html
    }
}
