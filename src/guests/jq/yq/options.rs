//! yq's command line. Source: yq's `cmd/root.go` and `cmd/utils.go`.

use podlab_machine::fs::Errno;
use podlab_pflag::{ErrorKind, FlagSet, Parser, Text, flags};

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

flags! {
    #[expect(non_snake_case, reason = "yq spells two flags so")]
    struct Flags {
        exit_status: bool as 'e',
        expression: Text,
        from_file: Text,
        help: bool as 'h',
        indent: Option<i64> as 'I',
        inplace: bool as 'i',
        input_format: Text as 'p',
        /// There are none anyway.
        _no_colors: bool as 'M',
        no_doc: bool as 'N',
        nul_output: bool as '0',
        null_input: bool as 'n',
        output_format: Text as 'o',
        prettyPrint: bool as 'P',
        unwrapScalar: Option<bool> as 'r',
        version: bool as 'V',
        yaml_compact_seq_indent: bool as 'c',
    }
}

/// How the real yq's other flags start.
const OTHER_FLAGS: &str = "-C --colors --csv- --debug-node-info -f --front-matter \
    --header-preprocess --lua- --properties- --security- --shell- -s --split-exp \
    --string-interpolation -j --tojson --tsv- -v --verbose --xml- --yaml-fix-merge";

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
    let parsed = Parser::new(&Flags::specs()).parse(args).or_else(|error| match &error.kind {
        ErrorKind::Unknown(flag) if OTHER_FLAGS.split(' ').any(|other| flag.starts_with(other)) => {
            not_modelled(format!("the flag {flag}"))
        }
        _ => fail(error.to_string()),
    })?;
    let flags = Flags::from_parsed(&parsed);
    let mut operands = parsed.args;

    let mut is_eval_all = false;
    match operands.first().map(String::as_str) {
        Some("completion" | "shell-completion") => return not_modelled("`yq completion`"),
        first if flags.help || first == Some("help") => return Ok(Request::Print(HELP)),
        _ if flags.version => return Ok(Request::Print(VERSION)),
        Some("eval" | "e" | "eval-all" | "ea") => {
            is_eval_all = matches!(operands.remove(0).as_str(), "eval-all" | "ea");
        }
        _ => {}
    }

    let switches = Switches {
        is_eval_all,
        in_place: flags.inplace,
        null_input: flags.null_input,
        is_pretty: flags.prettyPrint,
        ends_with_nul: flags.nul_output,
        exit_status: flags.exit_status,
    };
    flags.request(switches, operands, host)
}

impl Flags {
    fn request(
        &self,
        switches: Switches,
        mut files: Vec<String>,
        host: &mut dyn Host,
    ) -> Outcome<Request> {
        // The first operand is the expression, unless a file has this name.
        let starts_with_file =
            files.first().is_some_and(|first| first == "-" || host.read_file(first).is_ok());
        let mut expression_file = self.from_file.get().map(str::to_owned);
        if starts_with_file && files[0].ends_with(".yq") && expression_file.is_none() {
            expression_file = Some(files.remove(0));
        }
        let expression = match (&expression_file, self.expression.get()) {
            (Some(file), _) => match host.read_file(file) {
                Ok(bytes) => String::from_utf8_lossy(&bytes).replace("\r\n", "\n"),
                Err(errno) => return fail(file_error(file, errno)),
            },
            (None, Some(expression)) => expression.to_owned(),
            (None, None) if starts_with_file || files.is_empty() => String::new(),
            (None, None) => files.remove(0),
        };

        let Switches { null_input, in_place, .. } = switches;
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
        Ok(Request::Run(Options { expression, files, input, encoder, switches }))
    }

    fn formats(&self, first_file: Option<&String>) -> Outcome<(Format, Encoder)> {
        let [input_name, output_name] = [&self.input_format, &self.output_format]
            .map(|flag| flag.non_empty().filter(|name| !matches!(*name, "a" | "auto")));
        let extension =
            first_file.and_then(|file| file.rsplit_once('.')).map(|(_, it)| it.to_lowercase());
        let input = match (input_name, extension) {
            (Some(name), _) => format(name)?,
            (None, Some(extension)) => Format::named(&extension)?.unwrap_or(Format::Yaml),
            (None, None) => Format::Yaml,
        };
        if !matches!(input, Format::Yaml | Format::Json) {
            return not_modelled("input other than YAML and JSON");
        }

        let output = match (output_name, input_name) {
            (Some(name), _) => format(name)?,
            (None, Some(_)) => Format::Yaml,
            (None, None) => input,
        };
        let indent = match self.indent.unwrap_or(2) {
            indent @ 0..=INDENT_MAX => indent as usize,
            other => return not_modelled(format!("an indentation of {other}")),
        };
        let encoder = Encoder {
            format: output,
            layout: Layout { indent, is_compact: self.yaml_compact_seq_indent },
            unwraps: self
                .unwrapScalar
                .unwrap_or(matches!(output, Format::Yaml | Format::Properties)),
            separates: !self.no_doc,
        };
        Ok((input, encoder))
    }
}

fn format(name: &str) -> Outcome<Format> {
    const ALL: &str = "yaml|y|kyaml|ky|json|j|props|p|csv|c|tsv|t|xml|x|\
                       base64|uri|toml|hcl|h|shell|s|lua|l|ini|i";
    Format::named(name)?
        .map_or_else(|| fail(format!("unknown format '{name}' please use [{ALL}]")), Ok)
}
