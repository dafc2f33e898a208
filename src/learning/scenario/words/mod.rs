//! The lesson's answers to podlab's own words, such as `hint` and `fault`.
//!
//! An answer is a function of the lesson's state, so a replay makes it again. It never depends on a
//! text or on the right option, which a seat of a class gets only later.

mod fault;

use podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;
use podlab_cluster::workstation::{WordCall, word_call, word_calls};
use podlab_cluster::{Cluster, Input};
use podlab_engine::SimTime;

pub(crate) use fault::answer_fault;
pub use podlab_guest_words::{USAGE_ERROR, Word, download, parse_duration};

use super::assessment::AssessmentKind;
use super::board;
use super::class_exam::is_class_exam;
use super::failure;
use super::fault_syntax::FAULTS;
use super::glossary::{Glossary, Lookup};
use super::goal::Expression;
use super::lesson::Lesson;
use super::lesson_action::LessonAction;
use super::pages::PageAction;
use super::script::{WAIT_GOAL_TIMEOUT, parse_option};
use super::step_scripts::SCRIPT_TIME_MAX;
use super::teaching::Asked;
use super::text::Language;

pub(super) const NOT_REACHED: &str = "the goal was not reached";
pub(super) const NO_OPTION: &str = "there is no question with that option here";
pub(super) const NO_HINT: &str = "there is no hint left";

/// Who replies to a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answerer {
    Lesson,
    /// The app or the plain mode, with an input of the learner's.
    Face,
    /// It ends by itself, or belongs to the shell of a [`Run`](crate::Run).
    Nobody,
}

#[must_use]
pub fn answerer(call: &WordCall) -> Answerer {
    match call.word {
        Word::Wait => Answerer::Nobody,
        _ if is_of_scenario(call) => Answerer::Lesson,
        Word::Entry if call.script.is_some() => Answerer::Nobody,
        Word::Answer
        | Word::Check
        | Word::Entry
        | Word::Fault
        | Word::Finish
        | Word::Hint
        | Word::Next
        | Word::WaitGoal => Answerer::Lesson,
        _ => Answerer::Face,
    }
}

/// The address, if the call asks for a download.
#[must_use]
pub fn wanted_url(call: &WordCall) -> Option<&str> {
    call.arguments.first().filter(|_| call.word.is_download()).map(String::as_str)
}

/// The reply to a word that needs the app, where there is none. `docs WORD` does not.
#[must_use]
pub fn not_available(call: &WordCall) -> Input {
    match (call.word == Word::Docs).then(|| Lookup::parse(&call.arguments, Glossary::built_in())) {
        Some(Ok(Lookup::Example(entry))) => {
            return call.reply(0, entry.example().expect("the lookup has checked it"));
        }
        Some(Ok(Lookup::Entry(entry))) => {
            return call.reply(0, format!("{}\n{}\n", entry.is.get(Language::English), entry.link));
        }
        _ => {}
    }
    if let Some(url) = wanted_url(call) {
        let text = format!(
            "podlab: {url} is on the internet. `podlab play` offers to download it, and so does \
             `podlab sh --fetch`.\n"
        );
        return call.reply(1, text);
    }

    let name = call.name();
    call.reply(1, format!("podlab: `{name}` is not available here; it needs `podlab play`\n"))
}

/// The inputs that end a call of [`Word::Download`] with the file that it wants.
#[must_use]
pub fn deliver_download(call: &WordCall, url: &str, bytes: Vec<u8>) -> Vec<Input> {
    let file = download::path(url).map(|name| Input::WriteFile { name, bytes });
    let mark = Input::WriteFile { name: download::MAY_ASK_AGAIN.to_owned(), bytes: Vec::new() };
    file.into_iter().chain([mark, call.reply(0, String::new())]).collect()
}

/// Whether the learner has caused a fault at this instant with the word `fault`, as a failure of the
/// lab does too. In the journal, such a fault looks like one of the timeline.
#[must_use]
pub fn has_called_fault(lesson: &Lesson, at: SimTime) -> bool {
    lesson.words.learners_faults.binary_search(&at).is_ok()
}

pub(crate) fn is_of_scenario(call: &WordCall) -> bool {
    call.script.is_some_and(|number| number >= SCRIPTED_INVOCATIONS)
}

#[derive(Clone, Debug, Default)]
pub(super) struct Words {
    /// Whether an author's script plays, and no learner. It has no screen that could lag behind,
    /// and is not graded.
    pub(super) is_scripted: bool,
    /// The number of the last call that was taken up.
    last_call: u64,
    waits: Vec<GoalWait>,
    /// When the learner's calls of `fault` were carried out.
    learners_faults: Vec<SimTime>,
}

/// A `wait-goal` under way.
#[derive(Clone, Copy, Debug)]
struct GoalWait {
    call: u64,
    step: usize,
    until: SimTime,
}

