//! Parses and interprets the AdmissionReview response of a webhook.
//!
//! Source:
//! `apiserver/pkg/admission/plugin/webhook/{errors/statuserror.go,request/admissionreview.go}`,
//! `client-go/rest/request.go`.

use std::sync::Arc;

use podlab_model::{ByteString, json_error, patch};
use serde_json::Value;

use super::calls::{CALL_FAILED, Call, CallKey, CallResult};
use super::hook::Hook;
use crate::status::{Reason, Status};

/// The response of a webhook that allows the request.
#[derive(Debug, Default)]
pub(super) struct Admitted {
    /// A base64-encoded JSON patch.
    pub(super) patch: Option<Value>,
    pub(super) warnings: Vec<Arc<str>>,
}

/// Fails if the webhook denied the request, or if the call failed and the webhook fails closed.
pub(super) fn interpret(hook: &Hook, result: CallResult) -> Result<Admitted, Box<Status>> {
    let name = &hook.name.webhook;
    let response = match result {
        Ok(response) => response,
        Err(_) if hook.ignores_failures => return Ok(Admitted::default()),
        Err(detail) => {
            return Err(Box::new(Status::internal(&format!(
                "failed calling webhook \"{name}\": {detail}"
            ))));
        }
    };
    // `failurePolicy` covers failed calls only; a denial always counts.
    if response["allowed"] != true {
        return Err(Box::new(denial_status(name, &response["status"])));
    }

    let warnings = response["warnings"].as_array().into_iter().flatten();
    let warnings = warnings.filter_map(|one| Some(one.as_str()?.into())).collect();
    let patch = match &response["patch"] {
        Value::Null => None,
        bytes => Some(bytes.clone()),
    };
    Ok(Admitted { patch, warnings })
}

/// Source: `ToStatusErr`.
fn denial_status(name: &str, given: &Value) -> Status {
    let message = given["message"].as_str().unwrap_or_default();
    let reason = given["reason"].as_str().unwrap_or_default();
    let denied = format!("admission webhook \"{name}\" denied the request");
    let message = match (message, reason) {
        ("", "") => format!("{denied} without explanation"),
        ("", reason) => format!("{denied}: {reason}"),
        (message, _) => format!("{denied}: {message}"),
    };

    // A denial is an error even if the webhook gives no code, or a code of success.
    let code =
        given["code"].as_u64().and_then(|code| u16::try_from(code).ok()).unwrap_or(0).max(400);
    Status::new(code, Reason::from_name(reason), message)
}

/// Fails with 500 if the patch cannot be decoded or applied.
pub(super) fn apply_patch(
    hook: &Hook,
    object: &Value,
    patch: &Value,
) -> Result<Value, Box<Status>> {
    let bytes: ByteString = serde_json::from_value(patch.clone()).map_err(internal_error)?;
    let operations: Value = serde_json::from_slice(&bytes.0).map_err(|error| {
        let name = &hook.name.webhook;
        internal_error(format!("received invalid patch from admission webhook \"{name}\": {error}"))
    })?;
    patch::apply_json(object, &operations).map_err(internal_error)
}

fn internal_error(error: impl ToString) -> Box<Status> {
    Box::new(Status::internal(&error.to_string()))
}

/// Extracts and checks the `response` of the review in an HTTP response.
pub(crate) fn parse(status: u16, body: &[u8], call: &Call) -> CallResult {
    if !(200..=206).contains(&status) {
        return failed(&http_error(status, body));
    }

    let review: Value = match serde_json::from_slice(body) {
        Ok(review) => review,
        Err(error) => {
            let (_, detail) = json_error::describe(&String::from_utf8_lossy(body), &error);
            return failed(&format!("couldn't get version/kind; json parse error: {detail}"));
        }
    };

    // A SubjectAccessReview answers in `status`, and has no UID to echo.
    if matches!(call.key, CallKey::Authorization(_)) {
        return Ok(review["status"].clone());
    }

    let version = review["apiVersion"].as_str().unwrap_or("/");
    let kind = review["kind"].as_str().unwrap_or_default();
    let sent_version = call.body["apiVersion"].as_str().unwrap_or_default();
    let sent_kind = call.body["kind"].as_str().unwrap_or_default();
    if (version, kind) != (sent_version, sent_kind) {
        return invalid(&format!(
            "expected webhook response of {sent_version}, Kind={sent_kind}, got {version}, \
             Kind={kind}"
        ));
    }

    let response = &review["response"];
    if response.is_null() {
        return failed("webhook response was absent");
    }

    let uid = &call.uid;
    let given = response["uid"].as_str().unwrap_or_default();
    if given != uid {
        return invalid(&format!("expected response.uid=\"{uid}\", got \"{given}\""));
    }
    if !response["patch"].is_null() && response["patchType"] != "JSONPatch" {
        return invalid("webhook returned response.patch but not response.patchType");
    }

    Ok(response.clone())
}

/// The message that client-go gives for an HTTP status.
fn http_error(status: u16, body: &[u8]) -> String {
    match status {
        404 => "the server could not find the requested resource".into(),
        405 => "the server does not allow this method on the requested resource".into(),
        503 => "the server is currently unable to handle the request".into(),
        500..=599 => {
            let quoted_body = Value::from(String::from_utf8_lossy(body).trim());
            format!(
                "an error on the server ({quoted_body}) has prevented the request from succeeding"
            )
        }
        other => format!(
            "the server responded with the status code {other} but did not return more information"
        ),
    }
}

fn failed(detail: &str) -> CallResult {
    Err(format!("{CALL_FAILED}{detail}"))
}

fn invalid(detail: &str) -> CallResult {
    Err(format!("received invalid webhook response: {detail}"))
}
