//! The screen of *why*: its parts, its links, and its trials.

use insta::assert_snapshot;
use podlab_scenario::Language;

use super::{app, frame, plain};
use crate::app::App;
use crate::capture::picture;
use crate::event::Event;

/// The lesson `pending-cpu`, paused, with *why* open on the Deployment.
fn asked(language: Language) -> App {
    let mut app = app(language, plain());
    app.open(podlab_scenario::catalog::find("pending-cpu").unwrap().unwrap()).unwrap();
    screen(&mut app, "space : 'deploy' enter down w");
    app
}

fn screen(app: &mut App, keys: &str) -> String {
    picture::text(&frame(app, keys, (120, 50)))
}

#[test]
fn a_remedy_is_tried_between_frames_while_time_stands_still() {
    let mut app = asked(Language::English);
    let before = app.session().unwrap().cluster().revision();
    assert!(screen(&mut app, "").contains("Trying that in a copy"));
    assert!(app.needs_ticks());

    let tried = screen(&mut app, "wait:10s");
    assert!(!tried.contains("Trying that"), "{tried}");
    assert_snapshot!("tried-remedy", tried);
    assert!(!app.needs_ticks());
    assert_eq!(app.session().unwrap().cluster().revision(), before);
}

#[test]
fn a_link_opens_by_key_or_click_and_a_command_goes_to_the_prompt() {
    let mut app = asked(Language::English);
    assert!(screen(&mut app, "tab enter").contains("WHY pod/web-"));
    assert!(screen(&mut app, "esc y").contains("kind: Pod"));

    let row = screen(&mut app, "esc").lines().position(|line| line.contains("▶ pod/web-"));
    app.on(Event::Click { column: 10, row: row.unwrap() as u16 });
    assert!(screen(&mut app, "").contains("WHY pod/web-"));

    let prompt = screen(&mut app, "esc tab enter wait:1s");
    assert!(prompt.contains("$ kubectl set resources deployment/web"), "{prompt}");
    assert!(!prompt.contains("requirements updated"), "{prompt}");
}

#[test]
fn the_answer_is_in_the_learners_language() {
    for language in [Language::TraditionalChinese, Language::SimplifiedChinese] {
        let screen = screen(&mut asked(language), "wait:10s");
        assert!(
            (screen.contains("複製出來") || screen.contains("复制出"))
                && !screen.contains("requests 1 cpu"),
            "{screen}"
        );
    }
}
