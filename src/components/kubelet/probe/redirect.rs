//! Where the response to an HTTP probe sends the prober next.
//!
//! Source: `RedirectChecker` in `pkg/probe/http/http.go`, and Go's `net/http`.

use podlab_machine::HttpResponse;
use podlab_machine::http::split_url;

use super::target::Target;

/// The prober gives up at the tenth redirect.
pub(super) const REDIRECTS_MAX: u8 = 10;

/// A redirect to the same host. The prober follows no other.
pub(super) struct Redirect {
    /// The header `Location`.
    pub(super) location: String,
    /// `None` for the port of the probe.
    pub(super) port: Option<u16>,
    pub(super) path: String,
}

impl Redirect {
    pub(super) fn of(response: &HttpResponse, target: Target<'_>) -> Option<Self> {
        let get = target.probe.http_get.as_ref()?;
        if !matches!(response.status, 301..=303 | 307 | 308) {
            return None;
        }
        let mut headers = response.headers.iter();
        let (_, location) = headers.find(|(name, _)| name.eq_ignore_ascii_case("location"))?;

        let (port, path) = if location.starts_with('/') {
            (None, location.clone())
        } else if location.starts_with("http://") || location.starts_with("https://") {
            let (host, port, path, _) = split_url(location).ok()?;
            let address = target.address();
            address.rsplit_once(':').filter(|(own, _)| *own == host)?;
            (Some(port), path)
        } else {
            let own = get.path.as_deref().unwrap_or_default();
            let (folder, _) = own.rsplit_once('/').unwrap_or_default();
            (None, format!("{folder}/{location}"))
        };
        Some(Self { location: location.clone(), port, path })
    }
}
