//! The scenarios that come with podlab, embedded in the binary.

use std::sync::{Arc, LazyLock, OnceLock};

use serde_json::{Value, json};

use podlab_engine::Sort;
use podlab_model::yaml::{self, Place};

use super::course::Course;
use super::incident::{self, IncidentError, IncidentName};
use super::load::{LoadError, read};
use super::load_failure::LoadFailure;
use super::scenario::Scenario;
use super::size::Size;

/// The path and the text of every file in `scenarios/`, so that the binary needs nothing beside it.
pub const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The same for `scenarios/experiments/`.
pub const EXPERIMENT_FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/experiments.rs"));

/// Loads the experiments that come with podlab, in the order of their label `order`.
///
/// # Errors
/// When one does not load, which a test rules out.
pub fn experiments() -> Result<Vec<Arc<Scenario>>, LoadError> {
    let all = EXPERIMENT_FILES.iter().map(|(file, text)| read(file, text).map(Arc::new));
    let mut all = all.collect::<Result<Vec<_>, _>>()?;
    all.stable_sort_by_key(|experiment| experiment.order());
    Ok(all)
}

pub fn experiment_names() -> impl Iterator<Item = &'static str> {
    let files = EXPERIMENT_FILES.iter().filter_map(|(file, _)| file.rsplit('/').next());
    files.filter_map(|file| file.strip_suffix(".yaml"))
}

/// Loads every scenario that comes with podlab, in the order of the course.
///
/// # Errors
/// When one does not load, which a test rules out.
pub fn all() -> Result<Vec<Arc<Scenario>>, LoadError> {
    let indexes = Course::get().lessons().map(|name| index_of(name).expect("a test finds each"));
    indexes.map(lesson).collect()
}

/// The lesson, experiment, exam, on-call night, incident or sandbox of that name.
///
/// # Errors
/// When its application has no such incident.
pub fn find(name: &str) -> Result<Option<Arc<Scenario>>, LoadError> {
    match name {
        "sandbox" => return sandbox().map(Some),
        EMPTY_SANDBOX => return empty_sandbox().map(Some),
        LAB => return lab().map(Some),
        HARDEN => return read("harden.yaml", &HARDEN_TEXT).map(Arc::new).map(Some),
        "hall" => return hall().map(Some),
        _ => {}
    }
    if let Some(asked) = IncidentName::parse(name) {
        let failed =
            |error: IncidentError| LoadFailure::at(name, Place::START, "", error.to_string(), None);
        return incident::scenario(&asked).map(Some).map_err(|error| failed(error).into());
    }
    if let Some(drawn) = super::draw::find(name) {
        return Ok(Some(drawn));
    }

    if let Some((file, text)) = experiment_file(name) {
        return read(file, text).map(Arc::new).map(Some);
    }

    index_of(name).map(lesson).transpose()
}

/// Whether this is a lesson that comes with this podlab, word for word, in either size.
#[must_use]
pub fn has(scenario: &Scenario) -> bool {
    let Some(Ok(known)) = index_of(scenario.name()).map(lesson) else { return false };
    known.text == scenario.text
        || known.in_size(Size::Small).is_ok_and(|small| small.text == scenario.text)
}

/// The file of a lesson or an experiment as its author has written it, with its comments.
#[must_use]
pub fn text_of(name: &str) -> Option<&'static str> {
    if name == HARDEN {
        return Some(&HARDEN_TEXT);
    }
    let (_, text) = index_of(name).map(|index| FILES[index]).or_else(|| experiment_file(name))?;
    Some(text)
}

/// Like [`text_of`], and also for the lab and the sandboxes.
#[must_use]
pub fn built_in_text(name: &str) -> Option<&'static str> {
    match name {
        "sandbox" => Some(SANDBOX_TEXT),
        EMPTY_SANDBOX => Some(EMPTY_SANDBOX_TEXT),
        LAB => Some(LAB_TEXT),
        _ => text_of(name),
    }
}

fn experiment_file(name: &str) -> Option<(&'static str, &'static str)> {
    let wanted = format!("scenarios/experiments/{name}.yaml");
    EXPERIMENT_FILES.iter().copied().find(|(file, _)| *file == wanted)
}

fn index_of(name: &str) -> Option<usize> {
    let wanted = format!("scenarios/{name}.yaml");
    FILES.iter().position(|(file, _)| *file == wanted)
}

/// The scenario at that index of [`FILES`]. Each is parsed once, since all of them take half a
/// second in a debug build.
fn lesson(index: usize) -> Result<Arc<Scenario>, LoadError> {
    static PARSED: [OnceLock<Result<Arc<Scenario>, LoadError>>; FILES.len()] =
        [const { OnceLock::new() }; FILES.len()];

    let (file, text) = FILES[index];
    PARSED[index].get_or_init(|| read(file, text).map(Arc::new)).clone()
}

