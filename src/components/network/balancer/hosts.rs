//! Host name matching for Ingress and Gateway rules: an exact name beats a wildcard, which beats a
//! rule without a host.

/// Ranks a match: 3 for the exact name, 2 for a wildcard, 1 for a rule without a host. With
/// `multi_label` a wildcard matches any number of labels, as in a Gateway; otherwise one, as in an
/// Ingress.
#[must_use]
pub(super) fn rank(rule: Option<&str>, host: &str, multi_label: bool) -> Option<u8> {
    // The `Host` header may carry a port, which rules ignore.
    let host = host.split(':').next().unwrap_or(host);
    match rule.filter(|rule| !rule.is_empty() && *rule != "*") {
        None => Some(1),
        Some(rule) if rule.eq_ignore_ascii_case(host) => Some(3),
        Some(rule) => {
            let wanted = rule.strip_prefix("*.")?;
            let mut suffixes = host.match_indices('.').map(|(at, _)| &host[at + 1..]);
            let is_match = if multi_label {
                suffixes.any(|rest| rest == wanted)
            } else {
                suffixes.next() == Some(wanted)
            };
            is_match.then_some(2)
        }
    }
}

/// Whether any name matches the host, exactly or by a single-label wildcard.
#[must_use]
pub(super) fn any_matches<'a>(mut names: impl Iterator<Item = &'a String>, host: &str) -> bool {
    names.any(|name| rank(Some(name), host, false).is_some_and(|rank| rank > 1))
}

/// The host names that a listener and a route share; `None` if there are none. An empty list
/// matches every host.
/// Source: Gateway API, `HTTPRouteSpec.Hostnames`.
#[must_use]
pub(super) fn intersection(listener: Option<&str>, route: &[String]) -> Option<Vec<String>> {
    let Some(listener) = listener.filter(|name| !name.is_empty()) else {
        return Some(route.to_vec());
    };
    if route.is_empty() {
        return Some(vec![listener.to_owned()]);
    }

    let found: Vec<String> =
        route.iter().filter_map(|name| narrower(listener, name)).map(str::to_owned).collect();
    (!found.is_empty()).then_some(found)
}

/// The more specific of two names, if one covers the other.
fn narrower<'a>(listener: &'a str, name: &'a str) -> Option<&'a str> {
    if name == listener || name.starts_with("*.") && rank(Some(name), listener, true).is_some() {
        return Some(listener);
    }
    let is_below =
        listener.starts_with("*.") && name.trim_start_matches("*.").ends_with(&listener[1..]);
    is_below.then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wildcards_stand_for_one_label_in_an_ingress_and_for_many_in_a_gateway() {
        assert_eq!(rank(Some("a.shop.example"), "a.shop.example:80", false), Some(3));
        assert_eq!(rank(Some("*.shop.example"), "a.shop.example", false), Some(2));
        assert_eq!(rank(Some("*.shop.example"), "a.b.shop.example", false), None);
        assert_eq!(rank(Some("*.shop.example"), "a.b.shop.example", true), Some(2));
        assert_eq!(rank(Some("*.shop.example"), "shop.example", true), None);
        assert_eq!(rank(None, "any", false), Some(1));
    }

    #[test]
    fn a_route_serves_what_it_shares_with_its_listener() {
        let names = |all: &[&str]| all.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        assert_eq!(intersection(None, &names(&["a.example"])), Some(names(&["a.example"])));
        assert_eq!(
            intersection(Some("*.example"), &names(&["a.example", "b.test"])),
            Some(names(&["a.example"]))
        );
        assert_eq!(
            intersection(Some("a.example"), &names(&["*.example"])),
            Some(names(&["a.example"]))
        );
        assert_eq!(intersection(Some("a.example"), &names(&["b.example"])), None);
        assert_eq!(intersection(Some("a.example"), &[]), Some(names(&["a.example"])));
    }
}
