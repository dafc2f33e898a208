//! `tar` as a process: it reads an archive to its end before it lists or unpacks it.

use podlab_machine::guest::{CommandError, Context, FileReader, Guest, GuestContext, Pace, Step};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::WaitReason;
use podlab_model::limits::READ_BYTES;

use super::{Creation, Extraction, Tar, failure_code};
use crate::paced::{self, FileWork};
use crate::run::{Completed, standard_input};
use crate::whole_input::refuse;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let flavour = context.flavour;
    let tar = Tar::parse(&context.argv[1..]).map_err(|text| (failure_code(flavour), text))?;
    let Some(file) = tar.input() else {
        return Ok(match Creation::plan(tar, context) {
            Ok(creation) => paced::guest(creation, context),
            Err(code) => Completed::boxed(context, code),
        });
    };

    let input = if file == "-" {
        standard_input(context.host, context.kernel)
    } else {
        let path = context.path(file);
        let open = context.kernel.open_path(context.host, &path, OpenMode::Read);
        // With a descriptor, the file is closed when the process exits.
        open.inspect(|open| _ = context.kernel.install_descriptor(context.host, *open))
    };
    let input = input.map_err(|error| match context.flavour {
        Flavour::Gnu => {
            (2, format!("{file}: Cannot open: {error}\ntar: Error is not recoverable: exiting now"))
        }
        Flavour::Busybox => (1, format!("can't open '{file}': {error}")),
    })?;
    let reader = FileReader::new(READ_BYTES);
    Ok(paced::guest(Stage::Reading { tar, input, reader, archive: Vec::new() }, context))
}

#[derive(Clone, Debug)]
enum Stage {
    Reading { tar: Tar, input: OpenId, reader: FileReader, archive: Vec<u8> },
    Extracting(Extraction),
}

impl FileWork for Stage {
    fn advance(&mut self, context: &mut Context<'_, '_>, pace: &mut Pace) -> Result<(), Step> {
        let (tar, input, reader, archive) = match self {
            Self::Reading { tar, input, reader, archive } => (tar, *input, reader, archive),
            Self::Extracting(extraction) => return extraction.advance(context, pace),
        };

        match context.kernel.read(input, usize::MAX) {
            Ok(ReadOutcome::Bytes(bytes)) => {
                let ctx = &mut GuestContext::new(context.host, context.kernel);
                reader.hold(&tar.archive, bytes.len() as u64).map_err(|it| refuse(&it, ctx))?;
                archive.extend_from_slice(&bytes);
                reader.pace.pause(ctx.host, ctx.kernel)
            }
            Ok(ReadOutcome::WouldBlock(pipe)) => Err(Step::Wait(WaitReason::Pipe(pipe), None)),
            // After an error the archive is short, and the extraction says so.
            Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => {
                let extraction = Extraction::plan(tar.clone(), std::mem::take(archive), context);
                *self = Self::Extracting(extraction.map_err(Step::exit)?);
                Ok(())
            }
        }
    }

    fn held_bytes(&self) -> u64 {
        match self {
            Self::Reading { archive, .. } => archive.len() as u64,
            Self::Extracting(extraction) => extraction.held_bytes(),
        }
    }
}
