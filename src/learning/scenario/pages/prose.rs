//! Reads the text between blocks of code. HTML becomes Markdown, images are named, and links to the
//! scenario's own ports become commands.

use super::document::{Builder, Content, Link, Marker, Snippet};

/// The end of a tag, a link or a piece of code is looked for so far ahead, in bytes.
const REACH: usize = 2_000;

const ENTITIES: [(&str, &str); 6] = [
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&quot;", "\""),
    ("&#39;", "'"),
    ("&nbsp;", " "),
    ("&amp;", "&"),
];

pub(super) fn read(text: &str, line: usize, builder: &mut Builder) {
    let mut reader = Reader {
        builder,
        rest: text,
        line,
        markdown: String::new(),
        began_in: line,
        marked: Vec::new(),
        table: None,
    };

    while let Some(letter) = reader.rest.chars().next() {
        let is_read = match letter {
            '`' => reader.code_span(),
            '<' => reader.comment().or_else(|| reader.tag()),
            '!' | '[' => reader.embedded_image().or_else(|| reader.link()),
            '{' => reader.traffic(),
            _ => None,
        };
        if is_read.is_none() {
            reader.letter(letter);
        }
    }
    reader.end_prose();
}

/// Its methods that return an `Option` take nothing unless they succeed.
struct Reader<'r> {
    builder: &'r mut Builder,
    rest: &'r str,
    line: usize,
    markdown: String,
    began_in: usize,
    /// The marked code in `markdown`, with its lines.
    marked: Vec<(Snippet, usize)>,
    table: Option<Table>,
}

#[derive(Default)]
struct Table {
    rows: usize,
    cells: usize,
}

struct Tag<'t> {
    /// In lower case; that of a closing tag begins with `/`.
    name: String,
    attributes: &'t str,
    length: usize,
}

