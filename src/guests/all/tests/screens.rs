//! Editors, pagers and `watch` in a login session on a node, seen through a terminal of 80×24.

use podlab_engine::CauseId;
use podlab_machine::cri::*;
use podlab_machine::runtime::login::Login;

use super::bench::Bench;

#[derive(Clone)]
pub(super) struct Terminal {
    pub(super) bench: Bench,
    pub(super) exec: ExecId,
}

impl Terminal {
    fn log_in() -> Self {
        Self::log_in_with(&[])
    }

    pub(super) fn log_in_with(env: &[(&str, &str)]) -> Self {
        Self::log_in_to(Bench::new(), env)
    }

    pub(super) fn log_in_to(mut bench: Bench, env: &[(&str, &str)]) -> Self {
        let live = Some(StreamOptions { stdin: true, tty: true });
        let login = Login {
            address: [10, 0, 0, 1].into(),
            dns: DnsConfig::default(),
            env: env.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
            command: ExecConfig { argv: vec!["bash".into()], live, ..Default::default() },
        };
        let (_, exec) = bench.machine.log_in(bench.now, login, CauseId::NONE).unwrap();
        bench.seconds(1);
        Self { bench, exec }
    }

    /// Sends keys in one piece, and lets a second pass.
    pub(super) fn press(&mut self, keys: &str) -> &mut Self {
        self.bench.machine.write_stdin(self.bench.now, self.exec, keys.as_bytes(), CauseId::NONE);
        self.bench.seconds(1);
        self
    }

    pub(super) fn screen(&self) -> vt100::Screen {
        self.shown_by(vt100::Parser::default())
    }

    /// A screen from which nothing scrolls away.
    pub(super) fn long_screen(&self) -> vt100::Screen {
        let side = 100.try_into().unwrap();
        self.shown_by(vt100::Parser::new(side, side, 0))
    }

    fn shown_by(&self, mut parser: vt100::Parser) -> vt100::Screen {
        for event in &self.bench.events {
            if let MachineEventKind::ExecOutput { bytes, .. } = &event.what {
                parser.process(bytes);
            }
        }
        parser.screen().clone()
    }

    /// The rows with these indices, with bars between them.
    fn rows(&self, indices: &[usize]) -> String {
        let rows: Vec<String> = self.screen().rows(0, 80).collect();
        indices.iter().map(|index| rows[*index].trim_end()).collect::<Vec<_>>().join("|")
    }

    /// What a command prints on an empty screen.
    pub(super) fn output(&mut self, command: &str) -> String {
        let contents = self.press(&format!("clear; {command}\r")).screen().contents();
        contents.rsplit_once('\n').map_or("", |(output, _prompt)| output).to_owned()
    }
}

#[test]
fn vim_edits_a_file_and_gives_the_terminal_back() {
    let mut terminal = Terminal::log_in();
    assert!(terminal.press("vim pod.yaml\r").screen().alternate_screen());
    assert!(terminal.rows(&[23]).starts_with("\"pod.yaml\" [New]"));

    // Ctrl-C is a key here, and what is typed ahead reaches the shell.
    terminal.press("ispec:\rnodeName: a\x03");
    let mut fork = terminal.clone();
    terminal.press(":wq\rcp pod.yaml copy\r");
    assert!(!terminal.screen().alternate_screen());
    assert_eq!(terminal.output("cat copy"), "spec:\n  nodeName: a");

    assert_eq!(fork.press("u:q\r").output("ls pod.yaml 2>/dev/null; echo $?"), "2");
}

#[test]
fn vim_reads_a_pipe_and_runs_commands() {
    let mut terminal = Terminal::log_in();
    terminal.press("seq 3 | vim -\r").press(":%!sort -r\r").press(":r !echo x\r");
    assert_eq!(terminal.rows(&[0, 1, 2, 3, 4]), "3|x|2|1|~");

    terminal.press(":w f\r:!wc -l %\r");
    assert!(
        terminal.screen().contents().ends_with("4 f\n\nPress ENTER or type command to continue")
    );
    terminal.press(":cq\r");
    assert_eq!(terminal.press("code=$?\r").output("echo $code"), "1");
}

#[test]
fn vim_goes_on_after_a_shell_command() {
    let mut terminal = Terminal::log_in();
    let script = "seq 3 >f; vim -c '%!sort -r' -c '!cp f old' -c wq f | wc -c; cat f old | xargs";
    assert_eq!(terminal.output(script), "1\n3 2 1 1 2 3");

    terminal.press("vim f\r").press("qa:.!sed s/$/x/\rjq2@a");
    assert_eq!(terminal.rows(&[0, 1, 2]), "3x|2x|1x");
}

#[test]
fn an_editor_needs_a_terminal_and_a_killed_one_leaves_it_usable() {
    let mut terminal = Terminal::log_in();
    assert!(terminal.output("vi f | cat").starts_with("Vim: Warning: Output is not to a terminal"));
    assert_eq!(terminal.output("seq 2 >f; vim -c 1d -c wq f >/dev/null; cat f"), "2");

    terminal.press("timeout -s KILL 2 nano f\r");
    assert_eq!(terminal.rows(&[1]), "2");
    assert_eq!(terminal.press("").press("").output("echo alive"), "alive");
}

#[test]
fn nano_saves_and_follows_the_size_of_the_terminal() {
    let mut terminal = Terminal::log_in();
    terminal.press("nano f\r");
    terminal.bench.machine.resize(terminal.bench.now, terminal.exec, (40, 10), CauseId::NONE);
    assert_eq!(
        terminal.press("hi").rows(&[1, 9, 23]),
        "hi|^X Exit   ^R Read Fi^\\ Replace^U Paste|"
    );
    assert_eq!(terminal.press("\x18y\r").output("cat f"), "hi");
}

