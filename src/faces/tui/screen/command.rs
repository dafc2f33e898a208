//! The command line: `:` and the name of a kind or a view, with completion.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::text::{Line, Span};
use ratatui::widgets::{Clear, Widget};

use podlab_app::action::{Action, View};
use podlab_app::screen_name::ScreenName;
use podlab_app::state::preferences::Keyboard;
use podlab_app::symbols::Meaning;
use podlab_app::target::Target;
use podlab_engine::Sort;
use podlab_model::{Kind, suggest};

use super::ui_command::UiCommand;
use super::{Cover, Screen};
use crate::hit::HitAreas;
use crate::screen_context::ScreenContext;
use crate::widget::input::Input;
use crate::widget::text;

/// Longer than any command.
const WORD_BYTES_MAX: usize = 100;

#[derive(Default)]
pub struct CommandLine {
    input: Input,
}

/// Every valid command, in the order of completion.
#[must_use]
pub(crate) fn words() -> Vec<String> {
    let views = View::all().filter(|view| !matches!(view, View::Table(_))).map(View::word);
    let kinds =
        Kind::all().map(Kind::plural).filter(|plural| !views.clone().any(|word| word == *plural));
    let mut words: Vec<String> = views.clone().chain(kinds).map(str::to_owned).collect();
    words.stable_sort();
    words.extend(["home", "quit", "restart", "help"].map(str::to_owned));
    words
}

impl CommandLine {
    fn typed_word(&self) -> String {
        text::abridged(self.input.as_str().trim(), WORD_BYTES_MAX).to_lowercase()
    }

    /// The commands that begin with the typed text, or have it as a short name.
    fn offers(&self) -> Vec<String> {
        let typed = self.typed_word();
        let by_short = Kind::from_word(&typed).map(|kind| kind.plural().to_owned());
        let begun = words().into_iter().filter(|word| word.starts_with(&typed));
        let mut offers: Vec<String> = by_short.into_iter().chain(begun).collect();
        offers.dedup();
        offers
    }

    fn run(&self, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        let typed = self.typed_word();
        let first = self.offers().into_iter().next();
        let is_scripted = context.preferences().keyboard == Keyboard::Script;
        match typed.as_str() {
            "" => return vec![UiCommand::Close],
            "q" | "quit" if is_scripted => return vec![UiCommand::Quit],
            // It may be vim's habit, and not meant for podlab.
            "q" | "quit" => return vec![UiCommand::Close, UiCommand::ConfirmQuit],
            "home" => return vec![UiCommand::Leave],
            "restart" => return vec![UiCommand::Restart],
            "help" => {
                return vec![
                    UiCommand::Close,
                    UiCommand::Open(Box::new(super::help::Help::of(ScreenName::Table))),
                ];
            }
            _ => {}
        }

        // The beginning of a name stands for its first completion.
        match View::from_word(&typed).or_else(|| first.as_deref().and_then(View::from_word)) {
            Some(view) => vec![UiCommand::View(view)],
            None => {
                let known = words();
                let close =
                    suggest::closest(&typed, known.iter().map(String::as_str)).unwrap_or("pods");
                let text = context.locale.with(
                    "said-no-view",
                    &[("word", typed.into()), ("close", close.to_owned().into())],
                );
                vec![UiCommand::Close, UiCommand::ShowMessage(text)]
            }
        }
    }
}

impl Screen for CommandLine {
    fn name(&self) -> ScreenName {
        ScreenName::Command
    }

    fn title(&self, context: &ScreenContext<'_>) -> String {
        context.text("command-title")
    }

    fn cover(&self, _context: &ScreenContext<'_>) -> Cover {
        Cover::Line
    }

    fn update(&mut self, action: &Action, context: &ScreenContext<'_>) -> Vec<UiCommand> {
        match action {
            Action::Enter => return self.run(context),
            Action::Back | Action::Interrupt => return vec![UiCommand::Close],
            Action::Complete => {
                if let Some(offer) = self.offers().first() {
                    self.input = Input::of(offer);
                }
            }
            Action::Select(index) => {
                if let Some(offer) = self.offers().get(*index) {
                    self.input = Input::of(offer);
                }
            }
            Action::Key(key) => {
                self.input.key(key);
            }
            Action::Paste(pasted) => self.input.insert(pasted),
            _ => {}
        }
        vec![UiCommand::Handled]
    }

    fn paint(
        &self,
        context: &ScreenContext<'_>,
        area: Rect,
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        Clear.render(area, buffer);
        let (typed, _) = self.input.window(usize::from(area.width).saturating_sub(3));
        let mut line = Line::from(vec![
            Span::styled(": ", context.style(Meaning::Key)),
            Span::styled(typed.clone(), context.style(Meaning::Input)),
            Span::raw("   "),
        ]);

        for (number, offer) in self.offers().into_iter().enumerate() {
            let meaning =
                if number == 0 && !typed.is_empty() { Meaning::Accent } else { Meaning::Muted };
            let at = Position::new(u16::try_from(line.width()).unwrap_or(u16::MAX), 0);
            hits.add_text(area, at, text::width(&offer), Target::Choice(number));
            line.push_span(Span::styled(format!("{offer}  "), context.style(meaning)));
        }
        text::put(buffer, area, 0, &line);
    }

    fn cursor(&self, _context: &ScreenContext<'_>, area: Rect) -> Option<Position> {
        let (_, column) = self.input.window(usize::from(area.width).saturating_sub(3));
        Some(Position::new(area.x + 2 + column as u16, area.y))
    }
}
