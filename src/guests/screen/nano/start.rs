//! nano's command line and `~/.nanorc`, and opening a file. Source: nano(1), nanorc(5).

use std::collections::VecDeque;

use podlab_machine::fs::Errno;

use super::Nano;
use super::prompt::{read_error, read_message};
use super::search::Search;
use crate::file::{Document, Files, Format, ReadError, is_yaml};
use crate::grid::Size;
use crate::text::{Line, Position, Text};
use crate::usage::{CommandLine, Flag, FlagError, Usage, help, switch, valued};

/// The long names are also those of `set` in a nanorc.
const FLAGS: [Flag; 11] = [
    switch('E', "tabstospaces"),
    switch('I', "ignorercfiles"),
    switch('S', "softwrap"),
    valued('T', "tabsize"),
    switch('V', "version"),
    switch('c', "constantshow"),
    switch('h', "help"),
    switch('i', "autoindent"),
    switch('l', "linenumbers"),
    switch('v', "view"),
    switch('w', "nowrap"),
];
/// The letters of options that nano has and podlab lacks. Source: `nano --help`.
const OTHER_OPTIONS: &str = "ABCDFGHJKLMNOPQRUWXYZabdefgjkmnopqrstuxyz!%_0";
const NANORC: &str = "~/.nanorc";

#[derive(Clone, Debug)]
pub(crate) struct Arguments(CommandLine);

#[derive(Clone, Debug, Default)]
pub(super) struct Settings {
    pub(super) tab_size: usize,
    pub(super) tabs_to_spaces: bool,
    pub(super) autoindent: bool,
    pub(super) line_numbers: bool,
    pub(super) soft_wrap: bool,
    pub(super) constant_show: bool,
    pub(super) colours: bool,
    pub(super) is_view_only: bool,
}

impl Settings {
    /// Returns whether podlab has the setting, and its value is good.
    fn set(&mut self, name: &str, value: &str, is_on: bool) -> bool {
        match name {
            "tabstospaces" => self.tabs_to_spaces = is_on,
            "autoindent" => self.autoindent = is_on,
            "linenumbers" => self.line_numbers = is_on,
            "softwrap" => self.soft_wrap = is_on,
            "constantshow" => self.constant_show = is_on,
            "view" => self.is_view_only = is_on,
            "tabsize" if let Ok(size @ 1..) = value.trim_matches('"').parse::<u8>() => {
                self.tab_size = size.into()
            }
            // Lines are never broken here anyway.
            "nowrap" => {}
            _ => return false,
        }
        true
    }

    /// Returns the first line that has no effect.
    fn read(&mut self, nanorc: &str) -> Option<String> {
        let mut ignored = None;
        for (index, line) in nanorc.trim_start_matches('\u{feff}').lines().enumerate() {
            let words: Vec<&str> = line.split_whitespace().collect();
            let is_understood = match words.as_slice() {
                [verb @ ("set" | "unset"), name, rest @ ..] => {
                    self.set(name, rest.first().unwrap_or(&""), *verb == "set")
                }
                _ => words.first().is_none_or(|word| word.starts_with('#')),
            };
            if !is_understood {
                ignored.get_or_insert_with(|| {
                    format!("podlab: {NANORC}, line {}, has no effect: {}", index + 1, line.trim())
                });
            }
        }
        ignored
    }
}

impl Arguments {
    pub(crate) fn parse(words: &[String]) -> Result<Self, Usage> {
        let line = CommandLine::parse(words, &FLAGS, false).map_err(|error| match error {
            FlagError::Letter(letter) if OTHER_OPTIONS.contains(letter) => {
                Usage::not_modelled("nano", &format!("-{letter}"))
            }
            FlagError::Long(name) => Usage::not_modelled("nano", &format!("--{name}")),
            _ => Usage::Refused(format!(
                "nano: {error}\nType 'nano -h' for a list of available options."
            )),
        })?;

        if line.has('h') {
            return Err(Usage::Shown(help("nano [OPTIONS] [+LINE[,COLUMN]] [FILE]...", &FLAGS)));
        }
        if line.has('V') {
            return Err(Usage::Shown(" GNU nano, version 7.2 (as podlab simulates it)".to_owned()));
        }
        if let Some(size) =
            line.value('T').filter(|size| !Settings::default().set("tabsize", size, true))
        {
            return Err(Usage::Refused(format!("Requested tab size \"{size}\" is invalid")));
        }
        Ok(Self(line))
    }

