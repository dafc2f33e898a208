//! `helm list` and `helm history`.
//!
//! Source: helm's `pkg/action/list.go`.

use podlab_engine::{Sort, SortedMap};
use podlab_gotemplate::Value;
use podlab_kubectl::Session;
use podlab_model::selector::{Labels, Selector};

use crate::arguments::Arguments;
use crate::cluster::storage;
use crate::error::{Result, bail, error};
use crate::output::{self, Column};
use crate::release::{self, Release};
use crate::{Helm, clock, go_regex};

const RELEASE_COLUMNS: [Column; 7] = [
    ("NAME", "name"),
    ("NAMESPACE", "namespace"),
    ("REVISION", "revision"),
    ("UPDATED", "updated"),
    ("STATUS", "status"),
    ("CHART", "chart"),
    ("APP VERSION", "app_version"),
];

const HISTORY_COLUMNS: [Column; 6] = [
    ("REVISION", "revision"),
    ("UPDATED", "updated"),
    ("STATUS", "status"),
    ("CHART", "chart"),
    ("APP VERSION", "app_version"),
    ("DESCRIPTION", "description"),
];

/// Flags that choose the statuses whose names start like theirs.
const STATUS_FLAGS: [&str; 6] =
    ["deployed", "failed", "pending", "superseded", "uninstalled", "uninstalling"];

pub(super) fn releases(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let arguments = helm.arguments;
    let namespace = if arguments.is_on("all-namespaces") { "".into() } else { session.namespace() };
    let all = storage::all(session, &namespace)?;

    let mut releases = choose(arguments, &all)?;
    if arguments.is_on("date") {
        releases.stable_sort_by_key(|release| release.last_deployed);
    }
    if arguments.is_on("reverse") {
        releases.reverse();
    }

    let most = Some(arguments.count("max")).filter(|most| *most > 0).unwrap_or(usize::MAX);
    let shown: Vec<&Release> =
        releases.into_iter().skip(arguments.count("offset")).take(most).collect();
    if arguments.is_on("short") {
        let names = output::structured(arguments, &|| {
            Value::list(shown.iter().map(|release| release.name.as_str().into()).collect())
        });
        session.out(&names.unwrap_or_else(|| {
            shown.iter().map(|release| format!("{}\n", release.name)).collect()
        }));
        return Ok(());
    }

    let layout = arguments.given("time-format").unwrap_or(clock::STRING);
    let rows: Vec<_> = shown.iter().map(|release| release_row(release, layout)).collect();
    session.out(&output::rows(arguments, &RELEASE_COLUMNS, &rows));
    Ok(())
}

/// The last revisions that the flags ask for, by name.
fn choose<'r>(arguments: &Arguments, all: &'r [Release]) -> Result<Vec<&'r Release>> {
    let statuses: Vec<&str> =
        STATUS_FLAGS.into_iter().filter(|flag| arguments.is_on(flag)).collect();
    let filter = arguments.given("filter").map(go_regex::compile).transpose().map_err(error)?;
    let selector = Selector::parse(arguments.text("selector")).map_err(error)?;

    // Later revisions replace earlier ones, unless those are what is wanted.
    let mut latest = SortedMap::new();
    for release in all {
        let revision = if statuses == ["superseded"] { release.revision } else { 0 };
        latest.insert((&release.name, &release.namespace, revision), release);
    }

    let chosen = latest.into_values().filter(|release| {
        let mut labels = Labels::new();
        labels.extend(release.labels.iter().map(|(key, value)| (key.clone(), value.clone())));

        (statuses.is_empty()
            || statuses.iter().any(|status| release.status.name().starts_with(status)))
            && filter.as_ref().is_none_or(|filter| filter.is_match(&release.name))
            && selector.matches(&labels)
    });
    Ok(chosen.collect())
}

fn release_row(release: &Release, layout: &str) -> Vec<Value> {
    vec![
        release.name.as_str().into(),
        release.namespace.as_str().into(),
        release.revision.to_string().into(),
        clock::format(release.last_deployed, layout).into(),
        release.status.name().into(),
        release.chart_label().into(),
        release.chart.metadata.text("appVersion").into(),
    ]
}

pub(super) fn history(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let arguments = helm.arguments;
    let name = &arguments.operands[0];
    if release::check_name(name).is_err() {
        bail!("release name is invalid: {name}");
    }

    let history = storage::history(session, name)?;
    if history.is_empty() {
        bail!("{}", storage::NOT_FOUND);
    }

    let layout =
        if arguments.text("output") == "table" { clock::ANSIC } else { clock::RFC3339_NANO };
    let shown = &history[history.len().saturating_sub(arguments.count("max"))..];
    let rows: Vec<_> = shown.iter().map(|release| history_row(release, layout)).collect();
    session.out(&output::rows(arguments, &HISTORY_COLUMNS, &rows));
    Ok(())
}

fn history_row(release: &Release, layout: &str) -> Vec<Value> {
    vec![
        Value::Int(release.revision),
        clock::format(release.last_deployed, layout).into(),
        release.status.name().into(),
        release.chart_label().into(),
        release.chart.metadata.text("appVersion").into(),
        release.description.as_str().into(),
    ]
}
