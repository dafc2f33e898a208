//! Functions that change case, shorten and wrap words, and draw random ones.

use podlab_gotemplate::Parameter::{Int, String as Text};
use podlab_gotemplate::text;

use super::{Call, Function, Outcome, check_size, fixed};
use crate::encoding::encode_base64;

pub(super) const FUNCTIONS: &[Function] = &[
    fixed("upper", &[Text], |c| Ok(recase(c.text(0), |_, _| Some(true)).into())),
    fixed("lower", &[Text], |c| Ok(recase(c.text(0), |_, _| Some(false)).into())),
    fixed("title", &[Text], |c| {
        Ok(recase(c.text(0), |before, _| is_separator(before).then_some(true)).into())
    }),
    fixed("untitle", &[Text], |c| {
        Ok(recase(c.text(0), |before, _| before.is_whitespace().then_some(false)).into())
    }),
    fixed("swapcase", &[Text], |c| {
        Ok(recase(c.text(0), |_, letter| Some(letter.is_lowercase())).into())
    }),
    fixed("snakecase", &[Text], |c| Ok(lower_words(c.text(0), '_').into())),
    fixed("kebabcase", &[Text], |c| Ok(lower_words(c.text(0), '-').into())),
    fixed("camelcase", &[Text], |c| Ok(pascal_case(c.text(0)).into())),
    fixed("initials", &[Text], |c| {
        Ok(c.text(0)
            .split_whitespace()
            .filter_map(|word| word.chars().next())
            .collect::<String>()
            .into())
    }),
    fixed("abbrev", &[Int, Text], |c| Ok(abbreviate(c.text(1), 0, c.count(0)).into())),
    fixed("abbrevboth", &[Int, Int, Text], |c| {
        Ok(abbreviate(c.text(2), c.count(0), c.count(1)).into())
    }),
    fixed("wrap", &[Int, Text], |c| wrap(c.text(1), c.count(0), "\n", false)),
    fixed("wrapWith", &[Int, Text, Text], |c| wrap(c.text(2), c.count(0), c.text(1), true)),
    fixed("randAlphaNum", &[Int], |c| random_text(c, u8::is_ascii_alphanumeric)),
    fixed("randAlpha", &[Int], |c| random_text(c, u8::is_ascii_alphabetic)),
    fixed("randNumeric", &[Int], |c| random_text(c, u8::is_ascii_digit)),
    fixed("randAscii", &[Int], |c| random_text(c, |_| true)),
    fixed("randBytes", &[Int], |c| {
        check_size(c.count(0), 2)?;
        Ok(encode_base64(&(0..c.count(0)).map(|_| c.below(256) as u8).collect::<Vec<_>>()).into())
    }),
    fixed("uuidv4", &[], |c| Ok(c.library.random.borrow_mut().uuid().into())),
    fixed("shuffle", &[Text], shuffle),
];

/// `is_upper` gets the letter before and the letter, and says which case that is to have.
fn recase(text: &str, is_upper: fn(char, char) -> Option<bool>) -> String {
    let befores = [' '].into_iter().chain(text.chars());
    let changed =
        befores.zip(text.chars()).map(|(before, letter)| match is_upper(before, letter) {
            // Go maps one letter to one letter, so `ß` stays.
            Some(true) if letter.to_uppercase().len() == 1 => {
                letter.to_uppercase().next().unwrap_or(letter)
            }
            Some(false) => letter.to_lowercase().next().unwrap_or(letter),
            _ => letter,
        });
    changed.collect()
}

fn is_separator(letter: char) -> bool {
    letter.is_whitespace() || letter.is_ascii() && !letter.is_alphanumeric() && letter != '_'
}

fn is_connector(letter: char) -> bool {
    matches!(letter, '-' | '_') || letter.is_whitespace()
}

