//! A bad release for a night on call: one mistake in the files of an application that runs already.

use std::collections::BTreeMap;

use podlab_engine::SimDuration;
use podlab_engine::random::Stream;

use super::application::Application;
use super::clue::Clue;
use super::operator::Operator;
use super::stage::{Stage, Symptom};
use super::story::{Story, in_each_language, words};
use super::{Incident, Planted, draw};
use crate::draw::shuffle;
use crate::text::Text;

const APPLICATION: &str = include_str!("../../../../assets/incidents/night.yaml");
/// Customers notice a bad release this soon, so that the pager goes off.
const NOTICE_TIME: SimDuration = SimDuration::from_secs(15);
/// And they still do this much later, so that it does not pass by itself.
const LASTING_TIME: SimDuration = SimDuration::from_secs(45);

pub(crate) struct Release {
    /// Those of the healthy application, by their paths from the home folder.
    pub(crate) files: BTreeMap<String, String>,
    /// The command that deploys the files.
    pub(crate) deploy: String,
    /// The script that makes the mistake and deploys it.
    pub(crate) script: String,
    pub(crate) cause: Text,
    pub(crate) solution: Vec<String>,
}

impl Release {
    pub(crate) fn draw(team: &str, stream: &mut Stream) -> Self {
        let application = Application::of_asset(&APPLICATION.replace("${team}", team));
        let stage = Stage::new(&application).expect("a test plays a night");
        let incident = find(&stage, stream).expect("most mistakes in it can be used");

        let files = stage.files(&[]);
        let mut changed = stage.files(&[&incident.planted[0].mistake]);
        changed.retain(|path, text| files[path] != *text);
        let writes =
            changed.iter().map(|(path, text)| format!("cat > ~/{path} <<'EOF'\n{text}EOF\n"));
        let deploy = application.deploy_command();

        let story = Story::new(&stage, &incident);
        let cause =
            |it| format!("{}\n\n{}", story.causes(it), words().repair_of_files.say(it, &[]));
        Self {
            script: String::from_iter(writes) + &deploy,
            cause: in_each_language(cause),
            solution: story.solution(),
            files,
            deploy,
        }
    }
}

fn find(stage: &Stage<'_>, stream: &mut Stream) -> Option<Incident> {
    let healthy = stage.install(&[]).ok()?;
    let mut candidates = Operator::mistakes_in(stage.application, stream);
    // The namespace `default` is shared with the other teams.
    candidates.retain(|it| it.edit().is_some() && it.operator != Operator::WrongNamespace);
    shuffle(&mut candidates, stream);

    std::iter::from_fn(|| draw(&mut candidates, stream)).find_map(|mistake| {
        let mut broken = stage.upgrade(&healthy, &mistake)?;
        let mut complaint_after = |time| {
            broken.run_until(broken.now() + time);
            stage.symptom(&broken).filter(|it| matches!(it, Symptom::Journey(_)))
        };
        let symptom = complaint_after(NOTICE_TIME).and_then(|_| complaint_after(LASTING_TIME))?;

        let cure = stage.cure(&broken, &[&mistake])?;
        let clue = Clue::find(stage, &broken, &symptom, &mistake);
        Some(Incident { planted: vec![Planted { mistake, clue }], symptom, broken, cure })
    })
}
