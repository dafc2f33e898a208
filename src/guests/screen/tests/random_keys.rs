//! No keys make an editor panic, at any size.

use super::{Desk, nano, vim};
use crate::editor::Editor;
use crate::grid::Size;

const TEXT: &[u8] = b"a: [1, \"b\"]\n\t\xff\x1b \xe4\xb8\x96 (x\n\n  # 0x1f) and a line that is longer than a small screen\n";
const VIM_KEYS: &str = r#"h j k l w b e $ 0 G gg % } { H L 2 9 d c y > < = g ~ u U x p P J r R i a I A o O v V s S D C . m ' ` q @ " f t ; n N * z ( [ : / & , ! \ | 世 <Esc> <Esc> <Esc> <CR> <CR> <BS> <Tab> <Del> <Up> <Down> <Left> <End> <C-v> <C-v> <C-r> <C-a> <C-w> <C-u> <C-o> <C-d> <C-t> <C-f> <C-b> <C-e> <C-c> gv iw ap i( a" <PasteStart>a<CR>b<PasteEnd> <Esc>:%s/a*\n/\r&/gc<CR> <Esc>:%s/./&&/c<CR> <Esc>:g/^/norm <Esc>:%d<CR> <Esc>:e!<CR> <Esc>:m0<CR>"#;
const VIM_OPTIONS: [&str; 4] =
    ["nu hls cuc cul", "nowrap list rnu", "ai et sts=3 so=99", "paste ts=1 sw=0"];
const NANO_KEYS: &str = r"a : y n 世 <CR> <CR> <BS> <Del> <Tab> <S-Tab> <Up> <Down> <Left> <Right> <End> <Home> <C-k> <C-u> <C-w> <C-q> <C-\> <C-_> <C-c> <C-v> <C-y> <C-o> <C-r> <M-a> <M-a> <M-6> <M-u> <M-e> <M-3> <M-r> <M-s> <M-n> <M-t> <M-w> <M-c> 2 $ * <PasteStart>a<CR>b<PasteEnd>";

fn hammer(desk: &mut Desk<impl Editor>, keys: &str, seed: u64) {
    let keys: Vec<&str> = keys.split(' ').collect();
    desk.editor.resize(if seed.is_multiple_of(2) { Size::new(1, 1) } else { Size::new(40, 12) });

    let mut state = seed;
    let mut typed = Typed(String::new());
    for _ in 0..120 {
        // Source: Knuth's linear congruential generator for MMIX.
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let key = keys[(state >> 33) as usize % keys.len()];
        typed.0.push_str(key);
        desk.press(key).editor.draw();
        desk.editor.take_request();
    }
}

/// Tells of the keys when a test fails.
struct Typed(String);

impl Drop for Typed {
    #[expect(clippy::print_stderr, reason = "the test has failed")]
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("after the keys {}", self.0);
        }
    }
}

fn hammer_both(seed: u64) {
    let name = ["f", "f.yaml", "f.yaml"][seed as usize % 3];
    let mut desk = vim(name, &[(name, TEXT)]);
    desk.press(&format!(":set {}<CR>", VIM_OPTIONS[(seed / 2) as usize % 4]));
    hammer(&mut desk, VIM_KEYS, seed);
    hammer(&mut nano(name, &[(name, TEXT)]), NANO_KEYS, seed);
}

#[test]
fn no_keys_cause_a_panic() {
    (0..60).for_each(hammer_both);
}

#[test]
#[ignore = "takes half a minute"]
fn nor_do_many_more() {
    let failures =
        (60..1_500).filter(|seed| std::panic::catch_unwind(|| hammer_both(*seed)).is_err());
    assert_eq!(failures.count(), 0);
}
