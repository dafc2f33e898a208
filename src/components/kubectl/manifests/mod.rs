//! Reading the manifests named by `-f`, with client-side validation.
//!
//! Source: `cli-runtime/pkg/resource/{builder,visitor,mapper}.go`.

mod checks;
mod decoding;
mod list_schema;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::FieldValidation;
use podlab_engine::{Sort, go_parse};
use podlab_model::{Kind, ObjectKey, Selector, conversion, yaml};

use self::checks::validate;
pub(crate) use self::checks::why_invalid;
use super::failure::Failure;
use super::file_content;
use super::flags::{List, Text, flags};
use super::session::Session;
use super::workspace::{Reading, join};
use crate::cmd::url;
use crate::json::text_at;

/// The name of standard input in error messages.
pub(crate) const STDIN: &str = "STDIN";
/// The extensions of the files that are read from a directory.
pub(crate) const EXTENSIONS: [&str; 3] = [".json", ".yaml", ".yml"];

/// An object as a file describes it.
#[derive(Clone, Debug)]
pub struct Manifest {
    pub kind: Kind,
    /// Empty for cluster-scoped kinds.
    pub namespace: Arc<str>,
    /// Empty if the name is to be generated.
    pub name: String,
    /// The file, or `STDIN`.
    pub source: String,
    /// The object, its namespace filled in.
    pub value: Value,
}

impl Manifest {
    #[must_use]
    pub fn key(&self) -> ObjectKey {
        ObjectKey::new(self.kind, self.namespace.clone(), self.name.as_str())
    }

    /// The server's object in the version in which the manifest is written.
    pub(crate) fn in_own_version(&self, mut object: Value) -> Value {
        conversion::to_served(self.kind, text_at(&self.value, "/apiVersion"), &mut object);
        object
    }
}

/// Gives an object without a namespace that of the command. Another one is kept, unless
/// `is_enforced`.
pub(crate) fn settle_namespace(
    session: &Session<'_>,
    mut manifest: Manifest,
    is_enforced: bool,
) -> Result<Manifest, Failure> {
    if !manifest.kind.is_namespaced() {
        return Ok(manifest);
    }

    if manifest.namespace.is_empty() {
        manifest.namespace = session.namespace();
        manifest.value["metadata"]["namespace"] = Value::from(&*manifest.namespace);
    } else if is_enforced && manifest.namespace != session.namespace() {
        return Err(namespace_error(&manifest.namespace, &session.namespace()));
    }
    Ok(manifest)
}

flags! {
    /// The flags of every verb that reads manifests.
    pub(crate) struct FileFlags {
        pub(crate) filename: List as 'f',
        pub(crate) kustomize: Text as 'k',
        pub(crate) recursive: bool as 'R',
    }
}

impl FileFlags {
    /// For a verb that has `-f`, but not `-k`.
    pub(crate) fn from_filename(filename: &List, recursive: bool) -> Self {
        Self { filename: filename.clone(), kustomize: Text::default(), recursive }
    }

    pub(crate) fn are_given(&self) -> bool {
        !self.filename.split().is_empty() || self.kustomize.non_empty().is_some()
    }

    /// Reads the objects that match the label selector. Errors in single documents are returned
    /// next to the valid objects.
    ///
    /// # Errors
    /// When a file does not exist or cannot be read.
    pub(crate) fn manifests(
        &self,
        session: &mut Session<'_>,
        selector: Option<&str>,
        validation: FieldValidation,
    ) -> Result<(Arc<[Manifest]>, Vec<Failure>), Failure> {
        // `once` keeps the result, so that a replay of the verb does not parse the files again.
        session.once(|session| {
            let documents =
                session.once(|session| Ok(validate(&documents(session, self)?, validation)))?;
            let (found, mut failures) = decoding::decode(session, &documents)?;

            let mut manifests = Vec::new();
            for manifest in select(found, selector)? {
                // A file's namespace wins over that of the context, but may not contradict `-n`.
                match settle_namespace(session, manifest, session.is_namespace_explicit()) {
                    Ok(manifest) => manifests.push(manifest),
                    Err(failure) => failures.push(failure),
                }
            }
            Ok((manifests.into(), failures))
        })
    }

    /// For `--local`: the objects as they are written, without asking the server for their kinds.
    pub(crate) fn local_objects(
        &self,
        session: &mut Session<'_>,
    ) -> Result<Vec<(Kind, Value)>, Failure> {
        let documents = session.once(|session| documents(session, self))?;

        let mut objects = Vec::new();
        for document in documents.iter() {
            let (source, value) = document.clone()?;
            for value in decoding::items(&source, value)? {
                decoding::check_decodes(&source, &value)?;
                let (own, given) = (text_at(&value, "/metadata/namespace"), session.namespace());
                if session.is_namespace_explicit() && !own.is_empty() && own != &*given {
                    return Err(namespace_error(own, &given));
                }

                let kind = crate::output::kind_of(&value).ok_or_else(|| {
                    Failure::not_modelled("--local for a kind that is not built in")
                })?;
                objects.push((kind, value));
            }
        }
        Ok(objects)
    }
}

