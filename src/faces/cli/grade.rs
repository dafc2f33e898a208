//! `podlab grade`: plays attempts again and tells what each person reached.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use unicode_width::UnicodeWidthStr;

use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_printers::tabwriter::Spacing;
use podlab_scenario::{Language, Scenario};
use podlab_session::grade::{GoalGrade, Grade, to_csv};

use super::failure::Failure;
use super::grade_process::{Job, Replayed};
use super::provenance::Provenance;
use super::{NOT_MET, attempt_file, disk_search, environment, sources, value_parsers};

const EXTENSION: &str = "jsonl";

const ALTERED: &str = "its cluster, manifests, timeline or goals match no release of this built-in \
    lesson. If the lesson is your own, grade it with `--lessons FILE`";
const VERSIONS_DIFFER: &str = "these attempts contain different versions of the lesson. Grade them \
    against yours with `--lessons FILE`";
const UNVERIFIABLE: &str = "an earlier podlab generated this scenario, so it cannot be verified";

#[derive(Debug, clap::Args)]
pub(crate) struct GradeArgs {
    /// Attempt files, or folders that contain them [default: your own attempts].
    #[arg(value_name = "FILE|FOLDER")]
    pub paths: Vec<PathBuf>,
    /// Your own lesson files. Attempts at these lessons are graded against your file, not the copy
    /// saved in the attempt.
    #[arg(long, value_name = "FILE|FOLDER")]
    pub lessons: Vec<PathBuf>,
    /// The time limit for replaying one attempt.
    #[arg(long, default_value = "1m", value_parser = value_parsers::duration)]
    pub timeout: SimDuration,
    /// Output format.
    #[arg(short, long, value_enum, default_value_t = Format::Text)]
    pub output: Format,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Format {
    /// One line per attempt.
    Text,
    /// One row per attempt and goal.
    Csv,
    /// One object per attempt, each on its own line.
    Json,
    /// A printable page.
    Html,
}

pub(crate) fn grade(
    args: &GradeArgs,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let own = environment::data_folder()
        .filter(|_| args.paths.is_empty())
        .map(|data| data.join("attempts"));

    let mut files = Vec::new();
    for given in args.paths.iter().chain(&own) {
        for path in attempts_in(given)? {
            let name = if given.is_dir() && args.paths.len() <= 1 {
                path.trim_prefix(given)
            } else {
                &path
            };
            let name = name.display().to_string();
            files.push(HandedIn { name, person: person_of(given, &path), path });
        }
    }

    let lessons = sources::LessonFile::given(&args.lessons)?
        .iter()
        .map(|lesson| lesson.load().map(Arc::new))
        .collect::<Result<_, _>>()?;
    let language = language.unwrap_or_default();
    let grader =
        Grader { lessons, language, timeout: Duration::from_micros(args.timeout.as_micros()) };

    let grades = trusted(in_parallel(&files, |file| file.replay(&grader)));

    let text = match args.output {
        Format::Text => table(&grades),
        Format::Csv => to_csv(&grades),
        Format::Json => grades.iter().map(json_line).collect(),
        Format::Html => podlab_class_server::pages::results(&grades, language),
    };
    out.write_all(text.as_bytes())?;
    Ok(if grades.iter().any(|grade| grade.error.is_some()) { NOT_MET } else { 0 })
}

/// A file, or the attempts in a folder. A `.jsonl` file counts even without a header, so that a
/// damaged attempt gets a row.
fn attempts_in(given: &Path) -> Result<Vec<PathBuf>, Failure> {
    if !given.is_dir() {
        return sources::files_ending_in(&[given.to_owned()], &[EXTENSION]);
    }

    let mut files = disk_search::all_files(given)?;
    // A file that cannot be read may be an attempt, and its row tells the reason.
    files.retain(|path| {
        path.extension().is_some_and(|it| it == EXTENSION)
            || !matches!(attempt_file::has_header(path), Ok(false))
    });
    if files.is_empty() {
        return Err(Failure::input(format!("{}: it contains no attempt", given.display())));
    }
    Ok(files)
}

/// Takes the points from the attempts whose copy of the lesson cannot be trusted.
fn trusted(batch: Vec<Replayed>) -> Vec<Grade> {
    let disputed = disputed_lessons(&batch);
    let judge = |Replayed { mut grade, provenance }| match provenance {
        Some(Provenance::Altered) => without_points(grade, ALTERED),
        Some(Provenance::Custom { .. }) if disputed.contains(&grade.lesson) => {
            without_points(grade, VERSIONS_DIFFER)
        }
        Some(Provenance::Unverifiable) => {
            grade.notes.push(UNVERIFIABLE.to_owned());
            grade
        }
        Some(Provenance::Released | Provenance::Custom { .. }) | None => grade,
    };
    batch.into_iter().map(judge).collect()
}

/// The custom lessons that have points, and that the batch has in more than one version.
fn disputed_lessons(batch: &[Replayed]) -> SortedSet<String> {
    let mut versions: SortedMap<&str, SortedSet<&str>> = SortedMap::new();
    let mut with_goals = SortedSet::new();
    for Replayed { grade, provenance } in batch {
        if let Some(Provenance::Custom { fingerprint, has_goals }) = provenance {
            versions.entry(&grade.lesson).or_default().insert(fingerprint);
            with_goals.extend(has_goals.then(|| grade.lesson.clone()));
        }
    }

    with_goals.retain(|lesson| versions.get(lesson.as_str()).is_some_and(|all| all.len() > 1));
    with_goals
}

fn without_points(grade: Grade, reason: &str) -> Grade {
    let Grade { person, file, lesson, sha256, seed, .. } = grade;
    Grade { person, file, lesson, sha256, seed, error: Some(reason.to_owned()), ..Grade::default() }
}

/// Of the details, only what the attempt has recorded is printed. The others serve the page.
fn json_line(grade: &Grade) -> String {
    let mut line = serde_json::json!(Grade { details: None, ..grade.clone() });
    if let Some(recorded) = grade.recorded_result() {
        line["recorded"] = serde_json::json!(recorded);
    }
    format!("{line}\n")
}

/// The file of one attempt.
struct HandedIn {
    /// What the output calls it.
    name: String,
    /// Whose it is, unless the attempt itself says so.
    person: String,
    path: PathBuf,
}

impl HandedIn {
    /// A file that cannot be graded gets a grade with the error, so that the others are still
    /// listed.
    fn replay(&self, grader: &Grader) -> Replayed {
        let replayed = match attempt_file::read(&self.path) {
            Ok(text) => {
                Job { checks_copy: true, ..grader.job(&self.name, &text) }.run(grader.timeout)
            }
            Err(error) => Err(format!("{error:#}")),
        };
        let mut replayed = replayed.unwrap_or_else(|error| Replayed {
            grade: Grade { file: self.name.clone(), error: Some(error), ..Grade::default() },
            provenance: None,
        });

        if replayed.grade.person.is_empty() {
            replayed.grade.person.clone_from(&self.person);
        }
        replayed
    }
}

/// The subfolder that a file was handed in in, or else its name.
fn person_of(given: &Path, path: &Path) -> String {
    let subfolder =
        path.strip_prefix(given).ok().and_then(Path::parent).and_then(|below| below.iter().next());
    // A mail program or a browser may have added an extension.
    let stem = path.file_stem().map(Path::new);
    let inner = stem.filter(|stem| stem.extension().is_some_and(|it| it == EXTENSION));
    let name = inner.unwrap_or(path).file_stem();
    subfolder.or(name).unwrap_or_default().display().to_string()
}

pub(super) struct Grader {
    pub lessons: Vec<Arc<Scenario>>,
    pub language: Language,
    pub timeout: Duration,
}

impl Grader {
    /// For the attempts of a class, into which the server has put the lesson itself.
    pub(super) fn grade(&self, file: &str, text: &str) -> Result<Grade, String> {
        Ok(self.job(file, text).run(self.timeout)?.grade)
    }

