//! The steps of the core lessons on a laptop's page. `every_step` plays them, many times faster
//! than a browser would, and `web/tests/steps.test.mjs` lays out what the page would be sent.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use podlab_app::symbols::Glyphs;
use podlab_page::{Occasion, Page};
use podlab_scenario::Language;
use podlab_scenario::course::Course;

use super::learner::Learner;

#[derive(Default, serde::Serialize)]
pub(super) struct Screens {
    played: Vec<Value>,
    outputs: Vec<Value>,
}

impl Screens {
    /// `None` unless `PODLAB_SITE` names a site, as it does in the gate.
    #[expect(clippy::disallowed_methods, reason = "the site is no part of the simulation")]
    pub(super) fn with_site() -> Option<Self> {
        std::env::var_os("PODLAB_SITE").map(|_| Self::default())
    }

    pub(super) fn add(&mut self, learner: &mut Learner) {
        self.played.extend(screen(learner));
    }

    /// The output of `command` begins in this line of the terminal.
    pub(super) fn add_output(&mut self, learner: &mut Learner, command: &str, first_line: u64) {
        let output =
            |screen| json!({"screen": screen, "command": command, "firstLine": first_line});
        self.outputs.extend(screen(learner).map(output));
    }

    pub(super) fn assert_they_fit(self) {
        let mut node = Command::new("node");
        node.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."));
        let mut node = node.arg("web/tests/steps.test.mjs").stdin(Stdio::piped()).spawn().unwrap();

        node.stdin.take().unwrap().write_all(json!(self).to_string().as_bytes()).unwrap();
        assert!(node.wait().unwrap().success(), "a step does not fit the page");
    }
}

pub(super) fn is_core(lesson: &str) -> bool {
    Course::get().chapters.iter().any(|it| it.lessons.iter().any(|name| name == lesson))
}

fn screen(learner: &mut Learner) -> Option<Value> {
    let lesson = learner.session().lesson();
    let (name, step) = (lesson.scenario().name().to_owned(), lesson.shown() + 1);
    if !is_core(&name) || lesson.is_finished() {
        return None;
    }

    let app = &mut learner.app;
    app.set_language(Language::English);
    app.set_glyphs(Glyphs::Unicode);
    let mut page = Page::open(app);
    let changes = page.update(app, Occasion::Other);
    page.close(app);
    Some(json!({"lesson": name, "step": step, "changes": changes}))
}
