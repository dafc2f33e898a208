//! The grades with the identifiers of the roster: for a spreadsheet, for Moodle and for Canvas.
//! `docs/guides/grades.md` describes the columns.

use podlab_classroom::roster;
use podlab_classroom::weights::Percent;
use podlab_session::grade::csv_text;

use super::csv::{captions, or_empty};
use super::{Person, Report};

const GRADE_COLUMNS: &str =
    "person,student_number,email,login,grade,grade_so_far,passed,extra_minutes,notes";
/// Moodle asks which column identifies people; these are its names for the three that can.
const MOODLE_COLUMNS: &str = "Name,ID number,Email address,Username";
/// Source: `header?` and `update_column_count` in canvas-lms, lib/gradebook_importer.rb.
const CANVAS_COLUMNS: &str = "Student,ID,SIS User ID,SIS Login ID,Section";

/// What is imported: percentages, since Moodle refuses grades above 100 unless it is told otherwise.
struct Gradebook<'r> {
    /// The lessons, and last the grade.
    captions: Vec<String>,
    rows: Vec<(&'r roster::Person, Vec<String>)>,
}

impl Report {
    /// Empty if the lesson does not count for the person, has no points, or was not replayed.
    fn percent_cell(&self, person: &Person, column: usize) -> String {
        let score = person.cells[column].known_score(&self.lessons[column]);
        let percent = score.and_then(|it| Percent::of(it.points.into(), it.points_max.into()));
        or_empty(percent)
    }

    pub(crate) fn grades_csv(&self) -> String {
        let mut header = captions(GRADE_COLUMNS);
        let shares = self.lessons.iter().zip(self.shares());
        header.extend(shares.map(|(lesson, share)| format!("{} ({share} %)", lesson.title)));

        let mut rows = vec![header];
        for person in &self.people {
            let enrolled = person.enrolled.clone().unwrap_or_default();
            let mut cells = vec![
                person.name.clone(),
                enrolled.student_number,
                enrolled.email,
                enrolled.login,
                or_empty(self.grade(person)),
                or_empty(self.grade_so_far(person)),
                self.verdict(person).as_str().to_owned(),
                person.extra_minutes.to_string(),
                person.notes(),
            ];
            cells.extend((0..self.lessons.len()).map(|column| self.percent_cell(person, column)));
            rows.push(cells);
        }
        csv_text(rows)
    }

    /// It has no empty grades, which an import could take for 0 or for a deletion: no row for
    /// somebody whose replay has failed, and no column for a lesson that counts only for some.
    fn gradebook(&self) -> Gradebook<'_> {
        let sound = self.people.iter().filter(|person| !person.has_errors());
        let people: Vec<(&roster::Person, &Person)> = sound
            .filter_map(|person| Some((person.enrolled.as_ref()?, person)))
            .filter(|(enrolled, _)| !enrolled.is_withdrawn)
            .collect();
        let is_for_all = |column: &usize| {
            people.iter().all(|(_, person)| !self.percent_cell(person, *column).is_empty())
        };
        let columns: Vec<usize> = (0..self.lessons.len()).filter(is_for_all).collect();

        // Canvas finds a column by its caption, and takes a number in brackets at its end for an ID.
        let class = self.heading.as_ref().map_or("", |heading| &heading.class);
        let lessons = columns.iter().map(|column| &self.lessons[*column]);
        let mut captions: Vec<String> =
            lessons.map(|lesson| format!("{} [{}]", lesson.title, lesson.name)).collect();
        captions.push(format!("podlab grade [{class}]"));

        let rows = people.into_iter().map(|(enrolled, person)| {
            let lessons = columns.iter().map(|column| self.percent_cell(person, *column));
            (enrolled, lessons.chain([or_empty(self.grade(person))]).collect())
        });
        Gradebook { captions, rows: rows.collect() }
    }

    /// Source: `map_user_data_with_value` and `insert_grade_record` in Moodle,
    /// grade/import/csv/classes/load_data.php.
    pub(crate) fn moodle_csv(&self) -> String {
        let Gradebook { captions: lessons, rows } = self.gradebook();

        let mut lines = vec![[captions(MOODLE_COLUMNS), lessons].concat()];
        for (person, grades) in rows {
            let identifiers = [&person.name, &person.student_number, &person.email, &person.login];
            lines.push(identifiers.into_iter().cloned().chain(grades).collect());
        }
        csv_text(lines)
    }

    /// Canvas looks a person up by `ID`, then by `SIS User ID`, then by `SIS Login ID`, then by name.
    pub(crate) fn canvas_csv(&self) -> String {
        let Gradebook { captions: lessons, rows } = self.gradebook();
        let maxima = vec!["100".to_owned(); lessons.len()];

        let mut lines = vec![
            [captions(CANVAS_COLUMNS), lessons].concat(),
            [captions("Points Possible,,,,"), maxima].concat(),
        ];
        for (person, grades) in rows {
            let login = if person.login.is_empty() { &person.email } else { &person.login };
            let identifiers: [&str; 5] =
                [&person.name, &person.canvas_id, &person.student_number, login, ""];
            lines.push(identifiers.into_iter().map(str::to_owned).chain(grades).collect());
        }
        csv_text(lines)
    }
}
