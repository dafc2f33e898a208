//! The text of `podlab --help`: the commands by who needs them, and an example for each.

use clap::Command;

use super::next_steps::NextSteps;

/// The width of the column of names.
const NAME_WIDTH: usize = 12;

struct Group {
    heading: &'static str,
    entries: &'static [Entry],
}

struct Entry {
    name: &'static str,
    /// One line. The command's own help says more.
    summary: &'static str,
    /// What follows the name. That of a group's first command also stands in the overview.
    example: &'static str,
}

const fn entry(name: &'static str, summary: &'static str, example: &'static str) -> Entry {
    Entry { name, summary, example }
}

const GROUPS: [Group; 4] = [
    Group {
        heading: "For learners",
        entries: &[
            entry("lab", "Break a running cluster by hand", ""),
            entry("play", "Play a lesson, an exam or the sandbox", "pending-cpu"),
            entry("break", "Cause a failure, and see what happens", "sigterm-ignored"),
            entry("run", "Run a scenario without the app", "pending-cpu --solution"),
            entry("list", "List the lessons, or those with a word", "storage"),
            entry("web", "Open the app in a browser", "--no-open"),
            entry("join", "Take a seat in a class", "https://teacher.local:7636 CODE"),
            entry("fetch", "Download the files of tutorials, for use offline", "--examples"),
            entry("export", "Take your shop to a real cluster", "my-shop"),
            entry("replay", "Look at a kept attempt again", "attempt.jsonl"),
            entry("report", "Pack an attempt for a bug report", "pending-cpu"),
        ],
    },
    Group {
        heading: "For authors of lessons",
        entries: &[
            entry("new", "Write a first lesson or experiment", "my-lesson"),
            entry("watch", "Play a lesson while you edit it", "my-lesson.yaml"),
            entry("record", "Add a solution by playing it", "my-lesson.yaml"),
            entry("lint", "Check the files of lessons", "my-lesson.yaml"),
            entry("test", "Prove that lessons can be solved", "my-lesson.yaml"),
            entry("explain", "List goal functions, faults and add-ons", "faults"),
            entry("images", "List the images that a cluster can pull", ""),
            entry("schema", "Print the JSON Schema of lessons", ""),
            entry(
                "shot",
                "Save a screen as a picture, still or moving",
                "sandbox --keys 2 -o nodes.svg",
            ),
        ],
    },
    Group {
        heading: "For teachers",
        entries: &[
            entry(
                "classroom",
                "Serve a class, which joins with a browser",
                "hello-pod pending-cpu",
            ),
            entry("teach", "Open the teacher's app of a class", "https://teacher.local:7636"),
            entry("handout", "Write lessons as a page to print", "hello-pod pending-cpu --teacher"),
            entry("grade", "Replay attempts and tell what each reached", "attempts/"),
        ],
    },
    Group {
        heading: "Tools",
        entries: &[
            entry("serve", "Serve a cluster for the real kubectl", "--nodes 5"),
            entry("check", "Try a folder of manifests, and report what fails", "k8s/"),
            entry("kubectl", "Run one kubectl command", "--in sandbox -- get pods"),
            entry(
                "sh",
                "Run a script on a workstation or in a container",
                "--in sandbox -c 'k get pods | wc -l'",
            ),
            entry(
                "why",
                "Say what is wrong with an object, and the cure",
                "--in pending-cpu deployment/web",
            ),
            entry("trace", "Follow one request, hop by hop", "--in lab --from pod/db-0 http://web"),
            entry("proxies", "Compare the modes of kube-proxy", "--services 10,10000"),
            entry("fidelity", "Tell what is modelled and what is not", ""),
            entry("man", "Print the manual page", ""),
            entry("completions", "Print the completion script of a shell", "bash"),
        ],
    },
];

/// The tools of podlab's own developers. The overview leaves them to the manual page.
const UNLISTED: [Entry; 2] = [
    entry("bench", "Measure how fast Pods start", "--nodes 100 --pods 3000"),
    entry("fuzz", "Look for bugs in podlab", "--seeds 10"),
];

fn entries() -> impl Iterator<Item = &'static Entry> {
    GROUPS.iter().flat_map(|group| group.entries).chain(&UNLISTED)
}

impl Entry {
    fn example_line(&self) -> String {
        format!("podlab {} {}", self.name, self.example).trim_end().to_owned()
    }
}

/// clap has one list for all commands, so the template writes out the groups in its place.
pub(super) fn with_groups(mut program: Command) -> Command {
    for entry in entries() {
        let example = format!("Example: {}", entry.example_line());
        program = program.mut_subcommand(entry.name, |command| command.after_help(example));
    }

    let first_steps = NextSteps::first();
    let mut groups = String::new();
    for Group { heading, entries } in &GROUPS {
        groups += &format!("{heading}:\n");
        for entry in *entries {
            groups += &format!("  {:NAME_WIDTH$} {}\n", entry.name, entry.summary);
        }
        groups += &format!("  Example: {}\n\n", entries[0].example_line());
    }

    program.help_template(format!(
        "{{about}}\n\nTry one of these:{first_steps}\n\n{{usage-heading}} {{usage}}\n\n\
         Without a command, podlab offers the lab, the scenarios and the course.\n\n\
         {groups}Arguments:\n{{positionals}}\n\nOptions:\n{{options}}\n\n\
         `podlab help COMMAND` lists the options of a command, with an example.\n\
         `podlab man` has all commands, also the tools of podlab's own developers.\n"
    ))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;
    use crate::command_line::CommandLine;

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
