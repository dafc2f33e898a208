//! Tests of interactive exec and attach sessions.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_machine::cri::*;

use super::bench::Bench;

struct Console {
    bench: Bench,
    container: ContainerId,
    exec: ExecId,
    seen: usize,
}

fn container(image: &str) -> ContainerConfig {
    let command = ["sleep", "1000"].map(str::to_owned).to_vec();
    ContainerConfig { name: "app".into(), image: image.into(), command, ..Default::default() }
}

impl Console {
    fn exec(image: &str, argv: &[&str], live: StreamOptions) -> Self {
        let mut bench = Bench::new();
        let container = bench.start(container(image));
        let argv = argv.iter().map(|word| (*word).to_owned()).collect();
        let config = ExecConfig { argv, live: Some(live), ..Default::default() };
        let exec = bench.machine.exec(bench.now, container, config, CauseId::NONE);
        Self { bench, container, exec, seen: 0 }
    }

    fn terminal(image: &str, argv: &[&str]) -> Self {
        Self::exec(image, argv, StreamOptions { stdin: true, tty: true })
    }

    fn type_in(&mut self, text: &str) -> String {
        self.bench.machine.write_stdin(self.bench.now, self.exec, text.as_bytes(), CauseId::NONE);
        self.read_output()
    }

    /// The output since the last call, and the exit code.
    fn read_output(&mut self) -> String {
        self.bench.seconds(1);
        let start = std::mem::replace(&mut self.seen, self.bench.events.len());
        let text = |event: &MachineEvent| match &event.what {
            MachineEventKind::ExecOutput { exec, bytes, .. } if *exec == self.exec => {
                String::from_utf8_lossy(bytes).into_owned()
            }
            MachineEventKind::ExecFinished { exec, exit_code, .. } if *exec == self.exec => {
                format!("[exit {exit_code}]")
            }
            MachineEventKind::ExecFailed { error, .. } => error.to_string(),
            _ => String::new(),
        };
        self.bench.events[start..].iter().map(text).collect()
    }
}

#[test]
fn a_shell_at_a_terminal_prompts_echoes_and_ends() {
    let mut console = Console::terminal("busybox:1.36", &["sh"]);
    assert_eq!(console.read_output(), "/ # ");
    assert_eq!(console.type_in("echo $((1+2)"), "echo $((1+2)");
    assert_eq!(console.type_in(")\r"), ")\r\n3\r\n/ # ");
    assert_eq!(console.type_in("cd /etc\r"), "cd /etc\r\n/etc # ");
    assert_eq!(console.type_in("if true\r"), "if true\r\n> ");
    assert_eq!(console.type_in("then echo yes; fi\r"), "then echo yes; fi\r\nyes\r\n/etc # ");
    assert_eq!(console.type_in("nope\r"), "nope\r\nsh: nope: not found\r\n/etc # ");
    // Three lines back in the history; what is shown on the way ends with the line and its
    // continuation.
    assert!(console.type_in("\x1b[A\x1b[A\x1b[A\r").ends_with("\r\n> "));
    assert_eq!(console.type_in("\x03"), "^C\r\n/etc # ");
    assert_eq!(console.type_in("exit 3\r"), "exit 3\r\n[exit 3]");
}

#[test]
fn ctrl_c_ends_the_command_and_ctrl_d_the_shell() {
    let mut console = Console::terminal("busybox:1.36", &["sh"]);
    console.read_output();
    assert_eq!(console.type_in("sleep 100\r"), "sleep 100\r\n");
    assert_eq!(console.type_in("\x03"), "^C\r\n/ # ");
    assert_eq!(console.type_in("echo $?\r"), "echo $?\r\n130\r\n/ # ");
    assert_eq!(console.type_in("cat\r"), "cat\r\n");
    assert_eq!(console.type_in("mew\r"), "mew\r\nmew\r\n");
    assert_eq!(console.type_in("\x04"), "/ # ");
    assert_eq!(console.type_in("\x04"), "\r\n[exit 0]");
    let mut console = Console::terminal("busybox:1.36", &["sleep", "100"]);
    console.read_output();
    assert_eq!(console.type_in("\x03"), "^C[exit 130]");
}

#[test]
fn each_shell_has_its_prompt() {
    let mut bash = Console::terminal("nginx:1.27", &["bash"]);
    assert_eq!(bash.read_output(), "root@pod:/# ");
    assert_eq!(bash.type_in("exit\r"), "exit\r\nexit\r\n[exit 0]");
    let mut dash = Console::terminal("nginx:1.27", &["sh"]);
    assert_eq!(dash.read_output(), "# ");
    assert_eq!(dash.type_in("nope\r"), "nope\r\nsh: 1: nope: not found\r\n# ");
}

#[test]
fn a_pipe_feeds_commands_one_by_one() {
    let live = StreamOptions { stdin: true, tty: false };
    let mut console = Console::exec("busybox:1.36", &["sh"], live);
    assert_eq!(console.read_output(), "");
    assert_eq!(
        console.type_in("echo one\nread x; echo \"<$x>\"\nrest of it\ncat <<E\n"),
        "one\n<rest of it>\n"
    );
    assert_eq!(console.type_in("here\nE\nfalse\n"), "here\n");
    console.bench.machine.close_stdin(console.bench.now, console.exec);
    assert_eq!(console.read_output(), "[exit 1]");
}

