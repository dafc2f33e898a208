//! Writes charts, lines and sentences at the width of the terminal.

use std::io::{self, Write};

use podlab_app::locale::{Locale, minutes_and_seconds};
use podlab_app::outcome::report::Sentence;
use podlab_app::outcome::sections::Happening;
use podlab_app::outcome::time_chart::TimeChart;
use podlab_app::symbols::{Meaning, Symbols};
use podlab_app::text::{fit, width};
use podlab_engine::{SimDuration, SimTime};
use podlab_lab::CommandRun;
use podlab_scenario::failure::Plan;
use podlab_scenario::script::Effect;
use podlab_tui::theme::Theme;
use podlab_tui::widget::text::wrap;

use crate::console::Console;
use crate::environment;

/// What has happened within less time is dated to a tenth of a second.
const BRIEF: SimDuration = SimDuration::from_secs(10);
/// The output of a command stands at its start, so one that takes this long is given its end too.
const SLOW_COMMAND: SimDuration = SimDuration::from_secs(2);
/// A longer name pushes its sentence to the right.
const NAME_COLUMNS_MAX: usize = 20;

pub(super) struct Page<'p, 'w> {
    pub(super) out: &'p mut Console<'w>,
    pub(super) locale: &'p Locale,
    pub(super) symbols: Symbols,
    pub(super) columns: usize,
}

impl<'p, 'w> Page<'p, 'w> {
    pub(super) fn new(out: &'p mut Console<'w>, locale: &'p Locale) -> Self {
        let symbols =
            Symbols { glyphs: Theme::detect(environment::variable).glyphs, has_tints: false };
        Self { columns: out.columns(), out, locale, symbols }
    }

    pub(super) fn gap(&mut self) -> io::Result<()> {
        writeln!(self.out)
    }

    /// Wraps a text behind a head, which only its first line has.
    pub(super) fn say(&mut self, head: &str, meaning: Meaning, text: &str) -> io::Result<()> {
        self.out.paint(meaning, head)?;
        self.go_on(width(head), meaning, text)
    }

    /// The same in a line of which `indent` columns have been written.
    fn go_on(&mut self, indent: usize, meaning: Meaning, text: &str) -> io::Result<()> {
        let text = text.replace('…', self.symbols.pick("…", "..."));
        for (index, line) in wrap(&text, self.columns - indent).iter().enumerate() {
            write!(self.out, "{}", " ".repeat(if index == 0 { 0 } else { indent }))?;
            self.out.line(meaning, line.trim_end())?;
        }
        Ok(())
    }

    pub(super) fn assumptions(&mut self, sentences: Vec<String>) -> io::Result<()> {
        let head = format!("{}  ", self.locale.text("assumed"));
        self.sentences(
            &head,
            &Vec::from_iter(sentences.into_iter().map(|it| Sentence::new(it, Meaning::Muted))),
        )
    }

    /// Each begins a line.
    pub(super) fn sentences(&mut self, head: &str, sentences: &[Sentence]) -> io::Result<()> {
        let blank = " ".repeat(width(head));
        for (index, Sentence { text, meaning }) in sentences.iter().enumerate() {
            self.out.paint(Meaning::Accent, if index == 0 { head } else { &blank })?;
            self.go_on(blank.len(), *meaning, text)?;
        }
        Ok(())
    }

    /// The sentences as running text, each in its own colour. What follows a line break in one is
    /// meant to be copied, and is printed below without wrapping.
    pub(super) fn paragraph(&mut self, indent: &str, sentences: &[Sentence]) -> io::Result<()> {
        let (room, mut used) = (self.columns - indent.len(), 0);
        let mut listings = Vec::new();
        for Sentence { text, meaning } in sentences {
            let (text, listing) = text.split_once('\n').unwrap_or((text, ""));
            listings.extend(listing.lines());
            let text = text.replace('…', self.symbols.pick("…", "..."));
            // What stands in the line already is wrapped along, as one word.
            let filler = if used == 0 { String::new() } else { "x".repeat(used) + " " };
            for (index, line) in wrap(&format!("{filler}{text}"), room).iter().enumerate() {
                let line = line.trim_end();
                if index > 0 {
                    self.gap()?;
                }
                if index > 0 || used == 0 {
                    write!(self.out, "{indent}")?;
                }
                self.out.paint(*meaning, if index == 0 { &line[used..] } else { line })?;
                used = width(line);
            }
        }
        if !sentences.is_empty() {
            self.gap()?;
        }
        listings
            .iter()
            .try_for_each(|line| self.out.line(Meaning::Accent, format_args!("{indent}  {line}")))
    }

