//! Tests of the CEL libraries, mostly with upstream's examples.

use serde_json::{Value, json};

use crate::cel::{Scope, evaluate, evaluate_condition};

fn assert_all_true(sources: &[&str]) {
    for source in sources {
        assert_eq!(evaluate_condition(source, &Scope::default()), Ok(true), "{source}");
    }
}

fn error_for(source: &str) -> String {
    let message = evaluate(source, &Scope::default()).unwrap_err();
    message.split_once("resulted in error: ").map_or(message.clone(), |(_, why)| why.to_owned())
}

#[test]
fn quantities() {
    assert_all_true(&[
        "quantity('50k').isInteger() && !quantity('50.5').isInteger()",
        "quantity('50000000G').isGreaterThan(quantity('1M')) && quantity('1Gi') == quantity('1024Mi')",
        "quantity('50k').add(20).sub(quantity('1k')).asInteger() == 49020",
        "quantity('1.5').asApproximateFloat() == 1.5 && quantity('-1').sign() == -1",
        "quantity('200M').compareTo(quantity('0.2G')) == 0 && !isQuantity('200K')",
    ]);
    assert_eq!(error_for("quantity('1.5').asInteger() == 1"), "cannot convert value to integer");
    assert_eq!(
        error_for("quantity('five') == quantity('5')").split(' ').next(),
        Some("quantities")
    );
}

#[test]
fn addresses() {
    assert_all_true(&[
        "isIP('::1') && !isIP('127.0.0.256') && !isIP('::ffff:1.2.3.4') && !isIP('fe80::1%eth0') && !isIP('010.0.0.1')",
        "ip.isCanonical('2001:db8::abcd') && !ip.isCanonical('2001:DB8::ABCD')",
        "ip('127.0.0.1').family() == 4 && ip('::1').isLoopback() && ip('::').isUnspecified()",
        "ip('224.0.0.1').isLinkLocalMulticast() && !ip('224.0.1.1').isLinkLocalMulticast()",
        "ip('169.254.169.254').isLinkLocalUnicast() && !ip('fd80::1').isLinkLocalUnicast()",
        "ip('192.168.0.1').isGlobalUnicast() && !ip('255.255.255.255').isGlobalUnicast()",
        "cidr('192.168.0.0/24').containsIP('192.168.0.1') && !cidr('192.168.0.0/24').containsIP(ip('192.168.1.1'))",
        "cidr('192.168.0.0/16').containsCIDR('192.168.10.0/24') && !cidr('192.168.1.0/24').containsCIDR(cidr('192.168.2.0/24'))",
        "cidr('192.168.0.1/24') != cidr('192.168.0.1/24').masked() && cidr('::1/128').prefixLength() == 128",
        "string(cidr('192.168.0.1/24').ip()) == '192.168.0.1' && !isCIDR('192.168.0.0/33')",
    ]);
    assert_eq!(
        error_for("ip('::ffff:1.2.3.4') == ip('::1')"),
        "IPv4-mapped IPv6 address \"::ffff:1.2.3.4\" is not allowed"
    );
}

#[test]
fn urls() {
    assert_all_true(&[
        "isURL('https://user:pass@example.com:80/path?query=val#fragment') && isURL('/absolute-path')",
        "!isURL('https://a:b:c/') && !isURL('../relative-path') && !isURL('')",
        "url('https://[::1]:80/').getHost() == '[::1]:80' && url('https://[::1]:80/').getHostname() == '::1'",
        "url('https://example.com:80/').getPort() == '80' && url('/path').getScheme() == ''",
        "url('https://example.com/path with spaces/').getEscapedPath() == '/path%20with%20spaces/'",
        "url('https://example.com').getEscapedPath() == '' && url('https://example.com/a#b').getEscapedPath() == '/a'",
    ]);
    let query = |source: &str| evaluate(source, &Scope::default());
    let expected: Value = json!({"k1": ["a"], "k2": ["b", "c d"]});
    assert_eq!(query("url('https://example.com/path?k1=a&k2=b&k2=c+d').getQuery()"), Ok(expected));
    assert_eq!(
        error_for("url('https://a:b:c/').getHost()"),
        "URL parse error during conversion from string: parse \"https://a:b:c/\": invalid port \":c\" after host"
    );
}

#[test]
fn versions() {
    assert_all_true(&[
        "semver('1.2.3').major() == 1 && semver('0.1.0-alpha.1').isLessThan(semver('0.1.0'))",
        "semver('1.2.3').compareTo(semver('2.0.0')) == -1 && !isSemver('v1.0') && isSemver('v1.0', true)",
        "semver('v01.01', true) == semver('1.1.0') && !isSemver('Three')",
    ]);
}

#[test]
fn formats() {
    assert_all_true(&[
        "!format.dns1123Label().validate('my-label-name').hasValue()",
        "format.dns1123Label().validate('my.label').hasValue()",
        "!format.dns1123LabelPrefix().validate('my-label-prefix-').hasValue()",
        "format.named('uuid').value().validate('no').value() == ['does not match the UUID format']",
        "!format.named('colour').hasValue() && !format.byte().validate('aGVsbG8=').hasValue()",
        "!format.date().validate('2021-01-01').hasValue() && !format.datetime().validate('2021-01-01T00:00:00Z').hasValue()",
    ]);
}

#[test]
fn lists_and_texts() {
    assert_all_true(&[
        "[1, 2, 3].isSorted() && !['b', 'a'].isSorted() && [].isSorted()",
        "[1, 3].sum() == 4 && [1, 3].min() == 1 && [1, 3].max() == 3",
        "[1, 2, 2, 3].indexOf(2) == 1 && ['a', 'b', 'b', 'c'].lastIndexOf('b') == 2 && [1].indexOf(2) == -1",
        "'abc 123'.find('[0-9]+') == '123' && '123 abc 456'.findAll('[0-9]+') == ['123', '456']",
        "'1 2 3'.findAll('[0-9]', 2) == ['1', '2'] && jsonpatch.escapeKey('a/b~c') == 'a~1b~0c'",
    ]);
    assert_eq!(error_for("[].min() == 1"), "min called on empty list");
}
