//! How `ls` shows names: in columns, in quotes, in colours, and with a mark for their kind.

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use unicode_width::UnicodeWidthStr;

use crate::ls::FileInfo;
use crate::terminal::{is_terminal, output_width, wants_colour};
use crate::usage::CommandLine;

/// The blanks between columns.
const GAP: usize = 2;

#[derive(Clone, Debug)]
pub(crate) struct Layout {
    /// The width to fill with columns; `None` for one name to a line.
    width: Option<usize>,
    /// GNU's columns are each as wide as they must be, busybox's are all alike.
    flavour: Flavour,
    has_quotes: bool,
    has_colours: bool,
    /// `-F`
    marks_all: bool,
    /// `-p`
    marks_directories: bool,
}

/// A name as it is printed.
pub(crate) struct Label {
    pub(crate) text: String,
    /// The columns that it takes.
    width: usize,
    is_quoted: bool,
}

impl Layout {
    pub(crate) fn new(line: &CommandLine, context: &Context<'_, '_>) -> Result<Self, String> {
        let has_colours = match line.value("--color") {
            None => false,
            Some("") => true,
            Some(when) => wants_colour(when, context)
                .ok_or_else(|| format!("invalid argument '{when}' for '--color'"))?,
        };
        let has_columns = match line.last_of(&["-1", "-C"]) {
            Some(given) => given.key == "-C",
            None => is_terminal(context),
        };
        let width = match line.number("-w") {
            Some(0) => usize::MAX,
            Some(width) => width,
            None => output_width(context),
        };

        Ok(Self {
            width: has_columns.then_some(width),
            flavour: context.flavour,
            has_quotes: is_terminal(context) && context.flavour == Flavour::Gnu,
            has_colours,
            marks_all: line.has("-F"),
            marks_directories: line.has("-p"),
        })
    }

    /// In the long format, the target of a link takes the place of its mark.
    pub(crate) fn label(&self, file: &FileInfo, is_long: bool) -> Label {
        let is_program = file.kind == '-' && file.meta.mode & 0o111 != 0;
        let (colour, mark) = match file.kind {
            'd' => ("01;34", "/"),
            'l' => ("01;36", if is_long { "" } else { "@" }),
            'c' => ("01;33", ""),
            _ if is_program => ("01;32", "*"),
            _ => ("", ""),
        };
        let is_marked = self.marks_all || (self.marks_directories && file.kind == 'd');
        let mark = if is_marked { mark } else { "" };

        let name = if self.has_quotes { quote(&file.name) } else { file.name.clone() };
        let text = if self.has_colours && !colour.is_empty() {
            format!("\x1b[{colour}m{name}\x1b[0m{mark}")
        } else {
            format!("{name}{mark}")
        };
        Label { text, width: name.width() + mark.len(), is_quoted: name != file.name }
    }

    /// The short format. Columns are filled from top to bottom.
    pub(crate) fn arrange(&self, files: &[FileInfo]) -> String {
        let mut labels: Vec<Label> = files.iter().map(|file| self.label(file, false)).collect();
        let Some(width) = self.width.filter(|_| !labels.is_empty()) else {
            return labels.iter().map(|label| format!("{}\n", label.text)).collect();
        };

        // Names without quotes are moved in line with those that have them.
        if labels.iter().any(|label| label.is_quoted) {
            for label in labels.iter_mut().filter(|label| !label.is_quoted) {
                label.text.insert(0, ' ');
                label.width += 1;
            }
        }

        let widths = self.column_widths(&labels, width);
        let rows = labels.len().div_ceil(widths.len());
        let mut text = String::new();
        for row in 0..rows {
            let mut padding = 0;
            for (label, width) in labels.iter().skip(row).step_by(rows).zip(&widths) {
                text += &" ".repeat(padding);
                text += &label.text;
                padding = width + GAP - label.width;
            }
            text.push('\n');
        }
        text
    }

    /// The most columns that fit.
    fn column_widths(&self, labels: &[Label], width: usize) -> Vec<usize> {
        if self.flavour == Flavour::Busybox {
            let widest = widest(labels);
            return vec![widest; (width / (widest + GAP)).clamp(1, labels.len())];
        }

        let most = (width / (1 + GAP)).clamp(1, labels.len());
        let mut choices = (2..=most).rev().map(|count| {
            labels.chunks(labels.len().div_ceil(count)).map(widest).collect::<Vec<_>>()
        });
        let fitting =
            choices.find(|widths| widths.iter().sum::<usize>() + GAP * (widths.len() - 1) < width);
        fitting.unwrap_or_else(|| vec![widest(labels)])
    }
}

fn widest(labels: &[Label]) -> usize {
    labels.iter().map(|label| label.width).max().unwrap_or(0)
}

/// Quotes a name that the shell would not read as it is. Control characters become question marks.
fn quote(name: &str) -> String {
    let name = name.replace(char::is_control, "?");
    if name.contains('\'') {
        format!("\"{name}\"")
    } else if name.contains(|c| " !\"$&()*;<=>?[\\^`|".contains(c)) || name.starts_with(['#', '~'])
    {
        format!("'{name}'")
    } else {
        name
    }
}
