//! Formats replies as `redis-cli` does: for a terminal, raw, or as CSV. Source: recordings of 8.8.

use super::options::Format;
use crate::server::resp::Reply;

/// Includes the final newline.
pub(super) fn format_reply(reply: &Reply, format: Format) -> Vec<u8> {
    let mut out = Vec::new();
    match format {
        Format::Pretty => write_pretty(reply, "", &mut out),
        Format::Csv => {
            write_csv(reply, &mut out);
            out.push(b'\n');
        }
        Format::Raw => {
            write_raw(reply, &mut out);
            out.push(b'\n');
            // The real one leaves an empty line after an error.
            if matches!(reply, Reply::Error(_)) {
                out.push(b'\n');
            }
        }
    }
    out
}

fn write_raw(reply: &Reply, out: &mut Vec<u8>) {
    match reply {
        Reply::Nil => {}
        Reply::Status(word) => out.extend_from_slice(word.as_bytes()),
        Reply::ReceivedStatus(text) | Reply::Text(text) => out.extend_from_slice(text),
        Reply::Error(text) => out.extend_from_slice(text.as_bytes()),
        Reply::Integer(number) => out.extend_from_slice(number.to_string().as_bytes()),
        Reply::List(list) => {
            for (index, reply) in list.iter().enumerate() {
                if index > 0 {
                    out.push(b'\n');
                }
                write_raw(reply, out);
            }
        }
    }
}

/// `indent` is the width that the indexes of the enclosing arrays take.
fn write_pretty(reply: &Reply, indent: &str, out: &mut Vec<u8>) {
    match reply {
        Reply::Nil => out.extend_from_slice(b"(nil)\n"),
        Reply::Status(word) => out.extend_from_slice(format!("{word}\n").as_bytes()),
        Reply::ReceivedStatus(text) => {
            out.extend_from_slice(text);
            out.push(b'\n');
        }
        Reply::Text(text) => {
            write_quoted(text, out);
            out.push(b'\n');
        }
        Reply::Error(text) => out.extend_from_slice(format!("(error) {text}\n").as_bytes()),
        Reply::Integer(number) => out.extend_from_slice(format!("(integer) {number}\n").as_bytes()),
        Reply::List(list) if list.is_empty() => out.extend_from_slice(b"(empty array)\n"),
        Reply::List(list) => {
            let width = list.len().to_string().len();
            for (reply, number) in list.iter().zip(1..) {
                // A nested array starts on the line of its index.
                let indent_here = if number == 1 { "" } else { indent };
                out.extend_from_slice(format!("{indent_here}{number:>width$}) ").as_bytes());
                write_pretty(reply, &format!("{indent}{}", " ".repeat(width + 2)), out);
            }
        }
    }
}

fn write_csv(reply: &Reply, out: &mut Vec<u8>) {
    match reply {
        Reply::Nil => out.extend_from_slice(b"NULL"),
        Reply::Status(word) => write_quoted(word.as_bytes(), out),
        Reply::ReceivedStatus(text) | Reply::Text(text) => write_quoted(text, out),
        Reply::Error(text) => {
            out.extend_from_slice(b"ERROR,");
            write_quoted(text.as_bytes(), out);
        }
        Reply::Integer(number) => out.extend_from_slice(number.to_string().as_bytes()),
        Reply::List(list) => {
            for (index, reply) in list.iter().enumerate() {
                if index > 0 {
                    out.push(b',');
                }
                write_csv(reply, out);
            }
        }
    }
}

/// Escapes everything except printable ASCII. Source: `sdscatrepr` in `sds.c`.
fn write_quoted(text: &[u8], out: &mut Vec<u8>) {
    out.push(b'"');
    for byte in text {
        match byte {
            b'"' | b'\\' => out.extend_from_slice(&[b'\\', *byte]),
            b'\n' => out.extend_from_slice(b"\\n"),
            b'\r' => out.extend_from_slice(b"\\r"),
            b'\t' => out.extend_from_slice(b"\\t"),
            7 => out.extend_from_slice(b"\\a"),
            8 => out.extend_from_slice(b"\\b"),
            b' '..=b'~' => out.push(*byte),
            other => out.extend_from_slice(format!("\\x{other:02x}").as_bytes()),
        }
    }
    out.push(b'"');
}
