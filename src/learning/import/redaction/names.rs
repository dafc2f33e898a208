//! What a name tells: whether a person has chosen it, and what its setting holds.

/// A name that contains one of these names a credential.
const CREDENTIAL_PARTS: &str = "pass pwd secret token cred auth bearer cookie licen private signat";
/// So does one that has one of these as a word.
const CREDENTIAL_WORDS: &str = "pw psw psk pin otp totp mfa salt pepper seed sig sas cvv code";
/// These are directives of nginx, which name where a request goes.
const PASSING_ON: &str = "proxy_pass fastcgi_pass grpc_pass uwsgi_pass";

// The last word of a name says most: `TOKEN_FILE` is a file.
const HOST_ENDINGS: &str = "host hostname server service svc addr address upstream";
const AMOUNT_ENDINGS: &str = "port ports timeout interval delay period seconds ms millis ttl size \
    bytes limit count length max min replicas workers threads connections uid gid revision weight";
const OTHER_ENDINGS: &str =
    "name namespace ref file path dir url uri method type mode kind class enabled level policy";

/// What a setting holds, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Holds {
    Credential,
    /// It follows an option like `-p`, which is a password to some programs and a port to others.
    CredentialOrNumber,
    Host,
    Amount,
    Anything,
}

impl Holds {
    pub(crate) fn by_name(name: &str) -> Self {
        let words: Vec<String> = words(name).map(str::to_ascii_lowercase).collect();
        let ends_in = |endings: &str| words.last().is_some_and(|last| is_among(last, endings));
        let is_credential = |word: &String| {
            CREDENTIAL_PARTS.split(' ').any(|part| word.contains(part))
                || is_among(word, CREDENTIAL_WORDS)
                || word.trim_end_matches('s').ends_with("key")
        };

        if matches!(name, "-p" | "-P" | "-a" | "-w") {
            Self::CredentialOrNumber
        } else if ends_in(HOST_ENDINGS) || is_among(name, PASSING_ON) {
            Self::Host
        } else if ends_in(AMOUNT_ENDINGS) {
            Self::Amount
        } else if !ends_in(OTHER_ENDINGS) && words.iter().any(is_credential) {
            Self::Credential
        } else {
            Self::Anything
        }
    }

    pub(crate) fn may_be_credential(self) -> bool {
        matches!(self, Self::Credential | Self::CredentialOrNumber)
    }
}

pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// `dbURL2_name` has `db`, `URL`, `2` and `name`.
fn words(name: &str) -> impl Iterator<Item = &str> {
    let go_together = |left: &u8, right: &u8| {
        left.is_ascii_digit() == right.is_ascii_digit()
            && !(left.is_ascii_lowercase() && right.is_ascii_uppercase())
    };
    let parts = name.split(|it: char| !it.is_ascii_alphanumeric());
    parts
        .flat_map(move |part| part.as_bytes().chunk_by(go_together))
        .filter_map(|word| str::from_utf8(word).ok())
}

/// Whether it reads like words, as `maxRetries`, `LOG4J_OPTS` and `ca.crt` do and tokens do not.
pub(super) fn reads_like_words(name: &str) -> bool {
    let is_word = |word: &str| {
        let consonants = word.split(|it: char| "aeiouyAEIOUY".contains(it)).map(str::len);
        let capitals = word.bytes().filter(u8::is_ascii_uppercase).count();
        match word.parse::<u128>() {
            Ok(_) => word.len() <= 4,
            // After an abbreviation, as in `HTTPProxy`, a whole word follows.
            Err(_) if (2..word.len()).contains(&capitals) && word.len() - capitals < 2 => {
                word.ends_with('s') || word.ends_with("Pv")
            }
            Err(_) => word.len() <= 24 && consonants.max() <= Some(7),
        }
    };
    let is_part = |part: &str| {
        let count = words(part).count();
        let numbers = words(part).filter(|word| word.starts_with(|it: char| it.is_ascii_digit()));
        let is_led_by_digit = part.len() > 8 && part.starts_with(|it: char| it.is_ascii_digit());

        !is_led_by_digit
            && words(part).all(is_word)
            && numbers.count() <= 1
            && (count <= 3 || part.len() >= count * 4)
    };

    name.is_ascii() && name.split(|it: char| !it.is_ascii_alphanumeric()).all(is_part)
}

/// Whether it can be the name of a variable, an option or a setting in a file.
pub(super) fn is_setting_name(name: &str) -> bool {
    name.trim_start_matches(['-', '_']).starts_with(|first: char| first.is_ascii_alphabetic())
        && name.chars().all(|it| it.is_ascii_alphanumeric() || "_-.".contains(it))
        && reads_like_words(name)
}
