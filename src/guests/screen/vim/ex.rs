//! Reads a line of ex commands, and runs those that run other commands.

use podlab_guest_regex::Budget;

use super::error::{Error, Outcome};
use super::pattern::split_pattern;
use super::range::Range;
use super::{COMMAND_WORK, Vim};
use crate::editor::Request;
use crate::file::Files;
use crate::grid::{Row, Style};
use crate::key::ESC;
use crate::text::at;

/// The names of all commands of vim 9.0.
const ALL_COMMANDS: &str = include_str!("command_names.txt");
const DEFAULTS: &str = "$VIMRUNTIME/defaults.vim";
/// How deep commands may run commands. podlab's own limit.
const DEPTH_MAX: usize = 20;

/// The commands that podlab has, written as in vim's help: what follows `[` may be left out.
const COMMANDS: &str = "au[tocmd co[py cq[uit d[elete e[dit ene[w exi[t f[ile filet[ype g[lobal h[elp \
    j[oin le[ft l[ist ma[rk m[ove n[ext N[ext noh[lsearch norm[al nu[mber prev[ious p[rint pu[t q[uit \
    qa[ll quita[ll r[ead red[o ret[ab sav[eas se[t setl[ocal setf[iletype sil[ent sor[t so[urce \
    s[ubstitute st[op sus[pend sy[ntax t[ u[ndo up[date \
    v[global w[rite wa[ll wn[ext wq[ wqa[ll x[it xa[ll y[ank";
/// Source: vim 9.0, which answers these with E481 and E488.
const WITHOUT_RANGE: &str = "autocmd edit enew filetype help nohlsearch qall quitall redo saveas set \
    setfiletype setlocal silent syntax wall";
const WITHOUT_ARGUMENT: &str = "enew nohlsearch qall quit quitall redo stop suspend wall";
/// A real vim takes a range or a count before these.
const RANGE_NOT_MODELLED: &str = "next Next previous source undo wnext";

const HELP: &str = "podlab: its vim has no help files. The keys that matter most:
  i  insert    Esc  back to normal mode    :wq  save and quit    :q!  quit without saving
  dd  cut a line    yy  copy it    p  put it below    u  undo    .  repeat
  V  select lines, then  >  <  d  y    /text  search    :%s/old/new/g  replace";

/// A command with its full name.
pub(super) struct Call<'a> {
    pub(super) name: &'a str,
    pub(super) range: Option<Range>,
    pub(super) is_forced: bool,
    pub(super) argument: &'a str,
}

fn full_name(word: &str) -> Option<String> {
    COMMANDS.split(' ').find_map(|entry| {
        let (least, more) = entry.split_once('[')?;
        more.starts_with(word.strip_prefix(least)?).then(|| format!("{least}{more}"))
    })
}

fn is_among(names: &str, name: &str) -> bool {
    names.split(' ').any(|it| it == name)
}

/// Parts a line at the first bar. A double quote before that begins a comment, which goes.
fn split_at_bar(text: &str) -> (&str, &str) {
    let mut letters = text.char_indices();
    while let Some((index, letter)) = letters.next() {
        match letter {
            '\\' => _ = letters.next(),
            '|' => return (&text[..index], &text[index + 1..]),
            '"' => return (&text[..index], ""),
            _ => {}
        }
    }
    (text, "")
}

impl Vim {
    pub(super) fn run_ex(&mut self, line: &str, files: &mut dyn Files) -> Outcome {
        if self.depth >= DEPTH_MAX {
            return Err(Error::TooRecursive);
        }

        self.depth += 1;
        let mut rest = Ok(line);
        while let Ok(text) = rest
            && !text.is_empty()
            && !self.is_leaving()
        {
            rest = self.first_command(text, files);
            self.keep_within_text();
        }
        self.depth -= 1;
        rest.map(|_| ())
    }

