//! Decides the order of the rows, and how large each [`Group`] is drawn.
//!
//! A density gives each group its least [`Form`]. The rows that are then left over go to names
//! first, and to larger forms after that, so nothing is only counted while there is a row for it.

use podlab_app::picture::look::Vocabulary;
use podlab_app::picture::quota::is_exhausted;
use podlab_app::topology_item::TopologyItem;
use podlab_engine::{Sort, SortedMap};
use podlab_picture::Picture;
use podlab_picture::band::{Band, Group};

use super::bands::{self, Block, Part};
use super::pen::Pen;
use super::plan::{Plan, Widths};
use super::slack::{self, Height};
use super::{rows, ruler};
use crate::memory::Density;

/// No sheet is higher, so that rows can be added up.
const ROWS_MAX: u16 = u16::MAX / 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Form {
    /// It is a part of `12 more`.
    Counted,
    /// A workload shares a row with its Service.
    Shared,
    /// Each object has a row, and the Pods of a lane share theirs.
    Rows,
    /// Each Pod has a line.
    Lines,
    /// It has a second one for its status, even where Pods share a lane.
    Tall,
    Cards,
}

/// Who gets room first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Subject,
    Trouble,
    /// It gets requests, or a NetworkPolicy guards it.
    Busy,
    Calm,
}

impl Rank {
    fn of(group: &Group, picture: &Picture) -> Self {
        let is_called =
            group.services.iter().any(|it| it.traffic.total() > 0 || !it.clients.is_empty());
        if group.is_subject && !picture.show.overview {
            Self::Subject
        } else if !group.is_well() {
            Self::Trouble
        } else if is_called || group.workloads.iter().any(|it| !it.gates.is_empty()) {
            Self::Busy
        } else {
            Self::Calm
        }
    }

    fn beside_subject(self, density: Density) -> Form {
        match (self, density) {
            (Self::Subject, Density::Squeezed) => Form::Shared,
            (Self::Subject, _) | (_, Density::Airy | Density::Full) => Form::Cards,
            (Self::Trouble | Self::Busy, Density::Plain | Density::Brief) => Form::Cards,
            (Self::Calm, Density::Plain | Density::Brief) => Form::Shared,
            (Self::Trouble | Self::Busy, Density::Tight) | (Self::Trouble, Density::Lean) => {
                Form::Shared
            }
            _ => Form::Counted,
        }
    }

    /// An overview scrolls rather than count.
    fn in_overview(self, density: Density) -> Form {
        match self {
            Self::Trouble => Form::Lines,
            _ if density.has_details() => Form::Rows,
            _ => Form::Shared,
        }
    }

    fn without_subject(self, density: Density) -> Form {
        match (self, density) {
            _ if density <= Density::Tight => Form::Cards,
            (Self::Calm, Density::Folded | Density::Squeezed) => Form::Counted,
            (Self::Calm, _) | (_, Density::Folded | Density::Squeezed) => Form::Shared,
            _ => Form::Cards,
        }
    }
}

/// A group, by the index of its band and its index there.
#[derive(Clone, Copy)]
struct Member {
    band: usize,
    index: usize,
    rank: Rank,
}

pub(super) struct Folding<'a> {
    picture: &'a Picture,
    plan: Plan,
    has_subject: bool,
    has_quiet_bands: bool,
    /// By rank.
    members: Vec<Member>,
    /// By band and group.
    forms: Vec<Vec<Form>>,
    heights: SortedMap<Block, u16>,
}

impl<'a> Folding<'a> {
    /// Every group in its least form.
    pub(super) fn new(pen: &Pen<'a>, widths: Widths) -> Self {
        let (picture, plan) = (pen.picture, pen.plan);
        let mut folding = Self {
            picture,
            plan,
            has_subject: !picture.show.overview && picture.groups().any(|group| group.is_subject),
            has_quiet_bands: plan.has_system && pen.look.vocabulary == Vocabulary::Whole,
            members: Vec::new(),
            forms: Vec::new(),
            heights: SortedMap::new(),
        };

        for (number, band) in picture.bands.iter().enumerate() {
            let is_browsed = is_browsed(band, pen.look.chosen);
            let mut forms = Vec::new();
            for (index, group) in band.groups.iter().enumerate() {
                let rank = Rank::of(group, picture);
                let is_kept = is_browsed || group.workloads.iter().any(|it| it.is_subject);
                let form = folding.least_form(band, rank, widths);
                forms.push(if is_kept { form.max(Form::Shared) } else { form });
                folding.members.push(Member { band: number, index, rank });
            }
            folding.forms.push(forms);
        }
        folding.members.stable_sort_by_key(|member| member.rank);
        folding
    }

    fn least_form(&self, band: &Band, rank: Rank, widths: Widths) -> Form {
        let density = self.plan.density;
        let form = if self.picture.show.overview {
            rank.in_overview(density)
        } else if self.stays_small(rank) {
            rank.beside_subject(density).min(Form::Shared)
        } else if self.has_subject {
            rank.beside_subject(density)
        } else if density == Density::Squeezed && !self.is_main(band) {
            Form::Counted
        } else if self.plan.has_cards && widths.names > self.plan.left {
            // A list of cut names is worse than the densities that have narrower lanes.
            Form::Cards
        } else {
            rank.without_subject(density)
        };
        // Lines have to earn their rows, which marks do not.
        let is_card = form == Form::Cards && !self.plan.has_cards;
        if is_card { Form::Rows } else { form.min(self.largest_form()) }
    }

