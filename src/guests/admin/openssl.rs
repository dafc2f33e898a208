//! `openssl x509`: the names and dates of a certificate.

use podlab_machine::cri::Certificate;
use podlab_machine::flags::Flags;
use podlab_machine::guest::{Context, format_time};

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error(
        "podlab models only: openssl x509 -in FILE -noout [-subject] [-issuer] [-dates] [-startdate] [-enddate]"
    )]
    Usage,
    #[error("Could not open file or uri for loading certificate from {0}")]
    Open(String),
    #[error("Could not read certificate from {0}")]
    NoCertificate(String),
}

pub(super) fn openssl(context: &mut Context<'_, '_>) -> i32 {
    match x509(context) {
        Ok(text) => {
            context.print(&text);
            0
        }
        Err(error) => {
            context.err.extend_from_slice(format!("{error}\n").as_bytes());
            1
        }
    }
}

fn x509(context: &mut Context<'_, '_>) -> Result<String, Error> {
    let options = match context.argv {
        [_, subcommand, options @ ..] if subcommand == "x509" => options,
        _ => return Err(Error::Usage),
    };
    let flags = Flags::scan(options);
    let file = flags.first(&["-in"]).ok_or(Error::Usage)?;

    let path = context.path(file);
    let pem = context.view().and_then(|view| view.read(&path));
    let pem = pem.map_err(|_| Error::Open(file.to_owned()))?;
    let chain = Certificate::parse_chain(&pem);
    let certificate = chain.first().ok_or_else(|| Error::NoCertificate(file.to_owned()))?;

    // The fields are printed in the order of their options.
    let (not_before, not_after) = certificate.valid;
    let mut text = String::new();
    for option in
        options.iter().filter(|option| !["-in", "-noout", file].contains(&option.as_str()))
    {
        text += &match option.as_str() {
            "-subject" => format!("subject={}\n", certificate.subject.replace('=', " = ")),
            "-issuer" => format!("issuer={}\n", certificate.issuer.replace('=', " = ")),
            "-startdate" => date("notBefore", not_before),
            "-enddate" => date("notAfter", not_after),
            "-dates" => date("notBefore", not_before) + &date("notAfter", not_after),
            _ => return Err(Error::Usage),
        };
    }

    if !flags.has("-noout") {
        text += &String::from_utf8_lossy(&pem);
    }
    Ok(text)
}

fn date(name: &str, unix_seconds: i64) -> String {
    format!("{name}={}\n", format_time(unix_seconds * 1_000, "%b %e %H:%M:%S %Y GMT"))
}
