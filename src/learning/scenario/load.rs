//! Parses the text of a scenario file. An error says where, what is wrong, and what to do.

use std::borrow::Cow;
use std::sync::Arc;

use serde::de::{self, DeserializeOwned, Error as _};
use serde_json::{Value, json};

use podlab_engine::SortedMap;
use podlab_model::from_value;
use podlab_model::yaml::{self, Place};

use super::bundle::references::Unbundled;
use super::diagnosis::{self, BadValue, Diagnosis};
use super::folder::Folder;
use super::format::{self, ScenarioFile, ScenarioSpec, TimelineEntry};
use super::goals::GoalError;
use super::host::{self, Misfit};
use super::lint::finding::path_of;
use super::load_failure::{Complaint, Flaw, LoadFailure};
use super::origins::{Origins, SourceText, set_ups};
use super::paper::Vary;
use super::scenario::Scenario;
use super::secrets::SecretValues;
use super::sources::Sources;
use super::stored::{self, errata};
use super::{
    board, borrowed_image, bundle, empty_values, experiment, exported_manifest, limits, notes,
    pages, size, timeline_rules, variant,
};

/// Why a text is not a scenario.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{file}:{line}:{column}: {message}{}", .hint.as_ref().map(|hint| format!("\n  {hint}")).unwrap_or_default())]
pub struct LoadError {
    /// The file that has the mistake.
    pub file: String,
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    /// Where in the document: `spec.steps[0].goal`.
    pub path: String,
    /// What is wrong.
    pub message: String,
    /// How to correct it.
    pub hint: Option<String>,
}

impl From<LoadFailure> for LoadError {
    fn from(failure: LoadFailure) -> Self {
        let LoadFailure { file, line, column, path, message, hint, .. } = failure;
        Self { file, line, column, path, message, hint }
    }
}

/// Parses a scenario and compiles its expressions; `file` is the name in error messages.
///
/// # Errors
/// With the place in the file and, where there is one, a suggestion.
pub fn load(file: &str, text: &str) -> Result<Scenario, LoadError> {
    with_valid_goals(read(file, text)?)
}

/// Like [`load`], for a lesson that may name files in `folder`. They are [bundled](mod@bundle) into
/// the scenario's text.
///
/// # Errors
/// As [`load`]; the place may be in one of those files.
pub fn load_in(folder: &Folder, file: &str, text: &str) -> Result<Scenario, LoadError> {
    with_valid_goals(read_in(Some(folder), file, text)?)
}

/// Like [`load`], for the text that an attempt or a class has stored: it may have been played with
/// what is now refused, such as a tag that has no effect or an empty expectation.
///
/// # Errors
/// As [`load`].
pub fn load_stored(file: &str, text: &str) -> Result<Scenario, LoadError> {
    let text = without_mark(text);
    let documents = yaml::read(file, text).map_err(|error| syntax_error(&error, text))?;
    let (source, document) = only_document(file, text, documents)?;

    let origins = Origins::new(source.clone(), SortedMap::new());
    with_valid_goals(scenario(source, origins, &document)?)
}

fn with_valid_goals(scenario: Scenario) -> Result<Scenario, LoadError> {
    check_goals(&scenario)?;
    if let Some(small) = &scenario.spec().small {
        let small = small.of(&scenario)?;
        check_goals(&small).map_err(|error| size::in_small_size(&scenario, error))?;
    }
    Ok(scenario)
}

fn check_goals(scenario: &Scenario) -> Result<(), LoadError> {
    match scenario.goals().errors.first() {
        Some(wrong) => Err(goal_error(scenario, wrong).into()),
        None => Ok(()),
    }
}

/// Parses a scenario; its expressions are compiled on first use.
///
/// # Errors
/// As [`load`], but for the expressions.
pub(super) fn read(file: &str, text: &str) -> Result<Scenario, LoadError> {
    read_in(None, file, text)
}

