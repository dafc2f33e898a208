//! `tac`: prints the lines of each file, last first.

use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::lines::{LineBuffer, lines};
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug, Default)]
pub(crate) struct Tac {
    /// All of the current file.
    buffer: LineBuffer,
}

impl Filter for Tac {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.options("");
        invocation.inputs.open_error = open_error;
        Ok(Self::default())
    }

    fn profile(&self) -> Profile {
        Profile::BYTES
    }

    fn on_open(&mut self, _file: Option<&str>, out: &mut Vec<u8>) {
        self.on_end(out);
    }

    fn on_input(&mut self, bytes: &[u8], _out: &mut Vec<u8>) -> Demand {
        self.buffer.push(bytes);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        for line in lines(&self.buffer.take_all()).rev() {
            out.extend_from_slice(line.text);
            out.extend_from_slice(line.end);
        }
        0
    }

    fn has_overflowed(&self) -> bool {
        self.buffer.has_overflowed()
    }
}

fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match flavour {
        Flavour::Busybox => format!("{file}: {error}"),
        Flavour::Gnu => format!("failed to open '{file}' for reading: {error}"),
    }
}
