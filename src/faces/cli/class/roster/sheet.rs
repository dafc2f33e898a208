//! The bytes of a roster as text, and that as rows of cells.

use anyhow::{Result, anyhow, bail};

use podlab_model::text::{self, NotText};

pub(super) struct Sheet {
    /// With line feeds.
    text: String,
}

pub(super) struct Row {
    /// From 1, with the blank rows.
    pub number: usize,
    pub cells: Vec<String>,
}

impl Sheet {
    pub(super) fn decode(file: &str, bytes: &[u8]) -> Result<Self> {
        // A ZIP archive, as .xlsx and .ods are, or the container of .xls.
        if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
            bail!("{file}: this is a workbook; in your spreadsheet, save it as \"CSV UTF-8\"");
        }

        let text = text::decode(bytes).map_err(|NotText { place, problem, .. }| {
            anyhow!(
                "{file}:{}:{}: {problem}; in your spreadsheet, save it as \"CSV UTF-8\"",
                place.line,
                place.column
            )
        })?;
        Ok(Self { text: text::with_line_feeds(&text) })
    }

    /// Whether it has the second row of an export of Canvas.
    pub(super) fn has_points_possible(&self) -> bool {
        self.text.contains("Points Possible")
    }

    pub(super) fn rows(&self, delimiter: u8) -> impl Iterator<Item = Row> {
        let bytes = self.text.as_bytes();
        let mut builder = csv::ReaderBuilder::new();
        let reader =
            builder.delimiter(delimiter).has_headers(false).flexible(true).from_reader(bytes);

        let mut number = 0;
        reader.into_records().map(move |record| {
            let record = record.expect("it is UTF-8 in memory, and rows may have any length");
            // The reader skips empty lines, which a spreadsheet counts.
            let start = record.position().map_or(0, |position| position.byte() as usize);
            number += 1 + bytes.iter().skip(start).take_while(|byte| **byte == b'\n').count();
            Row { number, cells: record.iter().map(str::to_owned).collect() }
        })
    }
}
