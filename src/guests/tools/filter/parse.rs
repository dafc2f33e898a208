//! Parses the command line of a filter.

use std::collections::VecDeque;

use super::Filter;
use super::base64::Base64;
use super::checksum::Checksum;
use super::grep::Grep;
use super::layout::Layout;
use super::od::Od;
use super::sed::Sed;
use super::sort::Sort;
use super::wc::Wc;
use crate::allocate::parse_size;
use podlab_guest_common::pattern::matches;
use podlab_machine::fs::path::base_name;
use podlab_machine::image::executable::Flavour;
use podlab_machine::image::spec::parse_bytes;
use podlab_machine::options::Arguments;

/// A filter and what it reads.
#[derive(Clone, Debug)]
pub struct FilterCommand {
    pub filter: Filter,
    /// Files; none means standard input.
    pub files: Vec<String>,
    /// `tail -f`
    pub follows: bool,
    /// `grep -r`
    pub is_recursive: bool,
    pub selection: FileSelection,
    /// `grep -s`: no messages about missing files.
    pub is_silent: bool,
}

/// The files and directories that `grep` searches.
#[derive(Clone, Debug, Default)]
pub struct FileSelection {
    /// `--include`
    include: Vec<String>,
    /// `--exclude`
    exclude: Vec<String>,
    /// `--exclude-dir`
    exclude_directories: Vec<String>,
}

impl FileSelection {
    fn new(arguments: &Arguments) -> Self {
        let patterns_of = |letter: char| {
            let own = arguments.values.iter().filter(|(own, _)| *own == letter);
            own.map(|(_, pattern)| pattern.trim_end_matches('/').to_owned()).collect()
        };
        Self {
            include: patterns_of('&'),
            exclude: patterns_of('!'),
            exclude_directories: patterns_of('/'),
        }
    }

    #[must_use]
    pub fn includes(&self, file: &str, is_directory: bool) -> bool {
        let name = base_name(file);
        let is_one_of = |patterns: &[String]| patterns.iter().any(|pattern| matches(pattern, name));
        match is_directory {
            true => !is_one_of(&self.exclude_directories),
            false => {
                !is_one_of(&self.exclude) && (self.include.is_empty() || is_one_of(&self.include))
            }
        }
    }
}

/// Returns `None` if `argv[0]` is not a filter.
pub fn parse_filter(argv: &[String], flavour: Flavour) -> Result<Option<FilterCommand>, String> {
    let name = base_name(argv.first().map_or("", String::as_str));
    let values = match name {
        "head" | "tail" => "nc",
        // `&`, `!` and `/` stand for `--include`, `--exclude` and `--exclude-dir`.
        "grep" | "egrep" | "fgrep" if flavour == Flavour::Gnu => "emABC&!/",
        "grep" | "egrep" | "fgrep" => "emABC",
        "fold" => "w",
        "nl" => "bivswn",
        "cut" => "dfc",
        "sort" => "kt",
        "sed" => "e",
        "od" => "tA",
        "base64" => "w",
        _ => "",
    };

    let mut arguments = Arguments::parse(&argv[1..], values);
    let mut files = arguments.operands.clone();
    let filter = match name {
        "cat" => Filter::Cat,
        "head" | "tail" => head_or_tail(name == "head", &arguments),
        "grep" | "egrep" | "fgrep" => {
            arguments.letters.push_str(match name {
                "egrep" => "E",
                "fgrep" => "F",
                _ => "",
            });
            let gnu_only = argv
                .iter()
                .find(|word| word.starts_with("--include") || word.starts_with("--exclude"));
            if let (Flavour::Busybox, Some(word)) = (flavour, gnu_only) {
                return Err(format!("unrecognized option '{word}'"));
            }
            Filter::Grep(Grep::new(&arguments, &mut files)?)
        }
        "wc" => Filter::Wc(Wc::new(&arguments.letters, flavour)),
        "hexdump" => Filter::Od(Od::hexdump(&arguments.letters)?),
        "od" => Filter::Od(Od::new(
            &arguments.letters,
            arguments.value('t').as_deref(),
            arguments.value('A').as_deref(),
        )?),
        "base64" => Filter::Base64(Base64::new(
            arguments.letters.contains(['d', 'D']),
            arguments.number('w'),
        )),
        "md5sum" | "sha1sum" | "sha256sum" | "sha512sum" if arguments.letters.contains('c') => {
            return Err("podlab does not model --check".to_owned());
        }
        "md5sum" | "sha1sum" | "sha256sum" | "sha512sum" => Filter::Checksum(Checksum::new(name)),
        "fold" | "nl" | "rev" | "tac" => Filter::Layout(Layout::new(name, &arguments, flavour)?),
        "sort" => Filter::Sort(Sort::new(&arguments)),
        "uniq" => {
            let only = if arguments.letters.contains('d') { Some(true) } else { None };
            let only = if arguments.letters.contains('u') { Some(false) } else { only };
            Filter::Uniq {
                last: None,
                count: 0,
                shows_count: arguments.letters.contains('c'),
                only_repeated: only,
            }
        }
        "cut" => {
            let is_chars = arguments.value('c').is_some();
            let list = arguments.value('f').or(arguments.value('c')).ok_or("no fields given")?;
            let delimiter =
                arguments.value('d').and_then(|text| text.chars().next()).unwrap_or('\t');
            Filter::Cut {
                delimiter,
                ranges: parse_ranges(&list),
                is_chars,
                only_delimited: arguments.letters.contains('s'),
            }
        }
        // The operands of `tr` are sets, not files.
        "tr" => tr(&arguments.letters, &std::mem::take(&mut files))?,
        "sed" => {
            let (script, is_extended) = sed_script(&arguments, &mut files)?;
            Filter::Sed(Box::new(Sed::new(
                &script,
                is_extended,
                arguments.letters.contains('n'),
                flavour,
            )?))
        }
        _ => return Ok(None),
    };

    let has = |letters: &[char]| arguments.letters.contains(letters);
    let follows = name == "tail" && has(&['f', 'F']);
    let is_grep = matches!(filter, Filter::Grep(_));
    if is_grep && has(&['r', 'R']) && files.is_empty() {
        files.push(".".to_owned());
    }
    let is_recursive = is_grep && has(&['r', 'R']);
    let is_silent = is_grep && has(&['s']);
    let selection = if is_grep { FileSelection::new(&arguments) } else { FileSelection::default() };
    Ok(Some(FilterCommand { filter, files, follows, is_recursive, selection, is_silent }))
}

