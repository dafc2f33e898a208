//! Finds the completions that a specification gives, which may take commands and so time. Models
//! bash's `gen_compspec_completions`.

use std::sync::Arc;

use podlab_guest_common::escape::quote_always;
use podlab_guest_common::glob::expand_path;
use podlab_guest_common::pattern;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;
use podlab_model::limits::SHELL_TEXT_BYTES;

use super::Matches;
use super::request::{Call, Request, unquote};
use super::spec::{Action, Flag, Flags, Spec};
use crate::assign::{ExpandedAssignment, Value};
use crate::expand::{Memo, Pause};
use crate::frame::{Frame, ScriptOrigin, Shadowed};
use crate::readline::Work;
use crate::readline::scanner::Scanner;
use crate::state::Variable;
use crate::step::Flow;
use crate::{Shell, parse};

const REPLY: &str = "COMPREPLY";
/// With this status a function says that it has installed a specification, to be tried instead.
const RETRY_STATUS: i32 = 124;

#[derive(Clone, Debug)]
pub(crate) struct Generation {
    spec: Arc<Spec>,
    /// Those of the specification, as `compopt` has changed them.
    flags: Flags,
    /// `None` for `compgen`.
    request: Option<Request>,
    word: String,
    stage: Stage,
    names: Vec<String>,
    pub(crate) memo: Memo,
    may_retry: bool,
}

/// What is to be done next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Names,
    Words,
    Function,
    FunctionReply,
    Command,
    CommandReply,
    Finish,
}

impl Generation {
    /// For `compgen`, which prints the completions.
    pub(crate) fn new(spec: Arc<Spec>, word: &str) -> Self {
        Self {
            flags: spec.flags,
            spec,
            request: None,
            word: word.to_owned(),
            stage: Stage::Names,
            names: Vec::new(),
            memo: Memo::new(),
            may_retry: true,
        }
    }

    pub(super) fn for_tab(spec: Arc<Spec>, request: Request) -> Self {
        let generation = Self::new(spec, &request.word);
        Self { request: Some(request), ..generation }
    }

    fn unquoted(&self) -> String {
        unquote(&self.word, self.request.as_ref().and_then(|request| request.quote))
    }

    /// About how many bytes [`Self::refine`] adds.
    fn growth(&self) -> usize {
        let affixes = self.spec.prefix.iter().chain(&self.spec.suffix).map(String::len);
        let ampersands = self.spec.filter.as_deref().unwrap_or_default().matches('&').count();
        let of_names = self.names.len().saturating_mul(affixes.sum());
        of_names.saturating_add(ampersands.saturating_mul(self.word.len()))
    }

    /// Applies `-X`, `-P` and `-S`.
    fn refine(&mut self) {
        if let Some(filter) = self.spec.filter.as_deref().filter(|filter| !filter.is_empty()) {
            let is_negated = filter.starts_with('!');
            let pieces = filter[usize::from(is_negated)..].split("\\&");
            let word = pattern::escape(&self.word);
            let pieces: Vec<String> = pieces.map(|piece| piece.replace('&', &word)).collect();
            let filter = pieces.join("&");
            self.names.retain(|name| pattern::matches(&filter, name) == is_negated);
        }

        for name in &mut self.names {
            name.insert_str(0, self.spec.prefix.as_deref().unwrap_or_default());
            name.push_str(self.spec.suffix.as_deref().unwrap_or_default());
        }
    }
}

impl Shell {
    /// A program that completes a word is no job: the editor keeps the terminal.
    pub(crate) fn is_completing(&self) -> bool {
        self.frames.iter().any(
            |frame| matches!(frame, Frame::Task(task) if matches!(task.0, Work::Completion(_))),
        )
    }

    /// The command whose completion function is running, and its options.
    pub(crate) fn running_completion(&mut self) -> Option<(&str, &mut Flags)> {
        self.frames.iter_mut().rev().find_map(|frame| match frame {
            Frame::Task(task) => match &mut task.0 {
                Work::Completion(Generation { request: Some(request), flags, .. }) => {
                    Some((request.call.command.as_str(), flags))
                }
                _ => None,
            },
            _ => None,
        })
    }

