//! Tests of Redis in a container: client sessions and persistence.

use podlab_engine::{CauseId, SimDuration};
use podlab_machine::{
    ContainerConfig, ContainerId, ExecConfig, MachineEventKind, Mount, MountSource, Signal,
    VolumeHandle, VolumeOptions,
};

use super::bench::Bench;

impl Bench {
    /// Runs a command in a container and returns its output, followed by the exit code unless that
    /// is 0.
    pub(crate) fn run(&mut self, container: ContainerId, argv: &[&str]) -> String {
        let argv = argv.iter().map(|arg| (*arg).to_owned()).collect();
        let exec = self.machine.exec(
            self.now,
            container,
            ExecConfig { argv, ..Default::default() },
            CauseId::NONE,
        );
        let first_event = self.events.len();
        for _ in 0..3_000 {
            self.advance(SimDuration::from_millis(10));
            let ended = self.events[first_event..].iter().find_map(|event| match &event.what {
                MachineEventKind::ExecFinished { exec: own, output, exit_code, .. }
                    if *own == exec =>
                {
                    let end = if *exit_code == 0 {
                        String::new()
                    } else {
                        format!("[exit {exit_code}]\n")
                    };
                    Some(String::from_utf8_lossy(output).into_owned() + &end)
                }
                _ => None,
            });
            if let Some(ended) = ended {
                return ended;
            }
        }
        "[still at it]\n".to_owned()
    }

    /// Runs shell lines and returns the transcript.
    pub(crate) fn session(&mut self, container: ContainerId, lines: &[&str]) -> String {
        lines
            .iter()
            .map(|line| format!("$ {line}\n{}", self.run(container, &["sh", "-c", line])))
            .collect()
    }

    pub(crate) fn log(&self, container: ContainerId) -> String {
        self.machine.logs(container).map(|line| format!("{}\n", line.text)).collect()
    }
}

fn redis(arguments: &[&str], mounts: Vec<Mount>) -> ContainerConfig {
    let args = arguments.iter().map(|arg| (*arg).to_owned()).collect();
    ContainerConfig {
        name: "redis".into(),
        image: "redis:8".into(),
        args,
        mounts,
        ..Default::default()
    }
}

/// A volume at `path`.
pub(crate) fn volume(bench: &mut Bench, path: &str) -> Vec<Mount> {
    let handle = VolumeHandle::new("data");
    bench.machine.create_volume(handle.clone(), VolumeOptions::default());
    vec![Mount {
        path: path.into(),
        source: MountSource::Volume(handle),
        sub_path: String::new(),
        read_only: false,
    }]
}

#[test]
fn a_real_redis_answers_the_same() {
    let mut bench = Bench::new();
    let id = bench.start(redis(&[], Vec::new()));
    bench.seconds(1);
    let mut transcript = String::new();
    let recording = include_str!("redis_recording.txt");
    for line in recording.lines().filter_map(|line| line.strip_prefix("> ")) {
        let argv: Vec<&str> =
            ["redis-cli", "--no-raw"].into_iter().chain(line.split(' ')).collect();
        transcript += &format!("> {line}\n{}", bench.run(id, &argv));
    }
    assert_eq!(transcript, recording);
}

#[test]
fn scripts_get_bare_answers() {
    let mut bench = Bench::new();
    let id = bench.start(redis(&["--requirepass", "s3cret", "--maxmemory", "1mb"], Vec::new()));
    bench.seconds(1);
    let session = bench.session(
        id,
        &[
            "redis-cli ping",
            "redis-cli -a wrong get a",
            "export REDISCLI_AUTH=s3cret; redis-cli rpush l a b; redis-cli lrange l 0 -1; redis-cli get none",
            "printf 'select 2\\nset x \"1 2\"\\nmulti\\nincr n\\nget x\\nexec\\nfoo\\n' | redis-cli -a s3cret --no-auth-warning",
            "export REDISCLI_AUTH=s3cret; redis-cli -n 2 get x; redis-cli --scan; redis-cli --csv lrange l 0 -1",
            "export REDISCLI_AUTH=s3cret; head -c 400000 /dev/zero | tr '\\0' x | redis-cli -x set big; redis-cli set more 1; redis-cli del big; redis-cli set more 1",
            "redis-cli -p 7 ping",
            "redis-cli -h nowhere ping",
            "redis-cli -z",
        ],
    );
    insta::assert_snapshot!(session);
}

#[test]
fn a_volume_decides_what_a_new_container_knows() {
    let mut bench = Bench::new();
    let mounts = volume(&mut bench, "/data");
    let first = bench.start(redis(&[], mounts.clone()));
    bench.seconds(1);
    bench.run(first, &["redis-cli", "set", "visits", "41"]);
    bench.run(first, &["redis-cli", "set", "short", "1", "ex", "5"]);
    bench.signal(first, Signal::Term);
    bench.seconds(10);
    let with_volume = bench.start(redis(&[], mounts));
    let without = bench.start(redis(&[], Vec::new()));
    bench.seconds(1);
    assert_eq!(bench.run(with_volume, &["redis-cli", "incr", "visits"]), "42\n");
    assert_eq!(bench.run(without, &["redis-cli", "incr", "visits"]), "1\n");
    insta::assert_snapshot!(bench.log(first) + "\n" + &bench.log(with_volume));
}

#[test]
fn unsaved_writes_survive_sigkill_only_with_aof() {
    for (arguments, expected) in [(&[][..], "\n"), (&["--appendonly", "yes"][..], "1\n")] {
        let mut bench = Bench::new();
        let mounts = volume(&mut bench, "/data");
        let first = bench.start(redis(arguments, mounts.clone()));
        bench.seconds(1);
        bench.run(first, &["redis-cli", "set", "a", "1"]);
        bench.signal(first, Signal::Kill);
        bench.seconds(1);
        let second = bench.start(redis(arguments, mounts));
        bench.seconds(1);
        assert_eq!(bench.run(second, &["redis-cli", "get", "a"]), expected);
    }
}

#[test]
fn it_saves_by_itself_and_refuses_writes_when_it_cannot() {
    let mut bench = Bench::new();
    let mut mounts = volume(&mut bench, "/data");
    mounts[0].read_only = true;
    let id = bench.start(redis(&["--save", "5 1"], mounts));
    bench.seconds(1);
    let mut session = bench.session(id, &["redis-cli set a 1"]);
    bench.seconds(7);
    session += &bench.session(id, &["redis-cli set a 2"]);
    bench.signal(id, Signal::Term);
    bench.seconds(1);
    session += &bench.session(id, &["redis-cli get a"]);
    insta::assert_snapshot!(session + &bench.log(id));
}

#[test]
fn data_over_the_memory_limit_causes_an_oom_kill() {
    let mut bench = Bench::new();
    let id = bench.start(ContainerConfig { memory_limit: Some(6 << 20), ..redis(&[], Vec::new()) });
    bench.seconds(1);
    let script = "for i in 1 2 3 4 5 6; do head -c 500000 /dev/zero | tr '\\0' x | redis-cli -x set big$i; done";
    bench.run(id, &["sh", "-c", script]);
    bench.seconds(1);
    let exit = bench.machine.container_status(id).unwrap().exit.unwrap();
    assert_eq!((exit.code, exit.reason.as_str()), (137, "OOMKilled"));
}
