//! Runs one command of a story, and tells whether it names something that does not exist.

use podlab_engine::SimDuration;
use podlab_scenario::Run;
use podlab_scenario::script::has_word;

/// A command that still runs by then waits or watches, so it was not refused.
const TRIAL_TIME: SimDuration = SimDuration::from_secs(3);
/// Later commands rely on what these do to their shell.
const OF_THE_SHELL: [&str; 6] = [".", "alias", "cd", "export", "source", "unset"];
/// An exit code does not tell a wrong name from a broken cluster. The real programs say this.
const COMPLAINTS: [(&str, Thing); 13] = [
    ("unknown flag", Thing::Word),
    ("unknown shorthand flag", Thing::Word),
    ("unknown command", Thing::Word),
    ("unrecognized option", Thing::Word),
    ("invalid option", Thing::Word),
    ("unable to match a printer", Thing::Word),
    (": command not found", Thing::Program),
    ("doesn't have a resource type", Thing::Type),
    ("\" does not exist", Thing::File),
    (": no such file or directory", Thing::File),
    ("not a valid directory: ", Thing::File),
    ("failed: path \"", Thing::File),
    ("(notfound)", Thing::Object),
];

/// What a command may name. The earlier in this list, the surer it is a mistake.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Thing {
    /// A verb, a flag or a format.
    Word,
    Program,
    Type,
    File,
    Object,
}

pub(super) struct Lack {
    pub(super) thing: Thing,
    name: String,
    /// The line that the command has printed.
    pub(super) message: String,
}

impl Lack {
    fn in_line(line: &str) -> Option<Self> {
        let lower = line.to_ascii_lowercase();
        let (at, thing) =
            COMPLAINTS.iter().find_map(|(it, thing)| Some((lower.find(it)?, *thing)))?;

        let at_end = || line.strip_suffix('\'')?.rsplit('\'').next();
        let before = || line[..at].rsplit(' ').next().unwrap_or_default().trim_matches('\'');
        let name = line.split('"').nth(1).or_else(at_end).unwrap_or_else(before).to_owned();
        // The line number is that of the trial's script.
        let in_script = line.strip_prefix("bash: line ").and_then(|rest| rest.split_once(": "));
        let message = in_script.map_or(line, |(_, rest)| rest).trim().to_owned();
        Some(Self { thing, name, message })
    }

    /// Whether its name is like `POD`, `FILE.yaml`, `web-xxxxx` or `your-pod`.
    pub(super) fn is_placeholder(&self) -> bool {
        let name = &self.name;
        let has_capitals =
            name.as_bytes().windows(2).any(|it| it.iter().all(u8::is_ascii_uppercase));
        let is_generic = name
            .split(['-', '_', '.', '/'])
            .any(|part| matches!(part, "your" | "name") || part.starts_with("xxx"));
        has_capitals || is_generic || !name.is_ascii() || name.contains(['{', '['])
    }

    pub(super) fn is_named_in(&self, text: &str) -> bool {
        let name = self.name.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        let words = text.split(|it: char| !it.is_ascii_alphanumeric() && !"-_.".contains(it));
        words.map(|word| word.trim_end_matches('.')).any(|word| word == name)
    }
}

/// The folder, the variables and the aliases that a story has set so far.
#[derive(Default)]
pub(super) struct Shell {
    commands: String,
}

impl Shell {
    pub(super) fn keep(&mut self, command: &str) {
        let first = command.split(' ').next().unwrap_or_default();
        if OF_THE_SHELL.contains(&first) || first.contains('=') {
            self.commands.extend([command, "\n"]);
        }
    }

    /// `None` if it works, or fails for another reason.
    pub(super) fn try_in(&self, run: &mut Run, command: &str) -> Option<Lack> {
        // A variable that nothing has set is a placeholder, and a pipe must not hide a failure.
        let text = format!(
            "export EDITOR=true KUBE_EDITOR=true\n{{ :\n{}}} >/dev/null 2>&1\nset -u -o pipefail\n{command}\n",
            self.commands
        );
        let number = run.start_script(text, vec!["bash".to_owned()]);
        run.feed_script(number, &[]);

        let end = run.now() + TRIAL_TIME;
        let exit_code = |run: &Run| run.cluster().workstation().script(number)?.exit_code();
        while exit_code(run).is_none() && run.now() < end {
            run.advance();
        }
        exit_code(run).filter(|code| *code != 0)?;

        // What a container or a node lacks is often what the step is about.
        let is_remote = command.contains(" -- ") || has_word(command, &["ssh", "scp", "logs"]);
        let output = String::from_utf8_lossy(run.cluster().workstation().script(number)?.output());
        let mut lacks = output.lines().filter_map(Lack::in_line);
        lacks.find(|lack| !is_remote || !matches!(lack.thing, Thing::File | Thing::Program))
    }
}
