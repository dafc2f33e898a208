//! How the learner wants the screen: the sizes of the panes, who ends a step, and whether things
//! may move.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::lab::playback::Audience;

/// Whether the app may animate what is only decoration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Motion {
    #[default]
    Full,
    /// Home shows a still cluster, and requests do not flow.
    Reduced,
}

/// Who ends a step whose goal is reached.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Steps {
    /// The next step would replace what the learner is still reading.
    #[default]
    WaitForEnter,
    /// For text that is only ever appended.
    Advance,
}

/// What the program that runs the app can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Abilities {
    pub can_quit: bool,
    /// What a teacher shares are the cells of a terminal.
    pub can_share_screen: bool,
    /// The user's own shell, and a port for the real kubectl.
    pub can_serve: bool,
}

/// The room that a front end has for text in cells.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PageSizes {
    pub shell: CellSize,
    /// Beside the story.
    pub side: CellSize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CellSize {
    pub columns: u16,
    pub rows: u16,
}

impl Default for CellSize {
    fn default() -> Self {
        Self { columns: 80, rows: 24 }
    }
}

/// They last until the app ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preferences {
    pub motion: Motion,
    pub steps: Steps,
    pub abilities: Abilities,
    pub audience: Audience,

    /// The story's share of the width, in thousandths, once its edge has been dragged.
    story_share: Option<u32>,
    /// The shell's share of the terminal's height, likewise.
    shell_share: Option<u32>,
}

impl Default for Preferences {
    fn default() -> Self {
        Self {
            motion: Motion::Full,
            steps: Steps::default(),
            abilities: Abilities { can_quit: true, can_share_screen: true, can_serve: true },
            audience: Audience::Script,

            story_share: None,
            shell_share: None,
        }
    }
}

impl Preferences {
    /// A third, but neither too narrow for a command nor too wide to read.
    pub fn story_columns(self, width: u16) -> u16 {
        let usual = || (width / 3).clamp(28, 64).min(width);
        self.chosen_story_columns(width).unwrap_or_else(usual)
    }

    pub fn chosen_story_columns(self, width: u16) -> Option<u16> {
        self.story_share.map(|share| part(width, share))
    }

    /// The tasks of an exam need more.
    pub fn sheet_columns(self, width: u16) -> u16 {
        part(width, self.story_share.unwrap_or(500))
    }

    pub fn shell_rows(self, height: u16) -> u16 {
        part(height, self.shell_share.unwrap_or(300))
    }

    pub fn has_chosen_shell_rows(self) -> bool {
        self.shell_share.is_some()
    }

    /// From now on, each step shares the room again.
    pub fn forget_sizes(&mut self) {
        (self.story_share, self.shell_share) = (None, None);
    }

    /// Neither half can be dragged out of use.
    pub fn set_story_width(&mut self, columns: u16, width: u16) {
        self.story_share = Some(share(columns, width).clamp(250, 620));
    }

    pub fn set_shell_height(&mut self, rows: u16, height: u16) {
        self.shell_share = Some(share(rows, height).min(750));
    }
}

fn part(whole: u16, share: u32) -> u16 {
    (u32::from(whole) * share / 1_000) as u16
}

/// Rounded up, so that [`part`] gives the same number back.
fn share(part: u16, whole: u16) -> u32 {
    (u32::from(part) * 1_000).div_ceil(u32::from(whole.max(1)))
}
