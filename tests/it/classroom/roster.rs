//! Classes with a roster: its file, the links, and the gradebooks.

use std::path::Path;

use serde_json::{Value, json};

use super::access::{action, seated, upload};
use super::results::inputs;
use super::server::{LESSON, Server};
use super::weights::solves_the_lesson;
use crate::harness::{podlab, slow};

pub(super) const ROSTER: &str = include_str!("roster.csv");

pub(super) fn serve(folder: &Path, roster: impl AsRef<[u8]>, more: &[&str]) -> Server {
    let file = folder.join("roster.csv");
    std::fs::write(&file, roster).unwrap();
    Server::start(folder, &[&["--roster", file.to_str().unwrap()], more].concat())
}

/// The rows of `links.csv`, each without its link and its code.
fn people(server: &Server) -> Vec<String> {
    let links = server.page("Links", "");
    links.lines().skip(1).map(|row| row.split(",https").next().unwrap().to_owned()).collect()
}

pub(super) fn link_of(server: &Server, name: &str) -> String {
    let links = server.page("Links", "");
    let row = links.lines().find(|row| row.contains(name)).unwrap();
    row.rsplit(',').nth(1).unwrap().to_owned()
}

pub(super) fn join(server: &Server, code: &str, name: &str) -> (u16, String) {
    let request = json!({"code": code, "name": name, "nonce": format!("{name:-<16}")});
    server.request("api/join", "", request)
}

/// Opens a person's link, and returns the secret of the seat.
pub(super) fn arrives(server: &Server, name: &str) -> String {
    let (status, answer) = join(server, link_of(server, name).split_once("#seat=").unwrap().1, "");
    assert_eq!(status, 200, "{answer}");
    let secret = serde_json::from_str::<Value>(&answer).unwrap()["secret"].take();
    server.request("api/seat", secret.as_str().unwrap(), action(json!("claim")));
    secret.as_str().unwrap().to_owned()
}

#[slow]
#[test]
fn a_roster_gives_the_same_people_however_a_spreadsheet_has_saved_it() {
    let two_columns = "Autumn term;;;\r\n\r\nE-Mail-Adresse;Name;Vorname;Matrikelnummer\r\n\
        ada@example.edu;Lovelace;Ada;0012345\r\n;;;\r\n---;---\r\n\
        zoe@example.edu; Müller ;Zoë;\"=\"\"0012346\"\"\"\r\ngrace@example.edu;Hopper;Grace;'0012347\r\n";
    let of_canvas = "Student,ID,SIS User ID,Email\n    Points Possible,,,\n\
        \"Lovelace, Ada\",7,0012345,ada@example.edu\n\"Müller, Zoë\",8,0012346,zoe@example.edu\n\
        \"Hopper, Grace\",9,0012347,grace@example.edu\n";
    let utf_16 = format!("\u{feff}{}", two_columns.replace(';', "\t"));

    for bytes in [
        ROSTER.as_bytes().to_vec(),
        format!("\u{feff}{of_canvas}").into_bytes(),
        two_columns.as_bytes().to_vec(),
        utf_16.encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ] {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(
            people(&serve(folder.path(), bytes, &[])),
            [
                "Ada Lovelace,Ada,Lovelace,0012345,ada@example.edu,",
                "Grace Hopper,Grace,Hopper,0012347,grace@example.edu,",
                "Zoë Müller,Zoë,Müller,0012346,zoe@example.edu,",
            ]
        );
    }
}

#[test]
fn the_id_of_canvas_goes_back_into_its_own_column_and_its_test_student_is_nobody() {
    let folder = tempfile::tempdir().unwrap();
    let export = "Student,ID,Section\n\"Li, Na\",7,A\n\"Li, Na\",8,B\n\"Student, Test\",9,A\n";

    let file = serve(folder.path(), export, &[]).page("Results", "canvas.csv");

    assert_eq!(Vec::from_iter(file.lines().skip(2)), ["Na Li,7,,,,0,0", "Na Li,8,,,,0,0"]);
}

