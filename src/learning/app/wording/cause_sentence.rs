//! Describes causes of the trace in the user's language, for the screen `why`.

use podlab_engine::SimTime;
use podlab_explain::{Actor, CauseDetail, WhyLink};
use podlab_model::ObjectKey;

use super::cause_remark;
use crate::locale::Locale;

/// The longest cycle of causes that is recognised as a repetition: a restart has two.
const CYCLE_LENGTH_MAX: usize = 3;

/// A cause as a sentence: `kube-scheduler binds it to node-1`. `about` is the object that the
/// sentence calls `it`.
pub(crate) fn describe(
    locale: &Locale,
    link: &WhyLink,
    detail: Option<&CauseDetail>,
    about: &ObjectKey,
) -> String {
    if Actor::named(&link.actor) == Actor::Fault {
        return fault(locale, link);
    }

    let (id, text) = match detail {
        Some(CauseDetail::ManifestsApplied { .. }) => return locale.text("did-manifests"),
        // The sentence has its own word for "to".
        Some(CauseDetail::Bound { node }) => ("did-bind".to_owned(), &**node),
        _ => (format!("did-{}", link.verb.replace(' ', "-")), &*link.text),
    };
    // A verb without a text of its own is shown as the trace has it.
    if !locale.has(&id) {
        return link.sentence();
    }

    let values = [
        ("who", actor_text(locale, &link.actor).into()),
        ("what", object_text(locale, &link.object, about).into()),
        ("text", text.into()),
    ];
    // Texts put spaces around their values for Latin names, but a value may be Chinese too.
    let sentence = remove_spaces_in_chinese(&locale.with(&id, &values));
    if text.is_empty() || sentence.contains(text) {
        return sentence;
    }
    let text = cause_remark::translated(locale, link.verb, text);
    locale.with("did-how", &[("told", sentence.into()), ("text", text.into())])
}

/// The name in the fault palette of the fault that has this verb in the trace.
pub(crate) fn fault_name(locale: &Locale, verb: &str) -> String {
    // Faults that the palette offers as one, such as `StopComponent`, go by their first word.
    let kebab = kebab_case(verb);
    let first_word = kebab.split('-').next().unwrap_or_default();
    let ids = [format!("fault-{kebab}"), format!("fault-{first_word}")];
    match ids.iter().find(|id| locale.has(id)) {
        Some(id) => locale.text(id),
        None => verb.to_owned(),
    }
}

fn fault(locale: &Locale, link: &WhyLink) -> String {
    let name = fault_name(locale, link.verb);
    let text = if *link.text == *link.object { "" } else { &link.text };
    let sentence = locale
        .with("did-fault", &[("fault", name.into()), ("what", link.object.to_string().into())]);
    if text.is_empty() {
        sentence
    } else {
        let text = cause_remark::translated(locale, link.verb, text);
        locale.with("did-how", &[("told", sentence.into()), ("text", text.into())])
    }
}

/// `NodeDown` as `node-down`.
fn kebab_case(name: &str) -> String {
    let mut kebab = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !kebab.is_empty() {
            kebab.push('-');
        }
        kebab.push(letter.to_ascii_lowercase());
    }
    kebab
}

/// Removes spaces between Chinese characters; those beside Latin letters stay.
fn remove_spaces_in_chinese(sentence: &str) -> String {
    let mut result = String::with_capacity(sentence.len());
    let mut before = None;
    let mut letters = sentence.chars().peekable();
    while let Some(letter) = letters.next() {
        let after = letters.peek().copied();
        if !(letter == ' ' && before.is_some_and(is_chinese) && after.is_some_and(is_chinese)) {
            result.push(letter);
        }
        before = Some(letter);
    }
    result
}

/// Includes the punctuation of full width.
fn is_chinese(letter: char) -> bool {
    ('\u{2e80}'..='\u{ffef}').contains(&letter)
}

pub(crate) fn actor_text(locale: &Locale, actor: &str) -> String {
    if let Actor::Kubelet { node } = Actor::named(actor) {
        return locale.with("did-kubelet", &[("node", node.into())]);
    }
    let id = format!("did-by-{actor}");
    if locale.has(&id) { locale.text(&id) } else { actor.to_owned() }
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
pub(crate) enum ChainEntry {
    Single(SimTime, String),
    /// The lines above were repeated this many times more, for the first time at this instant.
    Repeated(SimTime, usize),
}

/// Replaces repetitions by their count: a container that was restarted ten times is described once.
#[must_use]
pub(crate) fn collapse_repeats(links: Vec<(SimTime, String)>) -> Vec<ChainEntry> {
    let mut entries = Vec::new();
    let mut next = 0;
    while next < links.len() {
        entries.push(ChainEntry::Single(links[next].0, links[next].1.clone()));
        next += 1;

        // The shortest cycle that repeats wins.
        let repeated = (1..=CYCLE_LENGTH_MAX.min(next))
            .map(|size| (size, count_repeats(&links, next, size)))
            .find(|(_, repeats)| *repeats > 0);
        if let Some((size, repeats)) = repeated {
            next += size * repeats;
            entries.push(ChainEntry::Repeated(links[next - 1].0, repeats));
        }
    }

    entries
}

/// How often the `size` sentences before `next` come again from there on.
fn count_repeats(links: &[(SimTime, String)], next: usize, size: usize) -> usize {
    let pairs = links[next..].iter().zip(&links[next - size..]);
    pairs.take_while(|((_, later), (_, earlier))| later == earlier).count() / size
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

    fn detail(link: &WhyLink) -> Option<CauseDetail> {
        match link.verb {
            "bind" => Some(CauseDetail::Bound { node: "node-1".into() }),
            "run" => Some(CauseDetail::ManifestsApplied { command_line: link.text.clone() }),
            _ => None,
        }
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
            links
                .iter()
                .map(|link| describe(&locale, link, detail(link).as_ref(), &about))
                .collect::<Vec<_>>()
                .join("\n")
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
