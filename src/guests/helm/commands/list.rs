//! `helm list` and `helm history`.
//!
//! Source: helm's `pkg/action/list.go`.

use podlab_engine::{Sort, SortedMap};
use podlab_gotemplate::Value;
use podlab_kubectl::Session;
use podlab_model::selector::{Labels, Selector};

use crate::cluster::storage;
use crate::error::{Result, bail, error};
use crate::flags::{Flags, count};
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

pub(super) fn releases(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let namespace = if flags.all_namespaces { "".into() } else { session.namespace() };
    let all = storage::all(session, &namespace)?;

    let mut releases = choose(flags, &all)?;
    if flags.date {
        releases.stable_sort_by_key(|release| release.last_deployed);
    }
    if flags.reverse {
        releases.reverse();
    }

    let most = Some(count(flags.max)).filter(|most| *most > 0).unwrap_or(usize::MAX);
    let shown: Vec<&Release> = releases.into_iter().skip(count(flags.offset)).take(most).collect();
    if flags.short {
        let names = output::structured(flags, &|| {
            Value::list(shown.iter().map(|release| release.name.as_str().into()).collect())
        });
        session.out(&names.unwrap_or_else(|| {
            shown.iter().map(|release| format!("{}\n", release.name)).collect()
        }));
        return Ok(());
    }

    let layout = flags.time_format.get().unwrap_or(clock::STRING);
    let rows: Vec<_> = shown.iter().map(|release| release_row(release, layout)).collect();
    session.out(&output::rows(flags, &RELEASE_COLUMNS, &rows));
    Ok(())
}

/// The last revisions that the flags ask for, by name.
fn choose<'r>(flags: &Flags, all: &'r [Release]) -> Result<Vec<&'r Release>> {
    // Each flag chooses the statuses whose names start like its own.
    let wanted = [
        (flags.deployed, "deployed"),
        (flags.failed, "failed"),
        (flags.pending, "pending"),
        (flags.superseded, "superseded"),
        (flags.uninstalled, "uninstalled"),
        (flags.uninstalling, "uninstalling"),
    ];
    let statuses: Vec<&str> =
        wanted.into_iter().filter_map(|(is_on, name)| is_on.then_some(name)).collect();
    // It is a list only for `helm test`.
    let filter = flags.filter.all().last();
    let filter = filter.map(|pattern| go_regex::compile(pattern)).transpose().map_err(error)?;
    let selector = Selector::parse(flags.selector.or_empty()).map_err(error)?;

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
    let flags = helm.flags;
    let name = &flags.operands[0];
    if release::check_name(name).is_err() {
        bail!("release name is invalid: {name}");
    }

    let history = storage::history(session, name)?;
    if history.is_empty() {
        bail!("{}", storage::NOT_FOUND);
    }

    let layout =
        if flags.output.or_empty() == "table" { clock::ANSIC } else { clock::RFC3339_NANO };
    let shown = &history[history.len().saturating_sub(count(flags.max))..];
    let rows: Vec<_> = shown.iter().map(|release| history_row(release, layout)).collect();
    session.out(&output::rows(flags, &HISTORY_COLUMNS, &rows));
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
