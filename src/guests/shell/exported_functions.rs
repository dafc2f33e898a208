//! `export -f`: functions travel in variables such as `BASH_FUNC_name%%`.

use std::sync::Arc;

use podlab_machine::image::Dialect;

use crate::ast::{Command, Function};
use crate::state::State;
use crate::{Shell, parse, print};

const PREFIX: &str = "BASH_FUNC_";
const SUFFIX: &str = "%%";

impl State {
    /// The names and values of those variables.
    pub(crate) fn function_variables(&self) -> Vec<(String, String)> {
        let exported = self.bash.exported_functions.iter().filter_map(|it| self.functions.get(it));
        let variables = exported.map(|function| {
            let definition = print::function(function).split_off(function.name.len() + 1);
            (format!("{PREFIX}{}{SUFFIX}", function.name), definition)
        });
        variables.collect()
    }

    /// Returns `false` if there is no such function.
    pub(crate) fn export_function(&mut self, name: &str, is_exported: bool) -> bool {
        self.cached_env = None;
        self.bash.exported_functions.retain(|other| &**other != name);
        let exists = self.functions.contains_key(name);
        self.bash.exported_functions.extend((exists && is_exported).then(|| name.into()));
        exists
    }
}

impl Shell {
    /// Does nothing after the first time.
    pub(crate) fn import_functions(&mut self) {
        let state = &mut self.state;
        let is_done = std::mem::replace(&mut state.bash.has_imported_functions, true);
        if is_done || state.dialect != Dialect::Bash {
            return;
        }

        let names = state.variables.keys().filter(|name| name.starts_with(PREFIX));
        for variable in names.cloned().collect::<Vec<_>>() {
            let name = variable[PREFIX.len()..].strip_suffix(SUFFIX);
            let text =
                name.zip(state.value(&variable)).map(|(name, body)| format!("{name} {body}"));
            let Some(function) = text.and_then(|text| definition(&text)) else { continue };

            state.restore(&variable, None);
            state.bash.exported_functions.push(Arc::clone(&function.name));
            Arc::make_mut(&mut state.functions).insert(Arc::clone(&function.name), function);
        }
    }
}

/// The function that `text` defines. Nothing in it is run.
fn definition(text: &str) -> Option<Arc<Function>> {
    let items = parse::parse(text, Dialect::Bash).ok()?;
    let [item] = &*items else { return None };
    let [Command::Function(function)] = item.chain.first.commands.as_slice() else { return None };
    Some(Arc::new(Function { source: Some("environment".into()), ..(**function).clone() }))
}