/// An empty cluster without a story, to try things in.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn sandbox() -> Result<Arc<Scenario>, LoadError> {
    read("sandbox.yaml", SANDBOX_TEXT).map(Arc::new)
}

const SANDBOX_TEXT: &str = include_str!("../../../assets/sandbox.yaml");
const EMPTY_SANDBOX_TEXT: &str = include_str!("../../../assets/empty-sandbox.yaml");
pub const EMPTY_SANDBOX: &str = "empty-sandbox";

/// A sandbox without workloads, in which tutorials and books can be followed.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn empty_sandbox() -> Result<Arc<Scenario>, LoadError> {
    read("empty-sandbox.yaml", EMPTY_SANDBOX_TEXT).map(Arc::new)
}

/// Whether this is one of podlab's two sandboxes, word for word.
#[must_use]
pub fn is_own_sandbox(scenario: &Scenario) -> bool {
    [SANDBOX_TEXT, EMPTY_SANDBOX_TEXT].contains(&&*scenario.text)
}

pub const LAB: &str = "lab";
const LAB_TEXT: &str = include_str!("../../../assets/lab.yaml");

/// Marks a scenario that runs the user's own application on the lab's machines.
pub const OWN_LAB_LABEL: &str = "podlab.dev/own-lab";

/// Whether `podlab lab PATH` has made this scenario.
#[must_use]
pub fn is_own_lab(scenario: &Scenario) -> bool {
    scenario.label(OWN_LAB_LABEL).is_some()
}

/// The lab's masters, nodes and network as a `spec.cluster`. The nodes have these images in place of
/// the shop's.
#[must_use]
pub fn lab_machines(images: &Value) -> Value {
    let documents = yaml::read("lab.yaml", LAB_TEXT).expect("a test loads it");
    let lab = &documents[0].value["spec"]["cluster"];

    let mut nodes = lab["nodes"].clone();
    for node in nodes.as_array_mut().expect("the lab lists its nodes") {
        node["images"] = images.clone();
    }
    json!({"controlPlanes": lab["controlPlanes"], "nodes": nodes, "network": lab["network"]})
}

pub const HARDEN: &str = "harden";
/// The lesson with the shop of the lab put in, so that its text is whole, as attempts store it.
static HARDEN_TEXT: LazyLock<String> =
    LazyLock::new(|| harden_text(include_str!("../../../assets/harden.yaml"), LAB_TEXT));

/// Puts the shop of a release's `lab.yaml` into its `harden.yaml`.
#[must_use]
pub fn harden_text(harden: &str, lab: &str) -> String {
    let place = |field| lab.find(field).expect("a test loads it");
    let shop = &lab[place("\n  cluster:")..place("\n  steps:")];
    harden.replace("\n  # The shop of lab.yaml is put here.", &naive(shop))
}

/// The lab's shop without what protects it, which is the learner's to add.
fn naive(shop: &str) -> String {
    let shared = shop.lines().filter(|line| !line.ends_with("# lab only"));
    Vec::from_iter(shared.map(|line| line.replace("# harden only: ", ""))).join("\n")
}

/// A small shop that has all that any [failure](crate::failure) needs.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn lab() -> Result<Arc<Scenario>, LoadError> {
    read("lab.yaml", LAB_TEXT).map(Arc::new)
}

/// The small cluster that the home screen plays its tour with.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn tour() -> Result<Arc<Scenario>, LoadError> {
    read("tour.yaml", include_str!("../../../assets/tour.yaml")).map(Arc::new)
}

/// A sandbox of 5,000 servers. It is no lesson, and too large to be tested with them.
///
/// # Errors
/// When it does not load, which a test rules out.
pub fn hall() -> Result<Arc<Scenario>, LoadError> {
    read("hall.yaml", include_str!("../../../assets/hall.yaml")).map(Arc::new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_scenario_is_forgotten() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios");
        let mut files: Vec<String> = std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| format!("scenarios/{}", entry.unwrap().file_name().to_string_lossy()))
            .filter(|path| !matches!(&**path, "scenarios/experiments" | "scenarios/README.md"))
            .collect();
        files.stable_sort();
        let mut known: Vec<&str> = FILES.iter().map(|(file, _)| *file).collect();
        known.stable_sort();
        assert_eq!(files, known);
    }

    #[test]
    fn every_scenario_is_called_like_its_file_and_is_in_the_course() {
        for ((file, _), scenario) in
            FILES.iter().zip(FILES.iter().map(|(file, text)| read(file, text).unwrap()))
        {
            assert_eq!(*file, format!("scenarios/{}.yaml", scenario.name()));
            assert!(Course::get().lessons().any(|name| name == scenario.name()), "{file}");
        }
    }
}