/// `HTTPServer` is `http_server`, `http2xx` is `http_2xx`, and `Bld4Floor` is `bld4_floor`.
fn lower_words(text: &str, connector: char) -> String {
    let letters: Vec<char> = text.chars().collect();
    let mut words = String::new();

    for (index, &letter) in letters.iter().enumerate() {
        let before = index.checked_sub(1).map_or(' ', |before| letters[before]);
        let mut following = letters[index + 1..].iter();
        let starts_word = if letter.is_uppercase() {
            before.is_lowercase()
                || before.is_numeric()
                || before.is_uppercase() && following.next().is_some_and(|next| next.is_lowercase())
        } else {
            letter.is_numeric()
                && before.is_alphabetic()
                && following.find(|next| !next.is_numeric()).is_some_and(|next| next.is_lowercase())
        };

        if starts_word {
            words.push(connector);
        }
        if is_connector(letter) {
            words.push(connector)
        } else {
            words.extend(letter.to_lowercase())
        }
    }
    words
}

/// `some_words` is `SomeWords`. Only the last connector before a word is dropped.
fn pascal_case(text: &str) -> String {
    let mut words = String::new();
    let mut has_word = false;

    for word in text.split_inclusive(is_connector) {
        let Some(first) = word.chars().next().filter(|first| !is_connector(*first)) else {
            words += word;
            continue;
        };

        if has_word {
            words.pop();
        }
        has_word = true;

        let rest = &word[first.len_utf8()..];
        words.extend(first.to_uppercase());
        words +=
            &if word.contains(char::is_lowercase) { rest.to_owned() } else { rest.to_lowercase() };
    }
    words
}

/// At most `width` bytes from about `offset` on, with `...` for what is left out.
fn abbreviate(text: &str, offset: usize, width: usize) -> String {
    let bytes = text::to_bytes(text);
    if width < 4 || offset > 0 && width < 7 || bytes.len() <= width {
        return text.to_owned();
    }

    let offset = offset.min(bytes.len() - (width - 3));
    if offset <= 4 {
        text::from_bytes(&bytes[..width - 3]) + "..."
    } else {
        format!("...{}", abbreviate(&text::from_bytes(&bytes[offset..]), 0, width - 3))
    }
}

fn wrap(text: &str, width: usize, newline: &str, cuts_words: bool) -> Outcome {
    let width = width.max(1);
    let newline = if newline.is_empty() { "\n" } else { newline };
    let bytes = text::to_bytes(text);
    let mut rest = &*bytes;
    let mut wrapped = Vec::new();

    while rest.len() > width {
        if rest[0] == b' ' {
            rest = &rest[1..];
            continue;
        }

        let (end, next) = match rest[..=width].iter().rposition(|byte| *byte == b' ') {
            Some(space) => (space, space + 1),
            None if cuts_words => (width, width),
            None => match rest.iter().position(|byte| *byte == b' ') {
                Some(space) => (space, space + 1),
                None => break,
            },
        };
        wrapped.extend([&rest[..end], newline.as_bytes()].concat());
        check_size(wrapped.len(), 1)?;
        rest = &rest[next..];
    }

    wrapped.extend(rest);
    Ok(text::from_bytes(&wrapped).into())
}

fn random_text(call: &Call<'_, '_>, is_allowed: fn(&u8) -> bool) -> Outcome {
    check_size(call.count(0), 1)?;
    let alphabet: Vec<u8> = (b' '..=b'~').filter(is_allowed).collect();
    let letters = (0..call.count(0))
        .map(|_| char::from(alphabet[call.below(alphabet.len() as u64) as usize]));
    Ok(letters.collect::<String>().into())
}

fn shuffle(call: &mut Call<'_, '_>) -> Outcome {
    let mut letters: Vec<char> = call.text(0).chars().collect();
    for last in (1..letters.len()).rev() {
        letters.swap(last, call.below(last as u64 + 1) as usize);
    }
    Ok(letters.into_iter().collect::<String>().into())
}
