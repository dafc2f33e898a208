//! Runs the app, and notices when the files of its scenario are saved.

use std::io;
use std::time::Duration;

use crossterm::event::Event;
use podlab_app::model::opened_signal::OpenedSignal;
use ratatui::Terminal;
use ratatui::backend::Backend;

use podlab_tui::TerminalApp;

use super::disk_folder::{Stamps, Visits};
use super::event_loop::{self, InputSource, Keyboard, Next};
use super::event_reader::has_to_end;

/// The files are looked at this often. Unlike notifications, that also works on network drives and
/// with editors that rename.
const POLL_INTERVAL: Duration = Duration::from_millis(150);

/// The files that were read for a scenario, and those that it names and that are missing.
#[derive(Default)]
pub(super) struct WatchedFiles {
    visits: Visits,
    /// As they were loaded, and as they were at the last look.
    loaded: Stamps,
    seen: Stamps,
}

impl WatchedFiles {
    /// Watches the paths that `load` notes.
    pub(super) fn while_loading<T>(load: impl FnOnce(&Visits) -> T) -> (Self, T) {
        let visits = Visits::default();
        let result = load(&visits);

        let loaded = visits.then();
        (Self { visits, seen: loaded.clone(), loaded }, result)
    }

    fn were_saved(&mut self) -> bool {
        let before = std::mem::replace(&mut self.seen, self.visits.now());

        // The same twice, so that a file is not taken while the editor writes it.
        self.seen == before && self.seen != self.loaded
    }
}

/// Runs the app until the user leaves it. `reload` is called after each save and whenever the user
/// opens another experiment file. It returns the files to watch from then on.
pub(super) fn run<B: Backend>(
    app: &mut TerminalApp,
    terminal: &mut Terminal<B>,
    files: WatchedFiles,
    mut reload: impl FnMut(&mut TerminalApp) -> WatchedFiles,
) -> io::Result<()>
where
    B::Error: Send + Sync + 'static,
{
    let mut input = UntilSaved {
        keyboard: Keyboard::new(),
        files,
        opened: OpenedSignal::of(app),
        waited: Duration::ZERO,
        is_saved: false,
    };
    loop {
        event_loop::run(app, terminal, &mut input)?;
        if app.is_over() || has_to_end() || !std::mem::take(&mut input.is_saved) {
            return Ok(());
        }
        // A file that is missing for the moment is not read, and has to stay watched.
        let files = reload(app);
        input.files.loaded.keys().for_each(|path| files.visits.note(path));
        input.files = WatchedFiles { loaded: files.visits.then(), ..files };
    }
}

/// The keyboard, whose input ends when a file has changed.
struct UntilSaved {
    keyboard: Keyboard,
    files: WatchedFiles,
    opened: OpenedSignal,
    /// Since the files were last looked at.
    waited: Duration,
    is_saved: bool,
}

impl InputSource for UntilSaved {
    fn next(&mut self, timeout: Option<Duration>) -> io::Result<Next> {
        if self.opened.take() {
            self.files = WatchedFiles::default();
            self.is_saved = true;
            return Ok(Next::End);
        }
        if self.files.loaded.is_empty() {
            return self.keyboard.next(timeout);
        }

        if self.waited >= POLL_INTERVAL {
            self.waited = Duration::ZERO;
            self.is_saved = self.files.were_saved();
            if self.is_saved {
                return Ok(Next::End);
            }
        }
        self.keyboard.next(timeout.or(Some(POLL_INTERVAL)))
    }

    fn pending_event(&mut self) -> io::Result<Option<Event>> {
        self.keyboard.pending_event()
    }

    fn elapsed(&mut self) -> u64 {
        let micros = self.keyboard.elapsed();
        self.waited += Duration::from_micros(micros);
        micros
    }

    fn sleep(&mut self, span: Duration) {
        self.keyboard.sleep(span);
    }

    fn copy(&mut self, text: &str) -> io::Result<()> {
        self.keyboard.copy(text)
    }

    fn release_terminal(&mut self) -> io::Result<()> {
        self.keyboard.release_terminal()
    }

    fn reclaim_terminal(&mut self) -> io::Result<()> {
        self.keyboard.reclaim_terminal()
    }
}

#[cfg(test)]
mod tests {
    use std::fs::write;

    use crate::watch::load;

    #[test]
    fn a_change_beside_the_lesson_is_noticed() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("a.yaml");
        let lesson = "apiVersion: podlab.dev/v1\nkind: Scenario\nmetadata: {name: a}\n\
                      spec: {title: A, steps: [{say: story.md}]}";
        write(&path, lesson).unwrap();

        for story in ["It was missing.", "It is longer than before."] {
            let (mut files, _) = load(&path);
            assert!(!files.were_saved() && !files.were_saved());

            write(folder.path().join("story.md"), story).unwrap();
            assert!(!files.were_saved() && files.were_saved());
            assert!(load(&path).1.unwrap().text.contains(story));
        }
    }
}