pub(super) fn read_in(
    folder: Option<&Folder>,
    file: &str,
    text: &str,
) -> Result<Scenario, LoadError> {
    let text = &*as_saved(text);
    let (lesson, document) = only_document(file, text, without_objects(documents(file, text)?))?;
    Ok(from_document(folder, lesson, document)?)
}

/// The scenario's document in a text without a byte order mark, and an error for each field that
/// is given twice.
pub(super) fn parse(
    file: &str,
    text: &str,
) -> Result<(SourceText, Value, Vec<LoadFailure>), LoadFailure> {
    let mut documents = documents(file, text)?;
    let duplicates = documents.iter_mut().flat_map(|it| std::mem::take(&mut it.duplicates));
    let errors =
        duplicates.map(|it| LoadFailure { path: path_of(&it.pointer), ..given_twice(file, &it) });
    let errors = errors.collect();

    let (source, document) = only_document(file, text, without_objects(documents))?;
    Ok((source, document, errors))
}

/// `document` is what `lesson` says.
pub(super) fn from_document(
    folder: Option<&Folder>,
    lesson: SourceText,
    mut document: Value,
) -> Result<Scenario, LoadFailure> {
    let authored = Arc::clone(&lesson.text);
    let mut scenario = match folder {
        Some(folder) => bundled_with_sources(folder, &lesson, &mut document)?,
        None => bundled(None, lesson, &mut document)?,
    };
    scenario.unbundled = folder
        .map(|folder| Unbundled { folder: folder.name().into(), text: Arc::clone(&authored) });
    scenario.authored = Some(authored);

    // Earlier releases have played such files, so a stored text is not held to this.
    empty_values::refuse(&document, &scenario.origins)?;
    if let Some(flaw) = limits::too_long_a_past(scenario.spec()) {
        return Err(flaw.located(&scenario.origins));
    }
    Ok(scenario)
}

/// Like [`bundled`], and notes the git-ignored files that went into the scenario.
fn bundled_with_sources(
    folder: &Folder,
    lesson: &SourceText,
    document: &mut Value,
) -> Result<Scenario, LoadFailure> {
    let written = document.clone();
    let sources = Sources::in_folder(folder);
    let mut scenario = bundled(Some(&sources.folder()), lesson.clone(), document)
        .map_err(|failure| failure.without(&sources.secret_values()))?;

    let text_in = |folder: &Folder| {
        let other = bundled(Some(folder), lesson.clone(), &mut written.clone()).ok()?;
        Some(other.text.to_string())
    };
    scenario.ignored_files = Some(sources.ignored(&scenario.text, &[], &text_in));
    Ok(scenario)
}

/// Like [`read`], for a text that is made from a loaded scenario, which may be a stored one.
pub(super) fn read_derived(file: &str, text: &str) -> Result<Scenario, LoadError> {
    let (lesson, mut document) = only_document(file, text, documents(file, text)?)?;
    Ok(bundled(None, lesson, &mut document)?)
}

/// Puts the files that `document` names into it, and reads the result.
fn bundled(
    folder: Option<&Folder>,
    lesson: SourceText,
    document: &mut Value,
) -> Result<Scenario, LoadFailure> {
    let file = &*Arc::clone(&lesson.file);
    let Some(moved) = bundle::include(folder, &lesson, document)? else {
        return scenario(lesson.clone(), Origins::new(lesson, SortedMap::new()), document);
    };

    // What is played is read from the new text, as each replay will read it.
    let text = yaml::write(document);
    let (bundled, document) = only_document(file, &text, documents(file, &text)?)?;
    scenario(bundled, Origins::new(lesson, moved), &document)
}

/// Spans count from behind the byte order mark.
fn without_mark(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

/// The text of a file, however its editor has saved it. Only a line feed ends a `---`, so a file
/// with carriage returns alone would lose all documents but the first.
pub(super) fn as_saved(text: &str) -> Cow<'_, str> {
    let text = without_mark(text);
    if text.contains('\n') { Cow::Borrowed(text) } else { Cow::Owned(text.replace('\r', "\n")) }
}

