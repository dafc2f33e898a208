//! The app's replies to those of podlab's words that the lesson cannot answer: they need texts in
//! the learner's language, or they control time or the app.
//!
//! A reply is an input like a key, so a replay needs no app.

use podlab_app::action::{Action, ClassCommand};
use podlab_app::class::ClassLink;
use podlab_app::guidance::assessment;
use podlab_app::plain::block::{Block, from_markdown};
use podlab_app::plain::story;
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::state::terminals::Terminals;
use podlab_app::why::{Answer, Intended, Reader, Situation};
use podlab_app::wording::reference;
use podlab_engine::SimDuration;
use podlab_explain::diagnosis::Subject;
use podlab_scenario::glossary::{Lookup, LookupError};
use podlab_scenario::words::{USAGE_ERROR, Word, parse_duration};
use podlab_session::workstation::WordCall;

use super::commands;
use crate::app::{self, App, computer};
use crate::screen::ui_command::{TimeCommand, UiCommand};
use crate::screen::why::WhyScreen;
use crate::widget::shared_screen;

/// How many calls are answered at once. While time is paused, each reply may lead to the next call.
const CALLS_MAX: usize = 100;

/// Answers the calls that wait for the app. To be called after every change.
pub(crate) fn answer_words(app: &mut App) {
    for _ in 0..CALLS_MAX {
        let call = next_call(app);
        computer::forget_other_calls(app, call.as_ref());
        let Some(call) = call else { return };

        match call.word {
            Word::Download | Word::DownloadAgain | Word::Save => {
                let Some(inputs) = computer::answer(app, &call) else { return };
                let session = app.session_mut().expect("it has the call");
                inputs.into_iter().for_each(|input| session.reply_to_word(input));
            }
            _ => answer(app, &call),
        }

        // The prompt has to come back although time stands still.
        if let Some(active) = app.ui.active.as_mut().filter(|it| it.session.pace().is_paused()) {
            active.session.run_until_answered(active.tab());
        }
    }
}

fn answer(app: &mut App, call: &WordCall) {
    let subject = subject_for_pane(app, call);
    let warning = subject.as_ref().and_then(|it| app::why::take_warning(&mut app.ui, it));
    let (code, text) = match warning.map_or_else(|| output(app, call), |text| Err((1, text))) {
        Ok(blocks) => (0, blocks.iter().map(Block::to_string).collect()),
        Err((code, message)) => (code, format!("{}\n", message.trim_end())),
    };

    // An answer in the pane is counted when that opens.
    app.ui.has_asked_why |=
        call.word == Word::Why && subject.is_none() && commands::is_help(app, &call.arguments);
    let opens_docs = call.word == Word::Docs && is_for_pane(app, Word::Docs.name());
    app.session_mut().expect("it has the call").reply_to_word(call.reply(code, text));
    if code == 0 {
        subject.into_iter().flat_map(WhyScreen::open).for_each(|it| app.ui.execute(it));
        carry_out(app, call);
    }
    match opens_docs.then(|| Lookup::parse(&call.arguments, app::reference::glossary(&app.ui))) {
        Some(Ok(Lookup::Index)) => app::reference::open(&mut app.ui, None),
        Some(Ok(Lookup::Entry(entry))) => app::reference::open(&mut app.ui, Some(entry)),
        _ => {}
    }
}

fn next_call(app: &App) -> Option<WordCall> {
    // Whoever only looks, at the past or at somebody else's session, must not change it.
    let is_watching = app.is_viewing() && !app.is_running();
    let session = app.session().filter(|session| !is_watching && !session.is_in_the_past())?;
    podlab_session::word_for_face(session).cloned()
}

/// Why an exam or a night on call does not allow a word now.
pub(super) fn refusal(app: &App, word: Word) -> Option<String> {
    let action = match word {
        Word::Why => Action::Why,
        Word::Fault => Action::Fault,
        Word::Pause => Action::TogglePause,
        Word::Rewind => Action::Rewind,
        _ => return None,
    };
    assessment::refusal(app.session()?, &action).map(|id| app.ui.locale.text(id))
}

