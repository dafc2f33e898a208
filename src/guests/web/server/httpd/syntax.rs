//! The files of httpd: sections, includes, and which module each directive needs.

use podlab_engine::SortedSet;
use podlab_guest_common::glob::expand_path;
use podlab_machine::fs::path;
use podlab_machine::guest::GuestContext;
use podlab_machine::kernel::environment::Variables;

use super::super::lines::{self, DEPTH_MAX, Line};
use super::SERVER_ROOT;

/// podlab's own limit.
const FILES_MAX: usize = 256;
/// How the names of the directives begin that change nothing that podlab shows.
pub(super) const TUNING: &str = "accept access add allowencoded allowoverride browsermatch default deflate enable errorlog expires extendedstatus fileetag group \
    hostnamelookups index keepalive limit listen loadfile log max mime min mutex pidfile protocols proxypassreverse proxyrequests requestread server \
    startservers thread timeout traceenable typesconfig use <virtualhost";
/// The same for those that need no module, or whose module is not checked.
const OTHERS: &str = "allow auth cache dav deny documentroot errordocument forcetype options order passenv remoteip satisfy set substitute <directory <else <files <if <limit <location";
/// Each module, and how the names of its directives begin.
const MODULES: [(&str, &str); 8] = [
    ("alias", "alias redirect scriptalias"),
    ("authz_core", "require <require"),
    ("dir", "directory fallbackresource"),
    ("headers", "header requestheader"),
    ("log_config", "customlog transferlog"),
    ("proxy", "proxy <proxy balancer"),
    ("rewrite", "rewrite"),
    ("ssl", "ssl"),
];

pub(super) fn begins_with_any(name: &str, list: &str) -> bool {
    list.split(' ').any(|start| name.starts_with(start))
}

pub(super) fn syntax_error(line: &Line, text: &str) -> String {
    format!("AH00526: {}:\n{text}", place(line))
}

fn place(line: &Line) -> String {
    format!("Syntax error on line {} of {}", line.number, line.file)
}

/// Reads a file with all that it includes, and notes the modules that are loaded.
#[derive(Default)]
pub(super) struct Reader {
    modules: SortedSet<String>,
    files_read: usize,
}

/// `mod_ssl.c`, `ssl_module` and `!ssl_module` all name `ssl`.
fn module_name(word: &str) -> &str {
    word.trim_start_matches('!')
        .trim_start_matches("mod_")
        .trim_end_matches(".c")
        .trim_end_matches("_module")
}

