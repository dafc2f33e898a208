//! The menu that `/` opens.

use std::assert_matches;

use podlab_app::guidance::selection;
use podlab_app::lab::list::List;
use podlab_app::markup::lab_pane::{LabBlock, Pane, RowLook};
use podlab_app::screen_name::ScreenName;
use podlab_model::Kind;
use podlab_test_macros::slow;

use super::{BOOKSHOP, LAB, Learner, open};
use crate::tests::{LARGE, SMALL};

impl Learner {
    fn menu(&self, words: &str) -> Pane {
        let mut list = List::around(Some(selection::item_of(&self.selected())));
        list.search(words.to_owned());
        list.pane(&self.app.ui().context(ScreenName::Failures))
    }
}

#[test]
fn every_failure_is_below_a_heading() {
    let menu = open(&LAB, LARGE).menu("");
    let mut looks = menu.blocks.iter().filter_map(|block| match block {
        LabBlock::Row { look, .. } => Some(*look),
        _ => None,
    });
    assert_matches!(looks.next(), Some(RowLook::Folded | RowLook::Unfolded));
    assert_matches!(looks.next(), Some(RowLook::Failure));
}

#[slow]
#[test]
fn failures_that_do_not_apply_come_last_with_their_reasons() {
    let user = open(&BOOKSHOP, LARGE);
    for words in ["", "power"] {
        let menu = user.menu(words);
        let first = *menu.dimmed.first().expect("the bookshop has no racks");
        assert_eq!(menu.dimmed, Vec::from_iter(first..menu.blocks.len()), "{words}");

        let has_reason =
            |block: &LabBlock| matches!(block, LabBlock::Row { detail, .. } if !detail.is_empty());
        assert!(first > 0 && menu.blocks[first..].iter().all(has_reason), "{words}");
    }
}

#[slow]
#[test]
fn the_search_previews_a_failure_of_another_kind_of_object() {
    let mut user = open(&LAB, SMALL);
    user.move_to("down", Kind::Deployment, "worker");
    let screen = user.press("/ 'drain'");
    assert!(screen.contains("$ kubectl drain node-"), "{screen}");
    assert_eq!(user.step_count(), 0);
}
