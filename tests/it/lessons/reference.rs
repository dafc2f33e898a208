//! Every manifest of the reference is applied to a sandbox of its own.

use podlab_scenario::glossary::{self, Entry};
use podlab_scenario::load::load;
use podlab_scenario::{Run, catalog};

use crate::harness::{kubectl, kubectl_with_stdin, lesson_start, sweep, wait};

/// The entries whose Pods show a failure or a wait, and what kubectl has to say of them.
const UNWELL: [(&str, &str); 5] = [
    ("crashloopbackoff", "0/1"),
    ("imagepullbackoff", "Image"),
    ("exit-code", "Error"),
    ("pending", "Pending"),
    ("oomkilled", "0/1"),
];

fn sandbox_for(entry: &Entry) -> Run {
    if entry.addons.is_empty() {
        return lesson_start("sandbox");
    }
    let addons = format!("addons: [{}, ", entry.addons.join(", "));
    let text = catalog::sandbox().unwrap().text.replacen("addons: [", &addons, 1);
    Run::open(load("sandbox.yaml", &text).unwrap().into(), 1).unwrap()
}

fn flaw(entry: &Entry) -> Option<String> {
    let cluster = &mut sandbox_for(entry).cluster().clone();
    let applied = kubectl_with_stdin(cluster, "apply -f -", entry.example().as_deref());
    if !applied.lines().all(|line| line.ends_with(" created")) {
        return Some(applied);
    }

    wait(cluster, 25);
    let pods = kubectl(cluster, "get pods --all-namespaces --no-headers");
    let is_well = |row: &str| {
        let columns: Vec<&str> = row.split_whitespace().collect();
        let (ready, wanted) = columns[2].split_once('/').unwrap();
        columns[3] == "Completed" || columns[3] == "Running" && ready == wanted
    };
    let unwell: Vec<&str> = pods.lines().filter(|row| !is_well(row)).collect();

    let is_as_meant = match UNWELL.iter().find(|(name, _)| *name == entry.name) {
        Some((_, status)) => unwell.iter().any(|row| row.contains(status)),
        None => unwell.is_empty(),
    };
    (!is_as_meant).then(|| unwell.join("\n"))
}

#[test]
fn every_manifest_is_accepted_without_a_warning_and_its_pods_do_what_the_entry_says() {
    let entries: Vec<&Entry> = glossary::entries().filter(|it| it.manifest.is_some()).collect();
    assert!(entries.len() > 70, "{}", entries.len());

    let tried = entries.into_iter().step_by(sweep(6, 1));
    let flaws = tried.filter_map(|entry| Some(format!("{}: {}", entry.name, flaw(entry)?)));
    let flaws: Vec<String> = flaws.collect();
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}
