//! Reads what kubectl and helm have said: which refusals are mistakes, and which are podlab's limits.

use podlab_app::locale::Locale;
use podlab_app::plain::why::blocks;
use podlab_app::why::{Reader, row};
use podlab_engine::SortedSet;
use podlab_explain::diagnosis::{Overwritten, Slip};
use podlab_import::as_written::{Preparation, Way};
use podlab_scenario::own_manifests::Rejection;
use serde_json::Value;

use super::item::{Item, Limits, Problem, Severity, Status};
use crate::applied_folder::{Applied, AppliedFolder, NO_SUCH_KIND, is_success};

/// Such a warning names a limit of podlab. A real server would not send it.
const OWN_WARNING: &str = "Warning: podlab:";
const NEEDS_INTERNET: &str =
    "It needs files from the internet, and `podlab check` downloads nothing.";
/// Words of errors that are no mistakes in the files, each with what to say about it.
const OBSTACLES: [(&str, &str); 5] = [
    ("not modelled by podlab", "Build it with the real program, and check its output."),
    (" is on the internet", NEEDS_INTERNET),
    ("the workstation has no internet", NEEDS_INTERNET),
    (
        "but missing in charts/ directory",
        "Run `helm dependency build` for the chart, and check again.",
    ),
    (
        "execution error at (",
        "The chart requires values. Add them to a values-NAME.yaml file in its folder.",
    ),
];

pub(super) fn preparations(folder: &AppliedFolder<'_>, limits: &mut Limits) -> Vec<Item> {
    let mut items = Vec::new();
    for prepared in &folder.prepared {
        if let Preparation::Namespace { is_in_repository: false, .. } = prepared {
            let command = prepared.command();
            let item = Item::error(prepared.to_string(), "namespace-missing", prepared.to_string());
            items.push(item.saying([
                "Some objects use this namespace, but no file creates it.".to_owned(),
                format!(
                    "Add a manifest for it, or run `{command}` first, as podlab did to continue."
                ),
            ]));
        } else {
            limits.assumed.insert(prepared.to_string());
        }
    }
    items
}

pub(super) fn commands(
    folder: &AppliedFolder<'_>,
    locale: &Locale,
    limits: &mut Limits,
) -> Vec<Item> {
    let mut told = SortedSet::new();
    let mut items = Vec::new();
    for applied in &folder.applied {
        let warnings = applied.first_output.lines().filter(|line| line.starts_with("Warning:"));
        let warnings =
            Vec::from_iter(warnings.filter(|line| told.insert(*line)).map(str::to_owned));

        let mut item = command(folder, applied, locale, limits);
        let of_server = warnings.iter().filter(|it| !it.starts_with(OWN_WARNING));
        let cause = String::from_iter(of_server.map(String::as_str));
        if item.status == Status::Passed && !cause.is_empty() {
            item = Item::warning(item.what, "server-warning", cause);
        }
        // A refusal has slips of its own, which may be these.
        let is_refused = item.has(Severity::Error);
        let rejections =
            if is_refused { rejections(folder, applied, &item, locale) } else { Vec::new() };
        if rejections.is_empty() {
            items.push(item.saying(warnings));
        } else {
            let first = items.len();
            items.extend(rejections);
            items[first].lines.extend(warnings);
        }

        let lost = folder.way.overwritten(&applied.source).filter(|_| !is_refused);
        items.extend(lost.map(|it| overwritten(folder, it, locale)));
    }
    items
}

