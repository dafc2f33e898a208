//! Draws the steps of a seed.

use std::collections::VecDeque;

use podlab_engine::{Seed, SimDuration, Stream};
use podlab_model::Kind;
use podlab_scenario::learning_path;
use podlab_scenario::{Command, Scenario, catalog, draw};
use podlab_session::Cluster;

use crate::choice::Choose;
use crate::numbers;
use crate::step::Step;
use crate::template::{self, Section};

/// How often a trial draws. A draw is one step or a few.
const DRAWS: u64 = 16;
/// Waits in the lesson's own solutions are cut to this.
const SOLUTION_WAIT_MAX: SimDuration = SimDuration::from_secs(10);
const KEY_NAMES: &str = "enter enter enter esc esc tab tab space up down down down left right pgup pgdn home end backspace \
                         ctrl-c ctrl-d ctrl-o ctrl-q ctrl-] ？ \
                         f1 f1 f1 f1 f1 f1 f1 f1 f1 f1 f1 f1 w w w d y l s e x x t g n f r h m [ ] { } . , / : ; ? 0 1 2 3 4 5 6 7 8 9 \
                         a b c i j k o p u v z A B C D E F G L N P S T U V W X 容";
/// For readline, editors, pagers and the tabs of the pane.
const SHELL_KEY_NAMES: &str = "enter esc tab tab space up down left right pgup pgdn home end backspace delete f2 f3 f4 \
                               ctrl-a ctrl-e ctrl-k ctrl-l ctrl-r ctrl-t ctrl-u ctrl-v ctrl-w ctrl-y ctrl-z ctrl-_ \
                               alt-b alt-d alt-f alt-u alt-y alt-. a c d d g i j k n o p u v w x y G J V 0 3 $ % . / : 容";
/// In a line of `assets/fuzz/shell.txt`, it stands for random keys.
const RANDOM_KEYS: &str = " ... ";
const SCREEN_SIZES: [[u16; 2]; 6] = [[80, 24], [80, 24], [100, 30], [120, 36], [60, 16], [20, 6]];

/// The name of the scenario that a seed plays, unless one is given: every lesson in turn, then the
/// sandbox, an exam and a night.
#[must_use]
pub fn lesson_of_seed(seed: u64) -> String {
    let count = catalog::FILES.len() as u64 + 3;
    let round = seed / count;

    match catalog::FILES.get((seed % count) as usize) {
        Some((file, _)) => {
            file.trim_start_matches("scenarios/").trim_end_matches(".yaml").to_owned()
        }
        None if seed % count == count - 1 => "sandbox".to_owned(),
        None if seed % count == count - 2 => draw::night_name(round + 1),
        None => {
            let paths: Vec<_> =
                learning_path::all().iter().filter(|path| path.pass_mark.is_some()).collect();
            draw::exam_name(paths[(round % paths.len() as u64) as usize], round + 1)
        }
    }
}

#[derive(Clone, Copy)]
enum Draw {
    Line(Section),
    /// The next commands of one of the lesson's solutions or wrong answers.
    Solution,
    /// An object of `assets/fuzz/objects.yaml`, mostly with an extreme number.
    NewObject,
    /// An extreme number in an object that exists.
    Patch,
    Keys,
    /// A line of `assets/fuzz/shell.txt`.
    Shell,
    Rewind,
    Wait,
}

/// What a trial draws from; an entry that stands twice comes twice as often. Trials of different
/// kinds go deeper than a mixture of everything would, and only a trial that does no lasting harm
/// can be asked to recover.
const MIXTURES: [&[Draw]; 6] = {
    use Draw::{Keys, Line, NewObject, Patch, Rewind, Shell, Solution, Wait};
    use Section::{Destructive, Faults, Reading, Routine};
    [
        &[
            Line(Faults),
            Line(Faults),
            Line(Faults),
            Line(Routine),
            Line(Reading),
            Rewind,
            Wait,
            Wait,
        ],
        &[
            Line(Destructive),
            Line(Destructive),
            Line(Destructive),
            Line(Routine),
            Line(Faults),
            Solution,
            Keys,
            Wait,
        ],
        &[
            NewObject,
            NewObject,
            NewObject,
            NewObject,
            Patch,
            Patch,
            Line(Reading),
            Line(Routine),
            Keys,
        ],
        &[Patch, Patch, Patch, Patch, NewObject, Line(Routine), Line(Routine), Line(Reading), Keys],
        &[
            Keys,
            Keys,
            Shell,
            Solution,
            Solution,
            Line(Destructive),
            Line(Faults),
            NewObject,
            Patch,
            Rewind,
            Wait,
        ],
        &[Shell, Shell, Shell, Shell, Shell, Shell, Keys, Line(Faults), Solution, Rewind],
    ]
};

pub(crate) struct Generator {
    random: Stream,
    mixture: &'static [Draw],
    draws_left: u64,
    solution: VecDeque<Command>,
    queue: VecDeque<Step>,
}

impl Generator {
    pub(crate) fn new(scenario: &Scenario, seed: u64) -> Self {
        let mut random = Seed(seed).stream("fuzz");
        let mixture = *random.pick(&MIXTURES);

        let spec = scenario.spec();
        let solutions = spec.solutions.iter().map(|solution| &solution.run);
        let scripts: Vec<_> = solutions.chain(spec.wrong.iter().map(|wrong| &wrong.run)).collect();
        let lines = random.choose(&scripts).into_iter().flat_map(|script| script.iter());
        let solution =
            lines.filter_map(|line| Command::parse(line).ok()).filter(is_one_line).collect();

        Self { random, mixture, draws_left: DRAWS, solution, queue: VecDeque::new() }
    }

