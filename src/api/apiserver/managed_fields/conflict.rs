//! Server-side apply conflicts, with upstream's messages. Source:
//! `managedfields/internal/conflict.go`.

use podlab_engine::SortedMap;
use podlab_model::fields::PathElement;

use super::manager::{Manager, Operation};
use crate::status::{Details, FieldCause, Reason, Status};

/// A field that another manager owns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    pub(super) manager: Manager,
    pub(super) path: Vec<PathElement>,
}

/// 409 with one cause per conflicting field.
pub(super) fn conflict_status(conflicts: &[Conflict]) -> Box<Status> {
    let mut status = Status::new(409, Reason::Conflict, message(conflicts));
    let causes = conflicts.iter().map(|conflict| FieldCause {
        reason: "FieldManagerConflict".into(),
        message: format!("conflict with {}", format_manager(&conflict.manager)),
        field: format_path(&conflict.path),
    });
    let causes = causes.collect();
    status.details = Some(Box::new(Details { causes, ..Details::default() }));
    Box::new(status)
}

fn message(conflicts: &[Conflict]) -> String {
    if let [only] = conflicts {
        return format!(
            "Apply failed with 1 conflict: conflict with {}: {}",
            format_manager(&only.manager),
            format_path(&only.path)
        );
    }

    let mut by_manager: SortedMap<&Manager, Vec<String>> = SortedMap::new();
    for conflict in conflicts {
        let line = format!("- {}", format_path(&conflict.path));
        by_manager.entry(&conflict.manager).or_default().push(line);
    }

    let blocks = by_manager.into_iter().map(|(manager, paths)| {
        format!("conflicts with {}:\n{}", format_manager(manager), paths.join("\n"))
    });
    format!(
        "Apply failed with {} conflicts: {}",
        conflicts.len(),
        blocks.collect::<Vec<_>>().join("\n")
    )
}

/// `.spec.template.spec.containers[name="app"].image`.
fn format_path(path: &[PathElement]) -> String {
    path.iter().map(ToString::to_string).collect()
}

fn format_manager(manager: &Manager) -> String {
    let mut name = format!("{:?}", manager.name);
    if !manager.subresource.is_empty() {
        name.push_str(&format!(" with subresource {:?}", manager.subresource));
    }
    if manager.operation == Operation::Update {
        name.push_str(&format!(" using {}", manager.api_version));
    }
    name
}
