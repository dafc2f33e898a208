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

    let is_selected = |letter: &char| who.is_empty() || who.contains('a') || who.contains(*letter);
    let shifts: Vec<u16> = [('u', 6), ('g', 3), ('o', 0)]
        .into_iter()
        .filter(|(it, _)| is_selected(it))
        .map(|it| it.1)
        .collect();
    let mask = |bits: u16| shifts.iter().fold(0, |mask, shift| mask | bits << shift);
    let set_ids = [('u', SETUID), ('g', SETGID)]
        .into_iter()
        .filter(|(it, _)| change.contains('s') && is_selected(it));
    let named = set_ids.fold(mask(bits), |named, (_, bit)| named | bit);

    match &change[at..=at] {
        "-" => mode & !named,
        "=" => mode & !mask(7) | named,
        _ => mode | named,
    }
}