#[test]
fn less_pages_through_a_pipe() {
    let mut terminal = Terminal::log_in();
    assert_eq!(terminal.press("seq 100 | less\r").rows(&[0, 22, 23]), "1|23|:");
    assert_eq!(terminal.press(" ").rows(&[0]), "24");
    assert_eq!(terminal.press("/5\rn").rows(&[0]), "35");
    assert_eq!(terminal.press("?1\r").rows(&[0]), "51");
    assert_eq!(terminal.press("G").rows(&[0, 22, 23]), "78|100|(END)");
    assert_eq!(terminal.press("/zz\r").rows(&[23]), "Pattern not found  (press RETURN)");
    assert_eq!(
        terminal.press("\r52g=").rows(&[23]),
        "lines 52-74/100 byte 213/292 73%  (press RETURN)"
    );

    assert_eq!(terminal.press("q").press("yes | less\r").rows(&[0, 23]), "y|:");
    assert_eq!(terminal.press("q").output("echo back"), "back");
}

#[test]
fn less_has_options_and_is_cat_without_a_terminal() {
    let mut terminal = Terminal::log_in();
    terminal.press("printf '\\033[31mred\\033[m\\033[2J\\n%090d\\n' 0 >f; less -NS f\r");
    let chopped = format!("      2 {}>", "0".repeat(71));
    assert_eq!(
        terminal.rows(&[0, 1, 23]),
        format!("      1 ESC[31mredESC[mESC[2J|{chopped}|f (END)")
    );

    terminal.press("q").press("less -R f\r");
    assert_eq!(terminal.rows(&[0, 2]), "redESC[2J|0000000000");
    assert_eq!(terminal.screen().cell(0, 0).unwrap().fgcolor(), vt100::Color::Idx(1));

    assert_eq!(terminal.press("q").output("seq 2 | less -F; less f f | wc -l"), "1\n2\n4");
    assert_eq!(
        terminal.output("less nope; less"),
        "nope: No such file or directory\nMissing filename (\"less --help\" for help)"
    );
    assert_eq!(terminal.press("seq 50 | LESS='N +G' less\r").rows(&[22]), "     50 50");
    terminal.press("q");
    assert!(terminal.press("seq 50 | less -X\r").press("q").screen().contents().contains("\n23\n"));
}

/// The screens are those of less 590.
#[test]
fn less_remembers_numbers_and_patterns() {
    let mut terminal = Terminal::log_in();
    terminal.press("seq 100 >f; seq 2 >g; less -e g f\r");
    assert_eq!(terminal.press(" ").rows(&[0, 23]), "1|f (file 2 of 2)");

    for (keys, rows) in [
        ("10dd", "21|:"),
        ("g5z ", "11|:"),
        ("g/!1\r", "2|:"),
        ("g/ab\x155\r/\x1b[A", "5|/5"),
        ("\x03", "5|:"),
        ("200g", "5|Cannot seek to line number 200  (press RETURN)"),
        ("\rJ", "5|podlab: its less does not have J  (press RETURN)"),
    ] {
        assert_eq!(terminal.press(keys).rows(&[0, 23]), rows, "{keys:?}");
    }
}

#[test]
fn less_follows_a_file() {
    let mut terminal = Terminal::log_in();
    terminal.press("echo a >f; (sleep 2; echo b >>f) & less +F f\r");
    assert_eq!(terminal.rows(&[1, 23]), "~|Waiting for data... (interrupt to abort)");
    assert_eq!(terminal.press("").press("").press("\x03").rows(&[1, 23]), "b|(END)");
}

#[test]
fn more_scrolls_the_terminal() {
    let mut terminal = Terminal::log_in();
    assert_eq!(terminal.press("seq 100 >f; more f\r").rows(&[0, 22, 23]), "1|23|--More--(20%)");
    assert_eq!(terminal.press("\r ").rows(&[0, 22]), "25|47");
    assert_eq!(terminal.press("/x").press("\x03").rows(&[23]), "--More--(45%)");
    assert_eq!(terminal.press("q").output("seq 2 | more"), "1\n2");
}

#[test]
fn watch_shows_what_changes_until_ctrl_c() {
    let mut terminal = Terminal::log_in();
    terminal.press("watch -d -n 0.7 'echo x >>f; echo n $(wc -l <f)'\r");
    let header = terminal.rows(&[0]);
    assert!(
        header.starts_with("Every 0.7s: echo x >>f; echo n $(wc -l <f)      node-1: "),
        "{header}"
    );
    assert_eq!(terminal.rows(&[2]), "n 2");
    assert!(terminal.screen().cell(2, 2).unwrap().inverse());
    assert!(!terminal.screen().cell(2, 0).unwrap().inverse());
    assert!(!terminal.press("\x03").screen().alternate_screen());
}

#[test]
fn watch_ends_on_a_change_or_an_error() {
    let mut terminal = Terminal::log_in();
    assert_eq!(terminal.output("watch -gt -n.1 'echo >>f; wc -l <f'; echo $?; wc -l <f"), "0\n2");
    terminal.press("watch -ex false; code=$?\r");
    assert_eq!(terminal.rows(&[23]), "command exit with a non-zero status, press a key to exit");
    assert_eq!(terminal.press("a").output("echo $code"), "8");
}
