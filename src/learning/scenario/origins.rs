//! Where the author has written each value of a scenario: in its file, or in one beside it.

use std::fmt;
use std::sync::Arc;

use serde_json::Value;

use podlab_engine::SortedMap;
use podlab_model::yaml::{EntrySpan, Place, Spans};

/// One YAML document, and the text of the file that it is in.
#[derive(Clone, Debug)]
pub(crate) struct SourceText {
    pub(crate) file: Arc<str>,
    pub(crate) text: Arc<str>,
    pub(crate) spans: Arc<Spans>,
}

#[derive(Debug)]
pub(crate) struct Origins {
    pub(crate) lesson: SourceText,
    /// By pointer: the values that the lesson's file has elsewhere, or not at all.
    moved: SortedMap<String, Origin>,
}

#[derive(Clone, Debug)]
pub(crate) enum Origin {
    /// It stands at `pointer` in a document.
    Yaml { source: SourceText, pointer: String },
    /// It is a whole file, which the lesson names at `pointer`.
    File { file: String, pointer: String },
    /// An object that kustomize or helm has made; `output` is that object alone.
    Built { output: SourceText, object: Value, inputs: Inputs },
}

/// What an object was built from.
#[derive(Clone, Debug)]
pub(crate) enum Inputs {
    /// The objects and patches of a kustomization and its bases.
    Kustomized(Arc<[Resource]>),
    /// The text of a chart's template.
    Template(Arc<str>),
}

#[derive(Debug)]
pub(crate) struct Resource {
    pub(crate) source: SourceText,
    pub(crate) value: Value,
}

/// A value within a document.
pub(crate) struct Written<'o> {
    pub(crate) source: &'o SourceText,
    pub(crate) pointer: String,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Location<'o> {
    pub(crate) file: &'o str,
    pub(crate) place: Place,
}

impl fmt::Display for Location<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}:{}:{}", self.file, self.place.line, self.place.column)
    }
}

impl<'o> Written<'o> {
    /// `None` if the author has left the value out.
    pub(crate) fn span(&self) -> Option<EntrySpan> {
        self.source.spans.find(&self.pointer)
    }

    /// Of the value, or of the nearest one around it.
    pub(crate) fn nearest(&self) -> EntrySpan {
        self.source.spans.nearest(&self.pointer)
    }

    fn location(&self) -> Location<'o> {
        Location { file: &self.source.file, place: self.nearest().value.start }
    }
}

impl Origins {
    pub(crate) fn new(lesson: SourceText, moved: SortedMap<String, Origin>) -> Self {
        Self { lesson, moved }
    }

    pub(crate) fn written(&self, pointer: &str) -> Written<'_> {
        let (source, pointer) = match self.origin(pointer) {
            None => (&self.lesson, pointer.to_owned()),
            Some((Origin::Yaml { source, pointer }, rest)) => (source, format!("{pointer}{rest}")),
            Some((Origin::File { pointer, .. }, _)) => (&self.lesson, pointer.clone()),
            Some((Origin::Built { output, .. }, rest)) => (output, rest.to_owned()),
        };
        Written { source, pointer }
    }

    /// Where to send the author to change a value.
    pub(crate) fn location(&self, pointer: &str) -> Location<'_> {
        let Some((Origin::Built { output, object, inputs }, rest)) = self.origin(pointer) else {
            return self.written(pointer).location();
        };

        let start = Location { file: &output.file, place: Place::START };
        match inputs {
            Inputs::Kustomized(resources) => in_resources(resources, object, rest)
                .or_else(|| in_kustomization(resources, object.pointer(rest)?))
                .unwrap_or(start),
            Inputs::Template(text) => {
                Location { place: in_template(text, rest).unwrap_or(Place::START), ..start }
            }
        }
    }

    /// The name of the file beside the lesson that this value is.
    pub(crate) fn whole_file(&self, pointer: &str) -> Option<&str> {
        match self.moved.get(pointer)? {
            Origin::File { file, .. } => Some(file),
            _ => None,
        }
    }

    /// That of the value or of one around it, with the rest of the pointer.
    fn origin<'p>(&self, pointer: &'p str) -> Option<(&Origin, &'p str)> {
        let mut ends = pointer.match_indices('/').map(|(end, _)| end).chain([pointer.len()]);
        ends.find_map(|end| Some((self.moved.get(&pointer[..end])?, &pointer[end..])))
    }
}

/// The resource or patch of this object that has the same value at `pointer`.
fn in_resources<'o>(
    resources: &'o [Resource],
    object: &Value,
    pointer: &str,
) -> Option<Location<'o>> {
    let name = object["metadata"]["name"].as_str()?;
    let wanted = object.pointer(pointer);

    // The name may have got a prefix and a suffix.
    let name_length = |resource: &Resource| {
        let own = resource.value["metadata"]["name"].as_str()?;
        name.contains(own).then_some(own.len())
    };
    let found = resources
        .iter()
        .filter(|it| it.value["kind"] == object["kind"] && name_length(it).is_some())
        .filter(|it| pointer.is_empty() || it.value.pointer(pointer) == wanted)
        .max_by_key(|it| name_length(it))?;

    Some(Written { source: &found.source, pointer: pointer.to_owned() }.location())
}

/// The line of a kustomization that has this text, or the name of this image.
fn in_kustomization<'o>(resources: &'o [Resource], value: &Value) -> Option<Location<'o>> {
    let text = value.as_str()?;
    let word = text.rsplit_once(':').map_or(text, |(name, _)| name);

    let mut kustomizations = resources.iter().filter(|it| it.value["metadata"]["name"].is_null());
    kustomizations.find_map(|Resource { source, .. }| {
        let place = Place::at(&source.text, source.text.find(word)?);
        Some(Location { file: &source.file, place })
    })
}

/// The line of a template that has the field, if only one has.
fn in_template(text: &str, pointer: &str) -> Option<Place> {
    let key = format!("{}:", pointer.rsplit_once('/')?.1);
    let offsets = text.match_indices(&key).map(|(offset, _)| offset);
    let mut keys = offsets.filter(|offset| text[..*offset].ends_with([' ', '\n', '{']));

    let first = keys.next()?;
    keys.next().is_none().then(|| Place::at(text, first))
}

/// A key of a mapping as a step of a JSON pointer.
pub(crate) fn pointer_step(key: &str) -> String {
    key.replace('~', "~0").replace('/', "~1")
}

/// The pointers of what has a cluster of its own: the spec, and the host of each task.
pub(crate) fn set_ups(document: &Value) -> Vec<String> {
    let hosts = items(document, "/spec/steps").into_iter().map(|step| step + "/task/host");
    let hosts = hosts.filter(|host| document.pointer(host).is_some());
    std::iter::once("/spec".to_owned()).chain(hosts).collect()
}

/// The pointers of the items of a list; none if it is no list.
pub(crate) fn items(document: &Value, list: &str) -> Vec<String> {
    let length = document.pointer(list).and_then(Value::as_array).map_or(0, Vec::len);
    (0..length).map(|index| format!("{list}/{index}")).collect()
}

/// The pointers of all that may be a step: those of a lesson, and the entries of the timeline.
pub(crate) fn steps(document: &Value) -> Vec<String> {
    [items(document, "/spec/steps"), items(document, "/spec/timeline")].concat()
}