impl<'r> Reader<'r> {
    fn take(&mut self, length: usize) -> &'r str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        self.line += taken.matches('\n').count();
        taken
    }

    fn skip_blanks(&mut self) {
        self.take(self.rest.len() - self.rest.trim_start().len());
    }

    fn ahead(&self) -> &'r str {
        &self.rest[..self.rest.floor_char_boundary(REACH)]
    }

    fn write(&mut self, text: &str) {
        if self.markdown.trim_start().is_empty() {
            self.began_in = self.line;
        }
        match self.table {
            Some(_) => self.markdown += &text.replace('|', "\\|").replace('\n', " "),
            None => self.markdown += text,
        }
    }

    fn letter(&mut self, letter: char) {
        // At the beginning of a line, `<name>` would begin a block of HTML.
        if letter == '<' && self.is_at_line_start() && !self.rest.starts_with("<http") {
            self.write("\\");
        }

        let is_escape = letter == '\\' && self.rest[1..].starts_with(['`', '<', '[', '\\']);
        let taken = self.take(letter.len_utf8() + usize::from(is_escape));
        self.write(taken);
    }

    fn is_at_line_start(&self) -> bool {
        let before = self.markdown.trim_end_matches(' ');
        before.is_empty() || before.ends_with('\n')
    }

    /// Ends a line or a paragraph.
    fn separate(&mut self, separator: &str) {
        self.markdown.truncate(self.markdown.trim_end().len());
        if !self.markdown.is_empty() {
            self.markdown += separator;
        }
        self.skip_blanks();
    }

    fn end_prose(&mut self) {
        let markdown = std::mem::take(&mut self.markdown);
        let lines: Vec<&str> = markdown.lines().skip_while(|line| line.trim().is_empty()).collect();
        let Some(first) = lines.first() else { return };

        // What goes on in a list or a fold is indented, and must not be taken for code.
        let margin = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
        let lines = lines.iter().map(|line| &line[margin(line).min(margin(first))..]);
        let text = lines.collect::<Vec<_>>().join("\n").trim_end().to_owned();

        self.builder.add(Content::Prose(text), self.began_in);
        for (snippet, line) in self.marked.drain(..) {
            self.builder.add(Content::Inline(snippet), line);
        }
    }

    fn code_span(&mut self) -> Option<()> {
        let count = self.rest.len() - self.rest.trim_start_matches('`').len();
        let signs = &self.rest[..count];
        let inside = self.ahead().get(count..).and_then(|ahead| ahead.split_once(signs));

        let Some((code, _)) = inside.filter(|(code, _)| !code.contains("\n\n")) else {
            self.take(count);
            self.write(signs);
            return Some(());
        };

        let span = self.take(code.len() + 2 * count);
        self.write(span);
        self.take_marker(code);
        Some(())
    }

    fn take_marker(&mut self, code: &str) {
        let (marker, rest) = Marker::split(self.rest);
        self.take(self.rest.len() - rest.len());
        if marker != Marker::None {
            self.mark(code, marker);
        }
    }

    fn mark(&mut self, code: &str, marker: Marker) {
        let snippet = Snippet { code: code.trim().to_owned(), language: String::new(), marker };
        self.marked.push((snippet, self.line));
    }

    fn write_code(&mut self, code: &str) {
        let code = code.trim();
        self.write(&if code.contains('`') { format!("`` {code} ``") } else { format!("`{code}`") });
    }

    fn comment(&mut self) -> Option<()> {
        let inside = self.rest.strip_prefix("<!--")?;
        let rest = inside.split_once("-->").map_or("", |(_, rest)| rest);
        self.take(self.rest.len() - rest.len());
        Some(())
    }

    /// Takes the contents of an element whose opening tag was taken, and its closing tag.
    fn contents(&mut self, name: &str) -> &'r str {
        let end = format!("</{name}>");
        let Some(length) = self.rest.find(&end) else { return "" };
        let inside = self.take(length);
        self.take(end.len());
        inside
    }

    fn tag(&mut self) -> Option<()> {
        let tag = Tag::at_start_of(self.ahead()).filter(Tag::is_known)?;
        self.take(tag.length);

        match tag.name.as_str() {
            "details" => {
                self.end_prose();
                let is_open =
                    tag.attributes.split_whitespace().any(|word| word.starts_with("open"));
                self.builder.open_fold(is_open, self.line);
            }
            "/details" => {
                self.end_prose();
                self.builder.close_fold();
            }
            "summary" => {
                let summary = plain_text(self.contents("summary")).replace(['*', '`'], "");
                self.builder.name_fold(summary.split_whitespace().collect::<Vec<_>>().join(" "));
            }
            "pre" => self.preformatted(),
            "code" | "kbd" => {
                let code = plain_text(self.contents(&tag.name));
                self.write_code(&code);
                self.take_marker(&code);
            }
            "a" => {
                let text = plain_text(self.contents("a"));
                self.write_link(&text, tag.attribute("href"));
            }
            "img" => self.write_image(tag.attribute("alt"), tag.attribute("src")),
            "style" | "script" => drop(self.contents(&tag.name)),
            "b" | "/b" | "strong" | "/strong" => self.write("**"),
            "i" | "/i" | "em" | "/em" => self.write("*"),
            name => self.layout(name),
        }
        Some(())
    }

    fn preformatted(&mut self) {
        self.end_prose();
        let line = self.line;
        let code = plain_text(self.contents("pre")).trim_matches('\n').to_owned();
        let snippet = Snippet { code, language: String::new(), marker: Marker::Copy };
        self.builder.add(Content::Block(snippet), line);
    }

    fn layout(&mut self, name: &str) {
        // A break in a row of a table would end that.
        let is_in_row = self.markdown.rsplit('\n').next().is_some_and(|row| row.starts_with('|'));
        let is_at_line_start = self.is_at_line_start();

        match (name, &mut self.table) {
            ("table", _) => {
                self.separate("\n\n");
                self.table = Some(Table::default());
            }
            ("/table", _) => {
                self.table = None;
                self.separate("\n\n");
            }
            ("td" | "th", Some(table)) => {
                table.cells += 1;
                self.markdown += "| ";
                self.skip_blanks();
            }
            ("/td" | "/th", Some(_)) => self.separate(" "),
            ("/tr", Some(table)) => {
                table.rows += 1;
                self.markdown += "|\n";
                if table.rows == 1 {
                    self.markdown += &format!("{}|\n", "|---".repeat(table.cells));
                }
                self.skip_blanks();
            }
            ("br", _) if is_in_row => self.write(" "),
            (_, Some(_)) => self.skip_blanks(),
            ("br", _) if is_at_line_start => self.separate("\n\n"),
            ("br", _) => self.write(if self.rest.starts_with('\n') { "  " } else { "  \n" }),
            ("li", _) => {
                self.separate("\n");
                self.write("- ");
            }
            ("h1" | "h2" | "h3" | "h4", _) => {
                self.separate("\n\n");
                self.write("### ");
            }
            _ if BLOCK_TAGS.contains(&name.trim_start_matches('/')) => self.separate("\n\n"),
            _ => {}
        }
    }

    /// A picture that the text holds is kept, with the words that a terminal shows in its place.
    fn embedded_image(&mut self) -> Option<()> {
        let (description, behind) = self.ahead().strip_prefix("![")?.split_once(']')?;
        behind.strip_prefix("(data:image/")?;
        let from_address = &self.rest["![](".len() + description.len()..];
        let end =
            from_address.find(|it: char| !it.is_ascii_alphanumeric() && !":/;,+=".contains(it))?;
        let (address, behind) = from_address.split_at(end);
        behind.strip_prefix(')')?;

        self.take("![]()".len() + description.len() + address.len());
        self.write(&format!("![*\\[image: {description}\\]*]({address})"));
        Some(())
    }

    fn link(&mut self) -> Option<()> {
        let is_image = self.rest.starts_with("![");
        let inside = self.ahead()[usize::from(is_image)..].strip_prefix('[')?;
        let (text, behind) = inside.split_once(']').filter(|(text, _)| !text.contains('['))?;
        let (target, _) = behind.strip_prefix('(')?.split_once(')')?;
        self.take(usize::from(is_image) + text.len() + target.len() + "[]()".len());

        let address = target.split_whitespace().next().unwrap_or_default();
        if is_image {
            self.write_image(text, address);
        } else {
            self.write_link(text, address);
        }
        Some(())
    }

    fn write_image(&mut self, description: &str, address: &str) {
        let file = address.split('?').next().and_then(|path| path.rsplit('/').next());
        let names = [description.trim(), file.unwrap_or_default()];
        let names: Vec<&str> = names.into_iter().filter(|name| !name.is_empty()).collect();
        self.write(&format!("*\\[image: {}\\]*", names.join(", ")));
    }

    fn write_link(&mut self, text: &str, address: &str) {
        if let Some((origin, path)) = split_traffic(address) {
            self.write(&format!("{text}: "));
            return self.write_request(&format!("{origin}{path}"));
        }

        self.write(&format!("[{text}]({address})"));
        if address.starts_with("http") && text != address {
            let text = text.replace(['*', '`'], "");
            self.builder.add_link(Link { text, address: address.to_owned() });
        }
    }

    fn traffic(&mut self) -> Option<()> {
        let word =
            self.ahead().split(char::is_whitespace).next()?.trim_end_matches(['.', ',', ')']);
        let (origin, path) = split_traffic(word)?;
        self.take(word.len());
        self.write_request(&format!("{origin}{path}"));
        Some(())
    }

    fn write_request(&mut self, address: &str) {
        let command = format!("curl {}", podlab_kubectl::words::quoted(address));
        self.write_code(&command);
        self.mark(&command, if address.contains(ANY_PORT) { Marker::Copy } else { Marker::Exec });
    }
}

