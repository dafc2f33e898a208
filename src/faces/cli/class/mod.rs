//! The commands of a class: `classroom` serves it, `teach` and `join` open the app in it.

pub mod classroom;
pub(crate) mod course;
pub mod join;
mod network_error;
mod old_classes;
mod restart;
mod roster;
mod selection;
pub mod teach;
pub(crate) mod trial_process;

use std::io::{self, IsTerminal, Write};
use std::path::PathBuf;

use anyhow::{Context, Result, ensure};
use tokio::runtime::Runtime;

use podlab_class_server::client::{Address, Client};
use podlab_class_server::tls::Trust;
use podlab_session::attempt::scenario_hash;

use super::{environment, files};

/// How a class is reached.
#[derive(Debug, clap::Args)]
pub struct Connection {
    /// The URL or host name of the class.
    #[arg(value_parser = Address::parse)]
    pub address: Address,
    /// The fingerprint that `podlab classroom` prints for its self-signed certificate [default:
    /// show it and ask].
    #[arg(long)]
    pub fingerprint: Option<String>,
}

impl Connection {
    /// With the port at which the class is found, if the address names none.
    fn located(&self, runtime: &Runtime) -> Self {
        let address = runtime.block_on(self.address.clone().located());
        Self { address, fingerprint: self.fingerprint.clone() }
    }

    fn client(&self, runtime: &Runtime, out: &mut dyn Write) -> Result<Client> {
        let trust = match &self.fingerprint {
            Some(given) => Trust::Fingerprint(given.clone()),
            None => match runtime.block_on(self.address.unknown_fingerprint())? {
                Some(found) => self.confirm(&found, out).map(|()| Trust::Fingerprint(found))?,
                None => Trust::System,
            },
        };
        Client::new(self.address.clone(), trust)
    }

    /// Asks once for each certificate, as ssh does.
    fn confirm(&self, fingerprint: &str, out: &mut dyn Write) -> Result<()> {
        let known = self.file("", "fingerprint")?;
        if std::fs::read_to_string(&known).is_ok_and(|known| known == fingerprint) {
            return Ok(());
        }

        writeln!(
            out,
            "The class uses a self-signed certificate with the fingerprint {fingerprint}."
        )?;
        let answer =
            ask("Does it match the one that your teacher shows? [y/N] ", "--fingerprint", out)?;
        ensure!(answer.starts_with(['y', 'Y']), "nothing was sent to {}", self.address);
        Ok(files::write_atomically(&known, fingerprint.as_bytes())?)
    }

    /// Where this computer keeps something about the class.
    fn file(&self, key: &str, extension: &str) -> Result<PathBuf> {
        let folder = environment::data_folder()
            .context("there is no home folder; set PODLAB_DATA")?
            .join("classes");
        std::fs::create_dir_all(&folder).with_context(|| folder.display().to_string())?;
        let hash = scenario_hash(&format!("{} {key}", self.address));
        Ok(folder.join(&hash[..16]).with_extension(extension))
    }
}

fn runtime() -> io::Result<Runtime> {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()
}

/// Reads a line from the user. `flag` is the way to give the answer without a terminal.
fn ask(question: &str, flag: &str, out: &mut dyn Write) -> Result<String> {
    ensure!(io::stdin().is_terminal(), "{flag} is required when there is no terminal");
    write!(out, "{question}")?;
    out.flush()?;
    Ok(io::stdin().lines().next().transpose()?.unwrap_or_default().trim().to_owned())
}
