//! Markdown in, rows out.

use ratatui::text::Line;

use podlab_app::markup::run::Run;
use podlab_app::symbols::Glyphs;
use podlab_app::text::yaml_lines;

use crate::cells;
use crate::theme::{Colours, Theme};
use crate::typeset::markdown::{lines, paint_yaml};

fn shown(markdown: &str, columns: usize) -> Vec<String> {
    let theme = Theme { colours: Colours::None, glyphs: Glyphs::Unicode };
    let text =
        |line: &Line<'_>| line.spans.iter().map(|span| span.content.as_ref()).collect::<String>();
    lines(markdown, columns, theme).iter().map(text).collect()
}

#[test]
fn chinese_breaks_between_characters_but_not_before_a_stop() {
    assert_eq!(shown("這個 Pod 一直停在 Pending。", 12), ["這個 Pod 一", "直停在", "Pending。"]);
    assert_eq!(shown("甲乙丙丁。", 8), ["甲乙丙", "丁。"]);
}

#[test]
fn chinese_that_goes_on_in_the_next_line_of_its_source_has_no_space_there() {
    assert_eq!(
        shown("今天有人合併了\n一個**小小的**\n整理，用 `apply`\n套用 Pod\n一次。", 60),
        ["今天有人合併了一個小小的整理，用 apply 套用 Pod 一次。"]
    );
    assert_eq!(shown("one\ntwo", 60), ["one two"]);
}

#[test]
fn blocks_stand_apart_and_lists_hang() {
    let text = "# Title\n\nOne *two* three `four`.\n\n- first item that is long\n- second\n\n```yaml\na: 1\n```\n\n1. x\n2. y\n";
    assert_eq!(
        shown(text, 20),
        [
            "Title",
            "",
            "One two three four.",
            "",
            "• first item that is",
            "  long",
            "• second",
            "",
            "▏ a: 1",
            "",
            "1. x",
            "2. y"
        ]
    );
}

#[test]
fn a_long_command_is_one_command() {
    let text = "    kubectl set image deployment/shop shop=nginx:1.28\n    kubectl get pods\n";
    assert_eq!(
        shown(text, 36),
        [
            "▏ kubectl set image \\",
            "▏     deployment/shop \\",
            "▏     shop=nginx:1.28",
            "▏ kubectl get pods"
        ]
    );
}

#[test]
fn tables_stand_in_columns_and_break_inside_their_cells() {
    let text = "| where | lives as long as |\n|---|---|\n| `emptyDir` | the Pod |\n| a claim | until you delete the claim |\n";
    assert_eq!(
        shown(text, 40),
        ["where     lives as long as", "emptyDir  the Pod", "a claim   until you delete the claim"]
    );
    assert_eq!(
        shown(text, 24),
        [
            "where     lives as long",
            "          as",
            "emptyDir  the Pod",
            "a claim   until you",
            "          delete the",
            "          claim"
        ]
    );
}

#[test]
fn words_longer_than_a_line_are_broken() {
    assert_eq!(shown("abcdefghijkl", 8), ["abcdefgh", "ijkl"]);
    assert_eq!(shown("`/etc/kubernetes/pki/ca.crt`", 18), ["/etc/kubernetes/", "pki/ca.crt"]);
}

#[test]
fn yaml_keeps_every_character() {
    let theme = Theme { colours: Colours::None, glyphs: Glyphs::Unicode };
    let text = "a:\n  - b: \"c\" # d\n";
    let lines: Vec<String> = paint_yaml(text, theme)
        .iter()
        .map(|line| line.iter().map(|(text, _)| text.as_str()).collect())
        .collect();
    assert_eq!(lines, ["a:", "  - b: \"c\" # d"]);
}

#[test]
fn yaml_has_the_same_colours_on_a_page_as_in_a_terminal() {
    let theme = Theme { colours: Colours::Indexed, glyphs: Glyphs::Unicode };
    let text = "a: &b [1, true, \"c\"] # d\n";
    let in_terminal = Vec::from_iter(paint_yaml(text, theme).into_iter().map(cells::of_pieces));
    assert_eq!(yaml_lines(text, Run::of_yaml), in_terminal);
}
