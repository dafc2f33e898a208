//! A screen reader cannot follow the workstation's `vi` or `nano`. When one opens a file, the user's
//! own editor gets it instead, and the program is then left without saving.

use podlab_app::App;
use podlab_app::command::Command;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::state::terminals::Terminals;
use podlab_engine::SimDuration;

/// Enough for an editor to exit, so that it is not taken for a new one.
const EXIT_TIME: SimDuration = SimDuration::from_millis(50);

#[derive(Clone, Copy)]
pub(crate) enum GuestEditor {
    Vim,
    Nano,
}

impl GuestEditor {
    /// Opens the user's editor for a program that has started, and ends that when it is closed.
    pub(crate) fn follow(current: &mut Option<Self>, app: &mut App) {
        if app.edited_text().is_some() || app.is_viewing() && !app.is_running() {
            return;
        }
        let Some(active) = &mut app.active else { return };

        if let Some(editor) = current.take() {
            let keys: &[u8] = match editor {
                Self::Vim => b"\x03:qa!\r",
                Self::Nano => b"\x18",
            };
            if active.has_full_screen_program() {
                active.session.type_keys(active.tab(), keys.to_vec());
                active.session.run_for(EXIT_TIME);
            }
        } else if let Some((editor, file)) = Self::running(active) {
            let bytes = active.session.cluster().workstation().read_file(&file).unwrap_or_default();
            let text = String::from_utf8_lossy(&bytes);
            app.update(Command::EditOutside { file, text: text.into_owned() });
            *current = Some(editor);
        }
    }

    /// The editor that has the screen, and the absolute path of its file.
    fn running(active: &ActiveSession) -> Option<(Self, String)> {
        if !active.has_full_screen_program() {
            return None;
        }

        let workstation = active.session.cluster().workstation();
        workstation.processes_at(active.tab()).find_map(|process| {
            let editor = match process.name() {
                "vi" | "vim" => Self::Vim,
                "nano" => Self::Nano,
                _ => return None,
            };
            let file = process.argv[1..].last().filter(|word| !word.starts_with(['-', '+']))?;
            let folder = if file.starts_with('/') { "" } else { process.cwd.trim_end_matches('/') };
            Some((editor, format!("{folder}/{}", file.trim_start_matches('/'))))
        })
    }
}
