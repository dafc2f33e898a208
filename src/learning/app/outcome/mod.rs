//! What a failure or a scenario was measured to cause: as sentences, tables, charts and a report.
//!
//! | module | its job |
//! |---|---|
//! | [`words`] [`lines`] [`harms`] [`violation`] | names and times, the lines of a recording, harms, and broken promises |
//! | [`time_chart`] | the lanes of a recording on one time axis |
//! | [`report`] [`headline`] [`deletion`] [`chart`] | an account in full and in brief, and a comparison of fixes |
//! | [`overview`] [`sections`] [`results`] [`standing`] | an experiment in words: its cluster, its course, what each entry has cost, and its end |
//! | [`verdict`] [`assumptions`] | whether a run has passed, and why not; what a result rests on |
//! | [`table`] [`closing`] [`variants`] [`runs`] | tables: what the entries have cost, the same in other set-ups, and the runs of a failure |
//! | [`report_file`] | all that as one HTML file, or as JUnit |

pub mod assumptions;
pub mod chart;
pub mod closing;
pub mod deletion;
pub mod harms;
pub mod headline;
pub mod lines;
pub mod overview;
pub mod problem;
pub mod report;
pub mod report_file;
pub mod results;
pub mod runs;
pub mod sections;
pub mod standing;
pub mod survival;
pub mod table;
pub mod time_chart;
pub mod variants;
pub mod verdict;
pub mod violation;
pub mod words;
