//! Draws the messages as a sequence diagram: a lifeline for each party, and time from the top down.

use ratatui::layout::Rect;

use podlab_app::command::Command;
use podlab_app::pane::trace::diagram::{Diagram, Form, Lane, Message, Routine};
use podlab_app::pane::trace::origin::Author;
use podlab_app::pane::trace::words;
use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;
use podlab_app::target::Target;

use crate::hit::HitAreas;
use crate::matrix::palette::{self, Tint};
use crate::screen::canvas::Canvas;
use crate::screen_context::ScreenContext;
use crate::widget::scroll;

/// From this width on, the parties have their whole names.
const WIDE: u16 = 72;
/// From this height on, the names have a second row and the sentence has a blank one above it.
const TALL: u16 = 18;
const TIME_COLUMNS: u16 = 5;
const SENTENCE_ROWS: u16 = 2;

/// The columns of the lifelines.
#[derive(Clone, Copy)]
struct Lifelines {
    origin: u16,
    api: u16,
    controllers: u16,
    scheduler: u16,
    kubelet: u16,
}

impl Lifelines {
    fn new(width: u16) -> Self {
        // Most labels lie between the API server and the controllers, so the spare room goes there.
        let right = width.clamp(40, 110);
        let ([origin, api], [controllers, scheduler, kubelet]) =
            if width >= WIDE { ([9, 21], [29, 16, 5]) } else { ([7, 12], [16, 11, 3]) };
        Self {
            origin,
            api,
            controllers: right - controllers,
            scheduler: right - scheduler,
            kubelet: right - kubelet,
        }
    }

    fn of(self, lane: Lane) -> u16 {
        match lane {
            Lane::Origin => self.origin,
            Lane::Controllers => self.controllers,
            Lane::Scheduler => self.scheduler,
            Lane::Kubelet => self.kubelet,
        }
    }
}

pub(super) struct Drawing<'a> {
    pub(super) context: &'a ScreenContext<'a>,
    pub(super) diagram: &'a Diagram,
    pub(super) messages: &'a [Message],
    pub(super) selected: Option<usize>,
    /// The place of the command among all of them.
    pub(super) place: usize,
    pub(super) origin_count: usize,
}