/// One item for each object of a plain file that the API server has rejected, as `run` lists them.
fn rejections(
    folder: &AppliedFolder<'_>,
    applied: &Applied,
    refused: &Item,
    locale: &Locale,
) -> Vec<Item> {
    if !applied.source.is_file() {
        return Vec::new();
    }
    let is_skipped = |object: &Value| folder.way.lacks_kind_of(object);
    let all = Rejection::all_in(folder.run.cluster(), applied.source.path(), &is_skipped);
    let is_single = all.len() == 1;

    let item = |rejection: Rejection| {
        let mut lines = if is_single {
            Vec::from_iter(applied.errors().into_iter().map(str::to_owned))
        } else {
            vec![rejection.message.clone()]
        };
        lines.extend(notes(folder, &rejection.slips, locale));
        if let Some(found) = &rejection.diagnosis {
            let findings = [&found.cause().finding].into_iter().chain(&found.notes);
            lines.extend(
                findings
                    .chain(found.remedies.first().map(|remedy| &remedy.advice))
                    .map(|finding| locale.finding(finding)),
            );
        }

        let cause = format!("{} {}", rejection.place, rejection.name());
        let status = if is_single {
            refused.status.clone()
        } else {
            Status::Found(Problem { severity: Severity::Error, cause })
        };
        Item { status, lines, place: Some(rejection.place), ..refused.clone() }
    };
    all.into_iter().map(item).collect()
}

fn overwritten(folder: &AppliedFolder<'_>, lost: &Overwritten, locale: &Locale) -> Item {
    let Slip { file, finding, .. } = &lost.slip;
    let cause = format!("{finding:?}");
    let item = match lost.object {
        Some(_) => Item::error(format!("{file} lacks a line \"---\""), finding.id, cause),
        None => Item::warning(format!("{file} has a key twice"), finding.id, cause),
    };
    item.at([finding]).saying(notes(folder, std::slice::from_ref(&lost.slip), locale))
}

fn notes(folder: &AppliedFolder<'_>, slips: &[Slip], locale: &Locale) -> Vec<String> {
    let run = &folder.run;
    let reader = Reader { cluster: run.cluster(), locale, arrived_at: run.lesson().arrived_at() };
    let rows = row::of_slips(slips, locale).into_iter();
    rows.flat_map(|row| blocks(&reader, row)).map(|block| block.to_string()).collect()
}

pub(super) fn defined_twice(way: &Way) -> impl Iterator<Item = Item> {
    way.defined_twice().into_iter().map(|(name, source)| {
        let what = format!("{name} is defined twice");
        let detail = format!("`{}` replaced its first definition.", source.command());
        Item::error(what.clone(), "defined-twice", what).saying([detail])
    })
}

fn command(
    folder: &AppliedFolder<'_>,
    applied: &Applied,
    locale: &Locale,
    limits: &mut Limits,
) -> Item {
    let command = applied.source.command();
    let Some(output) = &applied.error else { return Item::new(command, Status::Passed) };

    limits.unknown_kinds.extend(applied.skipped_kinds());
    let errors = applied.errors();
    if errors.is_empty() {
        let status = if output.lines().any(is_success) { Status::Passed } else { Status::LeftOut };
        return Item::new(command, status);
    }

    let untried =
        |lines: [&str; 2]| Item::new(&command, Status::Untried).saying(lines.map(str::to_owned));
    for (words, advice) in OBSTACLES {
        if let Some(line) = errors.iter().find(|line| line.contains(words)) {
            return untried([line, advice]);
        }
    }
    if let Some(line) = folder.way.template_line(&applied.source, output) {
        return untried(["It is a template. Fill it in, and check the result:", &line]);
    }

    // A namespace that no file has was created beforehand.
    let lacks_namespace = |line: &&str| {
        let namespaces = folder.way.objects().filter(|it| it["kind"] == "Namespace");
        namespaces
            .map(|it| format!("namespaces {} not found", it["metadata"]["name"]))
            .any(|end| line.ends_with(&end))
    };
    if errors.iter().all(lacks_namespace) {
        return Item::new(format!("{command} needs a namespace that was refused"), Status::Blocked);
    }

    // A version that Kubernetes has removed is one cause, however many files have it.
    let causes = errors.iter().map(|line| match line.split_once(NO_SUCH_KIND) {
        Some((_, kind_and_version)) => kind_and_version.to_owned(),
        None => applied.source.without_path(line),
    });
    let cause = String::from_iter(SortedSet::from_iter(causes));
    Item::error(command, "refused", cause)
        .at(applied.slips.iter().map(|it| &it.finding))
        .saying(errors.into_iter().map(str::to_owned))
        .saying(notes(folder, &applied.slips, locale))
}
