//! Finds the checks and goals that may hold because there is nothing to check, or because their
//! value cannot occur.

use podlab_model::{Kind, ObjectKey};

use super::{Lint, Stage};
use crate::goal::{Doubt, Expression, namesake, typos};

impl Lint<'_> {
    pub(super) fn doubts(&mut self, has_definitions: bool) {
        let scenario = self.scenario;
        let objects = self.declared_objects();

        for (at, expression) in &scenario.goals().by_pointer {
            let is_check = at.starts_with("/spec/timeline/");
            if is_check && self.stage == Stage::BeforeRun {
                continue;
            }

            let mut doubts = expression.impossible_values();
            doubts.extend(typos::in_text(expression, scenario));
            if has_definitions && (is_check || at.contains("/goal/")) {
                let find = |target| namesake::find(&target, objects.iter().cloned(), scenario);
                doubts.extend(expression.absences().filter_map(find));
            }
            for (message, hint) in doubts.into_iter().filter_map(wording) {
                self.warning(at, message, hint);
            }
        }

        for (index, step) in scenario.goals().steps.iter().enumerate() {
            let Some(goal) = &step.expr else { continue };
            let with_always =
                Vec::from_iter([goal].into_iter().chain(&step.always).map(|own| &**own));
            if Expression::hold_without_pods(&[goal]) && Expression::hold_without_pods(&with_always)
            {
                let hint =
                    "also require a Pod, for example with {ready: \">= 1\"} or `.size() > 0`";
                self.warning(
                    &format!("{}/goal", scenario.spec().step_pointer(index)),
                    "this goal is also reached if there are no Pods to check",
                    hint.to_owned(),
                );
            }
        }
    }

    fn declared_objects(&self) -> Vec<ObjectKey> {
        let spec = self.scenario.spec();
        let applied = spec.timeline.iter().flat_map(|entry| &entry.apply);
        let keys = spec.manifests.iter().chain(applied).filter_map(|manifest| {
            let kind = Kind::from_word(manifest["kind"].as_str()?)?;
            let metadata = &manifest["metadata"];
            let namespace = metadata["namespace"].as_str().unwrap_or("default");
            let namespace = if kind.is_namespaced() { namespace } else { "" };
            Some(ObjectKey::new(kind, namespace, metadata["name"].as_str()?))
        });
        keys.collect()
    }
}

/// Returns the message and the hint. The other doubts arise only in a running cluster.
fn wording(doubt: Doubt) -> Option<(String, Option<String>)> {
    let (message, hint) = match doubt {
        Doubt::ImpossibleValue { value, meant } => (
            format!("the value `{value}` can never occur here"),
            meant.map(|meant| format!("did you mean `{meant}`?")),
        ),
        Doubt::Misspelt { name, meant } => {
            (format!("`{name}` looks misspelt"), Some(format!("did you mean `{meant}`?")))
        }
        Doubt::NotBase64 => (
            "this compares base64 data with plain text".to_owned(),
            Some("encode the value: printf %s VALUE | base64".to_owned()),
        ),
        Doubt::StringData => (
            "a stored Secret never contains `stringData`".to_owned(),
            Some("check `data`, whose values are in base64".to_owned()),
        ),
        Doubt::OtherKind { object, found } => (
            format!("`{object}` is always absent, because it does not refer to {found}"),
            Some(format!("did you mean {found}?")),
        ),
        Doubt::UnknownNamespace { .. }
        | Doubt::OtherStatus { .. }
        | Doubt::NoPods { .. }
        | Doubt::NotStarted { .. }
        | Doubt::EmptyList => return None,
    };
    Some((message, hint))
}
