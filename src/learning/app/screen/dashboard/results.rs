//! The Results tab: how a scenario has ended. Enter shows the cluster as it was at the chosen step.

use crate::command::Command;
use crate::context::Context;
use crate::dashboard::scene::Scene;
use crate::guidance::ending::next_lesson;
use crate::guidance::scenario_ending::{self, Ending, Sequel, StepResult};
use crate::menus;
use crate::outcome::report::Sentence;
use crate::remark::Field;
use crate::screen::{Screen, scroll};
use crate::screen_name::ScreenName;
use crate::state::lab::LabCommand;
use crate::symbols::Meaning;
use crate::tab::Tab;
use crate::view_name::View;
use crate::web::board::{Board, BoardBlock};
use crate::web::content::Content;

#[derive(Default)]
pub struct ResultsScreen {
    /// The index of the chosen step.
    pub cursor: usize,
}

fn follow(context: &Context<'_>, sequel: &Sequel) -> Vec<Command> {
    match sequel {
        Sequel::BreakIt => {
            vec![Command::Lab(LabCommand::ReturnToPresent), Command::View(View::Lesson)]
        }
        Sequel::Edit => vec![Command::EditExperiment],
        Sequel::Lesson(name) => vec![Command::Visit(name.clone())],
        Sequel::NextScenario => {
            Vec::from_iter(next_lesson(context).map(|next| menus::open_next(next, context.locale)))
        }
    }
}

impl Screen for ResultsScreen {
    fn name(&self) -> ScreenName {
        ScreenName::Results
    }

    fn title(&self, context: &Context<'_>) -> String {
        context.text(Tab::Results.caption())
    }

    fn update(&mut self, command: &Command, context: &Context<'_>) -> Vec<Command> {
        let Some(scene) = Scene::of(context) else { return Vec::new() };
        match *command {
            Command::Answer(index) => {
                let offers = scenario_ending::offers(&scene);
                offers.get(index).map_or(vec![Command::Handled], |own| follow(context, &own.sequel))
            }
            _ if command.is_move() || matches!(command, Command::Select(_)) => {
                let count = Ending::of(&scene).map_or(0, |ending| ending.steps.len());
                self.cursor =
                    scroll::moved(self.cursor, command, count, count).unwrap_or(self.cursor);
                vec![Command::Handled]
            }
            Command::Enter => {
                let step = Ending::of(&scene)
                    .and_then(|ending| Some(ending.steps.get(self.cursor)?.index));
                vec![step.map_or(Command::Handled, Command::ShowRow)]
            }
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<'_>) -> Option<Content> {
        let (scene, mut board) = (Scene::of(context)?, Board::default());
        let Some(Ending { verdict, steps, notes, last_run, variants, takeaways }) =
            Ending::of(&scene)
        else {
            board.facts([Field::muted(context.text("playback-results-later"))]);
            return board.into();
        };

        board.paragraph(verdict);
        let has_requests = steps.iter().any(|step| !step.failed.is_empty());
        let failed = if has_requests { context.text("history-failed") } else { String::new() };
        let heads =
            vec![context.text("playback-step-head"), context.text("playback-result-head"), failed];
        board.choices(heads, &steps, self.cursor, step_row);
        board.paragraph(notes);

        if !takeaways.is_empty() {
            board.heading(context.text("playback-takeaways"));
        }
        for takeaway in takeaways {
            let bullet = context.symbols.pick("•", "-");
            board.paragraph(vec![Sentence::new(format!("{bullet} {takeaway}"), Meaning::Text)]);
        }

        if let Some(table) = last_run {
            board.heading(context.text("playback-last-run"));
            board.blocks.push(BoardBlock::Comparison { table });
        }
        if let Some(variants) = variants {
            board.heading(context.text("playback-variants"));
            board.blocks.extend(variants.table.map(|table| BoardBlock::Comparison { table }));
            variants.notes.into_iter().for_each(|note| board.paragraph(vec![note]));
            board.listing(variants.listing);
        }

        let labels =
            Vec::from_iter(scenario_ending::offers(&scene).into_iter().map(|offer| offer.label));
        board.blocks.extend((!labels.is_empty()).then_some(BoardBlock::Offers { labels }));
        board.into()
    }
}

/// Only a missed expectation is marked, since a tick beside failed requests would read as good news.
fn step_row(step: &StepResult) -> Vec<Field> {
    let result = match step.is_met {
        Some(false) => Field::marked(&step.result, Meaning::Bad),
        _ => Field::plain(&step.result),
    };
    vec![
        Field::plain(format!("{} {}", step.label, step.title).trim_start()),
        result,
        Field::new(
            &step.failed,
            if step.failed == "0" { Meaning::Muted } else { Meaning::Warning },
        ),
    ]
}
