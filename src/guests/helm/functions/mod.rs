//! The functions of templates: helm's own, and Sprig's.
//!
//! Source: helm's `pkg/engine`, and `github.com/Masterminds/sprig` v3.3.

mod certificates;
mod collections;
mod formats;
mod helm;
mod numbers;
mod patterns;
mod strings;
mod times;
mod words;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use jiff::Timestamp;
use podlab_engine::{Seed, SortedMap, Stream};
use podlab_gotemplate::limits::{self, Limit};
use podlab_gotemplate::{
    Error, Execution, Functions, List, Map, Parameter, Signature, Value, format, text,
};
use regex::Regex;

pub(crate) use helm::{Lookup, Lookups, VERSION_SET, files_value};

type Outcome = Result<Value, Error>;
type Body = fn(&mut Call<'_, '_>) -> Outcome;

struct Function {
    name: &'static str,
    signature: Signature,
    body: Body,
}

const fn fixed(name: &'static str, parameters: &'static [Parameter], body: Body) -> Function {
    Function { name, signature: Signature { parameters, rest: None }, body }
}

const fn variadic(
    name: &'static str,
    parameters: &'static [Parameter],
    rest: Parameter,
    body: Body,
) -> Function {
    Function { name, signature: Signature { parameters, rest: Some(rest) }, body }
}

const TABLES: [&[Function]; 9] = [
    certificates::FUNCTIONS,
    collections::FUNCTIONS,
    formats::FUNCTIONS,
    helm::FUNCTIONS,
    numbers::FUNCTIONS,
    patterns::FUNCTIONS,
    strings::FUNCTIONS,
    times::FUNCTIONS,
    words::FUNCTIONS,
];

/// Pairs of a second name and the function.
const ALIASES: &str = "\
    trimall=trimAll biggest=max tuple=list push=append mustPush=append osBase=base osDir=dir \
    osExt=ext osClean=clean osIsAbs=isAbs date_in_zone=dateInZone date_modify=dateModify \
    must_date_modify=dateModify";

/// The functions that also exist as `mustName`, which fails where the plain one keeps silent.
const MUST: &str = "\
    append chunk compact dateModify deepCopy first has initial last merge mergeOverwrite prepend \
    regexFind regexFindAll regexMatch regexReplaceAll regexReplaceAllLiteral regexSplit rest \
    reverse slice toDate toJson toPrettyJson toRawJson toToml toYaml uniq without";

/// All functions, and what they share while one chart is rendered.
pub(crate) struct Library<'l> {
    functions: SortedMap<String, &'static Function>,
    now: Timestamp,
    random: RefCell<Stream>,
    /// In `helm lint`, `required` and `fail` only log.
    is_lint: bool,
    /// `None` without a cluster.
    lookups: Option<&'l Lookups>,
    /// The lookups that the cluster has not been asked yet.
    pub(crate) unanswered: RefCell<Vec<Lookup>>,
    pub(crate) log: RefCell<String>,
    /// Whether the error is the chart's own, from `required` or `fail`.
    pub(crate) has_failed: Cell<bool>,
    regexes: RefCell<SortedMap<String, Regex>>,
    /// Maps that may now contain themselves.
    changed: RefCell<Vec<Rc<Map>>>,
}

impl<'l> Library<'l> {
    pub(crate) fn new(
        now: Timestamp,
        seed: Seed,
        is_lint: bool,
        lookups: Option<&'l Lookups>,
    ) -> Self {
        let mut functions = SortedMap::new();
        for function in TABLES.into_iter().flatten() {
            functions.insert(function.name.to_owned(), function);
        }

        let aliases = ALIASES
            .split(' ')
            .filter_map(|pair| pair.split_once('='))
            .map(|(alias, name)| (alias.to_owned(), name));
        let musts = MUST
            .split(' ')
            .map(|name| (format!("must{}{}", name[..1].to_uppercase(), &name[1..]), name));
        for (alias, name) in aliases.chain(musts) {
            functions.insert(alias, *functions.get(name).expect("an alias names a function"));
        }

        Self {
            functions,
            now,
            random: RefCell::new(seed.stream("helm")),
            is_lint,
            lookups,
            unanswered: RefCell::default(),
            log: RefCell::default(),
            has_failed: Cell::new(false),
            regexes: RefCell::default(),
            changed: RefCell::default(),
        }
    }
}

