//! Counts what a text becomes with its aliases written out, so that a small text cannot take all
//! memory.

use crate::limits::{DOCUMENT_BYTES, DOCUMENT_VALUES};

use super::error::ReadError;
use super::span::Place;

/// How the message of a refusal begins.
pub(super) const TOO_LARGE: &str = "too large for podlab";

/// The size of a value with everything in it, or of all that was read so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Size {
    pub(super) bytes: usize,
    pub(super) values: usize,
}

impl Size {
    pub(super) const fn of_bytes(bytes: usize) -> Self {
        Self { bytes, values: 0 }
    }

    pub(super) const fn of_one_value(bytes: usize) -> Self {
        Self { bytes, values: 1 }
    }

    pub(super) const fn plus(self, other: Self) -> Self {
        Self {
            bytes: self.bytes.saturating_add(other.bytes),
            values: self.values.saturating_add(other.values),
        }
    }
}

/// What has been used of the limits.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Budget {
    used: Size,
}

impl Budget {
    /// Call it before the memory is taken.
    pub(super) fn spend(&mut self, size: Size, place: Place) -> Result<(), ReadError> {
        self.used = self.used.plus(size);

        let limit = if self.used.bytes > DOCUMENT_BYTES {
            format!("{} MiB", DOCUMENT_BYTES >> 20)
        } else if self.used.values > DOCUMENT_VALUES {
            format!("{DOCUMENT_VALUES} values")
        } else {
            return Ok(());
        };

        let message = format!(
            "{TOO_LARGE}: with aliases written out, the input passes {limit} in line {}; split it \
                 or repeat less",
            place.line
        );
        Err(ReadError::plain(place, message))
    }
}
