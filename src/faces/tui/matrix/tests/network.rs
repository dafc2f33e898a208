//! NetworkPolicies and DNS, and what the picture says of them.

use insta::assert_snapshot;

use podlab_model::{Kind, ObjectKey};
use podlab_picture::{Options, Show};
use podlab_scenario::Language;
use podlab_test_macros::slow;

use super::{LARGE, in_all_panes, lesson, play, read, seen, showing};

fn symptoms() -> Options {
    Options { symptoms_only: true, ..Options::default() }
}

#[slow]
#[test]
fn a_policy_is_a_gate_that_names_whom_it_drops() {
    let commands = ["sed -i s/nobody-yet/api/ db.yaml", "kubectl apply -f db.yaml", "wait 8s"];
    let mut run = lesson("lock-the-network", &commands);
    assert_snapshot!("gate", in_all_panes(&run, &Options::default()));

    for kind in [Kind::Pod, Kind::NetworkPolicy] {
        let veil = vec![ObjectKey::new(kind, "default", "db")];
        let hidden = seen(&run, &Options { veil, ..Options::default() }, LARGE);
        assert!(!hidden.contains("olicy"), "{hidden}");
    }

    play(&mut run, &["kubectl apply -f api.yaml", "wait 12s"]);
    assert_snapshot!("lookup-dropped", in_all_panes(&run, &Options::default()));
    for hidden in [seen(&run, &symptoms(), LARGE), read(&run, &symptoms(), Language::English)] {
        assert!(["olicy", "netpol", "DNS"].iter().all(|it| !hidden.contains(it)), "{hidden}");
    }

    play(&mut run, &["kubectl apply -f dns.yaml", "wait 12s"]);
    assert_snapshot!("gates", seen(&run, &Options::default(), LARGE));
    let readings = Language::ALL.map(|language| read(&run, &Options::default(), language));
    assert_snapshot!("gates-read", readings.join("\n\n"));
}

#[slow]
#[test]
fn the_dns_servers_are_drawn_on_request_and_when_lookups_fail() {
    let mut run = lesson("corefile", &["wait 3s"]);
    assert!(!seen(&run, &Options::default(), LARGE).contains("kube-dns"));
    assert_snapshot!("dns", in_all_panes(&run, &showing(Show { dns: true, ..Show::default() })));

    play(&mut run, &["kubectl scale deployment coredns -n kube-system --replicas=0", "wait 20s"]);
    assert_snapshot!("no-dns", seen(&run, &Options::default(), LARGE));
    let hidden = seen(&run, &symptoms(), LARGE);
    assert!(!hidden.to_lowercase().contains("dns"), "{hidden}");
}

#[slow]
#[test]
fn an_overloaded_dns_server_is_drawn() {
    let run = lesson("dns-outage", &["wait 15s"]);
    assert_snapshot!("dns-outage", in_all_panes(&run, &Options::default()));
}

#[slow]
#[test]
fn the_lab_shows_its_masters_its_quota_and_its_calls_in_every_pane() {
    let options = showing(Show { calls: true, overview: true, ..Show::default() });
    let mut run = lesson("lab", &[]);
    for size in [super::LARGE, super::SMALL, super::LOW] {
        let shown = super::seen(&run, &options, size);
        assert!(
            shown.contains("control plane")
                && ["pods 4 of 8", "pods 4/8"].iter().any(|it| shown.contains(it)),
            "{shown}"
        );
        assert_eq!(shown.matches("→ db").count() + shown.matches("calls db").count(), 2, "{shown}");
    }

    super::play(&mut run, &["kubectl scale statefulset db --replicas=0", "sleep 10"]);
    for size in [super::LARGE, super::SMALL] {
        let shown = super::seen(&run, &options, size);
        assert!(shown.contains("→ db ✘") || shown.contains("calls ✘ db"), "{shown}");
    }
}
