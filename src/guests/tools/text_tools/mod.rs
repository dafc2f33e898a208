//! Tools that work on whole files: `paste`, `comm`, `join`, `cmp`, `diff`, `split`.
//!
//! Messages are those of GNU coreutils 9.1, diffutils 3.8 and busybox 1.35. **Not modelled.**
//! Context formats other than `diff -u`, `diff -y`, and collation other than by bytes. Other
//! missing features print a message.

mod cmp;
mod comm;
mod diff;
mod diff_directories;
mod join;
mod paste;
mod split;

use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Output};
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::run::Step;
use podlab_machine::options::Arguments;
use podlab_machine::ready;

use crate::whole_input::InputReader;

#[derive(Debug, Default)]
struct Outcome {
    out: Vec<u8>,
    err: String,
    code: i32,
}

/// The content of a file, with its name as given.
#[derive(Clone, Debug)]
struct Input {
    name: String,
    /// The absolute path; `None` for stdin.
    path: Option<String>,
    bytes: Vec<u8>,
    /// `diff -N` takes a file that does not exist for an empty one.
    is_missing: bool,
}

impl Input {
    fn missing(name: String) -> Self {
        Self { name, path: None, bytes: Vec::new(), is_missing: true }
    }
}

/// A running tool. It reads all inputs before it prints anything.
#[derive(Clone, Debug)]
pub(super) struct TextTool {
    name: String,
    flavour: Flavour,
    arguments: Arguments,
    /// The option arguments, which `diff` repeats in its output.
    options: String,
    reader: InputReader,
    inputs: Vec<Input>,
    /// `Some` if `diff` compares two directories.
    directories: Option<diff_directories::Walk>,
}

fn options_with_value(name: &str) -> &'static str {
    match name {
        "paste" => "d",
        "join" => "12jtaveo",
        "cmp" => "in",
        "diff" => "ULSx",
        "split" => "lbna",
        _ => "",
    }
}

/// Splits into lines without their newlines.
fn lines(text: &[u8]) -> Vec<&[u8]> {
    let text = text.trim_suffix(b"\n");
    if text.is_empty() { Vec::new() } else { text.split(|byte| *byte == b'\n').collect() }
}

fn lossy_string(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}

impl TextTool {
    pub(super) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let name = context.name().to_owned();
        let mut arguments = Arguments::parse(&context.argv[1..], options_with_value(&name));
        diff::add_long_options(&mut arguments, context)?;
        let operands = &arguments.operands;
        let operand_counts = match &*name {
            "paste" | "split" => 1..=usize::MAX,
            "cmp" => 1..=4,
            _ => 2..=2,
        };

        let mut pending = operands.clone();
        match &*name {
            // The second operand is the output prefix.
            "split" => pending.truncate(1),
            "cmp" => pending.truncate(2),
            _ => {}
        }

        let may_be_fewer = matches!(&*name, "paste" | "split");
        if pending.is_empty() && may_be_fewer || pending.len() == 1 && name == "cmp" {
            pending.push("-".to_owned());
        }

        if !operand_counts.contains(&operands.len().max(usize::from(may_be_fewer))) {
            let last = operands.last().map(|last| format!(" after '{last}'")).unwrap_or_default();
            let extra = operands.get(2).map(|extra| format!("extra operand '{extra}'"));
            let why = extra.unwrap_or_else(|| format!("missing operand{last}"));
            let prefix =
                if name == "diff" || name == "cmp" { format!("{name}: ") } else { String::new() };
            let code = if name == "diff" || name == "cmp" { 2 } else { 1 };
            return Err((
                code,
                format!("{why}\n{prefix}Try '{name} --help' for more information."),
            ));
        }

        // Standard input is the same as itself, so it is not read.
        if matches!(&*name, "diff" | "cmp") && pending == ["-", "-"] {
            pending.fill("/dev/null".to_owned());
        }

        let directories =
            if name == "diff" { diff_directories::plan(&mut pending, context) } else { None };
        let options = diff::option_args(&context.argv[1..]);
        Ok(Self {
            name,
            flavour: context.flavour,
            arguments,
            options,
            reader: InputReader::new(pending),
            inputs: Vec::new(),
            directories,
        })
    }

    fn emit(&self, output: Outcome, out: &mut Output) -> i32 {
        out.stdout.extend_from_slice(&output.out);
        for line in output.err.lines() {
            out.eprint(&format!("{}: {line}\n", self.name));
        }
        output.code
    }

    /// `cmp` and `diff` use 2, because 1 means that the files differ.
    fn error_code(&self) -> i32 {
        if matches!(&*self.name, "cmp" | "diff") { 2 } else { 1 }
    }

    fn cannot_read(&self, file: &str, error: Errno) -> String {
        match (&*self.name, self.flavour) {
            ("diff", Flavour::Busybox) => format!("can't stat '{file}': {error}"),
            ("split", Flavour::Busybox) => format!("can't open '{file}': {error}"),
            ("split", Flavour::Gnu) => format!("cannot open '{file}' for reading: {error}"),
            _ => format!("{file}: {error}"),
        }
    }

    /// GNU's `diff -N` wants one of its two files to exist.
    fn takes_missing_file(&self) -> bool {
        let is_second = self.inputs.iter().any(|input| input.is_missing);
        self.name == "diff" && self.has('N') && !(is_second && self.flavour == Flavour::Gnu)
    }

    fn has(&self, letter: char) -> bool {
        self.arguments.letters.contains(letter)
    }
}

impl Guest for TextTool {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if let Some(mut walk) = self.directories.take() {
            let step = walk.advance(self, ctx);
            self.directories = Some(walk);
            return step;
        }

        while let Some(input) = ready!(self.reader.read_next(ctx)) {
            let name = input.name;
            match input.bytes {
                Ok(bytes) => {
                    let path = (name != "-").then(|| ctx.absolute_path(&name));
                    self.inputs.push(Input { name, path, bytes, is_missing: false });
                }
                Err(Errno::NotFound) if self.takes_missing_file() => {
                    self.inputs.push(Input::missing(name));
                }
                Err(error) => {
                    let err = self.cannot_read(&name, error);
                    let output = Outcome { err, code: self.error_code(), ..Outcome::default() };
                    return Step::exit(self.emit(output, &mut ctx.out));
                }
            }
        }

        let (host, kernel, _) = ctx.split();
        let output = match &*self.name {
            "paste" => paste::paste(self),
            "comm" => comm::comm(self),
            "join" => join::join(self),
            "cmp" => cmp::cmp(self),
            "diff" => diff::diff(self, kernel, host),
            _ => split::split(self, ctx),
        };
        Step::exit(self.emit(output, &mut ctx.out))
    }

    fn held_bytes(&self) -> u64 {
        self.reader.files.held_bytes()
    }
}
