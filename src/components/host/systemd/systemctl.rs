//! `systemctl` and `service`: their verbs.
//!
//! Source: systemctl(1), with "EXIT STATUS"; service(8) of Debian.

use podlab_machine::fs::{Node, path};

use super::systemctl_options::Options;
use super::unit_file::{self, LoadState};
use super::{State, Systemd, Unit};
use crate::installation;
use crate::journal::matches_pattern;
use crate::run::Reply;

const NOT_ACTIVE: i32 = 3;
const NO_SUCH_UNIT: i32 = 4;
const NOT_INSTALLED: i32 = 5;

/// The real verbs that podlab lacks.
const OTHER_VERBS: &str = "add-requires add-wants bind cancel clean default edit emergency exit \
    freeze get-default halt help hibernate hybrid-sleep import-environment is-system-running \
    isolate kexec kill link list-automounts list-dependencies list-jobs list-machines list-paths \
    list-sockets list-timers log-level log-target mount-image preset preset-all reenable rescue \
    revert service-log-level service-log-target service-watchdogs set-default set-environment \
    set-property show-environment soft-reboot suspend switch-root thaw try-reload-or-restart \
    unset-environment whoami";

/// What the cluster has to do for a command.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Job {
    Start(Unit),
    Stop(Unit),
    Restart(Unit),
    Reboot,
    PowerOff,
}

#[derive(Default)]
pub(crate) struct Outcome {
    pub(crate) reply: Reply,
    pub(crate) jobs: Vec<Job>,
}

impl Outcome {
    fn failed(exit_code: i32, message: &str) -> Self {
        Self { reply: Reply::failed(exit_code, message), jobs: Vec::new() }
    }

    fn note(&mut self, text: &str) {
        self.reply.stderr += &format!("{text}\n");
    }

    fn fail(&mut self, exit_code: i32, text: &str) {
        self.note(text);
        self.reply.exit_code = exit_code;
    }
}

/// `kubelet` is short for `kubelet.service`.
fn full_name(name: &str) -> String {
    if name.contains(['.', '*']) { name.to_owned() } else { format!("{name}.service") }
}

