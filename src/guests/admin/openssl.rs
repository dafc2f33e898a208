//! `openssl x509`: the names and dates of a certificate.

use podlab_machine::cri::Certificate;
use podlab_machine::guest::{Context, format_time};

const USAGE: &str = "podlab models only: openssl x509 -in FILE -noout [-subject] [-issuer] [-dates] [-startdate] [-enddate]";

pub(super) fn openssl(context: &mut Context<'_, '_>) -> i32 {
    match x509(context) {
        Ok(text) => {
            context.print(&text);
            0
        }
        Err(text) => {
            context.err.extend_from_slice(format!("{text}\n").as_bytes());
            1
        }
    }
}

fn x509(context: &mut Context<'_, '_>) -> Result<String, String> {
    let args: Vec<&str> = context.argv[1..].iter().map(String::as_str).collect();
    let ["x509", options @ ..] = &args[..] else { return Err(USAGE.into()) };
    let file = options.windows(2).find(|pair| pair[0] == "-in").ok_or(USAGE)?[1];

    let path = context.path(file);
    let pem = context.view().and_then(|view| view.read(&path));
    let pem =
        pem.map_err(|_| format!("Could not open file or uri for loading certificate from {file}"))?;
    let certificate = Certificate::parse_chain(&pem)
        .into_iter()
        .next()
        .ok_or_else(|| format!("Could not read certificate from {file}"))?;

    let date = |name: &str, seconds: i64| {
        format!("{name}={}\n", format_time(seconds * 1_000, "%b %e %H:%M:%S %Y GMT"))
    };
    let start = date("notBefore", certificate.valid.0);
    let end = date("notAfter", certificate.valid.1);
    let field = |option: &&str| match *option {
        "-subject" => Ok(format!("subject={}\n", certificate.subject.replace('=', " = "))),
        "-issuer" => Ok(format!("issuer={}\n", certificate.issuer.replace('=', " = "))),
        "-startdate" => Ok(start.clone()),
        "-enddate" => Ok(end.clone()),
        "-dates" => Ok(format!("{start}{end}")),
        _ => Err(USAGE.to_owned()),
    };

    let text = options
        .iter()
        .filter(|option| !["-in", "-noout", file].contains(option))
        .map(field)
        .collect::<Result<String, _>>()?;
    Ok(if options.contains(&"-noout") { text } else { text + &String::from_utf8_lossy(&pem) })
}
