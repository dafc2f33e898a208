//! `tail -f` and `tail -F` on files: prints their ends, then whatever is appended.

use podlab_engine::SimDuration;
use podlab_machine::fs::content::{self, TooLarge};
use podlab_machine::guest::{FileReader, Guest, GuestContext, Output, Step};
use podlab_machine::image::executable::Flavour;
use podlab_model::limits::READ_BYTES;

use super::invocation::Invocation;
use super::lines::lines;
use super::{Filter, head};
use crate::whole_input::refuse;

/// How often `tail -f` looks for more: the default of `tail -s`.
pub(super) const FOLLOW_PERIOD: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug)]
pub(super) struct Follow {
    files: Vec<FollowedFile>,
    /// Selects what the first step prints of each file.
    filter: Option<Box<dyn Filter>>,
    /// `-F`: a file that is missing may appear later.
    retries: bool,
    has_titles: bool,
    flavour: Flavour,
    /// The index of the file under whose title the output stands.
    last_printed: Option<usize>,
}

#[derive(Clone, Debug)]
struct FollowedFile {
    name: String,
    /// The bytes seen so far; `None` while the file cannot be read.
    seen: Option<u64>,
}

impl Follow {
    pub(super) fn new(filter: Box<dyn Filter>, invocation: Invocation<'_>) -> Self {
        let Invocation { args, flavour, inputs, .. } = invocation;
        Self {
            has_titles: inputs.files.len() > 1 && !inputs.hides_titles,
            files: inputs.files.into_iter().map(|name| FollowedFile { name, seen: None }).collect(),
            filter: Some(filter),
            retries: args
                .iter()
                .any(|arg| arg == "--retry" || (arg.starts_with('-') && arg.contains('F'))),
            flavour,
            last_printed: None,
        }
    }

    /// Prints what is new in one file.
    fn poll(
        &mut self,
        index: usize,
        reader: &mut FileReader,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), TooLarge> {
        let is_first_step = self.filter.is_some();
        let FollowedFile { name, seen } = &mut self.files[index];
        let was_missing = seen.is_none() && !is_first_step;
        if was_missing && !self.retries {
            return Ok(());
        }

        let path = ctx.absolute_path(name);
        let file = match ctx.view().and_then(|view| content::open(&view, &path).cloned()) {
            Ok(file) => file,
            Err(error) => {
                if is_first_step {
                    let text = head::open_error(name, error, self.flavour);
                    ctx.out.eprintln(&format!("tail: {text}"));
                }
                if self.retries {
                    *seen = None;
                }
                return Ok(());
            }
        };
        if was_missing {
            ctx.out.eprintln(&match self.flavour {
                Flavour::Gnu => format!("tail: '{name}' has appeared;  following new file"),
                Flavour::Busybox => format!("tail: {name} has appeared; following end of new file"),
            });
        }

        // A file that has shrunk is read from its beginning.
        let start = seen.filter(|seen| *seen <= file.len()).unwrap_or(0);
        reader.hold(name, file.len() - start)?;
        let new = &content::part(&file, start, usize::MAX);
        *seen = Some(file.len());

        if is_first_step || !new.is_empty() {
            self.print_title(index, &mut ctx.out);
        }
        match &self.filter {
            Some(filter) => apply(filter.clone(), new, &mut ctx.out.stdout),
            None => ctx.out.stdout.extend_from_slice(new),
        }
        Ok(())
    }

    fn print_title(&mut self, index: usize, out: &mut Output) {
        if self.has_titles && self.last_printed != Some(index) {
            let gap = if self.last_printed.is_some() { "\n" } else { "" };
            out.print(&format!("{gap}==> {} <==\n", self.files[index].name));
            self.last_printed = Some(index);
        }
    }
}

impl Guest for Follow {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let mut reader = FileReader::new(READ_BYTES);
        for index in 0..self.files.len() {
            if let Err(refusal) = self.poll(index, &mut reader, ctx) {
                return refuse(&refusal, ctx);
            }
        }
        self.filter = None;

        if !self.retries && self.files.iter().all(|file| file.seen.is_none()) {
            ctx.out.eprintln(match self.flavour {
                Flavour::Gnu => "tail: no files remaining",
                Flavour::Busybox => "tail: no files",
            });
            return Step::exit(1);
        }
        Step::until(Some(ctx.now() + FOLLOW_PERIOD))
    }
}

/// Whether a name stands for a file with stored bytes, as opposed to a stream.
pub(super) fn is_stored(file: &str) -> bool {
    file != "-"
        && !file.starts_with("/proc/")
        && (!file.starts_with("/dev/") || file.starts_with("/dev/shm/"))
}

/// Runs a filter over a whole file.
fn apply(mut filter: Box<dyn Filter>, bytes: &[u8], out: &mut Vec<u8>) {
    if filter.profile().takes_bytes {
        filter.on_input(bytes, out);
    } else {
        for line in lines(bytes) {
            if line.end.is_empty() {
                filter.on_unended_line(line.text, out);
            } else {
                filter.on_input(line.text, out);
            }
        }
    }
    filter.on_end(out);
}