#[test]
fn attach_streams_output_and_accepts_input() {
    let mut bench = Bench::new();
    let command = ["sh"].map(str::to_owned).to_vec();
    let config = ContainerConfig { command, stdin: true, tty: true, ..container("busybox:1.36") };
    let container = bench.start(config);
    bench.seconds(1);
    let exec = bench.machine.attach(bench.now, container, true, CauseId::NONE).unwrap();
    let mut console = Console { bench, container, exec, seen: 0 };
    assert_eq!(console.read_output(), "");
    assert_eq!(console.type_in("echo hi\r"), "echo hi\r\nhi\r\n/ # ");
    assert_eq!(console.type_in("exit 4\r"), "exit 4\r\n[exit 0]");
    let exit = console.bench.machine.container_status(console.container).unwrap().exit.unwrap();
    assert_eq!(exit.code, 4);
    let lines: Vec<Arc<str>> =
        console.bench.machine.logs(console.container).map(|line| Arc::clone(&line.text)).collect();
    assert_eq!(
        lines.iter().map(|line| line.trim_end()).collect::<Vec<_>>(),
        ["/ # echo hi", "hi", "/ # exit 4"]
    );
}

#[test]
fn stdin_once_closes_with_the_first_client() {
    let mut bench = Bench::new();
    let command = ["cat"].map(str::to_owned).to_vec();
    let config =
        ContainerConfig { command, stdin: true, stdin_once: true, ..container("busybox:1.36") };
    let container = bench.start(config);
    let exec = bench.machine.attach(bench.now, container, true, CauseId::NONE).unwrap();
    let mut console = Console { bench, container, exec, seen: 0 };
    assert_eq!(console.type_in("data\n"), "data\n");
    console.bench.machine.close_stdin(console.bench.now, exec);
    assert_eq!(console.read_output(), "[exit 0]");
}

#[test]
fn tar_takes_files_out_and_brings_them_in() {
    let live = StreamOptions { stdin: true, tty: false };
    let mut console = Console::exec("busybox:1.36", &["tar", "cf", "-", "/etc/hostname"], live);
    console.bench.seconds(1);
    let archive = console.bench.events.iter().find_map(|event| match &event.what {
        MachineEventKind::ExecOutput { bytes, stream: LogStream::Stdout, .. } => {
            Some(bytes.to_vec())
        }
        _ => None,
    });
    let archive = archive.unwrap();
    assert_eq!((archive.len(), &archive[..12]), (10_240, &b"etc/hostname"[..]));
    let argv = ["tar", "-xmf", "-", "-C", "/tmp"].map(str::to_owned).to_vec();
    let config = ExecConfig { argv, live: Some(live), ..Default::default() };
    let now = console.bench.now;
    let container = console.container;
    let exec = console.bench.machine.exec(now, container, config, CauseId::NONE);
    console.bench.machine.write_stdin(now, exec, &archive, CauseId::NONE);
    console.bench.machine.close_stdin(now, exec);
    console.exec = exec;
    assert_eq!(console.read_output(), "[exit 0]");
    let argv = ["cat", "/tmp/etc/hostname"].map(str::to_owned).to_vec();
    let config = ExecConfig { argv, live: Some(live), ..Default::default() };
    console.exec = console.bench.machine.exec(console.bench.now, container, config, CauseId::NONE);
    assert_eq!(console.read_output(), "pod\n[exit 0]");
}

#[test]
fn clients_of_data_servers_have_prompts_of_their_own() {
    let script = "redis-server > /dev/null & sleep 1; exec redis-cli";
    let mut redis = Console::terminal("redis:8", &["sh", "-c", script]);
    redis.read_output();
    assert_eq!(redis.read_output(), "127.0.0.1:6379> ");
    assert_eq!(redis.type_in("incr a\r"), "incr a\r\n(integer) 1\r\n127.0.0.1:6379> ");
    assert_eq!(redis.type_in("select 1\r"), "select 1\r\nOK\r\n127.0.0.1:6379[1]> ");
    assert_eq!(redis.type_in("multi\r"), "multi\r\nOK\r\n127.0.0.1:6379[1](TX)> ");
    assert_eq!(redis.type_in("set b 1\r"), "set b 1\r\nQUEUED\r\n127.0.0.1:6379[1](TX)> ");
    assert_eq!(redis.type_in("exec\r"), "exec\r\n1) OK\r\n127.0.0.1:6379[1]> ");
    assert_eq!(redis.type_in("shutdown\r"), "shutdown\r\nnot connected> ");
    assert_eq!(redis.type_in("exit\r"), "exit\r\n[exit 0]");

    let script = "POSTGRES_PASSWORD=x postgres > /dev/null 2>&1 & sleep 3; exec psql -U postgres";
    let mut psql = Console::terminal("postgres:18", &["sh", "-c", script]);
    (0..3).for_each(|_| drop(psql.read_output()));
    assert_eq!(psql.read_output(), "psql (18.3)\r\nType \"help\" for help.\r\n\r\npostgres=# ");
    assert_eq!(psql.type_in("create table i\r"), "create table i\r\npostgres-# ");
    assert_eq!(psql.type_in("(a int);\r"), "(a int);\r\nCREATE TABLE\r\npostgres=# ");
    assert_eq!(psql.type_in("begin;\r"), "begin;\r\nBEGIN\r\npostgres=*# ");
    assert_eq!(
        psql.type_in("insert into i values (1);\r"),
        "insert into i values (1);\r\nINSERT 0 1\r\npostgres=*# "
    );
    assert_eq!(
        psql.type_in("selec;\r"),
        "selec;\r\nERROR:  syntax error at or near \"selec\"\r\nLINE 1: selec;\r\n        ^\r\npostgres=!# "
    );
    assert_eq!(psql.type_in("commit;\r"), "commit;\r\nROLLBACK\r\npostgres=# ");
    assert_eq!(
        psql.type_in("select * from i;\r"),
        "select * from i;\r\n a \r\n---\r\n(0 rows)\r\n\r\npostgres=# "
    );
    assert_eq!(psql.type_in("\\q\r"), "\\q\r\n[exit 0]");
}
