//! File modes as `chmod` and `umask` write them.

use podlab_machine::fs::view::{SETGID, SETUID};

/// Permission bits after `+x`, `u=rw,go=`, `644`.
#[must_use]
pub fn apply_mode(mode: u16, change: &str) -> u16 {
    match u16::from_str_radix(change, 8) {
        Ok(bits) => bits,
        Err(_) => change.split(',').fold(mode, apply_symbolic_mode),
    }
}

/// Whether `chmod` accepts it.
#[must_use]
pub fn is_mode(change: &str) -> bool {
    if change.starts_with(|c: char| c.is_ascii_digit()) {
        return u16::from_str_radix(change, 8).is_ok_and(|bits| bits <= 0o7777);
    }
    change.split(',').all(|clause| {
        let actions = clause.trim_start_matches(['u', 'g', 'o', 'a']);
        actions.starts_with(['+', '-', '=']) && actions.chars().all(|c| "+-=rwxXstugo".contains(c))
    })
}

fn apply_symbolic_mode(mode: u16, change: &str) -> u16 {
    let Some(at) = change.find(['+', '-', '=']) else { return mode };
    let who = &change[..at];
    let bits = change[at + 1..].chars().fold(0, |bits, letter| {
        bits | match letter {
            'r' => 4,
            'w' => 2,
            'x' => 1,
            'X' if mode & 0o111 != 0 => 1,
            _ => 0,
        }
    });

    // `class` has all bits of the users that are meant, `named` those that the letters name.
    let mut class = 0;
    let mut named = 0;
    for (letter, shift, set_id) in [('u', 6, SETUID), ('g', 3, SETGID), ('o', 0, 0)] {
        if who.is_empty() || who.contains(['a', letter]) {
            class |= 7 << shift;
            named |= bits << shift;
            if change.contains('s') {
                named |= set_id;
            }
        }
    }

    match &change[at..=at] {
        "-" => mode & !named,
        "=" => mode & !class | named,
        _ => mode | named,
    }
}
