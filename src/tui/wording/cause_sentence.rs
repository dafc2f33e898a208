//! Describes causes of the trace in the user's language, for the screen `why`.

use podlab_engine::SimTime;
use podlab_explain::WhyLink;
use podlab_model::ObjectKey;

use crate::locale::Locale;

/// The longest cycle of causes that is recognised as a repetition: a restart has two.
const CYCLE_LENGTH_MAX: usize = 3;

/// A cause as a sentence: `kube-scheduler binds it to node-1`. `about` is the object that the
/// sentence calls `it`.
#[must_use]
pub fn sentence(locale: &Locale, link: &WhyLink, about: &ObjectKey) -> String {
    let id = match &*link.actor {
        "fault" => return fault(locale, link),
        "kubectl" if link.verb == "run" && link.text.ends_with("apply -f -") => {
            "did-manifests".to_owned()
        }
        _ => format!("did-{}", link.verb.replace(' ', "-")),
    };
    // A verb without a text of its own is shown as the trace has it.
    if !locale.has(&id) {
        return link.sentence();
    }

    let text = link.text.strip_prefix("to ").unwrap_or(&link.text);
    let values = [
        ("who", actor_text(locale, &link.actor).into()),
        ("what", object_text(locale, &link.object, about).into()),
        ("text", text.into()),
    ];
    // Texts put spaces around their values for Latin names, but a value may be Chinese too.
    let sentence = remove_spaces_in_chinese(&locale.with(&id, &values));
    if text.is_empty() || id == "did-manifests" || sentence.contains(text) {
        return sentence;
    }
    locale.with("did-how", &[("told", sentence.into()), ("text", text.into())])
}

/// An injected fault, by its name in the fault palette.
fn fault(locale: &Locale, link: &WhyLink) -> String {
    let mut kebab = String::new();
    for letter in link.verb.chars() {
        if letter.is_ascii_uppercase() && !kebab.is_empty() {
            kebab.push('-');
        }
        kebab.push(letter.to_ascii_lowercase());
    }

    let ids = [
        format!("fault-{kebab}"),
        format!("fault-{}", kebab.split('-').next().unwrap_or_default()),
    ];
    let name = ids
        .iter()
        .find(|id| locale.has(id))
        .map_or_else(|| link.verb.to_owned(), |id| locale.text(id));

    let text = if *link.text == *link.object { "" } else { &link.text };
    let sentence = locale
        .with("did-fault", &[("fault", name.into()), ("what", link.object.to_string().into())]);
    if text.is_empty() {
        sentence
    } else {
        locale.with("did-how", &[("told", sentence.into()), ("text", text.into())])
    }
}

/// Removes spaces between Chinese characters; those beside Latin letters stay.
fn remove_spaces_in_chinese(sentence: &str) -> String {
    let is_chinese = |letter: char| ('\u{2e80}'..='\u{ffef}').contains(&letter);
    let letters: Vec<char> = sentence.chars().collect();
    let is_needless = |place: usize| {
        let around =
            place.checked_sub(1).and_then(|before| letters.get(before)).zip(letters.get(place + 1));
        letters[place] == ' '
            && around.is_some_and(|(before, after)| is_chinese(*before) && is_chinese(*after))
    };
    (0..letters.len()).filter(|place| !is_needless(*place)).map(|place| letters[place]).collect()
}

fn actor_text(locale: &Locale, actor: &str) -> String {
    match actor.strip_prefix("kubelet ") {
        Some(node) => locale.with("did-kubelet", &[("node", node.into())]),
        None => {
            let id = format!("did-by-{actor}");
            if locale.has(&id) { locale.text(&id) } else { actor.to_owned() }
        }
    }
}

