//! Plugins: programs named `kubectl-NAME` in the `PATH`.
//!
//! Source: `kubectl/pkg/cmd/plugin/plugin.go`, `kubectl/pkg/cmd/plugin.go`.

use podlab_engine::VecMap;
use podlab_machine::fs::Errno;
use podlab_model::ustar::DIRECTORY;

use crate::commands;
use crate::failure::Failure;
use crate::flags::flags;
use crate::session::Session;
use crate::system::{Answer, SystemCall};
use crate::workspace;

const PREFIX: &str = "kubectl-";
/// The longest name of a file, in bytes. Source: Linux, `NAME_MAX`.
const NAME_MAX: usize = 255;

flags! {
    pub(crate) struct ListFlags {
        name_only: bool,
    }
}

/// Runs the plugin with the longest name that `words` begin with. `None` if there is none. The
/// name has to be longer than the first `built_in` words, which are a command of kubectl.
pub(crate) fn run(
    session: &mut Session<'_>,
    words: &[String],
    built_in: usize,
) -> Result<Option<i32>, Failure> {
    if let Some(flag) = words.first().filter(|word| word.starts_with('-') && built_in == 0) {
        let message = format!("Error: flags cannot be placed before plugin name: {flag}");
        return Err(Failure::Plain(message));
    }

    let mut names = Vec::new();
    let mut name = "kubectl".to_owned();
    for word in words.iter().take_while(|word| !word.starts_with('-') && !word.contains('/')) {
        name = format!("{name}-{}", word.replace('-', "_"));
        if name.len() > NAME_MAX {
            break;
        }
        names.push(name.clone());
    }

    while let Some(name) = names.pop().filter(|_| names.len() >= built_in) {
        let arguments = words[names.len() + 1..].iter().cloned();
        let command = std::iter::once(name).chain(arguments).collect();
        match session.system_call(SystemCall::Run(command))? {
            Answer::Number(code) => return Ok(Some(code)),
            // A script without a `#!` line.
            Answer::Failed(error @ Errno::ExecFormat) => {
                return Err(Failure::Plain(format!("Error: {}", error.go_message())));
            }
            _ => {}
        }
    }
    Ok(None)
}

struct Plugin {
    path: String,
    name: String,
    is_executable: bool,
}

/// `kubectl plugin list`.
pub(crate) fn list(session: &mut Session<'_>, flags: &ListFlags) -> Result<(), Failure> {
    let plugins = find_all(session)?;
    if plugins.is_empty() {
        return Err(Failure::client("unable to find any kubectl plugins in your PATH"));
    }

    session.line("The following compatible plugins are available:\n");
    let mut first_paths = VecMap::new();
    let mut count = 0;
    for plugin in &plugins {
        session.line(if flags.name_only { &plugin.name } else { &plugin.path });

        let first_path =
            first_paths.get_or_insert_with(plugin.name.clone(), || plugin.path.clone());
        for warning in plugin.warnings(first_path) {
            session.err_line(&format!("  - warning: {warning}"));
            count += 1;
        }
    }

    match count {
        0 => Ok(()),
        1 => Err(Failure::client("one plugin warning was found")),
        _ => Err(Failure::client(format!("{count} plugin warnings were found"))),
    }
}

fn find_all(session: &mut Session<'_>) -> Result<Vec<Plugin>, Failure> {
    let search_path = session.variable("PATH")?;
    let mut folders: Vec<&str> = Vec::new();
    for folder in search_path.split(':') {
        if !folder.trim().is_empty() && !folders.contains(&folder) {
            folders.push(folder);
        }
    }

    let listings = session.try_each(&folders, |session, folder| {
        let answer = session.system_call(SystemCall::ListFolder((*folder).to_owned()))?;
        if let Answer::Failed(error) = answer {
            session.err_line(&format!(
                "Unable to read directory {folder:?} from your PATH: open {folder}: {}. Skipping...",
                error.go_message()
            ));
        }
        Ok(answer)
    })?;

    let mut plugins = Vec::new();
    for (folder, listing) in folders.iter().zip(listings.iter()) {
        let Answer::Members(members) = listing else { continue };
        let headers = members.iter().map(|member| &member.header);
        for header in headers.filter(|one| one.kind != DIRECTORY && one.name.starts_with(PREFIX)) {
            plugins.push(Plugin {
                path: workspace::join(folder, &header.name),
                name: header.name.clone(),
                is_executable: header.mode & 0o111 != 0,
            });
        }
    }
    Ok(plugins)
}

impl Plugin {
    /// `first_path` is that of the first plugin of this name.
    fn warnings(&self, first_path: &str) -> Vec<String> {
        let Self { path, name, is_executable } = self;
        let mut warnings = Vec::new();
        if !is_executable {
            warnings
                .push(format!("{path} identified as a kubectl plugin, but it is not executable"));
        }
        if path != first_path {
            warnings
                .push(format!("{path} is overshadowed by a similarly named plugin: {first_path}"));
        }

        let words: Vec<String> = name.split('-').skip(1).map(str::to_owned).collect();
        let command = commands::find(&words).map(|(command, _)| command.path);
        if let Some(command) =
            command.or_else(|| commands::names().chain(["help"]).find(|own| *own == words[0]))
        {
            warnings.push(format!("{name} overwrites existing command: \"kubectl {command}\""));
        }
        warnings
    }
}