    /// Without cards, the subject stands out only if what is calm has a single row.
    fn stays_small(&self, rank: Rank) -> bool {
        self.has_subject && !self.plan.has_cards && rank == Rank::Calm
    }

    fn largest_form(&self) -> Form {
        match self.plan {
            plan if plan.has_cards => Form::Cards,
            plan if plan.is_roomy() => Form::Tall,
            plan if plan.has_names() => Form::Lines,
            _ => Form::Rows,
        }
    }

    fn own_bands(&self) -> impl Iterator<Item = &'a Band> + use<'a> {
        self.picture.bands.iter().filter(|band| !band.is_system)
    }

    fn is_main(&self, band: &Band) -> bool {
        let main = self.own_bands().find(|it| it.has_subject).or(self.own_bands().next());
        band.has_subject || main.is_some_and(|main| main.id == band.id)
    }

    /// It needs at least so many rows. That rules out most densities before anything is drawn.
    pub(super) fn least_rows(&self) -> u16 {
        let rows = self.picture.groups().zip(self.forms.iter().flatten()).map(|(group, form)| {
            let objects = group.services.len() + group.workloads.len();
            match form {
                Form::Counted => 0,
                Form::Shared => group.workloads.len(),
                Form::Rows | Form::Lines | Form::Tall => objects,
                Form::Cards => objects * usize::from(1 + self.plan.density.gap()),
            }
        });
        rows.sum::<usize>().min(ROWS_MAX.into()) as u16
    }

    /// Fills the rows above `bottom`. If they are too few, it leaves the pen below them.
    pub(super) fn draw(mut self, pen: &mut Pen<'a>, bottom: u16) {
        let limit = if self.plan.density == Density::Squeezed { ROWS_MAX } else { bottom };
        if self.forms.iter().flatten().any(|form| *form < self.largest_form()) {
            let room = bottom.saturating_sub(pen.y);
            if self.fits(pen, room) {
                self.unfold(pen, room);
            } else if limit == bottom {
                pen.y = bottom + 1;
                return;
            }
        }

        let blocks = self.blocks();
        let mut gaps = self.gaps(pen, &blocks, bottom.saturating_sub(pen.y)).into_iter();
        let mut trunk = None;
        for block in blocks {
            if pen.y <= limit {
                bands::draw(pen, block, &self.forms, &mut trunk);
            }
            if matches!(block, Block::Of(_, Part::Group(..))) {
                pen.y += gaps.next().unwrap_or(0);
            }
        }
    }

    /// The blank rows below each group of an overview.
    fn gaps(&mut self, pen: &Pen<'a>, blocks: &[Block], room: u16) -> Vec<u16> {
        if !self.picture.show.overview {
            return Vec::new();
        }
        let Some(spare) = self.spare_rows(pen, room) else { return Vec::new() };

        let heights = blocks.iter().filter_map(|block| {
            let Block::Of(band, Part::Group(index, form)) = *block else { return None };
            let now = *self.heights.get(block)?;
            let group = &self.picture.bands[band].groups[index];
            let calm = if form == Form::Shared { now } else { rows::calm_rows(self.plan, group) };
            Some(Height { calm, now })
        });
        slack::gaps(&Vec::from_iter(heights), spare, ruler::height(pen))
    }

    fn unfold(&mut self, pen: &Pen<'a>, room: u16) {
        let members = self.members.clone();
        // The last group of a band frees the row of the count, which may let an earlier one in.
        let mut has_grown = !self.enlarge(pen, &members, Form::Shared, room);
        while std::mem::take(&mut has_grown) {
            for member in &members {
                has_grown |= self.enlarge(pen, &[*member], Form::Shared, room);
            }
        }

        // The calm ones grow together or not at all, so that none of them looks special.
        let (urgent, calm) = members.split_at(members.partition_point(|it| it.rank < Rank::Calm));
        let calm = (!self.stays_small(Rank::Calm)).then_some(calm);
        for together in urgent.chunks(1).chain(calm) {
            let is_largest = self.enlarge(pen, together, self.largest_form(), room);
            let has_lines = is_largest
                || self.largest_form() == Form::Tall
                    && self.enlarge(pen, together, Form::Lines, room);
            if !has_lines && !self.has_subject {
                self.enlarge(pen, together, Form::Rows, room);
            }
        }
    }

    /// Gives these groups a form, if all still fits then. Returns whether any has grown.
    fn enlarge(&mut self, pen: &Pen<'a>, members: &[Member], form: Form, room: u16) -> bool {
        if members.iter().all(|it| self.forms[it.band][it.index] >= form) {
            return false;
        }

        let before = self.forms.clone();
        for Member { band, index, .. } in members {
            self.forms[*band][*index] = form.max(before[*band][*index]);
        }
        let fits = self.fits(pen, room);
        if !fits {
            self.forms = before;
        }
        fits
    }

