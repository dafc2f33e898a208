//! Describes a signal and its effect in the user's language.

use podlab_session::{SignalOutcome, SignalRecord, SignalSender};

use crate::locale::Locale;

/// Describes a signal: `SIGTERM from outside to PID 1 (sh run.sh): its handler runs`.
#[must_use]
pub fn describe(locale: &Locale, record: &SignalRecord) -> String {
    let sender = match record.sender {
        SignalSender::Runtime => locale.text("fate-from-outside"),
        SignalSender::Kernel => locale.text("fate-from-kernel"),
        SignalSender::Process(pid) => {
            locale.with("fate-from-process", &[("pid", pid.to_string().into())])
        }
    };
    let outcome = match &record.outcome {
        SignalOutcome::Handled => locale.text("fate-handled"),
        SignalOutcome::WaitsForCommand { command } => {
            locale.with("fate-waits", &[("command", (**command).into())])
        }
        SignalOutcome::IgnoredByPidOne => locale.text("fate-lost"),
        SignalOutcome::Ignored => locale.text("fate-ignored"),
        SignalOutcome::Terminated => locale.text("fate-ends"),
        SignalOutcome::NoEffect => locale.text("fate-no-effect"),
    };

    let values = [
        ("signal", record.signal.to_string().into()),
        ("sender", sender.into()),
        ("pid", record.pid.to_string().into()),
        ("command", record.brief_command().into()),
        ("fate", outcome.into()),
    ];
    let mut sentence = locale.with("fate-signal", &values);
    if !record.not_forwarded_to.is_empty() {
        let children = record.not_forwarded_to.join(&locale.text("list-comma"));
        sentence.push_str(&locale.with("fate-not-told", &[("children", children.into())]));
    }
    sentence
}
