//! What vim shows at 80×24.

use vt100::Color;

use super::{shown, vim};
use crate::editor::Editor;

#[test]
fn the_mode_and_the_way_out_are_always_shown() {
    let mut desk = vim("pod.yaml", &[("pod.yaml", b"kind: Pod\n")]);
    assert_eq!(desk.row(1), "~");
    assert_eq!(
        desk.row(22),
        format!("{:40}i insert   :wq save and quit   :q! quit", " NORMAL  pod.yaml")
    );

    desk.press("Ax");
    assert_eq!(
        desk.row(22),
        format!("{:41}Esc, then :wq save and quit   :q! quit", " INSERT  pod.yaml [+]")
    );
    assert_eq!(desk.row(23), format!("{:62}1,11          All", "-- INSERT --"));
    assert!(desk.press("<Esc><C-v>").row(22).starts_with(" VISUAL BLOCK "));
    assert_eq!(desk.press(":").row(23), ":'<,'>");
}

#[test]
fn options_change_how_lines_look() {
    let text = format!("a\tb\x1b[31m \n{}\nc\n", "x".repeat(90));
    let mut desk = vim("f", &[("f", text.as_bytes())]);
    assert_eq!(desk.row(0), "a       b^[[31m");
    assert_eq!(desk.row(2), "x".repeat(10));

    desk.press(":set list nu rnu nowrap<CR>G");
    assert_eq!(desk.row(0), "  2 a^Ib^[[31m $");
    assert_eq!(desk.row(2), "3   c$");
    assert_eq!(shown(&desk.editor.draw()).cursor_position(), (2, 4));
}

#[test]
fn keys_matches_and_the_cursors_column_have_colours() {
    let mut desk = vim("p.yaml", &[("p.yaml", b"- name: web # x\n\n")]);
    let screen = shown(&desk.press(":set hls cuc<CR>/web<CR>").editor.draw());
    assert_eq!(screen.cell(0, 2).unwrap().fgcolor(), Color::Idx(6));
    assert_eq!(screen.cell(0, 9).unwrap().bgcolor(), Color::Idx(3));
    assert_eq!(screen.cell(1, 8).unwrap().bgcolor(), Color::Idx(244));

    let screen = shown(&desk.press(":noh|syntax off<CR>").editor.draw());
    assert_eq!(screen.cell(0, 2).unwrap().fgcolor(), Color::Default);
    assert_eq!(screen.cell(0, 9).unwrap().bgcolor(), Color::Default);
}
