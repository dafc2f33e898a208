//! What the picture says about quotas.

use podlab_picture::quota::{Quota, QuotaMeter};

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;

pub fn is_exhausted(meter: &QuotaMeter) -> bool {
    meter.next.is_some() || meter.used.milli >= meter.hard.milli
}

/// `800m of 1000m`.
pub fn figure(look: &Look<'_>, meter: &QuotaMeter) -> Phrase {
    let is_milli = meter.used.text.ends_with('m');
    let hard = if is_milli { format!("{}m", meter.hard.milli) } else { meter.hard.text.clone() };
    let ink = if is_exhausted(meter) { Ink::Strong } else { Ink::Muted };
    let long = look.with("picture-of", &[("some", &meter.used.text), ("all", &hard)]);
    ink.say(long).or(ink.say(format!("{}/{}", meter.used.text, meter.hard.text)))
}

/// Orders meters: the exhausted last, and the others by how full they are.
#[must_use]
pub fn urgency(meter: &QuotaMeter) -> (bool, i128) {
    let share = i128::from(meter.used.milli) * 1_000 / i128::from(meter.hard.milli.max(1));
    (is_exhausted(meter), share)
}

/// The resource that has refused a Pod, or else the one closest to its limit.
#[must_use]
pub fn fullest(quota: &Quota) -> Option<&QuotaMeter> {
    quota
        .meters
        .iter()
        .max_by_key(|meter| (meter.next.is_some(), meter.hard.milli > 0, urgency(meter)))
}
