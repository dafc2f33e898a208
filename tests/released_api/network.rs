// Written by generate.py.

mod network {
    use podlab::network::{AccessLogEntry as _, Asker as _, BlockReason as _, CLUSTER_DNS as _, CLUSTER_DOMAIN as _, Choice as _, ConnectionSource as _, CoreDns as _, Denial as _, Direction as _, ETHERNET_MTU as _, Endpoint as _, ExternalDns as _, Flow as _, HaProxy as _, HttpBalancer as _, IngressNginx as _, Kubernetes as _, Load as _, LoadSource as _, LoadSpec as _, LoadStand as _, LoadStats as _, MetalLb as _, Mode as _, NameServers as _, Network as _, Outcome as _, Plugin as _, Policies as _, ProxySpec as _, Query as _, QueryResult as _, RemovedEndpoint as _, Reply as _, Route as _, RoutingDecision as _, Traefik as _, Upstream as _, UpstreamError as _, balancer as _, dns as _, endpoint as _, load as _, metallb as _, network as _, plugin as _, policies as _, proxy as _, removed_endpoints as _, service_table as _, verdict as _};
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use podlab::client::Component;
    use podlab::client::Delta;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Stream;
    use podlab::machine::Certificate;
    use podlab::machine::DnsOutcome;
    use podlab::machine::HttpRequest;
    use podlab::machine::HttpResponse;
    use podlab::machine::RecordType;
    use podlab::network::AccessLogEntry;
    use podlab::network::Asker;
    use podlab::network::BlockReason;
    use podlab::network::Choice;
    use podlab::network::ConnectionSource;
    use podlab::network::CoreDns;
    use podlab::network::Denial;
    use podlab::network::Direction;
    use podlab::network::Endpoint;
    use podlab::network::ExternalDns;
    use podlab::network::Flow;
    use podlab::network::HaProxy;
    use podlab::network::HttpBalancer;
    use podlab::network::IngressNginx;
    use podlab::network::Kubernetes;
    use podlab::network::Load;
    use podlab::network::LoadSource;
    use podlab::network::LoadSpec;
    use podlab::network::LoadStand;
    use podlab::network::LoadStats;
    use podlab::network::MetalLb;
    use podlab::network::Mode;
    use podlab::network::NameServers;
    use podlab::network::Network;
    use podlab::network::Outcome;
    use podlab::network::Plugin;
    use podlab::network::Policies;
    use podlab::network::ProxySpec;
    use podlab::network::Query;
    use podlab::network::QueryResult;
    use podlab::network::RemovedEndpoint;
    use podlab::network::Reply;
    use podlab::network::Route;
    use podlab::network::RoutingDecision;
    use podlab::network::Traefik;
    use podlab::network::Upstream;
    use podlab::network::UpstreamError;
    use podlab::network::balancer::Matched;
    use podlab::network::balancer::routing::HeaderChange;
    use podlab::network::dns::ServerUsage;
    use podlab::network::dns::corefile::CorefileError;
    use podlab::network::dns::kubernetes::PodMode;
    use podlab::network::endpoint::Hints;
    use podlab::network::load::Connection;
    use podlab::network::load::Latency;
    use podlab::network::load::NextAction;
    use podlab::network::plugin::Model;
    use podlab::network::policies::Peer;
    use podlab::network::proxy::Conntrack;
    use podlab::network::proxy::Pick;
    use podlab::network::proxy::cost::RuleSetSize;
    use podlab::network::proxy::health::ProxyPort;
    use podlab::network::proxy::ports::ProgrammedPort;
    use podlab::network::service_table::ServiceName;
    use podlab::network::service_table::ServiceTable;
    use podlab::network::service_table::Version;
    use podlab::session::ProxyCost;
    use schemars::JsonSchema;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::net::IpAddr;
    use std::net::SocketAddr;
    use std::sync::Arc;
    const _: () = { fn f<'a>(at: SimTime, request: &'a HttpRequest, response: &'a HttpResponse, upstream: &'a str, endpoint: Option<SocketAddr>) -> AccessLogEntry<'a> { AccessLogEntry { at, request, response, upstream, endpoint } } };
    const _: () = { fn f<'this, 'own>(a0: &'this AccessLogEntry<'own>) -> String { <AccessLogEntry<'own>>::client_ip(a0) } };
    const _: () = { fn f<'this, 'own>(a0: &'this AccessLogEntry<'own>) -> String { <AccessLogEntry<'own>>::combined_log_line(a0) } };
    const _: () = { fn f() { implements!(AccessLogEntry<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a str>, a1: &str) -> HaProxy { HaProxy::new(a0, a1) } };
    const _: () = { fn f() { implements!(HaProxy: Send + Sync + Clone + Debug + HttpBalancer + Component) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This) -> &'static str { <This as HttpBalancer>::hop_name(a0) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: u16) -> bool { <This as HttpBalancer>::listens(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: u16) -> bool { <This as HttpBalancer>::accepts_tls(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: &str) -> Arc<Certificate> { <This as HttpBalancer>::certificate(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: &HttpRequest, a2: usize) -> RoutingDecision { <This as HttpBalancer>::route(a0, a1, a2) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: &HttpRequest) -> Option<Matched> { <This as HttpBalancer>::matched(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: UpstreamError) -> HttpResponse { <This as HttpBalancer>::error_response(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this This, a1: &AccessLogEntry<'_>) -> Option<String> { <This as HttpBalancer>::access_log_line(a0, a1) } };
    const _: () = { fn f<'this, This: HttpBalancer>(a0: &'this mut This) -> Vec<String> { <This as HttpBalancer>::take_log_lines(a0) } };
    const _: () = { fn f(_: &dyn HttpBalancer) {  } };
    const _: () = { struct Own<T>(T); impl<This: HttpBalancer> HttpBalancer for Own<This> where Self: Component { fn hop_name(self: &Self) -> &'static str { loop {} } fn listens(self: &Self, _: u16) -> bool { loop {} } fn accepts_tls(self: &Self, _: u16) -> bool { loop {} } fn certificate(self: &Self, _: &str) -> Arc<Certificate> { loop {} } fn route(self: &Self, _: &HttpRequest, _: usize) -> RoutingDecision { loop {} } fn error_response(self: &Self, _: UpstreamError) -> HttpResponse { loop {} } fn access_log_line(self: &Self, _: &AccessLogEntry<'_>) -> Option<String> { loop {} } fn take_log_lines(self: &mut Self) -> Vec<String> { loop {} } } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a str>, a1: &str) -> IngressNginx { IngressNginx::new(a0, a1) } };
    const _: () = { fn f() { implements!(IngressNginx: Send + Sync + Clone + Debug + HttpBalancer + Component) } };
    const _: () = { fn f(it: RoutingDecision) { match it { RoutingDecision::Respond { .. } | RoutingDecision::Forward { .. } => () } } };
    const _: () = { fn f(response: HttpResponse, upstream: String, reason: String) -> RoutingDecision { RoutingDecision::Respond { response, upstream, reason } } };
    const _: () = { fn f(a0: Box<Upstream>) -> RoutingDecision { RoutingDecision::Forward(a0) } };
    const _: () = { fn f() { implements!(RoutingDecision: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(a0: impl Iterator<Item = &'a str>) -> Traefik { Traefik::new(a0) } };
    const _: () = { fn f() { implements!(Traefik: Send + Sync + Clone + Debug + Component + HttpBalancer) } };
    const _: () = { fn f(name: String, reason: String, endpoints: Vec<SocketAddr>, path: Option<Arc<str>>, request_headers: HeaderChange, response_headers: HeaderChange, connect_timeout: SimDuration, read_timeout: SimDuration, tries: u32) -> Upstream { Upstream { name, reason, endpoints, path, request_headers, response_headers, connect_timeout, read_timeout, tries } } };
    const _: () = { fn f() { implements!(Upstream: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: UpstreamError) { match it { UpstreamError::Refused | UpstreamError::Reset | UpstreamError::ConnectTimeout | UpstreamError::ReadTimeout => () } } };
    const _: () = { fn f() { implements!(UpstreamError: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut CoreDns, value: ServerUsage) { it.usage = value } };
    const _: () = { fn f<'this>(a0: &'this mut CoreDns, a1: &str, a2: &[IpAddr]) -> Result<(), CorefileError> { CoreDns::load(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut CoreDns, a1: &str, a2: &[IpAddr]) { CoreDns::reload(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut CoreDns) -> bool { CoreDns::take_reload_due(a0) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns) -> bool { CoreDns::has_log_lines(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut CoreDns) -> Vec<String> { CoreDns::take_log_lines(a0) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns) -> bool { CoreDns::is_serving(a0) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns) -> bool { CoreDns::is_ready(a0) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns, a1: &str) -> bool { CoreDns::is_cluster_name(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns) -> usize { CoreDns::object_count(a0) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns) -> usize { CoreDns::cache_len(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut CoreDns, a1: &Query, a2: &Reply, a3: Option<IpAddr>, a4: SimTime) { CoreDns::record_query(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this CoreDns, a1: &Query, a2: SimTime, a3: &mut dyn NameServers) -> Reply { CoreDns::resolve(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(CoreDns: Send + Sync + Clone + Debug + Default + Component) } };
    const _: () = { fn f<'this>(a0: &'this mut ExternalDns, a1: IpAddr, a2: &BTreeMap<String, IpAddr>) { ExternalDns::add(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ExternalDns, a1: IpAddr, a2: &str, a3: RecordType) -> Option<DnsOutcome> { ExternalDns::resolve(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(ExternalDns: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(zones: Vec<String>, pods: PodMode, names_by_pod: bool, hides_empty: bool, namespaces: Vec<String>, falls_through: Vec<String>, ttl: SimDuration) -> Kubernetes { Kubernetes { zones, pods, names_by_pod, hides_empty, namespaces, falls_through, ttl } } };
    const _: () = { fn f(a0: &str) -> Kubernetes { Kubernetes::for_domain(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubernetes) -> &'this str { Kubernetes::domain(a0) } };
    const _: () = { fn f<'this>(a0: &'this Kubernetes, a1: &str, a2: RecordType, a3: &ServiceTable, a4: impl Fn(IpAddr, &str) -> bool) -> Option<DnsOutcome> { Kubernetes::resolve(a0, a1, a2, a3, a4) } };
    const _: () = { fn f() { implements!(Kubernetes: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'this, This: NameServers>(a0: &'this mut This, a1: IpAddr, a2: &Query) -> QueryResult { <This as NameServers>::send_query(a0, a1, a2) } };
    const _: () = { fn f<'this, This: NameServers>(a0: &'this mut This, a1: SimDuration) { <This as NameServers>::wait(a0, a1) } };
    const _: () = { fn f(_: &dyn NameServers) {  } };
    const _: () = { struct Own<T>(T); impl<This: NameServers> NameServers for Own<This> { fn send_query(self: &mut Self, _: IpAddr, _: &Query) -> QueryResult { loop {} } fn wait(self: &mut Self, _: SimDuration) { loop {} } } };
    const _: () = { fn f(name: String, record: RecordType, from: Option<IpAddr>) -> Query { Query { name, record, from } } };
    const _: () = { fn f() { implements!(Query: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: QueryResult) { match it { QueryResult::Response { .. } | QueryResult::Refused | QueryResult::NoResponse => () } } };
    const _: () = { fn f(a0: DnsOutcome) -> QueryResult { QueryResult::Response(a0) } };
    const _: () = { fn f() { implements!(QueryResult: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(outcome: DnsOutcome, ttl: SimDuration, is_cached: bool, upstream_error: Option<(IpAddr, &'static str)>) -> Reply { Reply { outcome, ttl, is_cached, upstream_error } } };
    const _: () = { fn f() { implements!(Reply: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(ip: IpAddr, is_ready: bool, is_serving: bool, is_terminating: bool, is_headless: bool, ports: Arc<BTreeMap<Arc<str>, u16>>, node: Arc<str>, hostname: Option<Arc<str>>, pod: Arc<str>, hints: Option<Arc<Hints>>) -> Endpoint { Endpoint { ip, is_ready, is_serving, is_terminating, is_headless, ports, node, hostname, pod, hints } } };
    const _: () = { fn f(a0: &EndpointSlice) -> impl Iterator<Item = Endpoint> + '_ { Endpoint::from_slice(a0) } };
    const _: () = { fn f() { implements!(Endpoint: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut Load, value: Arc<LoadSpec>) { it.spec = value } };
    const _: () = { fn f<'this>(a0: &'this Load) -> u64 { Load::held(a0) } };
    const _: () = { fn f(a0: LoadSpec) -> Load { Load::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: SimTime) -> Option<u64> { Load::send(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: u64, a2: Outcome) { Load::set_timeout_outcome(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: u64, a2: SimTime) -> NextAction { Load::time_out(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: u64, a2: Outcome, a3: SimTime) -> NextAction { Load::finish(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Load, a1: u64) -> Option<Connection> { Load::connection_of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: u64, a2: Connection) { Load::connected(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: u64) { Load::close(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> impl Iterator<Item = Connection> { Load::connections(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load, a1: SimTime) -> Option<IpAddr> { Load::cached_address(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Load, a1: IpAddr, a2: SimTime) { Load::cache_address(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> &'this Latency { Load::latency(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> LoadStats { Load::total(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> impl DoubleEndedIterator<Item = (u64, LoadStats)> { Load::seconds(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load, a1: SimTime) -> LoadStats { Load::since(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> usize { Load::in_flight(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> u64 { Load::throttled(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> u64 { Load::retried(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load) -> Option<(SimTime, Outcome)> { Load::last_failure(a0) } };
    const _: () = { fn f<'this>(a0: &'this Load, a1: u64) -> Option<SimDuration> { Load::percentile(a0, a1) } };
    const _: () = { fn f() { implements!(Load: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(it: LoadSource) { match it { LoadSource::Node { .. } | LoadSource::Pod { .. } | LoadSource::Outside => () } } };
    const _: () = { fn f(a0: Arc<str>) -> LoadSource { LoadSource::Node(a0) } };
    const _: () = { fn f(a0: Arc<str>, a1: Arc<str>) -> LoadSource { LoadSource::Pod(a0, a1) } };
    const _: () = { fn f() { implements!(LoadSource: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(name: Arc<str>, host: Arc<str>, port: u16, path: Arc<str>, is_secure: bool, rate: u32, one_by_one: u32, timeout: SimDuration, concurrency: u32, retries: u32, connections: u32, dns_cache: SimDuration, namespace: Arc<str>, stand: LoadSource) -> LoadSpec { LoadSpec { name, host, port, path, is_secure, rate, one_by_one, timeout, concurrency, retries, connections, dns_cache, namespace, stand } } };
    const _: () = { fn f<'this>(a0: &'this LoadSpec) -> u32 { LoadSpec::weight(a0) } };
    const _: () = { fn f<'this>(a0: &'this LoadSpec) -> SimDuration { LoadSpec::interval(a0) } };
    const _: () = { fn f() { implements!(LoadSpec: Send + Sync + Clone + Debug + PartialEq + Eq + Default) } };
    const _: () = { fn f<'this>(a0: &'this LoadStats, a1: Outcome) -> u64 { LoadStats::of(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this LoadStats) -> u64 { LoadStats::total(a0) } };
    const _: () = { fn f<'this>(a0: &'this LoadStats) -> u64 { LoadStats::lost(a0) } };
    const _: () = { fn f() { implements!(LoadStats: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(it: Outcome) { match it { Outcome::Ok | Outcome::Wrong | Outcome::NoName | Outcome::Refused | Outcome::Reset | Outcome::TimedOut | Outcome::Denied | Outcome::Untrusted => () } } };
    const _: () = { fn f() -> [Outcome; 8] { Outcome::ALL } };
    const _: () = { fn f(a0: Outcome) -> &'static str { Outcome::as_str(a0) } };
    const _: () = { fn f(a0: Outcome) -> bool { Outcome::is_response(a0) } };
    const _: () = { fn f() { implements!(Outcome: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord) } };
    const _: () = { fn f() { implements!(MetalLb: Send + Sync + Clone + Debug + Default + Component) } };
    const _: IpAddr = podlab::network::CLUSTER_DNS;
    const _: &str = podlab::network::CLUSTER_DOMAIN;
    const _: () = { fn f(it: &mut Network, value: Conntrack) { it.conntrack = value } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &Delta, a2: SimTime) { Network::learn(a0, a1, a2) } };
    const _: () = { fn f(a0: SimDuration, a1: ProxySpec) -> Network { Network::new(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Network) -> &'this ProxySpec { Network::proxy(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &Choice, a2: (Option<IpAddr>, Option<u16>), a3: SimTime) { Network::record_choice(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &Arc<str>, a2: SimTime) { Network::stop_proxy(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &str) { Network::start_proxy(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &Arc<str>, a2: Mode) { Network::start_proxy_in_mode(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Network) -> RuleSetSize { Network::rule_set_size(a0) } };
    const _: () = { fn f<'this>(a0: &'this Network) -> ProxyCost { Network::proxy_cost(a0) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &str) -> Option<SimTime> { Network::proxy_stopped_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Network) -> &'this ServiceTable { Network::table(a0) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &ServiceName, a2: &str, a3: SimTime) -> Option<&'this Version> { Network::programmed(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Network) -> impl Iterator<Item = &'this RemovedEndpoint> { Network::removed_endpoints(a0) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &str, a2: &RemovedEndpoint) -> Option<SimTime> { Network::removal_programmed_at(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: IpAddr) -> Option<&'this Arc<str>> { Network::node_by_ip(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: IpAddr) -> Option<&'this Arc<str>> { Network::node_by_pod_ip(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &str) -> Option<String> { Network::pod_range(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Network, a1: &Delta, a2: SimTime) { Network::apply_delta(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &str, a2: u16, a3: SimTime) -> Option<ProxyPort> { Network::proxy_port(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &ProxyPort, a2: &str, a3: SimTime) -> HttpResponse { Network::proxy_response(a0, a1, a2, a3) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &str, a2: SimTime) -> Vec<ProgrammedPort> { Network::programmed_ports(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: ConnectionSource<'_>, a2: SocketAddr, a3: SimTime, a4: &mut Stream) -> Route { Network::route(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Network, a1: &Choice, a2: SimTime) -> Vec<Choice> { Network::alternatives(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Network: Send + Sync + Clone + Debug + Component) } };
    const _: u32 = podlab::network::ETHERNET_MTU;
    const _: () = { fn f(it: Plugin) { match it { Plugin::Flannel | Plugin::FlannelHostGw | Plugin::Calico | Plugin::CalicoBgp | Plugin::Weave | Plugin::OpenVSwitch => () } } };
    const _: () = { fn f() -> [Plugin; 6] { Plugin::ALL } };
    const _: () = { const fn f(a0: Plugin) -> Model { Plugin::model(a0) } };
    const _: () = { const fn f(a0: Plugin) -> &'static str { Plugin::as_str(a0) } };
    const _: () = { fn f() { implements!(Plugin: Send + Sync + Clone + Copy + Debug + PartialEq + Eq + PartialOrd + Ord + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f<'this>(a0: &'this Policies, a1: IpAddr) -> Option<&'this Peer> { Policies::peer(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Policies, a1: &Flow) -> Result<(), Box<Denial>> { Policies::verdict(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Policies, a1: IpAddr, a2: IpAddr, a3: &'static str) -> Result<(), Box<Denial>> { Policies::verdict_on_dns(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Policies: Send + Sync + Clone + Debug + Default + Component) } };
    const _: () = { fn f(it: BlockReason) { match it { BlockReason::NoEndpoints | BlockReason::NoLocalEndpoints | BlockReason::NoSuchPort | BlockReason::NotAllowed | BlockReason::NoRule => () } } };
    const _: () = { fn f() { implements!(BlockReason: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(original_destination: SocketAddr, to: SocketAddr, service: ServiceName, protocol: &'static str, port: Arc<str>, pod: Arc<str>, node: Arc<str>, candidate_count: usize, pick: Pick, is_sticky: bool, is_node_port: bool, is_external: bool, is_local: bool, masqueraded_by: Option<Arc<str>>) -> Choice { Choice { original_destination, to, service, protocol, port, pod, node, candidate_count, pick, is_sticky, is_node_port, is_external, is_local, masqueraded_by } } };
    const _: () = { fn f() { implements!(Choice: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'a>(node: &'a Arc<str>, from: Option<IpAddr>, port: Option<u16>, is_outside: bool, protocol: &'static str) -> ConnectionSource<'a> { ConnectionSource { node, from, port, is_outside, protocol } } };
    const _: () = { fn f() { implements!(ConnectionSource<'static>: Send + Sync + Clone + Copy + Debug) } };
    const _: () = { fn f(it: Mode) { match it { Mode::Iptables | Mode::Ipvs | Mode::Nftables => () } } };
    const _: () = { const fn f(a0: Mode, a1: RuleSetSize, a2: u64) -> ProxyCost { Mode::cost(a0, a1, a2) } };
    const _: () = { const fn f(a0: Mode, a1: RuleSetSize, a2: RuleSetSize) -> SimDuration { Mode::sync_time(a0, a1, a2) } };
    const _: () = { const fn f(a0: Mode, a1: RuleSetSize) -> SimDuration { Mode::lookup_time(a0, a1) } };
    const _: () = { fn f() -> [Mode; 3] { Mode::ALL } };
    const _: () = { const fn f(a0: Mode) -> &'static str { Mode::as_str(a0) } };
    const _: () = { fn f() { implements!(Mode: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + Serialize + Deserialize<'static> + JsonSchema) } };
    const _: () = { fn f(mode: Mode, conntrack_max: u32, dns_race: u32, other_services: u32) -> ProxySpec { ProxySpec { mode, conntrack_max, dns_race, other_services } } };
    const _: () = { fn f() { implements!(ProxySpec: Send + Sync + Clone + Debug + PartialEq + Eq + Serialize + JsonSchema + Default) } };
    const _: () = { fn f() where ProxySpec: Default { implements!(ProxySpec: Deserialize<'static>) } };
    const _: () = { fn f(it: Route) { match it { Route::Direct { .. } | Route::Chosen { .. } | Route::Blocked { .. } => () } } };
    const _: () = { fn f(a0: SocketAddr) -> Route { Route::Direct(a0) } };
    const _: () = { fn f(a0: Box<Choice>) -> Route { Route::Chosen(a0) } };
    const _: () = { fn f(service: Option<ServiceName>, reason: BlockReason, is_refused: bool) -> Route { Route::Blocked { service, reason, is_refused } } };
    const _: () = { fn f() { implements!(Route: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(service: ServiceName, pod: Arc<str>, at: SimTime, sync: SimDuration) -> RemovedEndpoint { RemovedEndpoint { service, pod, at, sync } } };
    const _: () = { fn f() { implements!(RemovedEndpoint: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(direction: Direction, pod: String, policies: Vec<String>, missing: String) -> Denial { Denial { direction, pod, policies, missing } } };
    const _: () = { fn f() { implements!(Denial: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(it: Direction) { match it { Direction::Ingress | Direction::Egress => () } } };
    const _: () = { const fn f(a0: Direction) -> &'static str { Direction::as_str(a0) } };
    const _: () = { fn f() { implements!(Direction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(from: IpAddr, snat_source: IpAddr, to: SocketAddr, protocol: &'static str, is_from_own_node: bool) -> Flow { Flow { from, snat_source, to, protocol, is_from_own_node } } };
    const _: () = { fn f() { implements!(Flow: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: *mut LoadStand) -> *mut (LoadSource) { it } };
    const _: () = { fn f<'a>(it: *mut Asker<'a>) -> *mut (ConnectionSource<'a>) { it } };
}

mod network__balancer {
    use podlab::network::balancer::{AccessLogEntry as _, HaProxy as _, HttpBalancer as _, IngressNginx as _, Matched as _, RoutingDecision as _, Traefik as _, Upstream as _, UpstreamError as _, haproxy as _, ingress_nginx as _, routing as _, traefik as _};
    use podlab::network::balancer::Matched;
    use std::fmt::Debug;
    const _: () = { fn f(namespace: String, name: String, services: Vec<String>, is_split: bool) -> Matched { Matched { namespace, name, services, is_split } } };
    const _: () = { fn f() { implements!(Matched: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod network__balancer__haproxy {
    use podlab::network::balancer::haproxy::{HaProxy as _};
}

mod network__balancer__ingress_nginx {
    use podlab::network::balancer::ingress_nginx::{IngressNginx as _};
}

mod network__balancer__routing {
    use podlab::network::balancer::routing::{AccessLogEntry as _, HeaderChange as _, HttpBalancer as _, Matched as _, RoutingDecision as _, Upstream as _, UpstreamError as _, header as _};
    use podlab::machine::HttpRequest;
    use podlab::network::balancer::routing::HeaderChange;
    use std::fmt::Debug;
    const _: () = { fn f(set: Vec<(String, String)>, add: Vec<(String, String)>, remove: Vec<String>) -> HeaderChange { HeaderChange { set, add, remove } } };
    const _: () = { fn f<'this>(a0: &'this HeaderChange, a1: &mut Vec<(String, String)>) { HeaderChange::apply(a0, a1) } };
    const _: () = { fn f() { implements!(HeaderChange: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'r>(a0: &'r HttpRequest, a1: &str) -> Option<&'r str> { podlab::network::balancer::routing::header(a0, a1) } };
}

mod network__balancer__traefik {
    use podlab::network::balancer::traefik::{Traefik as _};
}

mod network__dns {
    use podlab::network::dns::{CoreDns as _, ExternalDns as _, Kubernetes as _, NameServers as _, Query as _, QueryResult as _, RecentQuery as _, Reply as _, ServerUsage as _, core_dns as _, corefile as _, external as _, kubernetes as _, query as _, usage as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::machine::RecordType;
    use podlab::network::dns::RecentQuery;
    use podlab::network::dns::ServerUsage;
    use std::collections::VecDeque;
    use std::fmt::Debug;
    const _: () = { fn f(name: String, record: RecordType, code: &'static str) -> RecentQuery { RecentQuery { name, record, code } } };
    const _: () = { fn f() { implements!(RecentQuery: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: &mut ServerUsage, value: u64) { it.questions = value } };
    const _: () = { fn f(it: &mut ServerUsage, value: u64) { it.nxdomain = value } };
    const _: () = { fn f(it: &mut ServerUsage, value: u64) { it.servfail = value } };
    const _: () = { fn f(it: &mut ServerUsage, value: u64) { it.cache_hits = value } };
    const _: () = { fn f(it: &mut ServerUsage, value: VecDeque<RecentQuery>) { it.recent = value } };
    const _: () = { fn f<'this>(a0: &'this ServerUsage, a1: SimTime) -> SimDuration { ServerUsage::queue_delay(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut ServerUsage, a1: SimTime, a2: u64) { ServerUsage::enqueue(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this ServerUsage, a1: SimTime, a2: u64, a3: usize, a4: usize) -> u64 { ServerUsage::memory(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this mut ServerUsage) -> SimDuration { ServerUsage::take_cpu_time(a0) } };
    const _: () = { fn f() { implements!(ServerUsage: Send + Sync + Clone + Debug + Default) } };
}

mod network__dns__core_dns {
    use podlab::network::dns::core_dns::{CoreDns as _};
}

mod network__dns__corefile {
    use podlab::network::dns::corefile::{Block as _, CorefileError as _, Directive as _, parse as _};
    use podlab::network::dns::corefile::Block;
    use podlab::network::dns::corefile::CorefileError;
    use podlab::network::dns::corefile::Directive;
    use std::fmt::Debug;
    use std::fmt::Display;
    const _: () = { fn f(zones: Vec<String>, plugins: Vec<Directive>) -> Block { Block { zones, plugins } } };
    const _: () = { fn f() { implements!(Block: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f(name: String, args: Vec<String>, lines: Vec<Vec<String>>, line: usize) -> Directive { Directive { name, args, lines, line } } };
    const _: () = { fn f() { implements!(Directive: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f() { implements!(CorefileError: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f(a0: &str) -> Result<Vec<Block>, CorefileError> { podlab::network::dns::corefile::parse(a0) } };
}

mod network__dns__external {
    use podlab::network::dns::external::{ExternalDns as _};
}

mod network__dns__kubernetes {
    use podlab::network::dns::kubernetes::{Kubernetes as _, PodMode as _};
    use podlab::network::dns::kubernetes::PodMode;
    use std::fmt::Debug;
    const _: () = { fn f(it: PodMode) { match it { PodMode::Disabled | PodMode::Insecure | PodMode::Verified => () } } };
    const _: () = { fn f() { implements!(PodMode: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod network__dns__query {
    use podlab::network::dns::query::{NameServers as _, Query as _, QueryResult as _, Reply as _};
}

mod network__dns__usage {
    use podlab::network::dns::usage::{RecentQuery as _, ServerUsage as _};
}

mod network__endpoint {
    use podlab::network::endpoint::{Endpoint as _, Endpoints as _, Hints as _, SliceChange as _, SliceIndex as _};
    use k8s_openapi::api::discovery::v1::EndpointSlice;
    use podlab::network::Endpoint;
    use podlab::network::endpoint::Endpoints;
    use podlab::network::endpoint::Hints;
    use podlab::network::endpoint::SliceChange;
    use podlab::network::endpoint::SliceIndex;
    use podlab::network::service_table::ServiceName;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f<'this>(a0: &'this Hints, a1: &str) -> bool { Hints::is_for_node(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Hints, a1: &str) -> bool { Hints::is_for_zone(a0, a1) } };
    const _: () = { fn f() { implements!(Hints: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this Endpoints) -> impl Iterator<Item = &'this Endpoint> { Endpoints::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Endpoints) -> usize { Endpoints::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Endpoints) -> bool { Endpoints::is_empty(a0) } };
    const _: () = { fn f() { implements!(Endpoints: Send + Sync + Clone + Debug + Default + FromIterator<Arc<[Endpoint]>>) } };
    const _: () = { fn f<'this>(a0: &'this mut SliceIndex, a1: &EndpointSlice, a2: bool) -> Option<SliceChange> { SliceIndex::update(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this SliceIndex, a1: &ServiceName) -> Endpoints { SliceIndex::endpoints(a0, a1) } };
    const _: () = { fn f() { implements!(SliceIndex: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(service: ServiceName, before: Arc<[Endpoint]>, after: Arc<[Endpoint]>) -> SliceChange { SliceChange { service, before, after } } };
    const _: () = { fn f() { implements!(SliceChange: Send + Sync + Clone + Debug) } };
}

mod network__load {
    use podlab::network::load::{Connection as _, Latency as _, Load as _, LoadSource as _, LoadSpec as _, LoadStats as _, NextAction as _, Outcome as _, client as _, latency as _, outcome as _, spec as _};
    use podlab::engine::SimDuration;
    use podlab::network::load::Connection;
    use podlab::network::load::Latency;
    use podlab::network::load::NextAction;
    use std::fmt::Debug;
    use std::net::SocketAddr;
    const _: () = { fn f(node_index: usize, to: SocketAddr) -> Connection { Connection { node_index, to } } };
    const _: () = { fn f() { implements!(Connection: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f(it: NextAction) { match it { NextAction::Done | NextAction::Retry { .. } => () } } };
    const _: () = { fn f(a0: u64) -> NextAction { NextAction::Retry(a0) } };
    const _: () = { fn f() { implements!(NextAction: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut Latency, a1: SimDuration, a2: u32) { Latency::record(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Latency, a1: SimDuration) -> u64 { Latency::count_within(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Latency) -> u64 { Latency::count(a0) } };
    const _: () = { fn f<'this>(a0: &'this Latency, a1: u64) -> Option<SimDuration> { Latency::percentile(a0, a1) } };
    const _: () = { fn f() { implements!(Latency: Send + Sync + Clone + Debug + Default) } };
}

mod network__load__client {
    use podlab::network::load::client::{Connection as _, Load as _, NextAction as _};
}

mod network__load__latency {
    use podlab::network::load::latency::{Latency as _};
}

mod network__load__outcome {
    use podlab::network::load::outcome::{LoadStats as _, Outcome as _};
}

mod network__load__spec {
    use podlab::network::load::spec::{LoadSource as _, LoadSpec as _};
}

mod network__metallb {
    use podlab::network::metallb::{MetalLb as _};
}

mod network__network {
    use podlab::network::network::{CLUSTER_DNS as _, CLUSTER_DOMAIN as _, Network as _};
}

mod network__plugin {
    use podlab::network::plugin::{ETHERNET_MTU as _, Model as _, Plugin as _, TCP_IP_HEADER_BYTES as _};
    use podlab::network::plugin::Model;
    use std::fmt::Debug;
    const _: u32 = podlab::network::plugin::TCP_IP_HEADER_BYTES;
    const _: () = { fn f(name: &'static str, title: &'static str, host_side: &'static str, bridge: &'static str, tunnel: &'static str, encapsulation: &'static str, overhead: u32, mtu: u32, enforces_policies: bool, needs_one_segment: bool, setup_error: &'static str) -> Model { Model { name, title, host_side, bridge, tunnel, encapsulation, overhead, mtu, enforces_policies, needs_one_segment, setup_error } } };
    const _: () = { fn f<'this>(a0: &'this Model, a1: bool) -> String { Model::interfaces(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Model, a1: u64, a2: u32) -> u32 { Model::wire_size(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Model: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod network__policies {
    use podlab::network::policies::{Peer as _, Policies as _};
    use podlab::model::selector::Labels;
    use podlab::network::policies::Peer;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(it: &mut Peer, value: Arc<str>) { it.namespace = value } };
    const _: () = { fn f(it: &mut Peer, value: Arc<str>) { it.name = value } };
    const _: () = { fn f(it: &mut Peer, value: Labels) { it.labels = value } };
    const _: () = { fn f<'this>(a0: &'this Peer, a1: &str, a2: &str, a3: u16) -> bool { Peer::has_port(a0, a1, a2, a3) } };
    const _: () = { fn f() { implements!(Peer: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod network__proxy {
    use podlab::network::proxy::{BlockReason as _, Choice as _, ConnectionSource as _, Conntrack as _, Mode as _, Pick as _, ProxySpec as _, Route as _, affinity as _, chain as _, conntrack as _, cost as _, health as _, iptables as _, ipvs as _, mode as _, ports as _, route as _};
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::network::proxy::Conntrack;
    use podlab::network::proxy::Pick;
    use std::fmt::Debug;
    use std::sync::Arc;
    const _: () = { fn f(a0: u32) -> Conntrack { Conntrack::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this Conntrack) -> u32 { Conntrack::max(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Conntrack, a1: &Arc<str>, a2: u32, a3: SimTime, a4: SimDuration) -> bool { Conntrack::try_insert(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this Conntrack, a1: &str, a2: SimTime) -> u32 { Conntrack::count(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Conntrack, a1: &Arc<str>) { Conntrack::fail_insert(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Conntrack, a1: &str) -> u64 { Conntrack::insert_failed(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Conntrack, a1: &str) -> impl Iterator<Item = SimTime> { Conntrack::full_at(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Conntrack, a1: &str) -> u64 { Conntrack::dropped(a0, a1) } };
    const _: () = { fn f() { implements!(Conntrack: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(it: Pick) { match it { Pick::Random | Pick::RoundRobin | Pick::SessionAffinity | Pick::UdpFlow => () } } };
    const _: () = { fn f() { implements!(Pick: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
}

mod network__proxy__affinity {
    use podlab::network::proxy::affinity::{};
}

mod network__proxy__chain {
    use podlab::network::proxy::chain::{path as _};
    use podlab::network::Choice;
    use podlab::network::Mode;
    const _: () = { fn f(a0: Mode, a1: &Choice) -> String { podlab::network::proxy::chain::path(a0, a1) } };
}

mod network__proxy__conntrack {
    use podlab::network::proxy::conntrack::{Conntrack as _, TCP_TIMEOUT as _, UDP_STREAM_TIMEOUT as _, UDP_TIMEOUT as _};
    use podlab::engine::SimDuration;
    const _: SimDuration = podlab::network::proxy::conntrack::TCP_TIMEOUT;
    const _: SimDuration = podlab::network::proxy::conntrack::UDP_TIMEOUT;
    const _: SimDuration = podlab::network::proxy::conntrack::UDP_STREAM_TIMEOUT;
}

mod network__proxy__cost {
    use podlab::network::proxy::cost::{Cost as _, RuleSetSize as _, compare as _};
    use k8s_openapi::api::core::v1::Service;
    use podlab::network::Mode;
    use podlab::network::endpoint::Endpoints;
    use podlab::network::proxy::cost::RuleSetSize;
    use std::fmt::Debug;
    use std::ops::AddAssign;
    use std::ops::SubAssign;
    const _: () = { fn f(ports: u64, frontends: u64, endpoints: u64) -> RuleSetSize { RuleSetSize { ports, frontends, endpoints } } };
    const _: () = { const fn f(a0: u64, a1: u64) -> RuleSetSize { RuleSetSize::uniform(a0, a1) } };
    const _: () = { fn f(a0: Option<&Service>, a1: &Endpoints) -> RuleSetSize { RuleSetSize::for_service(a0, a1) } };
    const _: () = { const fn f(a0: RuleSetSize, a1: Mode) -> u64 { RuleSetSize::rule_count(a0, a1) } };
    const _: () = { fn f() { implements!(RuleSetSize: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + AddAssign + SubAssign) } };
}

mod network__proxy__health {
    use podlab::network::proxy::health::{ProxyPort as _};
    use podlab::network::proxy::health::ProxyPort;
    use podlab::network::service_table::ServiceName;
    use std::fmt::Debug;
    const _: () = { fn f(it: ProxyPort) { match it { ProxyPort::Health | ProxyPort::Status | ProxyPort::HealthCheck { .. } => () } } };
    const _: () = { fn f(service: ServiceName, local_endpoints: usize) -> ProxyPort { ProxyPort::HealthCheck { service, local_endpoints } } };
    const _: () = { fn f() { implements!(ProxyPort: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod network__proxy__iptables {
    use podlab::network::proxy::iptables::{RuleSet as _, Table as _};
    use podlab::network::proxy::iptables::RuleSet;
    use podlab::network::proxy::iptables::Table;
    use podlab::network::proxy::ports::ProgrammedPort;
    use std::fmt::Debug;
    const _: () = { fn f(it: &mut Table, value: &'static str) { it.name = value } };
    const _: () = { fn f<'this>(a0: &'this Table, a1: &str) -> bool { Table::has_chain(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Table) -> String { Table::save(a0) } };
    const _: () = { fn f<'this>(a0: &'this Table, a1: Option<&str>) -> String { Table::list_rules(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Table, a1: Option<&str>) -> String { Table::list(a0, a1) } };
    const _: () = { fn f() { implements!(Table: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(filter: Table, nat: Table) -> RuleSet { RuleSet { filter, nat } } };
    const _: () = { fn f(a0: &[ProgrammedPort], a1: Option<&str>) -> RuleSet { RuleSet::new(a0, a1) } };
    const _: () = { fn f() { implements!(RuleSet: Send + Sync + Clone + Debug + Default) } };
}

mod network__proxy__ipvs {
    use podlab::network::proxy::ipvs::{list as _};
    use podlab::network::proxy::ports::ProgrammedPort;
    use std::net::IpAddr;
    const _: () = { fn f(a0: &[ProgrammedPort], a1: IpAddr) -> String { podlab::network::proxy::ipvs::list(a0, a1) } };
}

mod network__proxy__mode {
    use podlab::network::proxy::mode::{Mode as _, ProxySpec as _};
}

mod network__proxy__ports {
    use podlab::network::proxy::ports::{ProgrammedPort as _};
    use podlab::engine::SimTime;
    use podlab::network::proxy::ports::ProgrammedPort;
    use std::fmt::Debug;
    use std::net::SocketAddr;
    const _: () = { fn f(it: &mut ProgrammedPort, value: String) { it.name = value } };
    const _: () = { fn f(it: &mut ProgrammedPort, value: String) { it.protocol = value } };
    const _: () = { fn f(it: &mut ProgrammedPort, value: SocketAddr) { it.address = value } };
    const _: () = { fn f(it: &mut ProgrammedPort, value: SimTime) { it.changed_at = value } };
    const _: () = { fn f(it: &mut ProgrammedPort, value: Vec<SocketAddr>) { it.endpoints = value } };
    const _: () = { fn f() { implements!(ProgrammedPort: Send + Sync + Clone + Debug) } };
}

mod network__proxy__route {
    use podlab::network::proxy::route::{BlockReason as _, Choice as _, ConnectionSource as _, Pick as _, Route as _};
}

mod network__removed_endpoints {
    use podlab::network::removed_endpoints::{RemovedEndpoint as _};
}

mod network__service_table {
    use podlab::network::service_table::{ServiceName as _, ServiceTable as _, Version as _, name_of as _};
    use k8s_openapi::api::core::v1::Service;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::network::endpoint::Endpoints;
    use podlab::network::proxy::cost::RuleSetSize;
    use podlab::network::service_table::ServiceName;
    use podlab::network::service_table::ServiceTable;
    use podlab::network::service_table::Version;
    use std::fmt::Debug;
    use std::net::IpAddr;
    use std::sync::Arc;
    const _: () = { fn f(it: *mut ServiceName) -> *mut ((Arc<str>, Arc<str>)) { it } };
    const _: () = { fn f<'this>(a0: &'this mut ServiceTable, a1: ServiceName, a2: Version, a3: SimDuration, a4: Option<SimTime>) { ServiceTable::push(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable) -> RuleSetSize { ServiceTable::size(a0) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable, a1: &ServiceName) -> Option<&'this Version> { ServiceTable::newest(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable, a1: &ServiceName, a2: &str, a3: SimTime, a4: SimDuration) -> Option<&'this Version> { ServiceTable::programmed(a0, a1, a2, a3, a4) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable, a1: IpAddr) -> Option<&'this ServiceName> { ServiceTable::by_ip(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable, a1: u16) -> Option<&'this ServiceName> { ServiceTable::by_node_port(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this ServiceTable) -> impl Iterator<Item = (&'this ServiceName, &'this Version)> { ServiceTable::iter(a0) } };
    const _: () = { fn f() { implements!(ServiceTable: Send + Sync + Clone + Debug + Default) } };
    const _: () = { fn f(at: SimTime, service: Option<Arc<Service>>, endpoints: Endpoints, sync: SimDuration) -> Version { Version { at, service, endpoints, sync } } };
    const _: () = { fn f<'this>(a0: &'this Version, a1: &str, a2: SimDuration) -> SimTime { Version::programmed_at(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Version: Send + Sync + Clone + Debug) } };
    const _: () = { fn f(a0: &Service) -> ServiceName { podlab::network::service_table::name_of(a0) } };
}

mod network__verdict {
    use podlab::network::verdict::{Denial as _, Direction as _, Flow as _, in_range as _};
    use std::net::IpAddr;
    const _: () = { fn f(a0: &str, a1: IpAddr) -> bool { podlab::network::verdict::in_range(a0, a1) } };
}
