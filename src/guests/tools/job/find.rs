//! `find`: walks directory trees and evaluates tests and actions for each file.
//!
//! Directories are walked in name order; the real tool uses the order on disk.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_guest_common::operand;
use podlab_guest_common::pattern::matches;
use podlab_guest_regex::Budget;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, View, path};
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::kernel::run::Step;
use podlab_machine::ready;

use super::find_expression::{Expression, ModeMatch, Options, parse_options};
use super::find_format;

/// CPU time is charged after each slice.
const FILES_PER_SLICE: usize = 50;
const FILE_COST_MICROS: u64 = 5;
/// Steps of backtracking for `-regex`.
const STEPS_PER_MICROSECOND: u64 = 50;

#[derive(Clone, Debug)]
pub(super) struct Entry {
    /// The path as printed, beginning with the starting point as given.
    pub(super) display_path: String,
    path: String,
    pub(super) depth: usize,
    /// As in `-type`: `f`, `d` or `l`.
    pub(super) kind: char,
    pub(super) meta: Meta,
    pub(super) size: u64,
    is_empty: bool,
    /// With `-depth`: the directory's children have already been queued.
    is_expanded: bool,
}

impl Entry {
    pub(super) fn name(&self) -> &str {
        match path::base_name(&self.display_path) {
            "" => "/",
            name => name,
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Find {
    options: Arc<Options>,
    flavour: Flavour,
    /// Files still to visit, the next one first.
    pending: VecDeque<Entry>,
    roots: VecDeque<String>,
    /// Results of the actions already run for the current file, replayed after a wait.
    action_results: Vec<bool>,
    child: Option<HostPid>,
    /// Files for `-exec … +`.
    batches: Vec<Vec<String>>,
    budget: Budget,
    is_done: bool,
    status: i32,
}

/// The evaluation of the expression for one file.
struct Evaluation<'l, 'm> {
    find: &'l mut Find,
    entry: &'l Entry,
    host: HostPid,
    kernel: &'l mut Kernel<'m>,
    out: &'l mut Output,
    actions_seen: usize,
    prunes: bool,
}

impl Find {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let options =
            parse_options(&context.argv[1..], context.flavour).map_err(|text| (1, text))?;
        for pair in context.argv.windows(2).filter(|pair| pair[0] == "-newer") {
            let file = context.path(&pair[1]);
            let found = context.view().and_then(|view| view.find(&file).map(drop));
            found.map_err(|error| (1, format!("'{}': {error}", pair[1])))?;
        }

        Ok(Self {
            flavour: context.flavour,
            pending: VecDeque::new(),
            roots: options.roots.clone().into(),
            action_results: Vec::new(),
            child: None,
            batches: vec![Vec::new(); options.batch_count],
            budget: Budget::default(),
            is_done: false,
            status: 0,
            options: Arc::new(options),
        })
    }

    fn start_next_root(&mut self, host: HostPid, kernel: &mut Kernel<'_>, out: &mut Output) {
        let Some(root) = self.roots.pop_front() else {
            self.is_done = true;
            return;
        };
        let Some(process) = kernel.sandbox.processes.get(&host) else { return };
        let cwd = Arc::clone(&process.cwd);

        let found = view_of(host, kernel).ok_or(Errno::NotFound).and_then(|view| {
            operand::check(&root, &cwd, &view)?;
            read_entry(&view, path::absolute(&cwd, &root), root.clone(), 0)
        });
        match found {
            Ok(entry) => self.pending.push_front(entry),
            Err(error) => {
                self.print_error(&root, error, out);
                self.status = 1;
            }
        }
    }

    fn print_error(&self, name: &str, error: Errno, out: &mut Output) {
        out.eprint(&match self.flavour {
            Flavour::Gnu => format!("find: '{name}': {error}\n"),
            Flavour::Busybox => format!("find: {name}: {error}\n"),
        });
    }

    fn visit(
        &mut self,
        entry: &Entry,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<(), Step> {
        let options = Arc::clone(&self.options);
        let is_directory = entry.kind == 'd' && entry.depth < options.max_depth;

        // With `-depth` a directory comes back after its content.
        if options.is_depth_first && is_directory && !entry.is_expanded {
            self.pending.push_front(Entry { is_expanded: true, ..entry.clone() });
            self.queue_children(entry, host, kernel, out);
            return Ok(());
        }

        let mut prunes = false;
        if entry.depth >= options.min_depth {
            let mut evaluation =
                Evaluation { find: self, entry, host, kernel, out, actions_seen: 0, prunes: false };
            evaluation.evaluate(&options.expression)?;
            prunes = evaluation.prunes;
        }

        self.action_results.clear();
        if is_directory && !entry.is_expanded && !prunes && !self.is_done {
            self.queue_children(entry, host, kernel, out);
        }
        Ok(())
    }

    fn queue_children(
        &mut self,
        directory: &Entry,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) {
        let Some(view) = view_of(host, kernel) else { return };
        match view.list(&directory.path) {
            Ok(names) => {
                // Each goes to the front, so the last name has to go first.
                for name in names.iter().rev() {
                    let shown = format!("{}/{name}", directory.display_path.trim_end_matches('/'));
                    let file = format!("{}/{name}", directory.path.trim_end_matches('/'));
                    if let Ok(entry) = read_entry(&view, file, shown, directory.depth + 1) {
                        self.pending.push_front(entry);
                    }
                }
            }
            Err(error) => {
                self.print_error(&directory.display_path, error, out);
                self.status = 1;
            }
        }
    }

    /// `-exec … +`: all at once, when the walk is over.
    fn run_batches(
        &mut self,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<(), Step> {
        let options = Arc::clone(&self.options);
        let mut commands = Vec::new();
        collect_batch_commands(&options.expression, &mut commands);

        for (number, argv) in commands {
            if self.batches[number].is_empty() {
                continue;
            }
            let files = self.batches[number].clone();
            let argv: Vec<String> = argv
                .iter()
                .flat_map(|arg| if arg == "{}" { files.clone() } else { vec![arg.clone()] })
                .collect();
            let exit_status = self.run(&argv, host, kernel, out)?;
            self.batches[number].clear();
            if exit_status != ExitStatus::Code(0) {
                self.status = 1;
            }
        }
        Ok(())
    }

    /// Runs a command and waits for it.
    fn run(
        &mut self,
        argv: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Result<ExitStatus, Step> {
        if let Some(child) = self.child {
            let exit_status = kernel.try_wait(child).ok_or(Step::Wait(WaitReason::Child, None))?;
            self.child = None;
            return Ok(exit_status);
        }

        if !out.is_empty() {
            // Pending output must be written before the command's own.
            return Err(Step::Again);
        }

        let Some(env) = kernel.sandbox.processes.get(&host).map(|process| Arc::clone(&process.env))
        else {
            return Ok(ExitStatus::Code(1));
        };
        match kernel.start_child(host, argv, env, &[]) {
            Ok(child) => {
                self.child = Some(child);
                Err(Step::Wait(WaitReason::Child, None))
            }
            Err(error) => {
                self.print_error(&argv[0], error, out);
                Ok(ExitStatus::Code(1))
            }
        }
    }
}

impl Guest for Find {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        loop {
            for _ in 0..FILES_PER_SLICE {
                if self.is_done {
                    ready!(self.run_batches(host, kernel, out));
                    return Step::exit(self.status);
                }
                let Some(mut entry) = self.pending.pop_front() else {
                    self.start_next_root(host, kernel, out);
                    continue;
                };
                // The actions for its content may have emptied a directory.
                if entry.is_expanded && self.child.is_none() && self.action_results.is_empty() {
                    let names = view_of(host, kernel).and_then(|view| view.list(&entry.path).ok());
                    entry.is_empty = names.is_some_and(|names| names.is_empty());
                }
                if let Err(step) = self.visit(&entry, host, kernel, out) {
                    // The same file is visited again after the wait.
                    self.pending.push_front(entry);
                    return step;
                }
            }

            let matching = self.budget.take_work() / STEPS_PER_MICROSECOND;
            let micros = FILES_PER_SLICE as u64 * FILE_COST_MICROS + matching;
            if let Some(until) = kernel.charge_cpu(host, micros) {
                return Step::Wait(WaitReason::Time, Some(until));
            }
        }
    }
}

/// The files as the process sees them.
fn view_of<'k>(host: HostPid, kernel: &'k mut Kernel<'_>) -> Option<View<'k>> {
    let process = kernel.sandbox.processes.get(&host)?;
    kernel.view(process.container?, process.user)
}

fn collect_batch_commands<'c>(expression: &'c Expression, found: &mut Vec<(usize, &'c [String])>) {
    match expression {
        Expression::And(all) | Expression::Or(all) => {
            for one in all {
                collect_batch_commands(one, found);
            }
        }
        Expression::Not(inner) => collect_batch_commands(inner, found),
        Expression::ExecBatch(number, argv) => found.push((*number, argv)),
        _ => {}
    }
}

fn read_entry(view: &View<'_>, path: String, shown: String, depth: usize) -> Result<Entry, Errno> {
    // A slash after the name of a link stands for what it leads to.
    let place = if shown.ends_with('/') { view.resolve(&path)? } else { view.resolve_link(&path)? };
    let found = view.node_at(&place).map_or_else(|| view.find(&path), Ok)?;
    let (kind, meta, size, is_empty) = match found {
        NodeRef::File(file) => ('f', file.meta, file.len(), file.is_empty()),
        NodeRef::Directory(directory) => {
            ('d', directory.meta, 4_096, view.list(&path).is_ok_and(|names| names.is_empty()))
        }
        NodeRef::Link(target) => ('l', Meta::root(0o777), target.len() as u64, false),
    };
    Ok(Entry { display_path: shown, path, depth, kind, meta, size, is_empty, is_expanded: false })
}

impl Evaluation<'_, '_> {
    /// Actions that have already run for this file are not repeated.
    fn evaluate(&mut self, expression: &Expression) -> Result<bool, Step> {
        let entry = self.entry;
        Ok(match expression {
            Expression::And(all) => {
                for one in all {
                    if !self.evaluate(one)? {
                        return Ok(false);
                    }
                }
                true
            }
            Expression::Or(all) => {
                for one in all {
                    if self.evaluate(one)? {
                        return Ok(true);
                    }
                }
                false
            }
            Expression::Not(inner) => !self.evaluate(inner)?,
            Expression::True => true,
            Expression::Name(pattern) => matches(pattern, entry.name()),
            Expression::Path(pattern) => matches(pattern, &entry.display_path),
            Expression::NameIgnoringCase(pattern) => matches(pattern, &entry.name().to_lowercase()),
            Expression::PathIgnoringCase(pattern) => {
                matches(pattern, &entry.display_path.to_lowercase())
            }
            Expression::Regex(regex) => {
                // Either answer could make an action such as `-delete` hit the wrong file.
                regex.is_match(&entry.display_path, &mut self.find.budget).map_err(|error| {
                    self.out.eprint(&format!("find: {error}\n"));
                    Step::exit(1)
                })?
            }
            Expression::Kind(kinds) => kinds.contains(entry.kind),
            Expression::Empty => entry.is_empty,
            // busybox compares bytes; GNU rounds up to whole units.
            Expression::Size(comparison, wanted, unit) if self.find.flavour == Flavour::Busybox => {
                comparison.holds(entry.size, wanted.saturating_mul(*unit))
            }
            Expression::Size(comparison, wanted, unit) => {
                comparison.holds(entry.size.div_ceil(*unit), *wanted)
            }
            Expression::Permissions(ModeMatch::Exact, bits) => entry.meta.mode & 0o7777 == *bits,
            Expression::Permissions(ModeMatch::AllBits, bits) => entry.meta.mode & bits == *bits,
            Expression::Permissions(ModeMatch::AnyBit, bits) => entry.meta.mode & bits != 0,
            Expression::Owner(owner) => entry.meta.owner == *owner,
            Expression::Group(group) => entry.meta.group == *group,
            Expression::Age(comparison, wanted, unit) => {
                let age = self.kernel.now.since(entry.meta.modified).as_micros() / unit.as_micros();
                comparison.holds(age, *wanted)
            }
            Expression::Newer(file) => self.mtime(file) < entry.meta.modified,
            Expression::Prune => {
                self.prunes = true;
                true
            }
            action => return self.run_action(action),
        })
    }

    /// A file that cannot be read counts as the oldest.
    fn mtime(&mut self, file: &str) -> SimTime {
        let Some(process) = self.kernel.sandbox.processes.get(&self.host) else {
            return SimTime::ZERO;
        };
        let file = path::absolute(&process.cwd, file);
        let view = view_of(self.host, self.kernel);
        let entry = view.and_then(|view| read_entry(&view, file.clone(), file, 0).ok());
        entry.map_or(SimTime::ZERO, |entry| entry.meta.modified)
    }

    fn run_action(&mut self, action: &Expression) -> Result<bool, Step> {
        // The expression is evaluated anew after each wait, so actions are replayed from their
        // results.
        self.actions_seen += 1;
        if let Some(result) = self.find.action_results.get(self.actions_seen - 1) {
            return Ok(*result);
        }

        let shown = &self.entry.display_path;
        let result = match action {
            Expression::Print(end) => {
                self.out.print(&format!("{shown}{end}"));
                true
            }
            Expression::Format(pieces) => {
                self.out.print(&find_format::expand(pieces, self.entry));
                true
            }
            Expression::Quit => {
                self.find.is_done = true;
                true
            }
            Expression::Delete => self.delete(),
            Expression::ExecBatch(number, _) => {
                self.find.batches[*number].push(shown.clone());
                true
            }
            Expression::Exec(argv) => {
                let argv: Vec<String> = argv.iter().map(|arg| arg.replace("{}", shown)).collect();
                self.find.run(&argv, self.host, self.kernel, self.out)? == ExitStatus::Code(0)
            }
            _ => true,
        };
        self.find.action_results.push(result);
        Ok(result)
    }

    fn delete(&mut self) -> bool {
        let Some(mut view) = view_of(self.host, self.kernel) else { return false };
        let has_children = self.entry.kind == 'd'
            && view.list(&self.entry.path).is_ok_and(|names| !names.is_empty());
        let result = if has_children {
            Err(Errno::NotEmpty)
        } else {
            view.remove(&self.entry.path).map(drop)
        };

        if let Err(error) = result {
            self.out
                .eprint(&format!("find: cannot delete '{}': {error}\n", self.entry.display_path));
            self.find.status = 1;
            return false;
        }
        true
    }
}
