//! `kubectl edit` and `create --edit` with the user's editor: all objects in one file, which is
//! opened again until the server takes it or the user gives up.
//!
//! Source: `kubectl/pkg/cmd/util/editor/editoptions.go`.

use serde_json::{Value, json};

use podlab_apiserver::{Body, FieldValidation, Reason, Verb};
use podlab_model::{ObjectKey, json_text, yaml};
use podlab_printers::manifest as printed;

use super::apply::with_last_applied;
use super::change::{self, Patcher};
use super::editor::{Editor, Saved};
use super::{create, raw, record};
use crate::failure::Failure;
use crate::flags::{Args, Text, flags};
use crate::json::text_at;
use crate::manifests::{self, FileFlags, Manifest, ValidateFlag};
use crate::output::{self, DryRun, Format, OutputFlag};
use crate::resources::{FetchedObject, Query, Selection};
use crate::session::{Session, into_object};
use crate::system::SystemCall;

/// An editor that is a script can spoil the file in a new way each time. podlab's own limit.
const OPENINGS_MAX: usize = 100;

/// The name of the file in error messages.
const FILE_NAME: &str = "edited-file";

const HEADER: &str = "# Please edit the object below. Lines beginning with a '#' will be ignored,\n\
    # and an empty file will abort the edit. If an error occurs while saving this file will be\n\
    # reopened with the relevant failures.\n\
    #\n";

flags! {
    pub(crate) struct EditFlags {
        args: Args,
        files: FileFlags,
        output: OutputFlag,
        save_config: bool,
        windows_line_endings: bool,
        output_patch: bool,
        subresource: Text,
        validate: ValidateFlag,
        field_manager: Text,
    }
}

/// What `edit` and `create --edit` take from their flags.
pub(super) struct Settings {
    /// That of the file, and of what is printed afterwards.
    pub(super) format: Format,
    pub(super) validation: FieldValidation,
    pub(super) saves_config: bool,
    pub(super) has_windows_line_endings: bool,
}

/// What becomes of the objects in the file.
enum Purpose<'a> {
    Patch(Patching<'a>),
    Create,
}

struct Patching<'a> {
    patcher: Patcher<'a>,
    originals: &'a [Original],
    prints_patch: bool,
}

/// An object as the editor shows it, in the version of the file that has named it.
struct Original {
    key: ObjectKey,
    value: Value,
}

struct Edit<'a> {
    settings: &'a Settings,
    purpose: Purpose<'a>,
    /// The object that errors about the whole file name.
    first: ObjectKey,
    /// What the file holds at first.
    value: Value,
}

/// A file that has to be mended.
#[derive(Clone)]
struct Rejected {
    saved: Saved,
    /// Comment lines that say why.
    reasons: String,
}

/// What the server has said to the objects of a file.
#[derive(Default)]
struct Results {
    /// Comment lines about the objects that are invalid.
    reasons: String,
    has_missing: bool,
    has_retryable: bool,
}

pub(crate) fn run(session: &mut Session<'_>, flags: &EditFlags) -> Result<(), Failure> {
    let settings = Settings {
        format: file_format(&flags.output)?,
        validation: flags.validate.parse()?,
        saves_config: flags.save_config,
        has_windows_line_endings: flags.windows_line_endings,
    };
    let patcher = Patcher {
        dry_run: DryRun::None,
        subresource: change::subresource(flags.subresource.get())?,
        field_manager: flags.field_manager.non_empty(),
        validation: settings.validation,
    };

    let query = Query::files(&flags.files);
    let selection = query.select(session, &flags.args, true)?;
    let subresource = flags.subresource.non_empty();
    if subresource.is_some() && matches!(selection, Selection::Kinds(_)) {
        return Err(Failure::client(
            "subresource cannot be used when bulk resources are specified",
        ));
    }

    let found = query.fetch(session, selection.clone())?;
    Failure::aggregate(found.failures.clone())?;
    let mut kinds = found.items.iter().map(|item| item.object.kind().info());
    if subresource.is_some_and(|name| kinds.any(|kind| !kind.subresources.contains(&name))) {
        return Err(raw::not_found());
    }

    let to_original = |FetchedObject { object, .. }: &FetchedObject| Original {
        key: object.key(),
        value: selection.in_own_version(&object.key(), printed::value(object)),
    };
    let originals = &found.items.iter().map(to_original).collect::<Vec<_>>()[..];
    let value = match originals {
        [] => return Err(Failure::client("edit cancelled, no objects found")),
        [only] => only.value.clone(),
        all => {
            let items: Vec<&Value> = all.iter().map(|item| &item.value).collect();
            json!({"apiVersion": "v1", "items": items, "kind": "List", "metadata": {}})
        }
    };
    let purpose = Purpose::Patch(Patching { patcher, originals, prints_patch: flags.output_patch });
    Edit { settings: &settings, purpose, first: originals[0].key.clone(), value }.run(session)
}

