//! Judges a single value. It stays or is replaced as a whole; only URLs and paths have parts.

use podlab_model::suggest;

use super::Redactor;
use super::names::{Holds, is_among, is_setting_name, reads_like_words};

const SWITCHES: &str = "true false yes no on off 0 1 null";
/// A misspelling of one of these is often the trouble.
const PROBED_WORDS: [&str; 7] =
    ["health", "healthz", "ready", "readyz", "livez", "status", "metrics"];

/// Changes what stands between the `separators`.
pub(super) fn map_parts(
    text: &str,
    separators: &[char],
    change: &mut dyn FnMut(&str) -> String,
) -> String {
    let mut changed = String::new();
    for ended in text.split_inclusive(separators) {
        let part = ended.trim_suffix(separators);
        changed += &change(part);
        changed += &ended[part.len()..];
    }
    changed
}

impl Redactor {
    pub(super) fn value(&mut self, holds: Holds, text: &str) -> String {
        let value = text.trim();
        let is_one_word = !value.contains(char::is_whitespace);
        let is_harmless = |part: &str| !part.is_empty() && self.vocabulary.is_harmless(part);

        let changed = if let Some((scheme, rest)) = value.split_once("://")
            && is_one_word
            && scheme.split([':', '+']).all(is_harmless)
        {
            format!("{scheme}://{}", self.url(rest))
        } else if let Some(path) = value.strip_prefix('/')
            && is_one_word
            && path.split('/').next().is_some_and(is_harmless)
            && (holds != Holds::Credential || path.contains('/'))
        {
            self.path_and_query(value)
        } else if holds == Holds::Host && is_one_word {
            self.address(value)
        } else {
            self.whole(holds, value)
        };
        text.replacen(value, &changed, 1)
    }

    /// Keeps all of it or nothing.
    pub(super) fn whole(&mut self, holds: Holds, text: &str) -> String {
        if self.is_harmless(holds, text) {
            text.to_owned()
        } else if holds.may_be_credential() {
            self.placeholders.replace_credential(text)
        } else {
            self.placeholders.replace(text)
        }
    }

    pub(super) fn is_harmless(&self, holds: Holds, text: &str) -> bool {
        let is_number = text.parse::<u32>().is_ok();
        let is_bare = text.chars().all(|it| it.is_alphanumeric() || "-_".contains(it));

        match holds {
            Holds::Amount if is_number => true,
            Holds::CredentialOrNumber if is_bare && !is_number => text.is_empty(),
            // Even a common word is a password here: `POSTGRES_PASSWORD=postgres`.
            Holds::Credential => {
                let variable =
                    text.strip_prefix('$').map(|it| it.trim_matches(['(', ')', '{', '}']));
                is_among(&text.to_ascii_lowercase(), SWITCHES)
                    || variable.is_some_and(|name| name.is_empty() || self.vocabulary.is_name(name))
            }
            _ => {
                let mut leading = text.split_whitespace().rev().skip(1);
                !leading
                    .any(|word| !word.starts_with('$') && Holds::by_name(word).may_be_credential())
                    && text.split_whitespace().all(|word| self.vocabulary.is_harmless(word))
            }
        }
    }

    /// What follows `://`.
    fn url(&mut self, text: &str) -> String {
        // A password may have any sign in it, so the login ends at the last `@`.
        let (login, rest) = match text.rsplit_once('@') {
            Some((login, rest)) => (format!("{}@", self.login(login)), rest),
            None => (String::new(), text),
        };

        let (address, rest) = rest.split_at(rest.find(['/', '?', ';', '#']).unwrap_or(rest.len()));
        format!("{login}{}{}", self.address(address), self.path_and_query(rest))
    }

    fn login(&mut self, login: &str) -> String {
        let Some((user, password)) = login.split_once(':') else {
            return self.whole(Holds::Credential, login);
        };

        // In `guest:guest` the user would give the password away.
        let holds = if user == password { Holds::Credential } else { Holds::Anything };
        format!("{}:{}", self.whole(holds, user), self.whole(Holds::Credential, password))
    }

    /// A host, and perhaps a port. The name of a Service stays even if the dump has no such
    /// Service: that may be the trouble.
    fn address(&mut self, text: &str) -> String {
        let port = text.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
        let (host, port) = text.split_at(port.map_or(text.len(), |(host, _)| host.len()));

        let is_in_cluster =
            !host.contains('.') || host.trim_end_matches(".cluster.local").ends_with(".svc");
        let is_service = is_in_cluster
            && is_setting_name(host)
            && host.chars().all(|it| it.is_ascii_lowercase() || "-.".contains(it))
            && Holds::by_name(host) != Holds::Credential;
        if is_service { text.to_owned() } else { self.whole(Holds::Anything, host) + port }
    }

    pub(super) fn path_and_query(&mut self, text: &str) -> String {
        let (path, query) = text.split_at(text.find(['?', ';', '#']).unwrap_or(text.len()));

        let path = map_parts(path, &['/'], &mut |part| {
            let is_misspelt = part.len() <= 8
                && part.bytes().all(|it| it.is_ascii_lowercase())
                && PROBED_WORDS.iter().any(|word| suggest::edit_distance(part, word) == 1);
            if is_misspelt { part.to_owned() } else { self.whole(Holds::Anything, part) }
        });
        let query =
            map_parts(query, &['?', ';', '#', '&'], &mut |part| match split_setting(part) {
                Some((name, value)) => {
                    format!("{name}={}", self.whole(Holds::by_name(name), value))
                }
                None => self.whole(Holds::Credential, part),
            });
        path + &query
    }

    /// A key, a variable's name or a mounted path. It stays unless it looks like a token.
    pub(super) fn name(&mut self, text: &str) -> String {
        map_parts(text, &['/'], &mut |part| {
            if reads_like_words(part) { part.to_owned() } else { self.placeholders.replace(part) }
        })
    }
}

/// `name=value`, but not base64 with its padding.
pub(super) fn split_setting(text: &str) -> Option<(&str, &str)> {
    let (name, value) = text.split_once('=')?;
    let has_both_cases = name.contains(char::is_lowercase) && name.contains(char::is_uppercase);
    let is_padding = value.starts_with('=') || value.is_empty() && has_both_cases;

    (is_setting_name(name) && !is_padding).then_some((name, value))
}