    pub(super) fn parts(&mut self, parts: &[Sentence]) -> io::Result<()> {
        if parts.iter().all(|part| part.text.trim().is_empty()) {
            return Ok(());
        }
        for part in parts.iter().filter(|part| !part.text.is_empty()) {
            self.out.paint(part.meaning, &part.text)?;
        }
        self.gap()
    }

    /// The legend is that of the charts in `explained`.
    pub(super) fn chart(&mut self, chart: &TimeChart, explained: &[&TimeChart]) -> io::Result<()> {
        chart.lines(self.symbols).iter().try_for_each(|line| self.parts(line))?;
        self.parts(&TimeChart::legend(explained, self.locale, self.symbols))?;
        self.gap()
    }

    /// They are not wrapped, so that they can be copied.
    pub(super) fn commands(&mut self, indent: &str, commands: &[String]) -> io::Result<()> {
        let mut lines = commands.iter().flat_map(|it| it.lines());
        lines.try_for_each(|line| self.out.line(Meaning::Accent, format_args!("{indent}$ {line}")))
    }

    pub(super) fn cure(&mut self, indent: &str, plan: &Plan) -> io::Result<()> {
        if !plan.failure.undo.is_empty() {
            writeln!(self.out, "{indent}{}", self.locale.text("lab-take-back"))?;
        }
        self.commands(&format!("{indent}  "), &plan.commands(&plan.failure.undo))
    }

    /// One to a line, with its time unless that is the time of the line before.
    pub(super) fn happenings(&mut self, all: &[Happening<'_>], zero: SimTime) -> io::Result<()> {
        let Some((first, last)) = all.first().zip(all.last()) else { return Ok(()) };
        let facts = all.iter().filter_map(|it| match it {
            Happening::Fact(line) => Some(line),
            Happening::Command { .. } => None,
        });
        let is_exact = facts.clone().next().is_some() && facts.clone().all(|it| !it.is_of_several);
        let has_tenths = is_exact && last.at().since(first.at()) < BRIEF;
        let name_columns =
            facts.map(|it| width(&it.who)).filter(|it| *it <= NAME_COLUMNS_MAX).fold(0, usize::max);
        let clock = |at: SimTime| {
            let time = at.since(zero);
            let tenths = if has_tenths {
                format!(".{}", time.as_millis() / 100 % 10)
            } else {
                String::new()
            };
            minutes_and_seconds(time) + &tenths
        };

        let (clock_columns, mut shown) = (clock(last.at()).len(), String::new());
        let indent = clock_columns + 4;
        for happening in all {
            let own = clock(happening.at());
            let is_new = std::mem::replace(&mut shown, own.clone()) != own;
            self.out.paint(
                Meaning::Muted,
                format_args!("  {:>clock_columns$}  ", if is_new { &own } else { "" }),
            )?;

            let line = match happening {
                Happening::Fact(line) => line,
                Happening::Command { run, .. } => {
                    self.command(indent, run, zero)?;
                    continue;
                }
            };
            let repeats = String::from_iter(line.repeats.iter().map(|it| format!(" {it}")));
            if line.who.is_empty() || width(&line.who) > name_columns {
                self.go_on(indent, line.what.meaning, &(line.sentence().text + &repeats))?;
            } else {
                write!(self.out, "{}  ", fit(&line.who, name_columns, ""))?;
                self.go_on(
                    indent + name_columns + 2,
                    line.what.meaning,
                    &format!("{}{repeats}", line.what.text),
                )?;
            }
        }
        Ok(())
    }

    /// Its output is printed as it is.
    fn command(&mut self, indent: usize, run: &CommandRun, zero: SimTime) -> io::Result<()> {
        let blank = " ".repeat(indent);
        self.out.line(
            Meaning::Accent,
            format_args!("$ {}", run.line.replace('\n', &format!("\n{blank}  "))),
        )?;
        for line in run.output.lines() {
            writeln!(self.out, "{}{line}", if line.is_empty() { "" } else { &blank })?;
        }

        if run.exit_code.is_some() && run.seen_at.since(run.started_at) >= SLOW_COMMAND {
            let clock = minutes_and_seconds(run.seen_at.since(zero));
            self.say(
                &blank,
                Meaning::Muted,
                &self.locale.with("experiment-ran-until", &[("clock", clock.into())]),
            )?;
        }
        match run.exit_code {
            Some(0) if run.output.is_empty() && Effect::of(&run.line) == Effect::Nothing => {
                self.say(&blank, Meaning::Muted, &self.locale.text("experiment-no-output"))
            }
            Some(0) => Ok(()),
            Some(code) => self.say(
                &blank,
                Meaning::Bad,
                &self.locale.with("experiment-exit-code", &[("code", code.into())]),
            ),
            None => self.say(&blank, Meaning::Warning, &self.locale.text("experiment-still-runs")),
        }
    }
}
