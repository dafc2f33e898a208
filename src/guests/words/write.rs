//! `write FILE`: standard input becomes a file.

use podlab_guest_common::stdio::LineReader;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{Guest, GuestContext, Step};
use podlab_machine::ready;

#[derive(Clone, Debug)]
pub(crate) struct WriteFile {
    name: String,
    input: LineReader,
}

impl WriteFile {
    pub(crate) fn new(name: &str) -> Self {
        Self { name: name.to_owned(), input: LineReader::default() }
    }

    fn save(&self, bytes: &[u8], ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
        let path = ctx.absolute_path(&self.name);
        for (end, _) in path.match_indices('/').skip(1) {
            if ctx.list(&path[..end]).is_err() {
                ctx.make_directory(&path[..end], 0o755)?;
            }
        }

        // As among the files of a scenario, a script may be executed.
        let execute = if bytes.starts_with(b"#!") { 0o111 } else { 0 };
        let mut view = ctx.view()?;
        view.truncate(&path)?;
        view.write(&path, None, bytes)?;
        view.set_meta(&path, |meta| meta.mode |= execute)
    }
}

impl Guest for WriteFile {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let bytes = ready!(self.input.read_to_end(ctx.host, ctx.kernel));
        let Err(error) = self.save(&bytes, ctx) else { return Step::exit(0) };

        ctx.out.eprintln(&format!("write: {}: {error}", self.name));
        Step::exit(1)
    }
}
