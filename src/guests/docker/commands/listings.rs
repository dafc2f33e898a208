//! `images`, `history` and `ps`.
//!
//! Source: docker/cli, `cli/command/formatter`; podman, `cmd/podman/{images,containers}`.

use regex::Regex;

use podlab_engine::Sort;
use podlab_gotemplate::text::quote;
use podlab_guest_common::pattern;
use podlab_machine::cri::Mount;
use podlab_machine::guest::unix_millis;
use podlab_machine::image::Reference;

use super::inspect::source_of;
use crate::daemon::container::Container;
use crate::daemon::store::Stored;
use crate::daemon::{Call, Turn, names};
use crate::format::{self, Listing, cut, short};
use crate::image::{History, digits};
use crate::tool::{Failure, Tool};

const NONE: &str = "<none>";

/// Prints the rows in the user's format, as ids, or else as a table with these columns.
fn print(call: &mut Call<'_>, listing: &Listing, columns: &[&str]) -> Turn {
    let cells: Vec<String> = columns.iter().map(|name| format!("{{{{.{name}}}}}")).collect();
    let prefix = if call.line.flags.noheading { "" } else { "table " };
    let format = match call.line.flags.format.get() {
        _ if call.line.flags.quiet => "{{.ID}}".to_owned(),
        None | Some("" | "table") => format!("{prefix}{}", cells.join("\t")),
        Some(format) => format.to_owned(),
    };

    let text = listing.render(call.tool, &format)?;
    call.finish_with(&text)
}

/// The values of `--filter`, each with a name that podlab knows.
fn filters<'a>(call: &Call<'a>, known: &[&str]) -> Result<Vec<(&'a str, &'a str)>, Failure> {
    let mut filters = Vec::new();
    for text in call.line.flags.filter.all() {
        let wrong = "bad format of filter (expected name=value)";
        let (name, value) = text.split_once('=').ok_or_else(|| call.tool.error(wrong))?;
        if !known.contains(&name) {
            return Err(Failure::not_modelled(&format!("the filter {name}")));
        }
        filters.push((name, value));
    }
    Ok(filters)
}

/// Of the filters with one name any may match, and all names must.
fn passes(filters: &[(&str, &str)], matches: &dyn Fn(&str, &str) -> bool) -> bool {
    filters
        .iter()
        .all(|(name, _)| filters.iter().any(|(other, value)| other == name && matches(name, value)))
}

fn id_cell(call: &Call<'_>, id: &str) -> String {
    if call.line.flags.no_trunc { id } else { short(id) }.to_owned()
}

pub(super) fn images(call: &mut Call<'_>) -> Turn {
    let line = call.line;
    let mut filters = filters(call, &["dangling", "label", "reference"])?;
    filters.extend(line.operands.first().map(|name| ("reference", name.as_str())));

    // The newest comes first, and of two that are as old the one that came later.
    let mut all: Vec<&Stored> = call.store().images.iter().rev().collect();
    all.stable_sort_by_key(|stored| -stored.image.created());

    let mut rows = Vec::new();
    for stored in all {
        let unnamed = stored.names.is_empty().then_some(None);
        for name in stored.names.iter().map(Some).chain(unnamed) {
            if passes(&filters, &|filter, value| is_like(call.tool, stored, name, filter, value)) {
                rows.push(image_row(call, stored, name));
            }
        }
    }

    let fields = &[
        ("CreatedAt", "CREATED AT"),
        ("CreatedSince", "CREATED"),
        ("Digest", "DIGEST"),
        ("ID", "IMAGE ID"),
        ("Repository", "REPOSITORY"),
        ("Size", "SIZE"),
        ("Tag", "TAG"),
    ];
    let mut columns = vec!["Repository", "Tag", "Digest", "ID", "CreatedSince", "Size"];
    columns.retain(|name| *name != "Digest" || line.flags.digests);
    print(call, &Listing { type_name: "*formatter.imageContext", fields, rows }, &columns)
}

