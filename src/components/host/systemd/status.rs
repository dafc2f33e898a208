//! What `systemctl status`, `cat`, `show`, `list-units` and `list-unit-files` print.
//!
//! **Not modelled.** The lines on tasks, memory and CPU time.

use podlab_model::time;
use podlab_printers::tabwriter::{self, Spacing};

use super::syntax::format_age;
use super::unit_file::{self, LoadState, Source};
use super::{Ending, State, Systemd, Unit, exit_status, title};
use crate::journal::{Format, Page};

const LEGEND: &str = "
Legend: LOAD   → Reflects whether the unit definition was properly loaded.
        ACTIVE → The high-level unit activation state, i.e. generalization of SUB.
        SUB    → The low-level unit activation state, values depend on unit type.
";
const COLUMNS: Spacing = Spacing { width_min: 0, padding: 1 };

impl State {
    pub(super) fn active(self) -> &'static str {
        match self {
            Self::Running => "active",
            Self::Dead => "inactive",
            Self::AutoRestart(_) => "activating",
            Self::Failed(_) => "failed",
        }
    }

    pub(super) fn sub(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Dead => "dead",
            Self::AutoRestart(_) => "auto-restart",
            Self::Failed(_) => "failed",
        }
    }
}

impl Systemd<'_> {
    /// `None` if it has no file. Unlike the rest, this is read from the disk.
    pub(super) fn file_state(&self, unit: Unit) -> Option<&'static str> {
        let files = self.node.machine.host_files();
        Some(match unit_file::sources(&unit.to_string(), files).first()? {
            source if source.text.is_empty() => "masked",
            _ if unit.is_enabled(files) => "enabled",
            _ => "disabled",
        })
    }

    pub(super) fn status(&self, unit: Unit, lines: usize) -> String {
        let service = self.host.service(unit);
        let file = &service.file;
        let mark = match service.state {
            State::Running | State::AutoRestart(_) => '●',
            State::Dead => '○',
            State::Failed(_) => '×',
        };

        let mut text =
            format!("{mark} {}\n     Loaded: {}\n", title(unit, file), self.loaded(unit));
        text += &drop_ins(file.sources.get(1..).unwrap_or(&[]));
        text += &format!("     Active: {}\n", self.active(unit));
        if !file.documentation.is_empty() {
            text += &format!("       Docs: {}\n", file.documentation);
        }
        text += &self.processes(unit);

        let journal = &self.host.journal;
        let entries: Vec<_> = journal
            .entries()
            .filter(|entry| entry.message.unit == unit && entry.boot == journal.boot())
            .cloned()
            .collect();
        let last = &entries[entries.len().saturating_sub(lines)..];
        if !last.is_empty() {
            let page = Page { machine: self.node.name, format: Format::Short, explains: false };
            text += &format!("\n{}", page.print(last));
        }
        text
    }

    fn loaded(&self, unit: Unit) -> String {
        let file = &self.host.service(unit).file;
        let reason = match file.state {
            LoadState::Loaded => {
                let state = self.file_state(unit).unwrap_or("bad");
                return format!("loaded ({}; {state}; preset: enabled)", file.sources[0].path);
            }
            LoadState::NotFound => "not found",
            LoadState::Masked => "is masked",
            LoadState::BadSetting => "has a bad unit file setting",
        };
        format!("{} (Reason: Unit {unit} {reason}.)", file.state.as_str())
    }

    fn active(&self, unit: Unit) -> String {
        let service = self.host.service(unit);
        let mut text = match service.state {
            State::Running => "active (running)".to_owned(),
            State::Dead => "inactive (dead)".to_owned(),
            State::AutoRestart(ending) => {
                format!("activating (auto-restart) (Result: {})", ending.result())
            }
            State::Failed(ending) => format!("failed (Result: {})", ending.result()),
        };

        if let Some(since) = service.since {
            let date = time::timestamp(since).strftime("%a %Y-%m-%d %H:%M:%S UTC");
            text += &format!(" since {date}; {} ago", format_age(self.now.since(since)));
        }
        text
    }

    fn processes(&self, unit: Unit) -> String {
        let service = self.host.service(unit);
        let pid = service.pid;
        let status = match service.state {
            State::Running => {
                let installed = unit.installed_command(self.node.name);
                let command = service.command.as_deref().unwrap_or(&installed);
                return format!(
                    "   Main PID: {pid} ({})\n     CGroup: /system.slice/{unit}\n             \
                     └─{pid} {command}\n",
                    unit.name()
                );
            }
            State::AutoRestart(Ending::ExitCode(code)) | State::Failed(Ending::ExitCode(code)) => {
                exit_status(code)
            }
            State::Dead if service.since.is_some() => "code=exited, status=0/SUCCESS".to_owned(),
            _ => return String::new(),
        };

        let process =
            service.file.commands.first().map(|command| {
                format!("    Process: {pid} ExecStart={} ({status})\n", command.text)
            });
        format!("{}   Main PID: {pid} ({status})\n", process.unwrap_or_default())
    }

    /// The properties of `systemctl show` that podlab has.
    pub(super) fn properties(&self, unit: Unit) -> Vec<(&'static str, String)> {
        let service = self.host.service(unit);
        let file = &service.file;
        let paths: Vec<&str> = file.sources.iter().map(|source| source.path.as_str()).collect();
        let result = match service.state {
            State::AutoRestart(ending) | State::Failed(ending) => ending.result(),
            State::Running | State::Dead => "success",
        };
        let pid = if service.state == State::Running { service.pid } else { 0 };
        let needs_reload = service.needs_reload(unit, self.node.machine.host_files());

        vec![
            ("MainPID", pid.to_string()),
            ("Result", result.to_owned()),
            ("NRestarts", service.restarts.to_string()),
            ("Id", unit.to_string()),
            ("Description", file.description.clone()),
            ("LoadState", file.state.as_str().to_owned()),
            ("ActiveState", service.state.active().to_owned()),
            ("SubState", service.state.sub().to_owned()),
            ("FragmentPath", paths.first().copied().unwrap_or_default().to_owned()),
            ("DropInPaths", paths.get(1..).unwrap_or(&[]).join(" ")),
            ("UnitFileState", self.file_state(unit).unwrap_or_default().to_owned()),
            ("NeedDaemonReload", if needs_reload { "yes" } else { "no" }.to_owned()),
        ]
    }

    pub(super) fn list_units(&self, units: &[Unit], has_legend: bool, is_all: bool) -> String {
        let mut rows = String::new();
        if has_legend {
            rows += "  UNIT\tLOAD\tACTIVE\tSUB\tDESCRIPTION\n";
        }
        for unit in units {
            let service = self.host.service(*unit);
            let is_bad = service.file.state != LoadState::Loaded
                || matches!(service.state, State::Failed(_));
            rows += &format!(
                "{} {unit}\t{}\t{}\t{}\t{}\n",
                if is_bad { '●' } else { ' ' },
                service.file.state.as_str(),
                service.state.active(),
                service.state.sub(),
                service.file.description
            );
        }

        let table = tabwriter::align(&rows, COLUMNS);
        if !has_legend {
            return table;
        }
        let legend = if units.is_empty() { "" } else { LEGEND };
        let hint = if is_all { "" } else { " Pass --all to see loaded but inactive units, too." };
        format!(
            "{table}{legend}\n{} loaded units listed.{hint}\nTo show all installed unit files use \
             'systemctl list-unit-files'.\n",
            units.len()
        )
    }

    pub(super) fn list_unit_files(&self, units: &[Unit], has_legend: bool) -> String {
        let mut rows = String::new();
        for unit in units {
            let state = self.file_state(*unit).expect("only those with a file are listed");
            rows += &format!("{unit}\t{state}\tenabled\n");
        }

        if !has_legend {
            return tabwriter::align(&rows, COLUMNS);
        }
        let table = tabwriter::align(&format!("UNIT FILE\tSTATE\tPRESET\n{rows}"), COLUMNS);
        format!("{table}\n{} unit files listed.\n", units.len())
    }
}

/// The drop-ins, by folder.
fn drop_ins(sources: &[Source]) -> String {
    let mut text = String::new();
    let mut last_folder = "";
    for (folder, name) in sources.iter().filter_map(|source| source.path.rsplit_once('/')) {
        if folder == last_folder {
            text.pop();
            text += &format!(", {name}\n");
            continue;
        }

        let label = if text.is_empty() { "Drop-In:" } else { "" };
        text += &format!("{label:>12} {folder}\n             └─{name}\n");
        last_folder = folder;
    }
    text
}
