//! Searching: `/`, `?`, `n`, `N`, `*` and `#`.

use podlab_guest_regex::Budget;

use super::Vim;
use super::error::{Error, Outcome};
use super::motion::Reach;
use super::pattern::{Match, Pattern, split_pattern};
use super::substitute::LastSubstitution;
use super::walk::{Class, Walker, class};
use crate::glyph::string;
use crate::grid::{Row, Style};
use crate::text::{Position, at};

/// What compiling a pattern costs, so that one key can cause it 2,000 times.
const COMPILING_WORK: u64 = super::WORK_MAX / 2_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Search {
    pub(super) pattern: Option<String>,
    pub(super) compiled: Option<Compiled>,
    is_backward: bool,
    offset: Offset,
    /// `*` does not heed `smartcase`.
    is_word: bool,
    /// After `:nohlsearch`.
    pub(super) is_highlight_off: bool,
    pub(super) history: Vec<String>,
    pub(super) substitution: Option<LastSubstitution>,
}

/// The last pattern as it was last compiled.
#[derive(Clone, Debug)]
pub(super) struct Compiled {
    pub(super) pattern: Pattern,
    ignores_case: bool,
}

/// Source: `:help search-offset`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Offset {
    #[default]
    Start,
    End,
    Lines(isize),
}

impl Vim {
    pub(super) fn ignores_case(&self, source: &str) -> bool {
        let mut is_escaped = false;
        let has_capital = source.chars().any(|letter| {
            let counts = !is_escaped && letter.is_uppercase();
            is_escaped = !is_escaped && letter == '\\';
            counts
        });
        self.options.ignore_case
            && !(self.options.smart_case && has_capital && !self.search.is_word)
    }

    pub(super) fn compile(&self, source: &str, ignores_case: bool) -> Outcome<Pattern> {
        Pattern::new(
            source,
            ignores_case,
            self.search.substitution.as_ref().map(|last| last.replacement.as_str()),
        )
    }

    /// Makes `source` the last pattern, unless it is empty, and returns the last pattern.
    pub(super) fn use_pattern(
        &mut self,
        source: &str,
        ignores_case: Option<bool>,
    ) -> Outcome<Pattern> {
        if !source.is_empty() && self.search.pattern.as_deref() != Some(source) {
            self.search.pattern = Some(source.to_owned());
            self.search.compiled = None;
            self.search.is_word = false;
        }
        self.search.is_highlight_off = false;

        let source = self.search.pattern.clone().ok_or(Error::NoPattern)?;
        let ignores_case = ignores_case.unwrap_or_else(|| self.ignores_case(&source));
        if let Some(compiled) = &self.search.compiled
            && compiled.ignores_case == ignores_case
        {
            return Ok(compiled.pattern.clone());
        }

        self.spend(COMPILING_WORK)?;
        let pattern = self.compile(&source, ignores_case)?;
        self.search.compiled = Some(Compiled { pattern: pattern.clone(), ignores_case });
        Ok(pattern)
    }

    pub(super) fn not_found(&self) -> Error {
        Error::NotFound(self.search.pattern.clone().unwrap_or_default())
    }

    pub(super) fn search_typed(
        &mut self,
        text: &str,
        is_forward: bool,
        count: usize,
    ) -> Outcome<Reach> {
        let (source, offset) = split_pattern(text, if is_forward { '/' } else { '?' });
        self.search.is_backward = !is_forward;
        if !text.is_empty() {
            self.search.offset = match offset.unwrap_or("") {
                "" | "s" | "b" => Offset::Start,
                "e" => Offset::End,
                "+" => Offset::Lines(1),
                "-" => Offset::Lines(-1),
                other => {
                    let lines: Result<i16, _> = other.parse();
                    Offset::Lines(
                        lines
                            .map_err(|_| Error::NotModelled(format!("the offset {other}")))?
                            .into(),
                    )
                }
            };
        }

        self.use_pattern(source, None)?;
        self.search_again(false, count)
    }