#[slow]
#[test]
fn a_roster_that_could_be_misread_is_refused_with_its_row_and_begins_no_class() {
    let too_many: String = (0..=10_000).map(|number| format!("P {number}\n")).collect();
    let too_many = format!("Name\n{too_many}");
    let cases: [(&[u8], &str); 15] = [
        (
            b"Name,Email\nAda,a@x\n\nBob,A@x\n",
            "row 4: the e-mail address \"A@x\" also appears in row 2",
        ),
        (b"Name\nAda\nAda\n", "row 3: the name \"Ada\" also appears in row 2"),
        (b"Name,ID\nAda,1.23457E+11\n", "row 2: the spreadsheet has rounded"),
        (b"Name,ID\nLovelace, Ada,1\n", "row 2: it has more cells than the header"),
        (b"Name,ID\n\"Ada,1\nBob,2\n", "row 2: a cell spans several lines"),
        (b"Name,ID\n,1\n", "row 2: it has no name"),
        (b"Name,Extra time\nAda,25\n", "row 2: invalid extra time \"25\""),
        // Names in Windows-1252, Big5, GBK, Shift JIS and Windows-1251.
        (b"Name\nZo\xeb\n", "CSV UTF-8"),
        (b"Name\n\xa4\xfd\xa4p\xa9\xfa\n", "CSV UTF-8"),
        (b"Name\n\xd5\xc5\xce\xb0\n", "CSV UTF-8"),
        (b"Name\n\x8e\x52\x93\x63\x91\xbe\x98\x59\n", "CSV UTF-8"),
        (b"Name\n\xc8\xe2\xe0\xed\n", "CSV UTF-8"),
        (b"Ada,a@x\n", "no name column"),
        (b"PK\x03\x04", "this is a workbook"),
        (too_many.as_bytes(), "a roster is limited to 10000 people"),
    ];

    let folder = tempfile::tempdir().unwrap();
    std::fs::copy(LESSON, folder.path().join("lesson.yaml")).unwrap();
    for (bytes, expected) in cases {
        std::fs::write(folder.path().join("roster.csv"), bytes).unwrap();
        let (code, printed) = podlab(folder.path(), "classroom lesson.yaml --roster roster.csv");
        assert!(code == 2 && printed.contains(expected), "no {expected} in {printed}");
    }
    assert!(!folder.path().join("classroom.db").exists());
}

