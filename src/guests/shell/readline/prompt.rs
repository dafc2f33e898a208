//! Makes a prompt of `PS1` or `PS2`, and marks prompts and commands for the terminal. Source:
//! bash(1), "Prompting".

use podlab_guest_common::users::user_names;
use podlab_machine::fs::path;
use podlab_machine::guest::{format_time, unix_millis};
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use super::Work;
use super::display::{INVISIBLE_END, INVISIBLE_START};
use super::line::LINE_MAX;
use crate::ast::Word;
use crate::expand::{Memo, Pause};
use crate::step::Flow;
use crate::{Shell, parse};

/// While this variable is set, the terminal is told where prompts and commands begin and end.
const MARKS_VARIABLE: &str = "PODLAB_PROMPT_MARKS";

/// The sequences of FinalTerm (133) and Visual Studio Code (633).
pub(super) enum Mark<'a> {
    Prompt,
    ContinuationPrompt,
    Input,
    /// It is about to run.
    Command(&'a str),
    Finished(i32),
}

/// The parameters and substitutions of a prompt, being expanded.
#[derive(Clone, Debug)]
pub(crate) struct PromptExpansion {
    word: Word,
    pub(super) memo: Memo,
}

impl Shell {
    /// Empty unless marks are wanted.
    pub(super) fn mark(&self, mark: &Mark<'_>) -> String {
        if self.state.value(MARKS_VARIABLE).is_none() {
            return String::new();
        }
        match mark {
            Mark::Prompt => "\x1b]133;A\x07".to_owned(),
            Mark::ContinuationPrompt => "\x1b]133;A;k=s\x07".to_owned(),
            Mark::Input => "\x1b]133;B\x07".to_owned(),
            Mark::Command(text) => {
                format!("\x1b]633;E;{}\x07\x1b]133;C\x07", escape_for_mark(text))
            }
            Mark::Finished(status) => format!("\x1b]133;D;{status}\x07"),
        }
    }

    /// Puts `start` before a prompt, and [`Mark::Input`] after it.
    pub(super) fn marked(&self, prompt: &str, start: &Mark<'_>) -> String {
        let start = self.mark(start);
        let end = self.mark(&Mark::Input);
        format!(
            "{INVISIBLE_START}{start}{INVISIBLE_END}{prompt}{INVISIBLE_START}{end}{INVISIBLE_END}"
        )
    }

    /// Replaces the escapes of a prompt. The result is still to be expanded as if between double
    /// quotes. `number` is that of the command in this session.
    pub(super) fn decode_prompt(
        &self,
        prompt: &str,
        number: usize,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> String {
        let mut out = String::new();
        let mut rest = prompt;
        while let Some((before, after)) = rest.split_once('\\').filter(|_| out.len() < LINE_MAX) {
            out.push_str(before);
            let mut letters = after.chars();
            let letter = letters.next().unwrap_or('\\');
            rest = letters.as_str();

            if let Some(first) = after.get(..3).and_then(octal) {
                // Several in a row may be the bytes of one character.
                let mut bytes = vec![first];
                rest = &after[3..];
                while let Some(byte) = rest.strip_prefix('\\').and_then(|it| octal(it.get(..3)?)) {
                    bytes.push(byte);
                    rest = &rest[4..];
                }
                out.push_str(&String::from_utf8_lossy(&bytes));
            } else if let Some(inside) = after.strip_prefix("D{") {
                let (format, after) = inside.split_once('}').unwrap_or((inside, ""));
                out.push_str(&literal(&time(format, kernel)));
                rest = after;
            } else if letter == '#' {
                out.push_str(&number.to_string());
            } else if let Some(text) = self.prompt_escape(letter, host, kernel) {
                out.push_str(&literal(&text));
            } else {
                out.push('\\');
                out.extend(Some(letter).filter(|letter| *letter != '\\'));
            }
        }
        out + rest
    }

    fn prompt_escape(
        &self,
        letter: char,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<String> {
        let process = kernel.sandbox.processes.get(&host)?;
        let user = process.user;
        let container = process.container?;
        let hostname = &kernel.sandbox.config.hostname;
        let history = &self.state.bash.history;

        Some(match letter {
            'a' => "\x07".to_owned(),
            'e' => "\x1b".to_owned(),
            'n' => "\n".to_owned(),
            'r' => "\r".to_owned(),
            '[' => INVISIBLE_START.to_string(),
            ']' => INVISIBLE_END.to_string(),
            '$' => if user == 0 { "#" } else { "$" }.to_owned(),
            'd' => time("%a %b %d", kernel),
            't' => time("%H:%M:%S", kernel),
            'T' => time("%I:%M:%S", kernel),
            '@' => time("%I:%M %p", kernel),
            'A' => time("%H:%M", kernel),
            'h' => hostname.split('.').next()?.to_owned(),
            'H' => hostname.to_string(),
            'u' => match user_names(container, kernel).get(&user) {
                Some(name) => name.clone(),
                None if user == 0 => "root".to_owned(),
                None => "I have no name!".to_owned(),
            },
            'w' => self.state.abbreviated(&crate::working_directory(host, kernel)),
            'W' => match self.state.abbreviated(&crate::working_directory(host, kernel)).as_str() {
                "/" => "/".to_owned(),
                directory => path::base_name(directory).to_owned(),
            },
            'j' => self.state.bash.jobs.jobs.len().to_string(),
            'l' => "0".to_owned(),
            's' => path::base_name(&self.state.name).to_owned(),
            'v' => "5.2".to_owned(),
            'V' => "5.2.15".to_owned(),
            '!' => history.number_of(history.len()).to_string(),
            _ => return None,
        })
    }

    /// Hands the prompt to the session, which is the frame below. If it fails, the session shows
    /// what it has.
    pub(super) fn step_prompt(
        &mut self,
        mut expansion: PromptExpansion,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        match self.expander(&mut expansion.memo, host, kernel).text(&expansion.word) {
            Ok(text) => {
                if let Some(session) = self.session() {
                    session.set_prompt(text);
                }
            }
            Err(Pause::Fail(text, _)) => self.report_error(&text, host, kernel),
            Err(pause) => {
                let frame = Work::Prompt(expansion).into_frame();
                return self.handle_pause(pause, frame, host, kernel);
            }
        }
        Flow::Continue
    }
}

impl PromptExpansion {
    /// `None` if the text does not parse.
    pub(super) fn new(decoded: &str) -> Option<Self> {
        Some(Self { word: parse::quoted_text(decoded)?, memo: Memo::new() })
    }
}

fn octal(digits: &str) -> Option<u8> {
    u8::from_str_radix(digits, 8).ok().filter(|_| !digits.starts_with('+'))
}

fn time(format: &str, kernel: &Kernel<'_>) -> String {
    format_time(unix_millis(kernel.now), if format.is_empty() { "%H:%M:%S" } else { format })
}

/// Protects a text from expansion: a folder may be called `$(reboot)`.
fn literal(text: &str) -> String {
    text.replace('\\', "\\\\").replace('$', "\\$").replace('`', "\\`")
}

fn escape_for_mark(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        match letter {
            '\\' => out.push_str("\\\\"),
            ';' | '\0'..='\x1f' | '\x7f' => out.push_str(&format!("\\x{:02x}", u32::from(letter))),
            _ => out.push(letter),
        }
    }
    out
}
