//! Output formats (`-o`) and `--dry-run`.
//!
//! Source: `cli-runtime/pkg/genericclioptions/*_flags.go`, `kubectl/pkg/cmd/get/*_flags.go`.

use serde_json::Value;

use podlab_engine::go_parse;
use podlab_model::jsonpath::custom_columns::{self, ColumnsError, CustomColumns};
use podlab_model::jsonpath::{JsonPathError, Template};
use podlab_model::{Kind, json_text, ordered_json, yaml};
use podlab_printers::tabwriter::{TableWriter, escape_terminal};

use super::failure::Failure;
use super::flags::{FlagSet, Parsed, Text, flags};
use super::go_template::GoTemplate;
use super::session::Session;
use super::workspace::Workspace;
use crate::json::text_at;
use crate::kubeconfig::FileError;

flags! {
    pub(crate) struct OutputFlag {
        output: Text as 'o',
    }
}

impl OutputFlag {
    pub(crate) fn get(&self) -> Option<&str> {
        self.output.get()
    }

    /// For a verb that has no `--template`.
    pub(crate) fn format(&self) -> Result<Format, Failure> {
        Format::parse_without_tables(self.get(), None, true)
    }

    pub(crate) fn format_with(&self, template: &Text) -> Result<Format, Failure> {
        Format::parse_without_tables(self.get(), template.get(), true)
    }
}

/// The formats of every verb that prints objects, and those of `get`, which also has tables.
const FORMATS: &str = "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,\
    kyaml,name,template,templatefile,yaml";
const FORMATS_OF_GET: &str = "custom-columns,custom-columns-file,go-template,go-template-file,json,\
    jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml";

/// The value of `-o`.
#[derive(Clone, Debug)]
pub enum Format {
    /// The default: a table, or a line such as `pod/web created`.
    Human,
    /// A table with all its columns.
    Wide,
    Yaml,
    Json,
    Name,
    JsonPath(Template),
    JsonPathAsJson(Template),
    CustomColumns(CustomColumns),
    GoTemplate(GoTemplate),
}

impl Format {
    /// Reads the values of `-o` and `--template`.
    ///
    /// # Errors
    /// For unknown or unsupported formats and invalid templates.
    pub(crate) fn parse(
        output: Option<&str>,
        template: Option<&str>,
        allows_missing_keys: bool,
    ) -> Result<Self, Failure> {
        let template = template.filter(|text| !text.is_empty());
        // `--template` alone means a Go template.
        let Some(text) = output.filter(|text| !text.is_empty()).or(template.map(|_| "go-template"))
        else {
            return Ok(Self::Human);
        };

        let (name, argument) =
            text.split_once('=').map_or((text, None), |(name, rest)| (name, Some(rest)));
        let source = argument.or(template);

        Ok(match name {
            _ if text == "wide" => Self::Wide,
            _ if text.eq_ignore_ascii_case("yaml") => Self::Yaml,
            _ if text.eq_ignore_ascii_case("json") => Self::Json,
            _ if text.eq_ignore_ascii_case("name") => Self::Name,
            "jsonpath" | "jsonpath-as-json" if !allows_missing_keys => {
                return Err(Failure::not_modelled(
                    "--allow-missing-template-keys=false with JSONPath",
                ));
            }
            "jsonpath" => Self::JsonPath(parse_json_path(source)?),
            "jsonpath-as-json" => Self::JsonPathAsJson(parse_json_path(source)?),
            "custom-columns" => {
                let Some(spec) = source.filter(|spec| !spec.is_empty()) else {
                    return Err(Failure::client(
                        "custom-columns format specified but no custom columns given",
                    ));
                };
                Self::CustomColumns(CustomColumns::parse(spec).map_err(Failure::from_error)?)
            }
            // `with_template_inline` has put the file's text in the place of its path.
            "custom-columns-file" => {
                Self::CustomColumns(columns_of_file(source.unwrap_or_default())?)
            }
            "go-template" | "template" => Self::GoTemplate(GoTemplate::parse(
                required_template(source)?,
                allows_missing_keys,
            )?),
            "kyaml" => {
                return Err(Failure::not_modelled(&format!("-o {name}")));
            }
            _ => return Err(no_printer(text, FORMATS_OF_GET)),
        })
    }

