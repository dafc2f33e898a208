//! The editor that `kubectl edit` opens. It is vi, as on any machine, unless the journal says nano:
//! attempts from before that note have typed into vi.

use podlab_cluster::Cluster;
use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::incident::IncidentName;

use super::note::Note;
use super::session::Session;

const BASHRC: &str = "/etc/bash.bashrc";
const SETTING: &str = "\n# The editor that the course teaches.\nexport EDITOR=nano\n";

/// Chooses nano for what belongs to the course. To be called before a terminal is opened.
pub fn choose_taught(session: &mut Session) {
    let scenario = &session.scenario;
    let is_of_course = !scenario.spec().concepts().is_empty()
        || CardDraw::of(scenario).is_some()
        || IncidentName::parse(scenario.name()).is_some();
    let is_first = session.cluster.workstation().terminal(0).is_none();

    if is_of_course && is_first && session.lesson.assessment().is_none() {
        session.submit(Note::Nano.to_input());
    }
}

pub(super) fn set_nano(cluster: &mut Cluster) {
    let bashrc = cluster.workstation().read_file(BASHRC);
    if let Some(text) = bashrc.filter(|text| !text.ends_with(SETTING.as_bytes())) {
        let text = [text.as_slice(), SETTING.as_bytes()].concat();
        // Where the file cannot be written, the editor stays vi.
        let _unwritten = cluster.write_workstation_file(BASHRC, text);
    }
}