impl Reader {
    pub(super) fn file(
        &mut self,
        file: &str,
        depth: usize,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Vec<Line>, String> {
        let text = ctx
            .read_text(file)
            .map_err(|error| format!("Could not open configuration file {file}: {error}"))?;
        self.files_read += 1;

        // A name of `Define` wins over a variable of the environment.
        let mut env = ctx.env().to_map();
        for line in lines::read(file, &text, ['"', '\'']) {
            if let ["Define", name, value] = line.words()[..] {
                env.insert(name.to_owned(), value.to_owned());
            }
        }

        let text = lines::substitute(&text, "${", &Variables::Own(env));
        let lines = nest(lines::read(file, &text, ['"', '\'']))?;
        self.expand(lines, depth, ctx)
    }

    /// Carries out the directives that decide what is read.
    fn expand(
        &mut self,
        lines: Vec<Line>,
        depth: usize,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<Vec<Line>, String> {
        let mut all = Vec::new();
        for line in lines {
            let first = line.words.get(1).map_or("", String::as_str);
            match line.name().to_lowercase().as_str() {
                _ if depth > DEPTH_MAX || self.files_read > FILES_MAX => {
                    return Err(format!("{}: Exceeded maximum include depth", place(&line)));
                }
                // A module counts from here on, so the order of the lines matters to `<IfModule>`.
                "loadmodule" => _ = self.modules.insert(module_name(first).to_owned()),
                "<ifmodule"
                    if self.modules.contains(module_name(first)) != first.starts_with('!') =>
                {
                    all.extend(self.expand(line.block, depth + 1, ctx)?)
                }
                "<ifmodule" | "define" => {}
                name @ ("include" | "includeoptional") => {
                    let pattern = path::absolute(SERVER_ROOT, first);
                    let mut files = ctx
                        .view()
                        .map_or_else(|_| Vec::new(), |view| expand_path(&view, "/", &pattern));
                    // Only `IncludeOptional` may find nothing; `Include` goes on to the error.
                    if files.is_empty() && (name == "include" || ctx.read(&pattern).is_ok()) {
                        files.push(pattern);
                    }
                    for file in files {
                        all.extend(
                            self.file(&file, depth + 1, ctx)
                                .map_err(|text| format!("{}: {text}", place(&line)))?,
                        );
                    }
                }
                _ => all.push(Line { block: self.expand(line.block, depth + 1, ctx)?, ..line }),
            }
        }
        Ok(all)
    }

    /// Finds the errors for which httpd refuses to start.
    pub(super) fn check(
        &self,
        lines: &[Line],
        ctx: &mut GuestContext<'_, '_>,
    ) -> Result<(), String> {
        if !self.modules.iter().any(|name| name.starts_with("mpm_")) {
            return Err("AH00534: httpd: Configuration error: No MPM loaded.".into());
        }
        self.check_names(lines)?;

        for line in lines.iter().filter(|line| line.is_named("documentroot")) {
            let [_, folder] = line.words()[..] else {
                return Err(syntax_error(
                    line,
                    "DocumentRoot takes one argument, Root directory of the document tree",
                ));
            };
            let folder = path::absolute(SERVER_ROOT, folder);
            ctx.list(&folder).map_err(|_| {
                syntax_error(
                    line,
                    &format!("DocumentRoot '{folder}' is not a directory, or is not readable"),
                )
            })?;
        }
        Ok(())
    }

    /// A directive whose module is not loaded gets the same error as one that is misspelled.
    fn check_names(&self, lines: &[Line]) -> Result<(), String> {
        for line in lines {
            let name = line.name().to_lowercase();
            let is_known = match MODULES.iter().find(|(_, list)| begins_with_any(&name, list)) {
                Some((module, _)) => self.modules.contains(*module),
                None => begins_with_any(&name, TUNING) || begins_with_any(&name, OTHERS),
            };
            if !is_known {
                let advice = "perhaps misspelled or defined by a module not included in the server configuration";
                return Err(syntax_error(
                    line,
                    &format!("Invalid command '{}', {advice}", line.name()),
                ));
            }
            self.check_names(&line.block)?;
        }
        Ok(())
    }
}

/// Moves the lines of each section into its block. Its first line keeps the `<` and loses the `>`.
fn nest(lines: Vec<Line>) -> Result<Vec<Line>, String> {
    let mut top = Vec::new();
    let mut open = Vec::<Line>::new();
    for mut line in lines {
        if let Some(name) = line.name().trim_end_matches('>').strip_prefix("</") {
            let section = open.pop().ok_or_else(|| {
                format!("{}: </{name}> without matching <{name}> section", place(&line))
            })?;
            if !section.name()[1..].eq_ignore_ascii_case(name) {
                return Err(format!(
                    "{}: Expected </{}> but saw </{name}>",
                    place(&line),
                    &section.name()[1..]
                ));
            }
            line = section;
        } else if line.name().starts_with('<') && open.len() < DEPTH_MAX {
            let last = line.words.pop().expect("its name is a word");
            let last = last.trim_end_matches('>');
            if !last.is_empty() {
                line.words.push(last.to_owned());
            }
            open.push(line);
            continue;
        }
        open.last_mut().map_or(&mut top, |parent| &mut parent.block).push(line);
    }

    match open.last() {
        Some(line) => {
            Err(format!("{}: {}: {}> was not closed.", place(line), line.place(), line.name()))
        }
        None => Ok(top),
    }
}
