//! Bytes in, text out. The crate `vt100` judges the screen.

use podlab_engine::SimTime;

use crate::{Line, ShellState, Style, Terminal};

const PROMPT: &str = "\x1b]133;A\x07$ \x1b]133;B\x07";

fn write(terminal: &mut Terminal, text: &str) {
    terminal.write(text.as_bytes(), SimTime::ZERO);
}

fn after(columns: u16, rows: u16, text: &str) -> Terminal {
    let mut terminal = Terminal::new(columns, rows);
    write(&mut terminal, text);
    terminal
}

fn screen(terminal: &Terminal) -> Vec<String> {
    terminal.screen().iter().map(|row| row.text().trim_end().to_owned()).collect()
}

fn text(terminal: &Terminal) -> String {
    terminal.text(terminal.line_numbers())
}

/// What bash and a command write, from the typed line to the next prompt.
fn run(line: &str, output: &str, status: u8) -> String {
    format!("{line}\r\n\x1b]633;E;{line}\x07\x1b]133;C\x07{output}\x1b]133;D;{status}\x07{PROMPT}")
}

/// Marsaglia's xorshift.
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % end as u64) as usize
    }
}

#[test]
fn the_screen_agrees_with_another_emulator() {
    // The two differ behind the last column, where vt100 is not as xterm, so text ends with a move.
    let pieces: Vec<&str> =
        "abc\r|a line that is too long\r|節點\r|xy\x1b[4G|\r\n|\n|\x08|\t|\x1b[A|\
        \x1b[2B|\x1b[3C|\x1b[2D|\x1b[H|\x1b[3;5H|\x1b[9;99H|\x1b[2d|\x1b[K|\x1b[1K|\x1b[2K|\x1b[J|\
        \x1b[1J|\x1b[2J|\x1b[2P|\x1b[3X|\x1b[L|\x1b[2M|\x1b[S|\x1b[T|\x1bM|\x1b[1;31m|\x1b[m|\x1b[E"
            .split('|')
            .collect();

    for seed in 1..=300 {
        let mut dice = Dice(seed);
        let mut ours = Terminal::new(12, 5);
        let mut judge = vt100::Parser::new(5.try_into().unwrap(), 12.try_into().unwrap(), 0);
        let mut written = String::new();
        for _ in 0..40 {
            let piece = pieces[dice.below(pieces.len())];
            written.push_str(piece);
            write(&mut ours, piece);
            judge.process(piece.as_bytes());

            let rows = judge.screen().rows(0, 12).map(|row| row.trim_end().to_owned());
            let (row, column) = judge.screen().cursor_position();
            assert_eq!(
                (screen(&ours), ours.screen_cursor()),
                (rows.collect(), (column, row)),
                "{written:?}"
            );
        }
    }
}

#[test]
fn any_bytes_at_any_size_leave_plain_text() {
    let pieces: Vec<&str> =
        "\x1b|\x1b[|\x1b]|\x1b]133;|A\x07|B\x07|C\x07|D;1\x07|\x1b]633;E;\\x|?|;|\
        :|1|2|3|7|38|1049|99999999999|h|l|r|m|H|J|K|@|P|L|M|S|T|X|c|8|\r|\n|\t|\x08|節|é|\u{301}|\
        \u{9b}|\u{202e}|wide 節點 words|\x1b[2;3r|\x1b[?1049h|\x1b[?1049l|\x1b[41m|\x1b[3@|\x1b[D"
            .split('|')
            .collect();

    for seed in 1..=200 {
        let mut dice = Dice(seed);
        let mut terminal = Terminal::new(7, 3);
        for _ in 0..300 {
            match dice.below(20) {
                0 => terminal.resize(dice.below(12) as u16, dice.below(6) as u16),
                1 => terminal.write(&[dice.below(256) as u8], SimTime::ZERO),
                _ => write(&mut terminal, pieces[dice.below(pieces.len())]),
            }
            drop(terminal.typed());
        }

        let columns = usize::from(terminal.size().0);
        assert!(terminal.screen().iter().all(|row| row.width() <= columns), "{seed}");
        terminal.commands().iter().for_each(|command| drop(terminal.output(command)));
        for line in terminal.lines(terminal.line_numbers()) {
            let rows = line.rows(3).into_iter();
            let pieces: String = rows.flat_map(|row| line.pieces(row)).map(|it| it.0).collect();
            assert!(pieces == line.text() && !pieces.contains(char::is_control), "{seed}");
        }
    }
}

#[test]
fn characters_and_sequences_may_be_split_anywhere() {
    let bytes =
        [b"\x1b[1;32m", "節e\u{301}".as_bytes(), b"\xe7\xafx\xff\x1b]0;title\x1b\\!"].concat();
    let mut terminal = Terminal::default();
    bytes.iter().for_each(|byte| terminal.write(&[*byte], SimTime::ZERO));

    let line = &terminal.screen()[0];
    let green = Style { foreground: Some(2), is_bold: true, ..Style::default() };
    assert_eq!(line.pieces(0..line.text().len()), [("節e\u{301}\u{fffd}x\u{fffd}!", green)]);
    assert_eq!(line.width(), 7);
}

