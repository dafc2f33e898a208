//! `helm get`.

use podlab_gotemplate::Value;
use podlab_kubectl::Session;

use super::status::{self, Report};
use crate::chart::metadata::ordered_dependencies;
use crate::encoding::{self, text_of, to_value};
use crate::error::Result;
use crate::release::Release;
use crate::render::render_text;
use crate::{Helm, clock, output};

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let release = status::chosen_release(helm, session)?;
    let text = match (helm.command, helm.flags.template.get()) {
        ("get hooks", _) => status::hooks(&release),
        ("get manifest", _) => format!("{}\n", release.manifest),
        ("get metadata", _) => metadata(helm, &release),
        ("get notes", _) if release.notes.is_empty() => String::new(),
        ("get notes", _) => format!("NOTES:\n{}\n", release.notes),
        ("get values", _) => values(helm, &release)?,
        (_, Some(template)) => {
            render_text("_", template, template_data(&release), helm.started, helm.seed)?
        }
        _ => Report { has_chart: true, has_values: true, has_notes: true, ..Report::default() }
            .text(&release)?,
    };

    session.out(&text);
    Ok(())
}

fn values(helm: &Helm<'_>, release: &Release) -> Result<String> {
    let (heading, values) = if helm.flags.all {
        ("COMPUTED", status::all_values(release)?)
    } else {
        ("USER-SUPPLIED", status::given_values(release))
    };

    let structured = output::structured(helm.flags, &|| to_value(&values));
    Ok(structured.unwrap_or_else(|| format!("{heading} VALUES:\n{}", encoding::write_yaml(values))))
}

fn metadata(helm: &Helm<'_>, release: &Release) -> String {
    let chart = &release.chart.metadata;
    let annotations = chart.json()["annotations"].as_object().cloned().unwrap_or_default();
    let labels = encoding::table_of(
        &mut release.labels.iter().map(|(key, value)| (key.as_str(), value.as_str().into())),
    );
    let deployed = clock::format(release.last_deployed, clock::RFC3339);

    let as_value = || {
        let mut fields = vec![
            ("name", release.name.as_str().into()),
            ("chart", chart.name().into()),
            ("version", chart.version().into()),
            ("appVersion", chart.text("appVersion").into()),
            ("annotations", encoding::table_value(&annotations)),
            ("labels", encoding::table_value(&labels)),
            ("dependencies", ordered_dependencies(chart.dependencies())),
            ("namespace", release.namespace.as_str().into()),
            ("revision", Value::Int(release.revision)),
            ("status", release.status.name().into()),
            ("deployedAt", deployed.as_str().into()),
            ("applyMethod", release.apply_method().into()),
        ];
        fields.retain(|(_, value)| value.is_true() || value.as_str().is_some());
        encoding::ordered(fields)
    };
    if let Some(text) = output::structured(helm.flags, &as_value) {
        return text;
    }

    let dependencies: podlab_engine::SortedSet<&str> =
        chart.dependencies().iter().map(|dependency| text_of(&dependency["name"])).collect();
    let lines = [
        ("ANNOTATIONS", status::pairs(&annotations)),
        ("LABELS", status::pairs(&labels)),
        ("DEPENDENCIES", dependencies.into_iter().collect::<Vec<_>>().join(",")),
        ("NAMESPACE", release.namespace.clone()),
        ("REVISION", release.revision.to_string()),
        ("STATUS", release.status.name().to_owned()),
        ("DEPLOYED_AT", deployed),
        (
            "APPLY_METHOD",
            format!("{}-side apply", if release.is_server_side { "server" } else { "client" }),
        ),
    ];
    format!(
        "NAME: {}\n{}{}",
        release.name,
        status::chart_lines(release),
        lines.map(|(label, value)| format!("{label}: {value}\n")).concat()
    )
}

/// The dot of `helm get all --template`.
fn template_data(release: &Release) -> Value {
    let info = vec![
        ("FirstDeployed", clock::format(release.first_deployed, clock::STRING).into()),
        ("LastDeployed", clock::format(release.last_deployed, clock::STRING).into()),
        ("Description", release.description.as_str().into()),
        ("Status", release.status.name().into()),
        ("Notes", (*release.notes).into()),
    ];
    let metadata = &release.chart.metadata;
    let chart = vec![
        ("Name", metadata.name().into()),
        ("AppVersion", metadata.text("appVersion").into()),
        ("Metadata", Value::Map(metadata.for_templates())),
        ("Values", encoding::table_value(&release.chart.values)),
    ];

    let labels = release.labels.iter().map(|(key, value)| (key.as_str(), value.as_str().into()));
    let fields = vec![
        ("Labels", Value::map(labels.collect())),
        ("Name", release.name.as_str().into()),
        ("Namespace", release.namespace.as_str().into()),
        ("Version", Value::Int(release.revision)),
        ("Info", Value::record("*v1.Info", info, None)),
        ("Chart", Value::record("*v2.Chart", chart, None)),
        ("Config", encoding::table_value(&release.config)),
        ("Manifest", (*release.manifest).into()),
    ];
    Value::map(vec![("Release", Value::record("*v1.Release", fields, None))])
}