/// After a special space in its first line, a whole document reads as one text.
pub(crate) fn refuse_odd_spaces(
    file: &str,
    text: &str,
    documents: &[yaml::Document],
) -> Result<(), LoadFailure> {
    for document in documents.iter().filter(|document| document.value.is_string()) {
        let place = document.spans.nearest("").value.start;
        if let Some(hint) = diagnosis::odd_space_hint(text, place.line) {
            let message = "invalid YAML: this is a string, not a mapping".to_owned();
            return Err(LoadFailure::at(file, place, "", message, Some(hint)));
        }
    }
    Ok(())
}

fn documents(file: &str, text: &str) -> Result<Vec<yaml::Document>, LoadFailure> {
    let mut reader = yaml::Reader::default();
    let documents = reader.read(file, text).map_err(|error| syntax_error(&error, text))?;
    refuse_odd_spaces(file, text, &documents)?;
    match first_loss(&reader) {
        Some(loss) => Err(loss.without(&SecretValues::in_text(text))),
        None => Ok(documents),
    }
}

/// In podlab's own formats, what kubectl would drop in silence is an error, such as the tag
/// `!include`.
///
/// # Errors
/// For the first thing that the reader has dropped.
pub fn refuse_losses(reader: &yaml::Reader) -> Result<(), LoadError> {
    first_loss(reader).map_or(Ok(()), |loss| Err(loss.into()))
}

fn first_loss(reader: &yaml::Reader) -> Option<LoadFailure> {
    let yaml::Loss { file, place, kind } = reader.losses().first()?;
    Some(LoadFailure::at(file, *place, "", kind.to_string(), Some(kind.remedy().to_owned())))
}

pub(crate) fn syntax_error(error: &yaml::ReadError, text: &str) -> LoadFailure {
    if error.is_too_large() {
        return LoadFailure::at(&error.file, error.place, "", error.message.clone(), None);
    }

    let Diagnosis { message, hint, .. } = diagnosis::of_syntax(error, text);
    // The parser notices a key without a proper space only in the next line.
    let odd_space = (0..2)
        .find_map(|back| diagnosis::odd_space_hint(text, error.place.line.saturating_sub(back)));
    LoadFailure::at(&error.file, error.place, "", message, odd_space.or(hint))
        .without(&SecretValues::in_text(text))
}

/// Kubernetes objects may stand beside a scenario in its file. The bundler adds them to `manifests`.
fn without_objects(mut documents: Vec<yaml::Document>) -> Vec<yaml::Document> {
    if documents.iter().any(|document| bundle::is_scenario(&document.value)) {
        // One that gives a field twice stays, to be reported.
        documents.retain(|it| bundle::is_scenario(&it.value) || !it.duplicates.is_empty());
    }
    documents
}

fn only_document(
    file: &str,
    text: &str,
    mut documents: Vec<yaml::Document>,
) -> Result<(SourceText, Value), LoadFailure> {
    if let Some(duplicate) = documents.iter().find_map(|it| it.duplicates.first()) {
        return Err(given_twice(file, duplicate));
    }

    if documents.len() != 1 {
        let message = format!("a scenario must be one document, but found {}", documents.len());
        let (place, hint) = match documents.get(1) {
            Some(second) => (
                second.spans.nearest("").value.start,
                "a file has one document with `kind: Scenario`; Kubernetes objects may follow it",
            ),
            None => (Place::START, "`podlab new NAME` writes one to begin with"),
        };
        return Err(LoadFailure::at(file, place, "", message, Some(hint.to_owned())));
    }

    let yaml::Document { value, spans, .. } = documents.swap_remove(0);
    Ok((SourceText { file: file.into(), text: text.into(), spans: spans.into() }, value))
}

fn given_twice(file: &str, duplicate: &yaml::Duplicate) -> LoadFailure {
    let message =
        format!("{} is given twice; the first one would be lost", path_of(&duplicate.pointer));
    LoadFailure::at(file, duplicate.again.start, "", message, None)
}

