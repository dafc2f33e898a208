//! Tests of packing.

use std::assert_matches;

use serde_json::json;

use super::*;
use crate::from_value;

fn event(about: &str, message: &str, count: i32) -> Object {
    let value = json!({"metadata": {"name": format!("{about}.1"), "labels": {"about": about}}, "involvedObject": {"name": about},
        "message": message, "count": count, "lastTimestamp": "2026-01-05T08:00:00Z"});
    from_value::<Event>(value).unwrap().into()
}

#[test]
fn values_come_back_however_they_differ_from_the_template() {
    let long = "x".repeat(20_000);
    // The first two differ in the middle of a character.
    let messages = ["機房", "機櫃", "", "機", &long, "機房 and more"];
    let events = messages
        .iter()
        .zip([1, 2, 0, -1, i32::MAX, 1])
        .map(|(text, count)| event("web", text, count));
    let mut packer = Packer::default();
    for event in events {
        assert_eq!(packer.pack(&mut event.clone()).unwrap().unpack(), event);
    }
}

#[test]
fn a_similar_object_takes_a_few_bytes_and_can_be_searched() {
    let mut packer = Packer::default();
    packer.pack(&mut event("web-1", "Container started", 1));
    let packed = packer.pack(&mut event("web-2", "Container started", 1)).unwrap();
    assert_matches!(&packed.0, Form::Templated { differences, .. } if differences.len() == 14);
    assert!(packed.may_involve("web-2") && !packed.may_involve("web-1"));
}

#[test]
fn the_supported_kinds_are_those_that_can_be_packed() {
    for kind in Kind::all() {
        let unpacked = Packer::default()
            .pack(&mut Object::empty(kind))
            .map(|packed| (packed.kind(), packed.unpack()));
        assert_eq!(unpacked, PackedObject::supports(kind).then(|| (kind, Object::empty(kind))));
    }
}

#[test]
fn extreme_times_come_back() {
    for time in ["0000-01-01T00:00:00+01:00", "0001-01-01T00:00:00Z", "9999-01-01T00:00:00Z"] {
        let event: Object =
            from_value::<Event>(json!({"lastTimestamp": time, "eventTime": time})).unwrap().into();
        assert_eq!(Packer::default().pack(&mut event.clone()).unwrap().unpack(), event);
    }
}

#[test]
fn objects_that_differ_in_fields_that_are_not_taken_out_come_back() {
    let node = |kernel: &str, label: &str| {
        let info = json!({"kernelVersion": kernel, "bootID": kernel});
        let value = json!({"metadata": {"labels": {label: "a"}}, "status": {"nodeInfo": info}});
        Object::Node(Arc::new(from_value(value).unwrap()))
    };
    let mut packer = Packer::default();
    let nodes: Vec<_> =
        (0..40).map(|number| node(&(number % 7).to_string(), ["x", "y"][number % 2])).collect();
    let packed: Vec<_> = nodes.iter().map(|node| packer.pack(&mut node.clone()).unwrap()).collect();
    assert_eq!(packed.iter().map(PackedObject::unpack).collect::<Vec<_>>(), nodes);
}
