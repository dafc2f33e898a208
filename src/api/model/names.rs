//! Syntax validation of names, keys and values, with the API server's error messages.
//!
//! Models `pkg/util/validation` and `pkg/api/validate/content` of apimachinery v1.36. Every check
//! returns a list of error messages, empty if the value is valid. Upstream's messages measure names
//! in "characters" and label keys and values in "bytes"; both count bytes.

const DNS1123_LABEL: &str = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
const DNS1123_SUBDOMAIN: &str = r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";
const DNS1035_LABEL: &str = "[a-z]([-a-z0-9]*[a-z0-9])?";
const LABEL_KEY: &str = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";

/// Longest DNS label (RFC 1123), label key name and label value, in bytes.
pub const LABEL_LENGTH_MAX: usize = 63;
/// Longest DNS subdomain (RFC 1123), in bytes.
pub const SUBDOMAIN_LENGTH_MAX: usize = 253;
/// Longest name of a port (RFC 6335), in bytes.
pub(crate) const PORT_NAME_LENGTH_MAX: usize = 15;

/// Names of Namespaces, containers, volumes: a DNS label of RFC 1123.
#[must_use]
pub fn dns1123_label(value: &str) -> Vec<String> {
    let mut errors = too_long(value, LABEL_LENGTH_MAX, "characters");
    if !is_dns_label(value) {
        errors.push(if is_subdomain(value) {
            "must not contain dots".into()
        } else {
            regex_error(
                "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or \
                     '-', and must start and end with an alphanumeric character",
                DNS1123_LABEL,
                &["my-name", "123-abc"],
            )
        });
    }
    errors
}

/// Names of most objects: a DNS subdomain of RFC 1123.
#[must_use]
pub fn dns1123_subdomain(value: &str) -> Vec<String> {
    subdomain(value, "characters")
}

/// Names of Services before v1.36, and of anything that becomes an old DNS label (RFC 1035).
#[must_use]
pub fn dns1035_label(value: &str) -> Vec<String> {
    let mut errors = too_long(value, LABEL_LENGTH_MAX, "characters");
    if !is_dns_label(value) || !value.starts_with(|first: char| first.is_ascii_lowercase()) {
        errors.push(regex_error(
            "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start \
                 with an alphabetic character, and end with an alphanumeric character",
            DNS1035_LABEL,
            &["my-name", "abc-123"],
        ));
    }
    errors
}

/// Wildcard hosts of Ingress rules: `*.example.com`.
#[must_use]
pub fn wildcard_dns1123_subdomain(value: &str) -> Vec<String> {
    let mut errors = too_long(value, SUBDOMAIN_LENGTH_MAX, "characters");
    if !value.strip_prefix("*.").is_some_and(is_subdomain) {
        errors.push(regex_error(
            "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS \
                 subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and \
                 end with an alphanumeric character",
            &format!(r"\*\.{DNS1123_SUBDOMAIN}"),
            &["*.example.com"],
        ));
    }
    errors
}

/// Keys of labels and annotations, names of resources and taints ("qualified names"): an optional
/// prefix and a name.
#[must_use]
pub fn label_key(value: &str) -> Vec<String> {
    let mut errors = Vec::new();
    let name = match value.split('/').collect::<Vec<_>>()[..] {
        [name] => name,
        ["", name] => {
            errors.push("prefix part must be non-empty".into());
            name
        }
        [prefix, name] => {
            errors.extend(
                subdomain(prefix, "bytes").iter().map(|message| format!("prefix part {message}")),
            );
            name
        }
        _ => {
            return vec![format!(
                "a valid label key {} with an optional DNS subdomain prefix and '/' (e.g. \
                         'example.com/MyName')",
                label_key_format_error()
            )];
        }
    };

    if name.is_empty() {
        errors.push("name part must be non-empty".into());
    }
    errors.extend(
        too_long(name, LABEL_LENGTH_MAX, "bytes")
            .iter()
            .map(|message| format!("name part {message}")),
    );
    if !is_label_text(name) {
        errors.push(format!("name part {}", label_key_format_error()));
    }
    errors
}

fn label_key_format_error() -> String {
    let message = "must consist of alphanumeric characters, '-', '_' or '.', and must start and \
         end with an alphanumeric character";
    regex_error(message, LABEL_KEY, &["MyName", "my.name", "123-abc"])
}

/// Values of labels; empty is fine.
#[must_use]
pub fn label_value(value: &str) -> Vec<String> {
    let mut errors = too_long(value, LABEL_LENGTH_MAX, "bytes");
    if !value.is_empty() && !is_label_text(value) {
        errors.push(regex_error(
            "a valid label must be an empty string or consist of alphanumeric characters, '-', \
                 '_' or '.', and must start and end with an alphanumeric character",
            &format!("({LABEL_KEY})?"),
            &["MyValue", "my_value", "12345"],
        ));
    }
    errors
}