/// The objects in a text that is no file of `-f`, each with the namespace that it names itself.
pub(crate) fn from_text(
    session: &mut Session<'_>,
    source: &str,
    text: &str,
) -> Result<Vec<Manifest>, Failure> {
    let mut reader = yaml::Reader::default();
    let values = values(&mut reader, source, text).map_err(Failure::client)?;
    warn_of_losses(session, &reader);

    let documents: Vec<Document> =
        values.into_iter().map(|value| Ok((source.to_owned(), value))).collect();
    let (manifests, failures) = decoding::decode(session, &documents)?;
    Failure::aggregate(failures).map(|()| manifests)
}

/// An object or a list with the name of its file, or the syntax error of a file.
type Document = Result<(String, Value), Failure>;

fn documents(session: &mut Session<'_>, flags: &FileFlags) -> Result<Arc<[Document]>, Failure> {
    if let Some(folder) = flags.kustomize.non_empty() {
        if !flags.filename.split().is_empty() {
            return Err(Failure::client("only one of -f or -k can be specified"));
        }
        if flags.recursive {
            return Err(Failure::client("the -k flag can't be used with -f or -R"));
        }
        return Ok(super::kustomize::build(session, folder)?
            .into_iter()
            .map(|object| Ok((folder.to_owned(), object)))
            .collect());
    }

    let paths = flags.filename.split();
    let mut files = Vec::new();
    let mut all = Vec::new();
    if paths.iter().filter(|path| **path == "-").count() > 1 {
        return Err(Failure::client("standard input cannot be used for multiple arguments"));
    }

    let mut unreadable = Vec::new();
    for path in &paths {
        match resolve_path(session, path, flags.recursive) {
            // A folder without manifests is an error only if no other path precedes it.
            Ok(found) if found.is_empty() && files.is_empty() && unreadable.is_empty() => {
                let extensions = EXTENSIONS.join(" ");
                unreadable.push(Failure::client(format!(
                    "error reading [{path}]: recognized file extensions are [{extensions}]"
                )));
            }
            Ok(found) => files.extend(found),
            Err(failure) => unreadable.push(failure),
        }
    }
    Failure::aggregate(unreadable)?;

    // One reader for all files, so that its limits hold for the input as a whole.
    let mut reader = yaml::Reader::default();
    for (source, held) in files {
        match file_content::text(&source, &held)
            .and_then(|text| values(&mut reader, &source, &text))
        {
            Ok(objects) => {
                all.extend(objects.into_iter().map(|object| Ok((source.clone(), object))))
            }
            // A file that cannot be parsed does not stop the others.
            Err(error) => {
                let sound = documents_before_error(&source, &held, &error);
                all.extend(sound.into_iter().map(|object| Ok((source.clone(), object))));
                all.push(Err(Failure::client(error)));
            }
        }
    }

    warn_of_losses(session, &reader);
    Ok(all.into())
}

/// kubectl reads a file as a stream, and so uses the documents that precede a syntax error.
fn documents_before_error(source: &str, held: &str, error: &str) -> Vec<Value> {
    let Ok(text) = file_content::text(source, held) else { return Vec::new() };
    if !error.contains("error converting YAML to JSON") {
        let mut sound = Vec::new();
        for value in serde_json::Deserializer::from_str(&text).into_iter::<Value>() {
            let Ok(value @ Value::Object(_)) = value else { return sound };
            sound.push(value);
        }
        // The file is JSON, and has run into a limit.
        return Vec::new();
    }

    let mut reader = yaml::Reader::default();
    let mut sound = Vec::new();
    let mut document = String::new();
    for line in text.split_inclusive('\n') {
        if line.starts_with("---") {
            let Ok(found) = values(&mut reader, source, &document) else { break };
            sound.extend(found);
            document.clear();
        }
        document.push_str(line);
    }
    sound
}

/// The real kubectl reads the same values, but says nothing.
pub(crate) fn warn_of_losses(session: &mut Session<'_>, reader: &yaml::Reader) {
    for yaml::Loss { file, place, kind } in reader.losses() {
        let yaml::Place { line, column, .. } = place;
        session.warn(&format!(
            "podlab: {file}:{line}:{column}: {kind}, as in the real kubectl; {}",
            kind.remedy()
        ));
    }
}

/// The first document of a patch; `null` if there is none.
pub(crate) fn first_document(
    session: &mut Session<'_>,
    source: &str,
    text: &str,
) -> Result<Value, yaml::ReadError> {
    let mut reader = yaml::Reader::default();
    let documents = reader.read(source, text)?;
    warn_of_losses(session, &reader);
    Ok(documents.into_iter().next().map_or(Value::Null, |document| document.value))
}

