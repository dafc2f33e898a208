//! Opens the answer of *why*, and says beforehand if it costs a hint.

use podlab_explain::diagnosis::Subject;

use crate::model::App;
use crate::plain::block::Block;
use crate::screen::inspector::Inspector;
use crate::screen::why::WhyScreen;
use crate::symbols::Meaning;
use crate::why::{Answer, Reader, Row, Situation, costs_hint, is_help};

pub(crate) fn open(app: &mut App, subject: Subject) {
    if let Some(warning) = take_warning(app, &subject) {
        return app.notifier.show(warning, Meaning::Warning);
    }
    app.notifier.withdraw(&app.locale.text("why-ask-again"));
    app.known.has_asked_why |= app.session().is_some_and(|it| is_help(it.cluster(), &subject));
    if app.context().is_sandbox() {
        let inspector = Inspector::about(subject, &app.context());
        app.workspace.push(inspector);
    } else {
        app.workspace.push(WhyScreen::about(subject));
    }
}

/// What is said in place of an answer that is help: always while the lesson asks a question, and
/// else the first time in a step.
pub(crate) fn take_warning(app: &mut App, subject: &Subject) -> Option<String> {
    if !is_help(app.session()?.cluster(), subject) {
        return None;
    }
    symptom_during_question(app, subject).or_else(|| warn_once(app))
}

/// The cause may be what the question asks for. That of a timeline or a goal is about what has not
/// happened yet.
fn symptom_during_question(app: &App, subject: &Subject) -> Option<String> {
    let lesson = app.session().filter(|_| !app.attempts.is_viewing)?.lesson();
    let has_goal = lesson.scenario().spec().steps.get(lesson.shown())?.goal.is_some();
    lesson
        .shown_question()
        .filter(|_| !has_goal && !lesson.is_timed() && lesson.assessment().is_none())?;

    let context = app.context();
    let reader = Reader::of(&context)?;
    let refusal = app.locale.text("why-after-question");
    Some(match Answer::new(reader.cluster, subject.clone()).title(&reader) {
        Row::Title { subject, status, .. } if !status.is_empty() => {
            let values = [("name", subject.into()), ("text", status.into())];
            format!("{} · {refusal}", app.locale.with("why-about", &values))
        }
        _ => refusal,
    })
}

fn warn_once(app: &mut App) -> Option<String> {
    let session = app.session().filter(|it| !app.attempts.is_viewing && costs_hint(it))?;
    let step = session.lesson().current();
    (app.known.warned_of_why.replace(step) != Some(step)).then(|| app.locale.text("why-ask-again"))
}

/// The answer as text, for a line of the plain mode.
pub fn ask(app: &mut App, arguments: &[String]) -> Vec<Block> {
    let is_help = is_for_help(app, arguments);
    let subject = Situation::of(&app.context()).and_then(|own| own.subject(arguments));
    let warning = match subject {
        Some(subject) => take_warning(app, &subject),
        None => is_help.then(|| warn_once(app)).flatten(),
    };
    if let Some(warning) = warning {
        return vec![Block::Text(warning)];
    }

    app.known.has_asked_why |= is_help;
    answer(app, arguments).unwrap_or_else(|offers| offers)
}

pub(crate) fn is_for_help(app: &App, arguments: &[String]) -> bool {
    Situation::of(&app.context()).is_some_and(|it| it.is_help(arguments))
}

pub(crate) fn answer(app: &App, arguments: &[String]) -> Result<Vec<Block>, Vec<Block>> {
    let context = app.context();
    let reader = Reader::of(&context).expect("a session is open");
    let situation = Situation::of(&context).expect("a session is open");
    crate::plain::why::reply_to_learner(&reader, situation, arguments)
}
