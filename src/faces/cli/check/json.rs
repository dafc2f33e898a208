//! The report of `podlab check` for programs, as `docs/reference/outputs.md` describes it.

use serde_json::{Value, json};

use podlab_app::outcome::problem::aspect_name;

use super::item::{Item, Limits, Outcome, Section, Severity, Status, Step, Tally};

pub(super) fn report(
    ways: &[Value],
    unread: &Section,
    limits: &Limits,
    tally: &Tally,
    outcome: Outcome,
) -> Value {
    json!({
        "result": outcome,
        "errors": tally.count(Severity::Error),
        "warnings": tally.count(Severity::Warning),
        "ways": ways,
        "unreadable": Vec::from_iter(unread.items.iter().map(|it| &it.what)),
        "assumed": Vec::from_iter(&limits.assumed),
        "unknownKinds": Vec::from_iter(&limits.unknown_kinds),
        "unusedFiles": Vec::from_iter(&limits.unused_files),
        "notModelled": Vec::from_iter(&limits.not_modelled),
        "standIns": Vec::from_iter(&limits.stand_ins),
    })
}

pub(super) fn way(name: &str, sections: &[Section]) -> Value {
    let items = sections.iter().flat_map(|it| it.items.iter().map(|one| item(it.step, one)));
    json!({"name": name, "items": Value::from_iter(items)})
}

fn item(step: Step, item: &Item) -> Value {
    let step = match step {
        Step::Read => "read",
        Step::Apply => "apply",
        Step::Start { .. } => "start",
        Step::Wake => "wake",
        Step::Keep => "keep",
        Step::Restart => "restart",
        Step::Drain => "drain",
    };
    let status = match &item.status {
        Status::Passed => json!("ok"),
        Status::Found(problem) => json!(problem.severity.name()),
        Status::Untried | Status::Blocked => json!("untried"),
        Status::Noted => json!("note"),
        Status::LeftOut => json!("left-out"),
    };
    let guess = item
        .guess
        .as_ref()
        .map(|guess| json!({"image": guess.image, "about": aspect_name(guess.about)}));
    json!({
        "step": step,
        "subject": item.what,
        "status": status,
        "reason": item.reason,
        "place": item.place.as_ref().map(|place| json!({"file": place.file, "line": place.line})),
        "guess": guess,
        "details": Vec::from_iter(item.lines.iter().flat_map(|it| it.lines())),
    })
}