impl Drawing<'_> {
    pub(super) fn paint(&self, canvas: &mut Canvas<'_>, hits: &mut HitAreas) {
        let Rect { width, height, .. } = canvas.area;
        let lifelines = Lifelines::new(width);
        let (top, gap) = if height >= TALL { (3, 1) } else { (2, 0) };
        let room = height.saturating_sub(top + gap + SENTENCE_ROWS);

        self.title(canvas);
        self.names(canvas, lifelines, top > 2);
        for y in top..top + room {
            for x in [lifelines.controllers, lifelines.scheduler, lifelines.kubelet] {
                canvas.mark(x, y, ["│", "|"], Ink::Faint);
            }
            canvas.mark(lifelines.api, y, ["┃", "|"], Ink::Link);
        }

        let rows = self.rows(room.into());
        let cursor = rows.iter().position(|row| row.is_some() && *row == self.selected);
        let first = scroll::first(cursor.unwrap_or(0), rows.len(), room.into());
        for (y, index) in (top..top + room).zip(&rows[first..]) {
            let Some(index) = *index else { continue };
            self.time(canvas, y, index);
            self.message(canvas, lifelines, y, &self.messages[index]);
            if self.selected == Some(index) {
                canvas.mark(TIME_COLUMNS, y, ["▸", ">"], Ink::Yours);
                canvas.shade(canvas.row(y), palette::selection(canvas.theme));
            }
            hits.add(canvas.row(y), Target::Row { index, opens: false });
        }
        if self.messages.is_empty() && room > 0 {
            let nothing = Ink::Muted.say(format!(" {} ", self.context.text("trace-nothing")));
            canvas.say(lifelines.api + 1, top, nothing);
        }

        let below = rows.len().saturating_sub(first + usize::from(room));
        self.footer(canvas, top + room + gap, below, hits);
    }

    /// The index of the message in each row. As far as there is room, a blank row sets off each
    /// party.
    fn rows(&self, room: usize) -> Vec<Option<usize>> {
        let mut spare = room.saturating_sub(self.messages.len());
        let mut rows = Vec::new();
        for (index, message) in self.messages.iter().enumerate() {
            if spare > 0 && index > 0 && self.messages[index - 1].lane != message.lane {
                spare -= 1;
                rows.push(None);
            }
            rows.push(Some(index));
        }
        rows
    }

    fn title(&self, canvas: &mut Canvas<'_>) {
        let (theme, origin) = (canvas.theme, &self.diagram.origin);
        let arrow = |is_open, sign| if is_open { Ink::Yours } else { Ink::Faint }.say(sign);
        let pager = arrow(self.place > 0, theme.pick("◂", "<"))
            .and(Ink::Muted.say(format!("{}/{}", self.place + 1, self.origin_count)))
            .and(arrow(self.place + 1 < self.origin_count, theme.pick("▸", ">")));
        let x = canvas.area.width.saturating_sub(pager.width());
        canvas.say(x, 0, pager);

        let title = words::title(self.context, origin);
        let title = match origin.author {
            Author::Learner => Ink::Yours.say(format!("{} {title}", theme.pick("◆", "^"))),
            Author::Scenario => {
                Ink::Muted.say(self.context.sentence("trace-of-scenario", &[("what", &title)]))
            }
        };
        canvas.say(0, 0, title.fit(x.saturating_sub(2), theme.symbols()));
    }

    fn names(&self, canvas: &mut Canvas<'_>, lifelines: Lifelines, has_second_row: bool) {
        let context = self.context;
        let is_wide = canvas.area.width >= WIDE;
        let text = |whole, short| context.text(if is_wide { whole } else { short });

        let words::Cast { author, program, nodes } = words::cast(context, self.diagram);
        let api = text("trace-api", "trace-api-short");
        let controllers = text("trace-controllers", "trace-controllers-short");
        let scheduler = text("trace-scheduler", "trace-scheduler-short");
        let parties = [
            (lifelines.origin - if is_wide { 0 } else { 2 }, program, author, Tint::Grey),
            (lifelines.api, api, context.text("trace-etcd"), Tint::Link),
            (lifelines.controllers, controllers, String::new(), Tint::Grey),
            (lifelines.scheduler, scheduler, String::new(), Tint::Grey),
            (lifelines.kubelet, "kubelet".to_owned(), nodes, Tint::Grey),
        ];

        let width = canvas.area.width;
        let centred = |x: u16, phrase: &Phrase| {
            x.saturating_sub(phrase.width() / 2).min(width.saturating_sub(phrase.width()))
        };
        for (x, name, note, tint) in parties {
            let name = Ink::Strong.say(if is_wide { format!(" {name} ") } else { name });
            let (left, row) = (centred(x, &name), canvas.row(1));
            let cells = Rect { x: row.x + left, width: name.width(), ..row };
            canvas.shade(cells.intersection(row), tint.style(canvas.theme));
            canvas.say(left, 1, name);

            if has_second_row && note.is_empty() {
                canvas.mark(x, 2, ["│", "|"], Ink::Faint);
            } else if has_second_row {
                let note =
                    Ink::Muted.say(note).fit(if is_wide { 12 } else { 8 }, canvas.theme.symbols());
                canvas.say(centred(x, &note), 2, note);
            }
        }
    }

    /// The instant at which a component is told is known only by what it does next.
    fn time(&self, canvas: &mut Canvas<'_>, y: u16, index: usize) {
        let message = &self.messages[index];
        if message.form != Form::Told {
            let delay = words::delay(message.at.since(self.diagram.origin.cause.at));
            let delay = Ink::Muted.say(delay);
            canvas.say(TIME_COLUMNS.saturating_sub(delay.width()), y, delay);
        }
    }

    fn message(&self, canvas: &mut Canvas<'_>, lifelines: Lifelines, y: u16, message: &Message) {
        let theme = canvas.theme;
        let label = words::label(self.context, &self.diagram.origin, message);
        let (api, x) = (lifelines.api, lifelines.of(message.lane));
        let spaced = |label: Phrase, room: u16| {
            let space = || Ink::Plain.say(" ");
            space().join(label.fit(room.saturating_sub(2), theme.symbols())).join(space())
        };

        if message.form == Form::Work {
            let ink = if message.gist.is_failure() { Ink::Bad } else { Ink::Busy };
            if message.lane == Lane::Origin {
                canvas.mark(x, y, ["◆", "^"], Ink::Yours);
                return canvas.say(x + 1, y, spaced(label, canvas.area.width.saturating_sub(x)));
            }
            let label = spaced(label, x - api - 1);
            canvas.mark(x, y, ["█", "#"], ink);
            return canvas.say(x.saturating_sub(label.width()), y, label);
        }

        let (line, ink) = match (message.form, message.lane) {
            (Form::Told, _) => (["╌", "."], Ink::Faint),
            (_, Lane::Origin) => (["━", "="], Ink::Yours),
            _ if message.is_routine => (["─", "-"], Ink::Faint),
            _ => (["━", "="], Ink::Link),
        };
        (api.min(x) + 1..api.max(x)).for_each(|x| canvas.mark(x, y, line, ink));

        match message.form {
            Form::Told => canvas.mark(x - 1, y, ["▷", ">"], Ink::Muted),
            Form::Refused => canvas.mark(api, y, ["✘", "X"], Ink::Alarm),
            _ => canvas.mark(api, y, ["■", "#"], Ink::Link),
        }
        if message.form != Form::Told {
            canvas.mark(x, y, ["●", "*"], ink);
        }

        // The arrow of the command is too short for a label.
        if message.lane == Lane::Origin {
            canvas.mark(api - 1, y, ["▶", ">"], ink);
            return canvas.say(api + 1, y, spaced(label, canvas.area.width.saturating_sub(api)));
        }
        if message.form == Form::Write {
            canvas.mark(api + 1, y, ["◀", "<"], ink);
        }
        let left = api + if canvas.area.width >= WIDE { 3 } else { 2 };
        let right = x - u16::from(message.form == Form::Told);
        canvas.say(left, y, spaced(label, right.saturating_sub(left)));
    }

    /// `below` is the number of rows that are scrolled out at the bottom.
    fn footer(&self, canvas: &mut Canvas<'_>, y: u16, below: usize, hits: &mut HitAreas) {
        let (context, theme) = (self.context, canvas.theme);
        let origin = &self.diagram.origin;
        if let Some(sentence) = words::explanation(context, origin, self.messages, self.selected) {
            return canvas.paragraph(y, SENTENCE_ROWS, &sentence, Ink::Plain);
        }

        let muted = |id| Ink::Muted.say(context.text(id));
        let legend = Ink::Link
            .say(theme.pick("━▶", "=>"))
            .and(muted("trace-writes"))
            .join(Ink::Muted.say(theme.pick("   ╌▷", "   .>")))
            .and(muted("trace-is-told"))
            .join(Ink::Link.say(theme.pick("   ■", "   #")))
            .and(muted("trace-stored"));
        canvas.say(0, y, legend);

        let mut line = Phrase::default();
        if below > 0 {
            let more = context.sentence("trace-below", &[("count", &below.to_string())]);
            line = Ink::Yours.say(theme.pick("↓", "v")).and(Ink::Plain.say(more + "  "));
        }
        if self.diagram.routine_count > 0 {
            let sign = match self.diagram.routine {
                Routine::Folded => theme.pick("▸", "+"),
                Routine::Shown => theme.pick("▾", "-"),
            };
            let count = [("count", self.diagram.routine_count.into())];
            let routine = Ink::Muted.say(context.locale.with("trace-routine", &count));
            line = line.and(Ink::Yours.say(sign)).and(routine);
            hits.add(canvas.row(y + 1), Target::Button(Command::Wide));
        }
        canvas.say(0, y + 1, line);
    }
}
