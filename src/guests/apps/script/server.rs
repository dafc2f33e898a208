//! The web servers that courses make of a line of Python or Node: `python -m http.server`, and a
//! stand-in for a script that listens on a port.

use podlab_guest_common::server::{LATENCY, Started, fail, reply};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::flags::Flags;
use podlab_machine::fs::view::NodeRef;
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::{Guest, GuestContext, Reply, format_time};
use podlab_machine::http::{decode_path, split_target};
use podlab_machine::kernel::process::ExitStatus;

pub(super) const MODULE: &str = "http.server";
const MODULE_PORT: u16 = 8000;
/// Calls whose first number is the port that a script listens on.
const LISTENING: [&str; 5] = ["HTTPServer(", "TCPServer(", ".bind(", ".listen(", ".run("];

/// Source: `SimpleHTTPRequestHandler` of Python 3.11.
#[derive(Clone, Debug)]
struct FolderServer {
    root: String,
}

/// Answers every request, in place of a script's own handler.
#[derive(Clone, Debug)]
struct StandIn;

/// `python -m http.server [PORT] [--directory FOLDER]`
pub(super) fn start_module(ctx: &mut GuestContext<'_, '_>) -> Started {
    let argv = ctx.argv();
    let own = argv.iter().skip_while(|arg| *arg != MODULE);
    let port = own.filter_map(|arg| arg.parse().ok()).next().unwrap_or(MODULE_PORT);
    let root = ctx.absolute_path(Flags::scan(&argv).first(&["--directory", "-d"]).unwrap_or("."));

    listen(port, ctx)?;
    ctx.println(&format!("Serving HTTP on 0.0.0.0 port {port} (http://0.0.0.0:{port}/) ..."));
    Ok(Box::new(FolderServer { root }))
}

pub(super) fn start_stand_in(port: u16, ctx: &mut GuestContext<'_, '_>) -> Started {
    let note = format!(
        "this script is not modelled. A placeholder answers every request on port {port} with 200."
    );
    ctx.note_not_modelled(&note);
    ctx.eprintln(&format!("podlab: {note}"));
    listen(port, ctx)?;
    Ok(Box::new(StandIn))
}

fn listen(port: u16, ctx: &mut GuestContext<'_, '_>) -> Result<(), ExitStatus> {
    let listened = ctx.listen(port);
    listened.map_err(|error| fail(&format!("OSError: [Errno {}] {error}", error.number()), ctx))
}

/// The port on which a script seems to listen: the first number in a call such as
/// `HTTPServer(("", 8080), Handler)`, or else the one that it assigns to a variable such as `PORT`
/// or `listenPort`.
pub(super) fn port_in(source: &str) -> Option<u16> {
    let calls = LISTENING.iter().filter_map(|call| Some(source.split_once(call)?.1));
    let mut arguments = calls.map(|rest| rest.split(['\n', ';']).next().unwrap_or(rest)).peekable();
    arguments.peek()?;

    let assignments = source.lines().filter(|line| {
        let name = line.split_once('=').and_then(|(left, _)| left.split_whitespace().last());
        name.is_some_and(|name| {
            name.eq_ignore_ascii_case("port")
                || name.ends_with("Port")
                || name.to_ascii_lowercase().ends_with("_port")
        })
    });
    arguments.chain(assignments).find_map(first_port)
}

/// Parts of addresses are no ports, nor is the backlog of `listen(5)`.
fn first_port(text: &str) -> Option<u16> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '.');
    words.filter_map(|word| word.parse().ok()).find(|port| *port >= 80)
}

impl Guest for StandIn {
    fn serve(&mut self, _: SocketId, _: &HttpRequest, ctx: &mut GuestContext<'_, '_>) -> Reply {
        reply(200, format!("hello from {}\n", ctx.hostname()))
    }
}

impl Guest for FolderServer {
    fn serve(
        &mut self,
        _socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let response = match &*request.method {
            "GET" | "HEAD" => self.get(split_target(&request.path).0, ctx),
            method => error_page(501, &format!("Unsupported method ('{method}')")),
        };

        ctx.eprintln(&format!(
            "{} - - [{}] \"{} {} HTTP/1.1\" {} -",
            request.client_address(),
            format_time(ctx.unix_millis(), "%d/%b/%Y %H:%M:%S"),
            request.method,
            request.path,
            response.status
        ));
        Some((response, LATENCY))
    }
}

impl FolderServer {
    fn get(&self, target: &str, ctx: &mut GuestContext<'_, '_>) -> HttpResponse {
        // Nothing above the root can be named.
        let path = decode_path(target);
        let parts = path::parts("/", &path);
        let file = format!("{}/{}", self.root, parts.join("/"));

        match ctx.read(&file) {
            Ok(bytes) => return HttpResponse::text(200, &*bytes),
            Err(Errno::IsDirectory) if path.ends_with('/') => {}
            Err(Errno::IsDirectory) => {
                return HttpResponse::text(301, "").with_header("Location", &format!("{target}/"));
            }
            Err(Errno::TooLong) => return error_page(500, "The file is too large for podlab"),
            Err(_) => return error_page(404, "File not found"),
        }

        let Ok(view) = ctx.view() else { return error_page(404, "File not found") };
        if let Ok(index) = view.read(&format!("{file}/index.html")) {
            return HttpResponse::text(200, &*index);
        }

        let title = format!("Directory listing for {}", escaped(&path));
        let mut page = format!("<!DOCTYPE HTML>\n<title>{title}</title>\n<h1>{title}</h1>\n<ul>\n");
        for name in view.list(&file).unwrap_or_default() {
            let is_folder =
                matches!(view.find(&format!("{file}/{name}")), Ok(NodeRef::Directory(_)));
            let name = escaped(&name) + if is_folder { "/" } else { "" };
            page += &format!("<li><a href=\"{name}\">{name}</a></li>\n");
        }
        HttpResponse::text(200, page + "</ul>\n")
    }
}

fn error_page(status: u16, message: &str) -> HttpResponse {
    let page = format!(
        "<!DOCTYPE HTML>\n<h1>Error response</h1>\n<p>Error code: {status}</p>\n<p>Message: {}.</p>\n",
        escaped(message)
    );
    HttpResponse::text(status, page)
}

fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}
