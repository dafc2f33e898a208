//! Runs a line of the plain mode as a kubectl command, or as `ls`, `cat` or `vi`.

use crate::app::ui::Ui;
use crate::screen::editor::Editor;
use crate::screen::ui_command::{EditTarget, UiCommand};
use crate::state::command_line::without_kubectl;
use crate::state::console::Origin;

pub(super) fn enter(ui: &mut Ui, line: &str) {
    let Some(active) = &mut ui.active else { return };
    let files = active.session.files();

    let mut words = line.split_whitespace();
    let output = match (words.next(), words.next()) {
        (Some("clear" | "exit"), None) => return,
        (Some("docker"), _) => ui.locale.text("prompt-docker"),
        (Some("ls"), None | Some("-l" | "-a" | "-la" | "-al")) => {
            files.keys().map(|name| format!("{name}\n")).collect()
        }
        (Some("cat"), Some(name)) => match files.get(name) {
            Some(text) => text.clone(),
            None => format!("cat: {name}: No such file or directory\n"),
        },
        (Some("vi" | "vim" | "nano"), Some(name)) => {
            let text = files.get(name).map_or("", String::as_str);
            let editor = Editor::new(EditTarget::File(name.to_owned()), text, ui.theme);
            ui.execute(UiCommand::Open(Box::new(editor)));
            String::new()
        }
        _ => {
            active.session.look_at_present();
            active.console.enqueue(without_kubectl(line).trim_start().to_owned(), Origin::Typed);
            return active.console.run_queued(&mut active.session);
        }
    };
    ui.execute(UiCommand::AddLocalOutput(line.to_owned(), output));
}
