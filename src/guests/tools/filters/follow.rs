//! `tail -f` and `tail -F` on files: prints their ends, then whatever is appended.

use podlab_engine::SimDuration;
use podlab_machine::guest::{Guest, GuestContext, Output, Step};
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::lines::lines;
use super::{Filter, head};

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
    seen: Option<usize>,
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
    fn poll(&mut self, index: usize, ctx: &mut GuestContext<'_, '_>) {
        let is_first_step = self.filter.is_some();
        let FollowedFile { name, seen } = &mut self.files[index];
        let was_missing = seen.is_none() && !is_first_step;
        if was_missing && !self.retries {
            return;
        }

        let bytes = match ctx.read(name) {
            Ok(bytes) => bytes,
            Err(error) => {
                if is_first_step {
                    let text = head::open_error(name, error, self.flavour);
                    ctx.out.eprintln(&format!("tail: {text}"));
                }
                if self.retries {
                    *seen = None;
                }
                return;
            }
        };
        if was_missing {
            ctx.out.eprintln(&match self.flavour {
                Flavour::Gnu => format!("tail: '{name}' has appeared;  following new file"),
                Flavour::Busybox => format!("tail: {name} has appeared; following end of new file"),
            });
        }

        // A file that has shrunk is read from its beginning.
        let new = bytes.get(seen.unwrap_or(0)..).unwrap_or(&bytes);
        *seen = Some(bytes.len());

        if is_first_step || !new.is_empty() {
            self.print_title(index, &mut ctx.out);
        }
        match &self.filter {
            Some(filter) => apply(filter.clone(), new, &mut ctx.out.stdout),
            None => ctx.out.stdout.extend_from_slice(new),
        }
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
        for index in 0..self.files.len() {
            self.poll(index, ctx);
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
            filter.on_input(line.text, out);
        }
    }
    filter.on_end(out);
}