    fn fits(&mut self, pen: &Pen<'a>, room: u16) -> bool {
        self.spare_rows(pen, room).is_some()
    }

    fn spare_rows(&mut self, pen: &Pen<'a>, room: u16) -> Option<u16> {
        if self.least_rows() > room + 1 {
            return None;
        }
        self.blocks().into_iter().try_fold(room, |left, block| {
            let measure = || bands::height(pen, block, &self.forms);
            left.checked_sub(*self.heights.entry(block).or_insert_with(measure))
        })
    }

    fn blocks(&self) -> Vec<Block> {
        let picture = self.picture;
        let mut blocks = Vec::from_iter((0..picture.stray_clients.len()).map(Block::Stray));

        let mut was_open = !blocks.is_empty();
        for (number, (band, forms)) in picture.bands.iter().zip(&self.forms).enumerate() {
            // In an overview, the header of a dead node stands for the system's Pods on it.
            let is_well = band.rest.spread.all.is_well() || picture.show.overview;
            let is_quiet = band.is_system && !band.has_rows() && is_well;
            if is_quiet && !self.has_quiet_bands {
                continue;
            }

            let is_open = self.is_open(band, forms);
            if !blocks.is_empty() && (is_open || was_open) {
                blocks.push(Block::Gap);
            }
            was_open = is_open;
            if is_open {
                self.add_open(number, &mut blocks);
            } else {
                blocks.push(Block::Of(number, Part::Closed));
            }
        }

        if !picture.volumes.is_empty() {
            blocks.extend([Block::Gap, Block::Volumes]);
        }
        let is_empty = self.own_bands().next().is_none() && picture.workloads().next().is_none();
        if is_empty && picture.stray_clients.is_empty() {
            blocks.extend([Block::Gap, Block::Nothing]);
        }
        blocks
    }

    fn is_open(&self, band: &Band, forms: &[Form]) -> bool {
        let is_named = forms.iter().any(|form| *form > Form::Counted);
        let has_only_others = forms.is_empty() && self.plan.density < Density::Squeezed;
        band.has_rows() && (is_named || has_only_others || self.is_main(band))
    }

    fn is_alone(&self, band: &Band) -> bool {
        &*band.id.name == "default" && self.own_bands().count() == 1
    }

    fn has_header(&self, band: &Band) -> bool {
        // A quota that holds nothing back gives its rows to the subject.
        let is_short = self.has_subject && self.plan.density >= Density::Brief;
        let mut meters = band.quotas.iter().flat_map(|quota| &quota.meters);
        let has_quota = if is_short { meters.any(is_exhausted) } else { !band.quotas.is_empty() };
        !self.is_alone(band) || has_quota && !self.picture.show.overview || band.ending.is_some()
    }

    fn add_open(&self, number: usize, blocks: &mut Vec<Block>) {
        let (band, forms) = (&self.picture.bands[number], &self.forms[number]);
        let of = |part| Block::Of(number, part);
        let is_large = forms.is_empty() || forms.contains(&Form::Cards);
        let frame = if is_large { self.largest_form() } else { Form::Rows };

        // In an overview, the quotas come last, so that adding one moves nothing.
        let is_overview = self.picture.show.overview;
        if self.has_header(band) {
            blocks.push(of(Part::Header(frame)));
            blocks.extend((frame != Form::Cards && !is_overview).then_some(of(Part::Quotas)));
        }

        // Blank lines set off cards and the subject, while single rows stand together.
        let mut above = None;
        let mut add = |part, form: Form| {
            if above.replace(form).is_some_and(|above| form.max(above) == Form::Cards) {
                blocks.push(Block::Gap);
            }
            blocks.push(of(part));
        };
        if !band.entrances.is_empty() {
            add(Part::Entrances(frame), frame);
        }
        for (index, form) in forms.iter().enumerate().filter(|(_, form)| **form > Form::Counted) {
            let stands_out = self.has_subject && band.groups[index].is_subject;
            add(Part::Group(index, *form), if stands_out { Form::Cards } else { *form });
        }
        if !band.spare_claims.is_empty() {
            add(Part::SpareClaims(self.largest_form()), self.largest_form());
        }
        if !band.spare_configs.is_empty() {
            add(Part::SpareConfigs, Form::Rows);
        }
        if band.rest.workloads > 0 || forms.contains(&Form::Counted) {
            add(Part::Rest, Form::Rows);
        }
        if band.more_services > 0 {
            add(Part::MoreServices, Form::Rows);
        }
        if is_overview {
            add(Part::Quotas, Form::Rows);
        }
    }
}

/// Whether the learner has selected a namespace, or something in it beside the subject. Then the
/// arrows have to reach all of it.
fn is_browsed(band: &Band, chosen: Option<&TopologyItem>) -> bool {
    let Some(TopologyItem::Pod(key)) = chosen else { return false };
    *key == *band.id || band.groups.iter().any(|group| !group.is_subject && group.has(key))
}
