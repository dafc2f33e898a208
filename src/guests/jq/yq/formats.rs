//! Turns nodes into the text of a format, and JSON into nodes. Source: yq's `encoder_*.go`.

use std::sync::Arc;

use super::error::{Outcome, fail, not_modelled};
use super::operators::explode;
use super::scalar::{self, Tag};
use super::tree::{Depth, Id, Kind, Node, Tree};
use super::yaml::{self, Layout};
use crate::json::{self, Indent, Object, Value};
use crate::limits::check_bytes;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Yaml,
    Json,
    Properties,
    Csv,
    Tsv,
}

/// Those of the real yq that are not here.
const OTHER_FORMATS: &[&str] = &[
    "kyaml", "ky", "xml", "x", "base64", "uri", "toml", "hcl", "h", "tf", "shell", "s", "sh",
    "lua", "l", "ini", "i",
];

impl Format {
    /// `None` if yq has no format of this name.
    pub(super) fn named(name: &str) -> Outcome<Option<Self>> {
        Ok(Some(match name {
            "yaml" | "y" | "yml" => Self::Yaml,
            "json" | "j" => Self::Json,
            "props" | "p" | "properties" => Self::Properties,
            "csv" | "c" => Self::Csv,
            "tsv" | "t" => Self::Tsv,
            _ if OTHER_FORMATS.contains(&name) => {
                return not_modelled(format!("the format {name}"));
            }
            _ => return Ok(None),
        }))
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Encoder {
    pub(super) format: Format,
    pub(super) layout: Layout,
    /// A scalar is printed as its bare text.
    pub(super) unwraps: bool,
    /// `---` is printed.
    pub(super) separates: bool,
}

impl Encoder {
    /// Ends with a newline.
    pub(super) fn encode(self, tree: &mut Tree, mut id: Id) -> Outcome<String> {
        let mut text = self.leading(&tree[id].notes().leading);
        if self.format != Format::Yaml {
            id = explode(tree, id)?;
        }

        let node = &tree[id];
        let has_quotes = matches!(self.format, Format::Yaml | Format::Json) && !self.unwraps;
        if node.kind == Kind::Scalar && !has_quotes {
            let is_only_comments = node.value.is_empty() && !node.notes().leading.is_empty();
            text.extend([&*node.value, if is_only_comments { "" } else { "\n" }]);
        } else {
            match self.format {
                Format::Yaml => {
                    text += &yaml::write(tree, id, self.layout)?;
                    if !node.notes().foot.is_empty() {
                        text.extend([&yaml::as_comment(&node.notes().foot), "\n"]);
                    }
                }
                Format::Json => {
                    let indent = match self.layout.indent {
                        0 => Indent::Compact,
                        width => Indent::Spaces(width),
                    };
                    let value = to_json(tree, id, Depth::default())?.within_limits()?;
                    text = json::Style { indent, ..json::Style::default() }.format(&value) + "\n";
                }
                Format::Properties => self.properties(tree, id, "", "", &mut text)?,
                Format::Csv => text = table(tree, id, ',')?,
                Format::Tsv => text = table(tree, id, '\t')?,
            }
        }

        check_bytes(text.len() as u64)?;
        tree.allocate(text.len() as u64)?;
        Ok(text)
    }

    /// The lines with which a file has started.
    fn leading(self, leading: &str) -> String {
        let keeps_marker = self.format == Format::Yaml && self.separates;
        let has_comments = matches!(self.format, Format::Yaml | Format::Properties);

        let lines = leading.split_inclusive('\n');
        let mut text: String = lines
            .filter(|line| if line.starts_with("---") { keeps_marker } else { has_comments })
            .collect();
        if !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        text
    }

    /// The tree has been exploded, which has checked its depth.
    fn properties(
        self,
        tree: &Tree,
        id: Id,
        path: &str,
        key_comments: &str,
        text: &mut String,
    ) -> Outcome<()> {
        check_bytes(text.len() as u64)?;
        let node = &tree[id];
        let dot = if path.is_empty() { "" } else { "." };

        match node.kind {
            Kind::Sequence => {
                for (index, item) in node.content.iter().enumerate() {
                    self.properties(tree, *item, &format!("{path}{dot}{index}"), "", text)?;
                }
            }
            Kind::Mapping => {
                for member in node.members() {
                    let key = &tree[member.key];
                    let path = format!("{path}{dot}{}", key.value);
                    self.properties(tree, member.value, &path, &comments(key), text)?;
                }
            }
            _ => {
                let comments = key_comments.to_owned() + &comments(node);
                if !comments.is_empty()
                    && text
                        .lines()
                        .next_back()
                        .is_some_and(|last| !last.starts_with('#') && !last.is_empty())
                {
                    text.push('\n');
                }
                for line in comments.lines() {
                    text.extend(["#", line, "\n"]);
                }

                let is_quoted = !self.unwraps && node.value.contains(' ');
                let value =
                    if is_quoted { format!("{:?}", node.value) } else { node.value.to_string() };
                let key = escape_property(path).replace(' ', "\\ ").replace(':', "\\:");
                text.extend([&key, " = ", &escape_property(&value), "\n"]);
            }
        }
        Ok(())
    }
}

fn comments(node: &Node) -> String {
    [&node.notes().head, &node.notes().line]
        .map(|comment| comment.replacen('#', "", 1))
        .concat()
        .replace("\n#", "\n")
}

fn escape_property(text: &str) -> String {
    text.replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r").replace('\t', "\\t")
}

/// A sequence of scalars, of sequences, or of mappings whose first gives the heading.
fn table(tree: &mut Tree, id: Id, separator: char) -> Outcome<String> {
    if tree[id].kind != Kind::Sequence {
        return fail(format!("csv encoding only works for arrays, got: {}", tree[id].tag));
    }
    let items = tree[id].content.clone();
    let Some(&first) = items.first() else { return Ok(String::new()) };

    let kind = tree[first].kind;
    if kind == Kind::Scalar {
        return row(tree, &items, separator);
    }
    let heading: Vec<Id> = tree[first].members().iter().map(|member| member.key).collect();
    let mut text =
        if kind == Kind::Mapping { row(tree, &heading, separator)? } else { String::new() };

    for (index, item) in items.into_iter().enumerate() {
        let mut cells = Vec::new();
        if tree[item].kind != kind {
            let wanted = if kind == Kind::Mapping {
                "csv object encoding only works for arrays of flat objects \
                 (string key => string/numbers/boolean value)"
            } else {
                "csv encoding only works for arrays of scalars (string/numbers/booleans)"
            };
            return fail(format!("{wanted}, child[{index}] is a {}", tree[item].tag));
        } else if kind == Kind::Mapping {
            for key in &heading {
                let member = tree.member(item, &Arc::clone(&tree[*key].value))?;
                cells.push(
                    member.map_or_else(|| tree.add(Node::default()), |member| Ok(member.value))?,
                );
            }
        } else {
            cells.clone_from(&tree[item].content);
        }
        text += &row(tree, &cells, separator)?;
    }
    Ok(text)
}

fn row(tree: &Tree, cells: &[Id], separator: char) -> Outcome<String> {
    let mut text = String::new();
    for (index, cell) in cells.iter().enumerate() {
        let Node { kind, tag, value, .. } = &tree[*cell];
        if *kind != Kind::Scalar {
            return fail(format!(
                "csv encoding only works for arrays of scalars (string/numbers/booleans), \
                 child[{index}] is a {tag}"
            ));
        }

        text.extend((index > 0).then_some(separator));
        if value.contains([separator, '"', '\n', '\r']) || value.starts_with(char::is_whitespace) {
            text.extend(["\"", &value.replace('"', "\"\""), "\""]);
        } else {
            text += value;
        }
    }
    Ok(text + "\n")
}

fn to_json(tree: &Tree, id: Id, depth: Depth) -> Outcome<Value> {
    let node = &tree[id];
    Ok(match (node.kind, node.plain_tag()) {
        (Kind::Sequence, _) => {
            let items = node.content.iter().map(|item| to_json(tree, *item, depth.deeper()?));
            items.collect::<Outcome<Vec<Value>>>()?.into()
        }
        (Kind::Mapping, _) => {
            let mut object = Object::default();
            for member in node.members() {
                let value = to_json(tree, member.value, depth.deeper()?)?;
                object.insert(Arc::clone(&tree[member.key].value), value);
            }
            object.into()
        }
        (_, Tag::Null) => Value::Null,
        (_, Tag::Bool) => node.is_true().into(),
        (_, Tag::Int) => json::parse(&scalar::integer(&node.value)?.to_string())?,
        (_, Tag::Float) => match scalar::float(&node.value)? {
            number if number.is_finite() => {
                json::parse_number(&number.to_string()).unwrap_or(number.into())
            }
            number => {
                return fail(format!("json: unsupported value: {}", scalar::format_float(number)));
            }
        },
        _ => Value::from(&*node.value),
    })
}

pub(super) fn from_json(tree: &mut Tree, value: &Value) -> Outcome<Id> {
    let id = tree.add(match (value, value.as_number()) {
        (_, Some(number)) if number as i64 as f64 == number => {
            Node::scalar(Tag::Int, &(number as i64).to_string())
        }
        (_, Some(number)) => Node::scalar(Tag::Float, &scalar::format_float(number)),
        (Value::Bool(value), _) => Node::boolean(*value),
        (Value::String(text), _) => Node::string(text),
        (Value::Array(_), _) => Node::sequence(),
        (Value::Object(_), _) => Node::mapping(),
        _ => Node::null(),
    })?;

    for (index, child) in (0..).map_while(|index| value.child(index)).enumerate() {
        if let Value::Object(object) = value {
            tree.push(id, Node::string(&object.keys()[index]))?;
        }
        let child = from_json(tree, child)?;
        tree.attach(id, child);
    }
    Ok(id)
}
