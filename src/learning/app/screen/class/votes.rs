//! How the class has answered a question. It names nobody and marks no option as right, so the room
//! may see it.

use podlab_engine::Seed;
use podlab_scenario::teaching::option_order;

use crate::catch_up::class::SEED;
use crate::command::Command;
use crate::context::Context;
use crate::remark::Remark;
use crate::screen::Screen;
use crate::screen_name::ScreenName;
use crate::symbols::Meaning;
use crate::web::content::{Content, Dialog, Row};

pub const BAR_COLUMNS: usize = 10;

pub struct VoteList;

pub struct Votes {
    pub question: String,
    /// In the order in which the participants see them.
    pub options: Vec<Vote>,
    /// How many have answered.
    pub turnout: String,
}

pub struct Vote {
    pub count: usize,
    /// Its share of the class, as up to [`BAR_COLUMNS`] blocks.
    pub bar: String,
    pub option: String,
}

impl Votes {
    /// Of the question that the teacher presents, or else the last that half of the class has come to.
    #[must_use]
    pub fn of(context: &Context<'_>) -> Option<Self> {
        let teacher = context.class?.teacher()?;
        let (lesson, scenario) = teacher.lesson_with_questions()?;
        let own = context.session().filter(|session| session.scenario().name() == scenario.name());
        let reached = match own {
            Some(session) => session.lesson().shown(),
            None => teacher.median_step(lesson).unwrap_or(0),
        };

        let steps = scenario.spec().steps.iter().enumerate();
        let mut questions = steps.filter_map(|(step, own)| Some((step, own.predict.as_ref()?)));
        let first = questions.clone().next();
        let (step, question) = questions.rfind(|(step, _)| *step <= reached).or(first)?;

        let seats = teacher.client.seats.values().filter(|seat| seat.lesson == lesson);
        let all = seats.clone().count();
        let mut choices = Vec::from_iter(seats.filter_map(|seat| seat.answers.get(&step).copied()));
        // The others have skipped it.
        choices.retain(|choice| *choice < question.options.len());

        let options = option_order(scenario, step, Seed(SEED)).into_iter().map(|option| {
            let count = choices.iter().filter(|choice| **choice == option).count();
            let filled = (count * BAR_COLUMNS).div_ceil(all.max(1));
            let bar = context.symbols.pick("█", "#").repeat(filled);
            let option = context.read(&question.options[option].say).replace('`', "");
            Vote { count, bar, option }
        });
        let values = [("count", choices.len().into()), ("all", all.into())];
        Some(Self {
            question: context.read(&question.ask).trim().replace('`', "").replace('\n', " "),
            options: options.collect(),
            turnout: context.locale.with("class-turnout", &values),
        })
    }
}

impl Screen for VoteList {
    fn name(&self) -> ScreenName {
        ScreenName::Menu
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text("class-votes-title")
    }

    fn update(&mut self, command: &Command, _context: &Context<'_>) -> Vec<Command> {
        Vec::from_iter((*command == Command::Enter).then_some(Command::Close))
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let Votes { question, options, turnout } = Votes::of(context)?;
        let rows = options.iter().enumerate();
        let rows = rows.map(|(index, vote)| {
            Row::new(index, &vote.option, &format!("{} {}", vote.bar, vote.count), false)
        });
        let remarks = vec![Remark { text: turnout, meaning: Meaning::Muted }];
        Dialog { title: question, rows: rows.collect(), remarks, ..Dialog::default() }.into()
    }
}
