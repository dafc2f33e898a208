//! Checks the failures that a timeline names, and their targets.

use serde_json::Value;

use podlab_engine::Sort;
use podlab_model::suggest::edit_distance;
use podlab_model::{Kind, suggest};

use super::{Lint, Severity};
use crate::board;
use crate::experiment::{is_experiment, is_stepless};
use crate::failure::{self, Break, PlanError, Target};
use crate::format::Expectation;
use crate::format::TimelineEntry;
use crate::schedule::{Deed, cues};
use crate::script::Effect;
use crate::timeline::is_script;
use crate::variant::{Strikes, Variant};

const SUGGESTIONS: usize = 3;

impl Lint<'_> {
    pub(super) fn experiment(&mut self) {
        let is_whole = !self.gaps.touch_any(&["timeline", "steps", "failures"]);
        if cues(self.scenario).is_empty() && is_whole {
            let hint = "add timeline: [{at: 10s, break: pending}]; a lesson has `steps` instead";
            self.warning("/spec", "nothing happens in this scenario", hint.to_owned());
        }
        if self.gaps.is_empty() && !self.scenario.spec().variants.is_empty() {
            self.variants();
        }
    }

    /// Reports the errors that only a variant has.
    fn variants(&mut self) {
        let errors = |variant: &Variant| match variant.scenario(self.scenario, Strikes::new()) {
            Ok(changed) => Ok(Vec::from_iter(
                super::lint(&changed).into_iter().filter(|it| it.severity == Severity::Error),
            )),
            Err(message) => Err(message),
        };
        let Ok(known) = errors(&Variant::default()) else { return };

        let results = Vec::from_iter(self.scenario.spec().variants.iter().map(errors));
        for (index, result) in results.into_iter().enumerate() {
            let at = format!("/spec/variants/{index}");
            match result {
                Err(message) => self.error(&at, message, None),
                Ok(found) => {
                    // A target that a variant lacks is part of its result.
                    let own = found.into_iter().filter(|it| !it.path.contains("timeline"));
                    for new in own.filter(|it| known.iter().all(|old| old.message != it.message)) {
                        self.error(&at, new.message, new.hint);
                    }
                }
            }
        }
    }

    /// Targets are checked only if it `has_definitions` of all the objects.
    pub(super) fn timeline(&mut self, has_definitions: bool) {
        let scenario = self.scenario;
        for (index, entry) in scenario.spec().timeline.iter().enumerate() {
            let at = format!("/spec/timeline/{index}");
            if let Some(wanted) = scenario.break_of(index) {
                self.wanted_failure(&at, &wanted, has_definitions);
            }

            let expected = entry.expect.as_ref();
            let pointer = format!("{at}/expect");
            if expected == Some(&Expectation::default())
                && !self.gaps.has_unknown_field(&pointer)
                && !self.gaps.touch(&pointer)
            {
                self.error(
                    &pointer,
                    "this expects nothing",
                    "for example: {requestsLost: 0}".to_owned(),
                );
            }

            let step =
                scenario.spec().step_of_entry(index).map(|step| &scenario.spec().steps[step]);
            let does_nothing = !entry.has_deed() && step.is_none_or(|step| step.goal.is_none());
            if expected.is_some()
                && does_nothing
                && !self.gaps.has_unknown_field(&at)
                && !self.gaps.touch(&at)
            {
                let hint = "move it to `spec.expect` for the whole run, or put it into the entry whose impact it limits, as in {at: 10s, break: sigterm, expect: {requestsLost: 0}}";
                self.error(
                    &pointer,
                    "this entry does nothing, so its `expect` has nothing to measure",
                    hint.to_owned(),
                );
            }
            if is_experiment(scenario)
                && let Some(number) = first_racing_line(entry)
            {
                let message =
                    "the lines of an entry start at once, but this one needs an earlier one";
                let hint = "join them with && in one line, or give it an entry with a later time";
                self.warning(&format!("{at}/run/{number}"), message, hint.to_owned());
            }

            // To bash this is the end of a loop, so nothing would happen.
            for (number, line) in entry.run.iter().enumerate() {
                let line = line.trim().trim_start_matches("podlab ");
                let mut words = line.strip_prefix("break ").unwrap_or_default().split_whitespace();
                if let Some(name) = words.next().filter(|it| it.parse::<u32>().is_err()) {
                    let hint =
                        format!("write the entry like {{at: {}, break: {name}}}", entry.at.span.0);
                    self.error(&format!("{at}/run/{number}"), "`break` is not a command", hint);
                }
            }
        }

        if let Some(step) = board::step_of(scenario) {
            for (part, challenge) in board::challenges(scenario) {
                let at = format!("/spec/steps/{step}/goal/parts/{part}");
                self.wanted_failure(&at, &challenge.wanted, has_definitions);
            }
        }
        if has_definitions && !self.gaps.touch("/spec/load") {
            self.missing_load();
        }

        // These name their failure with the word `fault`.
        for cue in cues(scenario).into_iter().filter(|it| scenario.break_of(it.entry).is_none()) {
            if let Deed::Break(wanted) = &cue.deed {
                let at = format!("/spec/timeline/{}/run/0", cue.entry);
                self.wanted_failure(&at, wanted, has_definitions);
            }
        }
    }

    /// Only a file without `steps` gets visitors that it does not ask for.
    fn missing_load(&mut self) {
        let scenario = self.scenario;
        if is_stepless(scenario) || !scenario.spec().load.is_empty() {
            return;
        }
        let service = scenario.spec().manifests.iter().find(|object| object["kind"] == "Service");
        let url = service.map_or_else(|| "http://web.default".to_owned(), url_of);
        let hint = format!("add load: [{{name: visitors, target: \"{url}\"}}]");

        let mut rows = board::challenges(scenario);
        if let Some((step, (part, _))) =
            board::step_of(scenario).zip(rows.find(|(_, row)| row.expect.counts_requests()))
        {
            let at = format!("/spec/steps/{step}/goal/parts/{part}/expect");
            self.error(&at, "no client sends requests, so this can never be met", hint);
        } else if is_experiment(scenario) && service.is_some() {
            let message =
                "a file with `steps` has no default clients, so failed requests are not measured";
            self.warning("/spec/steps", message, hint);
        }
    }

    fn wanted_failure(&mut self, at: &str, wanted: &Break, has_definitions: bool) {
        let target = wanted.target.as_deref();
        match failure::find(self.scenario, &wanted.failure) {
            Err(_) if self.gaps.touch("/spec/failures") => {}
            Err(error) => {
                let hint = "`podlab break` lists all failures".to_owned();
                self.error(&format!("{at}/break"), error.to_string(), hint);
            }
            Ok(found) => {
                if wanted.lasts.is_some() && found.undo.is_empty() {
                    let message = format!("{} leaves nothing to repair", found.name);
                    self.error(&format!("{at}/for"), message, "remove `for`".to_owned());
                }
                if target.is_some() && found.target == Target::Cluster {
                    let message = PlanError::NeedlessTarget.to_string();
                    return self.error(&format!("{at}/target"), message, None);
                }
            }
        }

        if let Some(target) = target.filter(|_| has_definitions) {
            self.target(&format!("{at}/target"), target);
        }
    }

    /// Controllers, commands and add-ons make objects too, so this finds only the plain mistakes. The
    /// others show when the failure is due.
    fn target(&mut self, at: &str, target: &str) {
        let mut parts = target.rsplit('/');
        let (name, kind, namespace) = (parts.next().unwrap_or(target), parts.next(), parts.next());
        if let Some(kind) = kind.filter(|it| Kind::from_word(it).is_none()) {
            let hint =
                "use a value such as web, deployment/web or, with a namespace, shop/deployment/web";
            return self.error(at, format!("\"{kind}\" is not an object kind"), hint.to_owned());
        }

        let spec = self.scenario.spec();
        let has_others = namespace.is_some_and(podlab_cluster::is_system_namespace)
            || spec.cluster.hall.is_some()
            || !spec.snapshot.is_empty()
            || !self.scenario.setups().is_empty()
            || spec.timeline.iter().flat_map(|it| &it.run).any(|line| {
                !line.starts_with("fault ") && line.contains(name) || line.contains(" -f")
            });
        let objects = spec.manifests.iter().chain(spec.timeline.iter().flat_map(|it| &it.apply));
        let declared = Vec::from_iter(objects.filter_map(|it| it["metadata"]["name"].as_str()));
        // A StatefulSet `db` makes the Pod `db-0` and the claim `data-db-0`.
        let is_generated = declared.iter().any(|own| {
            let stem = name.rsplit_once('-').filter(|(_, last)| last.parse::<u32>().is_ok());
            stem.is_some_and(|(stem, _)| stem.ends_with(own))
                || kind.is_some() && name.starts_with(&format!("{own}-"))
        });

        let machines = self.machines();
        let mut known = Vec::from_iter(declared.into_iter().chain(machines.iter().map(|it| &**it)));
        let is_of_addon = spec.cluster.addons.iter().any(|addon| {
            addon.objects(&spec.cluster.dns.domain).iter().any(|object| object.name() == name)
        });
        if has_others || is_generated || is_of_addon || known.contains(&name) {
            return;
        }

        let hint = if let Some(close) = suggest::closest(name, known.iter().copied()) {
            format!("did you mean {close}?")
        } else {
            let start: String = name.chars().take(40).collect();
            known.stable_sort_by_key(|it| (edit_distance(&start, it), *it));
            known.dedup();
            known.truncate(SUGGESTIONS);
            format!("the nearest names are {}", known.join(", "))
        };
        self.error(at, format!("nothing in this file is named \"{name}\""), hint);
    }
}

