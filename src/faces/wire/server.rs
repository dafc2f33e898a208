//! The HTTPS listener: HTTP/1.1 and HTTP/2, with limits on connections, header size and handshake
//! time.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use hyper_util::rt::{TokioExecutor, TokioTimer};
use hyper_util::server::conn::auto;
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;

use super::handler::{Peer, ServerState, handle};
use super::http_server::{self, Handler};
use super::identity::Identity;
use super::lingering::Lingering;
use super::run_tokens::RunTokens;
use super::session_channel::SessionSender;
use super::users;

/// Further connections wait until one closes.
const CONNECTIONS_MAX: usize = 2_048;
/// Applies to the TLS handshake and to request headers. Source: the API server's
/// `http.Server.ReadHeaderTimeout`, 32 s.
const READ_HEADER_TIMEOUT: Duration = Duration::from_secs(32);
/// In bytes. Source: Go's `DefaultMaxHeaderBytes`, 1 MiB.
const HEADERS_MAX: usize = 1024 * 1024;
/// Requests and watches over one HTTP/2 connection. Source:
/// `apiserver/pkg/server/secure_serving.go`, `MaxConcurrentStreams` 100; k9s opens more, and here
/// they cost little.
const STREAMS_MAX: u32 = 1_000;

/// A running server; dropping it stops it.
pub struct Server {
    address: SocketAddr,
    // Dropping the runtime ends every connection.
    _runtime: Runtime,
}

impl Server {
    /// Listens on `address` (port 0 picks a free port) and passes requests to the session through
    /// `sender`.
    ///
    /// # Errors
    /// If the address cannot be bound.
    pub fn start(
        address: SocketAddr,
        identity: &Identity,
        sender: SessionSender,
    ) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .thread_name("podlab-wire")
            .enable_all()
            .build()?;

        let listener = runtime.block_on(TcpListener::bind(address))?;
        let address = listener.local_addr()?;

        let state = Arc::new(ServerState {
            sender,
            token: identity.token.clone(),
            authority: Arc::clone(&identity.authority),
            run_tokens: RunTokens::default(),
        });
        let acceptor = TlsAcceptor::from(Arc::clone(&identity.tls));
        let task: BoxFuture<'static, ()> = Box::pin(accept(listener, acceptor, state));
        runtime.spawn(task);
        Ok(Self { address, _runtime: runtime })
    }

    /// The bound address.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }
}

async fn accept(listener: TcpListener, acceptor: TlsAcceptor, state: Arc<ServerState>) {
    let permits = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    loop {
        let Ok(permit) = Arc::clone(&permits).acquire_owned().await else { return };
        let (stream, _) = http_server::accept(&listener).await;
        http_server::spawn(Box::pin(serve(stream, acceptor.clone(), Arc::clone(&state), permit)));
    }
}

async fn serve(
    stream: TcpStream,
    acceptor: TlsAcceptor,
    state: Arc<ServerState>,
    permit: OwnedSemaphorePermit,
) {
    // Disable Nagle's algorithm so that small responses are not delayed.
    drop(stream.set_nodelay(true));
    let Ok(Ok(stream)) = timeout(READ_HEADER_TIMEOUT, acceptor.accept(stream)).await else {
        return;
    };

    let peer = Peer(certificate_user(&stream));
    let handler: Handler = Box::new(move |mut request| {
        request.extensions_mut().insert(peer.clone());
        let state = Arc::clone(&state);
        Box::pin(async move {
            let Ok(response) = handle(state, request).await;
            response
        })
    });

    let mut builder = auto::Builder::new(TokioExecutor::new());
    builder
        .http1()
        .timer(TokioTimer::new())
        .header_read_timeout(READ_HEADER_TIMEOUT)
        .max_buf_size(HEADERS_MAX);
    builder
        .http2()
        .timer(TokioTimer::new())
        .max_concurrent_streams(STREAMS_MAX)
        .max_header_list_size(HEADERS_MAX as u32);

    http_server::serve_connection(builder, Box::new(Lingering::new(stream)), handler).await;
    drop(permit);
}

fn certificate_user(stream: &TlsStream<TcpStream>) -> Option<Arc<podlab_apiserver::User>> {
    let certificates = stream.get_ref().1.peer_certificates()?;
    users::from_certificate(certificates.first()?).map(Arc::new)
}
