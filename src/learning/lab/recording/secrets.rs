//! Keeps the values of Secrets out of what podlab quotes: commands, logs and errors.
//!
//! A value such as `postgres` may be the name of an object too, and names stay readable.

use std::ops::Range;

use podlab_cluster::Cluster;
use podlab_engine::{Sort, SortedSet};
use podlab_explain::diagnosis::{Message, Value};
use podlab_model::core::Secret;
use podlab_model::{Kind, Meta, Pod, bootstrap_token};
use serde_json::json;

use super::quotation::in_one_line;

const MASK: &str = "***";
/// A shorter value is hidden only where it is a whole word.
const LETTERS_MIN: usize = 4;
/// The values of a sentence that quote something even if they are one word. Others are names then.
const QUOTATIONS: [&str; 11] = [
    "command", "error", "message", "line", "text", "output", "words", "value", "host", "url",
    "path",
];
/// What ends a quotation that has been shortened.
const ELLIPSES: [&str; 2] = ["…", "..."];
/// Parts of the words behind which even a name is taken for a password.
const PASSWORD_WORDS: [&str; 3] = ["pass", "pwd", "token"];
/// The kinds whose names stay readable, besides Pods.
const NAMED_KINDS: [Kind; 12] = [
    Kind::Namespace,
    Kind::Node,
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::CronJob,
    Kind::Job,
    Kind::Service,
    Kind::Ingress,
    Kind::ConfigMap,
    Kind::Secret,
    Kind::PersistentVolumeClaim,
];

/// The values that the Secrets of a cluster have had, in each form in which they may be quoted.
#[derive(Clone, Debug, Default)]
pub struct Secrets {
    values: SortedSet<Vec<u8>>,
    /// The longest first, since one may contain another.
    forms: Vec<String>,
    /// The words in names of objects, containers and images that contain one of the forms.
    names: SortedSet<String>,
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
        let known = self.values.len();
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

        if self.values.len() > known {
            self.spare_names_in(cluster);
        }
    }

    fn spare_names_in(&mut self, cluster: &Cluster) {
        for object in NAMED_KINDS.into_iter().flat_map(|kind| cluster.objects(kind)) {
            self.spare(object.name());
        }
        for pod in cluster.all::<Pod>() {
            self.spare(pod.metadata.name());
            for container in
                pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten())
            {
                self.spare(&container.name);
                if let Some(image) = &container.image {
                    self.spare(image);
                }
            }
        }
    }

    /// Keeps a name readable, even if one of the values so far is a part of it.
    pub fn spare(&mut self, name: &str) {
        for word in name.split(|letter| !is_of_word(letter)) {
            if self.forms.iter().any(|form| word.contains(form)) {
                self.names.insert(word.to_owned());
            }
        }
    }

    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        let mut text =
            self.forms.iter().fold(text.to_owned(), |text, form| self.masked(&text, form));
        for ellipsis in ELLIPSES {
            text =
                text.split_inclusive(ellipsis).map(|it| self.hide_cut_off(it, ellipsis)).collect();
        }
        text
    }

    fn masked(&self, text: &str, form: &str) -> String {
        let (mut result, mut done) = (String::new(), 0);
        for (start, _) in text.match_indices(form) {
            let end = start + form.len();
            let is_inside =
                text[..start].ends_with(is_of_word) || text[end..].starts_with(is_of_word);
            if (form.len() >= LETTERS_MIN || !is_inside) && !self.is_in_name(text, start..end) {
                result.extend([&text[done..start], MASK]);
                done = end;
            }
        }
        result + &text[done..]
    }

    /// Also in one that is made from a known name, as that of a later Pod is.
    fn is_in_name(&self, text: &str, value: Range<usize>) -> bool {
        let mut names = self.names.iter().filter(|name| name.contains(&text[value.clone()]));
        names.any(|name| {
            let before = text[..value.start].trim_end_matches(is_of_word);
            let after = text[value.end..].trim_start_matches(is_of_word);
            let word = &text[before.len()..text.len() - after.len()];

            let is_password = word.len() == value.len() && is_place_of_password(before, after);
            word.contains(name) && !is_password
        })
    }

    /// A quotation may have been shortened in the middle of a value.
    fn hide_cut_off(&self, piece: &str, ellipsis: &str) -> String {
        let Some(kept) = piece.strip_suffix(ellipsis) else { return piece.to_owned() };
        let begins_value = |at: &usize| {
            kept.len() - at >= LETTERS_MIN
                && self.forms.iter().any(|it| it.starts_with(&kept[*at..]))
                && !self.is_in_name(kept, *at..kept.len())
        };
        let start = kept.char_indices().map(|(at, _)| at).find(begins_value);
        start.map_or_else(|| piece.to_owned(), |at| format!("{}{MASK}{ellipsis}", &kept[..at]))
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

fn is_of_word(letter: char) -> bool {
    letter.is_alphanumeric() || "-_".contains(letter)
}

/// As in `PASSWORD=…`, `the password is …` and `user:…@host`.
fn is_place_of_password(before: &str, after: &str) -> bool {
    if before.ends_with('/') {
        return false;
    }

    let words = before.rsplit(|letter| !is_of_word(letter)).filter(|it| !it.is_empty());
    let lead = String::from_iter(words.take(2)).to_lowercase();
    PASSWORD_WORDS.iter().any(|it| lead.contains(it))
        || before.ends_with(':') && after.starts_with('@')
}
