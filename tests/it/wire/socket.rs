//! A raw TLS client that sends arbitrary bytes, valid HTTP or not.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::sync::Arc;
use std::time::Duration;

use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};

use super::ServedCluster;

const READ_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) struct Socket {
    stream: StreamOwned<ClientConnection, TcpStream>,
}

/// An HTTP response.
#[derive(Debug, Default)]
pub(super) struct Reply {
    /// 0 if no complete response arrived.
    pub(super) code: u16,
    pub(super) head: String,
    pub(super) body: Vec<u8>,
}

impl Reply {
    pub(super) fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into_owned()
    }
}

impl Socket {
    pub(super) fn open(served: &ServedCluster) -> Self {
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_slice(served.identity.ca.as_bytes()).unwrap()).unwrap();
        let provider = podlab_wire::crypto::provider();
        let config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_root_certificates(roots)
            .with_no_client_auth();
        let tls = ClientConnection::new(Arc::new(config), served.address().ip().into()).unwrap();
        let tcp = TcpStream::connect(served.address()).unwrap();
        tcp.set_read_timeout(Some(READ_TIMEOUT)).unwrap();
        Self { stream: StreamOwned::new(tls, tcp) }
    }

    /// Returns whether all bytes were written.
    pub(super) fn send(&mut self, bytes: &[u8]) -> bool {
        self.stream.write_all(bytes).and_then(|()| self.stream.flush()).is_ok()
    }

    /// Sends a request with the administrator's token and a correct `Content-Length`.
    pub(super) fn request(
        &mut self,
        served: &ServedCluster,
        method: &str,
        path: &str,
        type_: &str,
        body: &[u8],
    ) -> Reply {
        let token = &served.identity.token;
        let length = body.len();
        let head = format!(
            "{method} {path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {token}\r\nContent-Type: {type_}\r\nContent-Length: {length}\r\n\r\n"
        );
        // The server may reject the request before all of it is sent.
        let _all_taken = self.send(&[head.as_bytes(), body].concat());
        self.read_reply()
    }

    /// Like `request`, with more header lines and without a body.
    pub(super) fn request_with(
        &mut self,
        served: &ServedCluster,
        method: &str,
        path: &str,
        headers: &str,
    ) -> Reply {
        let token = &served.identity.token;
        let head = format!(
            "{method} {path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {token}\r\n{headers}\r\n\r\n"
        );
        assert!(self.send(head.as_bytes()));
        self.read_reply()
    }

    /// Reads one response; its body is delimited by `Content-Length`.
    pub(super) fn read_reply(&mut self) -> Reply {
        let mut bytes = Vec::new();
        let mut buffer = [0; 4096];
        loop {
            if let Some(end) = bytes.windows(4).position(|four| four == b"\r\n\r\n") {
                let head = String::from_utf8_lossy(&bytes[..end]).into_owned();
                let field = |name: &str| {
                    let line =
                        head.lines().find(|line| line.to_ascii_lowercase().starts_with(name))?;
                    line[name.len()..].trim().parse::<usize>().ok()
                };
                let length = field("content-length:").unwrap_or(0);
                let code = head.split(' ').nth(1).and_then(|code| code.parse().ok()).unwrap_or(0);
                if bytes.len() >= end + 4 + length {
                    return Reply { code, head, body: bytes[end + 4..end + 4 + length].to_vec() };
                }
            }
            match self.stream.read(&mut buffer) {
                Ok(count @ 1..) => bytes.extend_from_slice(&buffer[..count]),
                _ => return Reply::default(),
            }
        }
    }

    /// Reads until what has come ends with `end`, or the peer closes.
    pub(super) fn read_until(&mut self, end: &[u8]) -> Vec<u8> {
        let mut all = Vec::new();
        let mut buffer = [0; 4096];
        while !all.ends_with(end)
            && let Ok(count @ 1..) = self.stream.read(&mut buffer)
        {
            all.extend_from_slice(&buffer[..count]);
        }
        all
    }

    /// Reads until the peer closes or is silent for `timeout`.
    pub(super) fn read_remaining(&mut self, timeout: Duration) -> Vec<u8> {
        self.stream.sock.set_read_timeout(Some(timeout)).unwrap();
        let mut all = Vec::new();
        let mut buffer = [0; 4096];
        while let Ok(count @ 1..) = self.stream.read(&mut buffer) {
            all.extend_from_slice(&buffer[..count]);
        }
        all
    }
}
