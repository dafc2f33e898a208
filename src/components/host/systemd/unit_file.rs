//! Reads the unit file of a service with its drop-ins, and makes a command line of them.
//!
//! Source: systemd.unit(5), systemd.service(5), systemd.exec(5), systemd.syntax(7).

use podlab_engine::{SimDuration, SortedMap};
use podlab_machine::fs::{Directory, Node};

use super::Unit;
use super::syntax::{assignments, is_variable, logical_lines, parse_span, split_words, substitute};

/// Where units are looked for; the first has precedence.
const FOLDERS: [&str; 4] = [
    "/etc/systemd/system",
    "/run/systemd/system",
    "/usr/local/lib/systemd/system",
    "/usr/lib/systemd/system",
];
/// `DefaultRestartSec`.
const DEFAULT_RESTART_DELAY: SimDuration = SimDuration::from_millis(100);
/// What the installed units say and podlab always does.
const INERT: [&str; 9] = [
    "After=network.target",
    "After=network-online.target",
    "Wants=network-online.target",
    "Type=simple",
    "Type=notify",
    "Delegate=yes",
    "KillMode=process",
    "User=root",
    "WantedBy=multi-user.target",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Source {
    pub(crate) path: String,
    pub(crate) text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LoadState {
    Loaded,
    NotFound,
    Masked,
    BadSetting,
}

#[derive(Clone, Debug)]
pub(crate) struct UnitFile {
    pub(crate) state: LoadState,
    /// The unit file, then its drop-ins.
    pub(crate) sources: Vec<Source>,
    pub(crate) description: String,
    pub(super) documentation: String,
    /// Each with the file that has it.
    pub(super) commands: Vec<Source>,
    environment: Vec<String>,
    environment_files: Vec<String>,
    pub(super) restarts: bool,
    pub(super) restart_delay: SimDuration,
    pub(super) has_start_limit: bool,
    /// What systemd logs when it reads it.
    pub(super) complaints: Vec<String>,
}

impl LoadState {
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Loaded => "loaded",
            Self::NotFound => "not-found",
            Self::Masked => "masked",
            Self::BadSetting => "bad-setting",
        }
    }
}

/// The files of a unit as they are on the disk. A masked one has no text.
pub(super) fn sources(name: &str, files: &Directory) -> Vec<Source> {
    let mut paths = FOLDERS.iter().map(|folder| format!("{folder}/{name}"));
    let Some(unit) = paths.find_map(|path| source(path, files)) else { return Vec::new() };
    if unit.text.is_empty() {
        return vec![unit];
    }

    // Drop-ins apply in the order of their names, whichever folder they are in.
    let mut drop_ins = SortedMap::new();
    for folder in FOLDERS.iter().rev().map(|folder| format!("{folder}/{name}.d")) {
        let Some(Node::Directory(directory)) = files.follow(&folder) else { continue };
        for (file, _) in directory.iter().filter(|(file, _)| file.ends_with(".conf")) {
            drop_ins.insert(file.to_string(), source(format!("{folder}/{file}"), files));
        }
    }
    [unit].into_iter().chain(drop_ins.into_values().flatten()).collect()
}

fn source(path: String, files: &Directory) -> Option<Source> {
    let parts: Vec<&str> = path.split('/').skip(1).collect();
    let text = match files.get(&parts) {
        Some(Node::Link(target)) if &**target == "/dev/null" => String::new(),
        _ => read(files, &path)?,
    };
    Some(Source { path, text })
}

/// The text of a file, without a byte order mark. Links are followed.
pub(crate) fn read(files: &Directory, path: &str) -> Option<String> {
    let Node::File(file) = files.follow(path)? else { return None };
    Some(String::from_utf8_lossy(&file.bytes()).trim_start_matches('\u{feff}').to_owned())
}

impl UnitFile {
    pub(crate) fn load(unit: Unit, files: &Directory) -> Self {
        let sources = sources(&unit.to_string(), files);
        let mut file = Self {
            state: match sources.first() {
                None => LoadState::NotFound,
                Some(source) if source.text.is_empty() => LoadState::Masked,
                Some(_) => LoadState::Loaded,
            },
            sources: Vec::new(),
            description: String::new(),
            documentation: String::new(),
            commands: Vec::new(),
            environment: Vec::new(),
            environment_files: Vec::new(),
            restarts: false,
            restart_delay: DEFAULT_RESTART_DELAY,
            has_start_limit: true,
            complaints: Vec::new(),
        };
        for source in &sources {
            file.apply(source);
        }
        file.sources = sources;

        let refusal = match file.commands.len() {
            _ if file.state != LoadState::Loaded => return file,
            0 => "Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.",
            1 => return file,
            _ => {
                "Service has more than one ExecStart= setting, which is only allowed for \
                 Type=oneshot services. Refusing."
            }
        };
        file.state = LoadState::BadSetting;
        file.complaints.push(format!("{unit}: {refusal}"));
        file
    }

