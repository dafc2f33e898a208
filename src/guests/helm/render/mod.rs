//! Renders the templates of a chart and its subcharts.
//!
//! Source: helm's `pkg/engine/engine.go`.

pub(crate) mod capabilities;
pub(crate) mod manifests;

use std::rc::Rc;

use jiff::Timestamp;
use podlab_engine::{Seed, Sort, SortedMap};
use podlab_gotemplate::{Error, Execution, Map, MissingKey, Templates, Value};

use crate::chart::{Chart, File};
use crate::encoding::{Table, to_value};
use crate::error::{Result, error};
use crate::functions::{Library, Lookup, Lookups, files_value};
use crate::{limits, path};
use capabilities::Capabilities;

const VALUES: &str = "common.Values";

/// All that templates can see.
#[derive(Clone, Copy)]
pub(crate) struct Job<'j> {
    pub(crate) chart: &'j Chart,
    /// With the chart's defaults.
    pub(crate) values: &'j Table,
    pub(crate) name: &'j str,
    pub(crate) namespace: &'j str,
    pub(crate) revision: i64,
    pub(crate) purpose: Purpose,
    pub(crate) capabilities: &'j Capabilities,
    /// `None` without a cluster.
    pub(crate) lookups: Option<&'j Lookups>,
    pub(crate) now: Timestamp,
    pub(crate) seed: Seed,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Install,
    Upgrade,
    Lint,
}

pub(crate) struct Rendering {
    /// By path, such as `web/templates/service.yaml`.
    pub(crate) files: Result<SortedMap<String, String>>,
    /// If there are any, `files` do not count yet.
    pub(crate) unanswered: Vec<Lookup>,
    pub(crate) log: String,
}

/// A template file, with the dot of its chart.
struct Unit<'u> {
    path: String,
    file: &'u File,
    chart_path: String,
    dot: Rc<Map>,
}

pub(crate) fn render(job: &Job<'_>) -> Rendering {
    let release = Value::map(vec![
        ("Name", job.name.into()),
        ("Namespace", job.namespace.into()),
        ("IsInstall", (job.purpose == Purpose::Install).into()),
        ("IsUpgrade", (job.purpose == Purpose::Upgrade).into()),
        ("Revision", Value::Int(job.revision)),
        ("Service", "Helm".into()),
    ]);
    let shared = [("Release", release), ("Capabilities", job.capabilities.for_templates())];

    let values = Map::new(VALUES);
    for (key, value) in job.values {
        values.insert(key, to_value(value));
    }

    let mut units = Vec::new();
    collect(job.chart, job.chart.name(), Value::Map(values), &shared, &mut units);

    // Subcharts come first, so that a parent's definitions replace theirs.
    units.stable_sort_by(|one, other| {
        (other.path.matches('/').count(), &other.path)
            .cmp(&(one.path.matches('/').count(), &one.path))
    });

    let library = Library::new(job.now, job.seed, job.purpose == Purpose::Lint, job.lookups);
    let files = run(&units, &library)
        .map_err(|failure| error(describe(&failure, library.has_failed.get())));
    Rendering { files, unanswered: library.unanswered.take(), log: library.log.take() }
}

