//! Turns Markdown into a tree of elements, in which commands, keys and terms can be clicked.
//!
//! The Markdown may be a stranger's. HTML in it stays text, a link leads only to the web or to mail,
//! and an image is shown only if the text itself holds it.

use podlab_scenario::glossary::Entry;
use podlab_scenario::markdown::{self, CodeBlock, Element, Kind};

use crate::button::{Button, WebCommand};
use crate::context::Context;
use crate::guidance::story_code::{commands_in_block, is_inline_command, named_key};
use crate::guidance::{statements, story_commands};
use crate::markup::run::Run;
use crate::markup::{Listing, Node, Tag};
use crate::text::yaml_lines;

const LINK_SCHEMES: [&str; 3] = ["https://", "http://", "mailto:"];

/// Reads the texts of one document. Only the first mention of a term in them is marked.
pub struct Reader<'r> {
    context: &'r Context<'r>,
    marked: Vec<&'static str>,
    /// The command that the prompt suggests.
    suggested: Option<String>,
    /// Code within a sentence that has a command of its own, in the order of the text.
    pub claimed: Vec<Button>,
    /// Whether each piece of code that is the name of an entry leads to that entry.
    pub links_names: bool,
    /// Whether the text will stand in a button or a definition, where nothing can be clicked.
    is_inert: bool,
    /// Whether links stay although the text is inert.
    is_for_paper: bool,
    /// Whether the paragraph has named `?`. Only then is a single sign, such as `-`, taken for a key.
    follows_sheet: bool,
}

impl<'r> Reader<'r> {
    pub fn new(context: &'r Context<'r>) -> Self {
        let suggested = story_commands::suggested(context);
        Self { suggested, is_inert: false, ..Self::inert(context) }
    }

    pub(crate) fn inert(context: &'r Context<'r>) -> Self {
        let (marked, claimed) = (Vec::new(), Vec::new());
        Self {
            context,
            marked,
            suggested: None,
            claimed,
            links_names: false,
            is_inert: true,
            is_for_paper: false,
            follows_sheet: false,
        }
    }

    pub(crate) fn for_paper(context: &'r Context<'r>) -> Self {
        Self { is_for_paper: true, ..Self::inert(context) }
    }

    /// The term of this entry is not marked from now on.
    pub fn pass_over(&mut self, entry: &'static Entry) {
        self.marked.push(&entry.name);
    }

    /// The contents of a text's paragraphs, to stand within a line.
    pub(crate) fn inline(&mut self, markdown: &str) -> Vec<Node> {
        let unwrapped = self.read(markdown).into_iter().flat_map(|node| match node {
            Node::Element { tag: Tag::P, children } => children,
            other => vec![other],
        });
        unwrapped.collect()
    }

    pub fn read(&mut self, markdown: &str) -> Vec<Node> {
        self.read_nodes(&self.context.document(markdown).nodes)
    }

    pub(super) fn read_nodes(&mut self, source: &[markdown::Node]) -> Vec<Node> {
        self.nodes(source, false)
    }

    /// Within a link or a heading, which `is_literal` says, nothing else can be clicked.
    fn nodes(&mut self, source: &[markdown::Node], is_literal: bool) -> Vec<Node> {
        use markdown::Node as Source;

        let mut nodes = Vec::new();
        for node in source {
            match node {
                Source::Text(text) => nodes.extend(self.prose(text.clone(), is_literal)),
                Source::Code(code) if is_literal => nodes.push(Tag::Code.with_text(code)),
                Source::Code(code) => nodes.push(self.code(code)),
                Source::CodeBlock(block) => nodes.extend(self.block(block)),
                Source::LineBreak => nodes.push(Tag::Br.around(Vec::new())),
                Source::Rule => nodes.push(Tag::Hr.around(Vec::new())),
                Source::Element(element) => nodes.push(self.element(element, is_literal)),
            }
        }
        nodes
    }

    fn element(&mut self, element: &Element, is_literal: bool) -> Node {
        let kind = &element.kind;
        let is_literal = is_literal
            || matches!(kind, Kind::Link { .. } | Kind::Image { .. } | Kind::Heading { .. });
        let mut children = self.nodes(&element.children, is_literal);
        self.follows_sheet &= !matches!(kind, Kind::Paragraph | Kind::Item);

        let tag = match kind {
            Kind::List { first: Some(start) } => return Node::Numbered { start: *start, children },
            Kind::Link { address } => return self.link(address, children),
            Kind::Image { address } => {
                return self.image(address, markdown::prose(&element.children));
            }
            Kind::Table => {
                let rows = children.split_off(children.len().min(1));
                children.push(Tag::Tbody.around(rows));
                Tag::Table
            }
            Kind::TableHead => {
                for cell in &mut children {
                    if let Node::Element { tag, .. } = cell {
                        *tag = Tag::Th;
                    }
                }
                children = vec![Tag::Tr.around(children)];
                Tag::Thead
            }
            Kind::TableRow => Tag::Tr,
            Kind::TableCell => Tag::Td,
            Kind::Paragraph | Kind::Html => Tag::P,
            Kind::Heading { level: 1 | 2 } => Tag::H2,
            Kind::Heading { .. } => Tag::H3,
            Kind::Quote => Tag::Blockquote,
            Kind::List { first: None } => Tag::Ul,
            Kind::Item => Tag::Li,
            Kind::Strong => Tag::Strong,
            Kind::Emphasis => Tag::Em,
            Kind::Strikethrough => Tag::Del,
        };
        tag.around(children)
    }

