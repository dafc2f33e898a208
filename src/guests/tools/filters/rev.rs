//! `rev`: reverses the characters of each line.

use podlab_guest_common::escaped_bytes;
use podlab_machine::fs::Errno;
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::lines::{LineBuffer, lines};
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug, Default)]
pub(crate) struct Rev {
    buffer: LineBuffer,
}

impl Filter for Rev {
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

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        self.buffer.push(bytes);
        let complete = self.buffer.take_complete();
        reverse(&complete, out);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        let rest = self.buffer.take_all();
        reverse(&rest, out);
        0
    }

    fn has_overflowed(&self) -> bool {
        self.buffer.has_overflowed()
    }
}

fn reverse(bytes: &[u8], out: &mut Vec<u8>) {
    for line in lines(bytes) {
        let reversed: String = escaped_bytes::decode(line.text).chars().rev().collect();
        escaped_bytes::encode(reversed.as_bytes(), out);
        out.extend_from_slice(line.end);
    }
}

fn open_error(file: &str, error: Errno, flavour: Flavour) -> String {
    match flavour {
        Flavour::Busybox => format!("{file}: {error}"),
        Flavour::Gnu => format!("cannot open {file}: {error}"),
    }
}
