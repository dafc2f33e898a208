//! `agnhost connect`: tries a connection and names the way in which it failed.

use podlab_engine::SimDuration;
use podlab_guest_common::connection::{Connection, Received};
use podlab_guest_common::server::{Started, fail, not_modelled};
use podlab_machine::cri::{HttpRequest, RAW_TCP, UDP};
use podlab_machine::guest::{Guest, GuestContext};
use podlab_machine::kernel::run::Step;
use podlab_pflag::{Args, Text, flags};

use super::dial_error;

#[derive(Clone, Debug)]
struct Connect {
    connection: Connection,
}

flags! {
    pub(super) struct Flags {
        operands: Args,
        protocol: Text,
        timeout: Option<SimDuration>,
        udp_data: Text,
    }
}

pub(super) fn start(flags: &Flags, ctx: &mut GuestContext<'_, '_>) -> Started {
    let target = flags.operands.iter().find_map(|arg| arg.rsplit_once(':'));
    let Some((server, Ok(port))) = target.map(|(server, port)| (server, port.parse())) else {
        return Err(fail("Error: accepts 1 arg(s), received 0", ctx));
    };

    // TCP only connects. UDP has no handshake, so it has to send something and wait.
    let request = match flags.protocol.non_empty().unwrap_or("tcp") {
        "tcp" => None,
        "udp" => Some(HttpRequest::with_protocol(
            port,
            UDP,
            flags.udp_data.non_empty().unwrap_or("hostname").into(),
        )),
        other => return Err(not_modelled(&format!("the protocol {other} is not modelled."), ctx)),
    };

    let mut connection = Connection::new(server, port, RAW_TCP);
    connection.timeout = flags.timeout.unwrap_or(connection.timeout);
    connection.send_request(request, ctx.host, ctx.kernel);
    Ok(Box::new(Connect { connection }))
}

impl Guest for Connect {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        let connection = &mut self.connection;
        let message = match connection.poll(ctx.host, ctx.kernel) {
            Err(waiting) => return Step::until(Some(waiting.deadline)),
            Ok(Ok(_)) => return Step::exit(0),
            Ok(Err(Received::Refused)) => "REFUSED".to_owned(),
            Ok(Err(Received::TimedOut)) => "TIMEOUT".to_owned(),
            Ok(Err(Received::UnknownHost)) => {
                format!("DNS: lookup {}: no such host", connection.name)
            }
            Ok(Err(other)) => {
                format!("OTHER: {}", dial_error(&connection.name, connection.port, &other))
            }
        };
        Step::Exit(fail(&message, ctx))
    }
}
