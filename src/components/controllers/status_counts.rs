//! Numbers of Pods, in the form in which statuses hold them.

/// `None` for 0, as Go's `omitempty` leaves it out.
pub(crate) fn omit_zero(count: i32) -> Option<i32> {
    (count != 0).then_some(count)
}

/// Saturates, although no cluster has that many objects.
pub(crate) fn to_i32(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}
