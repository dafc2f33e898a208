//! What released versions had in this crate and podlab no longer uses.

use podlab_client::Delta;
use podlab_engine::SimTime;

use super::{ConnectionSource, Load, LoadSource, Network};

#[deprecated(note = "renamed to `LoadSource`")]
pub type LoadStand = LoadSource;
#[deprecated(note = "renamed to `ConnectionSource`")]
pub type Asker<'a> = ConnectionSource<'a>;

impl Network {
    #[deprecated(note = "renamed to `apply_delta`")]
    pub fn learn(&mut self, delta: &Delta, now: SimTime) {
        self.apply_delta(delta, now);
    }
}

impl Load {
    #[deprecated(note = "renamed to `throttled`")]
    pub fn held(&self) -> u64 {
        self.throttled()
    }
}