fn is_like(
    tool: Tool,
    stored: &Stored,
    name: Option<&Reference>,
    filter: &str,
    value: &str,
) -> bool {
    match (filter, name) {
        ("dangling", _) => name.is_none() == matches!(value, "true" | "1"),
        ("label", _) => {
            let labels = &stored.image.config.labels;
            match value.split_once('=') {
                Some((key, value)) => labels.get(key).is_some_and(|own| own == value),
                None => labels.contains_key(value),
            }
        }
        (_, None) => false,
        (_, Some(name)) => {
            let repository = names::repository(tool, name);
            // podman also matches the name from any slash on.
            let tails = repository.match_indices('/').map(|(at, _)| &repository[at + 1..]);
            let mut forms = tails.filter(|_| tool == Tool::Podman).chain([repository.as_str()]);
            forms.any(|form| {
                let tagged = format!("{form}:{}", names::version(name));
                pattern::matches(value, form) || pattern::matches(value, &tagged)
            })
        }
    }
}

fn image_row(call: &Call<'_>, stored: &Stored, name: Option<&Reference>) -> Vec<String> {
    let Stored { image, digests, .. } = stored;
    let is_there = |digest: &Reference| name.is_none_or(|name| name.name() == digest.name());
    let has_digest = call.tool == Tool::Podman || digests.iter().any(is_there);
    // An image that has lost its tags still shows where it came from.
    let repository = name.or(digests.first().filter(|_| call.tool == Tool::Docker));

    let mut size = format::size(image.size(), 3);
    if call.tool == Tool::Podman {
        size.insert(size.trim_end_matches(char::is_alphabetic).len(), ' ');
    }

    vec![
        format::go_time(image.created()),
        format!("{} ago", format::age(image.created(), call.now)),
        if has_digest { image.digest.clone() } else { NONE.to_owned() },
        id_cell(call, &image.id),
        repository.map_or(NONE.to_owned(), |name| names::repository(call.tool, name)),
        size,
        name.map_or(NONE, names::version).to_owned(),
    ]
}

pub(super) fn history(call: &mut Call<'_>) -> Turn {
    let image = call.store().image(call.tool, &call.line.operands[0])?.stored.image;
    let mut rows = Vec::new();
    for (depth, entry) in image.history.iter().rev().enumerate() {
        // BuildKit keeps no images between a base and the result.
        let inner = entry.image_id.as_ref().filter(|_| call.tool == Tool::Podman);
        rows.push(history_row(call, entry, if depth == 0 { Some(&image.id) } else { inner }));
    }

    let fields: &[_] = call.tool.pick(
        &[
            ("Comment", "COMMENT"),
            ("CreatedAt", "CREATED AT"),
            ("CreatedBy", "CREATED BY"),
            ("CreatedSince", "CREATED"),
            ("ID", "IMAGE"),
            ("Size", "SIZE"),
        ],
        &[
            ("Comment", "COMMENT"),
            ("CreatedAt", "CREATED AT"),
            ("CreatedBy", "CREATED BY"),
            ("CreatedSince", "CREATED"),
            ("ID", "ID"),
            ("Size", "SIZE"),
        ],
    );
    let listing = Listing { type_name: "*image.historyContext", fields, rows };
    print(call, &listing, &["ID", "CreatedSince", "CreatedBy", "Size", "Comment"])
}

fn history_row(call: &Call<'_>, entry: &History, id: Option<&String>) -> Vec<String> {
    let created_by = entry.created_by.replace('\t', " ");
    let created_by = match call.tool {
        _ if call.line.flags.no_trunc => created_by,
        Tool::Docker => cut(&created_by, 45, 44, "…"),
        Tool::Podman => cut(&created_by, 45, 42, "..."),
    };

    vec![
        entry.comment.to_owned(),
        format::rfc3339(entry.created / 1_000 * 1_000),
        created_by,
        format!("{} ago", format::age(entry.created, call.now)),
        id.map_or("<missing>".to_owned(), |id| id_cell(call, call.tool.pick(id, digits(id)))),
        format::size(entry.layer.as_ref().map_or(0, |layer| layer.size), 3),
    ]
}

