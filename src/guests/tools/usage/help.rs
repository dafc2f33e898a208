//! What a tool says about its command line: `--help`, `--version` and refusals.

use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;

use super::command_line::Refusal;
use super::entry::{Usage, Wording};

/// The column in which the description of an option begins.
const DESCRIPTION_COLUMN: usize = 32;
const WIDTH: usize = 80;

impl Usage {
    pub(crate) fn help(&self, name: &str, flavour: Flavour) -> String {
        let mut text = format!("{}\n", self.synopsis_line(name));
        append_wrapped(self.about, 0, 0, &mut text);

        let described = self.options.iter().filter(|option| !option.about.is_empty());
        let mut listed = described
            .filter(|option| self.is_in_busybox(option.key(), flavour) != Some(false))
            .peekable();
        if listed.peek().is_some() {
            text.push('\n');
        }
        for option in listed {
            let notation = self.notation(option.notation);
            text += &notation;
            append_wrapped(option.about, notation.len(), DESCRIPTION_COLUMN, &mut text);
        }

        if !self.others.is_empty() {
            text +=
                &format!("\nThis is podlab's model of {name}. The real one has more options.\n");
        }
        text
    }

    fn synopsis_line(&self, name: &str) -> String {
        format!("Usage: {name} {}", self.synopsis).trim_end().to_owned()
    }

    /// `  -n, --lines=N`
    fn notation(&self, listed: &str) -> String {
        let is_long = listed.starts_with("--");
        let has_long = listed.contains("--");
        let text = listed.replace(' ', ", ");
        let takes_equals = has_long && self.wording != Wording::Curl;
        let text = if takes_equals { text } else { text.replacen('=', " ", 1) };
        format!("{}{text}", if is_long { "      " } else { "  " })
    }

    /// The whole message, with its last newline.
    pub(super) fn refusal(&self, name: &str, refusal: &Refusal, flavour: Flavour) -> String {
        match refusal {
            Refusal::NotModelled(option) => format!(
                "podlab: {name} {option} is not modelled; '{name} --help' lists the options that are\n"
            ),
            Refusal::NotANumber { value, gnu_error } => {
                let error = gnu_error.filter(|_| flavour == Flavour::Gnu);
                format!("{name}: {}\n", error.unwrap_or("invalid number '{}'").replace("{}", value))
            }
            _ if self.wording == Wording::Curl => {
                format!("curl: {}\n{}\n", curl_error(refusal), crate::net::curl::TRY_HELP)
            }
            _ => format!("{name}: {}\n{}\n", getopt_error(refusal), self.hint(name, flavour)),
        }
    }

    fn hint(&self, name: &str, flavour: Flavour) -> String {
        let synopsis = self.synopsis_line(name);
        let try_help = format!("Try '{name} --help' for more information.");
        match (flavour, self.wording) {
            (Flavour::Busybox, _) => synopsis,
            (_, Wording::Coreutils | Wording::Curl) => try_help,
            (_, Wording::Diff) => format!("{name}: {try_help}"),
            (_, Wording::Grep) => format!("{synopsis}\n{try_help}"),
            (_, Wording::Sudo) => synopsis.replacen('U', "u", 1),
            (_, Wording::Wget) => format!("{synopsis}\n\nTry `wget --help' for more options."),
        }
    }
}

/// Continues a line that has `used` columns with words that begin in the column `indent`.
fn append_wrapped(words: &str, mut used: usize, indent: usize, text: &mut String) {
    if used > 0 && used + 2 > indent {
        text.push('\n');
        used = 0;
    }

    for word in words.split(' ') {
        if used > indent && used + 1 + word.len() > WIDTH {
            text.push('\n');
            used = 0;
        }
        let gap = if used > indent { 1 } else { indent - used };
        *text += &format!("{:gap$}{word}", "");
        used += gap + word.len();
    }
    text.push('\n');
}

/// Source: glibc, `posix/getopt.c`.
fn getopt_error(refusal: &Refusal) -> String {
    match refusal {
        Refusal::Unknown(word) if word.starts_with("--") => format!("unrecognized option '{word}'"),
        Refusal::Unknown(word) => format!("invalid option -- '{}'", &word[1..]),
        Refusal::Ambiguous(word, options) => {
            format!("option '{word}' is ambiguous; possibilities: '{}'", options.join("' '"))
        }
        Refusal::MissingValue(word) if word.starts_with("--") => {
            format!("option '{word}' requires an argument")
        }
        Refusal::MissingValue(word) => format!("option requires an argument -- '{}'", &word[1..]),
        Refusal::UnwantedValue(word) => format!("option '{word}' doesn't allow an argument"),
        Refusal::NotANumber { .. } | Refusal::NotModelled(_) => unreachable!("not getopt's errors"),
    }
}

/// Source: curl 8.5.0, `src/tool_helpers.c`, `param2text`.
fn curl_error(refusal: &Refusal) -> String {
    match refusal {
        Refusal::Unknown(word) | Refusal::UnwantedValue(word) => {
            format!("option {word}: is unknown")
        }
        Refusal::Ambiguous(word, _) => format!("option {word}: is ambiguous"),
        Refusal::MissingValue(word) => format!("option {word}: requires parameter"),
        Refusal::NotANumber { .. } | Refusal::NotModelled(_) => unreachable!("not curl's errors"),
    }
}

/// The version that the model follows.
pub(super) fn version(usage: &Usage, context: &Context<'_, '_>) -> String {
    let name = context.name();
    if name == "sed" && context.flavour == Flavour::Busybox {
        return "This is not GNU sed version 4.0\n".to_owned();
    }

    let version = match usage.wording {
        Wording::Curl => crate::net::curl::Version::of(context.kernel).number(),
        _ => usage.version.unwrap_or("(GNU coreutils) 9.1"),
    };
    format!("{name} {version}\nThis is podlab's model of it; see '{name} --help'.\n")
}
