//! CEL values for JSON data. Maps and lists are reference-counted, and maps iterate in key order,
//! unlike those of the `cel` crate.
//!
//! The literals of that crate equal only its own types. So both also present themselves as those,
//! through `Val::as_builtin`, which makes `==` and `in` work from either side and at any depth.

use std::sync::{Arc, OnceLock};

use cel::ExecutionError;
use cel::common::traits::{Adder, Container, Indexer, Iterable, Iterator as Elements, Sizer};
use cel::common::types::{
    CelBool, CelDouble, CelInt, CelList, CelMap, CelMapKey, CelNull, CelString, CelUInt, LIST_TYPE,
    MAP_TYPE, Type,
};
use cel::common::value::{Builtin, BuiltinRef, CowVal, StaticVal, Val};
use podlab_engine::SortedMap;
use serde_json::Value;

/// A CEL value of any type.
pub type Any = Box<dyn Val>;

/// A map with text keys. Cloning it copies a pointer.
#[derive(Clone, Debug, Default)]
pub struct Map(Arc<MapContent>);

#[derive(Debug, Default)]
struct MapContent {
    entries: OnceLock<SortedMap<String, Entry>>,
    source: Option<Box<dyn MapSource>>,
    builtin: OnceLock<CelMap<'static>>,
}

/// What a [`Map::lazy`] is made from.
pub trait MapSource: std::fmt::Debug + Send + Sync {
    fn entries(&self) -> Vec<(String, Any)>;

    /// One of the entries, if it can be had without making the others.
    fn shortcut(&self, key: &str) -> Option<Any>;
}

/// A list. Cloning it copies a pointer.
#[derive(Clone, Debug, Default)]
pub struct List(Arc<CelList<'static>>);

/// A map entry; the key is also stored as a CEL string so that comprehensions can borrow it.
#[derive(Debug)]
struct Entry {
    key: CelString<'static>,
    value: Any,
}

impl Map {
    pub fn new(entries: impl IntoIterator<Item = (String, Any)>) -> Self {
        Self(Arc::new(MapContent {
            entries: by_key(entries.into_iter().collect()).into(),
            ..MapContent::default()
        }))
    }

    /// A map whose entries are made when they are first needed.
    pub fn lazy(source: impl MapSource + 'static) -> Self {
        Self(Arc::new(MapContent { source: Some(Box::new(source)), ..MapContent::default() }))
    }

    fn entries(&self) -> &SortedMap<String, Entry> {
        self.0.entries.get_or_init(|| {
            by_key(self.0.source.as_ref().map(|source| source.entries()).unwrap_or_default())
        })
    }

    fn builtin(&self) -> &CelMap<'static> {
        self.0.builtin.get_or_init(|| {
            let mut fields = CelMap::default().into_inner();
            for (name, entry) in self.entries() {
                fields.insert(CelMapKey::from(name.clone()), entry.value.clone());
            }
            fields.into()
        })
    }
}

fn by_key(entries: Vec<(String, Any)>) -> SortedMap<String, Entry> {
    entries
        .into_iter()
        .map(|(name, value)| (name.clone(), Entry { key: CelString::from(name), value }))
        .collect()
}

impl List {
    pub fn new(elements: impl IntoIterator<Item = Any>) -> Self {
        Self(Arc::new(Vec::from_iter(elements).into()))
    }
}

pub fn text(text: impl Into<String>) -> Any {
    Box::new(CelString::from(text.into()))
}

pub fn number(number: i64) -> Any {
    Box::new(CelInt::from(number))
}

/// A CEL `int`, saturating at `i64::MAX`.
pub fn count(count: u64) -> Any {
    number(i64::try_from(count).unwrap_or(i64::MAX))
}

pub fn flag(flag: bool) -> Any {
    Box::new(CelBool::from(flag))
}

/// The entries of a JSON object; none for anything else.
pub fn entries_of(value: &Value) -> Vec<(String, Any)> {
    value
        .as_object()
        .into_iter()
        .flatten()
        .map(|(key, value)| (key.clone(), from_json(value)))
        .collect()
}

/// Every JSON integer becomes a CEL `int`.
pub(crate) fn from_json(value: &Value) -> Any {
    match value {
        Value::Null => Box::new(CelNull),
        Value::Bool(bool) => flag(*bool),
        Value::String(string) => text(string.as_str()),
        Value::Number(amount) => match amount.as_i64() {
            Some(whole) => number(whole),
            None => Box::new(CelDouble::from(amount.as_f64().unwrap_or_default())),
        },
        Value::Array(elements) => Box::new(List::new(elements.iter().map(from_json))),
        Value::Object(_) => Box::new(Map::new(entries_of(value))),
    }
}

