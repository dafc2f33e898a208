//! Extreme values for every numeric field of every kind. The fields come from the table of the
//! API's types.

use std::sync::LazyLock;

use serde_json::{Value, json};

use podlab_engine::{SortedMap, Stream};
use podlab_model::api_types::{Cardinality, Fields, MessageId, Type};
use podlab_model::{Kind, Object, yaml};

use crate::choice::Choose;

pub(crate) const INTEGERS: [i32; 10] =
    [0, 1, -1, 100, 65_535, 1_000_000_000, 2_000_000_000, i32::MAX - 1, i32::MAX, i32::MIN];
/// 9,223,372,037 seconds are the first that do not fit into a Go duration.
pub(crate) const LONGS: [i64; 10] =
    [0, 1, -1, i32::MAX as i64, 1 << 32, 9_223_372_037, 1 << 53, i64::MAX - 1, i64::MAX, i64::MIN];
pub(crate) const QUANTITIES: [&str; 12] = [
    "0",
    "1n",
    "1m",
    "1",
    "-1",
    "4Pi",
    "9223372036854775",
    "7Ei",
    "7Ei",
    "8Ei",
    "9223372036854775807",
    "1e30",
];
const PERCENTAGES: [&str; 5] = ["0%", "100%", "1000%", "2147483647%", "9223372036854775807%"];
/// Keys for maps of quantities.
const RESOURCES: [&str; 8] = [
    "cpu",
    "memory",
    "ephemeral-storage",
    "storage",
    "pods",
    "hugepages-2Mi",
    "example.com/gpu",
    "requests.cpu",
];

/// Valid objects, so that a changed number gets past the validation of the other fields.
static SAMPLES: LazyLock<Vec<Value>> = LazyLock::new(|| {
    let documents = yaml::read("objects.yaml", include_str!("../../../assets/fuzz/objects.yaml"));
    documents.expect("a test reads the file").into_iter().map(|document| document.value).collect()
});