    fn apply(&mut self, source: &Source) {
        let mut section = None;
        for (number, line) in logical_lines(&source.text) {
            let header = line.strip_circumfix('[', ']');
            let complaint = match (header, section.as_deref(), line.split_once('=')) {
                (Some(name), ..) => {
                    section = Some(name.to_owned());
                    (!is_section(name)).then(|| format!("Unknown section '{name}'. Ignoring."))
                }
                (_, None, _) => Some("Assignment outside of section. Ignoring.".to_owned()),
                (_, Some(name), _) if !is_section(name) => None,
                (_, _, None) => Some("Missing '=', ignoring line.".to_owned()),
                (_, Some(name), Some((key, value))) => {
                    self.set(name, key.trim(), value.trim(), &source.path).err()
                }
            };
            self.complaints
                .extend(complaint.map(|text| format!("{}:{number}: {text}", source.path)));
        }
    }

    /// An empty value empties a list.
    fn set(&mut self, section: &str, key: &str, value: &str, path: &str) -> Result<(), String> {
        match (section, key) {
            ("Unit", "Description") => value.clone_into(&mut self.description),
            ("Unit", "Documentation") => value.clone_into(&mut self.documentation),
            ("Service", "ExecStart") if value.is_empty() => self.commands.clear(),
            ("Service", "ExecStart") => {
                split_words(value).ok_or(format!("Unbalanced quoting, ignoring: \"{value}\""))?;
                self.commands.push(Source { path: path.to_owned(), text: value.to_owned() });
            }
            ("Service", "Environment") if value.is_empty() => self.environment.clear(),
            ("Service", "Environment") => return self.set_environment(value),
            ("Service", "EnvironmentFile") if value.is_empty() => self.environment_files.clear(),
            ("Service", "EnvironmentFile") => self.environment_files.push(value.to_owned()),
            ("Service", "Restart") => {
                self.restarts = match value {
                    "always" | "on-failure" => true,
                    "no" | "on-success" | "on-abnormal" | "on-abort" | "on-watchdog" => false,
                    _ => {
                        return Err(format!(
                            "Failed to parse service restart specifier, ignoring: {value}"
                        ));
                    }
                }
            }
            ("Service", "RestartSec") => self.restart_delay = span(value)?,
            ("Unit" | "Service", "StartLimitInterval") | ("Unit", "StartLimitIntervalSec") => {
                self.has_start_limit = span(value)? != SimDuration::ZERO;
            }
            _ if INERT.contains(&format!("{key}={value}").as_str()) => {}
            _ => return Err(format!("podlab does not model {key}= in [{section}], ignoring.")),
        }
        Ok(())
    }

    fn set_environment(&mut self, value: &str) -> Result<(), String> {
        let words = split_words(value).ok_or(format!("Invalid syntax, ignoring: {value}"))?;
        let (valid, invalid): (Vec<String>, Vec<String>) = words
            .into_iter()
            .partition(|word| word.split_once('=').is_some_and(|(name, _)| is_variable(name)));
        self.environment.extend(valid);

        match invalid.first() {
            Some(word) => Err(format!("Invalid environment assignment, ignoring: {word}")),
            None => Ok(()),
        }
    }

    /// `ExecStart` of a unit that is loaded.
    pub(crate) fn command(&self) -> &Source {
        assert_eq!(self.state, LoadState::Loaded, "no other unit has one command");
        &self.commands[0]
    }

    /// The words of `ExecStart`, with the variables of now. The error is an environment file that is
    /// missing.
    pub(crate) fn command_line(
        &self,
        machine: &str,
        files: &Directory,
    ) -> Result<Vec<String>, String> {
        let mut variables = SortedMap::new();
        for (name, value) in self.environment.iter().filter_map(|pair| pair.split_once('=')) {
            variables.insert(name.to_owned(), value.to_owned());
        }
        for entry in &self.environment_files {
            match read(files, entry.trim_start_matches('-')) {
                Some(text) => variables.extend(assignments(&text)),
                None if entry.starts_with('-') => {}
                None => return Err(entry.clone()),
            }
        }

        let text = self.command().text.replace("%H", machine);
        let mut words = Vec::new();
        for word in split_words(&text).expect("it was checked when it was read") {
            // `$NAME` as a word is split, and `${NAME}` is not.
            match word.strip_prefix('$').filter(|name| is_variable(name)) {
                Some(name) if !words.is_empty() => {
                    let value = variables.get(name).and_then(|value| split_words(value));
                    words.extend(value.into_iter().flatten());
                }
                _ => words.push(substitute(&word, &variables)),
            }
        }
        Ok(words)
    }

    /// The file in which a word of the command line is written.
    pub(crate) fn file_with(&self, word: &str, files: &Directory) -> String {
        let mut paths =
            self.environment_files.iter().rev().map(|path| path.trim_start_matches('-'));
        let in_environment =
            paths.find(|path| read(files, path).is_some_and(|text| text.contains(word)));
        let in_unit = self.sources.iter().rev().find(|source| source.text.contains(word));
        in_environment.unwrap_or(&in_unit.unwrap_or(self.command()).path).to_owned()
    }
}

fn is_section(name: &str) -> bool {
    ["Unit", "Service", "Install"].contains(&name)
}

fn span(value: &str) -> Result<SimDuration, String> {
    parse_span(value).ok_or_else(|| format!("Failed to parse sec value, ignoring: {value}"))
}
