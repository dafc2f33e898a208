//! Natural sort order of mapping keys: letters by code point, digit runs by value (goyaml.v2's
//! `keyList`).

use std::cmp::Ordering;

use serde_json::Value;

type Entry<'v> = (&'v String, &'v Value);

/// Slices up to this length are sorted by insertion.
const INSERTION_MAX: usize = 20;

/// A stable merge sort. The order has cycles (`2` < `10` < `1a` < `2`), on which the sorts of the
/// standard library may panic.
pub(super) fn sort(entries: &mut [Entry<'_>]) {
    if entries.len() <= INSERTION_MAX {
        for unsorted in 1..entries.len() {
            let mut at = unsorted;
            while at > 0 && is_before(&entries[at], &entries[at - 1]) {
                entries.swap(at, at - 1);
                at -= 1;
            }
        }
        return;
    }

    let mut halves = entries.to_vec();
    let (left, right) = halves.split_at_mut(entries.len() / 2);
    sort(left);
    sort(right);

    let mut left = left.iter().peekable();
    let mut right = right.iter().peekable();
    for entry in entries {
        let from_right =
            right.next_if(|next| left.peek().is_none_or(|first| is_before(next, first)));
        *entry = *from_right.or_else(|| left.next()).expect("the halves hold every entry");
    }
}

fn is_before(one: &Entry<'_>, other: &Entry<'_>) -> bool {
    compare(one.0, other.0).is_lt()
}

fn compare(one: &str, other: &str) -> Ordering {
    let one: Vec<char> = one.chars().collect();
    let other: Vec<char> = other.chars().collect();
    let Some(at) = one.iter().zip(&other).position(|(a, b)| a != b) else {
        return one.len().cmp(&other.len());
    };

    match (one[at].is_alphabetic(), other[at].is_alphabetic()) {
        (true, true) => one[at].cmp(&other[at]),
        (true, false) => Ordering::Greater,
        (false, true) => Ordering::Less,
        (false, false) => {
            let (number, end) = number(&one, at, &other);
            let (other_number, other_end) = self::number(&other, at, &one);
            number.cmp(&other_number).then(end.cmp(&other_end)).then(one[at].cmp(&other[at]))
        }
    }
}

/// The number whose digits start at `at`, and where they end. Where one side goes on with a zero,
/// digits before it that both share count as a leading 1.
fn number(key: &[char], at: usize, other: &[char]) -> (i64, usize) {
    let meets_zero = key[at] == '0' || other[at] == '0';
    let shared = key[..at].iter().rev().take_while(|ch| ch.is_numeric());
    let mut number = i64::from(meets_zero && shared.into_iter().any(|&digit| digit != '0'));

    let digits = key[at..].iter().take_while(|ch| ch.is_numeric());
    let mut end = at;
    for &digit in digits {
        number = number
            .wrapping_mul(10)
            .wrapping_add(i64::from(u32::from(digit)) - i64::from(u32::from('0')));
        end += 1;
    }
    (number, end)
}
