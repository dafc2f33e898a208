//! TLS certificate verification in `curl` and `wget`.

use super::{NetTool, Tool, fail_wget};
use podlab_machine::cri::{Certificate, HttpResponse, VerifyError};
use podlab_machine::fs::path;
use podlab_machine::guest::Output;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::process::HostPid;

/// curl appends this to every verification failure. Source: curl, `src/tool_operate.c`,
/// `CURL_CA_CERT_ERRORMSG`.
const ADVICE: &str = "More details here: https://curl.se/docs/sslcerts.html\n\n\
    curl failed to verify the legitimacy of the server and therefore could not\n\
    establish a secure connection to it. To learn more about this situation and\n\
    how to fix it, please visit the web page mentioned above.\n";

impl NetTool {
    /// Returns the exit code if the handshake or verification fails.
    pub(super) fn verify_tls(
        &self,
        response: Option<&HttpResponse>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
        out: &mut Output,
    ) -> Option<i32> {
        let server_name = self.request.tls.as_deref()?;
        let Tool::Curl { is_insecure, ca_file, .. } = &self.tool else {
            // busybox does not verify certificates, and prints a note about it.
            if response.is_none_or(|response| response.certificate.is_none()) {
                return Some(fail_wget("TLS error from peer (alert code 80): internal error", out));
            }
            out.eprint("wget: note: TLS certificate validation not implemented\n");
            return None;
        };

        // Without a certificate, the port speaks plain HTTP.
        let Some(certificate) = response.and_then(|response| response.certificate.clone()) else {
            return Some(self.fail_curl(
                35,
                "error:0A00010B:SSL routines::wrong version number",
                out,
            ));
        };
        if *is_insecure {
            return None;
        }

        let trusted = match ca_file {
            Some(file) => match read_ca_file(file, host, kernel) {
                Some(trusted) if !trusted.is_empty() => trusted,
                _ => {
                    let text = format!("error setting certificate file: {file}");
                    return Some(self.fail_curl(77, &text, out));
                }
            },
            None => Vec::new(),
        };

        let why = match certificate.verify_error(server_name, &trusted, kernel.now)? {
            VerifyError::SelfSigned => {
                "SSL certificate problem: self-signed certificate".to_owned()
            }
            VerifyError::UnknownIssuer => {
                "SSL certificate problem: unable to get local issuer certificate".to_owned()
            }
            VerifyError::Expired => "SSL certificate problem: certificate has expired".to_owned(),
            VerifyError::NotYetValid => {
                "SSL certificate problem: certificate is not yet valid".to_owned()
            }
            VerifyError::HostnameMismatch => {
                format!(
                    "SSL: no alternative certificate subject name matches target host name '{server_name}'"
                )
            }
        };
        Some(self.fail_curl(60, &format!("{why}\n{}", ADVICE.trim_end()), out))
    }
}

fn read_ca_file(file: &str, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Vec<Certificate>> {
    let process = kernel.sandbox.processes.get(&host)?;
    let container = process.container?;
    let user = process.user;
    let full = path::absolute(&process.cwd, file);
    let bytes = kernel.view(container, user)?.read(&full).ok()?;
    Some(Certificate::parse_chain(&bytes))
}
