//! Releases as Secrets, one to each revision.
//!
//! Source: helm's `pkg/storage/storage.go` and `pkg/storage/driver/secrets.go`.

use std::sync::Arc;

use podlab_apiserver::{Body, Reason, Verb};
use podlab_engine::{Sort, SortedMap};
use podlab_kubectl::Session;
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::json;

use super::stage;
use crate::encoding::{self, text_of};
use crate::error::{Context, Result, bail, caught, error, log_line};
use crate::release::{Release, Status};

/// The labels that helm sets itself.
pub(crate) const SYSTEM_LABELS: [&str; 6] =
    ["name", "owner", "status", "version", "createdAt", "modifiedAt"];
pub(crate) const NOT_FOUND: &str = "release: not found";

/// Oldest first.
pub(crate) type History = Arc<Vec<Release>>;

fn key(release: &Release) -> ObjectKey {
    ObjectKey::new(
        Kind::Secret,
        release.namespace.as_str(),
        format!("sh.helm.release.v1.{}.v{}", release.name, release.revision),
    )
}

/// Every revision of every release; an empty namespace means all.
pub(crate) fn all(session: &mut Session<'_>, namespace: &str) -> Result<History> {
    query(session, namespace, "owner=helm", "list: failed to list")
}

/// The revisions of a release in the session's namespace; none if there is no such release.
pub(crate) fn history(session: &mut Session<'_>, name: &str) -> Result<History> {
    query(
        session,
        &session.namespace(),
        &format!("name={name},owner=helm"),
        "query: failed to query with labels",
    )
}

fn query(
    session: &mut Session<'_>,
    namespace: &str,
    labels: &str,
    context: &str,
) -> Result<History> {
    stage(session, &|session| {
        let secrets = match super::list(session, Kind::Secret, namespace, labels, "") {
            refused @ Err(podlab_kubectl::Failure::Server(_)) => refused.context(context),
            other => other,
        }?;

        // As in helm, a Secret that cannot be read is passed over.
        let mut releases: Vec<Release> = secrets.items.iter().filter_map(decode).collect();
        releases.stable_sort_by_key(|release| release.revision);
        Ok(Arc::new(releases))
    })
}

fn decode(secret: &Object) -> Option<Release> {
    let secret = secret.to_value();
    let mut labels = SortedMap::new();
    for (key, value) in secret["metadata"]["labels"].as_object()? {
        labels.insert(key.clone(), text_of(value).to_owned());
    }

    let data = encoding::decode_base64(text_of(&secret["data"]["release"]).as_bytes()).ok()?;
    Release::decode(&data, labels).ok()
}

/// One revision; the last for 0.
pub(crate) fn revision(session: &mut Session<'_>, name: &str, number: i64) -> Result<Release> {
    if crate::release::check_name(name).is_err() {
        bail!("releaseContent: Release name is invalid: {name}");
    }

    let history = history(session, name)?;
    history
        .iter()
        .rfind(|release| number <= 0 || release.revision == number)
        .cloned()
        .ok_or_else(|| error(NOT_FOUND))
}

pub(crate) fn create(session: &mut Session<'_>, release: &Release) -> Result<()> {
    match write(session, release, Verb::Create, "createdAt") {
        Err(failure) if failure.is(Reason::AlreadyExists) => bail!("release: already exists"),
        other => other.context("create: failed to create"),
    }
}

pub(crate) fn update(session: &mut Session<'_>, release: &Release) -> Result<()> {
    write(session, release, Verb::Update, "modifiedAt").context("update: failed to update")
}

/// Updates where there is something more important to report than a failure of that.
pub(crate) fn record(session: &mut Session<'_>, release: &Release) -> Result<()> {
    if let Err(failure) = caught(update(session, release))? {
        let attributes = [
            ("name", release.name.as_str()),
            ("revision", &release.revision.to_string()),
            ("error", &failure.message()),
        ];
        session.err(&log_line("WARN", "failed to update release", &attributes));
    }
    Ok(())
}

fn write(session: &mut Session<'_>, release: &Release, verb: Verb, time_label: &str) -> Result<()> {
    let key = key(release);
    let now = super::now(session).as_second();

    let response = super::call(session, verb, &key, &|request| {
        let own = release.labels.iter().filter(|(key, _)| !SYSTEM_LABELS.contains(&key.as_str()));
        let mut labels =
            encoding::table_of(&mut own.map(|(key, value)| (key.as_str(), value.as_str().into())));
        let system = [
            ("name", release.name.clone()),
            ("owner", "helm".to_owned()),
            ("status", release.status.name().to_owned()),
            ("version", release.revision.to_string()),
            (time_label, now.to_string()),
        ];
        labels.extend(system.map(|(key, value)| (key.to_owned(), value.into())));

        request.body = Body::Manifest(json!({
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": *key.name, "labels": labels},
            "type": "helm.sh/release.v1",
            "data": {"release": encoding::encode_base64(release.encode().as_bytes())},
        }));
    });
    response.map(drop)
}

pub(crate) fn delete(session: &mut Session<'_>, releases: &[Release]) -> Result<()> {
    session
        .try_each(releases, |session, release| {
            super::call(session, Verb::Delete, &key(release), &|_| {}).map(drop)
        })
        .map(drop)
}

/// Makes room for a new revision among `most`; 0 is no limit. The deployed one is always kept.
pub(crate) fn trim(session: &mut Session<'_>, history: &[Release], most: usize) -> Result<()> {
    stage(session, &|session| {
        let deployed = history
            .iter()
            .rfind(|release| release.status == Status::Deployed)
            .map(|release| release.revision);
        let surplus = if most == 0 { 0 } else { (history.len() + 1).saturating_sub(most) };
        let oldest =
            history.iter().filter(|release| Some(release.revision) != deployed).take(surplus);
        delete(session, &oldest.cloned().collect::<Vec<_>>())
    })
}

/// Marks the deployed revisions of a history as superseded, but for the one of this number.
pub(crate) fn supersede(session: &mut Session<'_>, history: &[Release], except: i64) -> Result<()> {
    let marked = session.try_each(history, |session, release| match release.status {
        Status::Deployed if release.revision != except => {
            record(session, &Release { status: Status::Superseded, ..release.clone() })
        }
        _ => Ok(()),
    });
    marked.map(drop)
}
