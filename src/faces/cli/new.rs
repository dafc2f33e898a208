//! `podlab new`: a lesson, an experiment or a course to begin with.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::Context;

use podlab_app::locale::Locale;
use podlab_import::Purpose;
use podlab_model::{suggest, yaml};
use podlab_scenario::course::{self, Course};
use podlab_scenario::{Language, catalog, schema};
use podlab_session::quoted;

use super::failure::Failure;
use super::files::{folder_of, free_name, write_shared};
use super::import::{Origin, REPORT_LINES};
use super::repository::Repository;
use super::runnable;

const TEMPLATE: &str = include_str!("../../../assets/new-scenario.yaml");
const COURSE_TEMPLATE: &str = include_str!("../../../assets/new-course.yaml");
const EXPERIMENT_TEMPLATE: &str = include_str!("../../../assets/new-experiment.yaml");
const FIRST_TIMELINE: &str = "  timeline:
  # `podlab break` lists the failures. Without `target`, podlab chooses the likeliest one.
  - {at: 10s, break: sigterm, expect: {requestsLost: 0}}
  - {at: 40s, break: node-down, for: 1m}
";
/// The template of a course names it.
const FIRST_LESSON: &str = "shop-down";
/// The first line of the template names it.
const SCHEMA_FILE: &str = "scenario.schema.json";
const COURSE_SCHEMA_FILE: &str = "course.schema.json";

/// All arguments of `new`.
#[derive(Debug, clap::Args)]
pub(crate) struct NewArgs {
    #[command(flatten)]
    lesson: New,
    /// Create a course with one lesson in the folder NAME.
    #[arg(long, conflicts_with_all = ["from", "copy"])]
    course: bool,
    /// Start from a copy of a built-in lesson or scenario.
    #[arg(long, value_name = "SCENARIO", conflicts_with = "from")]
    copy: Option<String>,
    /// Create a scenario with a timeline instead of `steps`: a cluster and its failures. With
    /// --from, it refers to those manifests.
    #[arg(long, conflicts_with_all = ["copy", "course"])]
    experiment: bool,
}

/// What a new file begins as, unless it is imported.
#[derive(Clone, Copy)]
enum Model<'a> {
    Lesson,
    Experiment,
    /// One of podlab's own, by its name.
    Copy(&'a str),
}

/// Arguments of `new`.
#[derive(Debug, clap::Args)]
pub struct New {
    /// The name of the scenario, optionally with a folder, such as lessons/shop-down.
    pub name: PathBuf,
    #[command(flatten)]
    pub origin: Origin,
}

/// Writes `NAME.yaml`, and the schema beside it.
///
/// # Errors
/// When the name is invalid, or the file exists or cannot be written.
pub fn new(args: &New, out: &mut dyn Write) -> Result<u8, Failure> {
    write_lesson(args, Model::Lesson, out)
}

pub(crate) fn run(args: &NewArgs, out: &mut dyn Write) -> Result<u8, Failure> {
    if args.course {
        return write_course(&args.lesson.name, out);
    }
    let model = match &args.copy {
        Some(original) => Model::Copy(original),
        None if args.experiment => Model::Experiment,
        None => Model::Lesson,
    };
    write_lesson(&args.lesson, model, out)
}

fn write_course(folder: &Path, out: &mut dyn Write) -> Result<u8, Failure> {
    let path = folder.join(course::FILE_NAME);
    let [file, name] = [&*path, folder].map(|it| quoted(&it.display().to_string()));
    if path.symlink_metadata().is_ok() {
        return Err(Failure::input(format!("{file} already exists; choose another folder")));
    }

    let lesson = New { name: folder.join(FIRST_LESSON), origin: Origin::default() };
    write_lesson(&lesson, Model::Lesson, &mut std::io::sink())?;
    let schema_file = write_schema(folder, COURSE_SCHEMA_FILE, &schema::course_schema())?;
    write_shared(
        &path,
        &format!("# yaml-language-server: $schema={schema_file}\n{COURSE_TEMPLATE}"),
    )?;

    writeln!(out, "Wrote {file}, and the lesson {FIRST_LESSON}.yaml beside it. Next:\n")?;
    writeln!(out, "  podlab play {name}   # open it as a learner")?;
    writeln!(out, "  podlab test {name}   # test its lessons and cards")?;
    Ok(0)
}

/// The file of one of podlab's lessons, with another name in it.
fn copy_of(lesson: &str, name: &str) -> Result<String, Failure> {
    let Some(text) = catalog::text_of(lesson) else {
        let close =
            suggest::closest(lesson, Course::get().lessons().chain(catalog::experiment_names()));
        let hint = close
            .map_or("`podlab list` shows them all".to_owned(), |it| format!("did you mean {it}?"));
        return Err(Failure::input(format!("podlab has no lesson \"{lesson}\"; {hint}")));
    };

    let lines =
        text.split_inclusive('\n').filter(|line| !line.starts_with("# yaml-language-server"));
    let mut text: String = lines.collect();
    let documents = yaml::read(lesson, &text).expect("a test reads every lesson");
    text.replace_range(
        documents[0].spans.nearest("/metadata/name").value.bytes(),
        &format!("\"{name}\""),
    );
    Ok(text)
}

