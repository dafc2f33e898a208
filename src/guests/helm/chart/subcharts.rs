//! Which subcharts take part, under which names, and the values that are imported from them.
//!
//! Source: helm's `pkg/chart/v2/util/dependencies.go`.

use serde_json::{Value as Json, json};

use super::Chart;
use crate::encoding::{Table, items_of, text_of};
use crate::error::{Result, log_line};
use crate::limits::{self, SUBCHARTS};
use crate::semver;
use crate::values::{Coalescer, Nulls};

/// Applies aliases, conditions, tags and `import-values`. Warnings go to `log`.
pub(crate) fn resolve(chart: &mut Chart, values: &Table, log: &mut String) -> Result<()> {
    select(chart, values, "", &mut 0, log)?;
    import(chart, log)
}

fn is_meant(dependency: &Json, chart: &Chart) -> bool {
    dependency["name"] == chart.name()
        && semver::is_compatible(text_of(&dependency["version"]), chart.metadata.version())
}

fn size(chart: &Chart) -> usize {
    1 + chart.subcharts.iter().map(size).sum::<usize>()
}

/// `path` leads from the top of `values` to this chart's. `count` is of the copies made so far.
fn select(
    chart: &mut Chart,
    values: &Table,
    path: &str,
    count: &mut usize,
    log: &mut String,
) -> Result<()> {
    let mut dependencies = chart.metadata.dependencies().to_vec();
    if dependencies.is_empty() {
        return Ok(());
    }

    let found = std::mem::take(&mut chart.subcharts);
    let unnamed = found
        .iter()
        .filter(|subchart| !dependencies.iter().any(|dependency| is_meant(dependency, subchart)));
    chart.subcharts.extend(unnamed.cloned());

    for dependency in &mut dependencies {
        let name = super::metadata::local_name(dependency).to_owned();
        if let Some(subchart) = found.iter().find(|subchart| is_meant(dependency, subchart)) {
            *count += size(subchart);
            if *count > SUBCHARTS {
                return Err(limits::chart_too_large());
            }

            let mut copy = subchart.clone();
            copy.metadata.set("name", name.as_str());
            chart.subcharts.push(copy);
        }
        dependency["name"] = name.into();
        dependency["enabled"] = true.into();
    }

    let values = Coalescer::new(Nulls::Remove).chart(chart, values.clone())?;
    dependencies.retain(|dependency| {
        let is_on = is_enabled(dependency, &values, path, log);
        chart.subcharts.retain(|subchart| is_on || dependency["name"] != subchart.name());
        is_on
    });
    chart.metadata.set("dependencies", dependencies);

    for subchart in &mut chart.subcharts {
        let path = format!("{path}{}.", subchart.name());
        select(subchart, &values, &path, count, log)?;
    }
    Ok(())
}

/// The first condition that is a boolean decides. Without one, any tag that is true does.
fn is_enabled(dependency: &Json, values: &Table, path: &str, log: &mut String) -> bool {
    for condition in text_of(&dependency["condition"])
        .trim()
        .split(',')
        .filter(|condition| !condition.is_empty())
    {
        match find(values, &format!("{path}{condition}")) {
            Some(Json::Bool(is_on)) => return *is_on,
            Some(Json::Object(_)) | None => {}
            Some(_) => {
                *log += &log_line(
                    "WARN",
                    "returned non-bool value",
                    &[("path", condition), ("chart", text_of(&dependency["name"]))],
                )
            }
        }
    }

    let tags = items_of(&dependency["tags"]).iter();
    let flags = tags.filter_map(|tag| values.get("tags")?.get(text_of(tag))?.as_bool());
    flags.reduce(|one, other| one || other).unwrap_or(true)
}

fn find<'v>(values: &'v Table, path: &str) -> Option<&'v Json> {
    let mut keys = path.split('.');
    let first = values.get(keys.next()?)?;
    keys.try_fold(first, |value, key| value.get(key))
}

fn import(chart: &mut Chart, log: &mut String) -> Result<()> {
    for subchart in &mut chart.subcharts {
        import(subchart, log)?;
    }
    if chart.metadata.dependencies().is_empty() {
        return Ok(());
    }

    let mut coalescer = Coalescer::new(Nulls::Keep);
    let mut values = coalescer.chart(chart, Table::new())?;
    let mut imported = Table::new();
    let mut dependencies = chart.metadata.dependencies().to_vec();
    for dependency in &mut dependencies {
        let name = &text_of(&dependency["name"]).to_owned();
        for entry in
            dependency.get_mut("import-values").and_then(Json::as_array_mut).into_iter().flatten()
        {
            // A release stores the long form.
            if let Json::String(export) = entry {
                *entry = json!({"child": format!("exports.{export}"), "parent": "."});
            }

            let [child, parent] = ["child", "parent"].map(|field| text_of(&entry[field]));
            let Some(table @ Json::Object(_)) = find(&values, &format!("{name}.{child}")) else {
                *log += &log_line(
                    "WARN",
                    "ImportValues missing table from chart",
                    &[("chart", name), ("table", child)],
                );
                continue;
            };

            let keys = parent.rsplit('.').filter(|key| !key.is_empty()).take(limits::CHART_DEPTH);
            if let Json::Object(nested) =
                keys.fold(table.clone(), |inner, key| json!({ key: inner }))
            {
                coalescer.tables(&mut imported, nested, "");
            }
        }
    }

    coalescer.tables(&mut values, imported, "");
    chart.values = values;
    chart.metadata.set("dependencies", dependencies);
    Ok(())
}
