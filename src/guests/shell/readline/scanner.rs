//! Follows the quotes, brackets and here-documents of a command that is not complete yet, which the
//! parser cannot do. It serves history and completion; the parser says what a command means.

use std::collections::VecDeque;

/// Reserved words after which a command follows.
pub(super) const COMMAND_INTRODUCERS: [&str; 9] =
    ["!", "do", "elif", "else", "if", "then", "until", "while", "{"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Nest {
    Single,
    /// `$'…'`
    AnsiC,
    Double,
    /// `${…}`
    Parameter,
    /// One parenthesis of `((…))` or within it.
    Arithmetic,
    /// `a=(…)`
    Array,
    Backquote,
    /// `$(…)`
    Substitution,
    Subshell,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token {
    /// A piece of a word.
    Text,
    Blank,
    Comment,
    /// `;`, `&&`, `|` and the like.
    Separator,
    Redirection,
    /// What begins commands within a command: `(`, `$(`, a backquote.
    Open,
    Close,
}

/// What stands for the end of a line when the history joins it with the next. Source: bash's
/// `history_delimiting_chars`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Joint {
    #[default]
    Space,
    Semicolon,
    Newline,
    /// The line ends with a backslash, which goes.
    Backslash,
}

#[derive(Clone, Debug)]
struct HereDocument {
    delimiter: String,
    strips_tabs: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Scanner {
    nests: Vec<Nest>,
    /// Those whose end has not come yet.
    here_documents: VecDeque<HereDocument>,
    /// How many `if`, `case`, loops and groups are open.
    blocks: usize,
    /// The beginning of the current word, enough to know a reserved one.
    word: String,
    /// Whether the current word is not the first of its command.
    is_argument: bool,
    follows_equals: bool,
    joint: Joint,
}

impl Scanner {
    /// Reads a line, which has no newline.
    pub(super) fn feed(&mut self, line: &str) {
        if self.is_in_here_document() {
            let HereDocument { delimiter, strips_tabs } = &self.here_documents[0];
            if delimiter == if *strips_tabs { line.trim_start_matches('\t') } else { line } {
                self.here_documents.pop_front();
            }
            if self.here_documents.is_empty() {
                self.joint = Joint::Space;
            }
            return;
        }

        let mut rest = line;
        self.joint = Joint::Space;
        while !rest.is_empty() {
            rest = &rest[self.step(rest).1..];
        }
        if self.joint == Joint::Backslash {
            return;
        }

        self.end_word();
        self.is_argument &= !self.is_in_commands();
        if !self.here_documents.is_empty() || self.nests.iter().any(|it| *it != Nest::Subshell) {
            self.joint = Joint::Newline;
        }
    }

    /// How the last line is joined with the next.
    pub(super) fn joint(&self) -> Joint {
        self.joint
    }

    /// Whether the next line belongs to a here-document.
    pub(super) fn is_in_here_document(&self) -> bool {
        !self.here_documents.is_empty() && self.joint != Joint::Backslash && self.is_in_commands()
    }

    /// Whether something has begun that has to end.
    pub(super) fn is_open(&self) -> bool {
        self.blocks > 0 || !self.is_outermost() || !self.here_documents.is_empty()
    }

    pub(super) fn is_outermost(&self) -> bool {
        self.nests.is_empty()
    }

    /// The quote that is open.
    pub(super) fn quote(&self) -> Option<char> {
        match self.nests.last()? {
            Nest::Single | Nest::AnsiC => Some('\''),
            Nest::Double => Some('"'),
            _ => None,
        }
    }

    fn is_in_commands(&self) -> bool {
        matches!(
            self.nests.last(),
            None | Some(Nest::Backquote | Nest::Substitution | Nest::Subshell)
        )
    }

    /// Reads the first token of `rest`, which is not empty, and returns it with its length.
    pub(super) fn step(&mut self, rest: &str) -> (Token, usize) {
        let mut letters = rest.chars();
        let first = letters.next().expect("there is something to read");
        let second = letters.next();
        let follows_equals = std::mem::replace(&mut self.follows_equals, first == '=');
        let nest = self.nests.last().copied();

        let length = match (nest, first, second) {
            (Some(Nest::Single | Nest::AnsiC), '\'', _)
            | (Some(Nest::Double), '"', _)
            | (Some(Nest::Parameter), '}', _)
            | (Some(Nest::Arithmetic | Nest::Array), ')', _) => {
                self.nests.pop();
                1
            }
            (Some(Nest::Single), ..) => first.len_utf8(),
            (_, '\\', Some(escaped)) => 1 + escaped.len_utf8(),
            (Some(Nest::AnsiC), ..) => first.len_utf8(),
            (_, '\\', None) => {
                self.joint = Joint::Backslash;
                return (Token::Text, 1);
            }
            (Some(Nest::Backquote), '`', _) => return self.close(),
            (_, '`', _) => return self.open(Nest::Backquote, 1),
            (_, '$', Some('(')) if rest.starts_with("$((") => self.enter(Nest::Arithmetic, 2),
            (_, '$', Some('(')) => return self.open(Nest::Substitution, 2),
            (_, '$', Some('{')) => self.enter(Nest::Parameter, 2),
            (Some(Nest::Double), ..) => first.len_utf8(),
            (_, '$', Some('\'')) => self.enter(Nest::AnsiC, 2),
            (_, '\'', _) => self.enter(Nest::Single, 1),
            (_, '"', _) => self.enter(Nest::Double, 1),
            (Some(Nest::Arithmetic), '(', _) | (_, '(', Some('(')) => {
                self.enter(Nest::Arithmetic, 1)
            }
            (_, '(', _) if follows_equals && self.is_in_commands() => self.enter(Nest::Array, 1),
            _ => match self.operator(rest, first) {
                Some(found) => return found,
                None => first.len_utf8(),
            },
        };

        if self.word.len() < 8 {
            self.word.push(first);
        }
        self.joint = Joint::Semicolon;
        (Token::Text, length)
    }

    /// Reads what divides words, if that comes next.
    fn operator(&mut self, rest: &str, first: char) -> Option<(Token, usize)> {
        if !self.is_in_commands() {
            return None;
        }
        if first == '#' && self.word.is_empty() {
            self.joint = Joint::Newline;
            return Some((Token::Comment, rest.find('\n').unwrap_or(rest.len())));
        }
        if !" \t\n;&|()<>".contains(first) {
            return None;
        }

        self.end_word();
        if first == ' ' || first == '\t' {
            return Some((Token::Blank, 1));
        }

        let redirection = ["<<<", "<<-", "&>>", "<<", ">>", "&>", ">&", "<&", ">|", "<", ">"]
            .into_iter()
            .find(|operator| rest.starts_with(operator));
        if let Some(operator) = redirection {
            if matches!(operator, "<<" | "<<-") {
                let delimiter = delimiter(&rest[operator.len()..]);
                let strips_tabs = operator == "<<-";
                self.here_documents.push_back(HereDocument { delimiter, strips_tabs });
            }
            return Some((Token::Redirection, operator.len()));
        }

        self.is_argument = false;
        self.joint = Joint::Space;
        let is_enclosed = matches!(self.nests.last(), Some(Nest::Substitution | Nest::Subshell));
        Some(match first {
            // Those of a function's name enclose nothing.
            '(' if rest.starts_with("()") => (Token::Separator, 2),
            '(' => self.open(Nest::Subshell, 1),
            ')' if is_enclosed => self.close(),
            _ if ["&&", "||", "|&", ";;"].iter().any(|pair| rest.starts_with(pair)) => {
                (Token::Separator, 2)
            }
            _ => (Token::Separator, 1),
        })
    }

    fn enter(&mut self, nest: Nest, length: usize) -> usize {
        self.nests.push(nest);
        length
    }

    fn open(&mut self, nest: Nest, length: usize) -> (Token, usize) {
        self.word.clear();
        self.is_argument = false;
        (Token::Open, self.enter(nest, length))
    }

    fn close(&mut self) -> (Token, usize) {
        self.end_word();
        // A substitution is part of a word.
        if self.nests.pop() != Some(Nest::Subshell) {
            self.word.push('$');
        }
        self.is_argument = true;
        self.joint = Joint::Semicolon;
        (Token::Close, 1)
    }

    fn end_word(&mut self) {
        if self.word.is_empty() || !self.is_in_commands() {
            return;
        }

        let word = std::mem::take(&mut self.word);
        if self.is_argument {
            // `case x in`, `function f {`
            if (word == "in" && self.blocks > 0) || word == "{" {
                self.joint = Joint::Space;
            }
            return;
        }

        match word.as_str() {
            "case" | "for" | "if" | "select" | "until" | "while" | "{" => self.blocks += 1,
            "done" | "esac" | "fi" | "}" => self.blocks = self.blocks.saturating_sub(1),
            _ => {}
        }
        self.is_argument = !COMMAND_INTRODUCERS.contains(&word.as_str());
        if !self.is_argument {
            self.joint = Joint::Space;
        }
    }
}

/// The word at the start of `text`, without its quotes.
fn delimiter(text: &str) -> String {
    let mut word = String::new();
    let mut quote = None;
    for letter in text.trim_start().chars() {
        match letter {
            _ if quote == Some(letter) => quote = None,
            _ if quote.is_some() => word.push(letter),
            '\'' | '"' => quote = Some(letter),
            '\\' => {}
            _ if " \t\n;&|()<>".contains(letter) => break,
            _ => word.push(letter),
        }
    }
    word
}
