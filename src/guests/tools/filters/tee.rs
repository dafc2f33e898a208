//! `tee [-a] [file…]`: copies standard input to standard output and to files.

use podlab_machine::options::{Arg, Parser};

use super::invocation::Invocation;
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug)]
pub(crate) struct Tee;

impl Filter for Tee {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let Invocation { args, inputs, .. } = invocation;
        for arg in Parser::new(args) {
            match arg {
                Arg::Short('a') | Arg::Long("append") => inputs.appends_to_copies = true,
                Arg::Operand(file) if file != "-" => inputs.copies.push(file.to_owned()),
                _ => {}
            }
        }
        Ok(Self)
    }

    fn profile(&self) -> Profile {
        Profile::COPY
    }

    fn on_input(&mut self, bytes: &[u8], out: &mut Vec<u8>) -> Demand {
        out.extend_from_slice(bytes);
        Demand::More
    }
}