    pub(crate) fn next_step(&mut self, cluster: &Cluster) -> Option<Step> {
        // A draw yields nothing if the cluster lacks what it asks for.
        while self.queue.is_empty() && self.draws_left > 0 {
            self.draws_left -= 1;
            self.draw(cluster);
        }
        self.queue.pop_front()
    }

    fn draw(&mut self, cluster: &Cluster) {
        match *self.random.pick(self.mixture) {
            Draw::Line(section) => {
                let command = template::draw(section, cluster, &mut self.random);
                self.queue.extend(command.map(Step::Command));
            }
            Draw::Solution => self.draw_solution(),
            Draw::NewObject => self.draw_new_object(),
            Draw::Patch => self.draw_patch(cluster),
            Draw::Keys => {
                // Without the sheet, nearly all of them would be text.
                self.press(vec!["f1".to_owned()]);
                self.draw_keys(KEY_NAMES);
            }
            Draw::Shell => self.draw_shell(cluster),
            Draw::Rewind => self
                .queue
                .push_back(Step::Rewind(SimDuration::from_millis(self.random.below(20_000)))),
            Draw::Wait => {
                // The longest lets a node be declared lost.
                let seconds = *self.random.pick(&[1, 1, 2, 5, 12, 20, 55]);
                self.wait(SimDuration::from_secs(seconds));
            }
        }
    }

    fn draw_solution(&mut self) {
        self.queue.push_back(Step::Command(Command::Next));

        let count = self.solution.len().min(3);
        for command in self.solution.drain(..count) {
            self.queue.push_back(Step::Command(match command {
                Command::Wait(span) => Command::Wait(span.min(SOLUTION_WAIT_MAX)),
                Command::WaitGoal(span) => Command::WaitGoal(span.min(SOLUTION_WAIT_MAX)),
                other => other,
            }));
        }
    }

    fn draw_new_object(&mut self) {
        let object = numbers::new_object(&mut self.random);
        let write = Command::Write { name: "fuzz.json".to_owned(), text: format!("{object}\n") };
        self.queue.push_back(Step::Command(write));

        let verb = *self.random.pick(&["apply", "apply", "apply --server-side --force-conflicts"]);
        self.kubectl(format!("{verb} -f fuzz.json"));
        // Controllers get time to work on the object before the printers see it.
        self.wait(SimDuration::from_secs(2));
        let verb = *self.random.pick(&["describe", "get -o wide"]);
        self.kubectl(format!("{verb} -f fuzz.json"));
    }

    fn draw_patch(&mut self, cluster: &Cluster) {
        // Kinds are chosen by their numeric fields, or else Pods and workloads would be as rare as
        // Roles.
        let kinds = Kind::all().filter(|kind| cluster.count_of(*kind) > 0);
        let weighted: Vec<Kind> =
            kinds.flat_map(|kind| std::iter::repeat_n(kind, numbers::weight(kind))).collect();
        let Some(kind) = self.random.choose(&weighted) else { return };
        let objects = cluster.objects(*kind);
        let Some(object) = self.random.choose(&objects) else { return };

        let reference = template::reference(object);
        let patch = numbers::patch(object, &mut self.random);
        self.kubectl(format!("patch {reference} {patch}"));
        self.wait(SimDuration::from_secs(1));
        let verb = *self.random.pick(&["describe", "get -o wide"]);
        self.kubectl(format!("{verb} {reference}"));
    }

    fn draw_shell(&mut self, cluster: &Cluster) {
        let Some(line) = template::draw_text(Section::Shell, cluster, &mut self.random) else {
            return;
        };
        // Random keys go to the tab in the pane, which is mostly the first.
        let terminal = u8::from(!line.contains(RANDOM_KEYS) && self.random.one_in(4));

        // Whatever has the keyboard is closed first.
        self.press(vec!["esc".to_owned(); 2]);

        // Ctrl-u removes what earlier keys have left at the prompt.
        let line = format!("\\x15{line}");
        for (index, text) in line.split(RANDOM_KEYS).enumerate() {
            if index > 0 {
                self.draw_keys(SHELL_KEY_NAMES);
            }
            self.queue.push_back(Step::Send { terminal, text: text.to_owned() });
        }

        // Only keys make the app draw the output.
        self.press(vec!["pgup".to_owned()]);
    }

    fn draw_keys(&mut self, key_names: &str) {
        let all: Vec<&str> = key_names.split_whitespace().collect();
        let count = 3 + self.random.below(10);

        let names = (0..count).map(|_| (*self.random.pick(&all)).to_owned()).collect();
        self.press(names);
    }

    /// Presses keys in a terminal of a random size.
    fn press(&mut self, names: Vec<String>) {
        let [columns, rows] = *self.random.pick(&SCREEN_SIZES);
        self.queue.push_back(Step::Keys { columns, rows, names });
    }

    fn kubectl(&mut self, line: String) {
        self.queue.push_back(Step::Command(Command::Kubectl(line)));
    }

    fn wait(&mut self, span: SimDuration) {
        self.queue.push_back(Step::Command(Command::Wait(span)));
    }
}

/// A `--do` file has no way to write a command of several lines.
fn is_one_line(command: &Command) -> bool {
    !matches!(command, Command::Kubectl(line) if line.contains('\n'))
}
