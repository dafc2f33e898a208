//! Tests of the registry: what images get from it, and that a crate above can add to it.

use std::sync::Arc;

use super::bench::Bench;
use super::tools::{config, exec};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::guest::{Command, Context, Guest, GuestContext, Installed, Step};
use podlab_machine::{Catalogue, Machine, MachineConfig};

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
    let catalogue = crate::catalogue().unwrap();
    let mut specs: Vec<_> = catalogue.iter().map(|image| (*image.spec).clone()).collect();
    specs.dedup_by(|one, other| one.name == other.name && one.tags == other.tags);

    // Adding an image builds its files at once, those of its Alpine variant too.
    assert_eq!(Catalogue::new(crate::registry()).overlay(specs), Ok(()));
}