    pub(crate) fn step_generation(
        &mut self,
        mut generation: Generation,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let spec = Arc::clone(&generation.spec);
        let mut frames = Vec::new();
        generation.stage = match generation.stage {
            Stage::Names => {
                self.add_names(&mut generation, host, kernel);
                Stage::Words
            }
            Stage::Words => {
                if let Err(pause) = self.add_words(&mut generation, host, kernel) {
                    let frame = Work::Completion(generation).into_frame();
                    return self.handle_pause(pause, frame, host, kernel);
                }
                Stage::Function
            }
            Stage::Function => match spec.function.as_deref() {
                Some(name) if self.state.functions.contains_key(name) => {
                    frames = self.call_for_completions(&generation, &quote_always(name), "");
                    Stage::FunctionReply
                }
                Some(name) => {
                    let text = format!("completion: function `{name}' not found");
                    self.report_error(&text, host, kernel);
                    Stage::Command
                }
                None => Stage::Command,
            },
            Stage::FunctionReply => self.take_function_reply(&mut generation),
            Stage::Command => match &spec.command {
                Some(command) => {
                    frames = self.call_for_completions(
                        &generation,
                        &format!("{REPLY}=$({command}"),
                        ")",
                    );
                    Stage::CommandReply
                }
                None => Stage::Finish,
            },
            Stage::CommandReply => {
                generation.names.extend(self.take_reply().concat().lines().map(str::to_owned));
                Stage::Finish
            }
            Stage::Finish => return self.finish_generation(generation, host, kernel),
        };

        self.frames.push(Work::Completion(generation).into_frame());
        self.frames.extend(frames);
        Flow::Continue
    }

    fn add_names(&mut self, generation: &mut Generation, host: HostPid, kernel: &mut Kernel<'_>) {
        let prefix = generation.unquoted();
        for action in &generation.spec.actions {
            let names = self.names_of(*action, &prefix, host, kernel);
            if matches!(action, Action::File | Action::Directory) && !names.is_empty() {
                generation.flags.set(Flag::Filenames, true);
            }
            generation.names.extend(names);
        }

        if let Some(glob) = &generation.spec.glob {
            let directory = crate::working_directory(host, kernel);
            if let Ok(view) = kernel.view_for(host, &[glob]) {
                generation.names.extend(expand_path(&view, &directory, glob));
            }
        }
        self.state.effort += generation.names.iter().map(String::len).sum::<usize>();
    }

