//! yq's operators that have a name, and the table in which the lexer finds them.

mod arithmetic;
pub(super) mod assignment;
pub(super) mod attributes;
mod collections;
pub(super) mod comparison;
mod conversion;
mod ordering;
pub(super) mod strings;
pub(super) mod traversal;

pub(super) use self::arithmetic::{Arithmetic, Merge};
pub(super) use self::attributes::Attribute;
pub(super) use self::traversal::explode;
use super::error::Outcome;
use super::evaluate::{Context, Evaluator};
use super::expression::{Expr, Operation};
use super::formats::Format;
use super::lexer::{ASSIGNMENT, BEFORE_PATH, OPERAND};
use super::tree::Id;

/// A function's call on one node.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    pub(super) node: Id,
    pub(super) expr: Expr<'a>,
    /// Has just this node.
    pub(super) context: Context<'a>,
}

/// What a function gives for one node.
type Result = Outcome<Option<Id>>;

pub(super) type Each = fn(&mut Evaluator<'_>, Call<'_>) -> Result;
pub(super) type Whole = fn(&mut Evaluator<'_>, Expr<'_>, Context<'_>) -> Outcome<Vec<Id>>;

pub(super) struct Word {
    pub(super) name: &'static str,
    pub(super) operation: Operation,
    pub(super) arity: u8,
    pub(super) precedence: u8,
    /// What follows in parentheses is no expression, but a name or a number.
    pub(super) has_parameter: bool,
}

const fn word(name: &'static str, arity: u8, precedence: u8, operation: Operation) -> Word {
    Word { name, operation, arity, precedence, has_parameter: false }
}

const fn each(name: &'static str, arity: u8, function: Each) -> Word {
    word(name, arity, OPERAND, Operation::Each(function))
}

const fn whole(name: &'static str, arity: u8, function: Whole) -> Word {
    word(name, arity, OPERAND, Operation::Whole(function))
}

const fn attribute(name: &'static str, attribute: Attribute) -> Word {
    word(name, 0, OPERAND, Operation::Get(attribute))
}

impl Word {
    const fn binding(mut self, precedence: u8) -> Self {
        self.precedence = precedence;
        self
    }

    const fn before_path(self) -> Self {
        self.binding(BEFORE_PATH)
    }

    const fn with_parameter(mut self) -> Self {
        self.has_parameter = true;
        self
    }
}

pub(super) static WORDS: &[Word] = &[
    word("or", 2, 20, Operation::Logic { decided_by: true }),
    word("and", 2, 20, Operation::Logic { decided_by: false }),
    word("ireduce", 2, 35, Operation::Reduce),
    word("as", 2, ASSIGNMENT, Operation::Bind { is_reference: false }),
    word("ref", 2, ASSIGNMENT, Operation::Bind { is_reference: true }),
    // Conditions.
    each("select", 1, comparison::select).before_path(),
    each("not", 0, comparison::not),
    each("has", 1, comparison::has),
    each("contains", 1, comparison::contains),
    each("any", 0, |it, call| comparison::any_is(it, call, true)),
    each("any_c", 1, |it, call| comparison::any_is(it, call, true)),
    each("all", 0, |it, call| comparison::any_is(it, call, false)),
    each("all_c", 1, |it, call| comparison::any_is(it, call, false)),
    whole("error", 1, comparison::error),
    // Changes.
    whole("del", 1, assignment::delete).binding(ASSIGNMENT),
    each("del_paths", 1, assignment::delete_paths).before_path(),
    each("set_path", 1, assignment::set_path),
    whole("with", 1, assignment::with).before_path(),
    each("map_values", 1, assignment::map_values).before_path(),
    each("sort_keys", 1, ordering::sort_keys).before_path(),
    each("explode", 1, traversal::explode_in_place).before_path(),
    // Collections.
    each("length", 0, collections::length),
    each("keys", 0, collections::keys).before_path(),
    each("map", 1, collections::map).before_path(),
    each("filter", 1, collections::filter).before_path(),
    each("first", 1, collections::first).before_path(),
    each("pick", 1, collections::pick).before_path(),
    each("omit", 1, collections::omit).before_path(),
    each("flatten", 0, collections::flatten).before_path().with_parameter(),
    each("to_entries", 0, collections::to_entries).before_path(),
    each("from_entries", 0, collections::from_entries),
    each("with_entries", 1, collections::with_entries),
    word("collect", 1, OPERAND, Operation::Collect),
    each("reverse", 0, ordering::reverse).before_path(),
    each("sort", 0, ordering::sort).before_path(),
    each("sort_by", 1, ordering::sort).before_path(),
    each("unique", 0, ordering::unique).before_path(),
    each("unique_by", 1, ordering::unique).before_path(),
    each("group_by", 1, ordering::group).before_path(),
    each("min", 0, |it, call| ordering::extreme(it, call, false)).binding(ASSIGNMENT),
    each("max", 0, |it, call| ordering::extreme(it, call, true)).binding(ASSIGNMENT),
    // Strings.
    each("join", 1, strings::join),
    each("split", 1, strings::split).before_path(),
    each("sub", 1, strings::substitute),
    each("test", 1, strings::test),
    whole("match", 1, |it, expr, context| strings::matches(it, expr, context, strings::details)),
    whole("capture", 1, |it, expr, context| strings::matches(it, expr, context, strings::groups)),
    each("trim", 0, |it, call| strings::change(it, call, "trim", |text| text.trim().to_owned())),
    each("upcase", 0, strings::upcase),
    each("ascii_upcase", 0, strings::upcase),
    each("downcase", 0, strings::downcase),
    each("ascii_downcase", 0, strings::downcase),
    // Conversions, and the world outside.
    each("to_string", 0, conversion::to_string),
    each("to_number", 0, conversion::to_number),
    each("to_yaml", 0, |it, call| conversion::encode(it, call, Format::Yaml, 2)).with_parameter(),
    each("@yaml", 0, |it, call| conversion::encode(it, call, Format::Yaml, 2)),
    each("to_json", 0, |it, call| conversion::encode(it, call, Format::Json, 2)).with_parameter(),
    each("@json", 0, |it, call| conversion::encode(it, call, Format::Json, 0)),
    each("to_props", 0, |it, call| conversion::encode(it, call, Format::Properties, 0)),
    each("@props", 0, |it, call| conversion::encode(it, call, Format::Properties, 0)),
    each("to_csv", 0, |it, call| conversion::encode(it, call, Format::Csv, 0)),
    each("@csv", 0, |it, call| conversion::encode(it, call, Format::Csv, 0)),
    each("to_tsv", 0, |it, call| conversion::encode(it, call, Format::Tsv, 0)),
    each("@tsv", 0, |it, call| conversion::encode(it, call, Format::Tsv, 0)),
    each("from_yaml", 0, conversion::decode),
    each("@yamld", 0, conversion::decode),
    each("from_json", 0, conversion::decode),
    each("@jsond", 0, conversion::decode),
    each("@base64", 0, conversion::base64),
    each("@base64d", 0, conversion::base64_decoded),
    each("@uri", 0, conversion::uri),
    each("@sh", 0, conversion::shell),
    whole("env", 0, conversion::env).before_path().with_parameter(),
    whole("strenv", 0, conversion::strenv).before_path().with_parameter(),
    each("envsubst", 0, conversion::envsubst).with_parameter(),
    each("load", 1, conversion::load).before_path(),
    each("load_str", 1, conversion::load_text),
    each("now", 0, conversion::now),
    whole("eval", 1, conversion::eval).before_path(),
    // What a node knows about itself.
    attribute("tag", Attribute::Tag),
    attribute("type", Attribute::Tag),
    attribute("style", Attribute::Style),
    attribute("anchor", Attribute::Anchor),
    attribute("alias", Attribute::Alias),
    attribute("head_comment", Attribute::HeadComment),
    attribute("line_comment", Attribute::LineComment),
    attribute("foot_comment", Attribute::FootComment),
    attribute("comments", Attribute::Comments),
    each("kind", 0, attributes::kind),
    each("key", 0, attributes::key),
    each("is_key", 0, attributes::is_key),
    each("path", 0, attributes::path).before_path(),
    each("parent", 0, attributes::parent).before_path().with_parameter(),
    each("parents", 0, attributes::parents),
    each("root", 0, |it, call| Ok(it.tree.ancestry(call.node).last())),
    each("line", 0, |it, call| attributes::number(it, call, it.tree[call.node].line)),
    each("column", 0, |it, call| attributes::number(it, call, it.tree[call.node].column)),
    each("document_index", 0, attributes::document_index),
    each("di", 0, attributes::document_index),
    each("file_index", 0, attributes::file_index),
    each("fi", 0, attributes::file_index),
    each("file_name", 0, attributes::file_name),
    whole("split_doc", 0, attributes::split_documents).before_path(),
];

/// The operators of the real yq that are not here.
pub(super) const OTHER_WORDS: &[&str] = &[
    "format_datetime",
    "tz",
    "from_unix",
    "to_unix",
    "with_dtf",
    "shuffle",
    "array_to_map",
    "pivot",
    "system",
    "to_xml",
    "@xml",
    "from_xml",
    "from_props",
    "@propsd",
    "from_csv",
    "@csvd",
    "from_tsv",
    "@tsvd",
    "@urid",
    "load_xml",
    "xml_load",
    "load_base64",
    "load_props",
    "str_load",
];