impl Val for Map {
    fn get_type(&self) -> &Type {
        &MAP_TYPE
    }

    fn cel_type() -> &'static Type {
        &MAP_TYPE
    }

    fn as_container(&self) -> Option<&dyn Container> {
        Some(self)
    }

    fn as_indexer<'b, 'v>(&'b self) -> Option<&'b (dyn Indexer + 'v)> {
        Some(self)
    }

    fn as_iterable<'b, 'v>(&'b self) -> Option<&'b (dyn Iterable + 'v)> {
        Some(self)
    }

    fn as_sizer(&self) -> Option<&dyn Sizer> {
        Some(self)
    }

    fn equals(&self, other: &dyn Val) -> bool {
        self.builtin().equals(other)
    }

    fn as_builtin<'b, 'v>(&'b self) -> BuiltinRef<'b, 'v>
    where
        Self: 'v,
    {
        BuiltinRef::Map(self.builtin())
    }

    fn into_builtin<'v>(self: Box<Self>) -> Option<Builtin<'v>>
    where
        Self: 'v,
    {
        Some(Builtin::Map(CelMap::clone(self.builtin())))
    }

    fn into_indexer<'v>(self: Box<Self>) -> Option<Box<dyn Indexer + 'v>>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn std::any::Any> {
        Some(self)
    }
}

impl StaticVal for Map {}

impl Container for Map {
    fn contains(&self, key: &dyn Val) -> Result<bool, ExecutionError> {
        Ok(key
            .downcast_ref::<CelString>()
            .is_some_and(|key| self.entries().contains_key(key.inner())))
    }
}

impl Indexer for Map {
    fn get<'b, 'v>(&'b self, key: &dyn Val) -> Result<CowVal<'b, 'v>, ExecutionError>
    where
        Self: 'v,
    {
        let Some(key) = key.downcast_ref::<CelString>() else {
            return Err(ExecutionError::UnexpectedType {
                got: format!("{key:?}"),
                want: "string".into(),
            });
        };

        // A lazy map can give some entries without building all the others.
        if let Some(value) = self.0.source.as_ref().and_then(|source| source.shortcut(key.inner()))
        {
            return Ok(CowVal::Owned(value));
        }

        let entry = self
            .entries()
            .get(key.inner())
            .ok_or_else(|| ExecutionError::no_such_key(key.inner()))?;
        Ok(CowVal::Borrowed(&*entry.value))
    }

    fn steal<'v>(self: Box<Self>, key: &dyn Val) -> Result<Box<dyn Val + 'v>, ExecutionError>
    where
        Self: 'v,
    {
        self.get(key).map(CowVal::into_owned)
    }
}

impl Iterable for Map {
    fn iter<'b, 'v>(&'b self) -> Box<dyn Elements<'b, 'v> + 'b>
    where
        Self: 'v,
    {
        Box::new(IterAdapter(
            self.entries().values().map(|entry| &entry.key as &(dyn Val + 'static)),
        ))
    }
}

impl Sizer for Map {
    fn size(&self) -> CelInt {
        size(self.entries().len())
    }
}

impl Val for List {
    fn as_adder<'b, 'v>(&'b self) -> Option<&'b (dyn Adder + 'v)>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn get_type(&self) -> &Type {
        &LIST_TYPE
    }

    fn cel_type() -> &'static Type {
        &LIST_TYPE
    }

    fn as_container(&self) -> Option<&dyn Container> {
        Some(self)
    }

    fn as_indexer<'b, 'v>(&'b self) -> Option<&'b (dyn Indexer + 'v)> {
        Some(self)
    }

    fn as_iterable<'b, 'v>(&'b self) -> Option<&'b (dyn Iterable + 'v)> {
        Some(self)
    }

    fn as_sizer(&self) -> Option<&dyn Sizer> {
        Some(self)
    }

    fn equals(&self, other: &dyn Val) -> bool {
        self.0.equals(other)
    }

    fn as_builtin<'b, 'v>(&'b self) -> BuiltinRef<'b, 'v>
    where
        Self: 'v,
    {
        BuiltinRef::List(&self.0)
    }

    fn into_builtin<'v>(self: Box<Self>) -> Option<Builtin<'v>>
    where
        Self: 'v,
    {
        Some(Builtin::List(CelList::clone(&self.0)))
    }

    fn into_indexer<'v>(self: Box<Self>) -> Option<Box<dyn Indexer + 'v>>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn std::any::Any> {
        Some(self)
    }
}

impl StaticVal for List {}

/// Concatenation with a [`List`] or a `CelList`.
impl Adder for List {
    fn add<'b, 'v>(&'b self, other: &(dyn Val + 'v)) -> Result<CowVal<'b, 'v>, ExecutionError>
    where
        Self: 'v,
    {
        let own = self.0.inner().iter().map(|element| element.clone_as_boxed());
        let theirs: Vec<Any> = match (other.downcast_ref::<Self>(), other.downcast_ref::<CelList>())
        {
            (Some(other), _) => {
                other.0.inner().iter().map(|element| element.clone_as_boxed()).collect()
            }
            (None, Some(other)) => other
                .inner()
                .iter()
                .filter_map(|element| Some(from_json(&to_json(&**element)?)))
                .collect(),
            (None, None) => {
                return Err(ExecutionError::UnexpectedType {
                    got: other.get_type().name().into(),
                    want: "list".into(),
                });
            }
        };
        Ok(CowVal::owned(Self::new(own.chain(theirs))))
    }
}

impl Container for List {
    fn contains(&self, value: &dyn Val) -> Result<bool, ExecutionError> {
        Ok(self.0.inner().iter().any(|element| element.equals(value)))
    }
}

impl Indexer for List {
    fn get<'b, 'v>(&'b self, index: &dyn Val) -> Result<CowVal<'b, 'v>, ExecutionError>
    where
        Self: 'v,
    {
        let position = match (index.downcast_ref::<CelInt>(), index.downcast_ref::<CelUInt>()) {
            (Some(index), _) => usize::try_from(*index.inner()).ok(),
            (None, Some(index)) => usize::try_from(*index.inner()).ok(),
            (None, None) => {
                return Err(ExecutionError::UnexpectedType {
                    got: format!("{index:?}"),
                    want: "int".into(),
                });
            }
        };

        // Reported like a missing key, so that a scenario goal counts as not yet reached.
        let element = position.and_then(|position| self.0.inner().get(position));
        element
            .map(|element| CowVal::Borrowed(&**element))
            .ok_or_else(|| ExecutionError::no_such_key("index"))
    }

    fn steal<'v>(self: Box<Self>, index: &dyn Val) -> Result<Box<dyn Val + 'v>, ExecutionError>
    where
        Self: 'v,
    {
        self.get(index).map(CowVal::into_owned)
    }
}

impl Iterable for List {
    fn iter<'b, 'v>(&'b self) -> Box<dyn Elements<'b, 'v> + 'b>
    where
        Self: 'v,
    {
        Box::new(IterAdapter(self.0.inner().iter().map(|element| &**element)))
    }
}

impl Sizer for List {
    fn size(&self) -> CelInt {
        size(self.0.inner().len())
    }
}

fn size(length: usize) -> CelInt {
    CelInt::from(i64::try_from(length).unwrap_or(i64::MAX))
}

/// Adapts a Rust iterator to the `cel` crate's iterator trait.
struct IterAdapter<I>(I);

impl<'b, 'v, I: Iterator<Item = &'b (dyn Val + 'static)>> Elements<'b, 'v> for IterAdapter<I> {
    fn next(&mut self) -> Option<&'b (dyn Val + 'v)> {
        self.0.next().map(|element| element as &'b (dyn Val + 'v))
    }
}

/// `None` for values without a JSON representation.
pub fn to_json(value: &dyn Val) -> Option<Value> {
    if let Some(map) = value.downcast_ref::<Map>() {
        let entries =
            map.entries().iter().map(|(key, entry)| Some((key.clone(), to_json(&*entry.value)?)));
        return entries.collect::<Option<serde_json::Map<_, _>>>().map(Value::Object);
    }

    if let Some(list) = value.downcast_ref::<CelList>() {
        return list.inner().iter().map(|element| to_json(&**element)).collect();
    }

    if let Some(map) = value.downcast_ref::<CelMap>() {
        // The order of a `CelMap` differs from run to run, but a JSON map sorts its keys.
        let mut fields = serde_json::Map::new();
        let mut keys = map.as_iterable()?.iter();
        while let Some(key) = keys.next() {
            let name = key.downcast_ref::<CelString>()?.inner().to_owned();
            fields.insert(name, to_json(&*map.as_indexer()?.get(key).ok()?)?);
        }
        return Some(Value::Object(fields));
    }

    Some(match cel::Value::try_from(value).ok()? {
        cel::Value::Null => Value::Null,
        cel::Value::Bool(flag) => flag.into(),
        cel::Value::Int(number) => number.into(),
        cel::Value::UInt(number) => number.into(),
        cel::Value::Float(number) => serde_json::json!(number),
        cel::Value::String(text) => text.as_str().into(),
        _ => return None,
    })
}
