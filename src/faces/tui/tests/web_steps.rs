//! The steps of the core lessons on a laptop's page. `every_step` plays them, many times faster
//! than a browser would, and `web/tests/steps.test.mjs` lays out what the page would be sent.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use podlab_app::symbols::Glyphs;
use podlab_scenario::Language;
use podlab_scenario::course::Course;

use super::learner::Learner;
use crate::app::web::{Occasion, Page};

pub(super) struct Screens(Vec<Value>);

impl Screens {
    /// `None` unless `PODLAB_SITE` names a site, as it does in the gate.
    #[expect(clippy::disallowed_methods, reason = "the site is no part of the simulation")]
    pub(super) fn with_site() -> Option<Self> {
        std::env::var_os("PODLAB_SITE").map(|_| Self(Vec::new()))
    }

    pub(super) fn add(&mut self, learner: &mut Learner) {
        let lesson = learner.session().lesson();
        let (name, step) = (lesson.scenario().name().to_owned(), lesson.shown() + 1);
        let is_core = Course::get().chapters.iter().any(|it| it.lessons.contains(&name));
        if !is_core || lesson.is_finished() {
            return;
        }

        let app = &mut learner.app;
        app.set_language(Language::English);
        app.ui.theme.glyphs = Glyphs::Unicode;
        let mut page = Page::open(app);
        let changes = page.update(app, Occasion::Other);
        page.close(app);
        self.0.push(json!({"lesson": name, "step": step, "changes": changes}));
    }

    pub(super) fn assert_they_fit(self) {
        let mut node = Command::new("node");
        node.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."));
        let mut node = node.arg("web/tests/steps.test.mjs").stdin(Stdio::piped()).spawn().unwrap();

        node.stdin.take().unwrap().write_all(Value::from(self.0).to_string().as_bytes()).unwrap();
        assert!(node.wait().unwrap().success(), "a step does not fit the page");
    }
}