    fn job(&self, file: &str, text: &str) -> Job {
        let lessons = self
            .lessons
            .iter()
            .map(|lesson| (lesson.name().to_owned(), lesson.text.to_string()))
            .collect();
        let (file, text) = (file.to_owned(), text.to_owned());
        Job { file, text, lessons, language: self.language, checks_copy: false }
    }
}

/// Works on as many items at once as there are cores. The results keep the order of the items.
fn in_parallel<T: Sync>(items: &[T], work: impl Fn(&T) -> Replayed + Sync) -> Vec<Replayed> {
    let next = AtomicUsize::new(0);
    let grades = vec![std::sync::OnceLock::new(); items.len()];
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
                for index in indexes.take_while(|index| *index < items.len()) {
                    grades[index].get_or_init(|| work(&items[index]));
                }
            });
        }
    });
    grades.into_iter().filter_map(std::sync::OnceLock::into_inner).collect()
}

fn table(grades: &[Grade]) -> String {
    let header = ["PERSON", "LESSON", "POINTS", "LAST GOAL", "HINTS", "WRONG", "COMMANDS", "NOTES"];
    let mut rows = vec![header.map(str::to_owned)];
    for grade in grades {
        let last = grade.goals.iter().filter_map(|goal| goal.reached_seconds).max();
        let known = |cell: String| if grade.error.is_some() { "-".to_owned() } else { cell };
        let cells = [
            grade.person.clone(),
            grade.lesson.clone(),
            known(points(grade)),
            last.map_or_else(
                || "-".to_owned(),
                |seconds| SimDuration::from_secs(seconds).to_string(),
            ),
            known(total(grade, |goal| goal.hints).to_string()),
            known(total(grade, |goal| goal.wrong_answers.len()).to_string()),
            known(total(grade, |goal| goal.commands.len()).to_string()),
            grade.remarks(),
        ];
        rows.push(cells.map(|cell| cell.replace(char::is_control, " ")));
    }
    align(&rows)
}

fn points(grade: &Grade) -> String {
    let verified = format!("{}/{}", grade.points, grade.points_max);
    match grade.recorded_result() {
        Some(recorded) => format!("{verified} ({} recorded)", recorded.points),
        None => verified,
    }
}

/// The sum of `count` over all goals.
fn total(grade: &Grade, count: fn(&GoalGrade) -> usize) -> usize {
    grade.goals.iter().map(count).sum()
}

/// Unlike kubectl's tables, it counts the cells of a terminal: a Chinese character takes two.
fn align<const COLUMNS: usize>(rows: &[[String; COLUMNS]]) -> String {
    let widths: [usize; COLUMNS] = std::array::from_fn(|column| {
        let widest = rows.iter().map(|row| row[column].width()).fold(0, usize::max);
        widest + Spacing::TABLE.padding
    });

    let mut text = String::new();
    for row in rows {
        let padded = row
            .iter()
            .zip(widths)
            .map(|(cell, width)| cell.clone() + &" ".repeat(width - cell.width()));
        text += padded.collect::<String>().trim_end();
        text.push('\n');
    }
    text
}
