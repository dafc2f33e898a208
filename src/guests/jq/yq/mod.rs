//! mikefarah's `yq`: evaluates an expression on documents, and prints the results or writes them
//! back. Source: yq's `cmd/evaluate_*_command.go` and `printer.go`.
//!
//! An expression has no loops that its documents do not bound, so it is evaluated in one go, within
//! a limit of steps, and its CPU time is charged afterwards.

mod error;
mod evaluate;
mod expression;
mod formats;
mod inputs;
mod lexer;
mod operators;
mod options;
mod scalar;
mod tree;
mod yaml;

use std::sync::Arc;

use podlab_machine::fs::Errno;
use podlab_machine::guest::Output;

use self::error::{Error, Outcome, fail};
use self::evaluate::{Context, Evaluator, Mode};
use self::expression::Expression;
use self::formats::Format;
use self::inputs::{Input, Inputs};
use self::operators::traversal::descend;
use self::options::{Options, Request};
use self::scalar::Tag;
use self::tree::{Id, Node, Origin, Style, Tree};
use crate::limits::check_bytes;
use crate::pattern::Patterns;
use crate::process::{Exit, Host, Progress, Tool};

/// The widest indentation that can be asked for.
const INDENT_MAX: i64 = 16;

#[derive(Clone, Debug)]
pub(crate) struct Yq {
    options: Options,
    expression: Arc<Expression>,
    inputs: Inputs,
    tree: Tree,
    patterns: Patterns<regex::Regex>,
    /// The documents that `eval-all` has read.
    documents: Vec<Id>,
    has_evaluated: bool,
    /// Where the last result came from. Between results from different documents stands `---`.
    last_origin: Option<Origin>,
    has_true_result: bool,
    /// What has been printed and not yet written.
    printed: String,
    is_done: bool,
}

/// The error of opening and reading a file, as Go words it.
fn file_error(file: &str, errno: Errno) -> String {
    let call = if errno == Errno::IsDirectory { "read" } else { "open" };
    format!("{call} {file}: {}", errno.to_string().to_lowercase())
}

fn report(error: &Error, out: &mut Output) -> Exit {
    out.eprintln(&match error {
        Error::Failed(message) => format!("Error: {message}"),
        Error::Refused(refusal) => format!("podlab: yq: {refusal}"),
    });
    Exit(1)
}

impl Tool for Yq {
    fn start(args: &[String], host: &mut dyn Host, out: &mut Output) -> Result<Self, Exit> {
        let options = match options::parse(args, host).map_err(|error| report(&error, out))? {
            Request::Run(options) => options,
            Request::Print(text) => {
                out.print(text);
                return Err(Exit(0));
            }
        };

        let expression =
            Expression::parse(&options.expression).map_err(|error| report(&error, out))?;
        Ok(Self {
            options,
            expression: Arc::new(expression),
            inputs: Inputs::default(),
            tree: Tree::default(),
            patterns: Patterns::default(),
            documents: Vec::new(),
            has_evaluated: false,
            last_origin: None,
            has_true_result: false,
            printed: String::new(),
            is_done: false,
        })
    }

    fn advance(&mut self, host: &mut dyn Host, out: &mut Output) -> Progress {
        let progress = self.work(host);
        if !self.options.switches.in_place {
            out.print(&std::mem::take(&mut self.printed));
        }
        progress.unwrap_or_else(|error| Progress::Done(report(&error, out)))
    }

    fn held_bytes(&self) -> u64 {
        self.tree.bytes + self.inputs.held_bytes() + self.printed.len() as u64
    }
}

impl Yq {
    fn work(&mut self, host: &mut dyn Host) -> Outcome<Progress> {
        if self.is_done {
            return self.finish(host).map(|()| Progress::Done(Exit(0)));
        }

        match self.inputs.next(&self.options, &mut self.tree, host)? {
            Input::Pending => return Ok(Progress::NeedsInput),
            Input::Unfinished => {}
            Input::Document(root) if self.options.switches.is_eval_all => {
                if self.tree[root].origin.file > 0 {
                    yaml::leading_to_head(&mut self.tree, root);
                }
                self.tree[root].is_together = true;
                self.documents.push(root);
            }
            Input::Document(root) => self.evaluate(&[root], host)?,
            Input::End => {
                self.is_done = true;
                if !self.has_evaluated {
                    // Without any input, the expression gets a null that prints as nothing.
                    let mut documents = std::mem::take(&mut self.documents);
                    if documents.is_empty() {
                        documents.push(self.tree.add(Node::default())?);
                    }
                    self.evaluate(&documents, host)?;
                }
            }
        }
        Ok(Progress::Worked(std::mem::take(&mut self.tree.steps).0))
    }

    /// Prints the results, and frees the documents.
    fn evaluate(&mut self, documents: &[Id], host: &mut dyn Host) -> Outcome<()> {
        let mut evaluator = Evaluator {
            tree: &mut self.tree,
            host,
            patterns: &mut self.patterns,
            files: &self.options.files,
            encoder: self.options.encoder,
            decoded: Vec::new(),
            variables: Vec::new(),
            depth: 0,
        };
        let context = Context { nodes: documents, mode: Mode::Creating };
        let results = evaluator.evaluate(self.expression.root(), context)?;

        if self.options.switches.is_pretty {
            self.prettify(&results)?;
        }
        for result in results {
            self.print(result)?;
        }

        self.has_evaluated = true;
        self.tree.clear();
        Ok(())
    }

    /// Drops all styles, but the quotes of what YAML 1.1 would take for a boolean.
    fn prettify(&mut self, results: &[Id]) -> Outcome<()> {
        for id in descend(&mut self.tree, results, true)? {
            let node = &mut self.tree[id];
            let booleans = ["y", "yes", "n", "no", "on", "off"];
            if node.tag != Tag::Str
                || !booleans.iter().any(|it| node.value.eq_ignore_ascii_case(it))
            {
                node.style = Style::Default;
            }
        }
        Ok(())
    }

    fn print(&mut self, result: Id) -> Outcome<()> {
        let encoder = self.options.encoder;
        let origin = self.tree.origin(result);
        let is_new_document = self.last_origin.is_some_and(|last| last != origin);
        let has_own_marker = self.tree[result].notes().leading.starts_with("---");
        if is_new_document && !has_own_marker && encoder.separates && encoder.format == Format::Yaml
        {
            self.printed += "---\n";
        }

        // yq remembers the file of only its first result, so each from another file is set apart.
        self.last_origin =
            Some(Origin { document: origin.document, ..self.last_origin.unwrap_or(origin) });
        self.has_true_result |= self.tree[result].is_true();

        let text = encoder.encode(&mut self.tree, result)?;
        if self.options.switches.ends_with_nul {
            self.printed.extend([text.trim_suffix('\n'), "\0"]);
        } else {
            self.printed += &text;
        }
        Ok(check_bytes(self.printed.len() as u64)?)
    }

    /// After an error, the file stays as it was.
    fn finish(&self, host: &mut dyn Host) -> Outcome<()> {
        if self.options.switches.exit_status && !self.has_true_result {
            return fail("no matches found");
        }
        if self.options.switches.in_place {
            let file = &self.options.files[0];
            let written = host.write_file(file, self.printed.as_bytes());
            written.or_else(|errno| fail(file_error(file, errno)))?;
        }
        Ok(())
    }
}
