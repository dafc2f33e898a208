//! `helm search repo`.
//!
//! Source: helm's `pkg/cmd/search/search.go`.

use podlab_engine::Sort;
use podlab_gotemplate::Value;
use podlab_kubectl::Session;
use serde_json::Value as Json;

use crate::encoding::{items_of, text_of};
use crate::error::{Context, Result, bail, error, log_line};
use crate::output::{self, Column};
use crate::semver::Range;
use crate::{Helm, go_regex};

const COLUMNS: [Column; 4] = [
    ("NAME", "name"),
    ("CHART VERSION", "version"),
    ("APP VERSION", "app_version"),
    ("DESCRIPTION", "description"),
];

struct Hit {
    /// The first field that matches; lower is better.
    score: usize,
    name: String,
    entry: Json,
}

pub(super) fn run(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    let mut hits = search(helm, session)?;
    hits.stable_sort_by(|one, other| (one.score, &one.name).cmp(&(other.score, &other.name)));

    let flags = helm.flags;
    if hits.is_empty() && flags.fail_on_no_result {
        bail!("no results found");
    }
    if hits.is_empty() && flags.output.or_empty() == "table" {
        session.line("No results found");
        return Ok(());
    }

    let rows: Vec<_> = hits.iter().map(row).collect();
    session.out(&output::rows(flags, &COLUMNS, &rows));
    Ok(())
}

fn row(hit: &Hit) -> Vec<Value> {
    let fields =
        ["version", "appVersion", "description"].map(|field| text_of(&hit.entry[field]).into());
    [hit.name.as_str().into()].into_iter().chain(fields).collect()
}

fn search(helm: &Helm<'_>, session: &mut Session<'_>) -> Result<Vec<Hit>> {
    let flags = helm.flags;
    let repositories = helm.repositories()?;
    if repositories.is_empty() {
        bail!("no repositories configured");
    }

    let usual = if flags.devel { ">0.0.0-0" } else { ">0.0.0" };
    let range = Range::parse(flags.version.get().unwrap_or(usual))
        .map_err(error)
        .context("an invalid version/constraint format")?;
    let keyword = flags.operands.join(" ");
    let regex = flags.regexp.then(|| go_regex::compile(&keyword)).transpose().map_err(error)?;
    let most = if flags.versions { usize::MAX } else { 1 };

    let mut hits = Vec::new();
    for repository in repositories {
        let index = match helm.cached_index(&repository.name) {
            Ok(index) => index,
            Err(failure) => {
                session.err(&log_line(
                    "WARN",
                    "repo is corrupt or missing",
                    &[("repo", &repository.name), ("error", &failure.message())],
                ));
                continue;
            }
        };

        for (chart, versions) in &index.0 {
            let name = format!("{}/{chart}", repository.name);
            let wanted =
                items_of(versions).iter().filter(|entry| range.has(text_of(&entry["version"])));
            let matching = wanted.filter_map(|entry| {
                let keywords =
                    items_of(&entry["keywords"]).iter().map(text_of).collect::<Vec<_>>().join(" ");
                let score = [chart, &name, text_of(&entry["description"]), &keywords]
                    .iter()
                    .position(|field| match &regex {
                        Some(regex) => regex.is_match(field),
                        None => field.to_lowercase().contains(&keyword.to_lowercase()),
                    })?;
                Some(Hit { score, name: name.clone(), entry: entry.clone() })
            });
            hits.extend(matching.take(most));
        }
    }
    Ok(hits)
}
