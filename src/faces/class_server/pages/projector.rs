//! The page for the wall: how to join, the blackboard, how far the seats are, how they have
//! answered, and which failures they survive. It shows no names.

use std::cmp::Reverse;

use podlab_classroom::blackboard::Blackboard;
use podlab_classroom::class::{Class, Seat, SeatAttempt};
use podlab_classroom::handout::ClassLesson;
use podlab_classroom::programme::Pace;
use podlab_classroom::{papers, sitting, standing};
use podlab_engine::{Seed, Sort};
use podlab_scenario::format::Predict;
use podlab_scenario::teaching::option_order;
use podlab_scenario::{Language, board, failure};

use super::{Words, escaped, invitation, page_with_policy, with_code};
use crate::secret::{SECRET_LENGTH, random_code};
use crate::server::Options;

/// Of a longer programme, only the lessons that somebody is in get a bar.
const BARS_MAX: usize = 8;
const COMMANDS_MAX: usize = 3;

const SEATS: Words = Words("Participants", "座位", "座位");
const STEP: Words = Words("Step", "步驟", "步骤");
const FINISHED: Words = Words("Finished", "已完成", "已完成");
const PAUSED: Words = Words("Paused", "已暫停", "已暂停");
const ENDED: Words = Words("The class has ended", "課堂已結束", "课堂已结束");
const WORKING: Words = Words("Working", "作答中", "作答中");
const HANDED_IN: Words = Words("Handed in", "已繳交", "已提交");
const TIME_LEFT: Words = Words("left", "剩餘時間", "剩余时间");
const SURVIVORS: Words = Words("Participants who pass", "撐過故障的座位", "扛住故障的座位");
const CHECKED: Words = Words("Have checked", "已檢查", "已检查");
const OFFLINE: Words =
    Words("Waiting for the class's server…", "正在等待課堂的伺服器…", "正在等待课堂的服务器…");

struct Bar {
    /// HTML.
    label: String,
    count: usize,
    /// Whether it stands for those who are done, or right.
    is_good: bool,
}

/// The lesson that the wall is about, and the seats that are in it.
struct Focus<'c> {
    lesson: &'c ClassLesson,
    seats: Vec<&'c Seat>,
}

pub(crate) fn projector(class: &Class, options: &Options, now: u64) -> String {
    let language = options.language;
    let focus = Focus::of(class);
    let seats = class.seats.len();

    let state = if now >= class.ends_at {
        ENDED.get(language)
    } else if class.is_paused {
        PAUSED.get(language)
    } else {
        ""
    };
    // Homework goes on for days, so the time since its start says nothing.
    let (elapsed, progress) = match class.rules.pace {
        Pace::Own => (String::new(), lesson_bars(class, language)),
        Pace::Teacher => {
            let seconds = now.min(class.ends_at).saturating_sub(class.settings.started_at);
            (format!("<time>{}</time> · ", clock(seconds)), focus.step_bars(language))
        }
    };
    let time_left = focus.seconds_left(class, now).filter(|_| now < class.ends_at).map(|seconds| {
        format!("<p><time class=\"left\">{}</time> {}</p>", clock(seconds), TIME_LEFT.get(language))
    });

    let board = Blackboard::of(class);
    let body = format!(
        "{}{}<main><section><h1>{}</h1>{}<p>{elapsed}{} {seats} <em>{state}</em></p>{}</section>{}{}</main>",
        banner(board, now),
        invitation::for_everybody(&class.settings.code, options),
        escaped(focus.lesson.scenario.spec().title.get(language)),
        time_left.unwrap_or_default(),
        SEATS.get(language),
        chart(&progress, seats),
        focus
            .survivors(class, language)
            .or_else(|| focus.answers(class, language))
            .unwrap_or_default(),
        commands(board),
    );
    self_updating(
        language,
        if is_under_way(class) { "projector under-way" } else { "projector" },
        &body,
    )
}

/// The page with the script that keeps it up to date, and with what that shows while it cannot.
fn self_updating(language: Language, look: &str, body: &str) -> String {
    let nonce = random_code(SECRET_LENGTH);
    let allowed = format!("; script-src 'nonce-{nonce}'; connect-src 'self'");
    let head = format!(
        "<script nonce=\"{nonce}\">{}</script>\
         <noscript><meta http-equiv=\"refresh\" content=\"1\"></noscript>",
        include_str!("projector.js")
    );

    let offline = format!("<p id=\"offline\" role=\"status\" hidden>{}</p>", OFFLINE.get(language));
    page_with_policy(language, &allowed, &head, look, &(offline + body))
}

/// Whether the room no longer needs a large invitation: half of the seats are past their first step
/// or check, or the teacher has gone on to a presentation or to another lesson.
fn is_under_way(class: &Class) -> bool {
    let has_begun = |seat: &&Seat| {
        let status = &seat.latest().status;
        seat.attempts.len() > 1
            || status.steps_done > 0
            || !status.answers.is_empty()
            || standing::survived_by(seat.latest()).is_some()
    };
    2 * class.seats.values().filter(has_begun).count() >= class.seats.len().max(1)
        || !Blackboard::of(class).commands.is_empty()
}

