//! The API server's responses to anonymous HTTP requests, such as `curl -k https://kubernetes`.
//!
//! **Not modelled.** Paths under `/api` and `/apis`, which return 501.

use std::sync::Arc;

use serde_json::json;

use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse, OutgoingResult};
use podlab_model::KUBERNETES_VERSION;

/// Names that the certificate of every API server has. Source: kubeadm, `cmd/kubeadm/app/util/pkiutil/pki_helpers.go`.
const CERTIFICATE_NAMES: [&str; 5] =
    ["kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local", "10.96.0.1"];

pub(crate) fn respond(request: &HttpRequest, server: &str) -> OutgoingResult {
    if request.tls.is_none() {
        // Source: Go's `net/http/server.go`.
        let body = b"Client sent an HTTP request to an HTTPS server.\n".as_slice().into();
        return OutgoingResult::Http(HttpResponse::plain(400, Vec::new(), body));
    }
    let path = request.path.split('?').next().unwrap_or("/");
    let failure = |code: u16, reason: &str, message: String| {
        let status = json!({
            "kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure", "message": message, "reason": reason,
            "details": {}, "code": code,
        });
        (code, format!("{status:#}\n"))
    };
    let (status, body) = match path {
        "/healthz" | "/livez" | "/readyz" => (200, "ok".to_owned()),
        "/version" | "/version/" => {
            let mut numbers = KUBERNETES_VERSION.trim_start_matches('v').split('.');
            let mut number = || numbers.next().unwrap_or_default();
            let version = json!({"major": number(), "minor": number(), "gitVersion": KUBERNETES_VERSION, "platform": "linux/amd64"});
            (200, format!("{version:#}\n"))
        }
        _ if path.starts_with("/api") => {
            let message = "podlab: programs in Pods do not reach the API over HTTP yet; kubectl does";
            failure(501, "NotImplemented", message.to_owned())
        }
        _ => {
            let message = format!("forbidden: User \"system:anonymous\" cannot get path \"{path}\"");
            failure(403, "Forbidden", message)
        }
    };
    let names = CERTIFICATE_NAMES.iter().copied().chain([server]).map(str::to_owned).collect();
    let (subject, issuer) = ("CN=kube-apiserver".to_owned(), "CN=kubernetes".to_owned());
    let certificate = Certificate { subject, issuer, names, valid: (0, i64::MAX) };
    let headers = vec![("Content-Type".to_owned(), "application/json".to_owned())];
    let response = HttpResponse::plain(status, headers, body.into_bytes().into());
    OutgoingResult::Http(HttpResponse { certificate: Some(Arc::new(certificate)), ..response })
}