/// `document` is what `source` says, and names no file.
fn scenario(
    source: SourceText,
    origins: Origins,
    document: &Value,
) -> Result<Scenario, LoadFailure> {
    let without_notes = notes::removed_from(document);
    let document = &*first_paper(&origins, document)?;
    format::check::refuse_mistakes(document, &origins)?;
    let mut current = with_node_pools(document);
    stored::upgrade(&mut current);
    let mut file: ScenarioFile = from_value(current)
        .map_err(|error| explain(&origins, document, &error.path, &error.message))?;
    if let Some(flaw) = limits::too_many_machines(&file.spec) {
        return Err(flaw.located(&origins));
    }

    let is_written = |field: &str| document["spec"].get(field).is_some();
    let lacks = |field| {
        let missing = de::value::Error::missing_field(field);
        Err(explain(&origins, document, "spec", &missing.to_string()))
    };
    if !experiment::LESSON_FIELDS.into_iter().any(is_written) {
        experiment::complete(&mut file, &document["spec"]);
    } else if !is_written("title") {
        return lacks("title");
    } else if file.spec.pages.is_none() && !is_written("steps") {
        return lacks("steps");
    }
    complete(&file.metadata.name, &mut file.spec, document)
        .map_err(|flaw| flaw.located(&origins))?;

    if let Some(Misfit { pointer, message }) = host::misfit(&file.spec) {
        return Err(Flaw { pointer, message, hint: None }.located(&origins));
    }
    let Some(shared) = without_notes else {
        return Ok(Scenario::new(source, Arc::new(origins), file));
    };

    // An attempt has only this text, so `vary` has to fit it too.
    first_paper(&origins, &shared)?;
    let text = yaml::write(&shared);
    let (shared, _) = only_document(&source.file, &text, documents(&source.file, &text)?)?;
    let mut scenario = Scenario::new(shared, Arc::new(origins), file);
    scenario.text_with_notes = Some(source.text);
    Ok(scenario)
}

/// The document with `nodes: 3` written out as one pool of three nodes.
pub(crate) fn with_node_pools(document: &Value) -> Value {
    let mut document = document.clone();
    for set_up in set_ups(&document) {
        let nodes = document.pointer_mut(&format!("{set_up}/cluster/nodes"));
        if let Some(nodes) = nodes.filter(|it| it.is_u64()) {
            *nodes = json!([{"count": nodes.take()}]);
        }
    }
    document
}

/// The document with the first values of `spec.vary`. They are filled in before it is decoded,
/// because a `${key}` may stand where a number belongs.
fn first_paper<'d>(origins: &Origins, document: &'d Value) -> Result<Cow<'d, Value>, LoadFailure> {
    let Some(written) = document.pointer("/spec/vary") else { return Ok(Cow::Borrowed(document)) };
    let vary: Vary = from_value(written.clone()).map_err(|error| {
        let path = format!("spec.vary.{}", error.path);
        explain(origins, document, path.trim_end_matches('.'), &error.message)
    })?;
    if let Some(flaw) = vary.flaw(&document["spec"]) {
        return Err(flaw.located(origins));
    }

    let mut paper = document.clone();
    vary.fill(&mut paper["spec"], 0);
    // A value may itself have a `${key}`, which the other papers fill in differently.
    paper["spec"]["vary"] = written.clone();
    Ok(Cow::Owned(paper))
}

