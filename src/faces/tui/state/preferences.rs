//! How the learner wants the screen: the sizes of the panes, and whether things may move.

use ratatui::layout::Rect;

/// Whether the app may animate what is only decoration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Motion {
    #[default]
    Full,
    /// Home shows a still cluster, and requests do not flow.
    Reduced,
}

/// They last until the app ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Preferences {
    pub(crate) motion: Motion,
    /// The story's share of the width, in thousandths.
    story_share: u32,
    /// The shell's share of the height, in thousandths.
    shell_share: u32,
}

impl Default for Preferences {
    fn default() -> Self {
        Self { motion: Motion::Full, story_share: 460, shell_share: 550 }
    }
}

impl Preferences {
    /// The areas of the story and of what is beside it.
    pub(crate) fn halves(self, area: Rect) -> (Rect, Rect) {
        let story = Rect { width: part(area.width, self.story_share), ..area };
        (story, Rect { x: story.right(), width: area.width - story.width, ..area })
    }

    pub(crate) fn shell_rows(self, body: Rect) -> u16 {
        part(body.height, self.shell_share)
    }

    /// Neither half can be dragged out of use.
    pub(crate) fn set_story_width(&mut self, columns: u16, body: Rect) {
        self.story_share = share(columns, body.width).clamp(250, 700);
    }

    pub(crate) fn set_shell_height(&mut self, rows: u16, body: Rect) {
        self.shell_share = share(rows, body.height).min(850);
    }
}

fn part(whole: u16, share: u32) -> u16 {
    (u32::from(whole) * share / 1_000) as u16
}

/// Rounded up, so that [`part`] gives the same number back.
fn share(part: u16, whole: u16) -> u32 {
    (u32::from(part) * 1_000).div_ceil(u32::from(whole.max(1)))
}
