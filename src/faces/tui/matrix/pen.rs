//! The pen that all parts of a drawing share: what it draws, where it is, and its few strokes.

use ratatui::layout::Rect;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::look::Look;
use podlab_app::picture::phrase::Phrase;
use podlab_app::picture::spot::Spot;
use podlab_app::topology_item::TopologyItem;
use podlab_model::Kind;
use podlab_picture::pod::PodCard;
use podlab_picture::{Id, Picture};

use super::palette::Tint;
use super::plan::Plan;
use super::sheet::{Place, Sheet};

pub(super) struct Pen<'a> {
    pub(super) picture: &'a Picture,
    pub(super) look: &'a Look<'a>,
    pub(super) plan: Plan,
    pub(super) sheet: Sheet,
    /// The first row that is free.
    pub(super) y: u16,
    /// The first column of the rows. Those behind an Ingress leave room for its wire.
    pub(super) indent: u16,
    /// Whether cards leave room for arrows. It is the same for all, so that they line up.
    has_wires: bool,
}

impl<'a> Pen<'a> {
    pub(super) fn new(picture: &'a Picture, look: &'a Look<'a>, plan: Plan) -> Self {
        let has_wires = picture.services().next().is_some();
        Self { picture, look, plan, sheet: Sheet::default(), y: 0, indent: 0, has_wires }
    }

    /// A Pod's mark and name: the whole name, then `web…v6vhx`, and then `…v6vhx`.
    pub(super) fn pod_name(&self, pod: &PodCard, ink: Ink) -> Phrase {
        let named = |name: &str| self.look.mark(pod.mark).and(ink.say(name));
        let mut wordings = named(&pod.id.name);
        if pod.suffix.is_none() {
            return wordings;
        }

        let short = self.look.short_name(pod);
        let owner = self.picture.workloads().find(|workload| {
            pod.id.name.starts_with(&*workload.id.name)
                && workload.pods.iter().any(|own| own.id == pod.id)
        });
        if let Some(owner) = owner.filter(|owner| owner.id != pod.id) {
            wordings = wordings.or(named(&format!("{}{short}", owner.id.name)));
        }
        wordings.or(named(&short))
    }

    pub(super) fn gap(&mut self) {
        self.y += self.plan.density.gap();
    }

    /// A row of the left column.
    pub(super) fn label(&self, y: u16) -> Rect {
        let end = (self.plan.left - 1).min(self.plan.width);
        Rect::new(self.indent, y, end.saturating_sub(self.indent), 1)
    }

    /// The first row of a card in the left column, behind which a wire can begin.
    pub(super) fn left_card(&self, y: u16) -> Rect {
        let label = self.label(y);
        Rect { width: label.width.saturating_sub(u16::from(self.plan.left >= 20)), ..label }
    }

    pub(super) fn lane_card(&self, lane: usize, y: u16) -> Rect {
        self.plan.card(lane, y, self.has_wires)
    }

    /// Where marks stand in a lane. Among cards, they line up with the marks on those.
    pub(super) fn mark_cell(&self, lane: usize, y: u16) -> Rect {
        if !self.plan.has_cards {
            return self.plan.cell(lane, y);
        }
        let card = self.lane_card(lane, y);
        Rect { x: card.x + 1, width: card.width - 1, ..card }
    }

    /// Writes into one row, and returns the cells that it has used.
    pub(super) fn write(&mut self, area: Rect, phrase: Phrase) -> Rect {
        let room = area.width.min(self.plan.width.saturating_sub(area.x));
        let phrase = phrase.fit(room, self.look.symbols);
        let used = Rect { width: phrase.width(), height: 1, ..area };
        if used.width > 0 {
            self.sheet.texts.push((area.as_position(), phrase));
        }
        used
    }

    pub(super) fn write_at(&mut self, x: u16, y: u16, phrase: Phrase) {
        self.write(Rect::new(x, y, phrase.width(), 1), phrase);
    }

    pub(super) fn write_right(&mut self, area: Rect, phrase: Phrase) -> Rect {
        let phrase = phrase.fit(area.width, self.look.symbols);
        let width = phrase.width();
        self.write(Rect { x: area.right() - width, width, ..area }, phrase)
    }

    pub(super) fn write_centred(&mut self, area: Rect, phrase: Phrase) -> Rect {
        let phrase = phrase.fit(area.width, self.look.symbols);
        let width = phrase.width();
        self.write(Rect { x: area.x + (area.width - width) / 2, width, ..area }, phrase)
    }

    /// Writes the next line of the left column, which stands for `id`.
    pub(super) fn line(&mut self, phrase: Phrase, id: Option<&Id>) {
        let used = self.write(self.label(self.y), phrase);
        if let Some(id) = id {
            self.place(used, id);
        }
        self.y += 1;
    }

    /// Draws a card whose first row is `first`, and returns its area.
    pub(super) fn card(&mut self, first: Rect, tint: Tint, lines: Vec<Phrase>) -> Rect {
        let area = Rect { height: lines.len() as u16, ..first };
        self.sheet.fills.push((area, tint));

        let inner = first.width.saturating_sub(2);
        for (y, line) in (first.y..).zip(lines) {
            // Where the margin holds no bracket, a word may take it rather than be cut.
            let spare = u16::from(self.look.symbols.has_tints && first.width >= 2);
            let line = line.clone().whole(inner).unwrap_or(line);
            self.write(Rect::new(first.x + 1, y, inner + spare, 1), line);
        }
        area
    }

    /// Makes an area stand for an object.
    pub(super) fn place(&mut self, area: Rect, id: &Id) {
        let item = match id.kind {
            Kind::Node => TopologyItem::Node(id.name.clone()),
            _ => TopologyItem::Pod(id.0.clone()),
        };
        self.place_spot(area, Spot::Item(item));
    }

    pub(super) fn place_spot(&mut self, area: Rect, spot: Spot) {
        let width = area.width.min(self.plan.width.saturating_sub(area.x));
        if width > 0 && area.height > 0 {
            self.sheet.places.push(Place { area: Rect { width, ..area }, spot });
        }
    }
}
