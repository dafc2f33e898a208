//! Screens in cells, for a web page: those that have no content as data, and what lies over them.

use ratatui::buffer::Buffer;
use ratatui::layout::{Position, Rect};
use ratatui::widgets::{Clear, Widget};

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::context::Medium;
use podlab_app::model::workspace::LESSON_DEPTH;
use podlab_app::screen::text::TextScreen;
use podlab_app::state::preferences::CellSize;
use podlab_app::target::Target;
use podlab_app::web::content::{Cell, View};

use super::{click, layout};
use crate::cells;
use crate::hit::HitAreas;
use crate::memory::Memory;
use crate::screen::open::drawing;
use crate::screen::{Cover, text};
use crate::screen_context::ScreenContext;
use crate::theme::Theme;

pub struct Panel {
    pub theme: Theme,
    pub size: CellSize,
    memory: Memory,
}

impl Panel {
    #[must_use]
    pub fn new(theme: Theme) -> Self {
        Self { theme, size: CellSize::default(), memory: Memory::default() }
    }

    #[must_use]
    pub fn context<'a>(&'a self, app: &'a App) -> ScreenContext<'a> {
        let body = cells::area(self.size);
        ScreenContext {
            app: app.context_for(Medium::Page),
            theme: self.theme,
            body,
            is_front: true,
            memory: &self.memory,
        }
    }

    /// The screens at these depths, from back to front.
    #[must_use]
    pub fn view(&self, app: &App, depths: &[usize]) -> View {
        let (buffer, cursor, _) = self.draw(app, depths);
        View::Cells {
            rows: cells::of_buffer(&buffer),
            cursor: cursor.map(|at| Cell { column: at.x, row: at.y }),
        }
    }

    /// A description, a manifest or a log in its colours.
    #[must_use]
    pub fn text(&self, app: &App, screen: &TextScreen) -> View {
        let lines = text::pieces(screen, &self.context(app)).into_iter().map(cells::of_pieces);
        View::Text { lines: lines.collect(), follows: screen.follows }
    }

    /// The commands of a click on a cell of [`Self::view`].
    #[must_use]
    pub fn click(&self, app: &App, depths: &[usize], Cell { column, row }: Cell) -> Vec<Command> {
        let (.., hits) = self.draw(app, depths);
        hits.at(Position::new(column, row)).map(|hit| click::commands(app, hit)).unwrap_or_default()
    }

    /// What a command means for the screen at a depth, if that depends on its cells.
    #[must_use]
    pub fn translate(&self, app: &App, depth: usize, command: &Command) -> Option<Vec<Command>> {
        let screen = app.workspace.screens().get(depth).filter(|_| depth > LESSON_DEPTH)?;
        let commands = drawing(screen).translate(command, &self.context(app))?;
        Some(commands.into_iter().map(|command| command.at(depth)).collect())
    }

    fn draw(&self, app: &App, depths: &[usize]) -> (Buffer, Option<Position>, HitAreas) {
        let context = self.context(app);
        let whole = context.body;
        let (mut buffer, mut cursor, mut hits) = (Buffer::empty(whole), None, HitAreas::default());

        for depth in depths.iter().copied().filter(|depth| *depth > LESSON_DEPTH) {
            let screen = drawing(&app.workspace.screens()[depth]);
            hits.begin_screen(Some(depth));
            let area = match screen.cover(&context) {
                Cover::Box { width, height } => {
                    hits.add(whole, Target::Outside);
                    layout::centred(whole, width, height)
                }
                Cover::Line => {
                    Rect { y: whole.bottom().saturating_sub(1), ..whole }.intersection(whole)
                }
                _ => whole,
            };

            let own = ScreenContext {
                body: area,
                is_front: depth == app.workspace.top_depth(),
                ..context
            };
            Clear.render(area, &mut buffer);
            hits.add(area, Target::Pane);
            screen.paint(&own, area, &mut buffer, &mut hits);
            cursor = screen.cursor(&own, area).filter(|_| own.is_front);
        }
        (buffer, cursor, hits)
    }
}
