//! File modes as `chmod` and `umask` write them.

use podlab_machine::fs::view::{SETGID, SETUID};

const STICKY: u16 = 0o1000;

/// Permission bits after `+x`, `u=rw,go=`, `644`.
#[must_use]
pub fn apply_mode(mode: u16, change: &str) -> u16 {
    apply_mode_within(mode, change, 0)
}

/// Like [`apply_mode`], but a clause that names no users, such as `+w`, spares the bits of `umask`.
#[must_use]
pub fn apply_mode_within(mode: u16, change: &str, umask: u16) -> u16 {
    match u16::from_str_radix(change, 8) {
        Ok(bits) => bits,
        Err(_) => change.split(',').fold(mode, |mode, clause| apply_clause(mode, clause, umask)),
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

/// One clause, such as `go+r-w`.
fn apply_clause(mut mode: u16, clause: &str, umask: u16) -> u16 {
    let mut actions = clause.trim_start_matches(['u', 'g', 'o', 'a']);
    let who = &clause[..clause.len() - actions.len()];
    let affected = who.chars().fold(if who.is_empty() { 0o7777 } else { 0 }, |bits, letter| {
        bits | match letter {
            'u' => SETUID | 0o700,
            'g' => SETGID | 0o070,
            'o' => STICKY | 0o007,
            _ => 0o7777,
        }
    });
    let allowed = if who.is_empty() { !umask } else { affected };

    while let Some(rest) = actions.strip_prefix(['+', '-', '=']) {
        let (letters, next) = rest.split_at(rest.find(['+', '-', '=']).unwrap_or(rest.len()));
        let named = letters.chars().fold(0, |bits, letter| bits | bits_of(letter, mode)) & allowed;
        mode = match &actions[..1] {
            "-" => mode & !named,
            "=" => mode & !(affected & 0o777) | named,
            _ => mode | named,
        };
        actions = next;
    }
    mode
}

/// What a letter means for the owner, the group and the others together.
fn bits_of(letter: char, mode: u16) -> u16 {
    match letter {
        'r' => 0o444,
        'w' => 0o222,
        'x' => 0o111,
        'X' if mode & 0o111 != 0 => 0o111,
        's' => SETUID | SETGID,
        't' => STICKY,
        'u' => (mode >> 6 & 7) * 0o111,
        'g' => (mode >> 3 & 7) * 0o111,
        'o' => (mode & 7) * 0o111,
        _ => 0,
    }
}
