//! What the picture says about who may do what.

use podlab_picture::access::{Holder, Rights};
use podlab_picture::forbidden::Forbidden;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;
use super::words;

/// What is said of a subject besides its grants.
pub fn notes(look: &Look<'_>, holder: &Holder) -> Vec<Phrase> {
    let more = Some(holder.more_grants as u64).filter(|more| *more > 0);
    let more = more.map(|more| Ink::Muted.say(look.counted("picture-more", more)));
    let is_idle = holder.is_unbound && holder.forbidden.is_none();
    let unbound = is_idle.then(|| Ink::Muted.say(look.word("picture-no-binding")));
    let refusal = holder.forbidden.as_ref().map(|it| refusal(look, it, holder.is_unbound));
    more.into_iter().chain(unbound).chain(refusal).collect()
}

/// `✘ may not list pods in shop`.
pub(crate) fn refusal(look: &Look<'_>, forbidden: &Forbidden, is_unbound: bool) -> Phrase {
    let short = look.broken(look.may_not(forbidden));
    let long = short.clone().and(Ink::Bad.say(look.refused_scope(forbidden)));
    let reason =
        if is_unbound { format!("({})", look.word("picture-no-binding")) } else { String::new() };
    long.clone().and(Ink::Muted.say(reason)).or(long).or(short)
}

/// A line for each rule.
pub fn rights(look: &Look<'_>, rights: &Rights) -> Vec<Phrase> {
    let (ink, text) = match rights {
        Rights::Unlisted => return Vec::new(),
        Rights::Missing => (Ink::Alarm, "picture-missing"),
        Rights::View => (Ink::Plain, "picture-rights-view"),
        Rights::Edit => (Ink::Plain, "picture-rights-edit"),
        Rights::Admin => (Ink::Plain, "picture-rights-admin"),
        Rights::Everything => (Ink::Busy, "picture-rights-all"),
        Rights::Rules(rules) if rules.is_empty() => (Ink::Muted, "picture-rights-none"),
        Rights::Rules(rules) => {
            return rules.iter().map(|it| rule(&it.verbs, &it.resources)).collect();
        }
    };
    vec![ink.say(look.word(text))]
}

/// `get,list,watch pods`, down to `get+2 pods`.
pub(crate) fn rule(verbs: &[String], resources: &[String]) -> Phrase {
    let with =
        |verbs: String, resources: String| Ink::Good.say(verbs).and(Ink::Plain.say(resources));
    with(verbs.join(","), resources.join(","))
        .or(with(verbs.join(","), words::first_of(resources)))
        .or(with(words::first_of(verbs), words::first_of(resources)))
}

impl Look<'_> {
    /// `in shop`, or `everywhere` without a namespace.
    pub fn scope(&self, namespace: &str) -> String {
        match namespace {
            "" => self.word("picture-everywhere"),
            _ => self.with("picture-in-namespace", &[("namespace", namespace)]),
        }
    }

    pub(crate) fn may_not(&self, forbidden: &Forbidden) -> String {
        self.with(
            "picture-may-not",
            &[("verb", &forbidden.verb), ("resource", &forbidden.resource)],
        )
    }

    pub(crate) fn refused_scope(&self, forbidden: &Forbidden) -> String {
        match forbidden.namespace.as_str() {
            "" => self.word("picture-cluster-wide"),
            namespace => self.scope(namespace),
        }
    }
}
