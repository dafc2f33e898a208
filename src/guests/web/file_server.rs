//! Serves all files of the container, as Go's `http.FileServer` does in `test-webserver`.

use podlab_guest_common::server::{LATENCY, not_found, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, content};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::{decode_path, split_target};

#[derive(Clone, Debug)]
pub(super) struct FileServer;

impl Guest for FileServer {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let path = decode_path(split_target(&request.path).0);
        let file = if path.ends_with('/') { format!("{path}index.html") } else { path.clone() };
        let bytes = ctx.read(&file);
        let view = ctx.view().ok()?;

        match (bytes, view.list(&path)) {
            (Ok(bytes), _) => reply(200, &*bytes),
            (Err(Errno::IsDirectory), _) => Some((
                HttpResponse::text(301, "").with_header("Location", &format!("{file}/")),
                LATENCY,
            )),
            (_, Ok(names)) => {
                let mut links = String::new();
                for name in names {
                    let is_folder =
                        matches!(view.find(&format!("{path}{name}")), Ok(NodeRef::Directory(_)));
                    let slash = if is_folder { "/" } else { "" };
                    links += &format!("<a href=\"{name}{slash}\">{name}{slash}</a>\n");
                }
                reply(200, format!("<pre>\n{links}</pre>\n"))
            }
            (Err(Errno::Denied), _) => reply(403, "403 Forbidden\n"),
            (Err(Errno::TooLong), _) => reply(500, "500 Internal Server Error\n"),
            _ => not_found(),
        }
    }
}

/// Whether a file could be opened for reading, however large it is.
pub(crate) fn probe(file: &str, ctx: &mut GuestContext<'_, '_>) -> Result<(), Errno> {
    let path = ctx.absolute_path(file);
    content::open(&ctx.view()?, &path).map(drop)
}
