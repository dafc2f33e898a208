//! Serves the static files of the browser version over HTTP.

use std::io;
use std::net::TcpListener;
use std::path::Path;
use std::sync::Arc;

use axum::body::Bytes;
use axum::http::{Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use hyper_util::rt::TokioExecutor;
use hyper_util::server::conn::auto;

use podlab_engine::SortedMap;

use super::http_server::{self, Handler};

/// The files of one folder, by name. They are read once, so no request can name a path on the disk.
pub struct Site(SortedMap<String, Bytes>);

impl Site {
    pub fn read(folder: &Path) -> io::Result<Self> {
        let mut files = SortedMap::new();
        for entry in std::fs::read_dir(folder)? {
            let entry = entry?;
            if entry.path().is_file() {
                files.insert(
                    format!("/{}", entry.file_name().display()),
                    std::fs::read(entry.path())?.into(),
                );
            }
        }
        Ok(Self(files))
    }

    /// Takes names and contents; `None` if there are none.
    #[must_use]
    pub fn of_files(files: &[(&str, &'static [u8])]) -> Option<Self> {
        let by_path =
            files.iter().map(|(name, bytes)| (format!("/{name}"), Bytes::from_static(bytes)));
        (!files.is_empty()).then(|| Self(by_path.collect()))
    }

    /// Names and contents.
    pub fn files(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.0.iter().map(|(path, bytes)| (path.trim_start_matches('/'), &**bytes))
    }

    /// Returns whether the site has a file of this name.
    pub fn replace(&mut self, name: &str, text: String) -> bool {
        self.0.get_mut(&format!("/{name}")).map(|bytes| *bytes = text.into()).is_some()
    }

    /// Serves until the process ends.
    pub fn serve(self, listener: TcpListener) -> io::Result<()> {
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        runtime.block_on(Arc::new(self).accept_connections(listener))
    }

    async fn accept_connections(self: Arc<Self>, listener: TcpListener) -> io::Result<()> {
        let listener = tokio::net::TcpListener::from_std(listener)?;
        loop {
            let (stream, _) = http_server::accept(&listener).await;
            let builder = auto::Builder::new(TokioExecutor::new());
            let handler = Arc::clone(&self).into_handler();
            http_server::spawn(http_server::serve_connection(builder, Box::new(stream), handler));
        }
    }

    fn into_handler(self: Arc<Self>) -> Handler {
        Box::new(move |request| {
            let response = match *request.method() {
                Method::GET | Method::HEAD => self.respond(request.uri().path()),
                _ => {
                    (StatusCode::METHOD_NOT_ALLOWED, [(header::ALLOW, "GET,HEAD")]).into_response()
                }
            };
            Box::pin(std::future::ready(response))
        })
    }

    #[must_use]
    pub fn respond(&self, path: &str) -> Response {
        let path = if path == "/" { "/index.html" } else { path };
        let Some(bytes) = self.0.get(path) else {
            return (StatusCode::NOT_FOUND, "404 page not found\n").into_response();
        };

        let (content_type, caching) = match path.rsplit('.').next() {
            Some("html") => ("text/html; charset=utf-8", "no-cache"),
            Some("js") => ("text/javascript", "no-cache"),
            Some("css") => ("text/css", "no-cache"),
            Some("json") => ("application/json", "no-cache"),
            Some("svg") => ("image/svg+xml", "no-cache"),
            Some("woff2") => ("font/woff2", "no-cache"),
            Some("png") => ("image/png", "no-cache"),
            Some("wasm") => ("application/wasm", "no-cache"),
            // The name of the module contains its hash.
            Some("bin") => ("application/octet-stream", "max-age=31536000, immutable"),
            _ => ("text/plain; charset=utf-8", "no-cache"),
        };

        let headers = [
            (header::CONTENT_TYPE, content_type),
            (header::CACHE_CONTROL, caching),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        (headers, bytes.clone()).into_response()
    }
}
