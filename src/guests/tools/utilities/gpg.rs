//! `gpg --dearmor`, with which guides install the key of a package repository. Judged by GnuPG 2.2.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use podlab_machine::guest::{CommandError, Context, Guest};

use crate::usage::CommandLine;
use crate::whole_input::{Input, WholeInput};

const FAILED: i32 = 2;

pub(crate) fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    if !line.has("--dearmor") || line.operands.len() > 1 {
        return Err((FAILED, "podlab models only: gpg --dearmor [-o FILE] [FILE]".to_owned()));
    }
    Ok(WholeInput::of_operands(context, dearmor))
}

fn dearmor(line: &CommandLine, inputs: Vec<Input>, context: &mut Context<'_, '_>) -> i32 {
    let [Input { name, bytes }] = &inputs[..] else { unreachable!("there is one input") };
    let content = match bytes {
        Ok(bytes) => armored_content(&String::from_utf8_lossy(bytes)),
        Err(error) => return fail(&format!("can't open '{name}': {error}"), context),
    };
    let Some(content) = content else { return fail("no valid OpenPGP data found.", context) };

    let beside_input = (name != "-").then(|| format!("{name}.gpg"));
    let file = line.value("-o").or(beside_input.as_deref()).filter(|file| *file != "-");
    let Some(file) = file else {
        context.out.extend(content);
        return 0;
    };

    // On a terminal the real one asks whether to overwrite a file.
    let path = context.path(file);
    let exists = context.view().is_ok_and(|view| view.find(&path).is_ok());
    if exists && !line.has("--yes") {
        return fail("dearmoring failed: File exists", context);
    }

    match context.view().and_then(|mut view| view.write(&path, None, &content)) {
        Ok(_) => 0,
        Err(error) => fail(&format!("can't create '{file}': {error}"), context),
    }
}

/// The base64 between the headers and the checksum. Source: RFC 4880, section 6.2.
fn armored_content(text: &str) -> Option<Vec<u8>> {
    let mut lines = text.lines().map(str::trim_end);
    lines.find(|line| line.starts_with("-----BEGIN PGP "))?;
    lines.find(|line| line.is_empty())?;

    let encoded: String = lines.take_while(|line| !line.starts_with(['=', '-'])).collect();
    STANDARD.decode(encoded).ok()
}

fn fail(message: &str, context: &mut Context<'_, '_>) -> i32 {
    context.print_error(message);
    FAILED
}
