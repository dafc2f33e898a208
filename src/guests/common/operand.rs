//! File names as a user gives them to a program: what cleaning a path would hide, and how GNU's
//! tools show a name in a message.

use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, View, path};

/// Whether the name can only be that of a directory, as `logs/` and `logs/.`.
#[must_use]
pub fn means_directory(name: &str) -> bool {
    name.ends_with('/') || name.ends_with("/.")
}

/// Refuses an empty name, and a file that is named like a directory. Source: path_resolution(7).
pub fn check(name: &str, cwd: &str, view: &View<'_>) -> Result<(), Errno> {
    if name.is_empty() {
        return Err(Errno::NotFound);
    }
    if !means_directory(name) {
        return Ok(());
    }
    match view.find(&path::absolute(cwd, name)) {
        Ok(NodeRef::File(_)) => Err(Errno::NotDirectory),
        _ => Ok(()),
    }
}

/// A name in quotes, such that a shell would read it again: `'a b'`, `"it's"`, `'a'$'\r'`.
#[must_use]
pub fn quoted(name: &str) -> String {
    if name.contains('\'') && !name.contains(|c: char| c.is_control() || "\"$`\\!".contains(c)) {
        return format!("\"{name}\"");
    }

    let mut out = String::from("'");
    let mut is_in_escapes = false;
    for c in name.chars() {
        if c.is_control() != is_in_escapes {
            is_in_escapes = c.is_control();
            out += if is_in_escapes { "'$'" } else { "''" };
        }
        match c {
            '\'' => out += r"'\''",
            '\t' | '\n' | '\r' => out.extend(c.escape_default()),
            c if c.is_control() => out += &format!("\\{:03o}", u32::from(c)),
            c => out.push(c),
        }
    }
    out + "'"
}

/// Like [`quoted`], but a name that needs no quotes gets none.
#[must_use]
pub fn quoted_if_needed(name: &str) -> String {
    let is_plain = !name.is_empty()
        && !name.starts_with(['#', '~'])
        && !name.contains(|c: char| c.is_control() || " !\"$&'()*:;<=>?[\\^`|".contains(c));
    if is_plain { name.to_owned() } else { quoted(name) }
}