    /// Like [`Self::parse`], for every verb but `get`.
    pub(crate) fn parse_without_tables(
        output: Option<&str>,
        template: Option<&str>,
        allows_missing_keys: bool,
    ) -> Result<Self, Failure> {
        if let Some(text) = output.filter(|text| !text.is_empty()) {
            let name = text.split_once('=').map_or(text, |(name, _)| name);
            let takes_template = name.contains("template") || name.starts_with("jsonpath");
            let name = if takes_template { name.to_owned() } else { text.to_lowercase() };
            if !FORMATS.split(',').any(|known| known == name) {
                return Err(no_printer(text, FORMATS));
            }
        }
        Self::parse(output, template, allows_missing_keys)
    }

    #[must_use]
    pub(crate) fn is_human(&self) -> bool {
        matches!(self, Self::Human | Self::Wide)
    }
}

pub(crate) fn no_printer(format: &str, allowed: &str) -> Failure {
    Failure::client(format!(
        "unable to match a printer suitable for the output format {format:?}, allowed formats are: \
         {allowed}"
    ))
}

fn required_template(source: Option<&str>) -> Result<&str, Failure> {
    source
        .filter(|text| !text.is_empty())
        .ok_or_else(|| Failure::client("template format specified but no template given"))
}

fn parse_json_path(source: Option<&str>) -> Result<Template, Failure> {
    Template::parse(required_template(source)?).map_err(Failure::from_error)
}

flags! {
    /// The flags that can name a file with a template, whichever verb has them.
    pub(crate) struct TemplateFileFlags {
        output: OutputFlag,
        template: Text,
    }
}

/// For `-o jsonpath-file=PATH` and its like: the format that takes the template itself, and the
/// path.
pub(crate) fn template_file(flags: &TemplateFileFlags) -> Option<(&str, &str)> {
    let output = flags.output.get()?;
    let (name, path) = output.split_once('=').unwrap_or((output, flags.template.or_empty()));
    match name {
        "go-template-file" | "templatefile" => Some(("go-template", path)),
        "jsonpath-file" => Some(("jsonpath", path)),
        "custom-columns-file" => Some((name, path)),
        _ => None,
    }
}

/// Turns `-o jsonpath-file=PATH` into `-o jsonpath=TEMPLATE`, so that no verb has to read the file.
pub(crate) fn with_template_inline(
    mut flags: Parsed,
    has_tables: bool,
    workspace: &Workspace,
) -> Result<Parsed, Failure> {
    let named = TemplateFileFlags::from_parsed(&flags);
    // A format cannot have its template twice.
    if let Some(output) = named.output.get().filter(|output| output.contains('='))
        && named.template.non_empty().is_some()
    {
        return Err(no_printer(output, if has_tables { FORMATS_OF_GET } else { FORMATS }));
    }

    let Some((format, path)) = template_file(&named) else { return Ok(flags) };

    let has_columns = format == "custom-columns-file";
    if has_columns && !has_tables {
        return Ok(flags);
    }
    if has_columns && path.is_empty() {
        return Err(Failure::from_error(ColumnsError::Empty));
    }
    required_template(Some(path))?;

    let Some(held) = workspace.file(path) else {
        let what = if has_columns { "template" } else { "--template" };
        let error = if workspace.folder(path).is_some() {
            FileError::IsDirectory
        } else {
            FileError::NotFound
        };
        return Err(Failure::client(format!(
            "error reading {what} {path}, {}",
            error.on_reading(path)
        )));
    };
    let template = crate::file_content::text(path, held).map_err(Failure::client)?;

    let inline = format!("{format}={template}");
    for output in OutputFlag::specs() {
        flags.resolve(&output, &inline);
    }
    Ok(flags)
}

