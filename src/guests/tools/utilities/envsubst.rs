//! `envsubst`: replaces `$NAME` and `${NAME}` in a text. Judged by gettext 0.21.

use podlab_machine::guest::{CommandError, Context, Guest};
use podlab_model::limits::TOOL_INPUT_BYTES;

use crate::run::Completed;
use crate::usage::CommandLine;
use crate::whole_input::{Input, WholeInput};

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    match (&line.operands[..], line.has("-v")) {
        ([_, _, ..], _) => Err((1, "too many arguments".to_owned())),
        ([], true) => Err((1, "missing arguments".to_owned())),
        ([format], true) => {
            for name in names(format) {
                context.print_line(name);
            }
            Ok(Completed::boxed(context, 0))
        }
        (_, false) => Ok(WholeInput::of_files(vec!["-".to_owned()], context, substitute)),
    }
}

fn substitute(line: &CommandLine, inputs: Vec<Input>, context: &mut Context<'_, '_>) -> i32 {
    let wanted = line.operands.first().map(|format| names(format));
    let text = inputs.into_iter().flat_map(|input| input.bytes).next().unwrap_or_default();

    let mut rest = &text[..];
    while let Some(first) = rest.first() {
        let found = reference(rest)
            .filter(|(name, _)| wanted.as_ref().is_none_or(|wanted| wanted.contains(name)));
        let Some((name, length)) = found else {
            context.out.push(*first);
            rest = &rest[1..];
            continue;
        };

        context.out.extend(context.env.get(name).map_or("", String::as_str).bytes());
        rest = &rest[length..];
        if context.out.len() as u64 > TOOL_INPUT_BYTES {
            context.out = Vec::new();
            context.print_error("the result is larger than podlab stores");
            return 1;
        }
    }
    0
}

/// The variables that a text refers to.
fn names(text: &str) -> Vec<&str> {
    let references =
        text.match_indices('$').filter_map(|(at, _)| reference(&text.as_bytes()[at..]));
    references.map(|(name, _)| name).collect()
}

/// The name of the variable that `text` begins with, and the length of the reference.
fn reference(text: &[u8]) -> Option<(&str, usize)> {
    let start = match text {
        [b'$', b'{', ..] => 2,
        [b'$', ..] => 1,
        _ => return None,
    };
    let word = text[start..].iter().take_while(|c| c.is_ascii_alphanumeric() || **c == b'_');
    let end = start + word.count();

    let name = std::str::from_utf8(&text[start..end]).ok()?;
    if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    match start {
        1 => Some((name, end)),
        _ => (text.get(end) == Some(&b'}')).then_some((name, end + 1)),
    }
}
