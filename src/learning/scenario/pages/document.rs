//! The Markdown of a page, cut into prose, code and folds.
//!
//! It is no CommonMark: a marker such as `{{exec}}` follows the fence that ends a block.

use podlab_model::text::with_line_feeds;

use super::prose;

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Document {
    pub parts: Vec<Part>,
    /// The addresses behind the texts of links, each once.
    pub links: Vec<Link>,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Part {
    pub content: Content,
    /// The index of the innermost fold around it.
    pub fold: Option<usize>,
    /// Where it begins, from 1.
    pub line: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// CommonMark without HTML.
    Prose(String),
    /// Marked code that stands in the last prose before it.
    Inline(Snippet),
    Block(Snippet),
    /// A `<details>`. Its parts follow.
    Fold {
        summary: String,
        is_open: bool,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snippet {
    /// Without a last line feed.
    pub code: String,
    /// Empty if it names none.
    pub language: String,
    pub marker: Marker,
}

/// What follows a piece of code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    None,
    /// `{{}}`: not even to be copied.
    Inert,
    Copy,
    Exec,
    /// Ctrl-c comes first.
    ExecInterrupt,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub text: String,
    pub address: String,
}

/// Folds within more folds than this are not folded.
const FOLD_DEPTH_MAX: usize = 8;

impl Marker {
    /// The marker with which a text begins, and what follows it.
    pub(super) fn split(text: &str) -> (Self, &str) {
        let inside = text.strip_prefix("{{").and_then(|rest| {
            let (end, _) = rest.char_indices().take(40).find(|(_, letter)| *letter == '}')?;
            Some((&rest[..end], rest[end..].strip_prefix("}}")?))
        });
        let Some((inside, rest)) = inside else { return (Self::None, text) };

        // Katacoda's `{{execute T2}}` names a terminal.
        let mut words = inside.split_whitespace();
        let marker = match words.next() {
            None => Self::Inert,
            Some("copy" | "open") => Self::Copy,
            Some("exec" | "execute") if words.any(|word| word == "interrupt") => {
                Self::ExecInterrupt
            }
            Some("exec" | "execute") => Self::Exec,
            Some(_) => return (Self::None, text),
        };
        (marker, rest)
    }

    #[must_use]
    pub fn runs(self) -> bool {
        matches!(self, Self::Exec | Self::ExecInterrupt)
    }
}

impl Snippet {
    /// Whether it is meant for a shell, as far as its marker and its language tell.
    #[must_use]
    pub fn is_shell(&self) -> bool {
        let language = self.language.as_str();
        self.marker.runs() || matches!(language, "bash" | "sh" | "shell" | "zsh" | "console")
    }
}

impl Part {
    #[must_use]
    pub fn snippet(&self) -> Option<&Snippet> {
        match &self.content {
            Content::Inline(snippet) | Content::Block(snippet) => Some(snippet),
            Content::Prose(_) | Content::Fold { .. } => None,
        }
    }
}

impl Document {
    #[must_use]
    pub fn read(markdown: &str) -> Self {
        let markdown = with_line_feeds(markdown);
        let mut builder = Builder::default();
        let mut text = String::new();
        let mut text_line = 1;
        let mut is_in_comment = false;

        let mut lines = (1..).zip(markdown.lines());
        while let Some((number, line)) = lines.next() {
            let Some(fence) = Fence::opened_by(line).filter(|_| !is_in_comment) else {
                is_in_comment =
                    (is_in_comment || line.starts_with("<!--")) && !line.contains("-->");
                text.extend([line, "\n"]);
                continue;
            };

            prose::read(&std::mem::take(&mut text), text_line, &mut builder);
            text_line = number + 1;
            let snippet = fence.read(&mut lines.by_ref().map(|(number, line)| {
                text_line = number + 1;
                line
            }));
            builder.add(Content::Block(snippet), number + 1);
        }

        prose::read(&text, text_line, &mut builder);
        builder.document
    }

    /// The folds around a part, from the innermost on.
    pub fn folds_around(&self, part: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(self.parts[part].fold, |fold| self.parts[*fold].fold)
    }

    /// What stands outside the folds, as CommonMark.
    pub(super) fn unfolded_markdown(&self) -> String {
        let outside = self.parts.iter().filter(|part| part.fold.is_none());
        let paragraphs = outside.filter_map(|part| match &part.content {
            Content::Prose(text) => Some(text.clone()),
            Content::Block(snippet) => Some(snippet.markdown()),
            Content::Inline(_) | Content::Fold { .. } => None,
        });
        paragraphs.collect::<Vec<_>>().join("\n\n")
    }
}

impl Snippet {
    /// As a block of CommonMark.
    #[must_use]
    pub fn markdown(&self) -> String {
        let longest = self.code.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
        let fence = "`".repeat(longest.max(2) + 1);
        let language = if self.is_shell() { "bash" } else { &self.language };
        format!("{fence}{language}\n{}\n{fence}", self.code)
    }
}

/// A document so far.
#[derive(Default)]
pub(super) struct Builder {
    document: Document,
    /// The innermost is last. `None` for one that is too deep.
    open_folds: Vec<Option<usize>>,
}

impl Builder {
    pub(super) fn add(&mut self, content: Content, line: usize) {
        let fold = self.open_folds.iter().take(FOLD_DEPTH_MAX).flatten().last().copied();
        self.document.parts.push(Part { content, fold, line });
    }

    pub(super) fn add_link(&mut self, link: Link) {
        if self.document.links.iter().all(|known| known.address != link.address) {
            self.document.links.push(link);
        }
    }

    pub(super) fn open_fold(&mut self, is_open: bool, line: usize) {
        let index = (self.open_folds.len() < FOLD_DEPTH_MAX).then_some(self.document.parts.len());
        if index.is_some() {
            self.add(Content::Fold { summary: String::new(), is_open }, line);
        }
        self.open_folds.push(index);
    }

    pub(super) fn name_fold(&mut self, name: String) {
        if let Some(Some(fold)) = self.open_folds.last()
            && let Content::Fold { summary, .. } = &mut self.document.parts[*fold].content
        {
            *summary = name;
        }
    }

    pub(super) fn close_fold(&mut self) {
        self.open_folds.pop();
    }
}

/// The line that begins a block of code.
struct Fence<'t> {
    /// The indentation, and the signs of block quotes.
    margin: &'t str,
    signs: &'t str,
    info: &'t str,
}

impl<'t> Fence<'t> {
    fn opened_by(line: &'t str) -> Option<Self> {
        let rest = line.trim_start_matches([' ', '\t', '>']);
        let sign = rest.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
        let info = rest.trim_start_matches(sign);

        let margin = &line[..line.len() - rest.len()];
        let signs = &rest[..rest.len() - info.len()];
        (signs.len() >= 3 && !info.contains('`')).then_some(Self {
            margin,
            signs,
            info: info.trim(),
        })
    }

    /// Takes the lines up to the end of the block.
    fn read(&self, lines: &mut dyn Iterator<Item = &str>) -> Snippet {
        let mut marker =
            self.info.find("{{").map_or(Marker::None, |at| Marker::split(&self.info[at..]).0);
        let mut code = String::new();

        for line in lines {
            let line = self.without_margin(line);
            let Some((before, closing)) = self.closed_by(line) else {
                code.extend([line, "\n"]);
                continue;
            };

            code.push_str(before);
            if closing != Marker::None {
                marker = closing;
            }
            break;
        }

        let language = self.info.split(|letter: char| !letter.is_ascii_alphanumeric()).next();
        Snippet {
            code: code.trim_start_matches('\n').trim_end().to_owned(),
            language: language.unwrap_or_default().to_ascii_lowercase(),
            marker,
        }
    }

    fn without_margin<'l>(&self, line: &'l str) -> &'l str {
        let shared = line.bytes().zip(self.margin.bytes()).take_while(|(one, other)| one == other);
        &line[shared.count()..]
    }

    /// The code before the fence, and the marker behind it. Only a marked fence may follow code.
    fn closed_by<'l>(&self, line: &'l str) -> Option<(&'l str, Marker)> {
        let (before, behind) = line.split_once(self.signs)?;
        let (marker, rest) = Marker::split(behind.trim_start_matches(['`', '~']).trim());

        let is_alone = before.trim().is_empty() && rest.is_empty();
        (is_alone || marker != Marker::None).then_some((before, marker))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// One line for each part, indented by its folds.
    fn outline(markdown: &str) -> String {
        let document = Document::read(markdown);
        let lines = document.parts.iter().enumerate().map(|(index, part)| {
            let indent = "  ".repeat(document.folds_around(index).count());
            let content = match &part.content {
                Content::Prose(text) => format!("{text:?}"),
                Content::Inline(code) => format!("inline {:?} {:?}", code.marker, code.code),
                Content::Block(code) => format!("block {:?} {:?}", code.marker, code.code),
                Content::Fold { summary, .. } => format!("fold {summary}"),
            };
            format!("{}:{indent} {content}\n", part.line)
        });
        lines.collect()
    }

    #[test]
    fn markers_say_what_code_is_for() {
        let page = "Run `ls`{{exec}}, not `rm`{{}} or `{{ .Values }}`.\n\n1. Stop it:\n   ```bash\n   \
                    whoami\n     pwd\n   ```{{exec interrupt}}\n\n```\na: b```{{copy}}\n```id```{{execute T2}}";

        insta::assert_snapshot!(outline(page), @r#"
        1: "Run `ls`, not `rm` or `{{ .Values }}`.\n\n1. Stop it:"
        1: inline Exec "ls"
        1: inline Inert "rm"
        5: block ExecInterrupt "whoami\n  pwd"
        10: block Copy "a: b"
        11: "```id```"
        11: inline Exec "id"
        "#);
    }

    #[test]
    fn details_are_folds_within_folds() {
        let page = "<details>\n<summary><b>Tip</b>\n</summary>\n<p>\n\n    Look.\n<details><summary>Solution\
                    </summary>\n\n```\n</details>\n```\n</details></p>\n</details>\nDone.";

        insta::assert_snapshot!(outline(page), @r#"
        1: fold Tip
        6:   "Look."
        7:   fold Solution
        10:     block None "</details>"
        14: "Done."
        "#);
    }

    #[test]
    fn html_images_and_links_become_text() {
        let page = "<!--\n```\nold\n```\n-->\n<pod-name> is <code>a &lt; b</code><br>![plan](./a/plan.png) \
                    <img src=\"b.png\">\n[Open]({{TRAFFIC_HOST2_80}}/x) [docs](https://k8s.io/a)\n\
                    <table>\n  <tr><th>A</th><th>B</th></tr>\n  <tr>\n    <td>a || b</td><td>c</td></tr></table>";

        insta::assert_snapshot!(outline(page), @r#"
        6: "\\<pod-name> is `a < b`  \n*\\[image: plan, plan.png\\]* *\\[image: b.png\\]*\nOpen: `curl http://node01:80/x` [docs](https://k8s.io/a)\n\n| A | B |\n|---|---|\n| a \\|\\| b | c |"
        7: inline Exec "curl http://node01:80/x"
        "#);
        assert_eq!(Document::read(page).links[0].address, "https://k8s.io/a");
    }
}
