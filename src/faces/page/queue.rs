//! The commands whose Run was clicked while the one before them was still running.
//!
//! They are not typed ahead, because a program that reads its input would swallow them.

use std::collections::VecDeque;

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::command_line;
use podlab_app::state::terminals::Terminals;
use podlab_terminal::Terminal;

/// 128 and SIGINT.
const INTERRUPTED: u8 = 130;

#[derive(Default)]
pub(crate) struct Queue {
    waiting: VecDeque<Clicked>,
    /// The session in which they were clicked, and its epoch. They are meant for no other.
    session: u64,
    epoch: u64,
}

#[derive(PartialEq)]
struct Clicked {
    line: String,
    node: Option<String>,
}

/// Whether a command runs that will end by itself.
fn is_busy(active: &ActiveSession) -> bool {
    let terminal =
        active.terminal().filter(|it| !it.is_full_screen() && !it.is_at_prompt_of_program());
    terminal.and_then(Terminal::running).is_some_and(|it| !command_line::is_endless(&it.line))
}

fn was_interrupted(active: &ActiveSession) -> bool {
    let status = || active.terminal()?.commands().back()?.ending?.status;
    status() == Some(INTERRUPTED)
}

impl Queue {
    pub(crate) fn push(&mut self, app: &mut App, line: String, node: Option<String>) {
        app.notifier.dismiss();
        let Some(active) = &mut app.active else { return };
        active.session.look_at_present();
        if self.waiting.is_empty() && !is_busy(active) {
            return app.update(Command::OfferLine { line, node, runs: true });
        }

        (self.session, self.epoch) = (app.sessions_opened, active.view().epoch);
        let clicked = Clicked { line, node };
        if !self.waiting.contains(&clicked) {
            self.waiting.push_back(clicked);
        }
    }

    /// Returns whether the queue has changed. As in a terminal, ctrl-c empties it.
    pub(crate) fn run_next(&mut self, app: &mut App) -> bool {
        if self.waiting.is_empty() {
            return false;
        }

        let active = app.active.as_ref().filter(|_| self.session == app.sessions_opened);
        match active.filter(|active| active.view().epoch == self.epoch) {
            Some(active) if active.session.is_in_the_past() || is_busy(active) => return false,
            Some(active)
                if !was_interrupted(active)
                    && let Some(next) = self.waiting.pop_front() =>
            {
                app.update(Command::OfferLine { line: next.line, node: next.node, runs: true });
            }
            _ => self.waiting.clear(),
        }
        app.is_dirty = true;
        true
    }

    /// The first line of each.
    pub(crate) fn lines(&self) -> Vec<String> {
        self.waiting.iter().filter_map(|it| it.line.lines().next()).map(str::to_owned).collect()
    }
}
