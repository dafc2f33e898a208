//! Tests of the registry: what images get from it, and that a crate above can add to it.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::guest::{Command, Context, Guest, GuestContext, Installed, Step};
use podlab_machine::{Catalogue, Machine, MachineConfig};

use super::bench::Bench;
use super::tools::{config, exec};

fn shout(context: &mut Context<'_, '_>) -> i32 {
    context.print_line(&context.argv[1..].join(" ").to_uppercase());
    0
}

/// Prints 3, 2 and 1, a second apart.
#[derive(Clone, Debug)]
struct Countdown {
    left: u32,
    due: SimTime,
}

impl Guest for Countdown {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        if ctx.now() < self.due {
            return Step::until(Some(self.due));
        }
        if self.left == 0 {
            return Step::exit(7);
        }

        ctx.out.print(&format!("{}\n", self.left));
        self.left -= 1;
        self.due = ctx.now() + SimDuration::from_secs(1);
        Step::Again
    }
}

const MORE: &[Command] = &[
    Command::immediate("shout", Installed::Busybox, shout),
    Command::guest("countdown", Installed::Everywhere, |it| {
        Ok(Box::new(Countdown { left: 3, due: it.kernel.now }))
    }),
];

fn bench_with_more_tools() -> Bench {
    let catalogue = Catalogue::new(crate::registry().with_commands(MORE));
    let catalogue = Arc::new(catalogue.with_built_in_images().unwrap());
    Bench { machine: Machine::new(MachineConfig::worker("node-1"), catalogue), ..Bench::new() }
}

#[test]
fn one_line_installs_a_tool_in_the_images_that_it_names() {
    let mut bench = bench_with_more_tools();
    let busybox = bench.start(config("busybox", &["sleep", "1000"]));
    let ubuntu = bench.start(config("ubuntu:24.04", &["sleep", "1000"]));

    assert_eq!(exec(&mut bench, busybox, &["sh", "-c", "shout a b | rev"]), "B A\n[exit 0]");
    assert_eq!(
        exec(&mut bench, ubuntu, &["which", "shout", "countdown"]),
        "/usr/bin/countdown\n[exit 1]"
    );
}

#[test]
fn a_guest_from_outside_runs_in_pipes_and_is_copied_with_its_machine() {
    let mut bench = bench_with_more_tools();
    let id = bench.start(config("busybox", &["sh", "-c", "(countdown; echo $?) | cat"]));
    bench.advance(SimDuration::from_millis(1_500));
    let mut copy = bench.clone();

    for bench in [&mut bench, &mut copy] {
        assert_eq!(bench.machine.logs(id).count(), 2);
        bench.seconds(2);
        let lines: Vec<&str> = bench.machine.logs(id).map(|line| &*line.text).collect();
        assert_eq!(lines, ["3", "2", "1", "7"]);
    }
}

#[test]
fn the_files_of_every_image_fit_in_with_the_tools() {
    let catalogue = Catalogue::built_in().unwrap();
    let mut specs: Vec<_> = catalogue.iter().map(|image| (*image.spec).clone()).collect();
    specs.dedup_by(|one, other| one.name == other.name && one.tags == other.tags);

    // Adding an image builds its files at once, those of its Alpine variant too.
    assert_eq!(Catalogue::new(crate::registry()).overlay(specs), Ok(()));
}

#[test]
fn a_shell_that_asks_for_it_runs_the_program_that_a_command_implies() {
    let registry = crate::registry().with_implied_commands(|words| {
        words.get(1).is_some_and(|word| word == "pods").then_some("echo")
    });
    let catalogue = Arc::new(Catalogue::new(registry).with_built_in_images().unwrap());
    let machine = Machine::new(MachineConfig::worker("node-1"), catalogue);
    let mut bench = Bench { machine, ..Bench::new() };
    let id = bench.start(config("ubuntu:24.04", &["sleep", "1000"]));

    let script = r#"get pods; shopt -s podlab_implied
        kind=pods; get $kind | cat; (set pods); set -- a; echo $1
        command get pods; builtin pods; bash -c 'get pods'
        get() { echo function; }; get pods"#;
    insta::assert_snapshot!(exec(&mut bench, id, &["bash", "-c", script]), @r"
    bash: line 1: get: command not found
    get pods
    set pods
    a
    bash: line 3: get: command not found
    bash: line 3: builtin: pods: not a shell builtin
    bash: line 1: get: command not found
    function
    [exit 0]
    ");
}
