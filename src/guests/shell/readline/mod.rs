//! What makes bash pleasant at a terminal: prompts, line editing, history and completion.
//!
//! Models bash 5.2 with readline 8.2 in Emacs mode, Ubuntu's `/etc/inputrc`, and
//! `show-all-if-ambiguous`. **Not modelled.** Vi mode, `bind` and `~/.inputrc`, numeric arguments,
//! macros, the mark.
//!
//! Reading order: [`session`] prompts and reads, with [`prompt`] and [`editor`]; [`command`] joins
//! lines into commands, with [`scanner`], [`history_expansion`] and [`history`]; [`completion`]
//! answers the tab key.

mod command;
pub(crate) mod completion;
mod display;
mod editor;
pub(crate) mod history;
pub(crate) mod history_expansion;
mod key;
mod line;
mod listing;
mod prompt;
pub(crate) mod scanner;
mod search;
pub(crate) mod session;

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

use self::completion::generation::Generation;
use self::prompt::PromptExpansion;
use crate::Shell;
use crate::expand::Memo;
use crate::frame::Frame;
use crate::startup::{Startup, StartupFile};
use crate::step::Flow;

/// Work around the prompt that may have to run commands, and so has a frame of its own.
#[derive(Clone, Debug)]
pub struct Task(Work);

#[derive(Clone, Debug)]
pub(crate) enum Work {
    Startup(Startup),
    StartupFile(StartupFile),
    Prompt(PromptExpansion),
    Completion(Generation),
}

impl Work {
    pub(crate) fn into_frame(self) -> Frame {
        Frame::Task(Box::new(Task(self)))
    }
}

impl Task {
    pub(crate) fn memo(&mut self) -> Option<&mut Memo> {
        match &mut self.0 {
            Work::Prompt(expansion) => Some(&mut expansion.memo),
            Work::Completion(generation) => Some(&mut generation.memo),
            Work::Startup(_) | Work::StartupFile(_) => None,
        }
    }
}

impl Shell {
    pub(crate) fn step_task(&mut self, task: Task, host: HostPid, kernel: &mut Kernel<'_>) -> Flow {
        match task.0 {
            Work::Startup(startup) => self.start_up(startup, host, kernel),
            Work::StartupFile(file) => self.read_startup_file(&file, host, kernel),
            Work::Prompt(expansion) => return self.step_prompt(expansion, host, kernel),
            Work::Completion(generation) => return self.step_generation(generation, host, kernel),
        }
        Flow::Continue
    }
}
