//! `sudo` and `su`. Whoever logs in is root, so neither ever asks for a password.
//!
//! Source: sudo(8), sudoers(5) and su(1), with the `/etc/sudoers` of Ubuntu 24.04. Unlike the real
//! ones they do not stay as a parent: the command takes their place.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_guest_common::missing_tools;
use podlab_machine::fs::Errno;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext, Step, boxed_or_message};
use podlab_machine::kernel::container::Environment;
use podlab_machine::kernel::environment::Variables;

use crate::run::Completed;
use crate::usage::CommandLine;

const SECURE_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/snap/bin";

/// The variables that survive `env_reset`, besides those of the locale.
const KEPT: [&str; 9] =
    ["COLORTERM", "DISPLAY", "HOSTNAME", "LANG", "LS_COLORS", "PS1", "PS2", "TERM", "TZ"];

/// A line of `/etc/passwd`.
struct Account {
    name: String,
    id: u32,
    home: String,
    shell: String,
}

impl Account {
    /// By name, or by number after a `#`.
    fn find(wanted: &str, context: &mut Context<'_, '_>) -> Option<Self> {
        let text = context.view().and_then(|view| view.read("/etc/passwd")).unwrap_or_default();
        String::from_utf8_lossy(&text).lines().find_map(|line| {
            let [name, _, id, _, _, home, shell] = line.split(':').collect::<Vec<_>>()[..] else {
                return None;
            };
            (name == wanted || wanted.strip_prefix('#') == Some(id)).then_some(Self {
                name: name.to_owned(),
                id: id.parse().ok()?,
                home: home.to_owned(),
                shell: if shell.is_empty() { "/bin/sh" } else { shell }.to_owned(),
            })
        })
    }

    fn set_variables(&self, env: &mut BTreeMap<String, String>) {
        let Self { name: user, home, shell, .. } = self;
        for (name, value) in [("HOME", home), ("SHELL", shell), ("USER", user), ("LOGNAME", user)] {
            env.insert(name.to_owned(), value.clone());
        }
    }
}

fn caller(context: &Context<'_, '_>) -> u32 {
    context.kernel.sandbox.processes.get(&context.host).map_or(0, |process| process.user)
}

/// podlab's own variables belong to the terminal, not to the user.
fn is_podlabs(name: &str) -> bool {
    name.starts_with("PODLAB_")
}

pub(crate) fn sudo(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    let id = caller(context);
    if id != 0 {
        let name = Account::find(&format!("#{id}"), context).map_or(id.to_string(), |own| own.name);
        return refuse(format!("{name} is not in the sudoers file."));
    }
    if line.has("-D") {
        return Err((1, "you are not permitted to use the -D option".to_owned()));
    }

    let user = line.value("-u").unwrap_or("root");
    let account = Account::find(user, context).ok_or((1, format!("unknown user {user}")))?;
    let assignments = line.operands.iter().take_while(|word| word.contains('=')).count();
    let (assignments, words) = line.operands.split_at(assignments);

    let wants_shell = line.has("-i") || line.has("-s");
    if line.has("-i") && line.has("-s") {
        return Err((1, "you may not specify both the -i and -s options".to_owned()));
    }
    if line.has("-l") && !words.is_empty() {
        return refuse("podlab: sudo -l COMMAND is not modelled; root may run anything".to_owned());
    }
    if line.has("-l") {
        let host = Arc::clone(&context.kernel.sandbox.config.hostname);
        context.print(&format!("User root may run the following commands on {host}:\n"));
        context.print("    (ALL : ALL) ALL\n");
        return Ok(Completed::boxed(context, 0));
    }
    if words.is_empty() && !wants_shell {
        if line.last_of(&["-v", "-k", "-K"]).is_some() {
            return Ok(Completed::boxed(context, 0));
        }
        return refuse("usage: sudo [OPTION]... [NAME=VALUE]... [COMMAND [ARG]...]".to_owned());
    }

    let command =
        if wants_shell { shell_command(&line, words, &account, context) } else { words.to_vec() };
    let mut env = sudo_variables(&line, &account, context);
    env.insert("SUDO_COMMAND".to_owned(), command.join(" "));
    let pairs = assignments.iter().filter_map(|word| word.split_once('='));
    env.extend(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())));

    let directory = line.has("-i").then_some(account.home);
    let env = Arc::new(Variables::Own(env));
    Ok(Box::new(Switch { tool: Tool::Sudo, user: account.id, directory, command, env }))
}

fn refuse(text: String) -> Result<Box<dyn Guest>, CommandError> {
    boxed_or_message(Err::<Switch, _>((1, text)))
}

