//! Resolves resource arguments to objects: `pods`, `pod web db`, `deploy/web svc/web`,
//! `pods,svc -l app=web`, `-f file`.
//!
//! Source: `cli-runtime/pkg/resource/builder.go`.

use std::sync::Arc;

use serde_json::Value;

use podlab_apiserver::{FieldValidation, Reason};
use podlab_engine::{Sort, SortedSet};
use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::failure::Failure;
use super::flags::{Text, flags};
use super::manifests::{self, FileFlags, Manifest};
use super::session::Session;

/// Kubernetes kinds that podlab lacks, so that the error can tell them from kinds that do not
/// exist.
const NOT_MODELLED: [(&str, &str); 3] = [
    ("cs", "componentstatuses"),
    ("componentstatus", "componentstatuses"),
    ("binding", "bindings"),
];

/// The objects that a command line selects.
#[derive(Clone, Debug)]
pub enum Selection {
    /// These objects, by name; the flag says whether exactly one was meant.
    Named(Vec<ObjectKey>, bool),
    /// All objects of these kinds that match the selectors.
    Kinds(Vec<Kind>),
    /// The valid manifests, and the errors of the invalid ones.
    Files(Arc<[Manifest]>, Vec<Failure>),
}

impl Selection {
    /// Converts an object to the version in which its file is written, if a file has named it.
    pub(crate) fn in_own_version(&self, key: &ObjectKey, object: Value) -> Value {
        let Self::Files(manifests, _) = self else { return object };
        // Most kinds have only one version, and need no search through all manifests.
        if key.kind.info().also.is_empty() {
            return object;
        }

        match manifests.iter().find(|one| *one.name == *key.name && one.key() == *key) {
            Some(manifest) => manifest.in_own_version(object),
            None => object,
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct FetchedObject {
    pub object: Object,
}

impl From<Object> for FetchedObject {
    fn from(object: Object) -> Self {
        Self { object }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct FetchResult {
    /// The objects, in the order in which they were named.
    pub items: Vec<FetchedObject>,
    pub failures: Vec<Failure>,
    /// The kinds of lists that were read, also when they were empty.
    pub kinds: Vec<Kind>,
    /// The revision of the last list.
    pub revision: u64,
    /// Whether one name or one file was given, however many objects the file holds.
    pub is_single: bool,
}

/// Resolves a resource name without asking the server, and so knows no custom kinds.
pub(crate) fn builtin_kind(word: &str) -> Result<Kind, Failure> {
    // In `pods.v1`, kubectl takes `v1` for a group. A group or a short name must be in lower case.
    let (name, rest) = word.split_once('.').unwrap_or((word, ""));
    let is_misspelt = |short: &&str| *short != name && short.eq_ignore_ascii_case(name);
    Kind::from_word(word.trim_suffix('.'))
        .filter(|_| rest != "v1" && rest == rest.to_lowercase())
        .filter(|kind| !kind.info().short_names.iter().any(is_misspelt))
        .ok_or_else(|| missing_type_error(word))
}

pub(crate) fn missing_type_error(word: &str) -> Failure {
    // The message omits version and group.
    let name = word.split('.').next().unwrap_or(word);
    let missing = format!("the server doesn't have a resource type {name:?}");
    let lower = word.to_lowercase();
    let known = NOT_MODELLED.iter().find(|(short, plural)| lower == *short || lower == *plural);
    Failure::client(match known {
        Some((_, plural)) => {
            format!("{missing}\n({plural} exist in Kubernetes; podlab does not model them)")
        }
        None => missing,
    })
}

/// The first group that serves `kind` and begins with `start`.
pub(crate) fn group_of(kind: Kind, start: &str) -> Option<&'static str> {
    let info = kind.info();
    let others = info.also.iter().map(|(group, _)| *group);
    std::iter::once(info.group).chain(others).find(|group| group.starts_with(start))
}

/// Resolves a resource name to a built-in or custom kind.
pub(crate) fn resolve_kind(session: &mut Session<'_>, word: &str) -> Result<Kind, Failure> {
    // Built-in kinds come first, because discovering the custom ones takes requests.
    let kind = builtin_kind(word).or_else(|missing| {
        let custom = session.custom_kinds()?;
        let mut matching = custom.iter().filter(|kind| kind.info().matches_resource_arg(word));
        if let Some(kind) = matching.find(|kind| !names_other_version(word, **kind)) {
            return Ok(*kind);
        }

        // The beginning of a group is enough, as in `ingresses.networking`.
        let Some((name, start)) = word.split_once('.') else { return Err(missing) };
        let mut kinds = Kind::all().chain(custom);
        kinds
            .find(|kind| kind.info().matches_resource_arg(name) && group_of(*kind, start).is_some())
            .ok_or(missing)
    })?;

    if names_other_version(word, kind) {
        let shown = kind.api_version();
        session.warn(&format!("podlab's kubectl reads and changes {word} only as {shown}"));
    }
    Ok(kind)
}

/// Whether `word` is `resource.version.group`, with another version than that of `kind`.
fn names_other_version(word: &str, kind: Kind) -> bool {
    let word = word.to_ascii_lowercase();
    let suffix = word.split_once('.').map_or("", |(_, suffix)| suffix);
    kind.info().also.iter().any(|(group, version)| suffix == format!("{version}.{group}"))
}

/// Like [`resolve_kind`], for commands that have their own words for a name that is unknown.
pub(crate) fn find_kind(session: &mut Session<'_>, word: &str) -> Result<Option<Kind>, Failure> {
    match resolve_kind(session, word) {
        Err(Failure::Suspended) => Err(Failure::Suspended),
        found => Ok(found.ok()),
    }
}

/// Like [`resolve_kind`], for the commands that ask discovery themselves. Their error has no prefix.
pub(crate) fn mapped_kind(session: &mut Session<'_>, word: &str) -> Result<Kind, Failure> {
    resolve_kind(session, word).map_err(|failure| Failure::Plain(failure.message()))
}

/// Resolves a comma-separated list such as `pods,svc` or `all`.
pub(crate) fn resolve_kinds(session: &mut Session<'_>, list: &str) -> Result<Vec<Kind>, Failure> {
    let mut kinds = Vec::new();
    for word in list.split(',') {
        let mut found =
            if builtin_kind(word).is_ok() { Vec::new() } else { category(session, word)? };
        if found.is_empty() {
            found.push(resolve_kind(session, word)?);
        }
        // `all,pods` must not list the Pods twice.
        kinds.extend(found.into_iter().filter(|found| !kinds.contains(found)).collect::<Vec<_>>());
    }
    Ok(kinds)
}

/// The kinds of a category such as `all`, in the order of discovery: the core group first, and
/// custom kinds last.
fn category(session: &mut Session<'_>, name: &str) -> Result<Vec<Kind>, Failure> {
    let mut kinds: Vec<Kind> = Kind::all().collect();
    kinds.stable_sort_by_key(|kind| (kind.info().group, kind.plural()));
    kinds.extend(session.custom_kinds()?);
    kinds.retain(|kind| kind.info().categories.contains(&name));
    Ok(kinds)
}

flags! {
    /// The flags with which most verbs that change objects select them.
    pub(crate) struct TargetFlags {
        pub(crate) files: FileFlags,
        all: bool,
        selector: Text as 'l',
    }
}

impl TargetFlags {
    pub(crate) fn query(&self) -> Query<'_> {
        Query { all: self.all, selector: self.selector.get(), ..Query::files(&self.files) }
    }
}

/// What selects objects besides the arguments. A verb fills in those flags that it has.
#[derive(Clone, Copy, Default)]
pub(crate) struct Query<'f> {
    pub(crate) files: Option<&'f FileFlags>,
    pub(crate) all: bool,
    pub(crate) all_namespaces: bool,
    pub(crate) selector: Option<&'f str>,
    pub(crate) field_selector: Option<&'f str>,
    pub(crate) ignore_not_found: bool,
    /// Whether the selector applies to the labels in a file, and not to those of the live object.
    /// Source: the verbs that do not call `Latest`.
    pub(crate) selects_as_written: bool,
}

impl<'f> Query<'f> {
    pub(crate) fn files(files: &'f FileFlags) -> Self {
        Self { files: Some(files), ..Self::default() }
    }

    /// Fetches the objects that a verb is to change; a bare kind does not select all of them.
    pub(crate) fn fetch_targets(
        self,
        session: &mut Session<'_>,
        args: &[String],
    ) -> Result<Arc<FetchResult>, Failure> {
        let selection = self.select(session, args, false)?;
        self.fetch_once(session, &selection)
    }

    /// Like [`Self::fetch_targets`], but takes the object of a file as it is written, so that it
    /// need not exist yet.
    pub(crate) fn read_targets(
        self,
        session: &mut Session<'_>,
        args: &[String],
    ) -> Result<Arc<FetchResult>, Failure> {
        let selection = Self { selects_as_written: true, ..self }.select(session, args, false)?;
        let Selection::Files(manifests, failures) = selection else {
            return self.fetch_once(session, &selection);
        };

        let mut all = FetchResult { failures, ..FetchResult::default() };
        for Manifest { kind, value, .. } in manifests.iter() {
            match Object::from_value(*kind, value.clone(), &mut Vec::new()) {
                Ok(object) => all.items.push(object.into()),
                Err(error) => all.failures.push(Failure::from_error(error)),
            }
        }
        Ok(Arc::new(all))
    }

    /// Parses `args` into a selection. With `whole_kinds`, a kind without names or
    /// selectors selects all its objects.
    pub(crate) fn select(
        self,
        session: &mut Session<'_>,
        args: &[String],
        whole_kinds: bool,
    ) -> Result<Selection, Failure> {
        // An empty selector is none, so that `-l "$UNSET"` does not select everything.
        let mut selectors = self.selector.into_iter().chain(self.field_selector);
        let has_selector = self.all || selectors.any(|text| !text.trim().is_empty());

        if let Some(files) = self.files.filter(|files| files.are_given()) {
            if let Some(first) = args.first() {
                return Err(Failure::client(if first.contains('/') {
                    "resource/name arguments cannot be provided when a path is specified"
                } else {
                    "when paths, URLs, or stdin is provided as input, you may not specify resource \
                     arguments as well"
                }));
            }
            return self.select_files(session, files);
        }

        let args = &with_types_spelled_out(args);
        if args.iter().any(|word| word.contains('/')) {
            return self.select_type_name_pairs(session, args, has_selector);
        }

        if args.is_empty() && has_selector {
            return Err(Failure::client(
                "at least one resource must be specified to use a selector",
            ));
        }
        let Some((types, names)) = args.split_first() else { return Err(no_resources_error()) };
        if !names.is_empty() && has_selector {
            return Err(Failure::client("name cannot be provided when a selector is specified"));
        }

        let kinds = resolve_kinds(session, types)?;
        if names.is_empty() {
            if !has_selector && !whole_kinds {
                return Err(Failure::client(
                    "resource(s) were provided, but no name was specified",
                ));
            }
            return Ok(Selection::Kinds(kinds));
        }

        let [kind] = kinds[..] else {
            return Err(Failure::client("you must specify only one resource"));
        };
        let keys: Vec<_> =
            names.iter().map(|name| self.key(session, kind, name)).collect::<Result<_, _>>()?;
        let is_single = keys.len() == 1;
        Ok(Selection::Named(keys, is_single))
    }

    fn select_files(
        self,
        session: &mut Session<'_>,
        files: &FileFlags,
    ) -> Result<Selection, Failure> {
        if self.all_namespaces {
            session.clear_namespace();
        }
        let selector = self.selector.filter(|_| self.selects_as_written);
        let (manifests, mut failures) =
            files.manifests(session, selector, FieldValidation::Ignore)?;

        let is_homeless = |it: &Manifest| it.kind.is_namespaced() && it.namespace.is_empty();
        if !manifests.iter().any(is_homeless) {
            return Ok(Selection::Files(manifests, failures));
        }
        for Manifest { kind, name, .. } in manifests.iter().filter(|it| is_homeless(it)) {
            let resource = resource_text(*kind);
            failures
                .push(Failure::client(format!("no namespace set on resource {resource} {name:?}")));
        }
        Ok(Selection::Files(
            manifests.iter().filter(|it| !is_homeless(it)).cloned().collect(),
            failures,
        ))
    }

    /// `deploy/web svc/web`.
    fn select_type_name_pairs(
        self,
        session: &mut Session<'_>,
        args: &[String],
        has_selector: bool,
    ) -> Result<Selection, Failure> {
        if !args.iter().all(|word| word.contains('/')) {
            return Err(Failure::client(
                "there is no need to specify a resource type as a separate argument when passing \
                 arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' \
                 instead of 'kubectl get resource resource/<resource_name>'",
            ));
        }

        let mut pairs = Vec::new();
        for word in args {
            let (type_, name) = word.split_once('/').unwrap_or_default();
            if name.contains('/') {
                return Err(Failure::client(
                    "arguments in resource/name form may not have more than one slash",
                ));
            }
            if type_.is_empty() || name.is_empty() || type_.contains(',') {
                return Err(Failure::client(
                    "arguments in resource/name form must have a single resource and name",
                ));
            }
            pairs.push((type_, name));
        }

        if has_selector {
            return Err(Failure::client(
                "selectors and the all flag cannot be used when passing resource/name arguments",
            ));
        }

        let mut named = Vec::new();
        for (type_, name) in pairs {
            named.push((resolve_kind(session, type_)?, name));
        }
        let keys: Vec<_> = named
            .into_iter()
            .map(|(kind, name)| self.key(session, kind, name))
            .collect::<Result<_, _>>()?;
        let is_single = keys.len() == 1;
        Ok(Selection::Named(keys, is_single))
    }

    pub(crate) fn key(
        self,
        session: &Session<'_>,
        kind: Kind,
        name: &str,
    ) -> Result<ObjectKey, Failure> {
        if !kind.is_namespaced() {
            return Ok(ObjectKey::new(kind, "", name));
        }
        if self.all_namespaces {
            return Err(Failure::client(
                "a resource cannot be retrieved by name across all namespaces",
            ));
        }
        Ok(ObjectKey::new(kind, session.namespace(), name))
    }

    /// The namespace in which lists of `kind` are read.
    pub(crate) fn list_namespace(self, session: &Session<'_>, kind: Kind) -> Arc<str> {
        let everywhere = self.all_namespaces || !kind.is_namespaced();
        if everywhere { "".into() } else { session.namespace() }
    }

    /// A kustomization counts as one file, but a folder and standard input do not. Source:
    /// `singleItemImplied`.
    pub(crate) fn is_one_file(self, session: &Session<'_>) -> bool {
        self.files.is_some_and(|files| match files.filename.split()[..] {
            [] => files.are_given(),
            [path] => {
                path != "-" && (path.contains("://") || session.workspace().file(path).is_some())
            }
            _ => false,
        })
    }

    /// Like [`Self::fetch`], for a verb that waits for each object: its replays do not copy the
    /// objects.
    pub(crate) fn fetch_once(
        self,
        session: &mut Session<'_>,
        selection: &Selection,
    ) -> Result<Arc<FetchResult>, Failure> {
        session.once(|session| self.fetch(session, selection.clone()).map(Arc::new))
    }

    /// Fetches the selected objects, continuing after errors.
    pub(crate) fn fetch(
        self,
        session: &mut Session<'_>,
        selection: Selection,
    ) -> Result<FetchResult, Failure> {
        let mut all = FetchResult::default();
        match selection {
            Selection::Named(keys, is_single) => {
                all.is_single = is_single;
                all.items = session.each(&keys, &mut all.failures, |session, key| {
                    get_named(session, key).map(FetchedObject::from)
                })?;
            }
            Selection::Files(manifests, failures) => {
                all.is_single = self.is_one_file(session);
                all.items = session.each(&manifests, &mut all.failures, |session, manifest| {
                    get_named(session, &manifest.key()).map(FetchedObject::from)
                })?;
                all.failures.extend(failures);

                if let Some(text) = self.selector.filter(|_| !self.selects_as_written) {
                    let selector = manifests::parse_selector(text)?;
                    all.items.retain(|item| selector.matches(item.object.meta().label_map()));
                }
            }
            Selection::Kinds(kinds) => {
                for kind in kinds {
                    all.kinds.push(kind);
                    match self.list(session, kind) {
                        Ok(list) => {
                            all.revision = list.revision;
                            all.items.extend(list.items.into_iter().map(FetchedObject::from));
                        }
                        // This is no failure: the verb waits for the response, and is then run
                        // again.
                        Err(Failure::Suspended) => return Err(Failure::Suspended),
                        Err(failure) => all.failures.push(failure),
                    }
                }
            }
        }

        if self.ignore_not_found {
            all.failures.retain(|failure| !failure.is(Reason::NotFound));
        }
        Ok(all)
    }

    /// Lists the objects of one kind that match the selectors.
    ///
    /// # Errors
    /// The server's error; `BadRequest` and `NotFound` are prefixed with the selectors.
    pub(crate) fn list(
        self,
        session: &mut Session<'_>,
        kind: Kind,
    ) -> Result<podlab_apiserver::List, Failure> {
        let namespace = self.list_namespace(session, kind);
        let labels = self.selector.unwrap_or("");
        let fields = self.field_selector.unwrap_or("");
        session.list(kind, &namespace, labels, fields).map_err(|failure| {
            if !(failure.is(Reason::BadRequest) || failure.is(Reason::NotFound)) {
                return failure;
            }
            let resource = resource_text(kind);
            if labels.is_empty() && fields.is_empty() {
                return failure.with_context(&format!("Unable to list {resource:?}"));
            }
            failure.with_context(&format!(
                "Unable to find {resource:?} that match label selector {labels:?}, field selector \
                 {fields:?}"
            ))
        })
    }
}

/// As Go prints a `GroupVersionResource`.
fn resource_text(kind: Kind) -> String {
    let info = kind.info();
    format!("{}/{}, Resource={}", info.group, info.version, info.plural)
}

/// Turns `pods,svc web` into `pods/web svc/web`. Source: `normalizeMultipleResourcesArgs`.
fn with_types_spelled_out(args: &[String]) -> Vec<String> {
    let [list, names @ ..] = args else { return Vec::new() };
    let mut seen = SortedSet::new();
    let types: Vec<&str> = list.split(',').filter(|type_| seen.insert(*type_)).collect();
    if types.len() == 1 || names.is_empty() {
        return args.to_vec();
    }
    types.iter().flat_map(|type_| names.iter().map(move |name| format!("{type_}/{name}"))).collect()
}

/// Reads an object that the user has named. If its namespace is missing too, the error is about
/// that. Source: `Info.Get`.
pub(crate) fn get_named(session: &mut Session<'_>, key: &ObjectKey) -> Result<Object, Failure> {
    session.get(key).map_err(|failure| {
        if !failure.is(Reason::NotFound) || matches!(&*key.namespace, "" | "default") {
            return failure;
        }
        let namespace = session.get(&ObjectKey::new(Kind::Namespace, "", &*key.namespace));
        namespace.err().filter(|missing| missing.is(Reason::NotFound)).unwrap_or(failure)
    })
}

pub(crate) fn no_resources_error() -> Failure {
    Failure::client(
        "You must provide one or more resources by argument or filename.\n\
         Example resource specifications include:\n   '-f rsrc.yaml'\n   \
         '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
    )
}
