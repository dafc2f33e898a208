//! The IDs of a container runtime: numbers that are shown as 64 hexadecimal digits, as containerd
//! names things.

use std::fmt::Write;

/// The same number gives the same digits; neighbours look unrelated (splitmix64).
#[must_use]
pub fn hexadecimal(number: u64) -> String {
    let mut state = number;
    let mut digits = String::with_capacity(64);
    for _ in 0..4 {
        state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        write!(digits, "{:016x}", mix(state)).expect("writing to a String cannot fail");
    }
    digits
}

fn mix(state: u64) -> u64 {
    let mixed = (state ^ (state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    mixed ^ (mixed >> 31)
}
