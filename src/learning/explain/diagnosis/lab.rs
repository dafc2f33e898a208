//! A cluster for tests to break, and its diagnoses in English.

use std::fmt::Write;
use std::sync::{Arc, LazyLock};

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};
use podlab_cluster::trace::Source;
use podlab_cluster::workstation::ScriptInput;
use podlab_cluster::{Cluster, ClusterSpec, Fault, Input, NodePool};
use podlab_engine::trace::Recording;
use podlab_engine::{Seed, SimDuration};
use podlab_machine::Catalogue;

use super::{Change, Culprit, Message, Outcome, Root, Subject, TEXTS, Texts, Trial, Value};

type Bundle = FluentBundle<FluentResource>;

/// English first.
static BUNDLES: LazyLock<[Bundle; 3]> = LazyLock::new(|| {
    [
        bundle("en", |texts| texts.english),
        bundle("zh-Hant", |texts| texts.traditional_chinese),
        bundle("zh-Hans", |texts| texts.simplified_chinese),
    ]
});

fn bundle(language: &str, source: fn(&Texts) -> &'static str) -> Bundle {
    let mut bundle = FluentBundle::new_concurrent(vec![language.parse().unwrap()]);
    bundle.set_use_isolating(false);
    for texts in TEXTS {
        let resource = FluentResource::try_new(source(texts).to_owned());
        bundle.add_resource(resource.map_err(|(_, errors)| errors).unwrap()).unwrap();
    }
    bundle
}

fn format(bundle: &Bundle, message: &Message) -> String {
    let mut arguments = FluentArgs::new();
    for (name, value) in &message.values {
        match value {
            Value::Text(text) => arguments.set(*name, text.clone()),
            Value::Number(number) => arguments.set(*name, *number),
        }
    }

    let language = &bundle.locales[0];
    let found = bundle.get_message(message.id).and_then(|message| message.value());
    let pattern = found.unwrap_or_else(|| panic!("{language} has no text {}", message.id));
    let mut errors = Vec::new();
    let text = bundle.format_pattern(pattern, Some(&arguments), &mut errors).into_owned();
    assert_eq!(errors, [], "{} in {language}", message.id);
    text
}

/// In English, once it has been checked in the other languages.
pub(super) fn english(message: &Message) -> String {
    let [english, ..] = BUNDLES.each_ref().map(|bundle| format(bundle, message));
    english
}

pub(super) fn check_text(id: &'static str, names: &[&'static str]) {
    let values = names.iter().map(|name| (*name, Value::Number(2))).collect();
    assert_ne!(english(&Message { id, values }), "");
}

#[derive(Clone)]
pub(super) struct Lab {
    pub(super) cluster: Cluster,
}

impl Lab {
    /// The workers `node-1` and `node-2`, and a control plane that has no Node.
    pub(super) fn new() -> Self {
        static LAB: LazyLock<Lab> = LazyLock::new(|| Lab::with(|_| {}));
        LAB.clone()
    }

    /// Like [`Self::new`], with changes to the spec. Booting is most of the work of a test, so
    /// keep a lab that several need in a `LazyLock`, and clone it.
    pub(super) fn with(change: impl FnOnce(&mut ClusterSpec)) -> Self {
        let mut spec = ClusterSpec {
            control_planes: 1,
            control_plane_nodes: false,
            nodes: vec![NodePool { count: 2, ..NodePool::default() }],
            ..ClusterSpec::default()
        };
        change(&mut spec);

        let catalogue = Arc::new(Catalogue::built_in().unwrap());
        let mut lab =
            Self { cluster: Cluster::boot(spec, catalogue, Seed(1), Recording::On).unwrap() };
        lab.wait(25);
        lab
    }

    pub(super) fn wait(&mut self, seconds: u64) {
        self.cluster.run_until(self.cluster.now() + SimDuration::from_secs(seconds));
    }

    pub(super) fn fault(&mut self, fault: Fault) {
        self.cluster.preview(&fault).unwrap();
        self.cluster.submit(Input::Fault(fault));
        self.cluster.run_until(self.cluster.now());
    }

    /// Runs a script on the workstation, and returns its exit code and what it has printed.
    pub(super) fn try_sh(&mut self, text: &str) -> (i32, String) {
        let workstation = self.cluster.workstation();
        let number = (1..).find(|number| workstation.script(*number).is_none()).unwrap();
        let text = format!("set -e; {text}");
        self.cluster.submit(Input::Script(ScriptInput { number, text, ..Default::default() }));

        let end = self.cluster.now() + SimDuration::from_secs(600);
        loop {
            self.cluster.step();
            let script = self.cluster.workstation().script(number);
            if let Some((code, script)) = script.and_then(|it| Some((it.exit_code()?, it))) {
                return (code, String::from_utf8_lossy(script.output()).into_owned());
            }
            assert!(self.cluster.now() < end, "the script does not end");
        }
    }