#[test]
fn colours_come_in_three_notations() {
    let terminal = after(9, 1, "\x1b[38;5;200ma\x1b[38;2;255;0;0;4mb\x1b[0;48:2::0:0:255mc");
    let styles: Vec<Style> = terminal.screen()[0].pieces(0..3).iter().map(|it| it.1).collect();

    assert_eq!(styles[0].foreground, Some(200));
    assert_eq!((styles[1].foreground, styles[1].is_underlined), (Some(196), true));
    assert_eq!(styles[2], Style { background: Some(21), ..Style::default() });
}

#[test]
fn a_region_scrolls_by_itself_and_cells_are_inserted() {
    let terminal = after(6, 4, "top\r\na\r\nb\r\nend\x1b[2;3r\x1b[3H\ncdef\x1b[2G\x1b[3@");
    assert_eq!(screen(&terminal), ["top", "b", "c   de", "end"]);
}

#[test]
fn lines_are_wrapped_anew_and_keep_their_numbers() {
    let mut terminal = after(10, 3, "one\r\n節點節點節點x and more\r\n$ abc\x08");
    let before = (text(&terminal), terminal.cursor());
    assert_eq!(before.0, "one\n節點節點節點x and more\n$ abc\n");

    for (columns, rows) in [(30, 5), (5, 2), (3, 9), (40, 4)] {
        terminal.resize(columns, rows);
        assert_eq!((text(&terminal), terminal.cursor()), before, "{columns}x{rows}");
    }
}

#[test]
fn a_full_screen_program_leaves_no_trace_even_if_it_is_killed() {
    let mut terminal = after(20, 3, PROMPT);
    write(&mut terminal, "vi\r\n\x1b]133;C\x07\x1b[?1049h\x1b[?25l\x1b[H~\r\n~");
    assert_eq!(screen(&terminal), ["~", "~", ""]);

    write(&mut terminal, &format!("\x1b]133;D;137\x07{PROMPT}"));
    assert_eq!(text(&terminal), "$ vi\n$ \n");
    assert!(!terminal.is_full_screen() && terminal.modes().shows_cursor);
}

#[test]
fn marks_tell_commands_their_output_and_their_status() {
    let mut terminal = after(8, 2, PROMPT);
    write(&mut terminal, &run("ls", "a long name\r\nb\r\n", 0));
    write(&mut terminal, &run(r"a\x3b\\", "no newline", 3));

    let commands = terminal.commands().iter().map(|command| {
        (command.line.to_string(), terminal.output(command), command.ending.unwrap().status)
    });
    assert_eq!(
        commands.collect::<Vec<_>>(),
        [
            ("ls".to_owned(), "a long name\nb\n".to_owned(), Some(0)),
            ("a;\\".to_owned(), "no newline".to_owned(), Some(3))
        ]
    );
    assert!(text(&terminal).ends_with("no newline\n$ \n") && terminal.is_free());
}

#[test]
fn what_is_typed_is_read_from_the_screen() {
    let mut terminal = after(8, 4, &format!("{PROMPT}get pods "));
    let typed = |terminal: &Terminal| terminal.typed().map(|it| (it.text, it.is_cursor_at_end));
    assert_eq!(typed(&terminal), Some(("get pods ".to_owned(), true)));

    write(&mut terminal, "\x08\x08");
    assert_eq!(typed(&terminal), Some(("get pods".to_owned(), false)));

    write(&mut terminal, "\r\n\x1b]133;A;k=s\x07> \x1b]133;B\x07");
    assert!(terminal.shell_state() == ShellState::Continuation && !terminal.is_free());

    write(&mut terminal, "\r\n\x1b]133;C\x07/ # ");
    assert!(terminal.typed().is_none() && terminal.is_at_prompt_of_program());

    for echo in ["l", "x\x08s\r\nbin\r\n/ # ", "\r\n/ # "] {
        terminal.note_keys(SimTime::ZERO);
        write(&mut terminal, echo);
    }
    assert_eq!(terminal.replies(&terminal.commands()[0]), [(SimTime::ZERO, "ls".to_owned())]);
}

#[test]
fn a_cleared_screen_stays_in_the_scrollback_until_that_is_cleared() {
    let mut terminal = after(8, 4, "a\r\nb\x1b[H\x1b[2Jc");
    assert_eq!((text(&terminal).as_str(), terminal.cleared_at()), ("a\nb\nc\n", 2));

    write(&mut terminal, "\x1b[3J");
    assert_eq!((text(&terminal).as_str(), terminal.line_numbers()), ("c\n", 2..3));
}

#[test]
fn the_scrollback_is_bounded_and_a_clone_keeps_its_own() {
    let mut terminal = after(8, 2, "a\r\nb\r\nc");
    let earlier = terminal.clone();
    write(&mut terminal, &"y\r\n".repeat(13_000));

    let kept = terminal.lines(0..u64::MAX).len();
    assert!((12_000..12_200).contains(&kept), "{kept}");
    assert_eq!(text(&earlier), "a\nb\nc\n");
}

#[test]
fn an_endless_line_is_kept_in_pieces() {
    let long = "x".repeat(50_000);
    let terminal = after(80, 4, &format!("{PROMPT}{}", run("a", &long, 0)));

    assert_eq!(terminal.output(&terminal.commands()[0]), long);
    assert!(terminal.lines(0..9).iter().map(Line::width).all(|width| width < 17_000));
}
