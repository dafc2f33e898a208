//! `podlab grade`: plays attempts again and tells what each person reached.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use unicode_width::UnicodeWidthStr;

use podlab_engine::SimDuration;
use podlab_printers::tabwriter::Spacing;
use podlab_scenario::{Language, Scenario};
use podlab_session::grade::{GoalGrade, Grade, recorded_result, to_csv};

use super::failure::Failure;
use super::grade_process::Job;
use super::{NOT_MET, attempt_file, environment, sources, value_parsers};

#[derive(Debug, clap::Args)]
pub struct GradeArgs {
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

pub fn grade(
    args: &GradeArgs,
    language: Option<Language>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let own = environment::data_folder()
        .filter(|_| args.paths.is_empty())
        .map(|data| data.join("attempts"));

    let mut files = Vec::new();
    for given in args.paths.iter().chain(&own) {
        for path in sources::files_ending_in(std::slice::from_ref(given), &["jsonl"])? {
            let name = if given.is_dir() && args.paths.len() <= 1 {
                path.strip_prefix(given).unwrap_or(&path)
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

    let grades = in_parallel(&files, |file| file.grade(&grader));

    let text = match args.output {
        Format::Text => table(&grades),
        Format::Csv => to_csv(&grades),
        Format::Json => grades.iter().map(json_line).collect(),
        Format::Html => podlab_class_server::pages::results(&grades, language),
    };
    out.write_all(text.as_bytes())?;
    Ok(if grades.iter().any(|grade| grade.error.is_some()) { NOT_MET } else { 0 })
}

/// Of the details, only what the attempt has recorded is printed. The others serve the page.
fn json_line(grade: &Grade) -> String {
    let mut line = serde_json::json!(Grade { details: None, ..grade.clone() });
    if let Some(recorded) = recorded_result(grade) {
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
    fn grade(&self, grader: &Grader) -> Grade {
        let graded = match attempt_file::read(&self.path) {
            Ok(text) => grader.grade(&self.name, &text),
            Err(error) => Err(format!("{error:#}")),
        };
        let mut grade = graded.unwrap_or_else(|error| Grade {
            file: self.name.clone(),
            error: Some(error),
            ..Grade::default()
        });

        if grade.person.is_empty() {
            grade.person.clone_from(&self.person);
        }
        grade
    }
}

/// The subfolder that a file was handed in in, or else its name.
fn person_of(given: &Path, path: &Path) -> String {
    let subfolder =
        path.strip_prefix(given).ok().and_then(Path::parent).and_then(|below| below.iter().next());
    subfolder.or(path.file_stem()).unwrap_or_default().display().to_string()
}

pub(super) struct Grader {
    pub lessons: Vec<Arc<Scenario>>,
    pub language: Language,
    pub timeout: Duration,
}

impl Grader {
    pub(super) fn grade(&self, file: &str, text: &str) -> Result<Grade, String> {
        let lessons = self
            .lessons
            .iter()
            .map(|lesson| (lesson.name().to_owned(), lesson.text.to_string()))
            .collect();
        Job { file: file.to_owned(), text: text.to_owned(), lessons, language: self.language }
            .run(self.timeout)
    }
}

/// Works on as many items at once as there are cores. The results keep the order of the items.
fn in_parallel<T: Sync>(items: &[T], work: impl Fn(&T) -> Grade + Sync) -> Vec<Grade> {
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
    match recorded_result(grade) {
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
