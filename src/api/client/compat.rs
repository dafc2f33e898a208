//! What released versions had in this crate and podlab no longer uses.

use super::component::EffectBuffer;

#[deprecated(note = "renamed to `EffectBuffer`")]
pub type Desk = EffectBuffer;
