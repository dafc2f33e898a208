//! What home offers: the lab, the scenarios, and the course with its exams and its review.

pub mod about;
pub mod catalogue;
pub mod choices;
pub mod contents;
pub mod cover;
pub mod other_entries;
pub mod paths;
pub mod review;
pub mod rows;
pub mod scenarios;
pub mod search;
pub mod totals;
