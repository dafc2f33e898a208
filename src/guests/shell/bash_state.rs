//! The part of a shell's state that only bash has.

use crate::builtin::shopt::Shopts;

#[derive(Clone, Debug, Default)]
pub(crate) struct BashState {
    pub(crate) shopts: Shopts,
}
