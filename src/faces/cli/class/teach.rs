//! `podlab teach`: the teacher's app, and the export of a class's attempts.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, Result};
use podlab_app::update::demonstration;
use serde_json::json;
use tokio::time::timeout;

use podlab_class_server::client::Client;
use podlab_class_server::results::file_name;
use podlab_class_server::secret::random_number;
use podlab_class_server::server::ATTEMPTS_PATH;
use podlab_classroom::protocol::{
    AttemptId, ClientId, PODLAB_VERSION, TEACHER_PATH, TeacherAction, TeacherRequest,
};
use podlab_classroom::recovery::Known;
use podlab_classroom::teacher_client::TeacherClient;
use podlab_scenario::LanguageTag;
use podlab_session::attempt::Header;

use super::network_error::NetworkError;
use super::{Connection, ask, runtime, trial_process};
use crate::attempt_folder::AttemptFolder;
use crate::failure::Failure;
use crate::{environment, files, play};

const LEAVE_TIME_MAX: Duration = Duration::from_secs(1);

#[derive(Debug, clap::Args)]
pub(crate) struct Teach {
    #[command(flatten)]
    pub connection: Connection,
    /// The teacher's secret, if the address does not include it [default: ask].
    #[arg(long, env = "PODLAB_TEACHER_SECRET", hide_env_values = true)]
    pub secret: Option<String>,
    /// Instead of opening the app, save every attempt in this folder, for `podlab grade` and
    /// `podlab replay`.
    #[arg(long, value_name = "FOLDER")]
    pub export: Option<PathBuf>,
    /// The process of the server that has opened the app. The app ends with it.
    #[cfg(unix)]
    #[arg(long, hide = true)]
    pub parent: Option<u32>,
}

pub(crate) fn teach(
    args: &Teach,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let runtime = runtime()?;
    let client = args.connection.located(&runtime).client(&runtime, out)?;
    let secret = match args.connection.address.teacher_secret().or(args.secret.as_deref()) {
        Some(secret) => secret.to_owned(),
        None => ask("The teacher's secret: ", "--secret", out)?,
    };

    // This also checks the secret before the app takes the terminal.
    let listed = runtime.block_on(client.expect(ATTEMPTS_PATH, &secret, None))?;

    if let Some(folder) = &args.export {
        let ids: Vec<AttemptId> =
            serde_json::from_str(&listed).context("this is not a podlab class")?;
        runtime.block_on(export(&client, &secret, &ids, folder))?;
        let folder = folder.display();
        match ids.len() {
            1 => writeln!(out, "1 attempt is in {folder}; `podlab grade {folder}` grades it")?,
            count => writeln!(
                out,
                "{count} attempts are in {folder}; `podlab grade {folder}` grades them"
            )?,
        }
        return Ok(0);
    }

    play::needs_terminal()?;
    #[cfg(unix)]
    if let Some(parent) = args.parent {
        crate::signals::end_with(parent)?;
    }
    let mut app =
        play::app(None, play::Options { progress: None, ..play::options(1, 1.0, language) })?;
    let network_error = NetworkError::default();
    let transport = network_error.watch(client.clone().into_transport(runtime.handle().clone()));
    let id = random_number();
    let teacher = TeacherClient::new(transport, id, secret.clone());
    app.teach_class(teacher.with_trials(trial_process::start));
    if let Some(data) = environment::data_folder() {
        let folder = AttemptFolder::new(data.join("demonstrations"));
        demonstration::keep_in(&mut app, Box::new(folder));
    }

    let outcome = play::run_on_terminal(&mut app);
    runtime.block_on(leave_seat(&client, id, &secret));
    outcome?;
    network_error.report();
    Ok(0)
}

/// If this does not arrive, the server notices a little later that the app is gone.
async fn leave_seat(client: &Client, id: ClientId, secret: &str) {
    let request = TeacherRequest {
        podlab: PODLAB_VERSION.to_owned(),
        client: id,
        since: u64::MAX,
        have: None,
        known: Known::default(),
        action: Some(TeacherAction::Watch(None)),
        plea: None,
    };
    let body = json!(request).to_string();
    drop(timeout(LEAVE_TIME_MAX, client.request(TEACHER_PATH, secret, Some(body))).await);
}

async fn export(client: &Client, secret: &str, ids: &[AttemptId], folder: &Path) -> Result<()> {
    std::fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    for name in ids.iter().copied().map(file_name) {
        let text = client.expect(&format!("{ATTEMPTS_PATH}/{name}"), secret, None).await?;
        // An earlier export is brought up to date. Another class has the same names for other
        // people's attempts.
        let path = files::free_name(&folder.join(&name), |other| author(other) == author(&text));
        files::write_shared(&path, &text)?;
    }
    Ok(())
}

/// The person and the lesson of an exported attempt.
fn author(text: &str) -> Option<(String, String)> {
    let header: Header = serde_json::from_str(text.lines().next()?).ok()?;
    Some((header.class?.person, header.source.to_string()))
}
