//! Functions that convert a node, and those that read the environment, files and the clock.

use std::sync::Arc;

use podlab_engine::percent;
use podlab_machine::guest::format_time;

use super::strings::substitutable;
use super::traversal::text_of;
use super::{Call, Result};
use crate::encoding::{Base64Error, from_base64, to_base64};
use crate::limits::check_bytes;
use crate::yq::error::{Error, Outcome, fail, not_modelled};
use crate::yq::evaluate::{Context, Evaluator};
use crate::yq::expression::Expr;
use crate::yq::formats::{Encoder, Format};
use crate::yq::scalar::{Tag, float, integer};
use crate::yq::tree::{Id, Kind, Node, Style, Tree};
use crate::yq::yaml::{self, Layout, Splitter};
use crate::yq::{INDENT_MAX, file_error};

/// The text of a scalar, or a collection as YAML.
pub(super) fn as_text(it: &mut Evaluator<'_>, id: Id) -> Outcome<Arc<str>> {
    if it.tree[id].kind == Kind::Scalar {
        return Ok(text_of(it.tree, id));
    }
    let yaml = Encoder { format: Format::Yaml, ..it.encoder }.encode(it.tree, id)?;
    Ok(yaml.trim_end_matches('\n').into())
}

fn give(it: &mut Evaluator<'_>, call: Call<'_>, text: &str) -> Result {
    it.tree.add_for(call.node, Node::string(text)).map(Some)
}

pub(super) fn to_string(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let style = if it.tree[call.node].tag == Tag::Str { Style::Default } else { Style::Double };
    let text = Node { style, ..Node::string(&as_text(it, call.node)?) };
    it.tree.add_for(call.node, text).map(Some)
}

pub(super) fn to_number(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let Node { kind, tag, value, .. } = &it.tree[call.node];
    let number_tag = match kind {
        _ if tag.is_number() => return Ok(Some(call.node)),
        Kind::Scalar if integer(value).is_ok() => Tag::Int,
        Kind::Scalar if float(value).is_ok() => Tag::Float,
        _ => {
            let what = if *kind == Kind::Scalar {
                format!("node value [{value}]")
            } else {
                "node".to_owned()
            };
            let path = it.tree.nice_path(call.node);
            return fail(format!("cannot convert {what} at path {path} of tag {tag} to number"));
        }
    };
    it.tree.add_for(call.node, Node::scalar(number_tag, value)).map(Some)
}

pub(super) fn encode(
    it: &mut Evaluator<'_>,
    call: Call<'_>,
    format: Format,
    indent: i64,
) -> Result {
    let indent = call.expr.parameter().map_or(Ok(indent), integer)?.clamp(0, INDENT_MAX) as usize;
    let layout = Layout { indent, ..it.encoder.layout };
    let unwraps = format != Format::Json && it.encoder.unwraps;
    let text = Encoder { format, layout, unwraps, ..it.encoder }.encode(it.tree, call.node)?;

    // What is decoded, changed and encoded again gets no newline that it did not have.
    let Node { parent, place, .. } = it.tree[call.node];
    let original = it
        .decoded
        .last()
        .map(|id| &it.tree[*id])
        .filter(|it| (it.parent, it.place) == (parent, place));
    let is_one_line = match format {
        Format::Json if indent == 0 => true,
        Format::Csv | Format::Tsv => true,
        _ => original.is_some_and(|original| !original.value.ends_with('\n')),
    };
    give(it, call, if is_one_line { text.trim_end_matches('\n') } else { &text })
}

fn documents(tree: &mut Tree, text: &str) -> Outcome<Vec<Id>> {
    tree.allocate(text.len() as u64)?;
    Splitter::split(text).iter().map(|document| yaml::read(document, tree)).collect()
}

fn first_document(tree: &mut Tree, text: &str) -> Outcome<Id> {
    documents(tree, text)?.first().map_or_else(|| fail("EOF"), |first| Ok(*first))
}

pub(super) fn decode(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let root = first_document(it.tree, &text_of(it.tree, call.node))?;
    it.tree[root].parent = it.tree[call.node].parent;
    it.tree[root].place = it.tree[call.node].place;
    it.decoded.push(call.node);
    Ok(Some(root))
}

fn encodable(tree: &Tree, id: Id, name: &str) -> Outcome<Arc<str>> {
    if tree[id].plain_tag() == Tag::Str {
        return Ok(text_of(tree, id));
    }
    let advice = if name == "base64" {
        ""
    } else {
        ". Please first pipe through another encoding operator to convert the value to a string"
    };
    fail(format!("cannot encode {} as {name}, can only operate on strings{advice}", tree[id].tag))
}

pub(super) fn base64(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    give(it, call, &to_base64(&encodable(it.tree, call.node, "base64")?))
}

pub(super) fn base64_decoded(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let text = it.tree[call.node].value.trim().replace(['\r', '\n'], "");
    let offset = match from_base64(&text) {
        Ok(decoded) => return give(it, call, &decoded),
        Err(Base64Error::Illegal(offset)) => offset,
        Err(Base64Error::Trailing) => text.len(),
    };
    fail(format!("illegal base64 data at input byte {offset}"))
}

