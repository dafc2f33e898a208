//! The cards, lines and wires of a figure.

use podlab_model::Kind;
use podlab_picture::client::Traffic;
use podlab_picture::echo::Fate;
use podlab_picture::{Id, Mark};
use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use crate::picture::ink::Ink;
use crate::picture::phrase::Phrase;
use crate::picture::spot::Spot;
use crate::text::is_default;
use crate::topology_item::TopologyItem;

/// Rows that cross the same lanes.
#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(super) struct Grid {
    /// One for each lane. A lane whose head has the shape of a note has no ground.
    pub(super) heads: Vec<Card>,
    pub(super) rows: Vec<Row>,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct Row {
    /// What was asked for.
    pub(super) left: Vec<Card>,
    /// What stands in each lane, from top to bottom.
    #[serde(skip_serializing_if = "are_empty")]
    pub(super) cells: Vec<Vec<Card>>,
    /// What lies across all lanes.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) across: Vec<Card>,
    /// Whether a rule sets it off from the row above.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) has_rule: bool,
    /// Whether it has a ground of its own, as a namespace or a gate does.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_band: bool,
    /// Whether an overview may leave it out when room is short.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_detail: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct Card {
    /// It stays the same while the card moves, and wires name it.
    pub(super) key: String,
    pub(super) shape: Shape,
    pub(super) ink: Ink,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) icon: Option<Icon>,
    /// The small words above its name.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) kind: String,
    pub(super) name: Phrase,
    /// The words at the right end of its name.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) corner: Phrase,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) lines: Vec<Line>,
    /// They sit on its upper edge. A wire ends at the first.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) ports: Vec<Port>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_dashed: bool,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_chosen: bool,
    /// Whether the step is about it, so that it is never folded.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_subject: bool,
    /// Whether the failure that is chosen in the lab would hit it.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_target: bool,
    #[serde(rename = "isButton", serialize_with = "is_some", skip_serializing_if = "is_default")]
    #[schemars(with = "bool")]
    pub(super) spot: Option<Spot>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) enum Shape {
    /// Where room is short, it shrinks to its mark.
    Pod,
    Box,
    /// A box in the colour of its ink.
    Tinted,
    /// The same in the colour of a lane.
    Bar,
    /// An icon and words, without a box.
    Label,
    /// Only words.
    Note,
    /// It keeps the place of a Pod that has gone.
    Hole,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) enum Icon {
    Pod,
    Service,
    Workload,
    Job,
    Person,
    Node,
    Power,
    Disk,
    Plane,
    Door,
    Loop,
    Queue,
    Star,
    Folder,
    Shield,
    Key,
    File,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) struct Line {
    /// They stand before its words.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) marks: Vec<Mark>,
    pub(super) words: Phrase,
    /// Labels in a frame, behind its words.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) chip: Phrase,
    /// The words at its right end.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) end: Phrase,
    /// The filled parts of a bar below its words.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) meter: Vec<Share>,
    /// Whether it may be left out when room is short.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) is_detail: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(super) struct Share {
    pub(super) thousandths: u16,
    pub(super) ink: Ink,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) label: String,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(super) struct Port {
    pub(super) text: String,
    pub(super) ink: Ink,
}

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
pub(super) struct Wire {
    pub(super) from: String,
    pub(super) to: String,
    pub(super) flow: Flow,
    /// If it is cut before its end: the lines that say why.
    #[serde(skip_serializing_if = "is_default")]
    pub(super) cut: Vec<Phrase>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) label: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(super) enum Flow {
    Idle,
    Answered,
    Lost,
    Broken,
    /// It is not known, or not to be told.
    Faint,
}

fn are_empty(cells: &[Vec<Card>]) -> bool {
    cells.iter().all(Vec::is_empty)
}

fn is_some<S: Serializer>(spot: &Option<Spot>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bool(spot.is_some())
}

impl Grid {
    pub(super) fn cards(&self) -> impl Iterator<Item = &Card> {
        let rows = self.rows.iter();
        let inside = rows.flat_map(|it| it.cells.iter().chain([&it.left, &it.across]).flatten());
        inside.chain(&self.heads)
    }

