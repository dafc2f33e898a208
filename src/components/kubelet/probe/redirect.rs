//! Where the response to an HTTP probe sends the prober next.
//!
//! Source: `RedirectChecker` in `pkg/probe/http/http.go`, and Go's `net/http`.

use podlab_machine::HttpResponse;

use super::scheme;
use super::target::Target;
use super::url::{self, Reference};

/// The prober gives up at the tenth redirect.
pub(super) const REDIRECTS_MAX: u8 = 10;

/// A redirect to the same host. The prober follows no other.
#[derive(Clone, Debug)]
pub(crate) struct Redirect {
    /// The header `Location`.
    pub(super) location: String,
    /// `None` for the port of the probe.
    pub(super) port: Option<u16>,
    pub(super) path: String,
}

impl Redirect {
    /// `previous` is the redirect that has led to `response`, if any.
    pub(super) fn of(
        response: &HttpResponse,
        target: Target<'_>,
        previous: Option<Self>,
    ) -> Option<Self> {
        let get = target.probe.http_get.as_ref()?;
        let location = location(response)?;
        let reference = Reference::parse(location);

        let port = match reference.authority {
            None => previous.as_ref().and_then(|previous| previous.port),
            Some(authority) => {
                let is_https = reference
                    .scheme
                    .map_or(scheme::is_https(get), |scheme| scheme.eq_ignore_ascii_case("https"));
                let default = if is_https { "443" } else { "80" };
                let (host, port) = authority.rsplit_once(':').unwrap_or((authority, default));
                target.address().rsplit_once(':').filter(|(own, _)| *own == host)?;
                Some(port.parse().ok()?)
            }
        };

        let base = previous.map_or_else(|| url::path_of(get), |previous| previous.path);
        Some(Self { location: location.to_owned(), port, path: reference.resolve(&base) })
    }
}

/// Where a response redirects to, if Go's client would follow it.
pub(crate) fn location(response: &HttpResponse) -> Option<&str> {
    if !matches!(response.status, 301..=303 | 307 | 308) {
        return None;
    }
    let mut headers = response.headers.iter();
    let (_, location) = headers.find(|(name, _)| name.eq_ignore_ascii_case("location"))?;
    (!location.is_empty()).then_some(location.as_str())
}