/// `create --edit` opens one object after the other. One that is left unchanged is not created.
pub(super) fn before_creation(
    session: &mut Session<'_>,
    files: &FileFlags,
    settings: &Settings,
) -> Result<(), Failure> {
    let (found, mut failures) = files.manifests(session, None, FieldValidation::Ignore)?;
    session.each(&found, &mut failures, |session, manifest| {
        let value = manifest.value.clone();
        Edit { settings, purpose: Purpose::Create, first: manifest.key(), value }.run(session)
    })?;
    Failure::aggregate(failures)
}

pub(super) fn file_format(output: &OutputFlag) -> Result<Format, Failure> {
    match output.get().unwrap_or_default().to_lowercase().as_str() {
        "" | "json" | "yaml" | "kyaml" => output.format(),
        _ => Err(output::no_printer(output.get().unwrap_or_default(), "json,kyaml,yaml")),
    }
}

impl Edit<'_> {
    fn run(&self, session: &mut Session<'_>) -> Result<(), Failure> {
        let editor = Editor::from_environment(session)?;
        let mut rejected: Option<Rejected> = None;
        for _ in 0..OPENINGS_MAX {
            rejected = session.once(|session| self.open(session, &editor, rejected.as_ref()))?;
            if rejected.is_none() {
                return Ok(());
            }
        }

        let limit =
            format!("podlab: the edit is given up after {OPENINGS_MAX} tries, its own limit");
        Err(preserve(session, rejected.as_ref().map(|last| &last.saved), Failure::Plain(limit)))
    }

    /// Opens the editor once. Returns `None` if the edit is over.
    fn open(
        &self,
        session: &mut Session<'_>,
        editor: &Editor,
        before: Option<&Rejected>,
    ) -> Result<Option<Rejected>, Failure> {
        let earlier = before.map(|before| &before.saved);
        let extension = if self.is_json() { "json" } else { "yaml" };
        let saved = editor.edit(session, &self.buffer(before), extension);
        let saved = saved.map_err(|failure| preserve(session, earlier, failure))?;

        if let Some(earlier) = earlier {
            if has_same_content(&earlier.text, &saved.text) {
                let failure = Failure::client("Edit cancelled, no valid changes were saved.");
                return Err(preserve(session, Some(&saved), failure));
            }
            remove(session, earlier);
        }

        if let Some(why) = why_invalid(&saved.text, self.settings.validation) {
            let cause =
                format!("<nil>: Invalid value: \"The edited file failed validation\": {why}");
            let reasons = report_invalid(session, &self.first, &[cause]);
            return Ok(Some(Rejected { saved, reasons }));
        }

        let is_empty = without_comments(&saved.text).trim().is_empty();
        if is_empty || has_same_content(&self.first_text(), &saved.text) {
            remove(session, &saved);
            let why = if is_empty { "saved file was empty" } else { "no changes made" };
            session.err_line(&format!("Edit cancelled, {why}."));
            return Ok(None);
        }

        let edited = match manifests::from_text(session, FILE_NAME, &saved.text) {
            Ok(edited) => edited,
            Err(failure) => {
                let why = failure.message().replace('\n', "\n# ");
                let reasons = format!("# The edited file had a syntax error: {why}\n#\n");
                return Ok(Some(Rejected { saved, reasons }));
            }
        };

        let results = self.send_all(session, edited);
        let results = results.map_err(|failure| preserve(session, Some(&saved), failure))?;
        results.conclude(session, saved)
    }

    fn is_json(&self) -> bool {
        matches!(self.settings.format, Format::Json)
    }

    /// The file as it is first opened, without its header.
    fn first_text(&self) -> String {
        let mut value = self.value.clone();
        remove_managed_fields(&mut value);
        if self.is_json() { json_text::pretty(&value) } else { yaml::write(&value) }
    }

    fn buffer(&self, before: Option<&Rejected>) -> String {
        let (reasons, body) = match before {
            Some(before) => (before.reasons.as_str(), without_comments(&before.saved.text)),
            None => ("", self.first_text()),
        };

        let buffer = if self.is_json() { body } else { format!("{HEADER}{reasons}{body}") };
        if self.settings.has_windows_line_endings {
            buffer.replace("\r\n", "\n").replace('\n', "\r\n")
        } else {
            buffer
        }
    }

    fn send_all(
        &self,
        session: &mut Session<'_>,
        edited: Vec<Manifest>,
    ) -> Result<Results, Failure> {
        let mut prepared = Vec::new();
        for manifest in edited {
            let mut manifest = manifests::settle_namespace(session, manifest, true)?;
            remove_managed_fields(&mut manifest.value);
            if self.settings.saves_config {
                manifest.value = with_last_applied(&manifest.value);
            }
            record::annotate(session, &mut manifest.value);
            prepared.push(manifest);
        }

        let refusals = session.try_each(&prepared, |session, manifest| match &self.purpose {
            Purpose::Patch(patching) => patching.patch(session, &self.settings.format, manifest),
            Purpose::Create => self.create(session, manifest).map(|()| None),
        })?;

        let mut results = Results::default();
        for refusal in refusals.iter().flatten() {
            match refusal {
                Refusal::Invalid(reasons) => results.reasons.push_str(reasons),
                Refusal::Missing => results.has_missing = true,
                Refusal::Retryable => results.has_retryable = true,
            }
        }
        Ok(results)
    }

    fn create(&self, session: &mut Session<'_>, manifest: &Manifest) -> Result<(), Failure> {
        let Manifest { kind, namespace, value, .. } = manifest;
        let mut value = value.clone();
        create::clear_resource_version(&mut value);

        let mut request = session.request(Verb::Create, *kind, namespace);
        request.options.field_validation = self.settings.validation;
        let created = into_object(session.call(request.body(Body::Manifest(value)))?)?;
        let value = printed::value(&created);
        output::print_changed(
            session,
            &self.settings.format,
            *kind,
            &value,
            "created",
            DryRun::None,
        )
    }
}

