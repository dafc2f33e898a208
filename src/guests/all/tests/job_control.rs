//! Job control, and pipes that stream, on a terminal. The transcripts are those of bash 5.2 in a
//! pseudo-terminal, except that a job's end or stop is never reported a prompt late.

use podlab_engine::CauseId;

use super::screens::Terminal;

fn session() -> Terminal {
    let mut terminal = Terminal::log_in_with(&[("TERM", "xterm")]);
    terminal.press("PS1='$ '; clear\r");
    terminal
}

/// What the screen shows after these keys, each a second after the one before.
fn transcript(keys: &[&str]) -> String {
    let mut terminal = session();
    for keys in keys {
        terminal.press(keys);
    }

    // PIDs have four digits, and nothing else has.
    let text = terminal.long_screen().contents();
    let pieces =
        text.as_bytes().chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());
    let pieces = pieces.map(|piece| match piece {
        [b'1'..=b'9', _, _, _] => b"PID_",
        _ => piece,
    });
    let text = String::from_utf8(pieces.collect::<Vec<_>>().concat()).unwrap();
    text.lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}

#[test]
fn jobs_are_stopped_listed_continued_and_killed() {
    insta::assert_snapshot!(transcript(&[
        "sleep 100\r", "\x1a", "echo $?\r", "sleep 101 | cat &\r", "sleep 102   >/dev/null&\r",
        "jobs -l\r", "bg\r", "bg %1\r", "jobs\r", "fg %2\r", "\x03", "echo $?\r", "kill %1\r",
        "%sl\r", "\x1c", "fg\r", "wait %3\r",
    ]), @r"
    $ sleep 100
    ^Z
    [1]+  Stopped                 sleep 100
    $ echo $?
    148
    $ sleep 101 | cat &
    [2] PID_
    $ sleep 102   >/dev/null&
    [3] PID_
    $ jobs -l
    [1]+  PID_ Stopped                 sleep 100
    [2]   PID_ Running                 sleep 101
          PID_                       | cat &
    [3]-  PID_ Running                 sleep 102 > /dev/null &
    $ bg
    [1]+ sleep 100 &
    $ bg %1
    bash: bg: job 1 already in background
    $ jobs
    [1]   Running                 sleep 100 &
    [2]-  Running                 sleep 101 | cat &
    [3]+  Running                 sleep 102 > /dev/null &
    $ fg %2
    sleep 101 | cat
    ^C
    $ echo $?
    130
    $ kill %1
    [1]-  Terminated              sleep 100
    $ %sl
    sleep 102 > /dev/null
    ^\Quit
    $ fg
    bash: fg: current: no such job
    $ wait %3
    bash: wait: %3: no such job
    $
    ");
}

#[test]
fn the_job_that_stopped_last_is_the_current_one() {
    insta::assert_snapshot!(transcript(&[
        "sleep 50\r", "\x1a", "sleep 60\r", "\x1a", "sleep 70 &\r", "fg %-\r", "\x1a", "jobs -s\r",
        "%2 &\r", "jobs -r\r", "fg %sleep\r", "kill %1 %2 %3\r",
    ]), @r"
    $ sleep 50
    ^Z
    [1]+  Stopped                 sleep 50
    $ sleep 60
    ^Z
    [2]+  Stopped                 sleep 60
    $ sleep 70 &
    [3] PID_
    $ fg %-
    sleep 50
    ^Z
    [1]+  Stopped                 sleep 50
    $ jobs -s
    [1]+  Stopped                 sleep 50
    [2]-  Stopped                 sleep 60
    $ %2 &
    [2]- sleep 60 &
    $ jobs -r
    [2]   Running                 sleep 60 &
    [3]-  Running                 sleep 70 &
    $ fg %sleep
    bash: fg: sleep: ambiguous job spec
    $ kill %1 %2 %3
    [1]+  Terminated              sleep 50
    [2]   Terminated              sleep 60
    [3]-  Terminated              sleep 70
    $
    ");
}

#[test]
fn a_reader_in_the_background_is_stopped_and_keeps_the_shell_from_exiting() {
    insta::assert_snapshot!(transcript(&[
        "cat &\r", "\r", "jobs -l\r", "fg\r", "a\r", "\x1a", "\x04", "exit\r", "echo gone\r",
    ]), @r"
    $ cat &
    [1] PID_
    $

    [1]+  Stopped                 cat
    $ jobs -l
    [1]+  PID_ Stopped (tty input)     cat
    $ fg
    cat
    a
    a
    ^Z
    [1]+  Stopped                 cat
    $ exit
    There are stopped jobs.
    $ exit
    exit
    ");
}

#[test]
fn keys_end_a_whole_loop_and_spare_the_background() {
    insta::assert_snapshot!(transcript(&[
        "sleep 99 &\r", "for i in 1 2; do sleep 9; echo $i; done; echo after\r", "\x03",
        "while :; do timeout 9 sleep 8; done\r", "\x03", "x=$(sleep 9); echo no\r", "\x1a", "\x03",
        "for i in 1 2; do sleep 9; echo $i; done; echo after $?\r", "\x1a", "jobs | cat\r",
    ]), @r"
    $ sleep 99 &
    [1] PID_
    $ for i in 1 2; do sleep 9; echo $i; done; echo after
    ^C
    $ while :; do timeout 9 sleep 8; done
    ^C
    $ x=$(sleep 9); echo no
    ^C
    $ for i in 1 2; do sleep 9; echo $i; done; echo after $?
    ^Z
    [2]+  Stopped                 sleep 9
    after 148
    $ jobs | cat
    [1]-  Running                 sleep 99 &
    [2]+  Stopped                 sleep 9
    $
    ");
}

#[test]
fn the_end_of_a_job_is_reported_with_its_text() {
    insta::assert_snapshot!(transcript(&[
        "(exit 3) &\r", "\r", "wait $!; echo $?\r", "while sleep 9; do echo a; done &\r", "cd /\r",
        "kill -9 %1\r", "sleep 0.1 & wait %1; echo $?\r", "sleep 9 & wait\r", "\x03",
        "kill -STOP %1; wait %1; echo $?\r", "disown; jobs\r",
    ]), @r"
    $ (exit 3) &
    [1] PID_
    $
    [1]+  Exit 3                  ( exit 3 )
    $ wait $!; echo $?
    3
    $ while sleep 9; do echo a; done &
    [1] PID_
    $ cd /
    $ kill -9 %1
    [1]+  Killed                  while sleep 9; do
        echo a;
    done  (wd: ~)
    (wd now: /)
    $ sleep 0.1 & wait %1; echo $?
    [1] PID_
    [1]+  Done                    sleep 0.1
    0
    $ sleep 9 & wait
    [1] PID_
    ^C
    $ kill -STOP %1; wait %1; echo $?

    [1]+  Stopped                 sleep 9
    bash: warning: wait_for_job: job 1 is stopped
    147
    $ disown; jobs
    $
    ");
}

#[test]
fn an_error_costs_the_line_and_not_the_session() {
    insta::assert_snapshot!(transcript(&[
        "echo ${x:?}; echo same\r", "readonly r; r=1; echo same\r", "exec nope\r", "echo $?\r",
    ]), @r"
    $ echo ${x:?}; echo same
    bash: x: parameter null or not set
    $ readonly r; r=1; echo same
    bash: r: readonly variable
    $ exec nope
    bash: exec: nope: not found
    $ echo $?
    127
    $
    ");
}

#[test]
fn read_prompts_hides_and_takes_single_keys() {
    insta::assert_snapshot!(transcript(&[
        "read -sp 'p> ' x; echo $x\r", "ax\x7fb\r", "read -n1 x; echo $x\r", "q", "read -s x\r",
        "\x03", "echo | { read x </dev/tty; echo got $x >/dev/tty; } >f\r", "y\r",
        "stty size; echo $(tput cols) $LINES; [ -t 0 ] && tput setaf 9 bold | od -An -c\r",
    ]), @r"
    $ read -sp 'p> ' x; echo $x
    p> ab
    $ read -n1 x; echo $x
    qq
    $ read -s x

    $ echo | { read x </dev/tty; echo got $x >/dev/tty; } >f
    y
    got y
    $ stty size; echo $(tput cols) $LINES; [ -t 0 ] && tput setaf 9 bold | od -An -c
    24 80
    80 24
     033   [   9   1   m 033   [   1   m
    $
    ");
}

#[test]
fn a_menu_is_left_by_keys_and_patterns_need_their_option() {
    insta::assert_snapshot!(transcript(&[
        "select x in a b\r", "do echo $x; done\r", "2\r", "\x04", "select x in a; do :; done\r",
        "\x03", "echo @(a|c)\r", "touch a b; shopt -s extglob\r", "echo !(a|\r", "c)\r",
    ]), @"
    $ select x in a b
    > do echo $x; done
    1) a
    2) b
    #? 2
    b
    #?
    $ select x in a; do :; done
    1) a
    #? ^C
    $ echo @(a|c)
    bash: syntax error near unexpected token `('
    $ touch a b; shopt -s extglob
    $ echo !(a|
    > c)
    b
    $
    ");
}

#[test]
fn a_hang_up_reaches_the_jobs_that_are_neither_disowned_nor_under_nohup() {
    let mut terminal = session();
    terminal.press("(sleep 9; touch plain) & (sleep 9; touch disowned) & disown\r");
    terminal.press("nohup sh -c 'sleep 9; echo alive' &\r").press("(sleep 9; touch front)\r");
    let notice = "nohup: ignoring input and appending output to 'nohup.out'";
    assert!(terminal.screen().contents().contains(notice));

    terminal.bench.machine.hang_up(terminal.bench.now, terminal.exec, CauseId::NONE);
    terminal.bench.seconds(20);
    let mut second = Terminal::log_in_to(terminal.bench, &[]);
    assert_eq!(
        second.output("grep -c '' plain disowned front nohup.out 2>&-"),
        "disowned:0\nnohup.out:1"
    );
}

#[test]
fn full_screen_programs_give_the_terminal_back_and_take_it_again() {
    let programs = [
        ("vim f\r", ":q\r"),
        ("nano f\r", "\x18"),
        ("less f\r", "q"),
        ("cat f | less\r", "q"),
        ("sh -c 'less f; :'\r", "q"),
        ("watch -t -n 60 cat f\r", "\x03"),
    ];
    for (command, quit) in programs {
        let mut terminal = session();
        let before = terminal.press("echo text >f\r").press(command).screen().contents();

        let screen = terminal.press("\x1a").screen();
        assert!(!screen.alternate_screen(), "{command}");
        assert!(screen.contents().contains("[1]+  Stopped"), "{command}");
        assert_eq!(terminal.press("bg\r").press("\r").output("jobs -s | wc -l"), "1", "{command}");

        let mut killed = terminal.clone();
        assert_eq!(
            killed.press("kill %1\r").press("\r").output("jobs; echo end"),
            "end",
            "{command}"
        );

        assert_eq!(terminal.press("fg\r").screen().contents(), before, "{command}");
        assert!(!terminal.press(quit).screen().alternate_screen(), "{command}");
        assert_eq!(terminal.output("jobs; echo end"), "end", "{command}");
    }
}

#[test]
fn an_editor_may_be_stopped_before_it_has_taken_the_terminal() {
    let mut terminal = session();
    assert!(terminal.press("vim -c stop f\r").screen().contents().contains("Stopped"));
    let screen = terminal.press("fg\r").press("ia").screen();
    assert!(screen.alternate_screen() && screen.contents().starts_with("a\n~"));
}

#[test]
fn the_terminal_is_usable_after_an_editor_was_killed_or_ran_a_shell() {
    let mut terminal = session();
    terminal.press("(sleep 2; pkill -9 vim) & vim f\r").press("").press("").press("reset\r");
    assert!(!terminal.screen().alternate_screen());

    terminal.press("vim f\r").press(":!bash\r").press("sleep 9\r").press("\x03").press("exit\r");
    terminal.press("\r").press("ia\x1b").press(":wq\r");
    assert_eq!(terminal.output("cat f"), "a");
}

#[test]
fn filters_show_each_line_as_it_comes() {
    for filters in ["grep b", "sed -n /b/p", "awk /b/", "grep b | cut -c1 | tee f", "tail -n +2"] {
        let mut terminal = session();
        terminal.press(&format!("clear; {{ echo a; echo b; sleep 99; }} | {filters}\r"));
        assert_eq!(terminal.screen().contents(), "b", "{filters}");
    }

    let mut terminal = session();
    terminal.press("clear; { echo a; echo b; sleep 99; } | xargs -I{} echo got {}\r");
    assert_eq!(terminal.screen().contents(), "got a\ngot b");
}

#[test]
fn bash_has_jobs_and_history_expansion_on_a_terminal_without_a_name_or_a_size() {
    let mut terminal = Terminal::log_in_with(&[]);
    for keys in ["exec bash --norc\r", "sleep 100\r", "\x1a", "echo one\r", "!! two\r"] {
        terminal.press(keys);
    }

    let screen = terminal.long_screen().contents();
    assert!(screen.contains("[1]+  Stopped"), "{screen}");
    assert!(screen.contains("\none two"), "{screen}");
}
