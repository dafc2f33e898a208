//! The entries of `assets/tools.txt`, whose first lines describe its format.

use std::sync::OnceLock;

use podlab_engine::SortedMap;
use podlab_machine::image::executable::Flavour;

const TEXT: &str = include_str!("../../../../assets/tools.txt");

/// What is known of a tool's command line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Usage {
    pub(super) synopsis: &'static str,
    pub(super) about: &'static str,
    pub(super) version: Option<&'static str>,
    pub(super) syntax: Syntax,
    pub(super) dashed: Option<Dashed>,
    pub(super) wording: Wording,
    /// The exit code of a wrong command line, unless it is 1.
    pub(super) failure_code: Option<i32>,
    pub(super) options: Vec<KnownOption>,
    /// The real tool's other options, separated by blanks.
    pub(super) others: Vec<&'static str>,
    pub(super) busybox_letters: Option<&'static str>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Syntax {
    /// Options and operands may be mixed.
    #[default]
    Mixed,
    OptionsFirst,
    Own,
}

/// What a word with a dash can be, besides options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dashed {
    /// `head -3`
    Number,
    /// `seq -3 3`
    Negative,
    /// `pkill -TERM`
    Signal,
    /// `chmod -x`
    Mode,
}

/// Whose words refuse a wrong command line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Wording {
    #[default]
    Coreutils,
    Curl,
    Diff,
    Grep,
    Sudo,
    Wget,
}

#[derive(Clone, Debug)]
pub(super) struct KnownOption {
    /// `-n --lines=N`
    pub(super) notation: &'static str,
    pub(super) about: &'static str,
    /// GNU's words for a value that is not a number.
    pub(super) error: Option<&'static str>,
    pub(super) has_effect: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Value {
    None,
    /// Only if it is attached.
    Optional,
    Required,
    /// All further words.
    Rest,
}

impl KnownOption {
    /// `-n`, `--lines`
    pub(super) fn spellings(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.notation.split(' ').map(|word| word.split(['=', '[']).next().unwrap_or(word))
    }

    /// The first spelling, by which tools ask for it.
    pub(super) fn key(&self) -> &'static str {
        self.spellings().next().unwrap_or_default()
    }

    pub(super) fn value(&self, is_long: bool) -> Value {
        let notation = self.notation;
        if notation.ends_with("...") {
            Value::Rest
        } else if !notation.ends_with(']') {
            if notation.contains('=') { Value::Required } else { Value::None }
        } else if is_long || notation.as_bytes().get(2) == Some(&b'[') {
            Value::Optional
        } else {
            Value::None
        }
    }

    pub(super) fn takes_number(&self) -> bool {
        self.notation.ends_with("=N") || self.notation.ends_with("=N]")
    }
}

impl Usage {
    pub(crate) fn of(name: &str, flavour: Flavour) -> Option<&'static Self> {
        static ENTRIES: OnceLock<Entries> = OnceLock::new();
        let Entries { all, busybox } = ENTRIES.get_or_init(read_entries);
        busybox.get(name).filter(|_| flavour == Flavour::Busybox).or_else(|| all.get(name))
    }

    pub(super) fn failure_code(&self, flavour: Flavour) -> i32 {
        match (flavour, self.failure_code) {
            // 1 has another meaning in `grep`, `diff` and `sort`, also in busybox.
            (Flavour::Gnu, Some(code)) | (Flavour::Busybox, Some(code @ 2)) => code,
            _ => 1,
        }
    }

    fn read_line(&mut self, line: &'static str) {
        if line.starts_with('-') {
            let (notation, text) = line.split_once("  ").unwrap_or((line, ""));
            let error = text.split_once(" | ").map(|(_, error)| error);
            let about = text.split(" | ").next().unwrap_or(text);
            self.options.push(KnownOption { notation, about, error, has_effect: true });
            return;
        }

        let (key, value) = line.split_once(':').expect("a test reads the file");
        match (key, value.trim()) {
            ("usage", text) => self.synopsis = text,
            ("about", text) => self.about = text,
            ("version", text) => self.version = Some(text),
            ("syntax", "options-first") => self.syntax = Syntax::OptionsFirst,
            ("syntax", "own") => self.syntax = Syntax::Own,
            ("dashed", "number") => self.dashed = Some(Dashed::Number),
            ("dashed", "negative") => self.dashed = Some(Dashed::Negative),
            ("dashed", "signal") => self.dashed = Some(Dashed::Signal),
            ("dashed", "mode") => self.dashed = Some(Dashed::Mode),
            ("refusal", text) => self.read_refusal(text),
            ("same", list) => self.options.extend(list.split(' ').map(without_effect)),
            ("others", list) => self.others.push(list),
            ("busybox", letters) => self.busybox_letters = Some(letters),
            _ => unreachable!("a test reads the file: {line}"),
        }
    }

    fn read_refusal(&mut self, text: &str) {
        let (code, wording) = text.split_once(' ').unwrap_or((text, ""));
        self.failure_code = code.parse().ok();
        self.wording = match wording {
            "curl" => Wording::Curl,
            "diff" => Wording::Diff,
            "grep" => Wording::Grep,
            "sudo" => Wording::Sudo,
            "wget" => Wording::Wget,
            _ => Wording::Coreutils,
        };
    }
}

fn without_effect(notation: &'static str) -> KnownOption {
    KnownOption { notation, about: "", error: None, has_effect: false }
}

#[derive(Default)]
struct Entries {
    all: SortedMap<&'static str, Usage>,
    /// Those that take the place of the others in busybox.
    busybox: SortedMap<&'static str, Usage>,
}

fn read_entries() -> Entries {
    let mut entries = Entries::default();
    let mut lines = TEXT.lines().filter(|line| !line.starts_with('#'));

    while let Some(title) = lines.find(|line| !line.is_empty()) {
        let mut usage = Usage::default();
        for line in lines.by_ref().take_while(|line| !line.is_empty()) {
            usage.read_line(line);
        }

        let names = title.trim_matches(['[', ']']);
        match names.strip_prefix("busybox ") {
            Some(name) => drop(entries.busybox.insert(name, usage)),
            None => entries.all.extend(names.split(' ').map(|name| (name, usage.clone()))),
        }
    }
    entries
}
