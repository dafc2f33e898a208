//! Starts the scripts of each page that opens, and follows them.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_cluster::workstation::{ScriptRun, TERMINALS_MAX, Terminal};
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimTime, SortedMap};

use super::check::CheckState;
use super::problem::{is_error, is_lack};
use super::scripts::{Hidden, Role, UPLOAD_SCRIPT, foreground_line, read_log};
use super::spec::Pages;
use crate::lesson::{Lesson, OBSERVE_INTERVAL};

/// Of a terminal that is opened for a foreground script, until the app shows it.
const TERMINAL_SIZE: (u16, u16) = (80, 24);

#[derive(Clone, Debug, Default)]
pub(crate) struct PageProgress {
    /// How many pages have opened.
    opened: usize,
    /// How many scripts were started.
    scripts: u64,
    set_ups: Vec<SetUp>,
    /// The pages whose foreground scripts wait for a terminal.
    waiting: VecDeque<usize>,
    foreground: Option<Foreground>,
    /// By step.
    pub(super) checks: SortedMap<usize, CheckState>,
    /// The calls of the word `check` that wait, with their steps.
    pub(super) callers: Vec<(u64, usize)>,
    /// Whether scripts record the errors that they hide.
    pub(super) is_watched: bool,
}

/// The background script of a page.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct SetUp {
    pub page: usize,
    pub since: SimTime,
    /// `None` while it runs.
    pub exit_code: Option<i32>,
    /// The line of its output that tells best why it has failed, or what podlab lacks.
    pub trouble: Option<Arc<str>>,
    /// The file with its output.
    pub log: Arc<str>,
    script: u64,
}

/// The foreground script that was started last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Foreground {
    pub page: usize,
    pub terminal: u8,
    pub since: SimTime,
    pub is_running: bool,
}

impl PageProgress {
    pub(super) fn next_script(&mut self) -> u64 {
        self.scripts += 1;
        UPLOAD_SCRIPT + self.scripts
    }

    fn open_next(&mut self, pages: &Pages, now: SimTime) -> Option<Input> {
        let page = self.opened;
        self.opened += 1;
        self.waiting.extend(pages.get(page).foreground.as_ref().map(|_| page));
        pages.get(page).background.as_ref()?;

        let hidden = Hidden { pages, page, role: Role::Background };
        let script = self.next_script();
        let log = hidden.log().into();
        self.set_ups.push(SetUp { page, since: now, exit_code: None, trouble: None, log, script });
        Some(hidden.start(script, self.is_watched))
    }

    fn follow_set_ups(&mut self, cluster: &Cluster) {
        for set_up in self.set_ups.iter_mut().filter(|set_up| set_up.exit_code.is_none()) {
            let script = cluster.workstation().script(set_up.script);
            set_up.exit_code = script.and_then(ScriptRun::exit_code);
            let Some(code) = set_up.exit_code else { continue };

            let log = read_log(cluster, &set_up.log);
            let lack = log.lines().find(|line| is_lack(line));
            let error = log.lines().rfind(|line| is_error(line)).filter(|_| code != 0);
            set_up.trouble = lack.or(error).map(|line| line.trim().into());
        }
    }

    /// Foreground scripts run one after another, and never in the way of what the learner types.
    fn follow_foreground(&mut self, pages: &Pages, cluster: &Cluster) -> Option<Input> {
        let workstation = cluster.workstation();
        let screen =
            |number| workstation.terminal(number).filter(|it| it.is_open()).map(Terminal::screen);

        if let Some(foreground) = self.foreground.as_mut().filter(|it| it.is_running) {
            // The shell takes a moment to read the line.
            let read_by = foreground.since + OBSERVE_INTERVAL;
            let command = screen(foreground.terminal).and_then(|screen| screen.running());
            foreground.is_running = cluster.now() < read_by
                || command.is_some_and(|command| command.started_at <= read_by);
            return None;
        }

        let page = *self.waiting.front()?;
        let is_free = |number: &u8| screen(*number).is_some_and(|screen| screen.is_free());
        let Some(terminal) = (0..TERMINALS_MAX).find(is_free) else {
            // A shell that is just starting will be free soon.
            let mut open = (0..TERMINALS_MAX).filter_map(screen);
            if open.any(|screen| !screen.is_at_prompt() && screen.commands().is_empty()) {
                return None;
            }

            let terminal = (0..TERMINALS_MAX).find(|number| screen(*number).is_none())?;
            let (columns, rows) = TERMINAL_SIZE;
            return Some(Input::TerminalSize { terminal, columns, rows });
        };

        self.waiting.pop_front();
        self.foreground =
            Some(Foreground { page, terminal, since: cluster.now(), is_running: true });
        Some(Input::Keys { terminal, bytes: format!("{}\r", foreground_line(pages, page)).into() })
    }
}

impl Lesson {
    /// The background scripts of the pages that have opened.
    #[must_use]
    pub fn set_ups(&self) -> &[SetUp] {
        &self.pages.set_ups
    }

    #[must_use]
    pub fn foreground(&self) -> Option<Foreground> {
        self.pages.foreground
    }

    /// Whether a script of the page on the screen is still to start, or runs.
    #[must_use]
    pub(crate) fn is_setting_up(&self) -> bool {
        let progress = &self.pages;
        let mut own = progress.set_ups.iter().filter(|set_up| set_up.page == self.shown);

        self.scenario.pages().is_some() && progress.opened <= self.shown
            || own.any(|set_up| set_up.exit_code.is_none())
            || !progress.waiting.is_empty()
            || progress.foreground.is_some_and(|foreground| foreground.is_running)
    }

    /// The part of [`Lesson::observe`] that is about pages.
    pub(crate) fn observe_pages(&mut self, cluster: &Cluster) -> Vec<Input> {
        let Some(pages) = self.scenario.pages().cloned() else { return Vec::new() };

        let mut inputs = Vec::from_iter(self.follow_check(&pages, cluster));
        inputs.extend(self.reply_to_callers(cluster));

        self.pages.follow_set_ups(cluster);
        while self.pages.opened <= self.shown {
            inputs.extend(self.pages.open_next(&pages, cluster.now()));
        }
        inputs.extend(self.pages.follow_foreground(&pages, cluster));
        inputs
    }
}
