//! The picture for a web page: the same rows and lanes as cards and wires, with their words but
//! without positions. The page measures the words, and lays the cards out in the room that it has.
//!
//! | module | its part |
//! |---|---|
//! | `parts` | cards, lines and wires, as data |
//! | `machines` | the control plane, and the heads of the lanes |
//! | `bands` | the order of the rows, namespaces and quotas |
//! | `requests` `workloads` `disks` | the rows |
//! | `overview` | the masters, nodes and quotas of a sandbox, in a line each |
//! | `below` | who may do what, and the grace period of a Pod |

mod bands;
mod below;
mod disks;
mod machines;
mod overview;
mod parts;
mod requests;
mod workloads;

use podlab_model::ObjectKey;
use podlab_picture::Picture;
use schemars::JsonSchema;
use serde::Serialize;

use super::look::Look;
use super::phrase::Phrase;
use super::spot::Spot;
use super::{headline, reading};
use crate::topology_item::TopologyItem;
use parts::{Card, Flow, Grid, Row, Wire};

#[derive(Clone, Debug, PartialEq, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Figure {
    /// From top to bottom.
    grids: Vec<Grid>,
    wires: Vec<Wire>,
    news: Phrase,
    /// The same in sentences, for a screen reader.
    reading: Vec<String>,
    /// Whether it has nothing to draw but machines that are well.
    is_empty: bool,
    /// Whether every object keeps its row and its name for as long as possible.
    is_overview: bool,
}

/// A figure that is being made.
struct Sketch<'a> {
    picture: &'a Picture,
    look: &'a Look<'a>,
    /// Those of the grid that comes next.
    rows: Vec<Row>,
    grids: Vec<Grid>,
    wires: Vec<Wire>,
}

impl Figure {
    pub fn of(picture: &Picture, look: &Look<'_>) -> Self {
        let mut sketch =
            Sketch { picture, look, rows: Vec::new(), grids: Vec::new(), wires: Vec::new() };
        machines::add_control_plane(&mut sketch);
        bands::add(&mut sketch);
        let heads = machines::heads(picture, look);
        sketch.end_grid(heads);
        overview::add_quotas(&mut sketch);
        below::add_access(&mut sketch);
        below::add_ruler(&mut sketch);

        let Sketch { grids, wires, .. } = sketch;
        let (news, reading) = (headline::of(picture, look), reading::paragraphs(picture, look));
        let (is_empty, is_overview) = (picture.is_empty(), picture.show.overview);
        let mut figure = Self { grids, wires, news, reading, is_empty, is_overview };
        if let Some(chosen) = look.chosen {
            figure.mark(chosen);
        }
        figure
    }

    /// What a click on the card with this key is about.
    pub fn spot(&self, key: &str) -> Option<&Spot> {
        self.grids.iter().flat_map(Grid::cards).find(|card| card.key == key)?.spot.as_ref()
    }

    /// The key of the card that stands for an object.
    pub fn card_key(&mut self, object: &ObjectKey) -> Option<String> {
        self.cards_of(std::slice::from_ref(object)).next().map(|card| card.key.clone())
    }

    pub fn mark_subjects(&mut self, keys: &[ObjectKey]) {
        self.cards_of(keys).for_each(|card| card.is_subject = true);
    }

    pub fn mark_targets(&mut self, keys: &[ObjectKey]) {
        self.cards_of(keys).for_each(|card| card.is_target = true);
    }

    fn cards_of(&mut self, keys: &[ObjectKey]) -> impl Iterator<Item = &mut Card> {
        self.grids.iter_mut().flat_map(Grid::cards_mut).filter(|card| match &card.spot {
            Some(Spot::Item(item)) => item.key().is_some_and(|key| keys.contains(&key)),
            _ => false,
        })
    }

    fn mark(&mut self, item: &TopologyItem) {
        for card in self.grids.iter_mut().flat_map(Grid::cards_mut) {
            card.is_chosen |= matches!(&card.spot, Some(Spot::Item(own)) if own == item);
        }
    }
}

impl Sketch<'_> {
    fn end_grid(&mut self, heads: Vec<Card>) {
        self.grids.push(Grid { heads, rows: std::mem::take(&mut self.rows) });
    }

    /// A row with an empty cell for each lane.
    fn row(&self, left: Vec<Card>) -> Row {
        Row { left, cells: vec![Vec::new(); self.picture.lanes.len()], ..Row::default() }
    }

    fn wire(&mut self, from: &str, to: &str, flow: Flow) -> &mut Wire {
        self.wires.push(Wire {
            from: from.into(),
            to: to.into(),
            flow,
            cut: Vec::new(),
            label: None,
        });
        self.wires.last_mut().expect("it was just added")
    }
}