/// Names of environment variables, as relaxed since v1.34: any printable ASCII but `=`.
#[must_use]
pub fn env_var_name(value: &str) -> Vec<String> {
    let mut errors = Vec::new();
    if value.is_empty() {
        errors.push("environment variable name must be non-empty".into());
    }
    if !value.bytes().all(|byte| matches!(byte, b' '..=b'~') && byte != b'=') {
        let message = "a valid environment variable name must consist only of printable ASCII \
             characters other than '='";
        errors.push(message.into());
    }
    errors
}

/// Keys of ConfigMaps and Secrets: they become file names.
#[must_use]
pub fn config_map_key(value: &str) -> Vec<String> {
    let mut errors = too_long(value, SUBDOMAIN_LENGTH_MAX, "characters");
    if value.is_empty() || !value.bytes().all(is_label_byte) {
        errors.push(regex_error(
            "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
            "[-._a-zA-Z0-9]+",
            &["key.name", "KEY_NAME", "key-name"],
        ));
    }

    // Names that begin with `..` are those of the kubelet's own entries in a volume.
    match value {
        "." | ".." => errors.push(format!("must not be '{value}'")),
        _ if value.starts_with("..") => errors.push("must not start with '..'".into()),
        _ => {}
    }
    errors
}

/// Names that end up in a URL and have no other rule (roles, bindings).
#[must_use]
pub fn path_segment_name(value: &str) -> Vec<String> {
    if matches!(value, "." | "..") {
        return vec![format!("may not be '{value}'")];
    }
    let forbidden = ["/", "%"].into_iter().filter(|part| value.contains(part));
    forbidden.map(|part| format!("may not contain '{part}'")).collect()
}

/// Source: `validation.IsValidIP`.
#[must_use]
pub fn ip(value: &str) -> Vec<String> {
    let is_valid = value.parse::<std::net::IpAddr>().is_ok();
    if is_valid {
        Vec::new()
    } else {
        vec!["must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)".into()]
    }
}

/// Rejects special addresses that other hosts cannot reach. Source:
/// `validation.ValidateEndpointIP`, `ValidateNonSpecialIP`.
#[must_use]
pub fn endpoint_ip(value: &str) -> Vec<String> {
    let Ok(address) = value.parse::<std::net::IpAddr>() else { return ip(value) };
    let (is_link_local, is_link_local_multicast) = match address {
        std::net::IpAddr::V4(ip) => (ip.is_link_local(), ip.octets()[..3] == [224, 0, 0]),
        std::net::IpAddr::V6(ip) => {
            (ip.is_unicast_link_local(), ip.segments()[0] & 0xff0f == 0xff02)
        }
    };

    if address.is_unspecified() {
        vec![format!("may not be unspecified ({value})")]
    } else if address.is_loopback() {
        vec!["may not be in the loopback range (127.0.0.0/8, ::1/128)".into()]
    } else if is_link_local {
        vec!["may not be in the link-local range (169.254.0.0/16, fe80::/10)".into()]
    } else if is_link_local_multicast {
        vec!["may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)".into()]
    } else {
        Vec::new()
    }
}

/// Source: `validation.IsValidCIDR`.
#[must_use]
pub fn cidr(value: &str) -> Vec<String> {
    let is_valid = value.parse::<ipnet::IpNet>().is_ok();
    if is_valid {
        Vec::new()
    } else {
        vec!["must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)".into()]
    }
}

/// Names of headers. Source: `validation.IsHTTPHeaderName`.
#[must_use]
pub fn http_header(value: &str) -> Vec<String> {
    if !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') {
        return Vec::new();
    }
    let message = "a valid HTTP header must consist of alphanumeric characters or '-'";
    vec![regex_error(message, "[-A-Za-z0-9]+", &["X-Header-Name"])]
}

/// Names of ports of containers and Services.
#[must_use]
pub fn port_name(value: &str) -> Vec<String> {
    let mut errors = too_long(value, PORT_NAME_LENGTH_MAX, "characters");
    if value.is_empty() || !value.bytes().all(is_dns_label_byte) {
        errors
            .push("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)".into());
    }
    // Without a letter, a name could be taken for a port number.
    if !value.bytes().any(|byte| byte.is_ascii_lowercase()) {
        errors.push("must contain at least one letter (a-z)".into());
    }
    if value.contains("--") {
        errors.push("must not contain consecutive hyphens".into());
    }
    if value.starts_with('-') || value.ends_with('-') {
        errors.push("must not begin or end with a hyphen".into());
    }
    errors
}

#[must_use]
pub fn port_number(port: i64) -> Vec<String> {
    in_range(port, 1, 65535)
}

/// Both bounds are inclusive.
#[must_use]
pub fn in_range(value: i64, low: i64, high: i64) -> Vec<String> {
    if (low..=high).contains(&value) {
        Vec::new()
    } else {
        vec![format!("must be between {low} and {high}, inclusive")]
    }
}

/// A percentage such as `25%`, as in rolling updates.
#[must_use]
pub fn percent(value: &str) -> Vec<String> {
    let digits = value.strip_suffix('%').unwrap_or_default();
    if !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Vec::new();
    }
    let message = "a valid percent string must be a numeric string followed by an ending '%'";
    vec![regex_error(message, "[0-9]+%", &["1%", "93%"])]
}

