//! `helm status`, and the report that other commands print of a release.
//!
//! Source: helm's `pkg/cmd/status.go`.

use jiff::Timestamp;
use podlab_engine::SimTime;
use podlab_gotemplate::Value;
use podlab_kubectl::Session;
use podlab_model::{Kind, Object};
use podlab_printers::table;
use podlab_printers::tabwriter::{self, Spacing};

use crate::cluster::objects::Resource;
use crate::cluster::{self, Discovery, manifest, storage};
use crate::encoding::{self, Table, text_of};
use crate::error::{Result, caught};
use crate::release::Release;
use crate::render::manifests::with_source;
use crate::values::{Coalescer, Nulls};
use crate::{Helm, clock, output};

const RELATED: &str = "v1/Pod(related)";

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let release = chosen_release(helm, session)?;
    let discovery = Discovery::ask(session)?;
    let resources = manifest::build(session, &discovery, &release.manifest, None)?;
    let found = session.try_each(&resources, fetch)?;

    // helm shows the groups in a random order; here they have that of the manifest.
    let mut groups: Vec<(&str, Vec<&Object>)> = Vec::new();
    for (title, object) in found.iter().flatten() {
        match groups.iter_mut().find(|(known, _)| known == title) {
            Some((_, objects)) => objects.push(object),
            None => groups.push((title, vec![object])),
        }
    }

    let as_value = || {
        let lists = groups.iter().map(|(title, objects)| {
            (
                *title,
                Value::list(
                    objects.iter().map(|object| encoding::to_value(&object.to_value())).collect(),
                ),
            )
        });
        release.to_value(Value::Nil, Value::map(lists.collect()))
    };
    let resources = groups
        .iter()
        .map(|(title, objects)| format!("==> {title}\n{}\n", rows(objects, session.now())))
        .collect();
    let report = Report { resources, has_notes: true, ..Report::default() };
    session
        .out(&output::structured(helm.flags, &as_value).map_or_else(|| report.text(&release), Ok)?);
    Ok(())
}

/// The release that the operand and `--revision` name.
pub(super) fn chosen_release(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<Release> {
    storage::revision(session, &helm.flags.operands[0], helm.flags.revision.unwrap_or(0))
}

/// An object and its Pods, each with the title of its group; nothing if it cannot be read.
fn fetch(session: &mut Session<'_>, resource: &Resource) -> Result<Vec<(String, Object)>> {
    let key = &resource.key;
    let Ok(Some(object)) = caught(cluster::get(session, key))? else { return Ok(Vec::new()) };
    let version = crate::path::base(text_of(&resource.body["apiVersion"]));
    let mut found = vec![(format!("{version}/{}", key.kind.name()), object)];

    let selector = &resource.body["spec"]["selector"];
    let labels = match key.kind.name() {
        "ReplicaSet" | "Deployment" | "StatefulSet" | "DaemonSet" | "Job" => {
            &selector["matchLabels"]
        }
        "ReplicationController" => selector,
        _ => return Ok(found),
    };
    if let Some(labels) = labels.as_object()
        && let Ok(pods) =
            caught(cluster::list(session, Kind::Pod, &key.namespace, &pairs(labels), ""))?
    {
        found.extend(pods.items.into_iter().map(|pod| (RELATED.to_owned(), pod)));
    }
    Ok(found)
}

/// `a=1,b=2`.
pub(super) fn pairs(table: &Table) -> String {
    table
        .iter()
        .map(|(key, value)| format!("{key}={}", text_of(value)))
        .collect::<Vec<_>>()
        .join(",")
}

/// As `kubectl get` shows objects of one kind.
fn rows(objects: &[&Object], now: SimTime) -> String {
    let columns = table::columns(objects[0].kind());
    let headings = columns.iter().map(|column| column.name.to_uppercase()).collect();

    let mut text = String::new();
    for cells in
        [headings].into_iter().chain(objects.iter().map(|object| table::cells(object, now)))
    {
        let shown: Vec<String> = cells
            .into_iter()
            .zip(columns)
            .filter(|(_, column)| !column.wide)
            .map(|(cell, _)| cell)
            .collect();
        text += &(shown.join("\t") + "\n");
    }
    tabwriter::align(&text, Spacing::TABLE)
}

/// Which parts a report has.
#[derive(Default)]
pub(super) struct Report {
    pub(super) has_chart: bool,
    /// The values, and with them hooks and manifest.
    pub(super) has_values: bool,
    pub(super) has_notes: bool,
    pub(super) resources: String,
}

impl Report {
    pub(super) fn text(&self, release: &Release) -> Result<String> {
        let Release { name, namespace, revision, description, .. } = release;
        let deployed = time(release.last_deployed);
        let status = release.status.name();
        let mut text = format!(
            "NAME: {name}\nLAST DEPLOYED: {deployed}\nNAMESPACE: {namespace}\nSTATUS: \
             {status}\nREVISION: {revision}\n"
        );

        if self.has_chart {
            text += &chart_lines(release);
        }
        text += &format!("DESCRIPTION: {description}\n");
        if !self.resources.is_empty() {
            text += &format!("RESOURCES:\n{}\n", self.resources);
        }
        text += &tests(release);

        if self.has_values {
            // Only a release that comes out of storage has null for no values.
            let given = if self.has_chart {
                given_values(release)
            } else {
                (*release.config).clone().into()
            };
            text += &format!("USER-SUPPLIED VALUES:\n{}\n", encoding::write_yaml(given));
            text += &format!("COMPUTED VALUES:\n{}\n", encoding::write_yaml(all_values(release)?));
        }
        if self.has_values || description.eq_ignore_ascii_case("Dry run complete") {
            text += &format!("HOOKS:\n{}MANIFEST:\n{}\n", hooks(release), release.manifest);
        }
        if self.has_notes && !release.notes.is_empty() {
            text += &format!("NOTES:\n{}\n", release.notes.trim());
        }
        Ok(text)
    }
}

pub(super) fn chart_lines(release: &Release) -> String {
    let metadata = &release.chart.metadata;
    format!(
        "CHART: {}\nVERSION: {}\nAPP_VERSION: {}\n",
        metadata.name(),
        metadata.version(),
        metadata.text("appVersion")
    )
}

pub(super) fn hooks(release: &Release) -> String {
    release.hooks.iter().map(|hook| with_source(&hook.path, &hook.manifest)).collect()
}

/// Null if there are none.
pub(super) fn given_values(release: &Release) -> serde_json::Value {
    Some((*release.config).clone()).filter(|config| !config.is_empty()).into()
}

pub(super) fn all_values(release: &Release) -> Result<serde_json::Value> {
    Ok(Coalescer::new(Nulls::Remove).chart(&release.chart, (*release.config).clone())?.into())
}

fn time(at: Timestamp) -> String {
    clock::format(at, clock::ANSIC)
}

fn tests(release: &Release) -> String {
    let mut tests = release.hooks.iter().filter(|hook| hook.is_for("test")).peekable();
    if tests.peek().is_none() {
        return "TEST SUITE: None\n".to_owned();
    }

    let runs = tests.filter_map(|hook| {
        let run = hook.last_run.as_ref()?;
        let completed = run.completed.map_or_else(|| "Mon Jan  1 00:00:00 0001".to_owned(), time);
        Some(format!(
            "TEST SUITE:     {}\nLast Started:   {}\nLast Completed: \
            {completed}\nPhase:          {}\n",
            hook.name,
            time(run.started),
            run.phase.name()
        ))
    });
    runs.collect()
}
