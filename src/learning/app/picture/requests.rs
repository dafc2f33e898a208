//! What the picture says about Services and the ways to them.

use podlab_picture::Picture;
use podlab_picture::client::Traffic;
use podlab_picture::entrance::{Acceptance, Entrance, Route};
use podlab_picture::obstacle::{LookupFault, Obstacle};
use podlab_picture::service::Exposure;

use super::ink::Ink;
use super::look::Look;
use super::phrase::Phrase;

const ROUTES_MAX: usize = 3;

/// `accepted by Gateway door`. An Ingress has none.
pub fn gateways(look: &Look<'_>, entrance: &Entrance) -> Option<Phrase> {
    let names = Some(entrance.gateways.join(",")).filter(|names| !names.is_empty())?;
    let by = |text| look.with(text, &[("name", &names)]);
    let refused = look.broken(by("picture-not-accepted"));
    Some(match &entrance.acceptance {
        Acceptance::Accepted => Ink::Muted.say(by("picture-accepted")),
        Acceptance::Open => refused,
        Acceptance::Refused(reason) => {
            let terse = look.broken(format!("Gateway {names}: {reason}"));
            refused.clone().and(Ink::Bad.say(format!("({reason})"))).or(terse).or(refused)
        }
    })
}

/// What is wrong with the DNS servers, as a client has found.
pub fn failed_lookup(picture: &Picture) -> Option<&Obstacle> {
    let mut obstacles = picture.clients().filter_map(|client| client.obstacle.as_ref());
    obstacles.find(|it| matches!(it, Obstacle::Lookup(fault) if *fault != LookupFault::NoSuchName))
}

/// The first few different paths of some routes, each with its requests.
pub fn paths(routes: &[&Route]) -> Vec<(String, Traffic)> {
    let mut shown: Vec<(String, Traffic)> = Vec::new();
    for route in routes {
        let path = if route.path.is_empty() { "*" } else { &route.path };
        let label = route.share.map_or_else(|| path.to_owned(), |share| format!("{path} {share}%"));
        match shown.iter_mut().find(|(other, _)| *other == label) {
            Some((_, traffic)) => traffic.add(route.traffic),
            None => shown.push((label, route.traffic)),
        }
    }
    shown.truncate(ROUTES_MAX);
    shown
}

pub fn exposure(look: &Look<'_>, exposure: &Exposure) -> Option<Phrase> {
    let typed = |type_: &str, value: Phrase| Ink::Muted.say(type_).and(value.clone()).or(value);
    Some(match exposure {
        Exposure::ClusterIp => return None,
        Exposure::Headless => Ink::Muted.say(look.word("picture-headless")),
        Exposure::NodePort(port) => typed("NodePort", Ink::Plain.say(format!(":{port}"))),
        Exposure::LoadBalancer(Some(address)) => typed("LB", Ink::Plain.say(address)),
        Exposure::LoadBalancer(None) => typed("LB", Ink::Busy.say("<pending>")),
        Exposure::ExternalName(name) => typed("CNAME", Ink::Plain.say(name)),
    })
}
