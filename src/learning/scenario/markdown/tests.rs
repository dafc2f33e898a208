//! Markdown in, a tree out.

use super::*;

fn images<'t>(text: &'t str, document: &Document) -> Vec<&'t str> {
    let images = document.elements().filter(|it| matches!(it.kind, Kind::Image { .. }));
    images.map(|image| &text[image.source.clone()]).collect()
}

#[test]
fn blocks_of_code_are_found_however_they_are_written() {
    let text = "    one\r\n\r\n1. Then\r\n\r\n   ~~~Bash title=x\r\n   two\r\n   ~~~\r\n\r\n> ````\n> ```\n> ````";
    let document = Document::parse(text);

    let blocks = Vec::from_iter(document.code_blocks().map(|it| (&*it.language, &*it.code)));
    assert_eq!(blocks, [("", "one\n"), ("bash", "two\n"), ("", "```\n")]);
    assert_eq!(prose(&document.nodes).trim(), "Then");
}

#[test]
fn an_element_behind_bold_chinese_knows_its_source() {
    let text = "**注意。**然後![圖](a.png)**好**，`![](code.png)`";
    assert_eq!(images(text, &Document::parse(text)), ["![圖](a.png)"]);
}

#[test]
fn pictures_are_found_behind_the_fences_and_tags_of_killercoda() {
    let text = "```\n![](code.png)\n```{{exec}}\n<br>\n![](a.png)\n\n    ![](b.png)\n";
    assert_eq!(images(text, &Document::parse_leniently(text)), ["![](a.png)", "![](b.png)"]);
}

#[test]
fn deep_nesting_is_flattened_and_keeps_its_text() {
    let document = Document::parse(&format!("{} deep", ">".repeat(5_000)));
    assert_eq!(document.elements().count(), 16);
    assert_eq!(prose(&document.nodes).trim(), "deep");
}
