//! The commands. `assets/helm-help.txt` has their flags.

mod create;
mod dependency;
mod deploy;
mod environment;
mod get;
mod install;
mod lint;
mod list;
mod package;
mod repo;
mod rollback;
mod search;
mod show;
mod source;
mod status;
mod template;
mod test;
mod uninstall;
mod upgrade;

use podlab_kubectl::Session;

use crate::Helm;
use crate::arguments::Arguments;
use crate::error::{Result, not_modelled};

pub(crate) fn run(arguments: &Arguments, helm: &Helm<'_>, session: &mut Session<'_>) -> Result<()> {
    if let Some(help) = &arguments.help {
        session.out(help);
        return Ok(());
    }
    if let Some(driver) =
        arguments.driver.as_deref().filter(|driver| !matches!(*driver, "" | "secret" | "secrets"))
    {
        return Err(not_modelled(&format!("HELM_DRIVER={driver}")));
    }

    let command = match arguments.command {
        "create" => create::run,
        "dependency build" => dependency::build,
        "dependency list" => dependency::list,
        "dependency update" => dependency::update,
        "env" => environment::variables,
        "history" => list::history,
        "install" => install::run,
        "lint" => lint::run,
        "list" => list::releases,
        "package" => package::package,
        "pull" => package::pull,
        "repo add" => repo::add,
        "repo index" => repo::index,
        "repo list" => repo::list,
        "repo remove" => repo::remove,
        "repo update" => repo::update,
        "rollback" => rollback::run,
        "search repo" => search::run,
        "status" => status::run,
        "template" => template::run,
        "test" => test::run,
        "uninstall" => uninstall::run,
        "upgrade" => upgrade::run,
        "version" => environment::version,
        name if name.starts_with("get ") => get::run,
        name if name.starts_with("show ") => show::run,
        name => return Err(not_modelled(&format!("`helm {name}`"))),
    };
    command(helm, session)
}