/// The message and the timer.
fn banner(board: &Blackboard, now: u64) -> String {
    let message = board.message.as_ref().map(|text| format!("<p>{}</p>", escaped(text)));
    let timer =
        board.seconds_left(now).map(|it| format!("<time>{}:{:02}</time>", it / 60, it % 60));
    format!("<header>{}</header>", message.into_iter().chain(timer).collect::<String>())
}

fn commands(board: &Blackboard) -> String {
    let last = board.commands.iter().take(COMMANDS_MAX).rev();
    let lines = last.filter_map(|it| it.lines().next()).map(|it| format!("$ {}\n", escaped(it)));
    format!("<pre>{}</pre>", lines.collect::<String>())
}

fn clock(seconds: u64) -> String {
    format!("{}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

fn chart(bars: &[Bar], whole: usize) -> String {
    let rows = bars.iter().map(|Bar { label, count, is_good }| {
        let class = if *is_good { " class=\"good\"" } else { "" };
        let percent = count * 100 / whole.max(1);
        format!(
            "<tr{class}><th>{label}</th><td><div style=\"width:{percent}%\"></div></td><th>{count}</th></tr>"
        )
    });
    format!("<table>{}</table>", rows.collect::<String>())
}

/// An edited lesson has several texts, so lessons are compared by name.
fn is_in(class: &Class, seat: &Seat, lesson: &ClassLesson) -> bool {
    class.lessons[seat.latest().lesson].name() == lesson.name()
}

/// How many seats are in each lesson, and how many have finished all.
fn lesson_bars(class: &Class, language: Language) -> Vec<Bar> {
    let programme = class.programme();
    let has_finished = |seat: &Seat, index: usize| {
        let mut finished = seat.attempts.iter().filter(|attempt| attempt.status.is_finished);
        finished.any(|attempt| class.lessons[attempt.lesson].name() == class.lessons[index].name())
    };
    let (done, working): (Vec<&Seat>, Vec<&Seat>) = (class.seats.values())
        .partition(|seat| programme.iter().all(|index| has_finished(seat, *index)));

    let mut bars = Vec::new();
    for lesson in programme.iter().map(|index| &class.lessons[*index]) {
        let count = working.iter().filter(|seat| is_in(class, seat, lesson)).count();
        if count > 0 || programme.len() <= BARS_MAX {
            let label = escaped(lesson.scenario.spec().title.get(language));
            bars.push(Bar { label, count, is_good: false });
        }
    }
    bars.push(Bar { label: FINISHED.get(language).to_owned(), count: done.len(), is_good: true });
    bars
}

impl<'c> Focus<'c> {
    /// The lesson of the class, or at their own pace the one that most seats are in.
    fn of(class: &'c Class) -> Self {
        let focus = |index: usize| {
            let lesson = &*class.lessons[index];
            let seats = class.seats.values().filter(|seat| is_in(class, seat, lesson)).collect();
            Self { lesson, seats }
        };

        match class.rules.pace {
            Pace::Teacher => focus(class.lesson),
            Pace::Own => {
                let all = class.programme().into_iter().map(focus);
                all.min_by_key(|it| Reverse(it.seats.len())).expect("a class has a lesson")
            }
        }
    }

    /// The tasks of an assessment have no order, and whether they are solved is not told.
    fn step_bars(&self, language: Language) -> Vec<Bar> {
        let spec = self.lesson.scenario.spec();
        let attempts = self.seats.iter().map(|seat| seat.latest());
        let (finished, working): (Vec<_>, Vec<_>) =
            attempts.partition(|it| it.status.has_done_all(spec));
        let bar = |words: Words, count, is_good| Bar {
            label: words.get(language).to_owned(),
            count,
            is_good,
        };

        if spec.assessment.is_some() {
            return vec![bar(WORKING, working.len(), false), bar(HANDED_IN, finished.len(), true)];
        }

        let last = spec.steps.len().saturating_sub(1);
        let steps = (0..spec.steps.len()).map(|step| Bar {
            label: format!("{} {}", STEP.get(language), step + 1),
            count: working.iter().filter(|it| standing::step_of(it).min(last) == step).count(),
            is_good: false,
        });
        steps.chain([bar(FINISHED, finished.len(), true)]).collect()
    }

    /// Each seat has a clock of its own; this is the median of those that are still at work.
    fn seconds_left(&self, class: &Class, now: u64) -> Option<u64> {
        let limit = self.lesson.scenario.spec().assessment?.time_limit.0.as_secs();
        let working = self.seats.iter().filter(|seat| !seat.latest().status.is_finished);
        let left = |seat: &&Seat| match sitting::deadline_of(class, seat.latest()) {
            Some(deadline) => Some(deadline.seconds_left(now)),
            None => Some(limit.saturating_sub(seat.clock(now)?)),
        };
        let mut clocks: Vec<u64> = working.filter_map(left).collect();
        clocks.stable_sort();

        let median = clocks.get(clocks.len().saturating_sub(1) / 2).copied();
        median.or(self.seats.is_empty().then_some(limit))
    }

    /// An earlier text of the lesson may have other questions and failures.
    fn attempts(&self, class: &Class) -> impl Iterator<Item = &'c SeatAttempt> {
        let attempts = self.seats.iter().map(|seat| seat.latest());
        attempts.filter(|it| std::ptr::eq(&*class.lessons[it.lesson], self.lesson))
    }

    /// How many seats survive each failure of the lesson's board, from the first check until half of
    /// them have answered a later question.
    fn survivors(&self, class: &Class, language: Language) -> Option<String> {
        let scenario = &self.lesson.scenario;
        let checks = Vec::from_iter(self.attempts(class).filter_map(standing::survived_by));
        let mut later = board::step_of(scenario)? + 1..scenario.spec().steps.len();
        let is_common = |step| 2 * self.choices(class, step).len() >= self.seats.len();
        if checks.is_empty() || later.any(is_common) {
            return None;
        }

        let bars = Vec::from_iter(board::challenges(scenario).map(|(part, challenge)| {
            let name = &challenge.wanted.failure;
            let title = failure::find(scenario, name).map_or(&**name, |it| it.title.get(language));
            let count = checks.iter().filter(|survived| survived.contains(&part)).count();
            Bar { label: with_code(title), count, is_good: true }
        }));
        Some(format!(
            "<aside><h2>{}</h2>{}<p>{} {} / {}</p></aside>",
            SURVIVORS.get(language),
            chart(&bars, self.seats.len()),
            CHECKED.get(language),
            checks.len(),
            self.seats.len()
        ))
    }

    /// How the answers to one question are spread. In a lesson it is the last that half of the
    /// seats have answered; of an exam that is released, the one with the fewest right answers.
    fn answers(&self, class: &Class, language: Language) -> Option<String> {
        if class.withholds(self.lesson) {
            return None;
        }

        let steps = self.lesson.scenario.spec().steps.iter().enumerate();
        let mut spreads = steps.filter_map(|(index, step)| {
            let order = option_order(&self.lesson.scenario, index, Seed(class.settings.seed));
            Some((index, Spread::of(step.predict.as_ref()?, order, self.choices(class, index))))
        });
        let is_half = |count: usize| 2 * count >= self.seats.len().max(1);

        let (step, spread) = if self.lesson.is_exam() {
            spreads
                .filter(|(_, it)| it.answered() > 0)
                .min_by_key(|(_, it)| it.counts.get(it.question.answer).copied())?
        } else {
            spreads.rfind(|(_, spread)| is_half(spread.answered()))?
        };

        // The cluster answers a prediction, so half of the class has to have seen that.
        let spec = self.lesson.scenario.spec();
        let has_seen = |attempt: &&SeatAttempt| match spec.is_narrated() {
            true => standing::step_of(attempt) > step || attempt.status.is_finished,
            false => attempt.status.steps_done > step,
        };
        let is_seen = !(spec.is_prediction(step) || spec.is_narrated())
            || is_half(self.attempts(class).filter(has_seen).count());
        // At their own pace there may always be somebody who has the question still to come.
        let is_settled = self.lesson.is_exam()
            || class.rules.pace == Pace::Teacher
                && self.choices(class, step).len() == self.seats.len()
                && is_seen;
        Some(spread.html(is_settled, language))
    }

    /// The options that were chosen in a step. Those of an exam are known from its replays.
    fn choices(&self, class: &Class, step: usize) -> Vec<usize> {
        let attempts = self.attempts(class);
        if !self.lesson.is_exam() {
            return attempts.filter_map(|it| it.own_answers().get(&step).copied()).collect();
        }
        let choices = attempts.filter_map(|attempt| {
            let questions = &attempt.graded()?.grade.details.as_ref()?.questions;
            let chosen = questions.iter().find(|it| it.step == step + 1)?.chosen?;
            Some(papers::common_option(class, attempt, step, chosen))
        });
        choices.collect()
    }
}

struct Spread<'l> {
    question: &'l Predict,
    /// The options as the seats show them.
    order: Vec<usize>,
    /// By option.
    counts: Vec<usize>,
}

impl<'l> Spread<'l> {
    fn of(question: &'l Predict, order: Vec<usize>, choices: Vec<usize>) -> Self {
        let count = |option| choices.iter().filter(|chosen| **chosen == option).count();
        Self { question, order, counts: (0..question.options.len()).map(count).collect() }
    }

    fn answered(&self) -> usize {
        self.counts.iter().sum()
    }

    /// Only a settled question shows which option is right.
    fn html(&self, is_settled: bool, language: Language) -> String {
        let mut bars = Vec::new();
        for &index in &self.order {
            let option = &self.question.options[index];
            let is_good = is_settled && index == self.question.answer;
            let mark = if is_good { "✔ " } else { "" };
            let label = format!("{mark}{}", with_code(option.say.get(language)));
            bars.push(Bar { label, count: self.counts[index], is_good });
        }

        let ask = with_code(self.question.ask.get(language));
        format!("<aside><h2>{ask}</h2>{}</aside>", chart(&bars, self.answered()))
    }
}
