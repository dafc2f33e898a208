//! `tee [-a] [file…]`: copies standard input to standard output and to files.

use super::invocation::Invocation;
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug)]
pub(crate) struct Tee;

impl Filter for Tee {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let Invocation { args, inputs, .. } = invocation;
        inputs.copies = args.iter().filter(|arg| !arg.starts_with('-')).cloned().collect();
        inputs.appends_to_copies = args.iter().any(|arg| arg == "-a");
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
