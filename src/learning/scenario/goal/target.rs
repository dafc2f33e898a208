//! The object that a plain check names: `web`, `deployment/web` or `shop/deployment/web`.

use std::fmt;

use podlab_model::{Kind, Object, suggest};

use super::observed_objects::ObservedObjects;
use crate::failure::BARE_KINDS;

const EXAMPLE: &str =
    "use a value such as deployment/web or, with a namespace, shop/deployment/web";

/// An object, written like the `target` of a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Target {
    /// `None` stands for `default`, or else for the only namespace that has such an object.
    pub(crate) namespace: Option<String>,
    pub(crate) kind: Option<Kind>,
    pub(crate) name: String,
}

/// The result of looking for a [`Target`].
pub(crate) enum Lookup<'o> {
    Found(&'o Object),
    Missing,
    /// Several namespaces have such an object, and `default` is not among them.
    Ambiguous,
}

impl Target {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let (namespace, kind, name) = match Vec::from_iter(text.split('/'))[..] {
            [name] => (None, None, name),
            [kind, name] => (None, Some(kind_named(kind)?), name),
            [namespace, kind, name] => (Some(namespace), Some(kind_named(kind)?), name),
            _ => return Err(format!("\"{text}\" has too many slashes; {EXAMPLE}")),
        };

        let is_name = |word: &str| {
            let is_allowed =
                |letter: char| letter.is_ascii_alphanumeric() || "-._:".contains(letter);
            !word.is_empty() && word.chars().all(is_allowed)
        };
        if !is_name(name) || namespace.is_some_and(|namespace| !is_name(namespace)) {
            return Err(format!("\"{text}\" is not the name of one object; {EXAMPLE}"));
        }
        if let Some(kind) = kind.filter(|kind| namespace.is_some() && !kind.is_namespaced()) {
            let singular = kind.info().singular;
            return Err(format!("a {} has no namespace; write {singular}/{name}", kind.name()));
        }
        Ok(Self { namespace: namespace.map(str::to_owned), kind, name: name.to_owned() })
    }

    /// The kinds that it may have, the likeliest first.
    pub(crate) fn kinds(&self) -> Vec<Kind> {
        self.kind.map_or_else(|| BARE_KINDS.to_vec(), |kind| vec![kind])
    }

    pub(crate) fn find<'o>(&self, kinds: &[Kind], observed: &'o ObservedObjects) -> Lookup<'o> {
        let usual = self.namespace.as_deref().unwrap_or("default");
        for kind in kinds {
            let namespace = if kind.is_namespaced() { usual } else { "" };
            if let Some(found) = observed.get(*kind, namespace, &self.name) {
                return Lookup::Found(&found.object);
            }
        }
        if self.namespace.is_some() {
            return Lookup::Missing;
        }

        let all = kinds.iter().flat_map(|kind| observed.list(*kind, ""));
        let mut named = all.map(|found| &found.object).filter(|object| object.name() == self.name);
        match named.next() {
            None => Lookup::Missing,
            Some(first) if named.all(|other| other.namespace() == first.namespace()) => {
                Lookup::Found(first)
            }
            Some(_) => Lookup::Ambiguous,
        }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = self.kind.map(|kind| kind.info().singular);
        let steps = [self.namespace.as_deref(), kind, Some(&self.name)];
        formatter.write_str(&Vec::from_iter(steps.into_iter().flatten()).join("/"))
    }
}

fn kind_named(word: &str) -> Result<Kind, String> {
    Kind::from_word(word).ok_or_else(|| {
        let names = Kind::all().flat_map(|kind| {
            let info = kind.info();
            [info.singular].into_iter().chain(info.short_names.iter().copied())
        });
        match suggest::closest(&word.to_lowercase(), names) {
            Some(close) => format!("there is no kind \"{word}\"; did you mean {close}?"),
            None => format!("there is no kind \"{word}\"; {EXAMPLE}"),
        }
    })
}
