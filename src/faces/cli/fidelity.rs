//! `podlab fidelity`: what is modelled, and what is not.

use std::io::Write;

use podlab_model::fidelity::rows;
use podlab_printers::tabwriter::TableWriter;

use super::args::{Format, List};
use super::failure::Failure;

pub(crate) fn fidelity(args: &List, out: &mut dyn Write) -> Result<u8, Failure> {
    match args.output {
        Format::Json => {
            let text = serde_json::to_string_pretty(&rows()).expect("rows are plain text");
            writeln!(out, "{text}")?;
        }
        Format::Text => {
            let mut table = vec![["KIND", "PART", "LEVEL", "NOTE"].map(str::to_owned).to_vec()];
            for row in rows() {
                table.push(
                    [row.kind, row.part, row.level.text(), row.note].map(str::to_owned).to_vec(),
                );
            }
            write!(out, "{}", TableWriter::new().rows(&table))?;
        }
    }
    Ok(0)
}
