//! Finds misspelt names of clients and objects in expressions, which would just stay false for
//! ever.

use podlab_engine::SortedSet;
use podlab_model::suggest;
use serde_json::json;

use super::{Lint, finding};
use crate::format::TimelineEntry;
use crate::goal::Expression;

/// Names and labels that Kubernetes, kubectl or helm make up.
pub(super) const IMPLICIT_NAMES: &str = "default kubernetes kube-system kube-public kube-node-lease \
    app run job-name control-plane status deployed";
const UNKNOWN_NAME: &str = "no manifest, file or command of this scenario mentions";

impl Lint<'_> {
    pub(super) fn names(&mut self) {
        let spec = self.scenario.spec();
        let goals = self.scenario.goals();
        let scripts =
            spec.solutions.iter().map(|one| &one.run).chain(spec.wrong.iter().map(|one| &one.run));
        let addons: Vec<_> = spec.cluster.addons.iter().map(|addon| addon.manifest()).collect();
        let scripts: Vec<_> = scripts.collect();
        let timeline = TimelineEntry::changes(&spec.timeline);

        // Objects also come from commands and files, so every word of those may be a name.
        let sources = json!([
            spec.manifests,
            spec.snapshot,
            spec.files,
            timeline,
            self.scenario.setups(),
            spec.cluster,
            scripts,
            addons,
            self.machines()
        ]);
        let sources = sources.to_string().replace("\\n", " ");
        let known: SortedSet<&str> = words(&sources).chain(words(IMPLICIT_NAMES)).collect();

        for (pointer, expression) in &goals.by_pointer {
            self.names_in(pointer, expression, &known);
        }
        for (index, load) in spec.load.iter().enumerate() {
            // The first word is the scheme.
            if let Some(service) = words(&load.target).nth(1) {
                self.object_name(&format!("/spec/load/{index}/target"), service, &known);
            }
        }
    }

    fn names_in(&mut self, at: &str, expression: &Expression, known: &SortedSet<&str>) {
        let loads: Vec<String> =
            self.scenario.spec().load.iter().map(|load| load.name.clone()).collect();
        // Without `load`, a timeline gets clients that are named after its Services.
        let has_visitors = self.scenario.spec().defaults.is_some_and(|own| own.has_visitors);
        let exists =
            |name: &String| loads.contains(name) || has_visitors && known.contains(&**name);
        for name in expression.loads().filter(|name| !exists(name)) {
            let hint = if loads.is_empty() {
                "add it under `load:`".to_owned()
            } else {
                finding::suggestion(name, &loads)
            };
            self.warning(at, format!("there is no load \"{name}\""), hint);
        }

        for name in expression.object_names().flat_map(|text| words(text)).collect::<SortedSet<_>>()
        {
            self.object_name(at, name, known);
        }
    }

    /// Controllers make up names too, so only a name that is close to a known one counts as
    /// misspelt.
    fn object_name(&mut self, at: &str, name: &str, known: &SortedSet<&str>) {
        // Without an ordinal, as in `web-0` or `node-2`.
        let stem = name
            .trim_end_matches(|letter: char| letter.is_ascii_digit())
            .strip_suffix('-')
            .unwrap_or(name);
        // Generated names join known ones, as `data-web` does for a claim.
        let is_composed = stem.split('-').all(|part| known.contains(part));
        if known.contains(name)
            || known.contains(stem)
            || is_composed
            || stem.len() < 3
            || stem.parse::<u32>().is_ok()
        {
            return;
        }

        if let Some(close) = suggest::closest(stem, known.iter().copied()) {
            self.warning(
                at,
                format!("{UNKNOWN_NAME} \"{stem}\""),
                format!("did you mean {close}?"),
            );
        }
    }

    /// Whether a misspelt name was found in this expression.
    pub(super) fn is_misspelt(&self, at: &str) -> bool {
        let path = finding::path_of(at);
        self.findings
            .iter()
            .any(|found| found.path == path && found.message.starts_with(UNKNOWN_NAME))
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-')
        .filter(|word| !word.is_empty())
}
