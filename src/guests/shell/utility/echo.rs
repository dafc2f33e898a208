//! `echo`.

use podlab_guest_common::escape::unescape_bytes;
use podlab_guest_common::escaped_bytes;
use podlab_machine::guest::Context;
use podlab_machine::image::Dialect;

/// `echo`: dash always interprets escapes and supports only `-n`; the others interpret them with
/// `-e`.
pub fn echo(context: &mut Context<'_, '_>) -> i32 {
    let mut args = &context.argv[1..];
    let is_dash = context.shell == Some(Dialect::Dash);
    let mut newline = true;
    let mut escapes = is_dash;

    while let Some(arg) = args.first() {
        let letters = arg.strip_prefix('-').unwrap_or_default();
        let known = if is_dash { "n" } else { "neE" };
        // A word with any other letter is text, and ends the options.
        if letters.is_empty() || !letters.chars().all(|letter| known.contains(letter)) {
            break;
        }
        for letter in letters.chars() {
            match letter {
                'n' => newline = false,
                letter => escapes = letter == 'e',
            }
        }
        args = &args[1..];
        if is_dash {
            // A second `-n` is an operand.
            break;
        }
    }

    let text = args.join(" ");
    let is_cut = if escapes {
        let (bytes, is_cut) = unescape_bytes(&text, true, !is_dash);
        context.out.extend(bytes);
        is_cut
    } else {
        escaped_bytes::encode(text.as_bytes(), &mut context.out);
        false
    };
    if newline && !is_cut {
        context.print("\n");
    }
    0
}
