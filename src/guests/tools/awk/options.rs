//! The command line of `awk`.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_machine::guest::{CommandError, Context};
use podlab_machine::image::executable::Flavour;
use podlab_machine::options::{Arg, Parser};

use super::bytecode::{Code, slot};
use super::compile::compile;
use super::interpreter::Awk;
use super::lexer::unescape;
use super::parse::{SyntaxError, parse};
use super::value::Value;
use crate::whole_input::read_option_file;

#[derive(Default)]
struct Options {
    program: Option<String>,
    separator: Option<String>,
    variables: Vec<(String, String)>,
    operands: Vec<String>,
}

impl Awk {
    /// Parses the command line and compiles the program.
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let flavour = context.flavour;
        let options = parse_options(context)?;
        let Some(program) = options.program else {
            return Err((if flavour == Flavour::Gnu { 2 } else { 1 }, usage(flavour).to_owned()));
        };
        let code = compile_program(&program, flavour)?;

        let mut awk = Self::with_code(code, flavour, Arc::clone(&context.env));
        if let Some(separator) = options.separator {
            let text = if separator == "t" { "\t".to_owned() } else { unescape(&separator) };
            awk.set_global(slot::FS, Value::from_text(text));
        }
        for (name, value) in options.variables {
            awk.assign(&name, &value);
        }

        let args: Vec<String> =
            [context.name().to_owned()].into_iter().chain(options.operands.clone()).collect();
        awk.set_arguments(&args);
        awk.files = VecDeque::from(options.operands);
        Ok(awk)
    }
}

fn parse_options(context: &mut Context<'_, '_>) -> Result<Options, CommandError> {
    let mut options = Options::default();
    let mut parser = Parser::new(&context.argv[1..]);
    while let Some(arg) = parser.next_option() {
        let Arg::Short(letter @ ('F' | 'v' | 'f' | 'e')) = arg else {
            return Err((2, format!("not an option: {}", parser.word())));
        };

        let value = parser.value().unwrap_or("");
        match letter {
            'F' => options.separator = Some(value.to_owned()),
            'v' => {
                let (name, value) =
                    value.split_once('=').ok_or((2, format!("improper assignment: -v {value}")))?;
                options.variables.push((name.to_owned(), value.to_owned()));
            }
            'f' => {
                let text = read_option_file(value, context);
                let text = text.map_err(|error| (2, format!("cannot open {value} ({error})")))?;

                // Several files make one program.
                let program = options.program.get_or_insert_default();
                program.push_str(&text);
                program.push('\n');
            }
            _ => options.program = Some(value.to_owned()),
        }
    }

    // Without `-f` or `-e`, the first operand is the program.
    if options.program.is_none() {
        options.program = parser.next_word().map(str::to_owned);
    }
    options.operands = parser.rest().to_vec();
    Ok(options)
}

fn usage(flavour: Flavour) -> &'static str {
    match flavour {
        Flavour::Gnu => {
            "usage: awk [-F value] [-v var=value] [-f program-file] [--] ['program'] [file ...]"
        }
        Flavour::Busybox => "Usage: awk [OPTIONS] [AWK_PROGRAM] [FILE]...",
    }
}

pub(super) fn compile_program(program: &str, flavour: Flavour) -> Result<Arc<Code>, CommandError> {
    let tree = parse(program, flavour).map_err(|SyntaxError { line, text }| match flavour {
        Flavour::Gnu => (2, format!("line {line}: {text}")),
        Flavour::Busybox => (1, format!("cmd. line:{line}: Unexpected token")),
    })?;
    compile(&tree).map(Arc::new).map_err(|name| match flavour {
        Flavour::Gnu => {
            (2, format!("line {}: function {name} never defined", program.lines().count() + 1))
        }
        Flavour::Busybox => (1, "cmd. line:1: Call to undefined function".to_owned()),
    })
}

/// Parses an operand of the form `name=value`.
pub(super) fn parse_assignment(operand: &str) -> Option<(&str, &str)> {
    let (name, value) = operand.split_once('=')?;
    let is_name = name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    is_name.then_some((name, value))
}
