//! A report as two tables for a spreadsheet. `docs/reference/outputs.md` has their columns.

use podlab_session::grade::csv_text;

use super::{Answers, ItemKind, Person, Report};

const PERSON_COLUMNS: &str = "class,date,person,points,points_max,percent,passed,questions_right,questions_wrong,questions_unanswered,hints,goals_by_teacher,notes";
const ITEM_COLUMNS: &str = "lesson,step,kind,title,people,right,wrong,unanswered,hints";

pub(super) fn captions(columns: &str) -> Vec<String> {
    columns.split(',').map(str::to_owned).collect()
}

pub(super) fn or_empty(value: Option<impl ToString>) -> String {
    value.map_or_else(String::new, |value| value.to_string())
}

impl Report {
    /// The lessons come last, so that the other columns are the same in every class.
    pub(crate) fn people_csv(&self) -> String {
        let mut header = captions(PERSON_COLUMNS);
        header.extend(self.lessons.iter().map(|it| format!("{} ({})", it.title, it.points_max)));

        let class = self.heading.as_ref().map_or("", |heading| &heading.class);
        let dates = self.heading.as_ref().map_or_else(String::new, |heading| heading.dates());
        let rows = self.people.iter().map(|person| {
            [vec![class.to_owned(), dates.clone()], self.person_cells(person)].concat()
        });
        csv_text([header].into_iter().chain(rows).collect())
    }

    fn person_cells(&self, person: &Person) -> Vec<String> {
        let total = self.total(person);
        let Answers { right, wrong, unanswered } = person.answers();
        let passed = self.verdict(person).as_str();

        let mut cells = vec![person.name.clone()];
        cells.push(or_empty(total.map(|total| total.points)));
        cells.push(self.points_max(person).to_string());
        cells.extend([or_empty(total.map(|total| total.percent())), passed.to_owned()]);
        let counts = [right, wrong, unanswered, person.hints(), person.teachers_goals()];
        cells.extend(counts.map(|count| or_empty((!person.has_errors()).then_some(count))));
        cells.push(person.notes());

        for (column, cell) in self.lessons.iter().zip(&person.cells) {
            cells.push(or_empty(cell.known_score(column).map(|score| score.points)));
        }
        cells
    }

    pub(crate) fn hardest_csv(&self) -> String {
        let mut rows = vec![captions(ITEM_COLUMNS)];
        for item in self.hardest() {
            let Answers { right, wrong, unanswered } = item.answers;
            let kind = match item.kind {
                ItemKind::Goal => "goal",
                ItemKind::Question => "question",
            };

            let texts = [item.lesson, &item.step.to_string(), kind, item.title].map(str::to_owned);
            let counts = [item.people(), right, wrong, unanswered, item.hints];
            rows.push(texts.into_iter().chain(counts.map(|count| count.to_string())).collect());
        }
        csv_text(rows)
    }
}
