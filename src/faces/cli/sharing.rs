//! `--keep-values`, for the commands that pass scenarios or attempts on to other people.

use std::io::{self, IsTerminal, Write};
use std::path::Path;
use std::sync::Arc;

use podlab_app::locale::Locale;
use podlab_app::outgoing::Disclosure;
use podlab_scenario::{Language, Scenario};

use super::course_folder;
use super::failure::Failure;

#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub struct SharingOptions {
    /// Include private data, such as content from git-ignored files, without asking.
    #[arg(long)]
    pub keep_values: bool,
}

impl SharingOptions {
    /// Refuses lessons that have content from git-ignored files. `names` are the arguments that they
    /// were found by, and may include their course.
    pub(crate) fn check_lessons(
        self,
        names: &[String],
        lessons: &[Arc<Scenario>],
    ) -> Result<(), Failure> {
        lessons.iter().try_for_each(|lesson| self.check_scenario(lesson))?;
        for name in names {
            if let Some(course) = course_folder::load(Path::new(name))? {
                self.refuse(name, &course.ignored_files)?;
            }
        }
        Ok(())
    }

    /// Refuses a scenario that has content from git-ignored files.
    pub(crate) fn check_scenario(self, scenario: &Scenario) -> Result<(), Failure> {
        self.refuse(&scenario.source, &Disclosure::of_scenario(scenario).ignored_files)
    }

    fn refuse(self, source: &str, ignored_files: &[String]) -> Result<(), Failure> {
        if self.keep_values || ignored_files.is_empty() {
            return Ok(());
        }
        Err(Failure::input(format!(
            "{source} has content from git-ignored files, which other people could read:\n  {}\n\
             Use files with example values instead, or add --keep-values to include these.",
            ignored_files.join("\n  ")
        )))
    }

    /// Lists what is private, and fails unless the user agrees to pass it on.
    pub(crate) fn ask(self, disclosure: &Disclosure, out: &mut dyn Write) -> Result<(), Failure> {
        if disclosure.is_empty() {
            return Ok(());
        }

        let locale = Locale::new(Language::English);
        let list = disclosure.describe(&locale);
        if self.keep_values {
            return Ok(writeln!(out, "{list}")?);
        }
        if !io::stdin().is_terminal() || !io::stdout().is_terminal() {
            return Err(Failure::input(format!(
                "nothing was written. {list}\nAdd --keep-values to include it."
            )));
        }

        write!(out, "{list}\n{} [y/N] ", locale.text("private-question"))?;
        out.flush()?;
        let mut answer = String::new();
        io::stdin().read_line(&mut answer)?;
        match answer.trim().to_lowercase().as_str() {
            "y" | "yes" => Ok(()),
            _ => Err(Failure::NotMet("nothing was written".to_owned())),
        }
    }
}
