//! `tar` as a process: it reads an archive to its end before it lists or unpacks it.

use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::WaitReason;

use super::{Tar, failure_code};
use crate::run::{Completed, standard_input, take_output};

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let flavour = context.flavour;
    let tar = Tar::parse(&context.argv[1..]).map_err(|text| (failure_code(flavour), text))?;
    let Some(file) = tar.input() else {
        let code = tar.run(&[], context);
        return Ok(Completed::boxed(context, code));
    };

    let input = if file == "-" {
        standard_input(context.host, context.kernel)
    } else {
        let path = context.path(file);
        context.kernel.open_path(context.host, &path, OpenMode::Read)
    };
    let input = input.map_err(|error| (1, format!("can't open '{file}': {error}")))?;
    Ok(Box::new(ArchiveReader { tar, flavour, input, archive: Vec::new() }))
}

#[derive(Clone, Debug)]
struct ArchiveReader {
    tar: Tar,
    flavour: Flavour,
    input: OpenId,
    /// What has been read so far.
    archive: Vec<u8>,
}

impl Guest for ArchiveReader {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        match ctx.kernel.read(self.input, usize::MAX) {
            Ok(ReadOutcome::Bytes(bytes)) => {
                self.archive.extend(bytes);
                Step::Again
            }
            Ok(ReadOutcome::WouldBlock(pipe)) => Step::Wait(WaitReason::Pipe(pipe), None),
            // After an error the archive is short, and `Tar::run` says so.
            Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => {
                let argv = ctx.argv();
                let env = ctx.env();
                let mut context = Context::new(ctx.kernel, ctx.host, &argv, self.flavour, env);
                let code = self.tar.run(&self.archive, &mut context);
                ctx.out = take_output(&mut context);
                Step::exit(code)
            }
        }
    }
}
