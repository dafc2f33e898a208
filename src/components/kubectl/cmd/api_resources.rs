//! `kubectl api-resources` and `kubectl api-versions`.
//!
//! Source: `kubectl/pkg/cmd/apiresources/`.

use podlab_apiserver::Reason;
use podlab_apiserver::endpoints::discovery::Resource;
use podlab_engine::{Sort, SortedSet};
use podlab_printers::tabwriter::TableWriter;

use crate::failure::Failure;
use crate::flags::{Args, Ignored, List, Text, flags};
use crate::output::no_printer;
use crate::session::Session;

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
    check_no_arguments("api-resources", &flags.args)?;
    let output = flags.output.or_empty();
    match output {
        "" | "wide" | "name" => {}
        "json" | "yaml" | "kyaml" => {
            return Err(Failure::not_modelled(&format!("api-resources -o {output}")));
        }
        _ => return Err(no_printer(output, "json,kyaml,name,wide,yaml")),
    }

    // A resource is listed once for each group, in the version that comes first.
    let mut seen = SortedSet::new();
    let mut resources = served(session)?;
    resources.retain(|resource| {
        seen.insert(group_resource(resource)) && matches_filters(flags, resource)
    });

    resources
        .stable_sort_by(|one, other| (&one.plural, &one.group).cmp(&(&other.plural, &other.group)));
    match flags.sort_by.or_empty() {
        "" => resources.stable_sort_by(|one, other| one.group.cmp(&other.group)),
        "name" => {}
        "kind" => resources.stable_sort_by(|one, other| one.kind.cmp(&other.kind)),
        _ => return Err(Failure::client("--sort-by accepts only name or kind")),
    }

    if output == "name" {
        for resource in &resources {
            session.line(&group_resource(resource));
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
    for resource in &resources {
        let mut row = vec![
            resource.plural.clone(),
            resource.short_names.join(","),
            api_version(resource),
            resource.is_namespaced.to_string(),
            resource.kind.clone(),
        ];
        if output == "wide" {
            row.extend([resource.verbs.join(","), resource.categories.join(",")]);
        }
        rows.push(row);
    }
    session.out(&TableWriter::new().rows(&rows));
    Ok(())
}

fn check_no_arguments(command: &str, args: &Args) -> Result<(), Failure> {
    if args.is_empty() {
        return Ok(());
    }
    Err(Failure::usage(command, &format!("unexpected arguments: [{}]", args.join(" "))))
}

/// podlab's kubectl knows the built-in kinds, but the real one has to ask for them. So a command
/// that needs nothing else from the server fails as well if that is down or refuses the user.
pub(super) fn check_discovery(session: &mut Session<'_>) -> Result<(), Failure> {
    match session.document("/api") {
        Err(failure) if !failure.is(Reason::NotFound) => Err(failure),
        _ => Ok(()),
    }
}

/// What discovery announces.
fn served(session: &mut Session<'_>) -> Result<Vec<Resource>, Failure> {
    check_discovery(session)?;
    Ok(Resource::built_in().chain(Resource::from_kinds(&session.custom_kinds()?)).collect())
}

fn api_version(Resource { group, version, .. }: &Resource) -> String {
    if group.is_empty() { version.clone() } else { format!("{group}/{version}") }
}

fn group_resource(Resource { group, plural, .. }: &Resource) -> String {
    if group.is_empty() { plural.clone() } else { format!("{plural}.{group}") }
}

fn matches_filters(flags: &ApiResourcesFlags, resource: &Resource) -> bool {
    let is_in = |wanted: &&str| resource.categories.iter().any(|category| category == wanted);
    flags.api_group.get().is_none_or(|group| group == resource.group)
        && flags.namespaced.is_none_or(|wanted| wanted == resource.is_namespaced)
        && flags.verbs.split().iter().all(|verb| resource.verbs.contains(verb))
        && flags.categories.split().iter().all(is_in)
}

/// `kubectl api-versions`.
pub(crate) fn versions(session: &mut Session<'_>, args: &Args) -> Result<(), Failure> {
    check_no_arguments("api-versions", args)?;

    let versions: SortedSet<String> = served(session)?.iter().map(api_version).collect();
    for version in &versions {
        session.line(version);
    }
    Ok(())
}