/// The text of an experiment in `folder` that refers to the manifests at `source`.
fn experiment_of(
    source: &Path,
    folder: &Path,
    name: &str,
    out: &mut dyn Write,
) -> Result<String, Failure> {
    let repository = Repository::open(source)?;
    let root = repository.root.canonicalize()?;
    let inner = folder
        .canonicalize()
        .ok()
        .and_then(|folder| Some(root.strip_prefix(folder).ok()?.to_owned()));
    let inner = inner.ok_or_else(|| {
        let beside = quoted(&repository.root.join(name).display().to_string());
        Failure::input(format!(
            "a scenario can refer only to files in its own folder; name it {beside} instead"
        ))
    })?;

    let locale = Locale::new(Language::English);
    let way = repository.choose(&[], &locale)?;
    let experiment = way.experiment(name, &inner.to_string_lossy().replace('\\', "/"));
    let sources = way.sources();
    let lost = sources
        .iter()
        .flat_map(|source| way.overwritten(source))
        .map(|lost| locale.finding(&lost.slip.finding));
    for note in runnable::notes(&repository, &way, &experiment, &locale).into_iter().chain(lost) {
        writeln!(out, "{note}")?;
    }
    // `spec` is the last field of the document, so these lines continue it.
    Ok(yaml::write(&experiment.document) + FIRST_TIMELINE)
}

fn write_lesson(args: &New, model: Model<'_>, out: &mut dyn Write) -> Result<u8, Failure> {
    let has_extension =
        args.name.extension().is_some_and(|extension| extension == "yaml" || extension == "yml");
    let path =
        if has_extension { args.name.clone() } else { args.name.with_added_extension("yaml") };
    let name = path.file_stem().unwrap_or_default().to_string_lossy();
    if !podlab_scenario::lint::is_valid_name(&name) {
        return Err(Failure::input(format!(
            "\"{name}\" is not a valid name; use lowercase letters, digits and '-'"
        )));
    }

    let file = quoted(&path.display().to_string());
    // Unlike `exists`, this also sees a link that leads nowhere.
    let check_is_free = || match path.symlink_metadata() {
        Ok(_) => Err(Failure::input(format!("{file} already exists; choose another name"))),
        Err(_) => Ok(()),
    };
    check_is_free()?;

    let copy = match model {
        Model::Copy(original) => Some(copy_of(original, &name)?),
        Model::Experiment if args.origin.is_given() => {
            Some(experiment_of(args.origin.only_path()?, folder_of(&path), &name, out)?)
        }
        Model::Experiment => Some(EXPERIMENT_TEMPLATE.replace("NAME", &name)),
        Model::Lesson => None,
    };
    let is_import = args.origin.is_given() && copy.is_none();
    let import = is_import.then(|| args.origin.import(&name, Purpose::Lesson));
    let import = import.transpose()?;
    // An import takes its time.
    check_is_free()?;

    let folder = folder_of(&path);
    std::fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;

    let schema_file = write_schema(folder, SCHEMA_FILE, &schema::schema())?;
    let text = match import.as_ref().map(|import| &import.text).or(copy.as_ref()) {
        Some(text) => format!("# yaml-language-server: $schema={schema_file}\n{text}"),
        None => TEMPLATE.replacen("NAME", &name, 1).replacen(SCHEMA_FILE, &schema_file, 1),
    };
    write_shared(&path, &text)?;

    if let Some(import) = &import {
        writeln!(out, "{:.REPORT_LINES$}", import.report)?;
        if import.report.longest_list() > REPORT_LINES {
            writeln!(out, "The full lists are at the end of the lesson file.")?;
        }
    }

    writeln!(out, "Wrote {file}, and {schema_file} for your editor. Next:\n")?;
    let is_experiment = match model {
        Model::Copy(original) => catalog::experiment_names().any(|it| it == original),
        model => matches!(model, Model::Experiment),
    };
    if is_experiment {
        writeln!(out, "  podlab run {file}    # print its results")?;
        writeln!(out, "  podlab play {file}   # watch it; saving the file runs it again")?;
        writeln!(out, "  podlab test {file}   # check its expectations and goals")?;
        return Ok(0);
    }

    writeln!(out, "  podlab watch {file}    # play it while you edit it")?;
    writeln!(out, "  podlab record {file}   # record a solution by playing")?;
    writeln!(out, "  podlab test {file} --seeds 5 --mutate")?;
    if super::course_folder::around(&path, None).is_some() {
        writeln!(out, "\nAdd {name} to a chapter in course.yaml so that learners can see it.")?;
    }
    Ok(0)
}

/// Returns the name of the file. The schema of an earlier podlab is brought up to date, and any other
/// file of that name is the user's.
fn write_schema(folder: &Path, name: &str, schema: &str) -> Result<String, Failure> {
    let is_podlabs = |text: &str| {
        serde_json::from_str::<serde_json::Value>(text)
            .is_ok_and(|schema| schema["title"] == "ScenarioFile" || schema["title"] == "Course")
    };
    let path = free_name(&folder.join(name), is_podlabs);
    write_shared(&path, schema)?;
    Ok(path.file_name().unwrap_or_default().to_string_lossy().into_owned())
}
