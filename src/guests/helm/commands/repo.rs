//! `helm repo`.

use podlab_kubectl::Session;

use crate::chart::Chart;
use crate::encoding::{self, items_of};
use crate::error::{Context, Result, bail};
use crate::index::{self, Index, Repository};
use crate::{Helm, output, path};

pub(super) fn add(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let [name, url] = &*helm.flags.operands else { unreachable!("the operands were counted") };
    if name.contains('/') {
        bail!("repository name ({name}) contains '/', please specify a different name without '/'");
    }

    let mut repositories = helm.repositories()?;
    let place = repositories.iter().position(|known| known.name == *name);
    if let Some(index) = place.filter(|_| !helm.flags.force_update) {
        if repositories[index].url != *url {
            bail!("repository name ({name}) already exists, please specify a different name");
        }
        session.line(&format!("{name:?} already exists with the same configuration, skipping"));
        return Ok(());
    }

    let repository = Repository { name: name.clone(), url: url.clone() };
    if !url.contains("://") {
        bail!("could not find protocol handler for: ");
    }
    helm.add_index(&repository).context(&index::unreachable_repository(url))?;

    match place {
        Some(index) => repositories[index] = repository,
        None => repositories.push(repository),
    }
    helm.save_repositories(&repositories)?;
    session.line(&format!("{name:?} has been added to your repositories"));
    Ok(())
}

pub(super) fn list(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let rows: Vec<_> = helm
        .repositories()?
        .into_iter()
        .map(|Repository { name, url }| vec![name.into(), url.into()])
        .collect();
    if rows.is_empty() && helm.flags.output.or_empty() == "table" {
        session.err_line("no repositories to show");
    } else {
        session.out(&output::rows(helm.flags, &[("NAME", "name"), ("URL", "url")], &rows));
    }
    Ok(())
}

pub(super) fn remove(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let mut repositories = helm.repositories()?;
    if repositories.is_empty() {
        bail!("no repositories configured");
    }

    for name in helm.flags.operands.iter() {
        let Some(index) = repositories.iter().position(|known| known.name == *name) else {
            bail!("no repo named {name:?} found")
        };
        repositories.remove(index);
        helm.save_repositories(&repositories)?;

        if helm.files.exists(&helm.index_file(name)) {
            helm.files.remove(&helm.index_file(name))?;
        }
        session.line(&format!("{name:?} has been removed from your repositories"));
    }
    Ok(())
}

pub(super) fn update(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let names = &helm.flags.operands;
    let mut repositories = helm.repositories()?;
    if repositories.is_empty() {
        bail!("no repositories found. You must add one before updating");
    }
    if let Some(name) =
        names.iter().find(|name| repositories.iter().all(|known| known.name != **name))
    {
        bail!("no repositories found matching '{name}'.  Nothing will be updated");
    }

    repositories.retain(|known| names.is_empty() || names.contains(&known.name));
    let failed = refresh_all(helm, session, &repositories);
    if !failed.is_empty() {
        bail!("failed to update the following repositories: [{}]", failed.join(" "));
    }
    session.line(UPDATE_COMPLETE);
    Ok(())
}

pub(super) const UPDATE_COMPLETE: &str = "Update Complete. ⎈Happy Helming!⎈";

/// Returns the addresses of those that failed.
pub(super) fn refresh_all(
    helm: &Helm<'_>,
    session: &mut Session<'_>,
    repositories: &[Repository],
) -> Vec<String> {
    session.line("Hang tight while we grab the latest from your chart repositories...");

    let mut failed = Vec::new();
    for repository @ Repository { name, url } in repositories {
        match helm.refresh(repository) {
            Ok(()) => session
                .line(&format!("...Successfully got an update from the {name:?} chart repository")),
            Err(failure) => {
                session.line(&format!(
                    "...Unable to get an update from the {name:?} chart repository ({url}):\n\t{}",
                    failure.message()
                ));
                failed.push(url.clone());
            }
        }
    }
    failed
}

pub(super) fn index(helm: &Helm<'_>, _: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let files = &helm.files;
    let folder = files.absolute(&flags.operands[0]);
    let Some(top) = files.list(&folder) else {
        bail!("open {folder}/index.yaml: no such file or directory")
    };

    // helm looks one folder deep.
    let mut names = top.clone();
    for inner in &top {
        names.extend(
            files
                .list(&path::join(&folder, inner))
                .iter()
                .flatten()
                .map(|name| path::join(inner, name)),
        );
    }

    let mut index = Index::default();
    for name in names.iter().filter(|name| name.ends_with(".tgz")) {
        let Some(bytes) = files.try_read(&path::join(&folder, name)) else { continue };
        let Ok(chart) = Chart::from_archive(name, &bytes) else { continue };
        let url = flags.url.get().map_or_else(|| name.clone(), |url| index::below(url, name));
        index.add_archive(&chart, &bytes, &url, helm.started);
    }

    if let Some(bytes) = flags.merge.get().and_then(|name| files.try_read(name)) {
        let older = Index::parse(&bytes).context("merge failed")?;
        older.0.values().flat_map(items_of).for_each(|entry| index.add(entry.clone()));
    }

    let json = index.to_json(helm.started);
    let text = if flags.json { format!("{json:#}") } else { encoding::write_yaml(json) };
    files.write(&path::join(&folder, "index.yaml"), text.as_bytes())
}
