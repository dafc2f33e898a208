//! `kubectl api-resources` and `kubectl api-versions`.
//!
//! Source: `kubectl/pkg/cmd/apiresources/`.

use podlab_engine::{Sort, SortedSet};
use podlab_model::{Kind, KindInfo, Scope};
use podlab_printers::tabwriter::TableWriter;

use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::output::no_printer;
use crate::session::Session;

/// The verbs listed for every kind.
const VERBS: [&str; 8] =
    ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"];

flags! {
    pub(crate) struct ApiResourcesFlags {
        args: Args,
        api_group: Text,
        namespaced: Option<bool>,
        verbs: List,
        categories: List,
        output: Text as 'o',
        no_headers: bool,
        sort_by: Text,
        _cached: Ignored<bool>,
    }
}

/// `kubectl api-resources`.
pub(crate) fn resources(
    session: &mut Session<'_>,
    flags: &ApiResourcesFlags,
) -> Result<(), Failure> {
    if let Some(arg) = flags.args.first() {
        return Err(Failure::usage("api-resources", &format!("unexpected arguments: [{arg}]")));
    }
    let output = flags.output.or_empty();
    match output {
        "" | "wide" | "name" => {}
        "json" | "yaml" | "kyaml" => {
            return Err(Failure::not_modelled(&format!("api-resources -o {output}")));
        }
        _ => return Err(no_printer(output, "json,kyaml,name,wide,yaml")),
    }

    let mut kinds: Vec<ApiResource> = served_kinds(session)?
        .into_iter()
        .flat_map(api_resources_of)
        .filter(|served| matches_filters(flags, served))
        .collect();
    match flags.sort_by.get() {
        None | Some("") => kinds.stable_sort_by_key(|served| (served.group, served.info.plural)),
        Some("name") => kinds.stable_sort_by_key(|served| served.info.plural),
        Some("kind") => kinds.stable_sort_by_key(|served| served.info.name),
        Some(_) => return Err(Failure::client("--sort-by accepts only name or kind")),
    }

    if output == "name" {
        for served in &kinds {
            session.line(&served.group_resource());
        }
        return Ok(());
    }

    let mut rows: Vec<Vec<String>> = Vec::new();
    if !flags.no_headers {
        let wide = (output == "wide").then_some(["VERBS", "CATEGORIES"]).into_iter().flatten();
        let headers =
            ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"].into_iter().chain(wide);
        rows.push(headers.map(str::to_owned).collect());
    }

    for served in kinds {
        let info = served.info;
        let mut row = vec![
            info.plural.to_owned(),
            info.short_names.join(","),
            served.api_version(),
            (info.scope == Scope::Namespaced).to_string(),
            info.name.to_owned(),
        ];
        if output == "wide" {
            row.extend([VERBS.join(","), info.categories.join(",")]);
        }
        rows.push(row);
    }

    session.out(&TableWriter::new().rows(&rows));
    Ok(())
}

fn served_kinds(session: &mut Session<'_>) -> Result<Vec<Kind>, Failure> {
    let custom = session.custom_kinds()?;
    Ok(Kind::all().chain(custom).collect())
}

/// A kind under one of its groups.
struct ApiResource {
    info: &'static KindInfo,
    group: &'static str,
    version: &'static str,
}

impl ApiResource {
    fn api_version(&self) -> String {
        if self.group.is_empty() {
            self.version.to_owned()
        } else {
            format!("{}/{}", self.group, self.version)
        }
    }

    fn group_resource(&self) -> String {
        let plural = self.info.plural;
        if self.group.is_empty() { plural.to_owned() } else { format!("{plural}.{}", self.group) }
    }
}

/// One entry per group that serves the kind, in the group's preferred version.
fn api_resources_of(kind: Kind) -> Vec<ApiResource> {
    let info = kind.info();
    let mut groups: Vec<ApiResource> = Vec::new();
    for (group, version) in info.served() {
        if groups.iter().all(|known| known.group != group) {
            groups.push(ApiResource { info, group, version });
        }
    }
    groups
}

fn versions_of(kind: Kind) -> impl Iterator<Item = String> {
    kind.info().served().map(|(group, version)| match group {
        "" => version.to_owned(),
        group => format!("{group}/{version}"),
    })
}

fn matches_filters(flags: &ApiResourcesFlags, served: &ApiResource) -> bool {
    let info = served.info;
    let group = flags.api_group.get().is_none_or(|group| group == served.group);
    let scope = flags.namespaced.is_none_or(|wanted| wanted == (info.scope == Scope::Namespaced));
    let verbs = flags.verbs.split().iter().all(|verb| VERBS.contains(verb));
    let categories =
        flags.categories.split().iter().all(|category| info.categories.contains(category));
    group && scope && verbs && categories
}

/// `kubectl api-versions`.
pub(crate) fn versions(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    if let Some(arg) = args.first() {
        return Err(Failure::usage("api-versions", &format!("unexpected arguments: [{arg}]")));
    }

    let versions: SortedSet<String> =
        served_kinds(session)?.into_iter().flat_map(versions_of).collect();
    for version in &versions {
        session.line(version);
    }
    Ok(())
}