static FIELDS: LazyLock<SortedMap<Kind, Vec<NumericField>>> =
    LazyLock::new(|| Kind::all().map(|kind| (kind, numeric_fields(kind))).collect());

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NumberType {
    Int,
    Long,
    Quantity,
    IntOrPercentage,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Segment {
    Key(&'static str),
    AnyItem,
    AnyEntry,
}

#[derive(Debug)]
struct NumericField {
    path: Vec<Segment>,
    type_: NumberType,
}

/// A value to put at a JSON pointer whose parent exists.
struct Change {
    pointer: String,
    value: Value,
}

fn numeric_fields(kind: Kind) -> Vec<NumericField> {
    let mut found = Vec::new();
    if let Some(message) = Fields::get().message_for_kind(&kind.api_version(), kind.name()) {
        collect(message, &[], &[], &mut found);
    }
    found
}

/// Adds the numeric fields of `message`, which is at `path` and inside `parents`.
fn collect(
    message: MessageId,
    path: &[Segment],
    parents: &[MessageId],
    found: &mut Vec<NumericField>,
) {
    // The schemas of custom resources contain themselves.
    if parents.contains(&message) {
        return;
    }
    let parents = [parents, &[message]].concat();

    for field in Fields::get().message(message).into_iter().flat_map(|message| &message.fields) {
        let mut path = path.to_vec();
        path.extend(field.json.map(Segment::Key));
        match field.cardinality {
            Cardinality::Single => {}
            Cardinality::List => path.push(Segment::AnyItem),
            Cardinality::Map => path.push(Segment::AnyEntry),
        }

        let type_ = match field.type_ {
            Type::Int => NumberType::Int,
            Type::Long | Type::Double => NumberType::Long,
            Type::Message((_, "Quantity")) => NumberType::Quantity,
            Type::Message((_, "IntOrString")) => NumberType::IntOrPercentage,
            // These are texts in JSON.
            Type::Message((_, "Time" | "MicroTime" | "Duration"))
            | Type::Text
            | Type::Bool
            | Type::Bytes => continue,
            Type::Message(inner) => {
                collect(inner, &path, &parents, found);
                continue;
            }
        };
        found.push(NumericField { path, type_ });
    }
}

/// How much a kind deserves to be patched: the square root of its number of numeric fields.
pub(crate) fn weight(kind: Kind) -> usize {
    FIELDS.get(&kind).map_or(0, |fields| fields.len().isqrt())
}

/// A sample, with up to two of its numeric fields made extreme.
pub(crate) fn new_object(random: &mut Stream) -> Value {
    let samples: Vec<&Value> = SAMPLES
        .iter()
        .flat_map(|sample| std::iter::repeat_n(sample, weight(kind_of(sample))))
        .collect();
    let mut object = (*random.pick(&samples)).clone();

    let kind = kind_of(&object);
    let settable: Vec<&NumericField> =
        FIELDS[&kind].iter().filter(|field| !field.is_in_status()).collect();
    for _ in 0..*random.pick(&[0, 1, 1, 1, 1, 2]) {
        for change in draw_changes(&object, &settable, random) {
            change.apply(&mut object);
        }
    }
    object
}

/// The flags of a `kubectl patch` that makes a numeric field extreme.
pub(crate) fn patch(object: &Object, random: &mut Stream) -> String {
    let mut fields: Vec<&NumericField> = FIELDS[&object.kind()].iter().collect();
    if object.kind() == Kind::Pod {
        fields.retain(|field| field.is_mutable_in_a_pod());
    }
    let changes = draw_changes(&object.to_value(), &fields, random);

    // The main resource ignores changes of the status, and refuses those of a Pod's resources.
    let subresource = match changes.first() {
        Some(change) if change.pointer.starts_with("/status") => "--subresource=status ",
        Some(change) if object.kind() == Kind::Pod && change.pointer.contains("/resources") => {
            "--subresource=resize "
        }
        _ => "",
    };
    let operations = changes
        .iter()
        .map(|change| json!({"op": "add", "path": change.pointer, "value": change.value}));
    format!("{subresource}--type=json -p '{}'", operations.collect::<Value>())
}

fn kind_of(sample: &Value) -> Kind {
    let api_version = sample["apiVersion"].as_str().expect("a sample has an apiVersion");
    let kind = sample["kind"].as_str().expect("a sample has a kind");
    Kind::from_gvk(api_version, kind).expect("a sample is of a built-in kind")
}

fn draw_changes(object: &Value, fields: &[&NumericField], random: &mut Stream) -> Vec<Change> {
    // A field whose parent is absent mostly lacks required neighbours, and is refused for that.
    let near: Vec<&NumericField> =
        fields.iter().copied().filter(|field| field.has_parent_in(object)).collect();
    let field = if near.is_empty() || random.one_in(8) {
        *random.pick(fields)
    } else {
        *random.pick(&near)
    };
    let value = field.type_.draw(random);
    let change = field.change(object, value.clone(), random);

    // The same value in all fields of that name makes sums overflow, and keeps requests equal to
    // limits.
    let mut everywhere = Vec::new();
    if random.one_in(2) && !field.is_in_status() {
        let name = change.pointer.rsplit('/').next().expect("a split has a last part");
        find_fields(&object["spec"], "/spec", name, &mut everywhere);
    }
    everywhere.retain(|pointer| *pointer != change.pointer);

    let others = everywhere.into_iter().map(|pointer| Change { pointer, value: value.clone() });
    std::iter::once(change).chain(others).collect()
}

/// Collects the pointers of all scalar fields with this name.
fn find_fields(value: &Value, pointer: &str, name: &str, found: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            for (key, inner) in fields {
                let pointer = format!("{pointer}/{}", escape(key));
                if escape(key) == name && !inner.is_object() && !inner.is_array() {
                    found.push(pointer.clone());
                }
                find_fields(inner, &pointer, name, found);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                find_fields(item, &format!("{pointer}/{index}"), name, found);
            }
        }
        _ => {}
    }
}

/// A key as part of a JSON pointer.
fn escape(key: &str) -> String {
    key.replace('~', "~0").replace('/', "~1")
}

impl NumberType {
    fn draw(self, random: &mut Stream) -> Value {
        // The largest value that fits finds the most.
        let is_largest = random.one_in(3);
        match self {
            Self::Int | Self::IntOrPercentage if is_largest => i32::MAX.into(),
            Self::Long if is_largest => i64::MAX.into(),
            Self::IntOrPercentage if random.one_in(2) => (*random.pick(&PERCENTAGES)).into(),
            Self::Int | Self::IntOrPercentage => (*random.pick(&INTEGERS)).into(),
            Self::Long => (*random.pick(&LONGS)).into(),
            Self::Quantity => (*random.pick(&QUANTITIES)).into(),
        }
    }
}

impl NumericField {
    fn is_in_status(&self) -> bool {
        self.path[0] == Segment::Key("status")
    }

    fn is_mutable_in_a_pod(&self) -> bool {
        let mutable = ["metadata", "status", "resources", "tolerations", "activeDeadlineSeconds"];
        self.path
            .iter()
            .any(|segment| matches!(segment, Segment::Key(key) if mutable.contains(key)))
    }

