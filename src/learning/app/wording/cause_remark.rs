//! What a component has noted about its own action, in the user's language. The trace has these
//! remarks in English, as part of the history. Messages of Kubernetes itself stay as they are.

use crate::locale::Locale;

/// The text id of each remark, and its form in the trace. `{}` stands for the variables `a`, `b`
/// and `c`, in this order.
const FORMS: [(&str, &str); 15] = [
    ("remark-creating", "{} of {} Pods: creating {}"),
    ("remark-deleting", "{} Pods, {} wanted: deleting {}"),
    ("remark-matching", "{} Pods match the selector"),
    ("remark-silent", "no sign of life for {}"),
    ("remark-not-tolerated", "a taint of its node is not tolerated any longer"),
    ("remark-namespace-deleted", "the namespace is being deleted"),
    ("remark-in-place", "without a restart"),
    ("remark-pod-gone", "the kubelet stops what still runs of it"),
    ("remark-grace", "{} (grace {}s)"),
    ("remark-grace-runs", "the grace period runs meanwhile"),
    ("remark-hook-cut", "not over after {}s of grace; going on"),
    ("remark-exit", "exit code {} ({})"),
    ("remark-stopped", "everything has stopped"),
    ("remark-whole-cluster", "the whole cluster"),
    ("remark-scaled", "{} from {} to {}"),
];

pub(super) fn translated(locale: &Locale, verb: &str, text: &str) -> String {
    // The last form is so general that a command or a message could have it.
    let forms = &FORMS[..FORMS.len() - usize::from(verb != "scale")];
    let known = forms.iter().find_map(|(id, form)| {
        let values = Vec::from_iter(["a", "b", "c"].into_iter().zip(values_in(text, form)?));
        Some(locale.sentence(id, &values))
    });
    known.filter(|_| verb != "run" && verb != "exec").unwrap_or_else(|| text.to_owned())
}

/// What stands in `text` at each `{}` of `form`, if it has that form.
fn values_in<'t>(text: &'t str, form: &str) -> Option<Vec<&'t str>> {
    let mut literals = form.split("{}");
    let mut rest = text.strip_prefix(literals.next()?)?;

    let mut values = Vec::new();
    for literal in literals {
        let (value, after) =
            if literal.is_empty() { (rest, "") } else { rest.split_once(literal)? };
        values.push(value);
        rest = after;
    }
    rest.is_empty().then_some(values)
}

#[cfg(test)]
mod tests {
    use podlab_scenario::Language;

    use super::*;

    #[test]
    fn a_remark_of_a_controller_is_translated_and_a_message_of_kubernetes_is_not() {
        let locale = Locale::new(Language::from_tag("zh-Hant"));
        let remark = translated(&locale, "replicate", "0 of 1 Pods: creating 1");
        assert_eq!(remark, "現有 0 個，需要 1 個，所以建立 1 個");

        let message = "Failed to move from a to b";
        assert_eq!(translated(&locale, "mount failed", message), message);
    }
}
