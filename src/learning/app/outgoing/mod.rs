//! The check that everything passes through on its way from podlab to other people.
//!
//! Some things need their real values, so they leave whole or not at all. A [`Disclosure`] lists
//! what is private in them. In the others, [`PrivateValues`](crate::private_values::PrivateValues) replaces whatever the importer's
//! allow-list does not keep.
//!
//! | what leaves | what happens | file |
//! |---|---|---|
//! | the lessons of a class or a site | refused if they have content from git-ignored files | `disclosure` |
//! | an attempt | the user agrees to its Secrets and files | `disclosure` |
//! | a report | private values are hidden | [`private_values`](crate::private_values) |
//! | a saved experiment | it names the user's files, or has placeholders | `file` |
//! | any other saved file | the user agrees to credentials from other files | `file` |

mod disclosure;
mod file;

pub use disclosure::{Consent, Disclosure, attempt_text, secrets_made_in};
pub use file::{FileCheck, HomeFile, OutgoingFile};
pub use podlab_lab::referring::SaveFolder;
