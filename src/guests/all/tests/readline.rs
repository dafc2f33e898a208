//! An interactive bash on a node, seen through a terminal: editing, history and completion.

use std::num::NonZero;

use podlab_engine::{CauseId, SimDuration};
use podlab_guest_common::escape::ansi_c;
use podlab_machine::cri::*;
use podlab_machine::runtime::login::Login;

use super::bench::Bench;

/// The files of every session.
const SETUP: &str = r#"
mkdir bin docs
touch bin/zqone bin/zqtwo bin/zqdata docs/a.yaml docs/b.yaml notes nodes.txt 'my file (1)'
chmod +x bin/zqone bin/zqtwo
echo 'PS1="$ " PATH=~/bin:$PATH' > .bashrc
"#;

const ROWS: u16 = 12;

#[derive(Clone)]
struct Terminal {
    bench: Bench,
    exec: ExecId,
    /// All output so far.
    output: Vec<u8>,
}

impl Terminal {
    /// Its size is not known.
    fn log_in(script: &str) -> Self {
        let mut bench = Bench::new();
        let argv = ["bash", "-c", script].map(String::from).into();
        let live = Some(StreamOptions { stdin: true, tty: true });
        let login = Login {
            address: [10, 0, 0, 1].into(),
            dns: DnsConfig::default(),
            env: Vec::new(),
            command: ExecConfig { argv, live, ..Default::default() },
        };
        let (_, exec) = bench.machine.log_in(bench.now, login, CauseId::NONE).unwrap();

        let mut terminal = Self { bench, exec, output: Vec::new() };
        terminal.wait(1_000);
        terminal
    }

    /// With [`SETUP`], and 40 columns.
    fn open() -> Self {
        let mut terminal = Self::log_in(&format!("cd; {SETUP} TERM=xterm exec bash"));
        terminal.resize(40);
        terminal
    }

    /// Returns the output of that time.
    fn wait(&mut self, millis: u64) -> String {
        self.bench.advance(SimDuration::from_millis(millis));
        let start = self.output.len();
        for event in self.bench.events.drain(..) {
            if let MachineEventKind::ExecOutput { bytes, .. } = &event.what {
                self.output.extend(bytes.iter());
            }
        }
        String::from_utf8_lossy(&self.output[start..]).into_owned()
    }

    fn resize(&mut self, columns: u16) -> String {
        self.bench.machine.resize(self.bench.now, self.exec, (columns, ROWS), CauseId::NONE);
        self.wait(1_000)
    }

    /// Sends keys in one piece, and returns the output of the next second.
    fn press(&mut self, keys: &str) -> String {
        self.bench.machine.write_stdin(self.bench.now, self.exec, keys.as_bytes(), CauseId::NONE);
        self.wait(1_000)
    }

    /// The screen of 40 columns after these keys.
    fn screen_after(&mut self, keys: &str) -> String {
        self.press(keys);
        let mut parser = vt100::Parser::new(cells(ROWS), cells(40), 0);
        parser.process(&self.output);
        picture(parser.screen())
    }
}

fn cells(count: u16) -> NonZero<u16> {
    NonZero::new(count).unwrap()
}

fn picture(screen: &vt100::Screen) -> String {
    let rows: Vec<String> = screen.rows(0, screen.size().1.get()).collect();
    let count = rows.iter().rposition(|row| !row.trim().is_empty()).map_or(0, |last| last + 1);
    let rows = rows[..count].iter().map(|row| format!("|{}\n", row.trim_end()));
    let (row, column) = screen.cursor_position();
    format!("{}@ {row} {column}\n", rows.collect::<String>())
}

/// Plays the lines of a recorded session, and writes them down with the screens that it sees.
fn replay(session: &str, mut terminal: Terminal) -> String {
    let mut parser = vt100::Parser::new(cells(ROWS), cells(40), 0);
    parser.process(&terminal.output);
    let mut transcript = String::new();
    for line in session.lines().filter(|line| !line.starts_with(['|', '@'])) {
        transcript += &format!("{line}\n");
        if let Some(keys) = line.strip_prefix("< ") {
            parser.process(terminal.press(&ansi_c(keys)).as_bytes());
        } else if let Some(columns) = line.strip_prefix("= ") {
            let columns = columns.parse().unwrap();
            parser.screen_mut().set_size(cells(ROWS), cells(columns));
            parser.process(terminal.resize(columns).as_bytes());
        } else if line == "?" {
            transcript += &picture(parser.screen());
        }
    }
    transcript
}