impl Drop for Library<'_> {
    fn drop(&mut self) {
        for map in self.changed.take() {
            map.clear();
        }
    }
}

impl Functions for Library<'_> {
    fn signature(&self, name: &str) -> Option<Signature> {
        self.functions.get(name).map(|function| function.signature)
    }

    fn call(&self, name: &str, arguments: &[Value], execution: &mut Execution<'_>) -> Outcome {
        let function = self.functions.get(name).expect("it has a signature");
        (function.body)(&mut Call { name, arguments, execution, library: self })
    }
}

/// One call of a function. Its arguments have the types of its signature.
struct Call<'c, 'e> {
    name: &'c str,
    arguments: &'c [Value],
    execution: &'c mut Execution<'e>,
    library: &'c Library<'c>,
}

impl<'c> Call<'c, '_> {
    fn any(&self, index: usize) -> &'c Value {
        &self.arguments[index]
    }

    fn text(&self, index: usize) -> &'c str {
        self.any(index).as_str().expect("the signature says string")
    }

    fn int(&self, index: usize) -> i64 {
        self.any(index).as_integer().expect("the signature says int")
    }

    /// An integer as a length; 0 if it is negative.
    fn count(&self, index: usize) -> usize {
        usize::try_from(self.int(index).max(0)).unwrap_or(usize::MAX)
    }

    /// A nil map reads as an empty one.
    fn map(&self, index: usize) -> Rc<Map> {
        self.any(index).as_map().cloned().unwrap_or_else(|| Map::new(Map::ANY))
    }

    /// An argument over which the function may recurse.
    fn deep(&mut self, index: usize) -> Result<&'c Value, Error> {
        self.execution.spend_deep(self.any(index))?;
        Ok(self.any(index))
    }

    fn is_must(&self) -> bool {
        self.name.starts_with("must")
    }

    fn below(&self, bound: u64) -> u64 {
        self.library.random.borrow_mut().below(bound)
    }

    /// Writes to a map that the template holds.
    fn put(&self, map: &Rc<Map>, key: &str, value: Value) {
        if matches!(value, Value::Map(_) | Value::List(_)) {
            self.library.changed.borrow_mut().push(Rc::clone(map));
        }
        map.insert(key, value);
    }
}

/// Refuses a result of `count` times `each` bytes before it is made.
fn check_size(count: usize, each: usize) -> Result<(), Limit> {
    if count.saturating_mul(each) > limits::TEXT_BYTES { Err(Limit::Text) } else { Ok(()) }
}

/// Sprig's `toString`.
fn to_text(value: &Value) -> Result<String, Limit> {
    match value {
        Value::List(list) if list.type_name == List::BYTES => {
            Ok(text::from_bytes(&crate::encoding::bytes_of(list)))
        }
        _ => format::display(value),
    }
}

fn string_list(texts: &mut dyn Iterator<Item = &str>) -> Outcome {
    let mut items = Vec::new();
    for text in texts {
        check_size(items.len(), limits::ITEM_BYTES)?;
        items.push(text.into());
    }
    Ok(Value::typed_list(List::STRINGS, items))
}

/// Go's nil slice of a type.
fn nil_list(type_name: &'static str) -> Value {
    Value::List(Rc::new(List { type_name, items: Vec::new(), is_nil: true }))
}

fn not_modelled(call: &mut Call<'_, '_>) -> Outcome {
    Err(format!("podlab: the function {} is not modelled", call.name).into())
}