fn url_of(service: &Value) -> String {
    let name = service["metadata"]["name"].as_str().unwrap_or("web");
    let namespace = service["metadata"]["namespace"].as_str().unwrap_or("default");
    match service["spec"]["ports"][0]["port"].as_u64() {
        None | Some(80) => format!("http://{name}.{namespace}"),
        Some(port) => format!("http://{name}.{namespace}:{port}"),
    }
}

/// The first line that names an object which is being changed at the same instant.
fn first_racing_line(entry: &TimelineEntry) -> Option<usize> {
    let applied = entry.apply.iter().filter_map(|object| object["metadata"]["name"].as_str());
    let mut changed = Vec::from_iter(applied);
    if is_script(entry) {
        return None;
    }

    for (number, line) in entry.run.iter().enumerate() {
        let Some(name) = object_named(line) else { continue };
        if changed.contains(&name) {
            return Some(number);
        }
        if Effect::of(line) == Effect::Change {
            changed.push(name);
        }
    }
    None
}

/// `web` in `kubectl scale deployment web`, `kubectl logs deploy/web` and `kubectl run web`.
fn object_named(line: &str) -> Option<&str> {
    const VERBS_WITHOUT_KIND: [&str; 6] = ["cordon", "drain", "exec", "logs", "run", "uncordon"];

    let words = Vec::from_iter(line.split_whitespace().take_while(|word| *word != "--"));
    words.windows(2).filter(|pair| !pair[1].starts_with('-')).find_map(|pair| {
        match pair[1].split_once('/') {
            Some((kind, name)) => Kind::from_word(kind).map(|_| name),
            None if Kind::from_word(pair[0]).is_some() || VERBS_WITHOUT_KIND.contains(&pair[0]) => {
                Some(pair[1])
            }
            None => None,
        }
    })
}
