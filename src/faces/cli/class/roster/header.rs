//! Finds the header of a roster, its delimiter, and what each column holds.

use anyhow::{Result, bail, ensure};

use super::sheet::{Row, Sheet};

/// If several fit equally, as with a single column, the first is taken: it splits no names.
const DELIMITERS: [u8; 3] = *b"\t;,";
/// A title and notes may stand above the header.
const HEADER_ROW_MAX: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Field {
    Name,
    FirstName,
    LastName,
    StudentNumber,
    Email,
    Login,
    CanvasId,
    ExtraTime,
}

/// The captions of each field, in lower case and with only their letters and digits. If a file has
/// several of one field, the first of this list is used.
const CAPTIONS: [(Field, &str); 7] = [
    (
        Field::Name,
        "fullname studentname name sortablename displayname student participant learner attendee \
         person lastfirst namelastfirst lastnamefirstname nomcomplet nombrecompleto 姓名 學生姓名 学生姓名",
    ),
    (
        Field::FirstName,
        "firstname firstnames givenname givennames forename forenames studentfirstname first \
         vorname prénom prenom nombre voornaam 名 名字",
    ),
    (
        Field::LastName,
        "lastname surname familyname studentlastname last nachname familienname nom nomdefamille \
         apellidos apellido achternaam 姓 姓氏",
    ),
    (
        Field::StudentNumber,
        "sisuserid studentnumber studentno studentnr studentid studentidnumber idnumber sisid \
         matriculationnumber matricno registrationnumber rollnumber rollno matrikelnummer matrikelnr \
         matrnr numéroétudiant matrícula studentnummer 學號 学号 id",
    ),
    (
        Field::Email,
        "email emailaddress studentemail universityemail mail emailadresse courriel correo \
         correoelectrónico 電子郵件 電子信箱 信箱 电子邮件 电子邮箱 邮箱",
    ),
    (Field::Login, "sisloginid username login loginid netid benutzername 帳號 账号 用户名"),
    (
        Field::ExtraTime,
        "extratime extraminutes extratimeminutes extratimemin extratimemins extratimeinminutes \
         extratimepercent additionaltime extendedtime timeextension 延長時間 延长时间",
    ),
];

pub(super) struct Header {
    /// Each field that the file has, with its column.
    columns: Vec<(Field, usize)>,
    pub captions: Vec<String>,
    /// The captions of the other columns.
    pub ignored: Vec<String>,
}

fn plain(caption: &str) -> String {
    caption.to_lowercase().replace(|sign: char| !sign.is_alphanumeric(), "")
}

impl Header {
    /// Returns the rows below it too.
    pub(super) fn find(sheet: &Sheet) -> Result<(Self, Vec<Row>)> {
        let has_points_possible = sheet.has_points_possible();
        let mut best: Option<(Self, u8, usize)> = None;
        for delimiter in DELIMITERS {
            for row in sheet.rows(delimiter).take(HEADER_ROW_MAX) {
                let header = Self::of(row.cells, has_points_possible);
                let most = best.as_ref().map_or(0, |(best, ..)| best.columns.len());
                if header.columns.len() > most {
                    best = Some((header, delimiter, row.number));
                }
            }
        }

        let Some((header, delimiter, number)) = best.filter(|(header, ..)| header.has_name())
        else {
            bail!(
                "no name column was found; call it \"Name\", or use two columns, \"First name\" \
                 and \"Last name\""
            );
        };
        for (_, column) in &header.columns {
            let caption = &header.captions[*column];
            let count = header.captions.iter().filter(|it| plain(it) == plain(caption)).count();
            ensure!(count == 1, "row {number}: {count} columns are called \"{caption}\"");
        }
        Ok((header, sheet.rows(delimiter).filter(|row| row.number > number).collect()))
    }

    fn of(cells: Vec<String>, has_points_possible: bool) -> Self {
        let captions: Vec<String> = cells
            .iter()
            .map(|cell| cell.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect();
        let mut plains: Vec<String> = captions.iter().map(|caption| plain(caption)).collect();

        // In an export of Canvas, `ID` is its own number, and no student number.
        // Source: `csv_data` in canvas-lms, lib/gradebook_exporter.rb.
        let is_of_canvas = has_points_possible
            || plains.iter().any(|caption| caption == "sisloginid")
            || plains.iter().take(3).eq(["student", "id", "section"]);
        let canvas_id = plains.iter().position(|caption| is_of_canvas && caption == "id");
        if let Some(column) = canvas_id {
            plains[column].clear();
        }

        let column_of = |known: &str| plains.iter().position(|caption| caption == known);
        let columns: Vec<(Field, usize)> = (CAPTIONS.iter())
            .filter_map(|(field, known)| Some((*field, known.split(' ').find_map(column_of)?)))
            .chain(canvas_id.map(|column| (Field::CanvasId, column)))
            .collect();

        let unused = captions.iter().enumerate().filter(|(index, caption)| {
            !caption.is_empty() && columns.iter().all(|(_, column)| column != index)
        });
        let ignored = unused.map(|(_, caption)| caption.clone()).collect();
        Self { columns, captions, ignored }
    }

    pub(super) fn column(&self, field: Field) -> Option<usize> {
        self.columns.iter().find(|(own, _)| *own == field).map(|(_, column)| *column)
    }

    fn has_any(&self, fields: [Field; 3]) -> bool {
        fields.into_iter().any(|field| self.column(field).is_some())
    }

    fn has_name(&self) -> bool {
        self.has_any([Field::Name, Field::FirstName, Field::LastName])
    }

    pub(super) fn has_identifier(&self) -> bool {
        self.has_any([Field::StudentNumber, Field::Email, Field::Login])
    }

    /// Whether the row is this header again, as on each page of a report.
    pub(super) fn is_repeated_by(&self, row: &Row) -> bool {
        let is_same = |column: usize| {
            row.cells.get(column).is_some_and(|cell| plain(cell) == plain(&self.captions[column]))
        };
        self.columns.iter().all(|(_, column)| is_same(*column))
    }
}
