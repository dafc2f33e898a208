//! What the scheduler and the controller manager do alike: they read a kubeconfig, serve their
//! health, and connect to the API.
//!
//! Source: `client-go/tools/clientcmd/client_config.go`,
//! `apiserver/pkg/server/options/{authentication,authorization}.go`.

use podlab_kubectl::kubeconfig::{FileError, Kubeconfig, Overrides, Server, Trust};

use super::failure::{Failure, Form};
use super::{Launch, api_server};
use crate::pki::kubeconfig::{self, NO_CONFIGURATION};

/// A kubeconfig that has been read.
pub(super) struct Connection<'a> {
    /// The flag that has led to it.
    flag: &'a str,
    path: &'a str,
    server: Server,
}

impl Launch<'_> {
    /// Reads the kubeconfig at `path`, to which `flag` has led.
    pub(super) fn kubeconfig<'a>(
        &self,
        flag: &'a str,
        path: Option<&'a str>,
    ) -> Result<Connection<'a>, Failure> {
        let Some(path) = path else {
            return Err(Failure::new(Form::Command, NO_CONFIGURATION).of_flag(flag));
        };

        match self.load(path) {
            Ok(server) => Ok(Connection { flag, path, server }),
            Err(message) => {
                Err(Failure { message, blame: self.files.blame(flag, path), form: Form::Command })
            }
        }
    }

    fn load(&self, path: &str) -> Result<Server, String> {
        if let Err(error @ FileError::NotFound) = self.files.read(path) {
            return Err(format!("stat {path}: {error}"));
        }

        let overrides = Overrides { kubeconfig: path.to_owned(), ..Overrides::default() };
        let config = Kubeconfig::load(&mut { self.files }, &overrides);
        let client = config.client().expect("it was loaded for a client");
        let server = client.map_err(ToString::to_string)?.server.clone();

        // Only kubectl falls back on this address.
        if &*server.url.text == "http://localhost:8080" {
            return Err(NO_CONFIGURATION.to_owned());
        }
        if let Some(Err(error)) = server.key_pair.as_ref().map(kubeconfig::verify) {
            return Err(error.to_string());
        }
        Ok(server)
    }

    /// Opens the port for probes and metrics, whose clients the API server vouches for.
    pub(super) fn serve_health(&self, default_port: u16) -> Result<(), Failure> {
        self.listen(default_port)?;

        for purpose in ["authentication", "authorization"] {
            let flag = format!("{purpose}-kubeconfig");
            let Some(path) = self.flags.last(&flag) else { continue };

            let context = format!("failed to get delegated {purpose} kubeconfig");
            self.kubeconfig(&flag, Some(path)).map_err(|failure| match purpose {
                // Two functions add the same words.
                "authentication" => failure.behind(&context).behind(&context),
                _ => failure.behind(&context),
            })?;
        }

        self.check_bundle("client-ca-file", "client-ca-bundle")
            .map_err(|failure| failure.behind("unable to load client CA provider"))?;
        self.check_bundle("requestheader-client-ca-file", "request-header").map_err(|failure| {
            failure.behind("unable to create request header authentication config")
        })
    }

    /// A client that cannot reach the API does not exit: it tries for ever.
    pub(super) fn connect(&self, connection: &Connection<'_>) -> Result<(), Failure> {
        let Connection { flag, path, server } = connection;
        self.handshake(server).map_err(|message| Failure {
            message,
            blame: self.files.blame(flag, path),
            form: Form::ApiUnreachable(server.url.text.trim_end_matches('/').to_owned()),
        })
    }

    fn handshake(&self, server: &Server) -> Result<(), String> {
        self.dial(&server.url.host, server.url.port, api_server::PORT)?;
        if !server.url.is_tls {
            return Err("the server rejected our request for an unknown reason".to_owned());
        }

        let trusts_cluster = match &server.trust {
            Trust::Anyone => true,
            Trust::Authorities(pem) => kubeconfig::includes_authority(pem),
            Trust::System => false,
        };
        if !trusts_cluster {
            let reason = "x509: certificate signed by unknown authority";
            return Err(format!("tls: failed to verify certificate: {reason}"));
        }

        // The dates of the certificate are checked with every request.
        match server.key_pair.as_ref().map(kubeconfig::verify) {
            Some(Ok(Some(_))) => Ok(()),
            _ => Err("Unauthorized".to_owned()),
        }
    }
}
