//! `crictl logs`.

use podlab_engine::SimDuration;
use podlab_machine::cri::{ContainerState, LogLine, LogStream};
use podlab_machine::guest::Context;
use podlab_machine::guest::format_instant;
use podlab_machine::kernel::Container;

use super::flags::Flags;
use super::{Error, containers, eprint_line, find_container};

pub(super) fn print(context: &mut Context<'_, '_>, flags: &Flags<'_>) -> Result<(), Error> {
    let stream = stream(flags)?;
    let span = flags.text("since").map(|text| {
        SimDuration::parse(text).ok_or_else(|| Error::NotModelled(format!("--since {text}")))
    });
    let span = span.transpose()?;

    let mut container = find_container(context, flags.operands.first().ok_or(Error::NoId)?)?;
    if flags.is_on("previous") {
        container = previous(container, context)?;
    }

    let now = context.kernel.now;
    let skipped =
        flags.count("tail").map_or(0, |tail| container.log.lines().count().saturating_sub(tail));
    let mut text = String::new();
    for line in container.log.lines().skip(skipped) {
        let is_wanted = stream.is_none_or(|stream| stream == line.stream)
            && span.is_none_or(|span| now.since(line.at) <= span);
        if is_wanted {
            text += &format_line(line, flags.is_on("timestamps"));
        }
    }

    let would_follow = flags.is_on("follow") && container.state == ContainerState::Running;
    context.out.extend(text.bytes().take(flags.count("limit-bytes").unwrap_or(usize::MAX)));
    if would_follow {
        eprint_line(
            "podlab: crictl logs --follow is not modelled; this is the log so far",
            context,
        );
    }
    Ok(())
}

/// `None` for both.
fn stream(flags: &Flags<'_>) -> Result<Option<LogStream>, Error> {
    let stream = match flags.text("stream") {
        None => return Ok(None),
        Some("stdout") => LogStream::Stdout,
        Some("stderr") => LogStream::Stderr,
        Some(other) => {
            let text = format!("invalid stream {other:?}, must be \"stdout\" or \"stderr\"");
            return Err(Error::Invalid(text));
        }
    };

    if flags.text("tail").is_some() {
        return Err(Error::Invalid("--tail and --stream are mutually exclusive".to_owned()));
    }
    Ok(Some(stream))
}

/// The attempt before this one.
fn previous<'c>(
    container: &Container,
    context: &'c Context<'_, '_>,
) -> Result<&'c Container, Error> {
    let name = &container.config.name;
    let found = containers(context).find(|other| {
        other.sandbox == container.sandbox
            && other.config.name == *name
            && other.config.attempt + 1 == container.config.attempt
    });
    found.ok_or_else(|| Error::Invalid(format!("previous terminated container {name} not found")))
}

fn format_line(line: &LogLine, has_time: bool) -> String {
    if !has_time {
        return format!("{}\n", line.text);
    }
    format!("{} {}\n", format_instant(line.at), line.text)
}