enum Outcome {
    /// It succeeds, after this input.
    Done(Option<Input>),
    Printed(String),
    Waiting(SimTime),
    /// It waits for the end of this step.
    WaitingFor(usize),
    /// It ends with the check that it starts.
    Checking,
}

struct Refusal {
    code: i32,
    message: String,
}

impl Refusal {
    fn new(message: &(impl ToString + ?Sized)) -> Self {
        Self { code: 1, message: message.to_string() }
    }

    fn usage(message: String) -> Self {
        Self { code: USAGE_ERROR, message }
    }
}

impl Lesson {
    /// The inputs that carry out the calls that are new, and their replies. They were made in
    /// `step`, which this observation may have completed.
    pub(super) fn answer_words(&mut self, step: usize, cluster: &Cluster) -> Vec<Input> {
        let mut inputs = Vec::new();
        let last_call = self.words.last_call;

        for call in word_calls(cluster).filter(|call| call.number > last_call) {
            self.words.last_call = call.number;
            if answerer(call) != Answerer::Lesson {
                continue;
            }

            match self.outcome_of(call, cluster) {
                Ok(Outcome::Done(None)) => inputs.push(call.reply(0, String::new())),
                Ok(Outcome::Done(Some(input))) => {
                    if matches!(input, Input::Fault(_)) && !is_of_scenario(call) {
                        self.words.learners_faults.push(cluster.now());
                    }
                    inputs.extend([input, call.reply(0, String::new())]);
                    // The next call has to see what this one does.
                    break;
                }
                Ok(Outcome::Printed(text)) => inputs.push(call.reply(0, text)),
                Ok(Outcome::Waiting(until)) => {
                    self.words.waits.push(GoalWait { call: call.number, step, until });
                }
                Ok(Outcome::WaitingFor(step)) => {
                    let until = call.at + SCRIPT_TIME_MAX;
                    self.words.waits.push(GoalWait { call: call.number, step, until });
                }
                Ok(Outcome::Checking) => {
                    match board::is_open(self) {
                        true => self.checks.reply_at_end(call),
                        false => self.reply_after_check(call),
                    }
                    inputs.push(PageAction::Check.to_input());
                    break;
                }
                Err(Refusal { code, message }) => inputs.push(call.reply(code, message + "\n")),
            }
        }

        inputs.extend(self.end_waits(cluster));
        inputs
    }

    fn outcome_of(&self, call: &WordCall, cluster: &Cluster) -> Result<Outcome, Refusal> {
        let argument = call.arguments.join(" ");
        let action = match call.word {
            Word::Fault => return self.fault(call, &argument, cluster),
            Word::WaitGoal if argument.is_empty() => {
                return Ok(Outcome::Waiting(call.at + WAIT_GOAL_TIMEOUT));
            }
            Word::WaitGoal if let Some(number) = argument.strip_prefix("--step=") => {
                let number =
                    number.parse::<usize>().ok().filter(|it| (1..=self.steps.len()).contains(it));
                let number =
                    number.ok_or_else(|| Refusal::usage("there is no such step".to_owned()))?;
                return Ok(Outcome::WaitingFor(number - 1));
            }
            Word::WaitGoal => {
                let span = parse_duration(&argument).map_err(Refusal::usage)?;
                return Ok(Outcome::Waiting(call.at + span));
            }
            _ if is_of_scenario(call) => {
                return Err(Refusal::new("podlab: only the learner can use this command"));
            }
            Word::Check if let Some(source) = argument.strip_prefix("--expr ") => {
                return self.try_expression(source, cluster);
            }
            Word::Check => return self.check_word(&argument),
            Word::Answer => Some(self.answer_word(&argument, cluster)?),
            Word::Hint => Some(self.hint_word()?),
            Word::Next => self.next_word()?,
            Word::Finish if self.assessment().is_some() && !self.is_finished() => {
                Some(LessonAction::HandIn)
            }
            Word::Finish => return Err(Refusal::new("there is nothing to hand in")),
            _ => return Err(Refusal::new("podlab: only the shell of a solution can use this")),
        };
        Ok(Outcome::Done(action.map(LessonAction::to_input)))
    }

    fn answer_word(&self, argument: &str, cluster: &Cluster) -> Result<LessonAction, Refusal> {
        let option = parse_option(argument).map_err(Refusal::usage)?;
        if self.assessment().is_some() {
            // Only the screen knows which question a learner has chosen.
            let action = self.answer_in_turn(option).filter(|_| self.words.is_scripted);
            return action.ok_or_else(|| Refusal::new(NO_OPTION));
        }

        let (question, action) = if self.words.is_scripted {
            (self.question(), LessonAction::Answer(option))
        } else {
            // A learner counts the options as they are shown, and an author as they are written.
            let asked = Asked::of(self, self.shown(), cluster.seed());
            let written = asked.and_then(|asked| asked.order.get(option).copied());
            (self.shown_question(), self.answer_action(written.unwrap_or(option)))
        };

        let exists = question.is_some_and(|question| option < question.options.len());
        exists.then_some(action).ok_or_else(|| Refusal::new(NO_OPTION))
    }