/// `Pod web-1`, `container app of Pod web-1`, `it`, `its container app`.
fn object_text(locale: &Locale, path: &str, about: &ObjectKey) -> String {
    let Some(key) = ObjectKey::from_path(path) else { return path.to_owned() };
    let (name, container) = match key.name.split_once('/') {
        Some((name, container)) => (name, Some(container)),
        None => (&*key.name, None),
    };

    let is_it = key.kind == about.kind && key.namespace == about.namespace && *name == *about.name;
    let place = if matches!(&*key.namespace, "" | "default") {
        String::new()
    } else {
        format!("{}/", key.namespace)
    };
    let whole = format!("{} {place}{name}", key.kind);

    match (container, is_it) {
        (None, true) => locale.with("did-it", &[("kind", key.kind.name().into())]),
        (None, false) => whole,
        (Some(container), true) => {
            locale.with("did-its-container", &[("container", container.into())])
        }
        (Some(container), false) => {
            locale.with("did-container", &[("container", container.into()), ("pod", whole.into())])
        }
    }
}

/// A line of a causal chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChainEntry {
    Single(SimTime, String),
    /// The lines above were repeated this many times more, for the first time at this instant.
    Repeated(SimTime, usize),
}

/// Replaces repetitions by their count: a container that was restarted ten times is described once.
#[must_use]
pub fn collapse_repeats(links: Vec<(SimTime, String)>) -> Vec<ChainEntry> {
    let mut entries = Vec::new();
    let mut next = 0;
    while next < links.len() {
        entries.push(ChainEntry::Single(links[next].0, links[next].1.clone()));
        next += 1;

        let repeats = |size: usize| {
            let sentence = |index: usize| links.get(index).map(|(_, sentence)| sentence);
            let same = (next..links.len())
                .take_while(|index| sentence(*index) == sentence(*index - size))
                .count();
            same / size
        };
        let repeated = (1..=CYCLE_LENGTH_MAX.min(next))
            .map(|size| (size, repeats(size)))
            .find(|(_, repeats)| *repeats > 0);
        if let Some((size, repeats)) = repeated {
            next += size * repeats;
            entries.push(ChainEntry::Repeated(links[next - 1].0, repeats));
        }
    }

    entries
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_engine::CauseId;
    use podlab_model::Kind;
    use podlab_scenario::Language;

    fn link(actor: &str, verb: &'static str, object: &str, text: &str) -> WhyLink {
        let id = CauseId::NONE;
        let at = SimTime::ZERO;
        WhyLink { id, at, actor: actor.into(), verb, object: object.into(), text: text.into() }
    }

    #[test]
    fn causes_are_plain_sentences_in_every_language() {
        let about = ObjectKey::new(Kind::Pod, "default", "web-1");
        let links = [
            link("kubelet node-1", "container exited", "pods/default/web-1", "exit code 1 (Error)"),
            link("kubelet node-1", "start container", "pods/default/web-1/app", "nginx"),
            link("kube-scheduler", "bind", "pods/default/web-1", "to node-1"),
            link("kube-controller-manager", "create", "pods/default/web-1", ""),
            link("kubectl", "create", "deployments/shop/web", ""),
            link("kubectl", "run", "", "apply -f -"),
            link("fault", "NodeDown", "node-2", "3 Pods"),
            link("fault", "StopComponent", "kubelet on node-2", "kubelet on node-2"),
        ];
        let sentence = Language::ALL.map(|language| {
            let locale = Locale::new(language);
            links.iter().map(|link| sentence(&locale, link, &about)).collect::<Vec<_>>().join("\n")
        });
        insta::assert_snapshot!(sentence.join("\n\n"));
    }

    #[test]
    fn what_is_only_said_over_and_over_is_counted() {
        let at = SimTime::from_secs;
        let links = ["reports", "ends", "starts", "ends", "starts", "ends", "starts", "created"];
        let links: Vec<_> =
            (0u64..).zip(links).map(|(second, said)| (at(100 - second), said.to_owned())).collect();
        let once = |second, said: &str| ChainEntry::Single(at(second), said.to_owned());
        let expected = [
            once(100, "reports"),
            once(99, "ends"),
            once(98, "starts"),
            ChainEntry::Repeated(at(94), 2),
            once(93, "created"),
        ];
        assert_eq!(collapse_repeats(links), expected);
    }
}
