//! The settings of `ssh -o`: their names, and the values that each takes.
//!
//! Source: ssh_config(5) and the messages of OpenSSH 9.2.

/// The real settings that [`kind`] does not know.
const OTHERS: &str = "addkeystoagent addressfamily bindaddress bindinterface canonicaldomains \
    canonicalizefallbacklocal canonicalizehostname canonicalizemaxdots canonicalizepermittedcnames \
    casignaturealgorithms certificatefile ciphers clearallforwardings controlmaster controlpath \
    controlpersist dynamicforward enableescapecommandline enablesshkeysign escapechar \
    exitonforwardfailure fingerprinthash forkafterauthentication forwardagent forwardx11 \
    forwardx11timeout forwardx11trusted gatewayports gssapiauthentication gssapiclientidentity \
    gssapidelegatecredentials gssapikexalgorithms gssapikeyexchange gssapirenewalforcesrekey \
    gssapiserveridentity gssapitrustdns hashknownhosts host hostbasedacceptedalgorithms \
    hostbasedauthentication hostkeyalgorithms hostkeyalias identityagent ignoreunknown include \
    ipqos kbdinteractiveauthentication kbdinteractivedevices kexalgorithms knownhostscommand \
    localcommand localforward logverbose macs match nohostauthenticationforlocalhost \
    numberofpasswordprompts permitlocalcommand permitremoteopen pkcs11provider proxycommand \
    proxyjump proxyusefdpass pubkeyacceptedalgorithms rekeylimit remotecommand remoteforward \
    requiredrsasize revokedhostkeys securitykeyprovider sendenv sessiontype setenv \
    streamlocalbindmask streamlocalbindunlink syslogfacility tunnel tunneldevice updatehostkeys \
    verifyhostkeydns visualhostkey xauthlocation";

const LOG_LEVELS: &str = "quiet fatal error info verbose debug debug1 debug2 debug3";

/// The name is in lower case, and so is a value that is one of a few words. `true` and `false` have
/// become `yes` and `no`.
#[derive(Clone, Debug)]
pub(super) struct Setting {
    pub(super) name: String,
    pub(super) value: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// `yes`, `no`, or one of these words.
    Answer(&'static [&'static str]),
    LogLevel,
    Number,
    Port,
    Time,
    Word,
    Words,
}

fn kind(name: &str) -> Option<Kind> {
    Some(match name {
        "batchmode" | "checkhostip" | "compression" | "identitiesonly" => Kind::Answer(&[]),
        "passwordauthentication" | "stdinnull" | "tcpkeepalive" => Kind::Answer(&[]),
        "pubkeyauthentication" => Kind::Answer(&["unbound", "host-bound"]),
        "requesttty" => Kind::Answer(&["auto", "force"]),
        "stricthostkeychecking" => Kind::Answer(&["accept-new", "ask", "off"]),
        "loglevel" => Kind::LogLevel,
        "connectionattempts" | "serveralivecountmax" => Kind::Number,
        "port" => Kind::Port,
        "connecttimeout" | "serveraliveinterval" => Kind::Time,
        "hostname" | "identityfile" | "preferredauthentications" | "user" => Kind::Word,
        "globalknownhostsfile" | "userknownhostsfile" => Kind::Words,
        _ => return None,
    })
}

impl Setting {
    /// `Name=value` or `Name value`. The error is printed as it is.
    pub(super) fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let (typed, rest) = text.split_at(text.find(['=', ' ', '\t']).unwrap_or(text.len()));
        let name = typed.to_lowercase();
        let value = rest.trim_start().strip_prefix('=').unwrap_or(rest).trim_start();
        if value.is_empty() {
            return Err(mistake(&format!("no argument after keyword \"{name}\"")));
        }

        let Some(kind) = kind(&name) else {
            return Err(if is_listed(&name, OTHERS) {
                format!("podlab: ssh -o {typed} is not modelled")
            } else {
                format!("command-line: line 0: Bad configuration option: {name}")
            });
        };

        let unquoted = value.strip_circumfix('"', '"');
        if kind != Kind::Words && unquoted.is_none() && value.contains([' ', '\t']) {
            return Err(mistake(&format!("keyword {name} extra arguments at end of line")));
        }
        let value = checked(unquoted.unwrap_or(value), kind).map_err(|text| mistake(&text))?;
        Ok(Self { name, value })
    }
}

fn checked(value: &str, kind: Kind) -> Result<String, String> {
    let word = value.to_lowercase();
    match kind {
        Kind::Answer(others) => match word.as_str() {
            "yes" | "true" => Ok("yes".to_owned()),
            "no" | "false" => Ok("no".to_owned()),
            other if others.contains(&other) => Ok(word),
            _ => Err(format!("unsupported option \"{value}\".")),
        },
        Kind::LogLevel if is_listed(&word, LOG_LEVELS) => Ok(word),
        Kind::LogLevel => Err(format!("unsupported log level '{value}'")),
        Kind::Number if value.parse::<u32>().is_err() => Err("integer value invalid.".to_owned()),
        Kind::Port if parse_port(value).is_none() => Err(format!("Bad port '{value}'.")),
        Kind::Time if !is_time(&word) => Err("invalid time value.".to_owned()),
        _ => Ok(value.to_owned()),
    }
}

pub(super) fn parse_port(text: &str) -> Option<u16> {
    text.parse().ok().filter(|port| *port > 0)
}

/// `5`, `1m30s` or `none`.
fn is_time(text: &str) -> bool {
    let mut numbers = text.split_terminator(['s', 'm', 'h', 'd', 'w']);
    text == "none" || numbers.all(|number| number.parse::<u32>().is_ok())
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

fn mistake(text: &str) -> String {
    format!("command-line line 0: {text}")
}
