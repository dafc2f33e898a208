//! `podlab man`: the manual page, in roff.

use std::io::{self, Write};

use clap::CommandFactory;
use clap_mangen::Man;

use super::command_line::CommandLine;

const LAST_SECTIONS: &str = r#".SH "EXIT STATUS"
0 on success, 1 if a goal is not reached or a check fails, 2 if the input is invalid.
.SH ENVIRONMENT
.TP
.B PODLAB_DATA
The folder for progress.json, attempts, your own lessons and classes.
Defaults to the user's data folder.
.TP
.B PODLAB_ASCII
Draw with ASCII characters only.
.TP
.B PODLAB_REDUCED_MOTION
Disable decorative animations.
.TP
.B NO_COLOR
Disable colours.
.TP
.B CLICOLOR_FORCE
Use colours even when writing to a pipe or a file, unless this is 0 or NO_COLOR is set.
"#;

/// One page with a section for each command. clap_mangen alone would refer to a page of each.
pub(crate) fn man(out: &mut dyn Write) -> io::Result<()> {
    let mut program = CommandLine::command().disable_help_subcommand(true);
    program.build();

    let page = Man::new(program.clone());
    page.render_title(out)?;
    page.render_name_section(out)?;
    page.render_synopsis_section(out)?;
    page.render_options_section(out)?;

    for command in program.get_subcommands().filter(|command| !command.is_hide_set()) {
        let page = Man::new(command.clone());
        let mut sections = Vec::new();
        page.render_synopsis_section(&mut sections)?;
        page.render_description_section(&mut sections)?;
        page.render_options_section(&mut sections)?;

        writeln!(out, ".SH \"PODLAB {}\"", command.get_name().to_uppercase())?;
        // Within the command's section, its own headings become paragraph breaks.
        for line in String::from_utf8_lossy(&sections).lines() {
            writeln!(out, "{}", if line.starts_with(".SH") { ".PP" } else { line })?;
        }
    }

    out.write_all(LAST_SECTIONS.as_bytes())
}

#[cfg(test)]
mod tests {
    #[test]
    fn hidden_commands_have_no_section() {
        let mut page = Vec::new();
        super::man(&mut page).unwrap();
        let page = String::from_utf8(page).unwrap();
        assert!(page.contains("PODLAB GRADE\""));
        assert!(!page.contains("GRADE-ONE") && !page.contains("FUZZ-WORKER"));
    }
}
