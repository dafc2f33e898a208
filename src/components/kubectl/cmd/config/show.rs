//! The subcommands of `kubectl config` that only read: `view`, `current-context` and `get-*`.

use podlab_engine::Sort;
use podlab_model::Kind;
use podlab_printers::tabwriter::TableWriter;

use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::kubeconfig::document::{Document, Section, data_key};
use crate::kubeconfig::loading::Files;
use crate::kubeconfig::schema::{CONFIG, Type};
use crate::output::{self, Format};
use crate::session::Session;

/// The fields that name a file or have its content.
const EMBEDDABLE: [(Section, &str); 3] = [
    (Section::Users, "client-certificate"),
    (Section::Users, "client-key"),
    (Section::Clusters, "certificate-authority"),
];

flags! {
    pub(crate) struct ViewFlags {
        args: Args,
        minify: bool,
        flatten: bool,
        raw: bool,
        merge: Option<bool>,
        output: Text as 'o',
        template: Text,
        allow_missing_template_keys: Option<bool>,
    }
}

pub(crate) fn view(
    session: &mut Session<'_>,
    files: &Files,
    flags: &ViewFlags,
) -> Result<(), Failure> {
    if !flags.args.is_empty() {
        let text = format!("unexpected arguments: [{}]", flags.args.join(" "));
        return Err(Failure::usage("config view", &text));
    }
    let format = view_format(flags)?;
    if flags.merge == Some(false) && !files.is_explicit {
        return Err(Failure::client("if merge==false a precise file must be specified"));
    }

    let mut document = files.merged.clone();
    if flags.minify {
        minify(&mut document, &files.context)?;
    }
    // A flattened kubeconfig is meant to be used, so nothing in it is redacted.
    if flags.flatten {
        flatten(&mut document, files)?;
    } else if !flags.raw {
        redact(&mut document);
    }

    let value = document.to_value();
    match format {
        Format::Json => session.line(&Type::Struct(&CONFIG).json(&value, "")),
        Format::Name => session.line("config/<unknown>"),
        // Only `-o name` looks at the kind.
        _ => output::print(session, &format, Kind::ConfigMap, &value)?,
    }
    Ok(())
}

fn view_format(flags: &ViewFlags) -> Result<Format, Failure> {
    let allows_missing_keys = flags.allow_missing_template_keys != Some(false);
    let format = Format::parse_without_tables(
        flags.output.get(),
        flags.template.get(),
        allows_missing_keys,
    )?;
    Ok(if format.is_human() { Format::Yaml } else { format })
}

/// Leaves one context, with its cluster and user. `chosen` is the value of `--context`.
fn minify(document: &mut Document, chosen: &str) -> Result<(), Failure> {
    if !chosen.is_empty() {
        chosen.clone_into(&mut document.current);
    }
    let current = document.current.clone();
    if current.is_empty() {
        return Err(Failure::client("current-context must exist in order to minify"));
    }

    keep_only(document, Section::Contexts, &current)?;
    let context = document.entry(Section::Contexts, &current).clone();
    keep_only(document, Section::Clusters, context.text("cluster"))?;
    keep_only(document, Section::Users, context.text("user"))
}

fn keep_only(document: &mut Document, section: Section, name: &str) -> Result<(), Failure> {
    let mut all = std::mem::take(document.entries_mut(section));
    if name.is_empty() {
        return Ok(());
    }

    let Some(entry) = all.remove(name) else {
        return Err(Failure::client(format!("cannot locate {} {name}", section.singular())));
    };
    *document.entry(section, name) = entry;
    Ok(())
}

fn flatten(document: &mut Document, files: &Files) -> Result<(), Failure> {
    for (section, key) in EMBEDDABLE {
        for entry in document.entries_mut(section).values_mut().filter(|entry| entry.has(key)) {
            if entry.has(&data_key(key)) {
                return Err(Failure::client("cannot have values for both path and contents"));
            }

            let path = entry.absolute_path(key, &files.folder);
            let content = files.content(&path);
            entry.embed(key, content.map_err(|error| Failure::client(error.on_reading(&path)))?);
        }
    }
    Ok(())
}

fn redact(document: &mut Document) {
    let embedded = EMBEDDABLE.map(|(section, key)| (section, data_key(key), "DATA+OMITTED"));
    let secrets = ["token", "password"].map(|key| (Section::Users, key.to_owned(), "REDACTED"));
    for (section, key, replacement) in embedded.into_iter().chain(secrets) {
        for entry in document.entries_mut(section).values_mut().filter(|entry| entry.has(&key)) {
            entry.set(&key, replacement);
        }
    }
}

pub(crate) fn current_context(
    session: &mut Session<'_>,
    files: &Files,
    _: &Args,
) -> Result<(), Failure> {
    if files.merged.current.is_empty() {
        return Err(Failure::client("current-context is not set"));
    }
    session.line(&files.merged.current);
    Ok(())
}

flags! {
    pub(crate) struct GetContextsFlags {
        args: Args,
        output: Text as 'o',
        no_headers: bool,
    }
}

pub(crate) fn get_contexts(
    session: &mut Session<'_>,
    files: &Files,
    flags: &GetContextsFlags,
) -> Result<(), Failure> {
    let has_only_names = match flags.output.or_empty() {
        "" => false,
        "name" => true,
        other => {
            return Err(Failure::client(format!(
                "--output {other} is not available in kubectl config get-contexts; resetting to \
                 default output format"
            )));
        }
    };

    let contexts = files.merged.entries(Section::Contexts);
    let mut names: Vec<String> = if flags.args.is_empty() {
        contexts.keys().cloned().collect()
    } else {
        flags.args.to_vec()
    };
    let unknown = names.iter().filter(|name| !contexts.contains_key(*name));
    let failures =
        unknown.map(|name| Failure::client(format!("context {name} not found"))).collect();
    names.stable_sort();

    let mut rows = Vec::new();
    if !flags.no_headers && !has_only_names {
        rows.push(
            ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"].map(String::from).to_vec(),
        );
    }
    for name in &names {
        let Some(context) = contexts.get(name) else { continue };
        if has_only_names {
            session.line(name);
            continue;
        }

        let mark = if *name == files.merged.current { "*" } else { " " };
        let [cluster, user, namespace] =
            ["cluster", "user", "namespace"].map(|key| context.text(key));
        rows.push([mark, name, cluster, user, namespace].map(String::from).to_vec());
    }

    session.out(&TableWriter::new().rows(&rows));
    Failure::aggregate(failures)
}

pub(crate) fn get_clusters(
    session: &mut Session<'_>,
    files: &Files,
    _: &Args,
) -> Result<(), Failure> {
    print_names(session, files, Section::Clusters);
    Ok(())
}

pub(crate) fn get_users(session: &mut Session<'_>, files: &Files, _: &Args) -> Result<(), Failure> {
    print_names(session, files, Section::Users);
    Ok(())
}

fn print_names(session: &mut Session<'_>, files: &Files, section: Section) {
    session.line("NAME");
    for name in files.merged.entries(section).keys() {
        session.line(name);
    }
}