    pub(super) fn search_word(
        &mut self,
        is_forward: bool,
        is_whole: bool,
        count: usize,
    ) -> Outcome<Reach> {
        let line = self.line();
        let from = self.cursor.column;
        let word =
            (from..line.len()).find(|it| matches!(class(line[*it]), Class::Word | Class::Wide));
        let column = word
            .or_else(|| (from..line.len()).find(|it| class(line[*it]) != Class::Blank))
            .ok_or(Error::NoWord)?;

        let mut start = Walker::new(&self.text, at(self.cursor.line, column));
        start.run_start();
        let start = start.position;
        let letters =
            line[start.column..].iter().take_while(|it| class(**it) == class(line[column]));
        let escaped: Vec<char> = letters
            .flat_map(|it| r"\/.*$^~[".contains(*it).then_some('\\').into_iter().chain([*it]))
            .collect();
        let source = if is_whole && word.is_some() {
            format!(r"\<{}\>", string(&escaped))
        } else {
            string(&escaped)
        };

        self.use_pattern(&source, None)?;
        self.search.is_word = true;
        self.search.is_backward = !is_forward;
        self.search.offset = Offset::Start;
        self.search_from(start, false, count)
    }

    pub(super) fn search_again(&mut self, is_reversed: bool, count: usize) -> Outcome<Reach> {
        self.search_from(self.cursor, is_reversed, count)
    }

    fn search_from(
        &mut self,
        mut from: Position,
        is_reversed: bool,
        count: usize,
    ) -> Outcome<Reach> {
        let pattern = self.use_pattern("", None)?;
        let is_forward = self.search.is_backward == is_reversed;
        let offset = self.search.offset;
        self.say(&format!(
            "{}{}",
            if is_forward { '/' } else { '?' },
            self.search.pattern.clone().unwrap_or_default()
        ));

        for _ in 0..count {
            from = self.next_match(&pattern, from, is_forward, offset == Offset::End)?;
        }

        self.remember_jump();
        self.go(from);
        if self.selection.is_none() {
            self.leave_line_end();
        }
        Ok(match offset {
            Offset::Start => Reach::Exclusive,
            Offset::End => Reach::Inclusive,
            Offset::Lines(lines) => {
                self.go(at(from.line.saturating_add_signed(lines).min(self.text.last()), 0));
                Reach::Lines
            }
        })
    }

    /// Where the next match begins, or with `at_end` its last character.
    pub(super) fn next_match(
        &mut self,
        pattern: &Pattern,
        from: Position,
        is_forward: bool,
        at_end: bool,
    ) -> Outcome<Position> {
        let (found, work) = self.find_match(pattern, from, is_forward, at_end);
        self.spend(work + super::COMMAND_WORK)?;

        let source = self.search.pattern.clone().unwrap_or_default();
        let Some(found) = found? else {
            return Err(match is_forward {
                _ if self.options.wrap_scan => Error::NotFound(source),
                true => Error::HitBottom(source),
                false => Error::HitTop(source),
            });
        };

        let position = if at_end { self.last_of(&found) } else { found.start };
        if position == from || (position < from) == is_forward {
            let text = if is_forward {
                "search hit BOTTOM, continuing at TOP"
            } else {
                "search hit TOP, continuing at BOTTOM"
            };
            self.messages = vec![Row::of(text, Style::YELLOW)];
        }
        Ok(position)
    }

    fn last_of(&self, found: &Match) -> Position {
        let mut end = Walker::new(&self.text, found.end);
        if found.end > found.start {
            end.back();
        }
        end.position
    }

    /// Returns the work too.
    pub(super) fn find_match(
        &self,
        pattern: &Pattern,
        from: Position,
        is_forward: bool,
        at_end: bool,
    ) -> (Outcome<Option<Match>>, u64) {
        let lines = self.text.len();
        let mut work = 0;
        let mut budget = Budget::default();
        for distance in 0..=lines {
            let unwrapped = if is_forward {
                lines + from.line + distance
            } else {
                lines + from.line - distance
            };
            if !self.options.wrap_scan && unwrapped / lines != 1 || work > super::WORK_MAX {
                break;
            }

            let index = unwrapped % lines;
            let last_column = self.text.line(index).len().saturating_sub(1);
            let matches = pattern.matches(&self.text, at(index, 0), usize::MAX, false, &mut budget);
            work += pattern.work(&self.text, index) + budget.take_work();
            let matches = match matches {
                Ok(matches) => matches,
                Err(error) => return (Err(error), work),
            };

            let mut matches = matches.into_iter().filter(|found| {
                let position = if at_end { self.last_of(found) } else { found.start };
                // The cursor cannot stand on the end of a line, so a match there is on the last
                // character.
                let beyond = if is_forward {
                    at(position.line, position.column.min(last_column)) > from
                } else {
                    position < from
                };
                distance > 0 || beyond
            });

            let found = if is_forward { matches.next() } else { matches.next_back() };
            if found.is_some() {
                return (Ok(found), work);
            }
        }
        (Ok(None), work)
    }
}
