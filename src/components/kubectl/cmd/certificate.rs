//! `kubectl certificate approve` and `kubectl certificate deny`.
//!
//! Source: `kubectl/pkg/cmd/certificates/certificates.go`.

use podlab_apiserver::{Body, Reason, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::certificates::{CertificateSigningRequest, CertificateSigningRequestCondition};
use podlab_model::{Kind, Object, ObjectKey, time};

use super::change;
use crate::failure::Failure;
use crate::flags::{Args, flags};
use crate::manifests::FileFlags;
use crate::output::{self, DryRun, OutputFlag};
use crate::resources::Query;
use crate::session::Session;

const KIND: Kind = Kind::CertificateSigningRequest;
/// How often an update is sent again after a conflict.
const RETRIES: u32 = 10;
/// A real kubectl takes longer to start than the signer takes to answer, so scripts fetch the
/// certificate on their next line. podlab's starts at once, and spends that time here.
const LINGERING: SimDuration = SimDuration::from_millis(50);

flags! {
    pub(crate) struct CertificateFlags {
        args: Args,
        files: FileFlags,
        force: bool,
        output: OutputFlag,
    }
}

struct Decision {
    verb: &'static str,
    condition: &'static str,
    opposite: &'static str,
    reason: &'static str,
}

const APPROVAL: Decision = Decision {
    verb: "approve",
    condition: "Approved",
    opposite: "Denied",
    reason: "KubectlApprove",
};
const DENIAL: Decision =
    Decision { verb: "deny", condition: "Denied", opposite: "Approved", reason: "KubectlDeny" };

/// `kubectl certificate approve`.
pub(crate) fn approve(session: &mut Session<'_>, flags: &CertificateFlags) -> Result<(), Failure> {
    run(session, flags, &APPROVAL)
}

/// `kubectl certificate deny`.
pub(crate) fn deny(session: &mut Session<'_>, flags: &CertificateFlags) -> Result<(), Failure> {
    run(session, flags, &DENIAL)
}

fn run(
    session: &mut Session<'_>,
    flags: &CertificateFlags,
    decision: &Decision,
) -> Result<(), Failure> {
    if flags.args.is_empty() && !flags.files.are_given() {
        return Err(Failure::client(
            "one or more CSRs must be specified as <name> or -f <filename>",
        ));
    }

    let format = flags.output.format()?;
    change::keep_managed_fields_for(session, &format);
    let targets: Vec<String> = flags.args.iter().map(|arg| with_kind(arg)).collect();
    let found = Query::files(&flags.files).fetch_targets(session, &targets)?;
    if found.items.is_empty() && found.failures.is_empty() {
        session.line("No resources found");
        return Ok(());
    }
    let operation = decision.condition.to_ascii_lowercase();

    let mut failures = found.failures.clone();
    let decided = session.each(&found.items, &mut failures, |session, item| {
        let kind = item.object.kind();
        if kind != KIND {
            return Err(Failure::client(format!(
                "can only handle CertificateSigningRequest.certificates.k8s.io objects, got {}",
                [kind.name(), kind.info().group].join(".").trim_end_matches('.')
            )));
        }

        let mut retries = 0..RETRIES;
        while let Err(failure) = decide(session, &item.object.key(), decision, flags.force) {
            if !failure.is(Reason::Conflict) || retries.next().is_none() {
                return Err(failure);
            }
        }

        // As upstream, it prints the request as it was before the decision.
        Ok(session.printable(&item.object))
    })?;

    for (index, value) in decided.iter().enumerate() {
        change::separate_documents(session, &format, index);
        output::print_changed(session, &format, KIND, value, &operation, DryRun::None)?;
    }

    session.sleep(LINGERING)?;
    Failure::aggregate(failures)
}

/// Both `csr/NAME` and `NAME` are accepted.
fn with_kind(arg: &str) -> String {
    if arg.contains('/') { arg.to_owned() } else { format!("csr/{arg}") }
}

fn decide(
    session: &mut Session<'_>,
    key: &ObjectKey,
    decision: &Decision,
    is_forced: bool,
) -> Result<(), Failure> {
    let Decision { verb, condition, opposite, reason } = decision;
    let Object::CertificateSigningRequest(stored) = session.get(key)? else {
        unreachable!("the key has this kind");
    };
    let mut request = CertificateSigningRequest::clone(&stored);
    let conditions = request.status.get_or_insert_default().conditions.get_or_insert_default();

    if conditions.iter().any(|one| one.type_ == *opposite) {
        let name = &key.name;
        return Err(Failure::client(format!(
            "certificate signing request {name:?} is already {opposite}"
        )));
    }
    if conditions.iter().all(|one| one.type_ != *condition) {
        let done = condition.to_ascii_lowercase();
        conditions.push(CertificateSigningRequestCondition {
            type_: (*condition).to_owned(),
            status: "True".to_owned(),
            reason: Some((*reason).to_owned()),
            message: Some(format!("This CSR was {done} by kubectl certificate {verb}.")),
            last_update_time: Some(time::time(session.now())),
            last_transition_time: None,
        });
    } else if !is_forced {
        return Ok(());
    }

    let update = session.request_for(Verb::Update, key).part(Subresource::Approval);
    session.call(update.body(Body::Object(request.into()))).map(drop)
}
