//! `podlab join`: the app as a seat of a class.

use std::io::Write;
use std::path::Path;
use std::time::Duration;

use podlab_class_server::secret::{SECRET_LENGTH, random_number};
use podlab_classroom::protocol::normalized;
use podlab_classroom::seat_client::{SavedSeat, SeatClient};
use podlab_scenario::LanguageTag;
use podlab_tui::TerminalApp;

use super::network_error::NetworkError;
use super::{Connection, ask, runtime, trial_process};
use crate::attempt_folder::AttemptFolder;
use crate::failure::{Failure, warn};
use crate::{environment, files, plain, play};

#[derive(Debug, clap::Args)]
pub struct Join {
    #[command(flatten)]
    pub connection: Connection,
    /// The class code, or your seat code from another device. Not needed with a personal link.
    pub code: Option<String>,
    /// Your first name [default: ask].
    #[arg(long)]
    pub name: Option<String>,
    /// Join as a new participant, even if this computer has joined before.
    #[arg(long)]
    pub new_seat: bool,
    /// Also serve the Kubernetes API, for the real kubectl (the same as pressing K).
    #[arg(long)]
    pub serve: bool,
    /// Print plain lines of text instead of a full-screen interface, for screen readers.
    #[arg(long)]
    pub plain: bool,
}

pub fn join(
    args: &Join,
    language: Option<LanguageTag>,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    if !args.plain {
        play::needs_terminal()?;
    }

    let runtime = runtime()?;
    let code = match (args.connection.address.seat_secret(), args.code.as_deref()) {
        (None, None | Some("")) => {
            return Err(Failure::input("specify the class code after the address"));
        }
        (None, Some(code)) | (Some(code), None | Some("")) => normalized(code),
        (Some(_), _) => return Err(Failure::input("a personal link does not need a code")),
    };
    let connection = args.connection.located(&runtime);
    let client = connection.client(&runtime, out)?;
    let path = connection.file(&code, "json")?;

    set_aside_if_damaged(&path)?;
    let has_seat = path.exists() && !args.new_seat;
    if args.name.is_some() && (has_seat || code.len() == SECRET_LENGTH) {
        warn("--name is ignored because this participant already has a name");
    }

    let saved = if has_seat {
        let saved = SavedSeat::parse(&files::read_text(&path)?);
        saved.map_err(|error| {
            Failure::input(format!("{}: {error}; use --new-seat to start over", path.display()))
        })?
    } else {
        // A seat's own code returns to that seat, which has a name already.
        let name = match &args.name {
            None if code.len() != SECRET_LENGTH => ask("Your first name: ", "--name", out)?,
            name => name.clone().unwrap_or_default(),
        };
        let seat = SavedSeat::new(runtime.block_on(client.join(&code, &name))?);
        // The old seat's file is the only key to it, and may hold inputs that the class has not
        // got.
        if path.exists() {
            std::fs::rename(&path, files::free_name(&path, |_| false))?;
        }
        seat
    };

    let network_error = NetworkError::default();
    let transport = network_error.watch(client.into_transport(runtime.handle().clone()));
    let seat = SeatClient::new(transport, random_number(), saved).with_trials(trial_process::start);
    let save = move |text: &str| {
        files::write_atomically(&path, text.as_bytes())
            .map_err(|error| format!("{}: {error}", path.display()))
    };
    // At once, so that the seat is not lost if the app fails to start.
    save(&seat.saved_text()).map_err(Failure::input)?;

    let mut app = play::app(None, play::options(1, 1.0, language))?;
    let data = environment::data_folder();
    if let Some(data) = &data {
        app.keep_attempts_in(Box::new(AttemptFolder::in_data_folder(data)));
    }
    app.join_class(seat, Box::new(save));
    if args.serve {
        app.serve();
    }

    if args.plain {
        // The plain mode begins by printing the story, so it needs the session first.
        sync_while(&mut app, |app| app.session().is_none());
        while app.is_loading() {
            app.sync_class(0);
        }
        plain::play(&mut app, out)?;
    } else {
        play::run_on_terminal(&mut app)?;
    }

    sync_while(&mut app, |app| app.has_unsent_inputs());
    if network_error.is_rejected() {
        writeln!(
            out,
            "You are no longer in this class. Use your personal link, or join again with \
             --new-seat."
        )?;
    } else if app.has_unsent_inputs() {
        network_error.report();
        let outlook =
            if app.lost_attempt().is_none() { " They will be sent when you rejoin." } else { "" };
        writeln!(out, "Your latest inputs did not reach the class.{outlook}")?;
    }
    if data.is_some() && app.session().is_some() && app.lost_attempt().is_none() && !args.plain {
        writeln!(out, "Your work is saved on this computer. To open it, run: podlab replay")?;
    }
    Ok(0)
}

/// Moves a membership that is empty or truncated out of the way. The class still has the work.
fn set_aside_if_damaged(path: &Path) -> std::io::Result<()> {
    let is_json = |bytes: &[u8]| {
        let text = files::decode("", bytes);
        text.is_ok_and(|text| serde_json::from_str::<serde::de::IgnoredAny>(&text).is_ok())
    };
    let is_damaged = files::read_file(path).is_ok_and(|bytes| !is_json(&bytes));
    if !is_damaged {
        return Ok(());
    }

    let aside = files::free_name(&path.with_added_extension("damaged"), |_| false);
    std::fs::rename(path, &aside)?;
    warn(format_args!(
        "your saved membership is damaged, and was moved to {}; to return to your earlier work, \
         join with your personal link or your seat code, which the teacher can look up",
        aside.display()
    ));
    Ok(())
}

/// Exchanges with the class while `is_pending` holds, for five seconds at most.
fn sync_while(app: &mut TerminalApp, is_pending: impl Fn(&TerminalApp) -> bool) {
    for _ in 0..500 {
        app.sync_class(0);
        if !is_pending(app) {
            return;
        }
        std::thread::sleep(Duration::from_millis(10));
    }
}
