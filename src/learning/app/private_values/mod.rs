//! The values in a user's manifests, files and commands that the importer's allow-list does not
//! keep, and texts without them.

pub mod parts;
pub mod search;

use std::ops::Range;

use podlab_cluster::{Cluster, Input};
use podlab_engine::SortedSet;
use podlab_import::export::manifests;
use podlab_import::{AllowList, Withheld, is_place_of_credential};
use podlab_model::Kind;
use podlab_scenario::bundle::references;
use podlab_scenario::experiment::is_experiment;
use podlab_scenario::own_files::own_path;
use podlab_scenario::secrets::HIDDEN;
use podlab_scenario::{Scenario, catalog, failure};
use podlab_session::Session;
use podlab_session::recording::typed_lines;
use serde_json::{Value, json};

use crate::locale;
use parts::{Part, documents_in};
use search::{Search, has_words, looks_encoded, words_in};

/// Words of kubectl and of scenarios that neither the allow-list nor podlab's texts have.
const SYNTAX_WORDS: &str = "generic docker-registry from-literal jsonpath custom-columns addNodes";

pub struct PrivateValues {
    list: AllowList,
    search: Search,
    /// The names and texts that the output has anyway.
    public: String,
}

/// What private values are looked for in.
#[derive(Clone, Default)]
pub(crate) struct Material {
    objects: Vec<Value>,
    files: Vec<(String, String)>,
    commands: Vec<String>,
}

impl Material {
    /// The parts of a scenario's text. One that is not valid YAML has none.
    pub(crate) fn in_text(text: &str) -> Self {
        let mut material = Self::default();
        parts::visit(&mut documents_in(text).unwrap_or_default(), &mut |part| match part {
            Part::Object(object) => material.objects.push(object.take()),
            Part::File { name, text } => material.files.push((name.to_owned(), text.clone())),
            Part::Command(line) => material.commands.push(line.to_owned()),
        });
        material
    }

    /// The files of a sandbox may be a whole repository. What has been applied of them is in the
    /// cluster, and only a command can show the others.
    pub(crate) fn in_scenario(scenario: &Scenario, typed: &[String]) -> Self {
        let mut material = Self::in_text(&scenario.text);
        if !is_experiment(scenario) {
            material.files.retain(|(path, _)| is_named(path, typed));
        }
        material
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.objects.extend(other.objects);
        self.files.extend(other.files);
        self.commands.extend(other.commands);
    }

    pub(crate) fn add_cluster(&mut self, cluster: &Cluster) {
        self.objects.extend(manifests(cluster));
    }

    pub(crate) fn without_commands(self) -> Self {
        Self { commands: Vec::new(), ..self }
    }

    /// An allow-list that knows the names in this material, and has seen nothing yet.
    fn allow_list(&self) -> AllowList {
        let in_files = self.files.iter().flat_map(|(_, text)| AllowList::objects_in(text));
        AllowList::new(&mut Vec::from_iter(self.objects.iter().cloned().chain(in_files)))
    }

    fn pass_through(mut self, list: &mut AllowList) {
        self.objects.iter_mut().for_each(|object| list.redact_object(object));
        for (name, text) in &self.files {
            drop(list.redact_file(name, text));
        }
        self.commands.iter().for_each(|line| list.examine_command(line));
    }
}

fn is_named(path: &str, commands: &[String]) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    !name.is_empty() && commands.iter().any(|line| line.contains(name))
}

/// The files that have come from the user's computer during a session, with their contents.
pub(crate) fn own_files(session: &Session) -> impl Iterator<Item = (&str, &[u8])> {
    session.learner_inputs().filter_map(|entry| match &entry.input {
        Input::WriteFile { name, bytes } => Some((own_path(name)?, bytes.as_slice())),
        _ => None,
    })
}

impl PrivateValues {
    /// For the report of a run that begins with this cluster.
    #[must_use]
    pub fn of_run(scenario: &Scenario, start: &Cluster) -> Self {
        let mut material = Material::in_scenario(scenario, &[]);
        material.add_cluster(start);
        Self::for_report(scenario, material)
    }

    /// Like [`Self::of_run`], with all that the user has brought into the session.
    #[must_use]
    pub(crate) fn of_session(session: &Session, start: &Cluster) -> Self {
        let typed = typed_lines(session);
        let mut material = Material::in_scenario(session.scenario(), &typed);
        material.add_cluster(start);
        material.add_cluster(session.cluster());

        let files = own_files(session).filter(|(path, _)| is_named(path, &typed));
        let as_text = |bytes| String::from_utf8_lossy(bytes).into_owned();
        material.files.extend(files.map(|(path, bytes)| (path.to_owned(), as_text(bytes))));
        material.commands.extend(typed);
        Self::for_report(session.scenario(), material)
    }

