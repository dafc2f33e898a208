//! WordPress as far as it shows whether its database works: the installation keeps the title of the
//! site in MySQL.

use podlab_engine::SimDuration;
use podlab_guest_common::calls::Calls;
use podlab_guest_common::server::{LATENCY, log_request};
use podlab_guest_sql::mysql::lexer::quote;
use podlab_guest_sql::mysql::protocol::{
    Answer, ClientSession, Command, PORT, PROTOCOL, Response, decode,
};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::guest::{Guest, GuestContext, Reply};
use podlab_machine::http::parameter;
use podlab_machine::kernel::environment::Variables;
use podlab_machine::kernel::run::Step;

/// PHP's `default_socket_timeout`.
const TIMEOUT: SimDuration = SimDuration::from_secs(60);
const INSTALLER: &str = "/wp-admin/install.php";
const FORM: &str = r#"<form method="post" action="?step=2">Site Title <input name="weblog_title"> <button>Install WordPress</button></form>"#;
/// Errors of MySQL.
const NO_DATABASE: u16 = 1049;
const TABLE_EXISTS: u16 = 1050;
const NO_TABLE: u16 = 1146;

#[derive(Clone, Debug, Default)]
pub(super) struct Wordpress {
    calls: Calls<(SocketId, HttpRequest)>,
}

impl Guest for Wordpress {
    fn serve(
        &mut self,
        socket: SocketId,
        request: &HttpRequest,
        ctx: &mut GuestContext<'_, '_>,
    ) -> Reply {
        let env = ctx.env();
        let is_old = is_old_image(ctx);
        let user = setting(&env, "USER", if is_old { "root" } else { "example username" });
        let session = ClientSession {
            user,
            password: setting(&env, "PASSWORD", ""),
            database: setting(&env, "NAME", "wordpress"),
            transaction: None,
        };

        // Each page makes one query, and its result or error decides what the page shows.
        let sql = if !request.path.starts_with(INSTALLER) {
            "SELECT option_value FROM wp_options WHERE option_name = 'blogname'".to_owned()
        } else if is_installing(request) {
            format!(
                "CREATE TABLE wp_options AS SELECT concat('blogname') AS option_name, concat({}) AS option_value",
                quote(&parameter(request, "weblog_title"))
            )
        } else if is_old {
            format!("CREATE DATABASE IF NOT EXISTS `{}`", session.database)
        } else {
            "SELECT 1 FROM wp_options".to_owned()
        };

        let address = setting(&env, "HOST", "mysql");
        let (server, port) = address.split_once(':').unwrap_or((&address, ""));
        let query = HttpRequest::with_protocol(
            port.parse().unwrap_or(PORT),
            PROTOCOL,
            session.encode(&Command::Query(sql)),
        );
        self.calls.start(server, query, TIMEOUT, (socket, request.clone()), ctx);
        None
    }

    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        while let Some(((socket, request), result)) = self.calls.next_done(ctx) {
            // A failed connection gives no bytes, which decode to an error of the client.
            let bytes = result.map(|response| response.body).unwrap_or_default();
            let response = render(&request, decode(&bytes), is_old_image(ctx));
            log_request(&request, response.status, ctx);
            ctx.kernel.respond(socket, response, LATENCY);
        }
        Step::until(self.calls.deadline)
    }
}

fn setting(env: &Variables, name: &str, default: &str) -> String {
    env.get(&format!("WORDPRESS_DB_{name}")).map_or(default, String::as_str).to_owned()
}

/// Before 5.7 the image connected as root and created its database.
fn is_old_image(ctx: &GuestContext<'_, '_>) -> bool {
    ctx.env().get("WORDPRESS_VERSION").is_some_and(|version| version.as_str() < "5.7")
}

fn is_installing(request: &HttpRequest) -> bool {
    parameter(request, "step") == "2"
}

fn render(request: &HttpRequest, response: Response, creates_database: bool) -> HttpResponse {
    let result = response.map(|(_, answer)| answer).map_err(|error| error.code);
    match (request.path.starts_with(INSTALLER), result) {
        (true, Ok(Answer::Rows(_)) | Err(TABLE_EXISTS)) => installer("Already Installed", ""),
        (true, Ok(_)) if is_installing(request) => {
            installer("Success!", r#"<a href="/">Visit Site</a>"#)
        }
        (true, Ok(_) | Err(NO_TABLE)) => installer("Welcome", FORM),
        (false, Ok(Answer::Rows(set))) => {
            let title =
                set.rows.into_iter().flatten().flatten().collect::<String>().replace('<', "&lt;");
            page(200, &title, &title, "<p>podlab's WordPress keeps only its title.</p>")
        }
        (false, Err(code)) if code == NO_TABLE || code == NO_DATABASE && creates_database => {
            HttpResponse::text(302, "").with_header("Location", INSTALLER)
        }
        _ => page(500, "Database Error", "Error establishing a database connection", ""),
    }
}

fn installer(heading: &str, rest: &str) -> HttpResponse {
    page(200, "WordPress &rsaquo; Installation", heading, rest)
}

fn page(status: u16, title: &str, heading: &str, rest: &str) -> HttpResponse {
    HttpResponse::text(
        status,
        format!("<!DOCTYPE html>\n<title>{title}</title>\n<h1>{heading}</h1>\n{rest}\n"),
    )
    .with_header("Content-Type", "text/html; charset=utf-8")
}
