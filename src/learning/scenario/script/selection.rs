//! Which Pods a command selects by their labels, as far as its text tells.

use super::reader::outline_of;

/// The names under which kubectl lists Pods.
const RESOURCES: [&str; 4] = ["po", "pod", "pods", "all"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodSelection {
    /// As it was typed.
    pub selector: String,
    /// `None` stands for all.
    pub namespace: Option<String>,
}

impl PodSelection {
    /// That of the last kubectl in a text of bash that has one. `namespace` is the context's.
    #[must_use]
    pub fn of(text: &str, namespace: &str) -> Option<Self> {
        // This is asked in every frame, and few lines are worth parsing.
        if !text.contains(" -l") && !text.contains(" --selector") {
            return None;
        }
        outline_of(text).ok()?.calls.iter().rev().find_map(|call| {
            let words: Option<Vec<&str>> = call.words.iter().map(Option::as_deref).collect();
            Self::of_words(&words?, namespace)
        })
    }

    fn of_words(words: &[&str], namespace: &str) -> Option<Self> {
        let ["kubectl" | "k", arguments @ ..] = words else { return None };
        let arguments = arguments.split(|word| *word == "--").next()?;

        let names_pods =
            |word: &&str| *word == "logs" || word.split(',').any(|it| RESOURCES.contains(&it));
        // For these verbs, `-l` gives labels and selects nothing.
        let gives_labels = |word: &&str| matches!(*word, "run" | "expose");
        if !arguments.iter().any(names_pods) || arguments.iter().any(gives_labels) {
            return None;
        }

        let is_everywhere = arguments.iter().any(|it| matches!(*it, "-A" | "--all-namespaces"));
        let namespace = value_of(arguments, "-n", "--namespace").unwrap_or(namespace);
        Some(Self {
            selector: value_of(arguments, "-l", "--selector")?.to_owned(),
            namespace: (!is_everywhere).then(|| namespace.to_owned()),
        })
    }
}

fn value_of<'w>(words: &[&'w str], short: &str, long: &str) -> Option<&'w str> {
    words.iter().enumerate().rev().find_map(|(index, word)| {
        match word.strip_prefix(long).or(word.strip_prefix(short))? {
            "" => words.get(index + 1).copied(),
            rest => Some(rest.trim_prefix('=')),
        }
    })
}
