//! `stat`: prints file metadata.

use podlab_guest_common::format::WIDTH_MAX;
use podlab_guest_common::users::{group_names, user_names};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::{Arg, Parser};
use podlab_model::time::EPOCH_UNIX_SECONDS;

use super::ls::{FileInfo, format_mode, lstat};
use crate::files::check_operand;
use crate::paced::{EachOperand, Planned};

/// Bytes in what `stat` calls a block.
const SECTOR: u64 = 512;

pub(crate) fn plan(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let mut format = None;
    let mut files = Vec::new();
    let mut follows = false;
    let mut parser = Parser::new(&context.argv[1..]);
    while let Some(arg) = parser.next() {
        match arg {
            Arg::Short('c') | Arg::Long("format") => format = parser.value().ok(),
            Arg::Short('L') | Arg::Long("dereference") => follows = true,
            Arg::Short('t' | 'f') => {}
            // An unknown option is reported as a file that does not exist.
            _ => {
                files.push(parser.word().to_owned());
                parser.skip_word();
            }
        }
    }

    if files.is_empty() {
        context.print_error("missing operand");
        return Err(1);
    }

    let format = format.unwrap_or(DEFAULT_FORMAT).to_owned();
    Ok(EachOperand::new(&files, move |file, context, _| {
        let full = context.path(file);
        // A trailing slash names the directory that a link points to.
        let follows = follows || file.ends_with('/');
        let found = check_operand(file, context).and_then(|()| context.view()).and_then(|view| {
            let path = if follows { view.canonical(&full)? } else { full };
            lstat(&view, &path, file)
        });
        match found {
            Ok(info) => {
                let text = expand_format(&format, &info, context);
                context.print_line(&text);
                0
            }
            Err(error) => {
                let words =
                    if context.flavour == Flavour::Gnu { "cannot statx" } else { "can't stat" };
                context.print_error(&format!("{words} '{file}': {error}"));
                1
            }
        }
    }))
}

const DEFAULT_FORMAT: &str = "  File: %N\n  Size: %s\tBlocks: %b IO Block: 4096   %F\nDevice: 0,48\tInode: %i Links: 1\nAccess: (%4a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nAccess: %x\nModify: %y\nChange: %z";

/// Directives may have a width, as in `%5u`.
fn expand_format(format: &str, info: &FileInfo, context: &mut Context<'_, '_>) -> String {
    let mut out = String::new();
    let mut rest = format;
    while let Some(at) = rest.find('%') {
        out += &rest[..at];
        let digits = rest[at + 1..].bytes().take_while(u8::is_ascii_digit).count();
        let width = &rest[at + 1..at + 1 + digits];
        let Some(letter) = rest[at + 1 + digits..].chars().next() else { return out + &rest[at..] };
        rest = &rest[at + 1 + digits + letter.len_utf8()..];

        let text = directive_value(letter, info, context, format == DEFAULT_FORMAT);
        out += &match width.parse::<usize>() {
            // The mode is zero-padded, as with `%04a`.
            Ok(width) if letter == 'a' => format!("{text:0>width$}", width = width.min(WIDTH_MAX)),
            Ok(width) => format!("{text:>width$}", width = width.min(WIDTH_MAX)),
            Err(_) => text,
        };
    }
    out + rest
}

fn directive_value(
    letter: char,
    info: &FileInfo,
    context: &mut Context<'_, '_>,
    is_default_format: bool,
) -> String {
    let meta = info.meta;
    let blocks = info.disk_usage() / SECTOR;
    let seconds = EPOCH_UNIX_SECONDS + i64::try_from(meta.modified.as_secs()).unwrap_or(0);
    match letter {
        'n' => info.name.clone(),
        'N' if info.kind == 'l' && is_default_format => format!("{}{}", info.name, info.target),
        'N' if is_default_format => info.name.clone(),
        'N' if info.kind == 'l' => {
            format!("'{}' -> '{}'", info.name, info.target.trim_start_matches(" -> "))
        }
        'N' => format!("'{}'", info.name),
        's' if is_default_format => format!("{:<10}", info.size),
        's' => info.size.to_string(),
        'b' if is_default_format => format!("{blocks:<10}"),
        'b' => blocks.to_string(),
        'B' => SECTOR.to_string(),
        'a' => format!("{:o}", meta.mode),
        'A' => format_mode(info),
        'f' => format!("{:x}", kind_bits(info.kind) | u32::from(meta.mode)),
        'F' => kind_name(info).to_owned(),
        'u' => meta.owner.to_string(),
        'g' => meta.group.to_string(),
        'U' | 'G' => {
            let (number, is_user) =
                if letter == 'U' { (meta.owner, true) } else { (meta.group, false) };
            let container = context
                .kernel
                .sandbox
                .processes
                .get(&context.host)
                .and_then(|process| process.container);
            let names = container.map(|container| {
                if is_user {
                    user_names(container, context.kernel)
                } else {
                    group_names(container, context.kernel)
                }
            });
            names
                .and_then(|mut names| names.remove(&number))
                .unwrap_or_else(|| "UNKNOWN".to_owned())
        }
        'i' if is_default_format => format!("{:<10}", inode(&info.name)),
        'i' => inode(&info.name).to_string(),
        'h' => "1".to_owned(),
        'X' | 'Y' | 'Z' => seconds.to_string(),
        'x' | 'y' | 'z' => {
            let nanos = i32::try_from(meta.modified.as_micros() % 1_000_000).unwrap_or(0) * 1_000;
            let time = jiff::Timestamp::new(seconds, nanos);
            time.map(|time| {
                time.to_zoned(jiff::tz::TimeZone::UTC)
                    .strftime("%Y-%m-%d %H:%M:%S.%9f +0000")
                    .to_string()
            })
            .unwrap_or_default()
        }
        '%' => "%".to_owned(),
        other => format!("%{other}"),
    }
}

fn kind_name(info: &FileInfo) -> &'static str {
    match info.kind {
        'd' => "directory",
        'c' => "character special file",
        'l' => "symbolic link",
        _ if info.size == 0 => "regular empty file",
        _ => "regular file",
    }
}

fn kind_bits(kind: char) -> u32 {
    match kind {
        'd' => 0o040_000,
        'c' => 0o020_000,
        'l' => 0o120_000,
        _ => 0o100_000,
    }
}

/// podlab has no inode numbers; a hash of the name gives a stable one.
pub(super) fn inode(name: &str) -> u32 {
    name.bytes()
        .fold(2_166_136_261_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(16_777_619))
        % 1_000_000
}
