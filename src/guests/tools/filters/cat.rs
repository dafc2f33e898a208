//! `cat`: copies its inputs.

use super::invocation::Invocation;
use super::{Demand, Filter, Profile};

#[derive(Clone, Debug)]
pub(crate) struct Cat;

impl Filter for Cat {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        invocation.options("");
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