/// Reads a line of headers and a line of paths.
fn columns_of_file(text: &str) -> Result<CustomColumns, Failure> {
    let mut lines = text.lines();
    let mut words = |what: &str| match lines.next() {
        Some(line) => Ok(line.split_whitespace().collect::<Vec<_>>()),
        None => Err(Failure::client(format!(
            "invalid template, missing {what} line. Expected format is one line of space separated \
             headers, one line of space separated column specs."
        ))),
    };
    let headers = words("header")?;
    let paths = words("spec")?;
    if headers.len() != paths.len() {
        return Err(Failure::client(format!(
            "number of headers ({}) and field specifications ({}) don't match",
            headers.len(),
            paths.len()
        )));
    }

    custom_columns::from_lists(&headers, &paths).map_err(Failure::from_error)
}

/// The value of `--dry-run`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DryRun {
    None,
    /// The request is not sent.
    Client,
    /// The server processes the request but stores nothing.
    Server,
}

flags! {
    pub(crate) struct DryRunFlag {
        dry_run: Text => "unchanged",
    }
}

impl DryRunFlag {
    pub(crate) fn get(&self) -> Option<&str> {
        self.dry_run.get()
    }

    /// The flag was a switch once. Source: `GetDryRunStrategy`.
    pub(crate) fn warn_if_deprecated(&self, session: &mut Session<'_>) -> Result<(), Failure> {
        let Some(text) = self.get() else { return Ok(()) };
        let boolean = format!("--dry-run={text} is deprecated (boolean value)");
        let (place, deprecated, current) = match go_parse::boolean(text) {
            Ok(true) => ("helpers.go:733", boolean.as_str(), "client"),
            Ok(false) => ("helpers.go:736", boolean.as_str(), "none"),
            Err(_) if text == "unchanged" => {
                ("helpers.go:719", "--dry-run is deprecated", "client")
            }
            Err(_) => return Ok(()),
        };
        session.log(
            'W',
            place,
            &format!("{deprecated} and can be replaced with --dry-run={current}."),
        )
    }

    pub(crate) fn parse(&self) -> Result<DryRun, Failure> {
        let text = self.get().unwrap_or("none");
        if let Ok(is_on) = go_parse::boolean(text) {
            return Ok(if is_on { DryRun::Client } else { DryRun::None });
        }

        match text {
            "none" => Ok(DryRun::None),
            "client" | "unchanged" => Ok(DryRun::Client),
            "server" => Ok(DryRun::Server),
            other => Err(Failure::client(format!(
                "Invalid dry-run value ({other}). Must be \"none\", \"server\", or \"client\"."
            ))),
        }
    }
}

impl DryRun {
    /// The suffix of a line such as `pod/web created`.
    #[must_use]
    pub(crate) fn suffix(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Client => " (dry run)",
            Self::Server => " (server dry run)",
        }
    }
}

/// Prints an object that a verb has changed: the line `pod/web created`, or what `-o` asks for.
pub(crate) fn print_changed(
    session: &mut Session<'_>,
    format: &Format,
    kind: Kind,
    value: &Value,
    operation: &str,
    dry_run: DryRun,
) -> Result<(), Failure> {
    let name = name_of(value);
    match format {
        Format::Human | Format::Wide => {
            session.line(&format!(
                "{}/{name} {operation}{}",
                kind.qualified_singular(),
                dry_run.suffix()
            ));
            Ok(())
        }
        _ => print(session, format, kind, value),
    }
}