    fn link(&self, address: &str, children: Vec<Node>) -> Node {
        let has_links = !self.is_inert || self.is_for_paper;
        match has_links && LINK_SCHEMES.iter().any(|scheme| address.starts_with(scheme)) {
            true => Node::Link { address: address.to_owned(), children },
            false => Tag::Span.around(children),
        }
    }

    /// An image that would have to be loaded from elsewhere becomes a link to it.
    fn image(&self, address: &str, description: String) -> Node {
        if address.starts_with("data:image/") {
            return Node::Image { source: address.to_owned(), description };
        }
        let name = if description.is_empty() { address } else { &description };
        let words = self.context.sentence("page-image", &[("name", name)]);
        self.link(address, vec![Tag::Em.with_text(words)])
    }

    fn prose(&mut self, text: String, is_literal: bool) -> Vec<Node> {
        if is_literal || self.is_inert || text.is_empty() {
            return Vec::from_iter((!text.is_empty()).then_some(Node::Text(text)));
        }

        let mut nodes = Vec::new();
        let mut rest = text.as_str();
        while let Some((before, address, after)) = split_at_address(rest) {
            nodes.extend(self.terms(before));
            nodes.push(self.link(address, vec![Node::Text(address.to_owned())]));
            rest = after;
        }
        nodes.extend(self.terms(rest));
        nodes
    }

    fn terms(&mut self, text: &str) -> Vec<Node> {
        let (context, language) = (self.context, self.context.language());
        let mut nodes = Vec::new();
        let mut done = 0;

        for mention in context.course().glossary().mentions(text) {
            let entry = mention.entry;
            if self.marked.contains(&&*entry.name) {
                continue;
            }
            self.pass_over(entry);

            nodes.push(Node::Text(text[done..mention.bytes.start].to_owned()));
            done = mention.bytes.end;
            let first = entry.is.get(language).split("\n\n").next().unwrap_or_default();
            nodes.push(Node::Term {
                text: text[mention.bytes].to_owned(),
                title: entry.title.get(language).to_owned(),
                definition: Self::inert(context).inline(first),
                more: Button::new(context.text("page-read-more"), to_entry(entry)),
            });
        }
        nodes.push(Node::Text(text[done..].to_owned()));
        nodes
    }

    fn code(&mut self, code: &str) -> Node {
        let course = self.context.course();
        let entry = || {
            let named = course.glossary().named(code).filter(|_| self.links_names);
            named.or_else(|| course.glossary().find(code.strip_prefix("docs ")?))
        };

        let key = named_key(code).filter(|_| self.follows_sheet || code.len() > 1);
        self.follows_sheet |= matches!(code.split(' ').next(), Some("?" | "esc"));

        Node::Action(match self.claimed.iter().position(|it| it.label == code.trim()) {
            _ if self.is_inert => return Tag::Code.with_text(code),
            Some(place) => self.claimed.remove(place),
            None if let Some(entry) = entry() => Button::new(code, to_entry(entry)),
            None if is_inline_command(code) => {
                Button::new(code, WebCommand::Run { line: code.to_owned(), node: None })
            }
            None if let Some(key) = key => {
                let command = WebCommand::NamedKey { name: code.to_owned() };
                Button::new(self.context.text(key.hint), command).with_keys(code)
            }
            None => return Tag::Code.with_text(code),
        })
    }

    /// Each command of a block is a listing of its own, and so is what stands between two.
    fn block(&self, block: &CodeBlock) -> Vec<Node> {
        let CodeBlock { language, code } = block;
        let is_script = statements::is_to_run(block) && !self.is_inert;
        let commands = if is_script { commands_in_block(block) } else { Vec::new() };
        let lines: Vec<&str> = code.lines().collect();
        let between = |lines: &[&str]| {
            let text = lines.join("\n");
            (!text.trim().is_empty()).then(|| listing(&text, language))
        };

        let mut listings = Vec::new();
        let mut done = 0;
        for command in commands {
            listings.extend(between(&lines[done..command.lines.start]));
            done = command.lines.end;
            listings.push(Listing {
                is_next: self.suggested.as_ref().is_some_and(|line| command.is(line)),
                has_run: story_commands::has_run(self.context, &command.text),
                run: Some(WebCommand::Run { line: command.text.clone(), node: command.node }),
                ..listing(&command.text, "")
            });
        }
        listings.extend(between(&lines[done..]));
        listings.into_iter().map(Node::Listing).collect()
    }
}

/// Code that can be copied. A `text` block is a diagram, which nobody copies.
pub fn listing(code: &str, language: &str) -> Listing {
    let lines = match language {
        "yaml" | "yml" => yaml_lines(code, Run::of_yaml),
        _ => code.lines().map(|line| vec![Run::plain(line)]).collect(),
    };
    Listing { lines, copied: (language != "text").then(|| code.to_owned()), ..Listing::default() }
}

fn to_entry(entry: &Entry) -> WebCommand {
    WebCommand::Reference { name: Some(entry.name.clone()) }
}

/// The text before, of and after the first address that stands bare in a text. An address with
/// `http` is more likely to be that of a Service.
fn split_at_address(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_at(text.find("https://")?);
    let word = rest.split(|it: char| !it.is_ascii_graphic()).next()?;
    let (address, after) = rest.split_at(word.trim_end_matches(['.', ',', ';', ':', ')']).len());
    Some((before, address, after))
}
