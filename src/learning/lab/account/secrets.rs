//! Keeps the values of Secrets out of what the lab quotes: commands, logs and errors.

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedSet};
use podlab_explain::diagnosis::{Message, Value};
use podlab_model::bootstrap_token;
use podlab_model::core::Secret;
use serde_json::json;

use super::quotation::in_one_line;

const MASK: &str = "***";
/// A shorter value is hidden only where it is a whole word.
const LETTERS_MIN: usize = 4;
/// The values of a sentence that quote something even if they are one word. Others are names then.
const QUOTATIONS: [&str; 9] =
    ["command", "error", "message", "line", "text", "value", "host", "url", "path"];

/// The values that the Secrets of a cluster have had, in each form in which they may be quoted.
#[derive(Clone, Debug, Default)]
pub struct Secrets {
    values: SortedSet<Vec<u8>>,
    /// The longest first, since one may contain another.
    forms: Vec<String>,
}

impl Secrets {
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        let mut secrets = Self::default();
        secrets.learn(cluster);
        secrets
    }

    /// Adds the present values. A container may still have an earlier one, so those stay.
    pub fn learn(&mut self, cluster: &Cluster) {
        for secret in cluster.all::<Secret>() {
            for (key, value) in secret.data.iter().flatten() {
                if !is_bookkeeping(&secret, key) && !self.values.contains(&value.0) {
                    self.values.insert(value.0.clone());
                    self.forms.extend(json!(value).as_str().map(str::to_owned));
                    self.forms.extend(forms_of(String::from_utf8_lossy(&value.0).trim()));
                    self.forms.retain(|form| !form.is_empty());
                    self.forms.stable_sort_by_key(|form| usize::MAX - form.len());
                }
            }
        }
    }

    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        let whole = self.forms.iter().fold(text.to_owned(), |text, form| masked(&text, form));
        whole.split_inclusive('…').map(|piece| self.hide_cut_off(piece)).collect()
    }

    /// A quotation may have been shortened in the middle of a value.
    fn hide_cut_off(&self, piece: &str) -> String {
        let Some(kept) = piece.strip_suffix('…') else { return piece.to_owned() };
        let begins_value = |at: &usize| {
            kept.len() - at >= LETTERS_MIN
                && self.forms.iter().any(|it| it.starts_with(&kept[*at..]))
        };
        let start = kept.char_indices().map(|(at, _)| at).find(begins_value);
        start.map_or_else(|| piece.to_owned(), |at| format!("{}{MASK}…", &kept[..at]))
    }

    #[must_use]
    pub fn hide_in(&self, mut message: Message) -> Message {
        for (name, value) in &mut message.values {
            if let Value::Text(text) = value
                && (QUOTATIONS.contains(name) || text.contains(' '))
            {
                *text = self.hide(text);
            }
        }
        message
    }
}

/// Kubernetes keeps words like `true` and `default` beside its tokens.
fn is_bookkeeping(secret: &Secret, key: &str) -> bool {
    let is_of_account = secret.type_.as_deref() == Some("kubernetes.io/service-account-token");
    is_of_account && key != "token" || bootstrap_token::is_token(secret) && key != "token-secret"
}

/// As it is, as a sentence, a shell and JSON quote it, and line by line as in a log.
fn forms_of(value: &str) -> SortedSet<String> {
    let in_json = json!(value).to_string();
    let whole = [
        value.to_owned(),
        in_one_line(value),
        Vec::from_iter(value.split_whitespace()).join(" "),
        value.replace('\'', "'\\''"),
        in_json[1..in_json.len() - 1].to_owned(),
    ];
    let lines = value.lines().map(str::trim).filter(|line| line.len() >= LETTERS_MIN);
    whole.into_iter().chain(lines.map(str::to_owned)).collect()
}

fn masked(text: &str, form: &str) -> String {
    let is_of_word = |letter: char| letter.is_alphanumeric() || "-_".contains(letter);
    let (mut result, mut done) = (String::new(), 0);
    for (start, _) in text.match_indices(form) {
        let end = start + form.len();
        let is_inside = text[..start].ends_with(is_of_word) || text[end..].starts_with(is_of_word);
        if form.len() >= LETTERS_MIN || !is_inside {
            result.extend([&text[done..start], MASK]);
            done = end;
        }
    }
    result + &text[done..]
}
