//! The overviews of `podlab --help` and `podlab help TOPIC`, and an example for each command.

use std::ffi::OsString;

use clap::{Command, CommandFactory};

use super::command_line::CommandLine;

/// The widths of the columns with the names and the summaries.
const NAME_WIDTH: usize = 12;
const SUMMARY_WIDTH: usize = 37;
const ALL: &str = "all";

struct Group {
    /// The word after `podlab help`. The main commands have none, since `--help` lists them.
    topic: Option<&'static str>,
    heading: &'static str,
    entries: &'static [Entry],
}

struct Entry {
    name: &'static str,
    /// One line. The command's own help says more.
    summary: &'static str,
    /// What follows the name.
    example: &'static str,
}

const fn entry(name: &'static str, summary: &'static str, example: &'static str) -> Entry {
    Entry { name, summary, example }
}

const MAIN: Group = Group {
    topic: None,
    heading: "Commands",
    entries: &[
        entry("lab", "Break a demo shop or your manifests", ""),
        entry("play", "Open a lesson, scenario or failure", "first-pod"),
        entry("break", "Inject one failure and report on it", "sigterm"),
        entry("run", "Run a scenario or your manifests", "bad-day"),
        entry("list", "List or search the scenarios", "storage"),
        entry("new", "Create a scenario or a lesson", "my-lesson"),
        entry("web", "Open the web app", "--no-open"),
        entry("join", "Join a class", "ADDRESS CODE"),
    ],
};

const GROUPS: [Group; 4] = [
    MAIN,
    Group {
        topic: Some("authoring"),
        heading: "Commands for authors",
        entries: &[
            entry("watch", "Play a scenario while you edit it", "my-lesson.yaml"),
            entry("record", "Record a solution by playing the lesson", "my-lesson.yaml"),
            entry("lint", "Check scenario files for mistakes", "my-lesson.yaml"),
            entry("test", "Test solutions and expectations", "my-lesson.yaml"),
            entry("explain", "List what scenario files can use", "faults"),
            entry("images", "List the built-in container images", ""),
            entry("schema", "Print the JSON Schema for scenarios", ""),
            entry("shot", "Save a screenshot or an animation", "sandbox --keys 2 -o nodes.svg"),
        ],
    },
    Group {
        topic: Some("teaching"),
        heading: "Commands for teachers",
        entries: &[
            entry("classroom", "Start a class server", "hello-pod pending-cpu"),
            entry("teach", "Manage a class from the terminal", "https://teacher.local:7636"),
            entry("handout", "Create printable handouts", "hello-pod pending-cpu --teacher"),
            entry("grade", "Grade saved attempts", "attempts/"),
            entry("replay", "Open a saved attempt", "attempt.jsonl"),
        ],
    },
    Group {
        topic: Some("tools"),
        heading: "Tools",
        entries: &[
            entry("check", "Test how your manifests handle restarts and drains", "k8s/"),
            entry("serve", "Serve a simulated cluster to the real kubectl", "--nodes 5"),
            entry("kubectl", "Run one kubectl command", "--in sandbox -- get pods"),
            entry(
                "sh",
                "Run a script in a simulated shell or container",
                "--in sandbox -c 'k get pods | wc -l'",
            ),
            entry("why", "Diagnose an object and suggest fixes", "--in pending-cpu deployment/web"),
            entry("trace", "Trace one request, hop by hop", "--in lab --from pod/db-0 http://web"),
            entry("proxies", "Compare kube-proxy modes", "--services 10,10000"),
            entry("export", "Export the shop that you built in the course", "my-shop"),
            entry("fetch", "Download tutorial files for offline use", "--examples"),
            entry("fidelity", "List what podlab simulates", ""),
            entry("report", "Package an attempt for a bug report", "pending-cpu"),
            entry("bench", "Measure how fast Pods start", "--nodes 100 --pods 3000"),
            entry("fuzz", "Search for bugs in podlab", "--seeds 10"),
            entry("man", "Print the man page", ""),
            entry("completions", "Print a shell completion script", "bash"),
        ],
    },
];

fn entries() -> impl Iterator<Item = &'static Entry> {
    GROUPS.iter().flat_map(|group| group.entries)
}

impl Entry {
    fn example_line(&self) -> String {
        format!("podlab {} {}", self.name, self.example).trim_end().to_owned()
    }
}

impl Group {
    fn listing(&self) -> String {
        let mut text = format!("{}:\n", self.heading);
        for entry in self.entries {
            text += &format!("  {:NAME_WIDTH$} {}\n", entry.name, entry.summary);
        }
        text + &format!("  Example: {}\n\n", self.entries[0].example_line())
    }
}

/// The text of `podlab help TOPIC`. `None` for any other command line.
pub(super) fn of_topic(words: &[OsString]) -> Option<String> {
    let [_, help, topic] = words else { return None };
    let topic = topic.to_str().filter(|_| help == "help")?;
    let more = "Run `podlab help COMMAND` for the options of a command.\n";

    if topic == ALL {
        let groups = String::from_iter(GROUPS.iter().map(Group::listing));
        let template = format!(
            "{{about}}\n\n{{usage-heading}} {{usage}}\n\n\
             {groups}Arguments:\n{{positionals}}\n\nOptions:\n{{options}}\n\n{more}"
        );
        return Some(CommandLine::command().help_template(template).render_help().to_string());
    }
    let group = GROUPS.iter().find(|group| group.topic == Some(topic))?;
    Some(group.listing() + more)
}

/// Adds the examples, and an overview that fits a terminal of 80 by 24.
pub(super) fn with_overview(mut program: Command) -> Command {
    for entry in entries() {
        let example = format!("Example: {}", entry.example_line());
        program = program.mut_subcommand(entry.name, |command| command.after_help(example));
    }

    let mut commands = String::new();
    for entry in MAIN.entries {
        let (name, summary) = (entry.name, entry.summary);
        commands += &format!("  {name:6} {summary:SUMMARY_WIDTH$} {}\n", entry.example_line());
    }
    let topics = Vec::from_iter(GROUPS.iter().filter_map(|group| group.topic).chain([ALL]));

    program.help_template(format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{}:\n{commands}\n\
         podlab alone opens the home screen. PATH opens your manifests or scenarios.\n\n\
         Options:\n      --lang <LANG>  Language: en, zh-Hant or zh-Hans\n  \
         -h, --help         Print help\n  -V, --version      Print version\n\n\
         More commands:         podlab help {}\nOptions of a command:  podlab help COMMAND\n",
        MAIN.heading,
        topics.join("|"),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_stands_in_one_group() {
        let program = CommandLine::command();
        let shown: Vec<_> = program.get_subcommands().filter(|it| !it.is_hide_set()).collect();

        for command in &shown {
            let name = command.get_name();
            assert_eq!(entries().filter(|entry| entry.name == name).count(), 1, "{name}");
        }
        assert_eq!(entries().count(), shown.len());
    }

    #[test]
    fn every_example_is_a_valid_command_line() {
        for line in entries().map(Entry::example_line) {
            let (plain, quoted) = line.split_once(" '").unwrap_or((&line, ""));
            let words = plain.split(' ').chain(quoted.strip_suffix('\''));
            if let Err(error) = CommandLine::command().try_get_matches_from(words) {
                panic!("{line}: {error}");
            }
        }
    }
}
