//! Every step of the core lessons on a laptop's page. They are played here, which is many times
//! faster than in a browser, and `web/tests/steps.test.mjs` lays out what the page would be sent.

use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use podlab_scenario::catalog;
use podlab_scenario::course::Course;

use super::every_step;
use crate::app::web::{Occasion, Page};

/// The page at the beginning of each step, and after each command.
fn screens_of(name: &str) -> Vec<Value> {
    let mut screens = Vec::new();
    every_step::play(&catalog::find(name).unwrap().unwrap(), &mut |learner, command| {
        let lesson = learner.session().lesson();
        if lesson.is_finished() {
            return;
        }

        let step = lesson.shown() + 1;
        let mut page = Page::open(&mut learner.app);
        let changes = page.update(&mut learner.app, Occasion::Other);
        page.close(&mut learner.app);
        screens.push(json!({"lesson": name, "step": step, "command": command, "changes": changes}));
    });
    screens
}

#[test]
fn every_step_of_the_core_lessons_fits_the_page_of_a_laptop() {
    // The gate builds a site.
    #[expect(clippy::disallowed_methods, reason = "the site is no part of the simulation")]
    let Some(site) = std::env::var_os("PODLAB_SITE") else {
        assert_eq!(option_env!("PODLAB_GATE"), None, "the gate has to set PODLAB_SITE");
        return;
    };
    let lessons = Course::get().chapters.iter().flat_map(|chapter| &chapter.lessons);
    let screens = Value::from_iter(lessons.flat_map(|name| screens_of(name)));

    let mut node = Command::new("node");
    node.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../..")).env("PODLAB_SITE", site);
    let mut node = node.arg("web/tests/steps.test.mjs").stdin(Stdio::piped()).spawn().unwrap();
    node.stdin.take().unwrap().write_all(screens.to_string().as_bytes()).unwrap();
    assert!(node.wait().unwrap().success());
}
