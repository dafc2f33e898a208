//! yq's command line. Source: yq's `cmd/root.go` and `cmd/utils.go`.

use podlab_engine::go_parse;
use podlab_machine::fs::Errno;

use super::error::{Outcome, fail, not_modelled};
use super::formats::{Encoder, Format};
use super::yaml::Layout;
use super::{INDENT_MAX, file_error};
use crate::process::Host;

const VERSION: &str = "yq (https://github.com/mikefarah/yq/) version v4.53.2\n";

const HELP: &str = "\
Usage:
  yq [eval|e] [flags] [expression] [file...]     evaluate on each document in turn
  yq eval-all|ea [flags] [expression] [file...]  evaluate once, on all documents

Examples:
  yq '.spec.replicas' deploy.yaml
  yq -i '.spec.replicas = 3' deploy.yaml
  kubectl get pod web -o yaml | yq 'del(.status)'

Flags:
  -e, --exit-status             fail if no result is other than null or false
      --expression string       the expression, even if a file has this name
      --from-file string        read the expression from a file
  -I, --indent int              the indentation of the output (default 2)
  -i, --inplace                 write the results to the first file
  -p, --input-format string     yaml or json (default: by the file's extension)
  -N, --no-doc                  print no --- between documents
  -0, --nul-output              end each result with NUL
  -n, --null-input              read no input
  -o, --output-format string    yaml, json, props, csv or tsv (default: as the input)
  -P, --prettyPrint             use block style, and quotes only where they are needed
  -r, --unwrapScalar            print scalars without quotes (default for yaml)
  -c, --yaml-compact-seq-indent count '- ' as indentation, as kubectl does
  -V, --version                 print the version
";

const SHORT_FLAGS: &[(char, &str)] = &[
    ('C', "colors"),
    ('e', "exit-status"),
    ('f', "front-matter"),
    ('h', "help"),
    ('I', "indent"),
    ('i', "inplace"),
    ('j', "tojson"),
    ('p', "input-format"),
    ('M', "no-colors"),
    ('N', "no-doc"),
    ('0', "nul-output"),
    ('n', "null-input"),
    ('o', "output-format"),
    ('P', "prettyPrint"),
    ('s', "split-exp"),
    ('r', "unwrapScalar"),
    ('v', "verbose"),
    ('V', "version"),
    ('c', "yaml-compact-seq-indent"),
];

const FLAGS_WITH_VALUE: &[&str] =
    &["expression", "from-file", "indent", "input-format", "output-format"];

/// How the names of the real yq's other flags start.
const OTHER_FLAGS: &[&str] = &[
    "colors",
    "csv-",
    "debug-node-info",
    "front-matter",
    "header-preprocess",
    "lua-",
    "properties-",
    "security-",
    "shell-",
    "split-exp",
    "string-interpolation",
    "tojson",
    "tsv-",
    "verbose",
    "xml-",
    "yaml-fix-merge",
];

/// The flags as they were given.
#[derive(Default)]
struct Flags {
    answer: Option<&'static str>,
    expression: Option<String>,
    expression_file: Option<String>,
    input: Option<String>,
    output: Option<String>,
    indent: Option<usize>,
    unwraps: Option<bool>,
    is_compact: bool,
    has_no_separators: bool,
    switches: Switches,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Switches {
    pub(super) is_eval_all: bool,
    pub(super) in_place: bool,
    pub(super) null_input: bool,
    pub(super) is_pretty: bool,
    pub(super) ends_with_nul: bool,
    pub(super) exit_status: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Options {
    pub(super) expression: String,
    pub(super) files: Vec<String>,
    pub(super) input: Format,
    pub(super) encoder: Encoder,
    pub(super) switches: Switches,
}

pub(super) enum Request {
    /// Help or the version.
    Print(&'static str),
    Run(Options),
}

pub(super) fn parse(args: &[String], host: &mut dyn Host) -> Outcome<Request> {
    let mut flags = Flags::default();
    let mut operands = Vec::new();
    let mut rest = args.iter();
    while let Some(arg) = rest.next() {
        match arg.strip_prefix('-') {
            None | Some("") => operands.push(arg.clone()),
            Some("-") => operands.extend(rest.by_ref().cloned()),
            Some(long) if long.starts_with('-') => flags.read_long(&long[1..], &mut rest)?,
            Some(letters) => flags.read_letters(letters, &mut rest)?,
        }
    }

    match operands.first().map(String::as_str) {
        Some("eval" | "e" | "eval-all" | "ea") => {
            flags.switches.is_eval_all = matches!(operands.remove(0).as_str(), "eval-all" | "ea");
        }
        Some("help") => flags.answer = Some(HELP),
        Some("completion" | "shell-completion") => return not_modelled("`yq completion`"),
        _ => {}
    }
    flags.answer.map_or_else(|| flags.into_request(operands, host), |text| Ok(Request::Print(text)))
}

type Rest<'a, 'r> = &'r mut std::slice::Iter<'a, String>;

impl Flags {
    fn read_long(&mut self, flag: &str, rest: Rest<'_, '_>) -> Outcome<()> {
        match flag.split_once('=') {
            Some((name, value)) => self.set(name, value),
            None if !FLAGS_WITH_VALUE.contains(&flag) => self.set(flag, "true"),
            None => rest.next().map_or_else(
                || fail(format!("flag needs an argument: --{flag}")),
                |it| self.set(flag, it),
            ),
        }
    }

    fn read_letters(&mut self, letters: &str, rest: Rest<'_, '_>) -> Outcome<()> {
        for (at, letter) in letters.char_indices() {
            let Some((_, name)) = SHORT_FLAGS.iter().find(|(short, _)| *short == letter) else {
                return fail(format!("unknown shorthand flag: '{letter}' in -{}", &letters[at..]));
            };

            let attached = &letters[at + 1..];
            let value = match attached.strip_prefix('=') {
                Some(value) => Some(value),
                None if !FLAGS_WITH_VALUE.contains(name) => {
                    self.set(name, "true")?;
                    continue;
                }
                None if attached.is_empty() => rest.next().map(String::as_str),
                None => Some(attached),
            };
            let missing = format!("flag needs an argument: '{letter}' in -{letter}");
            return value.map_or_else(|| fail(missing), |value| self.set(name, value));
        }
        Ok(())
    }

    fn set(&mut self, name: &str, value: &str) -> Outcome<()> {
        let text = Some(value.to_owned());
        match name {
            "expression" => self.expression = text,
            "from-file" => self.expression_file = text,
            "input-format" => self.input = text.filter(|name| !is_automatic(name)),
            "output-format" => self.output = text.filter(|name| !is_automatic(name)),
            "indent" => match value.parse() {
                Ok(indent @ 0..=INDENT_MAX) => self.indent = Some(indent as usize),
                Ok(_) => return not_modelled(format!("an indentation of {value}")),
                Err(_) => return invalid(value, "-I, --indent", "ParseInt"),
            },
            "help" => self.answer = Some(HELP),
            "version" => self.answer = Some(VERSION),
            "unwrapScalar" => self.unwraps = Some(switch(name, value)?),
            "yaml-compact-seq-indent" => self.is_compact = switch(name, value)?,
            "no-doc" => self.has_no_separators = switch(name, value)?,
            "inplace" => self.switches.in_place = switch(name, value)?,
            "null-input" => self.switches.null_input = switch(name, value)?,
            "prettyPrint" => self.switches.is_pretty = switch(name, value)?,
            "nul-output" => self.switches.ends_with_nul = switch(name, value)?,
            "exit-status" => self.switches.exit_status = switch(name, value)?,
            // There are none anyway.
            "no-colors" => {}
            _ if OTHER_FLAGS.iter().any(|other| name.starts_with(other)) => {
                return not_modelled(format!("the flag --{name}"));
            }
            _ => return fail(format!("unknown flag: --{name}")),
        }
        Ok(())
    }

    fn into_request(mut self, mut files: Vec<String>, host: &mut dyn Host) -> Outcome<Request> {
        // The first operand is the expression, unless a file has this name.
        let starts_with_file =
            files.first().is_some_and(|first| first == "-" || host.read_file(first).is_ok());
        if starts_with_file && files[0].ends_with(".yq") && self.expression_file.is_none() {
            self.expression_file = Some(files.remove(0));
        }
        let expression = match (&self.expression_file, self.expression.take()) {
            (Some(file), _) => match host.read_file(file) {
                Ok(bytes) => String::from_utf8_lossy(&bytes).replace("\r\n", "\n"),
                Err(errno) => return fail(file_error(file, errno)),
            },
            (None, Some(expression)) => expression,
            (None, None) if starts_with_file || files.is_empty() => String::new(),
            (None, None) => files.remove(0),
        };

        let Switches { null_input, in_place, .. } = self.switches;
        if files.is_empty() && !null_input && !host.is_terminal(0) {
            files.push("-".to_owned());
        }
        if in_place && files.first().is_none_or(|first| first == "-") {
            return fail(
                "write in place flag only applicable when giving an expression \
                 and at least one file",
            );
        }
        if in_place && host.read_file(&files[0]) == Err(Errno::NotFound) {
            return fail(format!("stat {}: no such file or directory", files[0]));
        }
        if null_input && !files.is_empty() {
            return fail("cannot pass files in when using null-input flag");
        }
        if files.is_empty() && !null_input && expression.is_empty() {
            return Ok(Request::Print(HELP));
        }

        let (input, encoder) = self.formats(files.first())?;
        Ok(Request::Run(Options { expression, files, input, encoder, switches: self.switches }))
    }

    fn formats(&self, first_file: Option<&String>) -> Outcome<(Format, Encoder)> {
        let extension =
            first_file.and_then(|file| file.rsplit_once('.')).map(|(_, it)| it.to_lowercase());
        let input = match (&self.input, extension) {
            (Some(name), _) => format(name)?,
            (None, Some(extension)) => Format::named(&extension)?.unwrap_or(Format::Yaml),
            (None, None) => Format::Yaml,
        };
        if !matches!(input, Format::Yaml | Format::Json) {
            return not_modelled("input other than YAML and JSON");
        }

        let output = match (&self.output, &self.input) {
            (Some(name), _) => format(name)?,
            (None, Some(_)) => Format::Yaml,
            (None, None) => input,
        };
        let encoder = Encoder {
            format: output,
            layout: Layout { indent: self.indent.unwrap_or(2), is_compact: self.is_compact },
            unwraps: self.unwraps.unwrap_or(matches!(output, Format::Yaml | Format::Properties)),
            separates: !self.has_no_separators,
        };
        Ok((input, encoder))
    }
}

fn is_automatic(name: &str) -> bool {
    matches!(name, "" | "a" | "auto")
}

fn format(name: &str) -> Outcome<Format> {
    const ALL: &str = "yaml|y|kyaml|ky|json|j|props|p|csv|c|tsv|t|xml|x|\
                       base64|uri|toml|hcl|h|shell|s|lua|l|ini|i";
    Format::named(name)?
        .map_or_else(|| fail(format!("unknown format '{name}' please use [{ALL}]")), Ok)
}

fn switch(name: &str, value: &str) -> Outcome<bool> {
    go_parse::boolean(value).or_else(|_| invalid(value, &format!("--{name}"), "ParseBool"))
}

fn invalid<T>(value: &str, flag: &str, function: &str) -> Outcome<T> {
    fail(format!(
        "invalid argument {value:?} for {flag:?} flag: \
         strconv.{function}: parsing {value:?}: invalid syntax"
    ))
}
