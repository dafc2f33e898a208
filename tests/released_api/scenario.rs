// Written by generate.py.

mod scenario {
    use podlab::scenario::{Answer as _, Check as _, Command as _, CommandError as _, Finding as _, Folder as _, FolderError as _, GoalPart as _, GoalState as _, Language as _, Lesson as _, LessonAction as _, LoadError as _, Miss as _, Mistake as _, Report as _, Run as _, RunError as _, Scenario as _, ScenarioFile as _, ScriptReader as _, Severity as _, Size as _, StepProgress as _, Text as _, TranscriptEntry as _, Unmet as _, assessment as _, bundle as _, catalog as _, command as _, decode as _, draw as _, fault_syntax as _, folder as _, goal as _, goals as _, history as _, host as _, killercoda as _, learning_path as _, lesson as _, lesson_action as _, lint as _, lint_in as _, lint_text as _, load as _, load_in as _, load_stored as _, mutation as _, pages as _, reference as _, run as _, scenario as _, schema as _, script as _, snapshot as _, spec as _, step_progress as _, test as _, text as _, timeline as _, words as _};
    use podlab::cluster::Cluster;
    use podlab::cluster::Fault;
    use podlab::cluster::Input;
    use podlab::cluster::SpecError;
    use podlab::cluster::workstation::WordCall;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::SortedMap;
    use podlab::machine::Catalogue;
    use podlab::model::Pod;
    use podlab::model::yaml::Document;
    use podlab::model::yaml::Spans;
    use podlab::scenario::Answer;
    use podlab::scenario::Check;
    use podlab::scenario::Command;
    use podlab::scenario::CommandError;
    use podlab::scenario::Finding;
    use podlab::scenario::Folder;
    use podlab::scenario::FolderError;
    use podlab::scenario::GoalPart;
    use podlab::scenario::GoalState;
    use podlab::scenario::Language;
    use podlab::scenario::Lesson;
    use podlab::scenario::LessonAction;
    use podlab::scenario::LoadError;
    use podlab::scenario::Miss;
    use podlab::scenario::Mistake;
    use podlab::scenario::Report;
    use podlab::scenario::Run;
    use podlab::scenario::RunError;
    use podlab::scenario::Scenario;
    use podlab::scenario::ScenarioFile;
    use podlab::scenario::ScriptReader;
    use podlab::scenario::Severity;
    use podlab::scenario::Size;
    use podlab::scenario::StepProgress;
    use podlab::scenario::Text;
    use podlab::scenario::TranscriptEntry;
    use podlab::scenario::Unmet;
    use podlab::scenario::assessment::Assessment;
    use podlab::scenario::assessment::Score;
    use podlab::scenario::folder::FileStore;
    use podlab::scenario::folder::FolderEntry;
    use podlab::scenario::folder::FolderProblem;
    use podlab::scenario::goal::Mismatch;
    use podlab::scenario::goal::ObservedObjects;
    use podlab::scenario::goals::Goals;
    use podlab::scenario::host::RunningHost;
    use podlab::scenario::pages::CheckState;
    use podlab::scenario::pages::Foreground;
    use podlab::scenario::pages::Pages;
    use podlab::scenario::pages::SetUp;
    use podlab::scenario::snapshot::Refusal;
    use podlab::scenario::spec::ApiVersion;
    use podlab::scenario::spec::FileKind;
    use podlab::scenario::spec::Goal;
    use podlab::scenario::spec::Metadata;
    use podlab::scenario::spec::Predict;
    use podlab::scenario::spec::ScenarioSpec;
    use podlab::scenario::spec::Step;
    use podlab::scenario::spec::WrongAnswer;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde::de::DeserializeOwned;
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Folder, a1: &str) -> Result<Scenario, LoadError> { podlab::scenario::bundle(a0, a1) } };
    const _: () = { fn f(it: Command) { match it { Command::Kubectl { .. } | Command::Wait { .. } | Command::WaitGoal { .. } | Command::Answer { .. } | Command::Hint | Command::Next | Command::Fault { .. } | Command::Write { .. } | Command::Shell { .. } => () } } };
    const _: () = { fn f(a0: String) -> Command { Command::Kubectl(a0) } };
    const _: () = { fn f(a0: SimDuration) -> Command { Command::Wait(a0) } };
    const _: () = { fn f(a0: SimDuration) -> Command { Command::WaitGoal(a0) } };
    const _: () = { fn f(a0: usize) -> Command { Command::Answer(a0) } };
    const _: () = { fn f(a0: Fault) -> Command { Command::Fault(a0) } };
    const _: () = { fn f(name: String, text: String) -> Command { Command::Write { name, text } } };
    const _: () = { fn f(a0: String) -> Command { Command::Shell(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Command, String> { Command::parse(a0) } };
    const _: () = { fn f<'this>(a0: &'this Command) -> bool { Command::changes_something(a0) } };
    const _: () = { fn f(a0: &str) -> Result<Vec<Command>, CommandError> { Command::parse_script(a0) } };
    const _: () = { fn f() { implements!(Command: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(line: usize, message: String) -> CommandError { CommandError { line, message } } };
    const _: () = { fn f() { implements!(CommandError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(a0: &str, a1: Arc<dyn FileStore>) -> Folder { Folder::new(a0, a1) } };
    const _: () = { fn f<P: AsRef<str>, C: Into<Vec<u8>>>(a0: &str, a1: impl IntoIterator<Item = (P, C)>) -> Folder { Folder::in_memory::<P, C>(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> String { Folder::display(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> bool { Folder::is_file(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> bool { Folder::is_folder(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> Result<Vec<FolderEntry>, FolderError> { Folder::entries(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder) -> Result<Vec<String>, FolderError> { Folder::files(a0) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> Result<Vec<u8>, FolderError> { Folder::bytes(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> Result<String, FolderError> { Folder::text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Folder, a1: &str) -> Result<Folder, FolderError> { Folder::subfolder(a0, a1) } };
    const _: () = { fn f() { implements!(Folder: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(path: String, problem: FolderProblem) -> FolderError { FolderError { path, problem } } };
    const _: () = { fn f() { implements!(FolderError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: &mut GoalPart, value: String) { it.expr = value } };
    const _: () = { fn f(it: &mut GoalPart, value: Text) { it.unmet = value } };
    const _: () = { fn f() { implements!(GoalPart: Send + Sync + Clone + Debug + PartialEq + Eq + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<Assessment> { Lesson::assessment(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> impl Iterator<Item = (usize, &'this Text, &'this GoalState)> { Lesson::tasks(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> Option<&'this Predict> { Lesson::exam_question(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<SimTime> { Lesson::ended_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Score { Lesson::score(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> SortedMap<&'this str, Score> { Lesson::scores_by_competency(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> u32 { Lesson::points_earned(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> &'this [Mismatch] { Lesson::mismatches(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> Option<&'this RunningHost> { Lesson::host(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> impl Iterator<Item = (usize, &'this RunningHost)> { Lesson::hosts(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<usize> { Lesson::visited_step(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<&'this RunningHost> { Lesson::visited_host(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_at_base(a0) } };
    const _: () = { fn f<'c>(a0: &'c Lesson, a1: &'c Cluster) -> &'c Cluster { Lesson::front(a0, a1) } };
    const _: () = { fn f<'c>(a0: &'c mut Lesson, a1: &'c mut Cluster) -> &'c mut Cluster { Lesson::front_mut(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: &Cluster) -> Option<SimTime> { Lesson::next_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &mut Cluster, a2: SimTime) { Lesson::run_until(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &mut Cluster, a2: Input) { Lesson::submit(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &mut Cluster) -> Vec<Input> { Lesson::evaluate(a0, a1) } };
    const _: () = { fn f(a0: Arc<Scenario>, a1: &Cluster) -> Lesson { Lesson::begin(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> &'this Arc<Scenario> { Lesson::scenario(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> SimTime { Lesson::arrived_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> usize { Lesson::current(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<&'this Step> { Lesson::step(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> &'this [StepProgress] { Lesson::steps(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> impl Iterator<Item = (usize, &'this Goal, &'this GoalState)> { Lesson::goals(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<&'this Predict> { Lesson::question(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> usize { Lesson::shown(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson) { Lesson::stay(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::stays(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_behind(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_finished(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<&'this Predict> { Lesson::shown_question(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> LessonAction { Lesson::answer_action(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<LessonAction> { Lesson::next_action(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_sandbox(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: &Pod) -> bool { Lesson::is_about(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::awaits_reading(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_solved(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<SimTime> { Lesson::solved_at(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_lost(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> usize { Lesson::hints_taken(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> usize { Lesson::hints_left(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> &'this ObservedObjects { Lesson::observed(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &Arc<Scenario>) { Lesson::set_texts(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &Cluster) -> Vec<Input> { Lesson::observe(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: LessonAction, a2: SimTime) -> bool { Lesson::act(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Lesson, a1: &Input, a2: SimTime) { Lesson::apply_input(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> impl Iterator<Item = (&'this WrongAnswer, Mistake)> { Lesson::mistakes(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::awaits_check(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> Option<&'this CheckState> { Lesson::check(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_checking(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> bool { Lesson::is_skipped(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> usize { Lesson::skipped_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> &'this [SetUp] { Lesson::set_ups(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> Option<Foreground> { Lesson::foreground(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson) -> bool { Lesson::is_setting_up(a0) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize, a2: &Cluster) -> Vec<SimTime> { Lesson::changes(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> bool { Lesson::has_tried(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> Option<Unmet> { Lesson::unmet(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> Option<&'this Text> { Lesson::unmet_text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize) -> SimTime { Lesson::unmet_since(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Lesson, a1: usize, a2: SimTime) -> Option<SimDuration> { Lesson::hold_left(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Lesson: Send + Sync + Clone) } };
    const _: () = { fn f(it: LessonAction) { match it { LessonAction::Advance | LessonAction::Answer { .. } | LessonAction::Hint | LessonAction::AnswerLate { .. } | LessonAction::Continue | LessonAction::HandIn | LessonAction::Choose { .. } | LessonAction::Flag { .. } => () } } };
    const _: () = { fn f(a0: usize) -> LessonAction { LessonAction::Answer(a0) } };
    const _: () = { fn f(a0: usize) -> LessonAction { LessonAction::AnswerLate(a0) } };
    const _: () = { fn f(step: usize, option: usize) -> LessonAction { LessonAction::Choose { step, option } } };
    const _: () = { fn f(a0: usize) -> LessonAction { LessonAction::Flag(a0) } };
    const _: () = { fn f(a0: LessonAction) -> Input { LessonAction::to_input(a0) } };
    const _: () = { fn f(a0: &Input) -> Option<LessonAction> { LessonAction::of_input(a0) } };
    const _: () = { fn f() { implements!(LessonAction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(severity: Severity, file: String, line: usize, column: usize, path: String, message: String, hint: Option<String>) -> Finding { Finding { severity, file, line, column, path, message, hint } } };
    const _: () = { fn f<'this>(a0: &'this Finding) -> bool { Finding::is_about_translations(a0) } };
    const _: () = { fn f<'this>(a0: &'this Finding) -> bool { Finding::is_about_unwritten_part(a0) } };
    const _: () = { fn f() { implements!(Finding: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(it: Severity) { match it { Severity::Error | Severity::Warning => () } } };
    const _: () = { fn f() { implements!(Severity: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(a0: &Scenario) -> Vec<Finding> { podlab::scenario::lint(a0) } };
    const _: () = { fn f(a0: &Folder, a1: &str, a2: &str) -> Vec<Finding> { podlab::scenario::lint_in(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Vec<Finding> { podlab::scenario::lint_text(a0, a1) } };
    const _: () = { fn f(file: String, line: usize, column: usize, path: String, message: String, hint: Option<String>) -> LoadError { LoadError { file, line, column, path, message, hint } } };
    const _: () = { fn f() { implements!(LoadError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f<T: DeserializeOwned>(a0: &str, a1: &Document) -> Result<T, LoadError> { podlab::scenario::decode::<T>(a0, a1) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Scenario, LoadError> { podlab::scenario::load(a0, a1) } };
    const _: () = { fn f(a0: &Folder, a1: &str, a2: &str) -> Result<Scenario, LoadError> { podlab::scenario::load_in(a0, a1, a2) } };
    const _: () = { fn f(a0: &str, a1: &str) -> Result<Scenario, LoadError> { podlab::scenario::load_stored(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: String, a2: Vec<String>) -> u64 { Run::start_script(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: u64, a2: &[u8]) { Run::feed_script(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: &dyn Fn(&Cluster, &WordCall) -> Input) { Run::advance_explaining(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run) { Run::advance(a0) } };
    const _: () = { fn f(a0: Arc<Scenario>, a1: u64) -> Result<Run, RunError> { Run::open(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> &'this Arc<Scenario> { Run::scenario(a0) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> &'this Cluster { Run::cluster(a0) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> impl Iterator<Item = &'this Cluster> { Run::clusters(a0) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> SimTime { Run::now(a0) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> &'this Lesson { Run::lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this Run) -> &'this [TranscriptEntry] { Run::transcript(a0) } };
    const _: () = { fn f<'this, 'l>(a0: &'this mut Run, a1: impl IntoIterator<Item = &'l String>) -> Result<(), RunError> { Run::run_all(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: &Command) { Run::run(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: LessonAction) -> bool { Run::perform(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: SimDuration) { Run::run_for(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Run, a1: SimDuration) -> bool { Run::run_until_solved(a0, a1) } };
    const _: () = { fn f() { implements!(Run: Send + Sync + Clone) } };
    const _: () = { fn f(it: RunError) { match it { RunError::Cluster { .. } | RunError::Manifest { .. } | RunError::Command { .. } => () } } };
    const _: () = { fn f(a0: SpecError) -> RunError { RunError::Cluster(a0) } };
    const _: () = { fn f(a0: String) -> RunError { RunError::Manifest(a0) } };
    const _: () = { fn f(command: String, message: String) -> RunError { RunError::Command { command, message } } };
    const _: () = { fn f() { implements!(RunError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display + From<SpecError>) } };
    const _: () = { fn f(at: SimTime, command: String, output: String, code: i32) -> TranscriptEntry { TranscriptEntry { at, command, output, code } } };
    const _: () = { fn f() { implements!(TranscriptEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Scenario, value: Arc<str>) { it.source = value } };
    const _: () = { fn f(it: &mut Scenario, value: Arc<str>) { it.text = value } };
    const _: () = { fn f(it: &mut Scenario, value: Arc<ScenarioFile>) { it.file = value } };
    const _: () = { fn f(it: &mut Scenario, value: Arc<Spans>) { it.spans = value } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> Result<Arc<Catalogue>, String> { Scenario::catalogue(a0) } };
    const _: () = { fn f<'this>(a0: &'this Arc<Scenario>, a1: Size) -> Result<Arc<Scenario>, LoadError> { Scenario::in_size(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> Option<&'this Arc<Pages>> { Scenario::pages(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> &'this str { Scenario::name(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> &'this ScenarioSpec { Scenario::spec(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> &'this Arc<Goals> { Scenario::goals(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: usize) -> &'this [GoalPart] { Scenario::goal_parts(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: usize) -> Option<&'this Text> { Scenario::broken_text(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> bool { Scenario::has_hosts(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: &str) -> Option<&'this str> { Scenario::label(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> u64 { Scenario::order(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> &'this BTreeMap<String, String> { Scenario::files(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> Scenario { Scenario::without_lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario) -> Result<Arc<Catalogue>, String> { Scenario::image_catalogue(a0) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: u64) -> Result<Cluster, SpecError> { Scenario::boot(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: &mut Cluster) -> Option<String> { Scenario::settle(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Scenario, a1: u64) -> Result<Vec<Refusal>, SpecError> { Scenario::refusals_of_snapshot(a0, a1) } };
    const _: () = { fn f() { implements!(Scenario: Send + Sync + Clone + Debug) } };
    const _: () = { fn f() -> String { podlab::scenario::schema() } };
    const _: () = { fn f(a0: &Scenario) -> ScriptReader { ScriptReader::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut ScriptReader, a1: &str) -> Result<Command, CommandError> { ScriptReader::read_entry(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ScriptReader, a1: &str) -> Result<Vec<Command>, CommandError> { ScriptReader::read_file(a0, a1) } };
    const _: () = { fn f() { implements!(ScriptReader: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Size) { match it { Size::Full | Size::Small => () } } };
    const _: () = { fn f() { implements!(Size: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(api_version: ApiVersion, kind: FileKind, metadata: Metadata, spec: ScenarioSpec) -> ScenarioFile { ScenarioFile { api_version, kind, metadata, spec } } };
    const _: () = { fn f() { implements!(ScenarioFile: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(option: usize, is_right: bool) -> Answer { Answer { option, is_right } } };
    const _: () = { fn f() { implements!(Answer: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: GoalState) { match it { GoalState::Ahead | GoalState::Open | GoalState::Holding { .. } | GoalState::Reached { .. } | GoalState::Missed { .. } => () } } };
    const _: () = { fn f(since: SimTime) -> GoalState { GoalState::Holding { since } } };
    const _: () = { fn f(at: SimTime) -> GoalState { GoalState::Reached { at } } };
    const _: () = { fn f(at: SimTime, why: Miss) -> GoalState { GoalState::Missed { at, why } } };
    const _: () = { fn f() { implements!(GoalState: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Miss) { match it { Miss::TooLate | Miss::Interrupted | Miss::Broken { .. } => () } } };
    const _: () = { fn f(a0: String) -> Miss { Miss::Broken(a0) } };
    const _: () = { fn f() { implements!(Miss: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(at: SimTime, is_present: bool) -> Mistake { Mistake { at, is_present } } };
    const _: () = { fn f() { implements!(Mistake: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut StepProgress, value: Option<SimTime>) { it.began_at = value } };
    const _: () = { fn f(it: &mut StepProgress, value: GoalState) { it.goal = value } };
    const _: () = { fn f(it: &mut StepProgress, value: Option<Answer>) { it.answer = value } };
    const _: () = { fn f(it: &mut StepProgress, value: Vec<Text>) { it.hints = value } };
    const _: () = { fn f(it: &mut StepProgress, value: bool) { it.is_flagged = value } };
    const _: () = { fn f() { implements!(StepProgress: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(name: String, outcome: Result<String, String>) -> Check { Check { name, outcome } } };
    const _: () = { fn f() { implements!(Check: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(scenario: String, checks: Vec<Check>) -> Report { Report { scenario, checks } } };
    const _: () = { fn f<'this>(a0: &'this Report) -> bool { Report::is_passed(a0) } };
    const _: () = { fn f() { implements!(Report: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Arc<Scenario>, a1: u64) -> Report { podlab::scenario::test(a0, a1) } };
    const _: () = { fn f(it: Language) { match it { Language::English | Language::TraditionalChinese | Language::SimplifiedChinese => () } } };
    const _: () = { fn f() -> [Language; 3] { Language::ALL } };
    const _: () = { fn f(a0: Language) -> &'static str { Language::tag(a0) } };
    const _: () = { fn f(a0: &str) -> Language { Language::from_tag(a0) } };
    const _: () = { fn f() { implements!(Language: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize + Deserialize<'static> + JsonSchema + Display) } };
    const _: () = { fn f(it: Text) { match it { Text::Empty | Text::Plain { .. } | Text::ByLanguage { .. } => () } } };
    const _: () = { fn f(a0: String) -> Text { Text::Plain(a0) } };
    const _: () = { fn f(a0: BTreeMap<String, String>) -> Text { Text::ByLanguage(a0) } };
    const _: () = { fn f<'this>(a0: &'this Text, a1: Language) -> &'this str { Text::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Text, a1: Language) -> bool { Text::has(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Text) -> bool { Text::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Text) -> Vec<&'this str> { Text::tags(a0) } };
    const _: () = { fn f() { implements!(Text: Send + Sync + Clone + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: Unmet) { match it { Unmet::Part { .. } | Unmet::Conditions { .. } | Unmet::Hold | _ => () } } };
    const _: () = { fn f(a0: usize) -> Unmet { Unmet::Part(a0) } };
    const _: () = { fn f(holding: usize, total: usize) -> Unmet { Unmet::Conditions { holding, total } } };
    const _: () = { fn f() { implements!(Unmet: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod scenario__assessment {
    use podlab::scenario::assessment::{Assessment as _, AssessmentKind as _, Score as _, Task as _};
    use podlab::scenario::Text;
    use podlab::scenario::assessment::Assessment;
    use podlab::scenario::assessment::AssessmentKind;
    use podlab::scenario::assessment::Score;
    use podlab::scenario::assessment::Task;
    use podlab::scenario::host::Host;
    use podlab::scenario::spec::Duration;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(kind: AssessmentKind, time_limit: Duration, pass_mark: u32) -> Assessment { Assessment { kind, time_limit, pass_mark } } };
    const _: () = { fn f() { implements!(Assessment: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: AssessmentKind) { match it { AssessmentKind::Exam | AssessmentKind::OnCall => () } } };
    const _: () = { fn f() { implements!(AssessmentKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(points: u32, review: Vec<String>, load: Option<String>, explanation: Text, competency: Option<String>, host: Option<Box<Host>>) -> Task { Task { points, review, load, explanation, competency, host } } };
    const _: () = { fn f() { implements!(Task: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(points: u32, points_max: u32) -> Score { Score { points, points_max } } };
    const _: () = { fn f(a0: Score) -> u64 { Score::percent(a0) } };
    const _: () = { fn f() { implements!(Score: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() where Score: Default { implements!(Score: Deserialize<'static>) } };
}

mod scenario__bundle {
    use podlab::scenario::bundle::{bundle as _, is_lesson as _, lesson_paths as _, objects_in as _};
    use podlab::scenario::Folder;
    use podlab::scenario::FolderError;
    use podlab::scenario::LoadError;
    use serde_json::Value;
    const _: () = { fn f(a0: &Folder) -> Result<Vec<Value>, LoadError> { podlab::scenario::bundle::objects_in(a0) } };
    const _: () = { fn f(a0: &Folder) -> Result<Vec<String>, FolderError> { podlab::scenario::bundle::lesson_paths(a0) } };
    const _: () = { fn f(a0: &[u8]) -> bool { podlab::scenario::bundle::is_lesson(a0) } };
}

mod scenario__catalog {
    use podlab::scenario::catalog::{FILES as _, all as _, find as _, hall as _, has as _, sandbox as _, tour as _};
    use podlab::scenario::LoadError;
    use podlab::scenario::Scenario;
    use std::sync::Arc;
    const _: &[(&str, &str)] = podlab::scenario::catalog::FILES;
    const _: () = { fn f() -> Result<Vec<Arc<Scenario>>, LoadError> { podlab::scenario::catalog::all() } };
    const _: () = { fn f(a0: &str) -> Result<Option<Arc<Scenario>>, LoadError> { podlab::scenario::catalog::find(a0) } };
    const _: () = { fn f(a0: &Scenario) -> bool { podlab::scenario::catalog::has(a0) } };
    const _: () = { fn f() -> Result<Arc<Scenario>, LoadError> { podlab::scenario::catalog::sandbox() } };
    const _: () = { fn f() -> Result<Arc<Scenario>, LoadError> { podlab::scenario::catalog::tour() } };
    const _: () = { fn f() -> Result<Arc<Scenario>, LoadError> { podlab::scenario::catalog::hall() } };
}

mod scenario__command {
    use podlab::scenario::command::{Command as _, CommandError as _, expand_pods as _};
    const _: () = { fn f(a0: &str, a1: impl Fn(&str) -> Result<String, String>) -> Result<String, String> { podlab::scenario::command::expand_pods(a0, a1) } };
}

mod scenario__draw {
    use podlab::scenario::draw::{all_exam_tasks as _, competency_title as _, drill_name as _, exam_name as _, find as _, full_exam_name as _, night_name as _};
    use podlab::scenario::Scenario;
    use podlab::scenario::Text;
    use podlab::scenario::learning_path::LearningPath;
    use std::sync::Arc;
    const _: () = { fn f(a0: &str) -> Option<&'static Text> { podlab::scenario::draw::competency_title(a0) } };
    const _: () = { fn f(a0: &str, a1: u64) -> String { podlab::scenario::draw::drill_name(a0, a1) } };
    const _: () = { fn f(a0: &LearningPath, a1: u64) -> String { podlab::scenario::draw::full_exam_name(a0, a1) } };
    const _: () = { fn f(a0: &LearningPath, a1: u64) -> String { podlab::scenario::draw::exam_name(a0, a1) } };
    const _: () = { fn f(a0: u64) -> String { podlab::scenario::draw::night_name(a0) } };
    const _: () = { fn f(a0: &str) -> Option<Arc<Scenario>> { podlab::scenario::draw::find(a0) } };
    const _: () = { fn f() -> Arc<Scenario> { podlab::scenario::draw::all_exam_tasks() } };
}

mod scenario__fault_syntax {
    use podlab::scenario::fault_syntax::{FAULTS as _, FaultSyntax as _, to_text as _};
    use podlab::cluster::Fault;
    use podlab::scenario::fault_syntax::FaultSyntax;
    use std::sync::LazyLock;
    const _: () = { fn f(it: &mut FaultSyntax, value: String) { it.name = value } };
    const _: () = { fn f(it: &mut FaultSyntax, value: String) { it.about = value } };
    const _: () = { fn f<'this>(a0: &'this FaultSyntax) -> String { FaultSyntax::usage(a0) } };
    const _: () = { fn f() { implements!(FaultSyntax: Send + Sync) } };
    const _: () = { fn f() -> &'static LazyLock<Vec<FaultSyntax>> { &podlab::scenario::fault_syntax::FAULTS } };
    const _: () = { fn f(a0: &Fault) -> String { podlab::scenario::fault_syntax::to_text(a0) } };
}

mod scenario__folder {
    use podlab::scenario::folder::{EntryKind as _, FileStore as _, Folder as _, FolderEntry as _, FolderError as _, FolderProblem as _, join as _, normalize as _};
    use podlab::model::text::NotText;
    use podlab::scenario::folder::EntryKind;
    use podlab::scenario::folder::FileStore;
    use podlab::scenario::folder::FolderEntry;
    use podlab::scenario::folder::FolderProblem;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f<'this, This: FileStore>(a0: &'this This, a1: &str) -> Option<EntryKind> { <This as FileStore>::kind(a0, a1) } };
    const _: () = { fn f<'this, This: FileStore>(a0: &'this This, a1: &str) -> Result<Vec<FolderEntry>, FolderProblem> { <This as FileStore>::entries(a0, a1) } };
    const _: () = { fn f<'this, This: FileStore>(a0: &'this This, a1: &str) -> Result<Vec<u8>, FolderProblem> { <This as FileStore>::read(a0, a1) } };
    const _: () = { fn f(_: &dyn FileStore) {  } };
    const _: () = { struct Own<T>(T); impl<This: FileStore> FileStore for Own<This> where Self: Send + Sync { fn kind(self: &Self, _: &str) -> Option<EntryKind> { loop {} } fn entries(self: &Self, _: &str) -> Result<Vec<FolderEntry>, FolderProblem> { loop {} } fn read(self: &Self, _: &str) -> Result<Vec<u8>, FolderProblem> { loop {} } } };
    const _: () = { fn f(it: EntryKind) { match it { EntryKind::File | EntryKind::Folder => () } } };
    const _: () = { fn f() { implements!(EntryKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: String, kind: EntryKind) -> FolderEntry { FolderEntry { name, kind } } };
    const _: () = { fn f() { implements!(FolderEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: FolderProblem) { match it { FolderProblem::Missing | FolderProblem::Outside | FolderProblem::NotAFile | FolderProblem::NotAFolder | FolderProblem::TooManyEntries | FolderProblem::NotText { .. } | FolderProblem::Unreadable { .. } => () } } };
    const _: () = { fn f(a0: Box<NotText>) -> FolderProblem { FolderProblem::NotText(a0) } };
    const _: () = { fn f(a0: String) -> FolderProblem { FolderProblem::Unreadable(a0) } };
    const _: () = { fn f() { implements!(FolderProblem: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(a0: &str, a1: &str) -> String { podlab::scenario::folder::join(a0, a1) } };
    const _: () = { fn f(a0: &str) -> Option<String> { podlab::scenario::folder::normalize(a0) } };
}

mod scenario__goal {
    use podlab::scenario::goal::{Breakdown as _, CachedExpression as _, ContainerExit as _, ContainerExits as _, Expression as _, ExpressionError as _, FUNCTIONS as _, Fact as _, Function as _, LookedAt as _, Mismatch as _, ObservedObjects as _, Part as _, PartValue as _, Verdict as _, breakdown as _, cached_expression as _, call as _, container_exit as _, expression as _, observed_objects as _};
    use podlab::cluster::Cluster;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::model::ObjectKey;
    use podlab::model::selector::Labels;
    use podlab::scenario::Lesson;
    use podlab::scenario::goal::Breakdown;
    use podlab::scenario::goal::CachedExpression;
    use podlab::scenario::goal::ContainerExit;
    use podlab::scenario::goal::ContainerExits;
    use podlab::scenario::goal::Expression;
    use podlab::scenario::goal::ExpressionError;
    use podlab::scenario::goal::Fact;
    use podlab::scenario::goal::Function;
    use podlab::scenario::goal::LookedAt;
    use podlab::scenario::goal::Mismatch;
    use podlab::scenario::goal::ObservedObjects;
    use podlab::scenario::goal::Part;
    use podlab::scenario::goal::PartValue;
    use podlab::scenario::goal::Verdict;
    use podlab::scenario::spec::Goal;
    use std::error::Error;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Goal) -> Breakdown { Breakdown::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this Breakdown, a1: &Cluster, a2: &Lesson) -> Vec<Part<'this>> { Breakdown::evaluate(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Breakdown: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f<'b>(depth: usize, source: &'b str, value: PartValue) -> Part<'b> { Part { depth, source, value } } };
    const _: () = { fn f() { implements!(Part<'static>: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: PartValue) { match it { PartValue::Flag { .. } | PartValue::Number { .. } | PartValue::Text { .. } | PartValue::Share { .. } | PartValue::Other | PartValue::Missing | PartValue::Broken { .. } => () } } };
    const _: () = { fn f(a0: bool) -> PartValue { PartValue::Flag(a0) } };
    const _: () = { fn f(a0: i64) -> PartValue { PartValue::Number(a0) } };
    const _: () = { fn f(a0: String) -> PartValue { PartValue::Text(a0) } };
    const _: () = { fn f(matching: i64, total: i64) -> PartValue { PartValue::Share { matching, total } } };
    const _: () = { fn f(a0: String) -> PartValue { PartValue::Broken(a0) } };
    const _: () = { fn f() { implements!(PartValue: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(a0: Arc<Expression>) -> CachedExpression { CachedExpression::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this CachedExpression) -> Option<&'this Verdict> { CachedExpression::last(a0) } };
    const _: () = { fn f() { implements!(CachedExpression: Send + Sync + Clone + Debug) } };
    const _: &[Function] = podlab::scenario::goal::FUNCTIONS;
    const _: () = { fn f(name: &'static str, usage: &'static str, about: &'static str, is_method: bool, arity: (usize, usize)) -> Function { Function { name, usage, about, is_method, arity } } };
    const _: () = { fn f() { implements!(Function: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(namespace: Arc<str>, pod: Arc<str>, container: Arc<str>, labels: Arc<Labels>, code: i32, reason: Arc<str>, at: SimTime, deletion_requested_at: Option<SimTime>) -> ContainerExit { ContainerExit { namespace, pod, container, labels, code, reason, at, deletion_requested_at } } };
    const _: () = { fn f<'this>(a0: &'this ContainerExit) -> Option<SimDuration> { ContainerExit::took(a0) } };
    const _: () = { fn f() { implements!(ContainerExit: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this>(a0: &'this ContainerExits) -> impl DoubleEndedIterator<Item = &'this Arc<ContainerExit>> { ContainerExits::iter(a0) } };
    const _: () = { fn f() { implements!(ContainerExits: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &str) -> Result<Expression, ExpressionError> { Expression::compile(a0) } };
    const _: () = { fn f() { implements!(Expression: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(message: String, line: usize, column: usize, hint: Option<String>) -> ExpressionError { ExpressionError { message, line, column, hint } } };
    const _: () = { fn f() { implements!(ExpressionError: Send + Sync + Clone + Debug + PartialEq + Eq + Error + Display) } };
    const _: () = { fn f(it: Verdict) { match it { Verdict::Holds | Verdict::Fails | Verdict::Broken { .. } => () } } };
    const _: () = { fn f(a0: String) -> Verdict { Verdict::Broken(a0) } };
    const _: () = { fn f() { implements!(Verdict: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: LookedAt) { match it { LookedAt::Object { .. } | LookedAt::Load { .. } | _ => () } } };
    const _: () = { fn f(a0: ObjectKey) -> LookedAt { LookedAt::Object(a0) } };
    const _: () = { fn f(a0: String) -> LookedAt { LookedAt::Load(a0) } };
    const _: () = { fn f() { implements!(LookedAt: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Fact) { match it { Fact::Value { .. } | Fact::OneOf { .. } | Fact::Containing { .. } | Fact::Lacking { .. } | Fact::Present | Fact::Absent => () } } };
    const _: () = { fn f(a0: String) -> Fact { Fact::Value(a0) } };
    const _: () = { fn f(a0: String) -> Fact { Fact::OneOf(a0) } };
    const _: () = { fn f(a0: String) -> Fact { Fact::Containing(a0) } };
    const _: () = { fn f(a0: String) -> Fact { Fact::Lacking(a0) } };
    const _: () = { fn f() { implements!(Fact: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Mismatch, value: String) { it.subject = value } };
    const _: () = { fn f(it: &mut Mismatch, value: Fact) { it.asked = value } };
    const _: () = { fn f(it: &mut Mismatch, value: Fact) { it.found = value } };
    const _: () = { fn f() { implements!(Mismatch: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this ObservedObjects) -> &'this ContainerExits { ObservedObjects::exits(a0) } };
    const _: () = { fn f() { implements!(ObservedObjects: Send + Sync + Clone + Debug + Default) } };
}

mod scenario__goal__breakdown {
    use podlab::scenario::goal::breakdown::{Breakdown as _, Part as _, PartValue as _};
}

mod scenario__goal__cached_expression {
    use podlab::scenario::goal::cached_expression::{CachedExpression as _};
}

mod scenario__goal__call {
    use podlab::scenario::goal::call::{FUNCTIONS as _, Function as _};
}

mod scenario__goal__container_exit {
    use podlab::scenario::goal::container_exit::{ContainerExit as _, ContainerExits as _};
}

mod scenario__goal__expression {
    use podlab::scenario::goal::expression::{Expression as _, ExpressionError as _, Verdict as _};
}

mod scenario__goal__observed_objects {
    use podlab::scenario::goal::observed_objects::{ObservedObjects as _};
}

mod scenario__goals {
    use podlab::scenario::goals::{GoalError as _, Goals as _, StepGoals as _};
    use podlab::model::Kind;
    use podlab::scenario::goal::Expression;
    use podlab::scenario::goal::ExpressionError;
    use podlab::scenario::goals::GoalError;
    use podlab::scenario::goals::Goals;
    use podlab::scenario::goals::StepGoals;
    use podlab::scenario::spec::ScenarioSpec;
    use std::collections::BTreeSet;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(steps: Vec<StepGoals>, wrong: Vec<Option<Arc<Expression>>>, by_pointer: Vec<(String, Arc<Expression>)>, errors: Vec<GoalError>) -> Goals { Goals { steps, wrong, by_pointer, errors } } };
    const _: () = { fn f(a0: &ScenarioSpec) -> Goals { Goals::compile(a0) } };
    const _: () = { fn f<'this>(a0: &'this Goals) -> BTreeSet<Kind> { Goals::kinds(a0) } };
    const _: () = { fn f() { implements!(Goals: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(expr: Option<Arc<Expression>>, always: Option<Arc<Expression>>, hints: Vec<Option<Arc<Expression>>>) -> StepGoals { StepGoals { expr, always, hints } } };
    const _: () = { fn f() { implements!(StepGoals: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(pointer: String, source: String, error: ExpressionError) -> GoalError { GoalError { pointer, source, error } } };
    const _: () = { fn f() { implements!(GoalError: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod scenario__history {
    use podlab::scenario::history::{history as _};
    use podlab::cluster::Cluster;
    use podlab::engine::History;
    const _: () = { fn f(a0: &Cluster) -> History { podlab::scenario::history::history(a0) } };
}

mod scenario__host {
    use podlab::scenario::host::{Host as _, RunningHost as _};
    use podlab::cluster::Cluster;
    use podlab::cluster::ClusterSpec;
    use podlab::engine::SimTime;
    use podlab::scenario::Lesson;
    use podlab::scenario::host::Host;
    use podlab::scenario::host::RunningHost;
    use podlab::scenario::spec::Load;
    use podlab::scenario::spec::TimelineEntry;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this RunningHost) -> &'this Cluster { RunningHost::cluster(a0) } };
    const _: () = { fn f<'this>(a0: &'this RunningHost) -> &'this Lesson { RunningHost::lesson(a0) } };
    const _: () = { fn f<'this>(a0: &'this RunningHost, a1: SimTime) -> Option<SimTime> { RunningHost::clock_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this RunningHost, a1: SimTime) -> SimTime { RunningHost::exam_time(a0, a1) } };
    const _: () = { fn f() { implements!(RunningHost: Send + Sync + Clone) } };
    const _: () = { fn f(it: &mut Host, value: String) { it.name = value } };
    const _: () = { fn f(it: &mut Host, value: Option<ClusterSpec>) { it.cluster = value } };
    const _: () = { fn f(it: &mut Host, value: Vec<Value>) { it.manifests = value } };
    const _: () = { fn f(it: &mut Host, value: BTreeMap<String, String>) { it.files = value } };
    const _: () = { fn f(it: &mut Host, value: Vec<Load>) { it.load = value } };
    const _: () = { fn f(it: &mut Host, value: Vec<TimelineEntry>) { it.timeline = value } };
    const _: () = { fn f() { implements!(Host: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema + Eq) } };
}

mod scenario__killercoda {
    use podlab::scenario::killercoda::{Converted as _, Refusal as _, convert as _, convert_one as _, has_scenarios as _};
    use podlab::scenario::Finding;
    use podlab::scenario::Folder;
    use podlab::scenario::FolderError;
    use podlab::scenario::Scenario;
    use podlab::scenario::killercoda::Converted;
    use podlab::scenario::killercoda::Refusal;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(it: &mut Converted, value: String) { it.source = value } };
    const _: () = { fn f(it: &mut Converted, value: Result<String, Refusal>) { it.text = value } };
    const _: () = { fn f(it: &mut Converted, value: Vec<Finding>) { it.warnings = value } };
    const _: () = { fn f<'this>(a0: &'this Converted) -> Result<Scenario, String> { Converted::load(a0) } };
    const _: () = { fn f<'this>(a0: &'this Converted) -> Vec<Finding> { Converted::lint(a0) } };
    const _: () = { fn f() { implements!(Converted: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Refusal) { match it { Refusal::NotKubernetes { .. } | Refusal::Mistakes { .. } | _ => () } } };
    const _: () = { fn f(index: String, backend: String) -> Refusal { Refusal::NotKubernetes { index, backend } } };
    const _: () = { fn f(a0: Vec<Finding>) -> Refusal { Refusal::Mistakes(a0) } };
    const _: () = { fn f() { implements!(Refusal: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(a0: &Folder) -> bool { podlab::scenario::killercoda::has_scenarios(a0) } };
    const _: () = { fn f(a0: &Folder) -> Result<Vec<Converted>, FolderError> { podlab::scenario::killercoda::convert(a0) } };
    const _: () = { fn f(a0: &Folder) -> Option<Converted> { podlab::scenario::killercoda::convert_one(a0) } };
}

mod scenario__learning_path {
    use podlab::scenario::learning_path::{LearningPath as _, Section as _, all as _};
    use podlab::scenario::Scenario;
    use podlab::scenario::Text;
    use podlab::scenario::learning_path::LearningPath;
    use podlab::scenario::learning_path::Section;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f(name: String, title: Text, pass_mark: Option<u32>, sections: Vec<Section>) -> LearningPath { LearningPath { name, title, pass_mark, sections } } };
    const _: () = { fn f() { implements!(LearningPath: Send + Sync + Debug + Deserialize<'static>) } };
    const _: () = { fn f(title: Text, about: Text, weight: Option<u32>, maps: Vec<String>, lessons: Vec<String>) -> Section { Section { title, about, weight, maps, lessons } } };
    const _: () = { fn f<'this>(a0: &'this Section, a1: &[String]) -> bool { Section::is_mapped_by(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Section, a1: &str) -> bool { Section::has_map(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Section, a1: &Scenario) -> bool { Section::contains(a0, a1) } };
    const _: () = { fn f() { implements!(Section: Send + Sync + Debug + Deserialize<'static>) } };
    const _: () = { fn f() -> &'static [LearningPath] { podlab::scenario::learning_path::all() } };
}

mod scenario__lesson {
    use podlab::scenario::lesson::{Lesson as _};
}

mod scenario__lesson_action {
    use podlab::scenario::lesson_action::{LessonAction as _};
}

mod scenario__lint {
    use podlab::scenario::lint::{Finding as _, Severity as _, TRACKS as _, finding as _, is_valid_name as _, lint as _, lint_in as _, lint_text as _};
    const _: [&str; 11] = podlab::scenario::lint::TRACKS;
    const _: () = { fn f(a0: &str) -> bool { podlab::scenario::lint::is_valid_name(a0) } };
}

mod scenario__lint__finding {
    use podlab::scenario::lint::finding::{Finding as _, Severity as _};
}

mod scenario__load {
    use podlab::scenario::load::{LoadError as _, decode as _, load as _, load_in as _, load_stored as _, refuse_losses as _};
    use podlab::model::yaml::Reader;
    use podlab::scenario::LoadError;
    const _: () = { fn f(a0: &Reader) -> Result<(), LoadError> { podlab::scenario::load::refuse_losses(a0) } };
}

mod scenario__mutation {
    use podlab::scenario::mutation::{weaknesses as _};
    use podlab::scenario::RunError;
    use podlab::scenario::Scenario;
    use std::sync::Arc;
    const _: () = { fn f(a0: &Arc<Scenario>, a1: u64) -> Result<Vec<String>, RunError> { podlab::scenario::mutation::weaknesses(a0, a1) } };
}

mod scenario__pages {
    use podlab::scenario::pages::{CHECK_TIME_MAX as _, CheckState as _, Document as _, Foreground as _, Page as _, PageAction as _, PageKind as _, Pages as _, SetUp as _, Source as _, Verdict as _, document as _, missing_downloads as _, test as _, with_downloads as _};
    use podlab::cluster::Download;
    use podlab::cluster::Input;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::scenario::Scenario;
    use podlab::scenario::pages::CheckState;
    use podlab::scenario::pages::Document;
    use podlab::scenario::pages::Foreground;
    use podlab::scenario::pages::Page;
    use podlab::scenario::pages::PageAction;
    use podlab::scenario::pages::PageKind;
    use podlab::scenario::pages::Pages;
    use podlab::scenario::pages::SetUp;
    use podlab::scenario::pages::Source;
    use podlab::scenario::pages::Verdict;
    use podlab::scenario::pages::document::Link;
    use podlab::scenario::pages::document::Part;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: SimDuration = podlab::scenario::pages::CHECK_TIME_MAX;
    const _: () = { fn f(it: CheckState) { match it { CheckState::Asked | CheckState::Running { .. } | CheckState::Ended { .. } => () } } };
    const _: () = { fn f(script: u64, since: SimTime) -> CheckState { CheckState::Running { script, since } } };
    const _: () = { fn f(at: SimTime, verdict: Verdict, output: Arc<str>) -> CheckState { CheckState::Ended { at, verdict, output } } };
    const _: () = { fn f() { implements!(CheckState: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: PageAction) { match it { PageAction::Check | PageAction::Skip | _ => () } } };
    const _: () = { fn f(a0: PageAction) -> Input { PageAction::to_input(a0) } };
    const _: () = { fn f() { implements!(PageAction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Verdict) { match it { Verdict::Passed | Verdict::Failed { .. } | Verdict::TimedOut => () } } };
    const _: () = { fn f(a0: i32) -> Verdict { Verdict::Failed(a0) } };
    const _: () = { fn f() { implements!(Verdict: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Document, value: Vec<Part>) { it.parts = value } };
    const _: () = { fn f(it: &mut Document, value: Vec<Link>) { it.links = value } };
    const _: () = { fn f(a0: &str) -> Document { Document::read(a0) } };
    const _: () = { fn f<'this>(a0: &'this Document, a1: usize) -> impl Iterator<Item = usize> { Document::folds_around(a0, a1) } };
    const _: () = { fn f() { implements!(Document: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(a0: &Scenario) -> Vec<String> { podlab::scenario::pages::missing_downloads(a0) } };
    const _: () = { fn f(a0: &str, a1: &[Download]) -> String { podlab::scenario::pages::with_downloads(a0, a1) } };
    const _: () = { fn f(it: &mut Foreground, value: usize) { it.page = value } };
    const _: () = { fn f(it: &mut Foreground, value: u8) { it.terminal = value } };
    const _: () = { fn f(it: &mut Foreground, value: SimTime) { it.since = value } };
    const _: () = { fn f(it: &mut Foreground, value: bool) { it.is_running = value } };
    const _: () = { fn f() { implements!(Foreground: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut SetUp, value: usize) { it.page = value } };
    const _: () = { fn f(it: &mut SetUp, value: SimTime) { it.since = value } };
    const _: () = { fn f(it: &mut SetUp, value: Option<i32>) { it.exit_code = value } };
    const _: () = { fn f(it: &mut SetUp, value: Option<Arc<str>>) { it.trouble = value } };
    const _: () = { fn f(it: &mut SetUp, value: Arc<str>) { it.log = value } };
    const _: () = { fn f() { implements!(SetUp: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: &mut Page, value: String) { it.title = value } };
    const _: () = { fn f(it: &mut Page, value: Option<Source>) { it.background = value } };
    const _: () = { fn f(it: &mut Page, value: Option<Source>) { it.foreground = value } };
    const _: () = { fn f(it: &mut Page, value: Option<Source>) { it.verify = value } };
    const _: () = { fn f<'this>(a0: &'this Page) -> &'this Document { Page::document(a0) } };
    const _: () = { fn f() { implements!(Page: Send + Sync + Clone + Debug + Default + Serialize + JsonSchema) } };
    const _: () = { fn f() where Page: Default { implements!(Page: Deserialize<'static>) } };
    const _: () = { fn f(it: PageKind) { match it { PageKind::Intro | PageKind::Step { .. } | PageKind::Finish => () } } };
    const _: () = { fn f(a0: usize) -> PageKind { PageKind::Step(a0) } };
    const _: () = { fn f() { implements!(PageKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Pages) -> impl Iterator<Item = &'this Page> { Pages::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Pages, a1: usize) -> &'this Page { Pages::get(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pages, a1: usize) -> PageKind { Pages::kind(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Pages) -> usize { Pages::step_count(a0) } };
    const _: () = { fn f() { implements!(Pages: Send + Sync + Clone + Debug + Default + Serialize + JsonSchema) } };
    const _: () = { fn f() where Pages: Default { implements!(Pages: Deserialize<'static>) } };
    const _: () = { fn f(it: &mut Source, value: String) { it.file = value } };
    const _: () = { fn f() { implements!(Source: Send + Sync + Clone + Debug + Default + Serialize + Deserialize<'static> + JsonSchema) } };
}

mod scenario__pages__document {
    use podlab::scenario::pages::document::{Content as _, Document as _, Link as _, Marker as _, Part as _, Snippet as _};
    use podlab::scenario::pages::document::Content;
    use podlab::scenario::pages::document::Link;
    use podlab::scenario::pages::document::Marker;
    use podlab::scenario::pages::document::Part;
    use podlab::scenario::pages::document::Snippet;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Part, value: Content) { it.content = value } };
    const _: () = { fn f(it: &mut Part, value: Option<usize>) { it.fold = value } };
    const _: () = { fn f(it: &mut Part, value: usize) { it.line = value } };
    const _: () = { fn f<'this>(a0: &'this Part) -> Option<&'this Snippet> { Part::snippet(a0) } };
    const _: () = { fn f() { implements!(Part: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: Content) { match it { Content::Prose { .. } | Content::Inline { .. } | Content::Block { .. } | Content::Fold { .. } => () } } };
    const _: () = { fn f(a0: String) -> Content { Content::Prose(a0) } };
    const _: () = { fn f(a0: Snippet) -> Content { Content::Inline(a0) } };
    const _: () = { fn f(a0: Snippet) -> Content { Content::Block(a0) } };
    const _: () = { fn f(summary: String, is_open: bool) -> Content { Content::Fold { summary, is_open } } };
    const _: () = { fn f() { implements!(Content: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(code: String, language: String, marker: Marker) -> Snippet { Snippet { code, language, marker } } };
    const _: () = { fn f<'this>(a0: &'this Snippet) -> bool { Snippet::is_shell(a0) } };
    const _: () = { fn f<'this>(a0: &'this Snippet) -> String { Snippet::markdown(a0) } };
    const _: () = { fn f() { implements!(Snippet: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Marker) { match it { Marker::None | Marker::Inert | Marker::Copy | Marker::Exec | Marker::ExecInterrupt => () } } };
    const _: () = { fn f(a0: Marker) -> bool { Marker::runs(a0) } };
    const _: () = { fn f() { implements!(Marker: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(text: String, address: String) -> Link { Link { text, address } } };
    const _: () = { fn f() { implements!(Link: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod scenario__pages__test {
    use podlab::scenario::pages::test::{Outcome as _, PagesReport as _, Problem as _, Stage as _, test as _};
    use podlab::scenario::Scenario;
    use podlab::scenario::pages::test::Outcome;
    use podlab::scenario::pages::test::PagesReport;
    use podlab::scenario::pages::test::Problem;
    use podlab::scenario::pages::test::Stage;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Problem, value: String) { it.place = value } };
    const _: () = { fn f(it: &mut Problem, value: String) { it.command = value } };
    const _: () = { fn f(it: &mut Problem, value: String) { it.message = value } };
    const _: () = { fn f(it: &mut Problem, value: bool) { it.is_lack = value } };
    const _: () = { fn f() { implements!(Problem: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: Outcome) { match it { Outcome::Passed | Outcome::Errors | Outcome::NoSolution | Outcome::ByHand | Outcome::Blocked | Outcome::Failed | Outcome::Lacks | _ => () } } };
    const _: () = { fn f(a0: Outcome) -> &'static str { Outcome::name(a0) } };
    const _: () = { fn f(a0: Outcome) -> bool { Outcome::is_failure(a0) } };
    const _: () = { fn f() { implements!(Outcome: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f(it: &mut PagesReport, value: Vec<Stage>) { it.stages = value } };
    const _: () = { fn f<'this>(a0: &'this PagesReport) -> Outcome { PagesReport::outcome(a0) } };
    const _: () = { fn f() { implements!(PagesReport: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: &mut Stage, value: String) { it.name = value } };
    const _: () = { fn f(it: &mut Stage, value: Outcome) { it.outcome = value } };
    const _: () = { fn f(it: &mut Stage, value: String) { it.detail = value } };
    const _: () = { fn f(it: &mut Stage, value: Vec<Problem>) { it.problems = value } };
    const _: () = { fn f() { implements!(Stage: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &Arc<Scenario>, a1: u64) -> Option<PagesReport> { podlab::scenario::pages::test::test(a0, a1) } };
}

mod scenario__reference {
    use podlab::scenario::reference::{Entry as _, addons as _, commands as _, faults as _, fields as _, goals as _};
    use podlab::scenario::reference::Entry;
    use serde::Serialize;
    use std::fmt::Debug;
    const _: () = { fn f(usage: String, about: String) -> Entry { Entry { usage, about } } };
    const _: () = { fn f() { implements!(Entry: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize) } };
    const _: () = { fn f() -> Vec<Entry> { podlab::scenario::reference::goals() } };
    const _: () = { fn f() -> Vec<Entry> { podlab::scenario::reference::fields() } };
    const _: () = { fn f() -> Vec<Entry> { podlab::scenario::reference::faults() } };
    const _: () = { fn f() -> Vec<Entry> { podlab::scenario::reference::commands() } };
    const _: () = { fn f() -> Vec<Entry> { podlab::scenario::reference::addons() } };
}

mod scenario__run {
    use podlab::scenario::run::{Run as _, RunError as _, TranscriptEntry as _};
}

mod scenario__scenario {
    use podlab::scenario::scenario::{Scenario as _};
}

mod scenario__schema {
    use podlab::scenario::schema::{schema as _};
}

mod scenario__script {
    use podlab::scenario::script::{ScriptReader as _, has_word as _, is_endless as _, only_looks as _};
    const _: () = { fn f(a0: &str, a1: &[&str]) -> bool { podlab::scenario::script::has_word(a0, a1) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::scenario::script::is_endless(a0) } };
    const _: () = { fn f(a0: &str) -> bool { podlab::scenario::script::only_looks(a0) } };
}

mod scenario__snapshot {
    use podlab::scenario::snapshot::{PodState as _, Refusal as _, Snapshot as _, changes as _, template_of as _};
    use podlab::scenario::snapshot::PodState;
    use podlab::scenario::snapshot::Refusal;
    use podlab::scenario::snapshot::Snapshot;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Value) -> Value { podlab::scenario::snapshot::template_of(a0) } };
    const _: () = { fn f(it: &mut Refusal, value: String) { it.pointer = value } };
    const _: () = { fn f(it: &mut Refusal, value: String) { it.message = value } };
    const _: () = { fn f() { implements!(Refusal: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(Snapshot: Send + Sync + Clone + Debug + Default + PartialEq + Serialize + JsonSchema) } };
    const _: () = { fn f() where Snapshot: Default { implements!(Snapshot: Deserialize<'static>) } };
    const _: () = { fn f(it: PodState) { match it { PodState::Ready | PodState::NotReady | PodState::Pending | PodState::Starting | PodState::ImagePullBackOff | PodState::CreateContainerConfigError | PodState::CrashLoopBackOff | PodState::OOMKilled | PodState::Terminating | PodState::Succeeded | PodState::Failed | _ => () } } };
    const _: () = { fn f(a0: PodState) -> bool { PodState::has_ended(a0) } };
    const _: () = { fn f() { implements!(PodState: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize + Deserialize<'static> + JsonSchema) } };
}

mod scenario__snapshot__changes {
    use podlab::scenario::snapshot::changes::{between as _};
    use serde_json::Value;
    use std::collections::BTreeMap;
    const _: () = { fn f(a0: &Value, a1: &Value) -> BTreeMap<String, Value> { podlab::scenario::snapshot::changes::between(a0, a1) } };
}

mod scenario__spec {
    use podlab::scenario::spec::{ApiVersion as _, Duration as _, FileKind as _, Goal as _, Hint as _, Load as _, Metadata as _, Predict as _, ScenarioFile as _, ScenarioSpec as _, Solution as _, Step as _, TimelineEntry as _, WrongAnswer as _};
    use podlab::cluster::ClusterSpec;
    use podlab::cluster::Fault;
    use podlab::engine::SimDuration;
    use podlab::machine::image::Behaviour;
    use podlab::machine::image::ImageSpec;
    use podlab::scenario::Text;
    use podlab::scenario::assessment::Assessment;
    use podlab::scenario::assessment::Task;
    use podlab::scenario::host::Host;
    use podlab::scenario::snapshot::Snapshot;
    use podlab::scenario::spec::ApiVersion;
    use podlab::scenario::spec::Duration;
    use podlab::scenario::spec::FileKind;
    use podlab::scenario::spec::Goal;
    use podlab::scenario::spec::Hint;
    use podlab::scenario::spec::Load;
    use podlab::scenario::spec::Metadata;
    use podlab::scenario::spec::Predict;
    use podlab::scenario::spec::ScenarioSpec;
    use podlab::scenario::spec::Solution;
    use podlab::scenario::spec::Step;
    use podlab::scenario::spec::TimelineEntry;
    use podlab::scenario::spec::WrongAnswer;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use serde_json::Value;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    const _: () = { fn f(it: ApiVersion) { match it { ApiVersion::V1 => () } } };
    const _: () = { fn f() { implements!(ApiVersion: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: FileKind) { match it { FileKind::Scenario => () } } };
    const _: () = { fn f() { implements!(FileKind: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(name: String, labels: BTreeMap<String, String>) -> Metadata { Metadata { name, labels } } };
    const _: () = { fn f() { implements!(Metadata: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(title: Text, summary: Text, minutes: u32, maps: Vec<String>, cluster: ClusterSpec, manifests: Vec<Value>, images: Vec<ImageSpec>, behaviours: Vec<Behaviour>, snapshot: Snapshot, files: BTreeMap<String, String>, load: Vec<Load>, settle: Duration, fast_start: bool, timeline: Vec<TimelineEntry>, steps: Vec<Step>, assessment: Option<Assessment>, solutions: Vec<Solution>, wrong: Vec<WrongAnswer>, debrief: Text) -> ScenarioSpec { ScenarioSpec { title, summary, minutes, maps, cluster, manifests, images, behaviours, snapshot, files, load, settle, fast_start, timeline, steps, assessment, solutions, wrong, debrief } } };
    const _: () = { fn f() { implements!(ScenarioSpec: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(name: String, target: String, rate: u32, one_by_one: Option<u32>, timeout: Duration, concurrency: u32, retries: u32, connections: u32, dns_cache: Option<Duration>, namespace: String, node: Option<String>, from: Option<String>) -> Load { Load { name, target, rate, one_by_one, timeout, concurrency, retries, connections, dns_cache, namespace, node, from } } };
    const _: () = { fn f() { implements!(Load: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(at: Duration, fault: Option<Fault>, apply: Vec<Value>, run: Vec<String>) -> TimelineEntry { TimelineEntry { at, fault, apply, run } } };
    const _: () = { fn f() { implements!(TimelineEntry: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(say: Text, predict: Option<Predict>, goal: Option<Goal>, hints: Vec<Hint>, task: Option<Task>) -> Step { Step { say, predict, goal, hints, task } } };
    const _: () = { fn f<'this>(a0: &'this Step) -> Option<&'this str> { Step::competency(a0) } };
    const _: () = { fn f<'this>(a0: &'this Step) -> u32 { Step::points(a0) } };
    const _: () = { fn f<'this>(a0: &'this Step) -> Option<&'this Host> { Step::host(a0) } };
    const _: () = { fn f() { implements!(Step: Send + Sync + Clone + Debug + PartialEq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(ask: Text, options: Vec<Text>, answer: usize, because: Text) -> Predict { Predict { ask, options, answer, because } } };
    const _: () = { fn f() { implements!(Predict: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(title: Text, expr: String, hold: Option<Duration>, within: Option<Duration>, always: Option<String>) -> Goal { Goal { title, expr, hold, within, always } } };
    const _: () = { fn f() { implements!(Goal: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(it: Hint) { match it { Hint::When { .. } | Hint::Plain { .. } => () } } };
    const _: () = { fn f(when: String, say: Text, otherwise: Text) -> Hint { Hint::When { when, say, otherwise } } };
    const _: () = { fn f(a0: Text) -> Hint { Hint::Plain(a0) } };
    const _: () = { fn f() { implements!(Hint: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(name: String, run: Vec<String>) -> Solution { Solution { name, run } } };
    const _: () = { fn f<'this>(a0: &'this Solution) -> String { Solution::to_yaml(a0) } };
    const _: () = { fn f<'this>(a0: &'this Solution, a1: &str) -> Option<String> { Solution::added_to(a0, a1) } };
    const _: () = { fn f() { implements!(Solution: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(name: String, run: Vec<String>, detect: String, because: Text) -> WrongAnswer { WrongAnswer { name, run, detect, because } } };
    const _: () = { fn f() { implements!(WrongAnswer: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(a0: SimDuration) -> Duration { Duration(a0) } };
    const _: () = { fn f() { implements!(Duration: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Serialize + Deserialize<'static> + JsonSchema) } };
}

mod scenario__step_progress {
    use podlab::scenario::step_progress::{Answer as _, GoalState as _, Miss as _, Mistake as _, StepProgress as _};
}

mod scenario__test {
    use podlab::scenario::test::{Check as _, Explain as _, Report as _, Stuck as _, check_solution as _, test as _, test_explained as _};
    use podlab::cluster::Cluster;
    use podlab::engine::SimTime;
    use podlab::scenario::Report;
    use podlab::scenario::Run;
    use podlab::scenario::Scenario;
    use podlab::scenario::goal::LookedAt;
    use podlab::scenario::test::Explain;
    use podlab::scenario::test::Stuck;
    use std::sync::Arc;
    const _: () = { fn f<'r>(it: &mut Stuck<'r>, value: &'r Cluster) { it.cluster = value } };
    const _: () = { fn f<'r>(it: &mut Stuck<'r>, value: SimTime) { it.arrived_at = value } };
    const _: () = { fn f<'r>(it: &mut Stuck<'r>, value: Vec<LookedAt>) { it.looked_at = value } };
    const _: () = { fn f() { implements!(Stuck<'static>: Send + Sync) } };
    const _: () = { fn f<'e>(it: *mut Explain<'e>) -> *mut (&'e dyn Fn(&Stuck<'_>) -> String) { it } };
    const _: () = { fn f(a0: &Arc<Scenario>, a1: u64, a2: Explain<'_>) -> Report { podlab::scenario::test::test_explained(a0, a1, a2) } };
    const _: () = { fn f(a0: &mut Run) -> Result<String, String> { podlab::scenario::test::check_solution(a0) } };
}

mod scenario__text {
    use podlab::scenario::text::{Language as _, Text as _};
}

mod scenario__timeline {
    use podlab::scenario::timeline::{Timeline as _};
    use podlab::cluster::Input;
    use podlab::engine::SimDuration;
    use podlab::scenario::Scenario;
    use podlab::scenario::timeline::Timeline;
    use std::fmt::Debug;
    const _: () = { fn f(a0: &Scenario) -> Timeline { Timeline::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Timeline, a1: SimDuration, a2: &Scenario) -> Vec<Input> { Timeline::due(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Timeline: Send + Sync + Clone + Debug) } };
}

mod scenario__words {
    use podlab::scenario::words::{Answerer as _, USAGE_ERROR as _, Word as _, not_available as _, parse_duration as _};
    use podlab::cluster::Input;
    use podlab::cluster::workstation::WordCall;
    use podlab::engine::SimDuration;
    use podlab::scenario::words::Answerer;
    use podlab::scenario::words::Word;
    use std::fmt::Debug;
    const _: i32 = podlab::scenario::words::USAGE_ERROR;
    const _: () = { fn f(it: Word) { match it { Word::Answer | Word::Check | Word::Claim | Word::Entry | Word::Fault | Word::Finish | Word::Hand | Word::Hint | Word::Home | Word::Keys | Word::Language | Word::Look | Word::Next | Word::Pause | Word::Pod | Word::Quit | Word::Restart | Word::Resume | Word::Rewind | Word::Story | Word::Wait | Word::WaitGoal | Word::Why | Word::Write => () } } };
    const _: () = { fn f() -> [Word; 24] { Word::ALL } };
    const _: () = { fn f(a0: &str) -> Option<Word> { Word::from_name(a0) } };
    const _: () = { fn f(a0: Word) -> &'static str { Word::name(a0) } };
    const _: () = { fn f(a0: Word, a1: usize) -> bool { Word::takes(a0, a1) } };
    const _: () = { fn f(a0: Word) -> String { Word::help(a0) } };
    const _: () = { fn f() { implements!(Word: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str) -> Result<SimDuration, String> { podlab::scenario::words::parse_duration(a0) } };
    const _: () = { fn f(it: Answerer) { match it { Answerer::Lesson | Answerer::Face | Answerer::Nobody => () } } };
    const _: () = { fn f(a0: &WordCall) -> Answerer { Answerer::of(a0) } };
    const _: () = { fn f() { implements!(Answerer: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &WordCall) -> Input { podlab::scenario::words::not_available(a0) } };
}