pub(super) fn containers(call: &mut Call<'_>) -> Turn {
    let line = call.line;
    let filters = filters(call, &["ancestor", "id", "name", "status"])?;
    let shows_all =
        line.flags.all || line.flags.latest || filters.iter().any(|(name, _)| *name == "status");

    let mut shown: Vec<&Container> = call.store().containers.iter().rev().collect();
    shown.retain(|container| {
        (shows_all || container.is_running(call.machine))
            && passes(&filters, &|filter, value| is_container_like(call, container, filter, value))
    });
    if line.flags.latest {
        shown.truncate(1);
    }
    if call.tool == Tool::Podman {
        shown.reverse();
    }

    let rows = shown.iter().map(|container| container_row(call, container)).collect();
    let fields = &[
        ("Command", "COMMAND"),
        ("CreatedAt", "CREATED AT"),
        ("ID", "CONTAINER ID"),
        ("Image", "IMAGE"),
        ("Mounts", "MOUNTS"),
        ("Names", "NAMES"),
        ("Networks", "NETWORKS"),
        ("Ports", "PORTS"),
        ("RunningFor", "CREATED"),
        ("State", "STATE"),
        ("Status", "STATUS"),
    ];
    let listing = Listing { type_name: "*formatter.ContainerContext", fields, rows };
    print(call, &listing, &["ID", "Image", "Command", "RunningFor", "Status", "Ports", "Names"])
}

fn is_container_like(call: &Call<'_>, container: &Container, filter: &str, value: &str) -> bool {
    match filter {
        "id" => container.id.starts_with(value),
        "status" => container.state(call.machine).name() == value,
        "ancestor" => call.store().find_image(call.tool, value).is_some_and(|found| {
            let mut below = container.image.history.iter().filter_map(|it| it.image_id.as_ref());
            let id = &found.stored.image.id;
            *id == container.image.id || below.any(|below| below == id)
        }),
        // Docker keeps a name with a slash before it. A wrong expression matches nothing.
        _ => Regex::new(value).is_ok_and(|pattern| {
            pattern.is_match(&container.name) || pattern.is_match(&format!("/{}", container.name))
        }),
    }
}

fn container_row(call: &Call<'_>, container: &Container) -> Vec<String> {
    let command = container.instance(call.machine).argv.join(" ");
    let command = match (call.tool, call.line.flags.no_trunc) {
        (Tool::Docker, true) => quote(&command),
        (Tool::Docker, false) => quote(&cut(&command, 20, 19, "…")),
        (Tool::Podman, true) => command,
        (Tool::Podman, false) => {
            let own = &container.image.config.cmd;
            cut(&own.join(" "), 17, 17, "...")
        }
    };

    let mount_cell = |mount: &Mount| match call.tool {
        Tool::Docker if call.line.flags.no_trunc => source_of(mount).to_owned(),
        Tool::Docker => cut(source_of(mount), 15, 14, "…"),
        Tool::Podman => mount.path.clone(),
    };
    let mounts: Vec<String> =
        container.instance(call.machine).config.mounts.iter().map(mount_cell).collect();

    let state = container.state(call.machine);
    let created = unix_millis(container.created);
    vec![
        command,
        format::go_time(created),
        id_cell(call, &container.id),
        container.image_name.clone(),
        mounts.join(","),
        container.name.clone(),
        call.tool.pick("bridge", "podman").to_owned(),
        ports(call, container).join(", "),
        format!("{} ago", format::age(created, call.now)),
        state.name().to_owned(),
        state.describe(call.now),
    ]
}

fn ports(call: &Call<'_>, container: &Container) -> Vec<String> {
    let mut cells = Vec::new();
    if call.tool == Tool::Docker && !container.is_running(call.machine) {
        return cells;
    }

    let mut exposed = container.image.config.ports.clone();
    for port in &container.ports {
        let inner = format!("{}/tcp", port.inner);
        cells.push(format!("{}:{}->{inner}", port.address, port.outer));
        if call.tool == Tool::Docker && port.address.is_unspecified() {
            cells.push(format!("[::]:{}->{inner}", port.outer));
        }
        exposed.remove(&inner);
    }
    cells.extend(exposed.iter().cloned());
    cells
}
