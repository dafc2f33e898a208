//! How faithful podlab is, kind by kind: the table behind `podlab fidelity` and the page
//! `docs/how-it-works/fidelity.md`.
//!
//! A kind without a controller is still stored, defaulted, validated and printed. The table lists
//! these kinds so that users do not mistake the lack of a reaction for real behaviour.

mod access;
mod api;
mod network;
mod nodes;
mod storage;
mod workloads;

use serde::Serialize;

use super::kind::Kind;

/// A section of `docs/how-it-works/fidelity.md`. A test prints the text that the page must contain.
struct Area {
    #[cfg_attr(not(test), expect(dead_code, reason = "only that test reads it"))]
    title: &'static str,
    rows: &'static [Row],
}

const AREAS: [Area; 6] = [
    Area { title: "The API and kubectl", rows: api::ROWS },
    Area { title: "Nodes and Pods", rows: nodes::ROWS },
    Area { title: "Workloads and configuration", rows: workloads::ROWS },
    Area { title: "Services and networking", rows: network::ROWS },
    Area { title: "Storage", rows: storage::ROWS },
    Area { title: "Access control and admission", rows: access::ROWS },
];

/// How closely a feature follows Kubernetes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Behaves as in Kubernetes.
    Modelled,
    /// Behaves similarly; the note says what is left out.
    Simplified,
    /// Stored, defaulted, validated and printed, but no component acts on it.
    StoredOnly,
    /// Rejected, or without effect.
    NotModelled,
}

impl Level {
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Modelled => "modelled",
            Self::Simplified => "simplified",
            Self::StoredOnly => "stored only",
            Self::NotModelled => "not modelled",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    /// A kind, or another area such as `kubectl` or `API`.
    pub kind: &'static str,
    /// The fields or behaviour that the row covers.
    pub part: &'static str,
    pub level: Level,
    /// What differs from Kubernetes.
    pub note: &'static str,
}

const fn row(kind: &'static str, part: &'static str, level: Level, note: &'static str) -> Row {
    Row { kind, part, level, note }
}

/// The note for kinds that are only stored.
const UNSIMULATED: &str =
    "Stored, not simulated: defaulted, checked, printed and watched, but no component acts on it.";

/// A kind without an entry in [`AREAS`] is only stored.
fn is_unsimulated(kind: Kind) -> bool {
    AREAS.iter().flat_map(|area| area.rows).all(|row| row.kind != kind.name())
}

/// The explicit rows, plus one for each kind that is only stored.
#[must_use]
pub fn rows() -> Vec<Row> {
    let others = Kind::all().filter(|kind| is_unsimulated(*kind));
    let others = others.map(|kind| row(kind.name(), "all fields", Level::StoredOnly, UNSIMULATED));
    AREAS.iter().flat_map(|area| area.rows).copied().chain(others).collect()
}

/// The sections of `docs/how-it-works/fidelity.md`, which leave out what behaves as in Kubernetes.
#[must_use]
#[cfg(test)]
pub(crate) fn markdown() -> String {
    let mut text = String::new();
    for Area { title, rows } in AREAS {
        text += &format!("## {title}\n\n");
        for Row { kind, part, note, .. } in rows.iter().filter(|row| row.level != Level::Modelled) {
            text += &match *part {
                "all fields" => format!("- **{kind}.** {note}\n"),
                _ => format!("- **{kind}: {part}.** {note}\n"),
            };
        }
        text.push('\n');
    }

    let others: Vec<&str> =
        Kind::all().filter(|kind| is_unsimulated(*kind)).map(Kind::name).collect();
    text + &format!("## Other kinds\n\nStored, not simulated: {}.\n", others.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_has_a_row() {
        let rows = rows();
        for kind in Kind::all() {
            assert!(rows.iter().any(|row| row.kind == kind.name()), "{kind}");
        }
    }

    #[test]
    fn docs_page_matches_the_table() {
        let page = include_str!("../../../../docs/how-it-works/fidelity.md");
        let table = markdown();
        assert!(page.contains(&table), "put this into docs/how-it-works/fidelity.md:\n{table}");
    }
}