#[slow]
#[test]
fn nobody_takes_a_name_of_the_roster_and_the_gradebooks_have_those_who_never_came() {
    let folder = tempfile::tempdir().unwrap();
    let server = serve(folder.path(), ROSTER, &["--seats", "1"]);
    for name in ["ada LOVELACE", "Lovelace, Ada"] {
        assert_eq!(join(&server, server.printed("Code"), name).0, 422);
    }
    assert_eq!(join(&server, "BBBB-BBBB-BBBB-BBBB", "").0, 401);

    // A guest has taken the only seat.
    seated(&server, "Guest");
    let ada = arrives(&server, "Ada");
    let solved = inputs(&["answer 1", "advance", "kubectl create configmap flag"]);
    server.request("api/seat", &ada, upload(0, 0, &solved, json!({})));

    let file = |name| server.page("Results", name).replace('\u{feff}', "");
    insta::assert_snapshot!(["grades.csv", "moodle.csv", "canvas.csv"].map(file).join("\n"), @"
    person,student_number,email,login,grade,grade_so_far,passed,extra_minutes,notes,Raise the flag (100 %)
    Ada Lovelace,0012345,ada@example.edu,,100,100,yes,0,,100
    Grace Hopper,0012347,grace@example.edu,,0,,no,0,did not come,0
    Guest,,,,0,,no,0,not on the roster,0
    Zoë Müller,0012346,zoe@example.edu,,0,,no,0,did not come,0

    Name,ID number,Email address,Username,Raise the flag [flag],podlab grade [default]
    Ada Lovelace,0012345,ada@example.edu,,100,100
    Grace Hopper,0012347,grace@example.edu,,0,0
    Zoë Müller,0012346,zoe@example.edu,,0,0

    Student,ID,SIS User ID,SIS Login ID,Section,Raise the flag [flag],podlab grade [default]
    Points Possible,,,,,100,100
    Ada Lovelace,,0012345,ada@example.edu,,100,100
    Grace Hopper,,0012347,grace@example.edu,,0,0
    Zoë Müller,,0012346,zoe@example.edu,,0,0
    ");

    // Neither a seat nor the address of the results leads to addresses or to other seats.
    let view = server.request("api/seat", &ada, action(json!("claim"))).1;
    assert!(!view.contains("example.edu") && !server.page("Projector", "").contains("example.edu"));
    let key = server.printed("Results").trim_end_matches('/').rsplit('/').next().unwrap();
    assert_eq!(server.request(&format!("links/{key}/links.csv"), "", Value::Null).0, 404);
}

#[slow]
#[test]
fn a_changed_roster_keeps_the_links() {
    let folder = tempfile::tempdir().unwrap();
    let code = |server: &Server, name| link_of(server, name).split_once('=').unwrap().1.to_owned();
    let server = serve(folder.path(), ROSTER, &[]);
    let before = ["Ada", "Zoë", "Grace"].map(|name| code(&server, name));
    arrives(&server, "Ada");
    drop(server);

    // Ada has another name, Zoë's number has lost its zeros, Grace is missing, and Alan is new.
    let changed = ROSTER.replace("Lovelace", "King").replace("0012346", "12346");
    let changed = changed.replace("0012347,\"Hopper, Grace\",grace", "9,Alan Turing,alan");
    let server = serve(folder.path(), changed, &[]);
    assert_eq!(["Ada King", "Zoë"].map(|name| code(&server, name)), before[..2]);
    assert!(server.greeting.contains("No longer on the roster: 1"), "{}", server.greeting);
    assert_eq!(join(&server, &before[2], "").0, 401);
    arrives(&server, "Alan");
    assert!(server.page("Results", "results.csv").contains("\nAda King,"));
    drop(server);

    drop(serve(folder.path(), ROSTER, &[]));
    let without_the_option = Server::start(folder.path(), &[]);
    assert_eq!(["Ada", "Zoë", "Grace"].map(|name| code(&without_the_option, name)), before);
}

#[slow]
#[test]
fn a_roster_whose_identifiers_point_to_other_people_is_refused_with_its_rows() {
    let before = "ID,Name,Email\n1,Seat B,b@x\n7,Seat C,c@x\n";
    let cases: [(&str, &[&str]); 6] = [
        // A latecomer is sorted in, and the rows are numbered again.
        ("ID,Name,Email\n1,Seat A,a@x\n2,Seat B,b@x\n", &["row 2", "row 3", "Seat B"]),
        ("ID,Name\n1,Seat A\n2,Seat B\n", &["row 2", "row 3", "Seat B"]),
        // Somebody new has the number of somebody who has left.
        ("ID,Name,Email\n7,Seat C,c@x\n1,Seat A,a@x\n", &["row 3", "Seat B"]),
        ("ID,Name\n1,Seat C\n", &["row 2", "Seat B", "Seat C"]),
        // One column was sorted without the others.
        ("ID,Name,Email\n1,Seat B,c@x\n7,Seat C,B@x\n", &["row 2", "row 3"]),
        ("ID,Name,Email\n1,Seat C,b@x\n7,Seat B,c@x\n", &["row 2", "row 3"]),
    ];

    let folder = tempfile::tempdir().unwrap();
    let enrolled = people(&serve(folder.path(), before, &[]));
    let file = folder.path().join("roster.csv");
    for (roster, expected) in cases {
        std::fs::write(&file, roster).unwrap();
        let printed = Server::refusal(folder.path(), &["--roster", file.to_str().unwrap()]);
        assert!(expected.iter().all(|part| printed.contains(part)), "{roster}{printed}");
    }
    assert_eq!(people(&Server::start(folder.path(), &[])), enrolled);
}

#[slow]
#[test]
fn a_row_that_is_only_written_differently_is_refused_and_the_grade_stays() {
    for (before, after) in [
        ("ID,Name\n001,Ada King\n", "ID,Name\n1,Ada King\n"),
        ("ID,Name\n001,Ada King\n", "ID,Name\n1,Ada Byron\n"),
        ("Name,Email\nAda King,ada@exmaple.edu\n", "Name,Email\nAda King,ada@example.edu\n"),
        ("Name,Login\nAda King,mar1\n", "Name,Login\nAda King,1-Mar\n"),
        ("Name\nAda King\n", "Name\nAda Kïng\n"),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let server = serve(folder.path(), before, &[]);
        solves_the_lesson(&server, &arrives(&server, "Ada"));
        drop(server);

        let file = folder.path().join("roster.csv");
        std::fs::write(&file, after).unwrap();
        let printed = Server::refusal(folder.path(), &["--roster", file.to_str().unwrap()]);
        assert!(printed.contains("row 2") && printed.contains("may be \"Ada King\""), "{printed}");

        let gradebook = Server::start(folder.path(), &[]).page("Results", "moodle.csv");
        assert!(gradebook.trim_end().ends_with(",100,100"), "{gradebook}");
    }
}

#[slow]
#[test]
fn an_address_is_corrected_and_a_namesake_is_replaced_as_the_refusal_advises() {
    let folder = tempfile::tempdir().unwrap();
    let start = |rows: &str| serve(folder.path(), format!("Name,Email,Extra time\n{rows}"), &[]);
    let seat = arrives(&start("Ada,typo@x,25%\n"), "Ada");

    let said = start("Ada,,\n").greeting.clone();
    assert!(said.contains(r#"no longer has the e-mail address "typo@x" and extra time"#), "{said}");
    assert_eq!(arrives(&start("Ada,ada@x,\n"), "Ada"), seat);

    drop(start("Ada,ada@x,\nAda,other@x,\n"));
    let server = start("Ada,other@x,\n");
    assert!(server.greeting.contains(r#""Ada" (ada@x) has joined, but"#), "{}", server.greeting);
    assert_ne!(arrives(&server, "Ada"), seat);
}

#[slow]
#[test]
fn a_namesake_may_be_added_or_renamed_and_a_new_name_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    drop(serve(folder.path(), "ID,Name\n1,Li Wei\n", &[]));
    drop(serve(folder.path(), "ID,Name\n2,Li Wei\n1,Li Wei\n", &[]));

    let server = serve(folder.path(), "ID,Name\n2,Li Wei\n1,Li Wen\n", &[]);
    let expected = r#"row 3: "Li Wen" has the link and the work of "Li Wei""#;
    assert!(server.greeting.contains(expected), "{}", server.greeting);
}

#[test]
fn a_removed_person_leaves_the_database_and_loses_the_link() {
    let folder = tempfile::tempdir().unwrap();
    let server = serve(folder.path(), ROSTER, &[]);
    let ada = arrives(&server, "Ada");
    let order = json!({"order": {"serial": 1, "seats": [1], "order": "remove"}});
    server.request("api/teacher", server.teacher_secret(), action(order));

    assert_eq!(join(&server, &ada, "").0, 401);
    assert_eq!(people(&server).len(), 2);
    let stored = std::fs::read(folder.path().join("classroom.db")).unwrap();
    assert!(!String::from_utf8_lossy(&stored).contains("ada@example.edu"));
}

#[slow]
#[test]
fn names_stay_text_and_namesakes_are_told_apart() {
    let folder = tempfile::tempdir().unwrap();
    let roster = "Name,ID,Email\n=1+1,@2,+a@x\n<img src=x>,<b>,\nLi Wei,1,\nLi Wei,2,\n";
    let server = serve(folder.path(), roster, &[]);
    for name in ["=1+1", "<img", "Li Wei,,,2"] {
        arrives(&server, name);
    }

    let page = server.page("Results", "") + &server.page("Results", "attempts.html");
    assert!(page.contains("&lt;img src=x&gt;") && page.contains("Li Wei (2)"), "{page}");
    assert!(!page.contains("<img") && !page.contains("<small><b>"), "{page}");

    let files = ["grades.csv", "moodle.csv", "canvas.csv"].map(|it| server.page("Results", it));
    for csv in files.into_iter().chain([server.page("Links", "")]) {
        assert!(csv.contains("\n'=1+1,") && csv.contains(",'@2,'+a@x,"), "{csv}");
    }
}

#[slow]
#[test]
#[cfg(unix)]
fn podlab_join_takes_a_link_without_a_code_or_a_name() {
    use crate::harness::{Terminal, command};

    let folder = tempfile::tempdir().unwrap();
    let server = serve(folder.path(), ROSTER, &[]);
    let fingerprint = server.printed("Certificate");
    let line = format!("join {} --fingerprint {fingerprint}", link_of(&server, "Grace"));
    Terminal::run(command(folder.path(), &line)).sees("Grace Hopper. Need help");

    let (code, printed) = podlab(folder.path(), &format!("join {} --plain", server.socket()));
    assert!(code == 2 && printed.contains("specify the class code"), "{printed}");
}