impl Systemd<'_> {
    /// `service NAME ACTION`, which hands over to systemctl.
    pub(crate) fn service_command(&mut self, args: &[String]) -> Outcome {
        let [name, action] = args else {
            let usage = "Usage: service < option > | --status-all | [ service_name [ command | \
                --full-restart ] ]\npodlab models only: service NAME start|stop|restart|status";
            return Outcome::failed(1, usage);
        };

        let verb = match action.as_str() {
            "force-reload" | "--full-restart" => "restart",
            "start" | "stop" | "restart" | "try-restart" | "reload" | "status" => action,
            _ => return Outcome::failed(1, &format!("{name}: unrecognized service")),
        };
        self.systemctl(&[verb.to_owned(), name.clone()])
    }

    pub(crate) fn systemctl(&mut self, args: &[String]) -> Outcome {
        let options = match Options::parse(args) {
            Ok(options) => options,
            Err(reply) => return Outcome { reply, jobs: Vec::new() },
        };
        let (verb, names) = options.words.split_first().unwrap_or((&"list-units", &[]));
        self.reload_unloaded();

        let mut outcome = Outcome::default();
        match *verb {
            "daemon-reload" | "daemon-reexec" | "reboot" | "poweroff" if !names.is_empty() => {
                outcome.fail(1, "Too many arguments.");
            }
            "daemon-reload" | "daemon-reexec" => self.reload_all(),
            "reboot" => outcome.jobs.push(Job::Reboot),
            "poweroff" => outcome.jobs.push(Job::PowerOff),
            "list-units" | "list-unit-files" => {
                outcome.reply.stdout = self.list(*verb == "list-units", names, &options);
            }
            "reset-failed" if names.is_empty() => {
                self.for_units(verb, &["*"], &options, &mut outcome)
            }
            "status" | "show" if names.is_empty() => {
                outcome
                    .fail(1, &format!("podlab's systemctl {verb} needs a unit, such as kubelet"));
            }
            "start" | "stop" | "restart" | "try-restart" | "reload-or-restart" | "reload"
            | "status" | "cat" | "show" | "is-active" | "is-enabled" | "is-failed" | "enable"
            | "disable" | "mask" | "unmask" | "reset-failed" => {
                self.for_units(verb, names, &options, &mut outcome);
            }
            _ if OTHER_VERBS.split(' ').any(|other| other == *verb) => {
                outcome.fail(1, &format!("podlab's systemctl does not model {verb}"));
                if *verb == "edit" {
                    outcome.note(
                        "Edit a file that systemctl cat names, then run systemctl daemon-reload.",
                    );
                }
            }
            _ => outcome.fail(1, &format!("Unknown command verb '{verb}'.")),
        }
        outcome
    }

    fn reload_all(&mut self) {
        for unit in Unit::ALL {
            self.reload(unit);
        }
    }

    /// systemd forgets a unit that neither runs nor is wanted, and reads it when it is next named.
    fn reload_unloaded(&mut self) {
        for unit in Unit::ALL {
            let is_dead = self.host.service(unit).state == State::Dead;
            if is_dead && !unit.is_enabled(self.node.machine.host_files()) {
                self.reload(unit);
            }
        }
    }

    fn matching(&self, pattern: &str) -> Vec<Unit> {
        let pattern = full_name(pattern);
        let units = Unit::ALL.into_iter().filter(|unit| unit.exists_on(self.node.machine));
        units.filter(|unit| matches_pattern(&pattern, &unit.to_string())).collect()
    }

    fn list(&self, is_loaded: bool, patterns: &[&str], options: &Options<'_>) -> String {
        let mut units = self.matching("*");
        units.retain(|unit| {
            let service = self.host.service(*unit);
            let states = match self.file_state(*unit) {
                _ if is_loaded => {
                    vec![service.file.state.as_str(), service.state.active(), service.state.sub()]
                }
                Some(state) => vec![state],
                None => return false,
            };
            let has_state = match options.states.as_slice() {
                [] => options.is_all || !is_loaded || service.state != State::Dead,
                wanted => wanted.iter().any(|state| states.contains(state)),
            };
            let is_named =
                patterns.iter().any(|pattern| matches_pattern(pattern, &unit.to_string()));
            has_state
                && (patterns.is_empty() || is_named)
                && (options.types.is_empty() || options.types.contains(&"service"))
        });

        let has_legend = !options.hides_legend && !options.is_quiet;
        if is_loaded {
            self.list_units(&units, has_legend, options.is_all || !options.states.is_empty())
        } else {
            self.list_unit_files(&units, has_legend)
        }
    }

    fn for_units(&mut self, verb: &str, names: &[&str], options: &Options<'_>, out: &mut Outcome) {
        if names.is_empty() {
            return out.fail(1, "Too few arguments.");
        }

        for name in names {
            let mut units = self.matching(name);
            units.retain(|unit| {
                let service = self.host.service(*unit);
                service.file.state != LoadState::NotFound
                    || service.state != State::Dead
                    || self.file_state(*unit).is_some()
            });
            if units.is_empty() && !name.contains('*') {
                self.unknown_unit(verb, &full_name(name), options, out);
            }
            for unit in units {
                self.for_unit(verb, unit, options, out);
            }
        }

        // One unit in the state is enough for these.
        let wanted = verb.strip_prefix("is-");
        if wanted.is_some_and(|state| out.reply.stdout.lines().any(|line| line == state)) {
            out.reply.exit_code = 0;
        }
        if wanted.is_some() && options.is_quiet {
            out.reply.stdout.clear();
        }
    }

    /// A unit can be masked before it is installed.
    fn mask_unknown(&mut self, is_wanted: bool, name: &str, out: &mut Outcome) {
        let link = format!("/etc/systemd/system/{name}");
        let parts = path::parts("/", &link);
        let files = self.node.machine.host_files_mut();

        match files.get(&parts) {
            None if is_wanted => {
                installation::put(files, &link, Node::Link("/dev/null".into()));
                out.note(&format!("Unit {name} does not exist, proceeding anyway."));
                out.note(&format!("Created symlink {link} → /dev/null."));
            }
            None => out.note(&format!("Unit {name} does not exist, proceeding anyway.")),
            Some(Node::Link(target)) if &**target == "/dev/null" => {
                if !is_wanted {
                    files.remove(&parts);
                    out.note(&format!("Removed \"{link}\"."));
                }
            }
            Some(_) if is_wanted => {
                out.fail(1, &format!("Failed to mask unit: File {link} already exists."));
            }
            Some(_) => {}
        }
        self.reload_all();
    }

    fn unknown_unit(&mut self, verb: &str, name: &str, options: &Options<'_>, out: &mut Outcome) {
        if matches!(verb, "mask" | "unmask") && !name.contains('/') {
            return self.mask_unknown(verb == "mask", name, out);
        }
        if !unit_file::sources(name, self.node.machine.host_files()).is_empty() {
            let text = "podlab runs only kubelet, containerd and kube-proxy as services";
            return out.fail(1, &format!("{text}, not {name}"));
        }

        match verb {
            "status" => out.fail(NO_SUCH_UNIT, &format!("Unit {name} could not be found.")),
            "cat" => out.fail(1, &format!("No files found for {name}.")),
            "is-active" | "is-failed" | "is-enabled" => {
                out.reply.stdout += if verb == "is-enabled" { "not-found\n" } else { "inactive\n" };
                out.reply.exit_code = NO_SUCH_UNIT;
            }
            "show" => {
                let properties = [("LoadState", "not-found"), ("ActiveState", "inactive")];
                show(&properties.map(|(key, value)| (key, value.to_owned())), options, out);
            }
            "enable" | "disable" | "mask" | "unmask" => {
                out.fail(1, &format!("Failed to {verb} unit: Unit file {name} does not exist."));
            }
            "stop" | "reset-failed" => {
                out.fail(
                    NOT_INSTALLED,
                    &format!("Failed to {verb} {name}: Unit {name} not loaded."),
                );
            }
            _ => {
                out.fail(NOT_INSTALLED, &format!("Failed to {verb} {name}: Unit {name} not found."))
            }
        }
    }

    fn for_unit(&mut self, verb: &str, unit: Unit, options: &Options<'_>, out: &mut Outcome) {
        let service = self.host.service(unit);
        let state = service.state;
        let warns = matches!(verb, "start" | "stop" | "status") || verb.ends_with("restart");
        if warns && service.needs_reload(unit, self.node.machine.host_files()) {
            out.note(&format!(
                "Warning: The unit file, source configuration file or drop-ins of {unit} changed on \
                 disk. Run 'systemctl daemon-reload' to reload units."
            ));
        }

        match verb {
            "start" => out.jobs.push(Job::Start(unit)),
            "stop" => out.jobs.push(Job::Stop(unit)),
            "try-restart" if matches!(state, State::Dead | State::Failed(_)) => {}
            "restart" | "try-restart" | "reload-or-restart" => out.jobs.push(Job::Restart(unit)),
            "reload" => {
                let text = format!("Job type reload is not applicable for unit {unit}.");
                out.fail(NOT_ACTIVE, &format!("Failed to reload {unit}: {text}"));
            }
            "reset-failed" => {
                self.forget_restarts(unit);
                if let State::Failed(_) = state {
                    self.set_state(unit, State::Dead);
                }
            }
            "status" => {
                separate(&mut out.reply.stdout);
                out.reply.stdout += &self.status(unit, options.lines.unwrap_or(10));
                if state != State::Running {
                    out.reply.exit_code = NOT_ACTIVE;
                }
            }
            "is-active" | "is-failed" => {
                out.reply.stdout += &format!("{}\n", state.active());
                out.reply.exit_code = if verb == "is-active" { NOT_ACTIVE } else { 1 };
            }
            "is-enabled" => {
                out.reply.stdout += &format!("{}\n", self.file_state(unit).unwrap_or("not-found"));
                out.reply.exit_code = 1;
            }
            "cat" => self.cat(unit, out),
            "show" => show(&self.properties(unit), options, out),
            _ => self.change_links(verb, unit, options, out),
        }
    }

    fn cat(&self, unit: Unit, out: &mut Outcome) {
        let files = self.node.machine.host_files();
        if self.host.service(unit).needs_reload(unit, files) {
            out.note(&format!(
                "# Warning: {unit} changed on disk, the version systemd has loaded is outdated.\n\
                 # This output shows the current version of the unit's original fragment and \
                 drop-in files.\n\
                 # If fragments or drop-ins were added or removed, they are not properly reflected \
                 in this output.\n\
                 # Run 'systemctl daemon-reload' to reload units."
            ));
        }

        let file = &self.host.service(unit).file;
        if file.state == LoadState::Masked {
            out.reply.stdout += &format!("# Unit {unit} is masked.\n");
            return;
        }
        for source in &file.sources {
            let Some(text) = unit_file::read(files, &source.path) else { continue };
            separate(&mut out.reply.stdout);
            out.reply.stdout += &format!("# {}\n{text}", source.path);
        }
    }

    /// `enable`, `disable`, `mask` and `unmask`, which reload all units as well.
    fn change_links(&mut self, verb: &str, unit: Unit, options: &Options<'_>, out: &mut Outcome) {
        let mask = format!("/etc/systemd/system/{unit}");
        let is_masked = self.file_state(unit) == Some("masked");
        let files = self.node.machine.host_files_mut();
        let source = unit_file::sources(&unit.to_string(), files).into_iter().next();

        let (link, target) = match (verb, source) {
            ("enable", _) if is_masked => {
                return out.fail(1, &format!("Failed to enable unit: Unit file {mask} is masked."));
            }
            ("enable", None) => {
                return out
                    .fail(1, &format!("Failed to enable unit: Unit file {unit} does not exist."));
            }
            ("mask", Some(source)) if source.path == mask && !is_masked => {
                return out.fail(1, &format!("Failed to mask unit: File {mask} already exists."));
            }
            ("enable", Some(source)) => (unit.enabling_link(), Some(source.path)),
            ("mask", _) => (mask, Some("/dev/null".to_owned())),
            ("unmask", _) if is_masked => (mask, None),
            ("unmask", _) => return,
            _ => (unit.enabling_link(), None),
        };

        let parts = path::parts("/", &link);
        let change = match target {
            Some(_) if files.get(&parts).is_some() => None,
            Some(target) => {
                installation::put(files, &link, Node::Link(target.as_str().into()));
                Some(format!("Created symlink {link} → {target}."))
            }
            None => files.remove(&parts).map(|_| format!("Removed \"{link}\".")),
        };
        if let Some(change) = change.filter(|_| !options.is_quiet) {
            out.note(&change);
        }

        self.reload_all();
        match verb {
            "enable" if options.is_now => out.jobs.push(Job::Start(unit)),
            "disable" | "mask" if options.is_now => out.jobs.push(Job::Stop(unit)),
            _ => {}
        }
    }
}

fn show(properties: &[(&str, String)], options: &Options<'_>, out: &mut Outcome) {
    for (key, value) in properties {
        if options.properties.is_empty() || options.properties.contains(key) {
            let label = if options.shows_values { String::new() } else { format!("{key}=") };
            out.reply.stdout += &format!("{label}{value}\n");
        }
    }

    for wanted in &options.properties {
        if !properties.iter().any(|(key, _)| key == wanted) {
            out.note(&format!("podlab's systemctl does not model the property {wanted}"));
        }
    }
}

/// Puts an empty line before what follows, unless that is the first.
fn separate(text: &mut String) {
    if !text.is_empty() {
        text.push('\n');
    }
}
