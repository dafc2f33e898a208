//! An Event about a Pod is the same whether its recorder sends the compact form or the API's type.

use podlab_model::Meta;
use podlab_model::pod_event::{Api, PodEvent, Report, Text, event_name};

use super::*;
use crate::pack_queue::KEYS_MIN;

/// The answers to the creation and to a patch of the count, and what a watch gets; with
/// `managedFields`.
fn outcomes(mut cluster: Standalone, name: &str, body: Body) -> Vec<String> {
    let request = |verb, name| {
        let mut request = Standalone::request(verb, Kind::Event, "default", name);
        request.options.managed_fields = true;
        request
    };
    let mut watch = request(Verb::Watch, "");
    watch.options.resource_version = Some(cluster.revision().0);
    cluster.call(watch).unwrap();
    let count = Body::Patch(PatchType::Strategic, json!({"count": 2}));
    let requests = [request(Verb::Create, name).body(body), request(Verb::Patch, name).body(count)];
    let answer = |outcome: Outcome| {
        outcome
            .map_or_else(|status| status.message, |it| it.object().unwrap().to_value().to_string())
    };
    let mut outcomes = Vec::from(requests.map(|request| answer(cluster.call(request))));
    outcomes.extend(
        cluster
            .take_watched()
            .iter()
            .flat_map(|(_, events)| events)
            .map(|it| it.object.to_value().to_string()),
    );
    outcomes.push(format!("{:?} {:?}", cluster.store().backend(), cluster.trace().iter().last()));
    outcomes
}

#[test]
fn both_forms_are_stored_and_refused_alike() {
    let mut cluster = cluster();
    let pods =
        ["web".to_owned(), "x".repeat(250)].map(|name| object(create(&mut cluster, pod(&name))));
    for number in cluster.store().key_count()..KEYS_MIN {
        let lease = json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": format!("l{number}")}});
        create(&mut cluster, lease).unwrap();
    }
    let now = SimTime::from_micros(3_500_000);
    cluster.advance(now);
    let core = Api::Core { count: 1, first_at: now };
    let series = Api::Events { action: "Binding" };
    let long = "x".repeat(1_025);
    let cases = [
        (&pods[0], &core, "機房", "\"message\":\"機房\""),
        (&pods[0], &series, "bound", "\"action\":\"Binding\""),
        (&pods[0], &series, &long, "can have at most 1024 characters"),
        (&pods[1], &core, "started", "must be no more than 253"),
    ];
    for (about, api, message, expected) in cases {
        let text = Text::new("spec.containers{app}", "Started", message);
        let source = "kubelet".into();
        let host = "node-1".into();
        let report = Report {
            source,
            host,
            nanos: 0x1887_c5f2,
            at: now,
            is_warning: false,
            api: api.clone(),
            text,
        };
        let pod = about.get::<podlab_model::Pod>().unwrap().metadata.compact().unwrap().clone();
        let name = event_name(pod.name(), report.nanos);
        let event = PodEvent { pod, report };
        let plain = outcomes(cluster.clone(), &name, Body::Object(event.to_event().into()));
        assert!(plain[0].contains(expected), "{}", plain[0]);
        assert_eq!(outcomes(cluster.clone(), &name, Body::PodEvent(Box::new(event))), plain);
    }
}
