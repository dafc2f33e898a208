//! The lab in the learner's language, for every face.
//!
//! | module | its job |
//! |---|---|
//! | [`words`] [`lines`] [`harms`] | names and times, the lines of a recording, and harms |
//! | [`time_chart`] | the lanes of a recording on one time axis |
//! | [`report`] [`headline`] `deletion` [`chart`] | an account in full and in brief, and a comparison of fixes |
//! | [`overview`] [`sections`] [`results`] [`standing`] | an experiment in words: its cluster, its course, what each entry has cost, and its end |
//! | [`verdict`] | whether a run has passed, and why not |
//! | [`table`] [`closing`] [`variants`] | tables: what the entries have cost, and the same in other set-ups |
//! | [`report_file`] | all that as one HTML file, or as JUnit |
//! | [`state`] | follows the open session, skips ahead, and starts the lab's scripts |
//! | `repairs` | repairs what is broken and applies a protection, before the next failure |
//! | [`dial`] [`runs`] | the value of a protection that one can change, and the runs of a failure side by side |
//! | [`lanes`] | the chart and the table as a view |
//! | [`draft`] [`saving`] | the file of an experiment while it is edited; what can be saved |
//! | [`typed`] | the words `again`, `protect`, `repair` and `save` |
//! | [`pane`] | the blocks that the terminal and the page draw in the place of the story |
//! | [`list`] [`history_pane`] | the menu of failures; the history, where there is no dashboard |
//! | [`board`] | the failures that a goal asks to survive, as a pane and as lines |
//! | [`fix_tests`] | tests the fixes for the latest failure in the background |
//! | [`plain`] | the history as lines that are printed once |

pub mod assumptions;
pub mod board;
pub mod chart;
pub mod closing;
mod deletion;
pub mod dial;
pub mod draft;
pub mod fix_tests;
pub mod harms;
pub mod headline;
pub mod history_pane;
pub mod lanes;
pub mod lines;
pub mod list;
pub mod overview;
pub mod pane;
pub mod plain;
pub mod playback;
mod repairs;
pub mod report;
pub mod report_file;
pub mod results;
pub mod runs;
pub mod saving;
pub mod sections;
pub mod standing;
pub mod state;
pub mod table;
pub mod time_chart;
pub mod typed;
pub mod variants;
pub mod verdict;
pub mod words;
