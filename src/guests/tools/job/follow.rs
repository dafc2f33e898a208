//! `tail -f` and `tail -F` on files: prints their ends, then whatever is appended.

use crate::filter::Filter;
use podlab_engine::SimDuration;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Guest, GuestContext};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::run::Step;

/// The default of `tail -s`.
const PERIOD: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug)]
pub(crate) struct Follow {
    /// Each with the number of bytes seen; `None` while it cannot be read.
    files: Vec<(String, Option<usize>)>,
    /// Selects what is printed at first.
    filter: Option<Box<Filter>>,
    /// `-F`
    retries: bool,
    is_gnu: bool,
    last_printed: Option<usize>,
}

impl Follow {
    pub(crate) fn new(
        files: Vec<String>,
        filter: Filter,
        args: &[String],
        flavour: Flavour,
    ) -> Self {
        Self {
            files: files.into_iter().map(|file| (file, None)).collect(),
            filter: Some(Box::new(filter)),
            retries: args
                .iter()
                .any(|arg| arg == "--retry" || arg.starts_with('-') && arg.contains('F')),
            is_gnu: flavour == Flavour::Gnu,
            last_printed: None,
        }
    }
}

impl Guest for Follow {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        let filter = self.filter.take();
        let has_titles = self.files.len() > 1;
        for (index, (file, seen)) in self.files.iter_mut().enumerate() {
            if seen.is_none() && filter.is_none() && !self.retries {
                continue;
            }
            let bytes = match GuestContext::new(host, kernel).read(file) {
                Ok(bytes) => bytes,
                Err(error) => {
                    if filter.is_some() {
                        out.eprint(&cannot_open(file, error, self.is_gnu));
                    }
                    *seen = seen.filter(|_| !self.retries);
                    continue;
                }
            };
            if seen.is_none() && filter.is_none() {
                let text = if self.is_gnu {
                    format!("tail: '{file}' has appeared;  following new file\n")
                } else {
                    format!("tail: {file} has appeared; following end of new file\n")
                };
                out.eprint(&text);
            }
            // A file that has shrunk is read from its beginning.
            let new = bytes.get(seen.replace(bytes.len()).unwrap_or(0)..).unwrap_or(&bytes);
            if has_titles
                && (filter.is_some() || !new.is_empty())
                && self.last_printed != Some(index)
            {
                let gap = if self.last_printed.replace(index).is_some() { "\n" } else { "" };
                out.print(&format!("{gap}==> {file} <==\n"));
            }
            match filter.clone() {
                Some(filter) => apply(*filter, new, &mut out.stdout),
                None => out.stdout.extend_from_slice(new),
            }
        }
        if !self.retries && self.files.iter().all(|(_, seen)| seen.is_none()) {
            out.eprint(if self.is_gnu { "tail: no files remaining\n" } else { "tail: no files\n" });
            return Step::exit(1);
        }
        Step::Wait(WaitReason::Time, Some(kernel.now + PERIOD))
    }
}

fn cannot_open(file: &str, error: Errno, is_gnu: bool) -> String {
    if is_gnu {
        format!("tail: cannot open '{file}' for reading: {error}\n")
    } else {
        format!("tail: can't open '{file}': {error}\n")
    }
}

fn apply(mut filter: Filter, bytes: &[u8], out: &mut Vec<u8>) {
    if filter.takes_bytes() {
        filter.feed_bytes(bytes, out);
    } else {
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            filter.feed_line(line.strip_suffix(b"\n").unwrap_or(line), out);
        }
    }
    filter.finish(out);
}
