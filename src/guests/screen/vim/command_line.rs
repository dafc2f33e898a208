//! The last line of the screen, while a command or a pattern is typed into it.

use super::Vim;
use super::command::{Action, Command, Motion, Target};
use super::error::Outcome;
use super::insert_erase::word_start;
use super::pattern::{Match, split_pattern};
use crate::editor::Field;
use crate::file::Files;
use crate::key::{ENTER, ESC, Key, TAB};

/// Source: `history` in `defaults.vim`.
const HISTORY_MAX: usize = 200;

#[derive(Clone, Debug)]
pub(super) struct CommandLine {
    /// `:`, `/` or `?`.
    pub(super) sign: char,
    pub(super) field: Field,
    /// The command of normal mode that waits for the pattern.
    waiting: Option<Command>,
    /// The entry of the history that is shown, and what was typed before the first arrow key.
    recalled: Option<(usize, String)>,
    /// ctrl-v or ctrl-r, which need another key.
    awaited: Option<Key>,
    /// Where the pattern matches so far.
    pub(super) preview: Option<Match>,
}

impl CommandLine {
    fn new(sign: char, text: &str, waiting: Option<Command>) -> Self {
        Self {
            sign,
            field: Field::new(text),
            waiting,
            recalled: None,
            awaited: None,
            preview: None,
        }
    }

    pub(super) fn paste(&mut self, letters: &[char]) {
        for letter in letters {
            self.field.insert(if *letter == '\n' { '\r' } else { *letter });
        }
    }

    /// Shows the next entry that begins with what was typed.
    fn recall(&mut self, history: &[String], is_older: bool) {
        let (shown, typed) =
            self.recalled.take().unwrap_or_else(|| (history.len(), self.field.string()));
        let mut fitting = (0..history.len()).filter(|index| history[*index].starts_with(&typed));
        let index = match is_older {
            true => fitting.rfind(|index| *index < shown).unwrap_or(shown),
            false => fitting.find(|index| *index > shown).unwrap_or(history.len()),
        };
        self.field = Field::new(history.get(index).unwrap_or(&typed));
        self.recalled = Some((index, typed));
    }
}

fn remember(history: &mut Vec<String>, text: &str) {
    history.retain(|entry| entry != text);
    history.extend((!text.is_empty()).then(|| text.to_owned()));
    history.drain(..history.len().saturating_sub(HISTORY_MAX));
}

impl Vim {
    pub(super) fn open_command_line(&mut self, text: &str) {
        self.command_line = Some(CommandLine::new(':', text, None));
        self.messages.clear();
    }

    pub(super) fn open_search_line(&mut self, is_forward: bool, command: &Command) {
        self.command_line =
            Some(CommandLine::new(if is_forward { '/' } else { '?' }, "", Some(command.clone())));
        self.messages.clear();
    }

    pub(super) fn command_line_key(&mut self, key: Key, files: &mut dyn Files) -> Outcome {
        let mut line = self.command_line.take().expect("the command line is open");
        let field = &mut line.field;
        match (line.awaited.take(), key) {
            (Some(Key::Ctrl('r')), _) => {
                let register = key.sent().and_then(|name| self.register(Some(name)).ok());
                line.paste(
                    &register.map(|register| register.lines.join(&'\n')).unwrap_or_default(),
                );
            }
            (Some(_), _) => line.paste(key.sent().as_slice()),
            (None, ENTER | Key::Ctrl('j')) => return self.enter_line(line, files),
            (None, ESC | Key::Ctrl('c')) => return Ok(()),
            (None, Key::Backspace) if field.text.is_empty() => return Ok(()),
            (None, Key::Ctrl('v' | 'r')) => line.awaited = Some(key),
            (None, Key::Ctrl('b')) => field.cursor = 0,
            (None, Key::Ctrl('u')) => field.erase_from(0),
            (None, Key::Ctrl('w')) => field.erase_from(word_start(&field.text[..field.cursor])),
            (None, Key::Up | Key::Down) => {
                line.recall(
                    if line.sign == ':' { &self.command_history } else { &self.search.history },
                    key == Key::Up,
                );
            }
            (None, TAB) if line.sign == ':' && complete_name(field, files) => {}
            (None, _) => field.press(key),
        }

        if !matches!(key, Key::Up | Key::Down) {
            line.recalled = None;
        }
        if line.sign != ':'
            && self.options.incremental_search
            && self.queue.is_empty()
            && self.depth == 0
        {
            line.preview = self.preview(&line);
        }
        self.command_line = Some(line);
        Ok(())
    }

    fn preview(&mut self, line: &CommandLine) -> Option<Match> {
        let text = line.field.string();
        let source = Some(split_pattern(&text, line.sign).0).filter(|source| !source.is_empty())?;
        let pattern = self.compile(source, self.ignores_case(source)).ok()?;
        let (found, work) = self.find_match(&pattern, self.cursor, line.sign == '/', false);
        self.text.work += work;
        found.ok()?
    }

    fn enter_line(&mut self, line: CommandLine, files: &mut dyn Files) -> Outcome {
        let typed = line.field.string();
        let Some(mut command) = line.waiting else {
            remember(&mut self.command_history, &typed);
            return self.run_ex(&typed, files);
        };

        remember(&mut self.search.history, &typed);
        if let Action::Move(Motion::Search { text, .. })
        | Action::Operate(_, Target::Motion(Motion::Search { text, .. })) = &mut command.action
        {
            *text = Some(typed);
        }
        self.execute(&command)
    }
}

/// Completes the name of a file after `:e`, `:r` and `:w`. Returns whether one is being typed.
fn complete_name(field: &mut Field, files: &mut dyn Files) -> bool {
    let text = field.string();
    let Some((command, name)) = text.rsplit_once(' ') else { return false };
    let takes_name =
        command.trim_start_matches(|it: char| !it.is_alphabetic()).starts_with(['e', 'r', 'w']);
    if takes_name && !command.contains('/') {
        *field = Field::new(&format!("{command} {}", crate::file::completed(name, files)));
    }
    takes_name
}