    pub(super) fn cards_mut(&mut self) -> impl Iterator<Item = &mut Card> {
        let rows = self.rows.iter_mut();
        let inside =
            rows.flat_map(|it| it.cells.iter_mut().chain([&mut it.left, &mut it.across]).flatten());
        inside.chain(&mut self.heads)
    }
}

impl Card {
    pub(super) fn new(key: impl Into<String>, shape: Shape, name: Phrase) -> Self {
        Self {
            key: key.into(),
            shape,
            ink: Ink::Muted,
            icon: None,
            kind: String::new(),
            name,
            corner: Phrase::default(),
            lines: Vec::new(),
            ports: Vec::new(),
            is_dashed: false,
            is_chosen: false,
            is_subject: false,
            is_target: false,
            spot: None,
        }
    }

    /// The card of an object, with its kind above its name.
    pub(super) fn of(id: &Id, shape: Shape, ink: Ink) -> Self {
        let kind = if id.kind == Kind::PersistentVolumeClaim { "Claim" } else { id.kind.name() };
        let card = Self::new(id.path(), shape, Ink::Strong.say(&*id.name));
        Self { kind: kind.to_owned(), ..card.with_icon(Icon::of(id.kind), ink).about(id) }
    }

    pub(super) fn note(key: impl Into<String>, words: Phrase) -> Self {
        Self::new(key, Shape::Note, words)
    }

    pub(super) fn with_icon(self, icon: Icon, ink: Ink) -> Self {
        Self { icon: Some(icon), ink, ..self }
    }

    pub(super) fn about(self, id: &Id) -> Self {
        let item = match id.kind {
            Kind::Node => TopologyItem::Node(id.name.clone()),
            _ => TopologyItem::Pod(id.0.clone()),
        };
        Self { spot: Some(Spot::Item(item)), ..self }
    }

    /// For an object that may be drawn in several places.
    pub(super) fn within(self, place: &str) -> Self {
        Self { key: format!("{place} {}", self.key), ..self }
    }

    pub(super) fn say(&mut self, words: Phrase) {
        self.lines.push(Line::of(words));
    }

    pub(super) fn add_detail(&mut self, words: Phrase) {
        self.lines.push(Line { is_detail: true, ..Line::of(words) });
    }
}

impl Line {
    pub(super) fn of(words: Phrase) -> Self {
        Self { words, ..Self::default() }
    }

    pub(super) fn marked(mark: Mark, words: Phrase) -> Self {
        Self { marks: vec![mark], ..Self::of(words) }
    }
}

impl Share {
    /// Anything above nothing can be seen.
    pub(super) fn of(part: i64, whole: i64, ink: Ink) -> Self {
        let exact = i128::from(part) * 1_000 / i128::from(whole.max(1));
        let thousandths = exact.clamp(if part > 0 { 10 } else { 0 }, 1_000) as u16;
        Self { thousandths, ink, label: String::new() }
    }
}

impl Icon {
    fn of(kind: Kind) -> Self {
        match kind {
            Kind::Pod => Self::Pod,
            Kind::Service => Self::Service,
            Kind::Deployment | Kind::ReplicaSet | Kind::StatefulSet | Kind::DaemonSet => {
                Self::Workload
            }
            Kind::Job | Kind::CronJob => Self::Job,
            Kind::PersistentVolumeClaim | Kind::PersistentVolume => Self::Disk,
            Kind::Namespace => Self::Folder,
            Kind::NetworkPolicy | Kind::Role | Kind::ClusterRole => Self::Shield,
            Kind::RoleBinding | Kind::ClusterRoleBinding | Kind::Secret => Self::Key,
            Kind::ServiceAccount => Self::Person,
            Kind::HorizontalPodAutoscaler => Self::Loop,
            _ => Self::File,
        }
    }
}

impl Flow {
    pub(super) fn of_fate(fate: Fate) -> Self {
        if matches!(fate, Fate::Answered(_)) { Self::Answered } else { Self::Lost }
    }

    pub(super) fn of(traffic: Traffic) -> Self {
        match traffic {
            Traffic { answered: 1.., .. } => Self::Answered,
            Traffic { lost: 1.., .. } => Self::Lost,
            _ => Self::Idle,
        }
    }
}
