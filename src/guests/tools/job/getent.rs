//! `getent`: queries the hosts, passwd and group databases.

use podlab_guest_common::resolve::{Resolution, Resolver, hosts_entries, resolve_locally};
use podlab_machine::cri::resolved_address;
use podlab_machine::guest::{CommandError, Context, Guest, GuestContext};
use podlab_machine::kernel::process::WaitReason;
use podlab_machine::kernel::run::Step;

/// Not found in the database. Source: glibc, `getent.c`.
const EXIT_NOT_FOUND: i32 = 2;

#[derive(Clone, Debug)]
pub(crate) enum Getent {
    /// The output and exit code.
    Done(String, i32),
    /// `hosts`, `ahosts`
    Resolving { name: String, is_ahosts: bool, resolver: Resolver },
}

impl Getent {
    pub(crate) fn new(context: &mut Context<'_, '_>) -> Result<Self, CommandError> {
        let (_, operands) = context.options();
        let Some((database, keys)) = operands.split_first() else {
            return Err((1, "wrong number of arguments".to_owned()));
        };

        match (*database, keys.first()) {
            ("hosts" | "ahosts" | "ahostsv4", Some(name)) => {
                let is_ahosts = *database != "hosts";
                let entry = hosts_entries(context.kernel).into_iter().find(|entry| {
                    entry.has_name(name) || (!is_ahosts && name.parse() == Ok(entry.address))
                });
                if let Some(entry) = entry.filter(|entry| !entry.names.is_empty()) {
                    let names = if is_ahosts { &entry.names[..1] } else { &entry.names };
                    let text = format_host(&entry.address.to_string(), &names.join(" "), is_ahosts);
                    return Ok(Self::Done(text, 0));
                }
                if let Some(address) = resolve_locally(name, context.kernel) {
                    return Ok(Self::Done(format_host(&address.to_string(), name, is_ahosts), 0));
                }
                let resolver = Resolver::new(name, context.host, context.kernel);
                Ok(Self::Resolving { name: (*name).to_owned(), is_ahosts, resolver })
            }
            ("hosts", None) => Ok(lookup_in_file("/etc/hosts", &[], context)),
            ("passwd" | "group", _) => {
                Ok(lookup_in_file(&format!("/etc/{database}"), keys, context))
            }
            (other, _) => Err((
                1,
                format!(
                    "Unknown database: {other}\nTry `getent --help' or `getent --usage' for more information."
                ),
            )),
        }
    }
}

impl Guest for Getent {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let (host, kernel, out) = ctx.split();

        match self {
            Self::Done(text, code) => {
                out.print(text);
                Step::exit(*code)
            }
            Self::Resolving { name, is_ahosts, resolver } => match resolver.step(host, kernel) {
                Resolution::Waiting(request, until) => {
                    Step::Wait(WaitReason::Response(request), Some(until))
                }
                Resolution::Records(full, records) => {
                    let Some(address) = resolved_address(&full, &records) else {
                        return Step::exit(EXIT_NOT_FOUND);
                    };
                    out.print(&format_host(
                        &address.to_string(),
                        if *is_ahosts { name } else { &full },
                        *is_ahosts,
                    ));
                    Step::exit(0)
                }
                _ => Step::exit(EXIT_NOT_FOUND),
            },
        }
    }
}

fn format_host(address: &str, name: &str, is_ahosts: bool) -> String {
    if is_ahosts {
        return format!(
            "{address:<15} STREAM {name}\n{address:<15} DGRAM  \n{address:<15} RAW    \n"
        );
    }
    format!("{address:<15} {name}\n")
}

/// Selects the lines whose name or ID is one of `keys`.
fn lookup_in_file(file: &str, keys: &[&str], context: &mut Context<'_, '_>) -> Getent {
    let text = context.view().and_then(|view| view.read(file)).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let is_wanted = |line: &&str| {
        let fields: Vec<&str> = line.split(':').collect();
        keys.is_empty()
            || keys.iter().any(|key| fields.first() == Some(key) || fields.get(2) == Some(key))
    };
    let found: String = text
        .lines()
        .filter(|line| !line.starts_with('#'))
        .filter(is_wanted)
        .map(|line| format!("{line}\n"))
        .collect();
    let code = if found.is_empty() { EXIT_NOT_FOUND } else { 0 };
    Getent::Done(found, code)
}
