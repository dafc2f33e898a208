//! `dd`, `fallocate` and `truncate`: create zero-filled files, which is enough to fill a disk.

use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, Meta, Node, View, content};
use podlab_machine::guest::Context;
use podlab_machine::image::spec::parse_bytes;
use podlab_machine::options::Arguments;

use crate::paced::{EachOperand, Planned};

/// `4k`, `10M`, `1G`, in powers of 1024.
pub(super) fn parse_size(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[digits.len()..] {
        "" | "c" | "B" => "",
        "k" | "K" | "KiB" => "Ki",
        "M" | "MiB" => "Mi",
        "G" | "GiB" => "Gi",
        "T" | "TiB" => "Ti",
        _ => return None,
    };
    parse_bytes(&format!("{digits}{unit}"))
}

pub(crate) fn plan_fallocate(context: &mut Context<'_, '_>) -> Planned<EachOperand> {
    let is_fallocate = context.name() == "fallocate";
    let arguments = Arguments::parse(&context.argv[1..], "lso");
    let wanted = arguments.value(if is_fallocate { 'l' } else { 's' });
    let Some(size) = wanted.as_deref().and_then(parse_size) else {
        let text = match (&wanted, is_fallocate) {
            (Some(text), true) => format!("failed to parse length: '{text}'"),
            (Some(text), false) => format!("Invalid number: '{text}'"),
            (None, true) => "no length argument specified".to_owned(),
            (None, false) => "you must specify either '--size' or '--reference'".to_owned(),
        };
        context.print_error(&text);
        return Err(1);
    };

    Ok(EachOperand::new(&arguments.operands, move |operand, context, pace| {
        let path = context.path(operand);
        let result = context.view().and_then(|mut view| {
            if !is_fallocate {
                pace.count_bytes(shorten(&mut view, &path, size)?);
            }
            lengthen(&mut view, &path, size)
        });
        let Err(error) = result else { return 0 };

        let text = if is_fallocate { "fallocate failed" } else { operand };
        context.print_error(&format!("{text}: {error}"));
        1
    }))
}

/// Cuts a file that is longer than `size` down to what it stores of its first `size` bytes. Returns
/// how many bytes that has copied.
fn shorten(view: &mut View<'_>, path: &str, size: u64) -> Result<usize, Errno> {
    let Ok(NodeRef::File(file)) = view.find(path) else { return Ok(0) };
    if file.len() <= size {
        return Ok(0);
    }

    let kept = content::part(file, 0, size.min(file.bytes().len() as u64) as usize);
    let meta = Meta { modified: view.now, ..file.meta };
    view.put_node(path, Node::File(content::file_of(&kept, meta)))?;
    Ok(kept.len())
}

/// Creates a file if it is missing, and adds zeros until it has `size` bytes.
fn lengthen(view: &mut View<'_>, path: &str, size: u64) -> Result<(), Errno> {
    view.touch(path)?;
    let NodeRef::File(file) = view.find(path)? else { return Err(Errno::IsDirectory) };

    let missing = size.saturating_sub(file.len());
    if view.write_zeros(path, missing)? == missing { Ok(()) } else { Err(Errno::NoSpace) }
}

/// `dd if=/dev/zero of=file bs=1M count=10`: fills a disk with zeros that are not stored.
pub(crate) fn dd(context: &mut Context<'_, '_>) -> i32 {
    let argv = context.argv;
    let size = dd_operand(argv, "bs").map_or(Some(512), parse_size);
    let count = dd_operand(argv, "count").and_then(|count| count.parse::<u64>().ok());
    let (Some("/dev/zero" | "/dev/urandom"), Some(target), Some(size)) =
        (dd_operand(argv, "if"), dd_operand(argv, "of"), size)
    else {
        context.print_error("podlab models dd from /dev/zero and /dev/urandom only");
        return 1;
    };

    let wanted = count.map_or(u64::MAX, |count| count.saturating_mul(size));
    let file = context.path(target);
    let result = context.view().and_then(|mut view| {
        view.truncate(&file)?;
        view.write_zeros(&file, wanted)
    });
    let (written, error) = match result {
        Ok(written) => (written, (written < wanted).then_some(Errno::NoSpace)),
        Err(error) => (0, Some(error)),
    };

    if let Some(error) = error {
        context.print_error(&format!("error writing '{target}': {error}"));
    }

    // The record that did not fit still counts as read.
    let out = written / size.max(1);
    let read = out + u64::from(error == Some(Errno::NoSpace));
    let records = format!("{read}+0 records in\n{out}+0 records out\n");
    if dd_operand(argv, "status") != Some("none") {
        context.err.extend_from_slice(records.as_bytes());
    }
    i32::from(error.is_some())
}

/// The value of `name=value` on the command line of `dd`.
pub(crate) fn dd_operand<'a>(argv: &'a [String], name: &str) -> Option<&'a str> {
    argv[1..].iter().find_map(|arg| arg.strip_prefix(name)?.strip_prefix('='))
}