    /// For the report of an error in these files, which are given by name and need not be valid.
    #[must_use]
    pub fn of_files(files: Vec<(String, String)>) -> Self {
        let mut material = Material::default();
        for (_, text) in &files {
            material.add(Material::in_text(text));
        }

        let mut list = material.allow_list();
        material.pass_through(&mut list);
        // What is rejected may be a number, or stand in no field that the allow-list knows.
        for (name, text) in &files {
            drop(list.redact_text(name, text));
        }
        let names = Vec::from_iter(files.into_iter().map(|(name, _)| name));
        Self::with_list(list, &names.join("\n"))
    }

    fn for_report(scenario: &Scenario, material: Material) -> Self {
        // What comes with podlab is public, whatever else has its name.
        let built_in =
            catalog::built_in_text(scenario.name()).map(Material::in_text).unwrap_or_default();

        let mut public = Vec::from_iter(references::paths(scenario));
        public.extend([scenario.source.to_string(), scenario.name().to_owned()]);
        public.push(json!(scenario.spec().title).to_string());
        public.extend(scenario.spec().variants.iter().map(|it| it.name.clone()));
        Self::new(material, built_in, &public.join("\n"), &|_| true)
    }

    /// Takes the values of `material` that `is_private` accepts, except those that `exempt` has too.
    /// `public` has words that the output contains anyway.
    pub(crate) fn new(
        material: Material,
        exempt: Material,
        public: &str,
        is_private: &dyn Fn(&Withheld) -> bool,
    ) -> Self {
        let mut list = material.allow_list();
        exempt.pass_through(&mut list);
        let exempt = SortedSet::from_iter(list.withheld().into_iter().map(|it| it.value));

        material.pass_through(&mut list);
        list.restrict_to(&|withheld| !exempt.contains(&withheld.value) && is_private(withheld));
        Self::with_list(list, public)
    }

    fn with_list(list: AllowList, public: &str) -> Self {
        let mut words = vec![SYNTAX_WORDS, failure::BUILT_IN_TEXT, public];
        words.extend(list.names());
        for kind in Kind::all() {
            words.extend([kind.name(), kind.info().singular]);
        }

        let public = words.join("\n");
        Self { search: Search::new(list.withheld()), list, public }
    }

    /// Returns a text of a report without the values, their pieces, and whatever looks encoded.
    #[must_use]
    pub(crate) fn hide(&self, text: &str) -> String {
        if self.search.is_empty() {
            return text.to_owned();
        }

        let text = replaced(text, self.places_in(text).into_iter().map(|(at, _)| (at, HIDDEN)));
        let traces = words_in(&text).into_iter().filter(|at| {
            let word = &text[at.clone()];
            (looks_encoded(word) || self.search.has_trace_in(word)) && !self.is_public(word)
        });
        replaced(&text, traces.map(|at| (at, HIDDEN)))
    }

    pub(crate) fn with_placeholders(&self, text: &str) -> String {
        let places = self.places_in(text).into_iter();
        replaced(text, places.map(|(at, withheld)| (at, withheld.placeholder.as_str())))
    }

    pub(crate) fn are_in(&self, text: &str) -> bool {
        !self.places_in(text).is_empty()
    }

    /// Puts placeholders into the documents of a scenario.
    pub(crate) fn replace_in(&mut self, documents: &mut [Value]) {
        if self.search.is_empty() {
            return;
        }

        parts::visit(documents, &mut |part| match part {
            Part::Object(object) => self.list.redact_object(object),
            Part::File { name, text } => *text = self.list.redact_file(name, text),
            Part::Command(_) => {}
        });
        for document in documents {
            parts::visit_texts(document, &mut |text| *text = self.with_placeholders(text));
        }
    }

    /// A value such as `postgres` is an ordinary word too, and counts only where a password belongs.
    fn places_in(&self, text: &str) -> Vec<(Range<usize>, &Withheld)> {
        self.search.places_in(text, &|withheld, at| {
            !self.is_public(&withheld.value)
                || withheld.is_credential
                    && is_place_of_credential(&text[..at.start], &text[at.end..])
        })
    }

    fn is_public(&self, words: &str) -> bool {
        self.list.is_harmless(words)
            || has_words(&self.public, words)
            || locale::catalogues().any(|catalogue| has_words(catalogue, words))
    }
}

/// The places are in order.
fn replaced<'r>(text: &str, places: impl Iterator<Item = (Range<usize>, &'r str)>) -> String {
    let (mut result, mut done) = (String::new(), 0);
    for (place, replacement) in places {
        result.extend([&text[done..place.start], replacement]);
        done = place.end;
    }
    result + &text[done..]
}
