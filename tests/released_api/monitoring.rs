// Written by generate.py.

mod monitoring {
    use podlab::monitoring::{ApiServices as _, Batch as _, Heapster as _, MetricsServer as _, Point as _, api_services as _, heapster as _, metrics_server as _, points as _};
    use k8s_openapi::api::core::v1::Node;
    use podlab::apiserver::Payload;
    use podlab::apiserver::Request;
    use podlab::apiserver::Status;
    use podlab::client::Component;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::monitoring::ApiServices;
    use podlab::monitoring::Batch;
    use podlab::monitoring::Heapster;
    use podlab::monitoring::MetricsServer;
    use podlab::monitoring::Point;
    use podlab::monitoring::points::PodName;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f() { implements!(ApiServices: Send + Sync + Clone + Debug + Default + Component) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a str> + Clone) -> Heapster { Heapster::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Heapster) -> SimDuration { Heapster::resolution(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Heapster, a1: SimTime, a2: u64) -> u64 { Heapster::record_scrape(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Heapster: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a str> + Clone) -> MetricsServer { MetricsServer::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this MetricsServer) -> Option<String> { MetricsServer::flag_error(a0) } };
    const _: () = { fn f<'this>(a0: &'this MetricsServer) -> bool { MetricsServer::skips_tls_verify(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut MetricsServer) -> Option<Vec<Arc<Node>>> { MetricsServer::take_due_scrape(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut MetricsServer, a1: Batch) { MetricsServer::store(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this MetricsServer) -> bool { MetricsServer::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this MetricsServer, a1: &Request, a2: SimTime) -> Result<Payload, Box<Status>> { MetricsServer::serve(a0, a1, a2) } };
    const _: () = { fn f() { implements!(MetricsServer: Send + Sync + Clone + Debug + Component) } };
    const _: () = { fn f(nodes: BTreeMap<Arc<str>, Point>, pods: BTreeMap<PodName, BTreeMap<Arc<str>, Point>>) -> Batch { Batch { nodes, pods } } };
    const _: () = { fn f() { implements!(Batch: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(started_at: SimTime, at: SimTime, cpu: u64, memory: u64) -> Point { Point { started_at, at, cpu, memory } } };
    const _: () = { fn f() { implements!(Point: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod monitoring__api_services {
    use podlab::monitoring::api_services::{ApiServices as _};
}

mod monitoring__heapster {
    use podlab::monitoring::heapster::{Heapster as _};
}

mod monitoring__metrics_server {
    use podlab::monitoring::metrics_server::{MetricsServer as _, unavailable as _};
    use podlab::apiserver::Status;
    use podlab::model::Kind;
    const _: () = { fn f(a0: &str, a1: Kind) -> Box<Status> { podlab::monitoring::metrics_server::unavailable(a0, a1) } };
}

mod monitoring__points {
    use podlab::monitoring::points::{Batch as _, PodName as _, Point as _, Points as _};
    use podlab::engine::SimDuration;
    use podlab::model::metrics::SampleWindow;
    use podlab::model::metrics::Usage;
    use podlab::monitoring::Batch;
    use podlab::monitoring::points::PodName;
    use podlab::monitoring::points::Points;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: *mut PodName) -> *mut ((Arc<str>, Arc<str>)) { it } };
    const _: () = { fn f<'this>(a0: &'this mut Points, a1: Batch, a2: SimDuration) { Points::store(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Points) -> bool { Points::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this Points, a1: &str) -> Option<(SampleWindow, Usage)> { Points::node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Points, a1: &PodName) -> Option<(SampleWindow, BTreeMap<String, Usage>)> { Points::pod(a0, a1) } };
    const _: () = { fn f() { implements!(Points: Send + Sync + Clone + Debug + Default) } };
}