impl Patching<'_> {
    fn patch(
        &self,
        session: &mut Session<'_>,
        format: &Format,
        edited: &Manifest,
    ) -> Result<Option<Refusal>, Failure> {
        let Original { key, value: old } = self.original_of(&edited.value)?;
        let Some((type_, mut patch)) = change::difference_between(key.kind, old, &edited.value)?
        else {
            output::print_changed(
                session,
                format,
                key.kind,
                &edited.value,
                "skipped",
                DryRun::None,
            )?;
            return Ok(None);
        };
        if self.prints_patch {
            session.line(&format!("Patch: {}", json_text::compact(&patch).trim_end()));
        }

        change::name_version(&mut patch, key.kind, old);
        match self.patcher.send_patch(session, key, type_, patch) {
            Ok(value) => {
                let value = edited.in_own_version(value);
                output::print_changed(session, format, key.kind, &value, "edited", DryRun::None)?;
                Ok(None)
            }
            Err(failure) => Ok(Some(report_refusal(session, key, &failure))),
        }
    }

    /// Objects are matched by their UIDs, so their order in the file is free.
    fn original_of(&self, edited: &Value) -> Result<&Original, Failure> {
        let uid = text_at(edited, "/metadata/uid");
        let name = text_at(edited, "/metadata/name");
        let has_uid = |item: &&Original| text_at(&item.value, "/metadata/uid") == uid;
        let Some(original) = self.originals.iter().find(has_uid) else {
            // The real kubectl prints the whole object here, in Go's syntax.
            return Err(Failure::client(format!("no original object found for {name:?}")));
        };

        let identity = ["/apiVersion", "/kind", "/metadata/name"];
        if identity.iter().any(|field| edited.pointer(field) != original.value.pointer(field)) {
            return Err(Failure::client("At least one of apiVersion, kind and name was changed"));
        }
        Ok(original)
    }
}

