//! vim.

use tempfile::TempDir;

use crate::harness::{Terminal, slow};

#[slow]
#[test]
fn the_keys_and_options_that_vim_lacks_are_named() {
    let data = TempDir::new().unwrap();
    let mut terminal = Terminal::start(data.path(), "play empty-sandbox");
    terminal.sees("Cluster").types("seq 3 > notes; vim notes\r").sees("3L, 6B");

    for (keys, name) in [
        ("cgn", "the command gn"),
        ("U", "the command U"),
        ("!", "the command !"),
        ("\x0f", "the command CTRL-O"),
        (":sp\r", ":sp"),
        (":vsp\r", ":vsp"),
        (":set mouse=a\r", ":set mouse=a"),
        (":set listchars=eol:$\r", ":set listchars"),
        (":set colorcolumn=80\r", ":set colorcolumn"),
        ("i\x12=", "the command CTRL-R="),
    ] {
        terminal.types(keys).sees(&format!("podlab: its vim does not have {name}"));
    }
}