    /// `-W`
    fn add_words(
        &mut self,
        generation: &mut Generation,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Result<(), Pause> {
        let Some(list) = &generation.spec.words else { return Ok(()) };
        let separators = self.state.value("IFS").unwrap_or_else(|| " \t\n".into());
        let words = parse::unquoted_words(&split_words(list, &separators));

        let noglob = std::mem::replace(&mut self.state.options.noglob, true);
        let expanded = self.expander(&mut generation.memo, host, kernel).arguments(&words);
        self.state.options.noglob = noglob;

        let prefix = generation.unquoted();
        generation.names.extend(expanded?.into_iter().filter(|name| name.starts_with(&prefix)));
        Ok(())
    }

    /// The frames that run `before`, the three arguments and `after`, with `COMP_LINE` and so on.
    fn call_for_completions(
        &mut self,
        generation: &Generation,
        before: &str,
        after: &str,
    ) -> Vec<Frame> {
        let of_compgen = Call { command: "compgen".to_owned(), ..Call::default() };
        let call = generation.request.as_ref().map_or(&of_compgen, |request| &request.call);
        let index = call.index.map_or("-1".to_owned(), |index| index.to_string());
        // The key is tab, and the type that of `show-all-if-ambiguous`.
        let values = [
            ("COMP_LINE", call.line.clone()),
            ("COMP_POINT", call.point.to_string()),
            ("COMP_CWORD", index),
            ("COMP_KEY", "9".to_owned()),
            ("COMP_TYPE", "33".to_owned()),
            ("COMP_WORDS", String::new()),
        ];

        let mut shadowed = Shadowed::new();
        for (name, value) in values {
            shadowed.push((name.to_owned(), self.state.variables.get(name).cloned()));
            let is_exported = generation.stage == Stage::Command;
            let variable =
                Variable { value: Some(value.into()), is_exported, ..Variable::default() };
            self.state.restore(name, Some(variable));
        }
        let words = Value::List(call.words.iter().map(|word| (None, word.clone())).collect());
        self.state.apply(&ExpandedAssignment {
            value: words,
            ..ExpandedAssignment::text("COMP_WORDS", "")
        });
        self.state.restore(REPLY, None);

        let previous = call.index.and_then(|index| call.words.get(index.checked_sub(1)?));
        let arguments =
            [call.command.as_str(), &generation.word, previous.map_or("", String::as_str)];
        let text = format!("{before} {}{after}", arguments.map(quote_always).join(" "));
        vec![Frame::Unshadow(shadowed), Frame::parse(text.into(), ScriptOrigin::Eval)]
    }

    fn take_reply(&mut self) -> Vec<String> {
        let reply = self.state.elements(REPLY);
        self.state.restore(REPLY, None);
        reply.into_iter().map(|(_, name)| name.to_string()).collect()
    }

    fn take_function_reply(&mut self, generation: &mut Generation) -> Stage {
        generation.names.extend(self.take_reply());
        if self.state.status == RETRY_STATUS
            && generation.may_retry
            && let Some(request) = &generation.request
            && let Some(spec) = self.state.spec_of_command(&request.call.command)
        {
            let again = Generation::for_tab(Arc::clone(spec), request.clone());
            *generation = Generation { may_retry: false, ..again };
            return Stage::Names;
        }
        Stage::Command
    }

    fn finish_generation(
        &mut self,
        mut generation: Generation,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if generation.growth() > SHELL_TEXT_BYTES {
            let text =
                format!("podlab: completions are limited to {} MiB\n", SHELL_TEXT_BYTES >> 20);
            Self::write_stderr(&text, host, kernel);
            self.state.status = 1;
            return Flow::Continue;
        }

        generation.refine();
        let word = generation.unquoted();
        let Generation { flags, request, names, .. } = generation;
        let mut matches = Matches { names, flags };

        if flags.has(Flag::PlusDirs) || (flags.has(Flag::DirNames) && matches.names.is_empty()) {
            matches.names.extend(self.names_of(Action::Directory, &word, host, kernel));
            matches.flags.set(Flag::Filenames, true);
        }
        if let Some(request) = &request
            && flags.has(Flag::BashDefault)
            && matches.names.is_empty()
        {
            matches = self.bash_default(request, host, kernel);
        }
        if flags.has(Flag::Default) && matches.names.is_empty() {
            matches = Matches { names: self.file_names(&word, host, kernel), flags };
            matches.flags.set(Flag::Filenames, true);
        }

        let Some(request) = request else {
            let out: String = matches.names.iter().map(|name| format!("{name}\n")).collect();
            return self.write_output(
                1,
                out.into_bytes(),
                i32::from(matches.names.is_empty()),
                host,
                kernel,
            );
        };
        let outcome = self.decide(&request, matches, host, kernel);
        if let Some(session) = self.session() {
            session.editor.apply(&request, outcome);
        }
        Flow::Continue
    }
}

/// Splits at the separators that are outside quotes and substitutions.
fn split_words<'a>(list: &'a str, separators: &str) -> Vec<&'a str> {
    let mut scanner = Scanner::default();
    let mut words = Vec::new();
    let mut start = 0;
    let mut at = 0;
    while let Some(letter) = list[at..].chars().next() {
        if scanner.is_outermost() && separators.contains(letter) {
            words.push(&list[start..at]);
            at += letter.len_utf8();
            start = at;
        } else if scanner.is_outermost() && !"\\'\"$`".contains(letter) {
            // Operators and hash signs are ordinary here.
            at += letter.len_utf8();
        } else {
            at += scanner.step(&list[at..]).1;
        }
    }

    words.push(&list[start..]);
    words.retain(|word| !word.is_empty());
    words
}
