//! `helm package` and `helm pull`.

use podlab_kubectl::Session;

use crate::chart::Chart;
use crate::error::{Context, Result, bail};
use crate::semver::{self, Version};
use crate::{Helm, archive, path};

pub(super) fn package(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    if flags.operands.is_empty() {
        bail!("need at least one argument, the path to the chart");
    }

    for folder in flags.operands.iter() {
        if !helm.files.exists(folder) {
            bail!("stat {folder}: no such file or directory");
        }
        if flags.dependency_update {
            super::dependency::update_chart(helm, session, folder)?;
        }

        let mut chart = Chart::from_folder(&helm.files, folder)?;
        for (flag, field) in [(&flags.version, "version"), (&flags.app_version, "appVersion")] {
            if let Some(value) = flag.non_empty() {
                chart.metadata.set(field, value);
            }
        }
        if Version::parse(chart.metadata.version()).is_none() {
            bail!("{}", semver::INVALID);
        }
        chart.check_dependencies()?;

        let destination = match flags.destination.or_empty() {
            "." => helm.files.absolute("."),
            given => given.to_owned(),
        };
        let file = path::join(&destination, &chart.archive_name());
        helm.files.write(&file, &chart.pack()?).context("failed to save")?;
        session.line(&format!("Successfully packaged chart and saved it to: {file}"));
    }
    Ok(())
}

pub(super) fn pull(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let destination = flags.destination.or_empty();

    for reference in flags.operands.iter() {
        let url = super::source::find_url(helm, session, reference)?;
        let bytes = helm.files.fetch(&url)?;
        if !flags.untar {
            helm.files.write(&path::join(destination, path::base(&url)), &bytes)?;
            continue;
        }

        let parent = match flags.untardir.or_empty() {
            absolute if absolute.starts_with('/') => absolute.to_owned(),
            relative => path::join(destination, relative),
        };
        let folder = path::join(&parent, Chart::from_archive(&url, &bytes)?.name());
        if helm.files.exists(&folder) {
            bail!("failed to untar: a file or directory with the name {folder} already exists");
        }
        for file in archive::unpack(&bytes)? {
            helm.files.write(&path::join(&folder, &file.name), &file.data)?;
        }
    }
    Ok(())
}