    /// The same for a script that has to succeed.
    #[track_caller]
    pub(super) fn sh(&mut self, text: &str) -> String {
        let (code, output) = self.try_sh(text);
        assert_eq!(code, 0, "{text}\n{output}");
        output
    }

    #[track_caller]
    pub(super) fn apply(&mut self, manifests: &str) {
        self.sh(&format!("kubectl apply -f - <<'END_OF_MANIFESTS'\n{manifests}\nEND_OF_MANIFESTS"));
    }

    /// `KIND/NAME [-n NAMESPACE]`, or whatever else `why` takes. The name of a Pod may be the
    /// beginning of one.
    #[track_caller]
    pub(super) fn why(&self, text: &str) -> String {
        let (text, namespace) = text.split_once(" -n ").unwrap_or((text, "default"));
        let find = |text: &str| Subject::find(&self.cluster, text, namespace, Source::Outside);
        let subject = find(text).or_else(|error| match error {
            super::SubjectError::NotFound { near: Some(near), .. } => find(&near),
            other => Err(other),
        });
        self.why_of(&subject.unwrap())
    }

    /// The diagnosis, with the trial of each remedy.
    pub(super) fn why_of(&self, subject: &Subject) -> String {
        let diagnosis = super::answer(&self.cluster, subject);
        let mut text = format!("{:?}\n", diagnosis.health);
        for link in &diagnosis.links {
            writeln!(text, "{}: {}", link.subject, english(&link.finding)).unwrap();
        }
        for note in &diagnosis.notes {
            writeln!(text, "note: {}", english(note)).unwrap();
        }
        if let Some(root) = &diagnosis.root {
            writeln!(text, "root: {}", self.root_text(root)).unwrap();
        }

        for remedy in &diagnosis.remedies {
            writeln!(text, "remedy: {}", english(&remedy.advice)).unwrap();
            if let Some(loss) = remedy.loss() {
                writeln!(text, "  gives up: {}", english(loss)).unwrap();
            }
            match &remedy.change {
                _ if let Some(edit) = remedy.edit() => {
                    for hunk in &edit.hunks {
                        writeln!(text, "  {}:{}", edit.file, hunk.start + 1).unwrap();
                        hunk.old.iter().for_each(|line| writeln!(text, "  -{line}").unwrap());
                        hunk.new.iter().for_each(|line| writeln!(text, "  +{line}").unwrap());
                    }
                    edit.commands.lines().for_each(|line| writeln!(text, "  $ {line}").unwrap());
                }
                Some(Change::Commands(commands)) => {
                    commands.lines().for_each(|line| writeln!(text, "  $ {line}").unwrap());
                }
                Some(Change::Repair(it)) => {
                    writeln!(text, "  {} {}", it.name(), it.target()).unwrap()
                }
                Some(Change::Wait) | None => {}
            }
            if let Some(trial) = Trial::begin(&self.cluster, subject, remedy) {
                writeln!(text, "  {}", outcome_text(&trial.finish())).unwrap();
            }
        }
        text
    }

    fn root_text(&self, root: &Root) -> String {
        match &root.culprit {
            Culprit::Field(field) => {
                let value = field.value(&self.cluster);
                let value = value.map_or("absent".to_owned(), |value| value.to_string());
                format!("{} {} = {value}", field.object, field.path())
            }
            Culprit::Deletion(key) => format!("the deletion of {key}"),
            Culprit::File { machine, path } => format!("{machine}:{path}"),
            Culprit::Action(id) => {
                let cause = self.cluster.trace().get(*id).unwrap();
                let text = if cause.object.is_empty() { &cause.text } else { &cause.object };
                format!("{} {} {text}", cause.actor, cause.verb)
            }
        }
    }
}

fn outcome_text(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Cured { after } => format!("cured after {}s", after.as_secs()),
        Outcome::NotCured { cause, .. } => {
            format!("NOT CURED: {}: {}", cause.subject, english(&cause.finding))
        }
        Outcome::Failed { message } => format!("FAILED: {message}"),
        Outcome::TooMuchWork => "TOO MUCH WORK".to_owned(),
    }
}