const ANY_PORT: &str = ":PORT";

/// `{{TRAFFIC_HOST1_80}}/path` as an origin and a path.
fn split_traffic(address: &str) -> Option<(String, &str)> {
    let (name, path) = address.strip_prefix("{{TRAFFIC_")?.split_once("}}")?;
    let origin = match name.split_once('_') {
        Some(("HOST1", port)) => format!("http://controlplane:{port}"),
        Some(("HOST2", port)) => format!("http://node01:{port}"),
        _ => format!("http://controlplane{ANY_PORT}"),
    };
    Some((origin, path))
}

const BLOCK_TAGS: [&str; 11] =
    ["p", "div", "center", "blockquote", "hr", "ul", "ol", "h1", "h2", "h3", "h4"];
const OTHER_TAGS: [&str; 27] = [
    "a", "b", "br", "code", "details", "em", "font", "i", "img", "kbd", "li", "pre", "script",
    "small", "span", "strong", "style", "sub", "summary", "sup", "table", "tbody", "td", "th",
    "thead", "tr", "u",
];

impl<'t> Tag<'t> {
    fn at_start_of(text: &'t str) -> Option<Self> {
        let (inside, _) = text.strip_prefix('<')?.split_once('>')?;
        let length = inside.len() + "<>".len();

        let inside = inside.trim_end_matches('/');
        let (name, attributes) = inside.split_once(char::is_whitespace).unwrap_or((inside, ""));
        Some(Self { name: name.to_ascii_lowercase().replace("/br", "br"), attributes, length })
    }

    /// Any other is a placeholder, such as `<pod-name>`.
    fn is_known(&self) -> bool {
        let name = self.name.trim_start_matches('/');
        BLOCK_TAGS.contains(&name) || OTHER_TAGS.contains(&name)
    }

    fn attribute(&self, name: &str) -> &'t str {
        let Some((_, value)) = self.attributes.split_once(&format!("{name}=")) else { return "" };
        let mut pieces = match value.chars().next() {
            Some(quote @ ('"' | '\'')) => value[1..].split(quote),
            _ => value.split(' '),
        };
        pieces.next().unwrap_or_default()
    }
}

/// Without tags, and with the signs that entities stand for.
fn plain_text(html: &str) -> String {
    let mut text = String::new();
    let mut rest = html;
    while let Some(at) = rest.find('<') {
        text += &rest[..at];
        rest = &rest[at..];

        let tag = Tag::at_start_of(&rest[..rest.floor_char_boundary(REACH)]).filter(Tag::is_known);
        text += if tag.is_some() { "" } else { "<" };
        rest = &rest[tag.map_or(1, |tag| tag.length)..];
    }

    text += rest;
    ENTITIES.iter().fold(text, |text, (entity, sign)| text.replace(entity, sign))
}
