//! `dd`, `fallocate` and `truncate`: create zero-filled files, which is enough to fill a disk.

use podlab_machine::fs::Errno;
use podlab_machine::guest::Context;
use podlab_machine::image::spec::parse_bytes;
use podlab_machine::options::Arguments;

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

/// `fallocate -l size file`, `truncate -s size file…`. podlab has no sparse files, so `truncate`
/// also allocates the space.
pub fn fallocate(context: &mut Context<'_, '_>) -> i32 {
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
        return 1;
    };

    let mut status = 0;
    for operand in &arguments.operands {
        let file = context.path(operand);
        let result = context.view().and_then(|mut view| {
            let length = match view.find(&file) {
                Ok(podlab_machine::fs::view::NodeRef::File(found)) => found.len(),
                _ => 0,
            };
            if length > size && !is_fallocate {
                view.truncate(&file)?;
                return view.write_zeros(&file, size).map(|written| written == size);
            }
            view.touch(&file)?;
            let missing = size.saturating_sub(length);
            view.write_zeros(&file, missing).map(|written| written == missing)
        });

        if let Some(error) =
            result.map_or_else(Some, |is_done| (!is_done).then_some(Errno::NoSpace))
        {
            let text =
                if is_fallocate { "fallocate failed".to_owned() } else { operand.to_string() };
            context.print_error(&format!("{text}: {error}"));
            status = 1;
        }
    }
    status
}

/// `dd if=/dev/zero of=file bs=1M count=10`: fills a disk with zeros that are not stored.
pub fn dd(context: &mut Context<'_, '_>) -> i32 {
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
