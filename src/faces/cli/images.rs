//! `podlab images`: what can be pulled in a simulated cluster.

use std::io::Write;

use serde_json::json;

use podlab_engine::{SortedMap, SortedSet};
use podlab_machine::image::gaps;
use podlab_tui::widget::text::wrap;

use super::args::Format;
use super::explain::DESCRIPTION_WIDTH;
use super::failure::Failure;
use super::sources;

/// Arguments of `images`.
#[derive(Debug, clap::Args)]
pub struct Images {
    /// List only images whose name or description contains this word.
    pub word: Option<String>,
    /// Include the images that this scenario defines.
    #[arg(long = "in", value_name = "NAME|FILE")]
    pub scenario: Option<String>,
    /// Output format. JSON contains the full definition, in the format of a scenario's `images:`.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

/// # Errors
/// When the scenario does not load, or no image matches.
pub(crate) fn images(args: &Images, out: &mut dyn Write) -> Result<u8, Failure> {
    let scenario = sources::scenario_or_sandbox(args.scenario.as_deref())?;
    let catalogue = scenario.image_catalogue().map_err(Failure::input)?;

    // `nginx:1.27` finds nginx, whatever its tags.
    let given = args.word.as_deref().unwrap_or("");
    let word = given.split_once(':').map_or(given, |(name, _)| name).to_lowercase();
    let mut specs: SortedMap<_, _> = catalogue
        .iter()
        .map(|image| ((&image.spec.name, &image.spec.tags), &*image.spec))
        .collect();
    specs.retain(|_, spec| {
        [&spec.name, &spec.about]
            .into_iter()
            .chain(&spec.aliases)
            .any(|text| text.to_lowercase().contains(&word))
    });

    if specs.is_empty() {
        return Err(Failure::NotMet(format!(
            "no image matches \"{word}\"; a scenario can define its own under `images:`"
        )));
    }

    for spec in specs.into_values() {
        if args.output == Format::Json {
            writeln!(out, "{}", json!(spec))?;
            continue;
        }

        writeln!(out, "{}", spec.name)?;
        if gaps::is_thin(&spec.name) {
            writeln!(out, "    In the sandbox and clusters like it, a placeholder runs instead.")?;
        }
        let ports: Vec<String> = spec.expose.iter().map(u16::to_string).collect();
        let lists = [
            ("tags", &spec.tags),
            ("versions", &spec.versions),
            ("ports", &ports),
            ("variables", &variables(&json!(spec.programs).to_string())),
        ];
        let facts: Vec<String> = lists
            .iter()
            .filter(|(_, list)| !list.is_empty())
            .map(|(name, list)| format!("{name}: {}", list.join(", ")))
            .collect();
        for paragraph in [&spec.about, &facts.join("; ")] {
            if !paragraph.is_empty() {
                writeln!(out, "    {}", wrap(paragraph, DESCRIPTION_WIDTH).join("\n    "))?;
            }
        }
    }
    Ok(0)
}

/// The names in the `${env:NAME}` of a description.
fn variables(text: &str) -> Vec<String> {
    let names = text.split("${env:").skip(1).filter_map(|rest| rest.split([':', '}']).next());
    names.collect::<SortedSet<_>>().into_iter().map(str::to_owned).collect()
}