/// Adds the templates of a chart and its subcharts, and returns its dot.
fn collect<'c>(
    chart: &'c Chart,
    chart_path: &str,
    values: Value,
    shared: &[(&str, Value)],
    units: &mut Vec<Unit<'c>>,
) -> Value {
    let subcharts = Map::new(Map::ANY);
    for subchart in &chart.subcharts {
        let own = values
            .as_map()
            .and_then(|values| values.get(subchart.name()))
            .unwrap_or_else(|| Value::Map(Map::new(VALUES)));
        let path = format!("{chart_path}/charts/{}", subchart.name());
        subcharts.insert(subchart.name(), collect(subchart, &path, own, shared, units));
    }

    let metadata = chart.metadata.for_templates();
    metadata.insert("IsRoot", (!chart_path.contains('/')).into());

    let dot = Map::new(VALUES);
    let own = [
        ("Chart", Value::Map(metadata)),
        ("Files", files_value(&chart.files)),
        ("Values", values),
        ("Subcharts", Value::Map(subcharts)),
    ];
    for (key, value) in own.iter().chain(shared) {
        dot.insert(key, value.clone());
    }

    let is_library = chart.metadata.text("type") == "library";
    for file in chart.templates.iter().filter(|file| !is_library || is_partial(&file.name)) {
        units.push(Unit {
            path: format!("{chart_path}/{}", file.name),
            file,
            chart_path: chart_path.to_owned(),
            dot: Rc::clone(&dot),
        });
    }
    Value::Map(dot)
}

/// Whether a file only defines templates.
fn is_partial(name: &str) -> bool {
    path::base(name).starts_with('_')
}

fn run(
    units: &[Unit<'_>],
    library: &Library<'_>,
) -> std::result::Result<SortedMap<String, String>, Error> {
    let mut templates = Templates::new("gotpl");
    let mut bytes = 0;
    for unit in units {
        spend(&mut bytes, unit.file.data.len())?;
        templates.parse(&unit.path, &unit.file.text(), library)?;
    }

    let mut execution = Execution::new(&templates, library, MissingKey::Zero);
    let mut files = SortedMap::new();
    for unit in units.iter().filter(|unit| !is_partial(&unit.path)) {
        let template = vec![
            ("Name", unit.path.as_str().into()),
            ("BasePath", format!("{}/templates", unit.chart_path).into()),
        ];
        unit.dot.insert("Template", Value::map(template));

        let mut output = String::new();
        execution.execute(&unit.path, Value::Map(Rc::clone(&unit.dot)), &mut output)?;
        spend(&mut bytes, output.len())?;
        files.insert(unit.path.clone(), output.replace("<no value>", ""));
    }
    Ok(files)
}

/// Counts templates and their output together.
fn spend(total: &mut usize, bytes: usize) -> std::result::Result<(), Error> {
    *total += bytes;
    if *total > limits::CHART_BYTES {
        Err(limits::chart_too_large().message().into())
    } else {
        Ok(())
    }
}

/// Renders a text that belongs to no chart, as for `--name-template`.
pub(crate) fn render_text(
    name: &str,
    text: &str,
    data: Value,
    now: Timestamp,
    seed: Seed,
) -> Result<String> {
    let library = Library::new(now, seed, false, None);
    let mut templates = Templates::new(name);
    templates.parse(name, text, &library).map_err(error)?;

    let mut output = String::new();
    Execution::new(&templates, &library, MissingKey::Invalid)
        .execute(name, data, &mut output)
        .map_err(error)?;
    Ok(output)
}

/// helm's wording of a template's error. `is_own` tells that it came from `required` or `fail`.
fn describe(failure: &Error, is_own: bool) -> String {
    let outermost = match failure {
        Error::Parse { source, line, message } => {
            return format!(
                "parse error at ({source}:{line}): {}",
                message.rsplit(": ").next().unwrap_or(message)
            );
        }
        Error::Execute(outermost) => outermost,
        other => return other.to_string(),
    };

    // A chain of templates that include each other is shown as a trace, three lines to each.
    let mut trace = String::new();
    let mut link = Some(failure);
    while let Some(Error::Execute(step)) = link {
        trace += &format!(
            "{}\n  executing \"{}\" at <{}>:\n    {}\n",
            step.location, step.template, step.context, step.message
        );
        link = step.cause.as_ref();
    }

    match link {
        Some(cause) if is_own => format!("execution error at ({}): {cause}", outermost.location),
        Some(cause @ Error::NoTemplate { .. }) => format!("{trace}{cause}"),
        Some(_) => failure.to_string(),
        None => trace.trim_end().to_owned(),
    }
}