    fn has_parent_in(&self, object: &Value) -> bool {
        let last_key = self.path.iter().rposition(|segment| matches!(segment, Segment::Key(_)));
        exists(object, &self.path[..last_key.expect("a path begins with a key")])
    }

    /// Follows the path as far as the object has it, and builds the rest around `value`.
    fn change(&self, object: &Value, value: Value, random: &mut Stream) -> Change {
        let mut pointer = String::new();
        let mut current = object;

        for (depth, segment) in self.path.iter().enumerate() {
            let rest = &self.path[depth + 1..];
            let key = segment.draw_key(current, rest, random);
            pointer = format!("{pointer}/{}", escape(&key));

            match object.pointer(&pointer) {
                Some(inner) if !rest.is_empty() && !inner.is_null() => current = inner,
                _ => return Change { pointer, value: wrap(value, rest, random) },
            }
        }
        unreachable!("the last segment has no rest")
    }
}

impl Segment {
    /// Prefers an item that has the next key of the path, such as the volume of the right type.
    fn draw_key(self, parent: &Value, rest: &[Self], random: &mut Stream) -> String {
        match self {
            Self::Key(key) => key.to_owned(),
            Self::AnyItem => {
                let items = parent.as_array().into_iter().flatten().enumerate();
                let next = &rest[..rest.len().min(1)];
                let fitting: Vec<usize> =
                    items.filter(|(_, item)| exists(item, next)).map(|(index, _)| index).collect();
                random.choose(&fitting).unwrap_or(&0).to_string()
            }
            Self::AnyEntry => {
                let keys: Vec<&String> =
                    parent.as_object().into_iter().flat_map(|map| map.keys()).collect();
                match random.choose(&keys) {
                    Some(key) if !random.one_in(5) => (*key).clone(),
                    _ => (*random.pick(&RESOURCES)).to_owned(),
                }
            }
        }
    }
}

/// Whether `value` has anything at `path`.
fn exists(value: &Value, path: &[Segment]) -> bool {
    let Some((first, rest)) = path.split_first() else { return true };
    match (first, value) {
        (Segment::Key(key), _) => value.get(key).is_some_and(|inner| exists(inner, rest)),
        (Segment::AnyItem, Value::Array(items)) => items.iter().any(|item| exists(item, rest)),
        (Segment::AnyEntry, Value::Object(entries)) => {
            entries.values().any(|entry| exists(entry, rest))
        }
        _ => false,
    }
}

/// Builds the objects and lists of `path` around `value`.
fn wrap(value: Value, path: &[Segment], random: &mut Stream) -> Value {
    path.iter().rev().fold(value, |inner, segment| match segment {
        Segment::Key(key) => json!({*key: inner}),
        Segment::AnyItem => json!([inner]),
        Segment::AnyEntry => json!({*random.pick(&RESOURCES): inner}),
    })
}

impl Change {
    fn apply(self, object: &mut Value) {
        let (parent, key) = self.pointer.rsplit_once('/').expect("a pointer begins with a slash");
        let key = key.replace("~1", "/").replace("~0", "~");

        match object.pointer_mut(parent) {
            Some(Value::Object(fields)) => drop(fields.insert(key, self.value)),
            Some(Value::Array(items)) => items.insert(0, self.value),
            _ => unreachable!("the parent of a change exists"),
        }
    }
}

#[cfg(test)]
mod tests {
    use podlab_scenario::{Command, Run, catalog};

    use super::*;

    #[test]
    fn the_cluster_accepts_every_sample() {
        let mut run = Run::open(catalog::sandbox().unwrap(), 1).unwrap();
        for sample in SAMPLES.iter() {
            run.run(&Command::Write { name: "a.json".into(), text: sample.to_string() });
            run.run(&Command::Kubectl("create -f a.json --dry-run=server".into()));
        }

        let refusals: Vec<_> =
            run.transcript().iter().filter(|entry| entry.code != 0).map(|it| &it.output).collect();
        assert!(refusals.is_empty(), "{refusals:#?}");
    }

    #[test]
    fn every_kind_with_a_number_of_its_own_has_a_sample() {
        let has_own_number = |kind: &Kind| {
            FIELDS[kind].iter().any(|field| field.path[0] != Segment::Key("metadata"))
        };
        let has_sample = |kind: &Kind| SAMPLES.iter().any(|sample| kind_of(sample) == *kind);

        let missing: Vec<Kind> =
            Kind::all().filter(has_own_number).filter(|kind| !has_sample(kind)).collect();
        assert_eq!(missing, []);
    }
}