fn values(reader: &mut yaml::Reader, source: &str, text: &str) -> Result<Vec<Value>, String> {
    let documents = reader.read_manifests(source, text).map_err(|error| error.to_string())?;
    Ok(documents.into_iter().map(|document| document.value).collect())
}

/// The objects of a file as kustomize reads them, with lists replaced by their items.
pub(crate) fn objects(
    reader: &mut yaml::Reader,
    source: &str,
    text: &str,
) -> Result<Vec<Value>, String> {
    Ok(values(reader, source, text)?.into_iter().flat_map(flatten).collect())
}

pub(crate) fn parse_selector(text: &str) -> Result<Selector, Failure> {
    Selector::parse(text).map_err(|error| {
        Failure::client(format!("the provided selector {text:?} is not valid: {error}"))
    })
}

fn select(mut manifests: Vec<Manifest>, selector: Option<&str>) -> Result<Vec<Manifest>, Failure> {
    if let Some(text) = selector {
        let selector = parse_selector(text)?;
        manifests.retain(|manifest| selector.matches(&labels_of(&manifest.value)));
    }
    Ok(manifests)
}

/// A label that is null counts as empty.
fn labels_of(object: &Value) -> BTreeMap<String, String> {
    let mut labels = BTreeMap::new();
    for (key, value) in object["metadata"]["labels"].as_object().into_iter().flatten() {
        labels.insert(key.clone(), value.as_str().unwrap_or_default().to_owned());
    }
    labels
}

/// The names and contents of the files that one `-f` value refers to.
fn resolve_path(
    session: &mut Session<'_>,
    path: &str,
    is_recursive: bool,
) -> Result<Vec<(String, Arc<str>)>, Failure> {
    let workspace = session.workspace();
    if path == "-" {
        let Some(stdin) = workspace.stdin.clone() else {
            return Err(Failure::client(
                "standard input is empty: type the manifest into a file and name it with -f",
            ));
        };
        return Ok(vec![(STDIN.into(), stdin)]);
    }
    if path.starts_with("http://") || path.starts_with("https://") {
        return Ok(vec![(path.to_owned(), url::fetch(session, path)?)]);
    }

    // A file that is named is read whatever its extension; only those of a folder are filtered.
    if let Some(text) = workspace.file(path) {
        if path.ends_with('/') {
            return Err(Failure::client(format!(
                "the path {path:?} cannot be accessed: stat {path}: not a directory"
            )));
        }
        return Ok(vec![(path.to_owned(), Arc::clone(text))]);
    }

    let Some(mut inside) = workspace.folder(path).filter(|_| !path.is_empty()) else {
        return Err(if path.contains(['*', '?', '[']) {
            Failure::Client(format!(
                "the path {path:?} does not exist\n(podlab does not model patterns in -f; name the files or their folder)"
            ))
        } else {
            Failure::client(format!("the path {path:?} does not exist"))
        });
    };

    // A folder is visited where its name sorts: `app/web.yaml` comes before `app.yaml`.
    inside.stable_sort_by(|(one, _), (other, _)| one.split('/').cmp(other.split('/')));
    let manifests =
        inside.into_iter().filter(|(name, _)| Reading::Manifests { is_recursive }.includes(name));
    Ok(manifests.map(|(name, text)| (join(path, name), Arc::clone(text))).collect())
}

/// Replaces a `List`, `PodList` and so on by its items, at any depth.
pub(crate) fn flatten(mut value: Value) -> Vec<Value> {
    let is_list = value["kind"].as_str().is_some_and(|kind| kind.ends_with("List"));
    match value.get_mut("items").and_then(Value::as_array_mut).filter(|_| is_list) {
        Some(items) => items.drain(..).flat_map(flatten).collect(),
        None => vec![value],
    }
}

fn namespace_error(given: &str, expected: &str) -> Failure {
    Failure::client(format!(
        "the namespace from the provided object {given:?} does not match the namespace \
         {expected:?}. You must pass '--namespace={given}' to perform this operation."
    ))
}

flags! {
    pub(crate) struct ValidateFlag {
        validate: Text => "strict",
    }
}

impl ValidateFlag {
    pub(crate) fn parse(&self) -> Result<FieldValidation, Failure> {
        let text = self.validate.get().unwrap_or("strict");
        match go_parse::boolean(text).map_or(text, |is_on| if is_on { "strict" } else { "ignore" })
        {
            "strict" => Ok(FieldValidation::Strict),
            "warn" => Ok(FieldValidation::Warn),
            "ignore" => Ok(FieldValidation::Ignore),
            other => Err(Failure::client(format!(
                "invalid - validate option {other:?}; must be one of: strict (or true), warn, \
                 ignore (or false)"
            ))),
        }
    }
}
