//! `podlab new`: a lesson to begin with.

use std::io::Write;
use std::path::PathBuf;

use anyhow::Context;

use podlab_import::Purpose;
use podlab_session::quoted;

use super::failure::Failure;
use super::files::{folder_of, free_name, write_shared};
use super::import::{Origin, REPORT_LINES};

const TEMPLATE: &str = include_str!("../../../assets/new-scenario.yaml");
/// The first line of the template names it.
const SCHEMA_FILE: &str = "scenario.schema.json";

/// Arguments of `new`.
#[derive(Debug, clap::Args)]
pub struct New {
    /// The name of the lesson, which may follow a folder: lessons/shop-down.
    pub name: PathBuf,
    #[command(flatten)]
    pub origin: Origin,
}

/// Writes `NAME.yaml`, and the schema beside it.
///
/// # Errors
/// When the name is invalid, or the file exists or cannot be written.
pub fn new(args: &New, out: &mut dyn Write) -> Result<u8, Failure> {
    let has_extension =
        args.name.extension().is_some_and(|extension| extension == "yaml" || extension == "yml");
    let path =
        if has_extension { args.name.clone() } else { args.name.with_added_extension("yaml") };
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    if !podlab_scenario::lint::is_valid_name(&name) {
        return Err(Failure::input(format!(
            "\"{name}\" cannot name a lesson; use lower case letters, digits and '-'"
        )));
    }

    let file = quoted(&path.display().to_string());
    // Unlike `exists`, this also sees a link that leads nowhere.
    let check_is_free = || match path.symlink_metadata() {
        Ok(_) => Err(Failure::input(format!("{file} exists already; choose another name"))),
        Err(_) => Ok(()),
    };
    check_is_free()?;

    let import = args.origin.is_given().then(|| args.origin.import(&name, Purpose::Lesson));
    let import = import.transpose()?;
    // An import takes its time.
    check_is_free()?;

    let folder = folder_of(&path);
    std::fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;

    // The schema of an earlier podlab is brought up to date. Any other file of that name is the
    // user's.
    let schema_path = free_name(&folder.join(SCHEMA_FILE), is_schema_of_podlab);
    let schema_file = schema_path.file_name().unwrap_or_default().to_string_lossy();
    write_shared(&schema_path, &podlab_scenario::schema())?;
    let text = match &import {
        Some(import) => format!("# yaml-language-server: $schema={schema_file}\n{}", import.text),
        None => TEMPLATE.replacen("NAME", &name, 1).replacen(SCHEMA_FILE, &schema_file, 1),
    };
    write_shared(&path, &text)?;

    if let Some(import) = &import {
        writeln!(out, "{:.REPORT_LINES$}", import.report)?;
        if import.report.longest_list() > REPORT_LINES {
            writeln!(out, "The whole lists are at the end of the lesson.")?;
        }
    }

    writeln!(out, "Wrote {file}, and {schema_file} for your editor. Next:\n")?;
    writeln!(out, "  podlab watch {file}    # play it while you edit it")?;
    writeln!(out, "  podlab record {file}   # what you do becomes a solution")?;
    writeln!(out, "  podlab test {file} --seeds 5 --mutate")?;
    Ok(0)
}

fn is_schema_of_podlab(text: &str) -> bool {
    serde_json::from_str::<serde_json::Value>(text)
        .is_ok_and(|schema| schema["title"] == "ScenarioFile")
}