pub(super) fn uri(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    give(it, call, &percent::encode_query(encodable(it.tree, call.node, "URI")?.as_bytes()))
}

/// Quotes from the first character that needs it up to the next apostrophe.
pub(super) fn shell(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let text = encodable(it.tree, call.node, "URI")?;
    let parts = text.split('\'').map(|part| {
        match part.find(|it: char| !it.is_ascii_alphanumeric() && !"_@%+=:,./-".contains(it)) {
            Some(at) => format!("{}'{}'", &part[..at], &part[at..]),
            None => part.to_owned(),
        }
    });
    give(it, call, &parts.collect::<Vec<_>>().join("\\'"))
}

fn variable(it: &mut Evaluator<'_>, wanted: &str) -> Outcome<Option<String>> {
    let variables = it.host.variables();
    it.tree.steps.take(variables.len() as u64)?;
    Ok(variables.into_iter().find(|(name, _)| name == wanted).map(|(_, value)| value))
}

pub(super) fn strenv(it: &mut Evaluator<'_>, expr: Expr<'_>, _: Context<'_>) -> Outcome<Vec<Id>> {
    let value = variable(it, expr.parameter().expect("the lexer requires a name"))?;
    Ok(vec![it.tree.add(Node::string(value.as_deref().unwrap_or("")))?])
}

pub(super) fn env(it: &mut Evaluator<'_>, expr: Expr<'_>, _: Context<'_>) -> Outcome<Vec<Id>> {
    let name = expr.parameter().expect("the lexer requires a name");
    match variable(it, name)? {
        Some(value) if !value.is_empty() => Ok(vec![first_document(it.tree, &value)?]),
        _ => fail(format!("value for env variable '{name}' not provided in env()")),
    }
}

fn is_name(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// Replaces `$NAME`, `${NAME}`, `${NAME-default}` and `${NAME:-default}`.
pub(super) fn envsubst(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let template = substitutable(it.tree, call.node)?;
    let options = call.expr.parameter().unwrap_or("");

    let mut text = String::new();
    let mut rest = &*template;
    while let Some((before, after)) = rest.split_once('$') {
        text += before;
        let reference;
        (reference, rest) = match after.strip_prefix('{') {
            Some(inner) => inner
                .split_once('}')
                .ok_or_else(|| Error::Failed("closing brace expected".into()))?,
            None => after.split_at(after.find(|it| !is_name(it)).unwrap_or(after.len())),
        };

        if reference.is_empty() {
            text.push('$');
            rest = rest.trim_prefix('$');
        } else {
            text += &expand(it, reference, options)?;
        }
        check_bytes(text.len() as u64)?;
    }
    give(it, call, &(text + rest))
}

fn expand(it: &mut Evaluator<'_>, reference: &str, options: &str) -> Outcome<String> {
    let (name, modifier) =
        reference.split_at(reference.find(|it| !is_name(it)).unwrap_or(reference.len()));
    let value =
        variable(it, name)?.filter(|value| !(value.is_empty() && modifier.starts_with(':')));
    let default = modifier.trim_start_matches(':').strip_prefix(['-', '=']);

    match (value, default) {
        (_, None) if !modifier.is_empty() => {
            not_modelled(format!("`${{{reference}}}` in envsubst"))
        }
        (Some(value), _) if value.is_empty() && options.contains("ne") => {
            fail(format!("variable ${{{name}}} set but empty"))
        }
        (Some(value), _) => Ok(value),
        (None, None) if options.contains("nu") => fail(format!("variable ${{{name}}} not set")),
        (None, default) => Ok(default.unwrap_or("").to_owned()),
    }
}

fn file_text(it: &mut Evaluator<'_>, call: Call<'_>) -> Outcome<String> {
    let file = it.text(call.expr.right(), call.context)?;
    match it.host.read_file(&file) {
        Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Err(errno) => fail(format!("failed to load {file}: {}", file_error(&file, errno))),
    }
}

pub(super) fn load_text(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let text = file_text(it, call)?;
    it.tree.add(Node::string(&text)).map(Some)
}

/// Several documents become a sequence.
pub(super) fn load(it: &mut Evaluator<'_>, call: Call<'_>) -> Result {
    let text = file_text(it, call)?;
    let documents = documents(it.tree, &text)?;
    for root in &documents {
        yaml::leading_to_head(it.tree, *root);
    }

    Ok(Some(match documents[..] {
        [] => it.tree.add(Node::default())?,
        [only] => only,
        _ => it.tree.sequence_of(&documents)?,
    }))
}

pub(super) fn now(it: &mut Evaluator<'_>, _: Call<'_>) -> Result {
    let text = format_time(it.host.unix_millis(), "%Y-%m-%dT%H:%M:%SZ");
    it.tree.add(Node::scalar(Tag::Timestamp, &text)).map(Some)
}

pub(super) fn eval(
    it: &mut Evaluator<'_>,
    expr: Expr<'_>,
    context: Context<'_>,
) -> Outcome<Vec<Id>> {
    let mut results = Vec::new();
    for source in it.evaluate(expr.right(), context.reading())? {
        results.extend(it.evaluate_text(&text_of(it.tree, source), context)?);
    }
    Ok(results)
}
