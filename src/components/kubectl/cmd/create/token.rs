//! `kubectl create token`. Source: `kubectl/pkg/cmd/create/create_token.go`.

use serde_json::{Value, json};

use podlab_apiserver::{Body, Payload, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::Kind;

use super::possibly_empty_name_arg;
use crate::failure::Failure;
use crate::flags::{Args, List, SignedDuration, Text, flags};
use crate::output::{self, OutputFlag};
use crate::session::Session;

flags! {
    pub(crate) struct TokenFlags {
        args: Args,
        output: OutputFlag,
        template: Text,
        audience: List,
        duration: Option<SignedDuration>,
        bound_object_kind: Text,
        bound_object_name: Text,
        bound_object_uid: Text,
    }
}

pub(crate) fn token(session: &mut Session<'_>, flags: &TokenFlags) -> Result<(), Failure> {
    let name = possibly_empty_name_arg(&flags.args, "create token")?;
    let format = flags.output.format_with(&flags.template)?;
    if name.is_empty() {
        return Err(Failure::client("service account name is required"));
    }
    let spec = spec(flags)?;

    let request =
        session.request(Verb::Create, Kind::ServiceAccount, &session.namespace()).named(name);
    let body = json!({
        "apiVersion": "authentication.k8s.io/v1",
        "kind": "TokenRequest",
        "metadata": {},
        "spec": spec,
    });
    let request = request.part(Subresource::Token).body(Body::Manifest(body));
    let response = match session.call(request) {
        Err(Failure::Server(status)) => {
            return Err(Failure::client(format!("failed to create token: {}", status.message)));
        }
        response => response?,
    };

    let Payload::Token(token) = response.payload else {
        return Err(Failure::client("failed to create token: no token in server response"));
    };
    // `--template` without `-o` is overlooked.
    if flags.output.get().is_some() {
        if format.is_human() {
            session.line(&format!("tokenrequest.authentication.k8s.io/{name} created"));
            return Ok(());
        }

        let mut value = json!(token);
        if let Some(spec) = value["spec"].as_object_mut() {
            spec.entry("boundObjectRef").or_insert(Value::Null);
        }
        return output::print(session, &format, Kind::ServiceAccount, &value);
    }
    let text = token.status.and_then(|status| status.token).unwrap_or_default();

    // In a file or a pipe, a newline would become part of the token.
    session.out(&if session.is_output_redirected { text } else { text + "\n" });
    Ok(())
}

fn spec(flags: &TokenFlags) -> Result<Value, Failure> {
    let mut spec = json!({"audiences": flags.audience.all()});
    if flags.audience.all().iter().any(String::is_empty) {
        return Err(Failure::client("--audience must not be an empty string"));
    }

    if let Some(duration) = flags.duration {
        let SignedDuration::NonNegative(duration) = duration else {
            return Err(Failure::client("--duration must be greater than or equal to 0"));
        };
        if duration != SimDuration::from_secs(duration.as_secs()) {
            return Err(Failure::client(
                "--duration cannot be expressed in units less than seconds",
            ));
        }
        if duration > SimDuration::ZERO {
            spec["expirationSeconds"] = json!(duration.as_secs());
        }
    }

    let kind = flags.bound_object_kind.or_empty();
    let name = flags.bound_object_name.or_empty();
    let uid = flags.bound_object_uid.or_empty();
    if kind.is_empty() {
        for (value, flag) in [(name, "name"), (uid, "uid")] {
            if !value.is_empty() {
                let message = format!(
                    "--bound-object-{flag} can only be set if --bound-object-kind is provided"
                );
                return Err(Failure::client(message));
            }
        }
        return Ok(spec);
    }

    if !matches!(kind, "Node" | "Pod" | "Secret") {
        return Err(Failure::client("supported --bound-object-kind values are Node, Pod, Secret"));
    }
    if name.is_empty() {
        return Err(Failure::client(
            "--bound-object-name is required if --bound-object-kind is provided",
        ));
    }

    spec["boundObjectRef"] = json!({"kind": kind, "apiVersion": "v1", "name": name});
    if !uid.is_empty() {
        spec["boundObjectRef"]["uid"] = json!(uid);
    }
    Ok(spec)
}