impl Results {
    fn conclude(
        self,
        session: &mut Session<'_>,
        saved: Saved,
    ) -> Result<Option<Rejected>, Failure> {
        let path = &saved.path;
        if self.has_retryable {
            let hint = format!("You can run `kubectl replace -f {path}` to try this update again.");
            return Err(Failure::Plain(hint));
        }
        if self.has_missing {
            let hint =
                format!("The edits you made on deleted resources have been saved to {path:?}");
            return Err(Failure::Plain(hint));
        }

        if self.reasons.is_empty() {
            remove(session, &saved);
            return Ok(None);
        }
        Ok(Some(Rejected { saved, reasons: self.reasons }))
    }
}

#[derive(Clone)]
enum Refusal {
    /// With comment lines that say why.
    Invalid(String),
    Missing,
    Retryable,
}

fn report_refusal(session: &mut Session<'_>, key: &ObjectKey, failure: &Failure) -> Refusal {
    let name = display_name(key);
    match failure {
        Failure::Server(status) if status.is(Reason::Invalid) => {
            let causes = status.details.iter().flat_map(|details| &details.causes);
            let causes: Vec<String> =
                causes.map(|cause| format!("{}: {}", cause.field, cause.message)).collect();
            Refusal::Invalid(report_invalid(session, key, &causes))
        }
        _ if failure.is(Reason::NotFound) => {
            session.err_line(&format!("error: {name} could not be found on the server"));
            Refusal::Missing
        }
        _ => {
            session.err_line(&format!("error: {name} could not be patched: {}", failure.message()));
            Refusal::Retryable
        }
    }
}

/// Returns the comment for the top of the file.
fn report_invalid(session: &mut Session<'_>, key: &ObjectKey, causes: &[String]) -> String {
    let name = display_name(key);
    session.err_line(&format!("error: {name} is invalid"));

    let colon = if causes.is_empty() { "" } else { ":" };
    let mut comment = format!("# {name} was not valid{colon}\n");
    for cause in causes {
        comment.push_str(&format!("# * {}\n", cause.trim_end_matches('\n').replace('\n', "\n# ")));
    }
    comment + "#\n"
}

fn display_name(key: &ObjectKey) -> String {
    format!("{} {:?}", key.kind.group_resource(), key.name)
}

/// Why a file fails kubectl's own validation, which looks only at its first document.
fn why_invalid(text: &str, validation: FieldValidation) -> Option<String> {
    // The lines of an error are counted without the header.
    match yaml::read(FILE_NAME, &without_header(text)) {
        Ok(documents) => {
            let first = documents.first().map_or(&Value::Null, |document| &document.value);
            manifests::why_invalid(first, validation)
        }
        Err(_) if validation == FieldValidation::Ignore => None,
        Err(error) => {
            Some(error.message.trim_start_matches("error converting YAML to JSON: ").to_owned())
        }
    }
}

/// They are not shown, and cannot be edited.
fn remove_managed_fields(value: &mut Value) {
    if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.remove("managedFields");
    }
}

fn without_header(text: &str) -> String {
    text.split_inclusive('\n').skip_while(|line| line.starts_with('#')).collect()
}

/// Source: `cmdutil.ManualStrip`.
fn without_comments(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|line| !line.trim().starts_with('#') || line.trim().starts_with("#!")).collect()
}

/// Files that can be parsed are compared by their values. Source: `cmdutil.StripComments`.
fn has_same_content(one: &str, other: &str) -> bool {
    // kubectl turns YAML into JSON to compare it, and leaves JSON as it is.
    if [one, other].iter().all(|text| text.trim_start().starts_with('{')) {
        return one == other;
    }
    match (first_value(one), first_value(other)) {
        (Some(one), Some(other)) => one == other,
        _ => without_comments(one) == without_comments(other),
    }
}

fn first_value(text: &str) -> Option<Value> {
    let documents = yaml::read(FILE_NAME, text).ok()?;
    Some(documents.into_iter().next().map_or(Value::Null, |document| document.value))
}

fn remove(session: &mut Session<'_>, saved: &Saved) {
    session.start_system_call(SystemCall::RemoveFile(saved.path.clone()));
}

/// Says where the user's work is, before `failure` is printed.
fn preserve(session: &mut Session<'_>, saved: Option<&Saved>, failure: Failure) -> Failure {
    if let Some(Saved { path, .. }) = saved {
        session.err_line(&format!("A copy of your changes has been stored to {path:?}"));
    }
    failure
}
