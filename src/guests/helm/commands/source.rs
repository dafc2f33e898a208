//! Finds the chart that an operand names: a folder, an archive, an address, or `REPOSITORY/NAME`.
//!
//! Source: `LocateChart` in helm's `pkg/action/install.go`, and `pkg/downloader`.

use podlab_kubectl::Session;

use crate::chart::Chart;
use crate::encoding::text_of;
use crate::error::{Context, Result, bail, log_line};
use crate::{Helm, index, path};

pub(super) fn load(helm: &Helm<'_>, session: &mut Session<'_>, name: &str) -> Result<Chart> {
    let name = name.trim();
    if !helm.flags.repo.is_given() {
        if helm.files.exists(name) {
            return Chart::load(&helm.files, &helm.files.absolute(name));
        }
        if name.starts_with(['/', '.']) {
            bail!("path {name:?} not found");
        }
    }

    let url = find_url(helm, session, name)?;
    Chart::from_archive(path::base(&url), &helm.files.fetch(&url)?)
}

/// The address of the archive.
pub(super) fn find_url(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    reference: &str,
) -> Result<String> {
    let flags = helm.flags;
    let range = match flags.version.or_empty().trim() {
        "" if flags.devel => ">0.0.0-0",
        given => given,
    };

    // Of registries, there are only those that stand for a repository of podlab's.
    let registry = reference.strip_prefix("oci://").and_then(|rest| rest.rsplit_once('/'));
    if let Some((registry, name)) = registry {
        let url = format!("https://{registry}");
        let is_known = is_built_in(&index::below(&url, "index.yaml"));
        let index = is_known.then(|| helm.remote_index(&url).ok()).flatten();
        let listed =
            index.and_then(|it| Some(index::archive_url(&url, it.find(name, range).ok()?)));
        return Ok(listed.or_else(|| pinned(&url, name, range)).unwrap_or(reference.to_owned()));
    }

    if let Some(url) = flags.repo.get() {
        if let Some(archive) = pinned(url, reference, range) {
            return Ok(archive);
        }
        return match helm.remote_index(url)?.find(reference, range) {
            Ok(entry) => Ok(index::archive_url(url, entry)),
            Err(_) if range.is_empty() => {
                bail!("chart {reference:?} not found in {url} repository")
            }
            Err(_) => bail!("chart {reference:?} version {range:?} not found in {url} repository"),
        };
    }
    if reference.contains("://") {
        return Ok(reference.to_owned());
    }

    let Some((repository, name)) = reference.split_once('/') else {
        bail!("non-absolute URLs should be in form of repo_name/path_to_chart, got: {reference}")
    };
    let Some(known) = helm.repositories()?.into_iter().find(|known| known.name == repository)
    else {
        bail!("repo {repository} not found")
    };

    let index =
        helm.cached_index(repository).context("no cached repo found. (try 'helm repo update')")?;
    if index.find(name, range).is_err()
        && let Some(archive) = pinned(&known.url, name, range)
    {
        return Ok(archive);
    }
    let entry = index.find(name, range).context(&format!(
        "chart {name:?} matching {range} not found in {repository} index. (try 'helm repo update')"
    ))?;

    let selected = text_of(&entry["version"]);
    if !range.is_empty() && selected != range {
        let attributes = [("chart", name), ("requested", range), ("selected", selected)];
        session.err(&log_line(
            "WARN",
            "unable to find exact version requested; falling back to closest available version",
            &attributes,
        ));
    }
    Ok(index::archive_url(&known.url, entry))
}

/// The archive of an exact version, which podlab's repositories have without listing it.
fn pinned(repository: &str, name: &str, version: &str) -> Option<String> {
    let url = index::below(repository, &format!("{name}-{version}.tgz"));
    is_built_in(&url).then_some(url)
}

/// Asking the host for an address that was only guessed would offer it to the user as a download.
fn is_built_in(url: &str) -> bool {
    crate::Repositories::default().fetch(url).is_ok()
}