/// What a word prints, or its exit code and why it is refused.
fn output(app: &App, call: &WordCall) -> Result<Vec<Block>, (i32, String)> {
    if let Some(text) = refusal(app, call.word) {
        return Err((1, text));
    }

    let name = call.word.name();
    let seat = app.ui.class.as_ref().and_then(ClassLink::seat);
    match call.word {
        Word::Why if let Some(subject) = subject_for_pane(app, call) => {
            let context = app.ui.context(ScreenName::Lesson);
            let reader = Reader::of(&context).expect("it has the call");
            let mut answer = Answer::new(reader.cluster, subject);
            Intended::of_context(&context).judge(reader.cluster, &mut answer);
            let summary = answer.summary(&reader);
            Ok(summary.into_iter().map(Block::Text).collect())
        }
        Word::Why => commands::why(app, &call.arguments)
            .map_err(|offers| (1, offers.iter().map(Block::to_string).collect())),
        Word::Docs => docs(app, &call.arguments),
        Word::Story => {
            let context = app.ui.context(ScreenName::Lesson);
            let lesson = app.session().expect("it has the call").lesson();
            let parts = story::parts(&context, lesson).into_iter();
            let told = parts.flat_map(|part| story::blocks(part, lesson, &context));
            let steps = story::open_steps(lesson);
            let unmet = steps.flat_map(|step| story::unmet_blocks(&context, lesson, step));
            Ok(told.chain(unmet).collect())
        }
        Word::Rewind => match parse_duration(&call.arguments[0]) {
            Ok(_) => Ok(Vec::new()),
            Err(error) => Err((USAGE_ERROR, format!("rewind: {error}"))),
        },
        Word::Look if let Some(seat) = seat => Ok(seat
            .shared_screen()
            .map(shared_screen::plain_text)
            .map(Block::Code)
            .into_iter()
            .collect()),
        Word::Hand | Word::Claim | Word::Look if seat.is_none() => {
            Err((1, format!("podlab: `{name}` is for a seat in a class")))
        }
        Word::Keys => {
            Err((1, "podlab: `keys` has to be a line of its own in the plain mode".into()))
        }
        _ => Ok(Vec::new()),
    }
}

fn docs(app: &App, arguments: &[String]) -> Result<Vec<Block>, (i32, String)> {
    let locale = &app.ui.locale;
    let lookup = Lookup::parse(arguments, app::reference::glossary(&app.ui)).map_err(|error| {
        let code = if matches!(error, LookupError::Usage) { USAGE_ERROR } else { 1 };
        (code, reference::refusal(&error, locale))
    })?;

    let lesson = app.session().expect("it has the call").lesson();
    Ok(match lookup {
        Lookup::Example(entry) => Vec::from_iter(entry.example().map(Block::Code)),
        _ if is_for_pane(app, Word::Docs.name()) => vec![Block::Text(locale.text("docs-opened"))],
        Lookup::Index => from_markdown(&reference::index(lesson, app.lesson_list(), locale)),
        Lookup::Entry(entry) => {
            let title = Block::Text(entry.title.get(locale.language()).to_owned());
            [vec![title], from_markdown(&reference::entry(entry, app.lesson_list(), locale))]
                .concat()
        }
    })
}

/// Whether the answer to a word goes into the story's pane: it is the last command of the line that
/// was typed, and its output is not for a pipe, a file or a script.
fn is_for_pane(app: &App, word: &str) -> bool {
    let active = app.ui.active.as_ref().filter(|_| app.ui.preferences.keyboard == Keyboard::Shell);
    let command = active.and_then(|active| active.terminal()?.running());
    let Some(command) = command else { return false };

    let line = command.line.replace("&&", ";").replace("||", ";");
    let (earlier, last) = line.rsplit_once(';').unwrap_or(("", &line));
    // A call does not say which part of the line made it, so the word may stand there only once.
    let is_last = last.trim_start().starts_with(word) && !earlier.contains(word);
    is_last && !last.contains(['|', '>', '&']) && !earlier.contains(['(', '`'])
}

/// What `why` is asked about, if the answer goes beside the picture.
fn subject_for_pane(app: &App, call: &WordCall) -> Option<Subject> {
    let is_asked = call.word == Word::Why && is_for_pane(app, call.word.name());
    let context = app.ui.context(ScreenName::Lesson);
    // A wrong question gets its message from the usual answer.
    Situation::of(&context).filter(|_| is_asked)?.subject(&call.arguments)
}

fn carry_out(app: &mut App, call: &WordCall) {
    let session = app.session_mut().expect("it has the call");
    let command = match call.word {
        Word::Pause => return session.pace_mut().pause(),
        Word::Resume => return session.pace_mut().resume(),
        Word::Rewind => {
            let span = SimDuration::parse(&call.arguments[0]).expect("it was checked");
            // Back to before the command was entered at least, or it would run again.
            let host = session.lesson().visited_host();
            let called_at = host.map_or(call.at, |host| host.exam_time(call.at));
            let entered = session.learner_actions().filter(|at| *at < called_at).last();
            let at = session.present().saturating_sub(span);
            session.look_at(entered.map_or(at, |entered| entered.min(at)));
            UiCommand::Time(TimeCommand::Rewind)
        }
        Word::Restart => UiCommand::Restart,
        Word::Home => UiCommand::Leave,
        Word::Quit => UiCommand::Quit,
        Word::Language => UiCommand::NextLanguage,
        Word::Hand => UiCommand::Class(ClassCommand::ToggleHand),
        Word::Claim => UiCommand::Class(ClassCommand::Claim),
        _ => return,
    };
    app.ui.execute(command);
}
