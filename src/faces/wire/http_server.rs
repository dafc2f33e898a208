//! What podlab's three HTTP servers share: the API server, the class server and the static site.
//!
//! hyper is compiled anew for each type of stream and service, and tokio's task machinery for each
//! type of future. Everything is boxed here, so that the program has one copy of each.

use std::net::SocketAddr;
use std::time::Duration;

use axum::body::Body;
use axum::http::{Request, Response};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use hyper::body::Incoming;
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};

const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(50);

/// A client's connection, with or without TLS.
pub trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<S: AsyncRead + AsyncWrite + Send + Unpin> Stream for S {}

/// Answers the requests of one connection.
pub type Handler = Box<dyn Fn(Request<Body>) -> BoxFuture<'static, Response<Body>> + Send>;

/// Runs a task in the background, on the current runtime.
pub fn spawn(task: BoxFuture<'static, ()>) {
    tokio::spawn(task);
}

/// Waits for the next connection. An error does not end the server.
pub async fn accept(listener: &TcpListener) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            Ok(accepted) => return accepted,
            // Most likely the process is out of file descriptors, until a connection closes.
            Err(_) => tokio::time::sleep(ACCEPT_RETRY_DELAY).await,
        }
    }
}

/// Speaks HTTP/1.1 or HTTP/2 on `stream` until it closes.
pub fn serve_connection(
    builder: auto::Builder<TokioExecutor>,
    stream: Box<dyn Stream>,
    handler: Handler,
) -> BoxFuture<'static, ()> {
    let service = service_fn(move |request: Request<Incoming>| {
        handler(request.map(Body::new)).map(Ok::<_, !>)
    });

    Box::pin(async move {
        // A broken connection concerns only its client.
        drop(builder.serve_connection_with_upgrades(TokioIo::new(stream), service).await);
    })
}