/// Prints an object or a list in a machine-readable format.
pub fn print(
    session: &mut Session<'_>,
    format: &Format,
    kind: Kind,
    value: &Value,
) -> Result<(), Failure> {
    match format {
        Format::Human | Format::Wide => {}
        Format::Yaml => session.out(&yaml::write(value)),
        Format::Json if session.prints_structs => session.out(&struct_json(value)),
        Format::Json => session.out(&(json_text::pretty(value).trim_end().to_owned() + "\n")),
        Format::Name => match value.get("items").and_then(Value::as_array) {
            None => print_name(session, kind, value),
            Some(items) => {
                for item in items {
                    print_name(session, kind, item);
                }
            }
        },
        Format::GoTemplate(template) => template.print(session, value)?,
        Format::JsonPath(template) => session.out(&template.print(value).map_err(path_failure)?),
        Format::JsonPathAsJson(template) => {
            session.out(&template.print_json(value).map_err(path_failure)?)
        }
        Format::CustomColumns(columns) => {
            let list = value.get("items").and_then(Value::as_array);
            let items = list.map_or(std::slice::from_ref(value), Vec::as_slice);
            let headers: Vec<&str> = columns.headers().collect();
            print_columns(session, columns, items, headers.join("\t") + "\n")?;
        }
    }
    Ok(())
}

/// A Go struct is written in the order of its fields, and indented by four spaces.
pub(crate) fn struct_json(value: &Value) -> String {
    let mut text = String::new();
    for line in json_text::indent(&ordered_json::encode(value)).lines() {
        let indentation = &line[..line.len() - line.trim_start_matches(' ').len()];
        text.extend([indentation, line, "\n"]);
    }
    text
}

/// An object with `generateName` has no name in a dry run on the client.
fn name_of(object: &Value) -> &str {
    Some(text_at(object, "/metadata/name")).filter(|name| !name.is_empty()).unwrap_or("<unknown>")
}

/// `kind` counts only if the object does not name its own, since a list may have several.
fn print_name(session: &mut Session<'_>, kind: Kind, object: &Value) {
    let name = name_of(object);
    let own = text_at(object, "/kind").to_lowercase();
    let resource = match text_at(object, "/apiVersion").split_once('/') {
        _ if own.is_empty() => kind.qualified_singular(),
        Some((group, _)) => format!("{own}.{group}"),
        None => own,
    };
    session.line(&format!("{resource}/{name}"));
}

pub(crate) fn print_columns_without_headers(
    session: &mut Session<'_>,
    columns: &CustomColumns,
    items: &[Value],
) -> Result<(), Failure> {
    print_columns(session, columns, items, String::new())
}

/// Prints `text` and a row for each item. Unlike in other tables, a cell may have several lines.
fn print_columns(
    session: &mut Session<'_>,
    columns: &CustomColumns,
    items: &[Value],
    mut text: String,
) -> Result<(), Failure> {
    let result = items.iter().try_for_each(|item| {
        text += &escape_terminal(&columns.cells(item)?.join("\t"));
        text.push('\n');
        Ok(())
    });

    // A line with a single cell ends the columns above it, and those below may be wider.
    let rows: Vec<Vec<String>> =
        text.lines().map(|line| line.split('\t').map(str::to_owned).collect()).collect();
    let mut table = TableWriter::new();
    let blocks = rows.split_inclusive(|row| row.len() == 1);
    session.out(&blocks.map(|block| table.rows(block)).collect::<String>());

    result.map_err(|error: ColumnsError| match error {
        ColumnsError::JsonPath(JsonPathError::Execute { problem, .. }) => Failure::Client(problem),
        other => Failure::from_error(other),
    })
}

/// kubectl adds a newline to those with which the message ends.
fn path_failure(error: JsonPathError) -> Failure {
    Failure::client(format!("{error}\n"))
}

/// The kind named by the object's `apiVersion` and `kind`.
#[must_use]
pub(crate) fn kind_of(value: &Value) -> Option<Kind> {
    Kind::from_gvk(value.get("apiVersion")?.as_str()?, value.get("kind")?.as_str()?)
}
