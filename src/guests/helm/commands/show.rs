//! `helm show`.

use podlab_kubectl::Session;
use podlab_model::jsonpath::Template;

use crate::Helm;
use crate::chart::Chart;
use crate::encoding;
use crate::error::{Context, Result, error};

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let flags = helm.flags;
    let chart = super::source::load(helm, session, &flags.operands[0])?;
    let part = &helm.command["show ".len()..];
    let separator = if part == "all" { "---\n" } else { "" };

    if matches!(part, "all" | "chart") {
        session.line(&chart.metadata.to_yaml());
    }

    if let Some(path) = flags.jsonpath.get() {
        session.out(&select(&chart, path)?);
    } else if let Some(file) = chart
        .raw
        .iter()
        .find(|file| file.name == "values.yaml")
        .filter(|_| matches!(part, "all" | "values"))
    {
        session.line(&format!("{separator}{}", file.text()));
    }

    let readme = chart.files.iter().find(|file| {
        matches!(file.name.to_lowercase().as_str(), "readme.md" | "readme.txt" | "readme")
    });
    if let Some(file) = readme.filter(|_| matches!(part, "all" | "readme")) {
        session.line(&format!("{separator}{}", file.text()));
    }

    for file in chart.crds().iter().filter(|_| matches!(part, "all" | "crds")) {
        session.line(&format!(
            "{}{}",
            if file.data.starts_with(b"---") { "" } else { "---\n" },
            file.text()
        ));
    }
    Ok(())
}

fn select(chart: &Chart, path: &str) -> Result<String> {
    let template =
        Template::parse(path).map_err(error).context(&format!("error parsing jsonpath {path}"))?;
    template.print(&encoding::with_integers(chart.values.clone().into())).map_err(error)
}
