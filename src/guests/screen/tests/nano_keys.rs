//! nano's keys and screen. The texts are those of nano 7.2.

use super::nano;

const POD: &[u8] = b"apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n";

#[test]
fn the_screen_is_nanos() {
    let mut desk = nano("p.text", &[("p.text", POD)]);
    assert_eq!(desk.row(0), "  GNU nano 7.2                         p.text");
    assert_eq!(desk.row(21), "                                [ Read 4 lines ]");
    assert_eq!(
        desk.row(22),
        "^G Help      ^O Write Out ^W Where Is  ^K Cut       ^T Execute   ^C Location"
    );
    assert_eq!(
        desk.row(23),
        "^X Exit      ^R Read File ^\\ Replace   ^U Paste     ^J Justify   ^/ Go To Line"
    );
    assert_eq!(
        desk.press("x<C-c>").row(21),
        "            [ line  1/5 (20%), col  2/16 ( 12%), char  1/48 ( 2%) ]"
    );
}

#[test]
fn leaving_asks_about_changes() {
    let mut desk = nano("f", &[("f", b"a\r\n")]);
    assert_eq!(desk.press("b<C-x>").row(21), "Save modified buffer?");
    assert_eq!(desk.row(23), " N No           ^C Cancel");
    assert_eq!(desk.press("y").row(21), "File Name to Write [DOS Format]: f");
    assert!(desk.press("<CR>").has_quit());
    assert_eq!(desk.file("f"), "ba\r\n");

    let mut desk = nano("/etc/f", &[]);
    assert_eq!(
        desk.press("a<C-o><CR>").row(21).trim(),
        "[ Error writing /etc/f: Permission denied ]"
    );
    assert!(desk.press("<C-x>n").has_quit());
}

#[test]
fn lines_and_marked_text_are_cut_copied_and_undone() {
    let mut desk = nano("f", &[("f", b"1\n2\n3\n")]);
    assert_eq!(desk.press("<C-k><C-k><Down><C-u><C-s>").file("f"), "3\n1\n2\n");
    assert_eq!(desk.press("<M-\\><M-a><Right><M-6><C-u><C-u><C-s>").file("f"), "333\n1\n2\n");
    assert_eq!(desk.press("<M-u><Esc>u<M-u>").row(21).trim(), "[ Undid paste ]");
    assert_eq!(desk.press("<M-u><M-e><C-s>").file("f"), "3\n");
}

#[test]
fn searching_and_replacing() {
    let mut desk = nano("f", &[("f", POD)]);
    assert_eq!(desk.press("<C-w>zz<CR>").row(21).trim(), "[ \"zz\" not found ]");
    assert_eq!(
        desk.press("<C-w>KIND<CR><C-w><CR>").row(21).trim(),
        "[ This is the only occurrence ]"
    );
    assert_eq!(desk.press("<C-\\>e<CR>ee<CR>").row(21), "Replace this instance?");
    assert_eq!(desk.press("na").row(21).trim(), "[ Replaced 3 occurrences ]");
    desk.press("<C-_>4,3<CR>X<C-s>");
    assert_eq!(desk.file("f"), "apiVeersion: v1\nkind: Pod\nmetadata:\n  Xnamee: weeb\n");
}

#[test]
fn yaml_is_indented_unless_the_nanorc_says_otherwise() {
    let keys = "spec:<CR>- name: a<CR>ports:<CR><BS><PasteStart>x:<CR>  y: 1<PasteEnd><C-s>";
    assert_eq!(
        nano("p.yaml", &[]).press(keys).file("p.yaml"),
        "spec:\n  - name: a\n    ports:\n    x:\n      y: 1\n"
    );

    let mut desk = nano("p.yaml", &[("~/.nanorc", b"unset autoindent\nset mouse\n")]);
    assert_eq!(desk.row(21).trim(), "[ podlab: ~/.nanorc, line 2, has no effect: set mouse ]");
    assert_eq!(desk.press("a:<CR><Tab>b<C-s>").file("p.yaml"), "a:\n  b\n");

    let mut desk =
        nano("f", &[("~/.nanorc", b"set tabsize 4\nset tabstospaces\nset autoindent\n")]);
    assert_eq!(desk.press("<Tab>a<CR>b<Tab>c<C-s>").file("f"), "    a\n    b   c\n");
}