/// Prepares a `generateName` for validation: a trailing dash is allowed, since a suffix follows.
#[must_use]
pub fn mask_trailing_dash(prefix: &str) -> String {
    match prefix.strip_suffix('-') {
        // Upstream swaps the last two characters for an `a`.
        Some(rest) if !rest.is_empty() => {
            let shorter = rest.char_indices().next_back().map_or(0, |(at, _)| at);
            format!("{}a", rest.get(..shorter).unwrap_or_default())
        }
        _ => prefix.to_owned(),
    }
}

fn subdomain(value: &str, unit: &str) -> Vec<String> {
    let mut errors = too_long(value, SUBDOMAIN_LENGTH_MAX, unit);
    if !is_subdomain(value) {
        errors.push(regex_error(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, \
                 '-' or '.', and must start and end with an alphanumeric character",
            DNS1123_SUBDOMAIN,
            &["example.com"],
        ));
    }
    errors
}

fn too_long(value: &str, length_max: usize, unit: &str) -> Vec<String> {
    let long = value.len() > length_max;
    long.then(|| format!("must be no more than {length_max} {unit}")).into_iter().collect()
}

/// Formats the message like `validation.RegexError`.
fn regex_error(message: &str, regex: &str, examples: &[&str]) -> String {
    let examples: Vec<_> = examples.iter().map(|example| format!("'{example}', ")).collect();
    format!("{message} (e.g. {}regex used for validation is '{regex}')", examples.join(" or "))
}

/// One pass over the bytes, since every object has such a name.
fn is_subdomain(value: &str) -> bool {
    let mut previous = b'.';
    for byte in value.bytes() {
        match byte {
            b'a'..=b'z' | b'0'..=b'9' => {}
            b'-' if previous != b'.' => {}
            b'.' if previous != b'.' && previous != b'-' => {}
            _ => return false,
        }
        previous = byte;
    }
    previous != b'.' && previous != b'-'
}

fn is_dns_label(value: &str) -> bool {
    first_and_last_match(value, |byte| byte != b'-') && value.bytes().all(is_dns_label_byte)
}

fn is_dns_label_byte(byte: u8) -> bool {
    byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-'
}

fn is_label_text(value: &str) -> bool {
    first_and_last_match(value, |byte| byte.is_ascii_alphanumeric())
        && value.bytes().all(is_label_byte)
}

fn is_label_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.')
}

/// False for the empty string.
fn first_and_last_match(value: &str, passes: impl Fn(u8) -> bool) -> bool {
    let bytes = value.as_bytes();
    bytes.first().is_some_and(|&first| passes(first))
        && bytes.last().is_some_and(|&last| passes(last))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_match_the_api_server() {
        assert_eq!(
            dns1123_subdomain("My_App"),
            [
                "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
            ]
        );
        assert_eq!(
            dns1123_label("a_b"),
            [
                "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
            ]
        );
        assert_eq!(
            label_value("-x"),
            [
                "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')"
            ]
        );
        assert_eq!(dns1123_label("a.b"), ["must not contain dots"]);
        assert_eq!(dns1123_label(&"a".repeat(64)), ["must be no more than 63 characters"]);
        assert_eq!(label_value(&"a".repeat(64)), ["must be no more than 63 bytes"]);
        assert_eq!(path_segment_name("a/b%"), ["may not contain '/'", "may not contain '%'"]);
        assert_eq!(port_number(0), ["must be between 1 and 65535, inclusive"]);
    }

    #[test]
    fn keys_have_an_optional_prefix() {
        assert!(label_key("app").is_empty());
        assert!(label_key("app.kubernetes.io/name").is_empty());
        assert_eq!(label_key("/a"), ["prefix part must be non-empty"]);
        assert_eq!(label_key("").len(), 2);
        assert!(label_key("a/b/c")[0].starts_with("a valid label key must consist of"));
        assert!(label_key("A/b")[0].starts_with("prefix part a lowercase RFC 1123 subdomain"));
    }

    #[test]
    fn good_names_pass() {
        for errors in [
            dns1123_label("a-1"),
            dns1123_subdomain("a.b-c.9"),
            dns1035_label("a1"),
            label_value(""),
            label_value("A_b.c"),
            env_var_name("MY VAR-1"),
            config_map_key("app.properties"),
            port_name("http-2"),
            percent("25%"),
            path_segment_name("system:node"),
            wildcard_dns1123_subdomain("*.example.com"),
        ] {
            assert_eq!(errors, Vec::<String>::new());
        }
        assert_eq!(dns1035_label("1a").len(), 1);
        assert_eq!(mask_trailing_dash("web-"), "wea");
    }

    #[test]
    fn of_multicast_addresses_only_link_local_ones_are_refused() {
        assert_eq!(endpoint_ip("224.0.0.1").len(), 1);
        assert_eq!(endpoint_ip("ff02::1").len(), 1);
        assert!(endpoint_ip("239.1.1.1").is_empty());
        assert_eq!(endpoint_ip("0.0.0.0"), ["may not be unspecified (0.0.0.0)"]);
    }
}