/// The script of `sed` and whether it is written with extended patterns; without `-e` it is the
/// first operand.
///
/// # Errors
/// No script is given.
pub fn sed_script(
    arguments: &Arguments,
    files: &mut Vec<String>,
) -> Result<(String, bool), String> {
    let given: Vec<&str> = arguments
        .values
        .iter()
        .filter(|(letter, _)| *letter == 'e')
        .map(|(_, text)| text.as_str())
        .collect();

    let script = match given.is_empty() {
        false => given.join("\n"),
        true if files.is_empty() => return Err("no script".to_owned()),
        true => files.remove(0),
    };
    Ok((script, arguments.letters.contains(['E', 'r'])))
}

fn head_or_tail(is_head: bool, arguments: &Arguments) -> Filter {
    // `M` is a power of 1024, `MB` one of 1000.
    let size = |text: &str| parse_size(text).or_else(|| parse_bytes(text)).unwrap_or(0);
    let bytes = arguments.value('c').map(|text| usize::try_from(size(&text)).unwrap_or(usize::MAX));
    match (is_head, bytes, arguments.value('n')) {
        (true, Some(count), _) => Filter::HeadBytes(count),
        (true, None, Some(text)) if text.starts_with('-') => {
            Filter::HeadExceptLast(text[1..].parse().unwrap_or(0), VecDeque::new())
        }
        (true, None, _) => Filter::Head(arguments.number('n').unwrap_or(10)),
        (false, Some(count), _) => Filter::TailBytes(count, VecDeque::new()),
        (false, None, Some(text)) if text.starts_with('+') => {
            Filter::TailFrom(text[1..].parse().unwrap_or(1), 0)
        }
        _ => Filter::Tail(arguments.number('n').unwrap_or(10), VecDeque::new()),
    }
}

fn tr(letters: &str, sets: &[String]) -> Result<Filter, String> {
    let sets: Vec<Vec<char>> = sets.iter().map(|set| expand_set(set)).collect();
    Ok(Filter::Tr {
        from: sets.first().cloned().ok_or("missing operand")?,
        to: sets.get(1).cloned().unwrap_or_default(),
        deletes: letters.contains('d'),
        squeezes: letters.contains('s').then_some(None),
        is_inverted: letters.contains(['c', 'C']),
    })
}

/// `1,3-5,7-` as ranges from 1.
fn parse_ranges(list: &str) -> Vec<(usize, usize)> {
    let range = |part: &str| match part.split_once('-') {
        Some((from, to)) => (from.parse().unwrap_or(1), to.parse().unwrap_or(usize::MAX)),
        None => {
            let at = part.parse().unwrap_or(1);
            (at, at)
        }
    };
    list.split(',').map(range).collect()
}

/// `a-z`, `[:upper:]`, `\n` as characters.
fn expand_set(set: &str) -> Vec<char> {
    let set = podlab_guest_common::escape::unescape(set, false).0;
    let chars: Vec<char> = set.chars().collect();
    let mut out = Vec::new();
    let mut at = 0;

    while at < chars.len() {
        if let Some((class, length)) = character_class(&chars[at..]) {
            out.extend(class);
            at += length;
            continue;
        }
        if chars.get(at + 1) == Some(&'-') && at + 2 < chars.len() {
            out.extend(chars[at]..=chars[at + 2]);
            at += 3;
        } else {
            out.push(chars[at]);
            at += 1;
        }
    }
    out
}

/// Expands a class such as `[:alpha:]`, and also returns the length of its notation.
fn character_class(chars: &[char]) -> Option<(Vec<char>, usize)> {
    let name: String = chars.strip_prefix(&['[', ':'])?.iter().take_while(|c| **c != ':').collect();
    let is_in: fn(&char) -> bool = match name.as_str() {
        "upper" => char::is_ascii_uppercase,
        "lower" => char::is_ascii_lowercase,
        "digit" => char::is_ascii_digit,
        "alpha" => char::is_ascii_alphabetic,
        "alnum" => char::is_ascii_alphanumeric,
        "punct" => char::is_ascii_punctuation,
        "space" => char::is_ascii_whitespace,
        "cntrl" => char::is_ascii_control,
        "blank" => |c| matches!(c, ' ' | '\t'),
        "print" => |c| matches!(c, ' '..='~'),
        _ => return None,
    };
    Some(('\0'..='\x7f').filter(is_in).collect::<Vec<_>>()).map(|class| (class, name.len() + 4))
}
