// Written by generate.py.

mod printers {
    use podlab::printers::{Column as _, PodSummary as _, Related as _, RelatedQuery as _, cells as _, columns as _, date as _, describe as _, manifest as _, pod_status as _, table as _, tabwriter as _};
    use k8s_openapi::api::core::v1::Event;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use podlab::engine::SimTime;
    use podlab::model::Column;
    use podlab::model::Kind;
    use podlab::model::Object;
    use podlab::model::Pod;
    use podlab::model::Resource;
    use podlab::printers::PodSummary;
    use podlab::printers::Related;
    use podlab::printers::RelatedQuery;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'o>(now: SimTime, objects: &'o [Object], with_events: bool) -> Related<'o> { Related { now, objects, with_events } } };
    const _: () = { fn f<'this, 'o, R: Resource>(a0: &'this Related<'o>) -> impl Iterator<Item = &'o Arc<R>> + use<'o, R> { <Related<'o>>::of_kind::<R>(a0) } };
    const _: () = { fn f<'this, 'o>(a0: &'this Related<'o>, a1: &Object) -> Vec<&'o Arc<Event>> { <Related<'o>>::events_of(a0, a1) } };
    const _: () = { fn f() { implements!(Related<'static>: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(kind: Kind, namespace: String, name: String, label_selector: String, field_selector: String) -> RelatedQuery { RelatedQuery { kind, namespace, name, label_selector, field_selector } } };
    const _: () = { fn f() { implements!(RelatedQuery: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &Object, a1: &Related<'_>) -> String { podlab::printers::describe(a0, a1) } };
    const _: () = { fn f(status: String, ready: usize, containers: usize, restarts: i32, last_restart: Option<Time>) -> PodSummary { PodSummary { status, ready, containers, restarts, last_restart } } };
    const _: () = { fn f(a0: &Pod) -> PodSummary { PodSummary::of(a0) } };
    const _: () = { fn f<'this>(a0: &'this PodSummary, a1: SimTime) -> String { PodSummary::restarts_text(a0, a1) } };
    const _: () = { fn f() { implements!(PodSummary: Send + Sync + Clone + Debug + PartialEq) } };
    const _: () = { fn f(a0: &Object, a1: SimTime) -> Vec<String> { podlab::printers::cells(a0, a1) } };
    const _: () = { fn f(a0: Kind) -> &'static [Column] { podlab::printers::columns(a0) } };
}

mod printers__date {
    use podlab::printers::date::{rfc1123 as _, rfc1123_micro as _, since as _, since_micro as _};
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
    use podlab::engine::SimTime;
    const _: () = { fn f(a0: Option<&Time>) -> String { podlab::printers::date::rfc1123(a0) } };
    const _: () = { fn f(a0: &MicroTime) -> String { podlab::printers::date::rfc1123_micro(a0) } };
    const _: () = { fn f(a0: Option<&Time>, a1: SimTime) -> String { podlab::printers::date::since(a0, a1) } };
    const _: () = { fn f(a0: Option<&MicroTime>, a1: SimTime) -> String { podlab::printers::date::since_micro(a0, a1) } };
}

mod printers__describe {
    use podlab::printers::describe::{Related as _, RelatedQuery as _, describe as _, event_age as _, event_line as _, pod_template as _, related_queries as _};
    use k8s_openapi::api::core::v1::Event;
    use k8s_openapi::api::core::v1::PodTemplateSpec;
    use podlab::engine::SimTime;
    use podlab::model::Object;
    use podlab::printers::RelatedQuery;
    const _: () = { fn f(a0: &Event, a1: SimTime) -> String { podlab::printers::describe::event_age(a0, a1) } };
    const _: () = { fn f(a0: &Event, a1: SimTime) -> String { podlab::printers::describe::event_line(a0, a1) } };
    const _: () = { fn f(a0: &PodTemplateSpec) -> String { podlab::printers::describe::pod_template(a0) } };
    const _: () = { fn f(a0: &Object) -> Vec<RelatedQuery> { podlab::printers::describe::related_queries(a0) } };
}

mod printers__manifest {
    use podlab::printers::manifest::{complete as _, list as _, value as _, with_managed_fields as _};
    use podlab::model::Kind;
    use podlab::model::Object;
    use serde_json::Value;
    const _: () = { fn f(a0: &Object) -> Value { podlab::printers::manifest::value(a0) } };
    const _: () = { fn f(a0: &Object) -> Value { podlab::printers::manifest::with_managed_fields(a0) } };
    const _: () = { fn f(a0: Vec<Value>) -> Value { podlab::printers::manifest::list(a0) } };
    const _: () = { fn f(a0: Kind, a1: &mut Value) { podlab::printers::manifest::complete(a0, a1) } };
}

mod printers__pod_status {
    use podlab::printers::pod_status::{PodSummary as _};
}

mod printers__table {
    use podlab::printers::table::{Column as _, access_modes as _, cells as _, certificate_state as _, column_type as _, columns as _, node_roles as _, typed_cells as _};
    use k8s_openapi::api::certificates::v1::CertificateSigningRequest;
    use k8s_openapi::apimachinery::pkg::apis::meta::v1::ObjectMeta;
    use podlab::engine::SimTime;
    use podlab::model::Kind;
    use podlab::model::Object;
    use serde_json::Value;
    const _: () = { fn f(a0: &ObjectMeta) -> Vec<&str> { podlab::printers::table::node_roles(a0) } };
    const _: () = { fn f(a0: Option<&[String]>) -> String { podlab::printers::table::access_modes(a0) } };
    const _: () = { fn f(a0: &CertificateSigningRequest) -> String { podlab::printers::table::certificate_state(a0) } };
    const _: () = { fn f(a0: Kind, a1: usize) -> &'static str { podlab::printers::table::column_type(a0, a1) } };
    const _: () = { fn f(a0: &Object, a1: SimTime) -> Vec<Value> { podlab::printers::table::typed_cells(a0, a1) } };
}

mod printers__tabwriter {
    use podlab::printers::tabwriter::{Spacing as _, TableWriter as _, align as _};
    use podlab::printers::tabwriter::Spacing;
    use podlab::printers::tabwriter::TableWriter;
    use std::fmt::Debug;
    const _: () = { fn f(width_min: usize, padding: usize) -> Spacing { Spacing { width_min, padding } } };
    const _: () = { fn f() -> Spacing { Spacing::TABLE } };
    const _: () = { fn f() -> Spacing { Spacing::DESCRIBE } };
    const _: () = { fn f() { implements!(Spacing: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(a0: &str, a1: Spacing) -> String { podlab::printers::tabwriter::align(a0, a1) } };
    const _: () = { fn f() -> TableWriter { TableWriter::new() } };
    const _: () = { fn f<'this, R: AsRef<[String]>>(a0: &'this mut TableWriter, a1: &[R]) -> String { TableWriter::rows::<R>(a0, a1) } };
    const _: () = { fn f() { implements!(TableWriter: Send + Sync + Clone + Debug + Default) } };
}