    pub(crate) fn reads_input(&self) -> bool {
        self.0.operands.iter().any(|name| name == "-")
    }
}

impl Nano {
    /// `input` is what standard input had, if that was asked for.
    pub(crate) fn start(
        arguments: &Arguments,
        input: Option<&[u8]>,
        size: Size,
        files: &mut dyn Files,
    ) -> Self {
        let line = &arguments.0;
        let mut names: VecDeque<String> =
            line.operands.iter().filter(|it| !it.starts_with('+') && *it != "-").cloned().collect();

        // YAML is all about columns, and its errors name lines.
        let has_yaml = names.front().is_some_and(|name| is_yaml(name));
        let mut settings = Settings {
            tab_size: 8,
            colours: true,
            autoindent: has_yaml,
            line_numbers: has_yaml,
            ..Settings::default()
        };
        let nanorc = files.read(NANORC).ok().filter(|_| !line.has('I'));
        let complaint = nanorc.and_then(|bytes| settings.read(&String::from_utf8_lossy(&bytes)));
        for flag in &FLAGS {
            if let Some(value) = line.value(flag.letter) {
                settings.set(flag.long, value, true);
            }
        }

        let first = if input.is_some() { None } else { names.pop_front() };
        let mut nano = Self::new(settings, names, size);
        match (input.map(Document::parse), first) {
            (Some(Ok(document)), _) => {
                nano.say(&read_message(&document));
                nano.load(None, document);
                nano.saved_version = None;
            }
            (Some(Err(error)), _) => nano.warn(&error.to_string()),
            (None, Some(name)) => nano.open(&name, files),
            (None, None) => nano.say("Welcome to nano.  For basic help, type Ctrl+G."),
        }

        if let Some(place) = line.operands.iter().find_map(|word| word.strip_prefix('+')) {
            nano.go_to(if place.is_empty() { "-1" } else { place });
        }
        if let Some(complaint) = complaint {
            nano.warn(&complaint);
        }
        nano.follow_cursor();
        nano
    }

    pub(super) fn open(&mut self, name: &str, files: &mut dyn Files) {
        let writable = files.check_writable(name);
        let directory = name.rsplit_once('/').map_or(".", |(directory, _)| directory);
        let read = Document::read(files, name);
        match (&read, writable) {
            (Ok(document), Ok(())) => self.say(&read_message(document)),
            (Ok(_), Err(_)) => self.warn(&format!("File '{name}' is unwritable")),
            (Err(ReadError::System(Errno::NotFound)), Ok(())) => self.say("New File"),
            (Err(ReadError::System(Errno::NotFound)), Err(Errno::NotFound)) => {
                self.warn(&format!("Directory '{directory}' does not exist"))
            }
            (Err(ReadError::System(Errno::NotFound)), Err(_)) => {
                self.warn(&format!("Directory '{directory}' is not writable"))
            }
            (Err(error), _) => {
                self.warn(&read_error(name, *error));
                return self.load(None, Document::default());
            }
        }
        self.load(Some(name.to_owned()), read.unwrap_or_default());
    }

    fn load(&mut self, name: Option<String>, mut document: Document) {
        document.lines.push(Line::default());
        self.text = Text::new(document.lines);
        self.name = name;
        self.format = Format { lacks_last_newline: false, ..document.format };
        self.saved_version = Some(self.text.version());
        self.cursor = Position::default();
        self.mark = None;
        self.top = 0;
        self.steps.clear();
    }

    fn new(settings: Settings, waiting: VecDeque<String>, size: Size) -> Self {
        Self {
            text: Text::new(vec![Line::default()]),
            name: None,
            waiting,
            format: Format::default(),
            saved_version: Some(0),
            settings,
            cursor: Position::default(),
            aim: None,
            mark: None,
            size,
            top: 0,
            steps: VecDeque::new(),
            last_act: None,
            cut: Vec::new(),
            search: Search::default(),
            prompt: None,
            question: None,
            is_showing_help: false,
            follows_escape: false,
            pasted: None,
            message: None,
            request: None,
        }
    }
}