#[test]
fn the_screen_is_that_of_the_real_bash() {
    let terminal = Terminal::open();
    let mut differences = String::new();
    let recording = include_str!("readline_recording.txt");
    for session in recording.replace('\r', "").split("\n### ").skip(1) {
        let seen = replay(session, terminal.clone());
        if seen.trim_end() != session.trim_end() {
            differences += &format!("bash: {session}\npodlab: {seen}\n");
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn typing_at_the_end_only_echoes() {
    let mut terminal = Terminal::open();
    assert_eq!(terminal.press("ec"), "ec");
    assert_eq!(terminal.press("é"), "é");
    assert_eq!(terminal.press("\x7f"), "\x08\x1b[K");
}

#[test]
fn a_terminal_without_a_size_has_aliases_and_gets_the_editor_with_its_size() {
    let mut terminal = Terminal::log_in("PS1='$ ' exec bash");
    terminal.press("alias e=echo\r");
    assert_eq!(terminal.press("e a\r"), "e a\r\na\r\n$ ");

    // A size that comes late brings the editor, even if it is the one assumed so far.
    terminal.press("\x0c");
    terminal.output.clear();
    terminal.press("e a");
    terminal.bench.machine.resize(terminal.bench.now, terminal.exec, (80, 24), CauseId::NONE);
    assert_eq!(terminal.screen_after("\x01ech\t\x04\x04 \r"), "|$ echo a\n|a\n|$\n@ 2 2\n");
}

#[test]
fn prompts_and_commands_are_marked() {
    let mut terminal = Terminal::open();
    terminal.press("PODLAB_PROMPT_MARKS=1\r");
    let output = terminal.press("echo 'a;\\\r") + &terminal.press("'; false\r");
    let output = output.replace("\x1b[?2004h", "").replace("\x1b[?2004l", "");
    assert_eq!(
        output.replace("\x1b]", "<").replace('\x07', ">"),
        "echo 'a;\\\r\n<133;A;k=s>> <133;B>'; false\r\n\
         <633;E;echo 'a\\x3b\\\\\\x0a'\\x3b false><133;C>a;\\\r\n\r\n<133;D;1><133;A>$ <133;B>"
    );
}

#[test]
fn keys_wait_for_a_slow_completion_which_ctrl_c_ends() {
    let mut terminal = Terminal::open();
    terminal.press("f() { COMPREPLY=($(sleep 3; echo pods)); }; complete -F f echo\r");
    assert_eq!(terminal.screen_after("\x0cecho p\t"), "|$ echo p\n@ 0 8\n");
    assert_eq!(terminal.screen_after("web\r"), "|$ echo p\n@ 0 8\n");

    let mut fork = terminal.clone();
    terminal.wait(2_000);
    assert_eq!(terminal.screen_after(""), "|$ echo pods web\n|pods web\n|$\n@ 2 2\n");
    assert_eq!(fork.screen_after("\x03"), "|$ echo p^C\n|$\n@ 1 2\n");
}

#[test]
fn completion_looks_through_wrappers_and_continuation_lines() {
    let mut terminal = Terminal::open();
    terminal.press("complete -W pods k\r");
    for (keys, line) in [
        ("sudo -u root zqo\t", "sudo -u root zqone"),
        ("watch -n 1 k p\t", "watch -n 1 k pods"),
        ("time xargs -I {} k p\t", "time xargs -I {} k pods"),
        ("if timeout 5 k \"$(k p\t", "if timeout 5 k \"$(k pods"),
        ("k > not\t", "k > notes"),
        ("k $HISTSI\t", "k $HISTSIZE"),
        ("cat $HOME/do\t", "cat $HOME/docs/"),
        ("cd n\t", "cd n"),
        ("export A=~/not\t", "export A=~/notes"),
    ] {
        let screen = terminal.screen_after(&format!("\x15\x0c{keys}"));
        assert_eq!(screen.lines().next().unwrap(), format!("|$ {line}"));
    }
    assert_eq!(terminal.screen_after("\x15\x0ck \\\rp\t"), "|$ k \\\n|> pods\n@ 1 7\n");
}

#[test]
fn the_completion_of_kubectl_gets_its_words() {
    let script = include_str!("../../../../assets/workstation/kubectl-completion.bash");
    let mut terminal = Terminal::open();
    terminal.press(&format!("\x1b[200~{script}\x1b[201~\r"));
    terminal.press(
        "kubectl() { case $* in *' get po') echo pods;; *' --namespace=ku') echo kube-system;; \
         *' system:d') echo system:discovery;; *) echo :0; return;; esac; echo :4; }\r",
    );

    for (keys, line) in [
        ("ls | k get po\t", "ls | k get pods"),
        ("get po\t", "get pods"),
        ("k --namespace=ku\t", "k --namespace=kube-system"),
        ("k get system:d\t", "k get system:discovery"),
        ("k apply -f do\ta\t", "k apply -f docs/a.yaml"),
        ("cat not\t", "cat notes"),
    ] {
        let screen = terminal.screen_after(&format!("\x15\x0c{keys}"));
        assert_eq!(screen.lines().next().unwrap(), format!("|$ {line}"));
    }
}

#[test]
fn what_is_typed_ahead_reaches_the_command_and_then_the_shell() {
    let mut terminal = Terminal::open();
    terminal.press("read a\rone\rsleep 2; head -1 > b\rtwo\rc=th");
    terminal.press("ree\r");
    terminal.wait(2_000);
    let screen = terminal.screen_after("\x0cecho $a $(cat b) $c\r");
    assert!(screen.contains("|one two three\n"), "{screen}");
}

#[test]
fn a_paste_may_have_any_line_ends_and_be_taller_than_the_screen() {
    let mut terminal = Terminal::open();
    let body: String = (1..=30).map(|number| format!("\t{number}\r\n")).collect();
    terminal.press(&format!("\x1b[200~cat > f <<E\r\n{body}E\r\n\x1b[201~"));

    let screen = terminal.screen_after("\x01#");
    assert!(screen.starts_with("|$ #cat > f <<E\n|        1\n"), "{screen}");
    assert!(screen.ends_with("|        11\n@ 0 3\n"), "{screen}");
    terminal.press("\x7f\r");
    assert_eq!(terminal.screen_after("\x0cwc -c < f\r"), "|$ wc -c < f\n|111\n|$\n@ 2 2\n");
}

#[test]
fn long_pastes_are_echoed_once() {
    let lines = "((n += 1)) # a line of some length\n".repeat(3_000);
    for text in
        [format!("{lines}\n"), format!("{{\n{lines}}}\n"), format!(": <<E\n{lines}E\nn=3000\n")]
    {
        for keys in [format!("\x1b[200~{text}\x1b[201~\r"), text.clone()] {
            let mut terminal = Terminal::open();
            assert!(terminal.press(&keys).len() < 2 * text.len());
            assert_eq!(terminal.screen_after("\x0cecho $n\r"), "|$ echo $n\n|3000\n|$\n@ 2 2\n");
        }
    }
}

#[test]
fn jobs_give_the_terminal_back_to_the_editor() {
    let mut terminal = Terminal::open();
    terminal.press("\x1b[200~sleep 9\recho never\x1b[201~\r");
    assert_eq!(terminal.screen_after("\x03"), "|$ sleep 9\n|echo never\n|^C\n|$\n@ 3 2\n");

    terminal.press("sleep 9\r");
    assert!(terminal.press("\x1a").contains("Stopped"));
    assert!(terminal.press("\x04").contains("There are stopped jobs."));
    terminal.press("bg\r");
    terminal.wait(9_000);
    assert!(terminal.press("\r").contains("Done"));
}

#[test]
fn what_is_too_large_is_refused() {
    let mut terminal = Terminal::open();
    let output = terminal.press(&format!("\x1b[200~{}\x1b[201~", "x".repeat(1_000_100)));
    assert!(output.contains("podlab: a line or a paste is limited to 1000000 bytes"), "{output}");

    terminal.press("for i in {1..40}; do alias a$i=a$((i+1)); done\r");
    assert!(terminal.press("a1\r").contains("podlab does not model aliases that are this deep"));
}

/// Whatever the keys have drawn and erased, the screen is what Ctrl-L would draw.
#[test]
fn random_keys_leave_the_screen_right() {
    let keys: Vec<&str> = "a|bc |日本|é|e\u{301}|0123456789012345|\x16\t|\x16\x01|\
        \x1b[200~x\ry\x1b[201~|\x01|\x05|\x02|\x02|\x06|\x7f|\x1b[3~|\x0b|\x15|\x17|\x19|\x1by|\
        \x14|\x1f|\x1bb|\x1bf|\x1bd|\x1bu|\x1b.|\x10|\x0e|\x12c\x07|\x12a\x12\x05"
        .split('|')
        .collect();
    let mut start = Terminal::open();
    start.press(": abc 日本\r: 'a\rb' c\r\x0c");

    let mut random = 1_u32;
    for _ in 0..40 {
        let mut terminal = start.clone();
        let mut typed = String::new();
        for _ in 0..30 {
            random = random.wrapping_mul(1_103_515_245).wrapping_add(12_345);
            let key = keys[(random >> 16) as usize % keys.len()];
            terminal.press(key);
            typed += key;
        }
        assert_eq!(terminal.screen_after(""), terminal.screen_after("\x0c"), "{typed:?}");
    }
}

#[test]
fn no_line_confuses_completion_or_history_expansion() {
    let pieces: Vec<&str> =
        "k ~ ~'~\"~\\~$(~)~(~${~}~`~|~;~<<~>~=~:~@~é~!~!!~^~-~*~#~$~/~sudo ~\t~\t~\x02~\x01"
            .split('~')
            .collect();
    let mut terminal = Terminal::open();
    terminal.press("PATH=; f() { COMPREPLY=(\"$2\"é \"$3\"); }; complete -D -o default -F f\r");

    let mut random = 1_u32;
    for _ in 0..300 {
        let mut keys = String::new();
        for _ in 0..10 {
            random = random.wrapping_mul(1_103_515_245).wrapping_add(12_345);
            keys += pieces[(random >> 16) as usize % pieces.len()];
        }
        terminal.press(&format!("{keys}\t\x01: \r"));
        terminal.press("\x03");
    }
    assert_eq!(terminal.screen_after("\x0cecho alive\r"), "|$ echo alive\n|alive\n|$\n@ 2 2\n");
}