fn sudo_variables(
    line: &CommandLine,
    account: &Account,
    context: &Context<'_, '_>,
) -> BTreeMap<String, String> {
    let mut env = context.env.to_map();
    let home = env.get("HOME").cloned();
    let keeps_all = line.has("-E") && !line.has("-i");
    let lists = line.values("--preserve-env").join(",");
    env.retain(|name, _| {
        keeps_all
            || KEPT.contains(&name.as_str())
            || name.starts_with("LC_")
            || is_podlabs(name)
            || lists.split(',').any(|listed| listed == name)
    });

    account.set_variables(&mut env);
    env.extend(home.filter(|_| keeps_all).map(|home| ("HOME".to_owned(), home)));
    for (name, value) in
        [("PATH", SECURE_PATH), ("SUDO_USER", "root"), ("SUDO_UID", "0"), ("SUDO_GID", "0")]
    {
        env.insert(name.to_owned(), value.to_owned());
    }
    env
}

/// The shell gets the words with a backslash before everything special, except the dollar sign.
fn shell_command(
    line: &CommandLine,
    words: &[String],
    account: &Account,
    context: &Context<'_, '_>,
) -> Vec<String> {
    let own_shell = context.env.get("SHELL").filter(|_| line.has("-s"));
    let mut command = vec![own_shell.unwrap_or(&account.shell).clone()];
    command.extend(line.has("-i").then(|| "-l".to_owned()));
    if words.is_empty() {
        return command;
    }

    let mut script = String::new();
    for word in words {
        for c in word.chars() {
            if c.is_ascii() && !c.is_ascii_alphanumeric() && !"_-$".contains(c) {
                script.push('\\');
            }
            script.push(c);
        }
        script.push(' ');
    }
    script.pop();
    command.extend(["-c".to_owned(), script]);
    command
}

pub(crate) fn su(context: &mut Context<'_, '_>) -> Result<Box<dyn Guest>, CommandError> {
    let line = CommandLine::of(context);
    let has_dash = line.operands.first().is_some_and(|word| word == "-");
    let is_login = has_dash || line.has("-l");
    let mut operands = line.operands.iter().skip(usize::from(has_dash));

    let user = operands.next().map_or("root", String::as_str);
    let Some(account) = Account::find(user, context) else {
        let why = "or the user entry does not contain all the required fields";
        return Err((1, format!("user {user} does not exist {why}")));
    };
    if caller(context) != 0 {
        return Err((1, "Authentication failure".to_owned()));
    }

    let mut env = context.env.to_map();
    if is_login {
        env.retain(|name, _| name == "TERM" || is_podlabs(name));
        env.insert("PATH".to_owned(), SECURE_PATH.to_owned());
    }
    if is_login || !line.has("-m") {
        account.set_variables(&mut env);
    }

    let mut command = vec![line.value("-s").unwrap_or(&account.shell).to_owned()];
    command.extend(is_login.then(|| "-l".to_owned()));
    if let Some(script) = line.value("-c") {
        command.extend(["-c".to_owned(), script.to_owned()]);
    }
    command.extend(operands.cloned());

    let directory = is_login.then_some(account.home);
    let env = Arc::new(Variables::Own(env));
    Ok(Box::new(Switch { tool: Tool::Su, user: account.id, directory, command, env }))
}

#[derive(Clone, Copy, Debug)]
enum Tool {
    Sudo,
    Su,
}

/// Becomes a user, and then a command.
#[derive(Clone, Debug)]
struct Switch {
    tool: Tool,
    user: u32,
    directory: Option<String>,
    command: Vec<String>,
    env: Environment,
}

impl Guest for Switch {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let directory = self.directory.as_deref().filter(|home| ctx.list(home).is_ok());
        if let Some(process) = ctx.kernel.sandbox.processes.get_mut(&ctx.host) {
            process.user = self.user;
            if let Some(directory) = directory {
                process.cwd = directory.into();
            }
        }

        let Err(error) = ctx.kernel.execve(ctx.host, &self.command, Arc::clone(&self.env)) else {
            return Step::Exec;
        };

        let name = &self.command[0];
        let out = &mut ctx.out;
        match (self.tool, error) {
            (Tool::Su, _) => {
                out.eprintln(&format!("su: failed to execute {name}: {error}"));
                return Step::exit(if error == Errno::NotFound { 127 } else { 126 });
            }
            (Tool::Sudo, Errno::ExecFormat) => {
                // A file without a `#!` line is a script of `sh`.
                self.command.insert(0, "/bin/sh".to_owned());
                return if self.command[1] == "/bin/sh" { Step::exit(1) } else { Step::Again };
            }
            (Tool::Sudo, _) => out.eprintln(&format!("sudo: {name}: command not found")),
        }

        if name == "cd" {
            out.eprintln("sudo: \"cd\" is a shell built-in command, it cannot be run directly.");
            out.eprintln("sudo: the -s option may be used to run a privileged shell.");
        }
        out.eprint(&missing_tools::explanation(name).unwrap_or_default());
        Step::exit(1)
    }
}
