//! `helm template`.

use podlab_engine::SortedMap;
use podlab_kubectl::Session;

use super::deploy::{self, DryRun, Input, Rendered};
use super::install::{Installation, name_and_chart};
use crate::error::{Result, bail};
use crate::render::manifests::{self, with_source};
use crate::{Helm, path};

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let dry_run = match deploy::dry_run(helm, session)? {
        DryRun::None => bail!(
            "invalid dry-run value ({:?}). Must be \"server\" or \"client\"",
            flags.dry_run.or_empty()
        ),
        _ if flags.validate => DryRun::Server,
        given => given,
    };

    let (name, reference) = name_and_chart(helm, session, Some("release-name"))?;
    let input = Input::read(helm, session, reference)?;
    let rendered =
        Installation { helm, name: &name, dry_run, replaces: true }.plan(session, &input)?.rendered;

    match &rendered.failure {
        Some(failure) if !flags.debug => {
            bail!("{}\n\nUse --debug flag to render out invalid YAML", failure.message())
        }
        _ => print(helm, session, &rendered)?,
    }
    rendered.failure.map_or(Ok(()), Err)
}

fn print(helm: &Helm<'_>, session: &mut Session<'_>, rendered: &Rendered) -> Result<()> {
    let flags = helm.flags;
    let release = &rendered.release;
    let hooks = if flags.no_hooks { &[] } else { release.hooks.as_slice() };
    let hooks = hooks.iter().filter(|hook| !(flags.skip_tests && hook.is_for("test")));
    let hooks = hooks.map(|hook| (&hook.path, &hook.manifest));

    if let Some(folder) = flags.output_dir.get() {
        let folder =
            if flags.release_name { path::join(folder, &release.name) } else { folder.to_owned() };
        let mut files: SortedMap<String, String> = SortedMap::new();
        for (name, text) in
            rendered.manifests.iter().map(|manifest| (&manifest.path, &manifest.text)).chain(hooks)
        {
            session.line(&format!("wrote {folder}/{name}"));
            *files.entry(path::join(&folder, name)).or_default() += &with_source(name, text);
        }

        session.line("");
        return files.iter().try_for_each(|(name, text)| helm.files.write(name, text.as_bytes()));
    }

    let mut text = format!("{}\n", release.manifest.trim());
    text.extend(hooks.map(|(name, text)| with_source(name, text)));
    match flags.show_only.all() {
        [] => session.out(&text),
        patterns => session.out(&select(&text, patterns)?),
    }
    Ok(())
}

/// The documents from the templates that the patterns name.
fn select(text: &str, patterns: &[String]) -> Result<String> {
    let mut selected = String::new();
    for pattern in patterns {
        let glob = path::glob(pattern);
        let length = selected.len();
        for document in manifests::split(text) {
            let source =
                document.lines().find_map(|line| line.strip_prefix("# Source: ")?.split_once('/'));
            if source.zip(glob.as_ref()).is_some_and(|((_, name), glob)| glob.is_match(name)) {
                selected += &format!("---\n{document}\n");
            }
        }

        if selected.len() == length {
            bail!("could not find template {pattern} in chart");
        }
    }
    Ok(selected)
}
