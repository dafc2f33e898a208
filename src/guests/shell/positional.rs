//! Positional parameters (`$1`, `$2`…), cheap to clone and to shift.

use std::ops::Deref;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct Positional {
    args: Arc<[String]>,
    shifted: usize,
}

impl Positional {
    pub(crate) fn shift(&mut self, count: usize) {
        self.shifted = (self.shifted + count).min(self.args.len());
    }
}

impl Deref for Positional {
    type Target = [String];

    fn deref(&self) -> &[String] {
        &self.args[self.shifted..]
    }
}

impl From<Vec<String>> for Positional {
    fn from(args: Vec<String>) -> Self {
        Self { args: args.into(), shifted: 0 }
    }
}

impl From<&[String]> for Positional {
    fn from(args: &[String]) -> Self {
        Self { args: args.into(), shifted: 0 }
    }
}
