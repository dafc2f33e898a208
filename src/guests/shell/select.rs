//! bash's `select`: a loop that prints a numbered menu, and reads a choice before each round.
//!
//! Source: bash(1), "Compound Commands"; `select_query` in bash's `execute_cmd.c` for the layout.

use std::sync::Arc;

use podlab_guest_common::escape::quote;
use podlab_machine::guest::write_line;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::cpu::BUILTIN_COST;
use podlab_machine::kernel::process::HostPid;
use unicode_width::UnicodeWidthStr;

use crate::ast::Compound;
use crate::builtin::read::ReadRequest;
use crate::expand::Memo;
use crate::frame::Frame;
use crate::step::Flow;
use crate::{Shell, parse};

/// Without `$PS3` and `$COLUMNS`.
const PROMPT: &str = "#? ";
const COLUMNS: usize = 80;

/// Between a number and its word.
const SEPARATOR: &str = ") ";
/// The least room between two columns.
const GAP: usize = 2;
const TAB_WIDTH: usize = 8;

/// A running `select`.
#[derive(Clone, Debug)]
pub struct Menu {
    node: Arc<Compound>,
    pub(crate) memo: Memo,
    pub(crate) choices: Vec<String>,
    stage: Stage,
}

/// What has come before the menu's next step.
#[derive(Clone, Copy, Debug)]
enum Stage {
    Start,
    Question,
    Body,
}

impl Menu {
    pub(crate) fn frame(node: Arc<Compound>) -> Frame {
        let menu = Self { node, memo: Memo::new(), choices: Vec::new(), stage: Stage::Start };
        Frame::Select(Box::new(menu))
    }
}

impl Shell {
    pub(crate) fn step_select(
        &mut self,
        menu: Box<Menu>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        self.cpu_micros += BUILTIN_COST;
        let reply = self.state.value("REPLY");

        match menu.stage {
            Stage::Start => return self.open_menu(menu, host, kernel),
            // The input has ended, and the loop with it.
            Stage::Question if self.state.status != 0 => write_line(host, 1, "", kernel),
            // An empty line asks for the menu again, and so does a body that empties `REPLY`.
            _ if reply.as_deref() == Some("") => self.ask(menu, true, host, kernel),
            Stage::Question => self.choose(menu, &reply.unwrap_or_default(), host, kernel),
            Stage::Body => self.ask(menu, false, host, kernel),
        }
        Flow::Continue
    }

    fn open_menu(&mut self, mut menu: Box<Menu>, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        let node = Arc::clone(&menu.node);
        let Compound::Select { name, line, words, .. } = &*node else {
            unreachable!("a menu is made of a select");
        };

        self.state.line = *line;
        if parse::name_length(name) != name.len() {
            self.report_error(&format!("`{name}': not a valid identifier"), host, kernel);
            self.state.status = 1;
            return Flow::Continue;
        }

        let choices = match words {
            Some(words) => self.expander(&mut menu.memo, host, kernel).arguments(words),
            None => Ok(self.state.positional.to_vec()),
        };
        menu.choices = match choices {
            Ok(choices) => choices,
            Err(pause) => return self.handle_pause(pause, Frame::Select(menu), host, kernel),
        };

        if self.state.options.xtrace {
            let words: Vec<String> = menu.choices.iter().map(|word| quote(word)).collect();
            self.trace_compound(&format!("select {name} in {}", words.join(" ")), host, kernel);
        }
        if menu.choices.is_empty() {
            self.state.status = 0;
        } else {
            self.ask(menu, true, host, kernel);
        }
        Flow::Continue
    }

    fn ask(
        &mut self,
        mut menu: Box<Menu>,
        lists_choices: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let mut text = String::new();
        if lists_choices {
            let width = self.state.value("COLUMNS").and_then(|text| text.parse().ok());
            text = listing(&menu.choices, width.filter(|width| *width > 0).unwrap_or(COLUMNS));
        }
        text += self.state.value("PS3").as_deref().unwrap_or(PROMPT);
        self.state.effort += text.len();
        Self::write_stderr(&text, host, kernel);

        menu.stage = Stage::Question;
        self.frames.push(Frame::Select(menu));
        self.frames.push(Frame::Read(Box::new(ReadRequest::of_reply())));
    }

    /// Runs the body. A reply that is not the number of a choice empties the variable.
    fn choose(&mut self, mut menu: Box<Menu>, reply: &str, host: HostPid, kernel: &mut Kernel<'_>) {
        let node = Arc::clone(&menu.node);
        let Compound::Select { name, body, .. } = &*node else {
            unreachable!("a menu is made of a select");
        };

        let index = reply.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let choice = index.and_then(|index| menu.choices.get(index));
        if !self.state.set(name, choice.map_or("", String::as_str)) {
            self.exit_read_only(name, host, kernel);
            return;
        }

        menu.stage = Stage::Body;
        self.frames.push(Frame::Select(menu));
        self.frames.push(Frame::list(Arc::clone(body)));
    }
}

/// The choices in as many columns as fit, numbered downwards. What fits into one row gets a row
/// each.
fn listing(choices: &[String], screen_width: usize) -> String {
    let widest = choices.iter().map(|choice| choice.width()).max().unwrap_or(0);
    let column_width = digits(choices.len()) + SEPARATOR.len() + widest + GAP;
    let rows = match choices.len().div_ceil((screen_width / column_width).max(1)) {
        1 => choices.len(),
        rows => rows,
    };

    let mut text = String::new();
    for row in 0..rows {
        let mut used = 0;
        for (column, index) in (row..choices.len()).step_by(rows).enumerate() {
            let start = column * column_width;
            text += &padding(used, start);

            let number_width = digits(if column == 0 { rows } else { choices.len() });
            let cell = format!("{:>number_width$}{SEPARATOR}{}", index + 1, choices[index]);
            used = start + cell.width();
            text += &cell;
        }
        text.push('\n');
    }
    text
}

fn digits(number: usize) -> usize {
    number.to_string().len()
}

/// Tabs as far as they reach, and then blanks.
fn padding(from: usize, to: usize) -> String {
    match (to / TAB_WIDTH).saturating_sub(from / TAB_WIDTH) {
        0 => " ".repeat(to.saturating_sub(from)),
        tabs => "\t".repeat(tabs) + &" ".repeat(to % TAB_WIDTH),
    }
}