    /// A script answers the questions of an exam in their order.
    pub(super) fn answer_in_turn(&self, option: usize) -> Option<LessonAction> {
        let step = self.first_open_question()?;
        let exists = option < self.exam_question(step)?.options.len();
        exists.then_some(LessonAction::Choose { step, option })
    }

    fn check_word(&self, argument: &str) -> Result<Outcome, Refusal> {
        match argument {
            "" if board::is_open(self) => Ok(Outcome::Checking),
            "" | "--skip" if self.is_behind() => Ok(Outcome::Printed("check: passed\n".to_owned())),
            "" | "--skip" if !self.awaits_check() => {
                Err(Refusal::new("check: this step has no check to ask for"))
            }
            "" => Ok(Outcome::Checking),
            "--skip" => Ok(Outcome::Done(Some(PageAction::Skip.to_input()))),
            _ => Err(Refusal::usage(Word::Check.help())),
        }
    }

    fn try_expression(&self, source: &str, cluster: &Cluster) -> Result<Outcome, Refusal> {
        if self.assessment().is_some() && !self.words.is_scripted {
            return Err(Refusal::new("check: not in an exam or on call"));
        }
        let expression = Expression::compile(source).map_err(|error| {
            let hint = error.hint.iter().flat_map(|hint| ["; ", hint.as_str()]);
            Refusal::usage(format!("check: {error}{}", String::from_iter(hint)))
        })?;

        match expression.try_in(self, cluster) {
            Ok(value) => Ok(Outcome::Printed(format!("{value:#}\n"))),
            Err(reason) => Err(Refusal::new(&format!("check: {reason}"))),
        }
    }

    fn hint_word(&self) -> Result<LessonAction, Refusal> {
        // The hints are those of a step that the learner has not seen yet.
        let is_ahead = self.is_behind() && !self.words.is_scripted;
        // After the end of an exam, the present step depends on whether it was solved.
        let is_over = self.is_finished() && is_class_exam(&self.scenario);
        let is_left = self.hints_left() > 0 && !is_ahead && !is_over;
        is_left.then_some(LessonAction::Hint).ok_or_else(|| Refusal::new(NO_HINT))
    }

    fn next_word(&self) -> Result<Option<LessonAction>, Refusal> {
        if self.is_timed() {
            return Ok(self.next_action());
        }
        // For a script, the steps without a goal are read as soon as they begin.
        let reads_at_once = self.words.is_scripted && self.scenario.pages().is_none();
        if reads_at_once || self.is_sandbox() || self.is_finished() {
            return Ok(None);
        }
        if self.awaits_check() {
            return Err(Refusal::new("this step ends when `check` passes"));
        }
        if self.shown_question().is_some() {
            return Err(Refusal::new("answer the question first, as with `answer 1`"));
        }

        let action = self.next_action();
        action.map(Some).ok_or_else(|| Refusal::new("this step ends when its goal is reached"))
    }

    fn fault(&self, call: &WordCall, text: &str, cluster: &Cluster) -> Result<Outcome, Refusal> {
        let is_exam = self.assessment().is_some_and(|rules| rules.kind == AssessmentKind::Exam);
        if is_exam && !self.is_finished() && !self.words.is_scripted && !is_of_scenario(call) {
            return Err(Refusal::new("fault: not during an exam"));
        }
        if text.is_empty() {
            let lines = FAULTS.iter().map(|syntax| format!("fault {}\n", syntax.usage()));
            let failures = failure::all(&self.scenario).into_iter();
            let failures = failures.map(|failure| format!("fault {} [KIND/NAME]\n", failure.name));
            return Ok(Outcome::Printed(lines.chain(failures).collect()));
        }

        fault::input_for(call, Some(&self.scenario), cluster)
            .map(|input| Outcome::Done(Some(input)))
    }

    fn end_waits(&mut self, cluster: &Cluster) -> Vec<Input> {
        let mut replies = Vec::new();
        for wait in std::mem::take(&mut self.words.waits) {
            // Its process may have been killed.
            let Some(call) = word_call(cluster, wait.call) else { continue };

            let is_reached = self.current > wait.step || self.is_solved();
            if is_reached && !is_class_exam(&self.scenario) {
                replies.push(call.reply(0, String::new()));
            } else if cluster.now() >= wait.until {
                replies.push(call.reply(1, format!("{NOT_REACHED}\n")));
            } else {
                self.words.waits.push(wait);
            }
        }
        replies
    }
}