    /// Returns what follows a bar.
    fn first_command<'a>(&mut self, line: &'a str, files: &mut dyn Files) -> Outcome<&'a str> {
        self.spend(COMMAND_WORK)?;
        // A substitution that still has questions would not find its matches after this command.
        self.confirming = None;

        let line = line.trim_start_matches([':', ' ', '\t']);
        let mut text = line;
        let range = self.range(&mut text)?;
        text = text.trim_start_matches([':', ' ']);

        let Some(first) = text.chars().next().filter(|first| !"|\"".contains(*first)) else {
            if let Some(range) = range {
                self.go_to_number(range.last)?;
            }
            return Ok(text.strip_prefix('|').unwrap_or(""));
        };

        let length = text.bytes().take_while(u8::is_ascii_alphabetic).count();
        let (word, rest) = text.split_at(length.max(first.len_utf8()));
        let name = match full_name(word) {
            Some(name) => name,
            None if "!&<>=#".contains(word) => word.to_owned(),
            None if ALL_COMMANDS.split_whitespace().any(|it| it.starts_with(word)) => {
                return Err(Error::NotModelled(format!(":{word}")));
            }
            None => return Err(Error::NoCommand(line.to_owned())),
        };

        if range.is_some() && is_among(WITHOUT_RANGE, &name) {
            return Err(Error::NoRange);
        }
        if range.is_some() && is_among(RANGE_NOT_MODELLED, &name) {
            return Err(Error::NotModelled(format!("a number before :{name}")));
        }

        let forced = rest
            .strip_prefix('!')
            .filter(|_| !matches!(name.as_str(), "substitute" | "!" | "read"));
        let argument = forced.unwrap_or(rest).trim_start();
        let mut call = Call { name: &name, range, is_forced: forced.is_some(), argument };
        match call.name {
            "substitute" | "&" => return self.substitute(self.lines(range)?, rest.trim_start()),
            "global" | "vglobal" => self.global(&call, files)?,
            "normal" => self.normal(&call, files)?,
            "silent" => self.silently(&call, files)?,
            "autocmd" => self.add_autocommand(call.argument)?,
            "!" => self.shell(&call, files)?,
            "read" | "write" if call.argument.starts_with('!') => self.shell(&call, files)?,
            _ => {
                let (own, following) = split_at_bar(argument);
                call.argument = own.trim_end();
                self.plain_command(&call, files)?;
                return Ok(following);
            }
        }
        Ok("")
    }

    fn go_to_number(&mut self, number: i64) -> Outcome {
        if number < 0 {
            return Err(Error::InvalidRange);
        }
        self.remember_jump();
        self.go_to_text(self.index_of(number));
        Ok(())
    }

    fn plain_command(&mut self, call: &Call<'_>, files: &mut dyn Files) -> Outcome {
        if !call.argument.is_empty() && is_among(WITHOUT_ARGUMENT, call.name) {
            return Err(Error::Trailing(call.argument.to_owned()));
        }

        match (call.name, call.argument) {
            ("set" | "setlocal", arguments) => self.set(arguments, files)?,
            ("setfiletype", kind) => self.set(&format!("filetype={kind}"), files)?,
            ("filetype", arguments) => self.set_detection(arguments)?,
            ("syntax", "on" | "enable" | "off" | "clear") => {
                self.options.syntax = matches!(call.argument, "on" | "enable")
            }
            ("nohlsearch", _) => self.search.is_highlight_off = true,
            ("undo" | "redo", "") => self.travel(call.name == "undo", 1).unwrap_or(()),
            ("next" | "Next" | "previous" | "wnext", "") => self.open_neighbour(call, files)?,
            ("syntax" | "undo" | "next" | "Next" | "previous" | "wnext", argument) => {
                return Err(Error::NotModelled(format!(":{} {argument}", call.name)));
            }
            ("help", _) => {
                self.messages = HELP
                    .lines()
                    .flat_map(|line| Row::of(line, Style::PLAIN).wrapped(self.size.columns))
                    .collect()
            }
            ("stop" | "suspend", _) => self.request = Some(Request::Suspend),
            ("cquit", _) => self.request = Some(Request::Exit(exit_code(call)?)),
            ("source", DEFAULTS) => self.take_defaults(),
            ("source", name) => self.source(&self.named_file(name, files)?, files)?,
            _ => return self.line_command(call).unwrap_or_else(|| self.file_command(call, files)),
        }
        Ok(())
    }

    /// Runs the commands of a file. One that fails does not stop the others; all errors are shown
    /// together.
    pub(super) fn source(&mut self, name: &str, files: &mut dyn Files) -> Outcome {
        let bytes = files.read(name).map_err(|_| Error::CannotOpen(name.to_owned()))?;
        self.spend(bytes.len() as u64)?;

        let mut report = Vec::new();
        for (index, line) in
            String::from_utf8_lossy(&bytes).trim_start_matches('\u{feff}').lines().enumerate()
        {
            match self.run_ex(line, files) {
                Err(error @ (Error::TooMuchWork | Error::TooRecursive)) => return Err(error),
                Err(error) if report.len() < self.size.rows => {
                    report.push(format!("line {:4}: {error}", index + 1))
                }
                _ => {}
            }
        }

        if !report.is_empty() {
            report.insert(0, format!("Error detected while processing {name}:"));
            self.messages = report
                .iter()
                .flat_map(|line| Row::of(line, Style::ERROR).wrapped(self.size.columns))
                .collect();
        }
        Ok(())
    }

    fn silently(&mut self, call: &Call<'_>, files: &mut dyn Files) -> Outcome {
        let outcome = self.run_ex(call.argument, files);
        self.messages.clear();
        match outcome {
            Err(Error::TooMuchWork | Error::TooLarge | Error::NotModelled(_)) => outcome,
            _ if call.is_forced => Ok(()),
            _ => outcome,
        }
    }

    fn global(&mut self, call: &Call<'_>, files: &mut dyn Files) -> Outcome {
        let mut letters = call.argument.chars();
        let delimiter = letters.next().ok_or(Error::ArgumentRequired)?;
        if delimiter.is_alphabetic() {
            return Err(Error::LetterAsDelimiter);
        }
        let (source, command) = split_pattern(letters.as_str(), delimiter);
        let command = command.filter(|it| !it.trim().is_empty()).unwrap_or("print");
        let pattern = self.use_pattern(source, None)?;
        let wants_match = call.name == "global" && !call.is_forced;

        // Within another `:global` it is a condition on the line at hand.
        if self.is_in_global && call.range.is_some() {
            return Err(Error::NestedGlobal);
        }
        let lines =
            if self.is_in_global { self.lines(None) } else { self.lines_or_all(call.range) }?;
        let mut chosen = Vec::new();
        let mut budget = Budget::default();
        for index in lines.first..=lines.last {
            let matches = pattern.matches(&self.text, at(index, 0), 1, false, &mut budget);
            self.spend(pattern.work(&self.text, index) + budget.take_work())?;
            if matches?.is_empty() != wants_match {
                chosen.push(index);
            }
        }

        let source = self.search.pattern.clone().unwrap_or_default();
        match (self.is_in_global, chosen.is_empty(), wants_match) {
            (true, true, _) => {}
            (true, false, _) => self.run_ex(command, files)?,
            (false, true, true) => self.say(&format!("Pattern not found: {source}")),
            (false, true, false) => self.say(&format!("Pattern found in every line: {source}")),
            (false, false, _) => self.run_on_lines(&chosen, command, files)?,
        }
        Ok(())
    }

    fn run_on_lines(&mut self, chosen: &[usize], command: &str, files: &mut dyn Files) -> Outcome {
        for index in chosen {
            self.text.flag(*index);
        }
        self.remember_jump();
        let before = self.text.len();

        // After an error the loop goes on only to take the flags away.
        self.is_in_global = true;
        let mut outcome = Ok(());
        while let Some(index) = self.text.take_flag() {
            if outcome.is_ok() {
                self.go(at(index, 0));
                outcome = self.run_ex(command, files);
            }
        }
        self.is_in_global = false;

        self.report_lines(before);
        outcome
    }

    fn normal(&mut self, call: &Call<'_>, files: &mut dyn Files) -> Outcome {
        if call.argument.is_empty() {
            return Err(Error::ArgumentRequired);
        }
        let lines = self.lines(call.range)?;
        let waiting = std::mem::take(&mut self.queue);

        for index in lines.first..=lines.last {
            if call.range.is_some() {
                self.go(at(index.min(self.text.last()), 0));
            }
            self.feed_text(call.argument)?;
            match self.run_queue(files) {
                Err(error @ (Error::TooMuchWork | Error::TooRecursive | Error::TooLarge)) => {
                    return Err(error);
                }
                Err(error) => self.report(&error),
                Ok(()) => {}
            }

            // A command that is not complete is given up.
            self.pending.clear();
            self.command_line = None;
            self.confirming = None;
            while self.insert.is_some() {
                self.insert_key(ESC)?;
            }
            self.settle();
        }
        self.queue = waiting;
        Ok(())
    }
}

/// The number before or after `:cquit`.
fn exit_code(call: &Call<'_>) -> Outcome<i32> {
    let code = match call.argument {
        "" => call.range.map_or(1, |range| range.last),
        text => text.parse().map_err(|_| Error::Trailing(text.to_owned()))?,
    };
    // Only the last byte reaches the parent.
    Ok(i32::from(code as u8))
}
