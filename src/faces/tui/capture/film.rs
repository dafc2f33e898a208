//! A sequence of screens as an SVG that plays in a loop. It has no script, so it also plays where
//! it is shown as an image, as in a README.
//!
//! Each row that occurs is written once, with the times at which it is shown.

use std::fmt::Write;
use std::ops::Range;

use ratatui::buffer::Buffer;

use podlab_engine::{SimDuration, SortedMap};

use super::picture::{self, CELL_HEIGHT, CELL_WIDTH, FOREGROUND, MARGIN};

/// The height of the caption below the screen, in pixels.
const CAPTION_HEIGHT: u32 = 40;

#[derive(Default)]
pub struct Film {
    /// The SVG of each row and caption, with the spans of milliseconds in which it is shown.
    parts: SortedMap<String, Vec<Range<u64>>>,
    millis: u64,
    /// Columns and rows.
    size: (u16, u16),
}

impl Film {
    /// Shows a screen for `span`.
    pub(super) fn add(&mut self, screen: &Buffer, caption: &str, span: SimDuration) {
        self.size = (screen.area.width, screen.area.height);
        let shown = self.millis..self.millis + span.as_millis();
        self.millis = shown.end;

        let rows = (0..screen.area.height).map(|row| picture::row(screen, row));
        for part in rows.chain([self.caption(caption)]).filter(|part| !part.is_empty()) {
            let spans = self.parts.entry(part).or_default();
            match spans.last_mut() {
                Some(last) if last.end == shown.start => last.end = shown.end,
                _ => spans.push(shown.clone()),
            }
        }
    }

    fn caption(&self, words: &str) -> String {
        if words.is_empty() {
            return String::new();
        }

        let (columns, rows) = self.size;
        let x = u32::from(columns) * CELL_WIDTH / 2;
        let y = u32::from(rows) * CELL_HEIGHT + CAPTION_HEIGHT - MARGIN / 2;
        let words = picture::escaped(words);
        format!(
            r#"<text x="{x}" y="{y}" text-anchor="middle" font-family="sans-serif" font-size="19" font-weight="bold" fill="{FOREGROUND}">{words}</text>"#
        )
    }

    #[must_use]
    pub fn duration(&self) -> SimDuration {
        SimDuration::from_millis(self.millis)
    }

    #[must_use]
    pub fn svg(&self) -> String {
        let (columns, rows) = self.size;
        let mut out = picture::svg_head(columns, u32::from(rows) * CELL_HEIGHT + CAPTION_HEIGHT);

        // Whoever has asked for less motion keeps the first screen.
        out.push_str(
            "<style>@media (prefers-reduced-motion: reduce) { \
             .first { display: inline !important } .later { display: none !important } }</style>\n",
        );
        for (part, spans) in self.parts.iter() {
            let is_first = spans[0].start == 0;
            let start =
                if is_first { r#"class="first""# } else { r#"class="later" display="none""# };
            // Writing into a String cannot fail.
            let _ = writeln!(out, "<g {start}>{}{part}</g>", self.animation(spans));
        }
        out + picture::SVG_END
    }

    /// The element that shows its parent during `spans`.
    fn animation(&self, spans: &[Range<u64>]) -> String {
        let mut changes = vec![(0, "none")];
        for span in spans {
            changes.pop_if(|(at, _)| *at == span.start);
            changes.extend([(span.start, "inline"), (span.end, "none")]);
        }
        changes.pop_if(|(at, _)| *at == self.millis);
        if changes.len() == 1 {
            return String::new();
        }

        // As fractions of the whole, with five decimals.
        let times = changes.iter().map(|(at, _)| format!("0.{:05}", at * 100_000 / self.millis));
        let times = times.collect::<Vec<_>>().join(";");
        let values = changes.iter().map(|(_, value)| *value).collect::<Vec<_>>().join(";");
        format!(
            r#"<animate attributeName="display" calcMode="discrete" dur="{}ms" repeatCount="indefinite" keyTimes="{times}" values="{values}"/>"#,
            self.millis
        )
    }
}
