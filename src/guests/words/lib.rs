//! podlab's own words as programs of the workstation: `hint`, `fault`, `why` and the others.
//!
//! Most only ask: they send their command line over a channel, and print the [`Reply`] of the
//! cluster, the lesson or the app.
//!
//! Reading order: `word`, `call`, `write`, `download`.

mod call;
pub mod download;
mod word;
mod write;

use podlab_machine::guest::{Command, Context, Guest, Installed, boxed_or_message};

pub use call::{Reply, Request, session_of};
pub use word::{USAGE_ERROR, Word, parse_duration};

use call::Call;
use write::WriteFile;

/// The names of the programs.
pub fn names() -> impl Iterator<Item = &'static str> {
    Word::programs().map(Word::name)
}

/// One for each word. No image has them; the workstation installs them itself.
pub fn commands() -> Vec<Command> {
    let of_app = Command::guest(Word::App.name(), Installed::OnRequest, start_app_word);
    names().map(|name| Command::guest(name, Installed::OnRequest, start)).chain([of_app]).collect()
}

/// The context has the name of the shared program, and only the process knows what was typed.
fn start_app_word(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, (i32, String)> {
    let process = context.kernel.sandbox.processes.get(&context.host).expect("it is starting");
    let mut arguments = process.argv.to_vec();
    if let Some(path) = arguments.first_mut() {
        *path = path.rsplit('/').next().unwrap_or_default().to_owned();
    }
    Ok(Box::new(Call::send(Word::App, arguments, None, context)))
}

fn start(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, (i32, String)> {
    let word = Word::from_name(context.name()).expect("the registry has found it by this name");
    let arguments = match &context.argv[1..] {
        // The shell puts the name of an implied program before the whole command.
        [typed, rest @ ..] if word == Word::Wait && typed == "wait" => rest,
        all => all,
    };

    match (word, arguments) {
        (_, [only]) if only == "--help" || only == "-h" => message(0, word.help()),
        (Word::Save, []) => {
            Ok(Box::new(Call::send(Word::App, vec![word.name().to_owned()], None, context)))
        }
        _ if !word.takes(arguments.len()) => message(USAGE_ERROR, word.help()),
        (Word::Write, [name]) => Ok(Box::new(WriteFile::new(name))),
        (Word::Wait, [span]) => {
            let span = parse_duration(span).map_err(|error| (USAGE_ERROR, error))?;
            let until = context.kernel.now + span;
            Ok(Box::new(Call::send(word, context.argv[1..].to_vec(), Some(until), context)))
        }
        (Word::Save, names) => {
            let paths = names.iter().map(|name| context.path(name)).collect();
            Ok(Box::new(Call::send(word, paths, None, context)))
        }
        _ => Ok(Box::new(Call::send(word, arguments.to_vec(), None, context))),
    }
}

fn message(code: i32, text: String) -> Result<Box<dyn Guest>, (i32, String)> {
    boxed_or_message(Err::<Call, _>((code, text)))
}