/// Checks what the types cannot, and works out what the author has left to podlab.
fn complete(name: &str, spec: &mut ScenarioSpec, document: &Value) -> Result<(), Flaw> {
    if let Some(flaw) = spec.small.as_ref().and_then(|small| small.flaw(&document["spec"])) {
        return Err(flaw);
    }

    if let Some(pages) = spec.pages.clone() {
        if let Some(pages::Misfit { pointer, message }) = pages.misfit(&document["spec"]) {
            let pointer = format!("/spec/pages{pointer}");
            return Err(Flaw { pointer, message: message.to_owned(), hint: None });
        }
        pages.derive_story(spec);
    }

    if let Some(flaw) =
        timeline_rules::timeline_flaw(spec).or_else(|| variant::flaw(spec, document))
    {
        return Err(flaw);
    }

    errata::apply(name, spec);
    board::complete(spec)?;
    format::steps_from_timeline(spec);
    format::resolve_answers(spec)?;
    format::complete_steps(spec)?;
    format::number_answer_commands(spec);
    borrowed_image::complete(&mut spec.images, document)?;

    clean(&mut spec.manifests, &mut spec.timeline);
    let tasks = spec.steps.iter_mut().filter_map(|step| step.task.as_mut());
    for host in tasks.filter_map(|task| task.host.as_mut()) {
        clean(&mut host.manifests, &mut host.timeline);
    }
    Ok(())
}

fn clean(manifests: &mut [Value], timeline: &mut [TimelineEntry]) {
    let applied = timeline.iter_mut().flat_map(|entry| &mut entry.apply);
    for object in manifests.iter_mut().chain(applied) {
        exported_manifest::clean(object);
    }
}

/// Reads a document as a `T`.
///
/// # Errors
/// With the place in the file and, where there is one, a suggestion.
pub fn decode<T: DeserializeOwned>(file: &str, document: &yaml::Document) -> Result<T, LoadError> {
    from_value(document.value.clone()).map_err(|error| {
        let spans = document.spans.clone().into();
        let source = SourceText { file: file.into(), text: "".into(), spans };
        let origins = Origins::new(source, SortedMap::new());
        explain(&origins, &document.value, &error.path, &error.message).into()
    })
}

/// Reads a file that comes with podlab.
pub(super) fn decode_asset<T: DeserializeOwned>(text: &str) -> T {
    let documents = yaml::read("asset", text).expect("a test reads every asset");
    decode("asset", &documents[0]).expect("a test reads every asset")
}

/// An expression that does not compile, with its place in the file.
pub(super) fn goal_error(scenario: &Scenario, wrong: &GoalError) -> LoadFailure {
    let goal = scenario.origins.written(&wrong.pointer);
    let span = goal.nearest().value;
    let written = goal.source.text.get(span.bytes()).unwrap_or_default();
    let error = &wrong.error;

    // The exact character is known only if the expression stands in one line, unfolded.
    let place = match written.find(&wrong.source) {
        Some(before) if error.line == 1 => {
            let column = span.start.column + written[..before].chars().count() + error.column - 1;
            Place { column, ..span.start }
        }
        _ => span.start,
    };

    let within = if error.line == 1 {
        format!("character {}", error.column)
    } else {
        format!("line {}, character {}", error.line, error.column)
    };

    let path = path_of(&wrong.pointer);
    let message = format!("{} ({within} of the expression)", error.message);
    LoadFailure::at(&scenario.source, place, &path, message, error.hint.clone())
}

pub(super) fn explain(
    origins: &Origins,
    document: &Value,
    path: &str,
    message: &str,
) -> LoadFailure {
    let pointer = diagnosis::pointer_in(document, path);
    let value = document.pointer(&pointer).unwrap_or(&Value::Null);
    let written = origins.written(&pointer);
    let SourceText { file, text, spans } = written.source;
    let pointer = &written.pointer;

    let Diagnosis { message, hint, complaint } =
        BadValue { text, spans, pointer, value }.diagnose(message);
    let place = match &complaint {
        // For an unknown field the place is its key, not the mapping around it.
        Complaint::UnknownField { name: field, .. } => {
            let own = if pointer.ends_with(&format!("/{field}")) {
                pointer.clone()
            } else {
                format!("{pointer}/{field}")
            };
            let found = spans.nearest(&own);
            found.key.map_or(found.value.start, |key| key.start)
        }
        _ => spans.nearest(pointer).value.start,
    };

    let hint = diagnosis::odd_space_hint(text, place.line).or(hint);
    LoadFailure {
        complaint: Box::new(complaint),
        ..LoadFailure::at(file, place, path, message, hint)
    }
}
